//! Finds a change that raises the headroom at no cost.
//!
//! The candidates are a scheduler mode that weighs memory, a high priority for the largest VMs,
//! automatic DRS, and moves. Each is checked on the plan as it is, and its headroom is counted.
//!
//! Invariant: the change is advisable without any new VM.

use std::collections::BTreeSet;

use headroom_assess::assess::addition::{HeadroomLimit, with_probes};
use headroom_model::base::sorting::inserted;
use headroom_model::model::{CheckKind, Priority, Scheduler};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement};
use headroom_solver::packing::budget;

use super::super::headroom::{ChosenHosts, VerifiedHeadroom};
use super::super::recommendation::{Assessed, Baseline};
use super::super::relocation::{Relocation, existing_part, relocate_requiring};
use super::action::Action;
use super::fix::Fix;
use super::no_fix::{NoFix, UnappliedFixes};
use super::restart::{self, Method};
use crate::advice::moves::MoveMethod;

/// A change is offered only if it raises the headroom by more than this fraction of itself.
const MIN_GAIN_DIVISOR: u32 = 10;

/// How many of the largest VM sizes may get a high priority.
const MAX_RAISED_SIZES: usize = 3;

/// A free change, and the headroom after it.
#[derive(Debug, Clone)]
pub struct HeadroomGain {
    /// The change.
    pub action: Action,
    /// The VMs that can then be added.
    pub vms: u32,
    is_lower_bound: bool,
}

impl HeadroomGain {
    /// Whether the count ended early, so that more VMs may fit.
    pub fn is_lower_bound(&self) -> bool {
        self.is_lower_bound
    }
}

/// The change that raises the headroom most. Moves are tried only if `may_move` and no setting helps.
pub(crate) fn find(
    baseline: Baseline,
    headroom: &VerifiedHeadroom,
    may_move: &dyn Fn() -> bool,
) -> Option<HeadroomGain> {
    let vms = headroom.vms;
    if !is_gain(vms, baseline.assessment.max_additions(baseline.plan)) {
        return None;
    }
    let search = || {
        let limit = headroom.limit.as_ref().map(|check| check.kind);
        let by_setting = (limit == Some(CheckKind::Restart)).then(|| best_setting(baseline, vms));
        let by_setting = with_drs(baseline, vms, by_setting.flatten());
        // Without current hosts, moves can only be exported from a fix, which a full cluster gets.
        let may_move = by_setting.is_none()
            && (vms == 0 || baseline.assessment.is_placement_known())
            && may_move();
        let found = by_setting.or_else(|| {
            may_move.then(|| gain(baseline, moves(baseline, vms + 1, &[]).ok()?, vms))?
        })?;
        let limit = found.action.then.assessment.limit_beyond(&found.action.then.plan, found.vms);
        let is_lower_bound = matches!(limit, None | Some(HeadroomLimit::OverBudget(_)));
        Some(HeadroomGain { is_lower_bound, ..found })
    };
    budget::separate(budget::limit(baseline.effort), search).0
}

/// A setting with which more than `vms` can be added on chosen hosts.
pub(crate) fn with_chosen_hosts(baseline: Baseline, vms: u32) -> Option<(Action, ChosenHosts)> {
    let search = || {
        let setting = match (better_modes(baseline).first(), largest_sizes(baseline).first()) {
            (Some(mode), _) => restart::set_mode(baseline, *mode),
            (None, Some(size)) => restart::raise_from_size(baseline, *size),
            (None, None) => return None,
        };
        let action = setting.ok().filter(|action| is_advisable(baseline, action))?;
        let to_beat = vms + vms / MIN_GAIN_DIVISOR;
        let hosts = ChosenHosts::new(&action.then.plan, &action.then.assessment, to_beat)?;
        Some((action, hosts))
    };
    budget::separate(budget::limit(baseline.effort), search).0
}

/// The setting of the least effort after which this many VMs can be added.
pub(super) fn setting_for(baseline: Baseline, vms: u32) -> Option<Action> {
    if baseline.assessment.max_additions(baseline.plan) < vms {
        return None;
    }
    let modes = better_modes(baseline).into_iter().map(|mode| restart::set_mode(baseline, mode));
    let priorities =
        largest_sizes(baseline).into_iter().map(|size| restart::raise_from_size(baseline, size));
    let drs = std::iter::once_with(|| restart::automate_drs(baseline));
    let mut settings = modes.chain(priorities).chain(drs).flatten();
    settings.find(|action| is_advisable(baseline, action) && action.headroom() >= Some(vms))
}

/// The change of the least effort after which a full cluster can take a VM.
pub(super) fn make_room(
    baseline: Baseline,
    may_move: bool,
    unapplied: &UnappliedFixes,
) -> Option<Action> {
    let Baseline { plan, assessment, effort } = baseline;
    if assessment.max_additions(plan) == 0 {
        return None;
    }
    let has_room =
        |action: &Action| is_advisable(baseline, action) && !action.then.assessment.is_full();
    let search = || {
        let larger = Assessed::new(&with_probes(plan, 1), &[], effort).ok()?;
        let larger = Baseline::new(larger.plan(), larger.assessment(), effort);
        for method in [Method::Mode, Method::Priorities] {
            if let Some(fix) = unapplied.check(method.fix(larger, None))
                && !raises_new_vm(&fix)
                && let Some(action) = unapplied.check(Action::new(baseline, fix.parts))
                && has_room(&action)
            {
                return Some(action);
            }
        }
        if !may_move {
            return None;
        }
        let action = unapplied.check(moves(baseline, 1, &[])).filter(has_room)?;
        if action.emptied_hosts(assessment).is_empty() {
            return Some(action);
        }
        // The search has counted a host with only the new VM as used. One VM is no reason to empty it.
        let is_used = |host: &HostIndex| assessment.assumed_placement().0.contains(&Some(*host));
        let used = Vec::from_iter(assessment.cluster.hosts_in_service().filter(is_used));
        let on_used_hosts = unapplied.check(moves(baseline, 1, &used)).filter(has_room);
        on_used_hosts.filter(|other| other.emptied_hosts(assessment).is_empty())
    };
    budget::separate(budget::limit(effort), search).0
}

