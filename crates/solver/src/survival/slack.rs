//! Proves that VMs restart in any order and on any choice of hosts, by comparing the load that fails
//! with the slack that remains.
//!
//! A host's *slack* is the least that other VMs must take there before the *victim*, the largest VM
//! of its class, no longer fits. If the slack of the surviving hosts exceeds the load of the failed
//! ones, some host stays open. Each failed host therefore costs its load and its slack.
//!
//! If several resources can run out, each amount counts as a share of the largest load that fails.
//! Each anti-affinity partner is assumed to block the host with the most slack.
//!
//! Invariant: a condition can prove a recovery, but never that a VM stays down.

use headroom_model::base::sorting::sort_by;
use headroom_model::model;

use crate::cluster::{Claim, Cluster, Dimension, FailureUnit, FreeCapacity, HostIndex, Size};

/// With more classes of victims, testing each failure is cheaper.
const MAX_CLASSES: usize = 32;

/// A share of 100% in fixed point.
const WHOLE: i128 = 1 << 40;

/// A condition on a failure: the costs of its hosts add up to less than the margin.
pub struct Condition {
    /// The cost of each host, by index.
    pub costs: Vec<i64>,
    /// The sum that must not be reached.
    pub margin: i64,
}

impl Condition {
    /// Whether the failure of these hosts meets the condition.
    pub fn is_met(&self, failed: &[HostIndex]) -> bool {
        self.cost(failed) < self.margin
    }

    /// Whether every failure of up to `count` of these units meets the condition.
    pub fn is_met_by_all(&self, units: &[FailureUnit], count: usize) -> bool {
        let costs = units.iter().map(|unit| self.cost(&unit.hosts));
        sum_of_largest(costs.collect(), count) < self.margin
    }

    fn cost(&self, hosts: &[HostIndex]) -> i64 {
        hosts.iter().map(|host| self.costs[*host]).sum()
    }
}

/// The largest sum of up to `count` of these values.
pub fn sum_of_largest(mut values: Vec<i64>, count: usize) -> i64 {
    values.retain(|value| *value > 0);
    sort_by(&mut values, Ord::cmp);
    values.iter().rev().take(count).sum()
}

/// The most hosts in this number of failure units.
pub fn max_failed_hosts(cluster: &Cluster, failures: usize) -> usize {
    let sizes = cluster.failure_units.iter().map(|unit| unit.hosts.len() as i64);
    sum_of_largest(sizes.collect(), failures) as usize
}

/// The maximum number of hosts from which one member of an anti-affinity group excludes another.
pub fn exclusion_span(cluster: &Cluster, group: u32) -> usize {
    if cluster.exclusion_groups[group as usize].by == model::FailureUnit::Host {
        return 1;
    }
    let mut sizes = vec![0; cluster.hosts.len()];
    for host in cluster.host_indices() {
        sizes[cluster.group_location(group, host)] += 1;
    }
    sizes.into_iter().max().unwrap_or(1)
}

/// For each anti-affinity group, the most hosts that the other members can close to one of them.
pub fn blocked_hosts_by_group(cluster: &Cluster) -> Vec<usize> {
    if cluster.exclusion_groups.is_empty() {
        return Vec::new();
    }
    let mut members = vec![0_usize; cluster.exclusion_groups.len()];
    for group in cluster.vms.iter().flat_map(|vm| &vm.claim.exclusions) {
        members[*group as usize] += 1;
    }
    let blocked = |(count, group): (usize, u32)| {
        count.saturating_sub(1).saturating_mul(exclusion_span(cluster, group))
    };
    members.into_iter().zip(0..).map(blocked).collect()
}

/// The restarting VMs that have the same allowed hosts and can lose equally many to anti-affinity.
struct Class {
    allowed: Option<usize>,
    blocked_hosts: usize,
    /// The largest demand in each dimension.
    victim: Size,
}

/// The VMs that restart if their hosts fail.
pub struct Displaced<'a> {
    free: &'a FreeCapacity<'a>,
    blocked_by_group: &'a [usize],
    /// The demand of each host's VMs.
    loads: Vec<Size>,
    classes: Vec<Class>,
}

