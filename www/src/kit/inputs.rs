//! Text inputs and their parsers, for forms that do not edit the open plan.

pub use headroom_model::edit::typed::parse::integer;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Validation errors as pairs of an input id and a message, in form order.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FormErrors(Vec<(String, String)>);

impl FormErrors {
    /// Returns the value of an input, or records its error.
    pub fn check<T>(&mut self, id: &str, value: Result<T, String>) -> Option<T> {
        value.map_err(|message| self.add(id, message)).ok()
    }

    /// Records an error.
    pub fn add(&mut self, id: &str, message: impl Into<String>) {
        self.0.push((id.to_owned(), message.into()));
    }

    /// The same errors for inputs with other ids.
    pub fn renamed(self, new_id: impl Fn(String) -> String) -> FormErrors {
        FormErrors(self.0.into_iter().map(|(id, message)| (new_id(id), message)).collect())
    }

    /// The id of the first invalid input.
    pub fn first_id(&self) -> Option<&str> {
        self.0.first().map(|(id, _)| id.as_str())
    }

    /// The error message of an input.
    pub fn get(&self, id: &str) -> Option<&str> {
        let entry = self.0.iter().find(|(key, _)| key == id);
        entry.map(|(_, message)| message.as_str())
    }

    /// The id of the element that [`Self::message`] renders, if the input has an error.
    pub fn message_id(&self, id: &str) -> Option<String> {
        self.get(id).map(|_| format!("{id}-error"))
    }

    /// Renders the error message of an input, if it has one.
    pub fn message(&self, id: &str) -> Html {
        let element = |message: &str| html! { <p class="entry-error" id={self.message_id(id)} role="alert">{ message.to_owned() }</p> };
        self.get(id).map(element).unwrap_or_default()
    }
}

impl FromIterator<FormErrors> for FormErrors {
    fn from_iter<T: IntoIterator<Item = FormErrors>>(lists: T) -> FormErrors {
        FormErrors(lists.into_iter().flat_map(|errors| errors.0).collect())
    }
}

/// A text input with a unit at its end.
pub struct TextInput<'a> {
    pub id: &'a str,
    pub label: &'a str,
    pub unit: &'static str,
    pub placeholder: &'a str,
    /// The HTML `inputmode`, which selects the on-screen keyboard.
    pub mode: &'static str,
    pub value: &'a str,
    pub oninput: Callback<String>,
}

impl<'a> TextInput<'a> {
    /// An input without a unit or a placeholder.
    pub fn new(
        id: &'a str,
        label: &'a str,
        value: &'a str,
        oninput: Callback<String>,
    ) -> TextInput<'a> {
        TextInput { id, label, unit: "", placeholder: "", mode: "decimal", value, oninput }
    }

    /// Sets the unit that applies if the user types none.
    pub fn unit(self, unit: &'static str) -> TextInput<'a> {
        TextInput { unit, ..self }
    }

    /// Selects the text keyboard instead of the numeric one.
    pub fn for_text(self) -> TextInput<'a> {
        TextInput { mode: "text", ..self }
    }

    /// Sets the text that is shown while the input is empty.
    pub fn placeholder(self, placeholder: &'a str) -> TextInput<'a> {
        TextInput { placeholder, ..self }
    }

    /// The input below its label, followed by its error.
    pub fn labeled(self, errors: &FormErrors) -> Html {
        let message = errors.message(self.id);
        html! { <div class="entry">{ self.control("label", errors) }{ message }</div> }
    }

    /// The input below its label. The caller shows its error.
    pub fn without_error(self, errors: &FormErrors) -> Html {
        html! { <div class="entry">{ self.control("label", errors) }</div> }
    }

    /// The input for a table row. Only screen readers get its label, and the row shows its error.
    pub fn in_row(self, errors: &FormErrors) -> Html {
        html! { <div class="entry">{ self.control("hidden", errors) }</div> }
    }

    fn control(self, label_class: &'static str, errors: &FormErrors) -> Html {
        let oninput = self
            .oninput
            .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        // A unit that the user types replaces the default one.
        let shows_unit =
            !self.unit.is_empty() && !self.value.contains(|c: char| c.is_alphabetic() || c == '%');
        let unit_id = shows_unit.then(|| format!("{}-unit", self.id));
        let description: Vec<String> =
            unit_id.clone().into_iter().chain(errors.message_id(self.id)).collect();
        html! {
            <>
                <label class={label_class} for={self.id.to_owned()}>{ self.label.to_owned() }</label>
                <div class="entry-box">
                    <input id={self.id.to_owned()} value={self.value.to_owned()} {oninput} inputmode={self.mode} autocomplete="off"
                        placeholder={self.placeholder.to_owned()} aria-invalid={errors.get(self.id).map(|_| "true")}
                        aria-describedby={(!description.is_empty()).then(|| description.join(" "))} />
                    if shows_unit {
                        <span id={unit_id}>{ self.unit }</span>
                    }
                </div>
            </>
        }
    }
}
