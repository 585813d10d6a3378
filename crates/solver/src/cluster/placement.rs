//! The assignment of units to hosts.

use serde::{Deserialize, Serialize};

use super::{Cluster, HostIndex, UnitIndex};

/// The host of each unit, or `None` if the unit is unplaced.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Placement(pub Vec<Option<HostIndex>>);

impl Placement {
    /// The current placement, as the plan specifies it.
    pub fn given(cluster: &Cluster) -> Placement {
        Placement(cluster.units.iter().map(|unit| unit.home).collect())
    }

    /// The host of a unit, or `None` if it is unplaced.
    #[inline]
    pub fn host_of(&self, unit: UnitIndex) -> Option<HostIndex> {
        self.0.get(unit.position()).copied().flatten()
    }
}

/// A placement that survives every failure of k hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Planned {
    /// The host of each unit.
    pub placement: Placement,
    /// The hosts that are kept empty as spares. If there are none, the VMs are spread over all
    /// hosts.
    pub spares: Vec<HostIndex>,
    /// Whether survival follows from the spare-host theorem (see [`crate::placement`]). If so, each
    /// failed host has its own spare, on which all its VMs restart.
    pub by_theorem: bool,
}
