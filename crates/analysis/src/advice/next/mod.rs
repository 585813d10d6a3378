//! Recommended actions, each verified by assessing the plan that it leads to.
//!
//! An action is listed only if no check of the verdict fails afterwards and none gets worse, so it contains every
//! step that this takes. The best result comes first, and then the least effort: a setting or priority, moves,
//! preferences, infrastructure work, more memory, more hosts. Optional improvements follow the fixes.
//! Dropping a rule is proposed only if nothing else is enough. For a cluster that meets its target,
//! the search looks at one more failure.
//!
//! | File | Contents |
//! |---|---|
//! | [`outlook`] | The assessment of a plan, and the comparison of two |
//! | [`step`], [`mend`] | Changes to hosts, VMs, quorum, storage and settings |
//! | `fix` | Direct fixes for single checks, such as enabling HA |
//! | `search`, `disks`, `votes` | The search for steps |
//! | `restart`, `restart_moves` | The search for fixes of the restart check |
//! | `hardware` | More memory or more hosts, with no other change |
//! | `effect` | What the cluster manager does at once, which must not interrupt a VM |
//! | `action`, `complete` | The combination of all these into actions |

mod action;
mod complete;
mod disks;
mod effect;
mod fix;
mod hardware;
pub mod mend;
pub mod outlook;
mod restart;
mod restart_moves;
mod search;
pub mod step;
mod votes;

use std::cmp::Reverse;
use std::rc::Rc;

use super::judge::current;
use super::shared::SharedSearches;
use crate::assess::Assessment;
use crate::base::sorting::sort_by_key;
use crate::model::Plan;
use crate::packing::budget;
use crate::settings::Effort;
pub use action::Action;
use complete::Found;
pub use fix::Fix;
pub use mend::Mend;
pub use outlook::{Lack, Outlook};
pub use step::{Bought, Moved, Step};

/// The most actions that are listed.
const MAX_ACTIONS: usize = 8;

/// The recommended actions.
#[derive(Debug, Clone)]
pub struct Next {
    /// The assessment of the plan as it is.
    pub now: Rc<Outlook>,
    /// Alternative actions after which no check fails, the best one first.
    pub actions: Vec<Rc<Action>>,
    /// If there is no such action, the best one that leaves the cluster unsafe.
    pub partial: Option<Rc<Action>>,
    /// The direct fixes for the unconfirmed checks. The actions for an unsafe cluster do not include them.
    pub confirmations: Vec<Fix>,
}

/// What is to be done next; nothing if the plan has errors.
///
/// ```
/// use headroom::advice::next;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Two hosts of 64 GiB that vote without a third.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 4, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let next = next(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// assert_eq!(next.now.answers.tolerated(), Some(0));
/// assert_eq!(next.actions[0].then.answers.tolerated(), Some(1));
/// # Ok::<(), &str>(())
/// ```
pub fn next(plan: &Plan, effort: Effort) -> Option<Next> {
    next_while_found(plan, effort, &mut |_| {})
}

/// What is to be done next; `tell` hears the list as it is whenever an action was found.
pub fn next_while_found(plan: &Plan, effort: Effort, tell: &mut dyn FnMut(&Next)) -> Option<Next> {
    from_assessment(
        plan,
        current(plan, effort),
        &SharedSearches::default(),
        effort,
        tell,
    )
}

/// [`next_while_found`] for a plan that is already assessed.
pub(crate) fn from_assessment(
    plan: &Plan,
    assessment: Assessment,
    shared: &SharedSearches,
    effort: Effort,
    tell: &mut dyn FnMut(&Next),
) -> Option<Next> {
    let now = Rc::new(Outlook::new(plan, assessment.answers?, assessment.problems));
    let confirmations = fix::for_unconfirmed(&mut plan.clone(), &now, false);
    let listed = |found: &Found| Next {
        now: now.clone(),
        actions: Next::best(&now, &found.fixes),
        partial: found.partial.clone().filter(|_| found.fixes.is_empty()),
        confirmations: confirmations.clone(),
    };
    // What the caller does with a preliminary list must not change the result.
    let mut progress = |found: &Found| budget::separate(u64::MAX, || tell(&listed(found))).0;
    let found = budget::shared(effort, || {
        complete::actions(plan, &now, shared, effort, &mut progress)
    });
    Some(listed(&found))
}

impl Next {
    /// The best actions, in their order.
    fn best(now: &Outlook, found: &[Rc<Action>]) -> Vec<Rc<Action>> {
        let asked = now.answers.cluster.failures;
        let is_settled = now.is_settled();
        let is_worth_it = |action: &&Rc<Action>| {
            let adds_something = !found.iter().any(|other| action.adds_nothing_to(other));
            // No host is bought for one failure more while something is lacking.
            let helps = is_settled || action.then.improves_on(now) || action.purchase().1 == 0;
            adds_something && helps
        };
        let mut actions: Vec<Rc<Action>> = found.iter().filter(is_worth_it).cloned().collect();
        let recovers = now.summary.status.recovers();
        sort_by_key(&mut actions, |action| {
            let lacks = action.then.lacks.len();
            (
                action.is_optional(now),
                action.then.concerns(),
                Reverse(action.then.reached(asked)),
                !action.then.improves_on(now),
                Reverse(recovers.then_some(action.then.summary.status)),
                action.rank(),
                action.purchase(),
                lacks,
            )
        });
        actions.truncate(MAX_ACTIONS);
        actions
    }
}
