//! Extracts the payload of a link from pasted text.
//!
//! A pasted link may be broken into lines, quoted, in brackets, in Markdown, in a Windows shortcut
//! (`URL=…`) or wrapped by a mail scanner. It may have `%23` or `=23` for `#`, and `+` and `/` for
//! `-` and `_`. All candidate payloads are returned, the most likely first, and the checksum
//! identifies the right one.
//!
//! | scanner | where the real address is |
//! |---|---|
//! | Microsoft Safe Links | the query parameter `url`, percent-encoded |
//! | Proofpoint, version 2 | the query parameter `u`, with `-` for `%` and `_` for `/` |
//! | Proofpoint, version 3 | between `__` and `__;`, with `*` for `#` |
//! | Sophos | the query parameter `u`, in base64 |

/// Maximum number of nested wrappers or layers of percent-encoding that are removed.
const MAX_ENCODING_LAYERS: usize = 3;

/// Minimum length at which a payload without a URL is recognized as a link.
const MIN_BARE_LENGTH: usize = 20;

/// The first character of an inventory's payload, which no link to a plan starts with.
const INVENTORY_MARKER: char = 'i';

/// The number of candidates at which the search for other links in the text stops.
const MAX_CANDIDATES: usize = 24;

/// The candidate payloads: whatever follows a `#`, or the text itself if it is a bare payload.
pub(super) fn payloads(text: &str) -> Vec<String> {
    let joined = join_lines(text);
    let mut candidates = Vec::new();
    // One scanner may wrap the link of another.
    let mut url = joined.clone();
    for _ in 0..MAX_ENCODING_LAYERS {
        let inner = [unwrap_scanner_url(&url), url_parameter(&url).map(percent_decoded)];
        for inner in inner.iter().flatten() {
            push_unique(&mut candidates, payload_after_hash(inner));
        }
        match inner.into_iter().flatten().next() {
            Some(inner) => url = inner,
            None => break,
        }
    }
    push_unique(&mut candidates, payload_after_hash(&joined));
    push_unique(&mut candidates, bare_payload(&joined));
    // The link may be followed by a title, another link or unrelated text, so try each token
    // separately.
    let is_delimiter = |c: char| c.is_whitespace() || matches!(c, '"' | ')' | '(' | '<' | '>');
    for part in text.split(is_delimiter).chain(joined.split(is_delimiter)) {
        if candidates.len() < MAX_CANDIDATES && part.contains('#') {
            push_unique(&mut candidates, payload_after_hash(part));
        }
    }
    // Convert standard base64 to base64url. Form decoding may have turned `+` into a space.
    for text in [joined.as_str(), text.trim()] {
        let tail = text.rsplit_once('#').map_or(text, |(_, after)| after);
        if tail.contains(['+', '/', ' ']) {
            let url_safe = tail.replace(['+', ' '], "-").replace('/', "_");
            push_unique(&mut candidates, leading_payload(&url_safe));
        }
    }
    candidates
}

/// The whole fragment of one URL, after removing the wrappers of mail scanners.
pub(super) fn unwrapped_fragment(url: &str) -> Option<String> {
    let mut url = url.to_owned();
    for _ in 0..=MAX_ENCODING_LAYERS {
        url = match unwrap_scanner_url(&url).or_else(|| url_parameter(&url).map(percent_decoded)) {
            Some(inner) => inner,
            None if url.contains('#') => break,
            None => percent_decoded(&url),
        };
    }
    url.split_once('#').map(|(_, fragment)| fragment.to_owned())
}

fn push_unique(candidates: &mut Vec<String>, payload: Option<String>) {
    if let Some(payload) = payload.filter(|payload| !candidates.contains(payload)) {
        candidates.push(payload);
    }
}

/// Extracts the original URL from a Proofpoint or Sophos link.
fn unwrap_scanner_url(text: &str) -> Option<String> {
    if let Some((_, after)) = text.split_once("/v3/__") {
        let (url, _) = after.split_once("__;")?;
        return Some(url.replace('*', "#"));
    }
    let parameters = ["?u=", "&u="].iter();
    let start =
        parameters.filter_map(|name| text.find(name).map(|offset| offset + name.len())).min()?;
    let value = text[start..].split('&').next()?;
    if text.contains("urldefense") {
        return Some(percent_decoded(&value.replace('_', "/").replace('-', "%")));
    }
    let value = percent_decoded(value).replace('+', "-").replace('/', "_");
    super::framing::decode_base64_text(value.trim_end_matches('='))
}

/// Whether the text looks like a URL or a bare payload.
pub(super) fn looks_like_link(text: &str) -> bool {
    let text = text.trim_start_matches(is_wrapping);
    let text = text.trim_start();
    let begins_with_version = |text: &str| {
        let digits = text.strip_prefix(INVENTORY_MARKER).unwrap_or(text);
        digits.starts_with(|c: char| c.is_ascii_digit())
            // Words start with letters too, so the rest must look like Base64.
            || text.starts_with(super::v2::is_known_version) && is_base64(&text[1..])
    };
    let is_url = ["http://", "https://", "file://"].iter().any(|start| text.starts_with(start))
        || text.strip_prefix('#').is_some_and(begins_with_version);
    is_url
        || begins_with_version(text)
            && text.trim_end_matches(is_wrapping).chars().all(|c| {
                is_payload_char(c) || c.is_whitespace()
            })
            // Spaces indicate ordinary text, because only line breaks can split a payload.
            && !text.trim().contains([' ', '\t'])
            && join_lines(text).len() >= MIN_BARE_LENGTH
}

