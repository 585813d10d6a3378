//! The memory upgrade and the hosts that an administrator would buy.
//!
//! Both searches try purchases from the smallest that fits by the memory sum. They allow a placement
//! only if nothing passes without one, or if a rule or a few large VMs force the purchase.
//!
//! Invariant: hosts of one size get the same upgrade, unless such a rule or VM forces it.

use std::cmp::Reverse;

use headroom_assess::assess::checks::cpu::lacks_cores;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{HostGroup, HostState, Plan};
use headroom_solver::bisect::first_passing;
use headroom_solver::packing::budget;
use headroom_solver::placement::{self, Answer};
use headroom_solver::validate;

use super::super::host_classes::host_classes;
use super::super::recommendation::Assessed;
use super::action::Action;
use super::fix::Fix;
use super::host_purchase::HostPurchase;
use super::layout;
use super::part::Part;
use super::trial::{
    Allowed, Trial, fits_by_sum, has_spare_memory, lacks_hardware, leaves_room, passes_as_it_is,
    passes_totals, with_free_fix,
};
use super::upgrade::{self, Upgrade};
use crate::capacity::memory_sizes::is_same_size;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 64;

/// The most host models that are tried.
const MAX_MODELS: usize = 8;

/// How many hosts beyond the memory sum are bought to avoid a placement.
const MAX_EXTRA_HOSTS: u32 = 2;

/// The most searches for a free fix, for each host model.
const MAX_FIX_SEARCHES: u32 = 6;

/// The most upgrades that one search tests, and the limit on their number times the VMs if each
/// takes a search for a free fix.
const MAX_UPGRADE_TESTS: u64 = 24;
const MAX_UPGRADE_WORK: u64 = 8_000;

/// The memory upgrades that pass.
#[derive(Default)]
pub(super) struct Upgrades {
    /// The smallest that leaves room for one more typical VM.
    pub(super) with_room: Option<Action>,
    /// The smallest, if that leaves none.
    pub(super) without_room: Option<Action>,
    /// Whether the search for single hosts ran out of tests.
    pub(super) is_cut_short: bool,
}

impl Upgrades {
    pub(super) fn smallest(&self) -> Option<&Action> {
        self.without_room.as_ref().or(self.with_room.as_ref())
    }
}

/// New hosts that pass.
pub(super) struct NewHosts {
    pub(super) action: Action,
    /// Whether fewer hosts were rejected without a search for a free fix.
    pub(super) is_upper_bound: bool,
}

/// The purchases that follow one start.
#[derive(Clone, Copy)]
pub(super) struct PurchaseSearch<'a> {
    pub(super) trial: Trial<'a>,
    pub(super) start: &'a Action,
    /// Whether a rule or a few large VMs force the purchase.
    pub(super) is_forced: bool,
    /// Whether a free fix exists, so that only a purchase that leaves room is worth its price.
    pub(super) needs_room: bool,
}

