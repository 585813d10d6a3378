//! Builds a sheet from the cells of a workbook, and keeps only what the importer uses.
//!
//! A sheet is recognized by one of its first rows, because captions may precede the headers. Only the used columns
//! of a known table are kept. Rows after a blank row may start another table, so they are kept whole until their
//! headers are known. Other sheets keep one row, so that the importer can report them as skipped.
//!
//! Cells stream through a `RowBuffer` into a `SheetBuilder`. Their positions are zero-based `(row, column)` pairs,
//! whereas a `Sheet` numbers its rows from 1.

use calamine::{Cell, DataRef};
use headroom_document::limits;
use headroom_import::{
    Row, Sheet, columns_read, has_size_headers, is_row_of_vcpus, may_be_header_row,
};
use headroom_model::base::problem::Problem;
use headroom_model::units::Mark;

use crate::measure::oversized;

/// The number of nonblank rows at the top of a sheet that are searched for a known header.
const MAX_HEADER_SEARCH_ROWS: usize = 20;

/// The next cell of a sheet, or `None` at its end.
type NextCell<'a> = Result<Option<Cell<DataRef<'a>>>, Problem>;

/// Reads one sheet, or only its likely header if the builder skips it.
pub(crate) fn build<'a>(
    mut builder: SheetBuilder,
    mut next_cell: impl FnMut() -> NextCell<'a>,
    mut report_progress: impl FnMut(),
) -> Result<Sheet, Problem> {
    let mut buffer = RowBuffer::default();
    while let Some(cell) = read_row(&mut next_cell, &builder, &mut buffer)? {
        if !builder.add_row(&buffer)? {
            return Ok(builder.skipped());
        }
        report_progress();
        buffer.reset(cell.get_position().0);
        buffer.add_cell(&cell, &builder);
    }
    // The last row is still in the buffer.
    let is_wanted =
        builder.add_row(&buffer)? && (builder.is_recognized || !builder.skip_unrecognized);
    Ok(if is_wanted { builder.sheet } else { builder.skipped() })
}

/// Reads the rest of a row into `buffer`, and returns the first cell of the next row.
// Browsers switch to optimized WebAssembly only between calls, so each call reads just one row.
#[inline(never)]
fn read_row<'a>(
    next_cell: &mut impl FnMut() -> NextCell<'a>,
    builder: &SheetBuilder,
    buffer: &mut RowBuffer,
) -> NextCell<'a> {
    while let Some(cell) = next_cell()? {
        if cell.get_position().0 != buffer.row_index {
            return Ok(Some(cell));
        }
        buffer.add_cell(&cell, builder);
    }
    Ok(None)
}

/// The cells of the row that is being read.
#[derive(Default)]
struct RowBuffer {
    row_index: u32,
    cells: Vec<String>,
    /// The total length of the cell texts.
    bytes: usize,
    /// The first limit that this row exceeds. It is an error only if the sheet is not skipped.
    limit_error: Option<&'static str>,
}

impl RowBuffer {
    /// Clears the buffer for the row with this zero-based index.
    fn reset(&mut self, row_index: u32) {
        self.row_index = row_index;
        self.cells.clear();
        self.bytes = 0;
        self.limit_error = None;
    }

    /// Keeps a cell if its column is read.
    fn add_cell(&mut self, cell: &Cell<DataRef<'_>>, builder: &SheetBuilder) {
        let column = cell.get_position().1 as usize;
        if builder.reads_cell(column, self.row_index) {
            let text = cell_text(cell.get_value());
            if !text.is_empty() {
                self.store(column, text);
            }
        }
    }

    /// Stores a cell, or sets `limit_error` if it exceeds a limit. Nothing is truncated.
    fn store(&mut self, column: usize, text: String) {
        self.bytes += text.len();
        self.limit_error = self.limit_error.or(match () {
            () if column >= limits::COLUMNS => Some("a sheet has more than 4,096 columns"),
            () if text.len() > limits::CELL_BYTES => Some("a cell has more than 32,767 characters"),
            () if self.bytes > limits::SHEETS_BYTES => Some("its cells contain more than 64 MiB"),
            () => None,
        });
        if self.limit_error.is_some() {
            return;
        }
        if self.cells.len() <= column {
            self.cells.resize(column + 1, String::new());
        }
        if let Some(slot) = self.cells.get_mut(column) {
            *slot = text;
        }
    }
}

/// Builds a sheet row by row, detecting headers and blanking the columns that the importer does not
/// use.
pub(crate) struct SheetBuilder {
    sheet: Sheet,
    /// Whether to skip the sheet if its first rows have no known header.
    skip_unrecognized: bool,
    max_bytes: usize,
    /// Whether a known header has been found.
    is_recognized: bool,
    /// The position of the first row of an unrecognized table with sizes.
    size_header: Option<usize>,
    /// Whether each column of the current table is read. `None` reads all columns.
    column_mask: Option<Vec<bool>>,
    /// The zero-based index of the last row that was added.
    last_row: Option<u32>,
    /// The first limit that a row exceeded. It is an error only if the sheet is not skipped.
    limit_error: Option<&'static str>,
}

impl SheetBuilder {
    pub(crate) fn new(name: &str, skip_unrecognized: bool, max_bytes: usize) -> SheetBuilder {
        SheetBuilder {
            sheet: Sheet::new(name),
            skip_unrecognized,
            max_bytes,
            is_recognized: false,
            size_header: None,
            column_mask: None,
            last_row: None,
            limit_error: None,
        }
    }

