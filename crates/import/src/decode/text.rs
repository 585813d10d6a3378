//! Decodes the bytes of a text file, and removes a wrapping that is not part of its content.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use headroom_document::limits;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::report::refusal;
use crate::report::too_large_error;

/// A decoded text, with a warning if its encoding was guessed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DecodedText {
    /// The characters, without a byte order mark.
    pub text: String,
    /// The warning that the encoding was guessed.
    pub problem: Option<Problem>,
}

/// Decodes UTF-8, UTF-16 with a byte order mark, or the most likely code page. Fails for binary data.
pub fn decode_text(bytes: &[u8]) -> Result<DecodedText, Problem> {
    if bytes.len() > limits::IMPORT_BYTES {
        return Err(too_large_error(limits::IMPORT_BYTES));
    }
    let is_unicode = Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok();
    let (text, encoding, is_damaged) =
        if is_unicode { UTF_8 } else { code_page(bytes) }.decode(bytes);
    if is_damaged || text.contains('\0') {
        return Err(refusal(
            code::CHARACTER_ENCODING,
            "The file is not text, or its character encoding is unknown or damaged.".to_owned(),
            "Save the table as CSV (UTF-8) in your spreadsheet program, then import that file.",
        ));
    }
    let problem = (!is_unicode).then(|| {
        Problem::warning(
            code::CHARACTER_ENCODING,
            Place::Text,
            format!("The file is not UTF-8 and was read as {}.", encoding.name()),
            "Check the names that are not plain English. If they are wrong, save the file as UTF-8.",
        )
    });
    Ok(DecodedText { text: text.into_owned(), problem })
}

fn code_page(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Deny)
}

/// Whether a text begins with a line such as `[hypervisors]`.
pub(crate) fn starts_with_ini_section(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default().trim();
    let name = first.strip_prefix('[').and_then(|name| name.strip_suffix(']'));
    let is_name =
        |name: &str| name.chars().all(|c| c.is_alphabetic() || matches!(c, '_' | ':' | '-'));
    text.lines().count() > 1 && name.is_some_and(|name| !name.is_empty() && is_name(name))
}

/// Removes a Markdown code fence around the text, if there is one.
pub(crate) fn strip_code_fence(text: &str) -> &str {
    const FENCE: &str = "```";
    let inner = text.trim().strip_prefix(FENCE);
    let inner = inner.and_then(|inner| inner.strip_suffix(FENCE)?.split_once('\n'));
    inner.map_or(text, |(_, inner)| inner)
}
