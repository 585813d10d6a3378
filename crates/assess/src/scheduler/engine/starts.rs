//! The restarting VMs whose turn the plan does not specify, and their distinct orders.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{HostIndex, VmIndex};

use crate::scheduler::layout::{Layout, RestartBatch};

/// The VMs of each *tier* from the largest to the smallest. Pacemaker has a tier for each priority, and
/// starts one after another. VMs that a scheduler cannot tell apart are of one *kind*.
pub(super) struct Starts {
    vms: Vec<VmIndex>,
    /// For each VM, the position of the first one of its kind.
    kinds: Vec<usize>,
    /// The same for its tier.
    tiers: Vec<usize>,
}

impl Starts {
    pub(super) fn new(layout: &Layout, failed: &[HostIndex]) -> Starts {
        let simulator = layout.simulator;
        let batches = failed.iter().flat_map(|host| &layout.batches[*host]);
        let members =
            batches.flat_map(|batch| layout.members(batch.unit).map(move |vm| (vm, batch)));
        let mut members = Vec::from_iter(members.filter(|(vm, _)| !simulator.has_known_turn(*vm)));
        let size = |vm: VmIndex| {
            let guest = simulator.guest(&layout.cluster.vms[vm]);
            (layout.restart_memory()[vm.position()], guest.configured, guest.vcpus)
        };
        let tier = |batch: &RestartBatch| simulator.is_pacemaker.then_some(batch.priority);
        sort_by_key(&mut members, |(vm, batch)| {
            (tier(batch), Reverse(size(*vm)), simulator.orders[0].ranks[*vm])
        });
        let is_like = |(vm, batch): &(VmIndex, &RestartBatch),
                       (other, its): &(VmIndex, &RestartBatch)| {
            size(*vm) == size(*other)
                && batch.sole_vm.and(its.sole_vm).is_some()
                && (&batch.claim, batch.priority, batch.preferred, batch.is_required)
                    == (&its.claim, its.priority, its.preferred, its.is_required)
        };
        let mut kinds: Vec<usize> = Vec::with_capacity(members.len());
        for (position, member) in members.iter().enumerate() {
            let previous = kinds.last().copied().filter(|first| is_like(member, &members[*first]));
            let mut same_size =
                (0..position).rev().take_while(|at| size(members[*at].0) == size(member.0));
            let earlier =
                || same_size.find(|at| is_like(member, &members[*at])).map(|at| kinds[at]);
            kinds.push(previous.or_else(earlier).unwrap_or(position));
        }
        let first_of = |own| members.partition_point(|(_, batch)| tier(batch) < tier(own));
        let tiers = members.iter().map(|(_, batch)| first_of(batch)).collect();
        Starts { vms: members.iter().map(|(vm, _)| *vm).collect(), kinds, tiers }
    }

    /// All VMs but the largest of each tier, and those.
    pub(super) fn split_off_largest(&self) -> (Vec<VmIndex>, Vec<VmIndex>) {
        let vms = |is_largest: bool| {
            let positions = (0..self.vms.len()).filter(|at| (self.tiers[*at] == *at) == is_largest);
            positions.map(|at| self.vms[at]).collect()
        };
        (vms(false), vms(true))
    }

    /// Whether all orders are the same to the scheduler.
    pub(super) fn are_alike(&self) -> bool {
        self.kinds == self.tiers
    }

    /// One order for each sequence of kinds, or `None` if they have more than `max_starts` VMs in total.
    pub(super) fn distinct_orders(&self, max_starts: usize) -> Option<Vec<Vec<VmIndex>>> {
        // Each VM multiplies the count by the positions so far in its tier, of which those of its kind are equal.
        let (mut count, mut members) = (1, vec![0; self.vms.len()]);
        for (position, kind) in self.kinds.iter().enumerate() {
            members[*kind] += 1;
            count = count * (position - self.tiers[position] + 1) / members[*kind];
            (count * self.vms.len() <= max_starts).then_some(())?;
        }
        // A VM is inserted anywhere in its tier after the last one of its kind.
        let mut orders: Vec<Vec<usize>> = vec![Vec::new()];
        for (position, kind) in self.kinds.iter().enumerate() {
            let extend = |order: &Vec<usize>| {
                let first = order
                    .iter()
                    .rposition(|at| self.kinds[*at] == *kind)
                    .map_or(self.tiers[position], |at| at + 1);
                let places = first..=order.len();
                Vec::from_iter(places.map(|at| [&order[..at], &[position], &order[at..]].concat()))
            };
            orders = orders.iter().flat_map(extend).collect();
        }
        Some(orders.iter().map(|order| order.iter().map(|at| self.vms[*at]).collect()).collect())
    }
}
