//! Tests of `proof::bits`.

use headroom_analysis::proof::bits::bit_weights;

#[test]
fn weights_represent_exactly_zero_to_max() {
    for max in 1..70 {
        let weights: Vec<i128> = bit_weights(max).collect();
        assert_eq!(weights.iter().sum::<i128>(), max);
        let mut reached = vec![true];
        for weight in weights {
            let before = reached.clone();
            reached.resize(reached.len() + weight as usize, false);
            for (index, is_reached) in before.into_iter().enumerate() {
                reached[index + weight as usize] |= is_reached;
            }
        }
        assert!(reached.into_iter().all(|is_reached| is_reached), "{max}");
    }
}
