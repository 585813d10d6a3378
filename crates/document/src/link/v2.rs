//! Link versions 2 to 12, which contain plan files of versions 1 to 11.
//!
//! All are packed in the same way: the version's digit, or a letter from `A` for 10, then base64url without padding of
//!
//! | bytes | content |
//! |---|---|
//! | 3 | the lowest 24 bits of the CRC-32 of everything after them, little endian |
//! | 1 to 5 | length of the packed document, as a variable-length number |
//! | the rest | the plan document without its field `format`, packed as [link_codec] |
//!
//! The length shows how much of a truncated link is missing. The plan file inside has its own version.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;

use super::framing::{self, Payload};
use super::{damaged, oversized};
use crate::{document, link_codec};

/// The newest version. Each link version is one higher than its document's.
pub(super) const NEWEST: u32 = document::VERSION + 1;
/// Versions continue with capital letters after the digits.
const RADIX: u32 = 36;

const CHECKSUM_BYTES: usize = 3;
/// The field that links omit, because its value is implied.
const IMPLIED_FIELD: &str = "format";

/// The version for which a payload starts with this character.
pub(super) fn version(first: char) -> Option<u32> {
    first.to_digit(RADIX).filter(|_| !first.is_ascii_lowercase())
}

/// Whether a payload that this release can read may start with this character.
pub(super) fn is_known_version(first: char) -> bool {
    version(first).is_some_and(|version| version <= NEWEST)
}

pub(super) fn encode(plan: &Plan) -> String {
    let mut document = document::to_value(plan);
    if let Some(fields) = document.as_object_mut() {
        fields.remove(IMPLIED_FIELD);
    }
    let version = document["version"].as_u64().map_or(NEWEST, |own| own as u32 + 1);
    let version = char::from_digit(version, RADIX).unwrap_or_default().to_ascii_uppercase();
    let packed = link_codec::pack(&document);
    framing::encode_frame::<CHECKSUM_BYTES>(version, &[packed.len()], &packed)
}

/// Reads the characters after the version.
pub(super) fn decode(characters: &str) -> Result<Plan, Problem> {
    let Payload { packed, .. } = framing::decode_frame::<CHECKSUM_BYTES, 1>(characters)?;
    let mut document = link_codec::unpack(&packed).ok_or_else(|| {
        oversized("The link unpacks to more than the size limit for a plan.".to_owned())
    })?;
    let fields = document.as_object_mut().ok_or_else(damaged)?;
    fields.insert(IMPLIED_FIELD.to_owned(), document::FORMAT.into());
    document::from_value(document)
}

/// Whether the characters after the version are complete and have the right checksum.
pub(super) fn is_intact(characters: &str) -> bool {
    characters.is_ascii() && framing::decode_frame::<CHECKSUM_BYTES, 1>(characters).is_ok()
}
