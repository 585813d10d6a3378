//! Writes placements, restarts and schedules as CSV (RFC 4180).
//!
//! Files start with a byte order mark, without which spreadsheets misread non-ASCII letters. A spreadsheet runs a
//! cell that starts with `=`, `+`, `-`, `@`, a tab or a carriage return as a formula, and names in a plan are
//! untrusted. Such cells get a leading `'`, as do the full-width forms of these characters.

use headroom_text::report::restarts::RestartRow;

use crate::text::is_unprintable;

/// Where each VM restarts after each failure, with a header row.
pub fn restarts_csv(rows: &[RestartRow]) -> String {
    let headers = ["Lost", "VM", "Ran on", "Runs on", "What happens"];
    csv(headers, rows.iter().map(|row| [&*row.lost, &row.vm, &row.ran_on, &row.runs_on, row.what]))
}

/// A table as CSV: a byte order mark, a header row and the rows.
pub fn csv<T: AsRef<str>, const COLUMNS: usize>(
    headers: [&str; COLUMNS],
    rows: impl Iterator<Item = [T; COLUMNS]>,
) -> String {
    let mut text = "\u{feff}".to_owned() + csv_row(headers).as_str();
    for row in rows {
        text += &csv_row(row.iter().map(AsRef::as_ref));
    }
    text
}

/// One row of CSV with its line ending, safe to open in a spreadsheet.
pub fn csv_row<'a>(cells: impl IntoIterator<Item = &'a str>) -> String {
    let cells: Vec<String> = cells.into_iter().map(escape_cell).collect();
    cells.join(",") + "\r\n"
}

/// Also quotes a cell with `;` or a tab, at which some spreadsheets would start a new cell, and so a formula.
/// The `csv` crate quotes only for its own separator.
fn escape_cell(text: &str) -> String {
    let text = &text.replace(|c| is_unprintable(c) && !matches!(c, '\t' | '\r' | '\n'), "\u{fffd}");
    let formula_prefixes = ['=', '+', '-', '@', '\t', '\r', '\n', '＝', '＋', '－', '＠'];
    let text =
        if text.starts_with(formula_prefixes) { format!("'{text}") } else { text.to_owned() };
    if text.contains([',', ';', '"', '\r', '\n', '\t']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}
