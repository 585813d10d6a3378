//! The fields that store answers to the readiness checks.

use super::fields::{Field, always};
use crate::model::Plan;

/// The readiness fields, each a list of check codes.
pub static READINESS: &[Field<Plan>] = &[
    always!(Plan, readiness.met: "readiness.met", "In place").placeholder("none").since(2),
    always!(Plan, readiness.missing: "readiness.missing", "Known to be missing")
        .placeholder("none")
        .since(2),
    always!(Plan, readiness.accepted: "readiness.accepted", "Accepted as a risk")
        .placeholder("none")
        .help("Enter the code of the check, a colon and the reason.")
        .since(2),
];
