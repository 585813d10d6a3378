//! The verdict for the cluster during each wave of a rolling update.
//!
//! The first wave is assessed like any other recommendation. Later waves update that result in place, unless a move
//! changes more than a VM's host, as it does for replicas.
//!
//! Invariant: a result is reused only if every unit runs in both waves. If the update is not
//! possible, the wave is assessed from scratch.

use std::cell::Cell;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::Summary;
use headroom_model::base::problem::Problem;
use headroom_model::edit::move_member;
use headroom_model::model::{HostState, Plan, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::settings::storage_memory::is_controller;
use headroom_solver::cluster::{HostIndex, Placement, PlanRules, Vm};
use headroom_solver::packing::budget;

use crate::advice::recommendation::record::moves_to;
use crate::advice::recommendation::{Assessed, Change};

/// Assesses the waves of one rolling update, reusing the previous wave's result where possible.
pub struct WaveVerdicts<'a> {
    plan: &'a Plan,
    assessment: &'a Assessment,
    effort: Effort,
    /// Whether nothing in the plan's rules depends on where its VMs run.
    is_relocatable: bool,
    /// The result for the last wave in which all VMs ran.
    pub previous: Cell<Option<Box<Assessed>>>,
}

impl<'a> WaveVerdicts<'a> {
    /// Starts without a previous wave.
    pub fn new(plan: &'a Plan, assessment: &'a Assessment, effort: Effort) -> WaveVerdicts<'a> {
        let is_relocatable = plan.pacemaker.is_none()
            && assessment.cluster.apart.is_empty()
            && PlanRules::from_plan(plan).merged_location_affinity().iter().all(Option::is_none);
        WaveVerdicts { plan, assessment, effort, is_relocatable, previous: Cell::new(None) }
    }

    /// The verdict for this number of failures, while these hosts are off and the VMs are in this placement.
    pub fn summary(
        &self,
        hosts: &[HostIndex],
        placement: &Placement,
        failures: u32,
    ) -> Result<Summary, Problem> {
        if !self.is_relocatable || placement.0.contains(&None) {
            return Ok(self.assess(hosts, placement, failures)?.summary);
        }
        let updated = self
            .previous
            .take()
            .and_then(|previous| self.update(previous, hosts, placement, failures));
        let result =
            updated.map_or_else(|| self.assess(hosts, placement, failures).map(Box::new), Ok)?;
        let summary = result.summary.clone();
        self.previous.set((result.assessment.placement == *placement).then_some(result));
        Ok(summary)
    }

    /// Assesses a wave from scratch, by applying its moves and power-offs to the plan.
    pub fn assess(
        &self,
        hosts: &[HostIndex],
        placement: &Placement,
        failures: u32,
    ) -> Result<Assessed, Problem> {
        let cluster = &self.assessment.cluster;
        // A VM that is shut down stays on its host.
        let unit_hosts = placement
            .0
            .iter()
            .zip(&self.assessment.placement.0)
            .map(|(during, before)| during.or(*before));
        let mut changes = moves_to(self.plan, cluster, &Placement(unit_hosts.collect()));
        changes
            .extend(hosts.iter().map(|host| Change::PowerOff { host: cluster.host_name(*host) }));
        changes
            .push(Change::Set { key: "policy.tolerate".to_owned(), value: failures.to_string() });
        Assessed::quick(self.plan, &changes, self.effort)
    }

    /// Updates another wave's result for this wave. Returns `None` if a full assessment is needed.
    fn update(
        &self,
        mut result: Box<Assessed>,
        hosts: &[HostIndex],
        placement: &Placement,
        failures: u32,
    ) -> Option<Box<Assessed>> {
        let (plan, cluster) = (&mut result.plan, &result.assessment.cluster);
        for host in cluster.host_indices() {
            let group = &mut plan.hosts[cluster.host(host).group];
            group.state = if hosts.contains(&host) {
                (group.count == 1).then_some(HostState::Offline)?
            } else {
                self.plan.hosts[self.assessment.cluster.host(host).group].state
            };
        }
        for (unit, host) in
            cluster.units.iter().zip(&placement.0).filter(|(unit, host)| unit.home != **host)
        {
            for vm in unit.vms.iter().map(|vm| &cluster.vms[*vm]) {
                set_host(&mut plan.vms[vm.group], vm, cluster.host_name((*host)?))?;
            }
        }
        plan.policy.tolerate = Some(failures);
        let (plan, previous) = (&result.plan, result.assessment);
        result.assessment = budget::trial(|| previous.relocated(plan, placement, self.effort));
        result.summary = result.assessment.summary();
        Some(result)
    }
}

/// Moves one VM of a group. Returns `None` if the move would also change its allowed hosts or a
/// host's reserve.
fn set_host(group: &mut VmGroup, vm: &Vm, host: String) -> Option<()> {
    if group.host_bound || !group.copies_on.is_empty() || is_controller(&group.name) {
        return None;
    }
    move_member(group, vm.member, &host);
    Some(())
}
