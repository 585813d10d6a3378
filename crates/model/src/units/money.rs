//! Prices, in hundredths of a currency that the user knows.

use std::fmt;
use std::iter::Sum;

use serde::{Deserialize, Serialize};

use super::{Mark, count, read_decimal};

/// The highest price, in whole units.
pub const MAX_PRICE: f64 = 4e9;

/// An amount of money.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Money(u64);

impl Money {
    /// An amount without cents.
    pub const fn new(whole: u64) -> Money {
        Money(whole.saturating_mul(100))
    }

    /// An amount in hundredths.
    pub const fn from_cents(cents: u64) -> Money {
        Money(cents)
    }

    /// Rounds an amount to cents. `None` if it is negative or too high.
    pub fn from_amount(amount: f64) -> Option<Money> {
        (0.0..=MAX_PRICE).contains(&amount).then_some(Money((amount * 100.0 + 0.5) as u64))
    }

    /// Reads a price as people type it, such as `16,500.00`, `$16,500`, `29,50 €` or `CHF 1'200`.
    pub fn parse(text: &str) -> Result<Money, &'static str> {
        const HELP: &str = "Enter a price, such as 16,500 or 29.50.";
        // A suffix such as "k" must not pass for a currency.
        let is_currency = |part: &str| {
            part.chars().all(|c| !c.is_ascii() || c == '$')
                || part.len() == 3 && part.bytes().all(|byte| byte.is_ascii_uppercase())
        };
        let start = text.find(|c: char| c.is_ascii_digit()).ok_or(HELP)?;
        let end = text.rfind(|c: char| c.is_ascii_digit()).ok_or(HELP)? + 1;
        let (before, after) = (text[..start].trim(), text[end..].trim());
        if before.contains('−') || !is_currency(before) || !is_currency(after) {
            return Err(HELP);
        }
        let number = text[start..end].replace(|c: char| c.is_whitespace() || "'’".contains(c), "");
        // No price has three decimals.
        let amount = read_decimal(&Mark::Thousands.apply(&number)).ok_or(HELP)?;
        Money::from_amount(amount.to_f64()).ok_or(HELP)
    }

    /// The amount in hundredths.
    pub fn cents(self) -> u64 {
        self.0
    }

    /// The nearest whole amount, as a plan stores it.
    pub fn rounded(self) -> u32 {
        u32::try_from(self.0.saturating_add(50) / 100).unwrap_or(u32::MAX)
    }

    /// The price of this many items.
    pub fn times(self, quantity: u64) -> Money {
        Money(self.0.saturating_mul(quantity))
    }

    /// The amount without thousands separators, as spreadsheets read it.
    pub fn plain(self) -> String {
        self.to_string().replace(',', "")
    }
}

impl Sum for Money {
    fn sum<I: Iterator<Item = Money>>(amounts: I) -> Money {
        Money(amounts.fold(0, |sum, amount| sum.saturating_add(amount.0)))
    }
}

/// For example, `16,500` or `29.50`.
impl fmt::Display for Money {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&count(self.0 / 100))?;
        match self.0 % 100 {
            0 => Ok(()),
            cents => write!(formatter, ".{cents:02}"),
        }
    }
}
