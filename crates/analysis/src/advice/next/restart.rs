//! Fixes for the restart check, cheapest first: a scheduler mode, restart preferences, a few moves, more hosts.
//!
//! Each is found by simulating the platform's scheduler, and then verified by assessing the changed plan.

use std::cmp::Reverse;

use super::super::change::places;
use super::super::hosts::usual_host;
use super::super::moves::moves_towards;
use super::action::Action;
use super::fix::Fix;
use super::outlook::Outlook;
use super::step::{Bought, Moved, Step};
use crate::assess::{Answers, Basis};
use crate::base::sorting::sort_by_key;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};
use crate::model::pacemaker::{CPU_ATTRIBUTE, Configuration};
use crate::model::{CheckKind, FailureUnit, Plan, Scheduler};
use crate::packing::budget;
use crate::scheduler::{RestartState, restart_preferences, supports_preferences};
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};
use crate::units::CpuRatio;
use crate::validate::most_hosts;

/// The most moves that are proposed.
const MAX_MOVES: usize = 4;
/// For each move, this many VM sizes of a host are tried, each on this many other hosts.
const MAX_CHOICES: usize = 4;
/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 3;

type Search = fn(&Plan, &Answers, Effort) -> Option<Action>;

/// The actions after which the restart check passes. Each is searched when the iterator reaches it.
pub(super) fn fixes<'a>(
    plan: &'a Plan,
    now: &'a Outlook,
    effort: Effort,
) -> impl Iterator<Item = Action> + 'a {
    // An import note can leave the check open although the simulation succeeds.
    let is_needed = now.answers.restart.state != RestartState::Pass;
    // Anything but a rule would avoid a host without the disks only by chance.
    let searches: &[Search] = match &now.answers.restart.finding {
        Some(finding) if !finding.misplaced.is_empty() => &[preferences],
        _ => &[scheduler_mode, preferences, moves, hosts],
    };
    let searches = searches.iter().filter(move |_| is_needed);
    let found =
        searches.filter_map(move |search| budget::trial(|| search(plan, &now.answers, effort)));
    found.filter(move |action| passes(action) && action.is_fix_for(now))
}

fn passes(action: &Action) -> bool {
    action
        .then
        .summary
        .state(CheckKind::Restart)
        .is_acceptable()
}

fn with_step(plan: &Plan, step: Step, effort: Effort) -> Option<Action> {
    let mut plan = plan.clone();
    step.apply(&mut plan);
    let then = Outlook::of(&plan, effort)?;
    Some(Action::new(vec![step], plan, then))
}

fn scheduler_mode(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    let modes = plan.schedulers().iter().copied();
    let modes: Vec<Scheduler> = modes.filter(|mode| *mode != Scheduler::Any).collect();
    let succeeds = |mode: &Scheduler| {
        let simulator = answers.simulator.with_scheduler(*mode);
        simulator.check(&answers.cluster, &answers.placement).state == RestartState::Pass
    };
    // A platform with a single scheduler has no setting for it.
    let offered = modes.iter().copied().filter(|_| modes.len() > 1);
    let mut actions = offered.filter(succeeds).filter_map(|mode| {
        let mut plan = plan.clone();
        plan.policy.scheduler = Some(mode);
        // The other strategies enforce the attribute for CPUs too.
        let has_cpu = |all: &Configuration| {
            all.vms()
                .any(|vm| vm.utilization.contains_key(CPU_ATTRIBUTE))
        };
        if mode != Scheduler::PacemakerDefault
            && plan.pacemaker_configuration().is_some_and(has_cpu)
        {
            plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
        }
        Action::from_fixes(vec![Fix::SetScheduler(mode)], plan, effort)
    });
    actions.find(|action| !action.is_harmful())
}

fn preferences(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    if !supports_preferences(plan.platform) {
        return None;
    }
    let found = restart_preferences(plan, &answers.cluster, &answers.placement, effort);
    if found.vm_count() == 0 || !found.unresolved.is_empty() {
        return None;
    }
    let (restricted, pinned) = (found.restrictions.len(), found.list.len());
    let fixes = [
        (restricted > 0).then_some(Fix::RestrictToDisks(restricted)),
        (pinned > 0).then_some(Fix::InstallPreferences(pinned)),
    ];
    let plan = found.applied_to(plan, &answers.cluster);
    Action::from_fixes(fixes.into_iter().flatten().collect(), plan, effort)
}

