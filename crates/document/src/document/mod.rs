//! Reads and writes plan files.
//!
//! A plan file is JSON that starts with `"format": "headroom-plan"` and a `"version"`. `docs/reference/plan-file.md` lists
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

pub mod duplicate_keys;
mod fields;
mod from_plan;
mod header;
mod into_plan;
mod notes;
mod number;
mod pacemaker;
mod platform;
#[cfg(feature = "schema")]
mod schema;

use std::fmt;

pub use fields::FORMAT;
use header::{HeaderValue, read_header};
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::Plan;
use headroom_model::settings;
use headroom_model::units::excerpt;
pub use platform::{manager_key, platform, platform_key};
#[cfg(feature = "schema")]
pub use schema::add_integer_bounds;
#[cfg(feature = "schema")]
pub use schema::schema;
use serde::Serialize;
use serde_json::Value;
use serde_path_to_error::{Path, Segment};

use super::limits;

/// The newest version. [`encode`] writes the oldest one that has all fields of a plan.
pub const VERSION: u32 = 11;

/// Writes a plan file, indented and with the fields in a fixed order.
pub fn encode(plan: &Plan) -> String {
    // Serialization fails only for maps with non-string keys, and a plan has none.
    serde_json::to_string_pretty(&from_plan::Document(plan)).unwrap_or_default() + "\n"
}

/// Writes a plan file without whitespace, for links and storage.
pub fn encode_compact(plan: &Plan) -> String {
    serde_json::to_string(&from_plan::Document(plan)).unwrap_or_default()
}

/// Exposes the plan file to any serializer, such as one that builds JavaScript objects.
pub fn serializable(plan: &Plan) -> impl Serialize {
    from_plan::Document(plan)
}

/// The plan file as a JSON value.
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
    match detect_version(text)? {
        newer if newer > u64::from(VERSION) => Err(newer_version(newer)),
        version => read(text, version as u32),
    }
}

/// Whether a JSON object has a `format` string, as every plan file does.
pub fn has_format_field(text: &str) -> bool {
    let (header, _) = read_header(text);
    header.formats.iter().any(|format| matches!(format, HeaderValue::Text(_)))
}

/// Checks that the text is a plan file, and returns its version.
fn detect_version(text: &str) -> Result<u64, Problem> {
    if !text.trim_start().starts_with('{') {
        return Err(not_a_plan_file("it does not start with “{”"));
    }
    let (header, syntax_error) = read_header(text);
    let is_plan_format =
        |format: &HeaderValue| *format == HeaderValue::Text(fields::FORMAT.to_owned());
    let first_format = header.formats.first();
    match (first_format, &syntax_error) {
        _ if header.formats.iter().any(is_plan_format) => {}
        (_, Some(error)) => return Err(unreadable(error)),
        (Some(HeaderValue::Text(other)), None) => {
            return Err(not_a_plan_file(&format!("its “format” is “{}”", excerpt(other))));
        }
        (Some(other), None) => return Err(not_a_plan_file(&format!("its “format” is {other}"))),
        (None, None) => return Err(not_a_plan_file("it has no “format” field")),
    }
    if let Some(error) = syntax_error {
        return Err(unreadable(&error));
    }
    for (field, occurrences) in [("format", &header.formats), ("version", &header.versions)] {
        if occurrences.len() > 1 {
            return Err(duplicate_field(field));
        }
    }
    let Some(value) = header.versions.first() else {
        return Err(not_a_plan_file("its “version” is missing"));
    };
    match value.as_u64() {
        Some(version @ 1..) => Ok(version),
        _ => Err(invalid_version(value)),
    }
}

