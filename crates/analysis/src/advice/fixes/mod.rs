//! Recommended actions, each verified by assessing the plan that it leads to.
//!
//! The search generates candidates and tests each one. The action of the second plan comes first,
//! followed by the purchases that the verdict offers. The others follow by
//! their result, and then by the least effort: a setting or priority, moves, preferences, infrastructure work, more memory, more
//! hosts. Optional improvements follow the fixes. Dropping a rule is proposed only if nothing else
//! is enough. For a cluster that meets its target, the search looks at one more failure.
//!
//! Invariant: an action is listed only if no check of the verdict fails afterward and none gets
//! worse, so it contains every step that this takes, and no other.
//!
//! An action consists of parts. Each has a [`Fix`], from which its cost and its wording
//! follow, and its own changes. It is work, an acceptance or an unknown. All changes are checked, but
//! [`Action::stored_plan`] applies none of an unknown.
//!
//! | File | Contents |
//! |---|---|
//! | [`evaluation`] | The assessment of a plan, and the comparison of two |
//! | `fix`, `placement_change`, `host_purchase` | The kinds of fixes, and their data |
//! | `layout` | The changes of a fix to hosts, quorum, storage, rules or the placement |
//! | `more_vms` | A free change that raises the headroom |
//! | `direct`, `control_plane` | Direct fixes for single checks, such as enabling HA |
//! | `search`, `disks`, `witness`, `setting_change` | The search for fixes of the layout |
//! | `restart` | The search for fixes of the restart check |
//! | `restrictions` | Missing networks, datastores and devices, and rules with one VM per host |
//! | `choices`, `purchase_order` | The purchases that the verdict offers, and their order |
//! | `purchase`, `upgrade`, `trial` | Their searches, the upgrades to try, and the test of each |
//! | `cause`, `exceptions`, [`grounds`] | What forces a purchase |
//! | `wide_vms` | Fewer vCPUs instead of a purchase |
//! | `effect` | The cluster manager's immediate reaction, which must not interrupt a VM |
//! | `part`, `draft` | A fix with its changes, and the recording of those |
//! | `action`, `planner` | The combination of all these into actions |
//! | `needed` | The last pass, which removes each step that the result does not need |
//! | `recovery`, `lasting` | The choice of the action that leads to the second plan |
//! | `condition`, `tied_vms` | Assumptions, and VMs that may stay down with their hosts |
//! | `sacrifice` | What keeps an action from being free |
//! | `no_fix` | Fixes that could not be applied |

mod action;
mod cause;
mod choices;
mod condition;
mod control_plane;
mod direct;
mod disks;
mod draft;
mod effect;
pub mod evaluation;
mod exceptions;
mod fix;
mod gpus;
pub mod grounds;
mod host_purchase;
mod lasting;
mod layout;
pub(crate) mod more_vms;
pub(crate) mod needed;
pub(crate) mod no_fix;
mod part;
mod placement_change;
mod planner;
mod purchase;
mod purchase_order;
mod recovery;
pub(crate) mod restart;

pub(crate) mod restrictions;
mod sacrifice;
mod search;
mod setting_change;
mod tied_vms;
pub(crate) mod trial;
mod upgrade;
mod wide_vms;
mod witness;

use std::cmp::Reverse;
use std::rc::Rc;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::checks::cpu::exceeds_default_ratio;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_solver::packing::budget;

use super::recommendation::Baseline;
use super::shared::SharedSearches;
pub use action::Action;
pub(crate) use choices::Hardware;
pub use condition::{Condition, Tie};
pub(crate) use direct::may_lack_inventory;
pub use evaluation::{Deficiency, PlanEvaluation};
pub use fix::{Assumption, Binding, Cost, Fix, Stage};
pub use host_purchase::HostPurchase;
pub use lasting::is_much_larger;
pub use more_vms::HeadroomGain;
use no_fix::UnappliedFixes;
pub use part::Part;
pub use placement_change::PlacementChange;
use planner::{ActionCandidates, KnownActions};
pub(crate) use recovery::Recovery;
use trial::Trial;

/// The most actions that are listed.
const MAX_ACTIONS: usize = 8;

/// The recommended actions.
#[derive(Debug, Clone)]
pub struct RecommendedActions {
    /// The assessment of the unchanged plan.
    pub now: Rc<PlanEvaluation>,
    /// Alternative actions after which no check fails, the best one first.
    pub actions: Vec<Rc<Action>>,
    /// If there is no such action, the best one that leaves the cluster unsafe.
    pub partial: Option<Rc<Action>>,
    /// The direct fixes for the unconfirmed checks. The actions for an unsafe cluster do not include them.
    pub confirmations: Vec<Fix>,
}

