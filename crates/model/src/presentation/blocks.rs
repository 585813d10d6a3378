//! The structure of a report section: a headline and blocks of notes, tables, charts and collapsed
//! details.
//!
//! The web app and the CLI render all results from this one structure.

use serde::{Deserialize, Serialize};

use super::drawing::Drawing;
use super::input::InputPlace;
use crate::base::Status;
use crate::model::Plan;

/// A section of a report.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct TextSection {
    /// The main result, in a sentence or two.
    pub headline: String,
    /// The content below the headline, in display order.
    pub blocks: Vec<Block>,
}

/// A part of a [`TextSection`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Block {
    /// A note: a sentence or two.
    Note(String),
    /// A table.
    Table(Table),
    /// A chart. A table has the same data.
    Picture(Drawing),
    /// Details that are shown on request.
    Details(Details),
}

/// Details that are shown on request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Details {
    /// The title of the details.
    pub summary: String,
    /// The content of the details.
    pub blocks: Vec<Block>,
}

/// A table. The first cell of each row is the row header.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Table {
    /// The table's caption.
    pub caption: String,
    /// The column headers.
    pub heads: Vec<String>,
    /// The table's rows.
    pub rows: Vec<Row>,
}

/// A row of a table.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Row {
    /// A cell for each column.
    pub cells: Vec<Cell>,
    /// Expandable details, shown below the row across all columns.
    pub details: Option<Details>,
    /// The key under which `report::explain::for_key` has the row's derivations, or empty.
    pub explained: String,
    /// The plan with the row's action applied, if it has one.
    pub changed: Option<Box<Plan>>,
    /// The plan input that the row refers to, if any.
    pub input: Option<InputPlace>,
}

/// A cell of a table.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Cell {
    /// The cell's text. If the cell has a `tone`, the text conveys the same status.
    pub text: String,
    /// The range of the value. Empty if the value is exact.
    pub between: String,
    /// The status of the value, shown as an icon and a color.
    pub tone: Option<Status>,
}

impl TextSection {
    /// Creates a section with a headline and notes.
    pub fn new(headline: String, notes: impl IntoIterator<Item = String>) -> TextSection {
        TextSection { headline, blocks: notes.into_iter().map(Block::Note).collect() }
    }
}

impl Block {
    /// Creates a collapsed block that contains `blocks`.
    pub fn details(summary: impl Into<String>, blocks: Vec<Block>) -> Block {
        Block::Details(Details { summary: summary.into(), blocks })
    }
}

impl Table {
    /// Creates a table from rows of cells or strings.
    pub fn new<const COLUMNS: usize>(
        caption: impl Into<String>,
        headers: [&str; COLUMNS],
        rows: impl IntoIterator<Item: Into<Row>>,
    ) -> Table {
        Table {
            caption: caption.into(),
            heads: headers.map(str::to_owned).to_vec(),
            rows: rows.into_iter().map(Into::into).collect(),
        }
    }
}

impl Row {
    /// The texts of its cells.
    pub fn texts(&self) -> Vec<String> {
        self.cells.iter().map(Cell::full_text).collect()
    }
}

impl From<Vec<Cell>> for Row {
    fn from(cells: Vec<Cell>) -> Row {
        Row { cells, ..Row::default() }
    }
}

impl From<Vec<String>> for Row {
    fn from(texts: Vec<String>) -> Row {
        Row { cells: texts.into_iter().map(Cell::from).collect(), ..Row::default() }
    }
}

impl Cell {
    /// Creates a cell with a status icon and color.
    pub fn with_status(text: impl Into<String>, tone: Status) -> Cell {
        Cell { tone: Some(tone), ..Cell::from(text) }
    }

    /// The full text of the cell on one line, with its range.
    pub fn full_text(&self) -> String {
        match self.between.as_str() {
            "" => self.text.clone(),
            range => format!("{} ({range})", self.text),
        }
    }
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Cell {
        Cell { text: text.into(), between: String::new(), tone: None }
    }
}
