//! Searches for steps that improve a plan, by generate and test. The candidates are the results of
//! the other analyses, alone and combined.
//!
//! Invariant: every emitted action has been applied to the plan and assessed. The caller decides
//! whether it is a complete fix.
//!
//! A *step* is a fix of the layout. An evaluation lists its deficiencies in `lacks`, and `ground`
//! models quorum (`votes`) and storage (`data`).
//!
//! The order in `actions` matters, because later stages look at what earlier ones recorded. Single
//! steps and moves come first, and are combined only if none is a solution. Settings, readiness
//! remedies and purchases follow. Dropping rules is the last resort.

use headroom_assess::assess::{Assessment, Basis};
use headroom_model::edit::names::single_hosts;
use headroom_model::model::{FailureUnit, HostState, Plan, RuleKind};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::packing::budget;
use headroom_solver::survival::{Health, Verdict};
use std::cell::LazyCell;

use super::super::growth::{grown, growth};
use super::super::host_classes::most_common_host;
use super::super::hosts::{ClassPurchase, Purchases, purchases};
use super::super::moves::moves_towards;
use super::super::recommendation::Baseline;
use super::super::recommendation::{Assessed, Change};
use super::super::relocation::{LARGE_CLUSTER_UNITS, Relocation, relocate_keeping_rules};
use super::super::shared::SharedSearches;
use super::action::Action;
use super::disks::{
    add_disk_space, disk_space_steps, protection_with_drives, storage_survival_steps,
};
use super::draft::{Draft, plan_after};
use super::no_fix::UnappliedFixes;
use super::witness::{
    can_tie, equal_votes, supported_witness, witness_for_more_hosts, witness_for_quorum,
    witness_for_sites, witness_for_tie,
};
use super::{Deficiency, Fix, HostPurchase, PlanEvaluation, setting_change};
use crate::outage::service::{has_anti_affinity, spread_nodes};

/// Growth beyond this month is ignored, because hosts are not ordered two years ahead.
const MAX_LEAD_MONTHS: u32 = 24;

/// The most hosts for each domain that are tried if those that growth needs by capacity fail a check.
const MAX_GROWTH_HOSTS: u32 = 3;

/// The readiness check that the redundant VMs of a service run on separate hosts.
const SEPARATION_CHECK: &str = "S1";
/// The readiness check that any site may fail.
const SITE_FAILURE_CHECK: &str = "L2";

/// The actions that a search is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Goal {
    /// Every fix and improvement.
    All,
    /// Only the fixes that buy nothing and give up nothing.
    Free,
}

/// Passes each action that improves capacity, quorum, storage or readiness to `emit`.
pub(super) fn actions(
    plan: &Plan,
    current: &PlanEvaluation,
    shared: Option<&SharedSearches>,
    effort: Effort,
    goal: Goal,
    unapplied: &UnappliedFixes,
    emit: &mut dyn FnMut(&Action),
) {
    let target = current.assessment.cluster.failures;
    // Aim for an extra failure only if the cluster is proved not to survive it already.
    let fails_with_one_more =
        current.assessment.capacity_only().verdict_on(target.saturating_add(1)) == Verdict::Fails;
    let aims_higher = current.survives(target)
        && fails_with_one_more
        && current.summary.concerns().next().is_none();
    let mut search = StepSearch {
        plan,
        current,
        shared,
        failures: target + u32::from(aims_higher),
        effort,
        actions: Vec::new(),
        layouts: Vec::new(),
        unapplied,
        emit,
    };
    search.try_single_steps();
    search.try_moves();
    if !search.has_solution() {
        search.try_combinations();
    }
    search.try_setting_fixes();
    if goal == Goal::Free {
        return;
    }
    search.try_service_rules();
    search.try_readiness_remedies();
    search.try_site_tolerance();
    // A purchase for the plan's own target may fix a remaining deficiency.
    if aims_higher && !current.is_settled() {
        search.try_purchase_after(Vec::new(), target);
    }
    // Do not buy hosts for an extra failure while a deficiency can still be fixed.
    if !aims_higher
        || current.is_settled()
        || !search.actions.iter().any(|action| action.then.improves_on(current))
    {
        search.try_purchases();
    }
    search.try_growth_purchases();
    if !search.has_solution() && !current.survives(target) {
        search.try_dropping_rules();
    }
}

