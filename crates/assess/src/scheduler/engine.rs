//! Runs a plan's scheduler on one failure.
//!
//! A plan does not specify everything that a scheduler uses, such as the direction of a colocation
//! or the CPU load of a guest. Each interpretation of these facts is one *model*. The first model
//! is the one that is shown.
//!
//! Without IDs or a configuration, the worst start order counts (`orders`).
//!
//! Invariant: a recovery counts as successful only if it succeeds in every model.

mod orders;
mod runner;
mod starts;
mod weighing;

use std::cell::OnceCell;

use headroom_model::model::Scheduler;
use headroom_solver::cluster::{FailureUnit, HostIndex, Size, UnitIndex, VmIndex};

use super::bound::Bound;
use super::budget::Budget;
use super::fewest_groups;
use super::guarantee::{self, Guarantee};
use super::layout::Layout;
use super::pacemaker::{self, Cib, Settings, Strategy};
use super::prediction::Prediction;
use super::proxmox::{Manager, Score};
use super::symmetry::{Blocks, Symmetry};
use super::xapi;

/// Up to this many Pacemaker rules, every combination of their directions is simulated.
const MAX_EXHAUSTIVE_RULES: usize = 5;
/// The combinations that are simulated for more rules, one bit for each rule.
const SAMPLED_DIRECTIONS: [u64; 8] = [
    0,
    !0,
    0x5555_5555_5555_5555,
    !0x5555_5555_5555_5555,
    0x3333_3333_3333_3333,
    !0x3333_3333_3333_3333,
    0x0f0f_0f0f_0f0f_0f0f,
    !0x0f0f_0f0f_0f0f_0f0f,
];

/// A scheduler with one interpretation of the facts that the plan omits.
enum SchedulerModel {
    Pacemaker(Settings),
    /// The same once Pacemaker has made the moves that are due without any failure.
    SettledPacemaker(Settings),
    Proxmox(Manager),
    Xapi,
    FewestGroups,
    /// An unknown scheduler, which may use any order and any host.
    Any,
}

/// The result of all models for one failure.
pub enum Judgment {
    /// Every VM restarts in every model.
    Succeeds,
    /// The recovery fails in every model.
    Fails(Box<Prediction>),
    /// The recovery fails in some models, or in some orders.
    MayFail(Box<Prediction>),
    /// No start order was found that fails, but the bound does not rule one out.
    Unproved,
    /// It succeeds, but the simulation may differ from the platform.
    NotModeled,
    /// The step limit was reached.
    OverBudget,
}

impl Judgment {
    fn worst_of(self, other: Judgment) -> Judgment {
        let severity = |judgment: &Judgment| match judgment {
            Judgment::Succeeds => 0,
            Judgment::NotModeled => 1,
            Judgment::OverBudget => 2,
            Judgment::Unproved => 3,
            Judgment::MayFail(_) => 4,
            Judgment::Fails(_) => 5,
        };
        if severity(&other) > severity(&self) { other } else { self }
    }

    /// The worse result, which is a certain failure only if both are.
    fn agreed_with(self, other: Judgment) -> Judgment {
        let is_certain = matches!((&self, &other), (Judgment::Fails(_), Judgment::Fails(_)));
        match self.worst_of(other) {
            Judgment::Fails(prediction) if !is_certain => Judgment::MayFail(prediction),
            judgment => judgment,
        }
    }

    /// A failure in one of the start orders that the plan leaves open.
    fn in_some_order(mut prediction: Box<Prediction>) -> Judgment {
        prediction.depends_on_order = true;
        Judgment::MayFail(prediction)
    }

    /// A success whose proof takes this many steps.
    pub(super) fn proved(budget: &mut Budget, steps: usize) -> Judgment {
        budget.spend(steps).map_or(Judgment::OverBudget, |()| Judgment::Succeeds)
    }
}

