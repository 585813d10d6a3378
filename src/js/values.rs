//! Converts values between JavaScript and the library.
//!
//! Input goes through `JSON.stringify` and the strict decoder for files. Values that JSON cannot represent, such as
//! `NaN` or a function, are rejected by name instead of being dropped. Output uses `serde-wasm-bindgen`.

use headroom_document::document;
use headroom_import::Reading;
use headroom_migration::estimate::EstimateRequest;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::Plan;
use headroom_model::units::excerpt;
use js_sys::{Error, JSON, Reflect, Uint8Array};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use headroom_import::{Content, File};
use headroom_model::base::code;
use headroom_output::estimate::request_from_json;
use headroom_output::export::KINDS;
use headroom_output::report::Options;

/// Decodes a plan from an object.
pub fn plan(value: &JsValue) -> Result<Plan, JsValue> {
    let json = stringify(value, "Pass a plain object with the fields of a plan file.")?;
    document::decode(&json).map_err(error)
}

/// Decodes report options from an object. `undefined` and `null` select the defaults.
pub fn options(value: &JsValue) -> Result<Options, JsValue> {
    let json = stringify(value, "Pass a plain object with the report options.")?;
    Options::from_json(&json).map_err(error)
}

/// A field of an options object. Any other value has no fields, so that `array.map(openText)` works.
fn option(options: &JsValue, name: &str) -> Option<JsValue> {
    options.is_object().then(|| Reflect::get(options, &name.into()).ok()).flatten()
}

/// Whether a field of an options object is `true`.
pub fn is_set(options: &JsValue, name: &str) -> bool {
    option(options, name).and_then(|field| field.as_bool()) == Some(true)
}

/// The options of an import.
pub fn import_options(value: &JsValue) -> Result<headroom_import::Options, JsValue> {
    let mut options = headroom_import::Options::default();
    options.confirms_update = is_set(value, "confirmUpdate");
    let given = option(value, "readAs").filter(|given| !given.is_undefined() && !given.is_null());
    let readings = given.as_ref().map(readings).transpose()?.unwrap_or_default();
    Ok(options.with_review(headroom_output::import::OwnTarget).with_readings(readings))
}

/// The value of `readAs`, an object with the meaning of each name.
fn readings(value: &JsValue) -> Result<Vec<Reading>, JsValue> {
    const ACTION: &str = "Pass an object such as { Amount: \"count\" } as readAs.";
    let invalid = |cause: String| {
        let cause = format!("The option readAs is invalid. {cause}");
        error(Problem::error(
            headroom_model::base::code::UNREADABLE_INPUT,
            Place::Text,
            cause,
            ACTION,
        ))
    };
    let object = value.dyn_ref::<js_sys::Object>();
    let object = object.ok_or_else(|| invalid("It is not an object.".to_owned()))?;
    let mut readings = Vec::new();
    for name in js_sys::Object::keys(object).iter() {
        let meaning = Reflect::get(value, &name)?.as_string().unwrap_or_default();
        let text = format!("{}={meaning}", name.as_string().unwrap_or_default());
        readings.push(Reading::parse(&text).map_err(invalid)?);
    }
    Ok(readings)
}

/// The input of an estimate, given as an object.
pub fn estimate_request(value: &JsValue) -> Result<EstimateRequest, JsValue> {
    let json = stringify(value, "Pass a plain object of the type EstimateInput.")?;
    request_from_json(&json).map_err(error)
}

/// One plan, or an array of plans.
pub fn plans(value: &JsValue) -> Result<Vec<Plan>, JsValue> {
    match value.dyn_ref::<js_sys::Array>() {
        Some(array) => array.iter().map(|element| plan(&element)).collect(),
        None => Ok(vec![plan(value)?]),
    }
}

/// The options of a sizing, given as an object.
pub fn sizing_request(value: &JsValue) -> Result<headroom_analysis::sizing::Request, JsValue> {
    let json = stringify(value, "Pass a plain object of the type SizingOptions.")?;
    headroom_output::sizing::request(&json).map_err(error)
}

/// The options of a sizing for given hosts. `undefined` and `null` select the defaults.
pub fn onto_request(value: &JsValue) -> Result<headroom_analysis::sizing::Request, JsValue> {
    let json = stringify(value, "Pass a plain object with the sizing options.")?;
    headroom_output::sizing::onto_request(&json).map_err(error)
}

/// The plan with the given hosts, or `None` for the string `same`.
pub fn target(value: &JsValue) -> Result<Option<Plan>, JsValue> {
    match value.as_string().as_deref() {
        Some("same") => Ok(None),
        Some(_) => Err(conversion_error("The target is not known.", "Pass 'same' or a plan.")),
        None => plan(value).map(Some),
    }
}

