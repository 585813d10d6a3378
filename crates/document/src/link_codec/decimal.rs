//! Converts between JSON numbers and fixed-point decimals.

use serde_json::{Number, Value};

/// A fixed-point number, whose value is `digits / 10^places`.
#[derive(Clone, Copy, Default)]
pub(super) struct Decimal {
    pub digits: u64,
    pub places: u32,
}

/// Maximum number of decimal places in a numeric column. One KiB expressed in MiB needs ten.
pub const MAX_DECIMALS: u32 = 12;

/// Converts a JSON number to fixed point. Returns `None` unless it is non-negative and fits a `u64`
/// exactly when scaled to [`MAX_DECIMALS`] places.
pub(super) fn to_decimal(value: Option<&Value>) -> Option<Decimal> {
    let text = value?.as_number()?.to_string();
    let (integer, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let fraction = fraction.trim_end_matches('0');
    let places = u32::try_from(fraction.len()).ok().filter(|&places| places <= MAX_DECIMALS)?;
    let digits: u64 = format!("{integer}{fraction}").parse().ok()?;
    digits.checked_mul(10u64.pow(MAX_DECIMALS - places))?;
    Some(Decimal { digits, places })
}

/// Converts a fixed-point number to JSON, as an integer if it has no fraction.
pub(super) fn from_decimal(Decimal { digits, places }: Decimal) -> Value {
    let scale = 10u64.pow(places);
    if digits.is_multiple_of(scale) {
        return Value::from(digits / scale);
    }
    let text = format!("{}.{:0width$}", digits / scale, digits % scale, width = places as usize);
    text.parse().ok().and_then(Number::from_f64).map_or(Value::Null, Value::Number)
}
