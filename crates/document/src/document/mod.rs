//! Reads and writes plan files.
//!
//! A plan file is JSON that starts with `"format": "headroom-plan"` and a `"version"`. `docs/document.md` lists
//! every field. The reader recognizes the format, reads the fields, rejects any that are newer than the version, and
//! builds the plan.
//!
//! ```
//! use headroom::format::document;
//! use headroom::model::{HostGroup, Plan, PlatformId};
//! use headroom::units::Memory;
//!
//! let mut plan = Plan::empty("Production", PlatformId::Proxmox);
//! plan.hosts.push(HostGroup::new("node1", Memory::from_gib(512), 32));
//! let text = document::encode(&plan);
//! assert_eq!(document::decode(&text), Ok(plan));
//! ```

#[doc(hidden)]
pub mod doubled;
mod field_at;
mod fields;
mod from_plan;
mod head;
mod into_plan;
mod number;
mod pacemaker;
#[cfg(feature = "schema")]
mod schema;

use std::fmt;

pub use fields::FORMAT;
use head::{Said, head};
pub use into_plan::platform;
#[cfg(feature = "schema")]
#[doc(hidden)]
pub use schema::bound;
#[cfg(feature = "schema")]
pub use schema::schema;
use serde::Serialize;
use serde_json::Value;

use super::{code, limits};
use crate::base::problem::{Place, Problem};
use crate::model::Plan;
use crate::settings;
use crate::units::shown;

/// The newest version. [`encode`] writes the oldest one that has all fields of a plan.
pub const VERSION: u32 = 4;

/// Writes a plan file, indented and with the fields in a fixed order.
pub fn encode(plan: &Plan) -> String {
    // Writing to a string fails only for maps with keys that are not strings: there are none.
    serde_json::to_string_pretty(&from_plan::Document(plan)).unwrap_or_default() + "\n"
}

/// The same document without any white space, for links and storage.
pub fn encode_compact(plan: &Plan) -> String {
    serde_json::to_string(&from_plan::Document(plan)).unwrap_or_default()
}

/// The same document for any other serializer, such as the one that makes JavaScript objects.
pub fn serializable(plan: &Plan) -> impl Serialize {
    from_plan::Document(plan)
}

/// The same document as a JSON value.
pub fn to_value(plan: &Plan) -> Value {
    serde_json::to_value(from_plan::Document(plan)).unwrap_or_default()
}

/// Reads a plan of any released version from a JSON value.
pub fn from_value(document: Value) -> Result<Plan, Problem> {
    let text = document.to_string();
    // Avoids keeping two copies of a large plan.
    drop(document);
    decode(&text)
}

/// Reads a plan file of any released version.
pub fn decode(text: &str) -> Result<Plan, Problem> {
    if text.len() > limits::DOCUMENT_BYTES {
        return Err(too_large(text.len()));
    }
    let text = text.trim_start_matches('\u{feff}');
    if text.trim().is_empty() {
        return Err(Problem::error(
            code::EMPTY,
            Place::Text,
            "The input is empty.".to_owned(),
            "Open a plan file, or paste a link.",
        ));
    }
    match recognise(text)? {
        newer if newer > u64::from(VERSION) => Err(newer_version(newer)),
        version => read(text, version as u32),
    }
}

/// Whether a JSON object has a `format` string, as every plan file does.
pub fn names_its_format(text: &str) -> bool {
    let (head, _) = head(text.trim_start_matches('\u{feff}'));
    head.formats
        .iter()
        .any(|format| matches!(format, Said::Text(_)))
}

/// Checks that the text is a plan file, and returns its version.
fn recognise(text: &str) -> Result<u64, Problem> {
    if !text.trim_start().starts_with('{') {
        return Err(foreign("it does not start with “{”"));
    }
    let (head, damage) = head(text);
    let is_ours = |format: &Said| *format == Said::Text(fields::FORMAT.to_owned());
    let found = head.formats.first();
    match (found, &damage) {
        _ if head.formats.iter().any(is_ours) => {}
        (_, Some(error)) => return Err(unreadable(error)),
        (Some(Said::Text(other)), None) => {
            return Err(foreign(&format!("its “format” is “{}”", shown(other))));
        }
        (Some(other), None) => return Err(foreign(&format!("its “format” is {other}"))),
        (None, None) => return Err(foreign("it has no “format” field")),
    }
    if let Some(error) = damage {
        return Err(unreadable(&error));
    }
    for (field, times) in [("format", &head.formats), ("version", &head.versions)] {
        if times.len() > 1 {
            return Err(stands_twice(field));
        }
    }
    let Some(said) = head.versions.first() else {
        return Err(foreign("its “version” is missing"));
    };
    match said.whole() {
        Some(version @ 1..) => Ok(version),
        _ => Err(no_version(said)),
    }
}

