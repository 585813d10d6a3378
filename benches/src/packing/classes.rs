//! Generates the instance classes of the vector packing literature from their published parameters.
//!
//! - Classes 1 to 9: Panigrahy et al. 2011, "Heuristics for Vector Bin Packing", after Caprara and Toth 2001, "Lower
//!   bounds and algorithms for the 2-dimensional vector packing problem", and Spieksma 1994.
//! - Triplets: Falkenauer 1996, "A hybrid grouping genetic algorithm for bin packing", and Caprara and Toth, in each
//!   dimension; three items fill each bin of the best packing exactly.
//! - New classes 1 to 6: the set "New" of the repository Vectorpack/experiments_vector_paper.
//!
//! The seeds are our own, so single instances differ from the published ones.

use super::instance::{Instance, MAX_DIMENSIONS, Sizes};
use crate::random::Random;

/// A class of instances.
#[derive(Debug, Clone, Copy)]
pub enum Class {
    /// Classes 1 to 6: sizes uniform in each dimension.
    Uniform { number: u8, capacity: i64, min: i64, max: i64 },
    /// Class 7: sizes are positively correlated between dimensions.
    Correlated,
    /// Class 8: sizes are negatively correlated between dimensions.
    AntiCorrelated,
    /// Class 9: sizes are proportional to a balls-into-bins distribution of `2 * d` balls over `d`
    /// dimensions.
    Balls,
    /// Three items for each bin.
    Triplets(Triplets),
    /// New class 1: each item is large in one dimension.
    LargeInOne,
    /// New classes 2 and 3: normally distributed sizes.
    Normal { number: u8, mean: f64, deviation: f64 },
    /// New classes 4 to 6: mostly small, some large.
    Bimodal { number: u8, large: f64, small: f64, deviation: f64 },
}

/// How the three items of a bin are drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Triplets {
    /// Two items take 25% to 50% of a bin each, and the third fills it.
    CapraraToth,
    /// One item takes nearly half a bin, one at least a quarter, and the third fills it.
    Falkenauer,
}

const fn uniform(number: u8, capacity: i64, min: i64, max: i64) -> Class {
    Class::Uniform { number, capacity, min, max }
}

const fn normal(number: u8, mean: f64, deviation: f64) -> Class {
    Class::Normal { number, mean, deviation }
}

const fn bimodal(number: u8, large: f64, small: f64, deviation: f64) -> Class {
    Class::Bimodal { number, large, small, deviation }
}

/// The first argument of each constructor is the published class number. Except in classes 1 to 8,
/// a bin has a capacity of 100, so sizes are percentages.
const CLASSES: [Class; 17] = [
    uniform(1, 1000, 100, 400),
    uniform(2, 1000, 1, 1000),
    uniform(3, 1000, 200, 800),
    uniform(4, 1000, 50, 200),
    uniform(5, 1000, 25, 100),
    uniform(6, 150, 20, 100),
    Class::Correlated,
    Class::AntiCorrelated,
    Class::Balls,
    Class::Triplets(Triplets::CapraraToth),
    Class::Triplets(Triplets::Falkenauer),
    Class::LargeInOne,
    normal(2, 20.0, 10.0),
    normal(3, 30.0, 15.0),
    bimodal(4, 70.0, 30.0, 15.0),
    bimodal(5, 80.0, 20.0, 10.0),
    bimodal(6, 70.0, 15.0, 10.0),
];

impl Class {
    /// Every class, in the order of the literature.
    pub fn all() -> impl Iterator<Item = Class> {
        CLASSES.into_iter()
    }

    /// The name in tables.
    pub fn name(self) -> String {
        match self {
            Class::Uniform { number, .. } => format!("{number}"),
            Class::Correlated => "7".to_owned(),
            Class::AntiCorrelated => "8".to_owned(),
            Class::Balls => "9".to_owned(),
            Class::Triplets(Triplets::CapraraToth) => "triplets, Caprara-Toth".to_owned(),
            Class::Triplets(Triplets::Falkenauer) => "triplets, Falkenauer".to_owned(),
            Class::LargeInOne => "new 1".to_owned(),
            Class::Normal { number, .. } | Class::Bimodal { number, .. } => format!("new {number}"),
        }
    }

