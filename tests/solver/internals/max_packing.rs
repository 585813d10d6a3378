//! Tests of `placement::max_packing`.

use super::fixtures::{cluster, kind};
use headroom_model::settings::Effort;
use headroom_solver::cluster::Cluster;
use headroom_solver::placement::capacity_bound::with_probe_vms;
use headroom_solver::placement::{Planner, all_batches};
use headroom_solver::survival::{PlacementState, Verdict, level};

/// Returns how many of the `requested` probe VMs were placed. Asserts that all units are
/// accounted for, no host is overloaded, and every single failure is survived.
fn placed_probes(cluster: &Cluster, requested: u32) -> Option<u32> {
    placed_probes_with(cluster, requested, Effort::INTERACTIVE)
}

fn placed_probes_with(cluster: &Cluster, requested: u32, effort: Effort) -> Option<u32> {
    let planner = Planner::new(cluster, 1, effort);
    let batches = with_probe_vms(cluster, &all_batches(cluster), requested);
    let result = planner.maximize(&batches, cluster.probe)?;
    let assignments = &result.arrangement.packing.puts;
    for batch in &batches {
        let placed = assignments.iter().filter(|assignment| assignment.kind == batch.kind);
        let placed: u32 = placed.map(|assignment| assignment.count).sum();
        let unplaced = if batch.kind == cluster.probe { result.unplaced } else { 0 };
        assert_eq!(placed + unplaced, batch.count);
    }
    let state = PlacementState::from_assignments(cluster, assignments.iter().copied());
    assert_eq!(level(&state, 0, Effort::THOROUGH).verdict, Verdict::Survives);
    assert_eq!(level(&state, 1, Effort::THOROUGH).verdict, Verdict::Survives);
    Some(requested - result.unplaced)
}

/// Each of the nine non-spare hosts of 10 GiB runs a VM of 6 GiB, and has 4 GiB free for two
/// probe VMs.
#[test]
fn fills_identical_hosts() {
    let cluster = cluster(&[(10, 10, 8)], &[(9, 6, 1)], (2, 1));
    assert_eq!(kind(&cluster, 2, 1), cluster.probe);
    assert_eq!(placed_probes(&cluster, 18), Some(18));
    assert_eq!(placed_probes(&cluster, 25), Some(18));
}

/// Covers identical and heterogeneous hosts of many sizes, on which VMs of 3 and 10 GiB leave
/// different remainders.
#[test]
fn tightening_adds_vms_and_preserves_survival() {
    let no_tightening = Effort { rounds: 0, ..Effort::QUICK };
    let mut improvements = [0, 0];
    for gib in 58..=70 {
        let host_groups = [(6, gib, 64), (6, 3 * gib, 12)];
        for (group_count, large_vms) in [(1, 8), (1, 20), (2, 20), (2, 70), (2, 80)] {
            let hosts = &host_groups[..group_count];
            let cluster = cluster(hosts, &[(large_vms, 10, 1)], (3, 1));
            let baseline = placed_probes_with(&cluster, 250, no_tightening);
            let tightened = placed_probes_with(&cluster, 250, Effort::QUICK);
            assert!(tightened >= baseline, "{hosts:?}, {large_vms}");
            improvements[group_count - 1] += u32::from(tightened > baseline);
        }
    }
    assert!(improvements.iter().all(|count| *count > 0), "{improvements:?}");
}

/// Eight hosts have 64 GiB and 8 cores, and eight have 16 GiB and 32 cores. With one spare of
/// each type, the other hosts take 7 × 7 + 7 × 8 = 105 probe VMs in addition to the existing
/// ones. At least one spare can be partly used as well.
#[test]
fn fills_spares_while_failures_are_survived() {
    let hosts = [(8, 64, 8), (8, 16, 32)];
    let cluster = cluster(&hosts, &[(7, 56, 1), (14, 4, 8)], (1, 1));
    let placed = placed_probes(&cluster, 200);
    assert!(placed >= placed_probes(&cluster, 50), "{placed:?}");
    assert!(placed.is_some_and(|placed| placed > 105), "{placed:?}");
}
