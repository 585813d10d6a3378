//! Links that contain an inventory, created directly on a cluster's console.
//!
//! The fragment is `#i1` and the base64url of gzipped text, which one line of PowerShell or shell can produce
//! without Headroom (`docs/collect`). The text can be any format that the importer reads. It contains names, as the
//! instructions point out, but browsers never send a fragment.

use headroom_model::base::problem::Problem;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use super::{damaged, framing, pasted};
use crate::limits;

/// The payload's prefix: the inventory marker and the version.
const VERSION: &str = "i1";

/// Whether a URL fragment contains an inventory rather than a plan.
pub fn is_inventory(fragment: &str) -> bool {
    fragment.starts_with(VERSION)
}

/// The bytes of the inventory in a link, ignoring surrounding text, or `None` if there is no such link.
pub fn decode(text: &str) -> Option<Result<Vec<u8>, Problem>> {
    if text.len() > limits::LINK_BYTES {
        return None;
    }
    let payloads = pasted::payloads(text);
    let mut candidates = payloads.iter().filter_map(|payload| payload.strip_prefix(VERSION));
    let first = candidates.next()?;
    let result = decompress(first);
    Some(match result {
        Err(problem) => candidates.find_map(|other| decompress(other).ok()).ok_or(problem),
        result => result,
    })
}

/// Encodes an inventory as a payload, in the same format as the commands in `docs/collect`.
pub fn encode(text: &[u8]) -> String {
    const COMPRESSION_LEVEL: u8 = 9;
    // A minimal gzip header: magic number, deflate, no flags, no timestamp, unknown OS.
    let mut gzip = vec![0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255];
    gzip.extend(miniz_oxide::deflate::compress_to_vec(text, COMPRESSION_LEVEL));
    gzip.extend(framing::CRC32.checksum(text).to_le_bytes());
    gzip.extend((text.len() as u32).to_le_bytes());
    format!("{VERSION}{}", framing::encode_base64(&gzip))
}

/// Decodes base64url and gzip, and verifies the gzip trailer.
fn decompress(characters: &str) -> Result<Vec<u8>, Problem> {
    let gzip = framing::decode_base64(characters)?;
    let body = skip_gzip_header(&gzip).ok_or_else(damaged)?;
    // A deflate stream marks its own end. The trailer (checksum and length) follows it, and then
    // possibly text that was copied along with the link.
    let text =
        decompress_to_vec_with_limit(body, limits::IMPORT_BYTES).map_err(|error| {
            match error.status {
                TINFLStatus::HasMoreOutput => super::oversized(
                    "The link unpacks to more than the size limit for an inventory.".to_owned(),
                ),
                TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => {
                    super::truncated_early(characters.len())
                }
                _ => damaged(),
            }
        })?;
    let trailer =
        [framing::CRC32.checksum(&text), text.len() as u32].map(u32::to_le_bytes).concat();
    let is_intact = body.windows(trailer.len()).any(|part| part == trailer);
    is_intact.then_some(text).ok_or_else(damaged)
}

/// Returns the bytes after the gzip header (RFC 1952, section 2.3), or `None` if the header is
/// invalid.
fn skip_gzip_header(gzip: &[u8]) -> Option<&[u8]> {
    const FEXTRA: u8 = 4;
    const FNAME_AND_FCOMMENT: [u8; 2] = [8, 16];
    const FHCRC: u8 = 2;
    let (header, mut rest) = gzip.split_first_chunk::<10>()?;
    let [0x1f, 0x8b, 8, flags, ..] = *header else {
        return None;
    };
    if flags & FEXTRA != 0 {
        let (length, after) = rest.split_first_chunk::<2>()?;
        rest = after.get(usize::from(u16::from_le_bytes(*length))..)?;
    }
    for _ in FNAME_AND_FCOMMENT.iter().filter(|&&flag| flags & flag != 0) {
        let end = rest.iter().position(|&byte| byte == 0)?;
        rest = rest.get(end + 1..)?;
    }
    if flags & FHCRC != 0 {
        rest = rest.get(2..)?;
    }
    Some(rest)
}
