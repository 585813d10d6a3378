//! The memory upgrades to try: for all hosts of a size, or for the single hosts that need one.
//!
//! An upgrade gives the same amount to some hosts. For single hosts, bisection finds how many of the
//! ordered hosts need each amount. A descent then tries the neighbors of the best upgrade, because
//! more memory does not always help a scheduler.
//!
//! Invariant: that result passes. It fails with the next smaller amount, and with one host fewer of any class.

use std::collections::BTreeMap;

use headroom_assess::assess::Assessment;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::reserve::derived_reserve;
use headroom_model::model::{HostGroup, Plan};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Dimension, HostIndex};

use super::super::recommendation::edit::EditedPlan;
use super::super::recommendation::{Baseline, Change, record};
use super::fix::Fix;
use super::no_fix::NoFix;
use super::part::Part;
use crate::capacity::memory_sizes::{is_same_size, is_usual_size, nominal, usual_sizes};

/// The amounts for one host, in GiB. It is assumed that its memory can grow by an eighth at least,
/// and be doubled at most.
const AMOUNTS_GIB: [u64; 12] = [16, 32, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 2048];

/// An upgrade beyond those amounts, which replaces all modules, is assumed to reach at most this many
/// times the present memory.
const MAX_FACTOR: u64 = 8;

/// The most hosts that are each tested without their upgrade.
const MAX_DISTINCT_HOSTS: usize = 8;

/// The same amount of additional memory for some or all hosts in service.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Upgrade {
    added: Memory,
    /// The hosts, from the one that is likely to need it most.
    hosts: Vec<HostIndex>,
}

impl Upgrade {
    pub(super) fn total(&self) -> Memory {
        self.added.times(self.hosts.len() as u64)
    }

    /// A sort key: the least memory first, and then the fewest hosts.
    fn size(&self) -> (Memory, usize) {
        (self.total(), self.hosts.len())
    }

    fn fix(&self, assessment: &Assessment) -> Fix {
        let cluster = &assessment.cluster;
        if self.hosts.len() == cluster.hosts_in_service().count() {
            return Fix::AddMemory(self.added);
        }
        let hosts = cluster.host_indices().filter(|host| self.hosts.contains(host));
        let hosts = hosts.map(|host| cluster.host_name(host)).collect();
        Fix::AddMemoryTo { hosts, memory: self.added }
    }

    /// The upgraded plan, and the part of an action that leads to it.
    pub(super) fn part(&self, baseline: Baseline) -> Result<(Plan, Part), NoFix> {
        let (plan, changes) = self.apply(baseline)?;
        Ok((plan, Part::new(self.fix(baseline.assessment), changes)))
    }

    /// The upgrade of an action for the baseline.
    pub(super) fn from_fix(baseline: Baseline, fix: &Fix) -> Option<Upgrade> {
        let ((added, names), cluster) = (fix.added_memory()?, &baseline.assessment.cluster);
        let is_named =
            |host: &HostIndex| names.is_none_or(|names| names.contains(&cluster.host_name(*host)));
        Some(Upgrade { added, hosts: cluster.hosts_in_service().filter(is_named).collect() })
    }

    /// The next larger upgrade that brings its hosts to a usual size, unless this one does.
    pub(super) fn at_usual_size(self, baseline: Baseline) -> Option<Upgrade> {
        let (size, added) = (median_size(baseline, &self.hosts), self.added);
        let mut upgrades = self.and_larger(baseline).into_iter();
        upgrades
            .find(|upgrade| is_usual_size(size.plus(upgrade.added)))
            .filter(|usual| usual.added > added)
    }

    /// This upgrade, followed by the larger amounts for its hosts.
    pub(super) fn and_larger(self, baseline: Baseline) -> Vec<Upgrade> {
        let larger = amounts(baseline, &self.hosts).into_iter().filter(|added| *added > self.added);
        let larger = larger.map(|added| Upgrade { added, hosts: self.hosts.clone() });
        [self.clone()].into_iter().chain(larger).collect()
    }

