//! Assesses a plan: validation, placement, failure analysis, headroom and checks.
//!
//! [`assess`] is the only entry point of the web app, the CLI and the JavaScript module. It is a
//! pure function, so the same plan and effort give the same assessment everywhere.

pub mod blocking_rules;
mod by_site;
pub mod checks;
mod failure;
mod further;
mod restart_headroom;
mod restarts;
mod soft_affinity;
pub mod variants;

use crate::assess::blocking_rules::Blame;
use crate::assess::variants::Variant;
use crate::audit::{self, Violation};
use crate::base::problem::Problem;
use crate::cluster::{Cluster, FailureUnit, HostIndex, Placement, Planned, UnitIndex};
use crate::migration::VmTimes;
use crate::model::Plan;
use crate::packing::bounds::{Reason, refute};
use crate::packing::budget;
use crate::packing::exact::{Found, search};
use crate::packing::into_lots;
use crate::packing::{Assignment, Batch, Fit, Need, Order, Ranks, Weights, by_kind, pack, take};
use crate::placement::{self, Answer, Headroom, Refutation};
use crate::scheduler::{self, Prediction, RestartCheck, Simulator};
use crate::settings::{Effort, PolicyInForce};
pub use crate::survival::FailureOutcome;
use crate::survival::{self, Level, PlacementState, QuorumAndStorage, Verdict};
use crate::validate;
pub use failure::{FailureRank, FailureResult, Failures, RankedFailure, RestartBlocker};
pub use further::Refined;
pub use restart_headroom::{RestartHeadroom, RestartLimit};
#[doc(hidden)]
pub use restarts::times_away;

/// All results for a plan.
#[derive(Debug, Clone, PartialEq)]
pub struct Assessment {
    /// What the user should know, errors first.
    pub problems: Vec<Problem>,
    /// The policy's values in force.
    pub policy: PolicyInForce,
    /// The answers; `None`: some problem is an error.
    pub answers: Option<Answers>,
}

/// The answers to the three questions.
#[derive(Debug, Clone, PartialEq)]
pub struct Answers {
    /// The plan in integers.
    pub cluster: Cluster,
    /// Where the tested placement comes from.
    pub basis: Basis,
    /// The placement that was tested.
    pub placement: Placement,
    /// Why units without a host certainly find none; `None`: all have one, or not proved.
    pub homeless_reason: Option<Reason>,
    /// What the placement survives: k = 0, 1, 2, …
    pub levels: Vec<Level>,
    /// What the cluster stands on besides room: its votes and its data.
    pub ground: QuorumAndStorage,
    /// The best placement for the failures to tolerate.
    pub planned: Answer,
    /// The rules without which the worst loss would be survived.
    pub blame_for_loss: Blame,
    /// The rules without which some placement would survive.
    pub blame_for_placement: Blame,
    /// What is survived if demand is counted otherwise.
    pub variants: Vec<Variant>,
    /// How many more VMs fit while that many hosts can fail.
    pub headroom: Headroom,
    /// How long each VM of each of the plan's groups is away.
    pub migration: Vec<VmTimes>,
    /// Predicts the restarts of the platform's scheduler.
    pub simulator: Simulator,
    /// Whether that scheduler restarts every VM of the tested placement.
    pub restart: RestartCheck,
    /// The remaining inputs of [`Answers::summary`].
    #[doc(hidden)]
    pub findings: checks::Findings,
}

/// Where the tested placement comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// The plan says where every VM runs.
    Given,
    /// The plan says where some VMs run; Headroom placed this number of others.
    Completed(u32),
    /// The plan does not say where VMs run; Headroom placed them.
    Planned,
}

/// Answers every question about a plan, as far as the effort allows.
pub fn assess(plan: &Plan, effort: Effort) -> Assessment {
    assess_with_restart(plan, effort, None)
}

/// [`assess`] with the restart check of the plan's current placement, if it has already run.
#[doc(hidden)]
pub fn assess_with_restart(
    plan: &Plan,
    effort: Effort,
    restart: Option<&RestartCheck>,
) -> Assessment {
    assess_by(plan, [effort; 2], restart, &|situation| {
        survival::levels(situation, effort)
    })
}

