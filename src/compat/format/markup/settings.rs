//! Renders the settings form as HTML.

use headroom_model::base::problem::Severity;
use headroom_model::settings::Origin;

use crate::format::export::writer::Writer;
use crate::format::settings::{
    CURRENT_SCOPE, Chooser, DEFAULT, FIND, Form, Input, KEEP_VALUES, VMS,
};

/// Renders the whole form.
pub fn settings(form: &Form) -> String {
    let mut out = Writer::default();
    out.open("div", &[]);
    for fieldset in &form.parts {
        out.open("fieldset", &[("class", "settings")]);
        out.element("legend", &[], fieldset.title);
        if let Some(chooser) = form.chooser.as_ref().filter(|_| fieldset.is_about_vms) {
            write_vm_selector(&mut out, chooser);
        }
        for field in &fieldset.inputs {
            input(&mut out, field);
        }
        out.close("fieldset");
    }
    out.close("div");
    out.finish()
}

/// Renders the options of the VM selector.
pub fn options(chooser: &Chooser) -> String {
    let mut out = Writer::default();
    for (value, label) in &chooser.options {
        let is_chosen = *value == chooser.chosen;
        write_option(&mut out, value, label, is_chosen);
    }
    out.finish()
}

/// Six texts per input: name, default, kind of default, its source, problem and CSS class.
pub fn states(form: &Form) -> Vec<String> {
    let inputs = form.parts.iter().flat_map(|fieldset| &fieldset.inputs).map(input_state);
    let chooser = form.chooser.iter();
    let chooser = chooser.map(|chooser| [VMS, "", "", "", &chooser.note, ""].map(str::to_owned));
    inputs.chain(chooser).flatten().collect()
}

fn input_state(input: &Input) -> [String; 6] {
    let (default_kind, source) = match (input.differs, input.origin) {
        (true, _) => ("", String::new()),
        (false, Some(Origin::Default { source, verified })) => {
            (if verified { "default" } else { "assumed" }, source.to_owned())
        }
        (false, _) => ("", String::new()),
    };
    let default =
        if input.differs && input.choices.is_empty() { "differs" } else { input.default.as_str() };
    let problem = input.problem.as_ref();
    let class = problem.map_or("", |problem| match problem.severity {
        Severity::Error => "is-wrong",
        Severity::Warning => "is-doubtful",
    });
    let message = problem.map(ToString::to_string).unwrap_or_default();
    let (name, default) = (input.name.to_owned(), default.to_owned());
    [name, default, default_kind.to_owned(), source, message, class.to_owned()]
}

fn write_vm_selector(out: &mut Writer, chooser: &Chooser) {
    let hidden_attributes =
        [("type", "hidden"), ("name", CURRENT_SCOPE), ("value", &chooser.chosen)];
    out.open("input", &hidden_attributes);
    if chooser.can_find {
        write_field(out, FIND, "Find by name", "", |out, attributes| {
            write_text_input(out, attributes, "");
        });
    }
    write_field(out, VMS, "These settings are for", "", |out, attributes| {
        out.open("select", attributes);
        for (value, label) in &chooser.options {
            write_option(out, value, label, *value == chooser.chosen);
        }
        out.close("select");
    });
}

fn input(out: &mut Writer, input: &Input) {
    write_field(out, input.name, input.label, input.hint, |out, attributes| {
        if input.choices.is_empty() {
            return write_text_input(out, attributes, &input.value);
        }
        out.open("select", attributes);
        if input.differs {
            write_option(out, KEEP_VALUES, "As each is", true);
        }
        if input.origin.is_some() {
            write_option(out, DEFAULT, "Default", input.value.is_empty());
        }
        for (key, label) in &input.choices {
            write_option(out, key, label, *key == input.value);
        }
        out.close("select");
    });
}

/// Writes a labeled field with its default marker, message and hint. `write_control` writes the
/// input element with the given attributes.
fn write_field(
    out: &mut Writer,
    name: &str,
    label: &str,
    hint: &str,
    write_control: impl FnOnce(&mut Writer, &[(&str, &str)]),
) {
    let id = format!("settings-{name}");
    let child_id = |suffix: &str| format!("{id}-{suffix}");
    let (message, source, help) = (child_id("message"), child_id("source"), child_id("help"));
    let described_by = format!("{message} {source} {help}");
    out.open("div", &[("class", "field")]);
    out.element("label", &[("for", &id)], label);
    out.open("span", &[("class", "field-line")]);
    let attributes = [("id", &*id), ("name", name), ("aria-describedby", &described_by)];
    write_control(out, &attributes);
    out.element("span", &[("class", "default-mark"), ("id", &source)], "");
    out.close("span");
    out.element("p", &[("class", "field-message"), ("id", &message)], "");
    out.element("p", &[("class", "field-help"), ("id", &help)], hint);
    out.close("div");
}

fn write_text_input(out: &mut Writer, attributes: &[(&str, &str)], value: &str) {
    let text_attributes = [
        ("value", value),
        // Not empty, so that `:placeholder-shown` matches an empty input.
        ("placeholder", " "),
        ("autocomplete", "off"),
        ("spellcheck", "false"),
    ];
    out.open("input", &[attributes, &text_attributes].concat());
}

fn write_option(out: &mut Writer, value: &str, label: &str, is_chosen: bool) {
    let selected = if is_chosen { "selected" } else { "" };
    out.element("option", &[("value", value), ("selected", selected)], label);
}