    /// The upgraded plan, and the changes that lead to it. They split a group that is upgraded in part.
    fn apply(&self, baseline: Baseline) -> Result<(Plan, Vec<Change>), NoFix> {
        let (plan, cluster) = (baseline.plan, &baseline.assessment.cluster);
        let group = |host: &HostIndex| cluster.host(*host).group;
        let mut changes = Vec::new();
        for host in cluster.host_indices().filter(|host| self.hosts.contains(host)) {
            let HostGroup { count, memory, cores, .. } = plan.hosts[group(&host)];
            let members = self.hosts.iter().filter(|other| group(other) == group(&host));
            if members.count() < count as usize {
                let memory_mib = (memory.plus(self.added).kib() / 1024) as u32;
                changes.push(Change::ResizeHost {
                    host: cluster.host_name(host),
                    memory_mib,
                    cores,
                });
            }
        }
        let split = EditedPlan::new(plan.clone(), &changes)?.finish();
        let (mut upgraded, mut first) = (split.clone(), HostIndex(0));
        for host in &mut upgraded.hosts {
            if host.count > 0 && self.hosts.contains(&first) {
                let old = &plan.hosts[group(&first)];
                (host.memory, host.threads) = (old.memory.plus(self.added), old.threads);
                host.reserve = derived_reserve((plan, old), plan, host);
            }
            first.0 += host.count;
        }
        changes.extend(record::settings(&split, &upgraded));
        Ok((upgraded, changes))
    }
}

/// The upgrades that keep equal hosts equal, from the least memory. Each covers all hosts up to some
/// size, because a failure is assumed to take the largest.
pub(super) fn by_size(baseline: Baseline) -> Vec<Upgrade> {
    by_size_with(baseline, amounts)
}

/// Like [`by_size`], for the usual sizes above twice the present memory.
pub(super) fn beyond_double(baseline: Baseline) -> Vec<Upgrade> {
    by_size_with(baseline, |baseline, hosts| {
        let size = nominal(median_size(baseline, hosts));
        let larger = usual_sizes().skip_while(|usual| *usual <= size.times(2));
        let larger = larger.take_while(|usual| *usual <= size.times(MAX_FACTOR));
        larger.map(|usual| usual.minus(size)).collect()
    })
}

fn by_size_with(
    baseline: Baseline,
    amounts: fn(Baseline, &[HostIndex]) -> Vec<Memory>,
) -> Vec<Upgrade> {
    let memory = |host: &HostIndex| installed(baseline, *host);
    let mut hosts = Vec::from_iter(baseline.assessment.cluster.hosts_in_service());
    sort_by_key(&mut hosts, memory);
    let (mut upgrades, mut count) = (Vec::new(), 0);
    for size in hosts.chunk_by(|host, next| is_same_size(memory(host), memory(next))) {
        count += size.len();
        let amounts = amounts(baseline, &hosts[..count]).into_iter();
        upgrades.extend(amounts.map(|added| Upgrade { added, hosts: hosts[..count].to_vec() }));
    }
    sort_by_key(&mut upgrades, Upgrade::size);
    upgrades
}

/// The least upgrade of any hosts whose plan passes. `may_move` is set if the test does not depend on
/// where the VMs run.
pub(super) fn least(
    baseline: Baseline,
    may_move: bool,
    test: &mut dyn FnMut(&Plan) -> bool,
) -> Option<Upgrade> {
    let mut results = BTreeMap::new();
    let mut passes = |upgrade: &Upgrade| {
        let mut hosts = upgrade.hosts.clone();
        sort_by_key(&mut hosts, |host| *host);
        let run = || upgrade.apply(baseline).is_ok_and(|(plan, _)| test(&plan));
        *results.entry((upgrade.added, hosts)).or_insert_with(run)
    };
    let orders = host_orders(baseline);
    let amounts = amounts(baseline, &orders[0]);
    let of_all = |added: &Memory| Upgrade { added: *added, hosts: orders[0].clone() };
    let too_small = amounts.partition_point(|added| !passes(&of_all(added)));
    let mut best = amounts.get(too_small).map(of_all)?;
    for added in &amounts[too_small..] {
        for order in &orders {
            let prefix = |count| Upgrade { added: *added, hosts: order[..count].to_vec() };
            let candidates = (1..=order.len()).map(prefix);
            let smaller = Vec::from_iter(candidates.take_while(|other| other.size() < best.size()));
            if let Some((_, others)) = smaller.split_last().filter(|(last, _)| passes(last)) {
                best = smaller[others.partition_point(|other| !passes(other))].clone();
            }
        }
    }
    while let Some(smaller) =
        neighbors(baseline, &amounts, &best, may_move).into_iter().find(&mut passes)
    {
        best = smaller;
    }
    Some(best)
}

fn installed(baseline: Baseline, host: HostIndex) -> Memory {
    baseline.plan.hosts[baseline.assessment.cluster.host(host).group].memory
}

