//! The least hardware for a cluster that has no second plan.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{HostGroup, Scheduler};
use headroom_model::units::Memory;
use headroom_solver::packing::budget;

use super::Overview;
use crate::advice::fixes::grounds::Grounds;
use crate::advice::fixes::purchase::{Needs, fewest_hosts, lacks_disk_space, passes, upgrades};
use crate::advice::fixes::{Action, Fix, HostPurchase, cause};
use crate::advice::recommendation::Baseline;

/// More memory and more hosts, as alternatives. It has at least one of them.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestPurchase {
    upgrades: Vec<(Fix, Needs)>,
    hosts: Option<HostPurchase>,
    needs: Needs,
    grounds: Grounds,
}

impl SmallestPurchase {
    /// The memory to add to each upgraded host, with no other change. `None` if doubling it is not enough.
    pub fn memory_per_host(&self) -> Option<Memory> {
        Some(self.upgrade_without_fix()?.0)
    }

    /// The names of the hosts that get the memory, if the others need none.
    pub fn upgraded_hosts(&self) -> Option<&[String]> {
        self.upgrade_without_fix()?.1
    }

    fn upgrade_without_fix(&self) -> Option<(Memory, Option<&[String]>)> {
        let mut upgrades = self.upgrades.iter();
        upgrades.find(|(_, needs)| !needs.moves && !needs.has_settings())?.0.added_memory()
    }

    /// The least upgrade with what it needs, followed by larger ones that need less.
    #[doc(hidden)]
    pub fn upgrades(&self) -> &[(Fix, Needs)] {
        &self.upgrades
    }

    /// What the hosts need to be enough.
    #[doc(hidden)]
    pub fn host_needs(&self) -> &Needs {
        &self.needs
    }

    /// What forces it.
    #[doc(hidden)]
    pub fn grounds(&self) -> &Grounds {
        &self.grounds
    }

    /// The number of hosts to add, and their model, which the cluster already has.
    pub fn hosts(&self) -> Option<(u32, &HostGroup)> {
        self.hosts.as_ref().map(|hosts| (hosts.count, &hosts.like))
    }

    /// The same with their locations.
    #[doc(hidden)]
    pub fn host_purchase(&self) -> Option<&HostPurchase> {
        self.hosts.as_ref()
    }

    /// Whether those hosts are enough only with a planned placement.
    pub fn needs_moves(&self) -> bool {
        self.needs.moves
    }

    /// The scheduler mode that those hosts need, if it differs from the plan's.
    pub fn needs_scheduler(&self) -> Option<Scheduler> {
        self.needs.fixes.iter().find_map(|fix| match fix {
            Fix::SetScheduler(mode) => Some(*mode),
            _ => None,
        })
    }

    /// Whether those hosts need another free change, which the second plan with them names.
    pub fn needs_other_changes(&self) -> bool {
        self.needs.other_steps
            || self.needs.fixes.iter().any(|fix| !matches!(fix, Fix::SetScheduler(_)))
    }

    /// Whether it is undecided if fewer hosts are enough.
    pub fn is_upper_bound(&self) -> bool {
        self.needs.is_upper_bound
    }

    /// Whether those hosts keep quorum only with a witness that the plan does not name.
    pub fn needs_witness(&self) -> bool {
        self.needs.witness
    }

    /// Whether the assumed limit of vCPUs per core stays exceeded with the additional memory.
    pub fn memory_assumes_enough_cpu(&self) -> bool {
        self.upgrades.first().is_some_and(|(_, needs)| needs.enough_cpu)
    }

    /// The same with the additional hosts.
    pub fn hosts_assume_enough_cpu(&self) -> bool {
        self.needs.enough_cpu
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
        let effort = self.analysis.effort;
        let [start, repaired] =
            [self.steps_before_purchase(), self.free_steps()].map(|steps| match steps {
                Some(steps) => Baseline::new(&steps.plan, &steps.then.answers, effort),
                None => Baseline::new(self.plan(), self.answers, effort),
            });
        if passes(repaired.plan, repaired.answers) {
            return None;
        }
        let find = || find(start, repaired);
        self.analysis.results.smallest_purchase.get_or_init(find).as_ref()
    }

    /// The free steps, unless they move VMs, which new hardware would move again.
    #[doc(hidden)]
    pub fn steps_before_purchase(self) -> Option<&'a Action> {
        self.free_steps().filter(|steps| !steps.moves_vms())
    }

    /// Whether the disks do not fit, which no [`SmallestPurchase`] covers.
    #[doc(hidden)]
    pub fn lacks_disk_space(self) -> bool {
        lacks_disk_space(self.answers)
    }
}

/// The purchase for `baseline`, and its causes in the plan that all free steps have `repaired`.
fn find(baseline: Baseline, repaired: Baseline) -> Option<SmallestPurchase> {
    let Baseline { plan, answers, effort } = baseline;
    let choices = upgrades(baseline);
    let limit = budget::limit(effort.to_decide(plan));
    let (hosts, needs) = budget::separate(limit, || fewest_hosts(plan, effort)).0.unzip();
    (!choices.is_empty() || hosts.is_some()).then(|| SmallestPurchase {
        grounds: cause::grounds(
            repaired,
            choices.first().map(|least| least.upgrade.total()),
            hosts.as_ref().map_or(0, HostPurchase::hosts),
        ),
        upgrades: choices
            .into_iter()
            .map(|choice| (choice.upgrade.fix(answers), choice.needs))
            .collect(),
        hosts,
        needs: needs.unwrap_or_default(),
    })
}
