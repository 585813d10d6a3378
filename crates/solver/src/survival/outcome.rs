//! The outcome of one simultaneous failure: where each VM restarts, and which VMs stay down.
//!
//! A *unit* is one VM, or several that must share a host. Identical units have the same *kind*. A
//! *sheddable* VM may stay down or be shut down to free capacity. The stages are:
//!
//! - Solve the required restarts. The solver's assignments (`puts`) are counts per kind and host,
//!   which are then mapped to individual units.
//! - Give the remaining capacity to sheddable VMs.
//! - Run the independent checker, which may discard the plan.
//! - Derive each VM's outcome (`fates`) from the plan that remains.
//!
//! Invariant: a restart plan is reported only if it passes the independent checker.

use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_model::settings::Effort;

use crate::audit::{self, Claimed};
use crate::cluster::{Claim, Cluster, FreeCapacity, HostIndex, Placement, UnitIndex, VmIndex};
use crate::packing::bounds::Reason;
use crate::packing::{Assignment, assign_units};
use crate::packing::{queues_by_kind, take_units};
use crate::survival::by_priority::restart_by_priority;
use crate::survival::restart::{Restart, Restarts};
use crate::survival::vm_outcome::for_vm;
use crate::survival::{
    self, ClusterHealth, Health, LeftOver, PlacementState, ShedVms, Verdict, VmOutcome,
};

/// The outcome of failing the hosts that a user selects.
#[derive(Debug, Clone, PartialEq)]
pub struct FailureOutcome {
    /// The hosts that failed.
    pub failed: Vec<HostIndex>,
    /// The fault domain or site that failed as a whole, including any witness or storage in it.
    /// `None` if only the hosts failed.
    pub domain: Option<String>,
    /// The health of quorum and storage. If either is lost, the cluster stops and nothing restarts.
    pub standing: ClusterHealth,
    /// Whether capacity suffices for all VMs that must restart.
    pub verdict: Verdict,
    /// The outcome of each affected VM, ordered by unit. Reports about individual VMs use only this
    /// list.
    pub fates: Vec<(VmIndex, VmOutcome)>,
    /// The new host of each unit that can restart.
    pub restarts: Vec<(UnitIndex, HostIndex)>,
    /// The new host of each surviving unit that is moved to free capacity.
    pub moves: Vec<(UnitIndex, HostIndex)>,
    /// VMs that are not restarted or are shut down to free capacity, as the policy permits.
    pub shed: Vec<VmIndex>,
    /// Units that stay down.
    pub left_over: Vec<UnitIndex>,
    /// The best incomplete attempt and its shortfall. `None` if every unit restarts or the plan is
    /// withheld.
    pub lack: Option<LeftOver>,
    /// The proof that no restart plan exists, if there is one.
    pub reason: Option<Reason>,
    /// The warning to show if a restart plan failed the independent checker and is withheld.
    pub withheld: Option<Box<Problem>>,
}

impl FailureOutcome {
    /// The outcome when these hosts fail simultaneously with the given placement. The caller has
    /// already checked quorum and storage.
    pub fn simulate(
        cluster: &Cluster,
        placement: &Placement,
        failed: &[HostIndex],
        health: ClusterHealth,
        effort: Effort,
    ) -> FailureOutcome {
        let state = PlacementState::new(cluster, placement);
        FailureOutcome::simulate_in(&state, placement, failed, health, effort)
    }

