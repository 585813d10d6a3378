//! Finds where a rolling update runs out of capacity if VMs return only at the end.
//!
//! Tools such as Xen Orchestra drain one host after another and move all VMs back at the end. Each
//! host then also runs VMs from earlier drains, so a nearly full pool can get stuck partway. Each
//! host is drained as in [`wave`](super::wave), from the placement at that point.
//!
//! Invariant: a host is reported only if its VMs all find capacity from the original placement, so
//! the deferred return is the cause.

use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};

use super::wave::WavePlanner;
use super::{RollingUpdate, ShutdownReason, Wave};

/// The maximum number of hosts that are simulated.
const MAX_HOSTS: usize = 32;

/// A host that cannot be drained, although it could be if all VMs were on their original hosts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StuckDrain {
    /// The host.
    pub host: HostIndex,
    /// How many hosts are patched by then.
    pub patched: usize,
    /// The units that fit on no other host.
    pub left: Vec<UnitIndex>,
}

/// The first host at which such an update gets stuck. `None` if there is none, or if there are too
/// many hosts to simulate.
pub fn stuck_without_return(
    cluster: &Cluster,
    placement: &Placement,
    update: &RollingUpdate,
    effort: Effort,
) -> Option<StuckDrain> {
    let hosts = update.waves.iter().flat_map(|wave| &wave.hosts);
    let hosts: Vec<HostIndex> = hosts.copied().collect();
    if hosts.len() > MAX_HOSTS {
        return None;
    }
    let mut current = placement.clone();
    for (patched, host) in hosts.into_iter().enumerate() {
        let wave = WavePlanner::new(cluster, &current, effort).wave(&[host]);
        let unplaced = units_without_capacity(&wave);
        if !unplaced.is_empty() {
            let wave_from_original = WavePlanner::new(cluster, placement, effort).wave(&[host]);
            return units_without_capacity(&wave_from_original).is_empty().then_some(StuckDrain {
                host,
                patched,
                left: unplaced,
            });
        }
        // A unit that is shut down with its host restarts on the same host.
        for unit in cluster.unit_indices() {
            current.0[unit] = wave.placement.host_of(unit).or(current.host_of(unit));
        }
    }
    None
}

fn units_without_capacity(wave: &Wave) -> Vec<UnitIndex> {
    let down = wave.down.iter();
    let unplaced = down.filter(|(_, reason)| *reason == ShutdownReason::NoRoom);
    unplaced.map(|(unit, _)| *unit).collect()
}
