//! [`Analysis`], the entry point for all analyses of a plan.
//!
//! Each result has its own method and is computed on first use. A renderer therefore pays only for
//! what it shows, and the web app loads only the code of the results that it asks for.
//!
//! All searches for one result share one step budget. Invariant: each result has a separate budget,
//! so it does not depend on which other results were requested first.

pub mod addition;
mod assessment;
pub mod chosen_failure;
mod maintenance;
pub mod migration_answer;
pub mod overview;
mod placement_change;
mod placements;
pub mod reuse;
mod second_plan;
mod waves;
mod worst_failure;

use std::borrow::Cow;
use std::sync::{Mutex, OnceLock};

pub use maintenance::{FullestDrain, Maintenance, other_failure_tolerance};
pub use placement_change::{PlacementGoal, Unchanged};
pub use placements::{PlacementChoice, PlacementChoices};
pub use second_plan::ConditionalPlan;
pub use waves::WindowFit;

use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::failure_count::FailureCount;
use headroom_assess::assess::tolerance::Tolerance;
use headroom_assess::assess::{Answers, Assessment, RestartHeadroom};
use headroom_assess::migration::schedule::{self, RollingUpdate, StuckDrain};
use headroom_model::base::problem::Problem;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::{EffectiveOperations, Effort};
use headroom_solver::packing::budget::{self, Usage};

use crate::advice::balance::{self, Balance};
use crate::advice::drains;
use crate::advice::fixes::no_fix::UnappliedFixes;
use crate::advice::fixes::{Action, Hardware, HeadroomGain, Recovery, more_vms};
use crate::advice::growth::GrowthAlternatives;
use crate::advice::headroom::{ChosenHosts, VerifiedHeadroom};
use crate::advice::moves;
use crate::advice::power_off::{self, Obstacle, PowerOffAdvice};
use crate::advice::recommendation::record::moves_to;
use crate::advice::recommendation::{Advised, Baseline, Change, answers_or_error};
use crate::advice::shared::SharedSearches;
use crate::advice::start::{self, HostRatings};
use crate::advice::{self, CostComparison, Frontier, Growth, Purchases, RecommendedActions};
use crate::outage::availability::{self, Year};
use crate::outage::service::{self, ServiceAnswer};
use crate::outage::{self, Timeline};
use crate::readiness::{self, Finding};
use crate::rules::{self, RuleComparison};
use crate::what_if::{self, WhatIf};
use assessment::{CachedAssessment, Source};

/// A plan with its assessment and all further results, each computed on first use.
///
/// Start with [`Analysis::overview`]. Methods return `None`, or an empty list, if the plan has
/// errors. [`Analysis::assessment`] lists those errors.
///
/// ```
/// use headroom::{Analysis, Effort, HostGroup, Memory, Plan, PlatformId, VmGroup};
///
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
///
/// let analysis = Analysis::new(&plan, Effort::INTERACTIVE);
/// assert_eq!(analysis.overview().and_then(|overview| overview.failures().count()), Some(1));
/// assert_eq!(analysis.timelines().len(), 3); // One for the failure of each host.
/// ```
pub struct Analysis<'a> {
    plan: Cow<'a, Plan>,
    effort: Effort,
    assessment: Box<CachedAssessment<'a>>,
    results: Box<Results>,
}

/// A part of the output. See [`Analysis::scoped`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Scope {
    /// The fewest moves, which need all failure levels of the plan.
    Moves,
    /// The comparison with vendors' rules, which needs verdicts but no headroom.
    Rules,
    /// The readiness checks.
    Readiness,
    /// Drains and the maintenance window: a quick placement, and a full search for the schedule.
    Maintenance,
    /// Outages and yearly downtime.
    Outages,
}

