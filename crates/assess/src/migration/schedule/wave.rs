//! Places the VMs of one wave, and checks that the cluster stays safe while the wave is down.
//!
//! The wave's hosts are removed, and their VMs are packed into the remaining free capacity
//! (`destinations.rs`) without moving other VMs. A packing that survives every failure of k other
//! hosts is a proof. If none is found, the solver looks for any such placement, and the result
//! reports how many fewer failures are tolerated.
//!
//! Invariant: a wave tolerates k failures only if capacity, quorum and storage are all proved to
//! survive, both with the wave down and after k more failures.
//!
//! Throughout, `hosts` are the wave's hosts, `remaining` is the cluster without them, and `down`
//! lists the units that no remaining host may run.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, KindIndex, Placement, UnitIndex};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{self, Answer, Refutation};
use headroom_solver::survival::{
    self, Cause, ClusterHealth, Health, PlacementState, QuorumAndStorage, Verdict,
};

use super::down_sets::possible_down_sets;
use super::remaining::RemainingCluster;
use super::{QuorumOrStorageRisk, ShutdownReason, Wave, WaveDrain, WaveObstacle};

/// A candidate placement of the drained units, which may be incomplete.
#[derive(Clone)]
pub(super) struct Attempt {
    pub(super) placement: Placement,
    pub(super) unplaced: Vec<UnitIndex>,
    pub(super) breaks_soft_rules: bool,
}

/// Plans and proves waves for one placement.
pub(super) struct WavePlanner<'a> {
    /// The cluster, with running VMs restricted to hosts that have a compatible CPU.
    pub(super) cluster: Cow<'a, Cluster>,
    /// The cluster without that restriction.
    pub(super) original: &'a Cluster,
    pub(super) placement: &'a Placement,
    quorum_and_storage: QuorumAndStorage,
    effort: Effort,
    /// Whether the initial placement is complete, overloads no host and satisfies every rule.
    is_initially_valid: bool,
    /// The cached attempts for draining each host alone.
    single_host_attempts: Vec<OnceCell<Vec<Attempt>>>,
    /// The state from which each wave's state is derived. `None` if it is not legal, or if CPU
    /// types restrict moves.
    initial_state: Option<PlacementState<'a>>,
    remaining: RemainingCluster,
    remaining_original: RemainingCluster,
}

/// Up to this many failures, each number is tried in turn. Bisection is used for more.
const MAX_LINEAR_SEARCH: u32 = 8;

/// The number of additional failures that a wave survives, or is required to survive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Tolerance {
    /// Failures after which all VMs still fit.
    pub(super) capacity: u32,
    /// Failures after which the cluster keeps quorum and storage.
    pub(super) quorum_and_storage: u32,
}

impl Tolerance {
    /// The same number of failures for capacity, quorum and storage.
    pub(super) fn uniform(failures: u32) -> Tolerance {
        Tolerance { capacity: failures, quorum_and_storage: failures }
    }

    /// The field-wise minimum.
    pub(super) fn min(self, other: Tolerance) -> Tolerance {
        Tolerance {
            capacity: self.capacity.min(other.capacity),
            quorum_and_storage: self.quorum_and_storage.min(other.quorum_and_storage),
        }
    }
}

