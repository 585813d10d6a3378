//! Judges the unknown start order of a scheduler that weighs memory.
//!
//! Such a scheduler levels the hosts, so the hardest order levels them best and then starts the
//! largest VM. A sample of orders finds most faults, but it never lets a recovery pass. That takes
//! one of these:
//!
//! - The VMs without a known turn are alike, or have so few distinct orders that all are simulated.
//! - On Pacemaker, the guarantee holds, which covers any order and any choice of hosts. If a VM can
//!   displace a running one, the turns of the running VMs matter too, and `pacemaker::bound` decides.
//! - On Proxmox VE, perfectly leveled nodes have room for the largest VM (`proxmox::leveling`). Where
//!   rules or CPU shares can outweigh memory, the sampled orders must also leave a margin.
//!
//! Invariant: the order by name is always simulated.

use std::cell::OnceCell;

use headroom_solver::cluster::{Dimension, HostIndex, VmIndex};

use super::starts::Starts;
use super::{Engine, Judgment, SchedulerModel};
use crate::scheduler::budget::Budget;
use crate::scheduler::guarantee::{self, Guarantee};
use crate::scheduler::layout::RestartBatch;
use crate::scheduler::order::Shuffler;
use crate::scheduler::pacemaker;
use crate::scheduler::prediction::Prediction;
use crate::scheduler::proxmox::Leveling;

/// If every host keeps this percentage of the largest restarting VM free, one order suffices.
const WIDE_MARGIN_PERCENT: i64 = 150;
/// The shuffled orders of a sample.
const SHUFFLED_ORDERS: usize = 12;
/// A sample ends after this many if they all leave half the largest VM free.
const FEW_ORDERS: usize = 2;
/// Up to this many distinct orders are all simulated, if nothing else decides.
const MAX_DISTINCT_ORDERS: usize = 200;
/// A failure of several hosts with more VMs than this is one of very many. On Proxmox VE, it skips
/// the orders by size.
const MAX_FULLY_SAMPLED_VMS: usize = 64;

/// What is known about the orders that were not simulated.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cover {
    /// A bound covers them.
    Full,
    /// It covers them if a sample has no fault and, on Proxmox VE, a margin.
    WithSample,
    None,
}

impl Engine<'_> {
    /// The worst result in any order.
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
        if !matches!(judgment, Judgment::Succeeds | Judgment::NotModeled) {
            return judgment;
        }
        let starts = Starts::new(&self.layout, failed);
        let is_interleaved = self.is_interleaved();
        if starts.are_alike() && !is_interleaved {
            return judgment;
        }
        let mut is_proved = true;
        for model in self.undirected_models() {
            let cover = self.cover(model, failed, budget);
            if cover == Cover::Full {
                continue;
            }
            let runner = Runner::new(self, model, failed);
            // Without a bound, the sample only looks for an order to report.
            let shuffles =
                if is_short || cover == Cover::None { FEW_ORDERS } else { SHUFFLED_ORDERS };
            let has_margin = match runner.sample(&starts, shuffles, largest) {
                Ok(margins) => self.cib.is_some() || is_enough(&margins),
                Err(fault) => return fault,
            };
            if cover == Cover::WithSample && has_margin {
                continue;
            }
            let orders = starts.distinct_orders(MAX_DISTINCT_ORDERS).filter(|_| !is_interleaved);
            let Some(orders) = orders else {
                is_proved = false;
                continue;
            };
            if let Some(fault) = orders.iter().find_map(|order| runner.run(order, budget).err()) {
                return fault;
            }
        }
        if is_proved { judgment } else { Judgment::Unproved }
    }

    /// Whether Pacemaker may take a running VM after a restarting one, at a turn that is not known.
    fn is_interleaved(&self) -> bool {
        let unordered = self.layout.simulator.without_known_turn();
        self.may_displace() && unordered.len() == self.layout.cluster.vms.len()
    }

    fn cover(&self, model: &SchedulerModel, failed: &[HostIndex], budget: &mut Budget) -> Cover {
        if let SchedulerModel::Proxmox(manager) = model {
            return match manager.leveling(&self.layout, failed) {
                Leveling::MayOverload => Cover::None,
                Leveling::Fits if self.restarting(failed).all(is_free) => Cover::Full,
                _ => Cover::WithSample,
            };
        }
        if self.is_interleaved()
            && let Some(bound) = self.bound(failed.len())
        {
            return if bound.clears(failed) { Cover::Full } else { Cover::None };
        }
        match guarantee::decide(&self.layout, failed, false, budget) {
            Guarantee::Holds if self.is_covered_by_guarantee() => Cover::Full,
            Guarantee::Holds => Cover::WithSample,
            _ => Cover::None,
        }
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
}

