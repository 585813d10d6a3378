//! Sums the demand on each host, before or after a failure or a set of moves.
//!
//! The *misfit* is a unit (VMs that must be placed together) that fits on no host. Its shortfall is
//! measured on the host where it comes closest to fitting.

use headroom_assess::assess::{FailureResult, Failures};
use headroom_solver::cluster::{
    Cluster, Dimension, FreeCapacity, HostIndex, Placement, Size, UnitIndex, VmIndex,
};
use headroom_solver::packing::bounds::{Shortage, nearest_shortage};
use headroom_solver::survival::{FailureOutcome, VmOutcome};

/// The changes that a failure or a set of moves makes to a placement.
#[derive(Debug, Default)]
struct PlacementChanges {
    failed: Vec<HostIndex>,
    /// Whether the whole cluster stops.
    cluster_stops: bool,
    /// VMs with their new host, or with `None` if they no longer run.
    moves: Vec<(VmIndex, Option<HostIndex>)>,
    /// VMs that must run and have no host.
    down: Vec<VmIndex>,
    /// The unit among the `down` VMs that is the misfit.
    misfit: Option<UnitIndex>,
}

/// The demand on one host.
#[derive(Debug, Clone, Default)]
pub struct HostLoad {
    /// The demand of the VMs that already ran on this host.
    pub running: Size,
    /// The demand of the VMs that restart on this host or move to it.
    pub restarted: Size,
    /// The number of VMs in `running`.
    pub vms: u64,
    /// The number of VMs in `restarted`.
    pub restarted_vms: u64,
    /// The VMs in `running`, and those in `restarted`.
    pub members: [Vec<VmIndex>; 2],
}

impl HostLoad {
    /// The total demand in one dimension.
    pub fn used(&self, dimension: Dimension) -> i64 {
        self.running[dimension].saturating_add(self.restarted[dimension])
    }
}

/// The demand on all hosts, in exact amounts.
pub struct Loads<'a> {
    /// The cluster of the hosts.
    pub cluster: &'a Cluster,
    changes: PlacementChanges,
    /// The load of each host.
    pub hosts: Vec<HostLoad>,
    /// The VMs of the misfit, and the shortage on the host that is the closest fit.
    misfit: Option<(Vec<VmIndex>, Shortage)>,
}

