//! Reports the formulas that a workbook has no values for.
//!
//! Libraries such as openpyxl write formulas without calculating them. One matters only in a column
//! that is read, and not in a row of totals.

use headroom_model::base::code;

use crate::cells::mapped_table::Entry;
use crate::problems::RowProblem;

/// The text of a cell whose formula has no saved value.
pub const UNSAVED_FORMULA: &str = "#FORMULA?";

/// The warning for a row that has such a cell in a column that is read.
pub(crate) fn unsaved_in_row(entry: &Entry<'_>) -> Option<RowProblem> {
    let mut columns = entry.table().read_columns();
    columns.any(|index| entry.cell(index) == UNSAVED_FORMULA).then(|| {
        entry.problem(
            code::UNREADABLE_CELL,
            "a formula has no saved value, so the row is left out.".to_owned(),
            "Open the workbook in a spreadsheet program, save it, and import it again.",
        )
    })
}
