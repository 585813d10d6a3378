//! What is in a workbook? Its sheets as texts, which the core reads like any other table.
//!
//! Only sheets whose first row is a header that the core knows are read, and of those only the columns
//! that it reads. Formulas are not: their last values are.
//!
//! A workbook is a zip archive of XML, written by anybody: `measure` unpacks every part once,
//! without keeping it, before `calamine` may trust what the archive says about itself.

mod archive;
mod measure;
mod place;
mod read;

use headroom_import::{Content, Progress};
pub use read::{read, read_telling};

/// What is in a file: the sheets of a workbook, or of an archive of tables, and otherwise its bytes.
pub fn content(bytes: Vec<u8>, progress: &mut Progress<'_>) -> Content {
    if !is_packed(&bytes) {
        return Content::Bytes(bytes);
    }
    read_telling(&bytes, progress).map_or_else(Content::Refused, Content::Sheets)
}

/// Whether a file is a zip archive, as workbooks are.
pub fn is_packed(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}
