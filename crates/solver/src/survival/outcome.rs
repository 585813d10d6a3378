//! The outcome of one simultaneous failure: where each VM restarts, and which VMs stay down.

use crate::base::sorting::{sort_by, sort_by_key};
use crate::packing::{by_kind, take};

use crate::audit::{self, Claimed};
use crate::base::problem::Problem;
use crate::cluster::{Claim, Cluster, HostIndex, Placement, Rooms, UnitIndex, VmIndex};
use crate::packing::bounds::Reason;
use crate::packing::{Assignment, assign_units};
use crate::settings::Effort;
use crate::survival::by_priority::by_priority;
use crate::survival::restart::{Restart, Restarts};
use crate::survival::vm_outcome::of_vm;
use crate::survival::{
    self, ClusterHealth, Health, LeftOver, PlacementState, ShedVms, Verdict, VmOutcome,
};

/// The outcome of failing the hosts that a user selects.
#[derive(Debug, Clone, PartialEq)]
pub struct FailureOutcome {
    /// The hosts that failed.
    pub failed: Vec<HostIndex>,
    /// The fault domain or site that failed as a whole, with whatever else stands there; `None`:
    /// these hosts and nothing else.
    pub domain: Option<String>,
    /// Whether the cluster keeps its votes and its data: without them it stops, and nothing
    /// restarts.
    pub standing: ClusterHealth,
    /// Whether there is room for everything that must restart, and whether that is proved.
    pub verdict: Verdict,
    /// What becomes of each VM that the failure touches, by units: all that is told about VMs.
    pub fates: Vec<(VmIndex, VmOutcome)>,
    /// Where there is room for each unit to restart; some may be missing.
    pub restarts: Vec<(UnitIndex, HostIndex)>,
    /// Units on surviving hosts that are moved to make room, and where to.
    pub moves: Vec<(UnitIndex, HostIndex)>,
    /// VMs that may stay down, and do: not restarted, or shut down to make room.
    pub shed: Vec<VmIndex>,
    /// Units that stay down.
    pub left_over: Vec<UnitIndex>,
    /// What the best attempt lacked; `None`: nothing stays down.
    pub lack: Option<LeftOver>,
    /// Why no arrangement exists, if that is proved.
    pub reason: Option<Reason>,
    /// That restarts were found which did not pass the independent checker, and are withheld.
    pub withheld: Option<Box<Problem>>,
}

impl FailureOutcome {
    /// The outcome when these hosts fail simultaneously with the given placement. The caller has
    /// already checked quorum and storage.
    #[doc(hidden)]
    pub fn of(
        cluster: &Cluster,
        placement: &Placement,
        failed: &[HostIndex],
        standing: ClusterHealth,
        effort: Effort,
    ) -> FailureOutcome {
        let state = PlacementState::new(cluster, placement);
        FailureOutcome::in_state(&state, placement, failed, standing, effort)
    }

