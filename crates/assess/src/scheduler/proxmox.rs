//! Recovery by Proxmox VE's HA manager.
//!
//! Services are taken in the order of their ids, without priorities. Rules select the candidate
//! nodes, the best score wins, and ties go to the first node name. No mode checks whether the VM
//! fits, or whether the node has its disks. Source: pve-ha-manager 5.2.0, `src/PVE/HA/Manager.pm`.
//!
//! Invariant: this greedy simulation decides each service once, and counts it on its new node
//! before the next. A guest that is sent to a node without its disks stays down.
//!
//! A *service* is a guest that HA manages. `hard` and `soft` track free capacity under the hard
//! rules and under all rules. A guest without a `unit` is not part of the placement. It affects
//! later choices, but is left out of the prediction.

mod bound;
mod counted;
mod leveling;
mod peak_bound;
mod rules;
mod usage;

use std::collections::BTreeMap;

use headroom_model::model::FailureUnit;
use headroom_solver::cluster::{Claim, Dimension, FreeCapacity, HostIndex, UnitIndex, VmIndex};

use super::balance_bound::BalanceBound;
use super::bound::Condition;
use super::layout::Layout;
use super::prediction::{Prediction, VmHost};
use super::topsis::Pair;
pub(super) use leveling::Leveling;
use rules::Rules;
use usage::{Loads, Usage};

/// The quantity by which nodes are scored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Score {
    /// The number of running guests: `basic`.
    Guests,
    /// Configured memory and CPUs: `static`, and `dynamic` with fully loaded guests.
    Configured,
    /// Memory in use: `dynamic` with idle CPUs. A guest that is starting counts in full.
    Measured,
}

/// The manager's view of the cluster before a failure.
pub(super) struct Manager {
    score: Score,
    /// Whether preferred nodes without specified priorities have different ones.
    ranks_preferences: bool,
    counts_unmanaged: bool,
    usage: Vec<Usage>,
    rules: Rules,
    /// The HA services of each node. Stopped ones are recovered too, and add to their new node's
    /// load for the rest of that recovery.
    services: Vec<Vec<VmIndex>>,
    guests: Vec<Service>,
}

/// What the recovery of most guests needs. It is far faster to read than the cluster's VMs.
#[derive(Clone, Copy)]
struct Service {
    /// The configured memory, in KiB.
    memory: i64,
    vcpus: u32,
    /// Whether it has no rule and no preference in the plan.
    has_no_rules: bool,
    has_unit: bool,
}

impl Service {
    fn size(self) -> Pair {
        [self.vcpus.into(), self.memory as f64]
    }
}

impl Manager {
    /// With `counts_unmanaged`, guests outside HA add to a node's load, as they do since
    /// pve-ha-manager 5.1.2.
    pub(super) fn new(
        layout: &Layout,
        score: Score,
        ranks_preferences: bool,
        counts_unmanaged: bool,
    ) -> Manager {
        let hosts = layout.cluster.hosts.len();
        let mut manager = Manager {
            score,
            ranks_preferences,
            counts_unmanaged,
            usage: vec![Usage::default(); hosts],
            rules: Rules::new(layout),
            services: vec![Vec::new(); hosts],
            guests: Vec::with_capacity(layout.cluster.vms.len()),
        };
        for (index, vm) in (0..).map(VmIndex).zip(&layout.cluster.vms) {
            let guest = layout.simulator.guest(vm);
            manager.guests.push(Service {
                memory: guest.configured,
                vcpus: guest.vcpus,
                has_no_rules: rules::is_unconstrained(layout, index),
                has_unit: vm.unit.is_some(),
            });
            let stopped_on = vm.home.filter(|_| vm.unit.is_none());
            if let Some(host) = layout.host_of(index).or(stopped_on) {
                manager.add(layout, index, host);
            }
        }
        manager
    }