/// Assesses a plan for this number of failures only. The effort is spent on whether they are
/// survived. Other results, including headroom, are only quick estimates.
pub fn assess_loss(plan: &Plan, failures: u32, effort: Effort) -> Assessment {
    let at_once = effort.at_most(Effort::INTERACTIVE);
    assess_by(plan, [effort, at_once], None, &|situation| {
        // More hosts than there are cannot fail: then all do.
        let units = situation.cluster.failure_units.len() as u32;
        vec![survival::level(situation, failures.min(units), effort)]
    })
}

/// Runs only the checks, for the current placement or else an even spread.
///
/// It searches for no other placement and no headroom, and estimates no times. A cluster that recovers here also
/// does in [`assess`], but may be Tight there instead of Safe.
#[doc(hidden)]
pub fn assess_checks(plan: &Plan, effort: Effort) -> Assessment {
    let checked = validate::check(plan);
    let answers = checked.cluster.map(|cluster| {
        let is_unplaced = cluster
            .units
            .iter()
            .all(|unit| unit.home.is_none() && unit.leaves.is_none());
        let tested = match is_unplaced
            .then(|| scheduler::even_spread(&cluster))
            .flatten()
        {
            Some(placement) => Tested {
                basis: Basis::Planned,
                placement,
                reason: None,
                withheld: None,
            },
            None => tested_placement(&cluster, &Answer::Undecided),
        };
        let mut answers = Answers::untested(
            plan,
            Simulator::new(plan, &cluster),
            cluster,
            tested,
            &checked.problems,
        );
        answers.run_checks(plan, effort);
        answers
    });
    Assessment {
        problems: checked.problems,
        policy: checked.policy,
        answers,
    }
}

/// What a placement survives.
type Levels<'a> = &'a dyn Fn(&PlacementState) -> Vec<Level>;

/// With the effort for what is survived, and that for all else.
fn assess_by(
    plan: &Plan,
    efforts: [Effort; 2],
    restart: Option<&RestartCheck>,
    levels: Levels,
) -> Assessment {
    let mut checked = validate::check(plan);
    let problems = &mut checked.problems;
    let answers = budget::within(budget::verdict_limit(efforts[0]), || {
        Some(answer(
            plan,
            checked.cluster?,
            (efforts, levels),
            restart,
            problems,
        ))
    });
    Assessment {
        problems: checked.problems,
        policy: checked.policy,
        answers,
    }
}

fn answer(
    plan: &Plan,
    cluster: Cluster,
    ([effort, beside], levels): ([Effort; 2], Levels),
    restart: Option<&RestartCheck>,
    problems: &mut Vec<Problem>,
) -> Answers {
    let (planned, wrong) = placement::plan_checked(&cluster, cluster.failures, effort);
    let planned = soft_affinity::keep(plan, &cluster, planned, effort);
    let simulator = Simulator::new(plan, &cluster);
    let (mut planned, passed) = scheduler::prefer_passing(&simulator, &cluster, planned, effort);
    problems.extend(wrong.map(|wrong| audit::withheld("A placement", &wrong)));
    let mut tested = tested_placement(&cluster, &planned);
    let wrong = tested.withheld.take();
    problems.extend(wrong.map(|wrong| audit::withheld("A completed placement", &wrong)));
    let mut answers = Answers::untested(plan, simulator, cluster, tested, problems);
    let situation = answers.situation();
    let levels = levels(&situation);
    if planned == Answer::Undecided && is_proved_by(&situation, &levels) {
        // Nothing better was found than what was tested, but that is good enough.
        planned = Answer::Placed(Planned {
            placement: answers.placement.clone(),
            spares: Vec::new(),
            by_theorem: false,
        });
    }
    drop(situation);
    answers.headroom =
        placement::headroom(&answers.cluster, answers.cluster.failures, &planned, beside);
    (answers.levels, answers.planned) = (levels, planned);
    let is_proposed = matches!(&answers.planned, Answer::Placed(planned) if planned.placement == answers.placement);
    let known = restart.filter(|_| answers.basis == Basis::Given).cloned();
    answers.conclude(plan, known.or(passed.filter(|_| is_proposed)), beside);
    problems.extend(crate::migration::timeout::warnings(
        plan,
        &answers.migration,
    ));
    answers
}

/// Whether the tested placement survives the failures to tolerate, and obeys every rule.
fn is_proved_by(situation: &PlacementState, levels: &[Level]) -> bool {
    let failures = situation.cluster.failures;
    let survives = |level: &Level| level.failures == failures && level.verdict == Verdict::Survives;
    levels.iter().any(survives) && situation.is_legal()
}

