//! Discrete-event simulation of migrations that share links and storage.
//!
//! A migration gets capacity / n of each resource that it uses, where n counts the migrations at
//! the busier of its two ends. The resources are the source's outgoing links and writes, and the
//! target's incoming links and reads. Time is in whole microseconds, and work in whole millionths
//! of a byte.
//!
//! Invariant: capacity is never exceeded and unused shares are not redistributed, so times are not
//! understated.
//!
//! Assumptions:
//! 1. Links are full duplex.
//! 2. Units leave a host in order, up to the concurrency limit, and the VMs of a unit leave
//!    sequentially. On most platforms only migrations that are copying count, while the same number
//!    are in setup and others resume. Single moves come first, one at a time.
//! 3. A host is patched as soon as it is empty, and its VMs return immediately afterward. The next
//!    wave starts when all have returned and storage has resynchronized.
//!
//! A *wave* is a set of hosts that are patched together, and a *lane* is the timeline of one of
//! them. A *unit* is a VM, or VMs that must share a host. VMs of one *shape* move in the same way.
//! *Slots* enforce the concurrency limit, and a job's *claim* is the kind of slot that it occupies.
//!
//! A job starts in `waiting`, and runs each stage in `events`. Where setup has slots of its own,
//! the job waits in `prepared` between setup and copy. Each VM's finished move becomes a `Step`.

use std::cell::OnceCell;
use std::rc::Rc;
use std::time::Duration;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};

use super::events::EventQueue;
use super::move_model::{MoveModel, RESUME_STAGE, StagedMove};
use super::sharing::{Activity, micros, stage_work};
use super::slots::{MigrationSlots, MoveClaim};
use super::{Lane, Limits, MoveKind, Schedule, ShutdownReason, Step, Wave};

/// The waves to simulate, and the limits that apply to them.
pub(super) struct SimulationInput<'a> {
    pub(super) cluster: &'a Cluster,
    /// The placement before and after each wave.
    pub(super) placement: &'a Placement,
    pub(super) waves: &'a [Wave],
    /// The time to patch a drained host. `None` for a drain, after which the host stays empty.
    pub(super) patch_time: Option<Duration>,
    pub(super) limits: Limits,
}

/// Simulates all waves, with at most `concurrency` concurrent migrations per host. Most results are
/// only measured, so a schedule that is shown must first be put [`in_start_order`].
pub(super) fn simulate_waves(
    input: &SimulationInput,
    move_model: &MoveModel,
    concurrency: u32,
) -> Schedule {
    let host_count = input.cluster.hosts.len();
    let mut units_by_host = vec![Vec::new(); host_count];
    for unit in input.cluster.unit_indices() {
        if let Some(host) = input.placement.host_of(unit) {
            units_by_host[host].push(unit);
        }
    }
    let mut simulation = UpdateSimulation {
        input,
        move_model,
        move_cache: vec![OnceCell::new(); move_model.shape_count()],
        concurrency,
        units_by_host,
        now: 0,
        wave: 0,
        waiting: vec![Vec::new(); host_count],
        senders: Vec::new(),
        slots: MigrationSlots::new(host_count, concurrency, &input.limits),
        prepared: Vec::new(),
        blocked_count: 0,
        pending_departures: vec![0; host_count],
        pending_returns: vec![0; host_count],
        events: EventQueue::new(host_count),
        may_start: true,
        patching: Vec::new(),
        down: Vec::new(),
        last_boot_end: 0,
        steps: Vec::new(),
        lanes: Vec::new(),
    };
    for (index, wave) in input.waves.iter().enumerate() {
        simulation.wave = index as u32;
        if index > 0 {
            // Storage resynchronizes between waves.
            simulation.now = simulation.now.saturating_add(micros(input.limits.repair));
        }
        simulation.run_wave(wave);
    }
    Schedule {
        at_once: concurrency,
        steps: simulation.steps,
        lanes: simulation.lanes,
        total: to_duration(simulation.now),
    }
}

/// Sorts the steps of a schedule by their start.
pub(super) fn in_start_order(mut schedule: Schedule) -> Schedule {
    sort_by_key(&mut schedule.steps, |step| (step.start, step.end, step.vm));
    schedule
}

