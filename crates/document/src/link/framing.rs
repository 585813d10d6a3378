//! The framing of all link versions: base64url, a checksum, and lengths that show how much of a truncated link is
//! missing.

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use headroom_model::base::problem::Problem;

use super::{damaged, truncated, truncated_early};
use crate::limits;

/// The checksum of gzip and zip.
pub(super) static CRC32: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);

/// Unpadded base64url. Decoding is lenient, because a truncated link may end within a group of four
/// characters.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent)
        .with_decode_allow_trailing_bits(true),
);

/// Encodes bytes as unpadded base64url.
pub(crate) fn encode_base64(bytes: &[u8]) -> String {
    BASE64.encode(bytes)
}

/// The content of a link whose checksum has been verified.
pub(super) struct Payload<const LENGTHS: usize> {
    /// The length fields of the header. The last one is the length of `packed`.
    pub(super) lengths: [usize; LENGTHS],
    /// The packed document.
    pub(super) packed: Vec<u8>,
}

/// Returns `version`, followed by the base64url of `CHECKSUM` checksum bytes, `lengths` and
/// `packed`.
pub(super) fn encode_frame<const CHECKSUM: usize>(
    version: char,
    lengths: &[usize],
    packed: &[u8],
) -> String {
    let mut body = Vec::with_capacity(packed.len() + 10);
    for &length in lengths {
        write_varint(&mut body, length);
    }
    body.extend_from_slice(packed);
    let mut bytes = checksum::<CHECKSUM>(&body).to_vec();
    bytes.extend(body);
    format!("{version}{}", BASE64.encode(bytes))
}

/// Parses and verifies the output of [`encode_frame`], without its version character.
pub(super) fn decode_frame<const CHECKSUM: usize, const LENGTHS: usize>(
    characters: &str,
) -> Result<Payload<LENGTHS>, Problem> {
    let bytes = decode_base64(characters)?;
    let truncated_header = || truncated_early(1 + characters.len());
    let (stored_checksum, body) =
        bytes.split_first_chunk::<CHECKSUM>().ok_or_else(truncated_header)?;
    let mut rest = body;
    let mut lengths = [0; LENGTHS];
    for length in &mut lengths {
        *length = read_varint(&mut rest).map_err(|error| match error {
            VarintError::Truncated => truncated_header(),
            VarintError::TooLong => damaged(),
        })?;
    }
    let packed_length = lengths.last().copied().unwrap_or(0);
    let Some(packed) = rest.get(..packed_length) else {
        let header_length = bytes.len() - rest.len();
        return Err(truncated_or_damaged(characters, header_length, packed_length));
    };
    // Any remaining bytes are text that was copied along with the link.
    let body = &body[..body.len() - (rest.len() - packed_length)];
    if checksum::<CHECKSUM>(body) != *stored_checksum {
        return Err(damaged());
    }
    Ok(Payload { lengths, packed: packed.to_vec() })
}

/// Decodes base64url characters as UTF-8.
pub(crate) fn decode_base64_text(characters: &str) -> Option<String> {
    String::from_utf8(BASE64.decode(characters).ok()?).ok()
}

/// Decodes base64url. A single trailing character encodes no complete byte and is dropped.
pub(super) fn decode_base64(characters: &str) -> Result<Vec<u8>, Problem> {
    let decodable = match characters.len() % 4 {
        1 => &characters[..characters.len() - 1],
        _ => characters,
    };
    BASE64.decode(decodable).map_err(|_| damaged())
}

/// The error for a link that is shorter than its header specifies. An impossible length means that
/// the header is damaged.
fn truncated_or_damaged(characters: &str, header_length: usize, packed_length: usize) -> Problem {
    if packed_length > limits::LINK_BYTES {
        return damaged();
    }
    let expected = 1 + ((header_length + packed_length) * 4).div_ceil(3);
    truncated(expected, 1 + characters.len())
}

/// LEB128: seven bits per byte, lowest first, with the top bit set if more follow.
fn write_varint(bytes: &mut Vec<u8>, mut value: usize) {
    while value >= 0x80 {
        bytes.push((value & 0x7f) as u8 | 0x80);
        value >>= 7;
    }
    bytes.push(value as u8);
}

/// The reason why a LEB128 number cannot be read.
enum VarintError {
    /// The input ends within the number.
    Truncated,
    /// The number has more than five bytes.
    TooLong,
}

/// Reads a LEB128 number of at most five bytes, and advances `bytes` past it.
fn read_varint(bytes: &mut &[u8]) -> Result<usize, VarintError> {
    let mut value: u64 = 0;
    for shift in [0, 7, 14, 21, 28] {
        let (&byte, rest) = bytes.split_first().ok_or(VarintError::Truncated)?;
        *bytes = rest;
        value |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return usize::try_from(value).map_err(|_| VarintError::TooLong);
        }
    }
    Err(VarintError::TooLong)
}

/// The lowest bytes of the CRC-32, little endian.
fn checksum<const BYTES: usize>(body: &[u8]) -> [u8; BYTES] {
    let crc = CRC32.checksum(body).to_le_bytes();
    std::array::from_fn(|index| crc.get(index).copied().unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Uses the standard check value from the CRC catalog.
    #[test]
    fn the_checksum_is_crc_32() {
        assert_eq!(checksum::<4>(b"123456789"), 0xcbf4_3926_u32.to_le_bytes());
    }
}
