//! The purchases for a cluster that fails, which the verdict, the advice and the sizing all show.
//!
//! Invariant: nothing is bought while hosts or VMs may be missing from the inventory.

use std::sync::OnceLock;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;
use headroom_solver::validate;

use super::super::recommendation::Baseline;
use super::action::Action;
use super::direct::may_lack_inventory;
use super::evaluation::PlanEvaluation;
use super::fix::Fix;
use super::no_fix::UnappliedFixes;
use super::purchase::{NewHosts, PurchaseSearch, Upgrades};
use super::purchase_order::{hosts_come_first, usual_size_comes_first};
use super::recovery::Recovery;
use super::trial::{Trial, fits_by_sum, lacks_hardware, passes, passes_totals};
use super::{cause, exceptions, upgrade, wide_vms};

/// More memory and more hosts, as complete actions. Disk space may still be missing after them.
pub(crate) struct Hardware {
    current: PlanEvaluation,
    /// The repairs that precede an upgrade.
    start: Action,
    is_forced: bool,
    needs_room: bool,
    /// Whether memory or cores are what the cluster lacks.
    is_cause: bool,
    /// Whether the purchases are among the choices, and not only alternatives to a free fix.
    leads: bool,
    /// Fewer vCPUs for some VMs, if that avoids the purchase.
    fewer_vcpus: Option<Action>,
    /// More GPUs for the present hosts, if those are short.
    more_gpus: Option<Action>,
    /// The upgrade to recommend.
    pub(crate) upgrade: Option<Action>,
    /// The other of two upgrades: the smallest that leaves room for a VM, and the one to a usual size.
    second_upgrade: Option<Action>,
    /// A smaller one that only just passes.
    smaller_upgrade: Option<Action>,
    plain_upgrade: OnceLock<Option<Action>>,
    pub(crate) hosts: Option<Action>,
    /// Whether fewer hosts might pass with a placement.
    pub(crate) hosts_are_upper_bound: bool,
    pub(crate) problems: Vec<Problem>,
}

impl Hardware {
    /// `None` if the cluster recovers, or may lack a part of its inventory.
    pub(crate) fn search(
        plan: &Plan,
        assessment: &Assessment,
        recovery: &Recovery,
        effort: Effort,
    ) -> Option<Hardware> {
        let summary = assessment.summary();
        if summary.status > SummaryStatus::Unconfirmed || may_lack_inventory(plan, &summary) {
            return None;
        }
        let search = || {
            let current = PlanEvaluation::new(plan.clone(), assessment.clone(), effort);
            Hardware::for_plan(plan, current, recovery.action.as_ref(), effort)
        };
        Some(budget::separate(budget::limit(effort), search).0)
    }

    fn for_plan(
        plan: &Plan,
        current: PlanEvaluation,
        free_fix: Option<&Action>,
        effort: Effort,
    ) -> Hardware {
        let unapplied = UnappliedFixes::default();
        let baseline = Baseline::new(plan, &current.assessment, effort);
        let trial = Trial { baseline, unapplied: &unapplied };
        // No memory helps the VMs for which their rule leaves no host, but more hosts do.
        let start = trial.start(&current, true);
        let accepts_rule = start.fixes().any(|fix| matches!(fix, Fix::LeaveDown { .. }));
        let strict = accepts_rule.then(|| trial.start(&current, false));
        let needs_room = free_fix.is_some_and(|fix| fix.headroom() == Some(0));
        let leads = free_fix.is_none() || needs_room;
        let search = |start| {
            let baseline = Action::baseline(start, effort);
            let is_forced = free_fix.is_none() && exceptions::force_purchase(baseline);
            PurchaseSearch { trial, start, is_forced, needs_room }
        };
        let is_cause = needs_room || lacks_hardware(strict.as_ref().unwrap_or(&start));
        let mut upgrades = if leads && (needs_room || lacks_hardware(&start)) {
            search(&start).upgrades()
        } else {
            Upgrades::default()
        };
        let hosts = [strict.as_ref(), Some(&start)].into_iter().flatten().find_map(|start| {
            let is_needed =
                needs_room || leads && !passes(&start.then.plan, &start.then.assessment);
            Some((start, is_needed.then(|| search(start).hosts())??))
        });
        let is_uncured = free_fix.is_none() && hosts.is_none() && upgrades.smallest().is_none();
        if is_uncured && lacks_hardware(&start) {
            upgrades = search(&start).large_upgrades();
        }
        let Upgrades { with_room, without_room, is_cut_short } = upgrades;
        let mut upgrades = [with_room, without_room].into_iter().flatten().map(|mut action| {
            action.is_upper_bound = is_cut_short;
            trial.finished(action)
        });
        let (mut upgrade, smaller_upgrade) = (upgrades.next(), upgrades.next());
        let usual_upgrade =
            upgrade.as_ref().and_then(|advised| search(&start).usual_upgrade(advised));
        let mut second_upgrade = usual_upgrade.map(|mut action| {
            action.is_upper_bound = is_cut_short;
            trial.finished(action)
        });
        let pair = upgrade.as_ref().zip(second_upgrade.as_ref()).filter(|_| free_fix.is_none());
        if pair.is_some_and(|(smallest, usual)| usual_size_comes_first(plan, smallest, usual)) {
            std::mem::swap(&mut upgrade, &mut second_upgrade);
        }
        let hosts_are_upper_bound = hosts.as_ref().is_some_and(|(_, hosts)| hosts.is_upper_bound);
        let mut hosts =
            hosts.map(|(start, NewHosts { action, .. })| (start, trial.finished(action)));
        if free_fix.is_none() {
            if let Some((start, action)) = &mut hosts {
                action.may_need_fewer_hosts = hosts_are_upper_bound
                    && !action.needs_placement()
                    && passes_totals(&start.then.plan, &start.then.assessment);
            }
            let hosts_lead =
                hosts_come_first(upgrade.as_ref(), hosts.as_ref().map(|(_, hosts)| hosts));
            let first = match hosts.as_mut().filter(|_| hosts_lead) {
                Some((start, action)) => Some((*start, action)),
                None => upgrade.as_mut().map(|action| (&start, action)),
            };
            if let Some((start, action)) = first {
                action.grounds = cause::grounds(start.baseline(effort), action);
            }
        }
        let (hosts, is_forced) = (hosts.map(|(_, action)| action), search(&start).is_forced);
        let reduce = || wide_vms::reduction(trial, &start);
        let fewer_vcpus =
            leads.then(|| budget::separate(budget::limit(effort), reduce).0).flatten();
        let add_gpus = || super::gpus::upgrade(trial, &start);
        let more_gpus =
            leads.then(|| budget::separate(budget::limit(effort), add_gpus).0).flatten();
        Hardware {
            more_gpus,
            fewer_vcpus,
            problems: unapplied.into_warnings(),
            plain_upgrade: OnceLock::new(),
            current,
            start,
            is_forced,
            needs_room,
            is_cause,
            leads,
            upgrade,
            second_upgrade,
            smaller_upgrade,
            hosts,
            hosts_are_upper_bound,
        }
    }

