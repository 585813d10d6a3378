//! Tests of `packing::knapsack`.

use headroom_solver::cluster::{Dimension, Size};
use headroom_solver::packing::knapsack::{Item, Knapsack};

/// Tries three items with all small sizes and points, in memory and each other dimension.
#[test]
fn dynamic_program_finds_the_optimum_in_every_dimension() {
    for dimension in &Dimension::ALL[1..] {
        let size = |memory, other| {
            let mut size = Size::ZERO;
            size[Dimension::Memory] = memory;
            size[*dimension] = other;
            size
        };
        // The nine base-3 digits give each item two sizes and its points, each from 1 to 3.
        for case in 0..3_i64.pow(9) {
            let digit = |position| 1 + case / 3_i64.pow(position) % 3;
            let items = [0, 1, 2].map(|item| Item {
                size: size(digit(item), digit(3 + item)),
                max_count: 2,
                groups: Vec::new(),
            });
            let points = [6, 7, 8].map(digit);
            let knapsack = Knapsack::new(&items, size(5, 5), &points);
            let optimum = knapsack.branch_and_bound(u64::MAX).value;
            // With zero steps, the incumbent is the empty filling.
            let filling = knapsack.dynamic_program(knapsack.branch_and_bound(0), &mut 1_000);
            assert_eq!(filling.bound, optimum, "{items:?}, {points:?}");
        }
    }
}
