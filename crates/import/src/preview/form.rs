//! The inputs of the preview form.

use serde::{Deserialize, Serialize};

/// A group of related inputs, like an HTML fieldset.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Controls {
    /// The group's heading.
    pub legend: String,
    /// The inputs.
    pub inputs: Vec<Input>,
    /// Whether the group is initially collapsed.
    pub closed: bool,
}

impl Controls {
    pub(crate) fn expanded(legend: &str, inputs: Vec<Input>) -> Controls {
        Controls { legend: legend.to_owned(), inputs, closed: false }
    }
}

/// An input of a form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Input {
    /// The input's name in the form.
    pub name: String,
    /// The visible label.
    pub label: String,
    /// The input's type and current value.
    pub choice: Choice,
}

impl Input {
    /// A drop-down list with two options, each given as (value, label).
    pub(crate) fn binary_select(
        name: &str,
        label: &str,
        values: &[(&str, &str); 2],
        is_second_selected: bool,
    ) -> Input {
        let (value, _) = values[usize::from(is_second_selected)];
        Input {
            name: name.to_owned(),
            label: label.to_owned(),
            choice: Choice::One(owned_options(values), value.to_owned()),
        }
    }
}

/// The type and current value of an input.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Choice {
    /// A checkbox, with its form value and whether it is checked.
    Check(String, bool),
    /// A radio button, with its form value and whether it is selected.
    Either(String, bool),
    /// A drop-down list, with its (value, label) options and the selected value.
    One(Vec<(String, String)>, String),
    /// A text field, with its content.
    Text(String),
}

pub(crate) fn owned_options(values: &[(&str, &str)]) -> Vec<(String, String)> {
    let values = values.iter();
    values.map(|(value, label)| ((*value).to_owned(), (*label).to_owned())).collect()
}
