//! Readiness checks for high availability beyond capacity.

pub use headroom_analysis::readiness::{
    Check, Finding, Level, Look, Seen, Severity, State, readiness, speed_for_disks, unknown_codes,
};
