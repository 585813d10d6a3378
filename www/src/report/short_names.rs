//! Removes the domain that all hosts share from the text of a result.

use headroom::model::Plan;
use headroom::report::blocks::{Block, Details, Table, TextSection};

use crate::kit::names::shared_domain;

/// The section with short host names.
pub fn section(plan: &Plan, mut text: TextSection) -> TextSection {
    if let Some(domain) = shared_domain(plan) {
        strip(&mut text.headline, domain);
        strip_blocks(&mut text.blocks, domain);
    }
    text
}

/// The table with short host names.
pub fn table(plan: &Plan, mut table: Table) -> Table {
    if let Some(domain) = shared_domain(plan) {
        strip_table(&mut table, domain);
    }
    table
}

fn strip(text: &mut String, domain: &str) {
    if text.contains(domain) {
        *text = text.replace(domain, "");
    }
}

fn strip_blocks(blocks: &mut [Block], domain: &str) {
    for block in blocks {
        match block {
            Block::Note(text) => strip(text, domain),
            Block::Table(table) => strip_table(table, domain),
            Block::Details(details) => strip_details(details, domain),
            Block::Picture(drawing) => {
                strip(&mut drawing.title, domain);
                strip(&mut drawing.caption, domain);
                for row in &mut drawing.rows {
                    strip(&mut row.name, domain);
                    strip(&mut row.note, domain);
                }
            }
        }
    }
}

fn strip_details(details: &mut Details, domain: &str) {
    strip(&mut details.summary, domain);
    strip_blocks(&mut details.blocks, domain);
}

fn strip_table(table: &mut Table, domain: &str) {
    strip(&mut table.caption, domain);
    for row in &mut table.rows {
        for cell in &mut row.cells {
            strip(&mut cell.text, domain);
        }
        if let Some(details) = &mut row.details {
            strip_details(details, domain);
        }
    }
}
