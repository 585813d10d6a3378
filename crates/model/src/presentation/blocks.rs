//! The structure of a text answer: a headline and blocks of notes, tables, charts and collapsed details.
//!
//! The web app and the CLI render all answers from this one structure.

use serde::{Deserialize, Serialize};

use super::drawing::Drawing;
use super::input::InputPlace;
use crate::base::Status;
use crate::model::Plan;

/// An answer in words.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct TextSection {
    /// What is proved, in a sentence or two.
    pub headline: String,
    /// Everything else, in this order.
    pub blocks: Vec<Block>,
}

/// A part of an answer.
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

/// A table; the first cell of each row names it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Table {
    /// What the table shows.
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
    /// What is shown below the row, across all columns, when it is asked for.
    pub details: Option<Details>,
    /// The key under which [`super::explain::about`] has the row's derivations, or empty.
    pub explained: String,
    /// The plan with the row's action applied, if it has one.
    pub changed: Option<Box<Plan>>,
    /// The input that the row is about; `None`: there is none.
    pub input: Option<InputPlace>,
}

/// A cell of a table.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Cell {
    /// The cell's text; with a tone the word that says the same.
    pub text: String,
    /// The range of the value; empty: it is exact.
    pub between: String,
    /// The status of the value, shown as an icon and a color.
    pub tone: Option<Status>,
}

impl TextSection {
    /// A sentence and notes.
    pub fn new(headline: String, notes: impl IntoIterator<Item = String>) -> TextSection {
        TextSection {
            headline,
            blocks: notes.into_iter().map(Block::Note).collect(),
        }
    }
}

impl Block {
    /// Details of several blocks.
    pub fn details(summary: impl Into<String>, blocks: Vec<Block>) -> Block {
        Block::Details(Details {
            summary: summary.into(),
            blocks,
        })
    }
}

impl Table {
    /// A table whose rows are cells or plain texts.
    pub fn new<const COLUMNS: usize>(
        caption: impl Into<String>,
        heads: [&str; COLUMNS],
        rows: impl IntoIterator<Item: Into<Row>>,
    ) -> Table {
        Table {
            caption: caption.into(),
            heads: heads.map(str::to_owned).to_vec(),
            rows: rows.into_iter().map(Into::into).collect(),
        }
    }
}

impl Row {
    /// The texts of its cells.
    pub fn texts(&self) -> Vec<String> {
        self.cells.iter().map(Cell::whole).collect()
    }
}

impl From<Vec<Cell>> for Row {
    fn from(cells: Vec<Cell>) -> Row {
        Row {
            cells,
            ..Row::default()
        }
    }
}

impl From<Vec<String>> for Row {
    fn from(texts: Vec<String>) -> Row {
        Row {
            cells: texts.into_iter().map(Cell::from).collect(),
            ..Row::default()
        }
    }
}

impl Cell {
    /// A word with its icon and color.
    pub fn toned(text: impl Into<String>, tone: Status) -> Cell {
        Cell {
            tone: Some(tone),
            ..Cell::from(text)
        }
    }

    /// The full text of the cell on one line, with its range.
    pub fn whole(&self) -> String {
        match self.between.as_str() {
            "" => self.text.clone(),
            between => format!("{} ({between})", self.text),
        }
    }
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Cell {
        Cell {
            text: text.into(),
            between: String::new(),
            tone: None,
        }
    }
}
