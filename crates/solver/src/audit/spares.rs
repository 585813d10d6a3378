//! Checks that the spare hosts of a placement can replace any other host.
//!
//! All restartable VMs of any other host must fit together on a single spare and be allowed there.
//! No restartable VM may be placed on a spare.

use super::Violation;
use crate::cluster::{Cluster, Dimension, HostIndex, Planned, Vm};

type Amounts = [i128; Dimension::COUNT];

/// Returns a violation for each host that no spare can replace, if the placement relies on the
/// spare-host theorem (see [`crate::placement`]).
pub(super) fn check_spares(cluster: &Cluster, failures: u32, planned: &Planned) -> Vec<Violation> {
    // No spare is needed if the placement was tested directly, or if no host fails.
    if !planned.by_theorem || failures == 0 {
        return Vec::new();
    }
    let host_count = cluster.hosts.len();
    // For each host, the total demand and the allowed sets of its restartable VMs.
    let mut restart_demand: Vec<Amounts> = vec![[0; Dimension::COUNT]; host_count];
    let mut restrictions: Vec<Vec<usize>> = vec![Vec::new(); host_count];
    // For each host, the demand of the VMs that keep running when another host fails.
    let mut resident_demand: Vec<Amounts> = vec![[0; Dimension::COUNT]; host_count];
    let mut violations = Vec::new();
    for vm in &cluster.vms {
        let Some(host) = vm.unit.and_then(|unit| planned.placement.host_of(unit)) else {
            continue;
        };
        let index = host.position();
        if !vm.sheddable {
            add(&mut resident_demand[index], &vm.claim.demand.0);
        }
        if vm.restarts {
            add(&mut restart_demand[index], &vm.to_restart.0);
            record_allowed_set(&mut restrictions[index], vm);
        }
    }
    for index in 0..host_count {
        let host = HostIndex(index as u32);
        let has_restarts = restart_demand[index] != [0; Dimension::COUNT];
        let is_spare = planned.spares.contains(&host);
        let can_replace = |spare: &HostIndex| {
            let capacity = &cluster.hosts[*spare].capacity.0;
            let resident = &resident_demand[*spare];
            let fits = (0..Dimension::COUNT)
                .all(|d| restart_demand[index][d] + resident[d] <= capacity[d].into());
            let mut sets = restrictions[index].iter();
            fits && sets.all(|set| cluster.allowed_sets[*set].contains(*spare))
        };
        if has_restarts && (is_spare || !planned.spares.iter().any(can_replace)) {
            violations.push(Violation::NoStandIn(host));
        }
    }
    violations
}

fn add(sums: &mut Amounts, amounts: &[i64; Dimension::COUNT]) {
    for (sum, amount) in sums.iter_mut().zip(amounts) {
        *sum += i128::from(*amount);
    }
}

fn record_allowed_set(sets: &mut Vec<usize>, vm: &Vm) {
    if let Some(set) = vm.claim.allowed
        && !sets.contains(&set)
    {
        sets.push(set);
    }
}
