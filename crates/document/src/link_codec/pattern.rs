//! Splits names into a shared template and the numbers that differ.
//!
//! For example, `web-01` and `web-02` share a template of `web-` and a two-digit placeholder.
//!
//! Invariant: [`Pattern::render`] restores the original string exactly.

use headroom_model::base::sorting::inserted;
use std::collections::BTreeSet;

/// Marks a number in a template. The next character is a digit that gives its minimum width.
const PLACEHOLDER: char = '\u{1}';
/// Marks the next character of a template as a literal.
const ESCAPE: char = '\u{2}';
/// Represents NUL after [`ESCAPE`], because a literal NUL would terminate the coded template.
const ESCAPED_NUL: char = 'z';
/// Maximum number of placeholders in a template. Any later digits are literals.
const MAX_NUMBERS: usize = 16;
/// Maximum number of digits in one number.
const MAX_DIGITS: usize = 9;

/// A string, split into a template and numbers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pattern {
    /// The literal text, with a placeholder for each number.
    pub template: String,
    /// The numbers, in order.
    pub numbers: Vec<u64>,
}

/// Splits each string, reusing templates where possible. `is_known` reports whether a template has
/// already been coded.
///
/// The width of a number can be ambiguous. For example, `10` gets a width of two if that lets it
/// share a template with `09`.
pub(crate) fn split_all(texts: &[String], is_known: impl Fn(&str) -> bool) -> Vec<Pattern> {
    let mut patterns: Vec<Pattern> = texts.iter().map(|text| split(text, false)).collect();
    let templates: BTreeSet<String> =
        inserted(patterns.iter().map(|pattern| pattern.template.clone()));
    for (pattern, text) in patterns.iter_mut().zip(texts) {
        let padded = split(text, true);
        if templates.contains(&padded.template) || is_known(&padded.template) {
            *pattern = padded;
        }
    }
    patterns
}

/// The number of placeholders in a template.
pub(crate) fn placeholder_count(template: &str) -> usize {
    let mut chars = template.chars();
    let mut count = 0;
    while let Some(c) = chars.next() {
        count += usize::from(c == PLACEHOLDER);
        if c == ESCAPE {
            chars.next();
        }
    }
    count.min(MAX_NUMBERS)
}

impl Pattern {
    /// Substitutes the numbers into the template.
    pub fn render(&self) -> String {
        let mut text = String::new();
        let mut numbers = self.numbers.iter();
        let mut chars = self.template.chars();
        while let Some(c) = chars.next() {
            match c {
                PLACEHOLDER => {
                    let width = chars.next().and_then(|width| width.to_digit(10));
                    let width = width.unwrap_or(1) as usize;
                    let number = numbers.next().copied().unwrap_or(0);
                    text.push_str(&format!("{number:0width$}"));
                }
                ESCAPE => match chars.next() {
                    Some(ESCAPED_NUL) => text.push('\0'),
                    c => text.extend(c),
                },
                c => text.push(c),
            }
        }
        text
    }
}

/// Splits one string. A placeholder records its number's width if the number starts with 0 or
/// `pad_all` is set. Otherwise its width is 1.
fn split(text: &str, pad_all: bool) -> Pattern {
    let (mut template, mut numbers) = (String::new(), Vec::new());
    let mut rest = text;
    while let Some(c) = rest.chars().next() {
        let digits = digits_at_start(rest);
        match digits.parse() {
            Ok(number) if digits.len() <= MAX_DIGITS && numbers.len() < MAX_NUMBERS => {
                let is_padded = pad_all || digits.starts_with('0');
                let width = if is_padded { digits.len() } else { 1 };
                template.extend([PLACEHOLDER, char::from(b'0' + width as u8)]);
                numbers.push(number);
                rest = &rest[digits.len()..];
            }
            _ => {
                match c {
                    '\0' => template.extend([ESCAPE, ESCAPED_NUL]),
                    PLACEHOLDER | ESCAPE | '0'..='9' => template.extend([ESCAPE, c]),
                    _ => template.push(c),
                }
                rest = &rest[c.len_utf8()..];
            }
        }
    }
    Pattern { template, numbers }
}

fn digits_at_start(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    &text[..end]
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts that the strings round-trip and use `template_count` distinct templates.
    #[track_caller]
    fn check(texts: &[&str], template_count: usize) {
        let texts: Vec<String> = texts.iter().map(|&text| text.to_owned()).collect();
        let patterns = split_all(&texts, |_| false);
        let rendered: Vec<String> = patterns.iter().map(Pattern::render).collect();
        assert_eq!(rendered, texts);
        let templates: BTreeSet<&String> =
            patterns.iter().map(|pattern| &pattern.template).collect();
        assert_eq!(templates.len(), template_count, "{templates:?}");
        for pattern in &patterns {
            assert_eq!(placeholder_count(&pattern.template), pattern.numbers.len());
        }
    }

    #[test]
    fn numbered_names_share_a_template() {
        check(&["esx08.dc1", "esx09.dc1", "esx10.dc1"], 1);
        check(&["vm9", "vm10", "vm100"], 1);
        check(&["web-01", "db-01"], 2);
    }

    #[test]
    fn unusual_strings_round_trip() {
        check(&["", "0", "00", "a\u{1}2b\0\u{2}\u{3}7", "12345678901234567890", "ä1ö"], 6);
    }
}
