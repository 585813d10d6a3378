//! Searches for the order of sequential failures that is worst for storage.
//!
//! Storage rebuilds between failures while locations and space remain. The worst order may
//! therefore start with small failures that use these up, so that later pieces stay missing. A
//! depth-first search tries every order of the failure units, but visits equivalent units and
//! repeated states only once.
//!
//! Invariant: survival is not claimed if the search exceeds its step budget.

use std::collections::BTreeSet;

use super::pool::{Pool, PoolState};
use crate::base::sorting::sort_by;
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
    /// Whether the pool provably stays available throughout every sequence of `failures` failures
    /// of these units.
    pub(super) fn survives_every_order(
        &self,
        state: &PoolState,
        units: &[usize],
        failures: u32,
        witness: Location,
    ) -> bool {
        self.try_orders(state, units, failures, witness, &mut BTreeSet::new())
    }

    /// The recursive step. `visited` contains the remaining units and the hosts with missing pieces
    /// of each state reached so far.
    fn try_orders(
        &self,
        state: &PoolState,
        units: &[usize],
        failures: u32,
        witness: Location,
        visited: &mut BTreeSet<(Vec<usize>, Vec<usize>)>,
    ) -> bool {
        // The last unit's failure is irrelevant, because no host would remain to use the data.
        if failures == 0 || units.len() < 2 {
            return true;
        }
        let mut seen_signatures = BTreeSet::new();
        units.iter().enumerate().all(|(index, unit)| {
            if !seen_signatures.insert(self.signature(state, units, *unit, witness)) {
                return true;
            }
            let mut next_state = state.clone();
            next_state.fail_unit(self, *unit, witness);
            if !self.has_enough_pieces(&next_state) {
                return false;
            }
            if self.can_rebuild(&next_state) {
                next_state.missing.clear();
            }
            sort_by(&mut next_state.missing, Ord::cmp);
            let remaining = [&units[..index], &units[index + 1..]].concat();
            // A repeated state has already passed. A new one is explored only within the budget.
            !visited.insert((remaining.clone(), next_state.missing.clone()))
                || visited.len() <= MAX_STEPS
                    && self.try_orders(&next_state, &remaining, failures - 1, witness, visited)
        })
    }

    fn signature(
        &self,
        state: &PoolState,
        units: &[usize],
        unit: usize,
        witness: Location,
    ) -> UnitSignature {
        let storage = &self.storage;
        let is_in = |unit: usize, holder: usize| {
            storage.units[unit].contains(&storage.holders[holder].host)
        };
        let up = || state.up.iter().copied();
        let host_signatures = up().filter(|holder| is_in(unit, *holder)).map(|holder| {
            let domain = storage.holders[holder].domain;
            let is_in_domain = |other: &usize| storage.holders[*other].domain == domain;
            let mut running_in_domain: Vec<usize> = if storage.is_apart_by_domain {
                let hosts_in_domain = |unit: &usize| {
                    up().filter(|holder| is_in(*unit, *holder)).filter(is_in_domain).count()
                };
                units.iter().map(hosts_in_domain).filter(|hosts| *hosts > 0).collect()
            } else {
                Vec::new()
            };
            sort_by(&mut running_in_domain, Ord::cmp);
            HostSignature {
                space_bytes: storage.holders[holder].space.bytes(),
                running_in_domain,
                missing_in_domain: state.missing.iter().copied().filter(is_in_domain).count(),
            }
        });
        let mut hosts: Vec<HostSignature> = host_signatures.collect();
        sort_by(&mut hosts, Ord::cmp);
        UnitSignature { has_witness: witness.unit() == Some(unit), hosts }
    }
}
