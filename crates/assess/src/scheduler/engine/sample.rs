//! Samples the unknown start order of a scheduler that weighs memory.
//!
//! Such a scheduler levels the hosts, so the hardest order levels them best and then starts the
//! largest VM. The less memory a recovery leaves, the more orders are simulated.
//!
//! Invariant: the order by name is always simulated, and only it counts against the check's budget.

use std::cell::LazyCell;

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::{Engine, Judgment, SchedulerModel};
use crate::scheduler::budget::Budget;
use crate::scheduler::layout::RestartBatch;
use crate::scheduler::order::Shuffler;
use crate::scheduler::pacemaker::{self, Strategy};
use crate::scheduler::prediction::Prediction;

/// If every host keeps this percentage of the largest restarting VM free, one order suffices.
const WIDE_MARGIN_PERCENT: i64 = 150;
/// Below this percentage, shuffled orders are simulated too.
const NARROW_MARGIN_PERCENT: i64 = 12;
const SHUFFLED_ORDERS: usize = 6;
/// A failure of several hosts with more VMs than this is one of very many. On Proxmox VE, it gets
/// only the order by name and the hardest one.
const MAX_FULLY_SAMPLED_VMS: usize = 64;

impl Engine<'_> {
    /// The worst result in the sampled orders.
    pub(super) fn judge_weighing(&self, failed: &[HostIndex], budget: &mut Budget) -> Judgment {
        let largest = self.restarting(failed).map(RestartBatch::memory).max().unwrap_or(0);
        let is_loose = self.balances_memory() && self.has_loose_rules(failed);
        let is_short =
            is_loose && failed.len() > 1 && self.restarting(failed).count() > MAX_FULLY_SAMPLED_VMS;
        let mut is_wide = is_loose;
        let by_name =
            self.judge_observing(&self.models, 0, failed, false, budget, &mut |prediction| {
                is_wide = is_wide && self.margin(prediction) >= largest * WIDE_MARGIN_PERCENT / 100;
            });
        if is_wide {
            return by_name;
        }
        let judgment = if is_short {
            by_name
        } else {
            self.judge_further_orders(by_name, failed, false, budget)
        };
        if !matches!(judgment, Judgment::Succeeds | Judgment::NotModeled)
            || self.layout.simulator.checks_capacity() && !self.may_fill_all_hosts(failed, largest)
        {
            return judgment;
        }
        let found = self
            .undirected_models()
            .find_map(|model| self.fault_with_largest_last(model, failed, largest, is_short));
        found.map_or(judgment, |found| Judgment::in_some_order(Box::new(found)))
    }

    fn restarting(&self, failed: &[HostIndex]) -> impl Iterator<Item = &RestartBatch<'_>> {
        failed.iter().flat_map(|host| &self.layout.batches[*host])
    }

    /// Whether each restarting VM can use most of the surviving hosts.
    fn has_loose_rules(&self, failed: &[HostIndex]) -> bool {
        let survivors = self.layout.hard.open_hosts().count().saturating_sub(failed.len());
        self.restarting(failed).all(|RestartBatch { claim, preferred, .. }| {
            let rules = claim.exclusions.iter();
            let blocked: usize =
                rules.map(|rule| self.layout.blocked_by_group[*rule as usize]).sum();
            claim.allowed.is_none()
                && claim.demand[Dimension::GpuParts] == 0
                && preferred.is_empty()
                && 2 * blocked < survivors
        })
    }

    /// Whether the other restarting VMs have the memory to leave no host for the largest.
    fn may_fill_all_hosts(&self, failed: &[HostIndex], largest: i64) -> bool {
        let free = &self.layout.hard;
        let survivors = free.open_hosts().filter(|host| !failed.contains(host));
        let slack: i64 =
            survivors.map(|host| (free.on_host(host)[Dimension::Memory] - largest).max(0)).sum();
        self.restarting(failed).map(RestartBatch::memory).sum::<i64>() - largest > slack
    }

    /// The least memory that the restarts leave on a surviving host.
    fn margin(&self, prediction: &Prediction) -> i64 {
        let layout = &self.layout;
        let hosts = layout.cluster.host_indices();
        let mut free: Vec<i64> =
            hosts.map(|host| layout.hard.on_host(host)[Dimension::Memory]).collect();
        for &(vm, host) in &prediction.restarts {
            if let Some(host) = host {
                free[host] -= layout.restart_memory()[vm.position()];
            }
        }
        let survivors = layout.hard.open_hosts().filter(|host| !prediction.failed.contains(host));
        survivors.map(|host| free[host]).min().unwrap_or(0)
    }

    /// An unsuccessful recovery in which the largest VM of each priority starts after the others.
    /// With `is_short`, the others are not shuffled.
    fn fault_with_largest_last(
        &self,
        model: &SchedulerModel,
        failed: &[HostIndex],
        largest: i64,
        is_short: bool,
    ) -> Option<Prediction> {
        let (layout, budget) = (&self.layout, &mut Budget::new(true));
        let memory = |vm: &VmIndex| layout.restart_memory()[vm.position()];
        let simulator = layout.simulator;
        let vms = self.restarting(failed).flat_map(|batch| layout.members(batch.unit));
        // Each entry has the negated memory in its high 64 bits, then the name's rank, and then the VM.
        let entry = |vm: VmIndex| {
            let rank = i128::from(simulator.orders[0].ranks[vm]);
            (i128::from(-memory(&vm)) << 64) + (rank << 32) + i128::from(vm.0)
        };
        let mut entries =
            Vec::from_iter(vms.filter(|vm| !simulator.has_known_turn(*vm)).map(entry));
        entries.sort_unstable();
        let mut starts = Vec::from_iter(entries.into_iter().map(|entry| VmIndex(entry as u32)));
        if memory(starts.first()?) == memory(starts.last()?) {
            return None;
        }
        let last = self.take_first_of_each_priority(&mut starts);
        let others = LazyCell::new(|| {
            let restarts = |vm: VmIndex| {
                layout.host_of(vm).is_some_and(|host| failed.contains(&host))
                    && layout.is_managed(vm)
            };
            let mut others = self.unordered_vms(model, failed);
            others.retain(|vm| !restarts(*vm));
            others
        });
        let mut run = |starts: &[VmIndex]| {
            let starts = [starts, &last].concat();
            if let (SchedulerModel::Pacemaker(settings), Some(cib)) = (model, &self.cib)
                && let Some(prediction) =
                    pacemaker::simulate_with_last(layout, cib, &starts, failed, *settings, budget)
            {
                return Some(prediction);
            }
            self.run_in(model, &[&others[..], &starts].concat(), failed, budget)
        };
        let leveled = run(&starts)?;
        if !leveled.succeeds() {
            return Some(leveled);
        }
        let is_narrow = match model {
            SchedulerModel::Pacemaker(settings) => settings.strategy != Strategy::Balanced,
            _ => self.margin(&leveled) < largest * NARROW_MARGIN_PERCENT / 100,
        };
        (is_narrow && !is_short).then_some(())?;
        let mut shuffler = Shuffler::new(starts);
        (0..SHUFFLED_ORDERS)
            .filter_map(|_| run(shuffler.shuffle()))
            .find(|prediction| !prediction.succeeds())
    }

    /// Proxmox VE has no priorities, so only the very first VM is taken there.
    fn take_first_of_each_priority(&self, vms: &mut Vec<VmIndex>) -> Vec<VmIndex> {
        let mut seen = Vec::new();
        let is_first = |vm: &mut VmIndex| {
            let priority = self.cib.is_some().then_some(self.layout.cluster.vms[*vm].priority);
            let is_new = !seen.contains(&priority);
            seen.extend(is_new.then_some(priority));
            is_new
        };
        vms.extract_if(.., is_first).collect()
    }
}
