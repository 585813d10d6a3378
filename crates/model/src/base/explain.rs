//! The data types for the derivation of a number.
//!
//! A derivation has a formula, its inputs with their origins, and a source. Each module builds its derivations next
//! to the code that computes the numbers.

use serde::{Deserialize, Serialize};

/// The derivation of one number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The quantity that is explained, such as "Downtime by quick migration".
    pub title: String,
    /// The number, with its unit.
    pub result: String,
    /// The formula, written in terms of the inputs' names.
    pub formula: String,
    /// The inputs of the formula.
    pub inputs: Vec<Input>,
    /// The document and section that the formula comes from, or the type of proof.
    pub source: String,
}

/// The prefix of the [`Input::origin`] of every default value. The web app highlights it.
pub const DEFAULT: &str = "default";

/// One input of a formula.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Input {
    /// The input's name in the formula.
    pub name: String,
    /// The value, with its unit.
    pub value: String,
    /// Where the value comes from: the plan, the platform's default and its source, or
    /// another calculation.
    pub origin: String,
}

impl Input {
    /// An input of this name, value and origin.
    pub fn new(name: &str, value: impl ToString, origin: impl ToString) -> Input {
        Input { name: name.to_owned(), value: value.to_string(), origin: origin.to_string() }
    }
}
