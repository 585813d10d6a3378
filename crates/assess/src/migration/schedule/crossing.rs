//! Detects VMs that would break a site anti-affinity rule while they migrate.
//!
//! Host rules are safe, because a host is drained before other VMs arrive. But one member may still
//! be leaving a site while another arrives on a different host there. A member that is shut down
//! there also counts, because it restarts while the other one leaves.
//!
//! It matches the arrivals of each hard group against its departures, by location.
//!
//! Invariant: the test ignores timing, so it reports such a unit even if some order of the moves
//! would be safe.

use headroom_model::model::FailureUnit;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};

/// The units that would enter a site or fault domain while an anti-affinity partner is still
/// leaving it.
pub(super) fn crossing_units(
    cluster: &Cluster,
    before: &Placement,
    after: &Placement,
) -> Vec<UnitIndex> {
    if !cluster.has_hard_location_exclusion() {
        return Vec::new();
    }
    let moving_units = cluster.unit_indices().filter(|unit| {
        let (from, to) = (before.host_of(*unit), after.host_of(*unit));
        from.is_some() && from != to
    });
    // Each entry is an anti-affinity group, the host that represents a site or fault domain, and a
    // unit.
    let mut departures: Vec<(u32, HostIndex, UnitIndex)> = Vec::new();
    let mut arrivals: Vec<(u32, HostIndex, UnitIndex)> = Vec::new();
    for unit in moving_units {
        for group in cluster.hard_exclusions(&cluster.kind_of(unit).running) {
            if cluster.exclusion_groups[*group as usize].by == FailureUnit::Host {
                continue;
            }
            let entry = |host: HostIndex| (*group, cluster.group_location(*group, host), unit);
            departures.extend(before.host_of(unit).map(entry));
            arrivals.extend(after.host_of(unit).map(entry));
        }
    }
    arrivals.retain(|(group, location, unit)| {
        let mut others = departures.iter();
        others.any(|other| (other.0, other.1) == (*group, *location) && other.2 != *unit)
    });
    let mut units: Vec<UnitIndex> = arrivals.into_iter().map(|(.., unit)| unit).collect();
    units.dedup();
    units
}
