//! The JSON forms of a list of changes and of their result.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use serde::Serialize;
use serde_json::{Map, Value};

use super::export::what_if_script;
pub(super) use super::report::ClusterChange;
use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::what_if::{Change, Steps, WhatIf};
use headroom_model::base::problem::{Place, Problem};
use headroom_text::report::what_if::{further_steps, headline};

use super::report::{Number, Summary};
use headroom_document::document;
use headroom_model::base::code;

/// The value of the `format` field.
pub const FORMAT: &str = "headroom-what-if";

/// Reads a JSON list of changes.
///
/// # Errors
///
/// Fails on unknown types or fields, and on missing or negative values.
pub fn changes(json: &str) -> Result<Vec<Change>, Problem> {
    // Only the first attempt's error has a line and column.
    let parsed = serde_json::from_str(json).or_else(|error| with_whole_numbers(json).ok_or(error));
    let changes =
        parsed.map(|changes| changes.into_iter().map(ClusterChange::into_change).collect());
    changes.map_err(|error| {
        Problem::error(
            code::INVALID_CHANGE,
            Place::Text,
            format!("The changes cannot be read: {error}."),
            r#"Write them as a list, such as [{"type": "drain", "host": "node1"}]."#,
        )
    })
}

/// Reads changes whose whole numbers have a fraction of zero, such as `16384.0`.
fn with_whole_numbers(json: &str) -> Option<Vec<ClusterChange>> {
    let mut changes: Vec<Map<String, Value>> = serde_json::from_str(json).ok()?;
    for value in changes.iter_mut().flat_map(Map::values_mut) {
        if let Some(number) = value.as_f64().filter(|number| f64::from(*number as u32) == *number) {
            *value = (number as u32).into();
        }
    }
    serde_json::from_value(changes.into()).ok()
}

/// The result of some changes.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "WhatIfResult"))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfResult<Plan> {
    pub format: &'static str,
    pub version: u32,
    /// Whether every VM can run after the changes. The cluster may be unsafe afterward, so read `after` too.
    pub possible: bool,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["yes", "yes-if", "no", "unconfirmed"])))]
    pub answer: &'static str,
    /// The answer in words.
    pub headline: String,
    /// What you must do or accept beyond the changes, each as a clause that follows “if you”. The moves that empty or
    /// replace a host are not among them.
    pub conditions: Vec<String>,
    /// The summary, without `headroom`.
    pub before: Summary,
    /// The summary, without `headroom`.
    pub after: Summary,
    /// The status while the drained hosts reboot.
    pub status_during_reboot: Option<&'static str>,
    /// The host of each VM that the platform restarts or moves.
    pub restarted: Vec<PlacedVm>,
    /// The VMs that the cluster manager stops and boots, although their hosts are healthy.
    pub rebooted: Vec<String>,
    /// The moves and starts, in order.
    pub steps: Vec<WhatIfStep>,
    /// The host of each new VM.
    pub added: Vec<PlacedVm>,
    /// The VMs that cannot leave a drained host.
    pub shut_down: Vec<String>,
    /// Further changes at no cost, after which the restart check passes. `after` and `plan` do not include them.
    pub remedy: Option<Vec<ClusterChange>>,
    /// The script for the steps.
    pub script: Option<String>,
    /// The changed plan. It has a host for each VM, even if that was only assumed.
    pub plan: Plan,
}

/// A VM and its host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedVm {
    pub vm: String,
    pub host: String,
}

/// A move or start of VMs that share a host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WhatIfStep {
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["migrate", "move-with-downtime", "start"])))]
    pub action: &'static str,
    pub vms: Vec<String>,
    pub from: Option<String>,
    pub to: String,
    pub seconds: Option<Number>,
    /// Whether the platform's maintenance command makes the move, so that `to` is a prediction.
    pub automatic: bool,
}

fn steps(steps: &Steps) -> impl Iterator<Item = WhatIfStep> {
    let cluster = &steps.assessment.cluster;
    steps.moves.steps.iter().enumerate().map(|(position, step)| WhatIfStep {
        automatic: position >= steps.single_and_automatic().0.len(),
        action: match step.time.way {
            MoveMethod::Live => "migrate",
            MoveMethod::Start => "start",
            _ => "move-with-downtime",
        },
        vms: cluster.unit(step.unit).vms.iter().map(|vm| cluster.vm_name(*vm)).collect(),
        from: (step.time.way != MoveMethod::Start).then(|| cluster.host_name(step.from)),
        to: cluster.host_name(step.to),
        seconds: step.time.total.map(Number::seconds),
    })
}

/// Converts the result of a what-if to its serializable form.
pub fn serializable(result: &WhatIf) -> WhatIfResult<impl Serialize> {
    let placed = |vms: &[(String, String)]| {
        vms.iter().cloned().map(|(vm, host)| PlacedVm { vm, host }).collect()
    };
    let [before, after] = result.tolerances();
    WhatIfResult {
        format: FORMAT,
        remedy: result.remedy().map(|fix| ClusterChange::list(&fix.changes())),
        version: 1,
        possible: result.is_possible(),
        answer: result.decision().answer.key(),
        headline: headline(result),
        conditions: further_steps(result),
        before: Summary::with_tolerance(result.original(), &result.before, &before),
        after: Summary::with_tolerance(&result.plan, &result.after, &after),
        status_during_reboot: result.during_reboot.as_ref().map(|summary| summary.status.key()),
        restarted: placed(&result.restarted),
        rebooted: result.rebooted_vms(),
        steps: result.steps.iter().flat_map(steps).collect(),
        added: placed(&result.added),
        shut_down: result.shut_down.clone(),
        script: what_if_script(result),
        plan: document::serializable(&result.plan),
    }
}

/// The result as indented JSON.
pub fn to_json(result: &WhatIf) -> String {
    serde_json::to_string_pretty(&serializable(result)).unwrap_or_default() + "\n"
}
