//! Places the VMs of one wave, and checks that the cluster stays safe while the wave is down.
//!
//! The wave's hosts are removed, and their VMs are packed into the remaining free capacity
//! (`elsewhere.rs`) without moving other VMs. A packing that survives every failure of k other
//! hosts is a proof. If none is found, the solver looks for any such placement, and the result
//! reports how many fewer failures are tolerated.
//!
//! Quorum and storage must survive too, both with the wave down and after k more failures.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::rc::Rc;

use super::moments::moments;
use super::remaining::Remaining;
use super::{Doubt, Short, Wave, WhyDown};
use crate::cluster::{Cluster, HostIndex, KindIndex, Placement, UnitIndex};
use crate::packing::bounds::Reason;
use crate::placement::{self, Answer, Refutation};
use crate::settings::Effort;
use crate::survival::{
    self, Cause, ClusterHealth, Health, PlacementState, QuorumAndStorage, Verdict,
};

/// One way to place the drained units.
#[derive(Clone)]
pub(super) struct Attempt {
    pub(super) placement: Placement,
    pub(super) left_over: Vec<UnitIndex>,
    pub(super) breaks_soft_rules: bool,
}

/// Looks for waves: prepared once.
pub(super) struct Planner<'a> {
    /// The cluster, in which whatever runs stays with processors like its own.
    pub(super) cluster: Cow<'a, Cluster>,
    /// The cluster as others know it.
    pub(super) known: &'a Cluster,
    pub(super) placement: &'a Placement,
    ground: QuorumAndStorage,
    effort: Effort,
    /// Whether no host carries too much before anything moves, and every rule is kept.
    is_sound: bool,
    /// The attempts for each host alone, which several questions need.
    single: Vec<OnceCell<Vec<Attempt>>>,
    /// The state from which that of each wave is derived. `None`: it is not legal, or CPU types restrict moves.
    before: Option<PlacementState<'a>>,
    remaining: Remaining,
    remaining_known: Remaining,
}

/// The greatest number of failures that are looked at one by one.
const FEW_FAILURES: u32 = 8;

/// How many other hosts may fail while some are out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Target {
    /// Failures after which all VMs find room.
    pub(super) room: u32,
    /// Failures after which the cluster keeps its votes and its data.
    pub(super) ground: u32,
}

impl Target {
    /// One number of failures for both.
    pub(super) fn all(failures: u32) -> Target {
        Target {
            room: failures,
            ground: failures,
        }
    }

    /// What is left of both targets.
    pub(super) fn least(self, other: Target) -> Target {
        Target {
            room: self.room.min(other.room),
            ground: self.ground.min(other.ground),
        }
    }
}

