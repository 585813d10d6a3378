//! Percent-encodes the values of URL parameters. A `+` is an ordinary character, not a space.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Every character that could be a separator in the URL.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-');

/// Encodes everything except ASCII letters, digits, `.` and `-`.
pub fn escape(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).collect()
}

/// Decodes a value. A `%` without two hexadecimal digits stays as it is.
pub fn unescape(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Encodes a table row as `a:b:c`.
pub fn escape_row<const N: usize>(cells: &[String; N]) -> String {
    cells.each_ref().map(|cell| escape(cell)).join(":")
}

/// Decodes the first `N` cells of a table row. Missing cells are empty.
pub fn unescape_cells<'a, const N: usize>(mut cells: impl Iterator<Item = &'a str>) -> [String; N] {
    std::array::from_fn(|_| unescape(cells.next().unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::{escape, unescape};

    #[test]
    fn only_letters_digits_dots_and_hyphens_stay_unescaped() {
        let (text, escaped) = ("aZ1.- _~*+:,ü", "aZ1.-%20%5F%7E%2A%2B%3A%2C%C3%BC");
        assert_eq!(escape(text), escaped);
        assert_eq!(unescape(escaped), text);
    }

    #[test]
    fn plus_signs_and_incomplete_escapes_are_kept() {
        assert_eq!(unescape("1+2%zz%%2c%ü%4"), "1+2%zz%,%ü%4");
        assert_eq!(unescape("%FF"), "\u{fffd}");
    }
}
