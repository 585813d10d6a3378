//! Failures that are equivalent for a scheduler whose success does not depend on names.
//!
//! If no restarting VM has a rule or a preference, the guarantee depends only on their sizes and priorities, and on the
//! free capacities of the surviving hosts. Hosts that agree in these are interchangeable. Known schedulers order VMs and
//! hosts by name, so of those it holds only for XCP-ng's, and only if memory alone decides (`xapi::ignores_names`).
//!
//! Invariant: only successes are reused, and only for failures with equally many hosts of each
//! class.

use std::collections::BTreeSet;

use super::layout::{Layout, RestartBatch};
use crate::base::Interner;
use crate::base::sorting::sort_by;
use crate::cluster::HostIndex;

/// The classes of interchangeable hosts, and the failures whose recovery is known to succeed.
pub struct Symmetry {
    /// The class of each host. `None` if one of its VMs has a rule or a preference.
    classes: Vec<Option<usize>>,
    /// The sorted classes of the failed hosts, for each successful recovery.
    successes: BTreeSet<Vec<usize>>,
}

impl Symmetry {
    /// Returns `None` if no two hosts are interchangeable.
    pub fn new(layout: &Layout) -> Option<Symmetry> {
        let mut signatures = Interner::default();
        let describe = |batch: &RestartBatch| {
            let claim = &batch.claim;
            let is_unconstrained = claim.allowed.is_none()
                && claim.exclusions.is_empty()
                && batch.preferred.is_empty();
            is_unconstrained.then_some((claim.demand, batch.priority as u8, batch.is_required))
        };
        let class = |host: HostIndex| {
            let mut vms: Vec<_> =
                layout.batches[host].iter().map(describe).collect::<Option<_>>()?;
            sort_by(&mut vms, Ord::cmp);
            Some(
                signatures
                    .insert_full((layout.hard.is_open(host), *layout.hard.on_host(host), vms))
                    .0,
            )
        };
        let classes: Vec<_> = layout.cluster.host_indices().map(class).collect();
        (signatures.len() < classes.iter().flatten().count())
            .then_some(Symmetry { classes, successes: BTreeSet::new() })
    }

    fn key(&self, failed: &[HostIndex]) -> Option<Vec<usize>> {
        let mut key: Vec<usize> =
            failed.iter().map(|host| self.classes[*host]).collect::<Option<_>>()?;
        key.sort_unstable();
        Some(key)
    }

    /// Whether the recovery from an equivalent failure has succeeded.
    pub fn clears(&self, failed: &[HostIndex]) -> bool {
        self.key(failed).is_some_and(|key| self.successes.contains(&key))
    }

    /// Records a failure from which the cluster recovers.
    pub fn add_success(&mut self, failed: &[HostIndex]) {
        self.successes.extend(self.key(failed));
    }
}
