//! Fixes for the restart check that need no purchase: a scheduler mode, priorities, moves, restart
//! preferences.
//!
//! Invariant: after each returned action, the restart check is acceptable and no other check fails
//! or gets worse.

use std::collections::BTreeSet;

use super::super::change::{host_names_by_group, placed};
use super::super::judge::assess_proposed;
use super::super::moves::moves_towards;
use super::super::recommendation::names::vm_labels;
use super::super::recommendation::{Change, Recommendation};
use super::action::Action;
use super::evaluation::PlanEvaluation;
use super::fix::Fix;
use super::restart_moves;
use super::step::{PlacementChange, Step};
use crate::assess::{Answers, Basis};
use crate::cluster::{Dimension, VmIndex};
use crate::model::pacemaker::{CPU_ATTRIBUTE, Configuration};
use crate::model::{CheckKind, Plan, Priority, Scheduler};
use crate::packing::budget;
use crate::scheduler::{RestartState, restart_preferences, supports_preferences};
use crate::settings::Effort;
use crate::settings::choices::Choice;
use crate::units::CpuRatio;

/// The number of rounds that raise the priority of one stranded VM each. Later rounds raise all VMs
/// that are at least as large.
const SINGLE_VM_ROUNDS: usize = 6;

type FixSearch = fn(&Plan, &Answers, Effort) -> Option<Action>;

/// The actions after which the restart check passes. Each is searched when the iterator reaches it.
pub(super) fn fixes<'a>(
    plan: &'a Plan,
    current: &'a PlanEvaluation,
    effort: Effort,
) -> impl Iterator<Item = Action> + 'a {
    // An import note can leave the check open although the simulation succeeds.
    let is_needed = current.answers.restart.state != RestartState::Pass
        || current.answers.spread_concern().is_some();
    // If the scheduler picks a host without the VM's disks, only a rule fixes that reliably.
    let searches: &[FixSearch] = match &current.answers.restart.finding {
        Some(finding) if !finding.misplaced.is_empty() => &[install_preferences],
        _ => &[
            switch_mode,
            raise_priorities,
            move_vms,
            install_preferences,
            mode_with_placement,
        ],
    };
    let searches = searches.iter().filter(move |_| is_needed);
    let actions =
        searches.filter_map(move |search| budget::trial(|| search(plan, &current.answers, effort)));
    actions.filter(move |action| passes(action) && action.is_fix_for(current))
}

fn passes(action: &Action) -> bool {
    action
        .then
        .summary
        .state(CheckKind::Restart)
        .is_acceptable()
        && action.then.answers.spread_concern().is_none()
}

/// For a plan without current hosts, another scheduler mode together with the placement that is proposed for it.
fn mode_with_placement(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    if answers.basis != Basis::Planned || answers.restart.state == RestartState::Pass {
        return None;
    }
    offered_modes(plan).into_iter().find_map(|mode| {
        let mut changed = plan.clone();
        changed.policy.scheduler = Some(mode);
        let passing = assess_proposed(&changed, effort)
            .filter(|assessed| assessed.restart.state == RestartState::Pass)?;
        let moved = move_vms(plan, &passing, effort)?;
        if passes(&moved) {
            return Some(moved);
        }
        Some(moved.followed_by(switch_mode(&moved.plan, &moved.then.answers, effort)?))
    })
}

/// The modes to choose from. A platform with a single scheduler has no setting for it.
fn offered_modes(plan: &Plan) -> Vec<Scheduler> {
    let mut modes = plan.schedulers().to_vec();
    modes.retain(|mode| *mode != Scheduler::Any);
    if modes.len() > 1 { modes } else { Vec::new() }
}

/// Switches to the first scheduler mode that passes the restart check and is harmless to apply.
fn switch_mode(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    let succeeds = |mode: &Scheduler| {
        let simulator = answers.simulator.with_scheduler(*mode);
        simulator.passes(&answers.cluster, answers.assumed_placement())
    };
    let offered = offered_modes(plan).into_iter();
    let mut actions = offered.filter(succeeds).filter_map(|mode| {
        let mut proposed = plan.clone();
        proposed.policy.scheduler = Some(mode);
        // Pacemaker's other placement strategies also enforce the CPU utilization attribute.
        let has_cpu = |configuration: &Configuration| {
            configuration
                .vms()
                .any(|vm| vm.utilization.contains_key(CPU_ATTRIBUTE))
        };
        if mode != Scheduler::PacemakerDefault
            && plan.pacemaker_configuration().is_some_and(has_cpu)
        {
            proposed.policy.vcpus_per_core = Some(CpuRatio::new(1));
        }
        Action::from_fixes(plan, vec![Fix::SetScheduler(mode)], &proposed, effort)
    });
    actions.find(|action| !action.is_harmful())
}

