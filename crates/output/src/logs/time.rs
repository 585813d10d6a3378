//! Reads the dates and times in the lines of a log.
//!
//! A date precedes its time. It is written as `2026-03-02`, `3/2/2026`, `2.3.2026` or with the
//! English name of the month. Time zones are ignored.

use std::time::Duration;

use headroom_model::units::seconds;

const DAY: f64 = 86_400.0;
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
/// The year of a date without one. It has every day of the calendar.
const LEAP_YEAR: u32 = 2000;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Time {
    /// The seconds since a fixed day, or since midnight if it has no date.
    pub(super) seconds: f64,
    pub(super) has_date: bool,
}

impl Time {
    /// The time until a later one. Without both dates, it may span midnight.
    pub(super) fn until(self, end: Time) -> Option<Duration> {
        let difference = end.seconds - self.seconds;
        let difference =
            if self.has_date && end.has_date { difference } else { difference.rem_euclid(DAY) };
        (difference >= 0.0).then(|| seconds(difference))
    }

    pub(super) fn minus(self, duration: Duration) -> Time {
        Time { seconds: self.seconds - duration.as_secs_f64(), ..self }
    }
}

/// The order of the day and the month in the dates of one text.
#[derive(Clone, Copy)]
pub(super) struct Calendar {
    is_day_first: bool,
}

impl Calendar {
    /// Chooses the order in which the most dates exist, and else the one that puts them closest together.
    pub(super) fn new(lines: &[&str]) -> Calendar {
        let lines = lines.iter().filter(|line| line.contains('/'));
        let [month_first, day_first] = [false, true].map(|is_day_first| Calendar { is_day_first });
        let misfit = |calendar: Calendar| {
            let (mut undated, mut first, mut last) = (0, f64::MAX, 0.0_f64);
            for time in lines.clone().flat_map(|line| calendar.times(line)) {
                if time.has_date {
                    (first, last) = (first.min(time.seconds), last.max(time.seconds));
                } else {
                    undated += 1;
                }
            }
            (undated, last - first)
        };
        if misfit(day_first) < misfit(month_first) { day_first } else { month_first }
    }

    /// The first time in a line.
    pub(super) fn time(self, line: &str) -> Option<Time> {
        self.times(line).next()
    }

    /// Every time in a line, such as “10:00:04”, “3/2/2026 10:00:04 PM” or “2026-03-02T10:00:04.5Z”.
    pub(super) fn times(self, line: &str) -> impl Iterator<Item = Time> {
        // U+202F is a narrow space that may precede AM or PM.
        let words = line.split([' ', ',', '"', '\t', ';', '[', ']', '\u{202f}']);
        let (mut words, mut earlier) = (words.filter(|word| !word.is_empty()).peekable(), [""; 3]);
        std::iter::from_fn(move || {
            loop {
                let mut word = words.next()?;
                if let Some((date, time)) =
                    word.split_once('T').filter(|(date, _)| date.len() == 10)
                {
                    (earlier, word) = (["", "", date], time);
                }
                let before = earlier;
                earlier = [before[1], before[2], word];
                if let Some(time) = time_of_day(word, words.peek().unwrap_or(&"")) {
                    let day = self.day(before);
                    let seconds = time + day.map_or(0.0, |day| f64::from(day) * DAY);
                    return Some(Time { seconds, has_date: day.is_some() });
                }
            }
        })
    }

    /// The number of the day that the words before a time specify.
    fn day(self, [first, second, last]: [&str; 3]) -> Option<u32> {
        let parts = Vec::from_iter(last.trim_end_matches('.').split(['-', '/', '.']));
        let [a, b, c] = parts.try_into().unwrap_or([first, second, last]);
        let number = |word: &str| word.trim_end_matches('.').parse::<u32>().ok();
        let (year, month, day) = match (month(a), month(b), [a, b, c].map(number)) {
            (Some(month), _, [_, Some(day), Some(year)]) => (year, month, day),
            (_, Some(month), [Some(day), _, Some(year)]) => (year, month, day),
            (_, Some(month), [_, _, Some(day)]) => (LEAP_YEAR, month, day),
            _ if c == last => return None,
            (_, _, [Some(year @ 1000..), Some(month), Some(day)]) => (year, month, day),
            (_, _, [Some(a), Some(b), Some(year)]) if self.is_day_first || !last.contains('/') => {
                (year, b, a)
            }
            (_, _, [Some(month), Some(day), Some(year)]) => (year, month, day),
            _ => return None,
        };
        day_number(if year < 100 { year + 2000 } else { year }, month, day)
    }
}

/// The seconds since midnight. `next` may be AM or PM.
fn time_of_day(word: &str, next: &str) -> Option<f64> {
    let mut parts = word.split(['Z', '+', '-']).next()?.splitn(3, ':');
    let mut whole = || parts.next()?.parse::<u8>().ok().filter(|number| *number < 60);
    let (hours, minutes) = (whole()?, whole()?);
    let seconds =
        parts.next()?.parse::<f64>().ok().filter(|seconds| (0.0..61.0).contains(seconds))?;
    let hours = match next.to_ascii_uppercase().as_str() {
        "AM" => hours % 12,
        "PM" => hours % 12 + 12,
        _ => hours,
    };
    Some((f64::from(hours) * 60.0 + f64::from(minutes)) * 60.0 + seconds)
}

fn month(word: &str) -> Option<u32> {
    let start = word.get(..3)?;
    (1..).zip(MONTHS).find(|(_, name)| start.eq_ignore_ascii_case(name)).map(|(number, _)| number)
}

/// Counts the days of the Gregorian calendar. Its years start in March, so that a leap day comes last.
fn day_number(year: u32, month: u32, day: u32) -> Option<u32> {
    let exists =
        (1900..3000).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
    exists.then(|| {
        let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
        365 * (year - 1899) + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
    })
}

#[cfg(test)]
mod tests {
    use super::Calendar;

    #[test]
    fn every_form_of_a_date_gives_the_same_interval() {
        for lines in [
            ["2028-02-28 23:59:50", "2028-03-01 00:00:20"],
            ["2028-02-28T23:59:50.5Z In(166)", "[2028-03-01T00:00:20.5+01:00]"],
            ["2/28/2028 11:59:50 PM", "\"03/01/2028, 12:00:20\u{202f}AM\""],
            ["28/02/2028 23:59:50", "01/03/2028 00:00:20"],
            ["28.02.28 23:59:50", "01.03.28 00:00:20"],
            ["Feb 28 23:59:50 node1", "Mar  1 00:00:20 node1"],
            ["Monday, February 28, 2028 11:59:50 PM", "Wednesday, March 1, 2028 12:00:20 AM"],
            ["28-Feb-28 23:59:50", "1 March 2028 00:00:20"],
            // Read with the month first, these would be two months apart.
            ["05/03/2026 23:59:50", "07/03/2026 00:00:20"],
        ] {
            let [start, end] = lines.map(|line| Calendar::new(&lines).time(line).unwrap());
            assert_eq!(start.until(end).map(|time| time.as_secs()), Some(86_430), "{lines:?}");
            assert_eq!(end.until(start), None, "{lines:?}");
        }
        let [start, end] =
            ["23:59:50", "00:00:20"].map(|line| Calendar::new(&[]).time(line).unwrap());
        assert_eq!(start.until(end).map(|time| time.as_secs()), Some(30));
    }
}
