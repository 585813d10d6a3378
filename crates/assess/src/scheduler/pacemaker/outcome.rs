//! The result of a transition, and the prediction for VMs that follows from it.

use headroom_solver::cluster::{HostIndex, VmIndex};

use super::cib::{Cib, Instances};
use crate::scheduler::layout::Layout;
use crate::scheduler::prediction::Prediction;

/// The number of resources that usually leave their node.
const USUAL_SEQUENCE: usize = 128;

/// The result of a transition, by resource.
pub(super) struct TransitionOutcome {
    /// The node of each primitive. `None` if it does not run.
    pub(super) hosts: Vec<Option<HostIndex>>,
    pub(super) instances: Vec<Instances>,
    /// The primitives in the order of their assignment. Without an import, only those that do not stay.
    pub(super) sequence: Vec<usize>,
    /// Whether each primitive starts, as opposed to staying or migrating live. Empty without an import.
    pub(super) starts: Vec<bool>,
}

impl TransitionOutcome {
    pub(super) fn new(cib: &Cib) -> TransitionOutcome {
        let mut hosts = cib.shortcuts.homes.clone();
        hosts.resize(cib.resources.len(), None);
        TransitionOutcome {
            hosts,
            instances: vec![Instances::default(); cib.instances.len()],
            sequence: Vec::with_capacity(cib.resources.len().min(USUAL_SEQUENCE)),
            starts: Vec::new(),
        }
    }

    pub(super) fn prediction(
        &self,
        layout: &Layout,
        cib: &Cib,
        failed: &[HostIndex],
    ) -> Prediction {
        if cib.imported.is_none() {
            // The sequence has only VMs that leave their node, and nothing orders their starts.
            let decision =
                |resource: &usize| Some((cib.resources[*resource].vm?, self.hosts[*resource]));
            let mut decisions = Vec::with_capacity(self.sequence.len());
            decisions.extend(self.sequence.iter().filter_map(decision));
            return Prediction::new(layout, failed, decisions);
        }
        let fenced = layout.fenced(failed);
        let mut decisions = Vec::with_capacity(self.sequence.len());
        let (mut rebooted, mut waits) = (Vec::new(), Vec::new());
        for resource in &self.sequence {
            let Some(vm) = cib.resources[*resource].vm.filter(|vm| layout.is_managed(*vm)) else {
                continue;
            };
            let (home, host) = (layout.host_of(vm), self.hosts[*resource]);
            if host != home {
                decisions.push((vm, host));
            }
            if let Some(host) = host.filter(|_| self.starts.get(*resource) == Some(&true)) {
                if home.is_some_and(|home| !fenced.contains(&home)) {
                    rebooted.push((vm, host));
                }
                waits.extend(
                    self.predecessors(cib, *resource)
                        .into_iter()
                        .map(|predecessor| (vm, predecessor)),
                );
            }
        }
        Prediction {
            is_exact: !self.may_deadlock(cib, fenced),
            rebooted,
            waits,
            ..Prediction::new(layout, failed, decisions)
        }
    }

    /// Whether a live migration waits for a start, which may in turn wait for the migration to free its node.
    /// Pacemaker then carries out neither. A mandatory order avoids this by turning the migration into a restart.
    fn may_deadlock(&self, cib: &Cib, failed: &[HostIndex]) -> bool {
        let migrates = |resource: usize| {
            let hosts = cib.home(resource).zip(self.hosts[resource]);
            hosts.is_some_and(|(home, host)| home != host && !failed.contains(&home))
                && cib.entry(resource).is_some_and(|entry| entry.can_migrate)
        };
        let mut orders = cib.imported.iter().flat_map(|imported| &imported.orders);
        orders.any(|order| {
            (order.is_optional || order.is_asymmetrical)
                && self.starts[order.first]
                && migrates(order.then)
        })
    }

    /// The VMs whose start a resource waits for, directly or through other kinds of resources.
    fn predecessors(&self, cib: &Cib, resource: usize) -> Vec<VmIndex> {
        let (mut vms, mut queue, mut next) = (Vec::new(), vec![resource], 0);
        while let Some(&successor) = queue.get(next) {
            next += 1;
            let orders = cib.imported.iter().flat_map(|imported| &imported.orders);
            for order in orders.filter(|order| order.then == successor && self.starts[order.first])
            {
                match cib.resources[order.first].vm {
                    Some(vm) => vms.push(vm),
                    None if !queue.contains(&order.first) => queue.push(order.first),
                    None => {}
                }
            }
        }
        vms
    }

    /// The nodes on which a resource runs. For a clone, `is_promoted` selects the promoted
    /// instances.
    pub(super) fn nodes(&self, cib: &Cib, resource: usize, is_promoted: bool) -> &[HostIndex] {
        if cib.is_clone(resource) {
            self.instances[resource].in_role(is_promoted)
        } else {
            self.hosts[cib.last_member(resource)].as_slice()
        }
    }

    /// Stops a resource, and returns whether it was running.
    pub(super) fn stop(&mut self, resource: usize) -> bool {
        let instances = self.instances.get_mut(resource).map(std::mem::take);
        self.hosts[resource].take().is_some()
            || instances.is_some_and(|instances| !instances.running.is_empty())
    }
}
