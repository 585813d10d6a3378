//! One input with its label, default marker or reset button, and validation message.
//!
//! The text is parsed on each keystroke and stays as typed. It is reformatted when the input loses
//! focus or the plan changes in another way.

use headroom_model::base::problem::Severity;
use headroom_model::base::words::capitalized;
use headroom_model::settings::Origin;
use headroom_model::settings::value::ChoiceOption;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::kit::form::{default_label, severity_class, use_selected_option};
use crate::kit::{Icon, sends};
use crate::state::{Action, DisplayValue, Edit, Field, Message};

/// Properties of [`FieldInput`].
#[derive(Properties, PartialEq, Clone)]
pub struct FieldInputProps {
    /// The field that it edits.
    pub field: Field,
    /// Whether the label is for screen readers only, because a column header replaces it.
    pub hide_label: bool,
    /// The effective value.
    pub value: DisplayValue,
    /// The options to omit unless they are selected.
    #[prop_or_default]
    pub unavailable: Vec<ChoiceOption>,
    /// The typed text, while it is invalid.
    pub invalid_text: Option<String>,
    /// Its error or warning.
    pub message: Option<Message>,
    /// Counts plan changes other than typing, such as undo. A new epoch discards the typed text.
    pub epoch: u32,
    /// Dispatches edits of the plan.
    pub dispatch: Callback<Action>,
}

/// An input with its label, message and help text.
#[component]
pub fn FieldInput(props: &FieldInputProps) -> Html {
    let texts = props.field.labels();
    let is_default = props.value.is_default() && props.invalid_text.is_none();
    let severity = props.message.as_ref().map(|message| message.severity);
    html! {
        <div class={classes!("field", is_default.then_some("is-default"), severity.map(severity_class))}>
            <label for={props.field.id()} class={props.hide_label.then_some("hidden")}>{ texts.label }</label>
            <span class="field-line">
                if texts.choices.is_empty() {
                    <TextInput ..props.clone() />
                    { default_marker_or_reset(props) }
                } else {
                    <SelectInput ..props.clone() />
                }
            </span>
            if let Some(message) = &props.message {
                <p class="field-message" id={props.message_id()}>{ &message.text }</p>
            }
            if !texts.help.is_empty() {
                <p class="field-help" id={props.help_id()}>{ texts.help }</p>
            }
        </div>
    }
}

/// A text input that keeps the text as typed while it has the focus.
#[component]
fn TextInput(props: &FieldInputProps) -> Html {
    // The text being typed, and the epoch that it belongs to.
    let draft = use_state(|| None::<(String, u32)>);
    let value = match (&*draft, &props.invalid_text) {
        (Some((draft, epoch)), _) if *epoch == props.epoch => draft.clone(),
        (_, Some(invalid_text)) => invalid_text.clone(),
        _ => props.value.text.clone(),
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
    let finish_typing = {
        let (draft, dispatch) = (draft.clone(), props.dispatch.clone());
        move || {
            if draft.is_some() {
                draft.set(None);
                dispatch.emit(Action::EndTyping);
            }
        }
    };
    let onblur = {
        let finish_typing = finish_typing.clone();
        Callback::from(move |_: FocusEvent| finish_typing())
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            finish_typing();
        }
    });
    html! {
        <input type="text" id={props.field.id()} {value} title={props.tooltip()} data-exact={props.value.exact.clone()}
            placeholder={props.field.labels().placeholder} autocomplete="off" spellcheck="false"
            aria-invalid={props.aria_invalid()} aria-describedby={props.described_by()}
            {oninput} {onblur} {onkeydown} />
    }
}