    /// The same for a placement that is already prepared.
    #[doc(hidden)]
    pub fn in_state(
        state: &PlacementState,
        placement: &Placement,
        failed: &[HostIndex],
        standing: ClusterHealth,
        effort: Effort,
    ) -> FailureOutcome {
        let cluster = state.cluster;
        let mut outcome = FailureOutcome {
            failed: failed.to_vec(),
            domain: None,
            standing,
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
                    outcome.name_rearranged(cluster, placement, &restarts)
                } else {
                    let spread = by_priority(state, placement, failed);
                    if spread.left_over.is_empty() {
                        outcome.restarts = spread.restarts
                    } else {
                        outcome.name_restarts(cluster, placement, &restarts.puts)
                    }
                }
            }
            Restart::Impossible(left, reason) => {
                outcome.verdict = Verdict::Fails;
                let is_told = !matches!(reason, Reason::FitsNowhere { .. });
                outcome.reason = Some(reason);
                outcome.leave(cluster, placement, left);
                outcome.start_by_priority(state, placement, is_told);
            }
            Restart::Undecided(left) => {
                outcome.verdict = Verdict::Undecided;
                outcome.leave(cluster, placement, left);
                outcome.start_by_priority(state, placement, true);
            }
        }
        outcome.shed(cluster, placement, breaks_soft_exclusion);
        outcome.pass(cluster, placement);
        outcome.decide(cluster, placement);
        outcome
    }

    /// Whether everything that must restart does, in a cluster that goes on.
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

    /// Withholds what the independent checker finds something wrong with.
    fn pass(&mut self, cluster: &Cluster, placement: &Placement) {
        let Some(violation) = audit::restarts(cluster, placement, self.claimed())
            .into_iter()
            .next()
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
        let restarting = cluster.unit_indices();
        let lost = restarting
            .filter(|unit| cluster.kind_of(*unit).restarts && self.is_lost(placement, *unit));
        self.left_over = lost.collect();
    }

    /// Names the best attempt and what it leaves over.
    fn leave(&mut self, cluster: &Cluster, placement: &Placement, left: LeftOver) {
        self.name_restarts(cluster, placement, &left.puts);
        self.lack = Some(left);
    }

    /// What matters most restarts first, where that leaves something over as well.
    fn start_by_priority(
        &mut self,
        situation: &PlacementState,
        placement: &Placement,
        is_told: bool,
    ) {
        if !is_told || situation.fixed.is_some() {
            return;
        }
        let found = by_priority(situation, placement, &self.failed);
        if found.are_told_apart && !found.left_over.is_empty() {
            self.restarts = found.restarts;
            self.left_over = found.left_over;
            sort_by(&mut self.left_over, Ord::cmp);
        }
    }

    fn is_lost(&self, placement: &Placement, unit: UnitIndex) -> bool {
        let host = placement.host_of(unit);
        host.is_some_and(|host| self.failed.contains(&host))
    }

    /// Which unit of the failed hosts restarts where, and which stays down.
    fn name_restarts(&mut self, cluster: &Cluster, placement: &Placement, puts: &[Assignment]) {
        let lost = cluster
            .unit_indices()
            .filter(|unit| cluster.kind_of(*unit).restarts && self.is_lost(placement, *unit));
        let mut waiting = by_kind(cluster, lost);
        for put in puts {
            let restarted = take(&mut waiting, *put).map(|unit| (unit, put.host));
            self.restarts.extend(restarted);
        }
        sort_by(&mut self.restarts, Ord::cmp);
        self.left_over = waiting.into_iter().flatten().collect();
        sort_by(&mut self.left_over, Ord::cmp);
    }

    /// Which unit goes where if survivors may be moved: as many as possible stay.
    fn name_rearranged(&mut self, cluster: &Cluster, placement: &Placement, restarts: &Restarts) {
        let units: Vec<UnitIndex> = cluster
            .unit_indices()
            .filter(|unit| {
                if self.is_lost(placement, *unit) {
                    cluster.kind_of(*unit).restarts
                } else {
                    cluster.is_movable(cluster.unit(*unit).kind)
                }
            })
            .collect();
        let home = |unit| placement.host_of(unit);
        let kind = |unit: UnitIndex| {
            let kind = cluster.unit(unit).kind;
            if self.is_lost(placement, unit) || restarts.moved_as_restarted {
                kind
            } else {
                cluster.moved_as(kind)
            }
        };
        let arranged = assign_units(cluster, &restarts.puts, units.clone(), kind, home);
        for unit in units {
            match arranged.host_of(unit) {
                Some(host) if self.is_lost(placement, unit) => self.restarts.push((unit, host)),
                Some(host) if home(unit) != Some(host) => self.moves.push((unit, host)),
                Some(_) => {}
                None => self.left_over.push(unit),
            }
        }
    }

    /// Finds out which of the VMs that may stay down need not: one after another, the more
    /// important first, each keeps running or restarts where there is still room. None is shut down
    /// for one that is no more important.
    fn shed(&mut self, cluster: &Cluster, placement: &Placement, ignore_exclusions: bool) {
        if !cluster.sheds() || self.failed.is_empty() {
            return;
        }
        let mut hosts = placement.0.clone();
        for unit in cluster.unit_indices() {
            if self.is_lost(placement, unit) {
                hosts[unit] = None;
            }
        }
        for (unit, host) in self.restarts.iter().chain(&self.moves) {
            hosts[*unit] = Some(*host);
        }
        let mut rooms = Rooms::empty(cluster, !ignore_exclusions).after_loss_of(&self.failed);
        for unit in cluster.unit_indices() {
            let kind = cluster.kind_of(unit);
            match hosts[unit] {
                Some(host) if self.is_lost(placement, unit) => rooms.put(&kind.restart, host, 1),
                Some(host) => rooms.put(&kind.kept, host, 1),
                None => {}
            }
        }
        let indices = (0..cluster.vms.len() as u32).map(VmIndex);
        let mut vms: Vec<VmIndex> = indices.filter(|vm| cluster.vms[*vm].sheddable).collect();
        sort_by_key(&mut vms, |vm| {
            let entry = &cluster.vms[*vm];
            let is_down = entry.unit.is_some_and(|unit| self.is_lost(placement, unit));
            (entry.priority, is_down, *vm)
        });
        for index in vms {
            let vm = &cluster.vms[index];
            let Some(unit) = vm.unit else { continue };
            let lost = self.is_lost(placement, unit);
            if (lost && !vm.restarts_if_room) || placement.host_of(unit).is_none() {
                continue;
            }
            let claim = Claim {
                demand: if lost { vm.to_restart } else { vm.claim.demand },
                ..vm.claim.clone()
            };
            let takes = |host: &HostIndex| rooms.accepts(&claim, *host);
            let host = match hosts[unit] {
                Some(host) => Some(host).filter(takes),
                // It shares a host with VMs that stay down.
                None if self.left_over.contains(&unit) => None,
                None => rooms.open_hosts().find(takes),
            };
            match host {
                Some(host) => {
                    rooms.put(&claim, host, 1);
                    if lost && hosts[unit].is_none() {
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

    /// The VMs that this becomes of.
    pub fn vms(&self, fate: VmOutcome) -> impl Iterator<Item = VmIndex> + '_ {
        let alike = self.fates.iter().filter(move |(_, other)| *other == fate);
        alike.map(|(vm, _)| *vm)
    }

    /// The VMs that restart, each with its new host.
    pub fn restarted(&self) -> impl Iterator<Item = (VmIndex, HostIndex)> + '_ {
        self.fates.iter().filter_map(|(vm, fate)| match fate {
            VmOutcome::Restarts(host) => Some((*vm, *host)),
            _ => None,
        })
    }

    /// The VMs that are moved to free capacity, each with its new host.
    pub fn moved(&self) -> impl Iterator<Item = (VmIndex, HostIndex)> + '_ {
        self.fates.iter().filter_map(|(vm, fate)| match fate {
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
        self.standing.footing() == Health::Lost
    }

    /// Decides about each VM, once it is known what has room.
    fn decide(&mut self, cluster: &Cluster, placement: &Placement) {
        let mut places: Vec<Option<HostIndex>> = vec![None; cluster.units.len()];
        for (unit, host) in self.restarts.iter().chain(&self.moves) {
            places[*unit] = Some(*host);
        }
        let mut fates = Vec::new();
        let affects_others = self.stops() || !self.shed.is_empty();
        for unit in cluster.unit_indices() {
            let Some(home) = placement.host_of(unit) else {
                continue;
            };
            let is_lost = self.failed.contains(&home);
            if !is_lost && !affects_others && places[unit].is_none() {
                continue;
            }
            for index in &cluster.unit(unit).vms {
                let is_shed = self.shed.binary_search(index).is_ok();
                let fate = if self.stops() {
                    Some(VmOutcome::Stops)
                } else {
                    of_vm(&cluster.vms[*index], is_lost, is_shed, places[unit])
                };
                fates.extend(fate.map(|fate| (*index, fate)));
            }
        }
        self.fates = fates;
    }
}
