//! The least hardware for a cluster that has no second plan.
//!
//! It tests the candidates of the advice, without its searches for moves and settings.
//!
//! Invariant: with either purchase, the capacity, restart and CPU checks are acceptable, and neither
//! quorum nor the storage on the hosts fails.

use super::Overview;
use crate::advice::fixes::hardware::{least_memory, purchases_up_to};
use crate::advice::fixes::{HostPurchase, Step};
use crate::advice::recommendation::Assessed;
use crate::assess::checks::{CheckState, Summary, SummaryStatus};
use crate::model::{CheckKind, HostGroup, Plan};
use crate::packing::budget;
use crate::settings::Effort;
use crate::sizing::first_passing;
use crate::units::Memory;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 64;

/// More memory and more hosts, as alternatives. It has at least one of them.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestPurchase {
    memory: Option<Memory>,
    hosts: Option<HostPurchase>,
    needs_moves: bool,
}

impl SmallestPurchase {
    /// The memory to add to each host. `None` if doubling it is not enough.
    pub fn memory_per_host(&self) -> Option<Memory> {
        self.memory
    }

    /// The number of hosts to add, and their model, which is the cluster's most common one.
    pub fn hosts(&self) -> Option<(u32, &HostGroup)> {
        self.hosts.as_ref().map(|hosts| (hosts.count, &hosts.like))
    }

    /// The same with their locations.
    #[doc(hidden)]
    pub fn host_purchase(&self) -> Option<&HostPurchase> {
        self.hosts.as_ref()
    }

    /// Whether running VMs must then be spread evenly.
    pub fn needs_moves(&self) -> bool {
        self.needs_moves
    }
}

impl<'a> Overview<'a> {
    /// The least hardware found with which the VMs fit, after any [free steps](Overview::free_steps).
    /// `None` if the cluster recovers, has a second plan, or may lack a part of its inventory.
    pub fn smallest_purchase(self) -> Option<&'a SmallestPurchase> {
        let is_needed = self.status() <= SummaryStatus::Unconfirmed
            && self.second_plan().is_none()
            && !self.may_lack_inventory();
        if !is_needed {
            return None;
        }
        let (plan, summary) = match self.free_steps() {
            Some(steps) => (&steps.plan, steps.then.summary.clone()),
            None => (self.plan(), self.answers.summary()),
        };
        if has_enough_hardware(plan, &summary) {
            return None;
        }
        let (analysis, effort) = (self.analysis, self.analysis.effort.to_decide(plan));
        let find = || find(plan, false, effort).or_else(|| find(&unplaced(plan)?, true, effort));
        analysis.results.smallest_purchase.get_or_init(find).as_ref()
    }
}

fn find(plan: &Plan, needs_moves: bool, effort: Effort) -> Option<SmallestPurchase> {
    let passes = |proposed: &Plan| {
        let result = Assessed::quick(proposed, Vec::new(), effort);
        result.is_ok_and(|result| has_enough_hardware(proposed, result.summary()))
    };
    let limit = budget::limit(effort);
    let (memory, _) = budget::separate(limit, || least_memory(plan, passes));
    let (hosts, _) = budget::separate(limit, || fewest_hosts(plan, passes));
    (memory.is_some() || hosts.is_some()).then_some(SmallestPurchase { memory, hosts, needs_moves })
}

fn fewest_hosts(plan: &Plan, passes: impl Fn(&Plan) -> bool) -> Option<HostPurchase> {
    let mut candidates = Vec::from_iter(purchases_up_to(plan, MAX_HOSTS));
    let last = candidates.len().checked_sub(1)? as u32;
    let position = first_passing(0, last, |position| {
        let mut proposed = plan.clone();
        Step::Buy(candidates[position as usize].clone()).apply(&mut proposed);
        passes(&proposed)
    })?;
    candidates.swap_remove(position as usize).pop()
}

/// The plan without the hosts of the VMs that can move. `None` if none has one.
fn unplaced(plan: &Plan) -> Option<Plan> {
    let mut spread = plan.clone();
    for vm in spread.vms.iter_mut().filter(|vm| !vm.is_bound()) {
        vm.current_hosts.clear();
    }
    (spread != *plan).then_some(spread)
}

fn has_enough_hardware(plan: &Plan, summary: &Summary) -> bool {
    let fails = |check| summary.state(check) == CheckState::Fail;
    let needed = [CheckKind::Capacity, CheckKind::Restart, CheckKind::Cpu];
    let lacks_drives = plan.storage_kind().is_on_hosts() && fails(CheckKind::Storage);
    needed.into_iter().all(|check| summary.state(check).is_acceptable())
        && !fails(CheckKind::Quorum)
        && !lacks_drives
}
