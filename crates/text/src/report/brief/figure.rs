//! One large figure of the overview.

use serde::{Deserialize, Serialize};

/// A value with its unit, and one line that explains it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The number.
    pub value: String,
    /// The words that follow it.
    pub unit: String,
    /// Another value and unit, which are as important.
    pub second: Option<[String; 2]>,
    /// The explanation.
    pub line: String,
}

impl Figure {
    /// A figure from its three parts.
    pub fn new(value: &str, unit: &str, line: String) -> Figure {
        Figure { value: value.to_owned(), unit: unit.to_owned(), second: None, line }
    }
}
