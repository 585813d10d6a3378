//! The content of the import dialog: the result, the questions (inputs that the user should
//! review), and collapsed options and details.

use headroom_assess::assess::checks::CheckState;
use headroom_import::{Choice, Input, READING_FIELD};
use headroom_model::base::words::counted;
use headroom_model::model::{ImportNote, NoteResult};
use headroom_model::settings::choices::Choice as _;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::kit::answer::{AnswerBlock, render_blocks};
use crate::kit::{Icon, check_class, check_icon};
use crate::requests::inventory::{ImportPreview, InputGroup};
use crate::requests::tables::EACH_CLUSTER;

/// Adds the legends of a preview's questions.
pub fn add_questions(legends: &mut Vec<String>, preview: &ImportPreview) {
    for group in preview.groups.iter().filter(|group| group.is_question) {
        if !legends.contains(&group.controls.legend) {
            legends.push(group.controls.legend.clone());
        }
    }
}

/// Adds the name of the edited field.
pub fn add_changed(names: &mut Vec<String>, event: &InputEvent) {
    let name = event.target_dyn_into::<Element>().and_then(|field| field.get_attribute("name"));
    if let Some(name) = name.filter(|name| !names.contains(name)) {
        // This box is checked by default. With the field `form`, its absence means that it is not.
        names.extend((name == "stopped").then(|| "form".to_owned()));
        names.push(name);
    }
}

/// The names in URL-encoded form fields.
pub fn field_names(form: &str) -> Vec<String> {
    let names =
        form.split('&').filter_map(|field| Some(field.split_once('=')?.0.replace('+', " ")));
    names.filter_map(|name| Some(js_sys::decode_uri_component(&name).ok()?.into())).collect()
}

/// Whether the form selects every cluster separately.
pub fn imports_each_cluster(preview: &ImportPreview) -> bool {
    let mut inputs = preview.groups.iter().flat_map(|input_group| &input_group.controls.inputs);
    inputs.any(|input| {
        input.name == "cluster"
            && matches!(&input.choice, Choice::One(_, key) if key == EACH_CLUSTER)
    })
}

/// Everything above the buttons. `questions` are the legends of the groups that are always shown.
pub fn content(
    preview: &ImportPreview,
    source_name: &str,
    questions: &[String],
    details: &[AnswerBlock],
) -> Html {
    let is_question = |group: &&InputGroup| questions.contains(&group.controls.legend);
    let (prominent, optional): (Vec<_>, Vec<_>) = preview.groups.iter().partition(is_question);
    let (icon, tone) =
        if preview.can_import { (Icon::Servers, None) } else { (Icon::Info, Some("unknown")) };
    let summary = match preview.warnings {
        0 => "Details".to_owned(),
        count => format!("Details and {}", counted(count as u64, "warning", "warnings")),
    };
    html! {
        <>
            <input type="hidden" name="form" value="1" />
            <div class="import-result" role="status">
                <span class={classes!("emblem", tone)}>{ icon.html() }</span>
                <div>
                    <p><b>{ &preview.headline }</b></p>
                    { for preview.notes.iter().map(|text| html! { <p>{ text }</p> }) }
                    <small>{ format!("Read from {source_name}") }</small>
                </div>
            </div>
            <div class="import-groups">{ for prominent.into_iter().map(|input_group| group(preview, input_group, false)) }</div>
            <section>
                if !preview.findings.is_empty() {
                    <h3>{ "Notes that affect the verdict" }</h3>
                    <ul class="import-findings">{ for preview.findings.iter().map(finding) }</ul>
                }
            </section>
            <div>
                <details class="import-more">
                    <summary>{ "Options" }</summary>
                    <div class="import-groups">{ for optional.into_iter().map(|input_group| group(preview, input_group, true)) }</div>
                </details>
                <details class="import-more">
                    <summary>{ summary }</summary>
                    <div class="import-details">{ render_blocks(details) }</div>
                </details>
            </div>
        </>
    }
}

