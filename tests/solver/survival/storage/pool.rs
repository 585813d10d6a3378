//! Clusters with several pools, checked against published examples and against brute force over
//! every failure set.
//!
//! The first pool is `plan.storage`, which a disk can name as `""`. `plan.pools` contains the
//! others, whereas `StorageModel::pools` includes the first. The argument of `usable`, `data_fits`
//! and `more_vms` is a number of failures.

use headroom_model::model::{
    Disk, FailureOrder, FailureUnit, Plan, PlatformId, Pool, Power, Protection, QuorumRule,
    StorageKind, Witness, WitnessPlace,
};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{DiskSpace, Memory, Percent};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::survival::storage::StorageModel;
use headroom_solver::validate::check;
use headroom_text::report::verdict;

use super::{TB, storage_model, storage_plan};
use test_support::oracle::{Random, case_count};
use test_support::simple::assessment;
use test_support::sites::sites;
use test_support::wording;

pub(super) fn pool(name: &str) -> Pool {
    Pool { name: name.to_owned(), ..Pool::default() }
}

pub(super) fn disk(pool: &str, gigabytes: u64) -> Disk {
    Disk { pool: pool.to_owned(), size: DiskSpace::from_gigabytes(gigabytes), used: None }
}

fn codes(plan: &Plan) -> Vec<u16> {
    let problems = check(plan).problems;
    problems.iter().map(|problem| problem.code.0).collect()
}

/// Microsoft, plan volumes: four servers have 16 drives of 2 TB each. A 24 TB three-way mirror and
/// a 24 TB dual-parity volume fill them exactly. One more GB causes problem 1047 (pool too full).
#[test]
fn a_mirror_and_a_parity_volume_fill_the_drives_together() {
    let _wording = wording::snapshot!();
    let (kind, protection) = (StorageKind::StorageSpacesDirect, Protection::ThreeCopies);
    let mut plan = storage_plan(kind, protection, 4, (16, 2 * TB));
    plan.pools.push(Pool { protection: Some(Protection::DualParity), ..pool("Archive") });
    plan.vms[0].disks = vec![disk("", 12 * TB), disk("Archive", 20 * TB)];
    plan.vms[1].disks = vec![disk("", 12 * TB), disk("Archive", 4 * TB)];
    let storage = storage_model(&plan);
    for pool in &storage.pools {
        assert_eq!(pool.usable(0), Some(DiskSpace::from_gigabytes(24 * TB)));
    }
    assert!(storage.data_fits(0) && !codes(&plan).contains(&1047));
    // Three servers have 96 TB, of which 6 TB are reserved. Each keeps its 12 TB piece of the
    // parity volume.
    let after_failure = storage.pools[0].usable(1);
    assert_eq!(after_failure, Some(DiskSpace::from_gigabytes((90 - 3 * 12) / 3 * TB)));
    assert_eq!(storage.more_vms(0), Some(0));
    plan.vms[1].disks[1] = disk("Archive", 4 * TB + 1);
    assert!(!storage_model(&plan).data_fits(0));
    let problems = check(&plan).problems;
    let full = problems
        .iter()
        .find(|problem| problem.code.0 == 1047 && problem.cause.contains("“Archive”"));
    wording::check(&full.unwrap().cause, &["24.001 TB", "Archive", "24 TB"]);
    // With disks an eighth of the size, 16 VMs fit instead of 2, which is 14 more.
    for disk in plan.vms.iter_mut().flat_map(|vm| &mut vm.disks) {
        disk.size = DiskSpace::from_gigabytes(disk.size.bytes() / 8_000_000_000);
    }
    assert_eq!(storage_model(&plan).more_vms(0), Some(14));
}

/// The weakest pool that a running VM uses limits the verdict, which names it.
#[test]
fn weakest_pool_in_use_limits_tolerance() {
    let _wording = wording::snapshot!();
    let mut plan = storage_plan(StorageKind::VsanOriginal, Protection::ThreeCopies, 5, (4, TB));
    plan.platform = PlatformId::Vsphere8;
    plan.policy.tolerate = Some(2);
    plan.pools.push(Pool { protection: Some(Protection::TwoCopies), ..pool("Archive") });
    assert_eq!(assessment(&plan).tolerated(), Some(2));
    plan.vms[1].disks = vec![disk("", 40), disk("Archive", 100)];
    let result = assessment(&plan);
    assert_eq!(result.tolerated(), Some(1));
    let text = verdict(result.capacity_only());
    wording::check(&crate::survival::explanation(&text), &["2", "1", "Archive"]);
    wording::check(text.next.as_deref().unwrap(), &["Archive", "2"]);
    // A pool that only stopped VMs use does not count.
    plan.vms[1].power = Power::Stopped;
    assert_eq!(assessment(&plan).tolerated(), Some(2));
    // Nor does an empty pool, even the first one.
    plan.vms[1].power = Power::Running;
    plan.storage.protection = Some(Protection::TwoCopies);
    plan.pools[0].protection = Some(Protection::ThreeCopies);
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    for vm in &mut plan.vms {
        vm.disks = vec![disk("Archive", 100)];
    }
    assert_eq!(assessment(&plan).tolerated(), Some(2));
}

