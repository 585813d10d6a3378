//! Tests of `settings::priors`.

use headroom_model::settings::priors::{PRIORS, PriorEvidence};

#[test]
fn priors_are_in_variant_order_and_contain_likely_value() {
    for (index, rows) in PRIORS.iter().enumerate() {
        for (row, is_entered) in rows.iter().zip([false, true]) {
            assert_eq!((row.input as usize, row.is_entered), (index, is_entered));
            assert!(row.least <= 1.0 && row.most >= 1.0 && row.least > 0.0, "{row:?}");
            assert!(row.mark == PriorEvidence::Assumed || !row.source.contains("assumption"));
        }
    }
}