impl<'a> Loads<'a> {
    /// The loads without a failure. VMs that the placement leaves out count as down.
    pub fn without_failure(cluster: &'a Cluster, placement: &Placement) -> Loads<'a> {
        let units = cluster.unit_indices();
        let unplaced = units.filter(|unit| placement.host_of(*unit).is_none());
        let unplaced: Vec<UnitIndex> = unplaced.collect();
        let down = unplaced.iter().flat_map(|unit| &cluster.unit(*unit).vms);
        let changes = PlacementChanges {
            down: down.copied().collect(),
            misfit: unplaced.first().copied(),
            ..PlacementChanges::default()
        };
        Loads::with_changes(cluster, placement, changes)
    }

    /// Like [`Loads::without_failure`], except when the misfit comes from an offline host. All VMs
    /// of offline hosts then count as down, so that the shortfall equals that of the
    /// verdict.
    pub fn current(cluster: &'a Cluster, placement: &Placement) -> Loads<'a> {
        let is_on_offline_host = |unit: &UnitIndex| cluster.unit(*unit).off.is_some();
        let loads = Loads::without_failure(cluster, placement);
        let Some(misfit) = loads.changes.misfit.filter(is_on_offline_host) else {
            return loads;
        };
        let mut running = placement.clone();
        for unit in cluster.unit_indices().filter(is_on_offline_host) {
            running.0[unit] = None;
        }
        let changes = PlacementChanges {
            misfit: Some(misfit),
            ..Loads::without_failure(cluster, &running).changes
        };
        Loads::with_changes(cluster, &running, changes)
    }

    /// The loads after the restarts that the platform makes.
    pub fn expected(failures: &Failures<'a>, result: &FailureResult) -> Loads<'a> {
        let mut changes = placement_changes(failures, &result.expected);
        if !changes.cluster_stops {
            changes.down.clone_from(&result.down);
        }
        Loads::with_changes(failures.cluster(), failures.placement, changes)
    }

    /// The loads after the best possible restarts.
    pub fn best_case(failures: &Failures<'a>, result: &FailureResult) -> Loads<'a> {
        let changes = placement_changes(failures, &result.best_case);
        Loads::with_changes(failures.cluster(), failures.placement, changes)
    }

    /// The loads after some VMs move to a new host, or stop if their host is `None`.
    pub fn after_moves(
        cluster: &'a Cluster,
        placement: &Placement,
        moves: Vec<(VmIndex, Option<HostIndex>)>,
    ) -> Loads<'a> {
        let changes = PlacementChanges { moves, ..PlacementChanges::default() };
        Loads::with_changes(cluster, placement, changes)
    }

    /// The loads after a failure, with these VMs on a new host. One without a host stays down.
    pub fn after_restarts(
        cluster: &'a Cluster,
        placement: &Placement,
        failed: &[HostIndex],
        moves: Vec<(VmIndex, Option<HostIndex>)>,
    ) -> Loads<'a> {
        let down =
            Vec::from_iter(moves.iter().filter(|(_, host)| host.is_none()).map(|(vm, _)| *vm));
        let units = down
            .iter()
            .filter(|vm| cluster.vms[**vm].restarts)
            .filter_map(|vm| cluster.vms[*vm].unit);
        let misfit =
            units.max_by_key(|unit| cluster.kind_of(*unit).restart.demand[Dimension::Memory]);
        let changes =
            PlacementChanges { failed: failed.to_vec(), cluster_stops: false, moves, down, misfit };
        Loads::with_changes(cluster, placement, changes)
    }

    /// The loads after applying `changes` to `placement`.
    fn with_changes(
        cluster: &'a Cluster,
        placement: &Placement,
        changes: PlacementChanges,
    ) -> Loads<'a> {
        let current_host_of = |vm: VmIndex| placement.host_of(cluster.vms[vm].unit?);
        let has_failed = |host: &HostIndex| changes.failed.contains(host);
        // For each VM, `None` if it is unchanged, `Some(None)` if it stops, or else its new host.
        let mut targets = vec![None; cluster.vms.len()];
        for (vm, target) in &changes.moves {
            targets[*vm] = Some(*target);
        }
        let mut hosts = vec![HostLoad::default(); cluster.hosts.len()];
        let mut free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard)
            .after_failure_of(&changes.failed);
        for ((index, vm), target) in (0..).map(VmIndex).zip(&cluster.vms).zip(targets) {
            let current_host = current_host_of(index);
            let host_failed = current_host.as_ref().is_some_and(has_failed);
            // A failed host keeps the load of the VMs that it ran.
            if let Some(host) = current_host.filter(|_| host_failed || target.is_none()) {
                hosts[host].running += vm.claim.demand;
                hosts[host].vms += 1;
                hosts[host].members[0].push(index);
            }
            let mut claim = vm.claim.clone();
            if let Some(Some(target)) = target {
                if host_failed {
                    claim.demand = vm.to_restart;
                }
                hosts[target].restarted += claim.demand;
                hosts[target].restarted_vms += 1;
                hosts[target].members[1].push(index);
            }
            if let Some(host) = target.unwrap_or(current_host).filter(|host| !has_failed(host)) {
                free.put(&claim, host, 1);
            }
        }
        let misfit = changes.misfit.and_then(|unit| {
            let members = cluster.unit(unit).vms.iter().copied();
            let members: Vec<VmIndex> = members.filter(|vm| changes.down.contains(vm)).collect();
            let claim = match placement.host_of(unit) {
                Some(_) => cluster.restarted_claim(cluster.unit(unit).kind),
                None => &cluster.kind_of(unit).running,
            };
            let shortage = nearest_shortage(&free, claim)?;
            (shortage.missing > 0 && !members.is_empty()).then_some((members, shortage))
        });
        Loads { cluster, changes, hosts, misfit }
    }

    /// The misfit's shortage on the host that is the closest fit.
    pub fn shortage(&self) -> Option<Shortage> {
        self.misfit.as_ref().map(|(_, shortage)| *shortage)
    }