/// The placement that is tested.
pub struct Tested {
    pub(crate) basis: Basis,
    #[doc(hidden)]
    pub placement: Placement,
    /// Why units without a host certainly find none.
    reason: Option<Reason>,
    /// What was wrong with the hosts that were found for VMs without one, and are withheld.
    withheld: Option<Violation>,
}

/// The user's placement, completed where it is silent; or the planned one.
#[doc(hidden)]
pub fn tested_placement(cluster: &Cluster, planned: &Answer) -> Tested {
    let given = Placement::given(cluster);
    let silent = given.0.iter().filter(|home| home.is_none()).count();
    let as_it_is = |basis: Basis, placement: Placement| Tested {
        basis,
        placement,
        reason: None,
        withheld: None,
    };
    if silent == 0 && !given.0.is_empty() {
        return as_it_is(Basis::Given, given);
    }
    // Of VMs that leave a host in maintenance it is known where they run.
    let nothing_known = cluster.units.iter().all(|unit| unit.leaves.is_none());
    let basis = if silent == given.0.len() && nothing_known {
        Basis::Planned
    } else {
        Basis::Completed(silent as u32)
    };
    if silent == given.0.len()
        && let Answer::Placed(planned) = planned
    {
        return as_it_is(basis, planned.placement.clone());
    }
    let (placement, reason) = complete(cluster, &given);
    if let Some(violation) = audit::completed(cluster, &given, &placement).pop() {
        return Tested {
            withheld: Some(violation),
            ..as_it_is(basis, given)
        };
    }
    let homeless = placement.0.iter().any(Option::is_none);
    let without_a_failure = match planned {
        Answer::Impossible(why) if homeless && holds_without_a_failure(cluster, why) => {
            Some(why.reason.clone())
        }
        _ => None,
    };
    Tested {
        // A proof that a person can check comes before a search.
        reason: match reason {
            Some(Reason::Exhausted { .. }) | None => without_a_failure.or(reason),
            Some(reason) => Some(reason),
        },
        ..as_it_is(basis, placement)
    }
}

/// Whether no placement holds all VMs even while nothing fails. That every placement was tried
/// says so only where nothing restarts, or nothing is to fail: else each may just not survive.
fn holds_without_a_failure(cluster: &Cluster, why: &Refutation) -> bool {
    let was_tried = matches!(why.reason, Reason::NoPlacement { .. });
    let restarts = |unit: UnitIndex| cluster.kind_of(unit).restarts;
    let may_be_a_loss = cluster.failures > 0 && cluster.unit_indices().any(restarts);
    why.failed.is_empty() && !(was_tried && may_be_a_loss)
}

/// Places what has no host, nothing else being moved: beside those that it must share a host with, if
/// all find room so.
fn complete(cluster: &Cluster, given: &Placement) -> (Placement, Option<Reason>) {
    if let Some(joined) = join_groups(cluster, given) {
        let (placement, reason) = fill(cluster, &joined);
        if placement.0.iter().all(Option::is_some) {
            return (placement, reason);
        }
    }
    fill(cluster, given)
}

/// Puts units without a host where the others run that they must share one with; `None`: there are none.
fn join_groups(cluster: &Cluster, given: &Placement) -> Option<Placement> {
    let situation = PlacementState::new(cluster, given);
    let mut rooms = situation.before.obeyed;
    let mut joined = given.clone();
    for group in &cluster.apart {
        let mut hosts = group.units.iter().filter_map(|unit| given.host_of(*unit));
        let common = hosts
            .next()
            .filter(|first| hosts.all(|host| host == *first));
        let Some(host) = common else { continue };
        let units = group.units.iter();
        for unit in units.filter(|unit| given.host_of(**unit).is_none()) {
            let claim = &cluster.kind_of(*unit).running;
            if rooms.accepts(claim, host) {
                rooms.put(claim, host, 1);
                joined.0[*unit] = Some(host);
            }
        }
    }
    (joined != *given).then_some(joined)
}

