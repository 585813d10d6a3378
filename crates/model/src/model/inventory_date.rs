//! The time at which an inventory was taken.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The day on which an inventory was taken, and the time of day if the inventory has it.
///
/// It is written in ISO 8601, as `2026-12-03`, `2026-12-03T14:05:00` or, in UTC,
/// `2026-12-03T14:05:00Z`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InventoryDate {
    /// The year, month and day.
    day: [u16; 3],
    /// The hour, minute and second.
    time: Option<[u16; 3]>,
    /// Otherwise the time zone is unknown.
    is_utc: bool,
}

impl InventoryDate {
    /// Reads one of the three forms. Returns `None` for any other text, or a day that does not exist.
    pub fn parse(text: &str) -> Option<InventoryDate> {
        const LONGEST: &[u8] = b"0000-00-00T00:00:00Z";
        let fits =
            |(byte, form): (u8, &u8)| byte == *form || *form == b'0' && byte.is_ascii_digit();
        if ![10, 19, 20].contains(&text.len()) || !text.bytes().zip(LONGEST).all(fits) {
            return None;
        }
        let number = |start: usize, end: usize| text.get(start..end)?.parse::<u16>().ok();
        let [year, month, day] = [number(0, 4)?, number(5, 7)?, number(8, 10)?];
        let time = (|| Some([number(11, 13)?, number(14, 16)?, number(17, 19)?]))();
        let days = match month {
            2 if year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) => 29,
            2 => 28,
            4 | 6 | 9 | 11 => 30,
            1..=12 => 31,
            _ => 0,
        };
        let exists = (1..=days).contains(&day)
            && time.is_none_or(|[hour, minute, second]| hour < 24 && minute < 60 && second <= 60);
        exists.then_some(InventoryDate { day: [year, month, day], time, is_utc: text.len() == 20 })
    }

    /// Whether this inventory is the older one. Times of day count only if both are of the same kind.
    pub fn is_before(self, other: InventoryDate) -> bool {
        match (self.time, other.time) {
            (Some(own), Some(others)) if self.is_utc == other.is_utc => {
                (self.day, own) < (other.day, others)
            }
            _ => self.day < other.day,
        }
    }

    /// The day alone.
    pub fn day(self) -> InventoryDate {
        InventoryDate { time: None, is_utc: false, ..self }
    }
}

impl fmt::Display for InventoryDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [year, month, day] = self.day;
        write!(f, "{year:04}-{month:02}-{day:02}")?;
        if let Some([hour, minute, second]) = self.time {
            write!(f, "T{hour:02}:{minute:02}:{second:02}{}", if self.is_utc { "Z" } else { "" })?;
        }
        Ok(())
    }
}
