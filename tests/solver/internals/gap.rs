//! Tests of `placement::gap`.

use super::fixtures::{cluster, kind};
use headroom_model::settings::Effort;
use headroom_solver::cluster::FreeCapacity;
use headroom_solver::packing::patterns::PatternLimits;
use headroom_solver::packing::{Batch, Need};
use headroom_solver::placement::gap::bound_unplaced;

/// A host with 32 GiB and 16 vCPUs runs two large VMs (10 GiB, 6 vCPUs), or one large VM and
/// two probe VMs (10 GiB, 5 vCPUs). With five large VMs, three hosts therefore take only two
/// probe VMs, although the sums allow three.
#[test]
fn proves_a_tighter_bound_than_sums() {
    let cluster = cluster(&[(4, 32, 16)], &[(5, 10, 6)], (10, 5));
    let probe = kind(&cluster, 10, 5);
    let batches =
        [(kind(&cluster, 10, 6), 5), (probe, 3)].map(|(kind, count)| Batch { kind, count });
    let free =
        FreeCapacity::empty(&cluster, true).without(&[headroom_solver::cluster::HostIndex(3)]);
    let limits = PatternLimits::for_effort(Effort::THOROUGH);
    let gap = bound_unplaced(&free, &batches, Need::Restart, limits, probe, 3, &[]);
    assert_eq!(gap.as_ref().map(|gap| gap.min_unplaced), Some(1));
    let proof = gap.and_then(|gap| gap.proof);
    assert!(proof.is_some_and(|proof| proof.needed > proof.possible));
}
