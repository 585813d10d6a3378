//! A portable, seeded random number generator.

/// A small generator of numbers (xorshift*): the same everywhere.
pub struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Random {
        Random(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1)
    }

    pub fn below(&mut self, end: u64) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        (self.0.wrapping_mul(0x2545_F491_4F6C_DD1D) >> 33) % end
    }

    /// An independent generator, whose use does not change the numbers that this one gives.
    pub fn fork(&self) -> Random {
        Random::new(self.0)
    }

    pub fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }
}

/// The seeds to try: `ordinary` many, or as `HEADROOM_ORACLE_FIRST` and `HEADROOM_ORACLE_CASES` specify.
pub fn cases(ordinary: u64) -> std::ops::Range<u64> {
    let number = |name| std::env::var(name).ok()?.parse().ok();
    let first = number("HEADROOM_ORACLE_FIRST").unwrap_or(0);
    // As WebAssembly the same code is tried again, more slowly: fewer cases show that it is the same.
    let ordinary = if cfg!(target_family = "wasm") {
        ordinary / 8
    } else {
        ordinary
    };
    first..first + number("HEADROOM_ORACLE_CASES").unwrap_or(ordinary)
}

/// The seeds of a slow test: the quarter of [`cases`] that `PROPTEST_RNG_SEED` selects.
///
/// With `HEADROOM_FULL=1`, they are all of the cases and a quarter more that start at that seed.
pub fn sample(all: u64) -> Vec<u64> {
    let number = |name| std::env::var(name).ok()?.parse::<u64>().ok();
    let cases = cases(all);
    let quarter = all.div_ceil(4);
    if number("HEADROOM_ORACLE_CASES").is_some() {
        return cases.collect();
    }
    if cfg!(target_family = "wasm") {
        return (0..quarter).collect();
    }
    let seed = number("PROPTEST_RNG_SEED").unwrap_or(0) % (1 << 32);
    if number("HEADROOM_FULL") == Some(1) {
        let first_new = cases.end + seed;
        return cases.chain(first_new..first_new + quarter).collect();
    }
    let first = cases.start + seed % 4 * quarter;
    (first..first + quarter).collect()
}
