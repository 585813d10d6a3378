//! Tests the text about services, which must state each unconfirmed condition that it relies on.

use headroom_analysis::analysis::Analysis;
use headroom_model::model::{
    Plan, PlatformId, Priority, Service, SharedDisk, StorageKind, Takeover, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_output::export::markdown;
use headroom_text::report::summary::{Section, sections};
use test_support::advice::advice;

use test_support::simple::simple_plan;

const EFFORT: Effort = Effort::INTERACTIVE;

/// The advice on a topic as Markdown, without its headline.
fn topic_markdown(plan: &Plan, topic: &str) -> String {
    let blocks = advice(plan, topic, EFFORT).unwrap().blocks;
    let title = "Answer";
    markdown("", &[Section { title, blocks }])
}

/// Asserts that the readiness text contains `phrase` if and only if `is_expected`.
#[track_caller]
fn assert_mentions(plan: &Plan, phrase: &str, is_expected: bool) {
    let text = topic_markdown(plan, "readiness");
    assert_eq!(text.contains(phrase), is_expected, "{phrase}: {text}");
}

/// A service of these VMs.
fn service(vms: &[&str], takeover: Option<Takeover>) -> Service {
    Service {
        name: "Shop".to_owned(),
        vms: vms.iter().map(|name| (*name).to_owned()).collect(),
        takeover,
        ..Service::default()
    }
}

/// Two sites of two hosts each, a cloud witness, and a guest cluster that spans both sites.
fn two_site_plan() -> Plan {
    let mut plan = simple_plan(&[64; 4], &[(8, 0), (8, 1)]);
    for (host, site) in plan.hosts.iter_mut().zip(["N", "S", "N", "S"]) {
        host.site = Some(site.to_owned());
    }
    plan.policy.witness = Some(Witness::Cloud);
    let guests = Some(Takeover::GuestCluster);
    plan.services.push(service(&["v0", "v1"], guests));
    plan
}

#[test]
fn site_failover_has_a_delay_and_depends_on_storage() {
    let mut plan = two_site_plan();
    assert_mentions(&plan, "continues after ", true);
    assert_mentions(&plan, ", if storage survives", true);
    // The comparison of protections has the same condition.
    assert_mentions(&plan, "| none, if storage survives |", true);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    assert_mentions(&plan, "continues after ", true);
    assert_mentions(&plan, "if storage survives", false);
}

/// The table appears whenever there are two sites, regardless of the plan's failure unit.
#[test]
fn site_failure_has_recovery_times_by_priority() {
    let mut plan = two_site_plan();
    let table = "Recovery time if N fails";
    assert!(topic_markdown(&plan, "outage").contains(table));
    plan.hosts.iter_mut().for_each(|host| host.site = None);
    assert!(!topic_markdown(&plan, "outage").contains(table));
}

#[test]
fn reports_missing_features_of_the_recommended_protection() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1)]);
    let mut restarted = service(&["v0"], None);
    restarted.keeps_data = Some(true);
    restarted.knows_clusters = Some(false);
    restarted.is_monitored = Some(false);
    plan.services.push(restarted);
    let expected = "but lacks monitoring and a replica.";
    assert_mentions(&plan, expected, true);
    plan.services[0].is_monitored = Some(true);
    plan.services[0].replica_seconds = Some(300);
    assert_mentions(&plan, "It already has that protection.", true);
    // This platform has no replication, so no replica is reported as missing.
    plan.platform = PlatformId::HyperV2008;
    plan.services[0].replica_seconds = None;
    assert_mentions(&plan, "and an off-site backup for site failures", true);
    assert_mentions(&plan, "It already has that protection.", true);
    plan.platform = PlatformId::HyperV2022;
    plan.vms[1].current_hosts = vec!["h0".to_owned()];
    let guests = Some(Takeover::GuestCluster);
    plan.services = vec![service(&["v0", "v1"], guests)];
    assert_mentions(&plan, "but lacks separate hosts.", true);
    plan.vms[1].current_hosts = vec!["h1".to_owned()];
    plan.services[0].has_witness = Some(false);
    let expected = "but lacks a witness for its guests.";
    assert_mentions(&plan, expected, true);
    // A VM without HA is not restarted.
    plan.services = vec![service(&["v0"], None)];
    plan.services[0].keeps_data = Some(true);
    plan.services[0].knows_clusters = Some(false);
    plan.vms[0].highly_available = false;
    assert_mentions(&plan, "but lacks HA for all its VMs, monitoring", true);
}

