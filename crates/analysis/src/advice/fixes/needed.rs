//! The last pass over an action, a deletion filter. It leaves out one part at a time, and keeps the
//! shorter action if its result is no worse.
//!
//! Invariant: without any remaining part, a check, the count of failures or the headroom is worse,
//! or another part does not stay in effect.

use std::cmp::Reverse;

use headroom_assess::assess::checks::{CheckState, Summary};
use headroom_assess::assess::failure_count::FailureCount;
use headroom_model::base::sorting::{set_of, sort_by_key};
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::Plan;

use super::super::recommendation::{Assessed, Baseline, Change};
use super::action::Action;
use super::evaluation::Deficiency;
use super::fix::{Cost, Fix, Role};
use super::part;
use super::tied_vms::{expects_restart, left_down};

/// The action without the parts that its result does not need.
pub(crate) fn only_needed(baseline: Baseline, mut action: Action) -> Action {
    while let Some(mut shorter) = without_one(baseline, &action) {
        shorter.is_upper_bound = action.is_upper_bound;
        shorter.has_optional_setting = action.has_optional_setting;
        action = shorter;
    }
    action
}

/// Leaves out the first part that is not needed. Conditions go first, and then the most work.
fn without_one(baseline: Baseline, action: &Action) -> Option<Action> {
    let mut fixes = Vec::from_iter(action.fixes().enumerate());
    sort_by_key(&mut fixes, |(_, fix)| {
        Reverse((fix.role() != Role::Work, fix.cost(), fix.changes_layout()))
    });
    let mut tested = fixes.into_iter().filter(|(_, fix)| !is_kept(baseline.plan, action, fix));
    tested.find_map(|(position, _)| without(baseline, action, position))
}

/// The action without the part at this position, if it is as good.
fn without(baseline: Baseline, action: &Action, position: usize) -> Option<Action> {
    let mut parts = action.parts.clone();
    part::remove(&mut parts, position);
    let changes = Some(part::changes(&parts)).filter(|changes| !changes.is_empty())?;
    // Most parts repair a check, which a quick assessment shows.
    let quick = Assessed::quick(baseline.plan, &changes, baseline.effort).ok()?;
    if has_new_concern(quick.summary(), &action.then.summary) {
        return None;
    }
    let shorter = Action::new(baseline, parts).ok()?;
    (shorter.is_fix_for(baseline) && is_as_good(baseline, &shorter, action)).then_some(shorter)
}

fn has_new_concern(summary: &Summary, other: &Summary) -> bool {
    summary
        .concerns()
        .any(|check| ![check.state, CheckState::Fail].contains(&other.state(check.kind)))
}

fn is_as_good(baseline: Baseline, shorter: &Action, action: &Action) -> bool {
    let (after, full) = (&shorter.then, &action.then);
    // A cluster that recovers already gets advice for its readiness, and for one more failure.
    let is_optional = baseline.assessment.summary().status.recovers();
    let counts = |lack: &&Deficiency| is_optional || !matches!(lack, Deficiency::Danger { .. });
    let failures = baseline.assessment.cluster.failures.saturating_add(is_optional.into());
    let count =
        |action: &Action| FailureCount::new(&action.then.plan, &action.then.assessment).count();
    after.summary.status >= full.summary.status
        && !has_new_concern(&after.summary, &full.summary)
        && after.lacks.iter().filter(counts).all(|lack| full.lacks.contains(lack))
        && after.survival_rank(failures) >= full.survival_rank(failures)
        && count(shorter) >= count(action)
        && shorter.headroom() >= action.headroom()
}

/// Whether a part is needed for a reason that an assessment without it would not show.
fn is_kept(plan: &Plan, action: &Action, fix: &Fix) -> bool {
    let has = |is_kind: fn(&Fix) -> bool| action.fixes().any(is_kind);
    match fix {
        // Restart preferences and further moves work only in the placement that they were made for.
        Fix::Move(_) => {
            has(|fix| matches!(fix, Fix::InstallPreferences(_))) || action.placements().count() > 1
        }
        // The new restriction overwrites the old one in the plan, but not in the cluster.
        Fix::Lift(_) => has(|fix| matches!(fix, Fix::RestrictToDisks(_))),
        // A later addition records the total space, which includes this one.
        Fix::AddDiskSpace(_) => {
            action.fixes().filter(|fix| matches!(fix, Fix::AddDiskSpace(_))).count() > 1
        }
        // A VM without HA fails no check, and a version has no changes.
        Fix::ProtectVms | Fix::ConfirmVersion(_) => true,
        Fix::ProvideAccess(_) | Fix::ShareAccess(_) | Fix::ShareDisks(_) => {
            needs_access(plan, action, fix.vms())
        }
        // A check that stays open for another reason hides the answer to an unknown.
        _ if fix.role() == Role::Unknown => !action.then.summary.status.recovers(),
        _ => fix.cost() == Cost::Later,
    }
}

/// Whether one of these VMs moves, or could not restart. An inventory can have hundreds of such
/// steps, so the evident cases take no assessment.
fn needs_access(plan: &Plan, action: &Action, names: &[String]) -> bool {
    let (left_down, names_set) = (left_down(action.fixes()), set_of(names));
    let changes = action.parts.iter().flat_map(|part| &part.changes);
    let moved = set_of(changes.filter_map(|change| match change {
        Change::MoveVm { vm, .. } => Some(vm),
        _ => None,
    }));
    members(plan).zip(vm_labels(plan)).any(|((vm, _), label)| {
        let is_stuck =
            || !vm.restarts() && expects_restart(plan, vm) && !left_down.contains(&label);
        names_set.contains(&label) && (moved.contains(&label) || is_stuck())
    })
}
