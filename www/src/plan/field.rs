//! One input with its label, default marker or reset button, and validation message.
//!
//! The text is parsed on each keystroke and stays as typed. It is reformatted when the input loses
//! focus or the plan changes in another way.

use headroom::base::words::capitalised;
use headroom::settings::Origin;
use headroom::settings::value::Word;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::kit::{Icon, sends};
use crate::state::{Action, Edit, Field, Message, Shown};

/// One input.
#[derive(Properties, PartialEq, Clone)]
pub struct FieldInputProps {
    /// The field that it edits.
    pub field: Field,
    /// Whether the label is for screen readers only, because a column header replaces it.
    pub hide_label: bool,
    /// The effective value.
    pub shown: Shown,
    /// The options to omit unless they are selected.
    #[prop_or_default]
    pub unavailable: Vec<Word>,
    /// The typed text, while it is invalid.
    pub typed: Option<String>,
    /// Its error or warning.
    pub message: Option<Message>,
    /// Counts changes of the plan that are not typed.
    pub epoch: u32,
    /// Edits of the plan.
    pub dispatch: Callback<Action>,
}

/// An input with its label, message and help text.
#[component]
pub fn FieldInput(props: &FieldInputProps) -> Html {
    let words = props.field.words();
    let is_default = props.shown.is_default() && props.typed.is_none();
    let state = match &props.message {
        Some(message) if message.is_error => Some("is-wrong"),
        Some(_) => Some("is-doubtful"),
        None => None,
    };
    html! {
        <div class={classes!("field", is_default.then_some("is-default"), state)}>
            <label for={props.field.id()} class={props.hide_label.then_some("hidden")}>{ words.label }</label>
            <span class="field-line">
                if words.choices.is_empty() {
                    <TextInput ..props.clone() />
                    { origin(props) }
                } else {
                    <ListInput ..props.clone() />
                }
            </span>
            if let Some(message) = &props.message {
                <p class="field-message" id={props.message_id()}>{ &message.text }</p>
            }
            if !words.help.is_empty() {
                <p class="field-help" id={props.help_id()}>{ words.help }</p>
            }
        </div>
    }
}

/// A text input that keeps the text as typed while it has the focus.
#[component]
fn TextInput(props: &FieldInputProps) -> Html {
    // What is being typed, and the epoch that it belongs to.
    let draft = use_state(|| None::<(String, u32)>);
    let value = match (&*draft, &props.typed) {
        (Some((draft, epoch)), _) if *epoch == props.epoch => draft.clone(),
        (_, Some(typed)) => typed.clone(),
        _ => props.shown.text.clone(),
    };
    let oninput = {
        let (draft, dispatch) = (draft.setter(), props.dispatch.clone());
        let (field, epoch) = (props.field, props.epoch);
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            draft.set(Some((text.clone(), epoch)));
            dispatch.emit(Action::Edit(Edit::Text(field, text)));
        })
    };
    let end = {
        let (draft, dispatch) = (draft.clone(), props.dispatch.clone());
        move || {
            if draft.is_some() {
                draft.set(None);
                dispatch.emit(Action::EndTyping);
            }
        }
    };
    let onblur = {
        let end = end.clone();
        Callback::from(move |_: FocusEvent| end())
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            end();
        }
    });
    html! {
        <input type="text" id={props.field.id()} {value} title={props.source()} data-exact={props.shown.exact.clone()}
            placeholder={props.field.words().placeholder} autocomplete="off" spellcheck="false"
            aria-invalid={props.is_wrong()} aria-describedby={props.described_by()}
            {oninput} {onblur} {onkeydown} />
    }
}

