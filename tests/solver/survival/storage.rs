//! Storage under failures, checked against published examples and against brute force over every
//! placement of the pieces (copies or fragments) on small clusters.
//!
//! `sites(platform, &[2, 1])` has two hosts in `site0` and one in `site1`, and whole sites fail
//! unless the test sets `failure_unit`. `usable(n)` is the capacity after `n` failures. A tolerance
//! of `None` means that the storage is unavailable even without a failure. `storage.apart` is the
//! unit across which copies are spread.
//!
//! Problem 1044 is an unsupported protection, and 1047 a pool that is too full.

mod four_copies;
mod maintenance;
mod majority;
mod pool;
mod space;

use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, Protection, StorageKind, WitnessPlace,
};
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::{Pool, StorageModel};
use headroom_solver::validate::check;
use headroom_text::report::verdict;

use test_support::oracle::Random;
use test_support::simple::assessment;
use test_support::sites::{lightly_loaded, sites};
use test_support::wording;

/// One terabyte in GB.
const TB: u64 = 1_000;

/// A platform that supports this storage type.
fn platform_for(kind: StorageKind) -> PlatformId {
    match kind {
        StorageKind::Ceph => PlatformId::Proxmox,
        StorageKind::VsanOriginal | StorageKind::VsanExpress => PlatformId::Vsphere8,
        _ => PlatformId::HyperV2022,
    }
}

/// A plan with ample memory and the given storage. `drives` is `(drives per host, GB per drive)`.
pub(super) fn storage_plan(
    kind: StorageKind,
    protection: Protection,
    hosts: usize,
    drives: (u32, u64),
) -> Plan {
    let mut plan = lightly_loaded(platform_for(kind), hosts);
    plan.storage.kind = Some(kind);
    plan.storage.protection = Some(protection);
    plan.storage.drives = Some(drives.0);
    plan.storage.drive_size = Some(DiskSpace::from_gigabytes(drives.1));
    plan
}

pub(super) fn storage_model(plan: &Plan) -> StorageModel {
    let checked = check(plan);
    let cluster = checked.cluster.unwrap_or_else(|| panic!("{:?}", checked.problems));
    StorageModel::from_cluster(&cluster).expect("the plan specifies its storage")
}

/// The model of the plan's first pool, which is the only one in most tests.
pub(super) fn first_pool(plan: &Plan) -> Pool {
    storage_model(plan).pools.remove(0)
}

/// Microsoft, plan volumes: four servers have 16 drives of 2 TB each. A 24 TB three-way mirror and
/// a 24 TB dual-parity volume fill everything but the reserve, since 24/40 + 24/60 = 1.
#[test]
fn s2d_capacity_matches_microsoft_example() {
    let kind = StorageKind::StorageSpacesDirect;
    let usable = |protection| {
        let pool = first_pool(&storage_plan(kind, protection, 4, (16, 2 * TB)));
        assert_eq!(pool.reserve(4), DiskSpace::from_gigabytes(8 * TB));
        pool.usable(0).expect("the drives are known")
    };
    assert_eq!(usable(Protection::ThreeCopies), DiskSpace::from_gigabytes(40 * TB));
    assert_eq!(usable(Protection::DualParity), DiskSpace::from_gigabytes(60 * TB));
    // The reserve is one drive per server, up to four.
    for (servers, reserve) in [(2, 2), (3, 3), (4, 4), (8, 4)] {
        let pool = first_pool(&storage_plan(kind, Protection::TwoCopies, servers, (8, TB)));
        assert_eq!(pool.reserve(servers), DiskSpace::from_gigabytes(reserve * TB));
    }
}

/// Thomas-Krenn: three nodes with four 16 GiB OSDs each have 192 GiB raw and 64 GiB net. 85% may be
/// filled, or 67.5% if a failed OSD must be rebuilt within its node.
#[test]
fn ceph_capacity_matches_three_node_example() {
    let mut plan = storage_plan(StorageKind::Ceph, Protection::ThreeCopies, 3, (4, 1));
    plan.storage.drive_size = Some(DiskSpace::from_gib(16));
    let pool = first_pool(&plan);
    let gib = |tenths: u64| DiskSpace::from_bytes((tenths << 30) / 10);
    assert_eq!(pool.usable(0), Some(gib(544)));
    assert_eq!(pool.usable_with_a_lost_drive(), Some(gib(432)));
    // There is no fourth node to rebuild on.
    assert_eq!(pool.usable(1), None);
    assert_eq!(pool.tolerated_failures(), Some(1));
}

