//! Generates the reference tables of the JSON that users write from the JSON Schemas, which derive
//! from the types.
//!
//! Everything after [`MARKER`] in a page is generated. `HEADROOM_BLESS=1` rewrites it.

use std::{env, fs};

use headroom_document::document::VERSION;
use serde_json::{Value, json};

use crate::{read, repository};

const MARKER: &str = "<!-- The rest is generated from the schemas: HEADROOM_BLESS=1 cargo test -p headroom-cli tables -->\n";
/// The types of a plan file that have a table, in the order of their page. `Plan` precedes them.
const PLAN_TYPES: [&str; 6] = ["Host", "Vm", "Policy", "Storage", "Network", "Operations"];

#[test]
fn the_plan_file_tables_are_current() {
    let version = |number: u32| schema(&format!("plan-v{number}"));
    let tables = Tables { schema: version(VERSION), earlier: (1..VERSION).map(version).collect() };
    let mut text = tables.section("Plan", "");
    for name in PLAN_TYPES {
        text += &tables.definition(name);
    }
    check_page("plan-file", &text);
}

#[test]
fn the_change_table_is_current() {
    let tables = Tables { schema: schema("report-v1"), earlier: Vec::new() };
    check_page("changes", &tables.definition("ClusterChange"));
}

#[test]
fn fields_and_keywords_name_the_version_that_added_them() {
    let tables = Tables {
        schema: json!({
            "properties": {"a": {"enum": ["x", "y"]}, "b": {"type": "integer"}},
            "required": ["a"],
        }),
        earlier: vec![json!({"properties": {"a": {"enum": ["x"]}}})],
    };
    let text = tables.section("Plan", "");
    assert!(text.contains("| `a` (required) | `x`, `y` (v2) |"), "{text}");
    assert!(text.contains("| `b` (v2) | integer |"), "{text}");
}

fn schema(name: &str) -> Value {
    serde_json::from_str(&read(&format!("docs/schema/{name}.schema.json"))).unwrap()
}

fn check_page(name: &str, tables: &str) {
    let path = format!("docs/reference/{name}.md");
    let page = read(&path);
    let (introduction, shown) = page.split_once(MARKER).unwrap();
    if shown == tables {
        return;
    }
    assert!(
        env::var_os("HEADROOM_BLESS").is_some(),
        "{path} differs from the schemas; HEADROOM_BLESS=1 regenerates it"
    );
    fs::write(repository().join(path), [introduction, MARKER, tables].concat()).unwrap();
}

/// Renders the types of one schema, which it addresses by JSON pointer.
struct Tables {
    schema: Value,
    /// The earlier versions of a plan schema, from version 1. Empty for other schemas.
    earlier: Vec<Value>,
}

impl Tables {
    fn node(&self, pointer: &str) -> &Value {
        self.schema.pointer(pointer).unwrap()
    }

    fn definition(&self, name: &str) -> String {
        self.section(name, &format!("/$defs/{name}"))
    }

    fn section(&self, name: &str, pointer: &str) -> String {
        let node = self.node(pointer);
        let table = if node["properties"].is_object() {
            self.field_table(pointer)
        } else {
            self.variant_table(pointer)
        };
        format!("\n### {name}\n\n{}\n\n{table}", description(node))
    }

    fn field_table(&self, pointer: &str) -> String {
        let node = self.node(pointer);
        let mut text = "| Field | Type | Description |\n|---|---|---|\n".to_owned();
        for (name, _) in members(&node["properties"]) {
            let pointer = format!("{pointer}/properties/{name}");
            let is_required = items(&node["required"]).contains(&json!(name));
            text += &format!(
                "| `{name}`{}{} | {} | {} |\n",
                if is_required { " (required)" } else { "" },
                self.since(|schema| schema.pointer(&pointer).is_some()),
                self.type_name(&pointer),
                self.field_description(node, name),
            );
        }
        text
    }

