//! Reads and writes the quantities in a plan file.
//!
//! A quantity is a plain number in the unit that ends the field's name. Internally it is an integer
//! number of *base units*, such as KiB or hundredths of a percent. Files have decimals only where
//! needed, and reading rounds to the base unit, so a round trip is lossless.

use std::fmt;

use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A quantity in base units. A plan file contains it divided by `UNIT`.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Scaled<const UNIT: u64>(pub u64);

/// Memory: KiB shown as MiB.
pub type Mib = Scaled<1024>;
/// Clock and CPU amounts, in MHz.
pub type Mhz = Scaled<1>;
/// Shares: hundredths shown as percent.
pub type PercentNumber = Scaled<100>;
/// vCPUs for each core: thousandths shown as a ratio to 1.
pub type Ratio = Scaled<1000>;
/// Network speed: bits per second shown as Gbit/s.
pub type Gigabits = Scaled<1_000_000_000>;
/// Disks of VMs: bytes shown as MiB.
pub type DiskMib = Scaled<{ 1 << 20 }>;
/// Drives: bytes shown as GB (10^9 bytes).
pub type Gigabytes = Scaled<1_000_000_000>;
/// Throughput: bytes per second shown as MB/s (10^6 bytes).
pub type Megabytes = Scaled<1_000_000>;

impl<const UNIT: u64> Serialize for Scaled<UNIT> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serialize_scaled(self.0, UNIT, serializer)
    }
}

/// Writes `amount / unit`, as an integer if the division is exact.
pub(super) fn serialize_scaled<S: Serializer>(
    amount: u64,
    unit: u64,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    if amount.is_multiple_of(unit) {
        serializer.serialize_u64(amount / unit)
    } else {
        serializer.serialize_f64(amount as f64 / unit as f64)
    }
}

/// The inverse of [`serialize_scaled`]. Returns `u64::MAX` for a number that is out of range.
pub(super) fn to_base_units(number: &serde_json::Number, unit: u64) -> u64 {
    let number = match (number.as_u64(), number.as_f64()) {
        (Some(integer), _) => Number::Whole(integer),
        (None, decimal) => Number::Decimal(decimal.unwrap_or_default()),
    };
    number.into_base_units(unit).unwrap_or(u64::MAX)
}

impl<'de, const UNIT: u64> Deserialize<'de> for Scaled<UNIT> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = deserializer.deserialize_any(NumberVisitor)?;
        let text = number.to_string();
        let error = || D::Error::custom(format!("{text} is negative or too large"));
        number.into_base_units(UNIT).map(Scaled).ok_or_else(error)
    }
}

/// A number as written in the file.
enum Number {
    Whole(u64),
    Decimal(f64),
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Number::Whole(value) => write!(f, "{value}"),
            Number::Decimal(value) => write!(f, "{value}"),
        }
    }
}

impl Number {
    /// Multiplies by `unit` and rounds. `None` if the number is negative or too large.
    fn into_base_units(self, unit: u64) -> Option<u64> {
        match self {
            Number::Whole(value) => value.checked_mul(unit),
            Number::Decimal(value) => {
                let rounded = (value * unit as f64 + 0.5).floor();
                // Also false for NaN.
                (value >= 0.0 && rounded < 9.0e18).then_some(rounded as u64)
            }
        }
    }
}

/// A non-negative integer. As in JSON Schema, `3.0` is accepted as 3.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Default)]
pub struct Whole(pub u32);

impl<'de> Deserialize<'de> for Whole {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = deserializer.deserialize_any(NumberVisitor)?;
        let text = number.to_string();
        let integer = match number {
            Number::Whole(value) => u32::try_from(value).ok(),
            Number::Decimal(value) => {
                let is_integer =
                    value.fract() == 0.0 && (0.0..=f64::from(u32::MAX)).contains(&value);
                is_integer.then_some(value as u32)
            }
        };
        let error = || {
            let max = u32::MAX;
            D::Error::custom(format!("{text} is not a whole number from 0 to {max}"))
        };
        integer.map(Whole).ok_or_else(error)
    }
}

struct NumberVisitor;

impl Visitor<'_> for NumberVisitor {
    type Value = Number;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a number in the unit that the field's name ends with")
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Number, E> {
        Ok(Number::Whole(value))
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Number, E> {
        Ok(Number::Decimal(value as f64))
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Number, E> {
        Ok(Number::Decimal(value))
    }
}
