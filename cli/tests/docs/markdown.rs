//! Finds the code, the links and the anchors of a page of the manual. Lines count from 1.

use std::collections::BTreeSet;

use pulldown_cmark::{CodeBlockKind, CowStr, Event, Options, Parser, Tag, TagEnd};

/// The language of a line's code block, if it is in one, and its text.
pub type Line<'a> = (Option<CowStr<'a>>, &'a str);

/// The events of a page, each with its first line.
fn events(page: &str) -> impl Iterator<Item = (usize, Event<'_>)> {
    let ends = Vec::from_iter(page.match_indices('\n').map(|(end, _)| end));
    let events = Parser::new_ext(page, Options::ENABLE_TABLES).into_offset_iter();
    events.map(move |(event, range)| (1 + ends.partition_point(|end| *end < range.start), event))
}

/// The lines of a page.
pub fn lines(page: &str) -> Vec<Line<'_>> {
    let (mut lines, mut language) = (Vec::from_iter(page.lines().map(|line| (None, line))), None);
    for (line, event) in events(page) {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => language = Some(info),
            Event::End(TagEnd::CodeBlock) => language = None,
            Event::Text(text) => {
                for (own, _) in &mut lines[line - 1..][..text.lines().count()] {
                    own.clone_from(&language);
                }
            }
            _ => {}
        }
    }
    lines
}

/// The contents of the code spans, each with its line.
pub fn code_spans(page: &str) -> impl Iterator<Item = (usize, CowStr<'_>)> {
    events(page).filter_map(|(line, event)| match event {
        Event::Code(code) => Some((line, code)),
        _ => None,
    })
}

/// The code spans and the lines of the code blocks, each with its line.
pub fn code(page: &str) -> impl Iterator<Item = (usize, CowStr<'_>)> {
    let in_blocks = (1..).zip(lines(page)).filter(|(_, (language, _))| language.is_some());
    code_spans(page).chain(in_blocks.map(|(line, (_, code))| (line, code.into())))
}

/// The targets of the links and images, each with its line.
pub fn link_targets(page: &str) -> impl Iterator<Item = (usize, CowStr<'_>)> {
    events(page).filter_map(|(line, event)| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
            Some((line, dest_url))
        }
        _ => None,
    })
}

/// The anchors that GitHub gives to the headings of a page.
pub fn anchors(page: &str) -> BTreeSet<String> {
    let (mut anchors, mut title) = (BTreeSet::new(), String::new());
    for (_, event) in events(page) {
        match event {
            Event::Start(Tag::Heading { .. }) => title.clear(),
            Event::Text(text) | Event::Code(text) => title += &text.to_lowercase(),
            Event::End(TagEnd::Heading(_)) => {
                title.retain(|c| c.is_alphanumeric() || " -_".contains(c));
                let slug = title.replace(' ', "-");
                let (mut anchor, mut repeats) = (slug.clone(), 0);
                while !anchors.insert(anchor) {
                    repeats += 1;
                    anchor = format!("{slug}-{repeats}");
                }
            }
            _ => {}
        }
    }
    anchors
}

#[test]
fn anchors_drop_punctuation_and_number_repeats() {
    let page = "# N+1 on `Hyper-V`\n## Limits\n```sh\n# comment\n```\n## Limits\n";
    let anchors: Vec<String> = anchors(page).into_iter().collect();
    assert_eq!(anchors, ["limits", "limits-1", "n1-on-hyper-v"]);
}
