//! Discrete-event simulation of migrations that share links and storage.
//!
//! A migration gets capacity / n of each resource that it uses, where n counts the migrations at
//! the busier of its two ends. The resources are the source's outgoing links and writes, and the
//! target's incoming links and reads. Capacity is never exceeded and unused shares are not
//! redistributed, so times are not understated. Time is in whole microseconds, and work in whole
//! millionths of a byte.
//!
//! Assumptions:
//! 1. Links are full duplex.
//! 2. Units leave a host in order, up to the concurrency limit, and the VMs of a unit leave
//!    sequentially. On most platforms only migrations that are copying count, while the same number
//!    are in setup and others resume.
//! 3. A host is patched as soon as it is empty, and its VMs return immediately afterward. The next
//!    wave starts when all have returned and storage has resynchronized.

use std::cell::OnceCell;
use std::rc::Rc;
use std::time::Duration;

use super::events::Events;
use super::places::{Holds, Places};
use super::sharing::{Passage, micros, work_of};
use super::way::{Moving, RESUME, Ways};
use super::{Lane, Limits, Schedule, Step, Wave, Way, WhyDown};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};

/// The waves that are played, and the limits that they keep.
pub(super) struct Work<'a> {
    pub(super) cluster: &'a Cluster,
    /// Where the units run before and after.
    pub(super) placement: &'a Placement,
    pub(super) waves: &'a [Wave],
    /// How long an empty host is patched; `None`: it is emptied, and stays so.
    pub(super) patch: Option<Duration>,
    pub(super) limits: Limits,
}

/// Plays all waves, with at most `at_once` migrations at once on a host.
pub(super) fn play(work: &Work, ways: &Ways, at_once: u32) -> Schedule {
    let hosts = work.cluster.hosts.len();
    let mut at_home = vec![Vec::new(); hosts];
    for unit in work.cluster.unit_indices() {
        if let Some(host) = work.placement.host_of(unit) {
            at_home[host].push(unit);
        }
    }
    let mut player = Player {
        work,
        ways,
        moving: vec![OnceCell::new(); ways.number()],
        at_once,
        at_home,
        now: 0,
        wave: 0,
        waiting: vec![Vec::new(); hosts],
        senders: Vec::new(),
        places: Places::new(hosts, at_once, &work.limits),
        prepared: Vec::new(),
        blocked: 0,
        to_leave: vec![0; hosts],
        to_return: vec![0; hosts],
        active: Events::new(hosts),
        may_start: true,
        patching: Vec::new(),
        down: Vec::new(),
        all_started: 0,
        steps: Vec::new(),
        lanes: Vec::new(),
    };
    for (number, wave) in work.waves.iter().enumerate() {
        player.wave = number as u32;
        if number > 0 {
            player.now += micros(work.limits.repair);
        }
        player.play(wave);
    }
    let mut steps = player.steps;
    sort_by_key(&mut steps, |step| (step.start, step.end, step.vm));
    Schedule {
        at_once,
        steps,
        lanes: player.lanes,
        total: time(player.now),
    }
}

/// A unit that moves, VM after VM.
#[derive(Clone, Copy)]
struct Job {
    unit: UnitIndex,
    from: HostIndex,
    to: HostIndex,
    back: bool,
    holds: Holds,
}

/// A job under way.
struct Active {
    job: Job,
    /// Position of the VM that moves now.
    vm: usize,
    moving: Rc<Moving>,
    stage: usize,
    start: u64,
    /// From when until when it was one of the migrations at once.
    held: [u64; 2],
}