/// Whether a fix of the plan with one more VM gives that VM a high priority.
fn raises_new_vm(fix: &Action) -> bool {
    fix.then.plan.vms.last().is_some_and(|vm| vm.priority == Priority::High)
}

fn is_gain(before: u32, after: u32) -> bool {
    after > before + before / MIN_GAIN_DIVISOR
}

/// Automatic DRS, if it gains on the best other setting. It needs a license, so it comes last.
fn with_drs(baseline: Baseline, vms: u32, best: Option<HeadroomGain>) -> Option<HeadroomGain> {
    let best_vms = best.as_ref().map_or(vms, |best| best.vms);
    if is_gain(best_vms, baseline.assessment.max_additions(baseline.plan))
        && let Ok(action) = restart::automate_drs(baseline)
    {
        return gain(baseline, action, best_vms).or(best);
    }
    best
}

/// The best scheduler mode or priorities. A later candidate changes more, so it must gain on the earlier ones.
fn best_setting(baseline: Baseline, vms: u32) -> Option<HeadroomGain> {
    let modes = better_modes(baseline)
        .into_iter()
        .filter_map(|mode| restart::set_mode(baseline, mode).ok());
    let priorities = largest_sizes(baseline)
        .into_iter()
        .filter_map(|size| restart::raise_from_size(baseline, size).ok());
    let max_vms = baseline.assessment.max_additions(baseline.plan);
    let (mut best, mut best_vms) = (None, vms);
    for action in modes.chain(priorities) {
        if let Some(found) = gain(baseline, action, best_vms) {
            best_vms = found.vms;
            best = Some(found);
        }
        if !is_gain(best_vms, max_vms) {
            break;
        }
    }
    best
}

/// The modes that weigh memory, if the plan's mode does not.
fn better_modes(baseline: Baseline) -> Vec<Scheduler> {
    let mut modes = baseline.plan.schedulers().to_vec();
    let ignores_memory = baseline.assessment.simulator.effective.scheduler.counts_vms();
    modes.retain(|mode| ignores_memory && restart::SIZE_AWARE.contains(mode));
    modes
}

/// The largest memory sizes above that of a new VM, in KiB, if the platform starts VMs by priority.
pub(super) fn largest_sizes(baseline: Baseline) -> Vec<i64> {
    let is_ordered = baseline.assessment.simulator.orders_by_priority();
    if is_ordered { sizes_above_typical(baseline) } else { Vec::new() }
}

/// The same sizes, whatever the scheduler does with priorities.
pub(super) fn sizes_above_typical(baseline: Baseline) -> Vec<i64> {
    let cluster = &baseline.assessment.cluster;
    let probe = cluster.kind(cluster.probe).restart.demand[Dimension::Memory];
    let protected = cluster.vms.iter().filter(|vm| vm.restarts && vm.unit.is_some());
    let sizes: BTreeSet<i64> = inserted(protected.map(|vm| vm.to_restart[Dimension::Memory]));
    sizes.into_iter().rev().take_while(|size| *size > probe).take(MAX_RAISED_SIZES).collect()
}

/// The live migrations of existing VMs after which this many new ones fit. The search tries to leave
/// an existing VM on each of the `used` hosts.
fn moves(baseline: Baseline, new_vms: u32, used: &[HostIndex]) -> Result<Action, NoFix> {
    let Baseline { plan, assessment, effort } = baseline;
    let effort = Effort { joint_steps: Effort::INTERACTIVE.joint_steps, ..effort };
    let keeps_hosts_used = |cluster: &Cluster, placement: &Placement| {
        let existing = existing_part(&assessment.cluster, cluster, placement);
        used.iter().all(|host| existing.0.contains(&Some(*host)))
    };
    let (larger, failures) = (with_probes(plan, new_vms), assessment.cluster.failures);
    let found = relocate_requiring(&larger, Some(assessment), failures, effort, &keeps_hosts_used)
        .map_err(|_| NoFix::NotFound)?;
    if found
        .moves
        .iter()
        .flat_map(|moves| &moves.steps)
        .any(|step| step.time.way != MoveMethod::Live)
    {
        return Err(NoFix::NotFound);
    }
    let placement = existing_part(&assessment.cluster, &found.cluster, &found.placement);
    let step = Fix::moving(
        plan,
        Relocation { cluster: assessment.cluster.clone(), placement, moves: found.moves },
    );
    Action::from_layout(baseline, &[step])
}

fn is_advisable(baseline: Baseline, action: &Action) -> bool {
    !action.changes().is_empty()
        && action.is_fix_for(baseline)
        && action.then.summary.status >= baseline.assessment.summary().status
}

fn gain(baseline: Baseline, action: Action, before: u32) -> Option<HeadroomGain> {
    if !is_advisable(baseline, &action) {
        return None;
    }
    let vms = action.headroom()?;
    is_gain(before, vms).then_some(HeadroomGain { action, vms, is_lower_bound: false })
}
