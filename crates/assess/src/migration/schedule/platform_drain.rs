//! Drains hosts with the platform's maintenance command.
//!
//! The platform chooses the targets. *Single moves*, which the administrator makes one at a time,
//! come first for VMs that the command leaves behind or refuses, and where it would fail, time out
//! or overfill a host.
//! An unknown scheduler is assumed to send the largest VM first, to the host with the most free memory.
//!
//! Invariant: the resulting placement has passed the audit, and the wave's tolerance describes it.

use std::cmp::Reverse;
use std::time::Duration;

use headroom_migration::mobility::Mobility;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::platform::MoveTool;
use headroom_model::model::{Plan, Priority, StorageKind};
use headroom_model::settings::Effort;
use headroom_model::settings::ranges::Case;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex, VmIndex};

use super::crossing::crossing_units;
use super::move_model::MoveModel;
use super::wave::{Attempt, WavePlanner};
use super::{
    HostSchedule, Limits, MoveKind, QuickReason, UnitMove, Wave, WaveCheck, WaveConcern, WaveDrain,
    WaveObstacle, drain,
};
use crate::migration::timeout::LongestTimes;

/// Up to this many single moves, each is tested for whether it is needed.
const MAX_PRUNED_MOVES: usize = 16;

/// Predicts the drains of one cluster.
pub trait DrainScheduler {
    /// The likely result of putting hosts into maintenance. `None` if the simulation takes too long.
    fn predict(&self, placement: &Placement, hosts: &[HostIndex]) -> Option<PredictedDrain>;
}

/// What a scheduler does in a drain.
pub struct PredictedDrain {
    /// Each VM that leaves its host, with its target, or with `None` if it has none.
    pub(crate) targets: Vec<(VmIndex, Option<HostIndex>)>,
    /// The VMs that are stopped and booted again.
    pub rebooted: Vec<VmIndex>,
    /// Whether every VM fits, in every interpretation of the plan.
    pub(crate) succeeds: bool,
}

/// Finds ordered moves that empty a host whose VMs fit only after others have moved.
type SpaceSearch<'a> = &'a dyn Fn(HostIndex) -> Option<Vec<UnitMove>>;

/// The drains of one placement on its platform.
pub struct DrainPlatform<'a> {
    pub(super) plan: &'a Plan,
    pub(super) cluster: &'a Cluster,
    pub(super) placement: &'a Placement,
    pub(super) effort: Effort,
    scheduler: Option<&'a dyn DrainScheduler>,
    moves: MoveModel<'a>,
    /// How a VM of each shape moves when it is alone.
    kinds: Vec<Option<MoveKind>>,
    make_space: SpaceSearch<'a>,
    /// For each unit, the longest time of its live migrations and their shortest timeout. Empty unless a
    /// timeout restarts the VM.
    timeouts: Vec<[Duration; 2]>,
}

