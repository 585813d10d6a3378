//! Reads a zip archive of CSV files, such as an RVTools export, as one sheet per file.

use std::io::{Cursor, Read};

use headroom_document::limits;
use headroom_import::{Sheet, csv, decode_text};
use headroom_model::base::problem::Problem;
use zip::ZipArchive;

use crate::measure::{oversized, unreadable};

/// The archive entry that every workbook has.
const WORKBOOK_PART: &str = "xl/workbook.xml";

/// Reads each CSV, TSV or text file as a sheet. Returns `None` if the archive is a workbook or has
/// no such files.
pub(crate) fn read_csv_files(bytes: &[u8]) -> Result<Option<Vec<Sheet>>, Problem> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| unreadable())?;
    if archive.index_for_name(WORKBOOK_PART).is_some() {
        return Ok(None);
    }
    let mut sheets = Vec::new();
    let mut remaining_bytes = limits::SHEETS_BYTES;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(|_| unreadable())?;
        let path = part.name().map_err(|_| unreadable())?.to_string();
        let file_name = path.rsplit('/').next().unwrap_or_default().to_owned();
        let extension = file_name.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
        // Skip the hidden metadata files that macOS adds.
        if file_name.starts_with('.') || !["csv", "tsv", "txt"].contains(&extension.as_str()) {
            continue;
        }
        if sheets.len() >= limits::SHEETS {
            return Err(oversized("it has more than 200 tables"));
        }
        let mut text = Vec::new();
        // The declared sizes are not trusted.
        let result = part.take(remaining_bytes as u64 + 1).read_to_end(&mut text);
        result.map_err(|_| unreadable())?;
        remaining_bytes = remaining_bytes
            .checked_sub(text.len())
            .ok_or_else(|| oversized("its tables unpack to more than 64 MiB"))?;
        if text.is_empty() {
            continue;
        }
        let (mut sheet, _) = csv::read(&decode_text(&text)?.text)?;
        sheet.name = file_name;
        sheets.push(sheet);
    }
    Ok((!sheets.is_empty()).then_some(sheets))
}
