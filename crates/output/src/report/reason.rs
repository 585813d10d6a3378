//! The JSON form of shortfalls and of proofs that VMs do not fit.

use headroom_solver::cluster::{Cluster, UnitIndex};
use headroom_solver::packing::bounds;
use headroom_solver::placement::Refutation;
use serde::Serialize;

use super::amount::{Amount, example_vm, group_name, host_names};
use super::number::Number;
use super::prices::{self, PricedHosts, PricedSize};

/// A shortfall, and the host that comes closest.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Shortage {
    /// How much is missing.
    pub missing: Amount,
    /// The host that comes nearest.
    pub on_host: String,
}

/// A proof that VMs do not fit, which can be checked by hand.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Reason {
    /// A VM exceeds the free capacity of every host that may run it.
    FitsNowhere {
        /// Such a VM. `None` stands for the VM size in which headroom is counted.
        vm: Option<String>,
        /// `None`: no host may run it at all.
        shortage: Option<Shortage>,
    },
    /// Total demand exceeds the capacity.
    Sum {
        /// Needed by the VMs that are confined to these hosts.
        needed: Amount,
        /// The capacity of these hosts.
        room: Amount,
        /// `None`: every host.
        hosts: Option<Vec<String>>,
    },
    /// More members of an anti-affinity group than hosts that can run one at the same time.
    Exclusion {
        /// The group.
        anti_affinity: String,
        /// Members to be placed.
        members: u32,
        /// Hosts that can take one: a single one of each fault domain or site that members must not share.
        possible_hosts: u32,
    },
    /// A weighting in points by which the VMs exceed the capacity of all hosts.
    Prices {
        /// Points of all VMs together.
        needed_points: Number,
        /// Points that all hosts together can hold.
        possible_points: Number,
        /// The points of each VM: weights times multipliers.
        point_unit: String,
        /// VMs of equal size and rules, and their points.
        sizes: Vec<PricedSize>,
        /// Hosts with equal capacity and permissions, and the most points that fit on one.
        host_classes: Vec<PricedHosts>,
    },
    /// Every placement was tried, and none survives every failure.
    NoPlacement {
        /// How many partial placements were looked at.
        steps: Number,
    },
    /// Hosts fail one after another, and each restart after the first failure fails later.
    NoRestart {
        /// Partial restarts looked at.
        steps: Number,
    },
    /// Every arrangement was tried.
    Exhausted {
        /// How many partial arrangements were looked at.
        steps: Number,
    },
}

/// A failure that no placement survives.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Impossible {
    /// The hosts that fail. Empty if the VMs do not fit even without a failure.
    pub hosts: Vec<String>,
    /// The proof that the remaining hosts lack capacity.
    pub reason: Reason,
}

impl Shortage {
    pub(super) fn new(cluster: &Cluster, shortage: &bounds::Shortage) -> Shortage {
        Shortage {
            missing: Amount::new(shortage.dimension, shortage.missing),
            on_host: cluster.host_name(shortage.host),
        }
    }
}

impl Reason {
    /// Converts a proof of infeasibility. Example VMs are taken from the `preferred` units if
    /// possible.
    pub(super) fn new(
        cluster: &Cluster,
        reason: &bounds::Reason,
        preferred: &[UnitIndex],
    ) -> Reason {
        match reason {
            bounds::Reason::FitsNowhere { kind, shortage } => Reason::FitsNowhere {
                vm: example_vm(cluster, *kind, preferred),
                shortage: shortage.as_ref().map(|shortage| Shortage::new(cluster, shortage)),
            },
            bounds::Reason::Sum { dimension, needed, room, hosts } => Reason::Sum {
                needed: Amount::new(*dimension, *needed),
                room: Amount::new(*dimension, *room),
                hosts: hosts
                    .and_then(|set| cluster.allowed_sets.get(set))
                    .map(|set| host_names(cluster, set.iter())),
            },
            bounds::Reason::Exclusion { group, members, hosts } => Reason::Exclusion {
                anti_affinity: group_name(cluster, *group),
                members: *members,
                possible_hosts: *hosts,
            },
            bounds::Reason::Prices(proof) => Reason::Prices {
                needed_points: Number::points(proof.needed),
                possible_points: Number::points(proof.possible),
                point_unit: proof.unit.to_string(),
                sizes: prices::sizes(cluster, proof, preferred),
                host_classes: prices::host_classes(cluster, proof),
            },
            bounds::Reason::NoPlacement { steps } => {
                Reason::NoPlacement { steps: Number::count(*steps) }
            }
            bounds::Reason::NoRestart { steps } => {
                Reason::NoRestart { steps: Number::count(*steps) }
            }
            bounds::Reason::Exhausted { steps } => {
                Reason::Exhausted { steps: Number::count(*steps) }
            }
        }
    }
}

impl Impossible {
    pub(super) fn new(cluster: &Cluster, refutation: &Refutation) -> Impossible {
        Impossible {
            hosts: host_names(cluster, refutation.failed.iter().copied()),
            reason: Reason::new(cluster, &refutation.reason, &[]),
        }
    }
}
