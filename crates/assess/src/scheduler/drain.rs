//! Predicts where the platform moves the VMs of a host that enters maintenance.
//!
//! Pacemaker and Proxmox VE choose hosts as after a failure. But no node is fenced, VMs migrate if
//! they can, and Proxmox VE leaves stopped guests where they are.

use std::cell::RefCell;

use headroom_model::model::Scheduler;
use headroom_solver::cluster::{Cluster, HostIndex, Placement};

use super::Simulator;
use super::budget::Budget;
use super::engine::{Engine, Judgment};
use super::layout::Layout;
use crate::migration::schedule::{DrainScheduler, PredictedDrain};

/// A scheduler whose choices in a drain are known.
pub struct DrainSimulator(Simulator);

impl Simulator {
    /// The scheduler for drains, or `None` if its choices are unknown.
    pub fn for_drains(&self) -> Option<DrainSimulator> {
        let is_known = !matches!(
            self.effective.scheduler,
            Scheduler::Any | Scheduler::Xapi | Scheduler::FewestGroups
        );
        is_known.then(|| {
            let mut simulator = self.clone();
            simulator.is_drain = true;
            DrainSimulator(simulator)
        })
    }
}

impl DrainSimulator {
    /// Prepares the drains of a cluster.
    pub fn prepare<'a>(&'a self, cluster: &'a Cluster) -> impl DrainScheduler + 'a {
        Drains { simulator: &self.0, cluster, engine: RefCell::new(None) }
    }
}

struct Drains<'a> {
    simulator: &'a Simulator,
    cluster: &'a Cluster,
    /// The engine of the last drain. The placement of the next one differs by a few units at most.
    engine: RefCell<Option<Engine<'a>>>,
}

impl DrainScheduler for Drains<'_> {
    fn predict(&self, placement: &Placement, hosts: &[HostIndex]) -> Option<PredictedDrain> {
        let build = || Engine::new(Layout::owning(self.simulator, self.cluster, placement.clone()));
        let mut last = self.engine.borrow_mut();
        let engine = last.get_or_insert_with(build);
        let units = self.cluster.unit_indices().zip(placement.0.iter().copied());
        let changes = units.filter(|(unit, host)| engine.layout.placement.host_of(*unit) != *host);
        engine.set_hosts(Vec::from_iter(changes).into_iter());
        engine.predict_drain(hosts)
    }
}

impl Engine<'_> {
    fn predict_drain(&self, hosts: &[HostIndex]) -> Option<PredictedDrain> {
        let budget = &mut Budget::new(self.layout.simulator.has_long_budget);
        let prediction = self.predict(hosts, budget)?;
        let succeeds = prediction.succeeds()
            && matches!(
                self.judge(hosts, false, budget),
                Judgment::Succeeds | Judgment::NotModeled
            );
        Some(PredictedDrain {
            rebooted: prediction.rebooted.iter().map(|(vm, _)| *vm).collect(),
            targets: [prediction.restarts, prediction.displaced].concat(),
            succeeds,
        })
    }
}
