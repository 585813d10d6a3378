//! The JavaScript module's functions.
//!
//! Plans are plain objects with the fields of a plan file (`docs/reference/plan-file.md`), and reports are plain objects too
//! (`docs/reference/report.md`). Invalid input throws an `Error` with the cause and fix in `message` and the problem code in
//! `code`.
//!
//! | function | returns |
//! |---|---|
//! | [`overview`] | the three answers, now and after a free fix |
//! | [`assess`] | the full report |
//! | [`failover_capacity`], [`migration_times`], [`placement`] | one section of the report |
//! | [`estimate`] | the migration times of one VM, without a plan |
//! | [`what_if`] | the result of some changes |
//! | [`size`] | the hosts that the VMs of some plans need |
//! | [`size_onto`] | whether they fit on given hosts |
//! | [`open_text`] | the plan in a file or text of any kind |
//! | [`open_clusters`] | the plan of each cluster in it |
//! | [`encode_link`], [`decode_link`] | a plan as the fragment of a link, and back |
//! | [`export_file`] | a file: CSV, commands, Markdown, SVG |
//! | [`platform_differences`] | what another platform would change |
//!
//! Each function only converts values and calls the library. `cargo xtask js` generates the TypeScript types named
//! here from the schemas in `docs/schema`.

mod values;

use headroom_analysis::sizing::Target;
use headroom_document::{document, link};
use headroom_text::report::platform::product_differences;
use wasm_bindgen::prelude::*;

use headroom_output::estimate::EstimateReport;
use headroom_output::{export, report};

/// Returns the answers that the CLI and the web app show, now and after a free fix.
///
/// # Errors
///
/// Throws when the plan cannot be read.
#[wasm_bindgen(unchecked_return_type = "OverviewReport")]
pub fn overview(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
) -> Result<JsValue, JsValue> {
    let plan = values::plan(plan)?;
    values::object(&report::overview::OverviewReport::new(&plan.name, &crate::analyze(&plan)))
}

/// Returns the full report of a plan.
///
/// # Errors
///
/// Throws when the plan or the options cannot be read.
#[wasm_bindgen(unchecked_return_type = "Report")]
pub fn assess(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ReportOptions")] options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, options) = (values::plan(plan)?, values::options(options)?);
    values::object(&report::assess(&plan, &options))
}

/// Returns only the failover capacity, with the status and the count by all checks.
///
/// # Errors
///
/// Throws when the plan or the options cannot be read.
#[wasm_bindgen(js_name = failoverCapacity, unchecked_return_type = "CheckedFailoverCapacity")]
pub fn failover_capacity(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ReportOptions")] options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, options) = (values::plan(plan)?, values::options(options)?);
    values::object(&report::CheckedFailoverCapacity::new(&plan, &options))
}

/// Returns only the `migration` section, with the downtime of each VM.
///
/// # Errors
///
/// Throws when the plan or the options cannot be read.
#[wasm_bindgen(js_name = migrationTimes, unchecked_return_type = "MigrationAnswer")]
pub fn migration_times(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ReportOptions")] options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, options) = (values::plan(plan)?, values::options(options)?);
    values::object(&report::migration_times(&plan, &options))
}

/// Returns only the proposed placement and the headroom.
///
/// # Errors
///
/// Throws when the plan or the options cannot be read.
#[wasm_bindgen(unchecked_return_type = "PlacementAnswer")]
pub fn placement(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ReportOptions")] options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, options) = (values::plan(plan)?, values::options(options)?);
    values::object(&report::placement(&plan, &options))
}

/// Estimates downtime and total time for one VM's live migration, quick migration and host failure.
///
/// # Errors
///
/// Throws if the input cannot be read, or if a value is not positive or is too large.
#[wasm_bindgen(unchecked_return_type = "EstimateReport")]
pub fn estimate(
    #[wasm_bindgen(unchecked_param_type = "EstimateInput")] input: &JsValue,
) -> Result<JsValue, JsValue> {
    let estimate = headroom_migration::estimate::estimate(&values::estimate_request(input)?)
        .map_err(values::error)?;
    values::object(&EstimateReport::new(&estimate))
}