impl<'a> DrainPlatform<'a> {
    /// Prepares the drains. The cluster and the scheduler are those of `plan`.
    pub fn new(
        plan: &'a Plan,
        cluster: &'a Cluster,
        placement: &'a Placement,
        scheduler: Option<&'a dyn DrainScheduler>,
        make_space: SpaceSearch<'a>,
        effort: Effort,
    ) -> DrainPlatform<'a> {
        let moves = MoveModel::from_plan(plan, cluster, &Case::LIKELY);
        let kinds = moves.kinds();
        let timeouts = Vec::new();
        let mut platform = DrainPlatform {
            plan,
            cluster,
            placement,
            effort,
            scheduler,
            moves,
            kinds,
            make_space,
            timeouts,
        };
        if let Some(mut times) = LongestTimes::new(plan) {
            let units = cluster.unit_indices();
            platform.timeouts =
                units.map(|unit| platform.time_and_timeout(unit, &mut times)).collect();
        }
        platform
    }

    /// Moves the VMs that the maintenance command would save by single live migrations instead.
    pub fn prefer_live(&mut self) {
        self.moves.prefer_live();
        self.kinds = self.moves.kinds();
    }

    fn time_and_timeout(&self, unit: UnitIndex, times: &mut LongestTimes) -> [Duration; 2] {
        let (vms, mut total, mut timeout) =
            (&self.cluster.unit(unit).vms, Duration::ZERO, Duration::MAX);
        for vm in vms {
            let group = &self.plan.vms[self.cluster.vms[*vm].group];
            if let Some(seconds) = group.migration_timeout_seconds
                && self.kinds[self.moves.shape(*vm)] == Some(MoveKind::Live)
            {
                total = total.saturating_add(times.of_vm(group, vms.len() as u32));
                timeout = timeout.min(Duration::from_secs(seconds.into()));
            }
        }
        [total, timeout]
    }

    /// The drain of some hosts at once. If they form one of the `planned` waves, it has that wave's targets.
    pub fn drain(
        &self,
        hosts: &[HostIndex],
        concurrency: u32,
        planned: &[Wave],
        check: WaveCheck,
    ) -> HostSchedule {
        let leaving = if hosts.len() > 1 { hosts } else { &[] };
        let planner = WavePlanner::for_hosts(self.cluster, self.placement, leaving, self.effort);
        let has_these_hosts = |wave: &&Wave| {
            wave.hosts.len() == hosts.len() && wave.hosts.iter().all(|host| hosts.contains(host))
        };
        let mut wave = match planned.iter().find(has_these_hosts) {
            Some(wave) => wave.clone(),
            None => self.confirm(&planner, planner.wave(hosts), check),
        };
        planner.explain(&mut wave);
        drain(&planner, &self.moves, Limits::from_plan(self.plan), wave, concurrency)
    }

    /// The number of VMs that the drain of one host shuts down.
    pub fn stopped_vm_count(&self, host: HostIndex) -> u32 {
        let planner = WavePlanner::for_hosts(self.cluster, self.placement, &[], self.effort);
        let wave = self.apply(&planner, planner.wave(&[host]));
        let can_move = |vm: &VmIndex| self.kinds[self.moves.shape(*vm)].is_some();
        let is_stopped = |unit: &UnitIndex| {
            self.placement.host_of(*unit) == Some(host)
                && (wave.down.iter().any(|(down, _)| down == unit)
                    || !self.cluster.unit(*unit).vms.iter().all(can_move))
        };
        let stopped = self.cluster.unit_indices().filter(is_stopped);
        stopped.map(|unit| self.cluster.unit(unit).vms.len() as u32).sum()
    }

    /// The wave as the platform drains it, with the tolerance that `check` confirms.
    ///
    /// Several hosts enter maintenance together. If the platform's targets are then worse than the
    /// planner's, the wave keeps the planner's.
    pub(super) fn confirm(&self, planner: &WavePlanner, wave: Wave, check: WaveCheck) -> Wave {
        let actual = planner.confirm(self.apply(planner, wave.clone()), check);
        if wave.hosts.len() == 1 || !self.has_drain_command() {
            return actual;
        }
        let is_unaided = actual.drain.is_by_platform;
        if is_unaided && actual.tolerates >= wave.tolerates {
            return actual;
        }
        let mut planned = planner.confirm(wave, check);
        if is_unaided && actual.tolerates >= planned.tolerates {
            return actual;
        }
        planned.drain.needs_planned_targets = true;
        planned
    }

    /// Replaces the planner's targets with those of the platform.
    fn apply(&self, planner: &WavePlanner, wave: Wave) -> Wave {
        let (remaining, down) = planner.without(&wave.hosts);
        let search = DrainSearch {
            platform: self,
            planner,
            hosts: &wave.hosts,
            remaining: &remaining,
            down: &down,
        };
        let Some((placement, drain)) = search.run(&wave) else {
            return wave;
        };
        if placement == wave.placement {
            return Wave { drain, ..wave };
        }
        let attempt =
            Attempt { placement, unplaced: Vec::new(), breaks_soft_rules: wave.breaks_soft_rules };
        let mut actual = planner.best_wave(&wave.hosts, &remaining, &[attempt], &down);
        if actual.tolerates < wave.tolerates && actual.doubt == Some(WaveObstacle::Undecided) {
            let finding = "On the hosts that the platform chooses, the drained VMs leave too little free capacity for a further failure.";
            actual.concern = Some(WaveConcern::new(finding.to_owned(), false));
        }
        Wave { drain, ..actual }
    }

    /// Whether the maintenance command moves VMs. Otherwise it only keeps new ones away.
    fn has_drain_command(&self) -> bool {
        let has_command = match self.plan.platform_facts().move_tool {
            MoveTool::ClusterExe | MoveTool::FirstPowerShell | MoveTool::Ganeti => false,
            _ => !stops_controller_first(self.plan),
        };
        has_command && !self.plan.platform.is_managed_kvm()
    }

    /// How many of these moves, from the first on, must be single so that the others finish within
    /// their timeouts. The command starts them all at once, so their times add up.
    fn count_beyond_timeout(&self, moves: &[UnitMove]) -> usize {
        let (mut total, mut timeout) = (Duration::ZERO, Duration::MAX);
        for (position, (unit, _)) in moves.iter().enumerate().rev() {
            let Some([time, limit]) = self.timeouts.get(unit.position()) else {
                break;
            };
            (total, timeout) = (total.saturating_add(*time), timeout.min(*limit));
            // A single move would not shorten the last migration.
            if total > timeout && position + 1 < moves.len() {
                return position + 1;
            }
        }
        0
    }

    /// Whether the maintenance command moves a VM by the method that the schedule assumes.
    fn is_moved_by_command(&self, index: VmIndex) -> bool {
        let (vm, tool) = (&self.cluster.vms[index], self.plan.platform_facts().move_tool);
        let group = &self.plan.vms[vm.group];
        let is_by_ha = matches!(tool, MoveTool::Proxmox | MoveTool::Libvirt);
        let is_managed = match tool {
            _ if is_by_ha => vm.restarts || vm.restarts_if_room,
            MoveTool::PowerShell => group.highly_available,
            // xapi moves nothing if one VM cannot run on every host or, with HA, is not protected.
            // Source: `compute_evacuation_plan_no_wlb` in xen-api.
            MoveTool::Xe => {
                let is_protected = group.highly_available && group.priority < Priority::Low;
                group.storage_hosts.is_empty()
                    && (is_protected || self.plan.policy.ha_enabled == Some(false))
            }
            _ => true,
        };
        let has_method = match self.kinds[self.moves.shape(index)] {
            Some(MoveKind::Live) => {
                !Mobility::in_drain(group, self.plan.platform).is_saved_by_drain()
            }
            Some(MoveKind::Quick(QuickReason::LowPriority)) => true,
            // Proxmox VE restarts only containers. For a VM, it attempts a live migration.
            Some(MoveKind::Quick(QuickReason::Restart)) if tool == MoveTool::Proxmox => {
                match group.id(vm.member) {
                    Some(id) => !id.starts_with("vm:"),
                    None => group.limited_by.devices.is_empty(),
                }
            }
            Some(MoveKind::Quick(QuickReason::Restart)) => is_by_ha,
            Some(MoveKind::Stopped) => tool == MoveTool::PowerShell,
            _ => false,
        };
        is_managed && has_method && !group.has_only_local_disks()
    }
}

