//! Finds the field path of a JSON error, which is easier to locate than a line and column in a long file.

/// The path of the invalid value, such as `hosts[].memoryMib`, or `None` if the error is not about a value.
pub(super) fn invalid_field_path(text: &str, error: &serde_json::Error) -> Option<String> {
    /// Errors about a key already name it.
    const KEY_ERRORS: [&str; 3] = ["unknown field", "missing field", "duplicate field"];
    let message = error.to_string();
    if !(error.is_data() || is_non_string_keyword(error))
        || KEY_ERRORS.iter().any(|start| message.starts_with(start))
    {
        return None;
    }
    let preceding_lines = text
        .split_inclusive('\n')
        .take(error.line().saturating_sub(1));
    let error_offset = preceding_lines
        .map(str::len)
        .sum::<usize>()
        .saturating_add(error.column());
    let prefix = text.as_bytes().get(..error_offset.min(text.len()))?;
    // An invalid number is reported only after the brace that follows it.
    let prefix = match prefix.strip_suffix(b"}").map(<[u8]>::trim_ascii_end) {
        Some(without_brace) if without_brace.last().is_some_and(u8::is_ascii_digit) => {
            without_brace
        }
        _ => prefix,
    };
    // Scan the text up to the error. The stack has the current key of each open object, and `[]`
    // for each open array.
    let mut key_stack: Vec<Option<&[u8]>> = Vec::new();
    let (mut string_start, mut last_string) = (None, None);
    let mut is_escaped = false;
    for (offset, byte) in prefix.iter().enumerate() {
        match (byte, string_start) {
            _ if is_escaped => is_escaped = false,
            (b'\\', Some(_)) => is_escaped = true,
            (b'"', None) => string_start = Some(offset + 1),
            (b'"', Some(start)) => (string_start, last_string) = (None, prefix.get(start..offset)),
            (b':', None) => {
                if let Some(key) = key_stack.last_mut() {
                    *key = last_string;
                }
            }
            (b'{', None) => key_stack.push(None),
            (b'[', None) => key_stack.push(Some(b"[]")),
            (b'}' | b']', None) => drop(key_stack.pop()),
            _ => {}
        }
    }
    let mut path = String::new();
    for key in key_stack.into_iter().flatten() {
        if !path.is_empty() && key != b"[]" {
            path.push('.');
        }
        path.push_str(&String::from_utf8_lossy(key));
    }
    Some(path.trim_end_matches("[]").to_owned()).filter(|path| !path.is_empty())
}

/// Whether a keyword field has a value that is not a string. Serde reports this as a syntax error, but the text is
/// already known to be valid JSON.
pub(super) fn is_non_string_keyword(error: &serde_json::Error) -> bool {
    error.to_string().starts_with("expected value")
}
