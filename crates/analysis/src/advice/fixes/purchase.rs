//! The least hardware for a cluster that has no second plan. It is enough if the cluster passes with
//! it, as it is or after the free fix that it then gets.
//!
//! Invariant: with either purchase, the capacity and restart checks are acceptable, the measured CPU
//! load and any entered ratio fit, and quorum and the copies of data survive. Nothing is bought for
//! the default vCPU-to-core ratio, which is an assumption. Disk space is not bought.

use headroom_assess::assess::Answers;
use headroom_assess::assess::checks::cpu::{exceeds_default_ratio, lacks_cores};
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::model::{AfterFailure, CheckKind, HostGroup, Plan};
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;
use headroom_solver::validate;

use super::super::bisect::first_passing;
use super::super::host_classes::{host_classes, most_common_host};
use super::super::recommendation::{Assessed, Baseline, assess_current};
use super::action::Action;
use super::hardware::purchases_of;
use super::no_fix::UnappliedFixes;
use super::part::Part;
use super::purpose::{Fix, Role};
use super::recovery::Recovery;
use super::restart::{self, Method};
use super::restrictions::leave_down;
use super::search::return_to_service;
use super::step::{HostPurchase, Step};
use super::upgrade::{self, Upgrade};
use crate::capacity::memory_sum::MemorySum;
use crate::capacity::utilization::Utilization;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 64;

/// The most host models that are tried in addition to the most common one.
const MAX_OTHER_MODELS: usize = 7;

/// The most searches for a free fix, for each host model.
const MAX_FIX_SEARCHES: u32 = 6;

/// The same for memory, and the limit on their number times the VMs.
const MAX_UPGRADE_SEARCHES: u64 = 24;
const MAX_UPGRADE_WORK: u64 = 8_000;

/// What new hardware needs to be enough.
#[derive(Debug, Clone, Default, PartialEq)]
#[non_exhaustive]
pub struct Needs {
    /// A planned placement.
    pub moves: bool,
    /// Free fixes, such as a scheduler mode or a higher restart priority.
    pub fixes: Vec<Fix>,
    /// Any other free step.
    pub other_steps: bool,
    /// A witness that the plan does not name.
    pub witness: bool,
    /// A smaller purchase was rejected without a search for a free fix.
    pub is_upper_bound: bool,
    /// The default vCPU-to-core ratio stays exceeded.
    pub enough_cpu: bool,
}

impl Needs {
    /// What a plan assumes as it is, and the work of its fix.
    fn new(plan: &Plan, answers: &Answers, fix: Option<&Action>) -> Needs {
        let assumes_quorum = answers.summary().state(CheckKind::Quorum) == CheckState::Assumed;
        let fixes = fix.iter().flat_map(|fix| &fix.fixes).filter(|fix| !fix.is_condition());
        let mut steps = fix.iter().flat_map(|fix| &fix.steps);
        Needs {
            moves: fix.is_some_and(Action::moves_vms),
            fixes: fixes.cloned().collect(),
            other_steps: steps.any(|step| !matches!(step, Step::Move(_))),
            witness: assumes_quorum && !plan.assumes_two_node(),
            is_upper_bound: false,
            enough_cpu: exceeds_default_ratio(plan, &answers.cluster),
        }
    }

    /// A sort key: nothing, then settings, then work on single VMs.
    fn effort(&self) -> (bool, bool) {
        let places =
            self.moves || self.fixes.iter().any(|fix| matches!(fix, Fix::InstallPreferences(_)));
        (places, places || self.has_settings())
    }

    /// Whether it needs a free change other than moves.
    pub fn has_settings(&self) -> bool {
        self.other_steps || !self.fixes.is_empty()
    }
}

/// A memory upgrade, with the free fix that follows it.
pub(crate) struct Choice {
    pub(crate) upgrade: Upgrade,
    fix: Option<Action>,
    pub(crate) needs: Needs,
}

