//! Formats quantities so that parsing gives exactly the same value.
//!
//! Forms and tables show these texts; sentences use `Display`, which rounds.

use super::{
    BitRate, ByteRate, CpuRatio, DiskSpace, Mark, Megahertz, Memory, Percent, TwoReadings,
};

impl Memory {
    /// Formats the amount so that [`super::parse_memory`] restores it: `512 GiB`, `1.5 GiB`, `100
    /// MiB`.
    ///
    /// An amount that is not a round number of GiB was entered in MiB or as a decimal. It gets the
    /// shortest text that parses to the same KiB, so `1.1 GiB` appears as it was entered.
    pub fn exact(self) -> String {
        const MIB: u64 = 1 << 10;
        const GIB: u64 = 1 << 20;
        let allows_gib = self.0 == 0 || self.0 >= GIB / 2;
        let is_clear = |text: &String| allows_gib && TwoReadings::of(text).is_none();
        if let Some(text) = exact_decimal(self.0, GIB, 3).filter(is_clear) {
            return text + " GiB";
        }
        let mut shortest = (self.0.to_string(), "KiB");
        for (text, unit) in [
            (round_trip_decimal(self.0, MIB), "MiB"),
            (round_trip_decimal(self.0, GIB).filter(|_| allows_gib), "GiB"),
            (exact_decimal(self.0, MIB, 3), "MiB"),
        ] {
            if let Some(text) = text.map(decimals).filter(|text| text.len() <= shortest.0.len()) {
                shortest = (text, unit);
            }
        }
        format!("{} {}", shortest.0, shortest.1)
    }
}

impl DiskSpace {
    /// Returns the shortest text that [`super::parse_disk_space`] restores: `3.84 TB`, `200 GiB`.
    pub fn exact(self) -> String {
        const UNITS: [(u64, &str); 6] = [
            (1_000_000_000_000, "TB"),
            (1_000_000_000, "GB"),
            (1 << 40, "TiB"),
            (1 << 30, "GiB"),
            (1 << 20, "MiB"),
            (1_000_000, "MB"),
        ];
        let reaches_unit = |(unit, _): &&(u64, &str)| self.0 >= *unit || self.0 == 0;
        let texts = UNITS.iter().filter(reaches_unit).filter_map(|(unit, name)| {
            let number = decimals(exact_decimal(self.0, *unit, 3)?);
            Some(format!("{number} {name}"))
        });
        let shortest = texts.min_by_key(String::len);
        shortest.unwrap_or_else(|| format!("{} bytes", self.0))
    }
}

impl Megahertz {
    /// Formats the frequency so that [`super::parse_megahertz`] restores it: `2.6 GHz`, `800 MHz`.
    pub fn exact(self) -> String {
        match exact_decimal(self.0, 1000, 3).filter(|text| TwoReadings::of(text).is_none()) {
            Some(text) if self.0 >= 1000 => text + " GHz",
            _ => format!("{} MHz", self.0),
        }
    }
}

impl BitRate {
    /// Formats the rate so that [`super::parse_bit_rate`] restores it: `10 Gbit/s`, `100 Mbit/s`.
    pub fn exact(self) -> String {
        let (unit, name) = match self.0 {
            bits if bits >= 1_000_000_000 => (1_000_000_000, "Gbit/s"),
            _ => (1_000_000, "Mbit/s"),
        };
        format!("{} {name}", decimals(exact_decimal(self.0, unit, 9).unwrap_or_default()))
    }
}

impl ByteRate {
    /// Formats the rate so that [`super::parse_byte_rate`] restores it: `400 MB/s`.
    pub fn exact(self) -> String {
        format!("{} MB/s", decimals(exact_decimal(self.0, 1_000_000, 6).unwrap_or_default()))
    }
}

impl Percent {
    /// Formats the share so that [`super::parse_percent`] restores it: `12.5%`.
    pub fn exact(self) -> String {
        format!("{}%", exact_decimal(self.0, 100, 2).unwrap_or_default())
    }
}

impl CpuRatio {
    /// Formats the ratio so that [`super::parse_cpu_ratio`] restores it: `4:1`.
    pub fn exact(self) -> String {
        format!("{}:1", exact_decimal(self.0, 1000, 3).unwrap_or_default())
    }
}

/// Keeps three decimals from being read as thousands.
fn decimals(number: String) -> String {
    Mark::Decimal.apply(&number).into_owned()
}

/// Formats `amount / unit` by long division. Returns `None` if it needs more than `digits`
/// decimals.
fn exact_decimal(amount: u64, unit: u64, digits: u32) -> Option<String> {
    let (integer, mut remainder) = (amount / unit, u128::from(amount % unit));
    let mut text = integer.to_string();
    for digit in 0..digits {
        if remainder == 0 {
            break;
        }
        if digit == 0 {
            text.push('.');
        }
        remainder *= 10;
        text.push_str(&(remainder / u128::from(unit)).to_string());
        remainder %= u128::from(unit);
    }
    (remainder == 0).then_some(text)
}

/// Formats `amount / unit` with the fewest decimals that still round to `amount` when parsed.
/// Returns `None` if six are not enough.
fn round_trip_decimal(amount: u64, unit: u64) -> Option<String> {
    let (amount, unit) = (u128::from(amount), u128::from(unit));
    (1..=6).find_map(|digits| {
        let scale = 10u128.pow(digits);
        let scaled = (amount * scale + unit / 2) / unit;
        let parsed = (scaled * unit + scale / 2) / scale;
        let scaled = u64::try_from(scaled).ok().filter(|_| parsed == amount)?;
        exact_decimal(scaled, 10u64.pow(digits), digits)
    })
}
