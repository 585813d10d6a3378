//! Condenses the objects in a row's arrays into single cells, and identifies fields that are meaningful
//! when empty.

use serde::de::{IgnoredAny, MapAccess};
use serde_json::Value;

use crate::layout::nested;

/// The fields that make up an object's summary, in output order.
const SUMMARY_FIELDS: [&str; 11] = [
    "type",
    "key",
    "status",
    "effect",
    "id",
    "uuid",
    "deviceName",
    "labelSelector",
    "matchExpressions",
    "matchFields",
    "topologyKey",
];

/// The cell text for a `null` that is meaningful.
pub(crate) const NONE: &str = "none";

/// Whether an empty field means “none”, as for a failover cluster without a witness. Other empty fields
/// may simply not have been requested.
pub(crate) fn null_means_none(field: &str) -> bool {
    field.eq_ignore_ascii_case("QuorumResource")
}

/// Whether a field is the label for a role of a Kubernetes node, which counts even with an empty value.
pub(crate) fn is_node_role(field: &str) -> bool {
    field.starts_with("metadata.labels.node-role.")
}

/// Summarizes an object in a row's array as one cell, such as `Ready:True`, `dedicated:NoSchedule`,
/// `host anti-affinity:databases`, `app=db:kubernetes.io/hostname` or an id.
///
/// If the object has a memory field, also adds a marker, because it may be a nested host or VM.
pub(crate) fn summarize<'de, A: MapAccess<'de>>(
    mut fields: A,
    cells: &mut Vec<(String, String)>,
) -> Result<(), A::Error> {
    let mut parts = SUMMARY_FIELDS.map(|_| String::new());
    let mut object_name = String::new();
    while let Some(name) = fields.next_key::<String>()? {
        if name == "hostDisk" || name == "podAffinityTerm" {
            if let Some(first) = parts.first_mut() {
                *first = kubernetes_part(&name, &fields.next_value()?);
            }
            continue;
        }
        let is_selector = name == "labelSelector" || name.starts_with("match");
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
            _ if is_selector => format_selector(&value),
            _ => String::new(),
        };
    }
    // Prefer the name of a CloudStack group to its id.
    if let [kind, _, _, _, id, ..] = &mut parts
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

/// The `hostDisk` of a volume unless it is shared, or the term of a weighted affinity.
fn kubernetes_part(name: &str, value: &Value) -> String {
    let topology = value.get("topologyKey").and_then(Value::as_str);
    match (value.get("labelSelector"), topology) {
        (Some(labels), Some(topology)) => format!("{}:{topology}", format_selector(labels)),
        _ if value.get("shared") == Some(&Value::Bool(true)) => String::new(),
        _ => name.to_owned(),
    }
}

/// Formats a Kubernetes label selector as `app=db&tier=a|b`, where `&` means “and” and `|` “or”. An
/// unsupported expression becomes `?`.
fn format_selector(value: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or("?").to_owned();
    let mut parts = Vec::new();
    if let Some(labels) = value.get("matchLabels").and_then(Value::as_object) {
        parts.extend(labels.iter().map(|(key, label)| format!("{key}={}", text(label))));
    }
    let expressions = value.get("matchExpressions").unwrap_or(value).as_array();
    for expression in expressions.into_iter().flatten() {
        let field = |name| expression.get(name);
        let values = field("values").and_then(Value::as_array);
        let is_one_of = field("operator").and_then(Value::as_str) == Some("In");
        parts.push(match (field("key").map(text), values) {
            (Some(key), Some(values)) if is_one_of => {
                let values: Vec<String> = values.iter().map(text).collect();
                format!("{key}={}", values.join("|"))
            }
            _ => "?".to_owned(),
        });
    }
    parts.join("&")
}
