//! Another start order for a configuration that is derived from a plan. It is far cheaper than
//! [`Cib::reordered`], and gives the same predictions.
//!
//! Invariant: the resources with colocations keep their order among themselves, because it gives the
//! colocations their directions.

use headroom_solver::cluster::VmIndex;

use super::cib::Cib;
use super::settings::Strategy;

/// When each resource has its turn.
pub(super) enum Turns {
    /// As in the configuration.
    Configured,
    /// The resources by descending priority, which is all that the default strategy needs.
    Listed(Vec<usize>),
    /// The position of each resource, which breaks the ties of the other strategies.
    Ranked(Vec<u32>),
}

impl Turns {
    /// The turns for an order of all VMs that have a host. `None` if the configuration must be reordered.
    pub(super) fn new(cib: &Cib, vms: &[VmIndex], strategy: Strategy) -> Option<Turns> {
        let resources = cib.resources_in_order(vms)?;
        if !cib.sets.is_empty() {
            let is_colocated = |resource: &&usize| cib.profile(**resource).sole_resource.is_some();
            resources.iter().filter(is_colocated).is_sorted().then_some(())?;
        }
        if strategy == Strategy::Default {
            return Some(Turns::Listed(cib.by_priority(resources)));
        }
        let mut ranks = vec![0; resources.len()];
        for (resource, rank) in resources.into_iter().zip(0..) {
            ranks[resource] = rank;
        }
        Some(Turns::Ranked(ranks))
    }
}
