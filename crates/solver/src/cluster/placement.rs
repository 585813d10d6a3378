//! The assignment of units to hosts.

use serde::{Deserialize, Serialize};

use super::{Cluster, HostIndex, UnitIndex};

/// The host of each unit, or `None` if the unit is unplaced.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Placement(pub Vec<Option<HostIndex>>);

impl Placement {
    /// Where the user's VMs run now.
    pub fn given(cluster: &Cluster) -> Placement {
        Placement(cluster.units.iter().map(|unit| unit.home).collect())
    }

    /// Where a unit runs.
    #[inline]
    pub fn host_of(&self, unit: UnitIndex) -> Option<HostIndex> {
        self.0.get(unit.position()).copied().flatten()
    }
}

/// A placement that survives every loss of k hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Planned {
    /// Where each unit lives.
    pub placement: Placement,
    /// Hosts that are kept empty for it; empty: the VMs are spread over all hosts.
    pub spares: Vec<HostIndex>,
    /// Whether it survives by the spare-host theorem: then all VMs of a failed host restart
    /// together on a spare of its own.
    pub by_theorem: bool,
}