/// The cache of each lazily computed result.
#[derive(Default)]
struct Results {
    /// The name and step usage of each result computed so far.
    usage: Mutex<Vec<(&'static str, Usage)>>,
    /// The results of an earlier plan, and the restart checks among them that hold for this one.
    earlier: Vec<reuse::Reusable>,
    checked: Vec<headroom_assess::scheduler::CheckedPlacement>,
    moves: OnceLock<(moves::Advice, Option<Summary>)>,
    headroom: OnceLock<Option<VerifiedHeadroom>>,
    headroom_with_more_space: OnceLock<Option<VerifiedHeadroom>>,
    restart_headroom: OnceLock<RestartHeadroom>,
    recovery: OnceLock<Recovery>,
    hardware: OnceLock<Option<Hardware>>,
    conditional_plan: OnceLock<Option<ConditionalPlan>>,
    second_plan: OnceLock<Option<Analysis<'static>>>,
    smallest_purchase: OnceLock<Option<overview::SmallestPurchase>>,
    headroom_gain: OnceLock<Option<HeadroomGain>>,
    chosen_hosts: OnceLock<Option<ChosenHosts>>,
    setting_with_hosts: OnceLock<Option<(Action, ChosenHosts)>>,
    failure_count: OnceLock<FailureCount>,
    mode_for_other_spreads: OnceLock<Option<headroom_model::model::Scheduler>>,
    tolerance: OnceLock<Tolerance>,
    migration: OnceLock<migration_answer::MigrationAnswer>,
    domain_failures: OnceLock<Vec<Analysis<'static>>>,
    fewest_moves: OnceLock<Result<Advised, Unchanged>>,
    rebalance: OnceLock<Result<Advised, Unchanged>>,
    placement_choices: OnceLock<PlacementChoices>,
    worst_failure: OnceLock<headroom_assess::assess::FailureResult>,
    shared: SharedSearches,
    unexplained_update: OnceLock<RollingUpdate>,
    rolling_update: OnceLock<RollingUpdate>,
    maintenance: OnceLock<Maintenance>,
    stuck: OnceLock<Option<StuckDrain>>,
    fullest_drain: OnceLock<Option<FullestDrain>>,
    timelines: OnceLock<Vec<Timeline>>,
    site_timelines: OnceLock<Option<(Answers, Vec<Timeline>)>>,
    year: OnceLock<Year>,
    services: OnceLock<Vec<ServiceAnswer>>,
    readiness: OnceLock<Vec<Finding>>,
    vendor_rules: OnceLock<Vec<RuleComparison>>,
    fixes: OnceLock<Option<RecommendedActions>>,
    advice_problems: OnceLock<Vec<Problem>>,
    next_actions: OnceLock<Option<RecommendedActions>>,
    hosts_to_buy: OnceLock<Vec<Purchases>>,
    hosts_needed: OnceLock<Vec<Purchases>>,
    frontier: OnceLock<Option<Frontier>>,
    growth: OnceLock<Option<Growth>>,
    growth_alternatives: OnceLock<Option<GrowthAlternatives>>,
    balance: OnceLock<Option<Balance>>,
    hosts_off: OnceLock<Option<(PowerOffAdvice, Option<Obstacle>)>>,
    spare_cost_benefit: OnceLock<Option<CostComparison>>,
    starts: OnceLock<Option<HostRatings>>,
}

impl<'a> Analysis<'a> {
    /// Prepares the analysis of a plan with its own search budget, as every output does.
    pub fn for_plan(plan: &'a Plan) -> Analysis<'a> {
        Analysis::new(plan, Effort::thorough(plan))
    }

    /// The same as [`Analysis::for_plan`], but takes ownership of the plan.
    pub fn for_owned_plan(plan: Plan) -> Analysis<'a> {
        let effort = Effort::thorough(&plan);
        Analysis::owning(plan, effort)
    }

    /// An analysis for the time in which a user types. It may be undecided where [`Analysis::for_plan`] is not.
    pub fn provisional(plan: Plan) -> Analysis<'a> {
        Analysis::owning(plan, Effort::INTERACTIVE)
    }

    /// Prepares the analysis of a plan. `effort` is the step budget of each search.
    pub fn new(plan: &'a Plan, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Borrowed(plan), effort, Source::Search)
    }