/// Nutanix's resilient capacity is 0.9 · (all nodes but the largest) / 2 with two copies, and 0.9 ·
/// (all but the two largest) / 3 with three. Three 8 TB nodes therefore store 7.2 TB.
#[test]
fn nutanix_resilient_capacity_excludes_largest_nodes() {
    let usable = |protection, failures| {
        let mut plan = storage_plan(StorageKind::Nutanix, protection, 6, (10, TB));
        plan.hosts[5].drives = Some(12);
        first_pool(&plan).usable(failures)
    };
    let space = |gigabytes| Some(DiskSpace::from_gigabytes(gigabytes));
    // 50 TB remain without the 12 TB node, and 40 TB without the two largest nodes.
    assert_eq!(usable(Protection::TwoCopies, 1), space(22_500));
    assert_eq!(usable(Protection::ThreeCopies, 1), space(15_000));
    assert_eq!(usable(Protection::ThreeCopies, 2), space(12_000));
    let three_nodes = storage_plan(StorageKind::Nutanix, Protection::TwoCopies, 3, (4, 2 * TB));
    let three_nodes = first_pool(&three_nodes);
    assert_eq!((three_nodes.usable(0), three_nodes.usable(1)), (space(10_800), space(7_200)));
    // Metadata needs three hosts to rebuild, so a second failure is not tolerated.
    assert_eq!(three_nodes.with_sequential_failures(true).tolerated_failures(), Some(1));
}

#[test]
fn storage_limits_tolerance_despite_free_capacity() {
    let _wording = wording::snapshot!();
    // With two copies on five hosts, two failed hosts may have both.
    let mut plan = storage_plan(StorageKind::VsanOriginal, Protection::TwoCopies, 5, (4, TB));
    plan.platform = PlatformId::Vsphere8;
    plan.policy.tolerate = Some(2);
    let result = assessment(&plan);
    assert_eq!(result.tolerated(), Some(1));
    let text = verdict(result.capacity_only());
    wording::check(&crate::survival::explanation(&text), &["2", "1"]);
    wording::check(text.next.as_deref().unwrap(), &["2"]);
    // Between sequential failures, the missing copies are rebuilt.
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_eq!(assessment(&plan).tolerated(), Some(3));
    plan.storage.protection = Some(Protection::ThreeCopies);
    plan.policy.failure_order = None;
    assert_eq!(assessment(&plan).tolerated(), Some(2));
}

/// A SAN in one of two sites takes all VMs down with it.
#[test]
fn a_san_fails_with_its_site() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.storage.kind = Some(StorageKind::External);
    let headline = |plan: &Plan| {
        let assessment = assessment(plan);
        crate::survival::explanation(&verdict(assessment.capacity_only()))
    };
    wording::check(&headline(&plan), &["only if", "location"]);
    plan.storage.place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    wording::check(&headline(&plan), &["unavailable", "1"]);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    assert_eq!(assessment(&plan).tolerated(), Some(1));
}

/// Covers storage in an offline site, and storage on a host that fails.
#[test]
fn external_storage_fails_with_its_location() {
    let mut plan = sites(PlatformId::Vsphere8, &[1, 2]);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    plan.hosts[0].state = HostState::Offline;
    assert_eq!(first_pool(&plan).tolerated_failures(), None);
    assert_eq!(assessment(&plan).tolerated(), None);
    // If hosts fail individually, neither a failed nor an offline host takes the storage down.
    plan.policy.failure_unit = Some(FailureUnit::Host);
    assert!(assessment(&plan).tolerated() >= Some(0));
    plan.hosts[0].state = HostState::InService;
    assert!(assessment(&plan).tolerated() >= Some(0));
    let mut plan = sites(PlatformId::Vsphere8, &[1, 1, 1]);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::FaultDomain("h1".to_owned()));
    plan.policy.failure_unit = Some(FailureUnit::Host);
    let pool = first_pool(&plan);
    assert_eq!(pool.tolerated_failures(), Some(0));
    assert_eq!(pool.after_host_failure(HostIndex(1)), Health::Lost);
    assert_eq!(pool.after_host_failure(HostIndex(0)), Health::Kept);
    assert_eq!(pool.survives(&[HostIndex(1)], 0), Health::Lost);
}

