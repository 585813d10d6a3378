//! [`Outline`]: text output before it is wrapped, aligned or colored.

use headroom_model::base::words::counted;
use headroom_text::report::blocks::{Block, Cell, Table, TextSection};
use headroom_text::report::summary::Section;

use super::printable::printable;

/// The row limit of a table, unless details are requested.
pub(super) const MAX_ROWS: usize = 10;
/// The higher row limit of a section's first table, which contains the main result.
const MAX_MAIN_ROWS: usize = 20;

/// A sequence of headings, paragraphs and tables. All of its text is [`printable`].
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Outline {
    items: Vec<Item>,
    has_details: bool,
    /// Whether anything was omitted that `--details` would show.
    is_shortened: bool,
}

/// A part of an [`Outline`]. A `depth` is a level of indentation.
#[derive(Debug, Clone, PartialEq)]
pub enum Item {
    /// An empty line.
    Blank,
    /// The title of what follows.
    Heading(String),
    /// Sentences, which may be wrapped.
    Paragraph {
        /// The level of indentation.
        depth: usize,
        /// An emphasized word before the text, such as a status.
        label: Option<Cell>,
        /// The sentences.
        text: String,
    },
    /// Aligned columns.
    Table {
        /// The level of indentation.
        depth: usize,
        /// The column headers, if there are any.
        heads: Vec<String>,
        /// The cells of each row.
        rows: Vec<Vec<Cell>>,
    },
    /// A link or a command, which must stay on one line.
    Verbatim(String),
}

impl Outline {
    /// An empty outline. Without `details`, it omits detail blocks and cuts long tables.
    pub fn new(details: bool) -> Outline {
        Outline { has_details: details, ..Outline::default() }
    }

    /// The parts, in order.
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// The text of each heading, paragraph and cell.
    pub fn texts(&self) -> Vec<String> {
        let texts = |item: &Item| match item {
            Item::Blank => Vec::new(),
            Item::Heading(text) | Item::Verbatim(text) | Item::Paragraph { text, .. } => {
                vec![text.clone()]
            }
            Item::Table { heads, rows, .. } => {
                let cells = rows.iter().flatten().map(Cell::full_text);
                heads.iter().cloned().chain(cells).collect()
            }
        };
        self.items.iter().flat_map(texts).collect()
    }

    /// Adds an empty line, unless the outline is empty or ends with one.
    pub fn blank(&mut self) {
        if self.items.last().is_some_and(|last| *last != Item::Blank) {
            self.items.push(Item::Blank);
        }
    }

    /// Adds a heading after an empty line.
    pub fn heading(&mut self, title: &str) {
        self.blank();
        self.items.push(Item::Heading(printable(title)));
    }

    /// Adds a paragraph for each text that is not empty.
    pub fn paragraphs(&mut self, depth: usize, texts: impl IntoIterator<Item: AsRef<str>>) {
        let texts = texts.into_iter().map(|text| printable(text.as_ref()));
        let texts = texts.filter(|text| !text.is_empty());
        self.items.extend(texts.map(|text| Item::Paragraph { depth, label: None, text }));
    }

    /// Adds a paragraph that starts with an emphasized label.
    pub fn labeled(&mut self, label: Cell, text: &str) {
        self.items.push(Item::Paragraph {
            depth: 0,
            label: Some(printable_cell(&label)),
            text: printable(text),
        });
    }

    /// Adds a line that is never wrapped.
    pub fn verbatim(&mut self, line: &str) {
        self.items.push(Item::Verbatim(printable(line)));
    }

    /// Adds rows as aligned columns, without a row limit. `headers` may be empty.
    pub fn columns(&mut self, depth: usize, headers: &[String], rows: &[Vec<Cell>]) {
        let row = |cells: &Vec<Cell>| cells.iter().map(printable_cell).collect();
        self.items.push(Item::Table {
            depth,
            heads: headers.iter().map(|header| printable(header)).collect(),
            rows: rows.iter().map(row).collect(),
        });
    }

