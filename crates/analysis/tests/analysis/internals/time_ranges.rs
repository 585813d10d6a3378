//! Tests of `advice::moves::time_ranges`.

use std::time::Duration;

use headroom_analysis::advice::moves::time_ranges::in_sequence;
use headroom_migration::ranges::{MigrationRanges, Range};

#[test]
fn times_add_up_and_the_longest_downtime_counts() {
    let range = |low, likely, high: Option<u64>| Range {
        low: Duration::from_secs(low),
        likely: Duration::from_secs(likely),
        high: high.map(Duration::from_secs),
    };
    let move_ranges = |total, downtime| MigrationRanges { total, downtime };
    let moves = [
        move_ranges(range(5, 10, Some(20)), range(1, 2, Some(3))),
        move_ranges(range(2, 4, Some(8)), range(1, 1, None)),
    ];
    let combined = in_sequence(moves).unwrap();
    assert_eq!(combined.total, range(7, 14, Some(28)));
    assert_eq!(combined.downtime, range(1, 2, None));
}
