//! Guards against zip bombs by measuring a workbook's unpacked size before it is loaded.
//!
//! Deflate compresses by up to 1032:1, and the sizes that an archive declares may be false. So each
//! part (archive entry) is streamed once through a fixed buffer and counted.
//!
//! Invariant: the `.xml` and `.rels` parts of an accepted workbook meet these limits.
//!
//! 1. All parts together have at most [`limits::WORKBOOK_BYTES`], and each part other than a sheet,
//!    including the shared strings, at most [`limits::SHARED_TEXT_BYTES`].
//! 2. No tag or text is longer than `MAX_TOKEN_BYTES`. Excel's own limit is 32,767 characters per
//!    cell.
//! 3. The declared number of shared strings is plausible, because memory for that many is allocated
//!    up front.
//!
//! Any other part is usually an image, but a workbook can refer to it as a sheet. It must meet the
//! size limits of a part other than a sheet.

use std::io::{self, Read};

use headroom_document::limits;
use headroom_import::Progress;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::tracking_reader::TrackingReader;
use memchr::{memchr, memmem, memrchr};
use zip::ZipArchive;

/// Maximum length of a tag and the text after it, measured from one `<` to the next.
const MAX_TOKEN_BYTES: u64 = 1 << 20;

/// Maximum number of archive entries.
pub(crate) const MAX_PARTS: usize = 10_000;

/// The size of the smallest shared string, `<si><t/></si>`.
const MIN_SHARED_STRING_BYTES: u64 = 13;

/// The attribute that declares the number of shared strings.
const UNIQUE_COUNT: &[u8] = b"uniqueCount";

/// The uncompressed sizes of a workbook's XML parts, in bytes.
#[derive(Clone, Copy, Default)]
pub(crate) struct UnpackedSizes {
    pub(crate) sheets: u64,
    /// Shared strings, styles and all other parts.
    pub(crate) shared: u64,
}

/// Returns the uncompressed sizes, or rejects a workbook that would use too much memory.
/// It subtracts them from `remaining_bytes`.
pub(crate) fn measure(
    bytes: &[u8],
    remaining_bytes: &mut u64,
    progress: &mut Progress<'_>,
) -> Result<UnpackedSizes, Problem> {
    let mut sizes = UnpackedSizes::default();
    let (reader, position) = TrackingReader::new(bytes);
    let mut archive = ZipArchive::new(reader).map_err(|_| unreadable())?;
    if archive.len() > MAX_PARTS {
        return Err(oversized("it has too many parts"));
    }
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(|_| unreadable())?;
        let name = part.name().map_err(|_| unreadable())?.to_ascii_lowercase();
        if !(name.ends_with(".xml") || name.ends_with(".rels")) {
            let max_bytes = (*remaining_bytes).min(limits::SHARED_TEXT_BYTES);
            *remaining_bytes -= measure_other_part(part, max_bytes)?;
            continue;
        }
        let is_sheet = name.contains("worksheets/") || name == "content.xml";
        let max_bytes = if is_sheet {
            *remaining_bytes
        } else {
            (*remaining_bytes).min(limits::SHARED_TEXT_BYTES)
        };
        let length = measure_part(part, max_bytes, || position.report(progress))?;
        *remaining_bytes -= length;
        if is_sheet {
            sizes.sheets += length;
        } else {
            sizes.shared += length;
        }
    }
    Ok(sizes)
}

/// Returns the uncompressed length of a part. Fails if it exceeds `max_bytes`, has an oversized
/// token, or declares more strings than it can contain.
fn measure_part(
    mut part: impl Read,
    max_bytes: u64,
    mut report_progress: impl FnMut(),
) -> Result<u64, Problem> {
    let mut buffer = vec![0; 1 << 16];
    let (mut length, mut token_bytes, mut declared_strings) = (0_u64, 0_u64, 0_u64);
    let mut scanner = UniqueCountScanner::default();
    loop {
        let bytes_read = part.read(&mut buffer).map_err(|_| unreadable())?;
        if bytes_read == 0 {
            break;
        }
        report_progress();
        let chunk = buffer.get(..bytes_read).unwrap_or_default();
        length += bytes_read as u64;
        if length > max_bytes {
            return Err(too_large_unpacked());
        }
        // A chunk is smaller than the limit, so only tokens that span chunks need checking.
        token_bytes += memchr(b'<', chunk).unwrap_or(bytes_read) as u64;
        if token_bytes > MAX_TOKEN_BYTES {
            return Err(oversized("a cell is larger than 1 MiB"));
        }
        if let Some(last_tag) = memrchr(b'<', chunk) {
            token_bytes = (bytes_read - last_tag - 1) as u64;
        }
        declared_strings = declared_strings.max(scanner.scan(chunk));
    }
    if declared_strings > length / MIN_SHARED_STRING_BYTES + 1 {
        Err(oversized("it declares more strings than it contains"))
    } else {
        Ok(length)
    }
}

