//! [`Analysis`]: the one place that runs analyses of a plan.
//!
//! Each result has its own method and is computed on first use. A renderer therefore pays only for
//! what it shows, and the web app loads only the code of the results that it asks for.

mod maintenance;
mod placements;

use std::borrow::Cow;
use std::sync::OnceLock;

pub use maintenance::{FullestDrain, Maintenance, other_may_fail};
pub use placements::{PlacementChoice, PlacementChoices};

use crate::advice::balance::{self, Balance};
use crate::advice::growth::Otherwise;
use crate::advice::moves::{self, fewest_moves};
use crate::advice::off::{self, Obstacle, Off};
use crate::advice::start::{self, Starts};
use crate::advice::{self, Frontier, Growth, Next, Purchases, Worth};
use crate::assess::{Answers, Assessment, assess};
use crate::migration::schedule::{self, PatchNight, Stuck};
use crate::model::{Plan, PlatformId};
use crate::outage::availability::{self, Year};
use crate::outage::service::{self, ServiceAnswer};
use crate::outage::{self, Timeline};
use crate::readiness::{self, Finding};
use crate::rules::{self, Compared};
use crate::settings::Effort;
use crate::survival::deeper;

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

#[derive(Default)]
struct Results {
    assessment: OnceLock<Assessment>,
    moves: OnceLock<moves::Advice>,
    placement_choices: OnceLock<PlacementChoices>,
    patch_night: OnceLock<PatchNight>,
    maintenance: OnceLock<Maintenance>,
    stuck: OnceLock<Option<Stuck>>,
    fullest_drain: OnceLock<Option<FullestDrain>>,
    timelines: OnceLock<Vec<Timeline>>,
    site_timelines: OnceLock<Option<(Answers, Vec<Timeline>)>>,
    year: OnceLock<Year>,
    services: OnceLock<Vec<ServiceAnswer>>,
    readiness: OnceLock<Vec<Finding>>,
    vendor_rules: OnceLock<Vec<Compared>>,
    next: OnceLock<Option<Next>>,
    hosts_to_buy: OnceLock<Vec<Purchases>>,
    hosts_needed: OnceLock<Vec<Purchases>>,
    frontier: OnceLock<Option<Frontier>>,
    growth: OnceLock<Option<Growth>>,
    growth_otherwise: OnceLock<Option<Otherwise>>,
    balance: OnceLock<Option<Balance>>,
    hosts_off: OnceLock<Option<(Off, Option<Obstacle>)>>,
    spare_worth: OnceLock<Option<Worth>>,
    starts: OnceLock<Option<Starts>>,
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

