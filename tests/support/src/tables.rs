//! Extracts the tables from a report section.

use headroom_text::report::blocks::{Block, Table, TextSection};

/// All tables in display order, including those nested in details.
pub fn tables(text: &TextSection) -> Vec<&Table> {
    let mut tables = Vec::new();
    collect(&text.blocks, &mut tables);
    tables
}

fn collect<'a>(blocks: &'a [Block], tables: &mut Vec<&'a Table>) {
    for block in blocks {
        match block {
            Block::Note(_) | Block::Picture(_) => {}
            Block::Details(details) => collect(&details.blocks, tables),
            Block::Table(table) => {
                tables.push(table);
                for details in table.rows.iter().filter_map(|row| row.details.as_ref()) {
                    collect(&details.blocks, tables);
                }
            }
        }
    }
}