/// A physical server cannot access a virtual disk file on the hosts.
#[test]
fn only_disks_that_all_nodes_reach_are_advised() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0)]);
    let mut mixed = service(&["v0"], Some(Takeover::GuestCluster));
    mixed.shared_disk = Some(SharedDisk::SharedVhdx);
    mixed.elsewhere = Some(1);
    mixed.physical = Some(1);
    plan.services.push(mixed);
    let disks =
        "(an iSCSI LUN, a virtual Fibre Channel LUN or an SMB share) instead of a shared VHDX";
    assert_mentions(&plan, disks, true);
}

#[test]
fn stateless_service_loses_no_data() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1)]);
    plan.services.push(service(&["v0", "v1"], Some(Takeover::LoadBalancer)));
    assert_mentions(&plan, "since the last off-site backup", false);
    plan.services[0].takeover = None;
    assert_mentions(&plan, "since the last off-site backup", true);
}

/// Asynchronous replicas lack the latest changes, after either a host or a site failure.
#[test]
fn restart_from_a_replica_loses_recent_changes() {
    let mut plan = two_site_plan();
    plan.services = vec![service(&["v0"], None)];
    plan.storage.kind = Some(StorageKind::Replicated);
    plan.vms[0].copies_on = vec!["h1".to_owned()];
    plan.vms[1].copies_on = vec!["h0".to_owned()];
    assert_mentions(&plan, "loses any changes that were not yet replicated", true);
    assert_mentions(&plan, "| since the last replication |", true);
    let report = markdown("", &sections(&Analysis::new(&plan, EFFORT)));
    assert!(report.contains("Changes since the last replication are lost."), "{report}");
    plan.services[0].keeps_data = Some(false);
    assert_mentions(&plan, "loses any changes that were not yet replicated", false);
    plan.services[0].keeps_data = None;
    plan.storage.kind = Some(StorageKind::External);
    plan.vms.iter_mut().for_each(|vm| vm.copies_on.clear());
    assert_mentions(&plan, "since the last replication", false);
}

/// If h1 and h2 fail, the high-priority VMs leave too little capacity on h0 for the service's VM.
#[test]
fn reports_a_service_that_stays_down_within_the_target() {
    let mut plan = simple_plan(&[64; 3], &[(40, 1), (16, 0), (16, 0), (16, 2)]);
    for vm in &mut plan.vms[1..] {
        vm.priority = Priority::High;
    }
    plan.services.push(service(&["v0"], None));
    plan.policy.tolerate = Some(1);
    assert_mentions(&plan, "stays down. See “Failures”", false);
    plan.policy.tolerate = Some(2);
    assert_mentions(&plan, "stays down. See “Failures”", true);
}

/// A cluster of two hosts needs a witness to keep quorum after a failure.
#[test]
fn assumed_witness_is_stated_as_a_condition() {
    let mut plan = simple_plan(&[64; 2], &[(8, 0), (8, 1)]);
    let balanced = Some(Takeover::LoadBalancer);
    plan.services.push(service(&["v0", "v1"], balanced));
    assert_mentions(&plan, "fails, provided that the cluster has a witness", true);
    plan.policy.witness = Some(Witness::Disk);
    assert_mentions(&plan, "provided that the cluster has a witness", false);
}

#[test]
fn report_has_the_scorecard_and_lists_unanswered_checks() {
    let plan = simple_plan(&[64; 3], &[(8, 0)]);
    let report = markdown("", &sections(&Analysis::new(&plan, EFFORT)));
    assert!(report.contains("Results by area"), "{report}");
    assert!(report.contains("unanswered: H1, H2, "), "{report}");
}