/// A host without drives survives, but has no data to read.
#[test]
fn storage_is_lost_when_all_hosts_with_drives_fail() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 1]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.hosts[2].drives = Some(0);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(0));
    assert_eq!(assessment(&plan).tolerated(), Some(0));
    plan.policy.failure_unit = Some(FailureUnit::Host);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
    // While one of the two is patched, the other must not fail.
    assert_eq!(first_pool(&plan).survives(&[HostIndex(0)], 1), Health::Lost);
    for host in &mut plan.hosts[..2] {
        host.state = HostState::Offline;
    }
    assert_eq!(first_pool(&plan).tolerated_failures(), None);
}

/// An unsupported protection causes a warning, and tolerates only as much as two copies.
#[test]
fn unsupported_protection_counts_as_two_copies() {
    let mut plan = lightly_loaded(PlatformId::Vsphere8, 5);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.protection = Some(Protection::NestedMirror);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
    let problems = check(&plan).problems;
    assert!(problems.iter().any(|problem| problem.code.0 == 1044));
}

/// One more VM would fit in memory, but its disks would not.
#[test]
fn storage_capacity_limits_headroom() {
    let mut plan = storage_plan(StorageKind::VsanOriginal, Protection::TwoCopies, 4, (2, TB));
    plan.platform = PlatformId::Vsphere8;
    for vm in &mut plan.vms {
        vm.disk = Some(DiskSpace::from_gigabytes(500));
    }
    // 8 TB raw with two copies at 80% fill gives 3.2 TB, or 2.4 TB after a failure. 1 TB is used.
    // The remaining 1.4 TB are enough for two more VMs of 500 GB.
    let assessment = assessment(&plan);
    assert_eq!(assessment.best_placement.bound.at_most, 2);
    for vm in &mut plan.vms {
        vm.disk = Some(DiskSpace::from_gigabytes(2_000));
    }
    let problems = check(&plan).problems;
    assert!(problems.iter().any(|problem| problem.code.0 == 1047), "{problems:?}");
}

/// Whether all data stays available without the `missing` holders. Tries every layout of the
/// pieces, each represented as a bit set of hosts.
pub(super) fn oracle_is_available(pool: &Pool, missing: &[usize]) -> bool {
    let storage = &pool.storage;
    // The number of copies, and how many of them may be missing.
    let (pieces, tolerates) = match (storage.kind, storage.protection) {
        // Ceph blocks writes when only one of three copies remains.
        (StorageKind::Ceph, Protection::ThreeCopies) => (3, 1),
        (_, Protection::ThreeCopies) => (3, 2),
        // Two racks tolerate a whole rack and one more host. Otherwise the limit is two.
        (_, Protection::FourCopies) if storage.is_apart_by_domain => (4, 3),
        (_, Protection::FourCopies) => (4, 2),
        _ => (2, 1),
    };
    let hosts = storage.holders.len();
    let mut domains: Vec<u32> = storage.holders.iter().map(|holder| holder.domain).collect();
    domains.sort_unstable();
    domains.dedup();
    let max_per_domain =
        if storage.is_apart_by_domain { (pieces as usize).div_ceil(domains.len()) } else { 1 };
    let is_valid_layout = |set: &u32| {
        let has_piece = |host: &usize| set >> host & 1 == 1;
        let in_domain = |domain: &u32| {
            let holders = (0..hosts).filter(has_piece);
            holders.filter(|host| storage.holders[*host].domain == *domain).count()
        };
        set.count_ones() == pieces
            && domains.iter().all(|domain| in_domain(domain) <= max_per_domain)
    };
    // Ceph needs a majority of its monitors, and every host has one.
    if storage.kind == StorageKind::Ceph && 2 * (hosts - missing.len()) <= hosts {
        return false;
    }
    let lost_pieces = |set: u32| missing.iter().filter(|host| set >> **host & 1 == 1).count();
    (0..1u32 << hosts).filter(is_valid_layout).all(|set| lost_pieces(set) <= tolerates)
}