struct StepSearch<'a> {
    plan: &'a Plan,
    current: &'a PlanEvaluation,
    /// The cached searches for the user's plan, or `None` if `plan` is a modified one.
    shared: Option<&'a SharedSearches>,
    /// The number of failures to survive. It is the plan's target, or one more if that is already
    /// met.
    failures: u32,
    effort: Effort,
    actions: Vec<Action>,
    /// The plan after the steps of each action.
    layouts: Vec<Plan>,
    unapplied: &'a UnappliedFixes,
    emit: &'a mut dyn FnMut(&Action),
}

impl StepSearch<'_> {
    /// Whether some recorded action survives `self.failures`.
    fn has_solution(&self) -> bool {
        let mut actions = self.actions.iter();
        actions.any(|action| action.then.survives(self.failures))
    }

    fn record(&mut self, action: Action) {
        (self.emit)(&action);
        let steps = Vec::from_iter(action.fixes().filter(|fix| fix.changes_layout()).cloned());
        self.layouts.push(plan_after(self.plan, &steps));
        self.actions.push(action);
    }

    /// Records these steps as an action if they improve the plan.
    fn offer(&mut self, steps: &[Fix]) {
        if !steps.is_empty()
            && let Some(action) = self.evaluate(steps)
        {
            self.record_if_better(action);
        }
    }

    /// Assesses the plan after these steps. Returns `None` if it has errors, or if a recorded
    /// action leads to the same plan.
    fn evaluate(&self, steps: &[Fix]) -> Option<Action> {
        let draft = Draft::new(self.plan).with(steps);
        if self.layouts.contains(draft.plan()) {
            return None;
        }
        self.unapplied.check(Action::new(self.baseline(), draft.parts))
    }

    /// Adds the disk space that a stronger data protection needs.
    fn with_disk_space(&self, action: Action) -> Action {
        if !action.fixes().any(|fix| matches!(fix, Fix::Protect(_))) {
            return action;
        }
        let baseline = action.baseline(self.effort);
        let next = if action.then.assessment.cluster.disk_shortfall().is_some() {
            let mut draft = Draft::new(&action.then.plan);
            draft.edit(add_disk_space);
            Action::new(baseline, draft.parts)
        } else if action.then.lacks.contains(&Deficiency::DiskSpace) {
            Action::from_layout(baseline, &disk_space_steps(&action.then.plan, None))
        } else {
            return action;
        };
        match self.unapplied.check(next) {
            Some(next) => action.followed_by(next),
            None => action,
        }
    }

    fn record_if_better(&mut self, action: Action) {
        let action = self.with_disk_space(action);
        let target = self.current.assessment.cluster.failures;
        let is_better = |failures| action.then.is_better_than(self.current, failures);
        if is_better(self.failures) || is_better(target) {
            self.record(action);
        }
    }

    /// Tries each quorum, host and storage step alone, without moves or host purchases.
    fn try_single_steps(&mut self) {
        let assessment = &self.current.assessment;
        let quorum_steps =
            [witness_for_tie, witness_for_sites, supported_witness].map(|find| find(self.current));
        let host_step = return_to_service(self.plan);
        let storage_steps = storage_survival_steps(self.plan, assessment, self.failures);
        let votes = equal_votes(self.plan, assessment, self.failures);
        let quorum_steps = votes.into_iter().chain(quorum_steps.into_iter().flatten());
        for step in quorum_steps.chain(host_step).chain(storage_steps) {
            self.offer(&[step]);
        }
        self.offer(&protection_with_drives(self.plan, assessment, assessment.target()));
        if self.current.lacks.contains(&Deficiency::DiskSpace) {
            self.offer(&disk_space_steps(self.plan, None));
        }
    }

    /// Tries moves that separate service nodes, fix rule violations or survive the failures.
    fn try_moves(&mut self) {
        let (cluster, effort) = (&self.current.assessment.cluster, self.effort);
        let mut steps = Vec::from_iter(separate_service_nodes(self.plan, &self.current.assessment));
        if !self.current.survives(self.failures) {
            steps.extend(self.moves_for(self.failures));
        }
        // If no placement survives the target, the attempt with 0 failures still fixes the rules.
        if cluster.breaks_rules() {
            steps.extend(self.moves_for(cluster.failures).or_else(|| self.moves_for(0)));
        }
        if self.current.assessment.breaks_soft_rule_now()
            && self.current.assessment.is_placement_known()
        {
            // A full cluster may need swaps, which only the search with hard rules finds.
            let strict = LazyCell::new(|| with_hard_anti_affinity(self.plan));
            let by_hard_rules = |failures| {
                cluster.violates_anti_affinity().then(|| move_step(&strict, failures, effort))?
            };
            let step = self.moves_for(cluster.failures).or_else(|| by_hard_rules(cluster.failures));
            steps.extend(step.or_else(|| by_hard_rules(0)));
        }
        for step in steps {
            self.offer(&[step]);
        }
    }

    fn moves_for(&self, failures: u32) -> Option<Fix> {
        let Some(shared) = self.shared else {
            return move_step(self.plan, failures, self.effort);
        };
        let relocation =
            budget::trial(|| shared.relocation(self.plan, failures, self.effort)).ok()?;
        Some(Fix::moving(self.plan, relocation))
    }

    fn baseline(&self) -> Baseline<'_> {
        Baseline::new(self.plan, &self.current.assessment, self.effort)
    }

    /// Tries steps in combination, because quorum, storage and capacity may all need a fix.
    fn try_combinations(&mut self) {
        let assessment = &self.current.assessment;
        let mut steps = quorum_and_storage_steps(self.plan, assessment, self.failures);
        self.offer_with_moves(&steps);
        if let Some(host_step) = return_to_service(self.plan) {
            steps.push(host_step);
            self.offer_with_moves(&steps);
        }
    }

    /// Offers steps together with the moves that they need, unless a solution exists. Single steps
    /// were already tried.
    fn offer_with_moves(&mut self, steps: &[Fix]) {
        if steps.is_empty() || self.has_solution() {
            return;
        }
        let moves = move_step(&plan_after(self.plan, steps), self.failures, self.effort);
        let combined: Vec<Fix> = steps.iter().cloned().chain(moves).collect();
        if combined.len() > 1 {
            self.offer(&combined);
        }
    }

    /// Tries to drop the rules that block a placement, as a last resort.
    fn try_dropping_rules(&mut self) {
        let assessment = &self.current.assessment;
        for blame in [&assessment.blame_for_loss, &assessment.best_placement.blocking_rules] {
            let removals: Vec<Fix> = blame.rules.iter().cloned().map(Fix::Lift).collect();
            // Drop the rules one at a time, unless only dropping all of them helps.
            let size = if blame.together { removals.len() } else { 1 };
            for removed in removals.chunks(size.max(1)) {
                let health_steps = quorum_and_storage_steps(self.plan, assessment, self.failures);
                let mut steps: Vec<Fix> =
                    health_steps.into_iter().chain(removed.iter().cloned()).collect();
                if let Some(action) =
                    self.evaluate(&steps).filter(|action| action.then.survives(self.failures))
                {
                    self.record_if_better(action);
                    continue;
                }
                let moves = move_step(&plan_after(self.plan, &steps), self.failures, self.effort);
                steps.extend(moves);
                self.offer(&steps);
            }
        }
    }

    /// Tries each setting change that may fix a deficiency.
    fn try_setting_fixes(&mut self) {
        for deficiency in &self.current.lacks {
            let Some(fix) = setting_change::for_deficiency(self.plan, deficiency) else {
                continue;
            };
            let Some(action) = self.evaluate(std::slice::from_ref(&fix)) else {
                continue;
            };
            // Giving the hosts votes can create a tie, which then needs a witness.
            let creates_tie = can_tie(&action.then) && !can_tie(self.current);
            if let Some(tiebreaker) = witness_for_tie(&action.then).filter(|_| creates_tie) {
                self.offer(&[fix, tiebreaker]);
            } else {
                self.record_if_better(action);
            }
        }
    }

    /// Proposes anti-affinity rules for redundant services that have none. Tries one action for all
    /// of them, and otherwise one for each.
    fn try_service_rules(&mut self) {
        // A rule alone does not separate nodes that already share a host.
        if self.current.assessment.basis == Basis::Given
            && self.current.fails_readiness(SEPARATION_CHECK)
        {
            return;
        }
        let services = setting_change::services_needing_rule(self.plan);
        if services.len() < 2 || !self.try_anti_affinity(&services) {
            for service in services {
                self.try_anti_affinity(&[service]);
            }
        }
    }

    /// Records anti-affinity rules for these services if they make nothing worse. Returns whether
    /// it did.
    fn try_anti_affinity(&mut self, services: &[usize]) -> bool {
        let steps = [Fix::KeepApart(services.to_vec())];
        let plan = plan_after(self.plan, &steps);
        // A VM has one `anti_affinity` field, so services that share a VM can overwrite each
        // other's rule.
        if !services.iter().all(|index| has_anti_affinity(&plan, &plan.services[*index])) {
            return false;
        }
        let is_as_good = |after: &PlanEvaluation| {
            after.survival_rank(self.failures) >= self.current.survival_rank(self.failures)
                && after.lacks.iter().all(|deficiency| self.current.lacks.contains(deficiency))
                && !after.fails_readiness(SEPARATION_CHECK)
        };
        let Some(action) = self.evaluate(&steps).filter(|action| is_as_good(&action.then)) else {
            return false;
        };
        self.record(action);
        true
    }

    /// Tries quorum and storage steps, purchases and moves that let any site fail. Applies if a
    /// readiness check requires that, but the plan's target does not.
    fn try_site_tolerance(&mut self) {
        let (current, effort) = (&self.current.assessment, self.effort);
        let is_fixed =
            self.actions.iter().any(|action| !action.then.fails_readiness(SITE_FAILURE_CHECK));
        let is_target = current.cluster.failure_unit == FailureUnit::Site;
        // Each trial restarts a whole site, which takes seconds with thousands of VMs.
        let is_large = current.cluster.units.len() as u64 > LARGE_CLUSTER_UNITS;
        if !self.current.fails_readiness(SITE_FAILURE_CHECK) || is_fixed || is_target || is_large {
            return;
        }
        let Some(assessment) = current.with_site_failures(self.plan, Effort::INTERACTIVE) else {
            return;
        };
        let mut plan = self.plan.clone();
        plan.policy.failure_unit = Some(FailureUnit::Site);
        // From here on, the target is the failure of one site.
        let mut steps = steps_before_purchase(&plan, &assessment, 1, None);
        plan = plan_after(&plan, &steps);
        let Some(purchases) = purchases(&plan, 1, effort) else {
            return;
        };
        if let Some(bought) = purchase_options(&purchases).into_iter().next().map(Fix::Buy) {
            plan = plan_after(&plan, std::slice::from_ref(&bought));
            steps.push(bought);
        } else if !purchases.needs_no_purchase() {
            return;
        }
        if current.basis == Basis::Given {
            steps.extend(move_step(&plan, 1, effort));
        }
        self.offer(&steps);
    }

    /// Proposes the remedy for each readiness check that the plan marks as missing.
    fn try_readiness_remedies(&mut self) {
        for deficiency in &self.current.lacks {
            if let Deficiency::Danger { code, remedy, .. } = *deficiency
                && self.plan.readiness.missing.iter().any(|missing| missing == code)
                && let Some(action) = self.evaluate(&[Fix::Settle { code, remedy }])
                && !action.then.lacks.contains(deficiency)
            {
                self.record(action);
            }
        }
    }

    /// Tries purchases alone, and after steps that may reduce them: returning hosts to service, and
    /// relocating the witness or data copies.
    fn try_purchases(&mut self) {
        self.try_purchase_after(Vec::new(), self.failures);
        let assessment = &self.current.assessment;
        let returning: Vec<Fix> = return_to_service(self.plan).into_iter().collect();
        let sites_fail = assessment.cluster.failure_unit == FailureUnit::Site;
        let quorum_step = sites_fail.then(|| witness_for_sites(self.current)).flatten();
        let health_steps = steps_before_purchase(self.plan, assessment, self.failures, quorum_step);
        let both = match (returning.is_empty(), health_steps.is_empty()) {
            (false, false) => [&returning[..], &health_steps[..]].concat(),
            _ => Vec::new(),
        };
        for prior_steps in [returning, health_steps, both] {
            if !prior_steps.is_empty() {
                self.try_purchase_after(prior_steps, self.failures);
            }
        }
    }

    /// Proposes storage or hosts for the month in which growth fills the cluster.
    fn try_growth_purchases(&mut self) {
        let target = self.current.assessment.cluster.failures;
        let rate = self.plan.growth_per_month.filter(|_| self.current.survives(target));
        let forecast = || match self.shared {
            Some(shared) => budget::trial(|| shared.growth(self.plan, self.effort)),
            None => growth(self.plan, self.effort),
        };
        let Some((rate, forecast)) = rate.and_then(|rate| Some((rate, forecast()?))) else {
            return;
        };
        let Some(month) = forecast.end().filter(|month| (1..=MAX_LEAD_MONTHS).contains(month))
        else {
            return;
        };
        let grown = grown(self.plan, rate, month);
        // The candidates are lazy, so this search runs only if more disk space is not enough.
        let by_capacity =
            std::iter::once_with(|| find_purchase_options(&grown, target, self.effort)).flatten();
        let by_count = (most_common_host(self.plan).into_iter())
            .flat_map(|model| HostPurchase::candidates(self.plan, &model, MAX_GROWTH_HOSTS));
        let purchases = by_capacity
            .chain(by_count.map(|bought| vec![bought]))
            .map(|bought| vec![Fix::BuyLater { month, bought }]);
        let candidates = [disk_space_steps(&grown, Some(month))].into_iter().chain(purchases);
        let covers_growth = |action: &Action| {
            let changes = [Change::Grow { months: month }];
            Assessed::quick(&action.then.plan, &changes, self.effort).is_ok_and(|grown| {
                self.baseline().rejection(&changes, grown.plan(), grown.assessment()).is_none()
            })
        };
        let sufficient = candidates
            .filter(|steps| !steps.is_empty())
            .filter_map(|steps| self.unapplied.check(Action::from_layout(self.baseline(), &steps)))
            .find(covers_growth);
        if let Some(action) = sufficient {
            self.record(action);
        }
    }

    /// Offers `prior_steps` followed by a purchase, once for each of the [`purchase_options`].
    fn try_purchase_after(&mut self, prior_steps: Vec<Fix>, failures: u32) {
        let options = match self.shared.filter(|_| prior_steps.is_empty()) {
            Some(shared) => budget::trial(|| shared.purchases(self.plan, failures, self.effort))
                .map_or_else(Vec::new, |purchases| purchase_options(&purchases)),
            None => {
                find_purchase_options(&plan_after(self.plan, &prior_steps), failures, self.effort)
            }
        };
        if !options.is_empty() {
            for bought in options {
                self.offer_purchase([&prior_steps[..], &[Fix::Buy(bought)]].concat(), failures);
            }
        } else if !prior_steps.is_empty() {
            // These steps may make a purchase unnecessary.
            self.offer(&prior_steps);
        } else if let Some(steps) = self.purchase_with_protection(failures) {
            self.offer_purchase(steps, failures);
        }
    }

    /// Offers a purchase with what it needs to help: a witness, storage changes and moves.
    fn offer_purchase(&mut self, mut steps: Vec<Fix>, failures: u32) {
        let Some(action) = self.evaluate(&steps) else {
            return;
        };
        let after = &action.then;
        if !after.survives(failures) {
            steps.extend(quorum_and_storage_steps(&action.then.plan, &after.assessment, failures));
            steps.extend(move_step(&plan_after(self.plan, &steps), failures, self.effort));
        }
        // Without added steps, the evaluation above still applies.
        if steps.len() == action.parts.len() {
            self.record_if_better(action);
        } else {
            self.offer(&steps);
        }
    }

    /// A purchase combined with stronger storage protection, for when no number of hosts is enough
    /// with the current protection.
    fn purchase_with_protection(&self, failures: u32) -> Option<Vec<Fix>> {
        let quorum_and_storage = &self.current.assessment.ground;
        let is_lost = quorum_and_storage.after(failures).data == Health::Lost;
        let storage = quorum_and_storage.data.as_ref().filter(|_| is_lost)?;
        let pool = storage.weakest(failures).filter(|pool| !pool.is_external())?;
        let protect = Fix::Protect(pool.protection_on_more_hosts(failures)?);
        let plan = plan_after(self.plan, std::slice::from_ref(&protect));
        let bought = find_purchase_options(&plan, failures, self.effort).into_iter().next()?;
        Some(vec![Fix::Buy(bought), protect])
    }
}