    /// The memory in KiB that a host has for VMs.
    pub fn usable_kib(&self, host: HostIndex) -> i64 {
        self.cluster.host(host).capacity[Dimension::Memory]
    }

    /// Whether a VM ran on a failed host, and so needs the memory of a restart.
    pub fn is_restarted(&self, vm: VmIndex) -> bool {
        self.failed().iter().any(|host| self.hosts[*host].members[0].binary_search(&vm).is_ok())
    }

    /// The first limit that a host exceeds, and by how much.
    pub fn excess(&self, host: HostIndex) -> Option<(Dimension, i64)> {
        let (load, host) = (&self.hosts[host], self.cluster.host(host));
        self.cluster.dimensions.iter().find_map(|dimension| {
            // VMs that already run may use the memory that a start must leave free.
            let tolerance = match dimension {
                Dimension::Memory if load.restarted_vms == 0 => host.kept_free_at_start,
                _ => 0,
            };
            let excess = load.used(*dimension) - host.capacity[*dimension] - tolerance;
            (excess > 0).then_some((*dimension, excess))
        })
    }

    /// The failed hosts.
    pub fn failed(&self) -> &[HostIndex] {
        &self.changes.failed
    }

    /// Whether a host runs VMs. It must be in service and working, in a cluster that has not stopped.
    pub fn is_serving(&self, host: HostIndex) -> bool {
        self.cluster.host(host).in_service
            && !self.failed().contains(&host)
            && !self.changes.cluster_stops
    }

    /// The VMs that must run and have no host. Those of the misfit come first.
    pub fn down_vms(&self) -> Vec<VmIndex> {
        let misfit = self.misfit.as_ref().map_or(&[][..], |(vms, _)| vms);
        let others = self.changes.down.iter().filter(|vm| !misfit.contains(vm));
        misfit.iter().chain(others).copied().collect()
    }

    /// The share of a host's usable memory that is in use, as a rounded percentage.
    pub fn memory_percent(&self, host: HostIndex) -> i64 {
        let used = self.hosts[host].used(Dimension::Memory);
        (used as f64 / self.usable_kib(host).max(1) as f64 * 100.0).round() as i64
    }

    /// The first serving host with the highest [`Self::memory_percent`].
    pub fn fullest_host(&self) -> Option<HostIndex> {
        let hosts = self.cluster.host_indices();
        hosts.filter(|host| self.is_serving(*host)).min_by_key(|host| -self.memory_percent(*host))
    }
}

/// Converts a failure outcome into placement changes.
fn placement_changes(failures: &Failures, outcome: &FailureOutcome) -> PlacementChanges {
    let (cluster, failed) = (failures.cluster(), outcome.failed.clone());
    if outcome.stops() {
        return PlacementChanges {
            down: failures.vms_on(&failed),
            failed,
            cluster_stops: true,
            ..PlacementChanges::default()
        };
    }
    let moves = outcome.fates.iter().filter_map(|(vm, outcome)| match outcome {
        VmOutcome::Restarts(host) | VmOutcome::HasRoom(host) | VmOutcome::Moves(host) => {
            Some((*vm, Some(*host)))
        }
        VmOutcome::ShutDown | VmOutcome::FindsNoRoom => Some((*vm, None)),
        _ => None,
    });
    // Choose the misfit. Prefer the unit that the verdict names, then a unit of
    // the reported kind, then the largest.
    let reported_set = failures.capacity_finding().filter(|set| {
        set.hosts.len() == failed.len() && failed.iter().all(|host| set.hosts.contains(host))
    });
    let reported = reported_set.and_then(|reported| reported.left_over.first().copied());
    let reported_kind = reported.map(|unit| cluster.unit(unit).kind);
    let reported_kind = reported_kind.or(outcome.lack.as_ref().map(|shortfall| shortfall.kind));
    let misfit = outcome.left_over.iter().copied().min_by_key(|unit| {
        let memory = cluster.kind_of(*unit).restart.demand[Dimension::Memory];
        (Some(*unit) != reported, Some(cluster.unit(*unit).kind) != reported_kind, -memory)
    });
    PlacementChanges {
        failed,
        cluster_stops: false,
        moves: moves.collect(),
        down: outcome.vms(VmOutcome::FindsNoRoom).collect(),
        misfit,
    }
}
