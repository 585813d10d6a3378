//! The fold with the optional inputs. Its title names those that have a value.

use yew::prelude::*;

use super::group::Group;
use crate::kit::inputs::{FormErrors, TextInput};

/// An input, and what the closed fold needs to know about it.
pub struct FoldedInput {
    pub html: Html,
    /// Its label and its value, unless it has the default.
    pub change: Option<String>,
    pub is_invalid: bool,
}

impl FoldedInput {
    /// A text input, which is empty by default.
    pub fn text(input: TextInput<'_>, errors: &FormErrors) -> FoldedInput {
        let value = input.value.trim();
        let unit = match input.unit {
            _ if value.contains(|letter: char| letter.is_alphabetic() || letter == '%') => {
                String::new()
            }
            unit @ ("" | "%") => unit.to_owned(),
            unit => format!(" {unit}"),
        };
        FoldedInput {
            change: (!value.is_empty()).then(|| format!("{}: {value}{unit}", input.label)),
            is_invalid: errors.get(input.id).is_some(),
            html: input.labeled(errors),
        }
    }
}

/// Some inputs under a title, with a sentence about them.
pub struct Part {
    pub title: &'static str,
    pub hint: &'static str,
    pub inputs: Vec<FoldedInput>,
}

/// Renders the fold. It opens by itself only for an error.
pub fn fold(title: &'static str, parts: &[Part]) -> Html {
    let part = |part: &Part| {
        html! {
            <fieldset>
                <legend>{ part.title }</legend><small>{ part.hint }</small>
                <div>{ for part.inputs.iter().map(|input| input.html.clone()) }</div>
            </fieldset>
        }
    };
    let content = parts.iter().filter(|part| !part.inputs.is_empty()).map(part).collect();
    group(title, &Vec::from_iter(parts.iter().flat_map(|part| &part.inputs)), content)
}

/// The same for the few inputs of one option.
pub fn own_fold(title: &'static str, inputs: &[FoldedInput]) -> Html {
    group(title, &Vec::from_iter(inputs), inputs.iter().map(|input| input.html.clone()).collect())
}

fn group(title: &'static str, inputs: &[&FoldedInput], content: Html) -> Html {
    let changes = Vec::from_iter(inputs.iter().filter_map(|input| input.change.as_deref()));
    html! {
        <Group {title} is_used={inputs.iter().any(|input| input.is_invalid)} note={(!changes.is_empty()).then(|| changes.join(" · "))}>
            { content }
        </Group>
    }
}
