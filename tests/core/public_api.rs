//! A program that follows the documentation, and uses only the crate `headroom`.

use headroom::format::{document, export, link};
use headroom::model::CheckKind;
use headroom::sizing::{self, HostModel};
use headroom::{CheckState, Effort, EstimateRequest, Memory, Plan, Section, SummaryStatus};
use serde_json::Value;

const INVENTORY: &str = "\
Host,Memory (GiB),Cores
node1,128,32
node2,128,32
node3,128,32

VM,Memory (GiB),vCPUs,Host
db1,96,8,node1
db2,96,8,node2
";

fn plan() -> Plan {
    headroom::read_plan(INVENTORY).unwrap().plan
}

#[test]
fn analyzes_and_renders_an_inventory() {
    let plan = plan();
    let analysis = headroom::analyze(&plan);
    assert_eq!(analysis.overview().unwrap().failures().count(), Some(1));
    assert!(headroom::to_text(&analysis, &[Section::Restarts]).contains("db1"));
    let report: Value = serde_json::from_str(&headroom::to_json(&analysis, &[])).unwrap();
    assert_eq!(report["answers"]["failoverCapacity"]["tolerated"], 1);
    let restarts = export::exported(&plan, "restarts", Effort::INTERACTIVE).unwrap();
    assert!(restarts.text.contains("node3"));
}

#[test]
fn a_cluster_without_ha_is_not_safe() {
    let mut plan = plan();
    plan.policy.ha_enabled = Some(false);
    let summary = headroom::analyze(&plan).overview().unwrap().assessment().summary();
    assert_eq!(summary.status, SummaryStatus::NotSafe);
    assert_eq!(summary.state(CheckKind::Quorum), CheckState::Pass);
}

#[test]
fn estimates_a_migration() {
    let mut request = EstimateRequest::new(Memory::from_gib(64));
    assert_eq!(headroom::estimate(&request).unwrap().scenarios().len(), 3);
    request.memory = Memory::ZERO;
    assert!(headroom::estimate(&request).is_err());
}

#[test]
fn sizes_a_cluster() {
    let mut request = sizing::Request::default();
    request.hosts.push(HostModel::new(Memory::from_gib(128), 32));
    let sizing = sizing::size(&[plan()], &request, Effort::INTERACTIVE).unwrap();
    assert_eq!(sizing.options[0].design.as_ref().unwrap().hosts(), 3);
}

#[test]
fn a_stored_plan_opens_and_keeps_its_version() {
    let plan = document::decode(include_str!("../links/v4-checks.json")).unwrap();
    let stored = include_str!("../links/v4-checks.txt").trim();
    assert_eq!(link::decode(stored).unwrap(), plan);
    assert_eq!(link::encode(&plan), stored);
    let saved: Value = serde_json::from_str(&document::encode(&plan)).unwrap();
    assert_eq!(saved["version"], 3);
}