impl<'a> Planner<'a> {
    pub(super) fn of(
        cluster: &'a Cluster,
        placement: &'a Placement,
        effort: Effort,
    ) -> Planner<'a> {
        let effort = Effort {
            rounds: 0,
            samples: false,
            sets: effort.sets.min(2_000),
            steps: effort.steps.min(200),
            joint_steps: effort.joint_steps.min(2_000),
            ..effort
        };
        let staying = cluster.staying_with_processors(placement);
        let (before, is_sound) = match &staying {
            Cow::Borrowed(_) => {
                let (state, is_legal) = prepared(cluster, placement);
                (is_legal.then_some(state), is_legal)
            }
            Cow::Owned(restricted) => (None, prepared(restricted, placement).1),
        };
        Planner {
            before,
            remaining: Remaining::default(),
            remaining_known: Remaining::default(),
            placement,
            ground: QuorumAndStorage::of(cluster),
            effort,
            is_sound,
            cluster: staying,
            known: cluster,
            single: vec![OnceCell::new(); cluster.hosts.len()],
        }
    }

    pub(super) fn attempts(
        &self,
        hosts: &[HostIndex],
        rest: &Cluster,
        down: &[UnitIndex],
    ) -> Vec<Attempt> {
        let find = || self.find_attempts(hosts, rest, down);
        match hosts {
            [host] => self.single[host.position()].get_or_init(find).clone(),
            _ => find(),
        }
    }

    /// Whether the cluster has its votes and its data while these hosts are out.
    pub(super) fn stands_without(&self, hosts: &[HostIndex]) -> bool {
        self.ground.stands_without(hosts)
    }

    /// Whether the cluster loses its votes or its data when a host dies while others are out.
    pub(super) fn stops_when(&self, out: &[HostIndex], dies: HostIndex) -> bool {
        self.ground.may_fail(out, &[dies]).footing() == Health::Lost
    }

    /// The wave of these hosts, if the target is proved while they are out.
    pub(super) fn proved(&self, hosts: &[HostIndex], target: Target) -> Option<Wave> {
        let (rest, down) = self.without(hosts);
        self.prove(hosts, &rest, &down, target)
    }

    /// How many failures are proved to be survived while a host is out alone; nothing: not even none.
    pub(super) fn alone(&self, host: HostIndex) -> Option<Target> {
        let (rest, down) = self.without(&[host]);
        let attempts = self.attempts(&[host], &rest, &down);
        let (_, room) = self.firmest(&rest, &attempts, &down)?;
        let ground = self.firm_ground(&[host])?;
        self.is_sound.then_some(Target { room, ground })
    }

    /// Whether any loss of `failures` others is proved to be survived while a wave is out, with the
    /// VMs where the wave has them.
    pub(super) fn holds(&self, wave: &Wave, failures: u32) -> bool {
        let (rest, down) = self.without(&wave.hosts);
        let has_place =
            |unit: UnitIndex| wave.placement.host_of(unit).is_some() || down.contains(&unit);
        self.is_sound
            && self.standing(&wave.hosts, failures).footing() == Health::Kept
            && rest.unit_indices().all(has_place)
            && self.survives(&rest, &wave.placement, &down, failures)
    }

    /// How many units are shut down while these hosts are out, beside those that no other host
    /// may ever run.
    pub(super) fn left_over(&self, hosts: &[HostIndex]) -> usize {
        let (rest, down) = self.without(hosts);
        let attempts = self.attempts(hosts, &rest, &down);
        let left = attempts.iter().map(|attempt| attempt.left_over.len());
        let stranded = down.iter().filter(|unit| {
            let claim = &self.cluster.kind_of(**unit).running;
            let home = self.placement.host_of(**unit);
            let mut others = self.cluster.hosts_in_service();
            others.any(|host| Some(host) != home && self.cluster.is_allowed(claim, host))
        });
        left.min().unwrap_or(0) + stranded.count()
    }

    /// What happens while these hosts are out.
    pub(super) fn wave(&self, hosts: &[HostIndex]) -> Wave {
        let (rest, down) = self.without(hosts);
        let target = Target::all(self.cluster.failures);
        let attempts = self.attempts(hosts, &rest, &down);
        match self.firmest(&rest, &attempts, &down) {
            Some((attempt, failures))
                if failures == target.room && self.may_reach(hosts, &rest, target) =>
            {
                self.reached(hosts, &down, target, attempt.clone())
            }
            firmest => self.unproved(hosts, &attempts, firmest, &down),
        }
    }

    /// The cluster without these hosts, and the units that no other host may run.
    pub(super) fn without(&self, hosts: &[HostIndex]) -> (Rc<Cluster>, Vec<UnitIndex>) {
        self.remaining.without(&self.cluster, self.placement, hosts)
    }

    /// The state of a placement on the remaining hosts, and whether it is complete and legal.
    pub(super) fn state<'b>(
        &'b self,
        rest: &'b Cluster,
        placement: &'b Placement,
    ) -> (PlacementState<'b>, bool) {
        let drained = self
            .before
            .as_ref()
            .and_then(|state| state.drained(rest, placement));
        drained.unwrap_or_else(|| prepared(rest, placement))
    }

    pub(super) fn is_on(&self, unit: UnitIndex, hosts: &[HostIndex]) -> bool {
        let home = self.placement.host_of(unit);
        home.is_some_and(|home| hosts.contains(&home))
    }

    /// The wave after which the target is reached, by room and by votes.
    fn prove(
        &self,
        hosts: &[HostIndex],
        rest: &Cluster,
        down: &[UnitIndex],
        target: Target,
    ) -> Option<Wave> {
        if !self.may_reach(hosts, rest, target) {
            return None;
        }
        let attempts = self.attempts(hosts, rest, down).into_iter();
        let mut complete = attempts.filter(|one| one.left_over.is_empty());
        let attempt =
            complete.find(|one| self.survives(rest, &one.placement, down, target.room))?;
        Some(self.reached(hosts, down, target, attempt))
    }

    /// Whether nothing but room may speak against the target while these hosts are out.
    pub(super) fn may_reach(&self, hosts: &[HostIndex], rest: &Cluster, target: Target) -> bool {
        let is_firm = self.standing(hosts, target.ground).footing() == Health::Kept;
        self.is_sound && is_firm && leaves_any(rest, target.room.min(target.ground))
    }

    /// The wave whose VMs go where the target is proved.
    pub(super) fn reached(
        &self,
        hosts: &[HostIndex],
        down: &[UnitIndex],
        target: Target,
        attempt: Attempt,
    ) -> Wave {
        Wave {
            hosts: hosts.to_vec(),
            placement: attempt.placement,
            down: self.bound(hosts, down),
            tolerates: Some(target.room.min(target.ground)),
            doubt: None,
            concern: None,
            breaks_soft_rules: attempt.breaks_soft_rules,
        }
    }

    /// Whether any loss of `failures` other hosts is proved to be survived, or of all, if they are
    /// fewer.
    fn survives(
        &self,
        rest: &Cluster,
        placement: &Placement,
        down: &[UnitIndex],
        failures: u32,
    ) -> bool {
        self.verdict(rest, placement, down, failures) == Verdict::Survives
    }

    /// Whether the rest survives these failures: proved, refuted or open.
    pub(super) fn verdict(
        &self,
        rest: &Cluster,
        placement: &Placement,
        down: &[UnitIndex],
        failures: u32,
    ) -> Verdict {
        let mut placement = placement.clone();
        // What is down needs nothing, so any host will do.
        let Some(any) = rest.hosts_in_service().next() else {
            return Verdict::Fails;
        };
        for unit in down {
            placement.0[*unit] = Some(any);
        }
        let joined = self.joined(rest, &placement, down);
        let (situation, is_legal) = match &joined {
            Some(joined) => prepared(joined, &placement),
            None => self.state(rest, &placement),
        };
        let failures = failures.min(rest.failure_units.len() as u32);
        if !is_legal {
            return Verdict::Fails;
        }
        survival::survives(&situation, failures, self.effort)
    }

    /// The same cluster with those units as one that come together for a while although they run apart
    /// today: they have to restart together then.
    fn joined(&self, rest: &Cluster, placement: &Placement, down: &[UnitIndex]) -> Option<Cluster> {
        let mut groups = self.cluster.apart.clone();
        groups.retain(|group| !group.units.iter().any(|unit| down.contains(unit)));
        if groups.is_empty() {
            return None;
        }
        let mut cluster = rest.clone();
        cluster.apart = groups;
        cluster.together_in(placement)
    }

    /// Why these units are down while these hosts are out: no other host may run them, or none as they are.
    fn bound(&self, hosts: &[HostIndex], down: &[UnitIndex]) -> Vec<(UnitIndex, WhyDown)> {
        let others = self.known.hosts_in_service();
        let others: Vec<HostIndex> = others.filter(|host| !hosts.contains(host)).collect();
        let why = |unit: &UnitIndex| {
            let claim = &self.known.kind_of(*unit).running;
            let mut others = others.iter();
            if others.any(|host| self.known.is_allowed(claim, *host)) {
                (*unit, WhyDown::Unlike)
            } else {
                (*unit, WhyDown::Bound)
            }
        };
        down.iter().map(why).collect()
    }

    /// The way after which most failures are survived, or else the one that leaves least over, and
    /// what is known about it.
    fn unproved(
        &self,
        hosts: &[HostIndex],
        attempts: &[Attempt],
        firmest: Option<(&Attempt, u32)>,
        down: &[UnitIndex],
    ) -> Wave {
        let tolerates = firmest.and_then(|(_, room)| Some(room.min(self.firm_ground(hosts)?)));
        let least = || attempts.iter().min_by_key(|one| one.left_over.len());
        let Some(attempt) = firmest.map(|(attempt, _)| attempt).or_else(least) else {
            return Wave {
                hosts: hosts.to_vec(),
                placement: self.placement.clone(),
                down: self.bound(hosts, down),
                tolerates: None,
                doubt: Some(Doubt::Undecided),
                concern: None,
                breaks_soft_rules: false,
            };
        };
        let left_over = attempt.left_over.iter();
        let mut all_down = self.bound(hosts, down);
        all_down.extend(left_over.map(|unit| (*unit, WhyDown::NoRoom)));
        let mut wave = Wave {
            hosts: hosts.to_vec(),
            placement: attempt.placement.clone(),
            down: all_down,
            tolerates,
            doubt: None,
            concern: None,
            breaks_soft_rules: attempt.breaks_soft_rules,
        };
        let failures = wave.first_unproved().min(self.cluster.failures);
        wave.doubt = Some(self.doubts(hosts, failures));
        wave
    }

    /// The way after which most failures find room, and their number; nothing if each leaves any over.
    fn firmest<'b>(
        &self,
        rest: &Cluster,
        attempts: &'b [Attempt],
        down: &[UnitIndex],
    ) -> Option<(&'b Attempt, u32)> {
        let complete = || attempts.iter().filter(|one| one.left_over.is_empty());
        self.most_failures(|failures| {
            let survives = |one: &&Attempt| self.survives(rest, &one.placement, down, failures);
            leaves_any(rest, failures)
                .then(|| complete().find(survives))
                .flatten()
        })
    }

    /// The most failures after which votes and data are kept while these hosts are out.
    fn firm_ground(&self, hosts: &[HostIndex]) -> Option<u32> {
        let is_firm = |failures| self.standing(hosts, failures).footing() == Health::Kept;
        let (_, most) = self.most_failures(|failures| is_firm(failures).then_some(()))?;
        Some(most)
    }

    /// The most failures with which something is found, of those to tolerate. Of many numbers not each is looked
    /// at: what is found with more of them is there with fewer.
    fn most_failures<T>(&self, find: impl Fn(u32) -> Option<T>) -> Option<(T, u32)> {
        // More than all cannot fail.
        let most = self.cluster.failure_units.len() as u32;
        let most = most.min(self.cluster.failures);
        let found = |failures| Some((find(failures)?, failures));
        if most <= FEW_FAILURES {
            return (0..=most).rev().find_map(found);
        }
        let mut best = found(0)?;
        let mut too_many = most + 1;
        while too_many - best.1 > 1 {
            let middle = best.1 + (too_many - best.1) / 2;
            match found(middle) {
                Some(better) => best = better,
                None => too_many = middle,
            }
        }
        Some(best)
    }

    /// Finds out whether another placement would tolerate one more failure. This search is too slow for trial waves.
    pub(super) fn explain(&self, wave: &mut Wave) {
        if wave.doubt == Some(Doubt::Undecided) && wave.concern.is_none() {
            let (rest, _) = self
                .remaining_known
                .without(self.known, self.placement, &wave.hosts);
            wave.doubt = Some(self.doubt(&rest, wave.first_unproved().min(self.cluster.failures)));
        }
    }

    /// What rules out this number of failures while these hosts are out. Capacity is left to [`Planner::explain`].
    pub(super) fn doubts(&self, hosts: &[HostIndex], failures: u32) -> Doubt {
        match (self.short(hosts, failures), self.is_sound) {
            (Some((cause, short)), _) => Doubt::Ground(cause, short),
            (None, true) => Doubt::Undecided,
            (None, false) => Doubt::NotSoundBefore,
        }
    }

    /// What is left after `failures` more failures at every moment of a wave: while all of these
    /// hosts are out, and while only some of them are.
    fn standing(&self, hosts: &[HostIndex], failures: u32) -> ClusterHealth {
        if !self.ground.quorum.counts_votes() && self.ground.data.is_none() {
            return ClusterHealth::FIRM;
        }
        let Some(moments) = moments(&self.cluster.voters, hosts) else {
            return ClusterHealth {
                votes: Health::Lost,
                ..ClusterHealth::FIRM
            };
        };
        let each = moments
            .iter()
            .map(|out| self.ground.survives_beside(out, failures));
        each.fold(ClusterHealth::FIRM, ClusterHealth::worse)
    }

    /// Why votes or data do not allow this number of failures while these hosts are out.
    fn short(&self, hosts: &[HostIndex], failures: u32) -> Option<(Cause, Short)> {
        let then = self.standing(hosts, failures);
        let short = match (then.footing(), failures) {
            (Health::Lost, 0) => Short::Stops,
            (Health::Lost, _) => Short::NoFurtherFailure,
            _ => Short::PlaceNotTold,
        };
        Some((then.cause()?, short))
    }

    /// What the placement engine says about the cluster without the wave.
    fn doubt(&self, rest: &Cluster, failures: u32) -> Doubt {
        let failures = failures.min(rest.failure_units.len() as u32);
        if rest.hosts_in_service().next().is_none() {
            return Doubt::Undecided;
        }
        match placement::plan(rest, failures, self.effort) {
            Answer::Impossible(refutation) => Doubt::Impossible(self.about_known(refutation)),
            Answer::Placed(_) => Doubt::OthersWouldMove,
            Answer::Undecided => Doubt::Undecided,
        }
    }

    /// A proof without the kind that only the cluster without the wave has: what is shut
    /// down needs nothing, so it proves nothing.
    fn about_known(&self, mut refutation: Refutation) -> Refutation {
        if let Reason::Prices(proof) = &mut refutation.reason {
            let is_known = |kind: KindIndex| kind.position() < self.known.kinds.len();
            proof.kinds.retain(|priced| is_known(priced.kind));
        }
        refutation
    }
}

/// Whether anything is left after a number of failures: that all may fail is no promise, even where every VM
/// may stay down.
fn leaves_any(rest: &Cluster, failures: u32) -> bool {
    failures == 0 || (failures as usize) < rest.failure_units.len()
}

/// The state of a placement, and whether it is complete and legal.
fn prepared<'a>(cluster: &'a Cluster, placement: &'a Placement) -> (PlacementState<'a>, bool) {
    let state = PlacementState::new(cluster, placement);
    let is_legal = state.homeless.is_empty() && state.is_legal();
    (state, is_legal)
}