/// Steps that may let quorum and storage survive these failures without additional hosts.
pub(super) fn quorum_and_storage_steps(
    plan: &Plan,
    assessment: &Assessment,
    failures: u32,
) -> Vec<Fix> {
    let quorum_step = match assessment.ground.after(failures).votes {
        Health::Kept => None,
        _ => witness_for_quorum(&assessment.ground.quorum),
    };
    let quorum_step = quorum_step.or_else(|| equal_votes(plan, assessment, failures));
    quorum_step.into_iter().chain(storage_survival_steps(plan, assessment, failures)).collect()
}

/// Like [`quorum_and_storage_steps`], but includes steps that help only with additional hosts. A
/// given `quorum_step` takes precedence.
fn steps_before_purchase(
    plan: &Plan,
    assessment: &Assessment,
    failures: u32,
    quorum_step: Option<Fix>,
) -> Vec<Fix> {
    let needs_quorum_fix = assessment.ground.after(failures).votes != Health::Kept;
    let quorum_step = quorum_step
        .or_else(|| witness_for_more_hosts(&assessment.ground.quorum).filter(|_| needs_quorum_fix));
    let storage_steps = storage_survival_steps(plan, assessment, failures);
    quorum_step.into_iter().chain(storage_steps).collect()
}

/// The step that returns all unavailable hosts to service, if there are any.
pub(super) fn return_to_service(plan: &Plan) -> Option<Fix> {
    let groups = (plan.hosts.iter())
        .filter(|group| group.state != HostState::InService && group.memory > Memory::ZERO);
    let hosts = Vec::from_iter(groups.flat_map(single_hosts).map(|host| host.name));
    (!hosts.is_empty()).then_some(Fix::Return(hosts))
}

