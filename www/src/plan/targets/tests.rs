//! Tests that each assumed or unconfirmed check links to an input that decides it.

use headroom_assess::assess::checks::{Check, CheckState};
use headroom_model::model::{
    CheckKind, FailureUnit, HostGroup, HostState, ImportNote, NoteResult, Plan, PlatformId,
    StorageKind, VmGroup, Witness,
};
use headroom_model::units::{DiskSpace, Memory, Percent};

use super::{NOTES, Target, resolution_link};
use crate::requests::assess::Assess;
use crate::requests::run_sync;
use crate::state::{Edit, Field};

/// Lightly loaded hosts with one group of VMs.
fn cluster(platform: PlatformId, hosts: u32) -> Plan {
    let mut plan = Plan::empty("", platform);
    let host = |index| HostGroup::new(&format!("h{index}"), Memory::from_gib(256), 16);
    plan.hosts = (1..=hosts).map(host).collect();
    plan.vms.push(VmGroup { count: 2, ..VmGroup::new("vm1", Memory::from_gib(8), 2) });
    plan
}

/// Four hosts in two sites, either of which may fail.
fn stretched_cluster(platform: PlatformId) -> Plan {
    let mut plan = cluster(platform, 4);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan
}

#[track_caller]
fn run_check(plan: &Plan, kind: CheckKind) -> Check {
    let report = run_sync(Assess, plan);
    let answers = report.answers.as_ref();
    let answers = answers.unwrap_or_else(|| panic!("{:?}", report.problems));
    let mut checks = answers.verdict.summary.checks.iter();
    checks.find(|check| check.kind == kind).unwrap().clone()
}

#[track_caller]
fn link_target(plan: &Plan, kind: CheckKind) -> Target {
    let check = run_check(plan, kind);
    resolution_link(plan, &check).unwrap_or_else(|| panic!("{check:?}")).1
}

/// Asserts that the check is decided after the edits.
#[track_caller]
fn check_edits(mut plan: Plan, kind: CheckKind, edits: &[Edit]) {
    for edit in edits {
        assert_eq!(edit.apply(&mut plan), Ok(()));
    }
    let after = run_check(&plan, kind);
    let is_decided = matches!(after.state, CheckState::Pass | CheckState::Fail);
    assert!(is_decided, "{after:?}");
    assert_eq!(resolution_link(&plan, &after), None);
}

/// Asserts that the check links to a field, and that entering `text` there decides the check.
#[track_caller]
fn check_field(plan: Plan, kind: CheckKind, text: &str) {
    let Target::Field(field) = link_target(&plan, kind) else {
        panic!("no field settles {:?}", run_check(&plan, kind));
    };
    check_edits(plan, kind, &[Edit::Text(field, text.to_owned())]);
}

#[test]
fn ha_cpu_and_restart_link_to_their_settings() {
    let plan = cluster(PlatformId::HyperV2022, 3);
    check_field(plan.clone(), CheckKind::Ha, "yes");
    let mut busy = plan.clone();
    (busy.vms[0].count, busy.vms[0].vcpus) = (20, 16);
    check_field(busy, CheckKind::Cpu, "12");
    let mut overcommitted = plan;
    overcommitted.policy.memory_overcommit = Some(Percent::new(150));
    check_field(overcommitted, CheckKind::Restart, "100");
}

#[test]
fn quorum_links_to_witness_location_or_two_node() {
    check_field(cluster(PlatformId::HyperV2022, 2), CheckKind::Quorum, "cloud");
    let mut sites = stretched_cluster(PlatformId::HyperV2022);
    sites.policy.witness = Some(Witness::FileShare);
    check_field(sites, CheckKind::Quorum, "elsewhere");
    let mut pair = cluster(PlatformId::Proxmox, 2);
    pair.policy.two_node = Some(true);
    check_field(pair, CheckKind::Quorum, "no");
}

#[test]
fn storage_links_to_the_field_for_each_cause() {
    let with_storage = |mut plan: Plan, kind| {
        plan.storage.kind = Some(kind);
        plan.storage.protection =
            kind.has_witness().then_some(headroom_model::model::Protection::TwoCopies);
        plan
    };
    let check = |plan, text| check_field(plan, CheckKind::Storage, text);
    let (proxmox, vsphere) = (PlatformId::Proxmox, PlatformId::Vsphere9);
    check(cluster(proxmox, 3), "external");
    check(with_storage(cluster(proxmox, 3), StorageKind::Ceph), "three-copies");
    check(with_storage(cluster(proxmox, 3), StorageKind::Replicated), "h1, h2, h3");
    check(with_storage(cluster(vsphere, 2), StorageKind::VsanOriginal), "elsewhere");
    check(with_storage(stretched_cluster(vsphere), StorageKind::External), "elsewhere");

    let mut rebuilding = with_storage(cluster(vsphere, 5), StorageKind::VsanOriginal);
    rebuilding.hosts[4].state = HostState::Offline;
    check(rebuilding, "0");

    let mut thin = with_storage(cluster(proxmox, 3), StorageKind::External);
    thin.storage.usable = Some(DiskSpace::from_gigabytes(1_000));
    thin.vms[0].disk = Some(DiskSpace::from_gigabytes(2_000));
    thin.import_notes.push(ImportNote::read(CheckKind::Inventory));
    check(thin, "100 GB");
}

#[test]
fn rules_services_and_import_notes_link_to_their_tabs() {
    let mut plan = cluster(PlatformId::Proxmox, 3);
    assert_eq!(link_target(&plan, CheckKind::Inventory), NOTES);
    assert_eq!(link_target(&plan, CheckKind::Rules), Target::View("affinity"));
    let add_to_rule = Edit::Text(Field::Vm(0, "vms[].rules"), "rule1".to_owned());
    check_edits(plan.clone(), CheckKind::Rules, &[Edit::AddRule, add_to_rule]);

    let mut host_bound = plan.clone();
    host_bound.policy.ha_enabled = Some(true);
    host_bound.vms[0].host_bound = true;
    host_bound.vms[0].current_hosts = vec!["h1".to_owned(), "h2".to_owned()];
    assert_eq!(link_target(&host_bound, CheckKind::Ha), Target::View("plan/policy"));
    let members = Edit::Text(Field::Service(0, "services[].vms"), "vm1".to_owned());
    check_edits(host_bound, CheckKind::Ha, &[Edit::AddService, members]);

    let note = ImportNote::new(CheckKind::Quorum, NoteResult::Unread, "A vote was not read.");
    plan.import_notes.push(note);
    assert_eq!(link_target(&plan, CheckKind::Quorum), NOTES);
    check_edits(plan, CheckKind::Quorum, &[Edit::ResolveNote(0)]);
}

#[test]
fn a_failing_even_spread_links_to_the_placement() {
    let mut plan = cluster(PlatformId::HyperV2022, 4);
    plan.vms[0].count = 40;
    plan.vms.push(VmGroup::new("db", Memory::from_gib(192), 16));
    assert_eq!(link_target(&plan, CheckKind::Capacity), Target::View("placement"));
}

#[test]
fn undecided_search_links_to_the_search_budget() {
    let check = Check::new(CheckKind::Capacity, CheckState::Unconfirmed, "").serious();
    let link = resolution_link(&cluster(PlatformId::Proxmox, 3), &check);
    let budget = Target::Field(Field::Setting("policy.searchBudget"));
    assert_eq!(link.map(|(_, target)| target), Some(budget));
}
