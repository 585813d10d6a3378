//! Scans the subset of Markdown that the manual uses.

use std::collections::BTreeSet;

/// The role of a line in its page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineKind<'a> {
    /// Text outside code blocks.
    Prose,
    /// A line that opens or closes a code block.
    Fence,
    /// A line in a code block of this language.
    Code(&'a str),
}

/// The lines of a page, each with its role.
pub fn lines(page: &str) -> Vec<(LineKind<'_>, &str)> {
    let mut language = None;
    let mut lines = Vec::new();
    for line in page.lines() {
        let kind = match line.trim().strip_prefix("```") {
            Some(info) => {
                language = language.is_none().then_some(info);
                LineKind::Fence
            }
            None => language.map_or(LineKind::Prose, LineKind::Code),
        };
        lines.push((kind, line));
    }
    lines
}

/// The contents of the code spans in a line of prose.
pub fn code_spans(line: &str) -> impl Iterator<Item = &str> {
    line.split('`').skip(1).step_by(2)
}

/// The targets of the inline links, images and link definitions in a line of prose.
pub fn link_targets(line: &str) -> Vec<String> {
    let text: String = line.split('`').step_by(2).collect();
    let definition = text
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'))
        .and_then(|(_, rest)| rest.strip_prefix(": "));
    let starts = text.split("](").skip(1).chain(definition);
    let targets = starts.filter_map(|rest| rest.split([')', ' ']).next());
    targets.map(str::to_owned).collect()
}

/// The anchors that GitHub gives to the headings of a page.
pub fn anchors(page: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for (kind, line) in lines(page) {
        if kind != LineKind::Prose || !line.starts_with('#') {
            continue;
        }
        let title = line.trim_start_matches('#').trim().to_lowercase();
        let slug_chars = title.chars().filter(|&c| c.is_alphanumeric() || " -_".contains(c));
        let slug = slug_chars.collect::<String>().replace(' ', "-");
        let (mut anchor, mut repeats) = (slug.clone(), 0);
        while !anchors.insert(anchor) {
            repeats += 1;
            anchor = format!("{slug}-{repeats}");
        }
    }
    anchors
}

#[test]
fn links_are_found_outside_code_spans() {
    let line = "![a](a.jpg), [`b`](../b.md#c \"title\") and `list[0](d)`";
    assert_eq!(link_targets(line), ["a.jpg", "../b.md#c"]);
    assert_eq!(link_targets("[e]: e.md"), ["e.md"]);
}

#[test]
fn anchors_drop_punctuation_and_number_repeats() {
    let page = "# N+1 on `Hyper-V`\n## Limits\n```sh\n# comment\n```\n## Limits\n";
    let anchors: Vec<String> = anchors(page).into_iter().collect();
    assert_eq!(anchors, ["limits", "limits-1", "n1-on-hyper-v"]);
}