/// Whether no rule, preference or GPU limits where a batch starts.
fn is_free(RestartBatch { claim, preferred, sole_vm, .. }: &RestartBatch) -> bool {
    claim.allowed.is_none()
        && claim.exclusions.is_empty()
        && claim.demand[Dimension::GpuParts] == 0
        && preferred.is_empty()
        && sole_vm.is_some()
}

/// Whether the least of these margins is as large as their greatest difference.
fn is_enough(margins: &[i64]) -> bool {
    let (least, most) = (margins.iter().min(), margins.iter().max());
    least.zip(most).is_some_and(|(least, most)| *least >= most - least)
}

/// Simulates one failure in one model, with the restarting VMs in different orders.
struct Runner<'a, 'e> {
    engine: &'a Engine<'e>,
    model: &'a SchedulerModel,
    failed: &'a [HostIndex],
    /// The VMs without a known turn that do not restart.
    others: OnceCell<Vec<VmIndex>>,
}

impl<'a, 'e> Runner<'a, 'e> {
    fn new(engine: &'a Engine<'e>, model: &'a SchedulerModel, failed: &'a [HostIndex]) -> Self {
        Runner { engine, model, failed, others: OnceCell::new() }
    }

    /// The margin that an order leaves, or the judgment if the recovery does not succeed in it.
    fn run(&self, starts: &[VmIndex], budget: &mut Budget) -> Result<i64, Judgment> {
        let prediction = self.predict(starts, budget).ok_or(Judgment::OverBudget)?;
        if prediction.succeeds() {
            Ok(self.engine.margin(&prediction))
        } else {
            Err(Judgment::in_some_order(Box::new(prediction)))
        }
    }

    fn predict(&self, starts: &[VmIndex], budget: &mut Budget) -> Option<Prediction> {
        let Runner { engine, model, failed, .. } = *self;
        let layout = &engine.layout;
        if let (SchedulerModel::Pacemaker(settings), Some(cib)) = (model, &engine.cib)
            && let Some(prediction) =
                pacemaker::simulate_with_last(layout, cib, starts, failed, *settings, budget)
        {
            return Some(prediction);
        }
        let others = self.others.get_or_init(|| {
            let restarts = |vm: VmIndex| {
                layout.host_of(vm).is_some_and(|host| failed.contains(&host))
                    && layout.is_managed(vm)
            };
            let mut others = engine.unordered_vms(model, failed);
            others.retain(|vm| !restarts(*vm));
            others
        });
        engine.run_in(model, &[others, starts].concat(), failed, budget)
    }

    /// The margins of orders in which the largest VM of each priority starts after the others. The
    /// order by name has paid for runs of this size, so they do not count against the check's budget.
    fn sample(&self, starts: &Starts, shuffles: usize, largest: i64) -> Result<Vec<i64>, Judgment> {
        let budget = &mut Budget::new(true);
        let mut first = starts.largest_first().to_vec();
        let last = self.take_first_of_each_priority(&mut first);
        let mut run = |first: &[VmIndex]| self.run(&[first, &last].concat(), budget);
        let mut margins = vec![run(&first)?];
        let mut shuffler = Shuffler::new(first);
        for count in 0..shuffles {
            if count == FEW_ORDERS && margins.iter().all(|margin| 2 * margin >= largest) {
                break;
            }
            margins.push(run(shuffler.shuffle())?);
        }
        Ok(margins)
    }

    /// Proxmox VE has no priorities, so only the very first VM is taken there.
    fn take_first_of_each_priority(&self, vms: &mut Vec<VmIndex>) -> Vec<VmIndex> {
        let (engine, mut seen) = (self.engine, Vec::new());
        let is_first = |vm: &mut VmIndex| {
            let priority = engine.cib.is_some().then_some(engine.layout.cluster.vms[*vm].priority);
            let is_new = !seen.contains(&priority);
            seen.extend(is_new.then_some(priority));
            is_new
        };
        vms.extract_if(.., is_first).collect()
    }
}