/// A SAN in one of two sites limits a vSAN cluster as soon as a VM has a disk on it.
#[test]
fn additional_san_pool_fails_with_its_site() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::Vsphere8, &[3, 3]);
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.apart = Some(FailureUnit::FaultDomain);
    plan.storage.protection = Some(Protection::TwoCopies);
    plan.storage.name = Some("vSAN".to_owned());
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.pools.push(Pool { kind: Some(StorageKind::External), ..pool("SAN") });
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.vms[0].disks = vec![disk("vSAN", 40), disk("SAN", 100)];
    let headline = |plan: &Plan| {
        let assessment = assessment(plan);
        crate::survival::explanation(&verdict(assessment.capacity_only()))
    };
    wording::check(&headline(&plan), &["only if", "SAN"]);
    plan.pools[0].place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    wording::check(&headline(&plan), &["unavailable", "SAN"]);
    plan.pools[0].place = Some(WitnessPlace::Elsewhere);
    assert_eq!(assessment(&plan).tolerated(), Some(1));
}

/// Each Ceph drive reserves 8 GiB of memory. All hosts have two drives for the first pool, and
/// three hosts have four more for the second.
#[test]
fn the_drives_of_all_pools_take_memory() {
    let mut plan = storage_plan(StorageKind::Ceph, Protection::ThreeCopies, 5, (2, TB));
    plan.platform = PlatformId::Proxmox;
    for host in &mut plan.hosts {
        host.reserve = None;
    }
    let reserve = |plan: &Plan, host: usize| host_reserve(plan, &plan.hosts[host]).value;
    let single_pool_reserve = reserve(&plan, 0);
    plan.pools.push(Pool {
        drives: Some(4),
        hosts: ["h0", "h1", "h2"].map(str::to_owned).to_vec(),
        ..pool("HDD")
    });
    assert_eq!(reserve(&plan, 0), single_pool_reserve.plus(Memory::from_gib(32)));
    assert_eq!(reserve(&plan, 3), single_pool_reserve);
    // The three-host pool cannot rebuild a lost copy. The five-host pool can, but loses monitor
    // quorum when only two hosts remain.
    plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
    let tolerated_per_pool = |storage: StorageModel| {
        storage.pools.iter().map(|pool| pool.tolerated_failures()).collect::<Vec<_>>()
    };
    assert_eq!(tolerated_per_pool(storage_model(&plan)), [Some(2), Some(1)]);
}

/// The codes are 1043 (invalid value), 1045 (too few hosts with drives), 1051 (invalid pool name),
/// 1052 (unknown pool), 1053 (disks specified twice) and 1054 (unknown host).
#[test]
fn reports_invalid_pools_and_disks() {
    let mut plan = storage_plan(StorageKind::Ceph, Protection::ThreeCopies, 3, (4, TB));
    plan.pools = vec![pool("HDD"), pool("SSD")];
    plan.vms[0].disks = vec![disk("HDD", 10), disk("", 10)];
    let codes_after = |change: &dyn Fn(&mut Plan)| {
        let mut plan = plan.clone();
        change(&mut plan);
        let codes = codes(&plan);
        codes.into_iter().filter(|code| (1043..1060).contains(code)).collect::<Vec<u16>>()
    };
    assert_eq!(codes_after(&|_| {}), [0; 0]);
    assert_eq!(codes_after(&|plan| plan.pools[1].name = "HDD".to_owned()), [1051]);
    assert_eq!(codes_after(&|plan| plan.storage.name = Some("SSD".to_owned())), [1051]);
    assert_eq!(codes_after(&|plan| plan.pools[0].name = " ".to_owned()), [1051, 1052]);
    assert_eq!(codes_after(&|plan| plan.vms[0].disks[0].pool = "NVMe".to_owned()), [1052]);
    assert_eq!(codes_after(&|plan| plan.vms[0].disk = Some(DiskSpace::from_gib(1))), [1053]);
    assert_eq!(codes_after(&|plan| plan.vms[0].disks[1] = disk("", 0)), [1043]);
    assert_eq!(codes_after(&|plan| plan.pools[0].drives = Some(0)), [1043]);
    assert_eq!(codes_after(&|plan| plan.pools[0].fill = Some(Percent::new(101))), [1043]);
    assert_eq!(codes_after(&|plan| plan.pools[0].hosts = vec!["h7".to_owned()]), [1054, 1045]);
    assert_eq!(
        codes_after(&|plan| plan.pools[1].protection = Some(Protection::DualParity)),
        [1045]
    );
    // Too many pools is the only problem reported, although the names are duplicates too.
    plan.pools = vec![pool("HDD"); 21];
    assert_eq!(codes(&plan), [1003]);
}

