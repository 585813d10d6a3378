//! The one rule for a number such as `1.024` or `4,125`, whose *mark* may separate decimals or thousands.
//!
//! If only one of the two readings is [`Plausible`], that one applies. Otherwise the parsers reject the number.
//! A caller that knows more, such as the other numbers of a table, first rewrites it with [`Mark::apply`].

use std::borrow::Cow;

/// The meaning of a point or a comma in a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    /// `1.024` is a little more than one.
    Decimal,
    /// `1.024` is 1024.
    Thousands,
}

impl Mark {
    /// Rewrites the number at the start of a text, so that it has only this reading: `1.0240` or `1024`.
    pub fn apply(self, text: &str) -> Cow<'_, str> {
        match (TwoReadings::of(text), self) {
            (None, _) => text.into(),
            (Some(TwoReadings { before, mark, after, unit }), Mark::Decimal) => {
                format!("{before}{mark}{after}0{unit}").into()
            }
            (Some(TwoReadings { before, after, unit, .. }), Mark::Thousands) => {
                format!("{before}{after}{unit}").into()
            }
        }
    }
}

/// A number with one to three digits, one mark and three more digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TwoReadings<'a> {
    /// The digits before the mark.
    pub before: &'a str,
    /// The point or the comma.
    pub mark: char,
    /// The digits after it.
    pub after: &'a str,
    /// The rest of the text.
    pub unit: &'a str,
}

impl TwoReadings<'_> {
    /// The number at the start of a text, if it has two readings.
    pub fn of(text: &str) -> Option<TwoReadings<'_>> {
        let (text, is_digit) = (text.trim(), |c: char| c.is_ascii_digit());
        let (before, rest) = text.split_at(text.find(|c| !is_digit(c))?);
        let mark = rest.chars().next().filter(|mark| matches!(mark, '.' | ','))?;
        let unit = rest[1..].trim_start_matches(is_digit);
        let after = &rest[1..rest.len() - unit.len()];
        let may_be_grouped = (1..=3).contains(&before.len()) && !before.starts_with('0');
        (may_be_grouped && after.len() == 3 && !unit.starts_with(['.', ',']))
            .then_some(TwoReadings { before, mark, after, unit })
    }
}

/// The amounts that real hosts and VMs have, in the smallest unit of their quantity. All are assumptions.
///
/// A range decides only between two readings. It limits no number that has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Plausible {
    min: u64,
    max: u64,
}

const MIB: u64 = 1 << 10;
const GIB: u64 = 1 << 20;
const TIB: u64 = 1 << 30;

impl Plausible {
    /// The memory of a VM. A smaller one has whole MiB, as in `512.000`, and 24 TiB is vSphere's limit.
    pub const VM_MEMORY: Plausible = Plausible { min: 1000 * MIB, max: 24 * TIB };
    /// The memory of a host.
    pub const HOST_MEMORY: Plausible = Plausible { min: 4 * GIB, ..Plausible::VM_MEMORY };
    /// The memory of all VMs together, or the disks of one.
    pub const TOTAL_MEMORY: Plausible = Plausible { max: 999 * TIB, ..Plausible::VM_MEMORY };
    pub(super) const DISK_SPACE: Plausible = Plausible { min: 10u64.pow(9), max: 10u64.pow(16) };
    /// The clock of a core, or the reservation of a VM.
    pub(super) const CLOCK: Plausible = Plausible { min: 1000, max: 999_999 };
    /// The CPU load of a cluster.
    pub(super) const CPU_LOAD: Plausible = Plausible { min: 1000, max: 30_000_000 };
    pub(super) const LINK_SPEED: Plausible =
        Plausible { min: 10u64.pow(9), max: 999 * 10u64.pow(9) };
    pub(super) const THROUGHPUT: Plausible = Plausible { min: 10u64.pow(6), max: 10u64.pow(11) };
    /// A percentage or a ratio, which has no thousands.
    pub(super) const FRACTION: Plausible = Plausible { min: 0, max: 0 };

    /// The only plausible reading. `None` stands for an amount that is too large to compute.
    pub(super) fn choose(self, decimal: Option<u64>, thousands: Option<u64>) -> Option<Mark> {
        if thousands.is_none_or(|amount| amount > self.max) {
            Some(Mark::Decimal)
        } else {
            let is_small_vm = |amount: u64| {
                self == Plausible::VM_MEMORY && amount >= 128 * MIB && amount.is_multiple_of(MIB)
            };
            let is_too_small = |amount: u64| amount < self.min && !is_small_vm(amount);
            decimal.is_some_and(is_too_small).then_some(Mark::Thousands)
        }
    }
}
