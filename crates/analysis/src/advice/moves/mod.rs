//! Finds the fewest moves that make a cluster survive its failures, and their order.
//!
//! Each step is a live migration. At that moment the destination must be permitted, have capacity,
//! and violate no hard rule. In the end no host is overloaded, no rule is violated, and any k
//! failures are survived.
//!
//! A unit is a set of VMs that move together. Lower bounds come from counting ([`bounds`]) and, for
//! small clusters, from breadth-first search ([`exact`]). Upper bounds come from greedy local
//! search ([`local`]), and from draining spare hosts or adopting the proposed placement with its
//! hosts permuted so that most units stay ([`targets`]). Unnecessary moves are then undone
//! ([`reduce`]).
//!
//! Invariant: the ordered steps pass the independent audit, and are called the fewest only if their
//! number equals a proved lower bound.
//!
//! The search has layers. `fewest_moves` handles soft affinity,
//! `moves_to_survive` split affinity groups, and `moves_keeping_spread` the spread over fault
//! domains. Each calls the next, possibly again with a modified cluster, down to `search_moves`.

mod bounds;
mod destinations;
mod exact;
mod goal;
mod local;
pub mod passages;
mod reduce;
mod sequence;
mod state;
mod targets;
pub mod time_ranges;
mod times;
mod towards;

pub use bounds::Proof;
pub use times::time_between_hosts;
pub use times::{MoveMethod, MoveTime, move_times};
pub(crate) use towards::Routes;
pub use towards::moves_towards;

use std::collections::BTreeMap;
use std::time::Duration;

use headroom_assess::assess::tested_placement;
use headroom_assess::migration::passage::preparations;
use headroom_migration::VmTimes;
use headroom_migration::mobility::Preparation;
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, Unit, UnitIndex, VmIndex};
use headroom_solver::placement::{self, Answer, Refutation};
use headroom_solver::survival::Verdict;

use destinations::FitStrategy;
use goal::Goal;
use sequence::{Sequence, order_moves};
use state::MoveState;

/// The result of the search for moves that make the cluster safe.
#[derive(Debug, Clone, PartialEq)]
pub enum Advice {
    /// The plan does not specify where these units run, so there is nothing to move from.
    NotKnown {
        /// The number of units without a known host.
        units: u32,
    },
    /// The current placement survives every failure and violates no rule.
    Safe,
    /// These moves make it safe.
    Moves(Moves),
    /// No placement survives, so no moves help.
    Impossible(Refutation),
    /// No moves were found that help, and no proof that there are none.
    NotFound {
        /// A proved lower bound on the number of moves.
        at_least: u32,
        /// The reason for that bound.
        proof: Proof,
    },
}

/// Moves that make the cluster safe.
#[derive(Debug, Clone, PartialEq)]
pub struct Moves {
    /// The moves, in an order in which each one fits.
    pub steps: Vec<Move>,
    /// Moves that no order was found for; usually none.
    pub stuck: Vec<Move>,
    /// A proved lower bound on the number of moves.
    pub at_least: u32,
    /// The reason for that bound.
    pub proof: Proof,
    /// The total time of the steps in sequence, excluding those of unknown duration.
    pub total: Duration,
}

impl Moves {
    /// The longest downtime of any VM. `None` if that depends on the memory of a GPU.
    pub fn longest_downtime(&self) -> Option<Duration> {
        let times = || self.steps.iter().map(|step| step.time);
        let longest = times().filter_map(|time| time.downtime).max().unwrap_or_default();
        (!times().any(|time| time.depends_on_gpu())).then_some(longest)
    }
}

/// One migration, or the start of a unit whose host is offline.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Move {
    /// The VMs that move together.
    pub unit: UnitIndex,
    /// The host on which the unit runs before the move.
    pub from: HostIndex,
    /// The host on which the unit runs after the move.
    pub to: HostIndex,
    /// How long it takes.
    pub time: MoveTime,
}