/// An independent model of a pool, against which the solver is checked.
#[derive(Debug, Clone)]
struct OraclePool {
    /// The number of copies on the hosts. `None` for external storage.
    copies: Option<usize>,
    /// The hosts that store copies. For external storage, the host that it fails with, if any.
    hosts: Vec<usize>,
    /// Whether a running VM uses the pool, or it is the only pool.
    is_needed: bool,
    /// The number of hosts in the cluster. A pool on fewer hosts needs its own majority of drives.
    cluster_size: usize,
    /// Whether missing copies are rebuilt. True for Storage Spaces Direct, and false for
    /// replication.
    is_self_healing: bool,
}

impl OraclePool {
    /// Whether the pool is available without the `failed` hosts. `missing` lists those whose copies
    /// have not been rebuilt.
    fn is_available(&self, failed: &[usize], missing: &[usize]) -> bool {
        let holders_among =
            |hosts: &[usize]| self.hosts.iter().filter(|host| hosts.contains(host)).count();
        match self.copies {
            None => holders_among(failed) == 0,
            Some(copies) => {
                let holder_count = self.hosts.len();
                let has_majority = !self.is_self_healing
                    || holder_count == self.cluster_size
                    || 2 * holders_among(failed) < holder_count;
                holders_among(missing) < copies
                    && holders_among(failed) < holder_count
                    && has_majority
            }
        }
    }

    /// Whether the pool survives every sequence of `remaining_failures` more failures.
    fn survives(
        &self,
        units: &[Vec<usize>],
        failed: &[usize],
        missing: &[usize],
        remaining_failures: u32,
    ) -> bool {
        if !self.is_available(failed, missing) {
            return false;
        }
        let is_rebuilt = self.copies.is_some_and(|copies| {
            self.is_self_healing
                && self.hosts.iter().filter(|host| !failed.contains(host)).count() >= copies
        });
        let missing: &[usize] = if is_rebuilt { &[] } else { missing };
        let surviving_units = units.iter().filter(|unit| !failed.contains(&unit[0]));
        // The failure of the last unit is not tested.
        remaining_failures == 0
            || surviving_units.clone().count() == 1
            || surviving_units.into_iter().all(|unit| {
                let failed = [failed, unit].concat();
                self.survives(units, &failed, &[missing, unit].concat(), remaining_failures - 1)
            })
    }
}

