//! Generates TypeScript types from the published schemas, one per definition.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::failure::{Failure, TaskResult};

const REPORT: &str = include_str!("../../docs/schema/report-v1.schema.json");
const MODULE: &str = include_str!("../../docs/schema/module-v1.schema.json");

/// Types that no schema defines, derived from those that the schemas do define.
const DERIVED: &str = r#"
/** A number; `null` if it is too large to be exact. */
export type Quantity = number | null;

/** Whether a failure is survived. */
export type Verdict = Level["verdict"];

/** The order in which VMs restart. */
export type RestartPriority = RestartTime["priority"];

/** The effective value of a setting, with its origin. */
export type InForce<Value> = Omit<InForceBoolean, "value"> & { value: Value };

/** The answer to one question, with the plan's problems. */
export type Part<Answer> = Omit<MigrationAnswer, "answer"> & { answer: Answer | null };

/** The time and the moves that empty a host. No result contains it, and `PatchNight` has these figures. */
export type Evacuation = Record<"seconds" | "moved" | "stay" | "longestDowntimeSeconds" | "sentMib", Quantity>;

/** The figures of a pre-copy migration that finishes. */
export type LiveFigures = Omit<Extract<Live, { outcome: "converged" }>, "outcome">;
"#;

/// Maps each `$ref` URI to its TypeScript type name.
type TypeNames = BTreeMap<String, String>;

fn plan_schema(version: u32) -> PathBuf {
    crate::root().join(format!("docs/schema/plan-v{version}.schema.json"))
}

/// The versions of plan files that have a published schema.
pub fn plan_versions() -> impl Iterator<Item = u32> {
    (1..).take_while(|version| plan_schema(*version).is_file())
}

/// Declarations of everything that the published schemas define.
pub fn declarations() -> TaskResult<String> {
    let newest = plan_schema(plan_versions().last().unwrap_or(1));
    let plan = std::fs::read_to_string(&newest).map_err(Failure::for_path(&newest))?;
    let (mut plan, report, module) =
        (parse_schema(&plan)?, parse_schema(REPORT)?, parse_schema(MODULE)?);
    // Each version only adds fields, so one type describes all of them.
    plan["properties"]["version"] = json!({ "enum": Vec::from_iter(plan_versions()) });
    let schemas = [("Plan", &plan), ("Report", &report), ("Module", &module)];
    let names = type_names(&schemas);
    let mut text = declaration("PlanDocument", &plan, &names);
    text += &declaration("Report", &report, &names);
    for (_, schema) in schemas {
        for (name, definition) in members(&schema["$defs"]) {
            text += &declaration(&names[&definition_uri(schema, name)], definition, &names);
        }
    }
    Ok(text + DERIVED)
}

/// Parses a schema, and makes its local references absolute.
fn parse_schema(text: &str) -> TaskResult<Value> {
    let failure = |error| Failure::new(format!("a published schema cannot be read: {error}."));
    let schema: Value = serde_json::from_str(text).map_err(failure)?;
    let uri = format!("{}#/", string(&schema["$id"]));
    serde_json::from_str(&text.replace("\"#/", &format!("\"{uri}"))).map_err(failure)
}

/// Names the type of each definition. A name that several schemas define is prefixed with the
/// schema's name, as in `PlanPolicy` and `ReportPolicy`.
fn type_names(schemas: &[(&str, &Value)]) -> TypeNames {
    let versions = plan_versions().map(|version| format!("urn:headroom:schema:plan:{version}"));
    let mut names = TypeNames::from_iter(versions.map(|uri| (uri, "PlanDocument".to_owned())));
    for (schema_name, schema) in schemas {
        for (name, _) in members(&schema["$defs"]) {
            let defines = |(_, other): &&(&str, &Value)| other["$defs"].get(name).is_some();
            let is_shared = schemas.iter().filter(defines).count() > 1;
            // `InForce_uint32` is `InForceUint32`.
            let pascal_case: String = name.split('_').map(capitalize).collect();
            let prefix = if is_shared { schema_name } else { "" };
            names.insert(definition_uri(schema, name), format!("{prefix}{pascal_case}"));
        }
    }
    names
}