fn median_size(baseline: Baseline, hosts: &[HostIndex]) -> Memory {
    let mut sizes = Vec::from_iter(hosts.iter().map(|host| installed(baseline, *host)));
    sort_by_key(&mut sizes, |size| *size);
    sizes.get(sizes.len() / 2).copied().unwrap_or(Memory::ZERO)
}

/// The amounts that suit the median of these hosts.
fn amounts(baseline: Baseline, hosts: &[HostIndex]) -> Vec<Memory> {
    let installed = median_size(baseline, hosts);
    // Platforms report a few percent less memory than is installed.
    let most = installed.kib().saturating_add(installed.kib() / 24);
    let mut amounts = AMOUNTS_GIB.map(Memory::from_gib).to_vec();
    amounts.retain(|added| added.kib() <= most && added.times(8) >= installed);
    amounts
}

/// Whether a total is several times the shortfall, although it needs no more than the smallest amount for
/// each host, and smaller amounts exist.
pub(super) fn is_rounded_up(baseline: Baseline, total: Memory, shortfall: Memory) -> bool {
    let hosts = baseline.assessment.cluster.hosts_in_service().collect::<Vec<_>>();
    let smallest = amounts(baseline, &hosts).first().copied();
    smallest.is_some_and(|smallest| {
        smallest > Memory::from_gib(AMOUNTS_GIB[0])
            && (shortfall.times(3)..=smallest.times(hosts.len() as u64)).contains(&total)
    })
}

/// The memory to the nearest GiB, because equal hosts report slightly different amounts.
fn size_gib(baseline: Baseline, host: HostIndex) -> i64 {
    ((installed(baseline, host).kib() / 1024 + 512) / 1024) as i64
}

/// The hosts in service from the smallest, which adds most to the sum after a failure, and from the
/// largest, which serves a large VM. Fault domains take turns. Among equal hosts, the overloaded
/// come first, and then those with the most free memory.
fn host_orders(baseline: Baseline) -> [Vec<HostIndex>; 2] {
    let cluster = &baseline.assessment.cluster;
    let mut free =
        Vec::from_iter(cluster.hosts.iter().map(|host| host.capacity[Dimension::Memory]));
    for unit in cluster.unit_indices() {
        if let Some(host) = cluster.unit(unit).current_host() {
            free[host] -= cluster.kind_of(unit).running.demand[Dimension::Memory];
        }
    }
    [1, -1].map(|direction| {
        let need = |host: HostIndex| {
            (direction * size_gib(baseline, host), free[host] >= 0, -free[host].abs(), host)
        };
        let mut turns = Vec::new();
        for unit in &cluster.failure_units {
            let mut hosts = unit.hosts.clone();
            sort_by_key(&mut hosts, |host| need(*host));
            turns.extend(hosts.into_iter().enumerate());
        }
        sort_by_key(&mut turns, |(turn, host)| (*turn, need(*host)));
        turns.into_iter().map(|(_, host)| host).collect()
    })
}

/// The upgrade with the next smaller amount, and those without the last host of a class. The hosts
/// of a class have the same size and location, and may run the same VMs. If VMs stay on their
/// current hosts, no two hosts are alike.
fn neighbors(
    baseline: Baseline,
    amounts: &[Memory],
    upgrade: &Upgrade,
    may_move: bool,
) -> Vec<Upgrade> {
    let cluster = &baseline.assessment.cluster;
    let smaller = amounts.iter().rfind(|added| **added < upgrade.added);
    let mut found =
        Vec::from_iter(smaller.map(|added| Upgrade { added: *added, ..upgrade.clone() }));
    let are_distinct = !may_move
        && baseline.assessment.is_placement_known()
        && upgrade.hosts.len() <= MAX_DISTINCT_HOSTS;
    let mut classes = Vec::new();
    for host in upgrade.hosts.iter().rev().filter(|_| upgrade.hosts.len() > 1) {
        let group = &baseline.plan.hosts[cluster.host(*host).group];
        let vms = Vec::from_iter(cluster.vms.iter().map(|vm| cluster.is_allowed(&vm.claim, *host)));
        let class = (size_gib(baseline, *host), &group.site, &group.fault_domain, vms);
        if are_distinct || !classes.contains(&class) {
            classes.push(class);
            let hosts = upgrade.hosts.iter().copied().filter(|other| other != host).collect();
            found.push(Upgrade { added: upgrade.added, hosts });
        }
    }
    found
}
