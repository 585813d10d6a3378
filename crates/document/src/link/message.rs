//! Finds the links in a message, and the whole fragment of each with its view and its proposal.

use super::pasted::{is_base64, is_payload_char, is_wrapping, join_lines, unwrapped_fragment};
use super::v2;
use crate::limits;

/// The start of a fleet link's fragment.
pub const FLEET_PREFIX: &str = "f1.";

/// Links with the same start are the same, because a payload starts with its checksum.
const CHECKSUM_CHARACTERS: usize = 12;

/// The parts of a text that each start with a distinct link to a plan, a fleet or an inventory.
pub fn split(text: &str) -> Vec<&str> {
    let starts = link_starts(text);
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let mut links: Vec<(String, &str)> = Vec::new();
    for (start, end) in starts.iter().zip(ends) {
        let part = &text[*start..end];
        let Some(fragment) = first_fragment(part).filter(|fragment| starts_with_payload(fragment))
        else {
            continue;
        };
        let payload: String =
            fragment.chars().take_while(|c| is_payload_char(*c) || *c == '.').collect();
        let payload = payload.trim_end_matches('.').to_owned();
        // Markdown and mail programs repeat a link as its own title, sometimes shortened.
        match links.iter_mut().find(|(known, _)| is_same_link(known, &payload)) {
            Some(known) if known.0.len() < payload.len() => *known = (payload, part),
            Some(_) => {}
            None => links.push((payload, part)),
        }
        if links.len() > limits::CLUSTERS {
            break;
        }
    }
    links.into_iter().map(|(_, part)| part).collect()
}

fn is_same_link(a: &str, b: &str) -> bool {
    let is_plan = a.starts_with(v2::is_known_version);
    a.starts_with(b)
        || b.starts_with(a)
        || is_plan && a.get(..CHECKSUM_CHARACTERS) == b.get(..CHECKSUM_CHARACTERS)
}

/// Everything after the `#` of the only link in a text.
pub fn fragment(text: &str) -> Option<String> {
    match split(text).as_slice() {
        [] => first_fragment(text.trim_start()),
        [link] => first_fragment(link),
        _ => None,
    }
}

/// The offsets at which a URL, a fragment or a bare payload starts.
fn link_starts(text: &str) -> Vec<usize> {
    const PREFIXES: [&str; 6] = ["http://", "https://", "file://", "#", "i1H4sI", "f1.eyJ"];
    let (mut starts, mut offset, mut previous) = (Vec::new(), 0, "");
    for token in text.split_inclusive(|c: char| c.is_whitespace() || "<>()[]\"',;".contains(c)) {
        // A line break within Proofpoint's wrapper does not start another link.
        let is_url = PREFIXES.iter().any(|prefix| token.starts_with(prefix))
            && !previous.ends_with("/v3/__");
        let word = token.trim_end_matches(is_wrapping);
        if is_url || starts_with_payload(word) && v2::is_intact(&word[1..]) {
            starts.push(offset);
        }
        if !word.is_empty() {
            previous = word;
        }
        offset += token.len();
    }
    starts
}

/// Distinguishes Base64 from the anchors of other web pages.
fn starts_with_payload(fragment: &str) -> bool {
    let data = [FLEET_PREFIX, "i1"].iter().find_map(|prefix| fragment.strip_prefix(prefix));
    let data = data.or(fragment.strip_prefix(v2::is_known_version)).unwrap_or_default();
    is_base64(data)
}

/// The fragment of the link at the start of a text. Line breaks are removed up to the first space or empty line.
fn first_fragment(text: &str) -> Option<String> {
    let mut url = String::new();
    for line in text.lines() {
        let line = line.trim().trim_start_matches(['>', ' ']);
        let piece = line.split([' ', '\t', '"', '<', '>', ']']).next().unwrap_or_default();
        // A payload records its length, so only a view needs protection from the words after it.
        if piece.is_empty() || is_capitalized_word(piece) && url.contains("&/") {
            break;
        }
        url += piece;
        if piece.len() < line.len() {
            break;
        }
        // `join_lines` removes a trailing `=`, which belongs to a parameter unless the text is quoted-printable.
        if !(piece.ends_with('=')
            && url.contains('&')
            && url.contains('#')
            && !text.contains("=3D"))
        {
            url.push('\n');
        }
    }
    let url = join_lines(&url);
    let fragment = if starts_with_payload(&url) { url } else { unwrapped_fragment(&url)? };
    Some(fragment.replace("&amp;", "&").replace("=3D", "="))
}

fn is_capitalized_word(text: &str) -> bool {
    text.trim_end_matches(is_wrapping)
        .strip_prefix(char::is_uppercase)
        .is_some_and(|rest| rest.chars().all(char::is_lowercase))
}