/// The bounds of one placement, for failures of up to some number of hosts.
pub struct Bounds {
    /// Proves the guarantee for any order and any choice of hosts.
    any_order: Option<Bound>,
    /// Proves that every simulated model succeeds.
    simulated: Option<Bound>,
    /// See [`Engine::slack_bound`].
    with_slack: Option<Bound>,
    /// See [`Engine::peak_bound`]. It is found on first use.
    by_peak: OnceCell<Option<Bound>>,
    max_failed: usize,
    is_covered_by_guarantee: bool,
    is_unknown_scheduler: bool,
}

impl Bounds {
    /// Whether the recovery from this failure is proved.
    pub fn clear(&self, failed: &[HostIndex]) -> bool {
        self.prove(|bound| bound.clears(failed))
    }

    /// Whether the recovery from every failure of up to `count` of these units is proved.
    pub(super) fn clear_all(&self, units: &[FailureUnit], count: usize) -> bool {
        self.prove(|bound| bound.clears_all(units, count))
    }

    /// Whether the guarantee proves the same.
    pub(super) fn guarantee_all(&self, units: &[FailureUnit], count: usize) -> bool {
        self.is_covered_by_guarantee
            && self.any_order.as_ref().is_some_and(|bound| bound.clears_all(units, count))
    }

    /// Whether no simulation of this failure is needed. The guarantee may still be open.
    pub(super) fn clear_simulations(&self, failed: &[HostIndex]) -> bool {
        self.simulated.as_ref().is_some_and(|bound| bound.clears(failed))
    }

    fn prove(&self, clears: impl Fn(&Bound) -> bool) -> bool {
        let has_guarantee = self.any_order.as_ref().is_some_and(&clears);
        if has_guarantee && self.is_covered_by_guarantee {
            return true;
        }
        (has_guarantee || !self.is_unknown_scheduler) && self.simulated.as_ref().is_some_and(clears)
    }
}

/// The scheduler models for one placement.
pub struct Engine<'a> {
    /// The placement that the failures start from.
    pub layout: Layout<'a>,
    /// Pacemaker's cluster information base. `None` on other platforms.
    cib: Option<Cib<'a>>,
    /// The same after the moves that are due without a failure, if there are any.
    settled: Option<Cib<'a>>,
    /// `cib` in each further start order, built on first use.
    reordered: Vec<OnceCell<Cib<'a>>>,
    models: Vec<SchedulerModel>,
    /// The runs of equal VMs in the start order, found on first use.
    blocks: OnceCell<Blocks>,
}