    /// Like [`FailureOutcome::simulate`], but reuses the prepared `state` of the placement.
    pub fn simulate_in(
        state: &PlacementState,
        placement: &Placement,
        failed: &[HostIndex],
        health: ClusterHealth,
        effort: Effort,
    ) -> FailureOutcome {
        let cluster = state.cluster;
        let mut outcome = FailureOutcome {
            failed: failed.to_vec(),
            domain: None,
            standing: health,
            verdict: Verdict::Survives,
            fates: Vec::new(),
            restarts: Vec::new(),
            moves: Vec::new(),
            shed: Vec::new(),
            left_over: Vec::new(),
            lack: None,
            reason: None,
            withheld: None,
        };
        let mut breaks_soft_exclusion = false;
        match survival::test(state, failed, effort) {
            Restart::Complete(restarts) => {
                breaks_soft_exclusion = restarts.breaks_soft_exclusion;
                if restarts.rearranged {
                    outcome.assign_rearranged(cluster, placement, &restarts)
                } else {
                    // Prefer restarts in priority order. If they leave a unit down, use the
                    // solver's complete plan.
                    let prioritized = restart_by_priority(state, placement, failed);
                    if prioritized.left_over.is_empty() {
                        outcome.restarts = prioritized.restarts
                    } else {
                        outcome.assign_restarts(cluster, placement, &restarts.puts)
                    }
                }
            }
            Restart::Impossible(attempt, reason) => {
                outcome.verdict = Verdict::Fails;
                outcome.reason = Some(reason);
                outcome.record_best_attempt(cluster, placement, attempt);
                outcome.apply_priorities(state, placement);
            }
            Restart::Undecided(attempt) => {
                outcome.verdict = Verdict::Undecided;
                outcome.record_best_attempt(cluster, placement, attempt);
                outcome.apply_priorities(state, placement);
            }
        }
        outcome.place_sheddable(cluster, placement, breaks_soft_exclusion);
        outcome.withhold_if_invalid(cluster, placement);
        outcome.record_vm_outcomes(cluster, placement);
        outcome
    }

    /// The combined verdict on capacity, quorum and storage.
    pub fn overall(&self) -> Verdict {
        self.standing.and(self.verdict)
    }