/// Checks changes to a cluster before they are made.
///
/// # Errors
///
/// Throws if the plan or a change cannot be read, or if a change names an unknown host or VM.
#[wasm_bindgen(js_name = whatIf, unchecked_return_type = "WhatIfResult")]
pub fn what_if(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "ClusterChange[]")] changes: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, changes) = (values::plan(plan)?, values::changes(changes)?);
    let result = crate::analyze(&plan).what_if(&changes, &[]);
    values::object(&headroom_output::what_if::serializable(&result.map_err(values::error)?))
}

/// Counts the hosts that a new cluster needs for the VMs of one or more plans.
///
/// # Errors
///
/// Throws if a plan or the options cannot be read, or if no host model can protect the VMs.
#[wasm_bindgen(unchecked_return_type = "Sizing")]
pub fn size(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument | PlanDocument[]")] plans: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "SizingOptions")] options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plans, request) = (values::plans(plans)?, values::sizing_request(options)?);
    let effort = headroom_analysis::sizing::default_effort(&plans);
    let sizing =
        headroom_analysis::sizing::size(&plans, &request, effort).map_err(values::error)?;
    values::object(&headroom_output::sizing::serializable(&sizing))
}

/// Checks whether the VMs of one or more plans fit on their own hosts, or on those of another plan.
///
/// # Errors
///
/// Throws if a plan or the options cannot be read, or if the hosts or their sizes are missing.
#[wasm_bindgen(js_name = sizeOnto, unchecked_return_type = "OntoReport")]
pub fn size_onto(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument | PlanDocument[]")] plans: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "'same' | PlanDocument")] target: &JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "Omit<SizingOptions, 'hosts' | 'minHosts' | 'corePrice' | 'corePrices' | 'licenseYears'> & Pick<SizingHost, 'clockMhz' | 'drives' | 'driveGigabytes' | 'gpus'>"
    )]
    options: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plans, hosts) = (values::plans(plans)?, values::target(target)?);
    let target = hosts.as_ref().map_or(Target::Same, Target::Cluster);
    let onto =
        headroom_analysis::sizing::size_onto(&plans, target, &values::onto_request(options)?);
    values::object(&headroom_output::sizing::onto::report(&onto.map_err(values::error)?))
}

/// Opens a plan file, a link or an inventory (`docs/reference/import.md`). In an array, an inventory updates the
/// plan of its cluster. A doubtful update gives the warning E3441 instead, unless `confirmUpdate` is `true`.
/// `readAs` settles the columns and tables that would be left over, as in `{ Amount: "count" }`.
/// The index that `Array.map` passes as the options is ignored.
///
/// # Errors
///
/// Throws if the text cannot be read, or if it has several clusters. [`open_clusters`] reads those.
#[wasm_bindgen(js_name = openText, unchecked_return_type = "OpenedText")]
pub fn open_text(
    #[wasm_bindgen(
        unchecked_param_type = "string | Uint8Array | (string | Uint8Array | PlanDocument)[]"
    )]
    text: &JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "{ confirmUpdate?: boolean, readAs?: Record<string, 'count' | 'memory' | 'total' | 'each' | 'vms' | 'hosts' | 'ignore' | 'use' | 'reserve' | 'usable' | 'per-host' | 'per-socket' | 'thousands' | 'decimals' | 'rule' | 'gpus'> } | number"
    )]
    options: &JsValue,
) -> Result<JsValue, JsValue> {
    let options = values::import_options(options)?;
    let opened = headroom_import::decode_files(values::files(text)?)
        .and_then(|input| headroom_import::open_decoded(input, &options, None));
    values::object(&report::opened(&opened.map_err(values::error)?))
}