impl PurchaseSearch<'_> {
    /// Runs a search with a budget of its own.
    fn separately<T>(self, search: impl FnOnce() -> T) -> T {
        budget::separate(budget::limit(self.trial.baseline.effort), search).0
    }

    /// The upgrades with the free changes that they need.
    pub(super) fn upgrades(self) -> Upgrades {
        if lacks_cores(&self.start.then.plan, &self.start.then.assessment.cluster) {
            return Upgrades::default();
        }
        let by_hosts = self.is_forced.then(|| self.separately(|| self.on_single_hosts()));
        if let Some(found) = by_hosts.flatten().filter(|found| found.smallest().is_some()) {
            return found;
        }
        let candidates = upgrade::by_size(self.start.baseline(self.trial.baseline.effort));
        let found = self.separately(|| self.first_with_room(&candidates, Allowed::Settings));
        if found.smallest().is_some() || self.needs_room {
            return found;
        }
        self.separately(|| self.first_with_room(&candidates, Allowed::Placement))
    }

    /// The upgrades to more than twice the memory, for a cluster that nothing else cures.
    pub(super) fn large_upgrades(self) -> Upgrades {
        let candidates = upgrade::beyond_double(self.start.baseline(self.trial.baseline.effort));
        let search = |allowed| self.separately(|| self.first_with_room(&candidates, allowed));
        let found = search(Allowed::Settings);
        if found.smallest().is_some() { found } else { search(Allowed::Placement) }
    }

    /// The same hosts as those of `advised`, brought to the next usual size.
    pub(super) fn usual_upgrade(self, advised: &Action) -> Option<Action> {
        let baseline = self.start.baseline(self.trial.baseline.effort);
        let upgrade = advised.fixes().find_map(|fix| Upgrade::from_fix(baseline, fix))?;
        let (_, part) =
            self.trial.unapplied.check(upgrade.at_usual_size(baseline)?.part(baseline))?;
        let allowed =
            if advised.needs_placement() { Allowed::Placement } else { Allowed::Settings };
        let find = || {
            Some(self.trial.with_gainful_setting(self.trial.passing(self.start, part, allowed)?))
        };
        self.separately(find).filter(|usual| usual.headroom() >= advised.headroom())
    }

    /// The smallest upgrade that needs no setting and no placement.
    pub(super) fn plain_upgrade(self) -> Option<Action> {
        let baseline = self.start.baseline(self.trial.baseline.effort);
        if lacks_cores(baseline.plan, &baseline.assessment.cluster) {
            return None;
        }
        self.separately(|| {
            let mut passes = |plan: &Plan| passes_as_it_is(plan, baseline.effort);
            let least = self.is_forced.then(|| upgrade::least(baseline, false, &mut passes));
            let candidates =
                least.flatten().map_or_else(|| upgrade::by_size(baseline), |u| vec![u]);
            let parts = self.fitting(&candidates, Allowed::Repairs);
            let passing = |part| self.trial.passing(self.start, part, Allowed::Repairs);
            parts.filter_map(passing).find(|action| !self.needs_room || leaves_room(action))
        })
    }

    /// The fewest hosts that need more memory, and the amounts for those.
    fn on_single_hosts(self) -> Option<Upgrades> {
        let baseline = self.start.baseline(self.trial.baseline.effort);
        let (limit, mut tests) = (self.max_tests(Allowed::Placement), 0);
        let mut passes = |plan: &Plan| {
            validate::cluster(plan).is_some_and(|cluster| fits_by_sum(&cluster)) && {
                tests += 1;
                tests <= limit && with_free_fix(plan, baseline.effort).is_some()
            }
        };
        let least = upgrade::least(baseline, true, &mut passes)?;
        let candidates = least.and_larger(baseline);
        let found = self.separately(|| self.first_with_room(&candidates, Allowed::Placement));
        Some(Upgrades { is_cut_short: tests > limit, ..found })
    }

    fn max_tests(self, allowed: Allowed) -> u64 {
        match allowed {
            Allowed::Placement => (MAX_UPGRADE_WORK / self.start.then.plan.vm_count().max(1))
                .clamp(2, MAX_UPGRADE_TESTS),
            _ => MAX_UPGRADE_TESTS,
        }
    }

    /// The candidates with which the memory sum suffices, as far as they are tested.
    fn fitting(self, candidates: &[Upgrade], allowed: Allowed) -> impl Iterator<Item = Part> {
        let baseline = self.start.baseline(self.trial.baseline.effort);
        let parts = candidates.iter().filter_map(move |upgrade| {
            let (plan, part) = self.trial.unapplied.check(upgrade.part(baseline))?;
            fits_by_sum(&validate::cluster(&plan)?).then_some(part)
        });
        parts.take(self.max_tests(allowed) as usize)
    }

    fn first_with_room(self, candidates: &[Upgrade], allowed: Allowed) -> Upgrades {
        let mut found = Upgrades::default();
        for part in self.fitting(candidates, allowed) {
            let Some(action) = self.trial.passing(self.start, part, allowed) else { continue };
            let action = self.trial.with_gainful_setting(action);
            if leaves_room(&action) {
                found.with_room = Some(action);
                break;
            }
            let is_hopeless = is_full_otherwise(&action);
            if !self.needs_room {
                found.without_room.get_or_insert(action);
            }
            if is_hopeless {
                break;
            }
        }
        found
    }

    /// The fewest hosts of a model that the cluster has. If all models have a price, the cheapest win.
    pub(super) fn hosts(self) -> Option<NewHosts> {
        let by_settings = (!self.is_forced).then(|| self.of_any_model(Allowed::Settings));
        let by_placement = || (!self.needs_room).then(|| self.of_any_model(Allowed::Placement))?;
        by_settings.flatten().or_else(by_placement)
    }

    fn of_any_model(self, allowed: Allowed) -> Option<NewHosts> {
        let models = host_models(&self.start.then.plan);
        let are_priced = models.iter().all(|model| model.price.is_some());
        let (mut best, mut is_upper_bound) = (None::<(u64, Action)>, false);
        for model in models.into_iter().take(MAX_MODELS) {
            let price = u64::from(model.price.filter(|_| are_priced).unwrap_or(1)).max(1);
            let limit = best.as_ref().map_or(u64::MAX, |(cost, _)| (cost - 1) / price);
            let search = || self.of_model(model, limit, allowed, &mut is_upper_bound);
            if let Some(action) = self.separately(search) {
                best = Some((price * action.purchase_size().1.max(1), action));
            }
        }
        best.map(|(_, action)| NewHosts { action, is_upper_bound })
    }

    /// The fewest of up to `limit` hosts. Sets `is_upper_bound` if a smaller count was not ruled out.
    fn of_model(
        self,
        model: HostGroup,
        limit: u64,
        allowed: Allowed,
        is_upper_bound: &mut bool,
    ) -> Option<Action> {
        let plan = &self.start.then.plan;
        let mut candidates = HostPurchase::candidates(plan, &model, MAX_HOSTS);
        candidates.retain(|bought| bought.hosts() <= limit);
        let mut last = candidates.len().checked_sub(1)? as u32;
        let first = first_passing(0, last, |position| {
            let proposed = candidates[position as usize].added_to(plan);
            validate::cluster(&proposed)
                .is_some_and(|cluster| fits_by_sum(&cluster) && !lacks_cores(&proposed, &cluster))
        })?;
        if allowed < Allowed::Placement {
            last = last.min(first + MAX_EXTRA_HOSTS);
        }
        let (mut tests, mut found, mut unsearched) = (0, None, Vec::new());
        // The last candidate that passes is the result.
        let position = first_passing(first, last, |position| {
            tests += 1;
            let allowed = if tests > MAX_FIX_SEARCHES { Allowed::Settings } else { allowed };
            unsearched.extend((allowed < Allowed::Placement).then_some(position + 1));
            let fix = Fix::Buy(vec![candidates[position as usize].clone()]);
            let part = Part::new(fix.clone(), layout::changes(&fix, plan));
            let action = self.trial.passing(self.start, part, allowed);
            let action = action.map(|action| match allowed {
                Allowed::Repairs => action,
                _ => self.trial.with_gainful_setting(action),
            });
            let action = action.filter(|action| !self.needs_room || leaves_room(action));
            action.map(|action| found = Some(action)).is_some()
        });
        let is_open = |position: u32| {
            position > first && self.has_capacity_with(&candidates[position as usize - 1])
        };
        // The search for a free fix is greedy, so it rules out no count that has the capacity.
        *is_upper_bound |= unsearched.contains(&position.unwrap_or(last + 1))
            || allowed == Allowed::Placement && position.is_some_and(is_open);
        found
    }

    /// Whether some placement passes every check but the restart check after this purchase.
    fn has_capacity_with(self, bought: &HostPurchase) -> bool {
        let plan = bought.added_to(&self.start.then.plan);
        let effort = self.trial.baseline.effort.to_decide(&plan);
        Assessed::quick(&plan, &[], effort).is_ok_and(|result| {
            let cluster = &result.assessment().cluster;
            let search = || placement::plan(cluster, cluster.failures, self.trial.baseline.effort);
            passes_totals(&plan, result.assessment()) && matches!(search(), Answer::Placed(_))
        })
    }
}

