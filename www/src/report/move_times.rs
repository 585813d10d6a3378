//! The ranges of the time and the downtime of VM moves.

use std::time::Duration;

use headroom::advice::moves::{Move, MoveMethod};
use headroom::cluster::Cluster;
use headroom::migration::band::{Band, Bands, Range};
use headroom::model::Plan;

/// The times of a move. `None` if they are unknown.
pub fn estimate(plan: &Plan, cluster: &Cluster, bands: &mut Bands, step: &Move) -> Option<Band> {
    let (total, downtime) = (step.time.total?, step.time.downtime?);
    let of_vms = cluster.unit(step.unit).vms.iter().map(|vm| {
        let ranges = bands.away(plan.vms.get(cluster.vms[*vm].group)?);
        match step.time.way {
            MoveMethod::Live => ranges.live,
            MoveMethod::Quick => ranges.quick.map(|quick| Band {
                total: quick,
                downtime: quick,
            }),
            MoveMethod::Start | MoveMethod::Restart | MoveMethod::Unknown => None,
        }
    });
    let ranges = of_vms.collect::<Option<Vec<Band>>>().and_then(in_sequence);
    let around = |likely: Duration, range: Option<Range>| {
        range.map_or(Range::exact(likely), |range| {
            Range::around(likely, range.low, range.high)
        })
    };
    Some(Band {
        total: around(total, ranges.map(|band| band.total)),
        downtime: around(downtime, ranges.map(|band| band.downtime)),
    })
}

/// The total time and the longest downtime of moves that run one after another.
///
/// The bounds are added, because the moves share a network and are therefore slow or fast together.
pub fn in_sequence(moves: impl IntoIterator<Item = Band>) -> Option<Band> {
    let combine = |a: Range, b: Range, by: fn(Duration, Duration) -> Duration| Range {
        low: by(a.low, b.low),
        likely: by(a.likely, b.likely),
        high: a.high.zip(b.high).map(|(a, b)| by(a, b)),
    };
    moves.into_iter().reduce(|all, next| Band {
        total: combine(all.total, next.total, Duration::saturating_add),
        downtime: combine(all.downtime, next.downtime, Duration::max),
    })
}

#[cfg(test)]
mod tests {
    use super::{Band, Duration, Range, in_sequence};

    #[test]
    fn times_add_up_and_the_longest_downtime_counts() {
        let range = |low, likely, high: Option<u64>| Range {
            low: Duration::from_secs(low),
            likely: Duration::from_secs(likely),
            high: high.map(Duration::from_secs),
        };
        let band = |total, downtime| Band { total, downtime };
        let moves = [
            band(range(5, 10, Some(20)), range(1, 2, Some(3))),
            band(range(2, 4, Some(8)), range(1, 1, None)),
        ];
        let all = in_sequence(moves).unwrap();
        assert_eq!(all.total, range(7, 14, Some(28)));
        assert_eq!(all.downtime, range(1, 2, None));
    }
}
