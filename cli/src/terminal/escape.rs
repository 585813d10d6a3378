//! Removes raw control characters and direction marks from machine-readable output.

use std::fmt::Write;

use headroom_output::text::is_unprintable;

/// Escapes the unprintable characters that JSON allows in strings. The values do not change.
pub fn json(json: String) -> String {
    // The serializer escapes all characters below U+0020 in strings, so any that remain are
    // formatting whitespace.
    let needs_escape = |character: char| character > ' ' && is_unprintable(character);
    let is_plain_ascii = json.is_ascii() && !json.contains('\u{7f}');
    if is_plain_ascii || !json.contains(needs_escape) {
        return json;
    }
    let mut escaped = String::with_capacity(json.len());
    for character in json.chars() {
        if needs_escape(character) {
            let _ = write!(escaped, "\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// Replaces unprintable characters other than tabs and line ends. `None` if there are none.
pub fn file(text: &str) -> Option<String> {
    let needs_replacement = |&(index, character): &(usize, char)| match character {
        '\t' | '\n' => false,
        '\r' => !text[index..].starts_with("\r\n"),
        _ => is_unprintable(character),
    };
    text.char_indices().find(needs_replacement)?;
    let sanitize = |entry: (usize, char)| {
        if needs_replacement(&entry) { '\u{fffd}' } else { entry.1 }
    };
    Some(text.char_indices().map(sanitize).collect())
}
