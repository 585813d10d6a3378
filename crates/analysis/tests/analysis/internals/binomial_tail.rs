//! Tests of `outage::binomial_tail`.

use headroom_analysis::outage::binomial_tail::{exceedance_probability, mean_excess_share};
use proptest::prelude::*;

/// The tail probability as `(numerator, denominator)`. It is exact as long as (MTBF + MTTR)ⁿ
/// fits in a `u128`.
fn exact_tail(hosts: u32, tolerated: u32, mtbf: u32, mttr: u32) -> (u128, u128) {
    let mut binomial = 1u128;
    let mut numerator = 0;
    for failed in 0..=hosts {
        if failed > tolerated {
            let powers = u128::from(mttr).pow(failed) * u128::from(mtbf).pow(hosts - failed);
            numerator += binomial * powers;
        }
        binomial = binomial * u128::from(hosts - failed) / u128::from(failed + 1);
    }
    (numerator, u128::from(mtbf + mttr).pow(hosts))
}

proptest! {
    #[test]
    fn matches_exact_rational_arithmetic(
        hosts in 0u32..15,
        tolerated in 0u32..16,
        mtbf in 0u32..200,
        mttr in 0u32..50,
    ) {
        prop_assume!(mtbf + mttr > 0);
        let (numerator, denominator) = exact_tail(hosts, tolerated, mtbf, mttr);
        let expected = numerator as f64 / denominator as f64;
        let actual = exceedance_probability(hosts, tolerated, mtbf.into(), mttr.into()).unwrap();
        prop_assert!((actual - expected).abs() <= 1e-13 * expected, "{actual} {expected}");
    }
}

#[test]
fn excess_share_without_spares_equals_host_unavailability() {
    for hosts in [1, 2, 7, 64] {
        let share = mean_excess_share(hosts, 0, 99.0, 1.0);
        assert!((share - 0.01).abs() < 1e-12, "{share}");
    }
    // Both hosts are down for 1 in 10,000 hours. That is one more than tolerated, or half of
    // the VMs.
    assert!((mean_excess_share(2, 1, 99.0, 1.0) - 0.5e-4).abs() < 1e-15);
    assert_eq!(mean_excess_share(2, 2, 99.0, 1.0), 0.0);
    assert_eq!(mean_excess_share(0, 0, 0.0, 0.0), 0.0);
}

#[test]
fn extreme_inputs_give_valid_probabilities() {
    assert_eq!(exceedance_probability(5, 1, 0.0, 0.0), None);
    assert_eq!(exceedance_probability(5, 1, 100.0, 0.0), Some(0.0));
    assert_eq!(exceedance_probability(5, 5, 0.0, 100.0), Some(0.0));
    // At least 500 of 1,000 hosts. By symmetry, that is 0.5 plus half of the central term.
    let half = exceedance_probability(1000, 499, 7.0, 7.0).unwrap();
    assert!((half - 0.5126).abs() < 1e-4, "{half}");
    for mtbf in [0.0, 1.0] {
        let certain = exceedance_probability(1000, 1, mtbf, u32::MAX.into()).unwrap();
        assert!((certain - 1.0).abs() < 1e-12, "{certain}");
    }
    let tiny = exceedance_probability(64, 2, u32::MAX.into(), 1.0).unwrap();
    assert!(tiny > 0.0 && tiny < 1e-20, "{tiny}");
}
