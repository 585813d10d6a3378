//! Separates tables that are side by side in a sheet, such as hosts on the left and VMs on the right.
//!
//! An empty cell in the header row marks the boundary.

use std::ops::Range;

use crate::decode::sheet::Sheet;
use crate::formats::is_known;
use crate::headers::header_row::HeaderRow;
use crate::values::has_no_amount;

/// All columns of a sheet.
pub(crate) const ALL_COLUMNS: Range<usize> = 0..usize::MAX;

/// The column range of each table. A single table spans all columns.
pub(crate) fn column_ranges(sheet: &Sheet) -> Vec<Range<usize>> {
    /// The header is near the top, below any captions.
    const MAX_SCANNED_ROWS: usize = 30;
    let rows = sheet.rows().filter(|row| !row.is_blank()).take(MAX_SCANNED_ROWS);
    let header_rows = rows.filter(has_no_amount);
    let mut starts = header_rows.map(|row| {
        table_starts(&row.cells().collect::<Vec<_>>(), |columns| {
            let header = HeaderRow::new(&row.slice(columns));
            is_known(&header) && header.has_size()
        })
    });
    let starts = starts.find(|starts| starts.len() > 1).unwrap_or_default();
    let ends = starts.iter().skip(1).copied().chain([usize::MAX]);
    let mut columns: Vec<Range<usize>> =
        starts.iter().copied().zip(ends).map(|(start, end)| start..end).collect();
    match columns.first_mut() {
        Some(first) => first.start = 0,
        None => columns.push(ALL_COLUMNS),
    }
    columns
}

/// The first column of each run of non-empty headers that `is_table` accepts. Empty if there are
/// fewer than two runs.
fn table_starts(headers: &[&str], is_table: impl Fn(&Range<usize>) -> bool) -> Vec<usize> {
    let is_blank = |index: usize| {
        headers.get(index).is_none_or(|column_header| column_header.trim().is_empty())
    };
    let mut runs = Vec::new();
    let mut start = 0;
    for index in (0..=headers.len()).filter(|index| is_blank(*index)) {
        if start < index {
            runs.push(start..index);
        }
        start = index + 1;
    }
    if runs.len() < 2 {
        return Vec::new();
    }
    runs.retain(is_table);
    runs.into_iter().map(|run| run.start).collect()
}
