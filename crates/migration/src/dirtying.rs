//! Models u(T), the amount of distinct memory that a guest dirties in a time T.
//!
//! With dirty rate D and writable working set W:
//! - a sequential writer changes u(T) = min(D·T, W);
//! - a random writer hits some pages twice: u(T) = W·(1 − exp(−D·T/W));
//! - a skewed writer, such as a database, hits few pages again and again and many rarely:
//!   u(T) = W·(1 − (1 + D·T/(W·a))^−a) with a = ½. That is the random writer whose pages differ
//!   in rate by a gamma distribution of shape a; the random writer itself is a → ∞.
//!
//! The first two are exact for such a guest (measured with QEMU 7.2). The third is derived, and its
//! shape parameter is an assumption. All start with slope D and saturate at W. Because u is
//! concave, u(T)/T never grows with T, which the convergence proof in `precopy` requires.
//!
//! Invariant: u(T) ≤ min(D·T, W) for every pattern.

use std::time::Duration;

pub use headroom_model::model::WritePattern as Pattern;
use headroom_model::settings::workload::EffectiveWorkload;
use headroom_model::units::{ByteRate, Memory};

/// How a guest dirties its memory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Writer {
    /// The order of its writes.
    pub pattern: Pattern,
    /// The dirty rate, D.
    pub rate: ByteRate,
    /// The writable working set, W, which the guest rewrites continually.
    pub working_set: Memory,
}

impl Writer {
    /// A guest that dirties no memory.
    pub(crate) const IDLE: Writer = Writer {
        pattern: Pattern::Sequential,
        rate: ByteRate::from_megabytes(0),
        working_set: Memory::ZERO,
    };

    /// A guest with this workload. Its working set is limited to the assigned memory.
    pub(crate) fn from_workload(workload: &EffectiveWorkload, assigned: Memory) -> Writer {
        Writer {
            pattern: workload.pattern.value,
            rate: workload.dirty_rate.value,
            working_set: workload.working_set.value.min(assigned),
        }
    }

    /// The distinct memory dirtied in this time.
    pub fn distinct(&self, time: Duration) -> Memory {
        bytes_to_memory(self.distinct_bytes(time.as_secs_f64())).min(self.working_set)
    }

    /// Whether u(T) is less than `bytes`, for T = `time` seconds. The cheap upper bounds D·T and W
    /// usually decide it.
    pub(crate) fn dirties_less_than(&self, time: f64, bytes: f64) -> bool {
        self.rate.bytes_per_second() as f64 * time < bytes
            || self.working_set.bytes() < bytes
            || self.distinct_bytes(time) < bytes
    }

    /// u(T), the distinct bytes dirtied in `time` seconds.
    pub(crate) fn distinct_bytes(&self, time: f64) -> f64 {
        let rate = self.rate.bytes_per_second() as f64;
        let (written, working_set) = (rate * time, self.working_set.bytes());
        match self.pattern {
            _ if working_set <= 0.0 || written <= 0.0 => 0.0,
            Pattern::Sequential => written.min(working_set),
            Pattern::Random => working_set * dirtied_fraction(time * (rate / working_set)),
            Pattern::Skewed => {
                // W·(1 − 1/√(1 + 2x)) with x = D·T/W, rearranged to avoid cancellation for small x.
                let two_x = 2.0 * written / working_set;
                let root = (1.0 + two_x).sqrt();
                working_set.min(written * 2.0 / (root * (root + 1.0)))
            }
        }
    }
}

/// 1 − exp(−x), the fraction of pages dirtied by an average of x random writes per page.
///
/// Up to x = 1, this uses the Padé approximant of degree 6. It is accurate to 12 digits, avoids
/// cancellation for small x, and takes half the time. Speed matters because every pass of every
/// sample calls it.
#[inline(always)]
fn dirtied_fraction(x: f64) -> f64 {
    if x > 1.0 {
        return 1.0 - libm::exp(-x);
    }
    let (square, fourth) = (x * x, (x * x) * (x * x));
    let even = 665_280.0 + 75_600.0 * square + fourth * (840.0 + square);
    let odd = x * (332_640.0 + 10_080.0 * square + 42.0 * fourth);
    2.0 * odd / (even + odd)
}

/// Bytes as memory, rounded up to a whole KiB; saturates.
pub(crate) fn bytes_to_memory(bytes: f64) -> Memory {
    Memory::from_kib((bytes / 1024.0).ceil() as u64)
}
