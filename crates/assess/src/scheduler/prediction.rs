//! The result of simulating one failure.

use super::layout::Layout;
use crate::cluster::{Dimension, HostIndex, Placement, Size, VmIndex};

/// Where the platform puts each VM after a failure.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Prediction {
    /// The hosts that fail.
    pub failed: Vec<HostIndex>,
    /// How the prediction was made.
    pub kind: PredictionKind,
    /// Whether the simulation models everything that decides this outcome.
    pub is_exact: bool,
    /// The VMs of those hosts in start order, each with its new host, or `None` if it stays down.
    pub restarts: Vec<(VmIndex, Option<HostIndex>)>,
    /// Running VMs of surviving hosts that the scheduler moves, each with its new host, or `None`
    /// if it is stopped.
    pub displaced: Vec<(VmIndex, Option<HostIndex>)>,
    /// Hosts that receive more than the plan's memory limit, the worst first.
    pub overcommitted: Vec<Overcommit>,
    /// VMs that must run and do not, the largest first.
    pub stranded: Vec<VmIndex>,
    /// The resource shortfall of the first stranded VM.
    pub shortfall: Option<Stranded>,
    /// Running VMs of surviving hosts that are stopped and booted again, each with its host afterward.
    pub rebooted: Vec<(VmIndex, HostIndex)>,
    /// VMs that stay down because the scheduler sends them to a host without their disks, with that host.
    pub misplaced: Vec<(VmIndex, HostIndex)>,
    /// Pairs of a VM and another one that must have started before it.
    pub waits: Vec<(VmIndex, VmIndex)>,
    /// Whether success is independent of how ties are broken, even if the chosen hosts are not.
    pub(super) holds_for_all_ties: bool,
}

/// How a [`Prediction`] was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PredictionKind {
    /// By the rule of a known scheduler.
    Simulated,
    /// The scheduler is unknown, and this order strands a VM.
    StrandingOrder,
    /// The scheduler is unknown, and this is one possible outcome.
    Example,
}

/// A host that exceeds the plan's memory limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Overcommit {
    /// The host.
    pub host: HostIndex,
    /// The first VM that does not fit there.
    pub vm: VmIndex,
    /// The memory above the limit once all VMs have started.
    pub excess_kib: i64,
}

/// The resource shortfall of a VM that stays down, once all others have started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stranded {
    /// The resource that it lacks. Memory, if only rules exclude the hosts.
    pub dimension: Dimension,
    /// How much of it the VM needs.
    pub needed: i64,
    /// The largest amount that is free on a permitted host. `None` if rules, and not capacity, keep
    /// it down.
    pub most_free: Option<i64>,
}

/// A VM with its new host, or with `None` if it does not run.
pub(super) type VmHost = (VmIndex, Option<HostIndex>);

