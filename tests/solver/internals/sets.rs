//! Tests of `survival::sets`.

use headroom_solver::cluster::{FailureUnit, HostIndex};
use headroom_solver::survival::sets::{Sets, binomial};

#[test]
fn sets_are_distinct_and_match_total() {
    let unit = |host| FailureUnit { name: None, hosts: vec![HostIndex(host)] };
    let units: Vec<FailureUnit> = (0..6).map(unit).collect();
    for size in 0..=7 {
        let mut sets: Vec<_> = Sets::new(&units, size).collect();
        assert_eq!(sets.len() as u64, Sets::new(&units, size).total());
        sets.dedup();
        assert_eq!(sets.len() as u64, binomial(6, size as u64));
    }
}

#[test]
fn binomial_saturates_on_overflow() {
    assert_eq!(binomial(1000, 500), u64::MAX);
    assert_eq!(binomial(64, 3), 41_664);
}
