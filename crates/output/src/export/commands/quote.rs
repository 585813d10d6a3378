//! Quotes names from a plan, so that a script never runs one as code.
//!
//! A POSIX shell reads everything between single quotes literally. PowerShell also treats
//! typographic quotes as quotes, and reads files without a byte order mark in a legacy encoding. Its
//! scripts therefore contain only printable ASCII, with other characters as numbers. Names with
//! control characters are refused.

/// Quotes a name for PowerShell, or returns `None` if that is unsafe.
pub(super) fn powershell(name: &str) -> Option<String> {
    if !is_one_line(name) {
        return None;
    }
    let mut parts: Vec<String> = Vec::new();
    let mut ascii_run = String::new();
    for character in name.chars() {
        match character {
            '\'' => ascii_run += "''",
            ' '..='~' => ascii_run.push(character),
            _ => {
                parts.push(format!("'{}'", std::mem::take(&mut ascii_run)));
                let mut units = [0; 2];
                let units = character.encode_utf16(&mut units).iter();
                parts.extend(units.map(|unit| format!("[char]0x{unit:04X}")));
            }
        }
    }
    if parts.is_empty() {
        return Some(format!("'{ascii_run}'"));
    }
    // The first part is a string, so PowerShell concatenates the rest as strings.
    if !ascii_run.is_empty() {
        parts.push(format!("'{ascii_run}'"));
    }
    Some(format!("({})", parts.join(" + ")))
}

/// Quotes a name for a POSIX shell, or returns `None` if that is unsafe.
pub(super) fn shell(name: &str) -> Option<String> {
    is_one_line(name).then(|| format!("'{}'", name.replace('\'', r"'\''")))
}

/// A name for programs that parse an argument again, as part of a URI or pattern. Returns `None` unless it has only
/// letters, digits, `.`, `-` and `_`, and does not look like an option.
pub(super) fn bare_name(name: &str) -> Option<String> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let starts_alphanumeric = name.starts_with(|c: char| c.is_ascii_alphanumeric());
    (starts_alphanumeric && name.chars().all(is_allowed)).then(|| name.to_owned())
}

/// Renders `text` as a one-line comment, optionally restricted to ASCII.
pub(super) fn comment(text: &str, ascii_only: bool) -> String {
    let transliterate = |character: char| match character {
        _ if !ascii_only || character.is_ascii() => character,
        '–' => '-',
        '“' | '”' => '"',
        '’' => '\'',
        _ => '?',
    };
    let text: String = one_line(text).chars().map(transliterate).collect();
    format!("# {text}\n")
}

/// The text with `?` for each character that ends a line or controls a terminal.
pub(super) fn one_line(text: &str) -> String {
    text.replace(is_unprintable, "?")
}

/// Whether a name is not empty, and no character of it ends a line or controls a terminal.
pub(super) fn is_one_line(name: &str) -> bool {
    !name.is_empty() && !name.contains(is_unprintable)
}

/// Whether a character is a control character, a line separator or a bidirectional text mark.
fn is_unprintable(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{2028}' | '\u{2029}' | '\u{200e}' | '\u{200f}')
        || matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_name_as_one_powershell_string() {
        let check = |name: &str, expected: &str| {
            assert_eq!(powershell(name).as_deref(), Some(expected), "{name}");
        };
        check("web 1", "'web 1'");
        check("a'; Remove-VM *; '", "'a''; Remove-VM *; '''");
        check("$(calc) `n ${x} \"", "'$(calc) `n ${x} \"'");
        check("a\u{2019}b", "('a' + [char]0x2019 + 'b')");
        check("Übung", "('' + [char]0x00DC + 'bung')");
        check("🦀", "('' + [char]0xD83E + [char]0xDD80)");
    }

    #[test]
    fn quotes_name_as_one_shell_word() {
        let check = |name: &str, expected: &str| {
            assert_eq!(shell(name).as_deref(), Some(expected), "{name}");
        };
        check("web 1", "'web 1'");
        check("a'; rm -rf /; '", r"'a'\''; rm -rf /; '\'''");
        check("$(id) `id` \"x\" \\ !!", "'$(id) `id` \"x\" \\ !!'");
    }

    #[test]
    fn rejects_empty_names_and_control_characters() {
        for name in
            ["", "a\nb", "a\rb", "a\0b", "a\u{85}b", "a\u{2028}b", "a\u{1b}[2Jb", "a\u{202e}b"]
        {
            assert_eq!((powershell(name), shell(name)), (None, None), "{name:?}");
        }
        assert_eq!(comment("ä\nrm -rf /\u{2028}b", false), "# ä?rm -rf /?b\n");
        assert_eq!(comment("ä\nb", true), "# ??b\n");
    }

    #[test]
    fn bare_names_exclude_options_and_uri_syntax() {
        assert_eq!(bare_name("pve-1.example_x").as_deref(), Some("pve-1.example_x"));
        for name in ["", "-x", "a b", "a/b", "a;b", "a@b", "ä", ".x", "*"] {
            assert_eq!(bare_name(name), None, "{name}");
        }
    }
}
