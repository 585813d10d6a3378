//! A decoded sheet with its file name and formatting.

use headroom_model::base::problem::Problem;
use headroom_model::units::excerpt;

use crate::decode::sheet::Sheet;
use crate::report::with_encoding;

/// A sheet with its file name and formatting.
#[derive(Debug, Clone)]
pub(crate) struct Source {
    pub(crate) file: String,
    pub(crate) sheet: Sheet,
    /// The cell separator.
    pub(crate) separator: char,
    /// The warning that the file is not Unicode, so that its text may be garbled.
    pub(crate) guessed_encoding: Option<Problem>,
    pub(crate) layout: Layout,
}

/// The origin of a sheet, which determines how its tables are delimited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Layout {
    /// Lines of text. Blank lines are kept as rows.
    Text,
    /// Lines of text that are mostly prose, such as a wiki page.
    Page,
    /// A workbook sheet. Blank rows appear only as gaps in the row numbers.
    Workbook,
    /// Records with fields, such as JSON objects. They always form one table.
    Records,
}

impl Source {
    /// The file and sheet names, for messages; empty if there are none.
    pub(crate) fn location(&self) -> String {
        /// Generic keys for the array in an API response, which are not worth showing.
        const ENVELOPE_KEYS: [&str; 5] = ["data", "result", "results", "items", "value"];
        let is_envelope = self.layout == Layout::Records
            && !self.file.is_empty()
            && ENVELOPE_KEYS.contains(&self.sheet.name.as_str());
        let sheet = if is_envelope { "" } else { self.sheet.name.as_str() };
        match (self.file.as_str(), sheet) {
            (file, "") => excerpt(file),
            ("", sheet) => excerpt(sheet),
            (file, sheet) => format!("{}, {}", excerpt(file), excerpt(sheet)),
        }
    }

    /// Adds to an error that the encoding was guessed, if it was.
    pub(crate) fn explain(&self, error: Problem) -> Problem {
        self.guessed_encoding.iter().fold(error, with_encoding)
    }

    /// The number of columns below a header row. A workbook omits the empty headers at its end.
    pub(crate) fn width_below(&self, headers: usize) -> usize {
        let rows = self.sheet.rows().filter(|_| self.layout == Layout::Workbook);
        rows.map(|row| row.cells().count()).fold(headers, usize::max)
    }

    /// The file and sheet as a message prefix, or empty if they have no name.
    pub(crate) fn message_prefix(&self) -> String {
        match self.location().as_str() {
            "" => String::new(),
            location => format!("{location}: "),
        }
    }
}