/// A dropdown. The default is a separate option, so that choosing the same value sets it
/// explicitly.
#[component]
fn SelectInput(props: &FieldInputProps) -> Html {
    let node = use_node_ref();
    let selected_key = if props.value.is_default() { "" } else { &props.value.text };
    use_selected_option(&node, selected_key);
    let option = |ChoiceOption { key, label, .. }: &ChoiceOption| {
        html! { <option key={*key} value={*key} selected={*key == selected_key}>{ *label }</option> }
    };
    let choices = props.field.labels().choices.iter();
    let available =
        choices.filter(|choice| choice.key == selected_key || !props.unavailable.contains(choice));
    html! {
        <select ref={node} id={props.field.id()} title={props.tooltip()} aria-invalid={props.aria_invalid()}
            aria-describedby={props.described_by()} onchange={on_choice(props.field, &props.dispatch)}>
            if let Some(label) = default_option(props) {
                <option value="" selected={selected_key.is_empty()}>{ label }</option>
            }
            <>{ for available.map(option) }</>
        </select>
    }
}

/// The label of the option that leaves a choice unset. A required choice has none.
fn default_option(props: &FieldInputProps) -> Option<String> {
    let (texts, value) = (props.field.labels(), &props.value);
    let choice = texts.choices.iter().find(|choice| choice.key == value.text);
    Some(match (value.origin, choice) {
        (None, _) if texts.placeholder.is_empty() => return None,
        (None, _) if texts.placeholder.contains("default") => capitalized(texts.placeholder),
        (None, _) => format!("{} (default)", capitalized(texts.placeholder)),
        (Some(Origin::Pinned), _) => "Use the default".to_owned(),
        (Some(origin), Some(choice)) if choice.key != "not-told" => {
            format!("{} ({})", choice.label, default_label(origin))
        }
        (Some(_), _) => "Not specified".to_owned(),
    })
}

/// A mark on a default, or a reset button on an entered value.
fn default_marker_or_reset(props: &FieldInputProps) -> Html {
    let Some(origin) = props.value.origin else {
        return Html::default();
    };
    if props.value.is_pinned() || props.invalid_text.is_some() {
        let reset = Action::Edit(Edit::Text(props.field, String::new()));
        let label = format!("Reset to the default: {}", props.field.labels().label);
        html! {
            <button type="button" class="reset" title={label.clone()} aria-label={label}
                onclick={sends(&props.dispatch, reset)}>{ Icon::Undo.html() }</button>
        }
    } else if !props.value.text.contains(|letter: char| letter.is_ascii_digit()) {
        // A word such as “not limited” needs no mark.
        Html::default()
    } else {
        html! { <span class="default-mark" title={props.tooltip()}>{ default_label(origin) }</span> }
    }
}

impl FieldInputProps {
    /// The source of a default, or the exact amount of a rounded value.
    fn tooltip(&self) -> Option<String> {
        let origin = self.value.origin.filter(|_| self.value.is_default());
        let exact = || Some(format!("Exactly {}", self.value.exact.as_ref()?));
        origin.map(|origin| origin.to_string()).or_else(exact)
    }

    /// The value of `aria-describedby`, with the message before the help text.
    fn described_by(&self) -> Option<String> {
        let message = self.message.as_ref().map(|_| self.message_id());
        let help = (!self.field.labels().help.is_empty()).then(|| self.help_id());
        let ids: Vec<String> = message.into_iter().chain(help).collect();
        (!ids.is_empty()).then(|| ids.join(" "))
    }

    fn message_id(&self) -> String {
        self.field.id() + "-message"
    }

    fn help_id(&self) -> String {
        self.field.id() + "-help"
    }

    fn aria_invalid(&self) -> Option<&'static str> {
        let message = self.message.as_ref();
        message.filter(|message| message.severity == Severity::Error).map(|_| "true")
    }
}

/// Returns a change handler that writes the selected option to `field`.
pub fn on_choice(field: Field, dispatch: &Callback<Action>) -> Callback<Event> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: Event| {
        let key = event.target_unchecked_into::<HtmlSelectElement>().value();
        dispatch.emit(Action::Edit(Edit::Text(field, key)));
    })
}
