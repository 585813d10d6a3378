//! Renders advice, explanations and forms as HTML. All text is escaped.

#![deprecated = "render the data types yourself, or use `headroom::format::export`"]

mod controls;
mod derivation;
mod settings;

use headroom_model::base::Status;
use headroom_text::report::blocks::{Block, Cell, Details, Row, Table, TextSection};

use crate::format::export::svg::svg;
use crate::format::export::writer::Writer;
pub use controls::controls;
pub use derivation::derivations;
pub use settings::{options, settings, states};

/// Renders the advice on a topic. The headline's id starts with the topic's key.
pub fn advice(topic: &str, text: &TextSection) -> String {
    let mut out = Writer::default();
    let id = format!("next-{topic}-1");
    out.open("div", &[]);
    out.element("p", &[("id", &id)], &text.headline);
    blocks(&mut out, topic, &text.blocks);
    out.close("div");
    out.finish()
}

fn blocks(out: &mut Writer, topic: &str, items: &[Block]) {
    for block in items {
        match block {
            Block::Note(text) => out.element("p", &[("class", "soft")], text),
            Block::Table(content) => table(out, topic, content),
            Block::Picture(chart) => {
                out.open("figure", &[]);
                out.markup(&svg(chart, topic));
                out.close("figure");
            }
            Block::Details(content) => details(out, topic, content),
        }
    }
}

fn details(out: &mut Writer, topic: &str, details: &Details) {
    out.open("details", &[]);
    out.element("summary", &[], &details.summary);
    blocks(out, topic, &details.blocks);
    out.close("details");
}

fn table(out: &mut Writer, topic: &str, table: &Table) {
    let region = [
        ("class", "table"),
        ("role", "region"),
        ("aria-label", &*table.caption),
        ("tabindex", "0"),
    ];
    out.open("div", &region);
    out.open("table", &[]);
    out.element("caption", &[], &table.caption);
    out.open("thead", &[]);
    out.open("tr", &[]);
    for header in &table.heads {
        out.element("th", &[("scope", "col")], header);
    }
    out.close("tr");
    out.close("thead");
    out.open("tbody", &[]);
    for table_row in &table.rows {
        row(out, topic, table.heads.len(), table_row);
    }
    for tag in ["tbody", "table", "div"] {
        out.close(tag);
    }
}

fn row(out: &mut Writer, topic: &str, columns: usize, row: &Row) {
    let has_details = row.details.is_some();
    out.open("tr", &[("class", if has_details { "has-more" } else { "" })]);
    for (position, row_cell) in row.cells.iter().enumerate() {
        match position {
            0 => cell(out, "th", &[("scope", "row")], row_cell),
            _ => cell(out, "td", &[], row_cell),
        }
    }
    out.close("tr");
    if let Some(row_details) = &row.details {
        out.open("tr", &[]);
        out.open("td", &[("colspan", &columns.to_string())]);
        details(out, topic, row_details);
        out.close("td");
        out.close("tr");
    }
}

fn cell(out: &mut Writer, tag: &'static str, attributes: &[(&str, &str)], cell: &Cell) {
    out.open(tag, attributes);
    match cell.tone {
        None => out.text(&cell.text),
        Some(tone) => status_label(out, &cell.text, tone),
    }
    if !cell.between.is_empty() {
        out.element("small", &[], &cell.between);
    }
    out.close(tag);
}

/// Writes text with the icon and CSS class of a status.
fn status_label(out: &mut Writer, text: &str, status: Status) {
    out.open("span", &[("class", &format!("status {}", status.key()))]);
    let icon = [("class", "icon"), ("viewBox", "0 0 16 16"), ("aria-hidden", "true")];
    out.open("svg", &icon);
    out.element("circle", &[("cx", "8"), ("cy", "8"), ("r", "8")], "");
    out.element("path", &[("d", status.icon_path())], "");
    out.close("svg");
    out.text(text);
    out.close("span");
}