/// The VMs that need each preparation before these moves.
pub fn prepared_vms(cluster: &Cluster, moves: &[Move]) -> BTreeMap<Preparation, Vec<VmIndex>> {
    let mut prepared: BTreeMap<Preparation, Vec<VmIndex>> = BTreeMap::new();
    for step in moves.iter().filter(|step| step.time.way != MoveMethod::Start) {
        for vm in &cluster.unit(step.unit).vms {
            for preparation in preparations(cluster, *vm, step.from, step.to) {
                let vms = prepared.entry(preparation).or_default();
                if !vms.contains(vm) {
                    vms.push(*vm);
                }
            }
        }
    }
    prepared
}

impl Moves {
    /// Whether no fewer moves suffice.
    pub fn are_fewest(&self) -> bool {
        self.stuck.is_empty() && self.at_least as usize == self.steps.len()
    }

    /// The placement after all moves, including the stuck ones.
    pub fn leads_to(&self, cluster: &Cluster) -> Placement {
        let mut placement = Placement::given(cluster);
        for step in self.steps.iter().chain(&self.stuck) {
            placement.0[step.unit] = Some(step.to);
        }
        placement
    }
}

/// Finds the moves from the current placement to one that survives the cluster's failures.
///
/// `planned` is the best known placement, and `times` has an entry for each VM group. Members of an
/// affinity group that currently run on different hosts count as separate units.
pub fn fewest_moves(
    cluster: &Cluster,
    planned: &Answer,
    times: &[VmTimes],
    effort: Effort,
) -> Advice {
    let advice = moves_to_survive(cluster, planned, times, effort);
    keeping_soft_affinity(cluster, advice, times, effort)
}

/// Replaces moves that break a soft affinity rule with moves that do not, if there are any. The
/// replacement may be longer.
fn keeping_soft_affinity(
    cluster: &Cluster,
    advice: Advice,
    times: &[VmTimes],
    effort: Effort,
) -> Advice {
    let Advice::Moves(moves) = &advice else {
        return advice;
    };
    let breaks_rule = |moves: &Moves| {
        let (before, after) = (Placement::given(cluster), moves.leads_to(cluster));
        let mut rules = cluster.soft_affinity.iter();
        rules.any(|rule| rule.is_satisfied(cluster, &before) && !rule.is_satisfied(cluster, &after))
    };
    if cluster.soft_affinity.is_empty() || !breaks_rule(moves) {
        return advice;
    }
    let pinned = cluster.restricted_by_soft_affinity();
    let planned = placement::plan(&pinned, cluster.failures, effort);
    match moves_to_survive(&pinned, &planned, times, effort) {
        Advice::Moves(alternative)
            if alternative.stuck.is_empty() && !breaks_rule(&alternative) =>
        {
            Advice::Moves(Moves { at_least: moves.at_least, proof: moves.proof, ..alternative })
        }
        _ => advice,
    }
}

/// Searches with currently split affinity groups treated as separate units. Falls back to the
/// planned placement if the result conflicts with those groups.
fn moves_to_survive(
    cluster: &Cluster,
    planned: &Answer,
    times: &[VmTimes],
    effort: Effort,
) -> Advice {
    // `apart` lists the affinity groups whose members currently run on different hosts.
    if cluster.apart.is_empty() {
        return moves_keeping_spread(cluster, planned, times, effort);
    }
    let mut split = cluster.clone();
    split.apart.clear();
    let split_answer = placement::plan(&split, cluster.failures, effort);
    let advice = moves_keeping_spread(&split, &split_answer, times, effort);
    match advice {
        Advice::Moves(moves) if !survives_after_rejoining(cluster, &moves, effort) => {
            moves_to_planned(cluster, planned, times, moves.at_least, moves.proof)
        }
        // The failures require no move, but the affinity rule still requires a common host.
        Advice::Safe => match moves_to_planned(cluster, planned, times, 1, Proof::NotSafe) {
            Advice::Moves(moves) if moves.stuck.is_empty() => Advice::Moves(moves),
            _ => Advice::Safe,
        },
        advice => advice,
    }
}

