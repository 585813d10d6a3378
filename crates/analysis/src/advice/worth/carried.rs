//! Finds the most VMs that each host runs after a failure, by simulation.
//!
//! Licenses stay with a host for 90 days, so each host needs licenses for all VMs that may run on
//! it. Every failure of up to k hosts is simulated. If there are too many, each host fails with its
//! neighbors in the host list.
//!
//! Ties in free memory go to the first host in the list, so another order may give a host one more
//! VM.

use crate::assess::{Answers, FailureOutcome};
use crate::base::sorting::sort_by;
use crate::cluster::{Cluster, HostIndex, VmIndex};
use crate::settings::Effort;
use crate::survival::{ClusterHealth, Sets, VmOutcome};

/// Most VMs of all failures together for which every failure is simulated.
const MAX_PLAYED: u64 = 500_000;

/// How many may fail so that something is left.
fn most_lost(cluster: &Cluster, failures: u32) -> usize {
    (failures as usize).min(cluster.failure_units.len().saturating_sub(1))
}

/// Whether every failure of as many hosts is simulated to know how many VMs a host may run, and not only that of
/// neighbours in the list.
pub fn plays_all(cluster: &Cluster, failures: u32) -> bool {
    let sizes = 1..=most_lost(cluster, failures);
    let sets = sizes.map(|size| Sets::of(&cluster.failure_units, size).total());
    let sets = sets.fold(0, u64::saturating_add);
    sets <= cluster.failure_units.len() as u64
        || sets.saturating_mul(cluster.vms.len() as u64) <= MAX_PLAYED
}

/// The failures that are simulated.
fn losses(cluster: &Cluster, failures: u32) -> Vec<Vec<HostIndex>> {
    let units = &cluster.failure_units;
    let number = most_lost(cluster, failures);
    if plays_all(cluster, failures) {
        let sizes = 1..=number;
        return sizes.flat_map(|size| Sets::of(units, size)).collect();
    }
    let neighbours = |first: usize| {
        let failed = units.iter().cycle().skip(first).take(number);
        let mut failed: Vec<HostIndex> = failed.flat_map(|unit| &unit.hosts).copied().collect();
        sort_by(&mut failed, Ord::cmp);
        failed
    };
    (0..units.len()).map(neighbours).collect()
}

/// The most VMs that run on each host, before any failure and after the loss of this number of hosts.
pub(super) fn most_carried(answers: &Answers, failures: u32) -> Vec<u64> {
    let (cluster, placement) = (&answers.cluster, &answers.placement);
    let home = |vm: VmIndex| {
        cluster.vms[vm]
            .unit
            .and_then(|unit| placement.host_of(unit))
    };
    let mut now = vec![0_u64; cluster.hosts.len()];
    let all = (0..cluster.vms.len() as u32).map(VmIndex);
    for host in all
        .filter(|vm| !cluster.vms[*vm].is_stopped)
        .filter_map(home)
    {
        now[host] += 1;
    }
    let mut most = now.clone();
    let state = answers.situation();
    for failed in losses(cluster, failures) {
        let outcome = FailureOutcome::in_state(
            &state,
            placement,
            &failed,
            ClusterHealth::FIRM,
            Effort::QUICK,
        );
        let mut then = now.clone();
        let fates = outcome.fates.iter();
        for (vm, fate) in fates.filter(|(vm, _)| !cluster.vms[*vm].is_stopped) {
            let (from, to) = match fate {
                VmOutcome::Restarts(host) => (None, Some(*host)),
                VmOutcome::Moves(host) => (home(*vm), Some(*host)),
                VmOutcome::ShutDown => (home(*vm), None),
                _ => (None, None),
            };
            if let Some(from) = from {
                then[from] -= 1;
            }
            if let Some(to) = to {
                then[to] += 1;
            }
        }
        for host in cluster
            .hosts_in_service()
            .filter(|host| !failed.contains(host))
        {
            most[host] = most[host].max(then[host]);
        }
    }
    most
}
