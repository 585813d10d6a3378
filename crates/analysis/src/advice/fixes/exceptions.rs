//! The rules and the few large VMs that can force a purchase although the memory sum suffices.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_assess::assess::exhausted_rules::exhausted_rules;
use headroom_solver::cluster::{Cluster, Dimension, VmIndex};

use super::super::recommendation::Baseline;
use crate::capacity::memory_sum::MemorySum;

/// A VM is large if it needs more than this fraction of the largest host.
const LARGE_VM_DIVISOR: i64 = 4;
/// More VMs than this, or than half of all, are the workload, and not an exception in it.
const MAX_LARGE_VMS: usize = 3;
/// In a cluster that is fuller after the failures, a large VM is not the only cause.
const MAX_PERCENT: u64 = 85;

/// Whether the memory sum suffices, and a rule or a few large VMs are what needs more.
pub(super) fn force_purchase(baseline: Baseline) -> bool {
    let (assessment, sum) = (baseline.assessment, MemorySum::new(baseline.assessment));
    let is_roomy = sum.percent().is_some_and(|percent| percent <= MAX_PERCENT);
    sum.shortfall().is_none()
        && (assessment.oversized_vm().is_some()
            || largest_vms(&assessment.cluster)
                .is_some_and(|vms| is_roomy || fits_on_too_few_hosts(&assessment.cluster, vms[0]))
            || !blocking_rules(baseline).is_empty())
}

/// Whether the tolerated failures can take away every host that is large enough for this VM.
fn fits_on_too_few_hosts(cluster: &Cluster, vm: VmIndex) -> bool {
    let needed = cluster.vms[vm.position()].claim.demand[Dimension::Memory];
    let hosts = cluster.hosts_in_service();
    let large = hosts.filter(|host| cluster.host(*host).capacity[Dimension::Memory] >= needed);
    large.count() <= cluster.failures as usize
}

/// The rules that no placement can meet after the failures.
pub(super) fn blocking_rules(baseline: Baseline) -> Vec<VmRule> {
    let Baseline { plan, assessment, .. } = baseline;
    let mut exhausted = exhausted_rules(plan, &assessment.cluster);
    exhausted.retain(|(_, groups)| groups.iter().any(|group| plan.vms[*group].restarts()));
    let mut rules =
        Vec::from_iter(exhausted.into_iter().map(|(name, _)| VmRule::AntiAffinity(name)));
    if rules.is_empty() {
        let blame = &assessment.best_placement.blocking_rules;
        rules.extend(blame.rules.iter().take(if blame.together { usize::MAX } else { 1 }).cloned());
    }
    rules
}

/// The VMs that fit on no host, or else those of the largest size, if they are large and few.
pub(super) fn largest_vms(cluster: &Cluster) -> Option<Vec<VmIndex>> {
    let capacity = |host| cluster.host(host).capacity[Dimension::Memory];
    let offered = cluster.hosts_in_service().map(capacity).max()?;
    let running = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| vm.unit.is_some());
    let sizes =
        running.map(|(index, vm)| (index, vm.claim.demand[Dimension::Memory].min(offered + 1)));
    let largest = sizes.clone().map(|(_, size)| size).max()?;
    let most = MAX_LARGE_VMS.min(sizes.clone().count() / 2);
    let vms = Vec::from_iter(sizes.filter(|(_, size)| *size == largest).map(|(index, _)| index));
    let is_exception = largest > offered / LARGE_VM_DIVISOR && vms.len() <= most;
    (largest > offered || is_exception).then_some(vms)
}
