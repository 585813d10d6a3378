//! The steps that an action can contain, and their relative cost.

use std::collections::BTreeMap;

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_assess::scheduler::even_spread;
use headroom_model::base::sorting::set_of;
use headroom_model::edit::move_to;
use headroom_model::model::{
    FailureUnit, HostGroup, HostState, Plan, Protection, Witness, WitnessPlace,
};
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::super::change::host_names_by_group;
use super::super::change::{add_drives, with_hosts, with_hosts_in};
use super::super::moves::Moves;
use super::super::protection::change_protection;
use super::super::recommendation::{Change, record};
use super::super::relocation::Relocation;
use super::setting_change::SettingChange;

/// One change to a cluster, which can be applied to its plan.
#[derive(Debug, Clone)]
pub enum Step {
    /// Add a witness.
    Witness {
        /// The kind of the witness.
        kind: Witness,
        /// Whether it must be in a third location, independent of the hosts.
        is_elsewhere: bool,
    },
    /// Move the witness to a third location.
    ThirdPlace,
    /// Return the host groups at these indices to service.
    Return(Vec<usize>),
    /// Move VMs to other hosts.
    Move(Box<PlacementChange>),
    /// Switch the storage to this protection scheme.
    Protect(Protection),
    /// Store the copies of the data in separate fault domains or sites.
    KeepCopiesApart(FailureUnit),
    /// Move these external pools to a third location. Pool 0 is `plan.storage`.
    StorageElsewhere(Vec<usize>),
    /// Move the witness of host-based storage to a third location.
    DataWitnessElsewhere,
    /// Meet the requirement of a readiness check.
    Settle {
        /// The code of the check.
        code: &'static str,
        /// How to make the check pass.
        remedy: &'static str,
    },
    /// Change a setting.
    Mend(SettingChange),
    /// Buy hosts before growth fills the existing ones.
    BuyLater {
        /// The month in which not all VMs fit without them.
        month: u32,
        /// The hosts that are enough for that month.
        bought: Vec<HostPurchase>,
    },
    /// Buy hosts now.
    Buy(Vec<HostPurchase>),
    /// Enlarge external storage.
    Enlarge {
        /// The month in which the disks stop fitting, or `None` if they already do not fit.
        month: Option<u32>,
        /// The index and new usable size of each pool. Pool 0 is `plan.storage`.
        pools: Vec<(usize, DiskSpace)>,
    },
    /// Add drives to each host that stores data.
    AddDrives {
        /// The month in which the disks stop fitting, or `None` if they already do not fit.
        month: Option<u32>,
        /// The index of each pool, and the drives to add per host. Pool 0 is `plan.storage`. If it has
        /// only a raw capacity, a drive is a quarter of that.
        pools: Vec<(usize, u32)>,
    },
    /// Drop a placement rule.
    Lift(VmRule),
}

/// A new placement, and the moves that lead to it.
#[derive(Debug, Clone)]
pub struct PlacementChange {
    /// The cluster that the moves refer to.
    pub cluster: Cluster,
    /// The moves in order, or `None` if the current host of some VM is unknown.
    pub moves: Option<Moves>,
    /// The new `current_hosts` list of each VM group.
    pub places: Vec<Vec<String>>,
}

impl PlacementChange {
    /// The places for the groups of another cluster, if that has the same VMs in the same order.
    pub(super) fn places_in(&self, other: &Cluster) -> Option<Vec<Vec<String>>> {
        let group_count = other.vms.last().map_or(0, |vm| vm.group + 1);
        if self.places.len() == group_count {
            return Some(self.places.clone());
        }
        (self.cluster.vms.len() == other.vms.len()).then_some(())?;
        let mut places = vec![Vec::new(); group_count];
        for (index, (own, vm)) in (0..).map(VmIndex).zip(self.cluster.vms.iter().zip(&other.vms)) {
            (self.cluster.vm_name(index) == other.vm_name(index)).then_some(())?;
            let hosts = self.places.get(own.group)?;
            places[vm.group].push(hosts.get(own.member as usize).or(hosts.first())?.clone());
        }
        Some(places)
    }

    /// The number of VMs that move. `None` if their current hosts are unknown.
    pub(super) fn moved_vms(&self) -> Option<usize> {
        let moves = self.moves.as_ref()?;
        let units = set_of(moves.steps.iter().chain(&moves.stuck).map(|step| step.unit));
        Some(units.into_iter().map(|unit| self.cluster.unit(unit).vms.len()).sum())
    }

    /// How many moves lead to the new placement from an even spread, if the plan has no current one.
    pub fn moves_from_even_spread(&self) -> Option<u64> {
        let cluster = &self.cluster;
        if cluster.units.iter().any(|unit| unit.current_host().is_some()) {
            return None;
        }
        let mut surplus = BTreeMap::new();
        for (unit, host) in cluster.units.iter().zip(even_spread(cluster)?.0) {
            let vm = &cluster.vms[*unit.vms.first()?];
            let hosts = self.places.get(vm.group)?;
            let new_host = hosts.get(vm.member as usize).or(hosts.first())?;
            *surplus.entry((unit.kind, cluster.host_name(host?))).or_insert(0_i64) += 1;
            *surplus.entry((unit.kind, new_host.clone())).or_insert(0) -= 1;
        }
        Some(surplus.into_values().map(|count| count.max(0) as u64).sum())
    }
}

/// A purchase of identical hosts.
#[derive(Debug, Clone, PartialEq)]
pub struct HostPurchase {
    /// The template for the new hosts.
    pub like: HostGroup,
    /// The number of hosts.
    pub count: u32,
    /// Whether `domains` names fault domains or sites.
    pub unit: FailureUnit,
    /// The number of hosts for each domain. Empty if hosts fail independently.
    pub domains: Vec<(String, u32)>,
}

