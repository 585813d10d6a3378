//! The checks of the verdict, and the status that follows from them.

use headroom_assess::assess::checks::{CheckState, Summary, SummaryStatus};
use headroom_document::{document, link};
use headroom_model::model::{
    CheckKind, FailureUnit, HostState, ImportNote, NoteResult, Plan, PlatformId, PlatformVersion,
    StorageKind, Witness,
};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{CpuRatio, DiskSpace};
use test_support::simple::{assessment, simple_plan};
use test_support::valid_plans::valid_plan;

/// Four hosts of 128 GiB, each with one VM of 8 GiB.
fn healthy_plan() -> Plan {
    simple_plan(&[128; 4], &[(8, 0), (8, 1), (8, 2), (8, 3)])
}

/// The summary of the healthy plan after a change.
fn summary_after(change: impl FnOnce(&mut Plan)) -> Summary {
    let mut plan = healthy_plan();
    change(&mut plan);
    assessment(&plan).summary()
}

/// Asserts that a summary has exactly one concern. Returns its kind, its state and whether it
/// blocks a requirement.
#[track_caller]
fn sole_concern(summary: &Summary) -> (CheckKind, CheckState, bool) {
    let concerns: Vec<_> = summary.concerns().collect();
    assert_eq!(concerns.len(), 1, "{summary:#?}");
    (concerns[0].kind, concerns[0].state, concerns[0].is_serious)
}

#[test]
fn omitted_settings_of_manual_plan_are_assumed() {
    let summary = summary_after(|_| {});
    assert_eq!(summary.status, SummaryStatus::Safe);
    assert!(summary.checks.iter().map(|check| &check.kind).eq(CheckKind::ALL));
    for kind in [CheckKind::Storage, CheckKind::Rules, CheckKind::Ha, CheckKind::Inventory] {
        assert_eq!(summary.state(kind), CheckState::Assumed);
    }
    let vsphere = summary_after(|plan| plan.platform = PlatformId::Vsphere8);
    assert_eq!(vsphere.state(CheckKind::Quorum), CheckState::NotApplicable);
}

#[test]
fn a_protected_vm_that_is_down_fails_capacity() {
    let summary = summary_after(|plan| {
        plan.hosts[3].state = HostState::Offline;
        plan.vms[3].possible_owners = vec!["h3".to_owned()];
    });
    assert_eq!(sole_concern(&summary), (CheckKind::Capacity, CheckState::Fail, true));
    assert!(summary.headline.contains("v3"));
}

#[test]
fn an_exceeded_platform_limit_fails_capacity() {
    let summary = summary_after(|plan| {
        plan.platform = PlatformId::HyperV2008R2;
        plan.vms[0].vcpus = 8;
    });
    assert_eq!(summary.state(CheckKind::Capacity), CheckState::Fail);
}

#[test]
fn ha_fails_if_it_is_off_or_protects_nothing() {
    let disabled = summary_after(|plan| plan.policy.ha_enabled = Some(false));
    let unprotected =
        summary_after(|plan| plan.vms.iter_mut().for_each(|vm| vm.highly_available = false));
    for summary in [disabled, unprotected] {
        assert_eq!(sole_concern(&summary), (CheckKind::Ha, CheckState::Fail, true));
    }
    let partly_protected = summary_after(|plan| plan.vms[2].highly_available = false);
    assert_eq!(partly_protected.status, SummaryStatus::Safe);
    assert!(partly_protected.check(CheckKind::Ha).unwrap().reason().contains("v2"));
}

#[test]
fn a_cluster_in_which_no_vm_can_restart_is_not_safe() {
    let local = summary_after(|plan| plan.vms.iter_mut().for_each(|vm| vm.local_disks = true));
    assert_eq!(sole_concern(&local), (CheckKind::Ha, CheckState::Fail, true));
    let bound = summary_after(|plan| plan.vms.iter_mut().for_each(|vm| vm.host_bound = true));
    assert_eq!(sole_concern(&bound), (CheckKind::Ha, CheckState::Unconfirmed, false));
}

