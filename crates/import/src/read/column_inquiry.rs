//! Words the question about a column that is not read.

use headroom_model::base::code;
use headroom_model::units::excerpt;

use crate::layout::split::Table;
use crate::readings::{ColumnPlace, Inquiry, Subject};

/// The question about the column `name`, of which `predicate` says what is unclear.
pub(super) fn inquiry(
    table: &Table<'_>,
    name: String,
    subject: Subject,
    predicate: &str,
    example: Option<&str>,
) -> Inquiry {
    let mut cause =
        format!("{}The column “{}” {predicate}.", table.message_prefix(), excerpt(&name));
    let place = ColumnPlace { name, location: String::new() };
    cause.extend(example.map(|cell| format!(" {}", place.see_cell(cell))));
    let correction = match subject {
        Subject::Remark => {
            "If the row stands for several VMs, enter their number in a column named Count."
        }
        Subject::Total => "If they differ, list each size in its own row.",
        Subject::Unusable => "If it matters, correct the table or enter its effect in the plan.",
        _ => "",
    };
    Inquiry { name: place.name, subject, code: code::LEFTOVER_COLUMN, cause, correction }
}
