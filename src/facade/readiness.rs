//! Readiness checks for high availability beyond capacity.

pub use headroom_analysis::readiness::{
    Check, Evaluation, Evaluator, Finding, Level, Severity, State, readiness,
    required_storage_speed, unknown_codes,
};

#[doc(hidden)]
pub use headroom_analysis::readiness::{
    Evaluation as Seen, Evaluator as Look, required_storage_speed as speed_for_disks,
};
