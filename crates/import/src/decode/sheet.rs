//! A sheet: rows of text cells without any interpretation.
//!
//! Delimited text, workbook sheets, JSON arrays and labeled lines all become sheets. The cells share
//! one string, so 20,000 rows of 93 columns need little more memory than their characters.

use std::ops::Range;

use headroom_model::model::normalized;
use serde::{Deserialize, Serialize};

/// A grid of text cells.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sheet {
    /// The sheet's name in its file; empty if it has none.
    pub name: String,
    /// Whether the sheet was skipped as unrecognized, and so starts with its header row. It has
    /// further rows only if those headers name sizes.
    pub is_unread: bool,
    /// The concatenated text of all cells.
    text: String,
    /// The end offset of each cell in `text`.
    ends: Vec<u32>,
    rows: Vec<Span>,
    /// The index of the first cell of the row being built.
    begun: u32,
}

/// A row's line number and the indexes of its cells, `first..last`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Span {
    line: u32,
    first: u32,
    last: u32,
}

/// One row of a sheet.
#[derive(Debug, Clone, Copy)]
pub struct Row<'a> {
    sheet: &'a Sheet,
    span: Span,
}

impl Sheet {
    /// A sheet without rows.
    pub fn new(name: &str) -> Sheet {
        Sheet { name: name.to_owned(), ..Sheet::default() }
    }

    /// Adds a cell to the current row. Texts that look the same become equal.
    pub fn push(&mut self, cell: &str) {
        self.text.push_str(&normalized(cell));
        self.ends.push(self.text.len() as u32);
    }

    /// The number of completed cells in the current row.
    pub(crate) fn cells_in_row(&self) -> usize {
        self.ends.len() - self.begun as usize
    }

    /// Ends the row; `line` is its number in the file, from 1.
    pub fn end_row(&mut self, line: usize) {
        let last = self.ends.len() as u32;
        self.rows.push(Span { line: line as u32, first: self.begun, last });
        self.begun = last;
    }

    /// Moves the last row to the front, for a header that was added after the data.
    pub(crate) fn move_last_row_to_front(&mut self) {
        self.rows.rotate_right(1);
    }

    /// The sheet's rows, blank ones included.
    pub fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        self.rows.iter().map(|&span| Row { sheet: self, span })
    }

    /// The number of rows.
    pub fn row_count(&self) -> usize {
        self.rows.len()
    }

    /// The memory that the cells use, in bytes.
    pub fn size(&self) -> usize {
        self.text.len() + 4 * self.ends.len()
    }
}

impl<'a> Row<'a> {
    /// The number of the row in its file, from 1.
    pub fn line(&self) -> usize {
        self.span.line as usize
    }

    /// The cell at a zero-based column index, or `""` past the end of the row.
    pub fn cell(&self, column: usize) -> &'a str {
        match (self.span.first as usize).checked_add(column) {
            Some(index) if index < self.span.last as usize => self.sheet.cell(index),
            _ => "",
        }
    }

    /// The row's cells.
    pub fn cells(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        let sheet = self.sheet;
        let cells = self.span.first as usize..self.span.last as usize;
        cells.map(|index| sheet.cell(index))
    }

    /// A view of the row that has only these columns.
    pub(crate) fn slice(&self, columns: &Range<usize>) -> Row<'a> {
        let cell_count = self.span.last - self.span.first;
        let cell_index = |column: usize| self.span.first + (column.min(cell_count as usize) as u32);
        Row {
            sheet: self.sheet,
            span: Span {
                line: self.span.line,
                first: cell_index(columns.start),
                last: cell_index(columns.end),
            },
        }
    }

    /// Whether every non-empty cell is a drawn line, such as `---`.
    pub(crate) fn is_horizontal_rule(&self) -> bool {
        let mut cells = self.cells().map(str::trim).filter(|cell| !cell.is_empty());
        let is_rule_char = |c: char| matches!(c, '-' | '=' | '_' | '─');
        cells.all(|cell| cell.len() > 2 && cell.chars().all(is_rule_char))
    }

    /// Whether all cells are empty or whitespace.
    pub fn is_blank(&self) -> bool {
        self.cells().all(|cell| cell.trim().is_empty())
    }
}

impl Sheet {
    fn cell(&self, index: usize) -> &str {
        let start = match index {
            0 => 0,
            index => self.ends.get(index - 1).copied().unwrap_or(0),
        };
        let end = self.ends.get(index).copied().unwrap_or(start);
        self.text.get(start as usize..end as usize).unwrap_or_default()
    }
}
