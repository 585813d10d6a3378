//! Lays out an outline, or messages, for a screen.

use headroom_model::base::Status;
use headroom_output::text::{Item, Outline, printable};

use super::screen::Screen;
use super::table;
use crate::answer::Message;

/// Renders an outline as wrapped text.
pub fn outline(outline: &Outline, screen: Screen) -> String {
    let items = outline.items();
    let items = items.strip_suffix(&[Item::Blank]).unwrap_or(items);
    let lines = items.iter().map(|item| match item {
        Item::Blank => "\n".to_owned(),
        Item::Verbatim(line) => format!("{line}\n"),
        Item::Heading(title) => screen.wrapped(&screen.emphasized(title, None), 0, 0),
        Item::Paragraph { depth, label, text } => match label {
            None => screen.wrapped(text, *depth, *depth),
            Some(label) => {
                let label = screen.emphasized(&label.text, label.tone);
                screen.wrapped(&format!("{label} {text}"), *depth, depth + 1)
            }
        },
        Item::Table { depth, heads: headers, rows } => table::render(*depth, headers, rows, screen),
    });
    lines.collect()
}

/// Renders each message as a paragraph with a hanging indent.
pub fn messages(messages: &[Message], screen: Screen) -> String {
    let paragraphs = messages.iter().map(|message| {
        let tone = if message.is_error { Status::Broken } else { Status::Tight };
        let label = screen.emphasized(message.label, Some(tone));
        let clusters = message.clusters.as_deref();
        let clusters = clusters.map_or(String::new(), |names| printable(names) + ": ");
        screen.wrapped(&format!("{clusters}{label} {}", printable(&message.text)), 0, 1)
    });
    paragraphs.collect()
}