impl<'a> Engine<'a> {
    /// Prepares the models that the scheduler of this layout may follow.
    pub fn new(layout: Layout<'a>) -> Engine<'a> {
        let mut engine = Engine {
            layout,
            cib: None,
            settled: None,
            reordered: Vec::new(),
            models: Vec::new(),
            blocks: OnceCell::new(),
        };
        engine.build_models();
        engine
    }

    /// Applies [`Layout::pin`] to these VMs. Only Pacemaker's models keep a copy of the preferences.
    pub(super) fn pin(&mut self, pins: impl Iterator<Item = (VmIndex, &'a [HostIndex])>) {
        let mut is_stale = self.cib.is_some() && self.is_unknown_scheduler();
        for (vm, hosts) in pins {
            self.layout.pin(vm, hosts);
            let reordered = self.reordered.iter_mut().filter_map(OnceCell::get_mut);
            for cib in self.cib.iter_mut().chain(reordered) {
                is_stale |= cib.set_preferred(vm, hosts).is_none();
            }
        }
        if is_stale {
            self.build_models();
        }
    }

    /// Adds, moves or removes units.
    pub(super) fn set_hosts(
        &mut self,
        changes: impl Iterator<Item = (UnitIndex, Option<HostIndex>)>,
    ) {
        let mut is_stale = false;
        for (unit, host) in changes {
            let previous = self.layout.set_host(unit, host);
            let has_preferences = !self.layout.cluster.unit(unit).preferred.is_empty();
            is_stale |= has_preferences;
            if self.cib.is_some() && !is_stale {
                is_stale = host.is_none() || self.update_cibs(unit, previous.is_none()).is_none();
            }
            for model in &mut self.models {
                if let SchedulerModel::Proxmox(manager) = model {
                    manager.follow(&self.layout, unit, previous);
                }
            }
        }
        if is_stale {
            self.build_models();
        }
    }

    /// Adds a unit to Pacemaker's configurations, or moves it. Returns `None` if they must be rebuilt instead.
    fn update_cibs(&mut self, unit: UnitIndex, is_new: bool) -> Option<()> {
        let layout = &self.layout;
        let [vm] = layout.cluster.unit(unit).vms[..] else {
            return None;
        };
        let cibs = [self.cib.as_mut()].into_iter();
        for (order, cib) in cibs.chain(self.reordered.iter_mut().map(OnceCell::get_mut)).enumerate()
        {
            match cib {
                Some(cib) if is_new => cib.add_vm(layout, order, vm)?,
                Some(cib) => cib.move_vm(layout, vm)?,
                None => {}
            }
        }
        Some(())
    }

    fn build_models(&mut self) {
        let layout = &self.layout;
        let cib = layout.simulator.is_pacemaker.then(|| Cib::new(layout, 0));
        self.reordered = vec![OnceCell::new(); layout.simulator.orders.len() - 1];
        let pacemaker =
            |strategies: &[Strategy]| pacemaker_models(layout, cib.as_ref(), strategies);
        let proxmox = |scores: &[Score]| proxmox_models(layout, scores);
        let mut models = match layout.simulator.effective.scheduler {
            Scheduler::PacemakerDefault => pacemaker(&[Strategy::Default]),
            Scheduler::PacemakerBalanced => pacemaker(&[Strategy::Balanced]),
            Scheduler::PacemakerUtilization => pacemaker(&[Strategy::Utilization]),
            Scheduler::PacemakerMinimal => pacemaker(&[Strategy::Minimal]),
            Scheduler::ProxmoxBasic => proxmox(&[Score::Guests]),
            Scheduler::ProxmoxStatic => proxmox(&[Score::Configured]),
            Scheduler::ProxmoxDynamic => proxmox(&[Score::Measured, Score::Configured]),
            Scheduler::Xapi => vec![SchedulerModel::Xapi],
            Scheduler::FewestGroups if !layout.omits_preferences => {
                vec![SchedulerModel::FewestGroups]
            }
            // The guarantee assumes that running VMs stay, which Pacemaker does not promise.
            _ if cib.as_ref().is_some_and(Cib::may_displace) => {
                let strategies = [Strategy::Balanced, Strategy::Utilization, Strategy::Minimal];
                let mut models = pacemaker(&strategies);
                models.insert(0, SchedulerModel::Any);
                models
            }
            _ => vec![SchedulerModel::Any],
        };
        let mut settled = None;
        if let (Some(cib), Some(&SchedulerModel::Pacemaker(settings))) = (&cib, models.first()) {
            settled = pacemaker::settle(layout, cib, settings);
            models.extend(settled.iter().map(|_| SchedulerModel::SettledPacemaker(settings)));
        }
        (self.cib, self.settled, self.models) = (cib, settled, models);
    }

    /// Whether the guarantee, if it holds, covers this scheduler.
    pub(super) fn is_covered_by_guarantee(&self) -> bool {
        let (cib, capacity) = (self.cib.as_ref(), &self.layout.hard);
        // Pacemaker also moves or stops the running VMs that do not fit their node.
        let is_overfull =
            capacity.open_hosts().any(|host| !Size::ZERO.fits(capacity.on_host(host)));
        self.layout.simulator.checks_capacity()
            && !cib.is_some_and(|cib| cib.may_displace() || cib.is_approximate || is_overfull)
    }

    /// Whether a restarting VM may take the place of a running one.
    pub(super) fn may_displace(&self) -> bool {
        self.layout.simulator.checks_capacity() && self.cib.as_ref().is_some_and(Cib::may_displace)
    }

    pub(super) fn is_unknown_scheduler(&self) -> bool {
        matches!(self.models.first(), Some(SchedulerModel::Any))
    }

    /// The hosts that are interchangeable in failures of up to `max_failed` hosts, if there are any.
    pub fn symmetry(&self, max_failed: usize) -> Option<Symmetry> {
        // Pacemaker's running VMs must all stay, because their order differs from host to host.
        let scheduler = self.layout.simulator.effective.scheduler;
        let breaks_ties_by_name = self.balances_memory()
            || scheduler == Scheduler::ProxmoxBasic
            || scheduler == Scheduler::PacemakerBalanced && self.is_covered_by_guarantee();
        if breaks_ties_by_name {
            return Symmetry::by_name(&self.layout, &self.blocks);
        }
        let ignores_names = match self.models.first()? {
            SchedulerModel::Any => true,
            SchedulerModel::Xapi => xapi::ignores_names(&self.layout, max_failed),
            _ => false,
        };
        ignores_names.then(|| Symmetry::new(&self.layout))?
    }

    /// All bounds for failures of up to `max_failed` hosts.
    pub fn bounds(&self, max_failed: usize) -> Bounds {
        let (is_covered_by_guarantee, is_unknown_scheduler) =
            (self.is_covered_by_guarantee(), self.is_unknown_scheduler());
        let uses_guarantee = is_covered_by_guarantee || is_unknown_scheduler;
        Bounds {
            any_order: uses_guarantee.then(|| guarantee::bound(&self.layout, max_failed)).flatten(),
            simulated: self.bound(max_failed),
            with_slack: self.slack_bound(max_failed),
            by_peak: OnceCell::new(),
            max_failed,
            is_covered_by_guarantee,
            is_unknown_scheduler,
        }
    }

    /// The guarantee's bound, for a Pacemaker cluster with too many rules to try all their directions.
    /// A VM that makes way for its partner breaks the proof, so the bound only reduces the sample.
    pub(super) fn slack_bound(&self, max_failed: usize) -> Option<Bound> {
        let (cib, layout) = (self.cib.as_ref()?, &self.layout);
        let applies = layout.simulator.effective.scheduler == Scheduler::PacemakerBalanced
            && cib.rule_count() > MAX_EXHAUSTIVE_RULES
            && cib.has_only_simple_sets(layout.hard.open_hosts().count().checked_sub(max_failed)?);
        applies.then(|| guarantee::bound(layout, max_failed))?
    }

    /// A bound for Proxmox VE's TOPSIS modes that only saves time. A failure that it clears takes the
    /// steps of its simulations, so that the budget ends a search at the same point with or without it.
    pub fn peak_bound(&self, max_failed: usize) -> Option<Bound> {
        let conditions = self.models.iter().map(|model| match model {
            SchedulerModel::Proxmox(manager) => manager.peak_condition(&self.layout, max_failed),
            _ => None,
        });
        Some(Bound { max_failed, conditions: conditions.collect::<Option<_>>()? })
    }

    /// Whether the bounds, where they hold, also hold with fewer VMs. Those that compare the loads of hosts do not.
    pub(super) fn has_monotonic_bounds(&self) -> bool {
        self.layout.simulator.checks_capacity()
    }

    /// Whether the scheduler chooses hosts mainly by their share of memory in use, and ignores their capacity.
    pub(super) fn balances_memory(&self) -> bool {
        let scheduler = self.layout.simulator.effective.scheduler;
        matches!(scheduler, Scheduler::ProxmoxStatic | Scheduler::ProxmoxDynamic)
    }

    /// Whether a recovery that succeeds also does with fewer VMs, as the guarantee does.
    pub(super) fn is_monotonic(&self) -> bool {
        matches!(self.models[..], [SchedulerModel::Any])
    }

    /// A bound for failures of up to `max_failed` hosts that holds in every simulated model, or
    /// `None` if none applies. It does not cover the guarantee for an unknown scheduler.
    pub fn bound(&self, max_failed: usize) -> Option<Bound> {
        let conditions = match self.models.last()? {
            // One argument covers all interpretations, and all strategies that check capacity.
            SchedulerModel::Pacemaker(Settings { strategy, .. }) => pacemaker::bound::conditions(
                &self.layout,
                self.cib.as_ref()?,
                *strategy,
                max_failed,
            )?,
            SchedulerModel::Any => Vec::new(),
            _ => {
                let conditions = self.models.iter().map(|model| match model {
                    SchedulerModel::Proxmox(manager) => manager.condition(&self.layout, max_failed),
                    _ => None,
                });
                conditions.collect::<Option<_>>()?
            }
        };
        Some(Bound { max_failed, conditions })
    }

    /// The outcome in the first model. `None` if the budget runs out.
    pub(super) fn predict(&self, failed: &[HostIndex], budget: &mut Budget) -> Option<Prediction> {
        let model = self.models.first()?;
        if let SchedulerModel::Any = model
            && let Guarantee::Broken(order) = guarantee::decide(&self.layout, failed, false, budget)
        {
            return Some(*order);
        }
        self.run(model, 0, failed, budget)
    }

    /// Like [`Engine::predict`], in a start order in which the recovery does not succeed, if any.
    pub(super) fn predict_worst(
        &self,
        failed: &[HostIndex],
        budget: &mut Budget,
    ) -> Option<Prediction> {
        let (first, model) = (self.predict(failed, budget)?, self.models.first()?);
        if self.layout.simulator.assumes_start_order() {
            let judgment = self.judge(failed, false, budget);
            return Some(match self.settle_order(judgment, budget) {
                Judgment::MayFail(found) if found.depends_on_order => *found,
                _ => first,
            });
        }
        if !first.succeeds() || self.is_unknown_scheduler() {
            return Some(first);
        }
        let mut others =
            (1..self.order_count()).filter_map(|order| self.run(model, order, failed, budget));
        Some(others.find(|other| !other.succeeds()).unwrap_or(first))
    }

    fn simulation_steps(&self, failed: &[HostIndex]) -> usize {
        let restarts: usize = failed.iter().map(|host| self.layout.batches[*host].len()).sum();
        (restarts + 1) * self.layout.cluster.hosts.len()
    }

    /// The outcome in one model. `None` if the budget runs out.
    fn run(
        &self,
        model: &SchedulerModel,
        order: usize,
        failed: &[HostIndex],
        budget: &mut Budget,
    ) -> Option<Prediction> {
        let layout = &self.layout;
        budget.spend(self.simulation_steps(failed))?;
        let prediction = match model {
            SchedulerModel::Pacemaker(settings) => {
                return pacemaker::simulate(layout, self.cib_in(order)?, failed, *settings, budget);
            }
            SchedulerModel::SettledPacemaker(settings) => {
                return pacemaker::simulate(
                    layout,
                    self.settled.as_ref()?,
                    failed,
                    *settings,
                    budget,
                );
            }
            SchedulerModel::Proxmox(manager) => {
                manager.simulate(layout, failed, manager.recovery_order(layout, failed, order))
            }
            SchedulerModel::Xapi => xapi::simulate(layout, failed),
            SchedulerModel::FewestGroups => fewest_groups::simulate(layout, failed, order),
            SchedulerModel::Any => guarantee::example(layout, failed),
        };
        Some(prediction)
    }

    /// Runs every model. With `is_sequential`, the guarantee must hold if the hosts fail one after
    /// another.
    pub fn judge(&self, failed: &[HostIndex], is_sequence: bool, budget: &mut Budget) -> Judgment {
        if matches!(self.models.first(), Some(SchedulerModel::Xapi | SchedulerModel::FewestGroups))
            && guarantee::holds_by_sums(&self.layout, failed)
        {
            let restart_count: usize =
                failed.iter().map(|host| self.layout.batches[*host].len()).sum();
            return Judgment::proved(budget, self.layout.cluster.hosts.len() + restart_count);
        }
        let judgment = match self.judge_worst_order(failed, is_sequence, budget) {
            Some(Judgment::Unproved) => {
                Judgment::Unproved.worst_of(self.judge_sample(failed, is_sequence, budget))
            }
            Some(judgment) => judgment,
            None => self.judge_sample(failed, is_sequence, budget),
        };
        match judgment {
            Judgment::Fails(found) if self.layout.simulator.assumes_start_order() => {
                Judgment::in_some_order(found)
            }
            judgment => judgment,
        }
    }

    /// The worst result in a sample of start orders.
    fn judge_sample(
        &self,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
    ) -> Judgment {
        let simulator = self.layout.simulator;
        if simulator.assumes_start_order() && !simulator.counts_vms() {
            return self.judge_weighing(failed, budget);
        }
        let by_name = self.judge_by(&self.models, 0, failed, is_sequence, budget);
        self.judge_further_orders(by_name, failed, is_sequence, budget)
    }

    /// Combines the judgment for the simulator's first start order with those for its others.
    fn judge_further_orders(
        &self,
        mut judgment: Judgment,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
    ) -> Judgment {
        for order in 1..self.order_count() {
            if let Some(SchedulerModel::FewestGroups) = self.models.first() {
                judgment = judgment.agreed_with(self.judge_by(
                    &self.models,
                    order,
                    failed,
                    is_sequence,
                    budget,
                ));
            } else if !matches!(judgment, Judgment::Fails(_)) && !self.succeeds_in(order, failed) {
                judgment = judgment.worst_of(self.judge_by(
                    &self.models,
                    order,
                    failed,
                    is_sequence,
                    budget,
                ));
            }
        }
        judgment
    }

    /// Whether the recovery succeeds in a further start order, with Pacemaker's rules in one direction only.
    ///
    /// The first order has paid for a run of this size, so this one does not count against the check's budget.
    fn succeeds_in(&self, order: usize, failed: &[HostIndex]) -> bool {
        let budget = &mut Budget::new(true);
        self.undirected_models().all(|model| {
            self.run(model, order, failed, budget).is_some_and(|prediction| prediction.succeeds())
        })
    }

    /// [`Engine::judge`] without the work that the bounds make unnecessary.
    pub(super) fn judge_with(
        &self,
        bounds: &Bounds,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
    ) -> Judgment {
        let by_peak = || bounds.by_peak.get_or_init(|| self.peak_bound(bounds.max_failed));
        if bounds.clear(failed) {
            Judgment::proved(budget, self.layout.cluster.hosts.len())
        } else if by_peak().as_ref().is_some_and(|bound| bound.clears(failed)) {
            Judgment::proved(budget, self.models.len() * self.simulation_steps(failed))
        } else if bounds.clear_simulations(failed) {
            self.judge_by(&[SchedulerModel::Any], 0, failed, is_sequence, budget)
        } else if bounds.with_slack.as_ref().is_some_and(|bound| bound.clears(failed))
            && let Judgment::Succeeds =
                self.judge_by(self.models_with_slack(failed), 0, failed, is_sequence, budget)
        {
            Judgment::Succeeds
        } else {
            self.judge(failed, is_sequence, budget)
        }
    }

    /// The models for a failure that [`Engine::slack_bound`] clears. A single host gets both
    /// directions of the rules.
    fn models_with_slack(&self, failed: &[HostIndex]) -> &[SchedulerModel] {
        &self.models[..if failed.len() == 1 { 2 } else { 1 }]
    }

    /// Pacemaker's configuration with the VMs in a start order.
    fn cib_in(&self, order: usize) -> Option<&Cib<'a>> {
        let (first, layout) = (self.cib.as_ref()?, &self.layout);
        let reorder = || first.reordered(layout, &layout.simulator.orders[order].vms);
        Some(if order == 0 { first } else { self.reordered[order - 1].get_or_init(reorder) })
    }

    /// The number of start orders that can change an outcome.
    fn order_count(&self) -> usize {
        match self.models.last() {
            Some(SchedulerModel::Any | SchedulerModel::Xapi) => 1,
            _ => self.layout.simulator.orders.len(),
        }
    }

    /// Whether the plan has rules that keep every simulation from being exact.
    pub(super) fn is_approximate(&self) -> bool {
        self.cib.as_ref().is_some_and(|cib| cib.is_approximate)
    }

    /// These models, without those that are known to repeat an earlier one in this failure.
    fn distinct_models<'m>(
        &self,
        models: &'m [SchedulerModel],
        order: usize,
        failed: &[HostIndex],
    ) -> impl Iterator<Item = &'m SchedulerModel> + use<'m> {
        let is_reversed_default = |model: &SchedulerModel| {
            matches!(model, SchedulerModel::Pacemaker(settings)
                if settings.strategy == Strategy::Default && settings.reversed != 0)
        };
        let ignores_directions = models.last().is_some_and(is_reversed_default)
            && self.cib_in(order).is_some_and(|cib| cib.ignores_directions(&self.layout, failed));
        models.iter().filter(move |model| !(ignores_directions && is_reversed_default(model)))
    }

