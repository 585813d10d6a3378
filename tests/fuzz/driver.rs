//! Mutates valid inputs, passes them to a reader, and measures its memory use.

#![allow(clippy::unwrap_used)] // In tests an `unwrap` is an assertion.

use peak_alloc::PeakAlloc;
use test_support::oracle::{quarter, sample};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

/// The peak memory that a reader may use for one input.
const MAX_BYTES: usize = 64 << 20;

/// A xorshift64* pseudorandom number generator.
pub struct Random(u64);

impl Random {
    /// A number below `end`.
    pub fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        let number = self.0.wrapping_mul(0x2545_f491_4f6c_dd1d) >> 33;
        number as usize % end.max(1)
    }

    /// Applies one to four mutations. Each replaces, deletes or inserts a byte, flips a bit,
    /// duplicates a slice or truncates the input.
    pub fn mutate(&mut self, bytes: &mut Vec<u8>) {
        for _ in 0..=self.below(4) {
            let index = self.below(bytes.len());
            match self.below(6) {
                _ if bytes.is_empty() => bytes.push(self.below(256) as u8),
                0 => bytes[index] = self.below(256) as u8,
                1 => bytes[index] ^= 1 << self.below(8),
                2 => drop(bytes.remove(index)),
                3 => bytes.insert(index, b"0{}[],:\"-\n9"[self.below(11)]),
                4 => {
                    let end = index + self.below((bytes.len() - index).min(64));
                    let piece = bytes[index..end].to_vec();
                    bytes.splice(index..index, piece);
                }
                _ => bytes.truncate(index.max(1)),
            }
        }
    }
}

/// Calls `read` on mutations of `valid_inputs`, and asserts that its peak memory stays below
/// [`MAX_BYTES`].
///
/// `HEADROOM_FUZZ_CASES` sets the number of cases, and `HEADROOM_FUZZ_ONLY` selects one target by
/// name. Each value of `HEADROOM_FUZZ_SEED` gives different cases, so repeated runs add coverage.
pub fn check(name: &str, valid_inputs: &[Vec<u8>], read: impl Fn(&mut Random, Vec<u8>)) {
    let selected = std::env::var("HEADROOM_FUZZ_ONLY").ok();
    if selected.is_some_and(|selected| selected != name) {
        return;
    }
    let env_number = |name| std::env::var(name).ok().map(|text| text.parse().unwrap());
    let cases: Vec<u64> = env_number("HEADROOM_FUZZ_CASES")
        .map_or_else(|| quarter(sample(2_000)).collect(), |count: u64| (0..count).collect());
    let seed = env_number("HEADROOM_FUZZ_SEED").unwrap_or(0);
    let mut peak_bytes = 0;
    for &case in &cases {
        let mut random =
            Random(0x9e37_79b9_7f4a_7c15_u64.wrapping_mul((seed << 40) ^ (2 * case + 1)));
        let mut bytes = valid_inputs[case as usize % valid_inputs.len()].clone();
        random.mutate(&mut bytes);
        let before = MEMORY.current_usage();
        MEMORY.reset_peak_usage();
        read(&mut random, bytes);
        peak_bytes = peak_bytes.max(MEMORY.peak_usage().saturating_sub(before));
    }
    println!("{name}: {} cases, {} KiB at most", cases.len(), peak_bytes >> 10);
    assert!(peak_bytes < MAX_BYTES, "{name}: {peak_bytes} bytes");
}
