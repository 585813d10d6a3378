//! The quantities of a plan, with their parsing, formatting and conversion.
//!
//! Every quantity is a newtype over an integer, so feasibility is decided exactly and two
//! units cannot be mixed up. Memory is binary (GiB = 2^30 bytes), network and storage rates
//! and clock frequencies are powers of ten. This is the only place where factors such as
//! 1024 and 1000 appear.

use serde::{Deserialize, Serialize};

mod disk;
mod display;
mod exact;
mod mark;
pub mod money;
mod number;
mod parse;
mod rate;

use std::fmt;
use std::time::Duration;

pub use disk::DiskSpace;
pub use display::{count, duration, exact_memory, significant};
pub use display::{exact_gib, excerpt, fixed, whole_gib, whole_hours};
pub use mark::{Mark, Plausible, TwoReadings};
pub use money::Money;
pub use number::{Decimal, read_decimal};
pub use parse::parse_links;
pub use parse::{
    QuantityError, bare_memory, parse_bit_rate, parse_byte_rate, parse_count, parse_cpu_load,
    parse_cpu_ratio, parse_disk_space, parse_duration, parse_megahertz, parse_memory,
    parse_memory_within, parse_percent,
};

/// An amount of memory, in whole KiB.
///
/// KiB is the coarsest unit that every inventory format can state exactly.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct Memory(u64);

impl Memory {
    /// No memory.
    pub const ZERO: Memory = Memory(0);

    /// From KiB.
    pub const fn from_kib(kib: u64) -> Self {
        Memory(kib)
    }

    /// From MiB; saturates.
    pub const fn from_mib(mib: u64) -> Self {
        Memory(mib.saturating_mul(1 << 10))
    }

    /// From GiB; saturates.
    pub const fn from_gib(gib: u64) -> Self {
        Memory(gib.saturating_mul(1 << 20))
    }

    /// From bytes, rounded up to a whole KiB, so that a demand is never understated.
    pub const fn from_bytes_up(bytes: u64) -> Self {
        Memory(bytes.div_ceil(1 << 10))
    }

    /// The amount in KiB.
    pub const fn kib(self) -> u64 {
        self.0
    }

    /// The amount in MiB, for proportions and formulas.
    pub fn mib(self) -> f64 {
        self.0 as f64 / 1024.0
    }

    /// The amount in GiB, for proportions and formulas.
    pub fn gib(self) -> f64 {
        self.0 as f64 / (1024.0 * 1024.0)
    }

    /// The amount in bytes, for transfer times.
    pub fn bytes(self) -> f64 {
        self.0 as f64 * 1024.0
    }

    /// The sum; saturates.
    pub const fn plus(self, other: Memory) -> Memory {
        Memory(self.0.saturating_add(other.0))
    }

    /// The difference, or zero.
    pub const fn minus(self, other: Memory) -> Memory {
        Memory(self.0.saturating_sub(other.0))
    }

    /// This amount `count` times; saturates.
    pub const fn times(self, count: u64) -> Memory {
        Memory(self.0.saturating_mul(count))
    }

    /// A share of this amount, rounded down to a whole KiB.
    pub const fn share(self, share: Percent) -> Memory {
        Memory(((self.0 as u128 * share.0 as u128) / Percent::HUNDRED.0 as u128) as u64)
    }

    /// A share of this amount, rounded up to a whole KiB.
    pub const fn share_up(self, share: Percent) -> Memory {
        Memory(((self.0 as u128 * share.0 as u128).div_ceil(Percent::HUNDRED.0 as u128)) as u64)
    }
}

impl fmt::Display for Memory {
    /// Three significant figures at most below 1000 GiB, whole GiB above: `512 MiB`, `1.5 GiB`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MIB: u64 = 1 << 10;
        const GIB: u64 = 1 << 20;
        const PIB: u64 = 1 << 40;
        match self.0 {
            0 => f.write_str("0 GiB"),
            kib if kib < MIB => write!(f, "{} KiB", kib),
            kib if kib < GIB => write!(f, "{} MiB", significant(kib as f64 / MIB as f64)),
            kib if kib < PIB => write!(f, "{} GiB", significant(kib as f64 / GIB as f64)),
            kib => write!(f, "{} PiB", significant(kib as f64 / PIB as f64)),
        }
    }
}

/// A clock frequency or a CPU amount, in whole MHz (10^6).
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct Megahertz(u64);

impl Megahertz {
    /// From MHz.
    pub const fn new(mhz: u64) -> Self {
        Megahertz(mhz)
    }

    /// The clock in MHz.
    pub const fn mhz(self) -> u64 {
        self.0
    }

