//! Parsers for form fields.

#![deprecated = "use `headroom::settings::fields` and `headroom::base::form_text`"]

use headroom_model::units::{QuantityError, parse_count};

forward! {
    fn names(text: &str) -> Vec<String> = base::form_text::names;
    fn places(text: &str) -> Vec<String> = base::form_text::positional_names;
}

/// The key and the label of an option.
pub type Choice = (&'static str, &'static str);

/// The options of a yes-or-no field.
pub const YES_NO: &[Choice] = &[("yes", "Yes"), ("no", "No")];

/// Parses a value; empty text gives `None`.
pub fn optional<T>(
    text: &str,
    parse: impl Fn(&str) -> Result<T, QuantityError>,
) -> Result<Option<T>, String> {
    match text.trim() {
        "" => Ok(None),
        text => required(text, parse).map(Some),
    }
}

/// Parses a required value.
pub fn required<T>(
    text: &str,
    parse: impl Fn(&str) -> Result<T, QuantityError>,
) -> Result<T, String> {
    parse(text).map_err(|error| error.to_string())
}

/// Parses a whole number.
pub fn whole(text: &str) -> Result<u32, String> {
    let number = required(text, parse_count)?;
    u32::try_from(number).map_err(|_| format!("{number} is too large: check the number."))
}

/// Parses a whole number; empty text gives `None`.
pub fn optional_whole(text: &str) -> Result<Option<u32>, String> {
    match text.trim() {
        "" => Ok(None),
        text => whole(text).map(Some),
    }
}

/// Trims a text; empty text gives `None`.
pub fn optional_text(text: &str) -> Option<String> {
    Some(text.trim().to_owned()).filter(|text| !text.is_empty())
}

/// Looks up an option by its key.
pub fn chosen<T: Copy>(key: &str, options: &[(T, Choice)]) -> Result<T, String> {
    options
        .iter()
        .find(|(_, (candidate, _))| *candidate == key)
        .map(|(value, _)| *value)
        .ok_or_else(|| "Choose one of the options.".to_owned())
}

/// Looks up an option; an empty key gives `None`.
pub fn optional_choice<T: Copy>(key: &str, options: &[(T, Choice)]) -> Result<Option<T>, String> {
    match key {
        "" => Ok(None),
        key => chosen(key, options).map(Some),
    }
}

/// Lists the keys and labels.
pub fn words<T>(options: &[(T, Choice)]) -> Vec<Choice> {
    options.iter().map(|(_, choice)| *choice).collect()
}

/// Looks up the key of a value.
pub fn key_of<T: PartialEq>(value: T, options: &[(T, Choice)]) -> &'static str {
    options.iter().find(|(candidate, _)| *candidate == value).map_or("", |(_, (key, _))| key)
}

/// Reads the key of a yes-or-no field.
pub fn yes(text: &str) -> bool {
    text == "yes"
}

/// Writes the key of a yes-or-no field.
pub fn yes_no(value: bool) -> &'static str {
    if value { "yes" } else { "no" }
}