    /// Runs these models, and combines their results.
    fn judge_by(
        &self,
        models: &[SchedulerModel],
        order: usize,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
    ) -> Judgment {
        self.judge_observing(models, order, failed, is_sequence, budget, &mut |_| {})
    }

    /// Like [`Engine::judge_by`], and shows each simulated outcome to `observe`.
    fn judge_observing(
        &self,
        models: &[SchedulerModel],
        order: usize,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
        observe: &mut dyn FnMut(&Prediction),
    ) -> Judgment {
        let mut failure: Option<Box<Prediction>> = None;
        let (mut some_succeed, mut is_exact) = (false, true);
        for model in self.distinct_models(models, order, failed) {
            let guarantee = match model {
                SchedulerModel::Any => {
                    Some(guarantee::decide(&self.layout, failed, is_sequence, budget))
                }
                SchedulerModel::Xapi => xapi::decide_best_effort(&self.layout, failed, budget),
                _ => None,
            };
            if let Some(guarantee) = guarantee {
                match guarantee {
                    Guarantee::Holds => some_succeed = true,
                    Guarantee::Broken(order) => return Judgment::MayFail(order),
                    Guarantee::Undecided => return Judgment::OverBudget,
                    Guarantee::DependsOnPreferences => return Judgment::NotModeled,
                }
                continue;
            }
            let Some(prediction) = self.run(model, order, failed, budget) else {
                return failure.map_or(Judgment::OverBudget, Judgment::MayFail);
            };
            observe(&prediction);
            is_exact &= prediction.is_exact || prediction.holds_for_all_ties;
            if prediction.succeeds() {
                some_succeed = true;
            } else if failure.is_none() {
                failure = Some(Box::new(prediction));
            }
            if some_succeed && failure.is_some() {
                break;
            }
        }
        match failure {
            Some(prediction) if some_succeed || !is_exact => Judgment::MayFail(prediction),
            Some(prediction) => Judgment::Fails(prediction),
            None if is_exact => Judgment::Succeeds,
            None => Judgment::NotModeled,
        }
    }
}

