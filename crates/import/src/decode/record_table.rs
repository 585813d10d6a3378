//! Builds a table from records with varying fields. Each new field adds a column.

use headroom_document::limits;
use headroom_model::base::Interner;

use crate::decode::sheet::Sheet;

/// The size limit that an input exceeds.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ExceededLimit {
    Rows,
    Columns,
    Bytes,
}

/// The rows added so far, with their columns in order of first appearance.
#[derive(Default)]
pub(crate) struct RecordTable {
    columns: Interner<String>,
    body: Sheet,
}

impl RecordTable {
    /// Adds a row of (header, text) pairs. Fails if a size limit is exceeded.
    pub(crate) fn add(
        &mut self,
        cells: impl Iterator<Item = (String, String)>,
    ) -> Result<(), ExceededLimit> {
        let mut row: Vec<Option<String>> = Vec::new();
        for (path, text) in cells {
            let (index, _) = self.columns.insert_full(path);
            if index >= limits::COLUMNS {
                return Err(ExceededLimit::Columns);
            }
            if row.len() <= index {
                row.resize(index + 1, None);
            }
            if let Some(cell) = row.get_mut(index) {
                *cell = Some(text);
            }
        }
        for cell in row {
            self.body.push(&cell.unwrap_or_default());
        }
        self.body.end_row(self.body.row_count() + 1);
        if self.body.size() > limits::SHEETS_BYTES { Err(ExceededLimit::Bytes) } else { Ok(()) }
    }

    /// The number of data rows.
    pub(crate) fn row_count(&self) -> usize {
        self.body.row_count()
    }

    /// Returns the sheet, with the headers as its first row.
    pub(crate) fn finish(mut self, name: &str) -> Sheet {
        for header in &self.columns {
            self.body.push(header);
        }
        self.body.end_row(0);
        self.body.move_last_row_to_front();
        self.body.name = name.to_owned();
        self.body
    }
}