    /// The fewest bins, where that is known by construction.
    pub fn optimum(self, items: usize) -> Option<usize> {
        matches!(self, Class::Triplets(_)).then_some(items / 3)
    }

    /// Generates a random instance of this class.
    pub fn generate(self, dimensions: usize, items: usize, random: &mut Random) -> Instance {
        let dimensions = dimensions.min(MAX_DIMENSIONS);
        let (capacity, sizes) = match self {
            Class::Uniform { capacity, min, max, .. } => {
                let item =
                    |random: &mut Random| sizes_from_fn(dimensions, |_| random.between(min, max));
                (capacity, repeat(items, || item(random)))
            }
            Class::Correlated => {
                (150, repeat(items, || correlated_sizes(dimensions, random, |x| (x - 10, x + 10))))
            }
            Class::AntiCorrelated => (
                150,
                repeat(items, || correlated_sizes(dimensions, random, |x| (110 - x, 130 - x))),
            ),
            // The published generator also creates one extra item.
            Class::Balls => (100, repeat(items + 1, || balls(dimensions, random))),
            Class::Triplets(kind) => (100, triplets(kind, dimensions, items / 3, random)),
            Class::LargeInOne => (100, large_in_one(dimensions, items, random)),
            Class::Normal { mean, deviation, .. } => {
                let size = |random: &mut Random| bounded_normal(mean, deviation, random);
                (100, repeat(items, || sizes_from_fn(dimensions, |_| size(random))))
            }
            Class::Bimodal { large, small, deviation, .. } => {
                (100, bimodal_items((large, small), deviation, dimensions, items, random))
            }
        };
        Instance { capacity, sizes }
    }
}

fn repeat(count: usize, mut item: impl FnMut() -> Sizes) -> Vec<Sizes> {
    (0..count).map(|_| item()).collect()
}

/// An item with `size(d)` in each used dimension, and 0 in the others.
fn sizes_from_fn(dimensions: usize, mut size: impl FnMut(usize) -> i64) -> Sizes {
    std::array::from_fn(|d| if d < dimensions { size(d) } else { 0 })
}

/// An item whose dimensions are correlated in pairs. `range` maps the first size of a pair to the
/// bounds of the second. An unpaired last dimension is independent.
fn correlated_sizes(
    dimensions: usize,
    random: &mut Random,
    range: impl Fn(i64) -> (i64, i64),
) -> Sizes {
    let mut first = 0;
    sizes_from_fn(dimensions, |d| {
        if d % 2 == 0 {
            first = random.between(20, 99);
            first
        } else {
            let (min, max) = range(first);
            random.between(min, max)
        }
    })
}

/// An item of class 9, redrawn until it fits in a bin.
fn balls(dimensions: usize, random: &mut Random) -> Sizes {
    loop {
        let mut ball_counts = [0; MAX_DIMENSIONS];
        for _ in 0..2 * dimensions {
            ball_counts[random.below(dimensions as u64) as usize] += 1;
        }
        let size = random.between(10, 40);
        let sizes = sizes_from_fn(dimensions, |d| size * ball_counts[d] + random.between(0, 1));
        if sizes.iter().all(|size| *size <= 100) {
            return sizes;
        }
    }
}

/// Three consecutive items for each bin, which add up to 100 in each dimension.
fn triplets(kind: Triplets, dimensions: usize, bins: usize, random: &mut Random) -> Vec<Sizes> {
    let mut items = Vec::new();
    for _ in 0..bins {
        let first = sizes_from_fn(dimensions, |_| match kind {
            Triplets::CapraraToth => random.between(25, 50),
            Triplets::Falkenauer => random.between(38, 49),
        });
        let second = sizes_from_fn(dimensions, |d| match kind {
            Triplets::CapraraToth => random.between(25, 50),
            Triplets::Falkenauer => random.between(25, (100 - first[d]) / 2),
        });
        let third = sizes_from_fn(dimensions, |d| 100 - first[d] - second[d]);
        items.extend([first, second, third]);
    }
    items
}

