//! Reads Excel workbooks into sheets of text, which the importer treats like any other table.
//!
//! Only sheets with known headers are read, and only the columns that the importer uses. Formulas are not evaluated.
//! Their cached values are used.
//!
//! A workbook is an untrusted zip archive of XML. The `measure` module decompresses every XML part
//! once and discards it, to enforce size limits before `calamine` relies on the declared sizes.
//!
//! Only the workbook's own format belongs here. The meaning of a column belongs in `headroom-import`.
//!
//! This crate is internal to Headroom.

mod archive;
mod measure;
mod parallel;
mod read;
mod tracking_reader;

use headroom_import::{Content, Progress};
pub use read::{read, read_with_progress};

/// The sheets of a workbook or CSV archive, or the bytes of any other file.
pub fn content(bytes: Vec<u8>, progress: &mut Progress<'_>) -> Content {
    if !is_zip(&bytes) {
        return Content::Bytes(bytes);
    }
    read_with_progress(&bytes, progress).map_or_else(Content::Refused, Content::Sheets)
}

/// Whether a file is a zip archive, as workbooks are.
pub fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

// The names in earlier releases.
#[doc(hidden)]
pub use self::{is_zip as is_packed, read_with_progress as read_telling};
