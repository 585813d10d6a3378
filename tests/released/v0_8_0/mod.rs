//! The public items that release 0.8.0 added. This list is frozen, and `macros.rs` explains its syntax.

use headroom::*;

constants! {
    base::code::CONTROL_PLANE_NODE_DOWN: u16;
    base::code::REMOVABLE_DEVICE: u16;
}

structs! {
    model::AccessLimits { bind_mount: bool }
}

enums! {
    advice::fixes::Fix { AddWitnessNode; _ }
}

// The macro `enums` cannot match a variant that is itself non-exhaustive.
fn _reduce_vcpus(fix: advice::fixes::Fix) -> Option<(Vec<String>, u32)> {
    match fix {
        advice::fixes::Fix::ReduceVcpus { vms, vcpus, .. } => Some((vms, vcpus)),
        _ => None,
    }
}
