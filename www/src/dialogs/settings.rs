//! The dialog for advanced settings, with a preview of their effect on migrations. The core
//! describes and parses the form, so no setting is named here.
//!
//! Each input event applies all texts to a copy of the plan, and a worker calculates the effect.
//! The open plan changes only on Apply. Settings of VMs apply to the groups that the `Chooser`
//! selects. An input `differs` if those groups have different values.

use std::rc::Rc;

use headroom_model::base::problem::Severity;
use headroom_model::model::Plan;
use headroom_model::settings::Origin;
use headroom_output::settings::{
    CURRENT_SCOPE, Chooser, DEFAULT, FIND, Form, Input, KEEP_VALUES, NextForm, VMS, submit_form,
};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::PlanDialogProps;
use crate::browser::dom::focus;
use crate::browser::worker;
use crate::kit::dialog::close;
use crate::kit::form::{default_label, severity_class};
use crate::kit::{Answer, Dialog, WORKER_FAILED, answer};
use crate::requests::topics::MigrationEffect;
use crate::shared::Shared;
use crate::state::json_merge::apply_diff;
use crate::state::{Action, Edit, Patch};

/// The form and the texts of its inputs.
struct FormState {
    /// The plan to which the texts are applied.
    base: Rc<Plan>,
    /// The name and the text of each input.
    texts: Vec<(String, String)>,
    /// The form and the plan that result from applying `texts` to `base`.
    parsed: NextForm,
}

impl FormState {
    fn new(plan: &Rc<Plan>) -> FormState {
        FormState::from_form(plan.clone(), submit_form(plan, &[]))
    }

    /// A form with its initial texts.
    fn from_form(base: Rc<Plan>, parsed: NextForm) -> FormState {
        let inputs = parsed.form.parts.iter().flat_map(|part| &part.inputs);
        let mut texts: Vec<(String, String)> =
            inputs.map(|input| (input.name.to_owned(), initial_text(input))).collect();
        if let Some(chooser) = &parsed.form.chooser {
            // `CURRENT_SCOPE` records which VMs the texts belong to, while `VMS` follows the
            // selector.
            texts.push((CURRENT_SCOPE.to_owned(), chooser.chosen.clone()));
            texts.push((VMS.to_owned(), chooser.chosen.clone()));
            texts.push((FIND.to_owned(), String::new()));
        }
        FormState { base, texts, parsed }
    }

    fn text(&self, name: &str) -> String {
        let entry = self.texts.iter().find(|(input_name, _)| input_name == name);
        entry.map_or_else(String::new, |(_, text)| text.clone())
    }
}

/// The text of an input before it is edited.
/// A dropdown has special options for mixed values and for the default.
fn initial_text(input: &Input) -> String {
    match input {
        Input { differs: true, choices, .. } if !choices.is_empty() => KEEP_VALUES.to_owned(),
        Input { value, choices, .. } if value.is_empty() && !choices.is_empty() => {
            DEFAULT.to_owned()
        }
        Input { value, .. } => value.clone(),
    }
}

impl Reducible for FormState {
    /// The name of an input and its new text.
    type Action = (String, String);

    fn reduce(self: Rc<Self>, (name, text): (String, String)) -> Rc<Self> {
        let mut texts = self.texts.clone();
        match texts.iter_mut().find(|(input_name, _)| *input_name == name) {
            Some((_, value)) => *value = text,
            None => texts.push((name, text)),
        }
        let parsed = submit_form(&self.base, &texts);
        let base = self.base.clone();
        Rc::new(if parsed.is_about_others {
            // Other VMs were selected, so the edits so far become the new base.
            FormState::from_form(Rc::new(parsed.plan.clone()), parsed)
        } else {
            FormState { base, texts, parsed }
        })
    }
}

/// Applies what the dialog has changed. Another tab may have edited the plan while it was open.
fn edit(opened: Rc<Plan>, edited: Plan) -> Edit {
    Edit::Patch(Patch::new(move |plan: &mut Plan| {
        let merged = if *plan == *opened { None } else { apply_diff([&opened, &edited], plan) };
        *plan = merged.unwrap_or_else(|| edited.clone());
    }))
}

/// The dialog.
#[component]
pub fn Settings(props: &PlanDialogProps) -> Html {
    let state = use_reducer(|| FormState::new(&props.plan));
    let opened = use_memo((), |()| props.plan.clone());
    // The effect of the settings. `Some(None)` means that the worker failed.
    let effect = use_state(|| None::<Option<Shared<Answer>>>);
    {
        let (effect, plan) = (effect.setter(), props.plan.clone());
        let deps = (state.parsed.plan.clone(), state.parsed.groups.clone());
        use_effect_with(deps, move |(after, groups)| {
            let request =
                MigrationEffect { after: Box::new(after.clone()), groups: groups.clone() };
            let job = worker::send_pooled(request, Some(&plan), move |response| {
                if let worker::WorkerResponse::Final(text) = response {
                    effect.set(Some(text.map(|text| Shared::new(Answer::from(text)))));
                }
            });
            move || drop(job)
        });
    }
    let on_input = {
        let state = state.dispatcher();
        Callback::from(move |entered| state.dispatch(entered))
    };
    let apply = {
        let (state, props) = (state.clone(), props.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if state.parsed.is_refused {
                focus(&first_invalid_id(&state.parsed.form));
                return;
            }
            close();
            props.dispatch.emit(Action::Edit(edit(Rc::clone(&*opened), state.parsed.plan.clone())));
        })
    };
    let cancel = props.on_close.reform(|_: MouseEvent| ());
    let render_effect = |effect: &Option<Shared<Answer>>| match effect {
        Some(effect) => answer(effect),
        None => html! { WORKER_FAILED },
    };
    let form = &state.parsed.form;
    let parts = form.parts.iter().map(|part| {
        let chooser = form.chooser.as_ref().filter(|_| part.is_about_vms);
        html! {
            <fieldset>
                <legend>{ part.title }</legend>
                { for chooser.map(|chooser| vm_selector(&state, chooser, &on_input)) }
                { for part.inputs.iter().map(|input| setting_row(&state, input, &on_input)) }
            </fieldset>
        }
    });
    html! {
        <Dialog title="Migration and restart settings" class="tuning" on_close={props.on_close.clone()}>
            <form novalidate={true} onsubmit={apply}>
                <p class="soft">{ "Empty fields use the default shown in gray." }</p>
                <div class="tuning-inputs">{ for parts }</div>
                <div class="tuning-effect">
                    <h3>{ "Effect on live migration" }</h3>
                    <div class="advice" aria-live="polite">{ for effect.as_ref().map(render_effect) }</div>
                    <div class="dialog-buttons">
                        <button class="primary">{ "Apply" }</button>
                        <button type="button" onclick={cancel}>{ "Cancel" }</button>
                    </div>
                </div>
            </form>
        </Dialog>
    }
}