    /// Updates the view for a unit whose host in the layout was `previous`.
    pub(super) fn follow(&mut self, layout: &Layout, unit: UnitIndex, previous: Option<HostIndex>) {
        for &vm in &layout.cluster.unit(unit).vms {
            if let Some(host) = previous {
                self.services[host].retain(|service| *service != vm);
                let usage = self.usage_of(layout, vm);
                self.usage[host].exclude(usage);
            }
            if let Some(host) = layout.host_of(vm) {
                self.add(layout, vm, host);
            }
        }
    }

    fn add(&mut self, layout: &Layout, vm: VmIndex, host: HostIndex) {
        if layout.is_managed(vm)
            && !(layout.cluster.vms[vm].is_stopped && layout.simulator.is_drain)
        {
            self.services[host].push(vm);
        }
        let usage = self.usage_of(layout, vm);
        self.usage[host].include(usage);
    }

    /// Whether every online node is a candidate for a guest.
    #[inline]
    fn is_unconstrained(&self, layout: &Layout, vm: VmIndex) -> bool {
        self.guests[vm].has_no_rules && !layout.is_pinned(vm)
    }

    /// What a guest adds to the load of its node.
    fn usage_of(&self, layout: &Layout, index: VmIndex) -> Usage {
        let vm = &layout.cluster.vms[index];
        let guest = layout.simulator.guest(vm);
        if vm.is_stopped || !(self.counts_unmanaged || layout.is_managed(index)) {
            Usage::default()
        } else if self.score == Score::Measured {
            Usage { guests: 1, cpus: 0, memory: guest.in_use }
        } else {
            Usage { guests: 1, cpus: guest.vcpus.into(), memory: guest.configured }
        }
    }

    /// The condition that proves the recovery from a failure of up to `max_failed` hosts. `None` if
    /// no bound applies.
    pub(super) fn condition(&self, layout: &Layout, max_failed: usize) -> Option<Condition> {
        let balance = self.displaced(layout, max_failed);
        let guests = |host: HostIndex| i64::from(self.usage[host].guests);
        match self.score {
            Score::Guests => balance.by_count(&|host, other| guests(other) - guests(host)),
            Score::Configured | Score::Measured => bound::by_shares(layout, &self.usage, &balance),
        }
    }

    /// The same by [`peak_bound`], which needs nodes whose CPUs are in use.
    pub(super) fn peak_condition(&self, layout: &Layout, max_failed: usize) -> Option<Condition> {
        match self.score {
            Score::Guests => None,
            Score::Configured => {
                peak_bound::by_peak(layout, &self.usage, &self.displaced(layout, max_failed))
            }
            Score::Measured => self.condition(layout, max_failed),
        }
    }

