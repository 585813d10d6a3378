//! Tests of `base::sorting`.

use proptest::prelude::*;

proptest! {
    #[test]
    fn matches_standard_stable_sort(mut items: Vec<(u8, u16)>) {
        let mut expected = items.clone();
        expected.sort_by_key(|item| item.0);
        headroom_model::base::sorting::sort_by_key(&mut items, |item| item.0);
        prop_assert_eq!(items, expected);
    }
}