/// Places what has no host into the rooms that are left, nothing else being moved.
fn fill(cluster: &Cluster, given: &Placement) -> (Placement, Option<Reason>) {
    let situation = PlacementState::new(cluster, given);
    let kinds = situation
        .homeless
        .iter()
        .map(|unit| cluster.unit(*unit).kind);
    let lots = into_lots(kinds.collect());
    let weights = Weights::of(cluster);
    let ranks = Ranks::of(cluster, &weights, Need::Running);
    const ATTEMPTS: [(Fit, Order); 3] = [
        (Fit::Worst, Order::WeightedLargest),
        (Fit::Best, Order::WeightedLargest),
        (Fit::DotProduct, Order::WeightedSum),
    ];
    // What simple rules leave open is searched through, if it is small.
    const MAX_STEPS: u64 = 5_000;
    let mut best: Option<(u32, Vec<Assignment>)> = None;
    let mut refuted = None;
    for rooms in situation.before.each() {
        for (rule, order) in ATTEMPTS {
            let mut sorted: Vec<Batch> = lots.clone();
            ranks.sort(order, &mut sorted);
            let packing = pack(&mut rooms.clone(), &weights, &sorted, Need::Running, rule);
            let left = packing.left_over.iter().map(|lot| lot.count).sum();
            if best.as_ref().is_none_or(|(least, _)| left < *least) {
                best = Some((left, packing.puts));
            }
        }
        refuted = refute(rooms, &lots, Need::Running);
        let is_open = best.as_ref().is_some_and(|(left, _)| *left > 0) && refuted.is_none();
        if is_open {
            match search(&mut rooms.clone(), &lots, Need::Running, MAX_STEPS) {
                Found::Arrangement(puts) => best = Some((0, puts)),
                Found::Nothing { steps } => refuted = Some(Reason::Exhausted { steps }),
                Found::Limit => {}
            }
        }
    }
    let (left, puts) = best.unwrap_or_default();
    let mut waiting = by_kind(cluster, situation.homeless.iter().copied());
    let mut placement = given.clone();
    for put in puts {
        for unit in take(&mut waiting, put) {
            placement.0[unit] = Some(put.host);
        }
    }
    (placement, refuted.filter(|_| left > 0))
}

impl Answers {
    /// The answers before any search.
    fn untested(
        plan: &Plan,
        simulator: Simulator,
        cluster: Cluster,
        tested: Tested,
        problems: &[Problem],
    ) -> Answers {
        Answers {
            headroom: Headroom {
                at_least: 0,
                at_most: u32::MAX,
                limit: None,
                base_fits: false,
                is_by_disks: false,
                platform_limit: None,
            },
            ground: QuorumAndStorage::of(&cluster),
            basis: tested.basis,
            placement: tested.placement,
            homeless_reason: tested.reason,
            levels: Vec::new(),
            planned: Answer::Undecided,
            cluster,
            blame_for_loss: Blame::default(),
            blame_for_placement: Blame::default(),
            variants: Vec::new(),
            migration: Vec::new(),
            simulator,
            restart: RestartCheck::PENDING,
            findings: checks::Findings::new(plan, problems),
        }
    }

    fn run_checks(&mut self, plan: &Plan, effort: Effort) {
        let effort = Effort {
            counts: false,
            ..effort.to_decide(plan)
        };
        self.levels = vec![survival::level(&self.situation(), self.target(), effort)];
        self.settle_checks(plan, effort);
    }

    /// Updates a result of [`assess_checks`] after a change that [`Cluster::relocate`] can follow.
    #[doc(hidden)]
    pub fn relocate(&mut self, plan: &Plan, placement: &Placement, effort: Effort) {
        self.cluster.relocate(plan, placement);
        self.placement.clone_from(placement);
        self.ground = QuorumAndStorage::of(&self.cluster);
        self.findings.relocate(plan, &self.cluster);
        self.run_checks(plan, effort);
    }

