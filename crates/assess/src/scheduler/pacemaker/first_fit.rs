//! A bound for the `minimal` strategy, which gives a VM the first node by name that has capacity.
//!
//! A VM reaches a node only if no earlier one has room for it. So to leave the last nodes without room
//! for a victim, the other VMs must first fill the earlier ones further than the victim alone would need.
//! If they lack the memory for that, the victim finds a node in every order.
//!
//! The argument ignores rules, and running VMs that are displaced. Memory must be the only limit.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, Size};

use crate::scheduler::layout::Layout;

/// Whether each restarting VM finds a node.
pub(in crate::scheduler) fn holds(layout: &Layout, failed: &[HostIndex]) -> bool {
    let batches = Vec::from_iter(failed.iter().flat_map(|host| &layout.batches[*host]));
    let mut nodes = Vec::from_iter(layout.hard.open_hosts().filter(|host| !failed.contains(host)));
    sort_by_key(&mut nodes, |host| layout.simulator.nodes[*host].name_rank);
    let mut others = Size::ZERO;
    batches.iter().for_each(|batch| others += batch.claim.demand);
    others[Dimension::Memory] = 0;
    let is_simple = nodes.iter().all(|host| others.fits(layout.hard.on_host(*host)))
        && batches.iter().all(|batch| batch.claim.allowed.is_none() && batch.preferred.is_empty());
    let free =
        Vec::from_iter(nodes.iter().map(|host| layout.hard.on_host(*host)[Dimension::Memory]));
    let mut sizes = Vec::from_iter(batches.iter().map(|batch| batch.memory()));
    sort_by_key(&mut sizes, |size| -size);
    let mut victims = (0..sizes.len()).filter(|at| *at == 0 || sizes[*at] != sizes[at - 1]);
    is_simple && victims.all(|victim| !may_strand(&free, &sizes, victim))
}

/// `sizes` are descending, and `victim` is a position among them.
fn may_strand(free: &[i64], sizes: &[i64], victim: usize) -> bool {
    let mut rivals =
        sizes.iter().enumerate().filter(|(at, _)| *at != victim).map(|(_, size)| *size);
    // The nodes from some node on need `needed`. The largest rivals supply it, down to the size `smallest`.
    let (mut needed, mut supplied, mut smallest) = (0, 0, sizes[victim]);
    free.iter().rev().all(|free| {
        needed += (free - smallest + 1).max(0);
        while supplied < needed {
            let Some(size) = rivals.next() else { return false };
            (supplied, smallest) = (supplied + size, smallest.min(size));
        }
        true
    })
}
