//! Reads an OpenDocument workbook (`.ods`).
//!
//! `calamine` loads all its sheets at once, as full rectangles. One attribute can repeat a cell, a row or a space a
//! million times, so the size of that result is calculated first. That pass also rejects XML that ends early, on
//! which `calamine` would not return.

use std::io::{BufRead, BufReader, Cursor};

use calamine::{Cell, CellType, Data, DataRef, Ods, Range, Reader};
use headroom_document::limits;
use headroom_import::{Sheet, UNSAVED_FORMULA};
use headroom_model::base::problem::Problem;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use crate::measure::{oversized, unreadable};
use crate::sheet_builder::{SheetBuilder, build};

/// A loaded cell counts as this many bytes of a workbook's unpacked size, which allows about four million.
const BYTES_PER_CELL: u64 = 128;

/// The sheets of a workbook.
pub(crate) struct OpenDocument(Vec<LoadedSheet>);

struct LoadedSheet {
    name: String,
    values: Range<Data>,
    /// The positions of the formulas that have no saved value.
    unsaved: Vec<(u32, u32)>,
}

impl OpenDocument {
    /// Loads a workbook, and subtracts its size from `remaining_bytes`. Returns `None` for another format.
    pub(crate) fn open(bytes: &[u8], remaining_bytes: &mut u64) -> Result<Option<Self>, Problem> {
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| unreadable())?;
        let Ok(content) = archive.by_name("content.xml") else { return Ok(None) };
        let cells = count_cells(BufReader::new(content), *remaining_bytes / BYTES_PER_CELL)?;
        *remaining_bytes -= cells * BYTES_PER_CELL;
        let mut workbook = Ods::new(Cursor::new(bytes)).map_err(|_| unreadable())?;
        let (names, mut sheets) = (workbook.sheet_names(), workbook.worksheets());
        // Of two sheets with one name, only the last is loaded.
        if names.len() != sheets.len() {
            return Err(unreadable());
        }
        sheets.sort_by_key(|(name, _)| names.iter().position(|other| other == name));
        let with_formulas = |(name, values): (String, Range<Data>)| {
            let formulas = workbook.worksheet_formula(&name).map_err(|_| unreadable())?;
            Ok(LoadedSheet { unsaved: unsaved_formulas(&values, &formulas), name, values })
        };
        let sheets: Result<_, Problem> = sheets.into_iter().map(with_formulas).collect();
        Ok(Some(OpenDocument(sheets?)))
    }

    pub(crate) fn sheets(
        &self,
        skip_unrecognized: bool,
        max_bytes: usize,
    ) -> Result<Vec<Sheet>, Problem> {
        let read = |LoadedSheet { name, values, unsaved }: &LoadedSheet| {
            let mut saved = used_cells(values).map(|(at, value)| (at, borrowed(value))).peekable();
            let mut unsaved = unsaved.iter().peekable();
            let next_cell = || {
                let formula = unsaved.next_if(|at| saved.peek().is_none_or(|next| **at < next.0));
                let formula = formula.map(|at| (*at, DataRef::SharedString(UNSAVED_FORMULA)));
                Ok(formula.or_else(|| saved.next()).map(|(at, value)| Cell::new(at, value)))
            };
            build(SheetBuilder::new(name, skip_unrecognized, max_bytes), next_cell, || {})
        };
        self.0.iter().map(read).collect()
    }
}

/// The cells that are not empty, with their positions in the sheet.
fn used_cells<T: CellType>(range: &Range<T>) -> impl Iterator<Item = ((u32, u32), &T)> {
    let (top, left) = range.start().unwrap_or_default();
    let cells = range.used_cells();
    cells.map(move |(row, column, value)| ((top + row as u32, left + column as u32), value))
}

/// The positions of the formulas, if none has a value. In a calculated sheet, one without a value
/// has resulted in an empty text.
fn unsaved_formulas(values: &Range<Data>, formulas: &Range<String>) -> Vec<(u32, u32)> {
    let positions = Vec::from_iter(used_cells(formulas).map(|(at, _)| at));
    let has_value = |at: &(u32, u32)| values.get_value(*at).is_some_and(|it| *it != Data::Empty);
    if positions.iter().any(has_value) { Vec::new() } else { positions }
}

fn borrowed(value: &Data) -> DataRef<'_> {
    match value {
        Data::Int(number) => DataRef::Int(*number),
        Data::Float(number) => DataRef::Float(*number),
        Data::Bool(is_true) => DataRef::Bool(*is_true),
        Data::String(text) | Data::DateTimeIso(text) | Data::DurationIso(text) => {
            DataRef::SharedString(text)
        }
        Data::DateTime(date) => DataRef::DateTime(*date),
        Data::Error(error) => DataRef::Error(error.clone()),
        Data::Empty => DataRef::Empty,
    }
}

