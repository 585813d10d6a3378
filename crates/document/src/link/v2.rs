//! Link versions 2 to 9, which contain plan files of versions 1 to 8.
//!
//! All are packed in the same way: the version's digit, then base64url without padding of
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

/// First character of a payload with a document of version 1.
pub(super) const VERSION_2: char = '2';
/// The same for the newest version. Each link version is one higher than its document's.
pub(super) const NEWEST: char = (b'1' + document::VERSION as u8) as char;

const CHECKSUM_BYTES: usize = 3;
/// The field that links omit, because its value is implied.
const IMPLIED_FIELD: &str = "format";

pub(super) fn encode(plan: &Plan) -> String {
    let mut document = document::to_value(plan);
    if let Some(fields) = document.as_object_mut() {
        fields.remove(IMPLIED_FIELD);
    }
    let version = document["version"].as_u64().and_then(|own| char::from_digit(own as u32 + 1, 10));
    let version = version.unwrap_or(NEWEST);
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
