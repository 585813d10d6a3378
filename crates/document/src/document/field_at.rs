//! Which field has the value that cannot be read? A line and a column are hard to find in a long document.

/// The path of the value that ends where a text could not be read, as in `hosts[].memoryMib`; `None`: it is no
/// value that is wrong.
pub(super) fn field_at(text: &str, error: &serde_json::Error) -> Option<String> {
    /// What is wrong with a key names it already.
    const OF_KEYS: [&str; 3] = ["unknown field", "missing field", "duplicate field"];
    let told = error.to_string();
    if !(error.is_data() || is_no_word(error))
        || OF_KEYS.iter().any(|start| told.starts_with(start))
    {
        return None;
    }
    let above = text
        .split_inclusive('\n')
        .take(error.line().saturating_sub(1));
    let end = above
        .map(str::len)
        .sum::<usize>()
        .saturating_add(error.column());
    let before = text.as_bytes().get(..end.min(text.len()))?;
    // A number is refused when the object that it ends has been closed.
    let before = match before.strip_suffix(b"}").map(<[u8]>::trim_ascii_end) {
        Some(inside) if inside.last().is_some_and(u8::is_ascii_digit) => inside,
        _ => before,
    };
    // What each object and each list around the place is at: a key, or nothing.
    let mut around: Vec<Option<&[u8]>> = Vec::new();
    let (mut since, mut last) = (None, None);
    let mut is_escaped = false;
    for (at, byte) in before.iter().enumerate() {
        match (byte, since) {
            _ if is_escaped => is_escaped = false,
            (b'\\', Some(_)) => is_escaped = true,
            (b'"', None) => since = Some(at + 1),
            (b'"', Some(start)) => (since, last) = (None, before.get(start..at)),
            (b':', None) => {
                if let Some(key) = around.last_mut() {
                    *key = last;
                }
            }
            (b'{', None) => around.push(None),
            (b'[', None) => around.push(Some(b"[]")),
            (b'}' | b']', None) => drop(around.pop()),
            _ => {}
        }
    }
    let mut path = String::new();
    for key in around.into_iter().flatten() {
        if !path.is_empty() && key != b"[]" {
            path.push('.');
        }
        path.push_str(&String::from_utf8_lossy(key));
    }
    Some(path.trim_end_matches("[]").to_owned()).filter(|path| !path.is_empty())
}

/// Whether something else stands where a word is to be chosen. That is told as if the text were no JSON, which it is
/// known to be by then.
pub(super) fn is_no_word(error: &serde_json::Error) -> bool {
    error.to_string().starts_with("expected value")
}
