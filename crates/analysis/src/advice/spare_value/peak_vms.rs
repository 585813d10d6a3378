//! Finds the most VMs that each host runs after a failure, by simulation.
//!
//! Licenses stay with a host for 90 days, so each host needs licenses for all VMs that may run on
//! it. Every failure of up to k hosts is simulated. If there are too many, each host fails with its
//! neighbors in the host list.
//!
//! Ties in free memory go to the first host in the list, so another order may give a host one more
//! VM.
//!
//! Invariant: each count occurs in the initial placement or after a simulated failure.

use headroom_assess::assess::{Assessment, FailureOutcome};
use headroom_model::base::sorting::sort_by;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};
use headroom_solver::survival::{ClusterHealth, Sets, VmOutcome};

/// The largest product of failure sets and VMs for which every set is simulated.
const MAX_SIMULATED_VMS: u64 = 500_000;

/// Caps `failures` so that at least one failure unit survives.
fn capped_failures(cluster: &Cluster, failures: u32) -> usize {
    (failures as usize).min(cluster.failure_units.len().saturating_sub(1))
}

/// Whether the license count simulates every set of up to `failures` hosts, and not only sets of
/// adjacent hosts.
pub fn simulates_all_failures(cluster: &Cluster, failures: u32) -> bool {
    let sizes = 1..=capped_failures(cluster, failures);
    let sets = sizes.map(|size| Sets::new(&cluster.failure_units, size).total());
    let sets = sets.fold(0, u64::saturating_add);
    sets <= cluster.failure_units.len() as u64
        || sets.saturating_mul(cluster.vms.len() as u64) <= MAX_SIMULATED_VMS
}

/// The failures that are simulated.
fn failure_sets(cluster: &Cluster, failures: u32) -> Vec<Vec<HostIndex>> {
    let units = &cluster.failure_units;
    let set_size = capped_failures(cluster, failures);
    if simulates_all_failures(cluster, failures) {
        let sizes = 1..=set_size;
        return sizes.flat_map(|size| Sets::new(units, size)).collect();
    }
    let adjacent_hosts = |first: usize| {
        let failed = units.iter().cycle().skip(first).take(set_size);
        let mut failed: Vec<HostIndex> = failed.flat_map(|unit| &unit.hosts).copied().collect();
        sort_by(&mut failed, Ord::cmp);
        failed
    };
    (0..units.len()).map(adjacent_hosts).collect()
}

/// The highest number of running VMs on each host, in normal operation or after up to `failures`
/// failures.
pub(super) fn peak_vm_counts(assessment: &Assessment, failures: u32) -> Vec<u64> {
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let home = |vm: VmIndex| cluster.vms[vm].unit.and_then(|unit| placement.host_of(unit));
    let mut before = vec![0_u64; cluster.hosts.len()];
    let vms = (0..cluster.vms.len() as u32).map(VmIndex);
    for host in vms.filter(|vm| !cluster.vms[*vm].is_stopped).filter_map(home) {
        before[host] += 1;
    }
    let mut peaks = before.clone();
    let state = assessment.placement_state();
    for failed in failure_sets(cluster, failures) {
        let outcome = FailureOutcome::simulate_in(
            &state,
            placement,
            &failed,
            ClusterHealth::HEALTHY,
            Effort::QUICK,
        );
        let mut after = before.clone();
        let vm_outcomes = outcome.fates.iter();
        for (vm, vm_outcome) in vm_outcomes.filter(|(vm, _)| !cluster.vms[*vm].is_stopped) {
            let (from, to) = match vm_outcome {
                VmOutcome::Restarts(host) => (None, Some(*host)),
                VmOutcome::Moves(host) => (home(*vm), Some(*host)),
                VmOutcome::ShutDown => (home(*vm), None),
                _ => (None, None),
            };
            if let Some(from) = from {
                after[from] -= 1;
            }
            if let Some(to) = to {
                after[to] += 1;
            }
        }
        for host in cluster.hosts_in_service().filter(|host| !failed.contains(host)) {
            peaks[host] = peaks[host].max(after[host]);
        }
    }
    peaks
}
