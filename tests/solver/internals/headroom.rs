//! Tests of `placement::headroom`.

use headroom_solver::placement::headroom::largest_placed;

#[test]
fn lower_bound_can_exceed_a_failed_attempt() {
    let try_place = |extra: u32| match extra {
        0 => Some(0),
        // The arrangement for five has capacity for seven more.
        5 => Some(12),
        _ => None,
    };
    assert_eq!(largest_placed(10, 8, try_place), 12);
}
