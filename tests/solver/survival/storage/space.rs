//! The capacity of drives that several pools share, checked on small clusters by brute force over
//! every set of hosts and every failure order.

use headroom_model::model::{FailureOrder, HostGroup, Plan, Pool, Protection, StorageKind};
use headroom_model::units::{DiskSpace, Percent};
use headroom_solver::survival::Health;
use headroom_solver::validate::check;

use super::pool::{disk, pool};
use super::{TB, first_pool, storage_model, storage_plan};
use test_support::oracle::{Random, case_count};

/// `(copies, GB written)` for each pool.
type PoolContents = Vec<(u64, u64)>;

/// Whether the pools fit on hosts with these capacities, by the min-cut condition. A host stores at
/// most one copy of each pool, so every set of hosts must fit the copies that the hosts outside it
/// cannot take.
fn fits(spaces: &[u64], pools: &[(u64, u64)]) -> bool {
    (0u32..1 << spaces.len()).all(|set| {
        let is_in_set = |index: &usize| set >> index & 1 == 1;
        let capacity: u64 = (0..spaces.len()).filter(is_in_set).map(|index| spaces[index]).sum();
        let hosts_outside = spaces.len() as u64 - u64::from(set.count_ones());
        let needed = pools.iter().map(|(pieces, size)| pieces.saturating_sub(hosts_outside) * size);
        needed.sum::<u64>() <= capacity
    })
}

/// Up to three Ceph pools that share 1 TB drives and may fill them completely. Returns the plan,
/// each host's capacity in GB, and the pools' contents.
fn random_shared_pools(
    random: &mut Random,
    has_equal_hosts: bool,
) -> (Plan, Vec<u64>, PoolContents) {
    let hosts = 3 + random.below(3) as usize;
    let mut plan = storage_plan(StorageKind::Ceph, Protection::TwoCopies, hosts, (1, TB));
    plan.storage.fill = Some(Percent::HUNDRED);
    for host in plan.hosts.iter_mut().filter(|_| !has_equal_hosts) {
        host.drives = Some(1 + random.below(4) as u32);
    }
    let mut pieces = vec![2];
    for index in 1..1 + random.below(3) {
        let copies = 2 + random.below(2);
        pieces.push(copies);
        plan.pools.push(Pool {
            protection: Some(match copies {
                2 => Protection::TwoCopies,
                _ => Protection::ThreeCopies,
            }),
            fill: Some(Percent::HUNDRED),
            ..pool(&format!("pool{index}"))
        });
    }
    let written: Vec<u64> = pieces.iter().map(|_| 50 * random.below(30)).collect();
    let disks = (0..).zip(&written).filter(|(_, written)| **written > 0);
    let disks = disks.map(|(index, written)| match index {
        0 => disk("", *written),
        _ => disk(&format!("pool{index}"), *written),
    });
    plan.vms[0].disks = disks.collect();
    let hosts = plan.hosts.iter();
    let spaces = hosts.map(|host| u64::from(host.drives.unwrap_or(1)) * TB);
    let spaces = spaces.collect();
    (plan, spaces, pieces.into_iter().zip(written).collect())
}

#[test]
fn shared_drive_capacity_is_sound() {
    let (mut overfull_cases, mut exact_cases) = (0, 0);
    for seed in test_support::oracle::rotating(case_count(3_000)) {
        let mut random = Random::new(seed);
        let has_equal_hosts = random.chance(50);
        let (plan, spaces, contents) = random_shared_pools(&mut random, has_equal_hosts);
        let actual = storage_model(&plan).data_fits(0);
        let expected = fits(&spaces, &contents);
        // The solver's share-based test must be sound. With equal hosts it must also be complete,
        // except for rounding.
        let slightly_larger: PoolContents =
            contents.iter().map(|(pieces, size)| (*pieces, size + 1)).collect();
        assert!(expected || !actual, "seed {seed}: {spaces:?}, {contents:?}");
        assert!(
            actual || !has_equal_hosts || !fits(&spaces, &slightly_larger),
            "seed {seed}: {spaces:?}, {contents:?}"
        );
        overfull_cases += u32::from(!expected);
        exact_cases += u32::from(actual == expected);
    }
    println!("{overfull_cases} clusters are full, {exact_cases} answers are exact");
    assert!(overfull_cases > 100 && exact_cases > 1_000, "{overfull_cases}, {exact_cases}");
}