impl Prediction {
    /// Evaluates the decisions of a scheduler. They may include running VMs that it displaces.
    pub(super) fn new(layout: &Layout, failed: &[HostIndex], decisions: Vec<VmHost>) -> Self {
        let cluster = layout.cluster;
        let has_failed = |vm: VmIndex| {
            layout
                .host_of(vm)
                .is_some_and(|host| failed.contains(&host))
        };
        // Only Pacemaker decides on running VMs.
        let is_displacing =
            layout.simulator.is_pacemaker && !decisions.iter().all(|(vm, _)| has_failed(*vm));
        let needs_restart = |vm: VmIndex| !is_displacing || has_failed(vm);
        let demand = |vm: VmIndex| {
            if needs_restart(vm) {
                layout.restart_demand(vm)
            } else {
                layout.running_demand(vm)
            }
        };
        let required = || decisions.iter().filter(|(vm, _)| cluster.vms[*vm].restarts);
        let hosts = cluster.host_indices();
        let mut free: Vec<Size> = hosts.map(|host| *layout.hard.on_host(host)).collect();
        for (vm, _) in required().filter(|(vm, _)| !needs_restart(*vm)) {
            if let Some(home) = layout.host_of(*vm) {
                free[home] += demand(*vm);
            }
        }
        let mut first_overflow: Vec<Option<VmIndex>> = vec![None; free.len()];
        let mut stranded = Vec::new();
        for (vm, host) in required() {
            let Some(host) = *host else {
                stranded.push(*vm);
                continue;
            };
            free[host] -= demand(*vm);
            if free[host][Dimension::Memory] < 0 {
                first_overflow[host].get_or_insert(*vm);
            }
        }
        let overcommit = |host: HostIndex| {
            Some(Overcommit {
                host,
                vm: first_overflow[host]?,
                excess_kib: -free[host][Dimension::Memory],
            })
        };
        let mut overcommitted: Vec<Overcommit> =
            cluster.host_indices().filter_map(overcommit).collect();
        crate::base::sorting::sort_by_key(&mut overcommitted, |overcommit| -overcommit.excess_kib);
        crate::base::sorting::sort_by_key(&mut stranded, |vm| -demand(*vm)[Dimension::Memory]);
        let shortfall = stranded.first().map(|vm| {
            let mut final_state = layout.hard.after_failure_of(failed);
            let mut needed = Size::ZERO;
            for (other, host) in required() {
                match host {
                    Some(host) => final_state.put(&cluster.vms[*other].claim, *host, 1),
                    None if cluster.vms[*other].unit == cluster.vms[*vm].unit => {
                        needed += demand(*other);
                    }
                    None => {}
                }
            }
            let permitted = |host: &HostIndex| final_state.is_legal(&cluster.vms[*vm].claim, *host);
            let hosts = cluster.host_indices().filter(permitted);
            Stranded::new(needed, &hosts.map(|host| free[host]).collect::<Vec<_>>())
        });
        let mut restarts = decisions;
        let displaced = if is_displacing {
            restarts
                .extract_if(.., |(vm, _)| !needs_restart(*vm))
                .collect()
        } else {
            Vec::new()
        };
        Prediction {
            failed: failed.to_vec(),
            kind: PredictionKind::Simulated,
            is_exact: true,
            restarts,
            displaced,
            overcommitted,
            stranded,
            shortfall,
            rebooted: Vec::new(),
            misplaced: Vec::new(),
            waits: Vec::new(),
            holds_for_all_ties: false,
        }
    }

    /// Whether every VM that must run does, within the plan's memory limit.
    pub fn succeeds(&self) -> bool {
        self.stranded.is_empty() && self.overcommitted.is_empty()
    }

    /// The host to which the scheduler sends a VM, if that host lacks the VM's disks.
    #[doc(hidden)]
    pub fn wrong_host(&self, vm: VmIndex) -> Option<HostIndex> {
        self.misplaced
            .iter()
            .find(|(other, _)| *other == vm)
            .map(|(_, host)| *host)
    }

    /// The running VMs that are stopped and booted again without changing their host.
    #[doc(hidden)]
    pub fn rebooted_in_place(&self) -> impl Iterator<Item = (VmIndex, Option<HostIndex>)> {
        let rebooted = self.rebooted.iter().map(|(vm, host)| (*vm, Some(*host)));
        rebooted.filter(|entry| !self.displaced.contains(entry))
    }

    /// Orders outcomes: VMs that stay down are worse than any overcommitment.
    pub(super) fn severity(&self) -> (usize, i64, i64) {
        (
            self.stranded.len(),
            self.shortfall.map_or(0, |shortfall| shortfall.needed),
            self.overcommitted
                .first()
                .map_or(0, |overcommit| overcommit.excess_kib),
        )
    }

    /// The placement after this failure.
    pub(super) fn placement(&self, layout: &Layout) -> Placement {
        let survives = |host: &HostIndex| !self.failed.contains(host);
        let homes = layout.placement.0.iter();
        let mut after = Placement(homes.map(|home| home.filter(survives)).collect());
        // A member that may stay down must not take its unit's other VMs with it.
        for is_required in [false, true] {
            for (vm, host) in self.restarts.iter().chain(&self.displaced) {
                let vm = &layout.cluster.vms[*vm];
                if let Some(unit) = vm.unit.filter(|_| vm.restarts == is_required) {
                    after.0[unit] = *host;
                }
            }
        }
        after
    }
}

impl Stranded {
    /// Compares a demand with the free capacity of the permitted hosts.
    fn new(demand: Size, free: &[Size]) -> Stranded {
        let mut fitting: Vec<&Size> = free.iter().collect();
        for dimension in Dimension::ALL {
            let needed = demand[dimension];
            let most_free = fitting.iter().map(|free| free[dimension]).max();
            fitting.retain(|free| needed <= free[dimension]);
            if fitting.is_empty() {
                return Stranded {
                    dimension,
                    needed,
                    most_free,
                };
            }
        }
        Stranded {
            dimension: Dimension::Memory,
            needed: demand[Dimension::Memory],
            most_free: None,
        }
    }
}
