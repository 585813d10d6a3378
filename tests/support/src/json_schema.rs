//! A minimal JSON Schema validator. It supports the keywords that Headroom's schemas use, and fails
//! on any other.

use serde_json::Value;

/// Validates `value` against the schema `root`. Returns an empty list if it is valid.
pub fn schema_violations(root: &Value, value: &Value) -> Vec<String> {
    let mut problems = Vec::new();
    check(root, root, value, "", &mut problems);
    problems
}

fn is_valid(root: &Value, schema: &Value, value: &Value) -> bool {
    let mut problems = Vec::new();
    check(root, schema, value, "", &mut problems);
    problems.is_empty()
}

/// Appends the violations of `schema` to `problems`. `path` locates `value`, and `root` resolves
/// `$ref`.
fn check(root: &Value, schema: &Value, value: &Value, path: &str, problems: &mut Vec<String>) {
    for (keyword, expected) in schema.as_object().unwrap() {
        let elements = || expected.as_array().unwrap().iter();
        let match_count =
            || elements().filter(|subschema| is_valid(root, subschema, value)).count();
        let is_satisfied = match keyword.as_str() {
            "$schema" | "$id" | "$defs" | "title" | "description" | "default" | "writeOnly" => true,
            "$ref" => {
                let name = expected.as_str().unwrap().strip_prefix("#/$defs/").unwrap();
                check(root, &root["$defs"][name], value, path, problems);
                true
            }
            "type" => match expected {
                Value::Array(_) => elements().any(|type_name| has_type(value, type_name)),
                type_name => has_type(value, type_name),
            },
            "const" => value == expected,
            "enum" => elements().any(|allowed| allowed == value),
            "oneOf" => match_count() == 1,
            "anyOf" => match_count() > 0,
            "not" => !is_valid(root, expected, value),
            "minimum" => value.as_f64().is_none_or(|n| n >= expected.as_f64().unwrap()),
            "maximum" => value.as_f64().is_none_or(|n| n <= expected.as_f64().unwrap()),
            "required" => value.as_object().is_none_or(|fields| {
                elements().all(|name| fields.contains_key(name.as_str().unwrap()))
            }),
            "items" => {
                for (index, item) in value.as_array().into_iter().flatten().enumerate() {
                    check(root, expected, item, &format!("{path}/{index}"), problems);
                }
                true
            }
            "properties" => {
                for (name, subschema) in expected.as_object().unwrap() {
                    if let Some(field) = value.get(name) {
                        check(root, subschema, field, &format!("{path}/{name}"), problems);
                    }
                }
                true
            }
            "additionalProperties" => {
                assert_eq!(expected, false);
                let properties = &schema["properties"];
                value
                    .as_object()
                    .is_none_or(|fields| fields.keys().all(|name| properties.get(name).is_some()))
            }
            other => panic!("the schema uses `{other}`, which this validator does not support"),
        };
        if !is_satisfied {
            problems.push(format!("{path}: {keyword} {expected}"));
        }
    }
}

fn has_type(value: &Value, expected: &Value) -> bool {
    match expected.as_str().unwrap() {
        "null" => value.is_null(),
        "boolean" => value.is_boolean(),
        "string" => value.is_string(),
        "array" => value.is_array(),
        "object" => value.is_object(),
        "number" => value.is_number(),
        "integer" => value.is_u64() || value.is_i64(),
        other => panic!("`{other}` is not a type"),
    }
}