/// Whether every nonempty pool survives every sequence of `remaining_failures` more failures.
///
/// `missing` counts each pool's missing copies. Ceph tolerates one, with either two or three
/// copies, and needs a majority of its `cluster_size` monitors. Between failures, pools with enough
/// hosts rebuild if they fit together with the remaining copies of the other pools.
fn survives(
    cluster_size: usize,
    spaces: &[u64],
    missing: &[u64],
    contents: &PoolContents,
    remaining_failures: u32,
) -> bool {
    let hosts = spaces.len() as u64;
    let is_lost = |((_, written), missing): (&(u64, u64), &u64)| *written > 0 && *missing > 1;
    if 2 * spaces.len() <= cluster_size || contents.iter().zip(missing).any(is_lost) {
        return false;
    }
    let after_rebuild: PoolContents =
        contents.iter().map(|(copies, written)| (*copies.min(&hosts), *written)).collect();
    let can_rebuild = fits(spaces, &after_rebuild);
    let missing = contents.iter().zip(missing).map(|((copies, _), missing)| {
        let is_rebuilt = can_rebuild && *copies <= hosts;
        if is_rebuilt { 0 } else { *missing }
    });
    let next_missing: Vec<u64> = missing.map(|missing| missing + 1).collect();
    remaining_failures == 0
        || hosts == 1
        || (0..spaces.len()).all(|failed| {
            let mut survivors = spaces.to_vec();
            survivors.remove(failed);
            survives(cluster_size, &survivors, &next_missing, contents, remaining_failures - 1)
        })
}

#[test]
fn rebuilds_between_failures_are_sound() {
    let (mut oracle_survivals, mut solver_survivals) = (0, 0);
    for seed in test_support::oracle::rotating(case_count(3_000)) {
        let mut random = Random::new(seed);
        let has_equal_hosts = random.chance(50);
        let (mut plan, spaces, contents) = random_shared_pools(&mut random, has_equal_hosts);
        plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
        // Skip empty clusters, and overfull ones, which validation reports.
        if !fits(&spaces, &contents) || contents.iter().all(|(_, written)| *written == 0) {
            continue;
        }
        let storage = storage_model(&plan);
        for failures in 1..spaces.len() as u32 {
            let expected =
                survives(spaces.len(), &spaces, &vec![0; contents.len()], &contents, failures);
            let actual = storage.survives(&[], failures) == Health::Kept;
            assert!(expected || !actual, "seed {seed}: {failures} of {spaces:?}, {contents:?}");
            oracle_survivals += u32::from(expected);
            solver_survivals += u32::from(actual);
        }
    }
    println!(
        "{oracle_survivals} failure counts are survived, {solver_survivals} are reported as survived"
    );
    assert!(
        solver_survivals > 1_000 && solver_survivals * 10 > oracle_survivals * 8,
        "{solver_survivals} of {oracle_survivals}"
    );
}

/// Ten 1.2 TB drives equal twelve 1 TB drives. Each server's reserve is the size of the cluster's
/// largest drive.
#[test]
fn a_host_may_have_drives_of_another_size() {
    let plan_with = |kind, change: &dyn Fn(&mut HostGroup)| {
        let mut plan = storage_plan(kind, Protection::TwoCopies, 4, (10, TB));
        change(&mut plan.hosts[3]);
        plan
    };
    let larger_drives =
        |host: &mut HostGroup| host.drive_size = Some(DiskSpace::from_gigabytes(1_200));
    let more_drives = |host: &mut HostGroup| host.drives = Some(12);
    let usable = |plan: &Plan| first_pool(plan).usable(1);
    assert_eq!(
        usable(&plan_with(StorageKind::Nutanix, &larger_drives)),
        usable(&plan_with(StorageKind::Nutanix, &more_drives))
    );
    let s2d = first_pool(&plan_with(StorageKind::StorageSpacesDirect, &larger_drives));
    assert_eq!(s2d.reserve(4), DiskSpace::from_gigabytes(4_800));
    let empty = plan_with(StorageKind::Ceph, &|host| {
        host.drive_size = Some(DiskSpace::default());
    });
    let problems = check(&empty).problems;
    assert_eq!(problems[0].code.0, 1043, "{problems:?}");
}

/// Sixteen 2 TB drives equal 32 TB of raw space. Storage Spaces Direct reserves one drive per host,
/// so a single drive leaves nothing.
#[test]
fn raw_space_is_equivalent_to_drive_sizes() {
    let kind = StorageKind::StorageSpacesDirect;
    let with_drive_size = storage_plan(kind, Protection::ThreeCopies, 4, (16, 2_000));
    let mut raw = with_drive_size.clone();
    raw.storage.drive_size = None;
    raw.storage.raw = Some(DiskSpace::from_gigabytes(32_000));
    assert_eq!(first_pool(&raw).usable(0), first_pool(&with_drive_size).usable(0));
    // Without a drive count, the minimum of four is assumed, so each host reserves 8 of its 32 TB.
    raw.storage.drives = None;
    let expected = Some(DiskSpace::from_gigabytes(32_000));
    assert_eq!(first_pool(&raw).usable(0), expected);
    let single_drive = storage_plan(kind, Protection::ThreeCopies, 4, (1, 32_000));
    assert_eq!(first_pool(&single_drive).usable(0), Some(DiskSpace::default()));
}
