//! Transposes tables that have one host per column, with names in the first row and headers in the
//! first column.

use crate::decode::sheet::{Row, Sheet};
use crate::formats::matching_formats;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};

/// A block with more rows than this is assumed to have its headers on top.
const MAX_HEADERS: usize = 40;

/// Returns the sheet with one host or VM per row in every table.
pub(crate) fn normalize_orientation(sheet: Sheet) -> Sheet {
    let transposed = if sheet.is_unread { None } else { transpose_blocks(&sheet) };
    transposed.unwrap_or(sheet)
}

/// Splits a sheet at blank rows and transposes the blocks that need it. Returns `None` if none
/// does.
fn transpose_blocks(sheet: &Sheet) -> Option<Sheet> {
    let mut blocks: Vec<Vec<Row<'_>>> = vec![Vec::new()];
    let mut previous_line = 0;
    for row in sheet.rows() {
        // Workbooks omit empty rows, so these appear as gaps in the line numbers.
        let is_after_gap = row.is_blank() || row.line() > previous_line + 1;
        previous_line = row.line();
        match blocks.last_mut() {
            Some(last) if !is_after_gap => last.push(row),
            _ => blocks.push(vec![row]),
        }
    }
    let transposed: Vec<Option<Sheet>> =
        blocks.iter().map(|block| transpose_block(block)).collect();
    if transposed.iter().all(Option::is_none) {
        return None;
    }
    let mut normalized = Sheet::new(&sheet.name);
    for (block, transposed) in blocks.iter().zip(&transposed) {
        let original = block.iter().copied();
        let rows: Vec<Row<'_>> = match transposed {
            Some(transposed) => transposed.rows().collect(),
            None => original.collect(),
        };
        for row in rows {
            row.cells().for_each(|cell| normalized.push(cell));
            normalized.end_row(row.line());
        }
    }
    Some(normalized)
}

/// Swaps rows and columns, and adds a blank row before and after. Returns `None` if the block
/// already has a header row, or if the result is not a host or VM table.
fn transpose_block(block: &[Row<'_>]) -> Option<Sheet> {
    // Skip the blank row that starts the block.
    let block = match block {
        [first, rest @ ..] if first.is_blank() => rest,
        block => block,
    };
    let first = block.first()?;
    let is_table_header =
        |header: &HeaderRow| header.recognize() != Recognized::No && header.has_size();
    if !(2..=MAX_HEADERS).contains(&block.len()) || is_table_header(&HeaderRow::new(first)) {
        return None;
    }
    // The second row is the header if a caption precedes it.
    if block[..2].iter().any(|row| !matching_formats(&HeaderRow::new(row)).is_empty()) {
        return None;
    }
    let column_count = block.iter().map(|row| row.cells().count()).max()?;
    for corner_header in ["", "Host", "VM"] {
        let mut transposed = Sheet::default();
        transposed.end_row(first.line().saturating_sub(1));
        for column in 0..column_count {
            let mut cells = block.iter().map(|row| row.cell(column).trim()).peekable();
            // The top-left cell may be empty. Try each candidate header for the name column.
            if column == 0 && cells.peek() == Some(&"") {
                transposed.push(corner_header);
                cells.next();
            }
            cells.for_each(|cell| transposed.push(cell));
            transposed.end_row(first.line() + column);
        }
        transposed.end_row(first.line() + column_count);
        let header = HeaderRow::new(&transposed.rows().nth(1)?);
        let kind = header.recognize();
        let is_known = matches!(kind, Recognized::As(RowKind::Hosts | RowKind::Vms));
        if is_known && is_table_header(&header) && column_count > 1 {
            return Some(transposed);
        }
    }
    None
}