    fn displaced<'a>(&'a self, layout: &'a Layout<'a>, max_failed: usize) -> BalanceBound<'a> {
        let cluster = layout.cluster;
        // An anti-affinity rule excludes the nodes of its members, and those of their affinity
        // groups.
        let mut excluded_counts = vec![0; cluster.exclusion_groups.len()];
        let all = (0..).map(VmIndex).zip(&cluster.vms);
        for (index, vm) in all.filter(|(index, _)| !self.guests[*index].has_no_rules) {
            for rule in &vm.claim.exclusions {
                excluded_counts[*rule as usize] += self.rules.group(layout, &index).len();
            }
        }
        // The most nodes that other guests can exclude for a VM, hence the `- 1` for the VM itself.
        // `None` if its nodes are restricted, or if a rule separates more than hosts.
        let blocked_hosts = |vm: VmIndex| {
            if self.is_unconstrained(layout, vm) {
                return Some(0);
            }
            rules::may_use_any_node(layout, vm).then_some(())?;
            let rules = cluster.vms[vm].claim.exclusions.iter().map(|rule| *rule as usize);
            rules
                .map(|rule| {
                    (cluster.exclusion_groups[rule].by == FailureUnit::Host)
                        .then(|| excluded_counts[rule] - 1)
                })
                .sum()
        };
        BalanceBound::new(layout, max_failed, &self.services, &blocked_hosts)
    }

    /// Recovers the services of the failed nodes, one at a time.
    pub(super) fn simulate(
        &self,
        layout: &Layout,
        failed: &[HostIndex],
        queue: impl ExactSizeIterator<Item = VmIndex>,
    ) -> Prediction {
        let mut recovery = Recovery::new(self, layout, failed);
        recovery.decisions.reserve(queue.len());
        for vm in queue {
            recovery.start(vm);
        }
        let Recovery { decisions, misplaced, is_exact, .. } = recovery;
        Prediction { misplaced, is_exact, ..Prediction::new(layout, failed, decisions) }
    }

    /// The services of the failed nodes, in the order of their ids.
    pub(super) fn recovery_order(
        &self,
        layout: &Layout,
        failed: &[HostIndex],
        order: usize,
    ) -> impl ExactSizeIterator<Item = VmIndex> {
        let simulator = layout.simulator;
        // Each entry has a service's rank in its high 32 bits, and its VM index in the low bits.
        let mut queue: Vec<i64> = Vec::new();
        for host in failed {
            queue.extend(self.services[*host].iter().map(|vm| {
                let rank = simulator.orders[order].ranks[*vm];
                (i64::from(rank) << 32) | i64::from(vm.0)
            }));
        }
        queue.sort_unstable();
        queue.into_iter().map(|entry| VmIndex(entry as u32))
    }

    /// The permitted online nodes of the highest priority. The manager does not fall back to a lower
    /// priority if anti-affinity then leaves none.
    fn candidates(
        &self,
        layout: &Layout,
        free: &FreeCapacity,
        online: &[HostIndex],
        vm: VmIndex,
    ) -> Vec<HostIndex> {
        let mut permitted = online.to_vec();
        let (mut preferred, mut priorities) = (&[][..], &[][..]);
        // Every member of the affinity group restricts the nodes. The first member that has
        // preferences supplies them.
        for member in self.rules.group(layout, &vm) {
            let guest = &layout.cluster.vms[*member];
            if guest.claim.allowed.is_some() || layout.simulator.guest(guest).rule_hosts.is_some() {
                permitted.retain(|host| rules::permits(layout, free, *member, *host));
            }
            if preferred.is_empty() {
                preferred = layout.preferred(*member);
                priorities = &layout.simulator.guest(guest).priorities;
            }
        }
        let priority = |position: usize| match priorities.get(position) {
            Some(priority) => *priority,
            None if self.ranks_preferences => -(position as i64),
            None => 0,
        };
        let positions =
            (0..preferred.len()).filter(|position| permitted.contains(&preferred[*position]));
        let highest = positions.clone().map(priority).max();
        let preferred: Vec<HostIndex> = positions
            .filter(|position| Some(priority(*position)) == highest)
            .map(|position| preferred[position])
            .collect();
        if preferred.is_empty() { permitted } else { preferred }
    }

    fn loads(&self, layout: &Layout, online: &[HostIndex]) -> Loads {
        let nodes = online.iter().map(|host| (&layout.simulator.nodes[*host], self.usage[*host]));
        match self.score {
            Score::Guests => Loads::by_guests(nodes),
            Score::Configured | Score::Measured => Loads::by_shares(nodes),
        }
    }
}

/// A recovery in progress.
struct Recovery<'a> {
    manager: &'a Manager,
    layout: &'a Layout<'a>,
    failed: &'a [HostIndex],
    hard: FreeCapacity<'a>,
    soft: Option<FreeCapacity<'a>>,
    online: Vec<HostIndex>,
    loads: Loads,
    /// The new nodes of the services that have rules.
    recovered: BTreeMap<VmIndex, HostIndex>,
    decisions: Vec<VmHost>,
    misplaced: Vec<(VmIndex, HostIndex)>,
    is_exact: bool,
}