/// A choice. The default is an option of its own, so that choosing the same value confirms it.
#[component]
fn ListInput(props: &FieldInputProps) -> Html {
    let place = use_node_ref();
    let chosen = if props.shown.is_default() {
        ""
    } else {
        &props.shown.text
    };
    use_chosen(&place, chosen);
    let option = |Word { key, label, .. }: &Word| {
        html! { <option key={*key} value={*key} selected={*key == chosen}>{ *label }</option> }
    };
    let choices = props.field.words().choices.iter();
    let offered = choices.filter(|word| word.key == chosen || !props.unavailable.contains(word));
    html! {
        <select ref={place} id={props.field.id()} title={props.source()} aria-invalid={props.is_wrong()}
            aria-describedby={props.described_by()} onchange={on_choice(props.field, &props.dispatch)}>
            if let Some(label) = default_option(props) {
                <option value="" selected={chosen.is_empty()}>{ label }</option>
            }
            <>{ for offered.map(option) }</>
        </select>
    }
}

/// The label of the option that leaves a choice unset. A required choice has none.
fn default_option(props: &FieldInputProps) -> Option<String> {
    let (words, shown) = (props.field.words(), &props.shown);
    let word = words.choices.iter().find(|word| word.key == shown.text);
    Some(match (shown.origin, word) {
        (None, _) if words.placeholder.is_empty() => return None,
        (None, _) if words.placeholder.contains("default") => capitalised(words.placeholder),
        (None, _) => format!("{} (default)", capitalised(words.placeholder)),
        (Some(Origin::Pinned), _) => "Use the default".to_owned(),
        (Some(origin), Some(word)) if word.key != "not-told" => {
            format!("{} ({})", word.label, mark(origin))
        }
        (Some(_), _) => "Not specified".to_owned(),
    })
}

/// The word that marks a default. One without a verified source is an assumption.
fn mark(origin: Origin) -> &'static str {
    match origin {
        Origin::Default {
            verified: false, ..
        } => "assumed",
        _ => "default",
    }
}

/// A mark on a default, or a reset button on an entered value.
fn origin(props: &FieldInputProps) -> Html {
    let Some(origin) = props.shown.origin else {
        return Html::default();
    };
    if props.shown.is_pinned() || props.typed.is_some() {
        let reset = Action::Edit(Edit::Text(props.field, String::new()));
        let label = format!("Reset to the default: {}", props.field.words().label);
        html! {
            <button type="button" class="reset" title={label.clone()} aria-label={label}
                onclick={sends(&props.dispatch, reset)}>{ Icon::Undo.html() }</button>
        }
    } else if !props
        .shown
        .text
        .contains(|letter: char| letter.is_ascii_digit())
    {
        // A word such as “not limited” needs no mark.
        Html::default()
    } else {
        html! { <span class="default-mark" title={props.source()}>{ mark(origin) }</span> }
    }
}

impl FieldInputProps {
    /// The source of a default, or the exact amount of a rounded value.
    fn source(&self) -> Option<String> {
        let origin = self.shown.origin.filter(|_| self.shown.is_default());
        let exact = || Some(format!("Exactly {}", self.shown.exact.as_ref()?));
        origin.map(|origin| origin.to_string()).or_else(exact)
    }

    /// The value of `aria-describedby`, with the message before the help text.
    fn described_by(&self) -> Option<String> {
        let message = self.message.as_ref().map(|_| self.message_id());
        let help = (!self.field.words().help.is_empty()).then(|| self.help_id());
        let both: Vec<String> = message.into_iter().chain(help).collect();
        (!both.is_empty()).then(|| both.join(" "))
    }

    fn message_id(&self) -> String {
        self.field.id() + "-message"
    }

    fn help_id(&self) -> String {
        self.field.id() + "-help"
    }

    fn is_wrong(&self) -> Option<&'static str> {
        let message = self.message.as_ref();
        message.filter(|message| message.is_error).map(|_| "true")
    }
}

/// The option that was chosen, as an edit.
pub fn on_choice(field: Field, dispatch: &Callback<Action>) -> Callback<Event> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: Event| {
        let key = event.target_unchecked_into::<HtmlSelectElement>().value();
        dispatch.emit(Action::Edit(Edit::Text(field, key)));
    })
}

/// Selects an option on every render. The `selected` attribute only sets the initial one.
#[hook]
pub fn use_chosen(list: &NodeRef, key: &str) {
    let (list, key) = (list.clone(), key.to_owned());
    use_effect(move || {
        if let Some(list) = list.cast::<HtmlSelectElement>() {
            list.set_value(&key);
        }
    });
}