/// Opens each cluster of an inventory as its own plan. A plan file, a link or a table without clusters is one
/// cluster.
///
/// # Errors
///
/// Throws when the text cannot be read.
#[wasm_bindgen(js_name = openClusters, unchecked_return_type = "OpenedClusters")]
pub fn open_clusters(
    #[wasm_bindgen(
        unchecked_param_type = "string | Uint8Array | (string | Uint8Array | PlanDocument)[]"
    )]
    text: &JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "{ confirmUpdate?: boolean, readAs?: Record<string, 'count' | 'memory' | 'total' | 'each' | 'vms' | 'hosts' | 'ignore' | 'use' | 'reserve' | 'usable' | 'per-host' | 'per-socket' | 'thousands' | 'decimals' | 'rule' | 'gpus'> } | number"
    )]
    options: &JsValue,
) -> Result<JsValue, JsValue> {
    let options = values::import_options(options)?;
    let imported = headroom_import::decode_files(values::files(text)?)
        .and_then(|input| headroom_import::open_each_decoded(input, &options));
    values::object(&report::opened_clusters(&imported.map_err(values::error)?))
}

/// A plan as the fragment of a link, what follows the `#`. It has no contacts and no reasons for accepted
/// risks, unless `withContacts` is `true`. `hideNames` also replaces all names with numbers.
///
/// # Errors
///
/// Throws when the plan cannot be read.
#[wasm_bindgen(js_name = encodeLink)]
pub fn encode_link(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "{ withContacts?: boolean, hideNames?: boolean } | number"
    )]
    options: &JsValue,
) -> Result<String, JsValue> {
    let mut plan = values::plan(plan)?;
    if values::is_set(options, "hideNames") {
        plan = link::anonymized(&plan);
    } else if !values::is_set(options, "withContacts") {
        plan = headroom_document::link::without_contacts(&plan);
    }
    headroom_document::link::encode_checked(&plan).map_err(values::error)
}

/// The plan in a link, whole or only its fragment.
///
/// # Errors
///
/// Throws when the text is not a link to a plan.
#[wasm_bindgen(js_name = decodeLink, unchecked_return_type = "PlanDocument")]
pub fn decode_link(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
) -> Result<JsValue, JsValue> {
    let plan = link::decode(&values::text(text)?).map_err(values::error)?;
    values::object(&document::serializable(&plan))
}

/// Exports a file of one of the kinds in `docs/reference/export.md`. Returns `null` if the plan has no such results.
///
/// # Errors
///
/// Throws when the plan cannot be read, or if there is no such kind.
#[wasm_bindgen(js_name = exportFile, unchecked_return_type = "ExportedFile | null")]
pub fn export_file(
    #[wasm_bindgen(unchecked_param_type = "PlanDocument")] plan: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "ExportKind")] kind: &JsValue,
) -> Result<JsValue, JsValue> {
    let (plan, kind) = (values::plan(plan)?, values::text(kind)?);
    if !export::KINDS.iter().any(|(key, _)| *key == kind) {
        return Err(values::unknown_kind(&kind));
    }
    match export::from_analysis(&crate::analyze(&plan), &kind) {
        Some(file) => values::object(&file),
        None => Ok(JsValue::NULL),
    }
}

/// Describes, in sentences, what changes if the second platform replaces the first.
///
/// # Errors
///
/// Throws when a platform is not known.
#[wasm_bindgen(js_name = platformDifferences)]
pub fn platform_differences(
    #[wasm_bindgen(unchecked_param_type = "string")] from: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] to: &JsValue,
) -> Result<Vec<String>, JsValue> {
    let platform = |key| {
        let key = values::text(key)?;
        match headroom_model::model::Platform::from_key(&key) {
            Some(facts) => Ok(facts),
            None => document::platform(&key).map(|id| id.facts()).map_err(values::error),
        }
    };
    Ok(product_differences(platform(from)?, platform(to)?))
}