/// Whether a text starts with enough characters of both cases to be no word or name.
pub(super) fn is_base64(text: &str) -> bool {
    const MIN_LENGTH: usize = 16;
    let data = text.split(|c| !is_payload_char(c)).next().unwrap_or_default();
    data.len() >= MIN_LENGTH
        && data.contains(char::is_lowercase)
        && data.matches(char::is_uppercase).count() * 8 >= data.len()
}

/// Joins the text into one line, and removes whitespace, surrounding punctuation and email quoting.
pub(super) fn join_lines(text: &str) -> String {
    // A trailing `=` is a soft line break in quoted-printable encoding.
    let lines = text.lines().map(|line| {
        let line = line.trim().trim_start_matches(['>', ' ']);
        line.strip_suffix('=').unwrap_or(line)
    });
    let compact: String = lines
        .flat_map(str::chars)
        // Markdown writes `\_` for `_`.
        .filter(|&c| !(c.is_whitespace() || is_invisible(c) || c == '\\'))
        .collect();
    let compact = compact.trim_matches(is_wrapping);
    // Quoted-printable writes `#` as `=23` and `=` as `=3D`. A scanner's URL has no `#`, so its
    // parameters are checked too.
    const QUOTED_PRINTABLE_MARKERS: [&str; 5] = ["=23", "?u=3D", "&u=3D", "?url=3D", "&url=3D"];
    let is_quoted = QUOTED_PRINTABLE_MARKERS.iter().any(|part| compact.contains(part));
    if is_quoted && !compact.contains('#') {
        compact.replace("=23", "#").replace("=3D", "=")
    } else {
        compact.to_owned()
    }
}

/// The value of the `url` query parameter, in which Microsoft Safe Links stores the original URL.
fn url_parameter(text: &str) -> Option<&str> {
    let start = ["?url=", "&url="]
        .iter()
        .find_map(|name| text.find(name).map(|offset| offset + name.len()))?;
    text[start..].split('&').next()
}

/// The payload after the `#`, however often the `#` was percent-encoded.
fn payload_after_hash(text: &str) -> Option<String> {
    let mut text = text.to_owned();
    for _ in 0..=MAX_ENCODING_LAYERS {
        if let Some((_, after)) = text.rsplit_once('#') {
            return payload_in_fragment(&percent_decoded(after));
        }
        if !text.contains('%') {
            break;
        }
        text = percent_decoded(&text);
    }
    None
}

/// The payload in a fragment. It is the last segment, because the name of a view may precede it.
fn payload_in_fragment(fragment: &str) -> Option<String> {
    let first_parameter = fragment.split(['&', '?', ':']).next()?;
    let last = first_parameter.rsplit(['/', '=']).find(|part| !part.is_empty())?;
    leading_payload(last)
}

/// The longest prefix of payload characters, or `None` if it is empty.
fn leading_payload(text: &str) -> Option<String> {
    let payload: String = text.chars().take_while(|&c| is_payload_char(c)).collect();
    (!payload.is_empty()).then_some(payload)
}

/// Returns the text if it consists entirely of payload characters.
fn bare_payload(text: &str) -> Option<String> {
    let is_bare = !text.is_empty() && text.chars().all(is_payload_char);
    is_bare.then(|| text.to_owned())
}

/// Removes one layer of percent-encoding. Invalid escapes are left unchanged.
fn percent_decoded(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let Some((&first, after)) = rest.split_first() {
        let encoded = match after {
            [high, low, ..] if first == b'%' => hex(*high).zip(hex(*low)),
            _ => None,
        };
        match encoded {
            Some((high, low)) => {
                bytes.push(high * 16 + low);
                rest = &after[2..];
            }
            None => {
                bytes.push(first);
                rest = after;
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn hex(digit: u8) -> Option<u8> {
    char::from(digit).to_digit(16).map(|value| value as u8)
}

pub(super) fn is_payload_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}

/// Zero-width characters, soft hyphens and bidirectional marks, which web pages and mail clients
/// insert.
fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{ad}'
            | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{2069}'
            | '\u{feff}'
    )
}

/// Whether a character can surround a pasted link or end its sentence.
pub(super) fn is_wrapping(c: char) -> bool {
    c.is_whitespace()
        || is_invisible(c)
        || matches!(
            c,
            '<' | '>'
                | '('
                | ')'
                | '['
                | ']'
                | '{'
                | '}'
                | '"'
                | '\''
                | '`'
                | '“'
                | '”'
                | '„'
                | '‘'
                | '’'
                | '«'
                | '»'
                | '.'
                | ','
                | ';'
                | ':'
                | '!'
                | '?'
                | '*'
                | '…'
        )
}