/// Whether the cluster is still safe after these moves, given that a reunited affinity group
/// restarts as one unit.
fn survives_after_rejoining(cluster: &Cluster, moves: &Moves, effort: Effort) -> bool {
    let end = moves.leads_to(cluster);
    let Some(cluster) = cluster.with_affinity_merged_in(&end) else {
        return true;
    };
    let hosts: Vec<HostIndex> = end.0.iter().flatten().copied().collect();
    let costs = vec![1; hosts.len()];
    let end = MoveState::new(&cluster, &hosts, &costs);
    Goal::new(&cluster, effort, u64::MAX).verdict(&end) == Verdict::Survives
}

/// The moves to the planned placement, which obeys all rules, with the given lower bound.
fn moves_to_planned(
    cluster: &Cluster,
    planned: &Answer,
    times: &[VmTimes],
    at_least: u32,
    proof: Proof,
) -> Advice {
    let ordered = match planned {
        Answer::Placed(planned) => moves_towards(cluster, &planned.placement, times),
        Answer::Impossible(_) | Answer::Undecided => None,
    };
    match ordered {
        Some(moves) => Advice::Moves(Moves { at_least, proof, ..moves }),
        None => Advice::NotFound { at_least, proof },
    }
}

/// Prefers moves that leave the members of an anti-affinity group in their separate fault domains,
/// even if that takes more moves.
fn moves_keeping_spread(
    cluster: &Cluster,
    planned: &Answer,
    times: &[VmTimes],
    effort: Effort,
) -> Advice {
    let advice = search_moves(cluster, planned, times, effort);
    let Advice::Moves(moves) = &advice else {
        return advice;
    };
    let joined_groups = |moves: &Moves| placement::joined(cluster, &moves.leads_to(cluster)).len();
    for pinned in placement::clusters_preserving_spread(cluster, &moves.leads_to(cluster)) {
        match search_moves(&pinned, planned, times, effort) {
            Advice::Moves(alternative)
                if alternative.stuck.len() <= moves.stuck.len()
                    && joined_groups(&alternative) < joined_groups(moves) =>
            {
                // Keep the original lower bound, which does not depend on the added constraint.
                return Advice::Moves(Moves {
                    at_least: moves.at_least,
                    proof: moves.proof,
                    ..alternative
                });
            }
            _ => {}
        }
    }
    advice
}

/// The core search. Computes a lower bound, runs the heuristics, and tries to close the gap by
/// exhaustive search.
fn search_moves(cluster: &Cluster, planned: &Answer, times: &[VmTimes], effort: Effort) -> Advice {
    let current = current_locations(cluster);
    let homes: Vec<HostIndex> = current.0.iter().flatten().copied().collect();
    if homes.len() < current.0.len() {
        return Advice::NotKnown { units: (current.0.len() - homes.len()) as u32 };
    }
    let unit_times = move_times(cluster, times);
    let costs: Vec<u64> = unit_times.iter().map(MoveTime::cost).collect();
    let start = MoveState::new(cluster, &homes, &costs);
    let tests = test_budget(cluster, effort);
    // The first verdict has no test limit. Each later attempt resets `tests_left` to `tests`.
    let mut goal = Goal::new(cluster, effort, u64::MAX);
    let verdict = goal.verdict(&start);
    if verdict == Verdict::Survives {
        return Advice::Safe;
    }
    if let Answer::Impossible(refutation) = planned {
        return Advice::Impossible(refutation.clone());
    }
    let (mut at_least, mut proof) = match verdict {
        Verdict::Fails => bounds::lower_bound(&start, goal.failures),
        // An undecided placement may already be safe, so no move is proved necessary.
        _ => (0, Proof::Nothing),
    };
    let mut heuristics = HeuristicSearch { start: &start, at_least, proof, best: None };
    heuristics.run(&mut goal, planned, &current, tests);
    let mut solution = heuristics.best;
    let upper_bound = solution.as_ref().map_or(u32::MAX, |solution| move_count(solution) as u32);
    if verdict == Verdict::Fails && at_least < upper_bound {
        goal.tests_left = tests;
        let placements = placement_budget(cluster, effort);
        let exhaustive = exact::search(&mut start.clone(), &mut goal, upper_bound, placements);
        if exhaustive.at_least > at_least {
            let placements = exhaustive.placements;
            (at_least, proof) = (exhaustive.at_least, Proof::Tried { placements });
        }
        let shorter = exhaustive.steps.map(|steps| Sequence { steps, stuck: Vec::new() });
        solution = shorter.or(solution);
    }
    // Discard a solution that fails the independent audit.
    match solution.filter(|solution| passes_audit(cluster, &homes, solution)) {
        Some(solution) => {
            Advice::Moves(timed_moves(cluster, &homes, &solution, times, (at_least, proof)))
        }
        None => Advice::NotFound { at_least, proof },
    }
}