/// Adds the host restrictions and restart preferences that steer each VM to a suitable host.
fn install_preferences(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    if !supports_preferences(plan.platform) {
        return None;
    }
    let suggested = restart_preferences(plan, &answers.cluster, &answers.placement, effort);
    if suggested.vm_count() == 0 || !suggested.unresolved.is_empty() {
        return None;
    }
    let (restricted, pinned) = (suggested.restrictions.len(), suggested.list.len());
    let fixes = [
        (restricted > 0).then_some(Fix::RestrictToDisks(restricted)),
        (pinned > 0).then_some(Fix::InstallPreferences(pinned)),
    ];
    let (cluster, fixes) = (&answers.cluster, fixes.into_iter().flatten().collect());
    if answers.basis != Basis::Planned {
        return Action::from_fixes(plan, fixes, &suggested.applied_to(plan, cluster), effort);
    }
    // Preferences work only in the placement that they were made for.
    let proposed = suggested.applied_to(&placed(plan, cluster, &answers.placement), cluster);
    let moved = PlacementChange {
        cluster: cluster.clone(),
        moves: None,
        places: host_names_by_group(plan, cluster, &answers.placement),
    };
    Some(Action {
        steps: vec![Step::Move(Box::new(moved))],
        ..Action::from_fixes(plan, fixes, &proposed, effort)?
    })
}

/// Raises the priority of the VMs that are left down, so that they start while there is still capacity.
fn raise_priorities(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    if !answers.simulator.orders_by_priority() {
        return None;
    }
    let (cluster, labels) = (&answers.cluster, vm_labels(plan));
    let memory = |vm: VmIndex| cluster.vms[vm].to_restart[Dimension::Memory];
    let mut finding = answers
        .simulator
        .check(cluster, answers.assumed_placement())
        .finding;
    let mut raised = BTreeSet::new();
    for round in 0..2 * SINGLE_VM_ROUNDS {
        let (stranded, previous_count) = (*finding?.stranded.first()?, raised.len());
        let is_needed = |vm: &VmIndex| {
            *vm == stranded || round >= SINGLE_VM_ROUNDS && memory(*vm) >= memory(stranded)
        };
        let is_default = |vm: &VmIndex| {
            cluster.vms[*vm].restarts
                && plan.vms[cluster.vms[*vm].group].priority == Priority::Medium
        };
        raised.extend(
            (0..cluster.vms.len() as u32)
                .map(VmIndex)
                .filter(is_needed)
                .filter(is_default),
        );
        if raised.len() == previous_count {
            return None;
        }
        let names: Vec<String> = raised
            .iter()
            .map(|vm| labels[vm.position()].clone())
            .collect();
        let raise = |vm: &String| Change::SetPriority {
            vm: vm.clone(),
            priority: Priority::High.word().key.to_owned(),
        };
        let result =
            Recommendation::checked(plan, names.iter().map(raise).collect(), effort).ok()?;
        if result.answers.restart.state == RestartState::Pass {
            return Action::from_fixes(plan, vec![Fix::RaisePriority(names)], &result.plan, effort);
        }
        finding = result.answers.restart.finding;
    }
    None
}

/// Moves VMs to a placement that passes the restart check. A plan without a current placement
/// adopts the proposed one.
fn move_vms(plan: &Plan, answers: &Answers, effort: Effort) -> Option<Action> {
    let cluster = &answers.cluster;
    let placement = match answers.restart.state {
        RestartState::Pass => answers.placement.clone(),
        _ => restart_moves::search(answers, effort)?,
    };
    let moves = moves_towards(cluster, &placement, &answers.migration);
    if moves.as_ref().is_some_and(|moves| !moves.stuck.is_empty()) {
        return None;
    }
    let moved = PlacementChange {
        cluster: cluster.clone(),
        moves,
        places: host_names_by_group(plan, cluster, &placement),
    };
    Action::from_steps(plan, vec![Step::Move(Box::new(moved))], effort)
}
