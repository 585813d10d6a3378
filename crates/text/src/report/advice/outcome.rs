//! The verdict for a proposed plan, as a cell or a sentence.

use headroom_assess::assess::checks::{Check, Summary};
use headroom_model::settings::choices::Choice;

use super::super::blocks::Cell;

pub(super) fn status_cell(summary: &Summary) -> Cell {
    Cell::with_status(summary.label.clone(), summary.status.tone())
}

/// For example, `Safe: Any 1 of 3 hosts can fail.`
pub(super) fn verdict_line(summary: &Summary) -> String {
    format!("{}: {}", summary.label, summary.headline)
}

/// The status after a change, with the reason if the cluster would not recover.
pub(super) fn status_after_change(summary: &Summary) -> String {
    with_reason(format!("The status is then {}.", summary.label), summary)
}

/// States the status of a proposed plan, and whether VMs must move to reach it.
pub(super) fn describe(summary: &Summary, moves_vms: bool) -> String {
    if moves_vms {
        with_reason(format!("After VMs are moved, the status is {}.", summary.label), summary)
    } else {
        status_after_change(summary)
    }
}

/// Warns against a change that breaks this check.
pub(super) fn regression_warning(check: &Check) -> String {
    let (name, finding) = (check.kind.word().phrase, &check.finding);
    format!(
        "This is not recommended by itself, because the {name} check would no longer pass. {finding}"
    )
}

/// Appends the finding of the first failed or unconfirmed check, if any.
fn with_reason(status: String, summary: &Summary) -> String {
    match summary.concerns().next() {
        Some(check) => format!("{status} {}", check.finding),
        None => status,
    }
}
