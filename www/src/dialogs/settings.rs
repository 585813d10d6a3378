//! The dialog for advanced settings, with a preview of their effect on migrations. The core
//! describes and parses the form, so no setting is named here.

use std::rc::Rc;

use headroom::base::problem::Severity;
use headroom::format::settings::{
    ABOUT, AS_EACH_IS, Chooser, DEFAULT, FIND, Form, Input, NextForm, VMS, step,
};
use headroom::model::Plan;
use headroom::settings::Origin;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::AboutPlan;
use crate::ask::topics::Effect;
use crate::browser::page::focus;
use crate::browser::worker;
use crate::kit::dialog::close;
use crate::kit::{Answer, Dialog, FAILURE, Shared, answer};
use crate::state::{Action, Edit};

/// The form and the texts of its inputs.
struct Tuning {
    /// The plan to which the texts are applied.
    base: Rc<Plan>,
    /// The name and the text of each input.
    texts: Vec<(String, String)>,
    next: NextForm,
}

impl Tuning {
    fn new(plan: &Rc<Plan>) -> Tuning {
        Tuning::from_form(plan.clone(), step(plan, &[]))
    }

    /// A form with its initial texts.
    fn from_form(base: Rc<Plan>, next: NextForm) -> Tuning {
        let inputs = next.form.parts.iter().flat_map(|part| &part.inputs);
        let mut texts: Vec<(String, String)> = inputs
            .map(|input| (input.name.to_owned(), initial_text(input)))
            .collect();
        if let Some(chooser) = &next.form.chooser {
            texts.push((ABOUT.to_owned(), chooser.chosen.clone()));
            texts.push((VMS.to_owned(), chooser.chosen.clone()));
            texts.push((FIND.to_owned(), String::new()));
        }
        Tuning { base, texts, next }
    }

    fn text(&self, name: &str) -> String {
        let found = self.texts.iter().find(|(known, _)| known == name);
        found.map_or_else(String::new, |(_, text)| text.clone())
    }
}

/// The text of an input before it is edited.
fn initial_text(input: &Input) -> String {
    match input {
        Input {
            differs: true,
            choices,
            ..
        } if !choices.is_empty() => AS_EACH_IS.to_owned(),
        Input { value, choices, .. } if value.is_empty() && !choices.is_empty() => {
            DEFAULT.to_owned()
        }
        Input { value, .. } => value.clone(),
    }
}

impl Reducible for Tuning {
    /// The name of an input and its new text.
    type Action = (String, String);

    fn reduce(self: Rc<Self>, (name, text): (String, String)) -> Rc<Self> {
        let mut texts = self.texts.clone();
        match texts.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) => *known = text,
            None => texts.push((name, text)),
        }
        let next = step(&self.base, &texts);
        let base = self.base.clone();
        Rc::new(if next.is_about_others {
            // Other VMs were selected, so the edits so far become the new base.
            Tuning::from_form(Rc::new(next.plan.clone()), next)
        } else {
            Tuning { base, texts, next }
        })
    }
}

