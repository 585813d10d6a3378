//! Finds comments in a text that is otherwise JSON, which allows none.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::units::excerpt;

/// The error for the first comment, if the text is a JSON object or list apart from its comments.
pub(crate) fn comment_error(text: &str) -> Option<Problem> {
    let mut first_comment = None;
    let mut json = String::new();
    let mut rest = text.trim();
    if !rest.starts_with(['{', '[', '/', '#']) {
        return None;
    }
    while let Some(start) = rest.find(['"', '/', '#']) {
        let (before, tail) = rest.split_at(start);
        json += before;
        let length = if tail.starts_with('"') {
            let length = string_length(tail)?;
            json += tail.get(..length)?;
            length
        } else {
            first_comment.get_or_insert(tail);
            comment_length(tail)?
        };
        rest = tail.get(length..)?;
    }
    let comment = first_comment?;
    json += rest;
    let is_json = json.trim_start().starts_with(['{', '['])
        && serde_json::from_str::<serde::de::IgnoredAny>(&json).is_ok();
    let before = text.get(..text.trim_end().len() - comment.len())?;
    let line = before.replace("\r\n", "\n").split(['\n', '\r']).count();
    let comment = excerpt(comment.split(['\n', '\r']).next()?.trim_end());
    is_json.then(|| {
        Problem::error(
            code::UNKNOWN_KIND,
            Place::Row(line),
            format!("Line {line} has a comment, which JSON does not allow: “{comment}”."),
            "Remove all comments.",
        )
    })
}

/// The length of the string that a text starts with, including its quotes.
fn string_length(text: &str) -> Option<usize> {
    let mut is_escaped = false;
    let end = text.bytes().skip(1).position(|byte| {
        let is_end = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    });
    end.map(|end| end + 2)
}

/// The length of the comment that a text starts with.
fn comment_length(text: &str) -> Option<usize> {
    match text.strip_prefix("/*") {
        Some(inner) => inner.find("*/").map(|end| end + 4),
        None if text.starts_with("//") || text.starts_with('#') => {
            Some(text.find(['\n', '\r']).unwrap_or(text.len()))
        }
        None => None,
    }
}