/// The least upgrade with any free fix, with only settings, and with no other change. They are
/// distinct, and the least comes first. The searches have budgets of their own.
pub(crate) fn upgrades(baseline: Baseline) -> Vec<Choice> {
    let Baseline { plan, answers, effort } = baseline;
    let mut choices: Vec<Choice> = Vec::new();
    if lacks_cores(plan, &answers.cluster) && return_to_service(plan).is_none() {
        return choices;
    }
    let limit = (MAX_UPGRADE_WORK / plan.vm_count().max(1)).clamp(2, MAX_UPGRADE_SEARCHES);
    // Each result bounds the next search, whose test takes longer.
    let tests = [as_it_is, with_setting, with_free_fix];
    let scopes = [(u64::MAX, false), (2 * MAX_UPGRADE_SEARCHES, false), (limit, true)];
    for (test, (limit, may_move)) in tests.into_iter().zip(scopes) {
        let (mut searches, mut last_passing) = (0, None);
        let mut passes = |proposed: &Plan| {
            fits_by_sum(proposed) && {
                searches += 1;
                let found = (searches <= limit).then(|| test(proposed, effort)).flatten();
                found.map(|fix| last_passing = Some(fix)).is_some()
            }
        };
        let known = choices.first().map(|choice| choice.upgrade.clone());
        let search = || upgrade::least(baseline, known, may_move, &mut passes);
        let least = budget::separate(budget::limit(effort.to_decide(plan)), search).0;
        if let Some((upgrade, fix)) = least.zip(last_passing) {
            let needs = Needs::new(plan, answers, fix.as_ref());
            choices.retain(|larger| larger.needs.effort() < needs.effort());
            choices.insert(0, Choice { upgrade, fix, needs });
        }
        for (position, choice) in choices.iter_mut().enumerate() {
            choice.needs.is_upper_bound = position == 0 && searches > limit;
        }
    }
    choices
}

/// The upgrades after the free steps `start`, as complete actions. No memory helps the VMs for which
/// their rule leaves no host, so those may stay down.
pub(super) fn upgrade_actions(
    start: &Action,
    effort: Effort,
    unapplied: &UnappliedFixes,
) -> Vec<Action> {
    let actions = upgrades_after(start, effort, unapplied);
    if actions.is_empty()
        && let Some(next) = unapplied.check(leave_down(start.baseline(effort)))
    {
        return upgrades_after(&start.followed_by(next), effort, unapplied);
    }
    actions
}

fn upgrades_after(start: &Action, effort: Effort, unapplied: &UnappliedFixes) -> Vec<Action> {
    let baseline = start.baseline(effort);
    if passes(baseline.plan, baseline.answers) {
        return Vec::new();
    }
    let complete = |choice: Choice| {
        let mut action = start.followed_by(unapplied.check(choice.upgrade.action(baseline))?);
        action.is_upper_bound = choice.needs.is_upper_bound;
        Some(choice.fix.map(|fix| action.followed_by(fix)).unwrap_or(action))
    };
    upgrades(baseline).into_iter().filter_map(complete).collect()
}

/// Whether the protected VMs fit by the sum of memory, if every host returns to service.
pub(super) fn fits_by_sum(plan: &Plan) -> bool {
    let mut plan = plan.clone();
    if let Some(step) = return_to_service(&plan) {
        step.apply(&mut plan);
    }
    let sum = validate::cluster(&plan).map(|cluster| Utilization::new(&cluster));
    sum.is_some_and(|sum| sum.needed_kib <= sum.available_kib)
}

/// Like [`with_free_fix`], but allows no change.
fn as_it_is(plan: &Plan, effort: Effort) -> Option<Option<Action>> {
    let result = Assessed::quick(plan, Vec::new(), effort.to_decide(plan)).ok()?;
    passes(plan, result.answers()).then_some(None)
}

/// Like [`with_free_fix`], but allows only restart settings.
fn with_setting(plan: &Plan, effort: Effort) -> Option<Option<Action>> {
    let answers = Assessed::quick(plan, Vec::new(), effort.to_decide(plan)).ok()?.answers;
    if passes(plan, &answers) {
        return Some(None);
    }
    let baseline = Baseline::new(plan, &answers, effort);
    // A full assessment would search long where DRS does not help.
    let mut automated = plan.clone();
    automated.policy.after_failure = Some(AfterFailure::Rearrange);
    let tries_drs = restart::can_automate_drs(baseline)
        && as_it_is(&automated, effort.at_most(Effort::INTERACTIVE)).is_some();
    let drs = tries_drs.then(|| restart::automate_drs(baseline));
    let others = Method::SETTINGS.iter().map(|method| method.fix(baseline, None));
    drs.into_iter()
        .chain(others)
        .flatten()
        .find(|fix| passes(&fix.plan, &fix.then.answers))
        .map(Some)
}

/// The free fix with which a plan passes, or `Some(None)` if it needs none. Only a VM that needs its
/// own host may stay down. As for any purchase, the doubts about other checks stay open.
pub(super) fn with_free_fix(plan: &Plan, effort: Effort) -> Option<Option<Action>> {
    let assessment = assess_current(plan, effort);
    let answers = assessment.answers.as_ref()?;
    let as_is = passes(plan, answers).then_some(None);
    if as_is.is_some() && answers.summary().status != SummaryStatus::NotSafe {
        return as_is;
    }
    let is_enough = |fix: &Action| passes(&fix.plan, &fix.then.answers);
    let found = Recovery::first(plan, &assessment, effort);
    let Some(fix) = found.action.or(found.free_steps).filter(is_enough) else {
        return as_is;
    };
    let is_doubt = |part: &Part| part.role() == Role::Unknown && !part.changes.is_empty();
    let without_doubts = || fix.without(Baseline::new(plan, answers, effort), is_doubt).ok();
    let shorter = fix.parts.iter().any(is_doubt).then(without_doubts).flatten();
    Some(shorter.filter(is_enough).or(Some(fix)))
}