    /// Continues from existing answers, for the functions that take no whole assessment.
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
        Analysis {
            plan,
            effort,
            source,
            results,
        }
    }

    /// A separate analysis of the same plan, whose assessment searches no more than the scope needs.
    pub fn scoped(&self, scope: Scope) -> Analysis<'_> {
        let effort = self.effort;
        // A year needs to know how many failures are survived, so it tests more failure sets.
        let quick = Effort {
            sets: effort.sets.min(5_000),
            ..Effort::INTERACTIVE
        };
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
            answers.settle(plan, effort, counts_levels);
            if counts_levels {
                let mut levels = answers.levels.clone();
                deeper::count(&answers.situation(), &mut levels, effort, &mut |_, _| {});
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
        let limit = if platform == self.plan.platform {
            Effort::QUICK
        } else {
            Effort::INTERACTIVE
        };
        let plan = Plan {
            platform,
            ..self.plan().clone()
        };
        Analysis::owning(plan, self.effort.at_most(limit))
    }

    /// The plan.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The step budget of each search.
    pub fn effort(&self) -> Effort {
        self.effort
    }

    /// The plan's problems and, if none is an error, its answers.
    pub fn assessment(&self) -> &Assessment {
        let (plan, cell) = (self.plan(), &self.results.assessment);
        match self.source {
            Source::Assessment(assessment) => assessment,
            Source::Search(effort) => cell.get_or_init(|| assess(plan, effort)),
            Source::Answers(_) => cell.get_or_init(|| assess(plan, self.effort)),
        }
    }

    /// Failover capacity, placement, headroom and migration times.
    pub fn answers(&self) -> Option<&Answers> {
        match self.source {
            Source::Answers(answers) => Some(answers),
            _ => self.assessment().answers.as_ref(),
        }
    }

    /// The fewest moves that make the cluster safe.
    pub fn moves(&self) -> Option<&moves::Advice> {
        let Answers {
            cluster,
            planned,
            migration,
            ..
        } = self.answers()?;
        let find = || fewest_moves(cluster, planned, migration, self.effort);
        Some(self.results.moves.get_or_init(find))
    }

    /// Alternatives to the current placement, with the failures that each survives.
    pub fn placement_choices(&self) -> Option<&PlacementChoices> {
        let (answers, moves) = (self.answers()?, self.moves()?);
        let find = || PlacementChoices::new(answers, moves, self.effort);
        Some(self.results.placement_choices.get_or_init(find))
    }

    /// The fastest schedule that patches all hosts.
    pub fn patch_night(&self) -> Option<&PatchNight> {
        let Answers {
            cluster, placement, ..
        } = self.answers()?;
        let find = || schedule::patch_night(&self.plan, cluster, placement, self.effort);
        Some(self.results.patch_night.get_or_init(find))
    }

    /// The time ranges of that schedule, and the drain of each host.
    pub fn maintenance(&self) -> Option<&Maintenance> {
        let (answers, night) = (self.answers()?, self.patch_night()?);
        let find = || Maintenance::new(&self.plan, answers, night, self.effort);
        Some(self.results.maintenance.get_or_init(find))
    }

    /// Where that schedule would get stuck if VMs did not return to their hosts.
    pub fn stuck_without_return(&self) -> Option<&Stuck> {
        let (
            Answers {
                cluster, placement, ..
            },
            night,
        ) = (self.answers()?, self.patch_night()?);
        let find = || schedule::stuck_without_return(cluster, placement, night, self.effort);
        self.results.stuck.get_or_init(find).as_ref()
    }

    /// The drain of the host whose VMs have the most memory. `None` also if no host runs a VM.
    pub fn fullest_drain(&self) -> Option<&FullestDrain> {
        let find = || FullestDrain::new(self);
        self.results.fullest_drain.get_or_init(find).as_ref()
    }

    /// The outage after the failure of each host and of each fault domain.
    pub fn timelines(&self) -> &[Timeline] {
        let find = |answers| outage::timelines(&self.plan, answers, self.effort);
        let find = || self.answers().map(find).unwrap_or_default();
        self.results.timelines.get_or_init(find)
    }

    /// The outage after the failure of each site, with the answers for site failures. `None` also if
    /// there are fewer than two sites.
    pub fn site_timelines(&self) -> Option<&(Answers, Vec<Timeline>)> {
        let find = || outage::of_sites(&self.plan, self.answers()?, Effort::QUICK);
        self.results.site_timelines.get_or_init(find).as_ref()
    }

    /// Planned and unplanned downtime in a year.
    pub fn year(&self) -> Option<&Year> {
        let answers = self.answers()?;
        let find = || availability::year(&self.plan, answers, self.timelines());
        Some(self.results.year.get_or_init(find))
    }

    /// The downtime of each service of the plan, in the plan's order.
    pub fn services(&self) -> &[ServiceAnswer] {
        let find = |answers| service::services(&self.plan, answers, Effort::QUICK);
        let find = || self.answers().map(find).unwrap_or_default();
        self.results.services.get_or_init(find)
    }

    /// The result of each readiness check.
    pub fn readiness(&self) -> &[Finding] {
        let find = |answers| readiness::readiness(&self.plan, answers);
        let find = || self.answers().map(find).unwrap_or_default();
        self.results.readiness.get_or_init(find)
    }

    /// Each vendor's admission rule, compared with the proved result.
    pub fn vendor_rules(&self) -> &[Compared] {
        let find = |answers| rules::compare(&self.plan, answers);
        let find = || self.answers().map(find).unwrap_or_default();
        self.results.vendor_rules.get_or_init(find)
    }

    /// The recommended actions. While they are searched, `progress` receives the list so far.
    pub fn next_actions(&self, progress: &mut dyn FnMut(&Next)) -> Option<&Next> {
        let cell = &self.results.next;
        if let Some(known) = cell.get() {
            return known.as_ref();
        }
        // Outside the cell's initializer, which the caller's `progress` must not enter again.
        let found = advice::next::next_while_found(&self.plan, self.effort, progress);
        cell.get_or_init(|| found).as_ref()
    }

    /// The hosts to buy, for each number of failures.
    pub fn hosts_to_buy(&self) -> &[Purchases] {
        let find = || advice::hosts_to_buy(&self.plan, self.effort);
        self.results.hosts_to_buy.get_or_init(find)
    }

    /// The hosts that a plan needs if it has VMs but no host in service.
    pub fn hosts_needed(&self) -> &[Purchases] {
        let find = || advice::hosts::hosts_needed(&self.plan, self.effort);
        self.results.hosts_needed.get_or_init(find)
    }

    /// How many VMs of two sizes fit together.
    pub fn frontier(&self) -> Option<&Frontier> {
        let find = || advice::frontier(&self.plan, self.effort);
        self.results.frontier.get_or_init(find).as_ref()
    }

    /// The month in which the cluster is full. `None` also if the plan specifies no growth.
    pub fn growth(&self) -> Option<&Growth> {
        let find = || advice::growth(&self.plan, self.effort);
        self.results.growth.get_or_init(find).as_ref()
    }

    /// The same forecast under other assumptions, such as one more host.
    pub fn growth_otherwise(&self) -> Option<&Otherwise> {
        let find = || advice::growth_otherwise(&self.plan, self.growth()?.failures, self.effort);
        self.results.growth_otherwise.get_or_init(find).as_ref()
    }

    /// Moves that even out the load of the hosts.
    pub fn balance(&self) -> Option<&Balance> {
        let find = || balance::balance(&self.plan, self.effort);
        self.results.balance.get_or_init(find).as_ref()
    }

    /// The hosts that can be powered off.
    pub fn hosts_off(&self) -> Option<&Off> {
        self.hosts_off_with_obstacle().map(|(off, _)| off)
    }

    /// The same, with the placement constraint that keeps further hosts on.
    #[doc(hidden)]
    pub fn hosts_off_with_obstacle(&self) -> Option<&(Off, Option<Obstacle>)> {
        let find = || off::off_with_obstacle(&self.plan, self.effort);
        self.results.hosts_off.get_or_init(find).as_ref()
    }

    /// The cost and benefit of tolerating each number of failures.
    pub fn spare_worth(&self) -> Option<&Worth> {
        let find = || advice::worth(&self.plan, self.effort);
        self.results.spare_worth.get_or_init(find).as_ref()
    }

    /// The hosts on which a new VM can start, the best one first.
    pub fn starts(&self) -> Option<&Starts> {
        let find = || start::starts(&self.plan, self.effort);
        self.results.starts.get_or_init(find).as_ref()
    }
}
