//! What does a long answer consist of? A sentence, and blocks: remarks, tables, pictures, and
//! details that are shown when they are asked for.
//!
//! Whoever shows one answer shows them all: a page as elements, a terminal as
//! lines.

use serde::{Deserialize, Serialize};

use super::drawing::Drawing;
use super::input::InputPlace;
use crate::base::Status;
use crate::model::Plan;

/// An answer in words.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct AdviceText {
    /// What is proved, in a sentence or two.
    pub headline: String,
    /// Everything else, in this order.
    pub blocks: Vec<Block>,
}

/// A part of an answer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Block {
    /// A remark: a sentence or two.
    Note(String),
    /// Figures.
    Table(Table),
    /// A chart; what it shows stands in a table as well.
    Picture(Drawing),
    /// What is shown when it is asked for.
    Details(Details),
}

/// What is shown when it is asked for.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Details {
    /// What there is to be seen.
    pub summary: String,
    /// What is shown then.
    pub blocks: Vec<Block>,
}

/// A table; the first cell of each row names it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Table {
    /// What the table shows.
    pub caption: String,
    /// The heads of the columns.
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
    /// By which key [`super::explain::about`] knows how the row's numbers were calculated; empty:
    /// nobody asks.
    pub explained: String,
    /// The plan in which what the row says is done; `None`: it says nothing that could be done.
    pub changed: Option<Box<Plan>>,
    /// The input that the row is about; `None`: there is none.
    pub input: Option<InputPlace>,
}

/// A cell of a table.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Cell {
    /// The cell's text; with a tone the word that says the same.
    pub text: String,
    /// Between which values the value may lie instead; empty: it is known exactly, or none.
    pub between: String,
    /// How good the value is: an icon and a colour beside the word.
    pub tone: Option<Status>,
}

impl AdviceText {
    /// A sentence and remarks.
    pub fn new(headline: String, notes: impl IntoIterator<Item = String>) -> AdviceText {
        AdviceText {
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
    /// A word with its icon and colour.
    pub fn toned(text: impl Into<String>, tone: Status) -> Cell {
        Cell {
            tone: Some(tone),
            ..Cell::from(text)
        }
    }

    /// Everything that the cell says, in a line: `14 s (9–25 s)`.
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
