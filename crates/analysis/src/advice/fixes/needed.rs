//! The last pass over an action, a deletion filter. It leaves out one part at a time, and keeps the
//! shorter action if its result is no worse.
//!
//! Invariant: without any remaining part, a check, the count of failures or the headroom is worse,
//! or another part does not stay in effect.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use headroom_assess::assess::checks::{CheckState, Summary};
use headroom_assess::assess::failure_count::FailureCount;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::{CheckKind, ImportNote, Plan, VmGroup};

use super::super::recommendation::{Assessed, Baseline, Change, record};
use super::action::Action;
use super::evaluation::Deficiency;
use super::purpose::Fix;
use super::step::Step;
use super::tied_vms::{expects_restart, left_down};

/// A position in the steps or the fixes of an action.
#[derive(Clone, Copy)]
enum Part {
    Step(usize),
    Fix(usize),
}

/// The action without the parts that its result does not need.
pub(crate) fn only_needed(baseline: Baseline, mut action: Action) -> Action {
    while let Some(shorter) = without_one(baseline, &action) {
        action = shorter;
    }
    action
}

/// Leaves out the first part that is not needed. Conditions go first, and then the most work.
fn without_one(baseline: Baseline, action: &Action) -> Option<Action> {
    let steps = action.steps.iter().enumerate();
    let steps = steps.map(|(position, step)| (false, step.cost(), Part::Step(position)));
    let fixes = action.fixes.iter().enumerate();
    let fixes =
        fixes.map(|(position, fix)| (fix.edits_only_plan(), fix.cost(), Part::Fix(position)));
    let mut parts: Vec<_> = steps.chain(fixes).collect();
    if parts.len() < 2 {
        return None;
    }
    sort_by_key(&mut parts, |(is_condition, cost, _)| Reverse((*is_condition, *cost)));
    parts.into_iter().find_map(|(_, _, part)| without(baseline, action, part))
}

/// The action without this part, if it is as good.
fn without(baseline: Baseline, action: &Action, part: Part) -> Option<Action> {
    let (mut steps, mut fixes) = (action.steps.clone(), action.fixes.clone());
    let omitted = match part {
        Part::Step(position) => changes_of_step(baseline.plan, action, &steps.remove(position))?,
        Part::Fix(position) => changes_of_fix(baseline.plan, action, &fixes.remove(position))?,
    };
    if !fixes.iter().any(|fix| matches!(fix, Fix::SetScheduler(_))) {
        fixes.retain(|fix| !matches!(fix, Fix::ConfirmVersion(_)));
    }
    let mut changes = action.changes.clone();
    changes.retain(|change| !omitted.covers(change));
    // Steps for the same VMs share their changes, which may have gone with an earlier one.
    let is_known = changes.len() < action.changes.len()
        || matches!(&omitted, Effect::Listed(listed) if !listed.is_empty());
    if !is_known || changes.is_empty() {
        return None;
    }
    // Most parts repair a check, which a quick assessment shows.
    let quick = Assessed::quick(baseline.plan, changes.clone(), baseline.effort).ok()?;
    if has_new_concern(quick.summary(), &action.then.summary) {
        return None;
    }
    let shorter = Action::new(baseline, steps, fixes, changes).ok()?;
    (shorter.is_fix_for(baseline) && is_as_good(baseline, &shorter, action)).then_some(shorter)
}

fn has_new_concern(summary: &Summary, other: &Summary) -> bool {
    let is_known = |kind| matches!(other.state(kind), CheckState::Fail | CheckState::Unconfirmed);
    summary.concerns().any(|check| !is_known(check.kind))
}

fn is_as_good(baseline: Baseline, shorter: &Action, action: &Action) -> bool {
    let (after, full) = (&shorter.then, &action.then);
    // A cluster that recovers already gets advice for its readiness, and for one more failure.
    let is_optional = baseline.answers.summary().status.recovers();
    let counts = |lack: &&Deficiency| is_optional || !matches!(lack, Deficiency::Danger { .. });
    let failures = baseline.answers.cluster.failures.saturating_add(is_optional.into());
    let count = |action: &Action| FailureCount::new(&action.plan, &action.then.answers).count();
    after.summary.status >= full.summary.status
        && !has_new_concern(&after.summary, &full.summary)
        && after.lacks.iter().filter(counts).all(|lack| full.lacks.contains(lack))
        && after.survival_rank(failures) >= full.survival_rank(failures)
        && count(shorter) >= count(action)
        && shorter.headroom() >= action.headroom()
}

/// The changes of an action that stand for one of its parts.
enum Effect {
    /// All changes of one kind.
    Kind(fn(&Change) -> bool),
    /// The settings with these keys.
    Settings(&'static [&'static str]),
    /// The priorities of the VMs with these names.
    Priorities(Vec<String>),
    /// Exactly these changes.
    Listed(Vec<Change>),
}

impl Effect {
    fn covers(&self, change: &Change) -> bool {
        match (self, change) {
            (Effect::Kind(is_of_kind), _) => is_of_kind(change),
            (Effect::Settings(keys), Change::Set { key, .. }) => keys.contains(&key.as_str()),
            (Effect::Priorities(names), Change::SetPriority { vm, .. }) => names.contains(vm),
            (Effect::Listed(changes), _) => changes.contains(change),
            _ => false,
        }
    }
}

