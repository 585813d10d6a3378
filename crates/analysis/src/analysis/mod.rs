//! [`Analysis`], the entry point for all analyses of a plan.
//!
//! Each result has its own method and is computed on first use. A renderer therefore pays only for
//! what it shows, and the web app loads only the code of the results that it asks for.
//!
//! All searches for one result share one step budget. Invariant: each result has a separate budget,
//! so it does not depend on which other results were requested first.

pub mod addition;
pub mod chosen_failure;
mod maintenance;
mod placement_change;
mod placements;
pub mod plan_results;

mod waves;
mod worst_failure;

use std::borrow::Cow;
use std::sync::{Mutex, OnceLock};

pub use maintenance::{FullestDrain, Maintenance, other_failure_tolerance};
pub use placement_change::{PlacementGoal, Unchanged};
pub use placements::{PlacementChoice, PlacementChoices};
pub use waves::WindowFit;

use crate::advice::balance::{self, Balance};
use crate::advice::drains;
use crate::advice::fixes::{HeadroomGain, more_vms};
use crate::advice::growth::GrowthAlternatives;
use crate::advice::headroom::{PendingHeadroom, VerifiedHeadroom};
use crate::advice::moves;
use crate::advice::power_off::{self, Obstacle, PowerOffAdvice};
use crate::advice::recommendation::assess_current;
use crate::advice::recommendation::record::moves_to;
use crate::advice::recommendation::{Advised, Baseline};
use crate::advice::shared::SharedSearches;
use crate::advice::start::{self, HostRatings};
use crate::advice::{self, CostComparison, Frontier, Growth, Purchases, RecommendedActions};
use crate::assess::checks::Summary;
use crate::assess::tolerance::Tolerance;
use crate::assess::{Answers, Assessment, RestartHeadroom, assess};
use crate::migration::schedule::{self, RollingUpdate, StuckDrain};
use crate::model::{Plan, PlatformId};
use crate::outage::availability::{self, Year};
use crate::outage::service::{self, ServiceAnswer};
use crate::outage::{self, Timeline};
use crate::packing::budget::{self, Usage};
use crate::readiness::{self, Finding};
use crate::rules::{self, RuleComparison};
use crate::settings::{EffectiveOperations, Effort};
use crate::survival::{Verdict, deeper};

/// A plan with its assessment and all further results, each computed on first use.
///
/// Methods return `None`, or an empty list, if the plan has errors. [`Analysis::assessment`] lists
/// those errors.
///
/// ```
/// use headroom::{Analysis, Effort, HostGroup, Memory, Plan, PlatformId, VmGroup};
///
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
///
/// let analysis = Analysis::new(&plan, Effort::INTERACTIVE);
/// assert_eq!(analysis.answers().and_then(|answers| answers.tolerated()), Some(1));
/// assert_eq!(analysis.timelines().len(), 3); // One for the failure of each host.
/// ```
pub struct Analysis<'a> {
    plan: Cow<'a, Plan>,
    effort: Effort,
    source: Source<'a>,
    results: Box<Results>,
}

