//! The `pacemaker` object of a plan file.

use serde_json::Value;

use crate::base::problem::{Place, Problem};
use crate::code;
use crate::model::pacemaker::{Configuration, MAX_NAMES};

/// The object without the fields that have their defaults.
pub(super) fn to_value(configuration: &Configuration) -> Value {
    let mut value = serde_json::to_value(configuration).unwrap_or_default();
    remove_defaults(&mut value);
    value
}

fn remove_defaults(value: &mut Value) {
    /// In these fields, 0 differs from a missing value.
    const OPTIONAL: [&str; 6] = [
        "tokenMilliseconds",
        "consensusMilliseconds",
        "primitives",
        "cloneMax",
        "group",
        "rule",
    ];
    let Some(fields) = value.as_object_mut() else {
        return;
    };
    fields.retain(|name, field| match field {
        Value::Null => false,
        _ if OPTIONAL.contains(&name.as_str()) => true,
        Value::Bool(is_set) => *is_set,
        Value::Number(number) => number.as_i64() != Some(0),
        Value::String(text) => !text.is_empty(),
        Value::Object(entries) => !entries.is_empty(),
        Value::Array(items) => {
            items.iter_mut().for_each(remove_defaults);
            !items.is_empty()
        }
    });
}

pub(super) fn check(configuration: Configuration) -> Result<Configuration, Problem> {
    if configuration.is_within_limits() {
        return Ok(configuration);
    }
    Err(Problem::error(
        code::TOO_LARGE,
        Place::Text,
        format!("“pacemaker” names more than {MAX_NAMES} nodes or utilization attributes."),
        "Import the cluster again, or remove “pacemaker” from the plan file.",
    ))
}