    /// The upgrade and the hosts, the better one first.
    pub(crate) fn purchases(&self) -> Vec<&Action> {
        let mut purchases = Vec::from_iter(self.upgrade.iter().chain(&self.hosts));
        if hosts_come_first(self.upgrade.as_ref(), self.hosts.as_ref()) {
            purchases.reverse();
        }
        purchases
    }

    /// What follows the free fix on the verdict: fewer vCPUs, and the purchases. Empty if something else is the cure.
    pub(crate) fn choices(&self, plan: &Plan, effort: Effort) -> Vec<&Action> {
        let baseline = Baseline::new(plan, &self.current.assessment, effort);
        let mut purchases = self.purchases();
        // The next new VM would break a planned placement, so that is a last resort.
        if purchases.iter().any(|action| !action.needs_placement()) {
            let is_planned = |action: &Action| {
                !self.current.assessment.is_placement_known()
                    || action.fixes().any(|fix| matches!(fix, Fix::InstallPreferences(_)))
            };
            purchases.retain(|action| {
                self.is_forced || !action.needs_placement() || !is_planned(action)
            });
        }
        purchases.extend(&self.second_upgrade);
        purchases.splice(..0, self.fewer_vcpus.iter().chain(&self.more_gpus));
        purchases.retain(|action| self.is_cause && action.is_fix_for(baseline));
        purchases
    }

    /// The upgrade that only just passes, and the smallest that needs no setting.
    pub(crate) fn other_upgrades(&self, plan: &Plan, effort: Effort) -> Vec<&Action> {
        let find_plain = || {
            let unapplied = UnappliedFixes::default();
            let baseline = Baseline::new(plan, &self.current.assessment, effort);
            let trial = Trial { baseline, unapplied: &unapplied };
            let Hardware { is_forced, needs_room, .. } = *self;
            let search = PurchaseSearch { trial, start: &self.start, is_forced, needs_room };
            let is_needed = self.upgrade.is_some() || !self.leads && lacks_hardware(&self.start);
            let find = || Some(trial.finished(search.plain_upgrade()?));
            is_needed.then(|| budget::separate(budget::limit(effort), find).0)?
        };
        let is_new = |plain: &&Action| {
            let mut known =
                self.upgrade.iter().chain(&self.second_upgrade).chain(&self.smaller_upgrade);
            !known.any(|other| plain.resembles(other))
        };
        let plain = self.plain_upgrade.get_or_init(find_plain).iter().filter(is_new);
        self.smaller_upgrade.iter().chain(plain).collect()
    }

    /// The smallest upgrade that leaves room for a VM, if a larger one is recommended.
    pub(crate) fn passed_over_upgrade(&self) -> Option<&Action> {
        let advised = self.upgrade.as_ref()?;
        self.second_upgrade.as_ref().filter(|other| other.upgrade_size() < advised.upgrade_size())
    }

    /// Whether less memory might pass, with moves or on single hosts.
    pub(crate) fn is_upper_bound(&self, action: &Action, effort: Effort) -> bool {
        let by_sum = || {
            let mut fits =
                |plan: &Plan| validate::cluster(plan).is_some_and(|cluster| fits_by_sum(&cluster));
            upgrade::least(self.start.baseline(effort), true, &mut fits)
        };
        let total = action.upgrade_size().map(|(total, _)| total);
        let has_smaller = self
            .passed_over_upgrade()
            .is_some_and(|smaller| smaller.upgrade_size() < action.upgrade_size());
        let is_searched = self.is_forced && !action.is_upper_bound() && !has_smaller;
        !is_searched && by_sum().is_some_and(|least| Some(least.total()) < total)
    }
}