    /// The tested placement, prepared for testing failures.
    pub fn situation(&self) -> PlacementState<'_> {
        let mut situation = PlacementState::new(&self.cluster, &self.placement);
        situation.homeless_reason = self.homeless_reason.clone();
        situation
    }

    /// Derives the remaining results. `restart` is the restart check of the tested placement, if it has run.
    fn conclude(&mut self, plan: &Plan, restart: Option<RestartCheck>, effort: Effort) {
        let (cluster, placement, levels) = (&self.cluster, &self.placement, &self.levels);
        self.blame_for_loss = blocking_rules::of_restart(plan, cluster, placement, levels, effort);
        self.blame_for_placement = blocking_rules::of_placement(plan, &self.planned, effort);
        self.variants = variants::variants(plan, self, effort);
        self.settle_checks_with(plan, restart, effort);
        self.migration = restarts::downtimes(plan, self);
    }

    /// The largest number of failures that capacity, quorum and storage all survive, if there is
    /// one.
    pub fn tolerated(&self) -> Option<u32> {
        self.tolerated_in(&self.levels)
    }

    /// The largest number of failures that these levels tolerate: more may be known than at first.
    pub fn tolerated_in(&self, levels: &[Level]) -> Option<u32> {
        let survived = |level: &&Level| self.verdict(level) == Verdict::Survives;
        let survived = levels.iter().take_while(survived);
        survived.map(|level| level.failures).last()
    }

    /// The failures that another placement of the same VMs tolerates.
    pub fn tolerated_by(&self, placement: &Placement, effort: Effort) -> Option<u32> {
        let state = PlacementState::new(&self.cluster, placement);
        // Only levels that survive matter, and neither samples nor counts can show that.
        let effort = Effort {
            samples: false,
            counts: false,
            failures: 0,
            ..effort
        };
        self.tolerated_in(&survival::levels(&state, effort))
    }

    /// Whether capacity, quorum and storage all survive the failures of a level.
    pub fn verdict(&self, level: &Level) -> Verdict {
        let room = self.verdict_on_room(level);
        self.ground.after(level.failures).and(room)
    }

    /// Whether this number of failures is survived. Levels end where not all is: what fails for
    /// fewer failures fails for more.
    pub fn verdict_on(&self, failures: u32) -> Verdict {
        let mut levels = self.levels.iter();
        match levels.rfind(|level| level.failures <= failures) {
            Some(level) if level.failures == failures => self.verdict(level),
            Some(level) if self.verdict(level) == Verdict::Fails => Verdict::Fails,
            _ => Verdict::Undecided,
        }
    }

    /// The smallest number of failures that certainly no placement survives, so that the tested one
    /// does not either; `None`: the best one is found, or not refuted, or the tested one breaks a
    /// rule, and may survive because it does.
    pub fn refuted(&self) -> Option<u32> {
        let least = match &self.planned {
            Answer::Impossible(why) if why.is_without_failure() => 0,
            Answer::Impossible(_) => self.target(),
            Answer::Placed(_) | Answer::Undecided => return None,
        };
        (!self.cluster.runs_as_none_could_start()).then_some(least)
    }

    /// The capacity verdict of a level. If no placement survives it, the tested one fails too, even
    /// if none of its failure sets was decided.
    pub fn verdict_on_room(&self, level: &Level) -> Verdict {
        let is_refuted = self.refuted().is_some_and(|least| level.failures >= least);
        match level.verdict {
            Verdict::Undecided if is_refuted => Verdict::Fails,
            known => known,
        }
    }

    /// The outcome when exactly these hosts fail simultaneously.
    pub fn fail(&self, failed: &[HostIndex], effort: Effort) -> FailureOutcome {
        self.fail_in(&self.placement, failed, effort)
    }

    /// The outcome when these hosts fail simultaneously with the given placement.
    pub fn fail_in(
        &self,
        placement: &Placement,
        failed: &[HostIndex],
        effort: Effort,
    ) -> FailureOutcome {
        let standing = match failed {
            [host] => self.ground.may_die(*host),
            several => self.ground.may_fail(&[], several),
        };
        FailureOutcome::of(&self.cluster, placement, failed, standing, effort)
    }

    /// What the platform's scheduler does after the failure of `outcome`. `None`: the cluster stops.
    pub fn predict(&self, placement: &Placement, outcome: &FailureOutcome) -> Option<Prediction> {
        let (simulator, cluster) = (&self.simulator, &self.cluster);
        (!outcome.stops()).then(|| simulator.predict(cluster, placement, &outcome.failed))
    }

    /// The outcome when one failure unit fails: a host, or a fault domain with everything in it.
    pub fn lose_in(
        &self,
        placement: &Placement,
        lost: &FailureUnit,
        effort: Effort,
    ) -> FailureOutcome {
        self.lose_in_state(
            &PlacementState::new(&self.cluster, placement),
            placement,
            lost,
            effort,
        )
    }

    fn lose_in_state(
        &self,
        state: &PlacementState,
        placement: &Placement,
        lost: &FailureUnit,
        effort: Effort,
    ) -> FailureOutcome {
        let health = match (&lost.name, &lost.hosts[..]) {
            (None, [host]) => self.ground.may_die(*host),
            // Hosts in maintenance run no VMs, but vote and may serve data.
            _ => self.ground.may_fail(&[], &self.cluster.failing_with(lost)),
        };
        FailureOutcome {
            domain: lost.name.clone(),
            ..FailureOutcome::in_state(state, placement, &lost.hosts, health, effort)
        }
    }
}