/// The purchase, and what else it needs. As in the advice, the fewest hosts win, and then the smallest.
pub(crate) fn fewest_hosts(plan: &Plan, effort: Effort) -> Option<(HostPurchase, Needs)> {
    let common = most_common_host(plan)?;
    let others = host_classes(plan).into_iter().filter(|model| *model != common);
    let mut best = fewest_of(plan, common.clone(), MAX_HOSTS, effort)?;
    for model in others.take(MAX_OTHER_MODELS) {
        let is_smaller = (model.memory, model.cores) < (best.0.like.memory, best.0.like.cores);
        let found = fewest_of(plan, model, best.0.count - u32::from(!is_smaller), effort);
        best = found.filter(|found| found.0.size() < best.0.size()).unwrap_or(best);
    }
    Some(best)
}

/// The same for one model, with up to `limit` hosts.
fn fewest_of(
    plan: &Plan,
    model: HostGroup,
    limit: u32,
    effort: Effort,
) -> Option<(HostPurchase, Needs)> {
    let mut candidates = Vec::from_iter(purchases_of(plan, model, limit));
    let last = candidates.len().checked_sub(1)? as u32;
    let (mut needs, mut searches, mut unsearched) = (Needs::default(), 0, Vec::new());
    let brief = effort.to_decide(plan);
    // The last candidate that passes is the result.
    let position = first_passing(0, last, |position| {
        let mut proposed = plan.clone();
        Step::Buy(candidates[position as usize].clone()).apply(&mut proposed);
        let Ok(result) = Assessed::quick(&proposed, Vec::new(), brief) else { return false };
        let answers = result.answers();
        let as_is = Needs::new(&proposed, answers, None);
        let found = if passes(&proposed, answers) {
            Some(as_is)
        } else if MemorySum::new(answers).shortfall().is_some()
            || lacks_cores(&proposed, &answers.cluster)
        {
            None
        } else if has_passing_placement(&result, brief) {
            Some(Needs { moves: true, ..as_is })
        } else if searches < MAX_FIX_SEARCHES {
            searches += 1;
            with_free_fix(&proposed, effort).map(|fix| Needs::new(&proposed, answers, fix.as_ref()))
        } else {
            unsearched.push(position + 1);
            None
        };
        found.map(|found| needs = found).is_some()
    })?;
    needs.is_upper_bound = unsearched.contains(&position);
    Some((candidates.swap_remove(position as usize).pop()?, needs))
}

/// Whether an assessment without the hosts of the movable VMs proposes a placement that passes.
fn has_passing_placement(tested: &Assessed, effort: Effort) -> bool {
    let mut plan = tested.plan.clone();
    if !passes_totals(&plan, &tested.answers) {
        return false;
    }
    for vm in plan.vms.iter_mut().filter(|vm| !vm.is_bound()) {
        vm.current_hosts.clear();
    }
    Assessed::new(&plan, Vec::new(), effort).is_ok_and(|result| result.answers().placement_passes())
}

/// Whether a plan needs no more memory or hosts.
pub(crate) fn passes(plan: &Plan, answers: &Answers) -> bool {
    let summary = answers.summary();
    summary.state(CheckKind::Capacity).is_acceptable()
        && summary.state(CheckKind::Restart).is_acceptable()
        && passes_totals(plan, answers)
}

/// The checks that do not depend on the placement.
fn passes_totals(plan: &Plan, answers: &Answers) -> bool {
    let summary = answers.summary();
    let fails = |check| summary.state(check) == CheckState::Fail;
    let lacks_copies = plan.storage_kind().is_on_hosts()
        && fails(CheckKind::Storage)
        && !lacks_disk_space(answers);
    !fails(CheckKind::Cpu)
        && !lacks_cores(plan, &answers.cluster)
        && answers.cluster.exceeded_limit().is_none()
        && !fails(CheckKind::Quorum)
        && !lacks_copies
}

pub(crate) fn lacks_disk_space(answers: &Answers) -> bool {
    let mut pools = answers.ground.data.iter().flat_map(|storage| &storage.pools);
    answers.cluster.disk_shortfall().is_some()
        || pools.any(|pool| pool.max_capacity().is_some_and(|space| pool.storage.used > space))
}
