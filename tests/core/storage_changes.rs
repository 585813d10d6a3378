//! Adding or retiring hosts keeps the storage as it was built.

use headroom_analysis::what_if::{Change, WhatIf, what_if};
use headroom_assess::assess::checks::CheckState;
use headroom_model::model::Protection::{
    DualParity, FourCopies, SingleParity, ThreeCopies, TwoCopies,
};
use headroom_model::model::StorageKind::{
    Ceph, Nutanix, StorageSpacesDirect, VsanExpress, VsanOriginal,
};
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, Plan, PlatformId, Protection, StorageKind, VmGroup, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_text::report::what_if::headline;
use test_support::clusters::reassess;

fn cluster(kind: StorageKind, protection: Option<Protection>, hosts: u32) -> Plan {
    let platform = match kind {
        Ceph => PlatformId::Proxmox,
        Nutanix => PlatformId::NutanixAhv,
        StorageSpacesDirect => PlatformId::HyperV2025,
        _ => PlatformId::Vsphere8,
    };
    let mut plan = Plan::empty("", platform);
    for host in 0..hosts {
        plan.hosts.push(HostGroup::new(&format!("n{host}"), Memory::from_gib(384), 32));
    }
    plan.vms.push(VmGroup::new("db", Memory::from_gib(16), 4));
    (plan.storage.kind, plan.storage.protection) = (Some(kind), protection);
    plan.policy.witness = (kind == StorageSpacesDirect).then_some(Witness::Cloud);
    plan
}

fn retire(plan: &Plan, host: &str) -> WhatIf {
    what_if(plan, &[Change::Retire { host: host.into() }], Effort::THOROUGH).unwrap()
}

fn storage_state(plan: &Plan, failures: u32) -> CheckState {
    reassess(&headroom_analysis::advice::change::tolerating(plan, failures))
        .state(CheckKind::Storage)
}

#[test]
fn retirement_stops_at_the_minimum_and_names_the_conversion() {
    for (kind, protection, minimum, remedy) in [
        (VsanExpress, None, 3, "with a witness"),
        (VsanOriginal, Some(SingleParity), 4, "to two copies"),
        (VsanExpress, Some(DualParity), 6, "to three copies"),
        (Nutanix, None, 3, "add a host."),
        (Nutanix, Some(ThreeCopies), 5, "to two copies"),
        (StorageSpacesDirect, None, 3, "to two copies"),
        (StorageSpacesDirect, Some(DualParity), 4, "to three copies"),
        (Ceph, None, 3, "add a host."),
    ] {
        let text = headline(&retire(&cluster(kind, protection, minimum), "n1"));
        assert!(text.starts_with("No, you cannot") && text.contains(remedy), "{kind:?}: {text}");
        assert!(retire(&cluster(kind, protection, minimum + 1), "n1").is_possible(), "{kind:?}");
    }
}

#[test]
fn new_hosts_add_no_copy() {
    let change = Change::AddHosts { count: 3, memory_mib: 393_216, cores: 32, gpus: None };
    let result =
        what_if(&cluster(StorageSpacesDirect, None, 2), &[change], Effort::THOROUGH).unwrap();
    assert_eq!(result.plan.storage.protection, Some(TwoCopies));
    assert_eq!(storage_state(&result.plan, 2), CheckState::Fail);
}

#[test]
fn guessed_protection_never_passes() {
    let mut plan = cluster(StorageSpacesDirect, None, 5);
    plan.import_notes.push(ImportNote::read(CheckKind::Rules));
    assert_eq!(storage_state(&plan, 1), CheckState::Assumed);
    assert_eq!(storage_state(&plan, 2), CheckState::Unconfirmed);
    plan.storage.protection = Some(ThreeCopies);
    assert_eq!(storage_state(&plan, 2), CheckState::Pass);
}

#[test]
fn ceph_needs_a_majority_of_its_actual_monitors() {
    let mut plan = cluster(Ceph, Some(FourCopies), 7);
    assert_eq!(storage_state(&plan, 2), CheckState::Unconfirmed);
    for monitors in 1..=5 {
        plan.hosts[monitors as usize - 1].ceph_monitor = Some(true);
        for failures in 1..=2 {
            assert_eq!(storage_state(&plan, failures) == CheckState::Pass, monitors > 2 * failures);
        }
        let recovers_without = |host| retire(&plan, host).after.summary().status.recovers();
        assert_eq!(["n0", "n6"].map(recovers_without), [monitors > 3, monitors > 2]);
    }
    assert!(headline(&retire(&plan, "n0")).contains("replace the Ceph monitor on n0"));
}
