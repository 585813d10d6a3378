//! Reads the sheets of a workbook.
//!
//! Its unpacked size is measured first, so that a zip bomb is rejected before it is loaded.

use calamine::{Cell, DataRef, Reader, Xlsx, XlsxError};
use headroom_document::limits;
use headroom_import::{Progress, Sheet, UNSAVED_FORMULA};
use headroom_model::base::problem::Problem;

use crate::measure::{measure, oversized, unreadable};
use crate::open_document::OpenDocument;
use crate::parallel::{self, SheetQueue};
use crate::sheet_builder::{SheetBuilder, build};
use crate::tracking_reader::TrackingReader;

/// Reads the sheets of an `.xlsx` or `.ods` workbook.
///
/// A worksheet without a recognized header is marked as unread, and is reduced to one row unless its
/// headers name sizes. If no sheet is recognized, all sheets are read in full.
pub fn read(bytes: &[u8]) -> Result<Vec<Sheet>, Problem> {
    read_with_progress(bytes, &mut Progress::new(&mut |_| {}))
}

/// The approximate share of the time that measuring takes.
const MEASURE_TIME_SHARE: f64 = 0.25;

/// Like [`read`], but reports progress.
pub fn read_with_progress(
    bytes: &[u8],
    progress: &mut Progress<'_>,
) -> Result<Vec<Sheet>, Problem> {
    let mut xml_bytes = limits::WORKBOOK_BYTES;
    read_within(bytes, &mut xml_bytes, progress)
}

/// Like [`read_with_progress`], but unpacks at most `xml_bytes`, and subtracts what it has unpacked.
pub(crate) fn read_within(
    bytes: &[u8],
    xml_bytes: &mut u64,
    progress: &mut Progress<'_>,
) -> Result<Vec<Sheet>, Problem> {
    if bytes.len() > limits::IMPORT_BYTES {
        return Err(oversized("it is larger than 32 MiB"));
    }
    progress.step_until(MEASURE_TIME_SHARE);
    let sizes = measure(bytes, xml_bytes, progress)?;
    progress.step_until(1.0);
    let (reader, position) = TrackingReader::new(bytes);
    if let Some(document) = OpenDocument::open(bytes, xml_bytes)? {
        return recognized_sheets(|skip_unrecognized, max_bytes| {
            document.sheets(skip_unrecognized, max_bytes)
        });
    }
    let mut workbook: Xlsx<_> = Xlsx::new(reader).map_err(|_| unreadable())?;
    if workbook.sheet_names().len() > limits::SHEETS {
        return Err(oversized("it has more than 200 sheets"));
    }
    recognized_sheets(|skip_unrecognized, max_bytes| {
        // The first closure runs on this thread and reports progress. The second may run on a
        // helper thread with its own reader. If that fails to open, the first reads all sheets.
        let results = parallel::run(
            sizes,
            |queue| {
                read_queued(&mut workbook, queue, skip_unrecognized, max_bytes, &mut || {
                    position.report(progress)
                })
            },
            |queue| match Xlsx::new(TrackingReader::new(bytes).0) {
                Ok(mut copy) => {
                    read_queued(&mut copy, queue, skip_unrecognized, max_bytes, &mut || {})
                }
                Err(_) => Vec::new(),
            },
        );
        results.into_iter().filter_map(|(_, sheet)| sheet.transpose()).collect()
    })
}

/// Calls `read_all` to skip the unrecognized sheets, and again to read them if there are no others. Its second
/// argument is the most that the cells may contain.
fn recognized_sheets(
    mut read_all: impl FnMut(bool, usize) -> Result<Vec<Sheet>, Problem>,
) -> Result<Vec<Sheet>, Problem> {
    let mut remaining_bytes = limits::SHEETS_BYTES;
    for skip_unrecognized in [true, false] {
        let mut sheets = read_all(skip_unrecognized, remaining_bytes)?;
        // Each thread counts only its own sheets, so check the limit again for their sum.
        remaining_bytes = remaining_bytes
            .checked_sub(sheets.iter().map(Sheet::size).sum())
            .ok_or_else(|| oversized("its cells contain more than 64 MiB"))?;
        sheets.retain(|sheet| sheet.row_count() > 0);
        if sheets.iter().any(|sheet| !sheet.is_unread) {
            return Ok(sheets);
        }
    }
    Err(unreadable())
}

/// Reads sheets until the queue is empty, one fails, or they exceed `remaining_bytes`. Returns each
/// result with its sheet index.
fn read_queued(
    workbook: &mut Xlsx<TrackingReader<'_>>,
    queue: &SheetQueue,
    skip_unrecognized: bool,
    mut remaining_bytes: usize,
    report_progress: &mut dyn FnMut(),
) -> Vec<(usize, Result<Option<Sheet>, Problem>)> {
    let names = workbook.sheet_names();
    let mut results = Vec::new();
    loop {
        let index = queue.next_index();
        let Some(name) = names.get(index) else {
            return results;
        };
        let sheet = read_sheet(
            workbook,
            name,
            SheetBuilder::new(name, skip_unrecognized, remaining_bytes),
            &mut *report_progress,
        );
        // `None` if the sheet could not be read.
        let size = sheet.as_ref().ok().map(|sheet| sheet.as_ref().map_or(0, Sheet::size));
        results.push((index, sheet));
        match size.and_then(|size| remaining_bytes.checked_sub(size)) {
            Some(rest) => remaining_bytes = rest,
            None => return results,
        }
    }
}

/// Reads one sheet. Returns `None` if it has no cell data, like a chart sheet.
fn read_sheet(
    workbook: &mut Xlsx<TrackingReader<'_>>,
    name: &str,
    builder: SheetBuilder,
    report_progress: impl FnMut(),
) -> Result<Option<Sheet>, Problem> {
    let mut cells = match workbook.worksheet_cells_reader(name) {
        Ok(cells) => cells,
        Err(XlsxError::NotAWorksheet(_)) => return Ok(None),
        // Skipping a missing or damaged sheet would hide its VMs.
        Err(_) => return Err(unreadable()),
    };
    let next_cell = || {
        let cell = cells.next_cell_with_formula_metadata().map_err(|_| unreadable())?;
        Ok(cell.map(|cell| match (cell.value, cell.formula) {
            (DataRef::Empty, Some(_)) => {
                Cell::new(cell.pos, DataRef::SharedString(UNSAVED_FORMULA))
            }
            (value, _) => Cell::new(cell.pos, value),
        }))
    };
    build(builder, next_cell, report_progress).map(Some)
}
