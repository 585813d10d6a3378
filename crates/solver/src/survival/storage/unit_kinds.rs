//! Finds the failure units that stay interchangeable whichever others fail, so that a simulation
//! tries only one of each kind.

use std::mem::replace;

use crate::cluster::{Location, Storage};

/// The failure units of a pool, grouped by kind.
pub(super) struct UnitKinds {
    /// For each unit, the first one of its kind.
    first_equal: Vec<usize>,
    /// For each unit, its running holders.
    pub(super) running: Vec<Vec<usize>>,
}

impl UnitKinds {
    /// Compares the units before any of them fails, while the holders in `up` are running.
    pub(super) fn new(storage: &Storage, up: &[usize], witness: Location) -> UnitKinds {
        let (mut keys, mut running) = (Vec::new(), Vec::new());
        for (unit, hosts) in storage.units.iter().enumerate() {
            let (mut holders, mut running_in_unit) = (Vec::new(), Vec::new());
            for (index, holder) in storage.holders.iter().enumerate() {
                if hosts.contains(&holder.host) {
                    let domain = storage.is_apart_by_domain.then_some(holder.domain);
                    let is_running = up.contains(&index);
                    holders.push((domain, holder.space.bytes(), holder.is_up, is_running));
                    running_in_unit.extend(is_running.then_some(index));
                }
            }
            keys.push((witness.unit() == Some(unit), holders));
            running.push(running_in_unit);
        }
        let first_equal = |key| keys.iter().take_while(|other| *other != key).count();
        UnitKinds { first_equal: keys.iter().map(first_equal).collect(), running }
    }

    /// The first of each kind among these units, with its position.
    pub(super) fn first_of_each(&self, units: &[usize]) -> Vec<(usize, usize)> {
        let mut is_seen = vec![false; self.first_equal.len()];
        let mut is_first = |unit: usize| !replace(&mut is_seen[self.first_equal[unit]], true);
        units.iter().copied().enumerate().filter(|(_, unit)| is_first(*unit)).collect()
    }
}
