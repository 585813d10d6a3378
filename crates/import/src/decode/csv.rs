//! Chooses the separator of delimited text, and reads it into a sheet with `csv_core`.
//!
//! That parser accepts any text. It skips blank lines, which end a table here, and it reads an unclosed quote to the
//! end of the file, which would lose rows. Both show in the text that each field was read from.

use csv_core::{ReadFieldResult, ReaderBuilder};
use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::size_table::starts_with_digit;
use headroom_model::base::words::counted;

use crate::decode::sheet::Sheet;
use crate::report::refusal;

/// Parses delimited text. Returns its rows, including blank ones, and the detected separator.
pub fn read(text: &str) -> Result<(Sheet, char), Problem> {
    let separator = detect_separator(text);
    read_with(text, separator, &mut |_| {}).map(|(sheet, _)| (sheet, separator))
}

/// Parses a text with a known separator. Also returns the warnings about misplaced quotes.
/// After each row, `on_progress` receives the number of bytes read.
pub(crate) fn read_with(
    text: &str,
    separator: char,
    on_progress: &mut dyn FnMut(u64),
) -> Result<(Sheet, Vec<Problem>), Problem> {
    let mut reader = ReaderBuilder::new().delimiter(separator as u8).build();
    let (mut sheet, mut warning, mut swallowed) = (Sheet::default(), None, None);
    let mut buffer = vec![0; text.len() + 1];
    let (mut rest, mut row_start, mut line, mut row_line) = (text, text, 1, 1);
    while !rest.is_empty() || sheet.cells_in_row() > 0 {
        let is_blank = sheet.cells_in_row() == 0 && rest.starts_with(['\r', '\n']);
        let (result, read, written) = if is_blank {
            (ReadFieldResult::Field { record_end: true }, 1, 0)
        } else {
            reader.read_field(rest.as_bytes(), &mut buffer)
        };
        let (source, after) = rest.split_at_checked(read).unwrap_or((rest, ""));
        let cell = str::from_utf8(&buffer[..written]).unwrap_or_default();
        if source.starts_with('"') {
            let is_terminated = matches!(result, ReadFieldResult::Field { .. });
            let source = &source[..source.len() - usize::from(is_terminated)];
            warning = warning.or(check_quotes(source, cell, line)?);
            line += cell.matches('\n').count();
        }
        sheet.push(cell);
        rest = after;
        if result == (ReadFieldResult::Field { record_end: false }) {
            if sheet.cells_in_row() >= limits::COLUMNS {
                return Err(too_many_columns());
            }
            continue;
        }
        if line > row_line && swallowed.is_none() {
            let row = &row_start[..row_start.len() - rest.len()];
            swallowed = swallowed_rows(row, separator, sheet.cells_in_row(), row_line);
        }
        sheet.end_row(row_line);
        if sheet.row_count() > limits::ROWS {
            return Err(too_many_rows());
        }
        rest = rest.strip_prefix('\n').filter(|_| source.ends_with('\r')).unwrap_or(rest);
        (row_start, line, row_line) = (rest, line + 1, line + 1);
        on_progress((text.len() - rest.len()) as u64);
    }
    Ok((sheet, warning.into_iter().chain(swallowed).collect()))
}

/// The warning for a row of several lines, if a later one would be a row with as many cells and a
/// number. Two stray quotes then probably enclose it.
fn swallowed_rows(row: &str, separator: char, cells: usize, line: usize) -> Option<Problem> {
    let is_row = |line: &&str| {
        let fields = line.split(separator).map(str::trim);
        cells > 1 && fields.clone().count() == cells && fields.clone().any(starts_with_digit)
    };
    let rows = row.lines().skip(1).filter(is_row).count() as u64;
    (rows > 0).then(|| {
        Problem::warning(
            code::INCOMPLETE,
            Place::Row(line),
            format!(
                "A quoted cell on line {line} includes {} of the table, so rows may be missing.",
                counted(rows, "line that looks like a row", "lines that look like rows")
            ),
            "Remove the stray quotes, or the line breaks in that cell.",
        )
    })
}

/// Compares a quoted cell with its `source`. Text after the closing quote is a warning. In a cell of several lines
/// it is an error, because that quote then probably opens a later cell.
fn check_quotes(source: &str, cell: &str, line: usize) -> Result<Option<Problem>, Problem> {
    let inner = &source[1..];
    let is_plain = inner.strip_suffix('"') == Some(cell) && !cell.contains('"');
    if is_plain {
        return Ok(None);
    }
    match inner.replace("\"\"", "").split_once('"') {
        Some((_, after)) if after.trim().is_empty() => Ok(None),
        Some((quoted, _)) if !quoted.contains('\n') => Ok(Some(Problem::warning(
            code::OPEN_QUOTE,
            Place::Row(line),
            format!(
                "On line {line}, text follows the closing quote of a cell and was appended to that \
                 cell."
            ),
            "Double each quote inside a quoted cell, as in \"19\"\" rack\".",
        ))),
        _ => Err(Problem::error(
            code::OPEN_QUOTE,
            Place::Row(line),
            format!("A quoted cell on line {line} has no closing quote."),
            "Add the closing quote, or remove the opening one.",
        )),
    }
}

/// Splits a text into lines, ignoring line breaks inside quoted cells.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = &str> {
    /// A quote that is not closed within this many characters is literal, such as an inch mark.
    const MAX_QUOTED_LINE: usize = 2_000;
    let mut rest = text;
    std::iter::from_fn(move || {
        let first_line = rest.lines().next()?;
        let mut is_quoted = false;
        let mut characters = rest.char_indices().take(MAX_QUOTED_LINE);
        let end = characters.find(|(_, character)| {
            is_quoted ^= *character == '"';
            *character == '\n' && !is_quoted
        });
        let is_last_line = !is_quoted && rest.len() <= MAX_QUOTED_LINE;
        let end = match end {
            Some((offset, _)) => offset,
            None if is_last_line => rest.len(),
            None => first_line.len(),
        };
        let (line, after) = rest.split_at(end.min(rest.len()));
        let next = after.strip_prefix("\r\n").or(after.strip_prefix('\n'));
        rest = next.unwrap_or(after);
        Some(line)
    })
}

/// The most frequent separator outside quotes in the first non-blank line. A tab wins ties, and the
/// default is a comma.
pub(crate) fn detect_separator(text: &str) -> char {
    let first_line = lines(text).find(|line| !line.trim().is_empty());
    let mut quoted = false;
    let mut counts = [('\t', 0usize), (';', 0), (',', 0), ('|', 0)];
    for character in first_line.unwrap_or_default().chars() {
        quoted ^= character == '"';
        for (separator, count) in &mut counts {
            *count += usize::from(!quoted && character == *separator);
        }
    }
    let max_count = counts.iter().map(|&(_, count)| count).max();
    counts
        .iter()
        .find(|&&(_, count)| Some(count) == max_count && count > 0)
        .map_or(',', |&(separator, _)| separator)
}

pub(crate) fn too_many_columns() -> Problem {
    refusal(
        code::TOO_MANY_ROWS,
        format!("The text has more than {} columns or tables.", limits::COLUMNS),
        "Remove the columns that the plan does not need.",
    )
}

pub(crate) fn too_many_rows() -> Problem {
    refusal(
        code::TOO_MANY_ROWS,
        format!("The table has more than {} rows.", limits::ROWS),
        "Import one cluster at a time.",
    )
}
