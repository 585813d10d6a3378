//! Tests a simultaneous failure when surviving VMs may be moved to free capacity.
//!
//! If restarts alone do not fit, all movable units are repacked with the bin-packing portfolio.
//! Results are memoized across failure sets of equivalent hosts.
//!
//! The cluster migrates only VMs that it would also restart. A unit whose VMs all restart may go
//! anywhere, and other units stay. Because those never move, simultaneous and sequential failures
//! are equivalent: after each failure, the placement for the hosts failed so far is used, and it
//! does not constrain the next one.
//!
//! The exception is a unit that needs more to restart than to run, because a second failure may hit
//! a unit that was moved earlier. A placement that gives all units their restart demand proves
//! survival in any order. A set that is not survived simultaneously is not survived sequentially
//! either.
//!
//! Invariant: survival is claimed only if a packing was found, and failure only with a refutation.
//! Other cases are undecided.

use std::cell::OnceCell;

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by;
use headroom_model::settings::Effort;

use crate::cluster::{
    AfterFailure, Cluster, FailureOrder, FailureUnit, FreeCapacity, HostIndex, KindIndex, Size,
};
use crate::packing::bounds::Reason;
use crate::packing::fitting::{FitResult, fit, refute_fit};
use crate::packing::portfolio::{Portfolio, comparisons};
use crate::packing::{Assignment, Batch, Need};
use crate::survival::placement_state::CapacityViews;
use crate::survival::restart::{
    LeftOver, Restart, Restarts, merge_by_kind, restarting_batches, test as restart_only,
    try_strict_then_relaxed,
};
use crate::survival::rule_violators::{RuleViolators, subtract_assignments};
use crate::survival::{PlacementState, Sets};

/// Tests the simultaneous failure of these hosts. No other VM moves if restarts are enough. If no
/// placement is found, the result names the VMs that restarts alone leave unplaced.
pub fn test(state: &PlacementState, failed: &[HostIndex], effort: Effort) -> Restart {
    match state.fixed {
        Some(_) => EquivalentHosts::new(state.cluster).test(state, failed, effort),
        None => restart_only(state, failed, effort.steps),
    }
}

/// The demand that a unit claims when it moves from a surviving host.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MovedDemand {
    Running,
    /// Enough to restart, in case its new host fails later.
    Restart,
}

impl MovedDemand {
    /// The kind whose restart claim is this demand of `kind`.
    fn apply(self, cluster: &Cluster, kind: KindIndex) -> KindIndex {
        match self {
            MovedDemand::Running => cluster.migration_kind(kind),
            MovedDemand::Restart => kind,
        }
    }
}

/// The problem of repacking the restarting and the movable units after one failure.
struct Rearrangement<'a> {
    state: &'a PlacementState<'a>,
    /// The capacity that the immovable units leave.
    fixed: &'a CapacityViews<'a>,
    failed: &'a [HostIndex],
    portfolio: &'a Portfolio,
    /// The units that restarts alone leave unplaced. They are reported if no packing is found.
    unplaced: &'a LeftOver,
    effort: Effort,
}

