//! Derives the JSON Schema of the JavaScript module's arguments and results. Plans and reports have their own
//! schemas.
//!
//! Tests compare `docs/schema/module-v1.schema.json` with this output. Only tests enable the feature `schema`.

use std::borrow::Cow;

use schemars::generate::SchemaSettings;
use schemars::transform::RecursiveTransform;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Value, json};

use super::estimate::{EstimateReport, input_schema};
use super::export::{Exported, KINDS};
use super::report::{
    self, FailoverCapacity, Migration, Opened, OpenedClusters, Options, Part, Placement,
};
use super::sizing::{Sizing, SizingCorePrice, option_schemas};
use headroom_document::document::add_integer_bounds;

/// A plan file of any version.
struct PlanDocument;

impl JsonSchema for PlanDocument {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "PlanDocument".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let reference = |version| json!({"$ref": format!("urn:headroom:schema:plan:{version}")});
        let versions: Vec<Value> =
            (1..=headroom_document::document::VERSION).map(reference).collect();
        json_schema!({"anyOf": versions})
    }
}

/// The kinds of files that can be exported.
struct ExportKind;

impl JsonSchema for ExportKind {
    fn schema_name() -> Cow<'static, str> {
        "ExportKind".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let kinds: Vec<&str> = KINDS.iter().map(|(kind, _)| *kind).collect();
        json_schema!({
            "description": "A kind of file that `exportFile` writes; `docs/reference/export.md` describes each.",
            "type": "string",
            "enum": kinds,
        })
    }
}

/// What the functions throw when an input cannot be read: an `Error` with a code.
#[derive(JsonSchema)]
#[allow(dead_code, reason = "only its schema is read: what is thrown is made by JavaScript")]
struct HeadroomError {
    /// Always `Error`.
    name: String,
    /// What is wrong, and what to do about it.
    message: String,
    /// A code from `docs/reference/problems.md`, such as `E3001`.
    code: String,
}

/// Generates the published schema.
pub fn schema() -> Value {
    let report_definitions = report::schema()["$defs"].take();
    let settings = generator_settings(&report_definitions);
    let mut inputs = settings.clone().into_generator();
    inputs.subschema_for::<Options>();
    inputs.subschema_for::<ExportKind>();
    inputs.subschema_for::<SizingCorePrice>();
    inputs.subschema_for::<super::what_if::ClusterChange>();
    let mut outputs = settings.for_serialize().into_generator();
    outputs.subschema_for::<Part<FailoverCapacity>>();
    outputs.subschema_for::<report::CheckedFailoverCapacity>();
    outputs.subschema_for::<report::overview::OverviewReport>();
    outputs.subschema_for::<Part<Migration>>();
    outputs.subschema_for::<Part<Placement>>();
    outputs.subschema_for::<Opened<PlanDocument>>();
    outputs.subschema_for::<OpenedClusters<PlanDocument>>();
    outputs.subschema_for::<Exported>();
    outputs.subschema_for::<EstimateReport>();
    outputs.subschema_for::<Sizing<PlanDocument>>();
    outputs.subschema_for::<super::sizing::onto::OntoReport<PlanDocument>>();
    outputs.subschema_for::<super::what_if::WhatIfResult<PlanDocument>>();
    outputs.subschema_for::<HeadroomError>();
    let mut definitions = inputs.take_definitions(true);
    definitions.append(&mut outputs.take_definitions(true));
    let requests = option_schemas().into_iter().chain([("EstimateInput", input_schema())]);
    definitions.extend(requests.map(|(name, schema)| (name.to_owned(), schema)));
    definitions.retain(|name, _| report_definitions.get(name).is_none());
    let mut schema = json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$id": "urn:headroom:schema:module:1",
        "title": "JavaScript module of Headroom, version 1",
        "$defs": definitions,
    });
    add_integer_bounds(&mut schema);
    schema
}

/// Generator settings that refer to the report schema for the types that it defines.
fn generator_settings(report_definitions: &Value) -> SchemaSettings {
    let report_definitions = report_definitions.clone();
    let redirect_reference = move |schema: &mut Schema| {
        if let Some(Value::String(reference)) = schema.get_mut("$ref")
            && let Some(name) = reference.strip_prefix("#/$defs/")
            && report_definitions.get(name).is_some()
        {
            reference.insert_str(0, "urn:headroom:schema:report:1");
        }
    };
    SchemaSettings::draft2020_12().with_transform(RecursiveTransform(redirect_reference))
}