/// Whether the order of preferred hosts is a ranking, for each interpretation to simulate.
fn ranking_options(layout: &Layout) -> &'static [bool] {
    if layout.has_preference_lists() { &[true, false] } else { &[true] }
}

/// A model for each combination of ranking, strategy and colocation directions.
fn pacemaker_models(
    layout: &Layout,
    cib: Option<&Cib>,
    strategies: &[Strategy],
) -> Vec<SchedulerModel> {
    let directions = match cib.map_or(0, Cib::rule_count) {
        rules @ 0..=MAX_EXHAUSTIVE_RULES => (0..1_u64 << rules).collect(),
        _ => SAMPLED_DIRECTIONS.to_vec(),
    };
    let mut models = Vec::new();
    for &ranks_preferences in ranking_options(layout) {
        for &strategy in strategies {
            for &reversed in &directions {
                models.push(SchedulerModel::Pacemaker(Settings {
                    strategy,
                    reversed,
                    ranks_preferences,
                }));
            }
        }
    }
    models
}

/// A model for each combination of ranking, counting of guests outside HA, and score.
fn proxmox_models(layout: &Layout, scores: &[Score]) -> Vec<SchedulerModel> {
    let counting_options: &[bool] = match layout.simulator.counts_unmanaged {
        Some(is_counted) => &[is_counted],
        // The dynamic mode is newer than the counting of guests outside HA.
        None if scores.contains(&Score::Measured) => &[true],
        None => &[true, false],
    };
    let mut models = Vec::new();
    for &ranks_preferences in ranking_options(layout) {
        for &counts_unmanaged in counting_options {
            for &score in scores {
                let manager = Manager::new(layout, score, ranks_preferences, counts_unmanaged);
                models.push(SchedulerModel::Proxmox(manager));
            }
        }
    }
    models
}