#[test]
fn availability_matches_brute_force_over_layouts() {
    for seed in test_support::oracle::rotating(2_000) {
        let mut random = Random::new(seed);
        let sizes: Vec<usize> =
            (0..2 + random.below(2)).map(|_| 1 + random.below(3) as usize).collect();
        let hosts: usize = sizes.iter().sum();
        let mut plan = sites(PlatformId::HyperV2022, &sizes);
        let (kind, protection) = match random.below(4) {
            0 => (StorageKind::Ceph, Protection::ThreeCopies),
            1 => (StorageKind::StorageSpacesDirect, Protection::ThreeCopies),
            2 if sizes.len() == 2 && !sizes.contains(&1) => {
                (StorageKind::StorageSpacesDirect, Protection::FourCopies)
            }
            _ => (StorageKind::Replicated, Protection::TwoCopies),
        };
        plan.platform = platform_for(kind);
        plan.storage.kind = Some(kind);
        plan.storage.protection = Some(protection);
        if random.chance(50) {
            plan.storage.apart = Some(FailureUnit::FaultDomain);
        }
        if random.chance(50) {
            plan.policy.failure_unit = Some(FailureUnit::Host);
        }
        let pool = first_pool(&plan);
        // Entry `n` is whether the pool survives every set of `n` failed units (hosts or sites).
        let mut available_by_count = vec![true; pool.storage.units.len() + 1];
        for set in 0u32..1 << pool.storage.units.len() {
            let failing = pool.storage.units.iter().enumerate();
            let failing = failing.filter(|(index, _)| set >> index & 1 == 1);
            let failed: Vec<HostIndex> = failing.flat_map(|(_, unit)| unit.clone()).collect();
            let missing: Vec<usize> = failed.iter().map(|host| host.position()).collect();
            if missing.len() == hosts {
                continue;
            }
            let is_available = oracle_is_available(&pool, &missing);
            let actual = pool.after_failure_of(&[], &failed) == Health::Kept;
            assert_eq!(
                actual, is_available,
                "seed {seed}: {failed:?} of {sizes:?}, {:?}",
                pool.storage
            );
            available_by_count[set.count_ones() as usize] &= is_available;
        }
        for (failures, expected) in
            available_by_count.into_iter().enumerate().take(pool.storage.units.len())
        {
            let actual = pool.survives(&[], failures as u32) == Health::Kept;
            assert_eq!(
                actual, expected,
                "seed {seed}: {failures} of {sizes:?}, {:?}",
                pool.storage
            );
        }
    }
}

/// Four hosts with 1 TB each store 2 TB as two copies. Provisioning more only causes a warning, but
/// if more is written, the storage counts as unavailable.
#[test]
fn overfull_pool_counts_as_unavailable() {
    let _wording = wording::snapshot!();
    let mut plan = storage_plan(StorageKind::VsanOriginal, Protection::TwoCopies, 4, (1, TB));
    plan.platform = PlatformId::Vsphere8;
    plan.vms[0].disk = Some(DiskSpace::from_gigabytes(3 * TB));
    let warns = |plan: &Plan| check(plan).problems.iter().any(|problem| problem.code.0 == 1047);
    assert!(warns(&plan));
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.vms[0].disk_used = Some(DiskSpace::from_gigabytes(2 * TB));
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.vms[0].disk_used = Some(DiskSpace::from_gigabytes(2 * TB + 500));
    assert!(warns(&plan));
    let full = assessment(&plan);
    assert_eq!(full.tolerated(), None);
    let text = verdict(full.capacity_only());
    wording::check(&crate::survival::explanation(&text), &["2.5 TB", "2 TB"]);
    wording::record(text.next.as_deref().unwrap());
    // A SAN has the usable capacity that the plan specifies.
    plan.storage = Default::default();
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.usable = Some(DiskSpace::from_gigabytes(2 * TB));
    assert_eq!(assessment(&plan).tolerated(), None);
    plan.storage.usable = Some(DiskSpace::from_gigabytes(3 * TB));
    assert!(assessment(&plan).tolerated() >= Some(1));
}

/// Copies are spread across a two-host rack and a one-host rack. If the single host fails first,
/// there is nowhere to rebuild, and the next failure may lose the last copy. Any other first
/// failure allows a rebuild.
#[test]
fn worst_order_prevents_rebuild() {
    let mut plan = sites(PlatformId::HyperV2022, &[2, 1]);
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.storage.protection = Some(Protection::TwoCopies);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    plan.policy.failure_unit = Some(FailureUnit::Host);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
}

/// vSAN needs five hosts for three copies, and there are seven, two of them in one site. A single
/// host fails first and is rebuilt. The large site then costs two copies that cannot be rebuilt,
/// and one more host costs the third. Had the large site failed first, its copies would have been
/// rebuilt.
#[test]
fn worst_order_may_start_with_small_failure() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 1, 1, 1, 1, 1]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.protection = Some(Protection::ThreeCopies);
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(2));
}

