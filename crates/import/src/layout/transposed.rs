//! Transposes tables that have one host or VM per column, with names in the first row and headers in
//! the first column.
//!
//! A summary such as “Capacity, Used, Free” has the same form. Where the labels leave that open, the
//! table stays as it is, and `leftover_tables` asks about it.

use crate::decode::sheet::{Row, Sheet};
use crate::formats::matching_formats;
use crate::headers::column_header::ColumnHeader;
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::layout::captions::parse_row_kind;
use crate::layout::source::Layout;
use crate::values::is_amount;

/// A block with more rows than this is assumed to have its headers on top.
const MAX_HEADERS: usize = 40;

/// Returns the sheet with one host or VM per row in every table.
pub(crate) fn normalize_orientation(sheet: Sheet, layout: Layout) -> Sheet {
    let transposed =
        if sheet.is_unread { None } else { transpose_blocks(&sheet, layout, &mut detect) };
    transposed.unwrap_or(sheet)
}

/// Transposes the tables to which `choose` gives a kind, by their first header. Returns `None` if it
/// gives none.
pub(crate) fn transpose_chosen(
    sheet: &Sheet,
    layout: Layout,
    mut choose: impl FnMut(&str) -> Option<RowKind>,
) -> Option<Sheet> {
    transpose_blocks(sheet, layout, &mut |_, rows| {
        let (first, others) = rows.split_first()?;
        memory_row(others)?;
        transpose(rows, Some(name_header(choose(label(first))?)))
    })
}

/// The row with the memory of several machines, or with that of one that has vCPUs.
pub(crate) fn memory_row<'a>(rows: &[Row<'a>]) -> Option<Row<'a>> {
    const MEMORY: &str = "memory, vm memory, host memory, memory per vm, host memory per";
    let is_memory = |row: &Row<'_>| {
        let (header, amounts) =
            (ColumnHeader::new(label(row)), row.cells().filter(|cell| is_amount(cell)));
        header.matches(MEMORY)
            && !header.is_total
            && amounts.count() > usize::from(!has_vcpus(rows))
    };
    rows.iter().copied().filter(|_| rows.len() <= MAX_HEADERS).find(is_memory)
}

/// The first cell that is not empty.
fn label<'a>(row: &Row<'a>) -> &'a str {
    row.cells().map(str::trim).find(|cell| !cell.is_empty()).unwrap_or_default()
}

fn has_vcpus(rows: &[Row<'_>]) -> bool {
    rows.iter().any(|row| ColumnHeader::new(label(row)).matches("vcpu"))
}

fn name_header(kind: RowKind) -> &'static str {
    if kind == RowKind::Vms { "VM" } else { "Host" }
}

/// Transposes the rows below some captions, or leaves them as they are.
type Turn<'t> = dyn FnMut(&[Row<'_>], &[Row<'_>]) -> Option<Sheet> + 't;

/// Splits a sheet at blank rows and transposes the blocks that need it. Returns `None` if none
/// does.
fn transpose_blocks(sheet: &Sheet, layout: Layout, turn: &mut Turn<'_>) -> Option<Sheet> {
    let mut blocks: Vec<Vec<Row<'_>>> = vec![Vec::new()];
    let mut previous_line = 0;
    for row in sheet.rows() {
        // Workbooks omit empty rows, so these appear as gaps in the line numbers.
        let skips_lines = layout == Layout::Workbook && row.line() > previous_line + 1;
        previous_line = row.line();
        match blocks.last_mut() {
            Some(last) if !row.is_blank() && !skips_lines => last.push(row),
            _ => blocks.push(vec![row]),
        }
    }
    let is_caption = |row: &&Row<'_>| row.cells().skip(1).all(|cell| cell.trim().is_empty());
    let parts = Vec::from_iter(blocks.iter().map(|block| {
        let (captions, rows) = block.split_at(block.iter().take_while(is_caption).count());
        (captions, rows, may_be_transposed(rows).then(|| turn(captions, rows)).flatten())
    }));
    if parts.iter().all(|(.., transposed)| transposed.is_none()) {
        return None;
    }
    let mut normalized = Sheet::new(&sheet.name);
    for (captions, rows, transposed) in &parts {
        let rows = transposed.as_ref().map_or(rows.to_vec(), |sheet| sheet.rows().collect());
        for row in captions.iter().chain(&rows) {
            row.cells().for_each(|cell| normalized.push(cell));
            normalized.end_row(row.line());
        }
    }
    Some(normalized)
}

fn is_table_header(header: &HeaderRow) -> bool {
    header.recognize() != Recognized::No && header.has_size()
}

/// Whether a few rows have no header row.
fn may_be_transposed(rows: &[Row<'_>]) -> bool {
    // The second row is the header if a title precedes it.
    (2..=MAX_HEADERS).contains(&rows.len())
        && !is_table_header(&HeaderRow::new(&rows[0]))
        && rows[..2].iter().all(|row| matching_formats(&HeaderRow::new(row)).is_empty())
}

/// Transposes rows whose labels, caption or names show that the columns are hosts or VMs.
fn detect(captions: &[Row<'_>], rows: &[Row<'_>]) -> Option<Sheet> {
    let names = rows.first()?;
    if !names.cell(first_column(rows)).trim().is_empty() {
        return transpose(rows, None);
    }
    let caption = captions.iter().map(label).rfind(|caption| !caption.is_empty());
    let (stated, has_vcpus) = (caption.and_then(parse_row_kind), has_vcpus(rows));
    let is_numbered =
        |name: &str| name.trim().is_empty() || name.contains(|c: char| c.is_ascii_digit());
    // A table with a caption or with borders is part of a document, which often has summaries.
    let is_bare =
        caption.is_none() && rows.windows(2).all(|pair| pair[0].line() + 1 == pair[1].line());
    let is_list = stated.is_some() || names.cells().all(is_numbered) || is_bare && !has_vcpus;
    let kind = if has_vcpus { RowKind::Vms } else { stated.unwrap_or(RowKind::Hosts) };
    let turn = |corner| transpose(rows, corner);
    is_list.then(|| turn(None).or_else(|| turn(Some(name_header(kind)))))?
}

/// The first column that has a cell.
fn first_column(rows: &[Row<'_>]) -> usize {
    let start = |row: &Row<'_>| row.cells().position(|cell| !cell.trim().is_empty());
    rows.iter().filter_map(start).min().unwrap_or_default()
}

/// Swaps rows and columns, and adds a blank row before and after. `corner` replaces the top left
/// cell. Returns `None` if the result is not a host or VM table.
fn transpose(rows: &[Row<'_>], corner: Option<&str>) -> Option<Sheet> {
    let columns = first_column(rows)..rows.iter().map(|row| row.cells().count()).max()?;
    let (line, mut transposed) = (rows.first()?.line(), Sheet::default());
    transposed.end_row(line.saturating_sub(1));
    for (offset, column) in columns.clone().enumerate() {
        let mut cells = rows.iter().map(|row| row.cell(column).trim());
        let first = cells.next()?;
        transposed.push(corner.filter(|_| offset == 0).unwrap_or(first));
        cells.for_each(|cell| transposed.push(cell));
        transposed.end_row(line + offset);
    }
    transposed.end_row(line + columns.len());
    let header = HeaderRow::new(&transposed.rows().nth(1)?);
    let is_known = matches!(header.recognize(), Recognized::As(RowKind::Hosts | RowKind::Vms));
    (is_known && is_table_header(&header) && columns.len() > 1).then_some(transposed)
}
