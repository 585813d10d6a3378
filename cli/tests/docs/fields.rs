//! Checks that the plan fields that the manual names exist in the newest plan schema.

use headroom_document::document::VERSION;
use serde_json::Value;

use crate::references::{assert_none, entries, pages};
use crate::{markdown, read};

/// Extensions that distinguish a file name, such as `hosts.csv`, from a field path.
const FILE_EXTENSIONS: [&str; 10] =
    [".cfg", ".csv", ".json", ".log", ".md", ".rs", ".sh", ".svg", ".txt", ".xml"];

#[test]
fn field_paths_exist() {
    let (schema, entries) = (schema(), entries());
    let (mut unknown, mut checked) = (Vec::new(), 0);
    for page in pages(&entries) {
        for (line, span) in markdown::code_spans(&read(page)) {
            match exists(&schema, &span) {
                Some(true) => checked += 1,
                Some(false) => unknown.push(format!("{page}:{line}: {span}")),
                None => {}
            }
        }
    }
    assert!(checked > 0, "the manual names no fields");
    assert_none("unknown plan fields", unknown.into_iter());
}

#[test]
fn paths_are_resolved_through_arrays_and_optional_objects() {
    let schema = schema();
    for (span, expected) in [
        ("storage.drivesPerHost", Some(true)),
        ("storage.drives", Some(false)),
        ("vms[].dynamicMemory.startupMib: 512", Some(true)),
        ("vms[].dynamicMemory.startup", Some(false)),
        ("vms.vcpus", Some(false)),
        ("vms.csv", None),
        ("answers.summary", None),
    ] {
        assert_eq!(exists(&schema, span), expected, "{span}");
    }
}

fn schema() -> Value {
    serde_json::from_str(&read(&format!("docs/schema/plan-v{VERSION}.schema.json"))).unwrap()
}

/// Whether the path at the start of a code span exists. `None` if it is not a path into a plan.
fn exists(schema: &Value, span: &str) -> Option<bool> {
    let path = span.split([' ', ':', '=']).next()?;
    let is_file = FILE_EXTENSIONS.iter().any(|extension| path.ends_with(extension));
    let expanded = path.replace("[]", ".[]");
    let segments: Vec<&str> = expanded.split('.').collect();
    let is_field = path.contains('.') && !is_file && resolves(schema, schema, &segments[..1]);
    is_field.then(|| resolves(schema, schema, &segments))
}

/// Whether the path `segments` exists below `node`, following `$ref` and the schema combinators.
fn resolves(schema: &Value, node: &Value, segments: &[&str]) -> bool {
    let Some((&segment, rest)) = segments.split_first() else {
        return true;
    };
    let child = match segment {
        "[]" => node.get("items"),
        name => node["properties"].get(name),
    };
    let referenced = node["$ref"].as_str().and_then(|reference| schema.pointer(&reference[1..]));
    let lists = ["anyOf", "oneOf", "allOf"].map(|key| node[key].as_array());
    let mut alternatives = lists.into_iter().flatten().flatten().chain(referenced);
    child.is_some_and(|child| resolves(schema, child, rest))
        || alternatives.any(|alternative| resolves(schema, alternative, segments))
}
