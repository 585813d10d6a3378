//! A portable, seeded random number generator.

/// An xorshift* generator, which yields the same sequence on every platform.
pub struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Random {
        Random(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1)
    }

    /// A number in `0..end`.
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        (self.0.wrapping_mul(0x2545_F491_4F6C_DD1D) >> 33) % end
    }

    /// An independent generator. Drawing from it does not advance this one.
    pub fn fork(&self) -> Random {
        Random::new(self.0)
    }

    /// Returns `true` with a probability of `percent`.
    pub fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }
}

/// The seeds to test, by default `0..default_count`. `HEADROOM_ORACLE_FIRST` overrides the first
/// seed, and `HEADROOM_ORACLE_CASES` the count.
pub fn cases(default_count: u64) -> std::ops::Range<u64> {
    let first = env_number("HEADROOM_ORACLE_FIRST").unwrap_or(0);
    // WebAssembly runs the same code more slowly. Fewer cases are enough to confirm that it behaves
    // the same.
    let default_count =
        if cfg!(target_family = "wasm") { default_count / 8 } else { default_count };
    first..first + case_count(default_count)
}

/// The number of random cases, which `HEADROOM_ORACLE_CASES` overrides. It is the same on every
/// target, for tests that assert how often an outcome occurred.
pub fn case_count(default_count: u64) -> u64 {
    env_number("HEADROOM_ORACLE_CASES").unwrap_or(default_count)
}

/// `count` seeds: the one of the first four such ranges that `PROPTEST_RNG_SEED` selects.
pub fn rotating(count: u64) -> std::ops::Range<u64> {
    let first = env_number("PROPTEST_RNG_SEED").unwrap_or(0) % 4 * count;
    first..first + count
}

/// One of every four items, which `PROPTEST_RNG_SEED` selects. A full run gets all items.
///
/// Generators choose the platform by the seed's remainder, so a fixed stride would skip most platforms.
pub fn quarter<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    // `rotating` and `sample` use the two lowest bits.
    let selected = env_number("PROPTEST_RNG_SEED").unwrap_or(0) / 4 % 4;
    let keeps_all = is_full();
    let is_kept = move |index: u64| keeps_all || (index + index / 4 + index / 16) % 4 == selected;
    (0..).zip(items).filter(move |(index, _)| is_kept(*index)).map(|(_, item)| item)
}

/// Whether `HEADROOM_FULL=1` selects the slow checks for a release.
pub fn is_full() -> bool {
    env_number("HEADROOM_FULL") == Some(1)
}

fn env_number(name: &str) -> Option<u64> {
    std::env::var(name).ok()?.parse().ok()
}

/// The seeds of a slow test: the quarter of [`cases`] that `PROPTEST_RNG_SEED` selects.
///
/// With `HEADROOM_FULL=1`, returns all cases, plus a quarter as many new ones at an offset given by
/// that seed.
pub fn sample(full_count: u64) -> Vec<u64> {
    let cases = cases(full_count);
    let quarter = full_count.div_ceil(4);
    if env_number("HEADROOM_ORACLE_CASES").is_some() {
        return cases.collect();
    }
    if cfg!(target_family = "wasm") {
        return (0..quarter).collect();
    }
    let seed = env_number("PROPTEST_RNG_SEED").unwrap_or(0) % (1 << 32);
    if is_full() {
        let first_new = cases.end + seed;
        return cases.chain(first_new..first_new + quarter).collect();
    }
    let first = cases.start + seed % 4 * quarter;
    (first..first + quarter).collect()
}
