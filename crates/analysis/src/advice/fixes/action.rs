//! An action: all changes that belong together, and the assessment of the changed plan.

use std::mem::discriminant;
use std::sync::OnceLock;

use headroom_assess::assess::Answers;
use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{CheckKind, NoteResult, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Verdict;

use super::super::change::emptied_hosts;
use super::super::change::split_added;
use super::super::moves::moves_towards;
use super::super::recommendation::{Assessed, Baseline, Rejection};
use super::super::recommendation::{Change, record};
use super::evaluation::{Deficiency, PlanEvaluation};
use super::no_fix::NoFix;
use super::purpose::Fix;
use super::sacrifice::{self, Sacrifice};
use super::step::{Cost, HostPurchase, Step};

/// A set of changes that belong together, and their assessed result. Its fields are public, so its
/// changes are checked again before a script is built from them.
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
    /// The verdict for one failure more than the target, if the action adds the capacity for it.
    pub(super) beyond_target: Option<Summary>,
    sacrifice: Option<Sacrifice>,
    headroom: OnceLock<u32>,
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
            beyond_target: None,
            sacrifice: None,
            headroom: OnceLock::new(),
        }
    }

    /// Checks some changes, whose purpose `steps` and `fixes` give.
    pub(super) fn new(
        baseline: Baseline,
        steps: Vec<Step>,
        fixes: Vec<Fix>,
        changes: Vec<Change>,
    ) -> Result<Action, NoFix> {
        let Assessed { changes, plan, answers, problems, .. } =
            Assessed::new(baseline.plan, changes, baseline.effort)?;
        Ok(Action {
            sacrifice: sacrifice::greatest(baseline, &steps, &fixes),
            steps,
            fixes,
            then: PlanEvaluation::new(&plan, answers, problems, baseline.effort),
            changes,
            plan,
            beyond_target: None,
            headroom: OnceLock::new(),
        })
    }

    pub(super) fn from_steps(baseline: Baseline, steps: Vec<Step>) -> Result<Action, NoFix> {
        let (mut plan, mut changes) = (baseline.plan.clone(), Vec::new());
        for step in &steps {
            changes.extend(step.apply_and_record(&mut plan));
        }
        Action::new(baseline, steps, Vec::new(), changes)
    }

    /// The action whose fixes set the fields in which `edited` differs. It needs at least one.
    pub(super) fn from_fixes(
        baseline: Baseline,
        fixes: Vec<Fix>,
        edited: &Plan,
    ) -> Result<Action, NoFix> {
        fixes.first().ok_or(NoFix::NotFound)?;
        Action::new(baseline, Vec::new(), fixes, record::settings(baseline.plan, edited))
    }

    /// The changed plan, as the start of further changes.
    pub(super) fn baseline(&self, effort: Effort) -> Baseline<'_> {
        Baseline::new(&self.plan, &self.then.answers, effort)
    }

    /// Why the action may not be recommended for the plan from which it starts.
    pub(super) fn rejection(&self, baseline: Baseline) -> Option<Rejection> {
        baseline.rejection(&self.changes, &self.plan, &self.then.answers)
    }

    /// The verdict for one failure more than the target, if the action adds the capacity for it.
    #[doc(hidden)]
    pub fn beyond_target(&self) -> Option<&Summary> {
        self.beyond_target.as_ref()
    }

    /// Whether the action takes effect only after the inventory is imported again.
    #[doc(hidden)]
    pub fn needs_import(&self) -> bool {
        self.fixes.iter().any(|fix| fix.traits().needs_import)
    }

    /// Whether it asks for missing hosts or VMs. Its assessment lacks them, and so predicts nothing.
    #[doc(hidden)]
    pub fn completes_inventory(&self) -> bool {
        self.fixes.contains(&Fix::SupplyInput(CheckKind::Inventory))
    }

    /// Whether a measured CPU load is all that must confirm its result.
    #[doc(hidden)]
    pub fn awaits_only_cpu_load(&self) -> bool {
        self.needs_import()
            && self.fixes.iter().all(|fix| *fix == Fix::MeasureCpu || !fix.traits().needs_import)
    }

    /// The changed plan without the limit that only stands for enough CPU.
    #[doc(hidden)]
    pub fn plan_to_store(&self, before: &Plan) -> Plan {
        let mut plan = self.plan.clone();
        if self.fixes.contains(&Fix::MeasureCpu) {
            plan.policy.vcpu_target = before.policy.vcpu_target;
        }
        plan
    }

    /// The changed plan, with the doubts of `before` that only a new import can remove. `None` if the
    /// action has no other part, or corrects a finding of the import.
    #[doc(hidden)]
    pub fn plan_before_import(&self, before: &Plan) -> Option<Plan> {
        let (awaited, others): (Vec<&Fix>, Vec<&Fix>) =
            self.fixes.iter().partition(|fix| fix.traits().needs_import);
        if awaited.is_empty() {
            return Some(self.plan.clone());
        }
        let has_other_part = !self.steps.is_empty() || !others.is_empty();
        (has_other_part && awaited.iter().all(|fix| fix.assumption().is_some())).then(|| {
            let mut plan = self.plan_to_store(before);
            let notes = plan.findings_mut().zip(before.findings());
            for (note, original) in
                notes.filter(|(_, original)| original.result != NoteResult::Failed)
            {
                note.clone_from(original);
            }
            plan
        })
    }

    /// The hosts that must stay empty after its moves, although they run VMs now or in an even spread.
    #[doc(hidden)]
    pub fn emptied_hosts(&self, before: &Answers) -> Vec<HostIndex> {
        if self.moves_vms() { emptied_hosts(before, &self.then.answers) } else { Vec::new() }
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
        // Without current hosts, only the last placement matters.
        let mut moves = (0..steps.len()).filter(|step| matches!(steps[*step], Step::Move(_)));
        if let (Some(first), Some(last)) = (moves.next(), moves.next_back())
            && let Ok([Step::Move(first), Step::Move(second)]) =
                steps.get_disjoint_mut([first, last])
            && first.moves.is_none()
            && let Some(places) = second.places_in(&first.cluster)
        {
            first.places = places;
            steps.remove(last);
        }
        let (mut fixes, mut changes) = (self.fixes.clone(), self.changes.clone());
        // A later scheduler mode replaces an earlier one.
        if next.fixes.iter().any(|fix| matches!(fix, Fix::SetScheduler(_))) {
            fixes.retain(|fix| !matches!(fix, Fix::SetScheduler(_) | Fix::ConfirmVersion(_)));
            changes.retain(
                |change| !matches!(change, Change::Set { key, .. } if key == "policy.scheduler"),
            );
        }
        fixes.extend(next.fixes);
        if let [.., Fix::RaisePriority(first), Fix::RaisePriority(second)] = fixes.as_mut_slice() {
            first.append(second);
            fixes.pop();
        }
        Action {
            steps,
            fixes,
            changes: [changes, next.changes].concat(),
            sacrifice: self.sacrifice.max(next.sacrifice),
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
    pub(super) fn rank(&self, current: &PlanEvaluation) -> Option<(Cost, bool)> {
        let fixes = self.fixes.iter().map(|fix| match fix {
            Fix::InstallPreferences(_) => (Cost::Moves, true),
            // This gives up a restart, so it follows the work that removes a cause.
            Fix::LeaveDown { .. } | Fix::LeaveBoundDown { .. } => (Cost::Work, true),
            other => (other.cost(), false),
        });
        // A load balancer fills an empty host again, so keeping one empty takes continued work.
        let spare =
            (!self.emptied_hosts(&current.answers).is_empty()).then_some((Cost::Work, false));
        self.steps
            .iter()
            .map(|step| (step.cost(), matches!(step, Step::Buy(_))))
            .chain(fixes)
            .chain(spare)
            .chain((self.sacrifice >= Some(Sacrifice::Safeguard)).then_some((Cost::Wish, false)))
            .max()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.fixes.is_empty()
    }

    /// Whether the action may be listed: no check fails afterwards, none gets worse, and it does no harm.
    pub(super) fn is_fix_for(&self, baseline: Baseline) -> bool {
        let is_undecided =
            |answers: &Answers| answers.capacity_in(&answers.levels).0 == Verdict::Undecided;
        self.then.summary.status != SummaryStatus::NotSafe
            && (is_undecided(baseline.answers) || !is_undecided(&self.then.answers))
            && self.rejection(baseline).is_none()
    }

    /// Whether it buys nothing, and gives up no rule, protection, copy of data or device.
    #[doc(hidden)]
    pub fn is_free(&self) -> bool {
        self.sacrifice.is_none()
    }

    /// Whether it gives up a rule, protection, copy of data or device.
    #[doc(hidden)]
    pub fn gives_up(&self) -> bool {
        self.sacrifice > Some(Sacrifice::Hardware)
    }

    /// Whether it gives up a copy of data.
    #[doc(hidden)]
    pub fn weakens_protection(&self) -> bool {
        self.sacrifice == Some(Sacrifice::Redundancy)
    }

    /// Whether it changes the placement.
    #[doc(hidden)]
    pub fn moves_vms(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Move(_)))
    }

    /// The headroom after it, counted on first use. `None` unless the cluster then recovers.
    #[doc(hidden)]
    pub fn headroom(&self) -> Option<u32> {
        let count = || self.then.answers.additions_up_to(&self.plan, u32::MAX);
        self.then.summary.status.recovers().then(|| *self.headroom.get_or_init(count))
    }

    /// Whether some host can then take another VM, as far as the totals allow one.
    pub(super) fn leaves_room(&self) -> bool {
        !self.then.answers.is_full() || self.then.answers.max_additions(&self.plan) == 0
    }

    /// The cost of its most expensive part.
    pub fn cost(&self) -> Option<Cost> {
        let fixes = self.fixes.iter().map(Fix::cost);
        self.steps.iter().map(Step::cost).chain(fixes).max()
    }

    /// Whether it has all parts of another action and some more, with no better result.
    pub(super) fn adds_nothing_to(&self, other: &Action) -> bool {
        let has_step = |step: &Step| {
            self.steps.iter().any(|included| discriminant(included) == discriminant(step))
        };
        let has_fix = |fix: &Fix| {
            self.fixes.iter().any(|included| discriminant(included) == discriminant(fix))
        };
        let part_count = |action: &Action| action.steps.len() + action.fixes.len();
        let result = |action: &Action| {
            let after = &action.then;
            (after.answers.tolerated(), after.lacks.len(), after.concern_counts())
        };
        part_count(self) > part_count(other)
            && other.steps.iter().all(has_step)
            && other.fixes.iter().all(has_fix)
            && result(self) == result(other)
            && self.purchase_size() >= other.purchase_size()
    }

    /// Whether another action recovers with fewer of the same hosts, plus settings or moves.
    pub(super) fn buys_more_than(&self, other: &Action) -> bool {
        let ((domains, hosts), (other_domains, other_hosts)) =
            (self.purchase_size(), other.purchase_size());
        let is_same_model =
            |bought: &HostPurchase| self.purchases().any(|own| own.like == bought.like);
        (1..hosts).contains(&other_hosts)
            && other_domains <= domains
            && other.purchases().all(is_same_model)
            && other.steps.iter().all(|step| matches!(step, Step::Buy(_) | Step::Move(_)))
            && other.then.summary.status.recovers()
            && !other.gives_up()
    }

    /// The hosts that it buys now.
    fn purchases(&self) -> impl Iterator<Item = &HostPurchase> + Clone {
        self.steps.iter().flat_map(|step| match step {
            Step::Buy(bought) => bought.as_slice(),
            _ => &[],
        })
    }

    /// The number of new sites or fault domains that the action needs, and the number of hosts that
    /// it buys.
    pub(super) fn purchase_size(&self) -> (usize, u64) {
        let bought = self.purchases();
        let existing = split_added(&self.plan, bought.clone().map(HostPurchase::hosts).sum()).0;
        let domain_exists = |name: &String| {
            let mut hosts = existing.iter();
            hosts.any(|host| [&host.site, &host.fault_domain].contains(&&Some(name.clone())))
        };
        let new_domains = |bought: &HostPurchase| {
            let domains = bought.domains.iter();
            domains.filter(|(name, hosts)| *hosts > 0 && !domain_exists(name)).count()
        };
        let sizes = bought.map(|bought| (new_domains(bought), bought.hosts()));
        sizes.fold((0, 0), |sum, size| (sum.0 + size.0, sum.1 + size.1))
    }
}
