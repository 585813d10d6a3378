//! Numbers in the JSON report.
//!
//! Each is a plain number in the unit that ends its field's name. A value above 2^53 is `null`, because JavaScript
//! could not read it exactly.

use std::time::Duration;

use headroom_model::units::{BitRate, ByteRate, CpuRatio, Memory, Percent};
use serde::{Serialize, Serializer};

/// An exact fraction that is serialized as a JSON number. For example, memory in MiB is stored as
/// KiB / 1024.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Number {
    numerator: i64,
    denominator: i64,
}

impl Number {
    /// An unsigned count.
    pub fn count(count: u64) -> Number {
        Number::from_fraction(count, 1)
    }

    /// Memory in MiB.
    pub fn mib(memory: Memory) -> Number {
        Number::from_fraction(memory.kib(), 1024)
    }

    /// Memory in KiB, shown in MiB.
    pub(crate) fn mib_of_kib(kib: i64) -> Number {
        Number { numerator: kib, denominator: 1024 }
    }

    /// A value given in thousandths, so that 1500 is serialized as 1.5.
    pub fn from_thousandths(thousandths: i64) -> Number {
        Number { numerator: thousandths, denominator: 1000 }
    }

    /// A signed integer.
    pub fn whole(value: i64) -> Number {
        Number { numerator: value, denominator: 1 }
    }

    /// A weight in a weighted-sum proof. It is serialized as `null` if it is too large.
    pub fn points(points: i128) -> Number {
        Number::whole(i64::try_from(points).unwrap_or(i64::MAX))
    }

    /// A ratio of vCPUs per core.
    pub fn ratio(ratio: CpuRatio) -> Number {
        Number::from_fraction(ratio.thousandths(), 1000)
    }

    /// An amount of money.
    pub fn money(amount: headroom_model::units::Money) -> Number {
        Number::from_fraction(amount.cents(), 100)
    }

    /// A share in percent.
    pub fn percent(share: Percent) -> Number {
        Number::from_fraction(share.hundredths(), 100)
    }

    /// A link speed in Gbit/s.
    pub fn gigabits(speed: BitRate) -> Number {
        Number::from_fraction(speed.bits_per_second(), 1_000_000_000)
    }

    /// A throughput in MB/s.
    pub fn megabytes(rate: ByteRate) -> Number {
        Number::from_fraction(rate.bytes_per_second(), 1_000_000)
    }

    /// A duration in seconds, truncated to microseconds.
    pub fn seconds(time: Duration) -> Number {
        let micros = u64::try_from(time.as_micros()).unwrap_or(u64::MAX);
        Number::from_fraction(micros, 1_000_000)
    }

    /// The value `numerator / denominator`. Both saturate at `i64::MAX`.
    pub(super) fn from_fraction(numerator: u64, denominator: u64) -> Number {
        let saturate = |amount| i64::try_from(amount).unwrap_or(i64::MAX);
        Number { numerator: saturate(numerator), denominator: saturate(denominator) }
    }
}

impl Serialize for Number {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;
        let quotient = self.numerator / self.denominator;
        if quotient.unsigned_abs() > MAX_SAFE_INTEGER {
            serializer.serialize_none()
        } else if self.numerator % self.denominator == 0 {
            serializer.serialize_i64(quotient)
        } else {
            serializer.serialize_f64(self.numerator as f64 / self.denominator as f64)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serializes_as_integer_or_decimal_or_null_if_too_large() {
        let check = |number: Number, expected: &str| {
            assert_eq!(serde_json::to_string(&number).unwrap(), expected);
        };
        check(Number::mib(Memory::from_gib(4)), "4096");
        check(Number::mib_of_kib(-512), "-0.5");
        check(Number::from_thousandths(1500), "1.5");
        check(Number::seconds(Duration::from_micros(85_001)), "0.085001");
        check(Number::count((1 << 53) - 1), "9007199254740991");
        check(Number::count(1 << 53), "null");
        check(Number::count(u64::MAX), "null");
        check(Number::seconds(Duration::MAX), "9223372036854.775");
    }
}