/// Finds the recommended actions, and passes the preliminary result to `on_progress` whenever an
/// action is found.
pub(crate) fn from_assessment(
    plan: &Plan,
    assessment: &Assessment,
    shared: &SharedSearches,
    (recovery, hardware): (&Recovery, Option<&Hardware>),
    unapplied: &UnappliedFixes,
    effort: Effort,
    on_progress: &mut dyn FnMut(&RecommendedActions),
) -> Option<RecommendedActions> {
    let current = Rc::new(PlanEvaluation::new(plan.clone(), assessment.clone(), effort));
    let mut released = plan.clone();
    restrictions::release_bound_vms(&mut released, search::Goal::All);
    let mut confirmations =
        Vec::from_iter(direct::for_unconfirmed(&released, &current, false).fixes().cloned());
    if exceeds_default_ratio(plan, &current.assessment.cluster) {
        // The assumed ratio needs a measurement, and not a limit that the cluster would fail.
        let limits = confirmations.iter_mut().filter(|fix| matches!(fix, Fix::LimitCpu(_)));
        limits.for_each(|fix| *fix = Fix::MeasureCpu);
    }
    let to_result = |candidates: &ActionCandidates| RecommendedActions {
        now: current.clone(),
        actions: RecommendedActions::best_actions(&current, candidates),
        partial: candidates.partial.clone().filter(|_| candidates.fixes.is_empty()),
        confirmations: confirmations.clone(),
    };
    // The callback gets a separate budget, so that its work cannot change the result.
    let mut progress = |candidates: &ActionCandidates| {
        budget::separate(u64::MAX, || on_progress(&to_result(candidates))).0
    };
    let baseline = Baseline::new(plan, &current.assessment, effort);
    let mut known = KnownActions {
        second_plan: recovery.action.as_ref(),
        by_moves: recovery.by_moves.as_ref(),
        leading: Vec::new(),
        others: Vec::new(),
    };
    if let Some(hardware) = hardware {
        known.leading = hardware.choices(plan, effort);
        let mut others = hardware.other_upgrades(plan, effort);
        let is_new =
            |action: &&Action| !known.leading.iter().any(|other| std::ptr::eq(*other, *action));
        others.extend(hardware.purchases().into_iter().filter(is_new));
        others.retain(|action| action.is_fix_for(baseline));
        if known.leading.is_empty() { &mut known.others } else { &mut known.leading }
            .extend(others);
    }
    let with_hosts = |start: &Action| purchase::plain_hosts(Trial { baseline, unapplied }, start);
    let candidates = budget::shared(effort, || {
        planner::actions(baseline, &current, shared, known, &with_hosts, unapplied, &mut progress)
    });
    let mut result = to_result(&candidates);
    if let Some(best) = result.actions.first_mut()
        && best.fixes().any(|fix| fix.cost() == Cost::Purchase)
        && best.grounds.causes.is_empty()
        && !best.is_optional(&current)
    {
        let repaired =
            recovery.free_steps.as_ref().map_or(baseline, |steps| steps.baseline(effort));
        Rc::make_mut(best).grounds = cause::grounds(repaired, best);
    }
    Some(result)
}

impl RecommendedActions {
    /// The confirmations that no action includes. There are none if the best action needs none.
    pub fn open_confirmations(&self) -> Vec<&Fix> {
        let is_enough =
            self.actions.first().is_some_and(|best| best.then.summary.status.recovers());
        let is_listed = |fix: &Fix| self.actions.iter().any(|action| action.includes(fix));
        self.confirmations.iter().filter(|fix| !is_enough && !is_listed(fix)).collect()
    }

    /// Whether hosts or VMs may be missing, so that no action buys hardware.
    pub fn may_lack_inventory(&self) -> bool {
        let asks = |fix: &Fix| {
            matches!(
                fix,
                Fix::SupplyInput(CheckKind::Inventory)
                    | Fix::Inspect { check: CheckKind::Inventory, .. }
            )
        };
        self.now.summary.state(CheckKind::Inventory) == CheckState::Fail
            || self.confirmations.iter().any(asks)
    }

    /// Drops redundant candidates, and returns the best of the others in order.
    fn best_actions(current: &PlanEvaluation, found: &ActionCandidates) -> Vec<Rc<Action>> {
        let candidates = &found.fixes;
        let position = |action: &Rc<Action>| {
            candidates.iter().take(found.leading).position(|other| Rc::ptr_eq(other, action))
        };
        let target = current.assessment.cluster.failures;
        let is_settled = current.is_settled();
        let is_useful = |action: &&Rc<Action>| {
            let adds_something = !candidates.iter().any(|other| action.adds_nothing_to(other));
            // While the plan has deficiencies, omit purchases that only tolerate an extra failure.
            let helps =
                is_settled || action.then.improves_on(current) || action.purchase_size().1 == 0;
            // Dropping a rule is the last resort, and a purchase that settles nothing must beat the free steps.
            let is_costly = action.fixes().any(|fix| matches!(fix, Fix::Lift(_)))
                || !action.is_free()
                    && !action.gives_up()
                    && !action.then.summary.status.recovers();
            let is_free_fix = |other: &&Rc<Action>| other.is_free() && !other.is_optional(current);
            let is_avoidable = is_costly
                && (candidates.iter().filter(is_free_fix))
                    .any(|other| other.then.concern_counts() <= action.then.concern_counts());
            let buys_too_many = !action.is_optional(current)
                && !current.summary.status.recovers()
                && candidates.iter().any(|other| action.buys_more_than(other));
            adds_something && helps && !is_avoidable && !buys_too_many || position(action).is_some()
        };
        let mut actions: Vec<Rc<Action>> = candidates.iter().filter(is_useful).cloned().collect();
        let recovers = current.summary.status.recovers();
        sort_by_key(&mut actions, |action| {
            let deficiencies = action.then.lacks.len();
            (
                position(action).unwrap_or(usize::MAX),
                action.is_optional(current),
                action.then.concern_counts(),
                Reverse(action.then.survival_rank(target)),
                !action.then.improves_on(current),
                Reverse(
                    (recovers && action.is_optional(current)).then_some(action.then.summary.status),
                ),
                action.rank(current),
                action.purchase_size(),
                action.upgrade_size(),
                deficiencies,
            )
        });
        // Growth may call for the same purchase as one more failure.
        let mut listed: Vec<Rc<Action>> = Vec::new();
        for action in actions {
            if !listed
                .iter()
                .any(|other| action.changes() == other.changes() || action.resembles(other))
            {
                listed.push(action);
            }
        }
        listed.truncate(MAX_ACTIONS);
        listed
    }
}