/// The items of new class 1. Each dimension is the large one for an equal share of them.
fn large_in_one(dimensions: usize, items: usize, random: &mut Random) -> Vec<Sizes> {
    let mut sizes = Vec::new();
    for large in 0..dimensions {
        // The last dimension gets the remainder.
        let count = if large + 1 == dimensions { items - sizes.len() } else { items / dimensions };
        sizes.extend(repeat(count, || {
            sizes_from_fn(dimensions, |d| {
                if d == large { random.between(50, 100) } else { random.between(0, 25) }
            })
        }));
    }
    sizes
}

/// A rounded sample from a normal distribution, redrawn until it is in `0..=100`.
fn bounded_normal(mean: f64, deviation: f64, random: &mut Random) -> i64 {
    loop {
        let size = random.normal(mean, deviation).round();
        if (0.0..=100.0).contains(&size) {
            return size as i64;
        }
    }
}

/// The items of new classes 4 to 6. About a tenth of the sizes are large.
fn bimodal_items(
    (large_mean, small_mean): (f64, f64),
    deviation: f64,
    dimensions: usize,
    items: usize,
    random: &mut Random,
) -> Vec<Sizes> {
    // The large items are chosen independently for each dimension.
    let large: [Vec<bool>; MAX_DIMENSIONS] = std::array::from_fn(|_| about_a_tenth(items, random));
    let item = |number: usize| {
        sizes_from_fn(dimensions, |d| {
            let mean = if large[d][number] { large_mean } else { small_mean };
            bounded_normal(mean, deviation, random)
        })
    };
    (0..items).map(item).collect()
}

/// Marks about a tenth of the items, at random.
fn about_a_tenth(items: usize, random: &mut Random) -> Vec<bool> {
    let spread = (items as f64 / 4.0).sqrt();
    let count = random.normal((items / 10) as f64, spread).round();
    let mut marks: Vec<bool> = (0..items).map(|item| (item as f64) < count).collect();
    // Fisher-Yates shuffle.
    for index in (1..items).rev() {
        marks.swap(index, random.below(index as u64 + 1) as usize);
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::{Class, MAX_DIMENSIONS, Triplets};
    use crate::random::Random;

    #[test]
    fn every_item_fits_into_a_bin() {
        for class in Class::all() {
            for dimensions in [2, 3] {
                let instance = class.generate(dimensions, 60, &mut Random::new(5));
                let name = class.name();
                assert!(instance.sizes.len() >= 60, "{name}");
                for sizes in &instance.sizes {
                    let fits = |size: &i64| (0..=instance.capacity).contains(size);
                    assert!(sizes.iter().all(fits), "{name}: {sizes:?}");
                    assert_eq!(sizes[dimensions..], [0; MAX_DIMENSIONS][dimensions..]);
                }
            }
        }
    }

    #[test]
    fn three_items_fill_a_bin() {
        for kind in [Triplets::CapraraToth, Triplets::Falkenauer] {
            let instance = Class::Triplets(kind).generate(3, 30, &mut Random::new(5));
            for triplet in instance.sizes.chunks(3) {
                let sum: [i64; 3] =
                    std::array::from_fn(|d| triplet.iter().map(|item| item[d]).sum());
                assert_eq!(sum, [100; 3]);
            }
        }
    }

    #[test]
    fn sizes_span_the_published_range() {
        let [class, ..] = super::CLASSES;
        let instance = class.generate(2, 200, &mut Random::new(5));
        let first_dimension = || instance.sizes.iter().map(|sizes| sizes[0]);
        let (min, max) = (first_dimension().min(), first_dimension().max());
        assert!(min >= Some(100) && min < Some(120), "{min:?}");
        assert!(max <= Some(400) && max > Some(380), "{max:?}");
    }
}
