//! The public items that release 0.7.0 added. This list is frozen, and `macros.rs` explains its syntax.

use headroom::*;

constants! {
    base::code::ASSUMED_COUNTS: u16;
    base::code::ASSUMED_HARMLESS: u16;
}

structs! {
    format::estimate::EstimateReport { manager: Option<&'static str> }
    model::AccessLimits {
        connected_devices: Vec<String>,
        local_snapshot: bool,
        manual_shutdown: bool,
        needs_certificates: bool
    }
}

enums! {
    advice::fixes::Fix { EnlargeControlPlane { 0: u32 }; _ }
}