    /// Adds a section of the full report under its heading.
    pub(super) fn section(&mut self, section: &Section) {
        self.heading(section.title);
        self.blocks(1, &section.blocks);
    }

    /// Adds the headline and the blocks of a section.
    pub fn text(&mut self, depth: usize, text: &TextSection) {
        self.paragraphs(depth, [&text.headline]);
        self.blocks(depth, &text.blocks);
    }

    /// Adds blocks. Charts are skipped, because a table has the same data.
    pub fn blocks(&mut self, depth: usize, blocks: &[Block]) {
        let mut limit = MAX_MAIN_ROWS;
        for block in blocks {
            match block {
                Block::Note(note) => self.paragraphs(depth, [note]),
                Block::Picture(_) => {}
                Block::Table(table) => {
                    self.truncated_table(depth, table, limit);
                    limit = MAX_ROWS;
                }
                Block::Details(details) => self.details(depth, &details.summary, &details.blocks),
            }
        }
    }

    /// Adds a table between empty lines, followed by the details of its rows.
    pub fn table(&mut self, depth: usize, table: &Table) {
        self.truncated_table(depth, table, MAX_MAIN_ROWS);
    }

    fn truncated_table(&mut self, depth: usize, table: &Table, limit: usize) {
        if table.rows.is_empty() {
            return;
        }
        let visible = &table.rows[..self.visible_count(table.rows.len(), limit)];
        let cells: Vec<Vec<Cell>> = visible.iter().map(|row| row.cells.clone()).collect();
        self.blank();
        self.paragraphs(depth, [&table.caption]);
        self.columns(depth + 1, &table.heads, &cells);
        self.note_omitted(depth + 1, table.rows.len() - visible.len(), "row", "rows");
        self.blank();
        for row in visible {
            if let (Some(name), Some(details)) = (row.cells.first(), &row.details) {
                let title = format!("{} ({})", details.summary, name.text);
                self.details(depth + 1, &title, &details.blocks);
            }
        }
    }

    /// Adds another outline after an empty line.
    pub fn append(&mut self, other: Outline) {
        self.blank();
        self.is_shortened |= other.is_shortened;
        self.items.extend(other.items);
    }

    /// Removes the items of `start`, if it begins with them.
    pub fn remove_start(&mut self, start: &Outline) {
        if self.items.starts_with(&start.items) {
            self.items.drain(..start.items.len());
        }
    }

    /// Adds a line about `--details`, if anything was omitted.
    pub fn mention_details(&mut self) {
        if self.is_shortened {
            self.blank();
            self.paragraphs(
                0,
                ["Add --details for the full result, with sources and derivations."],
            );
        }
    }

    /// Whether details are included.
    pub(super) fn has_details(&self) -> bool {
        self.has_details
    }

    /// Records that a caller omitted something that the details include.
    pub(crate) fn mark_shortened(&mut self) {
        self.is_shortened = true;
    }

    /// The number of entries to show out of `total`. A list that exceeds `limit` by only one or two
    /// is shown in full.
    pub(super) fn visible_count(&self, total: usize, limit: usize) -> usize {
        if self.has_details || total <= limit + 2 { total } else { limit }
    }

    /// Adds the number of omitted entries, if there are any.
    pub(super) fn note_omitted(
        &mut self,
        depth: usize,
        omitted: usize,
        singular: &str,
        plural: &str,
    ) {
        if omitted > 0 {
            let omitted =
                counted(omitted as u64, &format!("more {singular}"), &format!("more {plural}"));
            self.paragraphs(depth, [format!("… and {omitted}")]);
            self.mark_shortened();
        }
    }

    /// Adds a detail block if details are requested, and otherwise records the omission.
    fn details(&mut self, depth: usize, title: &str, blocks: &[Block]) {
        if self.has_details {
            self.blank();
            self.paragraphs(depth, [title]);
            self.blocks(depth + 1, blocks);
            self.blank();
        } else {
            self.mark_shortened();
        }
    }
}

fn printable_cell(cell: &Cell) -> Cell {
    Cell { text: printable(&cell.text), between: printable(&cell.between), tone: cell.tone }
}