impl<'a> WavePlanner<'a> {
    pub(super) fn new(
        cluster: &'a Cluster,
        placement: &'a Placement,
        effort: Effort,
    ) -> WavePlanner<'a> {
        WavePlanner::for_hosts(cluster, placement, &[], effort)
    }

    /// The planner for a wave whose hosts are known, so that none counts on another's CPU type.
    pub(super) fn for_hosts(
        cluster: &'a Cluster,
        placement: &'a Placement,
        hosts: &[HostIndex],
        effort: Effort,
    ) -> WavePlanner<'a> {
        // Cap the effort of each proof, because many waves are tried.
        let effort = Effort {
            rounds: 0,
            samples: false,
            sets: effort.sets.min(2_000),
            steps: effort.steps.min(200),
            joint_steps: effort.joint_steps.min(2_000),
            ..effort
        };
        let cpu_restricted = cluster.restricted_for_drains(placement, hosts);
        let (initial_state, is_initially_valid) = match &cpu_restricted {
            Cow::Borrowed(_) => {
                let (state, is_legal) = checked_state(cluster, placement);
                (is_legal.then_some(state), is_legal)
            }
            Cow::Owned(restricted) => (None, checked_state(restricted, placement).1),
        };
        WavePlanner {
            initial_state,
            remaining: RemainingCluster::default(),
            remaining_original: RemainingCluster::default(),
            placement,
            quorum_and_storage: QuorumAndStorage::from_cluster(cluster),
            effort,
            is_initially_valid,
            cluster: cpu_restricted,
            original: cluster,
            single_host_attempts: vec![OnceCell::new(); cluster.hosts.len()],
        }
    }

    /// The candidate placements for a wave. Those for a single host are cached.
    pub(super) fn attempts(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        down: &[UnitIndex],
    ) -> Vec<Attempt> {
        let find = || self.find_attempts(hosts, remaining, down);
        match hosts {
            [host] => self.single_host_attempts[host.position()].get_or_init(find).clone(),
            _ => find(),
        }
    }

    /// Whether the cluster keeps quorum and storage while these hosts are down.
    pub(super) fn keeps_running_without(&self, hosts: &[HostIndex]) -> bool {
        self.quorum_and_storage.is_available_without(hosts)
    }

    /// Whether the cluster loses quorum or storage if a host fails while others are down.
    pub(super) fn stops_after_failure(
        &self,
        down_hosts: &[HostIndex],
        failed_host: HostIndex,
    ) -> bool {
        self.quorum_and_storage.after_failure_of(down_hosts, &[failed_host]).overall()
            == Health::Lost
    }

    /// The wave of these hosts, if it is proved to meet the target.
    pub(super) fn proved_wave(&self, hosts: &[HostIndex], target: Tolerance) -> Option<Wave> {
        let (remaining, down) = self.without(hosts);
        self.prove(hosts, &remaining, &down, target)
    }

    /// The tolerance proved while this host alone is down. `None` if even that state is not proved
    /// safe.
    pub(super) fn single_host_tolerance(&self, host: HostIndex) -> Option<Tolerance> {
        let (remaining, down) = self.without(&[host]);
        let attempts = self.attempts(&[host], &remaining, &down);
        let (_, capacity) = self.most_tolerant_attempt(&remaining, &attempts, &down)?;
        let quorum_and_storage = self.quorum_and_storage_tolerance(&[host])?;
        self.is_initially_valid.then_some(Tolerance { capacity, quorum_and_storage })
    }

    /// Whether the wave, with its own placement, is proved to survive any `failures` additional
    /// failures.
    pub(super) fn tolerates(&self, wave: &Wave, failures: u32) -> bool {
        let (remaining, down) = self.without(&wave.hosts);
        let is_placed_or_down =
            |unit: UnitIndex| wave.placement.host_of(unit).is_some() || down.contains(&unit);
        self.is_initially_valid
            && self.worst_health(&wave.hosts, failures).overall() == Health::Kept
            && remaining.unit_indices().all(is_placed_or_down)
            && self.survives(&remaining, &wave.placement, &down, failures)
    }

    /// The number of units that are shut down during the wave, except those that can never leave
    /// their host.
    pub(super) fn avoidable_shutdowns(&self, hosts: &[HostIndex]) -> usize {
        let (remaining, down) = self.without(hosts);
        let attempts = self.attempts(hosts, &remaining, &down);
        let unplaced_counts = attempts.iter().map(|attempt| attempt.unplaced.len());
        let stranded = down.iter().filter(|unit| {
            let claim = &self.cluster.kind_of(**unit).running;
            let home = self.placement.host_of(**unit);
            let mut others = self.cluster.hosts_in_service();
            others.any(|host| Some(host) != home && self.cluster.is_allowed(claim, host))
        });
        unplaced_counts.min().unwrap_or(0) + stranded.count()
    }

    /// Plans the wave of these hosts, whether or not it meets the plan's target.
    pub(super) fn wave(&self, hosts: &[HostIndex]) -> Wave {
        let (remaining, down) = self.without(hosts);
        self.best_wave(hosts, &remaining, &self.attempts(hosts, &remaining, &down), &down)
    }

    /// Builds the wave from the attempt that tolerates the most failures.
    pub(super) fn best_wave(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        attempts: &[Attempt],
        down: &[UnitIndex],
    ) -> Wave {
        let target = Tolerance::uniform(self.cluster.failures);
        match self.most_tolerant_attempt(remaining, attempts, down) {
            Some((attempt, failures))
                if failures == target.capacity
                    && self.may_meet_target(hosts, remaining, target) =>
            {
                self.wave_meeting_target(hosts, down, target, attempt.clone())
            }
            best => self.best_effort_wave(hosts, attempts, best, down),
        }
    }

    /// The cluster without these hosts, and the units that no other host may run.
    pub(super) fn without(&self, hosts: &[HostIndex]) -> (Rc<Cluster>, Vec<UnitIndex>) {
        self.remaining.without(&self.cluster, self.placement, hosts)
    }

    /// The state of a placement on the remaining hosts, and whether it is complete and legal.
    pub(super) fn state<'b>(
        &'b self,
        remaining: &'b Cluster,
        placement: &'b Placement,
    ) -> (PlacementState<'b>, bool) {
        let drained =
            self.initial_state.as_ref().and_then(|state| state.drained(remaining, placement));
        drained.unwrap_or_else(|| checked_state(remaining, placement))
    }

    pub(super) fn is_on(&self, unit: UnitIndex, hosts: &[HostIndex]) -> bool {
        let home = self.placement.host_of(unit);
        home.is_some_and(|home| hosts.contains(&home))
    }

    /// Builds the wave from the first attempt that meets the target for capacity, quorum and
    /// storage.
    fn prove(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        down: &[UnitIndex],
        target: Tolerance,
    ) -> Option<Wave> {
        if !self.may_meet_target(hosts, remaining, target) {
            return None;
        }
        let attempts = self.attempts(hosts, remaining, down).into_iter();
        let mut complete = attempts.filter(|attempt| attempt.unplaced.is_empty());
        let attempt = complete
            .find(|attempt| self.survives(remaining, &attempt.placement, down, target.capacity))?;
        Some(self.wave_meeting_target(hosts, down, target, attempt))
    }

    /// Whether the wave meets every condition of the target other than capacity.
    pub(super) fn may_meet_target(
        &self,
        hosts: &[HostIndex],
        remaining: &Cluster,
        target: Tolerance,
    ) -> bool {
        let is_healthy =
            self.worst_health(hosts, target.quorum_and_storage).overall() == Health::Kept;
        self.is_initially_valid
            && is_healthy
            && leaves_survivor(remaining, target.capacity.min(target.quorum_and_storage))
    }

    /// Builds the wave from an attempt that is proved to meet the target.
    pub(super) fn wave_meeting_target(
        &self,
        hosts: &[HostIndex],
        down: &[UnitIndex],
        target: Tolerance,
        attempt: Attempt,
    ) -> Wave {
        Wave {
            hosts: hosts.to_vec(),
            placement: attempt.placement,
            down: self.shutdown_reasons(hosts, down),
            tolerates: Some(target.capacity.min(target.quorum_and_storage)),
            doubt: None,
            concern: None,
            drain: WaveDrain::default(),
            breaks_soft_rules: attempt.breaks_soft_rules,
        }
    }

    /// Whether [`Self::verdict`] proves that the placement survives.
    fn survives(
        &self,
        remaining: &Cluster,
        placement: &Placement,
        down: &[UnitIndex],
        failures: u32,
    ) -> bool {
        self.verdict(remaining, placement, down, failures) == Verdict::Survives
    }

    /// The capacity verdict for `failures` failures in the remaining cluster, or for all its
    /// failure units if there are fewer.
    pub(super) fn verdict(
        &self,
        remaining: &Cluster,
        placement: &Placement,
        down: &[UnitIndex],
        failures: u32,
    ) -> Verdict {
        let mut placement = placement.clone();
        // Units that are shut down have zero demand, so any host will do.
        let Some(any_host) = remaining.hosts_in_service().next() else {
            return Verdict::Fails;
        };
        for unit in down {
            placement.0[*unit] = Some(any_host);
        }
        let merged = self.merge_reunited_groups(remaining, &placement, down);
        let (state, is_legal) = match &merged {
            Some(merged) => checked_state(merged, &placement),
            None => self.state(remaining, &placement),
        };
        let failures = failures.min(remaining.failure_units.len() as u32);
        if !is_legal {
            return Verdict::Fails;
        }
        survival::survives(&state, failures, self.effort)
    }

    /// Merges the units of each split affinity group that `placement` reunites, because they must
    /// then restart together. Returns `None` if nothing changes.
    fn merge_reunited_groups(
        &self,
        remaining: &Cluster,
        placement: &Placement,
        down: &[UnitIndex],
    ) -> Option<Cluster> {
        let mut groups = self.cluster.apart.clone();
        groups.retain(|group| !group.units.iter().any(|unit| down.contains(unit)));
        if groups.is_empty() {
            return None;
        }
        let mut cluster = remaining.clone();
        cluster.apart = groups;
        cluster.with_affinity_merged_in(placement)
    }

    /// The reason for each unit in `down`. Either no other host may run it, or none of those has a
    /// compatible CPU.
    fn shutdown_reasons(
        &self,
        hosts: &[HostIndex],
        down: &[UnitIndex],
    ) -> Vec<(UnitIndex, ShutdownReason)> {
        let others = self.original.hosts_in_service();
        let others: Vec<HostIndex> = others.filter(|host| !hosts.contains(host)).collect();
        let with_reason = |unit: &UnitIndex| {
            let claim = &self.original.kind_of(*unit).running;
            let mut others = others.iter();
            if others.any(|host| self.original.is_allowed(claim, *host)) {
                (*unit, ShutdownReason::Unlike)
            } else {
                (*unit, ShutdownReason::Bound)
            }
        };
        down.iter().map(with_reason).collect()
    }

    /// Whether an anti-affinity rule or a lack of capacity leaves a unit without a host.
    fn unplaced_reason(
        &self,
        hosts: &[HostIndex],
        attempt: &Attempt,
        unit: UnitIndex,
    ) -> ShutdownReason {
        let mut groups = self.original.kind_of(unit).running.exclusions.iter();
        if groups.any(|group| self.original.is_hard(*group) && self.is_full(hosts, attempt, *group))
        {
            ShutdownReason::Bound
        } else {
            ShutdownReason::NoRoom
        }
    }

    /// Whether an anti-affinity group has a member in each remaining location that it may use.
    fn is_full(&self, hosts: &[HostIndex], attempt: &Attempt, group: u32) -> bool {
        let cluster = &self.original;
        let (mut allowed, mut occupied) = (BTreeSet::new(), BTreeSet::new());
        for unit in cluster.unit_indices() {
            let claim = &cluster.kind_of(unit).running;
            if !claim.exclusions.contains(&group) {
                continue;
            }
            for host in cluster.hosts_in_service().filter(|host| !hosts.contains(host)) {
                if cluster.is_allowed(claim, host) {
                    allowed.insert(cluster.group_location(group, host));
                }
                if attempt.placement.host_of(unit) == Some(host) {
                    occupied.insert(cluster.group_location(group, host));
                }
            }
        }
        allowed.is_subset(&occupied)
    }

    /// Builds a wave that misses the target, with its obstacle. It uses the `best` attempt, or else
    /// the one with the fewest unplaced units.
    fn best_effort_wave(
        &self,
        hosts: &[HostIndex],
        attempts: &[Attempt],
        best: Option<(&Attempt, u32)>,
        down: &[UnitIndex],
    ) -> Wave {
        let tolerates = best.and_then(|(_, capacity)| {
            Some(capacity.min(self.quorum_and_storage_tolerance(hosts)?))
        });
        let fewest_unplaced = || attempts.iter().min_by_key(|attempt| attempt.unplaced.len());
        let Some(attempt) = best.map(|(attempt, _)| attempt).or_else(fewest_unplaced) else {
            return Wave {
                hosts: hosts.to_vec(),
                placement: self.placement.clone(),
                down: self.shutdown_reasons(hosts, down),
                tolerates: None,
                doubt: Some(WaveObstacle::Undecided),
                concern: None,
                drain: WaveDrain::default(),
                breaks_soft_rules: false,
            };
        };
        let unplaced = attempt.unplaced.iter();
        let mut all_down = self.shutdown_reasons(hosts, down);
        all_down.extend(unplaced.map(|unit| (*unit, self.unplaced_reason(hosts, attempt, *unit))));
        let mut wave = Wave {
            hosts: hosts.to_vec(),
            placement: attempt.placement.clone(),
            down: all_down,
            tolerates,
            doubt: None,
            concern: None,
            drain: WaveDrain::default(),
            breaks_soft_rules: attempt.breaks_soft_rules,
        };
        let failures = wave.first_unproved().min(self.cluster.failures);
        wave.doubt = Some(self.non_capacity_obstacle(hosts, failures));
        wave
    }

    /// The attempt that has capacity for the most failures, and their number. `None` if no attempt
    /// is complete and legal.
    fn most_tolerant_attempt<'b>(
        &self,
        remaining: &Cluster,
        attempts: &'b [Attempt],
        down: &[UnitIndex],
    ) -> Option<(&'b Attempt, u32)> {
        let complete = || attempts.iter().filter(|attempt| attempt.unplaced.is_empty());
        self.maximize_failures(|failures| {
            let survives =
                |attempt: &&Attempt| self.survives(remaining, &attempt.placement, down, failures);
            leaves_survivor(remaining, failures).then(|| complete().find(survives)).flatten()
        })
    }

    /// The largest number of failures that quorum and storage survive while these hosts are down.
    fn quorum_and_storage_tolerance(&self, hosts: &[HostIndex]) -> Option<u32> {
        let is_healthy = |failures| self.worst_health(hosts, failures).overall() == Health::Kept;
        let (_, max_failures) =
            self.maximize_failures(|failures| is_healthy(failures).then_some(()))?;
        Some(max_failures)
    }

    /// Finds the largest number of failures, up to the plan's target, for which `find` succeeds.
    /// Returns the result and that number. Success must imply success for fewer failures.
    fn maximize_failures<T>(&self, find: impl Fn(u32) -> Option<T>) -> Option<(T, u32)> {
        // There cannot be more failures than failure units.
        let max_failures = self.cluster.failure_units.len() as u32;
        let max_failures = max_failures.min(self.cluster.failures);
        let try_failures = |failures| Some((find(failures)?, failures));
        if max_failures <= MAX_LINEAR_SEARCH {
            return (0..=max_failures).rev().find_map(try_failures);
        }
        let mut best = try_failures(0)?;
        let mut too_many = max_failures + 1;
        while too_many - best.1 > 1 {
            let middle = best.1 + (too_many - best.1) / 2;
            match try_failures(middle) {
                Some(better) => best = better,
                None => too_many = middle,
            }
        }
        Some(best)
    }

    /// Finds out whether another placement would tolerate one more failure. This search is too slow for trial waves.
    pub(super) fn explain(&self, wave: &mut Wave) {
        if wave.doubt == Some(WaveObstacle::Undecided)
            && wave.concern.is_none()
            && possible_down_sets(&self.cluster, &wave.hosts).is_some()
        {
            let (remaining, _) =
                self.remaining_original.without(self.original, self.placement, &wave.hosts);
            wave.doubt =
                Some(self.capacity_obstacle(
                    &remaining,
                    wave.first_unproved().min(self.cluster.failures),
                ));
        }
    }

    /// The obstacle to this number of failures during the wave. Capacity is left to
    /// [`WavePlanner::explain`].
    pub(super) fn non_capacity_obstacle(&self, hosts: &[HostIndex], failures: u32) -> WaveObstacle {
        match (self.quorum_or_storage_risk(hosts, failures), self.is_initially_valid) {
            (Some((cause, risk)), _) => WaveObstacle::Ground(cause, risk),
            (None, true) => WaveObstacle::Undecided,
            (None, false) => WaveObstacle::NotSoundBefore,
        }
    }

    /// The worst health of quorum and storage after `failures` more failures, whether all or only
    /// some of the wave's hosts are down.
    fn worst_health(&self, hosts: &[HostIndex], failures: u32) -> ClusterHealth {
        if !self.quorum_and_storage.quorum.counts_votes() && self.quorum_and_storage.data.is_none()
        {
            return ClusterHealth::HEALTHY;
        }
        let Some(down_sets) = possible_down_sets(&self.cluster, hosts) else {
            // With too many subsets to check, only the wave itself can be proved.
            let health = self.quorum_and_storage.survives_capped(hosts, failures);
            return if failures == 0 {
                health
            } else {
                ClusterHealth { votes: Health::Lost, ..health }
            };
        };
        let healths = down_sets
            .iter()
            .map(|down_hosts| self.quorum_and_storage.survives_capped(down_hosts, failures));
        healths.fold(ClusterHealth::HEALTHY, ClusterHealth::worse)
    }

    /// Why quorum or storage rules out this number of failures during the wave. `None` if both
    /// survive.
    fn quorum_or_storage_risk(
        &self,
        hosts: &[HostIndex],
        failures: u32,
    ) -> Option<(Cause, QuorumOrStorageRisk)> {
        let health = match possible_down_sets(&self.cluster, hosts) {
            Some(_) => self.worst_health(hosts, failures),
            None => self.quorum_and_storage.survives_capped(hosts, failures),
        };
        let risk = match (health.overall(), failures) {
            (Health::Lost, 0) => QuorumOrStorageRisk::Stops,
            (Health::Lost, _) => QuorumOrStorageRisk::NoFurtherFailure,
            _ => QuorumOrStorageRisk::PlaceNotTold,
        };
        Some((health.cause()?, risk))
    }

    /// Runs the solver on the remaining cluster, with all VMs free to move, to classify a capacity
    /// shortfall.
    fn capacity_obstacle(&self, remaining: &Cluster, failures: u32) -> WaveObstacle {
        let failures = failures.min(remaining.failure_units.len() as u32);
        if remaining.hosts_in_service().next().is_none() {
            return WaveObstacle::Undecided;
        }
        match placement::plan(remaining, failures, self.effort) {
            Answer::Impossible(refutation) => {
                WaveObstacle::Impossible(self.without_placeholder_kind(refutation))
            }
            Answer::Placed(_) => WaveObstacle::OthersWouldMove,
            Answer::Undecided => WaveObstacle::Undecided,
        }
    }

    /// Removes the placeholder kind of shut-down units from a refutation. The original cluster
    /// lacks that kind, and its zero demand contributes nothing to the proof.
    fn without_placeholder_kind(&self, mut refutation: Refutation) -> Refutation {
        if let Reason::Prices(proof) = &mut refutation.reason {
            let is_original = |kind: KindIndex| kind.position() < self.original.kinds.len();
            proof.kinds.retain(|priced| is_original(priced.kind));
        }
        refutation
    }
}

/// Whether some failure unit remains after this many failures. The failure of all hosts never
/// counts as tolerated, even if every VM may stay down.
fn leaves_survivor(remaining: &Cluster, failures: u32) -> bool {
    failures == 0 || (failures as usize) < remaining.failure_units.len()
}

/// The state of a placement, and whether it is complete and legal.
fn checked_state<'a>(cluster: &'a Cluster, placement: &'a Placement) -> (PlacementState<'a>, bool) {
    let state = PlacementState::new(cluster, placement);
    let is_legal = state.homeless.is_empty() && state.is_legal();
    (state, is_legal)
}
