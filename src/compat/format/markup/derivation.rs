//! Renders explanations as HTML.

use headroom_model::base::explain::{Explanation, Input};

use crate::format::export::writer::Writer;

/// Renders each explanation with its formula and a table of its inputs.
pub fn derivations(explanations: &[Explanation]) -> String {
    let mut out = Writer::default();
    out.open("div", &[]);
    for explanation in explanations {
        write_explanation(&mut out, explanation);
    }
    out.close("div");
    out.finish()
}

fn write_explanation(out: &mut Writer, explanation: &Explanation) {
    out.open("article", &[]);
    out.element("h3", &[], &explanation.title);
    out.element("p", &[("class", "result")], &explanation.result);
    out.element("p", &[("class", "formula")], &explanation.formula);
    out.open("table", &[]);
    out.open("thead", &[]);
    out.open("tr", &[]);
    for header in ["Input", "Value", "Origin"] {
        out.element("th", &[("scope", "col")], header);
    }
    out.close("tr");
    out.close("thead");
    out.open("tbody", &[]);
    for input in &explanation.inputs {
        write_input_row(out, input);
    }
    out.close("tbody");
    out.close("table");
    let source = format!("Source: {}", explanation.source);
    out.element("p", &[("class", "source")], &source);
    out.close("article");
}

fn write_input_row(out: &mut Writer, input: &Input) {
    out.open("tr", &[]);
    out.element("th", &[("scope", "row")], &input.name);
    out.element("td", &[], &input.value);
    out.open("td", &[]);
    let rest = input.origin.strip_prefix("default");
    if rest.is_some() {
        out.element("b", &[("class", "default")], "default");
    }
    out.text(rest.unwrap_or(&input.origin));
    out.close("td");
    out.close("tr");
}
