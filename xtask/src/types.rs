//! Generates TypeScript types from the published schemas, one per definition.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::failure::{Failure, Outcome};

const REPORT: &str = include_str!("../../docs/schema/report-v1.schema.json");
const MODULE: &str = include_str!("../../docs/schema/module-v1.schema.json");

/// Type names of earlier releases, each with its current name.
const RENAMED: [(&str, &str); 13] = [
    ("Answers", "Sections"),
    ("FrontierPoint", "Point"),
    ("LiveMigration", "Live"),
    ("MigrationHelp", "Help"),
    ("MigrationMethod", "Method"),
    ("MoveStep", "Step"),
    ("NetworkInForce", "ReportNetwork"),
    ("OperationsInForce", "ReportOperations"),
    ("PolicyInForce", "ReportPolicy"),
    ("QuickMigration", "Quick"),
    ("RuleFigures", "FigureTable"),
    ("StorageInForce", "ReportStorage"),
    ("VmBands", "Bands"),
];

/// Released types that no schema defines, derived from those that the schemas do define.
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

/** The figures of a pre-copy migration that finishes. */
export type LiveFigures = Omit<Extract<Live, { outcome: "converged" }>, "outcome">;
"#;

/// The names of types, by the addresses at which schemas refer to them.
type Names = BTreeMap<String, String>;

fn plan_schema(version: u32) -> PathBuf {
    crate::root().join(format!("docs/schema/plan-v{version}.schema.json"))
}

/// The versions of plan files that have a published schema.
pub fn plan_versions() -> impl Iterator<Item = u32> {
    (1..).take_while(|version| plan_schema(*version).is_file())
}

/// Declarations of everything that the published schemas define, and of the types of earlier releases.
pub fn declarations() -> Outcome<String> {
    let newest = plan_schema(plan_versions().last().unwrap_or(1));
    let plan = std::fs::read_to_string(&newest).map_err(Failure::at(&newest))?;
    let (mut plan, report, module) = (read(&plan)?, read(REPORT)?, read(MODULE)?);
    // Each version only adds fields, so one type describes all of them.
    plan["properties"]["version"] = json!({ "enum": Vec::from_iter(plan_versions()) });
    let schemas = [("Plan", &plan), ("Report", &report), ("Module", &module)];
    let names = names(&schemas);
    let mut text = declaration("PlanDocument", &plan, &names);
    text += &declaration("Report", &report, &names);
    for (_, schema) in schemas {
        for (name, definition) in members(&schema["$defs"]) {
            text += &declaration(&names[&address(schema, name)], definition, &names);
        }
    }
    for (old, new) in RENAMED {
        text += &format!("\n/** @deprecated Use `{new}`. */\nexport type {old} = {new};\n");
    }
    Ok(text + DERIVED)
}

/// A schema whose references are complete addresses.
fn read(text: &str) -> Outcome<Value> {
    let failure = |error| Failure::new(format!("a published schema cannot be read: {error}."));
    let schema: Value = serde_json::from_str(text).map_err(failure)?;
    let address = format!("{}#/", string(&schema["$id"]));
    serde_json::from_str(&text.replace("\"#/", &format!("\"{address}"))).map_err(failure)
}

/// What types are called. A name that several schemas define has its subject before it: `PlanPolicy`, `ReportPolicy`.
fn names(schemas: &[(&str, &Value)]) -> Names {
    let versions = plan_versions().map(|version| format!("urn:headroom:schema:plan:{version}"));
    let mut names = Names::from_iter(versions.map(|address| (address, "PlanDocument".to_owned())));
    for (subject, schema) in schemas {
        for (name, _) in members(&schema["$defs"]) {
            let defines = |(_, other): &&(&str, &Value)| other["$defs"].get(name).is_some();
            let is_shared = schemas.iter().filter(defines).count() > 1;
            // `InForce_uint32` is `InForceUint32`.
            let words: String = name.split('_').map(capitalised).collect();
            let prefix = if is_shared { subject } else { "" };
            names.insert(address(schema, name), format!("{prefix}{words}"));
        }
    }
    names
}

/// Where other schemas find a definition.
fn address(schema: &Value, name: &str) -> String {
    format!("{}#/$defs/{name}", string(&schema["$id"]))
}

fn declaration(name: &str, schema: &Value, names: &Names) -> String {
    let shape = shape(schema, names);
    let comment = comment(schema);
    if shape.starts_with('{') {
        format!("\n{comment}export interface {name} {shape}\n")
    } else {
        format!("\n{comment}export type {name} = {shape};\n").replace("= \n", "=\n")
    }
}

/// What a schema allows. Limits of numbers, and fields that exclude one another, have no types.
fn shape(schema: &Value, names: &Names) -> String {
    if let Some(address) = schema["$ref"].as_str() {
        return names[address].clone();
    }
    if let Some(words) = schema["enum"].as_array() {
        return union(words.iter().map(Value::to_string));
    }
    if let Some(word) = schema.get("const") {
        return word.to_string();
    }
    let choice = schema["oneOf"].as_array().or(schema["anyOf"].as_array());
    match (&schema["type"], choice) {
        (Value::Null, Some(choice)) => union(choice.iter().map(|one| shape(one, names))),
        (Value::Array(kinds), _) => union(kinds.iter().map(|kind| of_kind(kind, schema, names))),
        (kind, _) => of_kind(kind, schema, names),
    }
}

fn of_kind(kind: &Value, schema: &Value, names: &Names) -> String {
    match string(kind) {
        "integer" => "number".to_owned(),
        "array" => format!("Array<{}>", shape(&schema["items"], names)),
        "object" => object(schema, names),
        same => same.to_owned(),
    }
}

/// Each type once, those of several lines below one another.
fn union(types: impl Iterator<Item = String>) -> String {
    let mut different: Vec<String> = Vec::new();
    for one in types {
        if !different.contains(&one) {
            different.push(one);
        }
    }
    if different.iter().any(|one| one.contains('\n')) {
        let indented = different.iter().map(|one| one.replace('\n', "\n    "));
        indented.map(|one| format!("\n  | {one}")).collect()
    } else {
        different.join(" | ")
    }
}

/// The fields in the order of the schema's `required`, then those that may be left out.
fn object(schema: &Value, names: &Names) -> String {
    let required = schema["required"].as_array().map_or(&[][..], Vec::as_slice);
    let place = |name: &str| required.iter().position(|one| one == name);
    let mut fields: Vec<_> = members(&schema["properties"]).collect();
    fields.sort_by_key(|(name, _)| place(name).unwrap_or(usize::MAX));
    let mut text = "{\n".to_owned();
    for (name, field) in fields {
        let mark = if place(name).is_some() { "" } else { "?" };
        let line = format!("{}{name}{mark}: {};", comment(field), shape(field, names));
        text += &format!("  {}\n", line.replace('\n', "\n  "));
    }
    text + "}"
}

fn comment(schema: &Value) -> String {
    match schema["description"].as_str() {
        // Descriptions of reports speak of Rust's `None`.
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

fn capitalised(word: &str) -> String {
    let (first, rest) = word.split_at(word.len().min(1));
    first.to_uppercase() + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_definition_has_a_type_of_its_own_name() {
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

    #[test]
    fn each_former_name_refers_to_an_existing_type() {
        let text = declarations().unwrap();
        for (_, new) in RENAMED {
            let is_declared = |kind| text.contains(&format!("export {kind} {new} "));
            assert!(is_declared("interface") || is_declared("type"), "{new}");
        }
    }
}