/// The absolute `$ref` URI of a definition.
fn definition_uri(schema: &Value, name: &str) -> String {
    format!("{}#/$defs/{name}", string(&schema["$id"]))
}

fn declaration(name: &str, schema: &Value, names: &TypeNames) -> String {
    let expression = type_expression(schema, names);
    let comment = comment(schema);
    if expression.starts_with('{') {
        format!("\n{comment}export interface {name} {expression}\n")
    } else {
        format!("\n{comment}export type {name} = {expression};\n").replace("= \n", "=\n")
    }
}

/// The TypeScript type for a schema. Numeric limits and mutually exclusive fields are not
/// expressed.
fn type_expression(schema: &Value, names: &TypeNames) -> String {
    if let Some(uri) = schema["$ref"].as_str() {
        return names[uri].clone();
    }
    if let Some(values) = schema["enum"].as_array() {
        return union(values.iter().map(Value::to_string));
    }
    if let Some(value) = schema.get("const") {
        return value.to_string();
    }
    let alternatives = schema["oneOf"].as_array().or(schema["anyOf"].as_array());
    match (&schema["type"], alternatives) {
        (Value::Null, Some(alternatives)) => {
            union(alternatives.iter().map(|alternative| type_expression(alternative, names)))
        }
        (Value::Array(kinds), _) => {
            union(kinds.iter().map(|kind| single_type(kind, schema, names)))
        }
        (kind, _) => single_type(kind, schema, names),
    }
}

/// The TypeScript type for one value of the schema's `type` keyword.
fn single_type(kind: &Value, schema: &Value, names: &TypeNames) -> String {
    match string(kind) {
        "integer" => "number".to_owned(),
        "array" => format!("Array<{}>", type_expression(&schema["items"], names)),
        "object" => object_type(schema, names),
        primitive => primitive.to_owned(),
    }
}

/// A union without duplicates. If any member spans several lines, each starts on a new line.
fn union(types: impl Iterator<Item = String>) -> String {
    let mut unique: Vec<String> = Vec::new();
    for member in types {
        if !unique.contains(&member) {
            unique.push(member);
        }
    }
    if unique.iter().any(|member| member.contains('\n')) {
        let indented = unique.iter().map(|member| member.replace('\n', "\n    "));
        indented.map(|member| format!("\n  | {member}")).collect()
    } else {
        unique.join(" | ")
    }
}

/// An object type with the fields in the order of `required`, followed by the optional ones.
fn object_type(schema: &Value, names: &TypeNames) -> String {
    let required = schema["required"].as_array().map_or(&[][..], Vec::as_slice);
    let required_index = |name: &str| required.iter().position(|field| field == name);
    let mut fields: Vec<_> = members(&schema["properties"]).collect();
    fields.sort_by_key(|(name, _)| required_index(name).unwrap_or(usize::MAX));
    let mut text = "{\n".to_owned();
    for (name, field) in fields {
        let optional_mark = if required_index(name).is_some() { "" } else { "?" };
        let line =
            format!("{}{name}{optional_mark}: {};", comment(field), type_expression(field, names));
        text += &format!("  {}\n", line.replace('\n', "\n  "));
    }
    text + "}"
}

fn comment(schema: &Value) -> String {
    match schema["description"].as_str() {
        // The descriptions come from Rust doc comments, which use `None`.
        Some(text) => format!("/** {} */\n", text.replace("`None`", "`null`")),
        None => String::new(),
    }
}

fn members(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let members = object.as_object().into_iter().flatten();
    members.map(|(name, value)| (name.as_str(), value))
}

fn string(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn capitalize(word: &str) -> String {
    let (first, rest) = word.split_at(word.len().min(1));
    first.to_uppercase() + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn type_names_are_unique() {
        let text = declarations().unwrap();
        let names = text.lines().filter_map(|line| {
            let declared = line.strip_prefix("export ")?;
            declared.split(' ').nth(1)
        });
        let mut names: Vec<&str> = names.collect();
        for name in ["PlanDocument", "PlanPolicy", "ReportPolicy", "ExportKind"] {
            assert!(names.contains(&name), "{name}");
        }
        let count = names.len();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), count);
    }
}