impl Rearrangement<'_> {
    /// Decides the problem for a simultaneous failure.
    ///
    /// A unit that already violates a rule may stay on its host. Only two options are tried: all
    /// violators move to legal hosts, or all stay. Mixed cases are left undecided.
    fn solve(&self, demand: MovedDemand) -> Restart {
        let Rearrangement { state, fixed, failed, .. } = *self;
        let batches = batches_to_place(state, failed, demand);
        let all_moved = self.pack(fixed, &batches, demand);
        let violators = RuleViolators::find(state, fixed, failed);
        if violators.assignments.is_empty() || matches!(all_moved, Restart::Complete(_)) {
            return all_moved;
        }
        // Try again with the violators pinned to their current hosts.
        let pinned: Vec<Assignment> = violators
            .assignments
            .iter()
            .map(|assignment| Assignment {
                kind: demand.apply(state.cluster, assignment.kind),
                ..*assignment
            })
            .collect();
        let others = subtract_assignments(batches, &pinned);
        let mut views = fixed.clone();
        for assignment in &pinned {
            let claim = &state.cluster.kind(assignment.kind).restart;
            views.place(claim, assignment.host, assignment.count);
        }
        match (all_moved, self.pack(&views, &others, demand)) {
            (_, Restart::Complete(mut restarts)) => {
                restarts.puts.extend(pinned);
                Restart::Complete(restarts)
            }
            (Restart::Impossible(..), all_pinned @ Restart::Impossible(..))
                if violators.is_all_or_nothing =>
            {
                all_pinned
            }
            // If the other units do not fit even without the violators, no mixed case fits either.
            _ => match self.pack(fixed, &others, demand) {
                without_violators @ Restart::Impossible(..) => without_violators,
                _ => Restart::Undecided(self.unplaced.clone()),
            },
        }
    }

    /// Decides the problem for every order of the failures. Packing with restart demands proves
    /// survival. Failure is proved only if even the running demands do not fit.
    fn solve_in_any_order(&self, survives_simultaneous: bool) -> Restart {
        if let complete @ Restart::Complete(_) = self.solve(MovedDemand::Restart) {
            return complete;
        }
        if !survives_simultaneous
            && let impossible @ Restart::Impossible(..) = self.solve(MovedDemand::Running)
        {
            return impossible;
        }
        Restart::Undecided(self.unplaced.clone())
    }

    /// Packs the batches onto the surviving hosts of `views`.
    fn pack(&self, views: &CapacityViews, batches: &[Batch], demand: MovedDemand) -> Restart {
        try_strict_then_relaxed(views, |free| {
            let free = free.after_failure_of(self.failed);
            match fit(&free, batches, self.portfolio, self.effort) {
                FitResult::Packed(packing) => Restart::Complete(Restarts {
                    puts: packing.puts,
                    rearranged: true,
                    moved_as_restarted: demand == MovedDemand::Restart,
                    ..Restarts::default()
                }),
                FitResult::Refuted(reason) => {
                    Restart::Impossible(self.unplaced.clone().aligned_with(&reason), reason)
                }
                FitResult::Open => Restart::Undecided(self.unplaced.clone()),
            }
        })
    }
}

/// The packing work, measured by [`comparisons`], that [`refute_batches`] may spend across all
/// failure sets.
const MAX_COMPARISONS: u64 = 50_000_000;

/// Finds a set of failed hosts after which these batches provably do not fit, however they are
/// arranged. `None` if no such set was found, or some units are not movable.
pub(crate) fn refute_batches(
    cluster: &Cluster,
    batches: &[Batch],
    failures: u32,
    effort: Effort,
) -> Option<(Vec<HostIndex>, Reason)> {
    // Without a placement, any unit may either restart or move, so both must have the same demand.
    let is_movable = |batch: &Batch| {
        cluster.is_movable(batch.kind) && cluster.migration_kind(batch.kind) == batch.kind
    };
    if !batches.iter().all(is_movable) {
        return None;
    }
    let free = FreeCapacity::empty(cluster, cluster.exclusion_is_hard);
    let portfolio = Portfolio::new(cluster, Need::Restart);
    let mut equivalent_hosts = EquivalentHosts::new(cluster);
    let mut tested = 0;
    let max_sets = (MAX_COMPARISONS / comparisons(batches).max(1)).clamp(1, effort.sets.max(1));
    for failed in Sets::new(&cluster.failure_units, failures as usize) {
        if !equivalent_hosts.is_new(&failed) {
            continue;
        }
        tested += 1;
        if tested > max_sets {
            return None;
        }
        let free = free.after_failure_of(&failed);
        if let Some(reason) = refute_fit(&free, batches, &portfolio, effort) {
            return Some((failed, reason));
        }
    }
    None
}