/// The move of one unit, whose VMs migrate sequentially.
#[derive(Clone, Copy)]
struct Job {
    unit: UnitIndex,
    from: HostIndex,
    to: HostIndex,
    is_return: bool,
    /// Whether it runs while nothing else moves, and so is not counted as pending.
    is_single: bool,
    claim: MoveClaim,
}

/// A job under way.
struct ActiveJob {
    job: Job,
    /// The position of the migrating VM in its unit.
    member: usize,
    staged_move: Rc<StagedMove>,
    /// The index of the current stage.
    stage: usize,
    start: u64,
    /// The start and end of the period in which the VM occupied a migration slot.
    slot_period: [u64; 2],
}

/// The state of the simulation. Times are in microseconds from its start.
struct UpdateSimulation<'a> {
    input: &'a SimulationInput<'a>,
    move_model: &'a MoveModel<'a>,
    /// The move of each VM shape. It is computed lazily, because a drain involves few shapes.
    move_cache: Vec<OnceCell<Option<Rc<StagedMove>>>>,
    concurrency: u32,
    /// The units of each host in the original placement.
    units_by_host: Vec<Vec<UnitIndex>>,
    now: u64,
    wave: u32,
    /// Units that wait to leave each host, the next one last.
    waiting: Vec<Vec<Job>>,
    /// The hosts that have waiting units, ascending.
    senders: Vec<usize>,
    slots: MigrationSlots,
    /// Jobs that have finished their setup and wait for a migration slot.
    prepared: Vec<ActiveJob>,
    /// The number of jobs at the front of `prepared` that are known to have no free slot.
    blocked_count: usize,
    /// The number of units that have yet to leave each host.
    pending_departures: Vec<u32>,
    /// The number of units that have yet to return to each host.
    pending_returns: Vec<u32>,
    events: EventQueue<ActiveJob>,
    /// Whether a job may be able to start that could not at the last event.
    may_start: bool,
    /// The end time and the host of each patch in progress.
    patching: Vec<(u64, HostIndex)>,
    /// Units of the wave that are shut down.
    down: Vec<(UnitIndex, ShutdownReason)>,
    /// The time at which all VMs that were shut down are running again.
    last_boot_end: u64,
    steps: Vec<Step>,
    lanes: Vec<Lane>,
}