    /// The part of this outcome that the independent checker verifies.
    pub fn claimed(&self) -> Claimed<'_> {
        Claimed {
            failed: &self.failed,
            restarts: &self.restarts,
            moves: &self.moves,
            shed: &self.shed,
            all_restart: self.verdict == Verdict::Survives,
        }
    }

    /// Discards the restart plan and records a warning if the independent checker finds a
    /// violation.
    fn withhold_if_invalid(&mut self, cluster: &Cluster, placement: &Placement) {
        let Some(violation) =
            audit::restarts(cluster, placement, self.claimed()).into_iter().next()
        else {
            return;
        };
        self.withheld = Some(Box::new(audit::withheld("A restart plan", &violation)));
        if self.verdict == Verdict::Survives {
            self.verdict = Verdict::Undecided;
        }
        self.restarts.clear();
        self.moves.clear();
        self.shed.clear();
        self.lack = None;
        let units = cluster.unit_indices();
        let affected = units.filter(|unit| {
            cluster.kind_of(*unit).restarts && self.is_on_failed_host(placement, *unit)
        });
        self.left_over = affected.collect();
    }

    /// Records the restarts and the unplaced units of an incomplete attempt.
    fn record_best_attempt(&mut self, cluster: &Cluster, placement: &Placement, attempt: LeftOver) {
        self.assign_restarts(cluster, placement, &attempt.puts);
        self.lack = Some(attempt);
    }

    /// Replaces an incomplete plan with restarts in priority order, if priorities differ and that
    /// plan is incomplete too.
    fn apply_priorities(&mut self, state: &PlacementState, placement: &Placement) {
        let fits_nowhere = matches!(self.reason, Some(Reason::FitsNowhere { .. }));
        let may_rearrange = state.fixed.is_some();
        if fits_nowhere || may_rearrange {
            return;
        }
        let prioritized = restart_by_priority(state, placement, &self.failed);
        if prioritized.priorities_differ && !prioritized.left_over.is_empty() {
            self.restarts = prioritized.restarts;
            self.left_over = prioritized.left_over;
            sort_by(&mut self.left_over, Ord::cmp);
        }
    }

    fn is_on_failed_host(&self, placement: &Placement, unit: UnitIndex) -> bool {
        let host = placement.host_of(unit);
        host.is_some_and(|host| self.failed.contains(&host))
    }

    /// Distributes the units of the failed hosts over `assignments`. The remaining units stay down.
    fn assign_restarts(
        &mut self,
        cluster: &Cluster,
        placement: &Placement,
        assignments: &[Assignment],
    ) {
        let affected = cluster.unit_indices().filter(|unit| {
            cluster.kind_of(*unit).restarts && self.is_on_failed_host(placement, *unit)
        });
        let mut queues = queues_by_kind(cluster, affected);
        for assignment in assignments {
            let restarted =
                take_units(&mut queues, *assignment).map(|unit| (unit, assignment.host));
            self.restarts.extend(restarted);
        }
        sort_by(&mut self.restarts, Ord::cmp);
        self.left_over = queues.into_iter().flatten().collect();
        sort_by(&mut self.left_over, Ord::cmp);
    }

    /// Derives the restarts and moves of a rearrangement, leaving as many units as possible on
    /// their hosts.
    fn assign_rearranged(&mut self, cluster: &Cluster, placement: &Placement, restarts: &Restarts) {
        let units: Vec<UnitIndex> = cluster
            .unit_indices()
            .filter(|unit| {
                if self.is_on_failed_host(placement, *unit) {
                    cluster.kind_of(*unit).restarts
                } else {
                    cluster.is_movable(cluster.unit(*unit).kind)
                }
            })
            .collect();
        let home = |unit| placement.host_of(unit);
        // This must match the kind under which the solver packed the unit.
        let kind = |unit: UnitIndex| {
            let kind = cluster.unit(unit).kind;
            if self.is_on_failed_host(placement, unit) || restarts.moved_as_restarted {
                kind
            } else {
                cluster.migration_kind(kind)
            }
        };
        let rearranged = assign_units(cluster, &restarts.puts, units.clone(), kind, home);
        for unit in units {
            match rearranged.host_of(unit) {
                Some(host) if self.is_on_failed_host(placement, unit) => {
                    self.restarts.push((unit, host))
                }
                Some(host) if home(unit) != Some(host) => self.moves.push((unit, host)),
                Some(_) => {}
                None => self.left_over.push(unit),
            }
        }
        // A unit that stays could take the capacity of a sheddable VM.
        if !cluster.sheds() {
            self.drop_needless_moves(cluster, placement, restarts.breaks_soft_exclusion);
        }
    }

    /// Leaves each unit that still fits there on its host. The packing ignores where units run.
    fn drop_needless_moves(
        &mut self,
        cluster: &Cluster,
        placement: &Placement,
        ignore_exclusions: bool,
    ) {
        let mut free = self.capacity_afterward(cluster, placement, ignore_exclusions);
        let mut earlier_count = usize::MAX;
        while self.moves.len() < earlier_count {
            earlier_count = self.moves.len();
            self.moves.retain(|(unit, target)| {
                let claim = &cluster.kind_of(*unit).kept;
                free.take_back(claim, *target, 1);
                let home = placement.host_of(*unit).filter(|home| free.accepts(claim, *home));
                free.put(claim, home.unwrap_or(*target), 1);
                home.is_none()
            });
        }
    }

    /// Keeps or restarts each sheddable VM that still fits, and adds the others to `shed`.
    ///
    /// VMs are taken by priority, and running VMs first within a priority. A VM is therefore shut
    /// down only for a more important one.
    /// `ignore_exclusions` is set if the required restarts already break soft anti-affinity.
    fn place_sheddable(
        &mut self,
        cluster: &Cluster,
        placement: &Placement,
        ignore_exclusions: bool,
    ) {
        if !cluster.sheds() || self.failed.is_empty() {
            return;
        }
        let mut hosts = self.hosts_afterward(cluster, placement);
        let mut free = self.capacity_afterward(cluster, placement, ignore_exclusions);
        for index in self.sheddable_by_priority(cluster, placement) {
            let vm = &cluster.vms[index];
            let Some(unit) = vm.unit else { continue };
            let host_failed = self.is_on_failed_host(placement, unit);
            if (host_failed && !vm.restarts_if_room) || placement.host_of(unit).is_none() {
                continue;
            }
            let claim = Claim {
                demand: if host_failed { vm.to_restart } else { vm.claim.demand },
                ..vm.claim.clone()
            };
            let accepts = |host: &HostIndex| free.accepts(&claim, *host);
            let host = match hosts[unit] {
                Some(host) => Some(host).filter(accepts),
                // The VM must share a host with VMs that stay down.
                None if self.left_over.contains(&unit) => None,
                None => free.open_hosts().find(accepts),
            };
            match host {
                Some(host) => {
                    free.put(&claim, host, 1);
                    if host_failed && hosts[unit].is_none() {
                        self.restarts.push((unit, host));
                        hosts[unit] = Some(host);
                    }
                }
                None => self.shed.push(index),
            }
        }
        sort_by(&mut self.restarts, Ord::cmp);
        sort_by(&mut self.shed, Ord::cmp);
    }

    /// The capacity that the VMs that must run leave. Neither `restart` nor `kept` includes sheddable VMs.
    fn capacity_afterward<'a>(
        &self,
        cluster: &'a Cluster,
        placement: &Placement,
        ignore_exclusions: bool,
    ) -> FreeCapacity<'a> {
        let mut free =
            FreeCapacity::empty(cluster, !ignore_exclusions).after_failure_of(&self.failed);
        for (unit, host) in cluster.unit_indices().zip(self.hosts_afterward(cluster, placement)) {
            let kind = cluster.kind_of(unit);
            match host {
                Some(host) if self.is_on_failed_host(placement, unit) => {
                    free.put(&kind.restart, host, 1)
                }
                Some(host) => free.put(&kind.kept, host, 1),
                None => {}
            }
        }
        free
    }

    /// The host of each unit after the restarts and moves so far.
    fn hosts_afterward(&self, cluster: &Cluster, placement: &Placement) -> Vec<Option<HostIndex>> {
        let mut hosts = placement.0.clone();
        for unit in cluster.unit_indices() {
            if self.is_on_failed_host(placement, unit) {
                hosts[unit] = None;
            }
        }
        for (unit, host) in self.restarts.iter().chain(&self.moves) {
            hosts[*unit] = Some(*host);
        }
        hosts
    }

    fn sheddable_by_priority(&self, cluster: &Cluster, placement: &Placement) -> Vec<VmIndex> {
        let indices = (0..cluster.vms.len() as u32).map(VmIndex);
        let mut vms: Vec<VmIndex> = indices.filter(|vm| cluster.vms[*vm].sheddable).collect();
        sort_by_key(&mut vms, |vm| {
            let entry = &cluster.vms[*vm];
            let is_down = entry.unit.is_some_and(|unit| self.is_on_failed_host(placement, unit));
            (entry.priority, is_down, *vm)
        });
        vms
    }

    /// The VMs that have the given outcome.
    pub fn vms(&self, outcome: VmOutcome) -> impl Iterator<Item = VmIndex> + '_ {
        let matching = self.fates.iter().filter(move |(_, other)| *other == outcome);
        matching.map(|(vm, _)| *vm)
    }

    /// The VMs that restart, each with its new host.
    pub fn restarted(&self) -> impl Iterator<Item = (VmIndex, HostIndex)> + '_ {
        self.fates.iter().filter_map(|(vm, outcome)| match outcome {
            VmOutcome::Restarts(host) => Some((*vm, *host)),
            _ => None,
        })
    }

    /// The VMs that are moved to free capacity, each with its new host.
    pub fn moved(&self) -> impl Iterator<Item = (VmIndex, HostIndex)> + '_ {
        self.fates.iter().filter_map(|(vm, outcome)| match outcome {
            VmOutcome::Moves(host) => Some((*vm, *host)),
            _ => None,
        })
    }

    /// The VMs that stay down or are shut down, as the policy permits.
    pub fn shed_vms(&self) -> ShedVms {
        ShedVms {
            stay_down: self.vms(VmOutcome::StaysDown).collect(),
            shut_down: self.vms(VmOutcome::ShutDown).collect(),
        }
    }

    /// Whether the cluster stops, so that no VM runs.
    pub fn stops(&self) -> bool {
        self.standing.overall() == Health::Lost
    }

    /// Derives the outcome of each affected VM from the restarts, moves and shed VMs.
    fn record_vm_outcomes(&mut self, cluster: &Cluster, placement: &Placement) {
        let mut targets: Vec<Option<HostIndex>> = vec![None; cluster.units.len()];
        for (unit, host) in self.restarts.iter().chain(&self.moves) {
            targets[*unit] = Some(*host);
        }
        let mut outcomes = Vec::new();
        let affects_others = self.stops() || !self.shed.is_empty();
        for unit in cluster.unit_indices() {
            let Some(home) = placement.host_of(unit) else {
                continue;
            };
            let host_failed = self.failed.contains(&home);
            if !host_failed && !affects_others && targets[unit].is_none() {
                continue;
            }
            for index in &cluster.unit(unit).vms {
                // `place_sheddable` has sorted the list.
                let is_shed = self.shed.binary_search(index).is_ok();
                let outcome = if self.stops() {
                    Some(VmOutcome::Stops)
                } else {
                    for_vm(&cluster.vms[*index], host_failed, is_shed, targets[unit])
                };
                outcomes.extend(outcome.map(|outcome| (*index, outcome)));
            }
        }
        self.fates = outcomes;
    }
}