/// Reads the plan, and rejects fields that are newer than the file's version.
fn read(text: &str, version: u32) -> Result<Plan, Problem> {
    check_texts(text)?;
    let document =
        serde_json::from_str(text).map_err(|error| match doubled::doubled_key(text) {
            Some(key) => stands_twice(&shown(&key)),
            None => match field_at::field_at(text, &error) {
                Some(path) => wrong_value(&path, &error),
                None => unreadable(&error),
            },
        })?;
    let plan = into_plan::plan(document)?;
    match from_plan::newest(&plan) {
        Some((path, needed)) if needed > version => Err(Problem::error(
            code::UNREADABLE_DOCUMENT,
            Place::Text,
            format!("The plan file has version {version}, but “{path}” needs version {needed}."),
            &format!("Change the file to \"version\": {needed}."),
        )),
        _ => Ok(plan),
    }
}

/// Rejects strings that are far longer than any name.
fn check_texts(text: &str) -> Result<(), Problem> {
    let (mut since, mut is_escaped) = (None, false);
    for (at, byte) in text.bytes().enumerate() {
        match (byte, since) {
            _ if is_escaped => is_escaped = false,
            (b'\\', Some(_)) => is_escaped = true,
            (b'"', None) => since = Some(at),
            (b'"', Some(_)) => since = None,
            (_, Some(start)) if at - start > limits::DOCUMENT_TEXT_BYTES => {
                return Err(Problem::error(
                    code::TOO_LARGE,
                    Place::Text,
                    format!(
                        "A name or other string in the plan file is longer than {} bytes.",
                        limits::DOCUMENT_TEXT_BYTES
                    ),
                    "Shorten it.",
                ));
            }
            _ => {}
        }
    }
    Ok(())
}

fn wrong_value(path: &str, error: &serde_json::Error) -> Problem {
    let mut message = error.to_string();
    if field_at::is_no_word(error) {
        message = message.replacen("value", "a quoted keyword", 1);
    }
    let field = match settings::label(path) {
        "" => format!("“{}”", shown(path)),
        label => format!("“{path}” ({label})"),
    };
    Problem {
        cause: format!("The plan file has an invalid value in {field}: {message}."),
        ..unreadable(error)
    }
}

fn unreadable(error: impl fmt::Display) -> Problem {
    Problem::error(
        code::UNREADABLE_DOCUMENT,
        Place::Text,
        format!("The plan file cannot be read: {error}."),
        "Fix the error at that position, or open another copy of the plan file.",
    )
}

fn no_version(said: &Said) -> Problem {
    Problem::error(
        code::UNREADABLE_DOCUMENT,
        Place::Text,
        format!(
            "The plan file's “version” is {said}, but it must be a whole number of at least 1."
        ),
        "Change the file to \"version\": 1.",
    )
}

fn stands_twice(field: &str) -> Problem {
    Problem::error(
        code::UNREADABLE_DOCUMENT,
        Place::Text,
        format!("The plan file has the field “{field}” more than once."),
        "Remove the duplicate.",
    )
}

fn foreign(found: &str) -> Problem {
    Problem::error(
        code::FOREIGN_JSON,
        Place::Text,
        format!("This is not a plan file, because {found}."),
        "Open a file saved by Headroom, which has \"format\": \"headroom-plan\" and a \"version\".",
    )
}

fn newer_version(found: u64) -> Problem {
    Problem::error(
        code::NEWER_DOCUMENT,
        Place::Text,
        format!(
            "The plan file has version {found}, but this release of Headroom reads only up to version {VERSION}."
        ),
        "Reload the web app or update the CLI, then open the file again.",
    )
}

fn too_large(bytes: usize) -> Problem {
    Problem::error(
        code::TOO_LARGE,
        Place::Text,
        format!(
            "The plan file has {bytes} bytes. The limit is {}.",
            limits::DOCUMENT_BYTES
        ),
        "Combine identical VMs into one group with a count.",
    )
}