/// The effect of a step. `None` if the step is always needed, or keeps another part in effect.
fn changes_of_step(plan: &Plan, action: &Action, step: &Step) -> Option<Effect> {
    match step {
        Step::Move(_) => {
            let moves = action.steps.iter().filter(|step| matches!(step, Step::Move(_)));
            // Restart preferences work only in the placement that they were made for.
            let has_preferences =
                action.fixes.iter().any(|fix| matches!(fix, Fix::InstallPreferences(_)));
            let is_move = |change: &Change| matches!(change, Change::MoveVm { .. });
            (moves.count() == 1 && !has_preferences).then_some(Effect::Kind(is_move))
        }
        // The new restriction overwrites the old one in the plan, but not in the cluster.
        Step::Lift(_) if action.fixes.iter().any(|fix| matches!(fix, Fix::RestrictToDisks(_))) => {
            None
        }
        // These add capacity.
        Step::Return(_)
        | Step::Buy(_)
        | Step::BuyLater { .. }
        | Step::Enlarge { .. }
        | Step::AddDrives { .. } => None,
        _ => {
            let changes = step.apply_and_record(&mut plan.clone());
            let is_exact = changes.iter().all(|change| action.changes.contains(change));
            is_exact.then_some(Effect::Listed(changes))
        }
    }
}

/// The same for a fix. Any other kind answers a finding of its own, or adds capacity.
fn changes_of_fix(plan: &Plan, action: &Action, fix: &Fix) -> Option<Effect> {
    let is_cpu_limit = |fix: &Fix| matches!(fix, Fix::LimitCpu(_) | Fix::AcceptCpuRatio(_));
    Some(match fix {
        Fix::SetScheduler(_) if action.fixes.iter().any(is_cpu_limit) => {
            Effect::Settings(&["policy.scheduler"])
        }
        // Pacemaker's strategies also limit the vCPUs.
        Fix::SetScheduler(_) => Effect::Settings(&["policy.scheduler", "policy.vcpusPerCore"]),
        Fix::AutomateDrs => Effect::Settings(&["policy.afterFailure"]),
        Fix::LimitCpu(_) => Effect::Settings(&["policy.vcpusPerCore"]),
        Fix::MeasureCpu => Effect::Settings(&["policy.vcpusPerCoreTarget"]),
        Fix::RaisePriority(names) => Effect::Priorities(names.clone()),
        Fix::InstallPreferences(_) => {
            Effect::Kind(|change| matches!(change, Change::PreferHosts { .. }))
        }
        Fix::RestrictToDisks(_) => {
            Effect::Kind(|change| matches!(change, Change::RestrictHosts { .. }))
        }
        Fix::LeaveDown { vms, .. } | Fix::LeaveBoundDown { vms, .. } => {
            changes_of_vms(plan, vms, &BTreeSet::new(), |vm| vm.highly_available = false)
        }
        Fix::ProvideAccess(gap) => changes_of_access(plan, action, gap.vms())?,
        Fix::ShareAccess(vms) | Fix::ShareDisks(vms) => changes_of_access(plan, action, vms)?,
        _ => return None,
    })
}

/// The effect of giving other hosts the storage or networks of these VMs.
fn changes_of_access(plan: &Plan, action: &Action, names: &[String]) -> Option<Effect> {
    let (left_down, names_set) = (left_down(&action.fixes), BTreeSet::from_iter(names));
    let moved = BTreeSet::from_iter(action.changes.iter().filter_map(|change| match change {
        Change::MoveVm { vm, .. } => Some(vm),
        _ => None,
    }));
    // An inventory can have hundreds of these steps, so the evident cases take no assessment.
    let is_needed = members(plan).zip(vm_labels(plan)).any(|((vm, _), label)| {
        let is_stuck =
            || !vm.restarts() && expects_restart(plan, vm) && !left_down.contains(&label);
        names_set.contains(&label) && (moved.contains(&label) || is_stuck())
    });
    let release = |vm: &mut VmGroup| {
        vm.remove_access_limits();
        (vm.host_bound, vm.local_disks) = (false, vm.local_disks && !vm.copies_on.is_empty());
    };
    (!is_needed).then(|| changes_of_vms(plan, names, &left_down, release))
}

/// The changes that edit these VMs, and resolve the findings about those that are not `left_down`.
fn changes_of_vms(
    plan: &Plan,
    names: &[String],
    left_down: &BTreeSet<&String>,
    edit: impl Fn(&mut VmGroup),
) -> Effect {
    let (names, mut edited) = (BTreeSet::from_iter(names), plan.clone());
    let groups = edited.vms.iter_mut();
    groups.filter(|vm| vm.member_names().any(|name| names.contains(&name))).for_each(edit);
    let is_open = |name: &String| names.contains(name) && !left_down.contains(name);
    for note in edited.findings_mut() {
        let is_affected = match note.vms.as_slice() {
            [] => note.is_about_local_storage() && names.iter().any(|name| is_open(name)),
            vms => {
                (note.is_about_local_storage() || note.check == CheckKind::Rules)
                    && vms.iter().any(is_open)
            }
        };
        if is_affected {
            *note = ImportNote::read(note.check);
        }
    }
    Effect::Listed(record::settings(plan, &edited))
}
