//! The answers about the stack of a cluster.

use super::fields::{Field, always};
use crate::model::Plan;

/// The lists of codes.
pub static READINESS: &[Field<Plan>] = &[
    always!(Plan, readiness.met: "readiness.met", "In place")
        .empty("nothing told")
        .since(2),
    always!(Plan, readiness.missing: "readiness.missing", "Known to be missing")
        .empty("nothing told")
        .since(2),
    always!(Plan, readiness.accepted: "readiness.accepted", "Accepted as a risk")
        .empty("none")
        .help("The code of a check, a colon, and the reason.")
        .since(2),
];