impl UpdateSimulation<'_> {
    /// Drains, patches and refills the hosts of one wave.
    fn run_wave(&mut self, wave: &Wave) {
        self.down = wave.down.clone();
        let start = to_duration(self.now);
        for host in &wave.hosts {
            self.lanes.push(Lane {
                host: *host,
                wave: self.wave,
                start,
                empty: start,
                patched: start,
                refilled: start,
            });
        }
        let single_jobs = self.single_jobs(wave);
        for job in &single_jobs {
            self.run_alone(*job);
        }
        self.queue_departures(wave);
        self.refresh_senders();
        self.may_start = true;
        for host in &wave.hosts {
            self.patch_if_empty(*host);
        }
        let mut ended = Vec::new();
        loop {
            self.start_waiting(wave);
            if self.events.is_empty() && self.patching.is_empty() {
                break;
            }
            self.advance(&mut ended);
            self.finish_patches(wave);
        }
        if self.input.patch_time.is_some() {
            self.return_others(wave, &single_jobs);
        }
        self.now = self.now.max(self.last_boot_end);
    }

    /// The wave's single moves, and then the moves that the cluster manager makes between other hosts.
    fn single_jobs(&self, wave: &Wave) -> Vec<Job> {
        if wave.drain.has_free_targets() {
            return Vec::new();
        }
        let (mut placement, mut jobs) = (self.input.placement.clone(), Vec::new());
        let displaced = self.input.cluster.unit_indices().filter_map(|unit| {
            let (home, host) = (self.input.placement.host_of(unit)?, wave.placement.host_of(unit)?);
            (home != host && !wave.hosts.contains(&home)).then_some((unit, host))
        });
        for (unit, to) in wave.drain.single_moves.iter().copied().chain(displaced) {
            if let Some(from) = placement.0[unit].replace(to).filter(|from| *from != to)
                && self.shutdown_reason(unit).is_none()
            {
                jobs.push(Job {
                    unit,
                    from,
                    to,
                    is_return: false,
                    is_single: true,
                    claim: MoveClaim::Nothing,
                });
            }
        }
        jobs
    }

    fn run_alone(&mut self, job: Job) {
        self.start_member(job, 0);
        while !self.events.is_empty() {
            self.advance(&mut Vec::new());
        }
    }

    /// Moves the units of other hosts back, in reverse order so that each move fits.
    fn return_others(&mut self, wave: &Wave, jobs: &[Job]) {
        for job in jobs.iter().rev() {
            if self
                .input
                .placement
                .host_of(job.unit)
                .is_some_and(|home| !wave.hosts.contains(&home))
            {
                self.run_alone(Job { from: job.to, to: job.from, is_return: true, ..*job });
                self.record_refilled(wave.hosts[0]);
            }
        }
    }

    /// Queues the moves of all units on the wave's hosts.
    fn queue_departures(&mut self, wave: &Wave) {
        for from in &wave.hosts {
            for unit in self.units_by_host[*from].clone() {
                self.queue_departure(wave, unit, *from);
            }
            self.waiting[*from].reverse();
        }
    }

    /// Queues the move of a unit that has a destination, or marks it for shutdown if it cannot
    /// move.
    fn queue_departure(&mut self, wave: &Wave, unit: UnitIndex, from: HostIndex) {
        let Some(to) = wave.placement.host_of(unit).filter(|to| *to != from) else {
            return;
        };
        if let Some(reason) = self.shutdown_reason(unit) {
            self.down.push((unit, reason));
            return;
        }
        if wave.drain.single_moves.iter().any(|(moved, _)| *moved == unit) {
            return;
        }
        self.pending_departures[from] += 1;
        self.waiting[from].push(Job {
            unit,
            from,
            to,
            is_return: false,
            is_single: false,
            claim: MoveClaim::Nothing,
        });
    }

    /// The reason why a unit cannot move. `None` if it can.
    fn shutdown_reason(&self, unit: UnitIndex) -> Option<ShutdownReason> {
        let vms = &self.input.cluster.unit(unit).vms;
        let all_move = vms.iter().all(|vm| self.staged_move(*vm).is_some());
        (!all_move).then_some(ShutdownReason::CannotMove)
    }

    fn staged_move(&self, vm: VmIndex) -> Option<Rc<StagedMove>> {
        let shape = self.move_model.shape(vm);
        let cached = self.move_cache.get(shape)?;
        cached
            .get_or_init(|| self.move_model.staged_move(shape, self.concurrency).map(Rc::new))
            .clone()
    }

    /// Starts as many jobs as the slots allow, prepared jobs first.
    fn start_waiting(&mut self, wave: &Wave) {
        if !std::mem::take(&mut self.may_start) {
            return;
        }
        // Skip the jobs that found no slot before. If the loop releases a slot, `set_claim` resets
        // `blocked_count` to 0, and the `min` below preserves that.
        let mut index = std::mem::replace(&mut self.blocked_count, usize::MAX);
        let mut unchecked = self.prepared.len() - index;
        while unchecked > 0 {
            unchecked -= 1;
            let job = &self.prepared[index].job;
            if !self.slots.are_free(MoveClaim::Migration, job.from, job.to) {
                index += 1;
                continue;
            }
            let mut active = self.prepared.remove(index);
            self.set_claim(&mut active.job, MoveClaim::Migration);
            active.slot_period[0] = self.now;
            if active.staged_move.kind != MoveKind::Live {
                // Only live migration has a setup stage, so other moves start now.
                active.start = self.now;
            }
            self.next_stage(active);
        }
        self.blocked_count = self.blocked_count.min(index);
        // Then start new jobs, host by host.
        let (mut position, mut has_slot) = (0, self.has_free_slot(wave));
        while has_slot && let Some(&host) = self.senders.get(position) {
            while let Some(next) = self.next_startable(host) {
                let mut job = self.waiting[host].remove(next);
                self.set_claim(&mut job, self.slots.initial_claim);
                self.start_member(job, 0);
                has_slot = self.has_free_slot(wave);
            }
            if self.waiting[host].is_empty() {
                self.senders.remove(position);
            } else {
                position += 1;
            }
        }
    }

    /// Whether a migration may be able to start. Each one leaves or enters a host of the wave.
    fn has_free_slot(&self, wave: &Wave) -> bool {
        wave.hosts.iter().map(|host| host.position()).any(|host| {
            !self.waiting[host].is_empty() && self.slots.may_send(host)
                || self.pending_returns[host] > 0 && self.slots.may_receive(host)
        })
    }

    fn refresh_senders(&mut self) {
        self.senders =
            (0..self.waiting.len()).filter(|host| !self.waiting[*host].is_empty()).collect();
    }

    /// Changes the slot that a job occupies. Releasing one lets waiting jobs try again.
    fn set_claim(&mut self, job: &mut Job, claim: MoveClaim) {
        if job.claim == MoveClaim::Migration {
            self.blocked_count = 0;
        }
        self.may_start |= job.claim != MoveClaim::Nothing;
        (self.slots).replace_claim(&mut job.claim, claim, job.from, job.to);
    }

    /// The position in a host's queue of the next job that has a free slot at both ends.
    fn next_startable(&self, host: usize) -> Option<usize> {
        if !self.slots.may_send(host) {
            return None;
        }
        let initial_claim = self.slots.initial_claim;
        let can_start = |job: &Job| self.slots.are_free(initial_claim, job.from, job.to);
        self.waiting[host].iter().rposition(can_start)
    }

    /// Starts to move the VM at position `member` of a unit, or finishes the job after its last VM.
    fn start_member(&mut self, job: Job, member: usize) {
        let vms = &self.input.cluster.unit(job.unit).vms;
        let staged_move = vms.get(member).and_then(|vm| self.staged_move(*vm));
        match staged_move {
            Some(staged_move) => self.activate(ActiveJob {
                job,
                member,
                staged_move,
                stage: 0,
                start: self.now,
                slot_period: [self.now; 2],
            }),
            None => self.finish_job(job),
        }
    }

    fn activate(&mut self, active: ActiveJob) {
        self.events.start(active.activity(), self.now, active);
    }

    /// Releases the slot of a unit that has arrived, and updates the timeline of its original host.
    fn finish_job(&mut self, mut job: Job) {
        self.set_claim(&mut job, MoveClaim::Nothing);
        if job.is_single {
            return;
        }
        if job.is_return {
            self.pending_returns[job.to] -= 1;
            self.record_refilled(job.to);
        } else {
            self.pending_departures[job.from] -= 1;
            self.patch_if_empty(job.from);
        }
    }

    /// Advances the clock to the next event, and handles the stages that end then. `ended` is an
    /// empty buffer.
    fn advance(&mut self, ended: &mut Vec<ActiveJob>) {
        let next_patch_end = self.patching.first().map(|(patch_end, _)| *patch_end).into_iter();
        self.now = next_patch_end.chain(self.events.next_end(self.now)).min().unwrap_or(u64::MAX);
        ended.extend(std::iter::from_fn(|| self.events.pop_ended(self.now)));
        for active in ended.drain(..) {
            self.next_stage(active);
        }
    }

    /// Starts a job's next nonempty stage. After the last stage, records the step and continues
    /// with the unit's next VM.
    fn next_stage(&mut self, mut active: ActiveJob) {
        // Setup has ended. `start_waiting` continues the job once a migration slot is free.
        if active.job.claim == MoveClaim::Preparation {
            self.prepared.push(active);
            self.may_start = true;
            return;
        }
        let vms = &self.input.cluster.unit(active.job.unit).vms;
        let stages = active.staged_move.stages.iter().enumerate().skip(active.stage + 1);
        let mut stages = stages.filter(|(_, stage)| stage_work(**stage) > 0);
        let next = stages.next();
        // Only the last VM of a unit releases the slot.
        let is_copied =
            next.is_none_or(|(index, _)| index == RESUME_STAGE) && active.member + 1 >= vms.len();
        if active.job.claim == MoveClaim::Migration || active.job.is_single {
            active.slot_period[1] = self.now;
            let prepares_ahead = self.slots.initial_claim == MoveClaim::Preparation;
            if is_copied && prepares_ahead && active.staged_move.kind == MoveKind::Live {
                self.set_claim(&mut active.job, MoveClaim::Nothing);
            }
        }
        if let Some((index, _)) = next {
            active.stage = index;
            self.activate(active);
            return;
        }
        let (start, end) = (to_duration(active.start), to_duration(self.now));
        let elapsed = end.saturating_sub(start);
        if let Some(vm) = vms.get(active.member) {
            self.steps.push(Step {
                wave: self.wave,
                vm: *vm,
                unit: active.job.unit,
                from: active.job.from,
                to: active.job.to,
                way: active.staged_move.kind,
                back: active.job.is_return,
                start,
                end,
                held: active.slot_period.map(to_duration),
                // With fewer migrations on the link than assumed, the whole move may be shorter
                // than the modeled downtime.
                downtime: active
                    .staged_move
                    .downtime
                    .map_or(elapsed, |modeled| modeled.min(elapsed)),
                bytes: active.staged_move.bytes,
            });
        }
        self.start_member(active.job, active.member + 1);
    }

    fn lane(&mut self, host: HostIndex) -> Option<&mut Lane> {
        let wave = self.wave;
        let mut lanes = self.lanes.iter_mut().rev();
        lanes.find(|lane| lane.host == host && lane.wave == wave)
    }

    /// Starts to patch a host of the wave once its last unit has left.
    fn patch_if_empty(&mut self, host: HostIndex) {
        if self.pending_departures[host] > 0 {
            return;
        }
        let now = self.now;
        let patch_time = self.input.patch_time;
        let Some(lane) = self.lane(host) else { return };
        lane.empty = to_duration(now);
        // These times are final for a drain. Otherwise, the patch and each return advance them.
        (lane.patched, lane.refilled) = (lane.empty, lane.empty);
        let patch_end = now.saturating_add(patch_time.map_or(0, micros));
        if patch_time.is_some() {
            self.patching.push((patch_end, host));
        }
        self.record_shutdowns(host, patch_end);
    }

    /// Records a step for each VM that is shut down while its host is patched.
    fn record_shutdowns(&mut self, host: HostIndex, patch_end: u64) {
        let placement = self.input.placement;
        let is_on_host = |unit: UnitIndex| placement.host_of(unit) == Some(host);
        let start = to_duration(self.now);
        for (unit, reason) in self.down.clone() {
            if !is_on_host(unit) {
                continue;
            }
            for vm in &self.input.cluster.unit(unit).vms {
                let boot_time = self
                    .input
                    .patch_time
                    .map_or(Duration::ZERO, |_| self.move_model.boot_time(*vm));
                let end = to_duration(patch_end).saturating_add(boot_time);
                let was_running = self.move_model.is_running(*vm);
                self.last_boot_end = self.last_boot_end.max(micros(end));
                self.steps.push(Step {
                    wave: self.wave,
                    vm: *vm,
                    unit,
                    from: host,
                    to: host,
                    way: MoveKind::ShutDown(reason),
                    back: false,
                    start,
                    end,
                    held: [start, end],
                    downtime: if was_running { end.saturating_sub(start) } else { Duration::ZERO },
                    bytes: 0,
                });
            }
        }
    }

    /// Completes the patches that are due, and queues the return of their hosts' units.
    fn finish_patches(&mut self, wave: &Wave) {
        let now = self.now;
        // All patches take equally long, so the first one ends first.
        if self.patching.first().is_none_or(|(patch_end, _)| *patch_end > now) {
            return;
        }
        let ready: Vec<HostIndex> = self
            .patching
            .iter()
            .filter(|(patch_end, _)| *patch_end <= now)
            .map(|(_, host)| *host)
            .collect();
        self.patching.retain(|(patch_end, _)| *patch_end > now);
        for home in ready {
            self.may_start = true;
            if let Some(lane) = self.lane(home) {
                (lane.patched, lane.refilled) = (to_duration(now), to_duration(now));
            }
            for unit in self.units_by_host[home].clone() {
                let moved_to = wave.placement.host_of(unit).filter(|host| *host != home);
                if self.down.iter().any(|(other, _)| *other == unit) {
                    continue;
                }
                if let Some(from) = moved_to {
                    self.pending_returns[home] += 1;
                    // Jobs are taken from the end, so this one leaves last.
                    self.waiting[from].insert(
                        0,
                        Job {
                            unit,
                            from,
                            to: home,
                            is_return: true,
                            is_single: false,
                            claim: MoveClaim::Nothing,
                        },
                    );
                }
            }
            self.refresh_senders();
        }
    }

    fn record_refilled(&mut self, host: HostIndex) {
        let now = self.now;
        if let Some(lane) = self.lane(host) {
            lane.refilled = to_duration(now);
        }
    }
}

impl ActiveJob {
    fn activity(&self) -> Activity {
        Activity {
            stage: self.staged_move.stages[self.stage],
            from: self.job.from.position(),
            to: self.job.to.position(),
        }
    }
}

fn to_duration(micros: u64) -> Duration {
    Duration::from_micros(micros)
}
