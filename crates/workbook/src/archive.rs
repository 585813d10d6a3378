//! Unpacks a zip archive into its files, without reading them.
//!
//! Invariant: all files of an archive, with the workbooks and the archives among them, share the size limits of one
//! workbook.

use std::io::{Cursor, Read};

use headroom_document::limits;
use headroom_import::{Content, File, Progress, Sheet};
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use zip::ZipArchive;

use crate::is_zip;
use crate::measure::{MAX_PARTS, unreadable};
use crate::read::read_within;

/// Only workbooks and other office documents have one of these entries.
const DOCUMENT_PARTS: [&str; 3] = ["xl/workbook.xml", "[Content_Types].xml", "mimetype"];

/// The most archives that may contain each other.
const MAX_DEPTH: u32 = 2;

/// Reads a zip file, which is a workbook or an archive.
pub(crate) fn unpack(bytes: &[u8], progress: &mut Progress<'_>) -> Result<Content, Problem> {
    let mut unpacker = Unpacker {
        bytes: limits::SHEETS_BYTES,
        files: limits::SHEETS,
        xml_bytes: limits::WORKBOOK_BYTES,
    };
    match unpacker.content(bytes, 0, progress)? {
        Content::Archive(files) if files.is_empty() => Err(Problem::error(
            code::EMPTY,
            Place::Text,
            "The archive has no file that could list hosts or VMs.".to_owned(),
            "Export the hosts and VMs as CSV, JSON or a workbook.",
        )),
        content => Ok(content),
    }
}

/// What remains of the limits.
struct Unpacker {
    bytes: usize,
    files: usize,
    xml_bytes: u64,
}

impl Unpacker {
    fn content(
        &mut self,
        bytes: &[u8],
        depth: u32,
        progress: &mut Progress<'_>,
    ) -> Result<Content, Problem> {
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| unreadable())?;
        if DOCUMENT_PARTS.iter().any(|name| archive.index_for_name(name).is_some()) {
            let sheets = read_within(bytes, &mut self.xml_bytes, progress)?;
            self.spend(sheets.iter().map(Sheet::size).sum())?;
            return Ok(Content::Sheets(sheets));
        }
        if bytes.len() > limits::IMPORT_BYTES {
            return Err(oversized("it is larger than 32 MiB"));
        }
        if archive.len() > MAX_PARTS || depth >= MAX_DEPTH {
            return Err(oversized("it has too many files or archives"));
        }
        let mut files = Vec::new();
        for index in 0..archive.len() {
            let entry = archive.by_index(index).map_err(|_| damaged())?;
            let path = entry.name().map_err(|_| damaged())?.replace('\\', "/");
            let name = path.rsplit('/').next().unwrap_or_default().to_owned();
            if path.contains("__MACOSX/") || !may_list_machines(&name) {
                continue;
            }
            self.files =
                self.files.checked_sub(1).ok_or_else(|| oversized("it has more than 200 files"))?;
            let mut bytes = Vec::new();
            // The declared sizes are not trusted.
            entry.take(self.bytes as u64 + 1).read_to_end(&mut bytes).map_err(|_| damaged())?;
            self.spend(bytes.len())?;
            if !is_zip(&bytes) {
                files.push(File { name, content: Content::Bytes(bytes) });
                continue;
            }
            match self.content(&bytes, depth + 1, &mut Progress::new(&mut |_| {})) {
                Ok(Content::Archive(inner)) => files.extend(inner),
                Err(problem) if problem.code.0 == code::OVERSIZED_WORKBOOK => return Err(problem),
                content => {
                    files.push(File { name, content: content.unwrap_or_else(Content::Refused) })
                }
            }
        }
        Ok(Content::Archive(files))
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Problem> {
        self.bytes = self
            .bytes
            .checked_sub(bytes)
            .ok_or_else(|| oversized("its files unpack to more than 64 MiB"))?;
        Ok(())
    }
}

/// Whether an entry is a file, and neither a picture, a PDF nor one that a system has added.
fn may_list_machines(name: &str) -> bool {
    const PICTURES: [&str; 11] =
        ["png", "jpg", "jpeg", "gif", "bmp", "svg", "webp", "tif", "tiff", "heic", "pdf"];
    const SYSTEM_FILES: [&str; 6] =
        [".ds_store", "thumbs.db", "desktop.ini", "._", "~$", ".~lock."];
    let name = name.to_lowercase();
    !name.is_empty()
        && name.rsplit_once('.').is_none_or(|(_, extension)| !PICTURES.contains(&extension))
        && !SYSTEM_FILES.iter().any(|start| name.starts_with(start))
}

fn damaged() -> Problem {
    Problem::error(
        code::UNREADABLE_WORKBOOK,
        Place::Text,
        "The archive cannot be read. It is damaged, has a password or uses an unusual compression."
            .to_owned(),
        "Unpack it, and open its files.",
    )
}

fn oversized(reason: &str) -> Problem {
    Problem::error(
        code::OVERSIZED_WORKBOOK,
        Place::Text,
        format!("The archive cannot be read, because {reason}."),
        "Unpack it, and open the files of one cluster at a time.",
    )
}
