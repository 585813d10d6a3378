//! Describes a recovery in the basic mode for `counting`. The guests with an ID are simulated, and
//! the others follow in any order.
//!
//! Invariant: a start's candidates include every node that any order can give it.

use std::collections::BTreeMap;

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};
use headroom_solver::survival::slack::exclusion_span;

use super::{Manager, Recovery, narrow_candidates, rules};
use crate::scheduler::counting::{Candidates, CountedRecovery, Start, Tier};
use crate::scheduler::layout::Layout;

impl Manager {
    pub(in crate::scheduler) fn counted<'a>(
        &self,
        layout: &'a Layout<'a>,
        failed: &[HostIndex],
    ) -> CountedRecovery<'a> {
        let (mut counted, mut recovery) =
            (CountedRecovery::new(layout, failed), Recovery::new(self, layout, failed));
        let mut counts: Vec<i64> = self.usage.iter().map(|usage| usage.guests.into()).collect();
        let order = self.recovery_order(layout, failed, 0);
        let mut waiting = Vec::with_capacity(order.len());
        for vm in order {
            if !layout.simulator.has_known_turn(vm) {
                waiting.push(vm);
                continue;
            }
            counted.is_complete = false;
            if let Some(host) = recovery.start(vm) {
                counts[host] += 1;
                counted.free[host] -= self.memory(layout, vm);
            }
        }
        counted.tiers.push(Tier { min_counts: counts.clone(), max_counts: counts });
        let unconstrained = waiting.extract_if(.., |vm| self.is_unconstrained(layout, *vm));
        let start = |vm| Start { vm, followers: Vec::new(), memory: self.memory(layout, vm) };
        counted.add_all(unconstrained.map(start).collect(), Candidates::default());
        let rivals = Rivals::new(layout, &waiting);
        for &vm in &waiting {
            let group = self.rules.group(layout, &vm);
            let members: Vec<VmIndex> =
                waiting.iter().copied().filter(|other| group.contains(other)).collect();
            if members[0] == vm {
                add_constrained(&mut counted, &recovery, &rivals, &members);
            }
        }
        counted
    }

    /// A stopped guest takes no memory.
    fn memory(&self, layout: &Layout, vm: VmIndex) -> i64 {
        if self.guests[vm].has_unit { layout.restart_memory()[vm.position()] } else { 0 }
    }
}

/// The waiting guests that can rule out a node for one another.
#[derive(Default)]
struct Rivals {
    by_rule: BTreeMap<u32, usize>,
    with_gpu: usize,
}

impl Rivals {
    fn new(layout: &Layout, waiting: &[VmIndex]) -> Rivals {
        let mut rivals = Rivals::default();
        for vm in waiting {
            let claim = &layout.cluster.vms[*vm].claim;
            rivals.with_gpu += usize::from(claim.demand[Dimension::GpuParts] > 0);
            for rule in &claim.exclusions {
                *rivals.by_rule.entry(*rule).or_default() += 1;
            }
        }
        rivals
    }

    /// The most nodes that the other members of these rules can take.
    fn max_closed(&self, layout: &Layout, rules: &[u32]) -> usize {
        rules
            .iter()
            .map(|rule| (self.by_rule[rule] - 1) * exclusion_span(layout.cluster, *rule))
            .sum()
    }
}

/// Adds a guest with rules, or the waiting members of an affinity group.
fn add_constrained(
    counted: &mut CountedRecovery,
    recovery: &Recovery,
    rivals: &Rivals,
    members: &[VmIndex],
) {
    let (layout, cluster) = (recovery.layout, recovery.layout.cluster);
    let (mut candidates, mut hosts) = (Candidates::default(), Vec::new());
    for &member in members {
        let vm = &cluster.vms[member];
        let hard_rules = cluster.hard_exclusions(&vm.claim);
        let mut closed = rivals.max_closed(layout, &vm.claim.exclusions);
        if vm.claim.demand[Dimension::GpuParts] > 0 {
            closed += rivals.with_gpu - 1;
        }
        let permitted = recovery.permitted_nodes(member);
        counted.is_doubtful |= vm.restarts
            && vm.unit.is_some()
            && permitted.len() <= rivals.max_closed(layout, hard_rules);
        let mut nodes = permitted.clone();
        narrow_candidates(&mut nodes, &vm.claim, &recovery.hard, recovery.soft.as_ref());
        if closed > 0 && nodes.len() <= closed {
            // The manager may have to give up a soft rule.
            (nodes, closed, counted.is_complete) = (permitted, cluster.hosts.len(), false);
            narrow_candidates(&mut nodes, &vm.claim, &recovery.hard, None);
        }
        if member != members[0] && nodes != hosts {
            closed = cluster.hosts.len();
        }
        candidates.max_closed += closed;
        if members.len() == 1 {
            candidates.rule = hard_rules.iter().copied().find(|rule| rivals.by_rule[rule] > 1);
        }
        for node in nodes {
            if !hosts.contains(&node) {
                hosts.push(node);
            }
            if vm.restarts
                && vm.unit.is_some()
                && !rules::can_run(layout, &recovery.hard, member, node)
            {
                candidates.unusable.push(node);
            }
        }
        // Only a simulation shows whether an affinity group is split.
        counted.is_complete &= layout.simulator.guest(vm).affinity_group.is_none();
    }
    let memory = members.iter().map(|vm| recovery.manager.memory(layout, *vm)).sum();
    let start = Start { vm: members[0], followers: members[1..].to_vec(), memory };
    counted.add(start, Candidates { hosts: Some(hosts), ..candidates });
}
