//! Reads Excel and OpenDocument workbooks into sheets of text, and unpacks archives into their files.
//!
//! Only sheets with known headers are read, and only the columns that the importer uses. Formulas are not evaluated.
//! Their cached values are used.
//!
//! A workbook is an untrusted zip archive of XML. The `measure` module decompresses every XML part
//! once and discards it, to enforce size limits before `calamine` relies on the declared sizes.
//!
//! The old `.xls` format is not read. For it, `calamine` allocates whatever a few bytes of the file declare, and
//! only a second reader of that format could check this beforehand.
//!
//! Only the workbook's own format belongs here. The meaning of a column belongs in `headroom-import`.
//!
//! This crate is internal to Headroom.

mod archive;
mod measure;
mod open_document;
mod parallel;
mod read;
mod sheet_builder;
mod tracking_reader;

use headroom_import::{Content, Progress};
pub use read::{read, read_with_progress};

/// The sheets of a workbook, the files of an archive, or the bytes of any other file.
pub fn content(bytes: Vec<u8>, progress: &mut Progress<'_>) -> Content {
    if !is_zip(&bytes) {
        return Content::Bytes(bytes);
    }
    archive::unpack(&bytes, progress).unwrap_or_else(Content::Refused)
}

/// Whether a file is a zip archive, as workbooks are.
pub fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}