/// Where the assessment comes from.
#[derive(Clone, Copy)]
enum Source<'a> {
    /// It is computed with this effort.
    Search(Effort),
    Assessment(&'a Assessment),
    Answers(&'a Answers),
}

/// A part of the output that has its own search budget. See [`Analysis::scoped`].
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
    assessment: OnceLock<Assessment>,
    advice_baseline: OnceLock<Assessment>,
    /// The name and step usage of each result computed so far.
    usage: Mutex<Vec<(&'static str, Usage)>>,
    moves: OnceLock<(moves::Advice, Option<Summary>)>,
    headroom: OnceLock<Option<VerifiedHeadroom>>,
    restart_headroom: OnceLock<RestartHeadroom>,
    pending_headroom: OnceLock<Option<PendingHeadroom>>,
    headroom_gain: OnceLock<Option<HeadroomGain>>,
    tolerance: OnceLock<Tolerance>,
    fewest_moves: OnceLock<Result<Advised, Unchanged>>,
    rebalance: OnceLock<Result<Advised, Unchanged>>,
    placement_choices: OnceLock<PlacementChoices>,
    worst_failure: OnceLock<crate::assess::FailureResult>,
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
    /// Prepares the analysis of a plan. `effort` is the step budget of each search.
    pub fn new(plan: &'a Plan, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Borrowed(plan), effort, Source::Search(effort))
    }

    /// The same as [`Analysis::new`], but takes ownership of the plan.
    pub fn owning(plan: Plan, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Owned(plan), effort, Source::Search(effort))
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
    #[doc(hidden)]
    pub fn from_answers(plan: &'a Plan, answers: &'a Answers, effort: Effort) -> Analysis<'a> {
        Analysis::with_source(Cow::Borrowed(plan), effort, Source::Answers(answers))
    }

    /// Uses existing outage timelines.
    #[doc(hidden)]
    pub fn with_timelines(mut self, timelines: &[Timeline]) -> Analysis<'a> {
        self.results.timelines = OnceLock::from(timelines.to_vec());
        self
    }

    fn with_source(plan: Cow<'a, Plan>, effort: Effort, source: Source<'a>) -> Analysis<'a> {
        let results = Box::default();
        Analysis { plan, effort, source, results }
    }

    /// A separate analysis of the same plan, whose assessment searches no more than the scope needs.
    pub fn scoped(&self, scope: Scope) -> Analysis<'_> {
        let effort = self.effort;
        // Yearly downtime depends on the number of tolerated failures, so test more failure sets.
        let quick = Effort { sets: effort.sets.min(5_000), ..Effort::INTERACTIVE };
        let (source, effort) = match scope {
            Scope::Moves => (Source::Search(effort), effort),
            Scope::Rules => (Source::Search(effort.to_decide(&self.plan)), effort),
            Scope::Readiness => (Source::Search(effort.at_most(Effort::INTERACTIVE)), effort),
            Scope::Maintenance => (Source::Search(quick), effort),
            Scope::Outages => (Source::Search(quick), quick),
        };
        Analysis::with_source(Cow::Borrowed(self.plan()), effort, source)
    }

    /// A separate analysis whose assessment starts quickly and is then refined, so that it matches
    /// what the web app shows when its workers are done. `counts_levels` also counts the failure
    /// sets of all levels.
    pub fn settled(&self, counts_levels: bool) -> Analysis<'_> {
        let (plan, effort) = (self.plan(), self.effort);
        let mut assessment = assess(plan, Effort::INTERACTIVE);
        if let Some(answers) = &mut assessment.answers {
            answers.refine_until_decided(plan, effort, counts_levels);
            if counts_levels {
                let mut levels = answers.levels.clone();
                deeper::count(&answers.placement_state(), &mut levels, effort, &mut |_, _| {});
                answers.levels = levels;
            }
        }
        let mut settled = Analysis::new(plan, effort);
        settled.results.assessment = OnceLock::from(assessment);
        settled
    }

    /// A short analysis of the same hosts and VMs on a platform. The plan's own platform gets a
    /// longer search, so that its row agrees with the main verdict.
    pub fn on_platform(&self, platform: PlatformId) -> Analysis<'static> {
        let limit =
            if platform == self.plan.platform { Effort::QUICK } else { Effort::INTERACTIVE };
        let mut plan = Plan { platform, ..self.plan().clone() };
        if platform != self.plan.platform {
            // These settings belong to one platform.
            (plan.policy.scheduler, plan.policy.two_node) = (None, None);
        }
        let quick_analysis = Analysis::owning(plan, self.effort.at_most(limit));
        let is_inconclusive = |answers: &Answers| {
            let is_undecided = answers.capacity_in(&answers.levels).0 == Verdict::Undecided;
            is_undecided || answers.can_refine() && answers.headroom.at_least == 0
        };
        if platform == self.plan.platform && quick_analysis.answers().is_some_and(is_inconclusive) {
            return Analysis::owning(self.plan().clone(), self.effort);
        }
        quick_analysis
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

    /// The plan's problems and, if none is an error, its answers.
    pub fn assessment(&self) -> &Assessment {
        let (plan, cell) = (self.plan(), &self.results.assessment);
        let assess = |effort| {
            self.run_with_budget("assessment", budget::verdict_limit(effort), || {
                assess(plan, effort)
            })
        };
        match self.source {
            Source::Assessment(assessment) => assessment,
            Source::Search(effort) => cell.get_or_init(|| assess(effort)),
            Source::Answers(_) => cell.get_or_init(|| assess(self.effort)),
        }
    }

    /// The short assessment from which all advice starts.
    fn advice_baseline(&self) -> &Assessment {
        self.results.advice_baseline.get_or_init(|| assess_current(&self.plan, self.effort))
    }

    /// Failover capacity, placement, headroom and migration times.
    pub fn answers(&self) -> Option<&Answers> {
        match self.source {
            Source::Answers(answers) => Some(answers),
            _ => self.assessment().answers.as_ref(),
        }
    }

    /// The fewest moves after which all VMs fit if the target failures happen. Moves that make another check worse
    /// count as not found.
    pub fn moves(&self) -> Option<&moves::Advice> {
        self.verified_moves().map(|(moves, _)| moves)
    }

    /// The verdict after [`Analysis::moves`]; `None` if no VM moves.
    pub fn summary_after_moves(&self) -> Option<&Summary> {
        self.verified_moves()?.1.as_ref()
    }

    /// The fewest moves, with the check summary after applying them.
    fn verified_moves(&self) -> Option<&(moves::Advice, Option<Summary>)> {
        let (answers, effort) = (self.answers()?, self.effort);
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
        let (answers, moves) = (self.answers()?, self.moves()?);
        let compute = || PlacementChoices::new(answers, moves, self.effort);
        Some(self.cached("placement_choices", &self.results.placement_choices, compute))
    }

    /// How many more VMs fit with the restart check and the CPU check still passing.
    pub fn restart_headroom(&self) -> Option<RestartHeadroom> {
        let answers = self.answers()?;
        let compute = || answers.restart_headroom(&self.plan);
        Some(*self.results.restart_headroom.get_or_init(compute))
    }

    /// The VMs that can be added with no other change. `None` also if not every check passes now.
    pub fn headroom(&self) -> Option<&VerifiedHeadroom> {
        let answers = self.answers()?;
        self.results.headroom.get_or_init(|| VerifiedHeadroom::new(&self.plan, answers)).as_ref()
    }

    /// The headroom once the findings about a few VMs are settled, if only those withhold it.
    #[doc(hidden)]
    pub fn pending_headroom(&self) -> Option<&PendingHeadroom> {
        let answers = self.answers()?;
        self.results
            .pending_headroom
            .get_or_init(|| PendingHeadroom::new(&self.plan, answers))
            .as_ref()
    }

    /// A free change that raises [`Analysis::headroom`], if one is found.
    #[doc(hidden)]
    pub fn headroom_gain(&self) -> Option<&HeadroomGain> {
        let baseline = Baseline::new(&self.plan, self.answers()?, Effort::thorough(&self.plan));
        let vms = self.headroom()?.vms;
        self.results.headroom_gain.get_or_init(|| more_vms::find(baseline, vms)).as_ref()
    }

    /// The failures that the cluster tolerates by all checks.
    #[doc(hidden)]
    pub fn tolerance(&self) -> Option<&Tolerance> {
        let answers = self.answers()?;
        Some(self.results.tolerance.get_or_init(|| Tolerance::new(&self.plan, answers)))
    }

    /// The schedule that patches all hosts, in waves. A wave counts as tolerating a failure only if
    /// all checks pass.
    pub fn rolling_update(&self) -> Option<&RollingUpdate> {
        let (answers, update) = (self.answers()?, self.unexplained_update()?);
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
        let (answers, max_wave_hosts) =
            (self.answers()?, EffectiveOperations::from_plan(&self.plan).hosts_at_once.value);
        let compute = || drains::schedule(&self.plan, answers, max_wave_hosts, self.effort);
        Some(self.cached("waves", &self.results.unexplained_update, compute))
    }

    /// The time ranges of the rolling update, and the drain of each host.
    pub fn maintenance(&self) -> Option<&Maintenance> {
        let (answers, update) = (self.answers()?, self.rolling_update()?);
        let compute = || Maintenance::new(self, answers, update);
        Some(self.cached("maintenance", &self.results.maintenance, compute))
    }

    /// The point at which the rolling update would get stuck if VMs did not return to their hosts.
    pub fn stuck_without_return(&self) -> Option<&StuckDrain> {
        let (Answers { cluster, placement, .. }, update) =
            (self.answers()?, self.rolling_update()?);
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
        let compute = || self.answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("timelines", &self.results.timelines, compute)
    }

    /// The outage after the failure of each site, with the answers for site failures. `None` also if
    /// there are fewer than two sites.
    pub fn site_timelines(&self) -> Option<&(Answers, Vec<Timeline>)> {
        let compute = || outage::site_timelines(&self.plan, self.answers()?, Effort::QUICK);
        self.cached("site_timelines", &self.results.site_timelines, compute).as_ref()
    }

    /// Planned and unplanned downtime in a year.
    pub fn year(&self) -> Option<&Year> {
        let answers = self.answers()?;
        let tolerated = self.tolerance()?.count();
        let compute =
            || availability::year_tolerating(&self.plan, answers, self.timelines(), tolerated);
        Some(self.cached("year", &self.results.year, compute))
    }

    /// The downtime of each service of the plan, in the plan's order.
    pub fn services(&self) -> &[ServiceAnswer] {
        let compute = |answers| service::services(&self.plan, answers, Effort::QUICK);
        let compute = || self.answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("services", &self.results.services, compute)
    }

    /// The result of each readiness check.
    pub fn readiness(&self) -> &[Finding] {
        let compute = |answers| readiness::readiness(&self.plan, answers);
        let compute = || self.answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("readiness", &self.results.readiness, compute)
    }

    /// Each vendor's admission rule, compared with the proved result.
    pub fn vendor_rules(&self) -> &[RuleComparison] {
        let compute = |answers| rules::compare(&self.plan, answers);
        let compute = || self.answers().map(compute).unwrap_or_default();
        self.cached::<Vec<_>>("vendor_rules", &self.results.vendor_rules, compute)
    }

    /// The recommended actions. While they are searched, `progress` receives the list so far.
    pub fn next_actions(
        &self,
        progress: &mut dyn FnMut(&RecommendedActions),
    ) -> Option<&RecommendedActions> {
        let cell = &self.results.next_actions;
        if let Some(cached) = cell.get() {
            return cached.as_ref();
        }
        // Compute outside the cell's initializer, because `progress` might reenter it.
        let compute = || {
            advice::fixes::from_assessment(
                &self.plan,
                self.advice_baseline().clone(),
                &self.results.shared,
                self.effort,
                progress,
            )
        };
        let actions = self.run_with_budget("next", budget::limit(self.effort), compute);
        cell.get_or_init(|| actions).as_ref()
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
        let compute =
            || balance::search(&self.plan, self.advice_baseline().answers.as_ref()?, self.effort);
        self.cached("balance", &self.results.balance, compute).as_ref()
    }

    /// The hosts that can be powered off.
    pub fn hosts_off(&self) -> Option<&PowerOffAdvice> {
        self.hosts_off_with_obstacle().map(|(off, _)| off)
    }

    /// Like [`Analysis::hosts_off`], with the placement constraint that prevents powering off more
    /// hosts.
    #[doc(hidden)]
    pub fn hosts_off_with_obstacle(&self) -> Option<&(PowerOffAdvice, Option<Obstacle>)> {
        let compute =
            || power_off::search(&self.plan, self.advice_baseline().answers.as_ref()?, self.effort);
        self.cached("hosts_off", &self.results.hosts_off, compute).as_ref()
    }

    /// The cost and benefit of tolerating each number of failures.
    pub fn spare_cost_benefit(&self) -> Option<&CostComparison> {
        let compute = || advice::compare_costs(&self.plan, self.effort);
        self.cached("spare_worth", &self.results.spare_cost_benefit, compute).as_ref()
    }

    /// The hosts on which a new VM can start, the best one first.
    pub fn starts(&self) -> Option<&HostRatings> {
        let compute =
            || start::search(&self.plan, self.advice_baseline().answers.as_ref()?, self.effort);
        self.cached("starts", &self.results.starts, compute).as_ref()
    }
}
