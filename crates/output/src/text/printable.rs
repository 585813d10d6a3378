//! Keeps names from forging lines or sending commands to a terminal.

/// Whether a character is a control character, a line separator or a direction mark.
pub fn is_unprintable(character: char) -> bool {
    let is_direction_mark = matches!(
        character,
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
    );
    character.is_control() || is_direction_mark || matches!(character, '\u{2028}' | '\u{2029}')
}

/// The text on one line, with U+FFFD in place of each unprintable character.
pub fn printable(text: &str) -> String {
    text.replace(is_unprintable, "\u{fffd}")
}
