//! The hardware for a cluster that has no second plan, as figures.

use std::mem::discriminant;

use headroom_assess::assess::checks::cpu::exceeds_default_ratio;
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{CheckKind, HostGroup, Scheduler};
use headroom_model::units::Memory;

use super::Overview;
use crate::advice::fixes::grounds::Grounds;
use crate::advice::fixes::trial::{lacks_disk_space, passes};
use crate::advice::fixes::{Action, Fix, HostPurchase};

/// What new hardware needs to be enough.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Needs {
    /// A planned placement.
    pub moves: bool,
    /// Free fixes, such as a scheduler mode or a higher restart priority, and the VMs of a rule that stay down.
    pub fixes: Vec<Fix>,
    /// A witness that the plan does not name.
    pub witness: bool,
    /// A smaller purchase, with moves or for single hosts, was not ruled out.
    pub is_upper_bound: bool,
    /// The default vCPU-to-core ratio stays exceeded.
    pub enough_cpu: bool,
}

impl Needs {
    /// The parts of a purchase, apart from its hardware and the free steps that are `done`.
    fn new(purchase: &Action, done: Option<&Action>, is_upper_bound: bool) -> Needs {
        let is_done = |fix: &Fix| {
            let is_same = |done: &Fix| {
                if fix.changes_layout() {
                    discriminant(done) == discriminant(fix)
                } else {
                    done == fix
                }
            };
            done.is_some_and(|done| done.fixes().any(is_same))
        };
        let is_needed = |fix: &&Fix| match fix {
            Fix::Buy(_)
            | Fix::AddMemory(_)
            | Fix::AddMemoryTo { .. }
            | Fix::AddGpus { .. }
            | Fix::AddDiskSpace(_)
            | Fix::Enlarge { .. }
            | Fix::AddDrives { .. }
            | Fix::Move(_) => false,
            Fix::LeaveDown { .. } => !is_done(fix),
            _ => !fix.is_condition() && !is_done(fix),
        };
        let assumes_quorum = purchase.then.summary.state(CheckKind::Quorum) == CheckState::Assumed;
        Needs {
            moves: purchase.moves_vms(),
            fixes: purchase.fixes().filter(is_needed).cloned().collect(),
            witness: assumes_quorum && !purchase.then.plan.assumes_two_node(),
            is_upper_bound,
            enough_cpu: purchase.includes(&Fix::MeasureCpu)
                || exceeds_default_ratio(&purchase.then.plan, &purchase.then.assessment.cluster),
        }
    }

    /// Whether it needs a free change other than moves.
    pub fn has_settings(&self) -> bool {
        !self.fixes.is_empty()
    }
}

/// More memory and more hosts, as alternatives. It has at least one of them.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestPurchase {
    upgrades: Vec<(Fix, Needs)>,
    /// The position of the upgrade that the verdict offers.
    advised: usize,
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

    /// The upgrade that the verdict offers, with what it needs.
    pub fn advised_upgrade(&self) -> Option<&(Fix, Needs)> {
        self.upgrades.get(self.advised)
    }

    /// The smallest upgrade found, followed by those that leave more room or need less.
    pub fn upgrades(&self) -> &[(Fix, Needs)] {
        &self.upgrades
    }

    /// What the hosts need to be enough.
    pub fn host_needs(&self) -> &Needs {
        &self.needs
    }

    /// What forces it.
    pub fn grounds(&self) -> &Grounds {
        &self.grounds
    }

    /// The number of hosts to add, and their model, which the cluster already has.
    pub fn hosts(&self) -> Option<(u32, &HostGroup)> {
        self.hosts.as_ref().map(|hosts| (hosts.count, &hosts.like))
    }

    /// The same with their locations.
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
        self.needs.fixes.iter().any(|fix| !matches!(fix, Fix::SetScheduler(_)))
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
    /// The least memory for hosts of equal size, and the fewest hosts, with which the VMs fit, after any [free steps](Overview::free_steps).
    /// `None` if the cluster recovers, has a second plan, or may lack a part of its inventory.
    pub fn smallest_purchase(self) -> Option<&'a SmallestPurchase> {
        let is_needed = self.status() <= SummaryStatus::Unconfirmed
            && self.second_plan().is_none()
            && !self.may_lack_inventory();
        if !is_needed {
            return None;
        }
        let repaired = self.free_steps().map(|steps| (&steps.then.plan, &steps.then.assessment));
        let (plan, assessment) = repaired.unwrap_or((self.plan(), self.assessment));
        if passes(plan, assessment) {
            return None;
        }
        self.analysis.results.smallest_purchase.get_or_init(|| self.purchase_figures()).as_ref()
    }

    fn purchase_figures(self) -> Option<SmallestPurchase> {
        let (hardware, effort) = (self.analysis.hardware()?, self.analysis.effort);
        let (done, advised) = (self.steps_before_purchase(), hardware.upgrade.as_ref());
        let mut upgrades =
            Vec::from_iter(advised.into_iter().chain(hardware.passed_over_upgrade()));
        upgrades.extend(hardware.other_upgrades(self.plan(), effort));
        sort_by_key(&mut upgrades, |action| action.upgrade_size());
        let figures = |action: &&Action| {
            let fix = action.fixes().find(|fix| fix.added_memory().is_some())?;
            Some((fix.clone(), Needs::new(action, done, hardware.is_upper_bound(action, effort))))
        };
        let hosts = hardware.hosts.as_ref();
        let needs = hosts.map(|hosts| Needs::new(hosts, done, hardware.hosts_are_upper_bound));
        Some(SmallestPurchase {
            grounds: hardware.purchases().first()?.grounds().clone(),
            advised: upgrades
                .iter()
                .take_while(|other| advised.is_some_and(|advised| !std::ptr::eq(**other, advised)))
                .count(),
            upgrades: upgrades.iter().filter_map(figures).collect(),
            hosts: hosts.and_then(|hosts| hosts.purchases().next().cloned()),
            needs: needs.unwrap_or_default(),
        })
    }

    /// The free steps, unless they move VMs, which new hardware would move again.
    pub fn steps_before_purchase(self) -> Option<&'a Action> {
        self.free_steps().filter(|steps| !steps.moves_vms())
    }

    /// Whether the disks do not fit, which no [`SmallestPurchase`] covers.
    pub fn lacks_disk_space(self) -> bool {
        lacks_disk_space(self.assessment)
    }
}