/// The dialog.
#[component]
pub fn Settings(props: &AboutPlan) -> Html {
    let tuning = use_reducer(|| Tuning::new(&props.plan));
    // The effect of the settings. `Some(None)` means that the worker failed.
    let effect = use_state(|| None::<Option<Shared<Answer>>>);
    {
        let (effect, plan) = (effect.setter(), props.plan.clone());
        let next = (tuning.next.plan.clone(), tuning.next.groups.clone());
        use_effect_with(next, move |(after, groups)| {
            let question = Effect {
                after: Box::new(after.clone()),
                groups: groups.clone(),
            };
            let job = worker::ask_alone(question, Some(&plan), move |heard| {
                if let worker::Heard::Answer(text) = heard {
                    effect.set(Some(text.map(|text| Shared::new(Answer::from(text)))));
                }
            });
            move || drop(job)
        });
    }
    let enter = {
        let tuning = tuning.dispatcher();
        Callback::from(move |entered| tuning.dispatch(entered))
    };
    let apply = {
        let (tuning, props) = (tuning.clone(), props.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if tuning.next.is_refused {
                focus(&first_wrong(&tuning.next.form));
                return;
            }
            close();
            let plan = Rc::new(tuning.next.plan.clone());
            props.dispatch.emit(Action::Edit(Edit::Replace(plan)));
        })
    };
    let cancel = props.on_close.reform(|_: MouseEvent| ());
    let shown = |effect: &Option<Shared<Answer>>| match effect {
        Some(effect) => answer(effect),
        None => html! { FAILURE },
    };
    let form = &tuning.next.form;
    let parts = form.parts.iter().map(|part| {
        let chooser = form.chooser.as_ref().filter(|_| part.is_about_vms);
        html! {
            <fieldset>
                <legend>{ part.title }</legend>
                { for chooser.map(|chooser| choose(&tuning, chooser, &enter)) }
                { for part.inputs.iter().map(|input| line(&tuning, input, &enter)) }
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
                    <div class="advice" aria-live="polite">{ for effect.as_ref().map(shown) }</div>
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
fn choose(tuning: &Tuning, chooser: &Chooser, enter: &Callback<(String, String)>) -> Html {
    let option = |(value, words): &(String, String)| {
        html! { <option value={value.clone()} selected={*value == chooser.chosen}>{ words }</option> }
    };
    html! {
        <>
            if chooser.can_find {
                { around(FIND, "Find by name", "", Html::default(), text(tuning, FIND, "", None, enter)) }
            }
            { around(VMS, "Selected VMs", &chooser.note, Html::default(), html! {
                <select id={id(VMS)} onchange={on_choice(VMS, enter)}>{ for chooser.options.iter().map(option) }</select>
            }) }
        </>
    }
}

/// An input with its label, origin, message and hint.
fn line(tuning: &Tuning, input: &Input, enter: &Callback<(String, String)>) -> Html {
    let (mark, source) = match (input.differs, input.origin) {
        (false, Some(Origin::Default { source, verified })) => {
            (if verified { "default" } else { "assumed" }, source)
        }
        _ => ("", ""),
    };
    let problem = input.problem.as_ref();
    let is_wrong = problem.is_some_and(|problem| problem.severity == Severity::Error);
    let message = problem.map(ToString::to_string).unwrap_or_default();
    let placeholder = if input.differs {
        "mixed"
    } else {
        &input.default
    };
    let shown = if input.choices.is_empty() {
        text(
            tuning,
            input.name,
            placeholder,
            is_wrong.then_some("true"),
            enter,
        )
    } else {
        let chosen = tuning.text(input.name);
        let option = |key: &str, words: String| {
            html! { <option value={key.to_owned()} selected={key == chosen}>{ words }</option> }
        };
        html! {
            <select id={id(input.name)} onchange={on_choice(input.name, enter)}>
                if input.differs {
                    { option(AS_EACH_IS, "Keep each VM's value".to_owned()) }
                }
                if input.origin.is_some() {
                    { option(DEFAULT, format!("{}: {}", if mark.is_empty() { "default" } else { mark }, input.default)) }
                }
                { for input.choices.iter().map(|(key, words)| option(key, (*words).to_owned())) }
            </select>
        }
    };
    let is_empty = tuning.text(input.name).is_empty();
    let mark = html! {
        if !mark.is_empty() && is_empty {
            <span class="default-mark" title={source}>{ mark }<span class="hidden">{ format!(": {source}") }</span></span>
        }
    };
    let class = match problem.map(|problem| problem.severity) {
        Some(Severity::Error) => "is-wrong",
        Some(Severity::Warning) => "is-doubtful",
        None => "",
    };
    html! { <div class={class}>{ around(input.name, input.label, &message, mark, shown) }
    if !input.hint.is_empty() { <p class="field-help" id={id(input.name) + "-help"}>{ input.hint }</p> }</div> }
}

/// An input between its label and its message.
fn around(name: &str, label: &str, message: &str, mark: Html, input: Html) -> Html {
    html! {
        <div class="field">
            <label for={id(name)}>{ label.to_owned() }</label>
            <span class="field-line">{ input }{ mark }</span>
            <p class="field-message" id={id(name) + "-message"}>{ message.to_owned() }</p>
        </div>
    }
}

fn text(
    tuning: &Tuning,
    name: &'static str,
    placeholder: &str,
    is_wrong: Option<&'static str>,
    enter: &Callback<(String, String)>,
) -> Html {
    let enter = enter.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        enter.emit((name.to_owned(), text));
    });
    html! {
        <input type="text" id={id(name)} value={tuning.text(name)} placeholder={placeholder.to_owned()} autocomplete="off"
            spellcheck="false" aria-invalid={is_wrong} aria-describedby={format!("{0}-message {0}-help", id(name))} {oninput} />
    }
}

fn on_choice(name: &'static str, enter: &Callback<(String, String)>) -> Callback<Event> {
    let enter = enter.clone();
    Callback::from(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        enter.emit((name.to_owned(), chosen));
    })
}

/// The `id` of an input, without characters that a CSS selector would have to escape.
fn id(name: &str) -> String {
    format!("settings-{name}").replace(['.', '[', ']'], "-")
}

/// The `id` of the first invalid input.
fn first_wrong(form: &Form) -> String {
    let mut inputs = form.parts.iter().flat_map(|part| &part.inputs);
    let is_wrong = |input: &&Input| {
        let problem = input.problem.as_ref();
        problem.is_some_and(|problem| problem.severity == Severity::Error)
    };
    inputs
        .find(is_wrong)
        .map_or_else(String::new, |input| id(input.name))
}
