//! VMs with more vCPUs than any host can run after the target's failures.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_solver::cluster::VmIndex;

use super::super::recommendation::{Baseline, record};
use super::action::Action;
use super::fix::Fix;
use super::part::Part;
use super::trial::{Allowed, Trial};

/// At least one such VM.
pub(super) struct WideVms {
    pub(super) vms: Vec<VmIndex>,
    /// The most vCPUs that a remaining host can run.
    pub(super) limit: u32,
    /// The plan in which the VMs have that many.
    pub(super) reduced: Plan,
}

impl WideVms {
    pub(super) fn find(baseline: Baseline) -> Option<WideVms> {
        let cluster = &baseline.assessment.cluster;
        let most_vcpus = |host: &_| cluster.host(*host).most_vcpus;
        let units = cluster.failure_units.iter();
        let mut limits =
            Vec::from_iter(units.filter_map(|unit| unit.hosts.iter().map(most_vcpus).max()));
        sort_by_key(&mut limits, |limit| Reverse(*limit));
        let limit = *limits.get(cluster.failures as usize)?;
        let (mut vms, mut reduced) = (Vec::new(), baseline.plan.clone());
        for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
            if vm.restarts && baseline.plan.vms[vm.group].vcpus > limit {
                reduced.vms[vm.group].vcpus = limit;
                vms.push(index);
            }
        }
        (!vms.is_empty()).then_some(WideVms { vms, limit, reduced })
    }
}

/// The start, followed by fewer vCPUs for such VMs. `None` if the cluster would still need a purchase.
pub(super) fn reduction(trial: Trial, start: &Action) -> Option<Action> {
    let baseline = start.baseline(trial.baseline.effort);
    let wide = WideVms::find(baseline)?;
    let vms = wide.vms.iter().map(|vm| baseline.assessment.cluster.vm_name(*vm)).collect();
    let fix = Fix::ReduceVcpus { vms, vcpus: wide.limit };
    let part = Part::new(fix, record::settings(baseline.plan, &wide.reduced));
    Some(trial.finished(trial.passing(start, part, Allowed::Placement)?))
}
