//! An action: all changes that belong together, and the assessment of the changed plan.

use std::mem::discriminant;

use super::super::change::split_added;
use super::super::judge::worsened;
use super::super::moves::moves_towards;
use super::super::recommendation::{Change, Recommendation, difference};
use super::evaluation::{Deficiency, PlanEvaluation};
use super::fix::Fix;
use super::step::{Cost, HostPurchase, Step};
use crate::assess::checks::SummaryStatus;
use crate::model::Plan;
use crate::settings::Effort;
use crate::survival::Verdict;

/// A set of changes that belong together, and their assessed result.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Action {
    /// The changes to hosts, VMs, quorum and storage, in this order.
    pub steps: Vec<Step>,
    /// The additional changes that single checks need. See [`Fix::comes_last`] for their order.
    pub fixes: Vec<Fix>,
    /// The steps and fixes as changes, which a what-if accepts.
    pub changes: Vec<Change>,
    /// The plan with all these changes.
    pub plan: Plan,
    /// The assessment of that plan.
    pub then: PlanEvaluation,
}

impl Action {
    /// The empty action, which leaves the plan unchanged.
    pub(super) fn unchanged(plan: &Plan, current: &PlanEvaluation) -> Action {
        Action {
            steps: Vec::new(),
            fixes: Vec::new(),
            changes: Vec::new(),
            plan: plan.clone(),
            then: current.clone(),
        }
    }

    /// Applies and assesses the changes from `plan` to `proposed`. Returns `None` if the result has
    /// errors.
    fn assessed(plan: &Plan, proposed: &Plan, effort: Effort) -> Option<Action> {
        let result = Recommendation::new(plan, difference::between(plan, proposed), effort).ok()?;
        let problems = result.problems().to_vec();
        Some(Action {
            steps: Vec::new(),
            fixes: Vec::new(),
            then: PlanEvaluation::new(&result.plan, result.answers, problems),
            changes: result.changes,
            plan: result.plan,
        })
    }

    pub(super) fn from_steps(plan: &Plan, steps: Vec<Step>, effort: Effort) -> Option<Action> {
        let mut proposed = plan.clone();
        steps.iter().for_each(|step| step.apply(&mut proposed));
        Some(Action {
            steps,
            ..Action::assessed(plan, &proposed, effort)?
        })
    }

    /// The action whose fixes lead to `proposed`. Returns `None` if `fixes` is empty or the result
    /// has errors.
    pub(super) fn from_fixes(
        plan: &Plan,
        fixes: Vec<Fix>,
        proposed: &Plan,
        effort: Effort,
    ) -> Option<Action> {
        fixes.first()?;
        Some(Action {
            fixes,
            ..Action::assessed(plan, proposed, effort)?
        })
    }

    /// This action, followed by one that starts from its plan.
    pub(super) fn followed_by(&self, next: Action) -> Action {
        let mut steps = [self.steps.clone(), next.steps].concat();
        // Two lists of moves become one, so that no VM moves twice.
        if let [.., Step::Move(first), Step::Move(second)] = steps.as_mut_slice()
            && first.cluster.apart.is_empty()
            && first.places.len() == second.places.len()
            && first.cluster.units.len() == next.then.answers.cluster.units.len()
            && let Some(moves) = moves_towards(
                &first.cluster,
                &next.then.answers.placement,
                &next.then.answers.migration,
            )
            && moves.stuck.is_empty()
        {
            (first.moves, first.places) = (Some(moves), second.places.clone());
            steps.pop();
        }
        Action {
            steps,
            fixes: [self.fixes.clone(), next.fixes].concat(),
            changes: [self.changes.clone(), next.changes].concat(),
            ..next
        }
    }

    /// Whether the action is only an improvement, which resolves no check, missed target or disk
    /// shortage of `current`.
    pub fn is_optional(&self, current: &PlanEvaluation) -> bool {
        let target = current.answers.cluster.failures;
        let frees_space = current.lacks.contains(&Deficiency::DiskSpace)
            && !self.then.lacks.contains(&Deficiency::DiskSpace);
        self.then.concern_counts() >= current.concern_counts()
            && self.then.survival_rank(target) <= current.survival_rank(target)
            && !frees_space
    }

    /// A sort key from the cheapest action: a setting or priority, moves, preferences, more memory,
    /// hosts. The flag marks the more expensive option within one [`Cost`].
    pub(super) fn rank(&self) -> Option<(Cost, bool)> {
        let fixes = self.fixes.iter().map(|fix| match fix {
            Fix::InstallPreferences(_) => (Cost::Moves, true),
            other => (other.cost(), false),
        });
        self.steps
            .iter()
            .map(|step| (step.cost(), matches!(step, Step::Buy(_))))
            .chain(fixes)
            .max()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.fixes.is_empty()
    }

    /// Whether the action may be listed: no check fails afterwards, none gets worse, and it does no harm.
    pub(super) fn is_fix_for(&self, current: &PlanEvaluation) -> bool {
        let is_undecided = |evaluation: &PlanEvaluation| {
            evaluation.answers.capacity_in(&evaluation.answers.levels).0 == Verdict::Undecided
        };
        self.then.summary.status != SummaryStatus::NotSafe
            && worsened(&current.summary, &self.then.summary).is_none()
            && (is_undecided(current) || !is_undecided(&self.then))
            && !self.is_harmful()
    }

    /// The cost of its most expensive part.
    pub fn cost(&self) -> Option<Cost> {
        let fixes = self.fixes.iter().map(Fix::cost);
        self.steps.iter().map(Step::cost).chain(fixes).max()
    }

    /// Whether it has all parts of another action and some more, with no better result.
    pub(super) fn adds_nothing_to(&self, other: &Action) -> bool {
        let has_step = |step: &Step| {
            self.steps
                .iter()
                .any(|included| discriminant(included) == discriminant(step))
        };
        let has_fix = |fix: &Fix| {
            self.fixes
                .iter()
                .any(|included| discriminant(included) == discriminant(fix))
        };
        let part_count = |action: &Action| action.steps.len() + action.fixes.len();
        let result = |action: &Action| {
            let after = &action.then;
            (
                after.answers.tolerated(),
                after.lacks.len(),
                after.concern_counts(),
            )
        };
        part_count(self) > part_count(other)
            && other.steps.iter().all(has_step)
            && other.fixes.iter().all(has_fix)
            && result(self) == result(other)
            && self.purchase_size() >= other.purchase_size()
    }

    /// The number of new sites or fault domains that the action needs, and the number of hosts that
    /// it buys.
    pub(super) fn purchase_size(&self) -> (usize, u64) {
        let bought = self.steps.iter().flat_map(|step| match step {
            Step::Buy(bought) => bought.as_slice(),
            _ => &[],
        });
        let existing = split_added(&self.plan, bought.clone().map(HostPurchase::hosts).sum()).0;
        let domain_exists = |name: &String| {
            let mut hosts = existing.iter();
            hosts.any(|host| [&host.site, &host.fault_domain].contains(&&Some(name.clone())))
        };
        let new_domains = |bought: &HostPurchase| {
            let domains = bought.domains.iter();
            domains
                .filter(|(name, hosts)| *hosts > 0 && !domain_exists(name))
                .count()
        };
        let sizes = bought.map(|bought| (new_domains(bought), bought.hosts()));
        sizes.fold((0, 0), |sum, size| (sum.0 + size.0, sum.1 + size.1))
    }
}