/// Reads the plan, and rejects fields that are newer than the file's version.
fn read(text: &str, version: u32) -> Result<Plan, Problem> {
    check_string_lengths(text)?;
    // `detect_version` has already rejected any text after the document.
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let mut document: fields::Document = serde_path_to_error::deserialize(&mut deserializer)
        .map_err(|error| match duplicate_keys::find_duplicate_key(text) {
            Some(key) => duplicate_field(&excerpt(&key)),
            None => field_error(error.path(), error.inner()),
        })?;
    let assumed = document.assumed.take();
    let mut plan = into_plan::build_plan(document)?;
    // The fields that notes stand for need no newer version.
    let newest = from_plan::newest_field(&plan, &plan.import_notes);
    notes::read(&mut plan);
    let marks = assumed.map(|assumed| {
        into_plan::mark_assumed(&mut plan, &assumed);
        from_plan::assumed_version(&plan)
    });
    match newest.into_iter().chain(marks).max_by_key(|(_, needed)| *needed) {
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
fn check_string_lengths(text: &str) -> Result<(), Problem> {
    let (mut string_start, mut is_escaped) = (None, false);
    for (offset, byte) in text.bytes().enumerate() {
        match (byte, string_start) {
            _ if is_escaped => is_escaped = false,
            (b'\\', Some(_)) => is_escaped = true,
            (b'"', None) => string_start = Some(offset),
            (b'"', Some(_)) => string_start = None,
            (_, Some(start)) if offset - start > limits::DOCUMENT_TEXT_BYTES => {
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

/// Formats a path as settings name it, such as `hosts[].memoryMib`.
fn setting_path(path: &Path) -> String {
    let mut text = String::new();
    for segment in path {
        match segment {
            Segment::Seq { .. } => text.push_str("[]"),
            Segment::Map { key } | Segment::Enum { variant: key } => text.extend([".", key]),
            Segment::Unknown => {}
        }
    }
    text.trim_start_matches('.').trim_end_matches("[]").to_owned()
}

/// The problem for valid JSON that does not match the fields. It names the field of an invalid value.
fn field_error(path: &Path, error: &serde_json::Error) -> Problem {
    /// Errors about a key already name it.
    const KEY_ERRORS: [&str; 3] = ["unknown field", "missing field", "duplicate field"];
    let mut path = setting_path(path);
    let mut message = error.to_string();
    // Serde reports a keyword that is not a string as a syntax error.
    let is_unquoted_keyword = message.starts_with("expected value");
    let is_about_key = KEY_ERRORS.iter().any(|start| message.starts_with(start));
    if path.is_empty() || is_about_key || !(error.is_data() || is_unquoted_keyword) {
        return unreadable(error);
    }
    if is_unquoted_keyword {
        message = message.replacen("value", "a quoted keyword", 1);
    } else if message.starts_with("invalid type: unit variant") {
        // In `"place": "faultDomain"`, the path ends with the value.
        path.truncate(path.rfind('.').unwrap_or(path.len()));
    }
    let field = match settings::label(&path) {
        "" => format!("“{}”", excerpt(&path)),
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

fn invalid_version(value: &HeaderValue) -> Problem {
    Problem::error(
        code::UNREADABLE_DOCUMENT,
        Place::Text,
        format!(
            "The plan file's “version” is {value}, but it must be a whole number of at least 1."
        ),
        "Change the file to \"version\": 1.",
    )
}

fn duplicate_field(field: &str) -> Problem {
    Problem::error(
        code::UNREADABLE_DOCUMENT,
        Place::Text,
        format!("The plan file has the field “{field}” more than once."),
        "Remove the duplicate.",
    )
}

fn not_a_plan_file(reason: &str) -> Problem {
    Problem::error(
        code::FOREIGN_JSON,
        Place::Text,
        format!("This is not a plan file, because {reason}."),
        "Open a file saved by Headroom, which has \"format\": \"headroom-plan\" and a \"version\".",
    )
}

fn newer_version(version: u64) -> Problem {
    Problem::error(
        code::NEWER_DOCUMENT,
        Place::Text,
        format!(
            "The plan file has version {version}, but this release of Headroom reads only up to version {VERSION}."
        ),
        "Reload the web app or update the CLI, then open the file again.",
    )
}

fn too_large(bytes: usize) -> Problem {
    Problem::error(
        code::TOO_LARGE,
        Place::Text,
        format!("The plan file has {bytes} bytes. The limit is {}.", limits::DOCUMENT_BYTES),
        "Combine identical VMs into one group with a count.",
    )
}
