//! Splits Rust code into identifiers, line comments and string literals.

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Kind {
    /// An identifier, a keyword or a number.
    Identifier,
    Comment,
    String,
    /// Any other character except whitespace.
    Punctuation,
}

pub struct Token<'a> {
    pub kind: Kind,
    /// For a string literal, its content without the quotes.
    pub text: &'a str,
    pub line: usize,
}

pub fn tokens(code: &str) -> Vec<Token<'_>> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let (mut tokens, mut line, mut rest) = (Vec::new(), 1, code);
    while let Some(first) = rest.chars().next() {
        let prefix = |kind, end: Option<usize>| {
            let length = end.unwrap_or(rest.len());
            (kind, &rest[..length], length)
        };
        let (kind, text, length) = if rest.starts_with("//") {
            prefix(Kind::Comment, rest.find('\n'))
        } else if let Some((content, length)) = literal(rest) {
            (Kind::String, content, length)
        } else if is_word(first) {
            prefix(Kind::Identifier, rest.find(|c| !is_word(c)))
        } else {
            // A quote in a character literal does not start a string.
            let mut quotes = ["'\"'", "'\\\"'"].into_iter();
            let quote = quotes.find(|quote| rest.starts_with(quote));
            prefix(Kind::Punctuation, Some(quote.map_or(first.len_utf8(), str::len)))
        };
        if !first.is_whitespace() {
            tokens.push(Token { kind, text, line });
        }
        line += rest[..length].bytes().filter(|byte| *byte == b'\n').count();
        rest = &rest[length..];
    }
    tokens
}

/// The content and the length of the string literal at the start of the code.
fn literal(code: &str) -> Option<(&str, usize)> {
    if let Some(raw) = code.strip_prefix('r').or_else(|| code.strip_prefix("br")) {
        let body = raw.trim_start_matches('#').strip_prefix('"')?;
        let start = code.len() - body.len();
        let closing = format!("\"{}", "#".repeat(raw.len() - body.len() - 1));
        let end = body.find(&closing)?;
        return Some((&body[..end], start + end + closing.len()));
    }
    let (body, mut is_escaped) = (code.strip_prefix('"')?, false);
    let end = body.find(|character| {
        let is_end = character == '"' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        is_end
    })?;
    Some((&body[..end], end + 2))
}