/// Whether a host enters maintenance only once its Nutanix controller VM is off, which must wait
/// for the other VMs to leave.
pub fn stops_controller_first(plan: &Plan) -> bool {
    plan.platform_facts().move_tool == MoveTool::PowerCli
        && plan.storage_kind() == StorageKind::Nutanix
}

/// Chooses the single moves for one wave.
struct DrainSearch<'a> {
    platform: &'a DrainPlatform<'a>,
    planner: &'a WavePlanner<'a>,
    hosts: &'a [HostIndex],
    remaining: &'a Cluster,
    /// The units that no other host may run.
    down: &'a [UnitIndex],
}

impl DrainSearch<'_> {
    /// The placement after the drain, and its steps. `None` if some VM fits nowhere, or if the
    /// command cannot empty several hosts without help.
    fn run(&self, wave: &Wave) -> Option<(Placement, WaveDrain)> {
        let has_unplaced = wave.down.iter().any(|(unit, _)| !self.down.contains(unit));
        let is_by_platform = self.platform.has_drain_command();
        let assumed = self.assumed_placement().filter(|_| is_by_platform);
        let moves = if has_unplaced {
            let [host] = self.hosts else { return None };
            (self.platform.make_space)(*host)?
        } else {
            self.moves_to(assumed.as_ref().unwrap_or(&wave.placement))
        };
        let planned = self.after(&moves);
        if !self.is_valid(&planned) {
            return None;
        }
        // After the last move from another host, capacity only shrinks, so any order fits.
        let is_from_elsewhere = |position: &usize| {
            let unit = moves[*position].0;
            !self.planner.is_on(unit, self.hosts)
                || moves[..*position].iter().any(|(other, _)| *other == unit)
        };
        let (ordered, others) =
            moves.split_at((0..moves.len()).rfind(is_from_elsewhere).map_or(0, |last| last + 1));
        let mut drain =
            WaveDrain { single_moves: ordered.to_vec(), is_by_platform, ..WaveDrain::default() };
        if !is_by_platform {
            return Some((planned, drain));
        }
        let (mut optional, required): (Vec<UnitMove>, Vec<UnitMove>) =
            others.iter().partition(|(unit, _)| {
                self.remaining
                    .unit(*unit)
                    .vms
                    .iter()
                    .all(|vm| self.platform.is_moved_by_command(*vm))
            });
        drain.single_moves.extend(required);
        let slow_count = self.platform.count_beyond_timeout(&optional);
        drain.single_moves.extend(optional.drain(..slow_count));
        if assumed.is_some() {
            return Some((planned, drain));
        }
        if self.hosts.len() > 1 {
            return Some((self.outcome(&drain.single_moves)?.placement, drain));
        }
        let (needed, outcome) = self
            .fewest_single_moves(&drain.single_moves, &optional)
            .unwrap_or((optional, Outcome { placement: planned, rebooted: Vec::new() }));
        drain.rebooted = outcome.rebooted;
        // A VM that moves by a restart reboots its dependents, in a single move too.
        if !needed.is_empty()
            && let Some(scheduler) = &self.platform.scheduler
            && let Some(unaided) = scheduler.predict(&self.after(&drain.single_moves), self.hosts)
        {
            drain.rebooted.extend(unaided.rebooted);
            sort_by_key(&mut drain.rebooted, |vm| *vm);
            drain.rebooted.dedup();
        }
        drain.single_moves.extend(needed);
        Some((outcome.placement, drain))
    }

    /// For an unknown scheduler, the planner's most even placement if that is complete.
    fn assumed_placement(&self) -> Option<Placement> {
        if self.platform.scheduler.is_some() {
            return None;
        }
        let first =
            self.planner.attempts(self.hosts, self.remaining, self.down).into_iter().next()?;
        first.unplaced.is_empty().then_some(first.placement)
    }

    /// The units that are on the hosts in a placement, the largest first.
    fn occupants(&self, placement: &Placement) -> Vec<UnitIndex> {
        let mut units: Vec<UnitIndex> = self
            .remaining
            .unit_indices()
            .filter(|unit| placement.host_of(*unit).is_some_and(|host| self.hosts.contains(&host)))
            .collect();
        sort_by_key(&mut units, |unit| {
            Reverse(self.remaining.kind_of(*unit).running.demand[Dimension::Memory])
        });
        units
    }

    fn moves_to(&self, target: &Placement) -> Vec<UnitMove> {
        let units = self.occupants(self.platform.placement).into_iter();
        units.filter_map(|unit| Some((unit, target.host_of(unit)?))).collect()
    }

    /// The placement after these moves and the shutdowns.
    fn after(&self, moves: &[UnitMove]) -> Placement {
        let mut placement = self.platform.placement.clone();
        for (unit, host) in moves {
            placement.0[*unit] = Some(*host);
        }
        for unit in self.down {
            placement.0[*unit] = None;
        }
        placement
    }

    /// Whether the hosts are empty, and every moved unit fits and keeps running.
    fn is_valid(&self, placement: &Placement) -> bool {
        let before = self.platform.placement;
        let unmoved =
            before.0.iter().zip(&placement.0).map(|(old, new)| old.filter(|_| old == new));
        self.occupants(placement).is_empty()
            && crossing_units(self.platform.cluster, before, placement).is_empty()
            && audit::completed(self.remaining, &Placement(unmoved.collect()), placement).is_empty()
    }

    /// Adds optional moves until the command succeeds, and then removes those that it does not need.
    fn fewest_single_moves(
        &self,
        required: &[UnitMove],
        optional: &[UnitMove],
    ) -> Option<(Vec<UnitMove>, Outcome)> {
        let attempt = |chosen: Vec<UnitMove>| {
            let outcome = self.outcome(&[required, &chosen].concat())?;
            Some((chosen, outcome))
        };
        let mut counts = std::iter::successors(Some(0), |count| {
            (*count < optional.len()).then(|| (count * 2).clamp(1, optional.len()))
        });
        let mut best = counts.find_map(|count| attempt(optional[..count].to_vec()))?;
        if (2..=MAX_PRUNED_MOVES).contains(&best.0.len()) {
            for position in (0..best.0.len()).rev() {
                let mut fewer = best.0.clone();
                fewer.remove(position);
                best = attempt(fewer).unwrap_or(best);
            }
        }
        Some(best)
    }

    /// The result of the command after these moves. `None` if it may fail or overfill a host.
    fn outcome(&self, single_moves: &[UnitMove]) -> Option<Outcome> {
        let (cluster, mut placement) = (self.platform.cluster, self.after(single_moves));
        let mut rebooted = Vec::new();
        if let Some(scheduler) = &self.platform.scheduler {
            let prediction = scheduler
                .predict(&placement, self.hosts)
                .filter(|prediction| prediction.succeeds)?;
            for (vm, host) in &prediction.targets {
                let unit = cluster.vms[*vm].unit?;
                if self.down.contains(&unit) {
                    continue;
                }
                if single_moves.iter().any(|(moved, _)| *moved == unit) {
                    return None;
                }
                placement.0[unit] = Some((*host)?);
            }
            rebooted = prediction.rebooted;
        } else {
            self.spread(&mut placement)?;
        }
        self.is_valid(&placement).then_some(Outcome { placement, rebooted })
    }

    /// Moves the hosts' units as an unknown scheduler is assumed to.
    fn spread(&self, placement: &mut Placement) -> Option<()> {
        let mut others = placement.clone();
        let units = self.occupants(placement);
        for unit in &units {
            others.0[*unit] = None;
        }
        let views = self.planner.state(self.remaining, &others).0.before;
        let mut free = views.ignored.unwrap_or(views.obeyed);
        for unit in units {
            let claim = &self.remaining.kind_of(unit).running;
            let host = free
                .open_hosts()
                .filter(|host| free.accepts(claim, *host))
                .min_by_key(|host| -free.on_host(*host)[Dimension::Memory])?;
            free.put(claim, host, 1);
            placement.0[unit] = Some(host);
        }
        Some(())
    }
}

/// The result of the maintenance command.
struct Outcome {
    placement: Placement,
    rebooted: Vec<VmIndex>,
}
