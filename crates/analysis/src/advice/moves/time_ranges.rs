//! Estimates ranges for the total time and the downtime of VM moves.
//!
//! The sampled ranges of the VMs are combined bound by bound.
//!
//! Invariant: the range of a move contains its likely time. A sequence has no upper bound if any of
//! its moves has none.

use std::time::Duration;

use headroom_migration::ranges::{MigrationRanges, Range, RangeSampler};
use headroom_model::model::Plan;
use headroom_solver::cluster::Cluster;

use crate::advice::moves::{Move, MoveMethod};

/// The times of a move. `None` if they are unknown.
pub fn estimate(
    plan: &Plan,
    cluster: &Cluster,
    sampler: &mut RangeSampler,
    step: &Move,
) -> Option<MigrationRanges> {
    let (total, downtime) = (step.time.total?, step.time.downtime?);
    let vm_ranges = cluster.unit(step.unit).vms.iter().map(|vm| {
        let ranges = sampler.downtime(plan.vms.get(cluster.vms[*vm].group)?);
        match step.time.way {
            MoveMethod::Live => ranges.live,
            MoveMethod::Quick => {
                ranges.quick.map(|quick| MigrationRanges { total: quick, downtime: quick })
            }
            MoveMethod::Start | MoveMethod::Restart | MoveMethod::Unknown => None,
        }
    });
    let ranges = vm_ranges.collect::<Option<Vec<MigrationRanges>>>().and_then(in_sequence);
    let range_around = |likely: Duration, range: Option<Range>| {
        range.map_or(Range::exact(likely), |range| Range::around(likely, range.low, range.high))
    };
    Some(MigrationRanges {
        total: range_around(total, ranges.map(|ranges| ranges.total)),
        downtime: range_around(downtime, ranges.map(|ranges| ranges.downtime)),
    })
}

/// The total time and the longest downtime of moves that run one after another.
///
/// The bounds are added, because the moves share a network and are therefore slow or fast together.
pub fn in_sequence(moves: impl IntoIterator<Item = MigrationRanges>) -> Option<MigrationRanges> {
    let combine = |a: Range, b: Range, merge: fn(Duration, Duration) -> Duration| Range {
        low: merge(a.low, b.low),
        likely: merge(a.likely, b.likely),
        high: a.high.zip(b.high).map(|(a, b)| merge(a, b)),
    };
    moves.into_iter().reduce(|combined, next| MigrationRanges {
        total: combine(combined.total, next.total, Duration::saturating_add),
        downtime: combine(combined.downtime, next.downtime, Duration::max),
    })
}