#[test]
fn static_memory_cannot_be_overcommitted_on_hyper_v() {
    let summary = summary_after(|plan| {
        plan.policy.memory_overcommit = Some(headroom_model::units::Percent::new(150))
    });
    assert_eq!(sole_concern(&summary), (CheckKind::Restart, CheckState::Unconfirmed, false));
}

#[test]
fn the_witness_of_two_storage_hosts_is_an_assumption() {
    let mut plan = simple_plan(&[128; 2], &[(8, 0)]);
    plan.platform = PlatformId::NutanixAhv;
    assert_eq!(assessment(&plan).summary().state(CheckKind::Storage), CheckState::Assumed);
}

#[test]
fn a_high_cpu_ratio_needs_a_limit() {
    let with_limit = |count: u32, limit: Option<u64>| {
        summary_after(|plan| {
            plan.hosts.iter_mut().for_each(|host| host.cores = 1);
            plan.vms.iter_mut().for_each(|vm| (vm.count, vm.vcpus) = (count, 2));
            (0..).zip(&mut plan.vms).for_each(|(index, vm)| vm.name = format!("g{index}-"));
            plan.policy.vcpus_per_core = limit.map(CpuRatio::new);
        })
    };
    // After a failure, three cores remain for 24 vCPUs (3 VMs per group) or 32 vCPUs (4 per group).
    assert_eq!(with_limit(3, None).state(CheckKind::Cpu), CheckState::Pass);
    assert_eq!(
        sole_concern(&with_limit(4, None)),
        (CheckKind::Cpu, CheckState::Unconfirmed, false)
    );
    assert_eq!(with_limit(4, Some(16)).state(CheckKind::Cpu), CheckState::Pass);
    assert_eq!(with_limit(4, Some(10)).state(CheckKind::Cpu), CheckState::Fail);
}

#[test]
fn an_unknown_witness_location_blocks_a_requirement() {
    let summary = summary_after(|plan| {
        (0..)
            .zip(&mut plan.hosts)
            .for_each(|(index, host)| host.site = Some(format!("s{}", index % 2)));
        plan.policy.failure_unit = Some(FailureUnit::Site);
        plan.policy.witness = Some(Witness::FileShare);
        plan.storage.kind = Some(StorageKind::External);
        plan.storage.place = Some(headroom_model::model::WitnessPlace::Elsewhere);
    });
    assert_eq!(sole_concern(&summary), (CheckKind::Quorum, CheckState::Unconfirmed, true));
}

#[test]
fn a_rebuild_is_not_assumed_to_have_finished() {
    let with_drives = |drives| {
        summary_after(|plan| {
            plan.platform = PlatformId::NutanixAhv;
            plan.vms.truncate(3);
            (plan.hosts[3].state, plan.hosts[3].drives) = (HostState::Offline, drives);
        })
    };
    assert_eq!(
        sole_concern(&with_drives(None)),
        (CheckKind::Storage, CheckState::Unconfirmed, true)
    );
    assert_eq!(with_drives(Some(0)).status, SummaryStatus::Safe);
}

#[test]
fn disks_larger_than_their_pool_fail_unless_they_are_thin() {
    let with_usage = |used: Option<u64>| {
        summary_after(|plan| {
            plan.storage.kind = Some(StorageKind::External);
            plan.storage.usable = Some(DiskSpace::from_gigabytes(1000));
            plan.vms[0].disk = Some(DiskSpace::from_gigabytes(2000));
            plan.vms[0].disk_used = used.map(DiskSpace::from_gigabytes);
        })
    };
    assert_eq!(sole_concern(&with_usage(None)), (CheckKind::Storage, CheckState::Fail, true));
    assert_eq!(with_usage(Some(100)).status, SummaryStatus::Safe);
}

