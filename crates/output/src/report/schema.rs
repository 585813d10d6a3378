//! Derives the published JSON Schema of reports from their types.
//!
//! Tests compare `docs/schema/report-v1.schema.json` with this output. Only tests enable the feature `schema`.
//! Readers can rely on every existing field, and must expect later releases to add more.

use std::borrow::Cow;

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::Value;

use super::overview::{OverviewReport, OverviewReports};
use super::{Clusters, Number, Report};
use headroom_document::document::add_integer_bounds;

impl JsonSchema for Number {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Number".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        // A number beyond 2^53 is not exact in JavaScript, so it is written as `null`.
        json_schema!({"type": ["number", "null"]})
    }
}

/// The published schema of a report.
pub fn schema() -> Value {
    root_schema::<Report>("report", "Headroom report, version 1")
}

/// The published schema of the reports of several clusters. It contains that of a report, so that a
/// validator needs only one file.
pub fn clusters_schema() -> Value {
    root_schema::<Clusters>("clusters", "Headroom reports of several clusters, version 1")
}

/// The published schema of `assess --format overview`.
pub fn overview_schema() -> Value {
    /// The overview of one cluster, or of several.
    #[derive(JsonSchema)]
    #[serde(untagged)]
    #[allow(dead_code, reason = "only its schema is read")]
    enum Output {
        One(Box<OverviewReport>),
        Several(OverviewReports),
    }
    root_schema::<Output>("overview", "Headroom overview, version 1")
}

fn root_schema<Root: JsonSchema>(name: &str, title: &str) -> Value {
    let generator = SchemaSettings::draft2020_12().for_serialize();
    let generator = generator.into_generator();
    let mut schema = generator.into_root_schema_for::<Root>().to_value();
    schema["$id"] = format!("urn:headroom:schema:{name}:1").into();
    schema["title"] = title.into();
    add_integer_bounds(&mut schema);
    schema
}