/// A small random cluster with up to three pools, and an oracle for each pool.
fn random_cluster(random: &mut Random) -> (Plan, Vec<OraclePool>) {
    let sizes: Vec<usize> =
        (0..2 + random.below(2)).map(|_| 1 + random.below(2) as usize).collect();
    let mut plan = sites(PlatformId::HyperV2022, &sizes);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.policy.witness = Some(Witness::None);
    if random.chance(50) {
        plan.policy.failure_unit = Some(FailureUnit::Host);
    }
    let hosts = plan.hosts.len();
    let mut oracles = Vec::new();
    for index in 0..1 + random.below(3) {
        let copies = [None, Some(2), Some(3)][random.below(3) as usize];
        let mut holders: Vec<usize> = (0..hosts).collect();
        let mut new_pool = pool(&format!("pool{index}"));
        let is_self_healing = copies.is_some() && random.chance(50);
        new_pool.kind = Some(match (copies, is_self_healing) {
            (None, _) => StorageKind::External,
            (_, false) => StorageKind::Replicated,
            (_, true) => StorageKind::StorageSpacesDirect,
        });
        new_pool.protection = copies.map(|copies| match copies {
            2 => Protection::TwoCopies,
            _ => Protection::ThreeCopies,
        });
        // Locate external storage on a host or elsewhere, and restrict some other pools to a subset
        // of the hosts.
        if copies.is_none() {
            // Half of these indices match no host, which means elsewhere.
            let host = random.below(2 * hosts as u64) as usize;
            holders.retain(|holder| *holder == host);
            let name = plan.hosts.get(host).map(|host| host.name.clone());
            new_pool.place = Some(name.map_or(WitnessPlace::Elsewhere, WitnessPlace::FaultDomain));
        } else if random.chance(50) {
            holders.retain(|_| random.chance(70));
            // The first pool excludes a host by giving it no drives. The others list their hosts,
            // and an empty list means all hosts.
            match index {
                0 => (0..hosts).for_each(|host| {
                    plan.hosts[host].drives = (!holders.contains(&host)).then_some(0);
                }),
                _ if holders.is_empty() => holders = (0..hosts).collect(),
                _ => new_pool.hosts = holders.iter().map(|host| format!("h{host}")).collect(),
            }
        }
        if index == 0 {
            (plan.storage.kind, plan.storage.protection) = (new_pool.kind, new_pool.protection);
            (plan.storage.name, plan.storage.place) = (Some(new_pool.name), new_pool.place);
        } else {
            // The pool either shares the first pool's drives or has its own.
            let can_share_drives = new_pool.kind == plan.storage.kind && new_pool.hosts.is_empty();
            if can_share_drives && copies.is_some() && random.chance(50) {
                holders = (0..hosts).filter(|host| plan.hosts[*host].drives != Some(0)).collect();
            } else {
                new_pool.drives = Some(1 + random.below(4) as u32);
            }
            plan.pools.push(new_pool);
        }
        oracles.push(OraclePool {
            copies,
            hosts: holders,
            is_needed: false,
            cluster_size: hosts,
            is_self_healing,
        });
    }
    for vm in &mut plan.vms {
        let runs = random.chance(70);
        vm.power = if runs { Power::Running } else { Power::Stopped };
        let disk_pools = (0..random.below(3)).map(|_| random.below(oracles.len() as u64) as usize);
        let disk_pools: Vec<usize> = disk_pools.collect();
        vm.disks = disk_pools.iter().map(|index| disk(&format!("pool{index}"), 10)).collect();
        let default_pool = disk_pools.is_empty().then_some(0);
        for index in disk_pools.into_iter().chain(default_pool) {
            oracles[index].is_needed |= runs;
        }
    }
    oracles[0].is_needed |= oracles.len() == 1;
    (plan, oracles)
}

#[test]
fn multiple_pools_match_brute_force() {
    let mut unavailable_cases = 0;
    for seed in test_support::oracle::rotating(case_count(3_000)) {
        let mut random = Random::new(seed);
        let (mut plan, oracles) = random_cluster(&mut random);
        let cluster = check(&plan).cluster.expect("no error");
        let needed: Vec<&OraclePool> = oracles.iter().filter(|oracle| oracle.is_needed).collect();
        let Some(storage) = StorageModel::from_cluster(&cluster) else {
            assert!(needed.is_empty(), "seed {seed}");
            continue;
        };
        let units = storage.pools[0].storage.units.iter();
        let units: Vec<Vec<usize>> =
            units.map(|unit| unit.iter().map(|host| host.position()).collect()).collect();
        // Entry `n` is whether the pools survive every set of `n` failed units. Each `set` is a bit
        // set of units, and the set of all units is skipped.
        let mut available_by_count = vec![true; units.len()];
        for set in 0u32..(1 << units.len()) - 1 {
            let failing = units.iter().enumerate().filter(|(index, _)| set >> index & 1 == 1);
            let failed: Vec<usize> = failing.flat_map(|(_, unit)| unit.clone()).collect();
            let is_available = needed.iter().all(|oracle| oracle.is_available(&failed, &failed));
            let hosts: Vec<HostIndex> =
                failed.iter().map(|index| HostIndex(*index as u32)).collect();
            let actual = storage.after_failure_of(&[], &hosts) == Health::Kept;
            assert_eq!(actual, is_available, "seed {seed}: {failed:?}, {oracles:?}");
            available_by_count[set.count_ones() as usize] &= is_available;
            unavailable_cases += u32::from(!is_available);
        }
        plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
        let sequential = storage_model(&plan);
        // Microsoft: a cluster with Storage Spaces Direct survives two failures at most.
        let is_allowed = |failures: u32| {
            failures < 3 || units.len() < 3 || !needed.iter().any(|oracle| oracle.is_self_healing)
        };
        for (failures, is_available) in (0..).zip(available_by_count) {
            let is_available = is_available && is_allowed(failures);
            let actual = storage.survives(&[], failures) == Health::Kept;
            assert_eq!(actual, is_available, "seed {seed}: {failures} simultaneous, {oracles:?}");
            let all_survive =
                || needed.iter().all(|oracle| oracle.survives(&units, &[], &[], failures));
            let is_available = is_allowed(failures) && all_survive();
            let actual = sequential.survives(&[], failures) == Health::Kept;
            assert_eq!(actual, is_available, "seed {seed}: {failures} sequential, {oracles:?}");
        }
    }
    // Guards against a generator whose clusters always survive.
    assert!(unavailable_cases > 1_000, "{unavailable_cases}");
}