/// The start, followed by the fewest hosts that need no setting and no placement. `None` if
/// hardware is not what it lacks.
pub(super) fn plain_hosts(trial: Trial, start: &Action) -> Option<Action> {
    let search = PurchaseSearch { trial, start, is_forced: false, needs_room: false };
    Some(lacks_hardware(start).then(|| search.of_any_model(Allowed::Repairs))??.action)
}

/// Whether the CPU or the disk space allows no further VM, whatever the memory.
fn is_full_otherwise(action: &Action) -> bool {
    let (plan, assessment) = (&action.then.plan, &action.then.assessment);
    plan.policy.target.is_none()
        && has_spare_memory(assessment)
        && assessment.max_additions(plan) == 0
}

/// A host of each model, the most common first, and then the one with the most cores. Measured hosts
/// of one model differ a little in their memory and their reserve.
fn host_models(plan: &Plan) -> Vec<HostGroup> {
    let is_alike = |host: &HostGroup, other: &HostGroup| {
        let parts = |host: &HostGroup| (host.cores, host.gpu_parts, host.drives, host.drive_size);
        is_same_size(host.memory, other.memory) && parts(host) == parts(other)
    };
    let mut models: Vec<HostGroup> = Vec::new();
    for class in host_classes(plan) {
        if !models.iter().any(|model| is_alike(model, &class) && model.price == class.price) {
            models.push(class);
        }
    }
    sort_by_key(&mut models, |model| {
        let hosts = plan.hosts.iter().filter(|host| host.state == HostState::InService);
        let alike = hosts.filter(|host| is_alike(host, model));
        Reverse((alike.map(|host| u64::from(host.count)).sum::<u64>(), model.cores))
    });
    models
}
