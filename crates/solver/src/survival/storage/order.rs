//! Searches for the order of sequential failures that is worst for storage.
//!
//! Storage rebuilds between failures while locations and space remain. The worst order may
//! therefore start with small failures that use these up, so that later pieces stay missing. A
//! depth-first search tries every order of the failure units, but visits equivalent units and
//! repeated states only once.
//!
//! Invariant: survival is not claimed if the search exceeds its step budget.

use std::collections::BTreeSet;

use headroom_model::base::sorting::sort_by;

use super::pool::{Pool, PoolState};
use super::unit_kinds::UnitKinds;
use crate::cluster::Location;

/// The maximum number of states that one search visits.
const MAX_STEPS: usize = 1000;

/// A key that is equal for interchangeable failure units.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct UnitSignature {
    has_witness: bool,
    /// The unit's running hosts, sorted.
    hosts: Vec<HostSignature>,
}

/// A key that is equal for interchangeable hosts.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct HostSignature {
    space_bytes: u64,
    /// The number of running hosts that each remaining unit has in this host's fault domain, sorted.
    running_in_domain: Vec<usize>,
    /// The number of hosts in that domain whose pieces are missing.
    missing_in_domain: usize,
}

impl Pool {
    /// Whether the pool provably stays available throughout every sequence of `failures` failures.
    pub(super) fn survives_every_order(
        &self,
        state: &PoolState,
        failures: u32,
        witness: Location,
    ) -> bool {
        let units: Vec<usize> = (0..self.storage.units.len()).collect();
        let kinds = UnitKinds::new(&self.storage, &state.up, witness);
        let mut search = OrderSearch { pool: self, witness, kinds, visited: BTreeSet::new() };
        search.try_orders(state, &units, failures)
    }
}

/// One depth-first search over the failure orders.
struct OrderSearch<'a> {
    pool: &'a Pool,
    witness: Location,
    kinds: UnitKinds,
    /// The remaining units and the hosts with missing pieces of each state reached so far.
    visited: BTreeSet<(Vec<usize>, Vec<usize>)>,
}

impl OrderSearch<'_> {
    /// Whether the pool survives every sequence of `failures` failures of these units.
    fn try_orders(&mut self, state: &PoolState, units: &[usize], failures: u32) -> bool {
        // The last unit's failure is irrelevant, because no host would remain to use the data.
        if failures == 0 || units.len() < 2 {
            return true;
        }
        let mut seen_signatures = BTreeSet::new();
        self.kinds.first_of_each(units).into_iter().all(|(index, unit)| {
            if !seen_signatures.insert(self.signature(state, units, unit)) {
                return true;
            }
            let mut next_state = state.clone();
            next_state.fail_unit(self.pool, unit, self.witness);
            if !self.pool.has_enough_pieces(&next_state) {
                return false;
            }
            if self.pool.can_rebuild(&next_state) {
                next_state.missing.clear();
            }
            sort_by(&mut next_state.missing, Ord::cmp);
            let remaining = [&units[..index], &units[index + 1..]].concat();
            // A repeated state has already passed. A new one is explored only within the budget.
            !self.visited.insert((remaining.clone(), next_state.missing.clone()))
                || self.visited.len() <= MAX_STEPS
                    && self.try_orders(&next_state, &remaining, failures - 1)
        })
    }

    fn signature(&self, state: &PoolState, units: &[usize], unit: usize) -> UnitSignature {
        let (storage, running) = (&self.pool.storage, &self.kinds.running);
        let host_signatures = running[unit].iter().map(|holder| {
            let domain = storage.holders[*holder].domain;
            let is_in_domain = |other: &usize| storage.holders[*other].domain == domain;
            let mut running_in_domain: Vec<usize> = if storage.is_apart_by_domain {
                let hosts_in_domain =
                    |unit: &usize| running[*unit].iter().copied().filter(is_in_domain).count();
                units.iter().map(hosts_in_domain).filter(|hosts| *hosts > 0).collect()
            } else {
                Vec::new()
            };
            sort_by(&mut running_in_domain, Ord::cmp);
            HostSignature {
                space_bytes: storage.holders[*holder].space.bytes(),
                running_in_domain,
                missing_in_domain: state.missing.iter().copied().filter(is_in_domain).count(),
            }
        });
        let mut hosts: Vec<HostSignature> = host_signatures.collect();
        sort_by(&mut hosts, Ord::cmp);
        UnitSignature { has_witness: self.witness.unit() == Some(unit), hosts }
    }
}
