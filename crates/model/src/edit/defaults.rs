//! Keeps the storage defaults that depend on the number of hosts when hosts join or leave.
//!
//! Invariant: a default is written into the plan only if it would otherwise change.

use std::collections::BTreeSet;

use crate::model::{Assumable, FailureUnit, Plan, Protection, StorageKind, Witness};
use crate::settings::pool::EffectivePool;

/// The storage of a cluster as it was built.
pub struct BuiltStorage {
    /// The protection of each pool of Storage Spaces Direct. Other defaults ignore the hosts.
    protections: Vec<Option<Protection>>,
    data_locations: usize,
}

impl BuiltStorage {
    /// Resolves the defaults of a plan before its hosts change.
    pub fn new(plan: &Plan) -> BuiltStorage {
        let mut protections = Vec::new();
        for pool in std::iter::once(&plan.storage.first_pool()).chain(&plan.pools) {
            let pool = EffectivePool::from_plan(plan, pool);
            protections.push(
                (pool.kind.value == StorageKind::StorageSpacesDirect)
                    .then_some(pool.protection.value),
            );
        }
        BuiltStorage { protections, data_locations: data_locations(plan) }
    }

    /// Restores these defaults in the changed plan. A plan that had no hosts describes a new cluster.
    pub fn restore(self, plan: &mut Plan) {
        if self.data_locations == 0 {
            return;
        }
        let (changed, was_blank) = (BuiltStorage::new(plan), plan.storage.protection.is_none());
        let fields = std::iter::once(&mut plan.storage.protection)
            .chain(plan.pools.iter_mut().map(|pool| &mut pool.protection));
        for ((field, old), new) in fields.zip(self.protections).zip(changed.protections) {
            if old != new {
                *field = old;
            }
        }
        if was_blank {
            plan.assume(Assumable::Protection);
        }
        // Two locations are assumed to have a witness, which a larger cluster never had.
        if self.data_locations > 2
            && changed.data_locations == 2
            && plan.storage_kinds().any(StorageKind::has_witness)
        {
            plan.policy.witness.get_or_insert(Witness::None);
        }
    }
}

/// The number of hosts, fault domains or sites across which the first pool spreads its copies.
fn data_locations(plan: &Plan) -> usize {
    let (mut domains, mut single_hosts) = (BTreeSet::new(), 0);
    for host in plan.hosts.iter().filter(|host| host.count > 0 && host.drives != Some(0)) {
        match host.fails_with(plan.storage.apart.unwrap_or(FailureUnit::Host)) {
            Some(domain) => {
                domains.insert(domain);
            }
            None => single_hosts += host.count as usize,
        }
    }
    domains.len() + single_hosts
}