/// An import note as a list item, with its effect on a check.
pub fn finding(note: &ImportNote) -> Html {
    let state = match note.result {
        NoteResult::Failed => CheckState::Fail,
        _ => CheckState::Unconfirmed,
    };
    html! {
        <li>
            <span class={classes!("status", check_class(state))} title={state.label()}>
                { check_icon(state) }{ note.check.word().label }<span class="hidden">{ format!(": {}. ", state.label()) }</span>
            </span>
            <span>{ note.full_text_or(note.result.word().label) }</span>
        </li>
    }
}

/// A group of inputs. Only a column mapping or a reading has a visible legend, and an optional mapping
/// is folded.
fn group(preview: &ImportPreview, group: &InputGroup, is_optional: bool) -> Html {
    let (legend, inputs) = (&group.controls.legend, &group.controls.inputs);
    let is_mapping = inputs.iter().any(|input| input.name.starts_with("table-"));
    let is_reading = inputs.iter().any(|input| input.name.starts_with(READING_FIELD));
    let field = |control: &Input| {
        let error = preview.errors.iter().find(|(name, _)| *name == control.name);
        input(control, error.map(|(_, error)| error.as_str()))
    };
    let fields = html! { <div class="import-fields">{ for inputs.iter().map(field) }</div> };
    if is_mapping && is_optional {
        return html! { <details key={legend.as_str()}><summary>{ legend }</summary>{ fields }</details> };
    }
    html! {
        <fieldset key={legend.as_str()}>
            <legend class={(!is_mapping && !is_reading).then_some("hidden")}>{ legend }</legend>
            <div class="import-reasons">{ for group.reasons.iter().map(|reason| html! { <p>{ reason }</p> }) }</div>
            { fields }
        </fieldset>
    }
}

fn input(input: &Input, error: Option<&str>) -> Html {
    let name = input.name.clone();
    let field = match &input.choice {
        Choice::Check(value, is_set) | Choice::Either(value, is_set) => {
            let kind = match input.choice {
                Choice::Check(..) => "checkbox",
                _ => "radio",
            };
            return html! {
                <label class="choice" key={format!("{name}={value}")}>
                    <input type={kind} {name} value={value.clone()} checked={*is_set} />{ &input.label }
                </label>
            };
        }
        Choice::One(values, chosen) => {
            let option = |(value, label): &(String, String)| {
                // Browsers would submit the label in place of an empty value.
                let key = if value.is_empty() { "-" } else { value };
                html! { <option value={key.to_owned()} selected={value == chosen}>{ label }</option> }
            };
            html! { <select {name}>{ for values.iter().map(option) }</select> }
        }
        Choice::Text(text) => {
            html! { <input type="text" {name} value={text.clone()} autocomplete="off" aria-invalid={error.map(|_| "true")} /> }
        }
    };
    html! {
        <div key={input.name.as_str()} class={(input.name == "hosts").then_some("is-wide")}>
            <label><span class="label">{ &input.label }</span>{ field }</label>
            if let Some(error) = error {
                <p class="error" role="alert">{ error.to_owned() }</p>
            }
        </div>
    }
}

/// Returns a copy of the preview in which the edited input has its new value.
pub fn with_input(preview: &ImportPreview, event: &InputEvent) -> ImportPreview {
    let mut preview = preview.clone();
    let target = event.target();
    let text = target.as_ref().and_then(JsCast::dyn_ref::<HtmlInputElement>);
    let select = target.as_ref().and_then(JsCast::dyn_ref::<HtmlSelectElement>);
    let (name, entered, is_set) = match (text, select) {
        (Some(input), _) => (input.name(), input.value(), input.checked()),
        (None, Some(select)) => (select.name(), select.value(), true),
        (None, None) => return preview,
    };
    let groups = preview.groups.iter_mut();
    let inputs = groups.flat_map(|group| &mut group.controls.inputs);
    for input in inputs.filter(|input| input.name == name) {
        match &mut input.choice {
            Choice::Check(value, is_checked) if *value == entered => *is_checked = is_set,
            Choice::Check(..) => {}
            Choice::Either(value, is_chosen) => *is_chosen = *value == entered,
            Choice::One(_, value) | Choice::Text(value) => value.clone_from(&entered),
        }
    }
    preview
}