impl<'a> Displaced<'a> {
    /// Starts without VMs. `blocked_by_group` is the result of [`blocked_hosts_by_group`].
    pub fn new(free: &'a FreeCapacity<'a>, blocked_by_group: &'a [usize]) -> Displaced<'a> {
        let loads = vec![Size::ZERO; free.cluster().hosts.len()];
        Displaced { free, blocked_by_group, loads, classes: Vec::new() }
    }

    /// Adds VMs of this host.
    #[inline]
    pub fn add(&mut self, host: HostIndex, claim: &Claim, count: u32) {
        self.loads[host] += claim.demand.times(count);
        let mut blocked_hosts = 0;
        for group in self.free.exclusions(claim) {
            blocked_hosts += self.blocked_by_group[*group as usize];
        }
        let is_same = |class: &&mut Class| {
            class.allowed == claim.allowed && class.blocked_hosts == blocked_hosts
        };
        if let Some(class) = self.classes.iter_mut().find(is_same) {
            for (largest, demand) in class.victim.0.iter_mut().zip(claim.demand.0) {
                *largest = demand.max(*largest);
            }
        } else if self.classes.len() <= MAX_CLASSES {
            self.classes.push(Class {
                allowed: claim.allowed,
                blocked_hosts,
                victim: claim.demand,
            });
        }
    }

    /// The conditions that together prove the recovery from a failure of up to `max_failed` hosts.
    /// `None` if the argument does not apply.
    pub fn conditions(&self, max_failed: usize) -> Option<Vec<Condition>> {
        // With fallbacks, the allowed hosts depend on the failure.
        let is_restricted = self.classes.iter().any(|class| class.allowed.is_some());
        if self.classes.len() > MAX_CLASSES || is_restricted && self.free.cluster().has_fallbacks()
        {
            return None;
        }
        let max_load = Size(Dimension::ALL.map(|dimension| {
            sum_of_largest(self.loads.iter().map(|load| load[dimension]).collect(), max_failed)
        }));
        Some(
            self.classes.iter().map(|class| self.condition(class, &max_load, max_failed)).collect(),
        )
    }

    fn condition(&self, class: &Class, max_load: &Size, max_failed: usize) -> Condition {
        let spare = self.spare_capacity(class);
        let can_run_out = |dimension: &Dimension| {
            spare.iter().flatten().any(|spare| spare[*dimension] < max_load[*dimension])
        };
        let scarce: Vec<Dimension> = Dimension::ALL.into_iter().filter(can_run_out).collect();
        let single = match scarce[..] {
            [] => Some(Dimension::Memory),
            [dimension] => Some(dimension),
            _ => None,
        };
        let (slacks, loads) = match single {
            Some(dimension) => self.amounts(&spare, dimension, max_load),
            None => self.shares(&spare, &scarce, max_load),
        };
        let mut margin =
            slacks.iter().sum::<i64>() - sum_of_largest(slacks.clone(), class.blocked_hosts);
        // The victim's own demand blocks no host. A smaller VM gains that difference on any open host.
        let open_hosts = slacks.iter().filter(|slack| **slack > 0).count();
        if let Some(dimension) = single
            && open_hosts > max_failed + class.blocked_hosts
        {
            margin += class.victim[dimension];
        }
        Condition {
            costs: slacks.iter().zip(loads).map(|(slack, load)| slack + load).collect(),
            margin,
        }
    }

    /// What each host has free beside the victim. `None` for a host that cannot take it.
    fn spare_capacity(&self, class: &Class) -> Vec<Option<Size>> {
        let (cluster, rules) =
            (self.free.cluster(), Claim { allowed: class.allowed, ..Claim::default() });
        let spare = |host: HostIndex| {
            let mut spare = *self.free.on_host(host);
            if !self.free.is_legal(&rules, host) || !class.victim.fits(&spare) {
                return None;
            }
            spare -= class.victim;
            Some(spare)
        };
        cluster.host_indices().map(spare).collect()
    }

    /// The slack and the load of each host, if only one resource can run out.
    fn amounts(
        &self,
        spare: &[Option<Size>],
        dimension: Dimension,
        max_load: &Size,
    ) -> (Vec<i64>, Vec<i64>) {
        // The limit keeps an unlimited capacity from overflowing the sums.
        let slack = |spare: &Option<Size>| {
            spare.map_or(0, |spare| spare[dimension].min(max_load[dimension]) + 1)
        };
        (spare.iter().map(slack).collect(), self.loads.iter().map(|load| load[dimension]).collect())
    }

    /// The same as shares. Slack is rounded down and load up, which only makes the condition stricter.
    fn shares(
        &self,
        spare: &[Option<Size>],
        scarce: &[Dimension],
        max_load: &Size,
    ) -> (Vec<i64>, Vec<i64>) {
        let share = |amount: i64, dimension: Dimension| {
            (i128::from(amount) * WHOLE / i128::from(max_load[dimension])) as i64
        };
        let unblockable = WHOLE as i64 * (scarce.len() as i64 + 1);
        let slack = |spare: Size| {
            let blocking =
                scarce.iter().filter(|dimension| spare[**dimension] < max_load[**dimension]);
            blocking
                .map(|dimension| share(spare[*dimension] + 1, *dimension))
                .min()
                .unwrap_or(unblockable)
        };
        let load = |load: &Size| {
            scarce.iter().map(|dimension| share(load[*dimension], *dimension) + 1).sum()
        };
        (
            spare.iter().map(|spare| spare.map_or(0, slack)).collect(),
            self.loads.iter().map(load).collect(),
        )
    }
}
