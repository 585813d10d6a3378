//! One large figure of the overview.

use serde::{Deserialize, Serialize};

/// A value with its unit, and one line that explains it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    pub value: String,
    pub unit: String,
    pub line: String,
}

impl Figure {
    pub fn new(value: &str, unit: &str, line: String) -> Figure {
        Figure { value: value.to_owned(), unit: unit.to_owned(), line }
    }
}