/// The size of the sheet that is being counted.
#[derive(Default)]
struct Extent {
    /// The rows so far, and how often the last one is repeated.
    rows: u64,
    row_repeats: u64,
    /// The columns of the last row so far, and how often its last cell is repeated in the sheet.
    columns: u64,
    cell_repeats: u64,
    /// The rectangle that has all values.
    height: u64,
    width: u64,
}

/// The most cells that loading a workbook creates. Fails above `max_cells`, or if they have too much text.
fn count_cells(content: impl BufRead, max_cells: u64) -> Result<u64, Problem> {
    let mut reader = quick_xml::Reader::from_reader(content);
    reader.config_mut().expand_empty_elements = true;
    let (mut buffer, mut depth, mut sheets) = (Vec::new(), 0_u64, 0);
    // `listed` counts the cells in the XML, and `finished` the rectangles of the earlier sheets.
    let (mut listed, mut finished, mut text_bytes) = (0_u64, 0_u64, 0_u64);
    let mut sheet: Option<Extent> = None;
    loop {
        buffer.clear();
        let event = reader.read_event_into(&mut buffer).map_err(|_| unreadable())?;
        let mut text = 0;
        match (&event, &mut sheet) {
            (Event::Start(tag), sheet) => {
                depth += 1;
                match (tag.name().as_ref(), sheet) {
                    ("table:table", Some(_)) => return Err(unreadable()),
                    ("table:table", sheet) => {
                        (*sheet, sheets) = (Some(Extent::default()), sheets + 1)
                    }
                    ("table:table-row", Some(sheet)) => {
                        sheet.row_repeats = number(tag, "table:number-rows-repeated")?;
                        (sheet.rows, sheet.columns) =
                            (sheet.rows.saturating_add(sheet.row_repeats), 0);
                        (sheet.cell_repeats, listed) = (0, listed + 1);
                    }
                    ("table:table-cell" | "table:covered-table-cell", Some(sheet)) => {
                        let repeats = number(tag, "table:number-columns-repeated")?;
                        text = value_bytes(tag)?;
                        sheet.columns = sheet.columns.saturating_add(repeats);
                        // The empty cells that end a row are never created.
                        listed =
                            listed.saturating_add(sheet.cell_repeats / sheet.row_repeats.max(1));
                        sheet.cell_repeats = repeats.saturating_mul(sheet.row_repeats.max(1));
                        if text > 0 {
                            (sheet.height, sheet.width) =
                                (sheet.rows, sheet.width.max(sheet.columns));
                        }
                    }
                    ("text:s", Some(_)) => text = number(tag, "text:c")?,
                    ("text:p" | "text:tab" | "text:line-break", Some(_)) => text = 1,
                    _ => {}
                }
            }
            (Event::End(tag), _) => {
                depth = depth.saturating_sub(1);
                if let Some(sheet) = sheet.take_if(|_| tag.name().as_ref() == "table:table") {
                    finished = finished.saturating_add(sheet.height.saturating_mul(sheet.width));
                }
            }
            (Event::Text(content), _) => text = content.len() as u64,
            (Event::Eof, _) if depth == 0 => return Ok(listed.max(finished)),
            (Event::Eof, _) => return Err(unreadable()),
            (Event::GeneralRef(_), _) => text = 4,
            _ => {}
        }
        let (repeats, open) = sheet
            .as_ref()
            .map_or((0, 0), |sheet| (sheet.cell_repeats, sheet.height.saturating_mul(sheet.width)));
        text_bytes = text_bytes.saturating_add(text.saturating_mul(repeats));
        if listed.max(finished.saturating_add(open)) > max_cells {
            return Err(oversized("it has too many cells"));
        // A number counts both with its value and as it is displayed.
        } else if text_bytes > 2 * limits::SHEETS_BYTES as u64 {
            return Err(oversized("its cells contain more than 64 MiB"));
        } else if sheets > limits::SHEETS {
            return Err(oversized("it has more than 200 sheets"));
        }
    }
}

/// The number in an attribute, which is 1 by default.
fn number(tag: &BytesStart<'_>, name: &str) -> Result<u64, Problem> {
    match tag.try_get_attribute(name).map_err(|_| unreadable())? {
        Some(attribute) => attribute.value.parse().map_err(|_| unreadable()),
        None => Ok(1),
    }
}

/// The length of the attributes that give a cell its value or its formula. It is 0 for an empty cell.
fn value_bytes(tag: &BytesStart<'_>) -> Result<u64, Problem> {
    tag.attributes().try_fold(0, |sum, attribute| {
        let attribute = attribute.map_err(|_| unreadable())?;
        let key: &str = attribute.key.as_ref();
        let is_value =
            ["office:", "calcext:", "table:formula"].iter().any(|start| key.starts_with(start));
        Ok(sum + if is_value { attribute.value.len().max(1) as u64 } else { 0 })
    })
}