    /// The same as [`Analysis::new`], but takes ownership of the plan.
    pub fn owning(plan: Plan, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Owned(plan), effort, Source::Search)
    }

    /// Continues from an existing assessment of the plan.
    pub fn from_assessment(
        plan: &'a Plan,
        assessment: &'a Assessment,
        effort: Effort,
    ) -> Analysis<'a> {
        Analysis::with_source(Cow::Borrowed(plan), effort, Source::Assessment(assessment))
    }

    /// Continues from existing answers, for callers that have no full assessment.
    pub fn from_answers(plan: &'a Plan, answers: &'a Answers, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Borrowed(plan), effort, Source::Answers(answers))
    }

    /// Uses existing outage timelines.
    pub fn with_timelines(mut self, timelines: &[Timeline]) -> Analysis<'a> {
        self.results.timelines = OnceLock::from(timelines.to_vec());
        self
    }

    fn with_source(plan: Cow<'a, Plan>, effort: Effort, source: Source<'a>) -> Analysis<'a> {
        let assessment = Box::new(CachedAssessment::new(source, effort));
        Analysis { plan, effort, assessment, results: Box::default() }
    }

    /// A separate analysis of the same plan. Every scope has the same results as the whole.
    pub fn scoped(&self, _scope: Scope) -> Analysis<'_> {
        Analysis::new(self.plan(), self.effort)
    }

    /// A separate analysis of the same plan. Every analysis is final, so it has the same results.
    pub fn settled(&self, _counts_levels: bool) -> Analysis<'_> {
        Analysis::new(self.plan(), self.effort)
    }

    /// An analysis of the same hosts and VMs on a platform. On another platform than the plan's own,
    /// the ranges of the headroom and of the failure counts can be wider.
    pub fn on_platform(&self, platform: PlatformId) -> Analysis<'static> {
        if platform == self.plan.platform {
            return Analysis::owning(self.plan().clone(), self.effort);
        }
        self.moved_to(platform.facts().key)
    }

    /// The same for the other platform with this key.
    pub fn moved_to(&self, key: &str) -> Analysis<'static> {
        let mut plan = self.plan().clone();
        headroom_model::edit::conversion::move_to_platform(&mut plan, key);
        Analysis::owning(plan, self.effort).with_brief_extras()
    }

    /// The plan.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The step budget of each search.
    pub fn effort(&self) -> Effort {
        self.effort
    }

    /// For each result that was computed so far, the steps that its searches took and their limit.
    pub fn budget_usage(&self) -> Vec<(&'static str, Usage)> {
        let usage = self.results.usage.lock();
        usage.map(|usage| usage.clone()).unwrap_or_default()
    }

    /// Computes a result with a separate step budget, and records the usage under `name`.
    fn run_with_budget<T>(&self, name: &'static str, limit: u64, compute: impl FnOnce() -> T) -> T {
        let (result, usage) = budget::separate(limit, compute);
        if let Ok(mut usages) = self.results.usage.lock() {
            usages.push((name, usage));
        }
        result
    }

    /// Returns the value in `cell`, computing it with a separate step budget on first use.
    fn cached<'c, T>(
        &self,
        name: &'static str,
        cell: &'c OnceLock<T>,
        compute: impl FnOnce() -> T,
    ) -> &'c T {
        cell.get_or_init(|| self.run_with_budget(name, budget::limit(self.effort), compute))
    }

    /// The fewest moves after which all VMs fit if the target failures happen. Moves that make another check worse
    /// count as not found. For the moves that pass every check, use [`overview::Overview::moves`].
    pub fn moves(&self) -> Option<&moves::Advice> {
        self.verified_moves().map(|(moves, _)| moves)
    }

    /// The verdict after [`Analysis::moves`]; `None` if no VM moves.
    pub fn summary_after_moves(&self) -> Option<&Summary> {
        self.verified_moves()?.1.as_ref()
    }

    /// The fewest moves, with the check summary after applying them.
    fn verified_moves(&self) -> Option<&(moves::Advice, Option<Summary>)> {
        let (answers, effort) = (self.answers_with_best_case()?, self.effort);
        let cluster = &answers.cluster;
        let compute = || {
            let advice = budget::within(budget::remaining() / 2, || {
                moves::fewest_moves(cluster, &answers.planned, &answers.migration, effort)
            });
            let moves::Advice::Moves(proposed) = &advice else {
                return (advice, None);
            };
            let changes = moves_to(&self.plan, cluster, &proposed.leads_to(cluster));
            let checked = Baseline::new(&self.plan, answers, effort).check(changes).ok();
            let summary = checked.as_ref().map(|checked| checked.after().clone());
            if checked.is_some_and(|checked| checked.rejection().is_some()) {
                let (at_least, proof) = (proposed.at_least, proposed.proof);
                return (moves::Advice::NotFound { at_least, proof }, None);
            }
            (advice, summary)
        };
        Some(self.cached("moves", &self.results.moves, compute))
    }

    /// Alternatives to the current placement, with the failures that each survives.
    pub fn placement_choices(&self) -> Option<&PlacementChoices> {
        let (answers, moves) = (self.answers_with_best_case()?, self.moves()?);
        let compute = || PlacementChoices::new(answers, moves, self.effort);
        Some(self.cached("placement_choices", &self.results.placement_choices, compute))
    }

    /// How many more VMs fit with the restart check and the CPU check still passing.
    pub fn restart_headroom(&self) -> Option<RestartHeadroom> {
        let answers = self.answers_with_best_case()?;
        let compute = || answers.restart_headroom(&self.plan);
        Some(*self.results.restart_headroom.get_or_init(compute))
    }

    /// The VMs that can be added with no other change. `None` also if not every check passes now.
    pub fn headroom(&self) -> Option<&VerifiedHeadroom> {
        let answers = self.target_answers()?;
        self.results.headroom.get_or_init(|| VerifiedHeadroom::new(&self.plan, answers)).as_ref()
    }

    /// A free change that raises [`Analysis::headroom`], if one is found.
    pub fn headroom_gain(&self) -> Option<&HeadroomGain> {
        let baseline =
            Baseline::new(&self.plan, self.target_answers()?, Effort::thorough(&self.plan));
        let headroom = self.headroom()?;
        let find = || more_vms::find(baseline, headroom, &|| self.chosen_hosts().is_none());
        self.results.headroom_gain.get_or_init(find).as_ref()
    }

    /// The hosts on which more VMs than [`Analysis::headroom`] can be added, if any are found.
    pub fn chosen_hosts(&self) -> Option<&ChosenHosts> {
        let (answers, vms) = (self.target_answers()?, self.headroom()?.vms);
        self.results
            .chosen_hosts
            .get_or_init(|| ChosenHosts::new(&self.plan, answers, vms))
            .as_ref()
    }

    /// The failures that the cluster tolerates by all checks. Far beyond the target, it is a lower bound.
    pub fn failure_count(&self) -> Option<&FailureCount> {
        Some(self.count_failures(self.target_answers()?))
    }

    fn count_failures(&self, answers: &Answers) -> &FailureCount {
        self.results.failure_count.get_or_init(|| FailureCount::new(&self.plan, answers))
    }

    fn count_exactly(&self, answers: &Answers) -> &Tolerance {
        let compute = || Tolerance::reusing(&self.plan, answers, self.known_levels());
        self.results.tolerance.get_or_init(compute)
    }

    /// Applies changes to a copy of the plan, and runs all checks on the result. `names` has a name
    /// for each group of new VMs, and an empty one is generated.
    ///
    /// # Errors
    ///
    /// Fails as [`crate::what_if::what_if`] does, and if a name is in use.
    pub fn what_if(&self, changes: &[Change], names: &[&str]) -> Result<WhatIf, Problem> {
        let before = answers_or_error(self.decided().clone())?;
        what_if::from_baseline(Baseline::new(&self.plan, &before, self.effort), changes, names)
    }

    /// The schedule that patches all hosts, in waves. A wave counts as tolerating a failure only if
    /// all checks pass.
    pub fn rolling_update(&self) -> Option<&RollingUpdate> {
        let (answers, update) = (self.target_answers()?, self.unexplained_update()?);
        let compute = || {
            schedule::explain_waves(
                &answers.cluster,
                &answers.placement,
                update.clone(),
                self.effort,
            )
        };
        Some(self.cached("patch_night", &self.results.rolling_update, compute))
    }

    /// The rolling update, without the search for why a wave lacks capacity.
    fn unexplained_update(&self) -> Option<&RollingUpdate> {
        let (answers, max_wave_hosts) = (
            self.target_answers()?,
            EffectiveOperations::from_plan(&self.plan).hosts_at_once.value,
        );
        let compute = || drains::schedule(&self.plan, answers, max_wave_hosts, self.effort);
        Some(self.cached("waves", &self.results.unexplained_update, compute))
    }

    /// The time ranges of the rolling update, and the drain of each host.
    pub fn maintenance(&self) -> Option<&Maintenance> {
        let (answers, update) = (self.target_answers()?, self.rolling_update()?);
        let compute = || Maintenance::new(self, answers, update);
        Some(self.cached("maintenance", &self.results.maintenance, compute))
    }

    /// The point at which the rolling update would get stuck if VMs did not return to their hosts.
    pub fn stuck_without_return(&self) -> Option<&StuckDrain> {
        let (Answers { cluster, placement, .. }, update) =
            (self.target_answers()?, self.rolling_update()?);
        let compute = || schedule::stuck_without_return(cluster, placement, update, self.effort);
        self.cached("stuck", &self.results.stuck, compute).as_ref()
    }

    /// The drain of the host whose VMs have the most memory. `None` also if no host runs a VM.
    pub fn fullest_drain(&self) -> Option<&FullestDrain> {
        let compute = || FullestDrain::new(self);
        self.cached("fullest_drain", &self.results.fullest_drain, compute).as_ref()
    }

    /// The outage after the failure of each host and of each fault domain.
    pub fn timelines(&self) -> &[Timeline] {
        let compute = |answers| outage::timelines(&self.plan, answers, self.effort);
        let compute = || self.target_answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("timelines", &self.results.timelines, compute)
    }

    /// The outage after the failure of each site, with the answers for site failures. `None` also if
    /// there are fewer than two sites.
    pub fn site_timelines(&self) -> Option<&(Answers, Vec<Timeline>)> {
        let compute = || outage::site_timelines(&self.plan, self.target_answers()?, Effort::QUICK);
        self.cached("site_timelines", &self.results.site_timelines, compute).as_ref()
    }

    /// Planned and unplanned downtime in a year.
    pub fn year(&self) -> Option<&Year> {
        let answers = self.target_answers()?;
        let tolerated = self.count_exactly(answers).count();
        let compute =
            || availability::year_tolerating(&self.plan, answers, self.timelines(), tolerated);
        Some(self.cached("year", &self.results.year, compute))
    }

    /// The downtime of each service of the plan, in the plan's order.
    pub fn services(&self) -> &[ServiceAnswer] {
        let compute = |answers| service::services(&self.plan, answers, Effort::QUICK);
        let compute = || self.target_answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("services", &self.results.services, compute)
    }

    /// The result of each readiness check.
    pub fn readiness(&self) -> &[Finding] {
        let compute = |answers| readiness::readiness(&self.plan, answers);
        let compute = || self.target_answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("readiness", &self.results.readiness, compute)
    }

    /// Each vendor's admission rule, compared with the proved result.
    pub fn vendor_rules(&self) -> &[RuleComparison] {
        let compute = |answers| rules::compare(&self.plan, answers);
        let compute = || self.answers_with_levels().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("vendor_rules", &self.results.vendor_rules, compute)
    }

    /// The recommended actions. While they are searched, `progress` receives the list so far.
    pub fn next_actions(
        &self,
        progress: &mut dyn FnMut(&RecommendedActions),
    ) -> Option<&RecommendedActions> {
        let fixes = self.fixes(progress)?;
        self.results
            .next_actions
            .get_or_init(|| Some(fixes.with_all_levels(self.plan(), self.effort)))
            .as_ref()
    }

    /// Like [`Analysis::next_actions`], but the levels of each result end one failure beyond the target.
    pub fn fixes(
        &self,
        progress: &mut dyn FnMut(&RecommendedActions),
    ) -> Option<&RecommendedActions> {
        let cell = &self.results.fixes;
        if let Some(cached) = cell.get() {
            return cached.as_ref();
        }
        let (recovery, hardware) = (self.recovery(), self.hardware());
        let unapplied = UnappliedFixes::after(hardware.map_or(&[], |found| &found.problems));
        // Compute outside the cell's initializer, because `progress` might reenter it.
        let compute = || {
            advice::fixes::from_assessment(
                &self.plan,
                self.decided().clone(),
                &self.results.shared,
                (recovery, hardware),
                &unapplied,
                self.effort,
                progress,
            )
        };
        let actions = self.run_with_budget("next", budget::limit(self.effort), compute);
        self.results.advice_problems.get_or_init(|| unapplied.into_warnings());
        cell.get_or_init(|| actions).as_ref()
    }

    /// The warnings about actions that [`Analysis::fixes`] could not apply.
    pub fn advice_problems(&self) -> &[Problem] {
        self.fixes(&mut |_| {});
        self.results.advice_problems.get().map_or(&[], Vec::as_slice)
    }

    /// The hosts to buy, for each number of failures.
    pub fn hosts_to_buy(&self) -> &[Purchases] {
        let search = |failures| self.results.shared.purchases(&self.plan, failures, self.effort);
        let compute = || advice::hosts::hosts_to_buy_with(&self.plan, self.effort, &search);
        self.cached::<Vec<_>>("hosts_to_buy", &self.results.hosts_to_buy, compute)
    }

    /// The hosts that a plan needs if it has VMs but no host in service.
    pub fn hosts_needed(&self) -> &[Purchases] {
        let compute = || advice::hosts::hosts_needed(&self.plan, self.effort);
        self.cached::<Vec<_>>("hosts_needed", &self.results.hosts_needed, compute)
    }

    /// How many VMs of two sizes fit together.
    pub fn frontier(&self) -> Option<&Frontier> {
        let compute = || advice::frontier(&self.plan, self.effort);
        self.cached("frontier", &self.results.frontier, compute).as_ref()
    }

    /// The month in which the cluster is full. `None` also if the plan specifies no growth.
    pub fn growth(&self) -> Option<&Growth> {
        let compute = || self.results.shared.growth(&self.plan, self.effort);
        self.cached("growth", &self.results.growth, compute).as_ref()
    }

    /// The growth forecast under other assumptions, such as one more host.
    pub fn growth_alternatives(&self) -> Option<&GrowthAlternatives> {
        let compute =
            || advice::growth_alternatives(&self.plan, self.growth()?.failures, self.effort);
        self.cached("growth_otherwise", &self.results.growth_alternatives, compute).as_ref()
    }

    /// Moves that even out the load of the hosts.
    pub fn balance(&self) -> Option<&Balance> {
        let compute = || balance::search(&self.plan, self.decided().answers.as_ref()?, self.effort);
        self.cached("balance", &self.results.balance, compute).as_ref()
    }

    /// The hosts that can be powered off.
    pub fn hosts_off(&self) -> Option<&PowerOffAdvice> {
        self.hosts_off_with_obstacle().map(|(off, _)| off)
    }

    /// Like [`Analysis::hosts_off`], with the placement constraint that prevents powering off more
    /// hosts.
    pub fn hosts_off_with_obstacle(&self) -> Option<&(PowerOffAdvice, Option<Obstacle>)> {
        let compute =
            || power_off::search(&self.plan, self.decided().answers.as_ref()?, self.effort);
        self.cached("hosts_off", &self.results.hosts_off, compute).as_ref()
    }

    /// The cost and benefit of tolerating each number of failures.
    pub fn spare_cost_benefit(&self) -> Option<&CostComparison> {
        let compute = || advice::compare_costs(&self.plan, self.effort);
        self.cached("spare_worth", &self.results.spare_cost_benefit, compute).as_ref()
    }

    /// The hosts on which a new VM can start, the best one first.
    pub fn starts(&self) -> Option<&HostRatings> {
        let compute = || start::search(&self.plan, self.decided().answers.as_ref()?, self.effort);
        self.cached("starts", &self.results.starts, compute).as_ref()
    }
}