/// The changes of a what-if, given as an array.
pub fn changes(value: &JsValue) -> Result<Vec<headroom_analysis::what_if::Change>, JsValue> {
    let json = stringify(value, "Pass an array of the type ClusterChange[].")?;
    headroom_output::what_if::changes(&json).map_err(error)
}

/// Extracts a string argument.
pub fn text(value: &JsValue) -> Result<String, JsValue> {
    let type_error = || conversion_error("The argument is not a string.", "Pass a string.");
    value.as_string().ok_or_else(type_error)
}

/// One file, or an array of files and plans.
pub fn files(value: &JsValue) -> Result<Vec<File>, JsValue> {
    let file = |name, bytes| File { name, content: Content::Bytes(bytes) };
    let Some(array) = value.dyn_ref::<js_sys::Array>() else {
        return Ok(vec![file(String::new(), bytes(value)?)]);
    };
    let mut files = Vec::new();
    for (number, element) in (1..).zip(array.iter()) {
        let content = bytes(&element)
            .or_else(|_| plan(&element).map(|plan| document::encode_compact(&plan).into_bytes()))?;
        files.push(file(format!("input {number}"), content));
    }
    Ok(files)
}

/// Extracts the bytes of a `Uint8Array`, or of a string as UTF-8.
fn bytes(value: &JsValue) -> Result<Vec<u8>, JsValue> {
    let type_error = || {
        conversion_error(
            "The argument is neither a string nor the bytes of a file.",
            "Pass a string or a Uint8Array.",
        )
    };
    match (value.as_string(), value.dyn_ref::<Uint8Array>()) {
        (Some(text), _) => Ok(text.into_bytes()),
        (None, Some(bytes)) => Ok(bytes.to_vec()),
        (None, None) => Err(type_error()),
    }
}

/// The error for an unknown export kind.
pub fn unknown_kind(kind: &str) -> JsValue {
    let keys: Vec<&str> = KINDS.iter().map(|(kind, _)| *kind).collect();
    conversion_error(
        &format!("The export kind “{}” is unknown.", excerpt(kind)),
        &format!("Use one of: {}.", keys.join(", ")),
    )
}

/// Serializes a value as a plain JavaScript object.
pub fn object(value: &impl Serialize) -> Result<JsValue, JsValue> {
    let converted = value.serialize(&Serializer::json_compatible());
    converted.map_err(|problem| {
        conversion_error(
            &format!("The result cannot be converted to JavaScript: {problem}."),
            "Use amounts below 2^53.",
        )
    })
}

/// Converts a problem to a JavaScript `Error` with a `code` property.
pub fn error(problem: Problem) -> JsValue {
    let error = Error::new(&format!("{} {}", problem.cause, problem.action));
    // Setting a property of a fresh object does not fail.
    let _ = Reflect::set(&error, &"code".into(), &problem.code.to_string().into());
    error.into()
}

/// Converts a value to JSON, or to an empty string for `undefined`. `action` is the fix that an
/// error suggests.
fn stringify(value: &JsValue, action: &str) -> Result<String, JsValue> {
    type Replacer = dyn FnMut(JsValue, JsValue) -> Result<JsValue, JsValue>;
    let replacer = Closure::<Replacer>::new(reject_non_json);
    let text = JSON::stringify_with_replacer(value, replacer.as_ref().unchecked_ref());
    let text = text.map_err(|thrown| {
        let reason = thrown.dyn_ref::<Error>().map(Error::message);
        let reason =
            reason.map_or_else(String::new, |reason| format!(": {}", String::from(reason)));
        conversion_error(&format!("The object cannot be read{reason}."), action)
    })?;
    Ok(JsValue::from(text).as_string().unwrap_or_default())
}

/// A replacer for `JSON.stringify` that rejects values that JSON cannot represent, instead of
/// dropping them or writing `null`.
fn reject_non_json(key: JsValue, value: JsValue) -> Result<JsValue, JsValue> {
    let number = value.as_f64().filter(|number| !number.is_finite());
    let description = match number {
        Some(number) => number.to_string(),
        None if value.is_function() => "a function".to_owned(),
        None if value.is_symbol() => "a symbol".to_owned(),
        None if value.is_bigint() => "a BigInt".to_owned(),
        None => return Ok(value),
    };
    let key = key.as_string().unwrap_or_default();
    Err(Error::new(&format!("“{}” is {description}", excerpt(&key))).into())
}

fn conversion_error(cause: &str, action: &str) -> JsValue {
    error(Problem::error(code::UNREADABLE_DOCUMENT, Place::Text, cause.to_owned(), action))
}