fn hosts(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    let like = usual_host(plan).filter(|_| answers.cluster.failure_unit == FailureUnit::Host)?;
    let is_supported = |count: &u32| {
        most_hosts(plan).is_none_or(|most| plan.host_count() + u64::from(*count) <= most.into())
    };
    let mut actions = (1..=MAX_HOSTS)
        .take_while(is_supported)
        .filter_map(|count| {
            let bought = Bought {
                like: like.clone(),
                count,
                unit: FailureUnit::Host,
                domains: Vec::new(),
            };
            with_step(plan, Step::Buy(vec![bought]), effort)
        });
    actions.find(passes)
}

/// A greedy search that makes the move after which the fewest single failures go wrong, and repeats that.
fn moves(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    if answers.basis != Basis::Given {
        return None;
    }
    let cluster = &answers.cluster;
    let staying = cluster.staying_with_processors(&answers.placement);
    let mut state = State::new(answers, answers.placement.clone())?;
    for _ in 0..MAX_MOVES {
        let tried = candidates(&staying, &state)
            .into_iter()
            .map_while(|(unit, host)| {
                let mut placement = state.placement.clone();
                placement.0[unit] = Some(host);
                State::new(answers, placement)
            });
        let mut better: Vec<State> = tried.filter(|one| one.score < state.score).collect();
        sort_by_key(&mut better, |one| one.score);
        let fits = |one: &State| {
            let situation = PlacementState::new(cluster, &one.placement);
            survival::survives(&situation, cluster.failures, effort.at_most(Effort::BRIEF))
                == Verdict::Survives
        };
        state = better.into_iter().find(fits)?;
        if state.score.is_none() {
            let moves = moves_towards(cluster, &state.placement, &answers.migration);
            let moved = Moved {
                cluster: cluster.clone(),
                moves: Some(moves.filter(|moves| moves.stuck.is_empty())?),
                places: places(plan, cluster, &state.placement),
            };
            return with_step(plan, Step::Move(Box::new(moved)), effort);
        }
    }
    None
}

/// A placement and the result of its simulation.
struct State {
    placement: Placement,
    /// The number of single failures that go wrong, and the VMs and hosts that they affect; `None`: the check passes.
    score: Option<(usize, usize)>,
    /// The hosts that take part in the check's finding.
    involved: Vec<HostIndex>,
}

impl State {
    /// `None` if the budget is used up.
    fn new(answers: &Answers, placement: Placement) -> Option<State> {
        let (cluster, simulator) = (&answers.cluster, &answers.simulator);
        if !budget::spend((cluster.vms.len() * cluster.hosts.len()) as u64) {
            return None;
        }
        let check = simulator.check(cluster, &placement);
        let score = (check.state != RestartState::Pass).then(|| {
            let units = cluster.failure_units.iter();
            let each = units.map(|unit| simulator.predict(cluster, &placement, &unit.hosts));
            let wrong = each.filter(|one| !one.succeeds());
            wrong.fold((0, 0), |sum, one| {
                (
                    sum.0 + 1,
                    sum.1 + one.stranded.len() + one.overcommitted.len(),
                )
            })
        });
        let involved = check.finding.iter().flat_map(|finding| {
            let full = finding.overcommitted.iter().map(|one| one.host);
            finding.failed.iter().copied().take(2).chain(full.take(1))
        });
        Some(State {
            involved: involved.collect(),
            placement,
            score,
        })
    }
}

/// Moves of the largest VMs of the involved hosts to the emptiest hosts, and of small VMs off the emptiest host.
fn candidates(cluster: &Cluster, state: &State) -> Vec<(UnitIndex, HostIndex)> {
    let rooms = PlacementState::new(cluster, &state.placement).before.obeyed;
    let mut emptiest: Vec<HostIndex> = rooms.open_hosts().collect();
    sort_by_key(&mut emptiest, |host| {
        Reverse(rooms.free(*host)[Dimension::Memory])
    });
    let other = emptiest.iter().find(|host| !state.involved.contains(host));
    let memory = |unit: &UnitIndex| cluster.kind_of(*unit).running.demand[Dimension::Memory];
    let mut moves = Vec::new();
    for from in state.involved.iter().chain(other) {
        let is_here = |unit: &UnitIndex| {
            state.placement.host_of(*unit) == Some(*from)
                && cluster.is_movable(cluster.unit(*unit).kind)
        };
        let mut units: Vec<UnitIndex> = cluster.unit_indices().filter(is_here).collect();
        let sign = if Some(from) == other { 1 } else { -1 };
        sort_by_key(&mut units, |unit| sign * memory(unit));
        units.dedup_by_key(|unit| memory(unit));
        for unit in units.into_iter().take(MAX_CHOICES) {
            let claim = &cluster.kind_of(unit).running;
            let targets = emptiest
                .iter()
                .filter(|to| *to != from && rooms.accepts(claim, **to));
            moves.extend(targets.take(MAX_CHOICES).map(|to| (unit, *to)));
        }
    }
    moves
}
