//! A small, seeded, portable random number generator for benchmark instances.

/// Marsaglia's 64-bit xorshift generator.
#[derive(Debug, Clone)]
pub struct Random(u64);

impl Random {
    /// Creates a generator. Similar seeds give unrelated sequences.
    pub fn new(seed: u64) -> Random {
        // Mix the seed with one step of SplitMix64. One seed maps to zero, a fixed point of
        // xorshift, so `max` excludes it.
        let mut mixed = seed.wrapping_add(0x9E37_79B9_7F4A_7C15);
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        Random((mixed ^ (mixed >> 31)).max(1))
    }

    /// A number from 0 to `end` − 1; 0 if `end` is 0.
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 11) % end.max(1)
    }

    /// Picks an index with a probability proportional to its weight, or the last index if all
    /// weights are zero.
    pub fn weighted(&mut self, weights: impl Iterator<Item = u64> + Clone) -> usize {
        let mut remaining = self.below(weights.clone().sum());
        let mut last = 0;
        for (position, weight) in weights.enumerate() {
            if remaining < weight {
                return position;
            }
            remaining -= weight;
            last = position;
        }
        last
    }
}

#[cfg(test)]
mod tests {
    use super::Random;

    #[test]
    fn sequence_is_deterministic_and_in_range() {
        let numbers = |seed| {
            let mut random = Random::new(seed);
            (0..1_000).map(|_| random.below(16)).collect::<Vec<_>>()
        };
        assert_eq!(numbers(1), numbers(1));
        assert_ne!(numbers(1), numbers(2));
        let samples = numbers(1);
        assert_eq!((samples.iter().min(), samples.iter().max()), (Some(&0), Some(&15)));
    }
}
