//! Detects the character encoding of a file and decodes it.
//!
//! UTF-8 and UTF-16 are recognized by their byte order marks or zero bytes. Anything else is read, with
//! a warning, as Windows-1252, which Excel uses for CSV in Western Europe.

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

/// Decodes the bytes of a text file. Fails for binary data.
pub fn decode_text(bytes: &[u8]) -> Result<DecodedText, Problem> {
    if bytes.len() > limits::IMPORT_BYTES {
        return Err(too_large_error(limits::IMPORT_BYTES));
    }
    match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => utf8_or_windows(rest),
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        // Without a byte order mark, an ASCII first character shows the order: “H” is `48 00` or `00 48`.
        [first, 0, ..] if *first != 0 => utf16(bytes, u16::from_le_bytes),
        [0, second, ..] if *second != 0 => utf16(bytes, u16::from_be_bytes),
        _ => utf8_or_windows(bytes),
    }
}

fn utf8_or_windows(bytes: &[u8]) -> Result<DecodedText, Problem> {
    if bytes.contains(&0) {
        return Err(not_text_error());
    }
    if let Ok(text) = std::str::from_utf8(bytes) {
        return Ok(DecodedText { text: text.to_owned(), problem: None });
    }
    Ok(DecodedText {
        text: bytes.iter().map(|&byte| windows_1252(byte)).collect(),
        problem: Some(Problem::warning(
            code::CHARACTER_ENCODING,
            Place::Text,
            "The file is not UTF-8 and was read as Windows-1252 (Western Europe).".to_owned(),
            "Check names with accents. If they are wrong, save the file as UTF-8.",
        )),
    })
}

fn utf16(bytes: &[u8], to_code_unit: fn([u8; 2]) -> u16) -> Result<DecodedText, Problem> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units = pairs.iter().map(|&pair| to_code_unit(pair));
    let text: Result<String, _> = char::decode_utf16(units).collect();
    match text {
        Ok(text) if rest.is_empty() && !text.contains('\0') => {
            Ok(DecodedText { text, problem: None })
        }
        _ => Err(not_text_error()),
    }
}

fn not_text_error() -> Problem {
    refusal(
        code::CHARACTER_ENCODING,
        "The file is not text.".to_owned(),
        "Save the table as CSV (UTF-8) in your spreadsheet program, then import that file.",
    )
}

/// The characters of 0x80 to 0x9f; elsewhere Windows-1252 is Latin-1.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

fn windows_1252(byte: u8) -> char {
    match byte {
        0x80..=0x9f => WINDOWS_1252[usize::from(byte - 0x80)],
        _ => char::from(byte),
    }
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
