//! The note below a table that omits rows.

use headroom_model::base::words::counted;

use super::blocks::Block;

/// Counts the rows beyond `max_rows`, as in "And 3 more hosts." `None` if there are none.
pub(super) fn truncation_note(
    row_count: usize,
    max_rows: usize,
    singular: &str,
    plural: &str,
) -> Option<Block> {
    let omitted = row_count.saturating_sub(max_rows) as u64;
    (omitted > 0).then(|| Block::Note(format!("And {}.", counted(omitted, singular, plural))))
}