/// According to Microsoft, Storage Spaces Direct tolerates only two failures, regardless of cluster
/// size and rebuilds. Ceph is limited only by its monitors, of which five of nine must remain.
#[test]
fn storage_spaces_direct_survives_two_failures_at_most() {
    let tolerated = |kind| {
        let mut plan = storage_plan(kind, Protection::TwoCopies, 9, (4, TB));
        plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
        first_pool(&plan).tolerated_failures()
    };
    assert_eq!(tolerated(StorageKind::StorageSpacesDirect), Some(2));
    assert_eq!(tolerated(StorageKind::Ceph), Some(4));
}

/// When a replica host fails, an administrator must configure a new one.
#[test]
fn replicated_disks_do_not_rebuild_automatically() {
    let mut plan = storage_plan(StorageKind::Replicated, Protection::TwoCopies, 5, (4, TB));
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
}

/// On two racks, Azure Local supports two or four copies, and defaults to four. Three copies count
/// as two, one in each rack, so a whole rack may still fail.
#[test]
fn two_racks_hold_two_copies_or_four() {
    let mut plan = sites(PlatformId::AzureLocal, &[2, 2]);
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    assert_eq!(first_pool(&plan).storage.protection, Protection::FourCopies);
    plan.storage.protection = Some(Protection::ThreeCopies);
    let problems = check(&plan).problems;
    assert!(problems.iter().any(|problem| problem.code.0 == 1044), "{problems:?}");
    assert_eq!(first_pool(&plan).storage.protection, Protection::TwoCopies);
    assert_eq!(first_pool(&plan).tolerated_failures(), Some(1));
}

/// Data that does not fit after one failure does not fit after two either.
#[test]
fn data_fit_is_monotonic_in_failure_count() {
    for hosts in 3..8 {
        let mut plan = storage_plan(StorageKind::Ceph, Protection::ThreeCopies, hosts, (4, 2 * TB));
        for terabytes in 1..20 {
            plan.vms[0].disk = Some(DiskSpace::from_gigabytes(terabytes * TB));
            let pool = first_pool(&plan);
            let fits: Vec<bool> =
                (0..hosts as u32).map(|failures| pool.data_fits(failures)).collect();
            assert!(fits.is_sorted_by(|previous, next| previous >= next), "{fits:?}");
        }
    }
}

/// Pool quorum counts drives, so it is lost with a host that has most of them.
#[test]
fn s2d_pool_needs_majority_of_drives() {
    let tolerated = |drives: &[u32]| {
        let mut plan = sites(PlatformId::HyperV2022, &vec![1; drives.len()]);
        plan.policy.failure_unit = Some(FailureUnit::Host);
        plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
        plan.storage.protection = Some(Protection::TwoCopies);
        for (host, drives) in plan.hosts.iter_mut().zip(drives) {
            host.drives = Some(*drives);
        }
        first_pool(&plan).tolerated_failures()
    };
    assert_eq!(tolerated(&[4, 4, 4, 4]), Some(1));
    assert_eq!(tolerated(&[16, 4, 4, 4]), Some(0));
    // Only three of the five hosts have drives, so one of them may fail, but not two.
    assert_eq!(tolerated(&[4, 4, 4, 0, 0]), Some(1));
}

/// With only one of three copies, Ceph blocks writes even before any failure.
#[test]
fn ceph_needs_two_hosts_with_data() {
    let mut plan = sites(PlatformId::Proxmox, &[1, 1, 1]);
    plan.storage.kind = Some(StorageKind::Ceph);
    for host in &mut plan.hosts[1..] {
        host.drives = Some(0);
    }
    assert_eq!(first_pool(&plan).tolerated_failures(), None);
}

/// Two copies are rebuilt while three hosts remain. The next failure is tolerated without a rebuild.
#[test]
fn a_large_pool_is_rebuilt_until_too_few_hosts_remain() {
    for hosts in [4, 5, 17, 64, 131] {
        let plan = storage_plan(StorageKind::Nutanix, Protection::TwoCopies, hosts, (4, 2 * TB));
        let pool = first_pool(&Plan { platform: PlatformId::NutanixAhv, ..plan });
        assert_eq!(pool.with_sequential_failures(false).tolerated_failures(), Some(1));
        let sequential = pool.with_sequential_failures(true);
        assert_eq!(sequential.tolerated_failures(), Some(hosts as u32 - 2), "{hosts} hosts");
        assert_eq!(sequential.survives(&[], hosts as u32 - 1), Health::Lost);
    }
}
