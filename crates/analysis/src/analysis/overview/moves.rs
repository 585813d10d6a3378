//! The answer to where the VMs should run.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::Overview;
use crate::advice::moves::{Move, MoveTime};
use crate::advice::recommendation::Advised;
use crate::analysis::{PlacementGoal, Unchanged};

/// One move of a VM, or of VMs that must share a host.
#[derive(Clone, Copy)]
pub struct ProposedMove<'a> {
    cluster: &'a Cluster,
    step: &'a Move,
}

impl<'a> ProposedMove<'a> {
    /// The names of the VMs.
    pub fn vms(self) -> Vec<String> {
        self.cluster.unit(self.step.unit).vms.iter().map(|vm| self.cluster.vm_name(*vm)).collect()
    }

    /// The host that they leave.
    pub fn source(self) -> String {
        self.cluster.host_name(self.step.from)
    }

    /// The host that they move to.
    pub fn target(self) -> String {
        self.cluster.host_name(self.step.to)
    }

    /// The method, the duration and the downtime.
    pub fn time(self) -> MoveTime {
        self.step.time
    }

    /// The move, with the cluster that its indices refer to.
    pub fn step(self) -> (&'a Cluster, &'a Move) {
        (self.cluster, self.step)
    }
}

impl<'a> Overview<'a> {
    /// How freely the VMs can be placed. `None` unless the cluster is Safe or Tight.
    pub fn placement_freedom(self) -> Option<&'a PlacementFreedom> {
        let compute = || self.assessment.placement_freedom(self.plan());
        self.analysis.results.placement_freedom.get_or_init(compute).as_ref()
    }

    /// The same after the [moves](Self::moves) and with the [proposed hosts](Self::proposed_hosts), and no other change.
    pub fn freedom_after_moves(self) -> Option<&'a PlacementFreedom> {
        match self.second_plan() {
            None => self.placement_freedom(),
            Some(second) if second.fix().only_moves_vms() => second.overview().placement_freedom(),
            Some(_) => self.status_after_moves().recovers().then_some(&PlacementFreedom::Tested),
        }
    }

    /// The fewest moves found, in order. Empty if none is needed, none helps, or the current hosts
    /// are unknown. Moves that are safe only with the other steps of a fix are part of that fix.
    pub fn moves(self) -> Vec<ProposedMove<'a>> {
        let Some(route) = self.placement().ok().and_then(|change| change.route()) else {
            return Vec::new();
        };
        let cluster = &route.assessment.cluster;
        route.moves.steps.iter().map(|step| ProposedMove { cluster, step }).collect()
    }

    /// The name and the proposed host of each VM whose current host is unknown.
    pub fn proposed_hosts(self) -> Vec<(String, String)> {
        let (cluster, Ok(change)) = (&self.assessment.cluster, self.placement()) else {
            return Vec::new();
        };
        let (placement, mut hosts) = (change.placement_in(cluster), Vec::new());
        for (index, vm) in (0..).zip(&cluster.vms).filter(|(_, vm)| vm.current_host().is_none()) {
            if let Some(host) = vm.unit.and_then(|unit| placement.host_of(unit)) {
                hosts.push((cluster.vm_name(VmIndex(index)), cluster.host_name(host)));
            }
        }
        hosts
    }

    /// The status with [`Overview::moves`] and [`Overview::proposed_hosts`], and no other change.
    pub fn status_after_moves(self) -> SummaryStatus {
        self.placement().map_or_else(|_| self.status(), |change| change.after().status)
    }

    /// The checked change behind the moves, or why there is none.
    pub fn placement(self) -> Result<&'a Advised, &'a Unchanged> {
        self.placement_for(PlacementGoal::Fewest)
    }

    /// The same for any goal.
    pub fn placement_for(self, goal: PlacementGoal) -> Result<&'a Advised, &'a Unchanged> {
        self.analysis.placement_change(goal).unwrap_or(Err(&Unchanged::NotFound))
    }
}