#[test]
fn an_import_note_never_improves_a_failed_check() {
    let summary = summary_after(|plan| {
        plan.policy.ha_enabled = Some(false);
        plan.import_notes = vec![
            ImportNote::read(CheckKind::Ha),
            ImportNote::new(CheckKind::Ha, NoteResult::NotExported, "Unknown."),
            ImportNote::read(CheckKind::Inventory),
        ];
    });
    assert_eq!(sole_concern(&summary), (CheckKind::Ha, CheckState::Fail, true));
    assert_eq!(summary.state(CheckKind::Inventory), CheckState::Pass);
}

#[test]
fn a_standalone_host_and_an_empty_cluster_get_no_status() {
    let standalone = assessment(&simple_plan(&[64], &[(8, 0)])).summary();
    let empty = summary_after(|plan| plan.vms.clear());
    assert_eq!([standalone.status, empty.status], [SummaryStatus::NotApplicable; 2]);
    assert_eq!((standalone.serious_concerns().count(), empty.concerns().count()), (1, 0));
}

#[test]
fn saving_sharing_and_reopening_a_plan_keeps_its_summary() {
    let results = |summary: &Summary| {
        let checks = summary.checks.iter().map(|check| (check.state, check.is_serious));
        (summary.status, checks.collect::<Vec<_>>())
    };
    let mut statuses = std::collections::BTreeSet::new();
    for seed in test_support::oracle::rotating(250) {
        let plan = valid_plan(seed);
        let summary = assessment(&plan).summary();
        statuses.insert(summary.status);
        let saved = document::decode(&document::encode(&plan)).unwrap();
        let shared = link::decode(&link::encode(&saved)).unwrap();
        assert_eq!(assessment(&shared).summary(), summary, "seed {seed}");
        let anonymous = link::decode(&link::encode(&link::anonymized(&plan))).unwrap();
        assert_eq!(results(&assessment(&anonymous).summary()), results(&summary), "seed {seed}");
    }
    assert!(statuses.len() >= 4, "{statuses:?}");
}

#[test]
fn a_site_failure_needs_specified_storage() {
    let summary = summary_after(|plan| {
        plan.policy.failure_unit = Some(FailureUnit::Site);
        for host in &mut plan.hosts {
            host.site = Some(format!("site of {}", host.name));
        }
    });
    assert_eq!(sole_concern(&summary), (CheckKind::Storage, CheckState::Unconfirmed, false));
}

#[test]
fn a_listed_controller_vm_counts_once_even_without_names() {
    let mut plan = healthy_plan();
    plan.set_platform(PlatformId::NutanixAhv);
    plan.hosts.iter_mut().for_each(|host| host.reserve = None);
    let reserved_gib = |plan: &Plan| -> u64 {
        let reserves = plan
            .hosts
            .iter()
            .map(|host| host_reserve(plan, host).value.kib() * u64::from(host.count));
        reserves.sum::<u64>() >> 20
    };
    let before = reserved_gib(&plan);
    plan.vms[0].name = "NTNX-1-A-CVM".into();
    for plan in [link::anonymized(&plan), link::without_names(&plan), plan] {
        assert_eq!(reserved_gib(&plan), before - 32);
    }
}

#[test]
fn platform_version_is_stored_only_with_its_base_platform() {
    for version in PlatformVersion::all() {
        let mut plan = healthy_plan();
        assert!(plan.set_platform_key(version.key()));
        let text = document::encode(&plan);
        assert_eq!(document::decode(&text).unwrap(), plan);
        assert_eq!(link::decode(&link::encode(&plan)).unwrap(), plan);
        assert!(document::decode(&text.replace(version.key(), "xenserver-99")).is_err());
        plan.platform = PlatformId::Ganeti;
        assert_eq!(plan.platform_facts().id, PlatformId::Ganeti);
        assert!(!document::encode(&plan).contains("platformVersion"));
    }
}
