//! Reads link version 1, which is no longer written.
//!
//! `1` + base64url, without padding, of
//!
//! | bytes | content |
//! |---|---|
//! | 4 | CRC-32 of everything after it, little endian |
//! | 1 to 5 | length of the unpacked document, as a variable-length number |
//! | 1 to 5 | length of the deflate stream, likewise |
//! | the rest | raw deflate of the compact plan document |
//!
//! The second length shows how much of a truncated link is missing, and the first limits decompression. The plan
//! file inside has its own version.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use super::framing::{self, Payload};
use super::{damaged, oversized};
use crate::{document, limits};

/// First character of a payload of this version.
pub(super) const VERSION: char = '1';

const CHECKSUM_BYTES: usize = 4;

/// Reads the characters after the version.
pub(super) fn decode(characters: &str) -> Result<Plan, Problem> {
    let Payload { lengths, packed } = framing::decode_frame::<CHECKSUM_BYTES, 2>(characters)?;
    let text = String::from_utf8(inflate(&packed, lengths[0])?).map_err(|_| damaged())?;
    document::decode(&text)
}

fn inflate(packed: &[u8], length: usize) -> Result<Vec<u8>, Problem> {
    if length > limits::DOCUMENT_BYTES {
        return Err(oversized(format!(
            "The link unpacks to {length} bytes. The limit is {}.",
            limits::DOCUMENT_BYTES
        )));
    }
    // The stream must yield exactly the length that the header declares.
    let text = decompress_to_vec_with_limit(packed, length).map_err(|_| damaged())?;
    if text.len() == length { Ok(text) } else { Err(damaged()) }
}

#[cfg(test)]
mod tests {
    use headroom_model::base::code;
    use miniz_oxide::deflate::compress_to_vec;

    use super::*;

    #[test]
    fn rejects_a_stream_longer_than_its_declared_length() {
        let bomb = vec![b' '; 1 << 20];
        let packed = compress_to_vec(&bomb, 10);
        assert!(inflate(&packed, 1 << 20).is_ok());
        let result = inflate(&packed, 1000).map_err(|problem| problem.code.0);
        assert_eq!(result, Err(code::DAMAGED_LINK));
    }

    #[test]
    fn rejects_a_declared_length_above_the_limit() {
        let packed = compress_to_vec(b"{}", 10);
        let lengths = [limits::DOCUMENT_BYTES + 1, packed.len()];
        let link = framing::encode_frame::<CHECKSUM_BYTES>(VERSION, &lengths, &packed);
        let result = decode(&link[1..]).map_err(|problem| problem.code.0);
        assert_eq!(result, Err(code::OVERSIZED_LINK));
    }
}
