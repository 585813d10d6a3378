//! One row in a table of sizes, as it is typed or pasted.

use headroom_model::base::form_text::MemoryOwner;
use headroom_model::edit::typed::{Size, parse};

use crate::kit::inputs::FormErrors;
use crate::percent::{escape_row, unescape_cells};

/// The maximum number of rows in a form. For more VM sizes, an import is more practical.
pub const MAX_ROWS: usize = 12;

/// The texts of a row, which are its count, memory, CPUs and GPUs.
pub type Row = [String; 4];

/// The column of the GPUs. A table shows it if some row has a text there, which may be a space.
pub const GPUS: usize = 3;

/// A removed row. It keeps its position, by which the others find their settings and hosts.
pub const REMOVED: [&str; 4] = ["", " ", " ", ""];

/// The row in an address, without empty GPUs.
pub fn encode(row: &Row) -> String {
    let text = escape_row(row);
    text.strip_suffix(':').unwrap_or(&text).to_owned()
}

/// Reverses [`encode`].
pub fn decode(text: &str) -> Row {
    unescape_cells(text.splitn(GPUS + 1, ':'))
}

/// Parses a row, and records the error of each cell under the ID of its column.
pub fn parse(
    row: &Row,
    owner: MemoryOwner,
    errors: &mut FormErrors,
    id: impl Fn(usize) -> String,
) -> Option<Size> {
    let record = |messages: [Option<String>; 4]| {
        for (column, message) in messages.into_iter().enumerate() {
            message.into_iter().for_each(|message| errors.add(&id(column), message));
        }
    };
    parse::row(row.each_ref().map(String::as_str), owner).map_err(record).ok()
}
