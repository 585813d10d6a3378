//! Judges the unknown start order of a scheduler that weighs memory.
//!
//! Such a scheduler levels the hosts, so the hardest order levels them best and then starts the
//! largest VM. A sample of orders finds most faults, but it never lets a recovery pass alone. That
//! takes one of these:
//!
//! - The VMs without a known turn have so few distinct orders that all are simulated.
//! - On Pacemaker, the guarantee holds, which covers any order and any choice of hosts. If a VM can
//!   displace a running one, `pacemaker::bound` takes its place. Priorities and owners need only the
//!   guarantee and a sample, in which the running VMs are shuffled too. The `minimal` strategy also has
//!   the bound in `pacemaker::first_fit`.
//! - On Proxmox VE, perfectly leveled nodes have room for the largest VM (`proxmox::leveling`). Where
//!   rules or CPU shares can outweigh memory, the sampled orders must also leave a margin.
//!
//! Invariant: the order by name is always simulated.

use headroom_model::model::Scheduler;
use headroom_solver::cluster::{Dimension, HostIndex};

use super::runner::Runner;
use super::starts::Starts;
use super::{Engine, Judgment, SchedulerModel};
use crate::scheduler::bound::Bound;
use crate::scheduler::budget::Budget;
use crate::scheduler::guarantee::{self, Guarantee};
use crate::scheduler::layout::RestartBatch;
use crate::scheduler::pacemaker::first_fit;
use crate::scheduler::proxmox::Leveling;

/// If every node keeps this percentage of the scale of a recovery free, one order suffices.
const WIDE_MARGIN_PERCENT: i64 = 150;
/// The shuffled orders of a sample.
const SHUFFLED_ORDERS: usize = 16;
/// The same on Pacemaker, or if each leaves half the scale free.
const FEW_ORDERS: usize = 2;
/// All distinct orders are simulated only if they start at most this many VMs in total.
const MAX_EXHAUSTIVE_STARTS: usize = 1_500;