/// Selects the VMs to which the following inputs apply.
fn vm_selector(
    state: &FormState,
    chooser: &Chooser,
    on_input: &Callback<(String, String)>,
) -> Html {
    let option = |(value, label): &(String, String)| {
        html! { <option value={value.clone()} selected={*value == chooser.chosen}>{ label }</option> }
    };
    html! {
        <>
            if chooser.can_find {
                { labeled_field(FIND, "Find by name", "", Html::default(), text_input(state, FIND, "", None, on_input)) }
            }
            { labeled_field(VMS, "Selected VMs", &chooser.note, Html::default(), html! {
                <select id={input_id(VMS)} onchange={on_choice(VMS, on_input)}>{ for chooser.options.iter().map(option) }</select>
            }) }
        </>
    }
}

/// An input with its label, origin, message and hint.
fn setting_row(state: &FormState, input: &Input, on_input: &Callback<(String, String)>) -> Html {
    // The label and the source of the default. Both are empty if no common default applies.
    let (mark, source) = match (input.differs, input.origin) {
        (false, Some(origin @ Origin::Default { source, .. })) => (default_label(origin), source),
        _ => ("", ""),
    };
    let problem = input.problem.as_ref();
    let message = problem.map(ToString::to_string).unwrap_or_default();
    let placeholder = if input.differs { "mixed" } else { &input.default };
    let control = if input.choices.is_empty() {
        text_input(state, input.name, placeholder, has_error(input).then_some("true"), on_input)
    } else {
        let chosen = state.text(input.name);
        let option = |key: &str, label: String| {
            html! { <option value={key.to_owned()} selected={key == chosen}>{ label }</option> }
        };
        html! {
            <select id={input_id(input.name)} onchange={on_choice(input.name, on_input)}>
                if input.differs {
                    { option(KEEP_VALUES, "Keep each VM's value".to_owned()) }
                }
                if input.origin.is_some() {
                    { option(DEFAULT, format!("{}: {}", if mark.is_empty() { "default" } else { mark }, input.default)) }
                }
                { for input.choices.iter().map(|(key, label)| option(key, (*label).to_owned())) }
            </select>
        }
    };
    let is_empty = state.text(input.name).is_empty();
    let mark_html = html! {
        if !mark.is_empty() && is_empty {
            <span class="default-mark" title={source}>{ mark }<span class="hidden">{ format!(": {source}") }</span></span>
        }
    };
    let class = problem.map_or("", |problem| severity_class(problem.severity));
    html! { <div class={class}>{ labeled_field(input.name, input.label, &message, mark_html, control) }
    if !input.hint.is_empty() { <p class="field-help" id={input_id(input.name) + "-help"}>{ input.hint }</p> }</div> }
}

/// Wraps an input with its label, default marker and validation message.
fn labeled_field(name: &str, label: &str, message: &str, mark: Html, input: Html) -> Html {
    html! {
        <div class="field">
            <label for={input_id(name)}>{ label.to_owned() }</label>
            <span class="field-line">{ input }{ mark }</span>
            <p class="field-message" id={input_id(name) + "-message"}>{ message.to_owned() }</p>
        </div>
    }
}

fn text_input(
    state: &FormState,
    name: &'static str,
    placeholder: &str,
    aria_invalid: Option<&'static str>,
    on_input: &Callback<(String, String)>,
) -> Html {
    let on_input = on_input.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        on_input.emit((name.to_owned(), text));
    });
    html! {
        <input type="text" id={input_id(name)} value={state.text(name)} placeholder={placeholder.to_owned()} autocomplete="off"
            spellcheck="false" aria-invalid={aria_invalid} aria-describedby={format!("{0}-message {0}-help", input_id(name))} {oninput} />
    }
}

fn on_choice(name: &'static str, on_input: &Callback<(String, String)>) -> Callback<Event> {
    let on_input = on_input.clone();
    Callback::from(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        on_input.emit((name.to_owned(), chosen));
    })
}

/// The `id` of an input, without characters that a CSS selector would have to escape.
fn input_id(name: &str) -> String {
    format!("settings-{name}").replace(['.', '[', ']'], "-")
}

fn has_error(input: &Input) -> bool {
    let problem = input.problem.as_ref();
    problem.is_some_and(|problem| problem.severity == Severity::Error)
}

/// The `id` of the first invalid input.
fn first_invalid_id(form: &Form) -> String {
    let mut inputs = form.parts.iter().flat_map(|part| &part.inputs);
    inputs.find(|input| has_error(input)).map_or_else(String::new, |input| input_id(input.name))
}