    fn reads_cell(&self, column: usize, row: u32) -> bool {
        self.reads_column(column) || self.follows_blank_row(row)
    }

    fn reads_column(&self, column: usize) -> bool {
        match &self.column_mask {
            Some(mask) => matches!(mask.get(column), Some(true)),
            None => true,
        }
    }

    /// Whether a row follows a blank one, and so may start another table.
    fn follows_blank_row(&self, row: u32) -> bool {
        self.last_row.is_some_and(|last_row| row > last_row.saturating_add(1))
    }

    /// Adds a row, unless it is blank. Returns `false` if the sheet is unrecognized and should be
    /// skipped.
    fn add_row(&mut self, buffer: &RowBuffer) -> Result<bool, Problem> {
        if buffer.limit_error.is_none() && buffer.cells.iter().all(String::is_empty) {
            return Ok(true);
        }
        let is_seeking_header =
            !self.is_recognized && self.sheet.row_count() < MAX_HEADER_SEARCH_ROWS;
        let is_header = (is_seeking_header || self.follows_blank_row(buffer.row_index))
            && self.detect_header(buffer);
        for (column, cell) in buffer.cells.iter().enumerate() {
            let is_read = self.reads_column(column);
            self.sheet.push(if is_read || is_header { cell } else { "" });
        }
        self.sheet.end_row(buffer.row_index as usize + 1);
        self.last_row = Some(buffer.row_index);
        self.limit_error = self.limit_error.or(buffer.limit_error);
        // The sheet may still be skipped, so the limits do not apply yet.
        if self.skip_unrecognized && !self.is_recognized {
            let (rows, bytes) = (self.sheet.row_count(), self.sheet.size());
            if self.limit_error.is_some() || rows > limits::ROWS || bytes > self.max_bytes {
                self.size_header = None;
            }
            return Ok(self.size_header.is_some() || rows < MAX_HEADER_SEARCH_ROWS);
        }
        if let Some(limit_error) = self.limit_error {
            return Err(oversized(limit_error));
        }
        if self.sheet.row_count() > limits::ROWS {
            return Err(oversized("a sheet has more than 250,000 rows"));
        }
        if self.sheet.size() > self.max_bytes {
            Err(oversized("its cells contain more than 64 MiB"))
        } else {
            Ok(true)
        }
    }

    /// Returns whether a row starts a table, known or not, and if so updates `column_mask`. The
    /// caller keeps all cells of a header row, so that ignored columns can be reported.
    fn detect_header(&mut self, buffer: &RowBuffer) -> bool {
        let mut row = Sheet::default();
        buffer.cells.iter().for_each(|cell| row.push(cell));
        row.end_row(buffer.row_index as usize + 1);
        let Some(row) = row.rows().next() else {
            return false;
        };
        let used_columns = columns_read(&row);
        let is_header = used_columns.is_some() || may_be_header_row(&row);
        self.is_recognized |= used_columns.is_some();
        if !self.is_recognized && self.size_header.is_none() {
            let header = has_size_headers(&row).then_some(self.sheet.row_count());
            self.size_header = header.or_else(|| is_row_of_vcpus(&row).then_some(0));
        }
        if is_header {
            self.column_mask = used_columns.and_then(|columns| {
                let last_column = *columns.iter().max()?;
                Some((0..=last_column).map(|column| columns.contains(&column)).collect())
            });
        }
        is_header
    }

    /// Reduces a skipped sheet to its table of sizes, or else to the widest of its first rows, which
    /// is most likely its headers.
    fn skipped(&self) -> Sheet {
        let mut sheet = unread_sheet(&self.sheet.name);
        if let Some(header) = self.size_header {
            for row in self.sheet.rows().skip(header) {
                row.cells().for_each(|cell| sheet.push(cell));
                sheet.end_row(row.line());
            }
            return sheet;
        }
        let mut rows = self.sheet.rows().take(MAX_HEADER_SEARCH_ROWS);
        let first = rows.next();
        let width = |row: &Row<'_>| row.cells().filter(|cell| !cell.is_empty()).count();
        let wider = |best, candidate| {
            if width(&candidate) > width(&best) { candidate } else { best }
        };
        if let Some(widest) = first.map(|first| rows.fold(first, wider)) {
            widest.cells().for_each(|cell| sheet.push(cell));
            sheet.end_row(widest.line());
        }
        sheet
    }
}

fn unread_sheet(name: &str) -> Sheet {
    let mut sheet = Sheet::new(name);
    sheet.is_unread = true;
    sheet
}

/// The displayed text of a cell.
fn cell_text(value: &DataRef<'_>) -> String {
    match value {
        DataRef::Int(number) => number.to_string(),
        // Nearly all values are integers, which are much faster to format.
        DataRef::Float(number) if f64::from(*number as u32) == *number => {
            (*number as u32).to_string()
        }
        // The point of a numeric cell never separates thousands.
        DataRef::Float(number) => Mark::Decimal.apply(&number.to_string()).into_owned(),
        DataRef::String(text) => text.trim().to_owned(),
        DataRef::SharedString(text) => text.trim().to_owned(),
        DataRef::Bool(is_true) => if *is_true { "True" } else { "False" }.to_owned(),
        // The spreadsheet mistook a value for a date, or a formula failed. The text must not parse as a number.
        DataRef::DateTime(date) => format!("{} as a date", date.as_f64()),
        DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.trim().to_owned(),
        DataRef::Error(error) => error.to_string(),
        _ => String::new(),
    }
}