    /// This amount `count` times; saturates.
    pub const fn times(self, count: u64) -> Megahertz {
        Megahertz(self.0.saturating_mul(count))
    }
}

impl fmt::Display for Megahertz {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 1000 {
            write!(f, "{} MHz", self.0)
        } else {
            write!(f, "{} GHz", significant(self.0 as f64 / 1000.0))
        }
    }
}

/// A network speed, in bits per second (powers of ten).
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct BitRate(u64);

impl BitRate {
    /// From bits per second.
    pub const fn from_bits_per_second(bits: u64) -> Self {
        BitRate(bits)
    }

    /// From Mbit/s; saturates.
    pub const fn from_megabits(megabits: u64) -> Self {
        BitRate(megabits.saturating_mul(1_000_000))
    }

    /// From Gbit/s; saturates.
    pub const fn from_gigabits(gigabits: u64) -> Self {
        BitRate(gigabits.saturating_mul(1_000_000_000))
    }

    /// The rate in bits per second.
    pub const fn bits_per_second(self) -> u64 {
        self.0
    }
}

impl fmt::Display for BitRate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 1_000_000_000 {
            write!(f, "{} Mbit/s", significant(self.0 as f64 / 1e6))
        } else {
            write!(f, "{} Gbit/s", significant(self.0 as f64 / 1e9))
        }
    }
}

/// A storage throughput or a rate of memory change, in bytes per second (powers of ten).
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct ByteRate(u64);

impl ByteRate {
    /// From bytes per second.
    pub const fn from_bytes_per_second(bytes: u64) -> Self {
        ByteRate(bytes)
    }

    /// From MB/s (10^6 bytes); saturates.
    pub const fn from_megabytes(megabytes: u64) -> Self {
        ByteRate(megabytes.saturating_mul(1_000_000))
    }

    /// The rate in bytes per second.
    pub const fn bytes_per_second(self) -> u64 {
        self.0
    }

    /// The rate in MB/s (10^6 bytes).
    pub fn megabytes(self) -> f64 {
        self.0 as f64 / 1e6
    }
}

impl fmt::Display for ByteRate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 1_000_000_000 {
            write!(f, "{} MB/s", significant(self.0 as f64 / 1e6))
        } else {
            write!(f, "{} GB/s", significant(self.0 as f64 / 1e9))
        }
    }
}

/// A share or a ratio, in hundredths of a percent: 150% is `Percent::new(150)`.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct Percent(u64);

impl Percent {
    /// 100%.
    pub const HUNDRED: Percent = Percent(10_000);

    /// From whole percent; saturates.
    pub const fn new(percent: u64) -> Self {
        Percent(percent.saturating_mul(100))
    }

    /// From hundredths of a percent.
    pub const fn from_hundredths(hundredths: u64) -> Self {
        Percent(hundredths)
    }

    /// Returns `part / total`, rounded to the nearest hundredth of a percent. A `total` of zero
    /// counts as one.
    pub const fn from_ratio(part: u64, total: u64) -> Self {
        let (part, total) = (part as u128, if total == 0 { 1 } else { total as u128 });
        Percent(((part * 20_000 + total) / (total * 2)) as u64)
    }

    /// The share in hundredths of a percent.
    pub const fn hundredths(self) -> u64 {
        self.0
    }

    /// The share as a factor: 150% is 1.5.
    pub fn factor(self) -> f64 {
        self.0 as f64 / 10_000.0
    }
}

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}%", significant(self.0 as f64 / 100.0))
    }
}

/// Virtual CPUs for each physical core, in thousandths: 4:1 is `CpuRatio::new(4)`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct CpuRatio(u64);

impl CpuRatio {
    /// From whole vCPUs for each core; saturates.
    pub const fn new(vcpus_per_core: u64) -> Self {
        CpuRatio(vcpus_per_core.saturating_mul(1000))
    }

    /// From thousandths of a vCPU for each core.
    pub const fn from_thousandths(thousandths: u64) -> Self {
        CpuRatio(thousandths)
    }

    /// The ratio in thousandths of a vCPU for each core.
    pub const fn thousandths(self) -> u64 {
        self.0
    }
}

impl fmt::Display for CpuRatio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:1", significant(self.0 as f64 / 1000.0))
    }
}

/// Converts seconds to a `Duration`, rounded to microseconds so that results are equal on every
/// machine. Negative values and NaN become zero, and large values saturate at 10^12 s.
pub fn seconds(seconds: f64) -> Duration {
    const MAX_SECONDS: f64 = 1e12;
    if seconds.is_nan() || seconds <= 0.0 {
        return Duration::ZERO;
    }
    Duration::from_micros((seconds.min(MAX_SECONDS) * 1e6 + 0.5).floor() as u64)
}