/// The moves after which these failures are survived.
fn move_step(plan: &Plan, failures: u32, effort: Effort) -> Option<Fix> {
    let relocation = budget::trial(|| relocate_keeping_rules(plan, failures, effort)).ok()?;
    Some(Fix::moving(plan, relocation))
}

/// The moves after which each service keeps enough nodes, whichever host fails.
fn separate_service_nodes(plan: &Plan, assessment: &Assessment) -> Option<Fix> {
    let placement = spread_nodes(plan, assessment)?;
    let moves = moves_towards(&assessment.cluster, &placement, &assessment.migration);
    Some(Fix::moving(plan, Relocation { cluster: assessment.cluster.clone(), placement, moves }))
}

/// Searches for the [`purchase_options`] that survive these failures.
fn find_purchase_options(plan: &Plan, failures: u32, effort: Effort) -> Vec<Vec<HostPurchase>> {
    purchases(plan, failures, effort)
        .map_or_else(Vec::new, |purchases| purchase_options(&purchases))
}

/// Alternative purchases, each sufficient by itself. That is the cheapest mix if there is one.
/// Otherwise it is the advised class, followed by any smaller purchase in new fault domains.
fn purchase_options(purchases: &Purchases) -> Vec<Vec<HostPurchase>> {
    if let Some(mix) = &purchases.cheapest {
        let per_class = mix.hosts.iter().map(|(template, count)| HostPurchase {
            like: template.clone(),
            count: *count,
            unit: FailureUnit::Host,
            domains: Vec::new(),
        });
        return vec![per_class.collect()];
    }
    let to_option = |class: &ClassPurchase| {
        // `above` is the smallest number of hosts that is proved to be enough.
        let end = class.hosts.above.as_ref().filter(|end| end.number > 0)?;
        Some(vec![HostPurchase {
            like: class.like.clone(),
            count: end.number,
            unit: end.tried.cluster.failure_unit,
            domains: end.tried.domains.clone(),
        }])
    };
    let advised = purchases.advised().map(|(class, _)| class);
    let classes = advised.into_iter().chain(&purchases.in_new_places);
    classes.filter_map(to_option).collect()
}

fn with_hard_anti_affinity(plan: &Plan) -> Plan {
    let mut strict = plan.clone();
    strict.policy.anti_affinity_is_hard = Some(true);
    for rule in &mut strict.rules {
        if rule.kind == RuleKind::AntiAffinity {
            rule.hard = Some(true);
        }
    }
    strict
}
