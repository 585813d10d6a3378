//! Judges a failure whose start order the plan does not specify.
//!
//! For a scheduler that counts VMs, `counting` bounds every order and constructs the worst. Other
//! schedulers are left to `weighing`.
//!
//! Invariant: a reported failure comes from a simulation. It is certain only if no order that was
//! tried succeeds.

use headroom_solver::cluster::{HostIndex, VmIndex};

use super::{Engine, Judgment, SchedulerModel};
use crate::scheduler::budget::Budget;
use crate::scheduler::counting::CountedRecovery;
use crate::scheduler::order::Shuffler;
use crate::scheduler::pacemaker::{self, Settings};
use crate::scheduler::prediction::Prediction;

/// An order is constructed for at most this many hosts that may be overloaded.
const MAX_CONSTRUCTED_ORDERS: usize = 3;
/// If the bound is not tight, all orders of up to this many VMs are simulated.
const MAX_PERMUTED_VMS: usize = 5;
/// A failure of a specified scheduler is certain only if it also occurs in this many shuffled orders.
const SHUFFLED_ORDERS: usize = 24;
/// The steps of reordering Pacemaker's configuration, for each VM.
const CIB_STEPS_PER_VM: usize = 4;

impl Engine<'_> {
    /// Judges every order of a scheduler that counts VMs. Returns `None` if the order cannot cause an
    /// overload, but the recovery must still be simulated.
    pub(in crate::scheduler) fn judge_worst_order(
        &self,
        failed: &[HostIndex],
        is_sequence: bool,
        budget: &mut Budget,
    ) -> Option<Judgment> {
        let layout = &self.layout;
        layout.simulator.takes_worst_order().then_some(())?;
        let (mut is_complete, mut is_proved) = (true, true);
        for model in self.undirected_models() {
            let mut counted = self.counted(model, failed, is_sequence)?;
            if budget.spend(counted.steps()).is_none() {
                return Some(Judgment::OverBudget);
            }
            is_complete &= counted.is_complete;
            let overloads = counted.worst_overloads(MAX_CONSTRUCTED_ORDERS);
            if overloads.is_empty() && !counted.is_doubtful {
                continue;
            }
            let unordered = self.unordered_vms(model, failed);
            for overload in &overloads {
                let order = self.around(&counted.order_for(overload), &unordered, overload.host);
                if let Some(judgment) = self.fault_in(model, &order, failed, budget) {
                    return Some(judgment);
                }
            }
            if unordered.len() > MAX_PERMUTED_VMS || is_sequence {
                is_proved = false;
                continue;
            }
            is_complete = false;
            for order in permutations(&unordered) {
                if let Some(judgment) = self.fault_in(model, &order, failed, budget) {
                    return Some(judgment);
                }
            }
        }
        if is_proved { is_complete.then_some(Judgment::Succeeds) } else { Some(Judgment::Unproved) }
    }

    /// Whether [`Engine::judge`] gives [`Judgment::Succeeds`]. This constructs no order that fails.
    pub(in crate::scheduler) fn succeeds(&self, failed: &[HostIndex], budget: &mut Budget) -> bool {
        let restarts: usize = failed.iter().map(|host| self.layout.batches[*host].len()).sum();
        let mut by_counting = || {
            let simulator = self.layout.simulator;
            let has_many_orders = simulator.without_known_turn().len()
                == self.layout.cluster.vms.len()
                && restarts > MAX_PERMUTED_VMS;
            (simulator.takes_worst_order() && has_many_orders).then_some(())?;
            self.undirected_models().next()?;
            let mut is_complete = true;
            for model in self.undirected_models() {
                let mut counted = self.counted(model, failed, false)?;
                if budget.spend(counted.steps()).is_none()
                    || counted.is_doubtful
                    || counted.has_overload()
                {
                    return Some(false);
                }
                is_complete &= counted.is_complete;
            }
            is_complete.then_some(true)
        };
        by_counting()
            .unwrap_or_else(|| matches!(self.judge(failed, false, budget), Judgment::Succeeds))
    }

    fn counted(
        &self,
        model: &SchedulerModel,
        failed: &[HostIndex],
        is_sequence: bool,
    ) -> Option<CountedRecovery<'_>> {
        match model {
            SchedulerModel::Proxmox(manager) => Some(manager.counted(&self.layout, failed)),
            SchedulerModel::Pacemaker(settings) => {
                Some(self.cib.as_ref()?.counted(&self.layout, failed, *settings, is_sequence))
            }
            _ => None,
        }
    }

    /// Determines whether a possible failure depends on the start order, or is certain.
    pub(in crate::scheduler) fn settle_order(
        &self,
        judgment: Judgment,
        budget: &mut Budget,
    ) -> Judgment {
        let mut found = match judgment {
            Judgment::MayFail(found) if found.depends_on_order => found,
            other => return other,
        };
        let failed = &found.failed;
        if (0..self.order_count()).any(|order| self.succeeds_in(order, failed))
            || self.layout.simulator.effective.is_stated
                && self.may_succeed_shuffled(failed, budget)
        {
            return Judgment::MayFail(found);
        }
        match self.judge_by(&self.models, 0, failed, false, budget) {
            certain @ Judgment::Fails(_) => certain,
            _ => {
                found.depends_on_order = false;
                Judgment::MayFail(found)
            }
        }
    }

    fn may_succeed_shuffled(&self, failed: &[HostIndex], budget: &mut Budget) -> bool {
        let Some(model) = self.undirected_models().next() else {
            return false;
        };
        let mut shuffler = Shuffler::new(self.unordered_vms(model, failed));
        (0..SHUFFLED_ORDERS).any(|_| {
            self.run_in(model, shuffler.shuffle(), failed, budget)
                .is_none_or(|prediction| prediction.succeeds())
        })
    }

    /// The VMs whose unknown turn can change this recovery, by name.
    pub(super) fn unordered_vms(
        &self,
        model: &SchedulerModel,
        failed: &[HostIndex],
    ) -> Vec<VmIndex> {
        let layout = &self.layout;
        if let SchedulerModel::Proxmox(manager) = model {
            let vms = manager.recovery_order(layout, failed, 0);
            return vms.filter(|vm| !layout.simulator.has_known_turn(*vm)).collect();
        }
        let mut vms = layout.simulator.without_known_turn().to_vec();
        if layout.hosted_vm_count() < layout.cluster.vms.len() {
            vms.retain(|vm| layout.host_of(*vm).is_some());
        }
        vms
    }

    /// Completes an order of starts. The running VMs of `host` come last, and all others first.
    fn around(&self, starts: &[VmIndex], unordered: &[VmIndex], host: HostIndex) -> Vec<VmIndex> {
        let mut is_first = vec![true; self.layout.cluster.vms.len()];
        for vm in starts {
            is_first[*vm] = false;
        }
        let (mut order, mut last) = (Vec::with_capacity(unordered.len()), Vec::new());
        for &vm in unordered.iter().filter(|vm| is_first[**vm]) {
            if self.layout.host_of(vm) == Some(host) { &mut last } else { &mut order }.push(vm);
        }
        order.extend_from_slice(starts);
        order.append(&mut last);
        order
    }

    /// The judgment for one order, unless the recovery succeeds in it.
    fn fault_in(
        &self,
        model: &SchedulerModel,
        order: &[VmIndex],
        failed: &[HostIndex],
        budget: &mut Budget,
    ) -> Option<Judgment> {
        match self.run_in(model, order, failed, budget) {
            Some(prediction) if prediction.succeeds() => None,
            Some(prediction) => Some(Judgment::in_some_order(Box::new(prediction))),
            None => Some(Judgment::OverBudget),
        }
    }

    /// The outcome with the [`Engine::unordered_vms`] in this order. `None` if the budget runs out.
    pub(super) fn run_in(
        &self,
        model: &SchedulerModel,
        order: &[VmIndex],
        failed: &[HostIndex],
        budget: &mut Budget,
    ) -> Option<Prediction> {
        let layout = &self.layout;
        match model {
            SchedulerModel::Proxmox(manager) => {
                let mut queue = Vec::new();
                if layout.simulator.without_known_turn().len() < layout.cluster.vms.len() {
                    let all = manager.recovery_order(layout, failed, 0);
                    queue.extend(all.filter(|vm| layout.simulator.has_known_turn(*vm)));
                }
                queue.extend_from_slice(order);
                budget.spend((queue.len() + 1) * layout.cluster.hosts.len())?;
                Some(manager.simulate(layout, failed, queue.into_iter()))
            }
            SchedulerModel::Pacemaker(settings) => {
                budget.spend(CIB_STEPS_PER_VM * layout.cluster.vms.len())?;
                pacemaker::simulate_in(layout, self.cib.as_ref()?, order, failed, *settings, budget)
            }
            _ => self.run(model, 0, failed, budget),
        }
    }

    /// The simulated models, with Pacemaker's rules in one direction only.
    pub(super) fn undirected_models(&self) -> impl Iterator<Item = &SchedulerModel> {
        self.models.iter().filter(|model| {
            matches!(
                model,
                SchedulerModel::Proxmox(_)
                    | SchedulerModel::Pacemaker(Settings { reversed: 0, .. })
            )
        })
    }
}

/// All orders of a few VMs, numbered in the factorial base.
fn permutations(vms: &[VmIndex]) -> impl Iterator<Item = Vec<VmIndex>> {
    (0..(1..=vms.len()).product()).map(|mut number: usize| {
        let mut order = vms.to_vec();
        for end in 1..order.len() {
            order.swap(end, number % (end + 1));
            number /= end + 1;
        }
        order
    })
}
