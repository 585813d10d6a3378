//! Checks that the oracle covers every plan field that affects placement.
//!
//! The test walks the published schema, so a new field fails until it is added to one of the lists.

use std::collections::BTreeSet;

use headroom_document::document;
use serde_json::Value;

use test_support::oracle::fields::{COVERED, IRRELEVANT};
use test_support::oracle::{Case, Random};

const SCHEMA: &str = include_str!("../../../docs/schema/plan-v11.schema.json");

/// The dotted path of every field in the plan schema.
fn schema_fields() -> BTreeSet<String> {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap();
    let mut paths = BTreeSet::new();
    collect_schema_paths(&schema, &schema, "", &mut paths);
    paths
}

/// Adds the paths of the leaf fields below `subschema`, and returns whether it has any fields.
fn collect_schema_paths(
    schema: &Value,
    subschema: &Value,
    path: &str,
    paths: &mut BTreeSet<String>,
) -> bool {
    let mut children: Vec<&Value> = subschema.get("items").into_iter().collect();
    if let Some(name) = subschema.get("$ref").and_then(Value::as_str) {
        children.extend(schema.pointer(name.trim_start_matches('#')));
    }
    for keyword in ["anyOf", "oneOf", "allOf"] {
        children.extend(subschema.get(keyword).and_then(Value::as_array).into_iter().flatten());
    }
    let mut has_fields = false;
    for child in children {
        has_fields |= collect_schema_paths(schema, child, path, paths);
    }
    let properties = subschema.get("properties").and_then(Value::as_object);
    for (name, field) in properties.into_iter().flatten() {
        let dot = if path.is_empty() { "" } else { "." };
        let path = format!("{path}{dot}{name}");
        // Conditional schemas repeat fields with only their type. Those fields are defined
        // elsewhere.
        let field_type = field.get("type").and_then(Value::as_str);
        let is_condition = matches!(field_type, Some("object" | "null"));
        if !collect_schema_paths(schema, field, &path, paths) && !is_condition {
            paths.insert(path);
        }
        has_fields = true;
    }
    has_fields
}

/// Whether a field is listed as not affecting placement. An entry that ends in a dot matches as a
/// prefix.
fn is_irrelevant(field: &str) -> bool {
    let matches_field = |entry: &&str| {
        if entry.ends_with('.') { field.starts_with(*entry) } else { field == *entry }
    };
    IRRELEVANT.iter().any(matches_field)
}

#[test]
fn every_field_is_modeled_or_irrelevant() {
    let fields = schema_fields();
    assert!(fields.contains("vms.dynamicMemory.startupMib"), "{fields:?}");
    let unknown: Vec<&String> = fields
        .iter()
        .filter(|field| !COVERED.contains(&field.as_str()) && !is_irrelevant(field))
        .collect();
    assert!(
        unknown.is_empty(),
        "teach the oracle (tests/support/src/oracle) these fields, or say why they have no bearing \
         on placement: {unknown:?}"
    );
    let obsolete: Vec<&&str> = COVERED.iter().filter(|field| !fields.contains(**field)).collect();
    assert!(obsolete.is_empty(), "no such fields: {obsolete:?}");
}

/// A field that no random case sets is untested, even if it is listed as modeled.
#[test]
fn random_cases_exercise_every_modeled_field() {
    let mut seen = BTreeSet::new();
    for seed in 0..400 {
        for placed in [true, false] {
            let case = Case::with_all_fields(&mut Random::new(seed), placed);
            collect_value_paths(&document::to_value(&case.plan()), "", &mut seen);
        }
    }
    let missing: Vec<&&str> = COVERED.iter().filter(|field| !seen.contains(**field)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

/// Adds the dotted path of every field in a JSON value to `seen`.
fn collect_value_paths(value: &Value, path: &str, seen: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                let dot = if path.is_empty() { "" } else { "." };
                collect_value_paths(value, &format!("{path}{dot}{name}"), seen);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_value_paths(item, path, seen)),
        _ => {}
    }
    seen.insert(path.to_owned());
}
