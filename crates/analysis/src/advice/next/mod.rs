//! What is to be done, in which order, and what does it give?
//!
//! One list over all answers. Whatever they know (votes, data, moves, purchases, readiness) is a
//! [`Step`], which changes the plan; the changed plan is assessed like any other, and what is
//! promised is what that says. What mends nothing is left out.
//!
//! First comes what lets most of the failures to tolerate be survived, then what takes least: a
//! setting before a move before work on the stack before a purchase. A rule of the plan is given up
//! only where nothing else is enough. Where all that is asked for is survived, one failure more is
//! looked at.
//!
//! | file | answers |
//! |---|---|
//! | [`outlook`] | how does a plan stand, and which of two stands better? |
//! | [`step`] | what can be done, and what does it cost? |
//! | [`mend`] | which settings mend what the plan itself says is missing? |
//! | `search` | what is worth a try? |
//! | `disks` | what do the disks of the VMs need? |
//! | `votes` | what do the votes need? |

mod disks;
pub mod mend;
pub mod outlook;
mod search;
pub mod step;
mod votes;

use std::cmp::Reverse;
use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use super::change::is_new;
use crate::base::sorting::sort_by_key;
use crate::model::Plan;
use crate::settings::Effort;
pub use mend::Mend;
pub use outlook::{Lack, Outlook};
pub use step::{Bought, Moved, Step};

/// Most actions of a list: more are no help to choose.
const MOST: usize = 8;

/// The actions that are advised next.
#[derive(Debug, Clone)]
pub struct Next {
    /// How the plan stands.
    pub now: Rc<Outlook>,
    /// What can be done, each by itself; the best comes first.
    pub actions: Vec<Rc<Action>>,
}

/// Something that can be done, and what it gives.
#[derive(Debug, Clone)]
pub struct Action {
    /// What is done, in this order.
    pub steps: Vec<Step>,
    /// The plan in which it is done.
    pub plan: Plan,
    /// How that plan stands.
    pub then: Outlook,
}

impl Action {
    /// Whether it has all steps of another one and some more, after which the plan stands no better.
    fn adds_nothing_to(&self, other: &Action) -> bool {
        let kinds = |action: &Action| -> Vec<Discriminant<Step>> {
            action.steps.iter().map(discriminant).collect()
        };
        let (own, others) = (kinds(self), kinds(other));
        let stands = |action: &Action| (action.then.answers.tolerated(), action.then.lacks.len());
        own.len() > others.len()
            && others.iter().all(|kind| own.contains(kind))
            && stands(self) == stands(other)
            && self.purchase() >= other.purchase()
    }

    /// For how many new sites or fault domains hosts are bought, and how many hosts.
    fn purchase(&self) -> (usize, u64) {
        let bought = self.steps.iter().flat_map(|step| match step {
            Step::Buy(bought) => bought.as_slice(),
            _ => &[],
        });
        let is_there = |name: &String| {
            let mut hosts = self.plan.hosts.iter().filter(|host| !is_new(host));
            hosts.any(|host| [&host.site, &host.fault_domain].contains(&&Some(name.clone())))
        };
        let new = |bought: &Bought| {
            let domains = bought.domains.iter();
            domains
                .filter(|(name, hosts)| *hosts > 0 && !is_there(name))
                .count()
        };
        let each = bought.map(|bought| (new(bought), bought.hosts()));
        each.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
    }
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
    let now = Rc::new(Outlook::of(plan, effort)?);
    let mut tell = |found: &[Rc<Action>]| tell(&Next::of(now.clone(), found));
    let found = search::actions(plan, &now, effort, &mut tell);
    Some(Next::of(now, &found))
}

impl Next {
    /// The best of what was found.
    fn of(now: Rc<Outlook>, found: &[Rc<Action>]) -> Next {
        let asked = now.answers.cluster.failures;
        let is_settled = now.is_settled();
        let is_worth_it = |action: &&Rc<Action>| {
            let adds_something = !found.iter().any(|other| action.adds_nothing_to(other));
            // No host is bought for one failure more while something is lacking.
            let mends = is_settled || action.then.mends(&now) || action.purchase().1 == 0;
            adds_something && mends
        };
        let mut actions: Vec<Rc<Action>> = found.iter().filter(is_worth_it).cloned().collect();
        sort_by_key(&mut actions, |action| {
            let cost = action.steps.iter().map(Step::cost).max();
            let lacks = action.then.lacks.len();
            (
                Reverse(action.then.reached(asked)),
                !action.then.mends(&now),
                cost,
                lacks,
                action.purchase(),
            )
        });
        actions.truncate(MOST);
        Next { now, actions }
    }
}