/// Returns the uncompressed length of a part that need not be XML. Fails if it exceeds `max_bytes`.
fn measure_other_part(part: impl Read, max_bytes: u64) -> Result<u64, Problem> {
    let mut limited = part.take(max_bytes + 1);
    // A damaged image does not affect the cells, so only the bytes before an error matter.
    let _ = io::copy(&mut limited, &mut io::sink());
    match limited.limit() {
        0 => Err(too_large_unpacked()),
        unused => Ok(max_bytes + 1 - unused),
    }
}

fn too_large_unpacked() -> Problem {
    oversized("it unpacks to more than 512 MiB, or has more than 32 MiB of text")
}

/// A state machine that finds `uniqueCount="…"` in a stream, even across chunk boundaries.
#[derive(Default)]
struct UniqueCountScanner {
    /// How many bytes of the attribute's name have been seen.
    matched: usize,
    /// The digits so far, once the name is complete.
    value: u64,
    has_digits: bool,
}

impl UniqueCountScanner {
    /// Scans the next chunk and returns the largest count that it declares, or 0.
    fn scan(&mut self, mut bytes: &[u8]) -> u64 {
        let mut max_count = 0;
        while let Some((&byte, rest)) = bytes.split_first() {
            max_count = max_count.max(self.scan_byte(byte));
            // Skip to the next match, or to the tail of the chunk, where a match may begin.
            let next = match self.matched {
                0 => memmem::find(rest, UNIQUE_COUNT)
                    .unwrap_or(rest.len().saturating_sub(UNIQUE_COUNT.len())),
                _ => 0,
            };
            bytes = rest.get(next..).unwrap_or_default();
        }
        max_count
    }

    /// Advances by one byte. Returns the value parsed so far, or 0 outside the attribute's value.
    fn scan_byte(&mut self, byte: u8) -> u64 {
        if self.matched < UNIQUE_COUNT.len() {
            let expected = UNIQUE_COUNT.get(self.matched);
            self.matched =
                if Some(&byte) == expected { self.matched + 1 } else { usize::from(byte == b'u') };
            return 0;
        }
        match byte {
            b'0'..=b'9' => {
                let digit = u64::from(byte - b'0');
                self.value = self.value.saturating_mul(10).saturating_add(digit);
                self.has_digits = true;
            }
            b' ' | b'\t' | b'\r' | b'\n' | b'=' | b'"' | b'\'' | b'+' if !self.has_digits => {}
            _ => *self = UniqueCountScanner::default(),
        }
        self.value
    }
}

/// The problem for a file that is not a valid workbook.
pub(crate) fn unreadable() -> Problem {
    Problem::error(
        code::UNREADABLE_WORKBOOK,
        Place::Text,
        "The workbook cannot be read. It is damaged, password-protected or neither .xlsx nor .ods."
            .to_owned(),
        "Open it in a spreadsheet application, and save it as .xlsx or CSV.",
    )
}

/// The problem for a workbook that exceeds a limit. `reason` completes a "because" clause.
pub(crate) fn oversized(reason: &str) -> Problem {
    Problem::error(
        code::OVERSIZED_WORKBOOK,
        Place::Text,
        format!("The workbook cannot be read, because {reason}."),
        "Export one cluster at a time, or save its sheets as CSV.",
    )
}

#[cfg(test)]
mod tests {
    use super::UniqueCountScanner;

    #[test]
    fn finds_unique_count_across_chunk_boundaries() {
        let text = br#"<sst count="5" unique="6" uuniqueCount="4711"><si><t>uniqueCoun 9999</t>"#;
        for split in 0..text.len() {
            let (before, after) = text.split_at(split);
            let mut scanner = UniqueCountScanner::default();
            assert_eq!(scanner.scan(before).max(scanner.scan(after)), 4711, "{split}");
        }
    }
}
