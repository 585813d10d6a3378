//! Predicts where the platform moves the VMs of a host that enters maintenance.
//!
//! Pacemaker and Proxmox VE choose hosts as after a failure. But no node is fenced, VMs migrate if
//! they can, and Proxmox VE leaves stopped guests where they are.

use headroom_model::model::Scheduler;
use headroom_solver::cluster::{Cluster, HostIndex, Placement};

use super::Simulator;
use super::budget::Budget;
use super::engine::{Engine, Judgment};
use super::layout::Layout;
use crate::migration::schedule::{DrainScheduler, PredictedDrain};

struct DrainSimulator(Simulator);

impl Simulator {
    /// The scheduler for drains, or `None` if its choices are unknown.
    pub fn for_drains(&self) -> Option<Box<dyn DrainScheduler>> {
        let is_known = !matches!(
            self.effective.scheduler,
            Scheduler::Any | Scheduler::Xapi | Scheduler::FewestGroups
        );
        is_known.then(|| {
            let mut simulator = self.clone();
            simulator.is_drain = true;
            Box::new(DrainSimulator(simulator)) as Box<dyn DrainScheduler>
        })
    }
}

impl DrainScheduler for DrainSimulator {
    fn predict(
        &self,
        cluster: &Cluster,
        placement: &Placement,
        hosts: &[HostIndex],
    ) -> Option<PredictedDrain> {
        let engine = Engine::new(Layout::new(&self.0, cluster, placement));
        let budget = &mut Budget::new(self.0.has_long_budget);
        let prediction = engine.predict(hosts, budget)?;
        let succeeds = prediction.succeeds()
            && matches!(
                engine.judge(hosts, false, budget),
                Judgment::Succeeds | Judgment::NotModeled
            );
        Some(PredictedDrain {
            rebooted: prediction.rebooted.iter().map(|(vm, _)| *vm).collect(),
            targets: [prediction.restarts, prediction.displaced].concat(),
            succeeds,
        })
    }
}