    /// The comment of a field, or else what its type implies.
    fn field_description(&self, owner: &Value, name: &str) -> String {
        let field = &owner["properties"][name];
        let comment = description(field);
        let candidates = [field, &field["items"], &field["anyOf"][0]];
        let reference = candidates.into_iter().find_map(|node| node["$ref"].as_str());
        let Some(reference) = reference.filter(|_| comment.is_empty()) else {
            return comment;
        };
        description(self.node(reference.trim_start_matches('#')))
    }

    fn variant_table(&self, pointer: &str) -> String {
        let mut text = "| Variant | Fields | Description |\n|---|---|---|\n".to_owned();
        for (index, variant) in items(&self.node(pointer)["oneOf"]).iter().enumerate() {
            let mut tag = variant.get("const").map_or("object".to_owned(), literal);
            let mut fields = Vec::new();
            for (name, field) in members(&variant["properties"]) {
                let kind = self.type_name(&format!("{pointer}/oneOf/{index}/properties/{name}"));
                if field["const"].is_null() {
                    let entry = format!("`{name}` ({kind}) {}", description(field));
                    fields.push(entry.trim_end().to_owned());
                } else {
                    tag = format!("`{name}`: {kind}");
                }
            }
            text += &format!("| {tag} | {} | {} |\n", fields.join("<br>"), description(variant));
        }
        text
    }

    /// The type of a value, without `null`.
    fn type_name(&self, pointer: &str) -> String {
        let node = self.node(pointer);
        if let Some(reference) = node["$ref"].as_str() {
            return self.referenced_type(reference);
        }
        if pointer == "/properties/version" {
            return format!("`1` to {}", literal(&node["const"]));
        }
        if let Some(value) = node.get("const") {
            return literal(value);
        }
        if node["enum"].is_array() {
            return self.keywords(&format!("{pointer}/enum"));
        }
        if node["items"].is_object() {
            return format!("list of {}", self.type_name(&format!("{pointer}/items")));
        }
        let mut names: Vec<String> = (0..items(&node["anyOf"]).len())
            .map(|index| self.type_name(&format!("{pointer}/anyOf/{index}")))
            .collect();
        let primitives = items(&node["type"]).iter().chain([&node["type"]]);
        names.extend(primitives.filter_map(Value::as_str).map(str::to_owned));
        names.retain(|name| !["", "null"].contains(&name.as_str()));
        names.dedup();
        names.join(" or ")
    }

    fn referenced_type(&self, reference: &str) -> String {
        let name = reference.strip_prefix("#/$defs/").unwrap();
        let pointer = format!("/$defs/{name}");
        if self.node(&pointer)["enum"].is_array() {
            self.type_name(&pointer)
        } else if PLAN_TYPES.contains(&name) {
            format!("[{name}](#{})", name.to_lowercase())
        } else {
            format!("[{name}](../schema/plan-v{VERSION}.schema.json)")
        }
    }

    fn keywords(&self, pointer: &str) -> String {
        let mut keywords = Vec::new();
        for value in items(self.node(pointer)).iter().filter(|value| !value.is_null()) {
            // A keyword that is as old as its list needs no mark.
            let list_version = self.since(|schema| schema.pointer(pointer).is_some());
            let version = self.since(|schema| {
                schema.pointer(pointer).is_some_and(|list| items(list).contains(value))
            });
            let mark = if version == list_version { "" } else { version.as_str() };
            keywords.push(literal(value) + mark);
        }
        keywords.join(", ")
    }

    /// The mark for the first version that has something. Empty for version 1.
    fn since(&self, is_in: impl Fn(&Value) -> bool) -> String {
        match self.earlier.iter().position(is_in).unwrap_or(self.earlier.len()) {
            0 => String::new(),
            index => format!(" (v{})", index + 1),
        }
    }
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn items(array: &Value) -> &[Value] {
    array.as_array().map(Vec::as_slice).unwrap_or_default()
}

fn literal(value: &Value) -> String {
    format!("`{}`", value.to_string().trim_matches('"'))
}

/// A doc comment as one table cell, in the terms of JSON.
fn description(node: &Value) -> String {
    let text = node["description"].as_str().unwrap_or_default();
    text.replace('\n', " ").replace('|', "\\|").replace("`None`", "`null`")
}
