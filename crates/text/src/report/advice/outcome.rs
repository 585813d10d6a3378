//! The verdict for a proposed plan, as a cell or a sentence.

use headroom_assess::assess::checks::Summary;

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

/// Appends the finding of the first failed or unconfirmed check, if any.
fn with_reason(status: String, summary: &Summary) -> String {
    match summary.concerns().next() {
        Some(check) => format!("{status} {}", check.finding),
        None => status,
    }
}