/// The current host of each unit, even if it is out of service. A unit must migrate off a host in
/// maintenance, and start elsewhere if its host is offline.
fn current_locations(cluster: &Cluster) -> Placement {
    Placement(cluster.units.iter().map(Unit::current_host).collect())
}

/// Whether the independent audit accepts both the steps and the resulting placement.
fn passes_audit(cluster: &Cluster, homes: &[HostIndex], solution: &Sequence) -> bool {
    let mut end = Placement(homes.iter().copied().map(Some).collect());
    for (unit, host) in solution.steps.iter().chain(&solution.stuck) {
        end.0[*unit] = Some(*host);
    }
    let steps = solution.steps.iter().copied();
    audit::moves(cluster, homes, steps).is_empty() && audit::placement(cluster, &end).is_empty()
}

/// The number of failure set tests for each attempt. It allows `joint_steps` placements, with up to
/// eight sets each.
fn test_budget(cluster: &Cluster, effort: Effort) -> u64 {
    let sets = (cluster.failure_units.len() as u64).max(1);
    effort.joint_steps.saturating_mul(sets.min(8)).max(1_000)
}

/// The number of placements that the exhaustive search may visit. Large clusters get fewer, because
/// each takes longer.
fn placement_budget(cluster: &Cluster, effort: Effort) -> u64 {
    const FULL_BUDGET_UNITS: u64 = 64;
    effort.joint_steps / (cluster.units.len() as u64 / FULL_BUDGET_UNITS).max(1)
}

/// The number of moves, counting each stuck move once.
fn move_count(sequence: &Sequence) -> usize {
    sequence.steps.len() + sequence.stuck.len()
}

/// Runs the heuristics, and keeps the best sequence that they find.
struct HeuristicSearch<'s, 'a> {
    start: &'s MoveState<'a>,
    /// The proved lower bound, at which the search can stop.
    at_least: u32,
    proof: Proof,
    best: Option<Sequence>,
}