/// What is known about the orders that were not simulated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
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
        let mut margin = i64::MAX;
        let by_name =
            self.judge_observing(&self.models, 0, failed, false, budget, &mut |prediction| {
                margin = margin.min(prediction.least_free_memory(&self.layout));
            });
        if !matches!(by_name, Judgment::Succeeds | Judgment::NotModeled) {
            return by_name;
        }
        let is_wide = self.balances_memory()
            && self.has_loose_rules(failed)
            && margin >= self.scale(failed) * WIDE_MARGIN_PERCENT / 100;
        let cover = if is_wide { Cover::Full } else { self.cover(failed, budget) };
        if cover == Cover::Full {
            return by_name;
        }
        // A failure of several hosts is one of many, and the sample has the hardest order anyway.
        let judgment = match failed {
            [_] => self.judge_further_orders(by_name, failed, false, budget),
            _ => by_name,
        };
        match judgment {
            judgment @ (Judgment::Succeeds | Judgment::NotModeled) => {
                self.test_orders(failed, cover, budget).err().unwrap_or(judgment)
            }
            judgment => judgment,
        }
    }

    /// Simulates the orders that `cover` leaves open. The error is the judgment if they do not all succeed.
    fn test_orders(
        &self,
        failed: &[HostIndex],
        cover: Cover,
        budget: &mut Budget,
    ) -> Result<(), Judgment> {
        let (starts, is_interleaved) = (Starts::new(&self.layout, failed), self.is_interleaved());
        if starts.are_alike() && !is_interleaved {
            return Ok(());
        }
        let max_starts = MAX_EXHAUSTIVE_STARTS / self.models.len().min(4);
        let orders = starts.distinct_orders(max_starts);
        // Without a bound, the sample only looks for an order to report.
        let shuffles = if cover == Cover::None { 0 } else { SHUFFLED_ORDERS };
        let mut is_covered = cover == Cover::WithSample;
        for model in self.undirected_models() {
            let runner = Runner::new(self, model, failed);
            is_covered &= self.sample(runner.sample(&starts, budget).take(1 + shuffles), failed)?;
            if is_interleaved && (is_covered || orders.is_some()) {
                let affordable = MAX_EXHAUSTIVE_STARTS / self.layout.cluster.vms.len().max(1);
                runner.shuffle_all(affordable.min(SHUFFLED_ORDERS), budget)?;
            }
        }
        if is_covered {
            return Ok(());
        }
        let Some(orders) = orders else {
            let clears = |bound: Option<Bound>| bound.is_some_and(|bound| bound.clears(failed));
            let is_proved = self.cib.is_none()
                && (clears(self.bound(failed.len())) || clears(self.peak_bound(failed.len())));
            return if is_proved { Ok(()) } else { Err(Judgment::Unproved) };
        };
        let is_settled =
            |model: &&SchedulerModel| matches!(model, SchedulerModel::SettledPacemaker(_));
        for model in self.models.iter().filter(|model| !is_settled(model)) {
            let runner = Runner::new(self, model, failed);
            orders.iter().try_for_each(|order| runner.run(order, budget).map(drop))?;
        }
        Ok(())
    }

    /// Returns whether the sampled orders leave the margin that the scheduler needs: on Proxmox VE, twice
    /// the greatest difference between them, and at least the smallest VM.
    fn sample(
        &self,
        margins: impl Iterator<Item = Result<i64, Judgment>>,
        failed: &[HostIndex],
    ) -> Result<bool, Judgment> {
        let (mut least, mut most) = (i64::MAX, 0);
        for (count, margin) in margins.enumerate() {
            let margin = margin?;
            (least, most) = (least.min(margin), most.max(margin));
            if count >= FEW_ORDERS && (self.cib.is_some() || 2 * least >= self.scale(failed)) {
                return Ok(true);
            }
        }
        let smallest = self.restarting(failed).map(RestartBatch::memory).min().unwrap_or(0);
        Ok(least >= (2 * (most - least)).max(smallest))
    }

    /// The amount of memory by which the order can plausibly change a host's load: the largest
    /// restarting VM, or one host's share of all of them.
    fn scale(&self, failed: &[HostIndex]) -> i64 {
        let sizes = || self.restarting(failed).map(RestartBatch::memory);
        let survivors = self.layout.hard.open_hosts().count().saturating_sub(failed.len());
        sizes().max().unwrap_or(0).max(sizes().sum::<i64>() / survivors.max(1) as i64)
    }

    /// Whether Pacemaker may take a running VM after a restarting one, at a turn that is not known.
    fn is_interleaved(&self) -> bool {
        let unordered = self.layout.simulator.without_known_turn();
        self.may_displace() && unordered.len() == self.layout.cluster.vms.len()
    }

    fn cover(&self, failed: &[HostIndex], budget: &mut Budget) -> Cover {
        let Some(cib) = &self.cib else {
            let cover = |model: &SchedulerModel| match model {
                SchedulerModel::Proxmox(manager) => match manager.leveling(&self.layout, failed) {
                    Leveling::Fits if self.restarting(failed).all(is_free) => Cover::Full,
                    Leveling::MayOverload => Cover::None,
                    _ => Cover::WithSample,
                },
                _ => Cover::None,
            };
            return self.models.iter().map(cover).max().unwrap_or(Cover::None);
        };
        let bound = self.is_interleaved().then(|| self.bound(failed.len())).flatten();
        if bound.as_ref().is_some_and(|bound| bound.clears(failed)) {
            return Cover::Full;
        }
        if self.layout.simulator.effective.scheduler == Scheduler::PacemakerMinimal
            && self.is_covered_by_guarantee()
            && self.restarting(failed).all(is_free)
            && first_fit::holds(&self.layout, failed)
        {
            return Cover::Full;
        }
        if bound.is_some() && cib.rule_count() > 0 {
            return Cover::None;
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
}

/// Whether no rule, preference or GPU limits where a batch starts.
fn is_free(RestartBatch { claim, preferred, sole_vm, .. }: &RestartBatch) -> bool {
    claim.allowed.is_none()
        && claim.exclusions.is_empty()
        && claim.demand[Dimension::GpuParts] == 0
        && preferred.is_empty()
        && sole_vm.is_some()
}
