//! Renders the import options as HTML.

use crate::format::export::writer::Writer;
use crate::format::import::{Choice, Controls, Input};

/// Renders groups of inputs.
pub fn controls(groups: &[Controls]) -> String {
    let mut out = Writer::default();
    out.open("div", &[]);
    out.open("input", &[("type", "hidden"), ("name", "form"), ("value", "1")]);
    for group in groups {
        let tag = if group.closed { "details" } else { "fieldset" };
        out.open(tag, &[]);
        let legend = if group.closed { "summary" } else { "legend" };
        out.element(legend, &[], &group.legend);
        for control in &group.inputs {
            input(&mut out, control);
        }
        out.close(tag);
    }
    out.close("div");
    out.finish()
}

fn input(out: &mut Writer, input: &Input) {
    out.open("label", &[]);
    match &input.choice {
        Choice::Check(value, is_checked) | Choice::Either(value, is_checked) => {
            let is_radio = matches!(input.choice, Choice::Either(..));
            let checked = if *is_checked { "checked" } else { "" };
            let attributes = [
                ("type", if is_radio { "radio" } else { "checkbox" }),
                ("name", &*input.name),
                ("value", value),
                ("checked", checked),
            ];
            out.open("input", &attributes);
            out.text(" ");
            out.text(&input.label);
        }
        Choice::Text(text) => {
            out.text(&input.label);
            out.text(" ");
            out.open("input", &[("name", &input.name), ("value", text)]);
        }
        Choice::One(values, chosen) => {
            out.text(&input.label);
            out.text(" ");
            out.open("select", &[("name", &input.name)]);
            for (value, label) in values {
                let selected = if value == chosen { "selected" } else { "" };
                // Browsers submit the label of an option that has no value.
                let value = if value.is_empty() { "-" } else { value };
                out.element("option", &[("value", value), ("selected", selected)], label);
            }
            out.close("select");
        }
    }
    out.close("label");
}