/// The effort or expense of a step, ordered from the lowest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// Changing a setting, or using an existing machine.
    Setting,
    /// Moving VMs.
    Moves,
    /// Work on hosts, networks or storage.
    Work,
    /// Buying hardware in a later month.
    Later,
    /// Buying hardware now.
    Purchase,
    /// Giving up a rule or target of the plan.
    Wish,
}

impl Step {
    /// The effort or money that the step costs.
    pub fn cost(&self) -> Cost {
        match self {
            Step::Witness { .. } | Step::ThirdPlace | Step::Return(_) => Cost::Setting,
            Step::DataWitnessElsewhere => Cost::Setting,
            Step::Mend(
                SettingChange::HostsVote | SettingChange::KeepApart(_) | SettingChange::PatchSafely,
            ) => Cost::Setting,
            Step::Move(_) => Cost::Moves,
            Step::Protect(_)
            | Step::KeepCopiesApart(_)
            | Step::StorageElsewhere(_)
            | Step::Mend(_)
            | Step::Enlarge { month: None, .. }
            | Step::AddDrives { month: None, .. }
            | Step::Settle { .. } => Cost::Work,
            Step::BuyLater { .. } | Step::Enlarge { .. } | Step::AddDrives { .. } => Cost::Later,
            Step::Buy(_) => Cost::Purchase,
            Step::Lift(_) => Cost::Wish,
        }
    }

    /// The step that leads to a new placement.
    pub(super) fn moving(plan: &Plan, relocation: Relocation) -> Step {
        let Relocation { cluster, placement, moves } = relocation;
        Step::Move(Box::new(PlacementChange {
            places: host_names_by_group(plan, &cluster, &placement),
            cluster,
            moves,
        }))
    }

    /// Applies the step to a plan, and returns it as changes.
    pub(super) fn apply_and_record(&self, plan: &mut Plan) -> Vec<Change> {
        let before = plan.clone();
        self.apply(plan);
        match self {
            Step::Move(moved) => record::moves_to_hosts(&before, &moved.places),
            // The change scales the measured space by itself, whatever precedes it.
            Step::Protect(_) => {
                let mut unscaled = plan.clone();
                unscaled.storage.space = before.storage.space;
                record::settings(&before, &unscaled)
            }
            _ => record::settings(&before, plan),
        }
    }

    /// Applies the step to a plan.
    pub fn apply(&self, plan: &mut Plan) {
        match self {
            Step::Witness { kind, is_elsewhere } => {
                plan.policy.witness = Some(*kind);
                plan.policy.witness_place = is_elsewhere.then_some(WitnessPlace::Elsewhere);
            }
            Step::ThirdPlace => plan.policy.witness_place = Some(WitnessPlace::Elsewhere),
            Step::Return(groups) => {
                for index in groups {
                    if let Some(group) = plan.hosts.get_mut(*index) {
                        group.state = HostState::InService;
                    }
                }
            }
            Step::Move(moved) => {
                for (group, hosts) in plan.vms.iter_mut().zip(&moved.places) {
                    move_to(group, hosts);
                }
            }
            Step::Protect(protection) => change_protection(plan, *protection),
            Step::KeepCopiesApart(unit) => {
                plan.storage.apart = Some(*unit);
                for pool in plan.pools.iter_mut().filter(|pool| pool.apart.is_some()) {
                    pool.apart = Some(*unit);
                }
            }
            Step::StorageElsewhere(pools) => {
                for index in pools {
                    let place = match index.checked_sub(1) {
                        None => Some(&mut plan.storage.place),
                        Some(index) => plan.pools.get_mut(index).map(|pool| &mut pool.place),
                    };
                    if let Some(place) = place {
                        *place = Some(WitnessPlace::Elsewhere);
                    }
                }
            }
            Step::DataWitnessElsewhere => {
                // Host-based storage has a witness by default, so clear an explicit
                // `Witness::None`.
                plan.policy.witness =
                    plan.policy.witness.filter(|witness| *witness != Witness::None);
                plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
            }
            Step::Settle { code, .. } => {
                plan.readiness.missing.retain(|missing| missing != code);
                plan.readiness.met.push((*code).to_owned());
            }
            Step::Enlarge { pools, .. } => {
                for (index, size) in pools {
                    let pool = match index.checked_sub(1) {
                        None => Some(&mut plan.storage.usable),
                        Some(index) => plan.pools.get_mut(index).map(|pool| &mut pool.usable),
                    };
                    if let Some(usable) = pool {
                        *usable = Some(*size);
                    }
                }
            }
            Step::AddDrives { pools, .. } => {
                for (index, added) in pools {
                    add_drives(plan, *index, *added);
                }
            }
            Step::Lift(rule) => rule.remove_from(plan),
            Step::Mend(change) => change.apply(plan),
            Step::Buy(purchases) | Step::BuyLater { bought: purchases, .. } => {
                for purchase in purchases {
                    *plan = purchase.added_to(plan);
                }
            }
        }
    }
}

impl HostPurchase {
    /// The total number of hosts.
    pub fn hosts(&self) -> u64 {
        // The counts per domain take precedence over `count`.
        match self.domains.as_slice() {
            [] => self.count.into(),
            domains => domains.iter().map(|(_, count)| u64::from(*count)).sum(),
        }
    }

    fn added_to(&self, plan: &Plan) -> Plan {
        match self.domains.as_slice() {
            [] => with_hosts(plan, &self.like, self.count),
            domains => with_hosts_in(plan, &self.like, self.unit, domains),
        }
    }
}
