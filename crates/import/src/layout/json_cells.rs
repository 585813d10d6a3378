//! Condenses the objects in a row's arrays into single cells, and identifies fields that are meaningful
//! when empty.

use serde::de::{IgnoredAny, MapAccess};
use serde_json::Value;

use crate::layout::nested;

/// The fields that make up an object's summary, in output order.
const SUMMARY_FIELDS: [&str; 6] = ["type", "key", "status", "id", "uuid", "deviceName"];

/// The cell text for a `null` that is meaningful.
pub(crate) const NONE: &str = "none";

/// Whether an empty field means “none”, as for a failover cluster without a witness. Other empty fields
/// may simply not have been requested.
pub(crate) fn null_means_none(field: &str) -> bool {
    field.eq_ignore_ascii_case("QuorumResource")
}

/// Summarizes an object in a row's array as one cell, such as `Ready:True`,
/// `host anti-affinity:databases` or an id.
///
/// If the object has a memory field, also adds a marker, because it may be a nested host or VM.
pub(crate) fn summarize<'de, A: MapAccess<'de>>(
    mut fields: A,
    cells: &mut Vec<(String, String)>,
) -> Result<(), A::Error> {
    let mut parts = SUMMARY_FIELDS.map(|_| String::new());
    let mut object_name = String::new();
    while let Some(name) = fields.next_key::<String>()? {
        // The volume of a KubeVirt VM ties it to its node, unless it is shared.
        if name == "hostDisk" {
            if fields.next_value::<Value>()?["shared"] != true {
                parts[0] = name;
            }
            continue;
        }
        let index = SUMMARY_FIELDS.iter().position(|field| *field == name);
        let slot = match index.and_then(|index| parts.get_mut(index)) {
            None if name.eq_ignore_ascii_case("name") => &mut object_name,
            None => {
                if nested::is_memory_field(&name) {
                    cells.push((nested::ARRAY_MARKER.to_owned(), String::new()));
                }
                fields.next_value::<IgnoredAny>()?;
                continue;
            }
            Some(part) => part,
        };
        let value = fields.next_value::<Value>()?;
        *slot = match value {
            Value::String(text) => text,
            Value::Bool(_) | Value::Number(_) => value.to_string(),
            _ => String::new(),
        };
    }
    // Prefer the name of a CloudStack group to its id.
    if let [kind, _, _, id, ..] = &mut parts
        && !(kind.is_empty() || object_name.is_empty())
    {
        id.clone_from(&object_name);
    }
    let mut parts: Vec<String> = parts.into_iter().filter(|text| !text.is_empty()).collect();
    // PowerShell identifies a member only by its name.
    if parts.is_empty() && !object_name.is_empty() {
        parts.push(object_name);
    }
    if !parts.is_empty() {
        cells.push((String::new(), parts.join(":")));
    }
    Ok(())
}