/// The units to repack: those that restart, and the movable ones on surviving hosts.
fn batches_to_place(
    state: &PlacementState,
    failed: &[HostIndex],
    demand: MovedDemand,
) -> Vec<Batch> {
    let cluster = state.cluster;
    let mut batches = restarting_batches(state, failed);
    for host in state.after.obeyed.without(failed).open_hosts() {
        let hosted = state.restarting[host].iter();
        let movable = hosted.filter(|batch| cluster.is_movable(batch.kind));
        batches.extend(
            movable
                .map(|batch| Batch { kind: demand.apply(cluster, batch.kind), count: batch.count }),
        );
    }
    merge_by_kind(batches)
}

/// Whether the result for this failure set can depend on the order in which its failure units fail.
fn depends_on_order(cluster: &Cluster, failed: &[HostIndex]) -> bool {
    let has_failed_host = |unit: &&FailureUnit| unit.hosts.iter().any(|host| failed.contains(host));
    order_matters(cluster) && cluster.failure_units.iter().filter(has_failed_host).count() > 1
}

/// Whether failure order affects rearrangement. It does if a later failure can hit a moved unit
/// that needs more to restart than to run.
pub(super) fn order_matters(cluster: &Cluster) -> bool {
    cluster.after_failure == AfterFailure::Rearrange
        && cluster.failure_order == FailureOrder::OneAfterAnother
        && cluster.has_higher_restart_demand()
}

/// Memoizes rearrangement results across failure sets of equivalent hosts.
///
/// If every unit is movable, a failure only removes capacity. Hosts with the same capacity and the
/// same allowed VMs are then interchangeable.
pub(super) struct EquivalentHosts {
    /// The equivalence class of each host. Empty if memoization does not apply.
    classes: Vec<u32>,
    /// The keys of the failure sets seen so far, whose indices are those of `results`.
    seen_keys: Interner<Vec<u32>>,
    results: Vec<CachedResult>,
    tested: u64,
    /// The packing heuristics, shared across sets because they record which one succeeded last.
    portfolio: OnceCell<Portfolio>,
    /// Whether no unit violates a rule before a failure, in which case none does after it.
    has_no_violators: OnceCell<bool>,
}

/// The result of rearranging after the failure of one class of equivalent sets.
#[derive(Clone)]
enum CachedResult {
    Fits { breaks_soft_exclusion: bool },
    Refuted(Reason),
    Undecided,
}

impl CachedResult {
    fn new(restart: &Restart) -> CachedResult {
        match restart {
            Restart::Complete(restarts) => {
                CachedResult::Fits { breaks_soft_exclusion: restarts.breaks_soft_exclusion }
            }
            Restart::Impossible(_, reason) => CachedResult::Refuted(reason.clone()),
            Restart::Undecided(_) => CachedResult::Undecided,
        }
    }

    /// The result for an equivalent set, after which restarts alone leave `unplaced` down.
    fn to_restart(&self, unplaced: LeftOver) -> Restart {
        match self.clone() {
            CachedResult::Fits { breaks_soft_exclusion } => Restart::Complete(Restarts {
                rearranged: true,
                breaks_soft_exclusion,
                ..Restarts::default()
            }),
            CachedResult::Refuted(reason) => {
                Restart::Impossible(unplaced.aligned_with(&reason), reason)
            }
            CachedResult::Undecided => Restart::Undecided(unplaced),
        }
    }
}

impl EquivalentHosts {
    pub(super) fn new(cluster: &Cluster) -> EquivalentHosts {
        let comparable = cluster.after_failure == AfterFailure::Rearrange
            && !cluster.has_higher_restart_demand()
            && !cluster.has_location_exclusion()
            && cluster.units.iter().all(|unit| cluster.is_movable(unit.kind));
        let mut classes: Interner<(Size, Vec<bool>)> = Interner::default();
        let mut class = |host: HostIndex| {
            let may_run = cluster.allowed_sets.iter().map(|set| set.contains(host));
            let key = (cluster.host(host).capacity, may_run.collect());
            classes.insert_full(key).0 as u32
        };
        EquivalentHosts {
            classes: if comparable {
                cluster.host_indices().map(&mut class).collect()
            } else {
                Vec::new()
            },
            seen_keys: Interner::default(),
            results: Vec::new(),
            tested: 0,
            portfolio: OnceCell::new(),
            has_no_violators: OnceCell::new(),
        }
    }

