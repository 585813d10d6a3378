//! Parses delimited text into rows of cells, following RFC 4180.
//!
//! The separator is a comma, semicolon, tab or `|`, whichever is most frequent in the first line. A
//! quoted cell may contain separators, line ends, and `""` for a quote.

use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::decode::sheet::Sheet;
use crate::report::refusal;

/// Parses delimited text. Returns its rows, including blank ones, and the detected separator.
pub fn read(text: &str) -> Result<(Sheet, char), Problem> {
    read_with_progress(text, detect_separator(text), &mut |_| {})
}

/// Parses a text with a known separator. After each row, `on_progress` receives the number of bytes
/// read.
pub(crate) fn read_with_progress(
    text: &str,
    separator: char,
    on_progress: &mut dyn FnMut(u64),
) -> Result<(Sheet, char), Problem> {
    read_with_warning(text, separator, on_progress, &mut None).map(|sheet| (sheet, separator))
}

/// Like [`read_with_progress`], but sets `warning` if text follows the closing quote of a cell.
pub(crate) fn read_with_warning(
    text: &str,
    separator: char,
    on_progress: &mut dyn FnMut(u64),
    warning: &mut Option<Problem>,
) -> Result<Sheet, Problem> {
    let text = text.trim_start_matches('\u{feff}');
    let mut reader = CsvReader::new(separator);
    let mut characters = text.char_indices().peekable();
    let mut rows = 0;
    while let Some((offset, character)) = characters.next() {
        let next = characters.peek().map(|&(_, next)| next);
        if reader.consume(character, next) {
            characters.next();
        }
        if reader.sheet.row_count() > rows {
            rows = reader.sheet.row_count();
            on_progress(offset as u64);
        }
        if rows > limits::ROWS {
            return Err(too_many_rows());
        }
        if reader.sheet.cells_in_row() >= limits::COLUMNS {
            return Err(too_many_columns());
        }
    }
    *warning = reader.warning();
    reader.finish()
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

/// A state machine that parses one character at a time.
struct CsvReader {
    separator: char,
    sheet: Sheet,
    /// The line of the opening quote while inside a quoted cell, otherwise `None`.
    open_quote_line: Option<usize>,
    /// Whether the current cell's closing quote has been read.
    was_quoted: bool,
    /// The line of the most recent opening quote.
    last_quote_line: usize,
    /// The first line on which text followed a closing quote.
    trailing_text_line: Option<usize>,
    /// The starting line of the first multi-line cell with text after its closing quote. Its real
    /// closing quote is probably missing.
    runaway_quote_line: Option<usize>,
    line: usize,
    row_start_line: usize,
}

impl CsvReader {
    fn new(separator: char) -> CsvReader {
        CsvReader {
            separator,
            sheet: Sheet::default(),
            open_quote_line: None,
            was_quoted: false,
            last_quote_line: 1,
            trailing_text_line: None,
            runaway_quote_line: None,
            line: 1,
            row_start_line: 1,
        }
    }

    /// Consumes `character`. Returns whether `next` was consumed too.
    fn consume(&mut self, character: char, next: Option<char>) -> bool {
        if self.open_quote_line.is_some() {
            return self.consume_quoted(character, next);
        }
        match character {
            '"' if self.sheet.cell_is_empty() && !self.was_quoted => {
                self.open_quote_line = Some(self.line);
                self.last_quote_line = self.line;
            }
            '\r' | '\n' => {
                self.end_row();
                return character == '\r' && next == Some('\n');
            }
            character if character == self.separator => self.end_cell(),
            character => {
                self.check_text_after_quote(character);
                self.sheet.push_character(character);
            }
        }
        false
    }

    /// Like `consume`, inside a quoted cell.
    fn consume_quoted(&mut self, character: char, next: Option<char>) -> bool {
        let is_escaped_quote = character == '"' && next == Some('"');
        if character == '"' && !is_escaped_quote {
            self.open_quote_line = None;
            self.was_quoted = true;
            return false;
        }
        self.line += usize::from(character == '\n');
        self.sheet.push_character(character);
        is_escaped_quote
    }

    /// Records text after a closing quote, which means that an unescaped or missing quote ended the
    /// cell too early or too late.
    fn check_text_after_quote(&mut self, character: char) {
        if !self.was_quoted || character.is_whitespace() {
            return;
        }
        if self.last_quote_line < self.line {
            self.runaway_quote_line.get_or_insert(self.last_quote_line)
        } else {
            self.trailing_text_line.get_or_insert(self.line)
        };
    }

    fn warning(&self) -> Option<Problem> {
        let line = self.trailing_text_line?;
        Some(Problem::warning(
            code::OPEN_QUOTE,
            Place::Row(line),
            format!(
                "On line {line}, text follows the closing quote of a cell and was appended to that \
             cell."
            ),
            "Double each quote inside a quoted cell, as in \"19\"\" rack\".",
        ))
    }

    fn end_cell(&mut self) {
        self.sheet.push("");
        self.was_quoted = false;
    }

    fn end_row(&mut self) {
        self.end_cell();
        self.sheet.end_row(self.row_start_line);
        self.line += 1;
        self.row_start_line = self.line;
    }

    fn finish(mut self) -> Result<Sheet, Problem> {
        if let Some(line) = self.open_quote_line.or(self.runaway_quote_line) {
            return Err(Problem::error(
                code::OPEN_QUOTE,
                Place::Row(line),
                format!("A quoted cell on line {line} has no closing quote."),
                "Add the closing quote, or remove the opening one.",
            ));
        }
        if !self.sheet.cell_is_empty() || self.sheet.cells_in_row() > 0 || self.was_quoted {
            self.end_row();
        }
        Ok(self.sheet)
    }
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
