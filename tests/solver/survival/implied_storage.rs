//! Hyperconverged platforms imply their storage, and storage services use host memory.

use headroom_model::base::code;
use headroom_model::model::{Plan, PlatformId, Pool, Protection, QuorumRule, StorageKind};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;
use headroom_solver::validate::check;
use test_support::simple::{assessment, simple_plan};
use test_support::sites::lightly_loaded;

const UNSPECIFIED: StorageKind = StorageKind::NotTold;

const IMPLIED: [(PlatformId, StorageKind); 2] = [
    (PlatformId::NutanixAhv, StorageKind::Nutanix),
    (PlatformId::AzureLocal, StorageKind::StorageSpacesDirect),
];

/// Hosts with the default reserve, and one small VM.
fn cluster(platform: PlatformId, hosts: &[u64]) -> Plan {
    let mut plan = simple_plan(hosts, &[(1, 0)]);
    plan.platform = platform;
    plan.hosts.iter_mut().for_each(|host| host.reserve = None);
    plan
}

fn tolerated_by_quorum_and_storage(plan: &Plan) -> Option<u32> {
    assessment(plan).ground.tolerated_failures()
}

fn reserve(plan: &Plan) -> Memory {
    host_reserve(plan, &plan.hosts[0]).value
}

#[test]
fn omitting_the_storage_is_the_same_as_naming_the_implied_one() {
    for (platform, kind) in IMPLIED {
        for (hosts, omitted) in [(2, None), (4, Some(UNSPECIFIED)), (8, None)] {
            let mut plan = cluster(platform, &vec![256; hosts]);
            plan.pools.push(Pool { name: "second".to_owned(), ..Pool::default() });
            plan.storage.kind = omitted;
            assert_eq!(plan.storage_kinds().collect::<Vec<_>>(), [kind; 2]);
            let implied = check(&plan);
            plan.storage.kind = Some(kind);
            assert_eq!(implied, check(&plan), "{platform:?}, {hosts} hosts");
        }
    }
}

#[test]
fn three_or_four_nutanix_nodes_survive_one_failure_with_any_redundancy_factor() {
    for hosts in [3, 4] {
        for protection in [None, Some(Protection::ThreeCopies)] {
            let mut plan = lightly_loaded(PlatformId::NutanixAhv, hosts);
            plan.storage.protection = protection;
            assert_eq!(tolerated_by_quorum_and_storage(&plan), Some(1));
        }
    }
}

#[test]
fn five_nutanix_nodes_survive_two_failures_with_three_copies() {
    let mut plan = lightly_loaded(PlatformId::NutanixAhv, 5);
    assert_eq!(tolerated_by_quorum_and_storage(&plan), Some(1));
    plan.storage.protection = Some(Protection::ThreeCopies);
    assert_eq!(tolerated_by_quorum_and_storage(&plan), Some(2));
}

#[test]
fn azure_local_survives_two_failures_unless_it_runs_on_a_san() {
    let mut plan = lightly_loaded(PlatformId::AzureLocal, 8);
    assert_eq!(tolerated_by_quorum_and_storage(&plan), Some(2));
    // A quorum rule without the storage pool is how a plan specifies Azure Local on a SAN.
    plan.policy.quorum = Some(QuorumRule::Dynamic);
    assert_eq!(plan.storage_kind(), UNSPECIFIED);
    assert_eq!(tolerated_by_quorum_and_storage(&plan), Some(4));
}

#[test]
fn storage_is_implied_only_on_hyperconverged_platforms() {
    for platform in PlatformId::all() {
        let plan = lightly_loaded(platform, 4);
        let implied = IMPLIED.iter().find(|(candidate, _)| *candidate == platform);
        let expected = implied.map_or(UNSPECIFIED, |(_, kind)| *kind);
        assert_eq!((plan.storage_kind(), plan.unsupported_storage()), (expected, None));
    }
}

#[test]
fn every_platform_has_a_reserve_that_leaves_most_of_a_small_host() {
    for platform in PlatformId::all() {
        let reserve = reserve(&cluster(platform, &[16]));
        let is_hyperconverged = platform.facts().implied_storage.is_some();
        assert!(reserve > Memory::ZERO, "{platform:?}");
        assert!(is_hyperconverged || reserve <= Memory::from_gib(3), "{platform:?}");
    }
}

#[test]
fn the_xen_control_domain_grows_with_the_host_up_to_8_gib() {
    let dom0 = |gib| reserve(&cluster(PlatformId::XcpNg, &[gib])).gib();
    // 1 GiB plus 5% of 64 GiB.
    assert!((dom0(64) - 4.2).abs() < 0.05);
    assert_eq!(dom0(512), 8.0);
}

/// The sizes are the assumptions of `settings::storage_memory`. All but the Nutanix controller VM are
/// capped at a quarter of the host, which is 8 GiB on the small one.
#[test]
fn storage_services_use_memory_before_any_drive_is_entered() {
    for (platform, kind, gib_on_large_host, gib_on_small_host) in [
        (PlatformId::Proxmox, StorageKind::Ceph, 32, 8),
        (PlatformId::Vsphere8, StorageKind::VsanOriginal, 16, 8),
        (PlatformId::Vsphere8, StorageKind::VsanExpress, 32, 8),
        (PlatformId::HyperV2022, StorageKind::StorageSpacesDirect, 4, 4),
        (PlatformId::NutanixAhv, StorageKind::Nutanix, 32, 32),
    ] {
        for (installed, expected) in [(256, gib_on_large_host), (32, gib_on_small_host)] {
            let mut plan = cluster(platform, &[installed]);
            plan.storage.kind = Some(StorageKind::External);
            let base_reserve = reserve(&plan);
            plan.storage.kind = Some(kind);
            assert_eq!(reserve(&plan).minus(base_reserve), Memory::from_gib(expected), "{kind:?}");
            plan.hosts[0].drives = Some(0);
            assert_eq!(reserve(&plan), base_reserve, "{kind:?} on a host without drives");
        }
    }
}

#[test]
fn ceph_without_a_number_of_drives_gets_a_warning() {
    let warns = |plan: &Plan| {
        check(plan).problems.iter().any(|problem| problem.code.0 == code::ASSUMED_CEPH_MEMORY)
    };
    let mut plan = cluster(PlatformId::Proxmox, &[256; 4]);
    assert!(!warns(&plan));
    plan.storage.kind = Some(StorageKind::Ceph);
    assert!(warns(&plan));
    plan.storage.drives = Some(6);
    assert!(!warns(&plan));
    // 2 GiB for Proxmox VE, and 8 GiB for the OSD of each drive.
    assert_eq!(reserve(&plan), Memory::from_gib(2 + 6 * 8));
}

#[test]
fn replication_on_proxmox_reserves_the_zfs_cache() {
    // The cache has a tenth of the memory, up to 16 GiB. KVM replicates without ZFS.
    for (platform, installed, cache) in [
        (PlatformId::Proxmox, 120, 12),
        (PlatformId::Proxmox, 512, 16),
        (PlatformId::KvmPacemaker, 120, 0),
    ] {
        let mut plan = cluster(platform, &[installed; 2]);
        let without = reserve(&plan);
        plan.storage.kind = Some(StorageKind::Replicated);
        assert_eq!(reserve(&plan).minus(without), Memory::from_gib(cache), "{platform:?}");
    }
}