    /// Whether memoization applies to this cluster.
    pub(super) fn is_enabled(&self) -> bool {
        !self.classes.is_empty()
    }

    /// The number of sets that count against the effort limit. Cache hits do not.
    pub(super) fn tested(&self) -> u64 {
        self.tested
    }

    /// Tests one failure set. Among equivalent sets, only the first that needs more than restarts
    /// is repacked. The others get its result without assignments.
    pub(super) fn test(
        &mut self,
        state: &PlacementState,
        failed: &[HostIndex],
        effort: Effort,
    ) -> Restart {
        let without_moves = restart_only(state, failed, effort.steps);
        let Some(fixed) = &state.fixed else {
            self.tested += 1;
            return without_moves;
        };
        let is_order_dependent = depends_on_order(state.cluster, failed);
        let survives_simultaneous = matches!(without_moves, Restart::Complete(_));
        let unplaced = match without_moves {
            Restart::Complete(restarts) if is_order_dependent => LeftOver::none(restarts.puts),
            Restart::Complete(_) => return without_moves,
            Restart::Impossible(unplaced, _) | Restart::Undecided(unplaced) => unplaced,
        };
        // Bypass the cache if there are violators, because they make equivalent hosts differ.
        let uses_cache =
            self.is_enabled() && RuleViolators::find(state, fixed, failed).assignments.is_empty();
        if uses_cache {
            let (index, is_new) = self.seen_keys.insert_full(self.key(failed));
            if !is_new {
                return self.results[index].to_restart(unplaced);
            }
        }
        self.tested += 1;
        let problem = Rearrangement {
            state,
            fixed,
            failed,
            portfolio: self.portfolio(state),
            unplaced: &unplaced,
            effort,
        };
        let restart = if is_order_dependent {
            problem.solve_in_any_order(survives_simultaneous)
        } else {
            problem.solve(MovedDemand::Running)
        };
        if uses_cache {
            self.results.push(CachedResult::new(&restart));
        }
        restart
    }

    /// Whether a packing was already found for an equivalent failure set.
    pub(super) fn is_known_to_fit(&self, state: &PlacementState, failed: &[HostIndex]) -> bool {
        let fixed = state.fixed.as_ref().filter(|_| self.is_enabled());
        let Some(fixed) = fixed.filter(|_| !self.results.is_empty()) else {
            return false;
        };
        let has_no_violators = || RuleViolators::find(state, fixed, &[]).assignments.is_empty();
        let cached = self.seen_keys.get_index_of(&self.key(failed));
        cached.is_some_and(|index| matches!(self.results[index], CachedResult::Fits { .. }))
            && *self.has_no_violators.get_or_init(has_no_violators)
    }

    fn portfolio(&self, state: &PlacementState) -> &Portfolio {
        let prepare = || Portfolio::new(state.cluster, Need::Restart);
        self.portfolio.get_or_init(prepare)
    }

    /// Records this set, and returns whether it is the first of its equivalence class.
    fn is_new(&mut self, failed: &[HostIndex]) -> bool {
        !self.is_enabled() || self.seen_keys.insert_full(self.key(failed)).1
    }

    /// The sorted classes of the failed hosts, which are equal for equivalent sets.
    fn key(&self, failed: &[HostIndex]) -> Vec<u32> {
        let mut key: Vec<u32> = failed.iter().map(|host| self.classes[*host]).collect();
        sort_by(&mut key, Ord::cmp);
        key
    }
}
