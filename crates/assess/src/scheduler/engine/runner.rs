//! Simulates one failure in one model, with the VMs in different orders.

use std::cell::OnceCell;
use std::iter::repeat_with;

use headroom_solver::cluster::{HostIndex, VmIndex};

use super::starts::Starts;
use super::{Engine, Judgment, SchedulerModel};
use crate::scheduler::budget::Budget;
use crate::scheduler::order::Shuffler;
use crate::scheduler::pacemaker;
use crate::scheduler::prediction::Prediction;

/// The failure and the model.
pub(super) struct Runner<'a, 'e> {
    engine: &'a Engine<'e>,
    model: &'a SchedulerModel,
    failed: &'a [HostIndex],
    /// The VMs without a known turn that do not restart.
    others: OnceCell<Vec<VmIndex>>,
}

impl<'a, 'e> Runner<'a, 'e> {
    pub(super) fn new(
        engine: &'a Engine<'e>,
        model: &'a SchedulerModel,
        failed: &'a [HostIndex],
    ) -> Self {
        Runner { engine, model, failed, others: OnceCell::new() }
    }

    /// The margin that an order leaves, or the judgment if the recovery does not succeed in it.
    pub(super) fn run(&self, starts: &[VmIndex], budget: &mut Budget) -> Result<i64, Judgment> {
        self.margin(self.predict(starts, budget))
    }

    fn margin(&self, prediction: Option<Prediction>) -> Result<i64, Judgment> {
        match prediction.ok_or(Judgment::OverBudget)? {
            outcome if outcome.succeeds() => Ok(outcome.least_free_memory(&self.engine.layout)),
            outcome => Err(Judgment::in_some_order(Box::new(outcome))),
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

    /// The margins of orders in which the largest VM of each priority starts after the others. On Proxmox VE,
    /// every second order is wholly random, because CPU shares can send an early VM to a full node.
    pub(super) fn sample(
        &self,
        starts: &Starts,
        budget: &mut Budget,
    ) -> impl Iterator<Item = Result<i64, Judgment>> {
        let (first, last) = starts.split_off_largest();
        let (mut shuffler, shuffled) = (Shuffler::new(first.clone()), first.clone());
        let orders = [first].into_iter().chain(repeat_with(move || shuffler.shuffle().to_vec()));
        let mut whole = Shuffler::new([shuffled, last.clone()].concat());
        let mixes = matches!(self.model, SchedulerModel::Proxmox(_));
        orders.enumerate().map(move |(count, first)| match count % 2 {
            1 if mixes => self.run(whole.shuffle(), budget),
            _ => self.run(&[&first[..], &last].concat(), budget),
        })
    }

    /// Simulates this many orders in which the running VMs are shuffled too.
    pub(super) fn shuffle_all(&self, orders: usize, budget: &mut Budget) -> Result<(), Judgment> {
        let Runner { engine, model, failed, .. } = *self;
        let mut shuffler = Shuffler::new(engine.unordered_vms(model, failed));
        (0..orders).try_for_each(|_| {
            self.margin(engine.run_in(model, shuffler.shuffle(), failed, budget)).map(drop)
        })
    }
}
