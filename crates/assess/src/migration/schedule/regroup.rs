//! Keeps soft affinity rules when hosts are drained.
//!
//! A greedy pass takes each violated rule, and moves its drained units to the first host that fits
//! them all and satisfies it.
//!
//! Invariant: only drained units move, and each accepted change increases the number of satisfied
//! rules.

use headroom_solver::cluster::{Cluster, HostIndex, Placement, SoftAffinity, UnitIndex};
use headroom_solver::survival::PlacementState;

/// The maximum number of violated rules that one wave tries to restore.
const MAX_RULES: usize = 16;

/// The placement with other hosts for some of the `drained` units, if that keeps more soft affinity rules.
pub(super) fn restore_soft_affinity(
    cluster: &Cluster,
    placement: &Placement,
    drained: &[UnitIndex],
) -> Option<Placement> {
    let rules = &cluster.soft_affinity;
    let satisfied_count = |placement: &Placement| {
        rules.iter().filter(|rule| rule.is_satisfied(cluster, placement)).count()
    };
    let broken = rules.iter().filter(|rule| !rule.is_satisfied(cluster, placement));
    let movable = broken.filter_map(|rule| {
        let is_member = |unit: &UnitIndex| {
            let mut vms = rule.vms.iter();
            vms.any(|vm| cluster.vms[*vm].unit == Some(*unit))
        };
        let units: Vec<UnitIndex> = drained.iter().copied().filter(is_member).collect();
        (!units.is_empty()).then_some((rule, units))
    });
    let mut best: Option<Placement> = None;
    for (rule, units) in movable.take(MAX_RULES) {
        let before = best.as_ref().unwrap_or(placement);
        let after = colocate(cluster, before, rule, &units);
        best = after.filter(|after| satisfied_count(after) > satisfied_count(before)).or(best);
    }
    best
}

/// The placement with these units on one host that has capacity for them and satisfies the rule.
fn colocate(
    cluster: &Cluster,
    placement: &Placement,
    rule: &SoftAffinity,
    units: &[UnitIndex],
) -> Option<Placement> {
    let mut others = placement.clone();
    for unit in units {
        others.0[*unit] = None;
    }
    let free = PlacementState::new(cluster, &others).before.obeyed;
    let is_with_others = |host: &HostIndex| {
        let mut hosts = rule.hosts(cluster, &others);
        hosts
            .all(|other| cluster.location_of(rule.by, other) == cluster.location_of(rule.by, *host))
    };
    let fits_all = |host: &HostIndex| {
        let mut free = free.clone();
        units.iter().all(|unit| {
            let claim = &cluster.kind_of(*unit).running;
            let accepts = free.accepts(claim, *host);
            free.put(claim, *host, 1);
            accepts
        })
    };
    let host = free.open_hosts().filter(is_with_others).find(fits_all)?;
    let mut colocated = others.clone();
    for unit in units {
        colocated.0[*unit] = Some(host);
    }
    Some(colocated)
}