struct Player<'a> {
    work: &'a Work<'a>,
    ways: &'a Ways<'a>,
    /// How each shape moves, of those that do: a drain moves few.
    moving: Vec<OnceCell<Option<Rc<Moving>>>>,
    at_once: u32,
    /// The units of each host.
    at_home: Vec<Vec<UnitIndex>>,
    /// Microseconds from the first order.
    now: u64,
    wave: u32,
    /// Units that wait to leave each host, the next one last.
    waiting: Vec<Vec<Job>>,
    /// The hosts that have waiting units, ascending.
    senders: Vec<usize>,
    places: Places,
    /// What is prepared, and waits for its place.
    prepared: Vec<Active>,
    /// How many of those are known to have no free slot.
    blocked: usize,
    /// Units of each host that have not left, or have not come home.
    to_leave: Vec<u32>,
    to_return: Vec<u32>,
    active: Events<Active>,
    /// Whether a job may be able to start that could not at the last event.
    may_start: bool,
    /// Hosts that are being patched, and until when.
    patching: Vec<(u64, HostIndex)>,
    /// Units of the wave that are shut down.
    down: Vec<(UnitIndex, WhyDown)>,
    /// When all that was shut down runs again.
    all_started: u64,
    steps: Vec<Step>,
    lanes: Vec<Lane>,
}