impl<'a> Recovery<'a> {
    fn new(manager: &'a Manager, layout: &'a Layout<'a>, failed: &'a [HostIndex]) -> Recovery<'a> {
        let hard = layout.hard.after_failure_of(failed);
        let online: Vec<HostIndex> = hard.open_hosts().collect();
        Recovery {
            manager,
            layout,
            failed,
            hard,
            soft: layout.soft.as_ref().map(|soft| soft.after_failure_of(failed)),
            loads: manager.loads(layout, &online),
            online,
            recovered: BTreeMap::new(),
            decisions: Vec::new(),
            misplaced: Vec::new(),
            is_exact: true,
        }
    }

    /// Recovers one service, and returns the node that it is sent to.
    #[inline]
    fn start(&mut self, index: VmIndex) -> Option<HostIndex> {
        if !self.manager.is_unconstrained(self.layout, index) {
            return self.start_with_rules(index);
        }
        let guest = self.manager.guests[index];
        let position = self.loads.assign(guest.size(), None);
        let chosen = position.map(|position| self.online[position]);
        self.decisions.extend(guest.has_unit.then_some((index, chosen)));
        chosen
    }

    fn start_with_rules(&mut self, index: VmIndex) -> Option<HostIndex> {
        let (layout, online) = (self.layout, &self.online);
        let (vm, mut nodes) = (&layout.cluster.vms[index], self.permitted_nodes(index));
        narrow_candidates(&mut nodes, &vm.claim, &self.hard, self.soft.as_ref());
        let positions = nodes.iter().filter_map(|host| online.binary_search(host).ok());
        let chosen = self
            .loads
            .assign(self.manager.guests[index].size(), Some(&Vec::from_iter(positions)))
            .map(|position| online[position]);
        if let Some(host) = chosen {
            // The manager then migrates guests to reunite the group, which is not simulated.
            let partners = self.manager.rules.group(layout, &index).iter();
            self.is_exact &= partners.filter_map(|vm| self.node_of(*vm)).all(|node| node == host);
            self.recovered.insert(index, host);
        }
        if vm.unit.is_none() {
            return chosen;
        }
        // Relocation after a failed start needs the disks too, so the guest stays down.
        let started = chosen.filter(|host| rules::can_run(layout, &self.hard, index, *host));
        if let Some(host) = started {
            for free in std::iter::once(&mut self.hard).chain(&mut self.soft) {
                free.put(&vm.claim, host, 1);
            }
        } else {
            self.misplaced.extend(chosen.map(|host| (index, host)));
        }
        self.decisions.push((index, started));
        chosen
    }

    /// The nodes that the hard rules leave for a service at this point.
    fn permitted_nodes(&self, vm: VmIndex) -> Vec<HostIndex> {
        let mut nodes = self.manager.candidates(self.layout, &self.hard, &self.online, vm);
        self.manager.rules.apply(self.layout, vm, &|other| self.node_of(other), &mut nodes);
        nodes
    }

    /// The node of a service that has survived or is already recovered.
    fn node_of(&self, vm: VmIndex) -> Option<HostIndex> {
        let is_active =
            |host: &HostIndex| self.layout.is_managed(vm) && !self.failed.contains(host);
        self.layout.host_of(vm).filter(is_active).or_else(|| self.recovered.get(&vm).copied())
    }
}

/// Removes the nodes without a free GPU, and those that break a soft rule unless all do.
fn narrow_candidates(
    nodes: &mut Vec<HostIndex>,
    claim: &Claim,
    hard: &FreeCapacity,
    soft: Option<&FreeCapacity>,
) {
    // A start without a free GPU fails, and the manager relocates the VM.
    let gpus = claim.demand[Dimension::GpuParts];
    nodes.retain(|host| gpus == 0 || gpus <= hard.on_host(*host)[Dimension::GpuParts]);
    if let Some(soft) = soft
        && nodes.iter().any(|host| !soft.has_conflict(claim, *host))
    {
        nodes.retain(|host| !soft.has_conflict(claim, *host));
    }
}
