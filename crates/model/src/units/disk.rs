//! Amounts of disk space.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{Percent, count, fixed, significant};

/// Disk space, in bytes.
///
/// Drives are sized in TB (10^12 bytes) and VM disks in GiB (2^30 bytes). Bytes represent both
/// exactly.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct DiskSpace(pub(super) u64);

impl DiskSpace {
    /// From bytes.
    pub const fn from_bytes(bytes: u64) -> Self {
        DiskSpace(bytes)
    }

    /// From GB (10^9 bytes); saturates.
    pub const fn from_gigabytes(gigabytes: u64) -> Self {
        DiskSpace(gigabytes.saturating_mul(1_000_000_000))
    }

    /// From GiB (2^30 bytes); saturates.
    pub const fn from_gib(gib: u64) -> Self {
        DiskSpace(gib.saturating_mul(1 << 30))
    }

    /// The space in bytes.
    pub const fn bytes(self) -> u64 {
        self.0
    }

    /// The sum; saturates.
    pub const fn plus(self, other: DiskSpace) -> DiskSpace {
        DiskSpace(self.0.saturating_add(other.0))
    }

    /// The difference, or zero.
    pub const fn minus(self, other: DiskSpace) -> DiskSpace {
        DiskSpace(self.0.saturating_sub(other.0))
    }

    /// This space `count` times; saturates.
    pub const fn times(self, count: u64) -> DiskSpace {
        DiskSpace(self.0.saturating_mul(count))
    }

    /// A share of this space, rounded down to a whole byte.
    pub const fn share(self, share: Percent) -> DiskSpace {
        self.mul_div(share.0, Percent::HUNDRED.0)
    }

    /// Multiplies by `numerator / denominator` and rounds down. Saturates on overflow or a zero
    /// denominator.
    pub const fn mul_div(self, numerator: u64, denominator: u64) -> DiskSpace {
        let product = self.0 as u128 * numerator as u128;
        let quotient = match denominator {
            0 => u128::MAX,
            denominator => product / denominator as u128,
        };
        if quotient > u64::MAX as u128 { DiskSpace(u64::MAX) } else { DiskSpace(quotient as u64) }
    }
}

impl DiskSpace {
    /// Formats amounts for comparison, with enough digits that different amounts look different.
    ///
    /// ```
    /// use headroom::units::DiskSpace;
    /// let amounts = [24_001, 24_000].map(DiskSpace::from_gigabytes);
    /// assert_eq!(DiskSpace::compared(amounts), ["24.001 TB", "24 TB"]);
    /// ```
    pub fn compared<const N: usize>(amounts: [DiskSpace; N]) -> [String; N] {
        let are_distinct = |texts: &[String; N]| {
            let mut pairs = (0..N).flat_map(|i| (0..i).map(move |j| (i, j)));
            pairs.all(|(i, j)| texts[i] != texts[j] || amounts[i] == amounts[j])
        };
        let default_texts = amounts.map(|amount| amount.to_string());
        let finer_texts = (2..=6).map(|decimals| {
            amounts.map(|amount| {
                let (unit, name) = amount.display_unit();
                format!("{} {name}", fixed(amount.0 as f64 / unit, decimals))
            })
        });
        let mut candidates = [default_texts].into_iter().chain(finer_texts);
        let distinct = candidates.find(are_distinct);
        distinct.unwrap_or_else(|| amounts.map(|amount| format!("{} bytes", count(amount.0))))
    }

    /// Returns the size in bytes and the symbol of the decimal unit that suits this amount.
    fn display_unit(self) -> (f64, &'static str) {
        match self.0 {
            bytes if bytes < 1_000_000_000 => (1e6, "MB"),
            bytes if bytes < 1_000_000_000_000 => (1e9, "GB"),
            bytes if bytes < 1_000_000_000_000_000 => (1e12, "TB"),
            _ => (1e15, "PB"),
        }
    }
}

impl fmt::Display for DiskSpace {
    /// Three significant figures, in powers of ten: `960 GB`, `3.84 TB`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, name) = self.display_unit();
        write!(f, "{} {name}", significant(self.0 as f64 / unit))
    }
}