impl Player<'_> {
    fn play(&mut self, wave: &Wave) {
        self.down = wave.down.clone();
        let start = time(self.now);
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
        self.order_away(wave);
        self.list_senders();
        self.may_start = true;
        for host in &wave.hosts {
            self.patch_if_empty(*host);
        }
        let mut ended = Vec::new();
        loop {
            self.start_waiting(wave);
            if self.active.is_empty() && self.patching.is_empty() {
                break;
            }
            self.advance(&mut ended);
            self.finish_patches(wave);
        }
        self.now = self.now.max(self.all_started);
    }

    /// Orders every unit of the wave's hosts away.
    fn order_away(&mut self, wave: &Wave) {
        for from in &wave.hosts {
            for unit in self.at_home[*from].clone() {
                self.order(wave, unit, *from);
            }
            self.waiting[*from].reverse();
        }
    }

    /// Orders a unit away from its host, if it has somewhere to go.
    fn order(&mut self, wave: &Wave, unit: UnitIndex, from: HostIndex) {
        let Some(to) = wave.placement.host_of(unit).filter(|to| *to != from) else {
            return;
        };
        if let Some(why) = self.cannot_move(unit) {
            self.down.push((unit, why));
            return;
        }
        self.to_leave[from] += 1;
        self.waiting[from].push(Job {
            unit,
            from,
            to,
            back: false,
            holds: Holds::Nothing,
        });
    }

    /// Why a unit cannot be moved, if it cannot.
    fn cannot_move(&self, unit: UnitIndex) -> Option<WhyDown> {
        let vms = &self.work.cluster.unit(unit).vms;
        let all_move = vms.iter().all(|vm| self.moving_of(*vm).is_some());
        (!all_move).then_some(WhyDown::CannotMove)
    }

    fn moving_of(&self, vm: VmIndex) -> Option<Rc<Moving>> {
        let shape = self.ways.shape(vm);
        let moving = self.moving.get(shape)?;
        moving
            .get_or_init(|| self.ways.sharing(shape, self.at_once).map(Rc::new))
            .clone()
    }

    /// Starts what the limits allow: first what is prepared.
    fn start_waiting(&mut self, wave: &Wave) {
        if !std::mem::take(&mut self.may_start) {
            return;
        }
        // Jobs that found no slot before need not be tried until one is released.
        let mut at = std::mem::replace(&mut self.blocked, usize::MAX);
        let mut unseen = self.prepared.len() - at;
        while unseen > 0 {
            unseen -= 1;
            let job = &self.prepared[at].job;
            if !self.places.are_free(Holds::Place, job.from, job.to) {
                at += 1;
                continue;
            }
            let mut one = self.prepared.remove(at);
            self.hold(&mut one.job, Holds::Place);
            one.held[0] = self.now;
            if one.moving.way != Way::Live {
                // Nothing of it was to be prepared.
                one.start = self.now;
            }
            self.next_stage(one);
        }
        self.blocked = self.blocked.min(at);
        let (mut position, mut is_open) = (0, self.has_free_slot(wave));
        while is_open && let Some(&host) = self.senders.get(position) {
            while let Some(next) = self.next_of(host) {
                let mut job = self.waiting[host].remove(next);
                self.hold(&mut job, self.places.first);
                self.begin(job, 0);
                is_open = self.has_free_slot(wave);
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
            !self.waiting[host].is_empty() && self.places.may_begin(host)
                || self.to_return[host] > 0 && self.places.may_receive(host)
        })
    }

    fn list_senders(&mut self) {
        self.senders = (0..self.waiting.len())
            .filter(|host| !self.waiting[*host].is_empty())
            .collect();
    }

    fn hold(&mut self, job: &mut Job, new: Holds) {
        if job.holds == Holds::Place {
            self.blocked = 0;
        }
        self.may_start |= job.holds != Holds::Nothing;
        (self.places).exchange(&mut job.holds, new, job.from, job.to);
    }

    /// The next unit that may leave a host.
    fn next_of(&self, host: usize) -> Option<usize> {
        if !self.places.may_begin(host) {
            return None;
        }
        let first = self.places.first;
        let may_go = |job: &Job| self.places.are_free(first, job.from, job.to);
        self.waiting[host].iter().rposition(may_go)
    }

    /// Begins to move the VM at this position of a unit, or ends the unit's move.
    fn begin(&mut self, job: Job, vm: usize) {
        let vms = &self.work.cluster.unit(job.unit).vms;
        let moving = vms.get(vm).and_then(|vm| self.moving_of(*vm));
        match moving {
            Some(moving) => self.activate(Active {
                job,
                vm,
                moving,
                stage: 0,
                start: self.now,
                held: [self.now; 2],
            }),
            None => self.end(job),
        }
    }

    fn activate(&mut self, one: Active) {
        self.active.start(one.passage(), self.now, one);
    }

    /// A unit has moved.
    fn end(&mut self, mut job: Job) {
        self.hold(&mut job, Holds::Nothing);
        if job.back {
            self.to_return[job.to] -= 1;
            self.note_refilled(job.to);
        } else {
            self.to_leave[job.from] -= 1;
            self.patch_if_empty(job.from);
        }
    }

    /// Goes on to the next event. `ended` is an empty buffer.
    fn advance(&mut self, ended: &mut Vec<Active>) {
        let patched = self.patching.first().map(|(until, _)| *until).into_iter();
        self.now = patched
            .chain(self.active.next_end(self.now))
            .min()
            .unwrap_or(u64::MAX);
        ended.extend(std::iter::from_fn(|| self.active.pop_ended(self.now)));
        for one in ended.drain(..) {
            self.next_stage(one);
        }
    }

    fn next_stage(&mut self, mut one: Active) {
        if one.job.holds == Holds::Preparation {
            self.prepared.push(one);
            self.may_start = true;
            return;
        }
        let vms = &self.work.cluster.unit(one.job.unit).vms;
        let stages = one.moving.stages.iter().enumerate().skip(one.stage + 1);
        let mut stages = stages.filter(|(_, stage)| work_of(**stage) > 0);
        let next = stages.next();
        // Only the last VM of a unit makes room for others.
        let is_copied = next.is_none_or(|(at, _)| at == RESUME) && one.vm + 1 >= vms.len();
        if one.job.holds == Holds::Place {
            one.held[1] = self.now;
            let is_ahead = self.places.first == Holds::Preparation;
            if is_copied && is_ahead && one.moving.way == Way::Live {
                self.hold(&mut one.job, Holds::Nothing);
            }
        }
        if let Some((at, _)) = next {
            one.stage = at;
            self.activate(one);
            return;
        }
        let (start, end) = (time(one.start), time(self.now));
        let lasts = end.saturating_sub(start);
        if let Some(vm) = vms.get(one.vm) {
            self.steps.push(Step {
                wave: self.wave,
                vm: *vm,
                unit: one.job.unit,
                from: one.job.from,
                to: one.job.to,
                way: one.moving.way,
                back: one.job.back,
                start,
                end,
                held: one.held.map(time),
                // Where fewer share the link than it was reckoned for, all of it takes less.
                downtime: one.moving.downtime.map_or(lasts, |most| most.min(lasts)),
                bytes: one.moving.bytes,
            });
        }
        self.begin(one.job, one.vm + 1);
    }

    fn lane(&mut self, host: HostIndex) -> Option<&mut Lane> {
        let wave = self.wave;
        let mut lanes = self.lanes.iter_mut().rev();
        lanes.find(|lane| lane.host == host && lane.wave == wave)
    }

    /// Begins to patch a host of the wave that nothing is left on.
    fn patch_if_empty(&mut self, host: HostIndex) {
        if self.to_leave[host] > 0 {
            return;
        }
        let now = self.now;
        let patch = self.work.patch;
        let Some(lane) = self.lane(host) else { return };
        lane.empty = time(now);
        (lane.patched, lane.refilled) = (lane.empty, lane.empty);
        let until = now.saturating_add(patch.map_or(0, micros));
        if patch.is_some() {
            self.patching.push((until, host));
        }
        self.note_down(host, until);
    }

    /// Notes what is shut down on a host until it is patched.
    fn note_down(&mut self, host: HostIndex, until: u64) {
        let placement = self.work.placement;
        let here = |unit: UnitIndex| placement.host_of(unit) == Some(host);
        let start = time(self.now);
        for (unit, why) in self.down.clone() {
            if !here(unit) {
                continue;
            }
            for vm in &self.work.cluster.unit(unit).vms {
                let boots = self
                    .work
                    .patch
                    .map_or(Duration::ZERO, |_| self.ways.boot(*vm));
                let end = time(until).saturating_add(boots);
                let is_missed = self.ways.runs(*vm);
                self.all_started = self.all_started.max(micros(end));
                self.steps.push(Step {
                    wave: self.wave,
                    vm: *vm,
                    unit,
                    from: host,
                    to: host,
                    way: Way::ShutDown(why),
                    back: false,
                    start,
                    end,
                    held: [start, end],
                    downtime: if is_missed {
                        end.saturating_sub(start)
                    } else {
                        Duration::ZERO
                    },
                    bytes: 0,
                });
            }
        }
    }

    /// Orders the VMs of hosts home that are patched.
    fn finish_patches(&mut self, wave: &Wave) {
        let now = self.now;
        // All patches take equally long, so the first one ends first.
        if self.patching.first().is_none_or(|(until, _)| *until > now) {
            return;
        }
        let ready: Vec<HostIndex> = self
            .patching
            .iter()
            .filter(|(until, _)| *until <= now)
            .map(|(_, host)| *host)
            .collect();
        self.patching.retain(|(until, _)| *until > now);
        for home in ready {
            self.may_start = true;
            if let Some(lane) = self.lane(home) {
                (lane.patched, lane.refilled) = (time(now), time(now));
            }
            for unit in self.at_home[home].clone() {
                let moved_to = wave.placement.host_of(unit).filter(|host| *host != home);
                if self.down.iter().any(|(other, _)| *other == unit) {
                    continue;
                }
                if let Some(from) = moved_to {
                    self.to_return[home] += 1;
                    self.waiting[from].insert(
                        0,
                        Job {
                            unit,
                            from,
                            to: home,
                            back: true,
                            holds: Holds::Nothing,
                        },
                    );
                }
            }
            self.list_senders();
        }
    }

    fn note_refilled(&mut self, host: HostIndex) {
        let now = self.now;
        if let Some(lane) = self.lane(host) {
            lane.refilled = time(now);
        }
    }
}

impl Active {
    fn passage(&self) -> Passage {
        Passage {
            stage: self.moving.stages[self.stage],
            from: self.job.from.position(),
            to: self.job.to.position(),
        }
    }
}

fn time(micros: u64) -> Duration {
    Duration::from_micros(micros)
}