impl<'a> HeuristicSearch<'_, 'a> {
    /// Tries each heuristic in turn, until a sequence reaches the lower bound.
    fn run(&mut self, goal: &mut Goal, planned: &Answer, current: &Placement, tests: u64) {
        let mut units = self.start.cluster.units.iter();
        if units.any(|unit| unit.home.is_none()) {
            // First try the assessed placement, which relocates the units of unavailable hosts.
            let target = tested_placement(self.start.cluster, planned).placement;
            self.offer_target(&target, goal, tests);
            if self.is_optimal() {
                return;
            }
        }
        for strategy in [FitStrategy::BestFit, FitStrategy::WorstFit] {
            goal.tests_left = tests;
            let mut state = self.start.clone();
            if local::search(&mut state, goal, strategy, self.max_candidate_moves()) {
                self.offer(state, goal);
            }
            if self.is_optimal() {
                return;
            }
            // The strategies differ only in how they fix existing violations.
            if self.start.is_legal() {
                break;
            }
        }
        // Drain some hosts as spares, and continue greedily from there.
        let mut drain_sets = match self.proof {
            // The bound names a unit that lacks capacity to restart, so free capacity for it first.
            Proof::Room { unit, .. } => {
                bounds::cheapest_drain_sets(self.start, unit, goal.failures)
            }
            _ => Vec::new(),
        };
        drain_sets.extend(targets::drain_candidates(self.start, goal.failures));
        for hosts in drain_sets {
            goal.tests_left = tests;
            let mut state = self.start.clone();
            targets::drain(&mut state, &hosts, FitStrategy::BestFit);
            if local::search(&mut state, goal, FitStrategy::BestFit, self.max_candidate_moves()) {
                self.offer(state, goal);
            }
            if self.is_optimal() {
                return;
            }
        }
        if let Answer::Placed(planned) = planned {
            let target =
                targets::align_with_current(self.start.cluster, current, &planned.placement);
            self.offer_target(&target, goal, tests);
        }
    }

    /// The most moves that a candidate may have. It may exceed the best sequence, because undoing
    /// moves can still shorten it, except with thousands of units, where that takes too long.
    fn max_candidate_moves(&self) -> usize {
        const LARGE_CLUSTER_UNITS: usize = 1_000;
        let is_large = self.start.cluster.units.len() > LARGE_CLUSTER_UNITS;
        let factor = if is_large { 1 } else { 4 };
        let best = self.best.as_ref().map(move_count);
        best.map_or(usize::MAX, |best| best.saturating_mul(factor))
    }

    /// Offers `target` as a candidate if it reaches the goal.
    fn offer_target(&mut self, target: &Placement, goal: &mut Goal, tests: u64) {
        goal.tests_left = tests;
        let mut state = self.start.clone();
        for unit in state.cluster.unit_indices() {
            if let Some(host) = target.host_of(unit).filter(|host| *host != state.host_of(unit)) {
                state.move_unit(unit, host);
            }
        }
        if state.moved().len() <= self.max_candidate_moves() && goal.is_reached(&state) {
            self.offer(state, goal);
        }
    }

    fn is_optimal(&self) -> bool {
        let best = self.best.as_ref();
        best.is_some_and(|best| best.stuck.is_empty() && move_count(best) <= self.at_least as usize)
    }

    /// Reduces and orders the moves of a state that reaches the goal, and keeps them if they beat
    /// the best sequence.
    fn offer(&mut self, mut state: MoveState<'a>, goal: &mut Goal) {
        reduce::reduce(&mut state, goal);
        let moves = state.moved().into_iter().map(|unit| (unit, state.host_of(unit)));
        let candidate = order_moves(self.start.clone(), &Vec::from_iter(moves));
        let rank = |sequence: &Sequence| (sequence.stuck.len(), sequence.steps.len());
        if self.best.as_ref().is_none_or(|best| rank(&candidate) < rank(best)) {
            self.best = Some(candidate);
        }
    }
}

/// Builds the public result by adding the source host and duration to each move.
fn timed_moves(
    cluster: &Cluster,
    homes: &[HostIndex],
    solution: &Sequence,
    times: &[VmTimes],
    (at_least, proof): (u32, Proof),
) -> Moves {
    let unit_times = move_times(cluster, times);
    let mut unit_hosts = homes.to_vec();
    let mut with_times = |steps: &[(UnitIndex, HostIndex)]| -> Vec<Move> {
        let mut to_move = |(unit, to): &(UnitIndex, HostIndex)| {
            let position = unit.position();
            let from = std::mem::replace(&mut unit_hosts[position], *to);
            Move {
                unit: *unit,
                from,
                to: *to,
                time: time_between_hosts(cluster, (*unit, from, *to), unit_times[position], times),
            }
        };
        steps.iter().map(&mut to_move).collect()
    };
    let steps = with_times(&solution.steps);
    let add_time =
        |sum: Duration, step: &Move| sum.saturating_add(step.time.total.unwrap_or_default());
    Moves {
        total: steps.iter().fold(Duration::ZERO, add_time),
        stuck: with_times(&solution.stuck),
        steps,
        at_least,
        proof,
    }
}
