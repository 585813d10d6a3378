//! Names for the members of a group, the comparison of names, and the search for an unused name.

use std::borrow::Cow;

use unicode_normalization::UnicodeNormalization;

/// The name of member `index` (from 0) of a group of `count` named `name`.
///
/// A group of one is called by its own name. Members of a larger group count up from the
/// number that ends the name, keeping its width (`esx08`, `esx09`, `esx10`); a name without
/// a number gets one (`host` of 3: `host1`, `host2`, `host3`).
pub fn member_name(name: &str, count: u32, index: u32) -> String {
    match count {
        0 | 1 => name.to_owned(),
        _ => Numbering::from_name(name).name(u64::from(index)),
    }
}

/// Returns the zero-based index of the member `name` in a group of `count` named `group`, or `None`
/// if it is not a member. This is the inverse of [`member_name`].
pub fn member_index(group: &str, count: u32, name: &str) -> Option<u32> {
    if count <= 1 {
        return (group == name).then_some(0);
    }
    let numbering = Numbering::from_name(group);
    let number: u64 = name.strip_prefix(numbering.stem)?.parse().ok()?;
    let index = number.checked_sub(numbering.first)?;
    let is_member = index < u64::from(count) && numbering.name(index) == name;
    is_member.then_some(index as u32)
}

/// The one spelling of all texts that look the same. It has composed accents (NFC) and plain spaces, and no
/// invisible characters.
pub fn normalized(text: &str) -> Cow<'_, str> {
    if text.is_ascii() {
        return text.into();
    }
    // The soft hyphen, the zero-width space, the direction marks, the word joiner and the byte order mark.
    const INVISIBLE: [char; 6] =
        ['\u{ad}', '\u{200b}', '\u{200e}', '\u{200f}', '\u{2060}', '\u{feff}'];
    let visible = text.chars().filter(|c| !INVISIBLE.contains(c));
    visible.map(|c| if c.is_whitespace() && !c.is_ascii() { ' ' } else { c }).nfc().collect()
}

/// A host's name as tools shorten it: without its domain, in lower case.
pub fn short_name(name: &str) -> String {
    let is_address = name.chars().all(|c| c.is_ascii_digit() || c == '.');
    let short = match name.split_once('.') {
        Some((short, _)) if !is_address => short,
        _ => name,
    };
    normalized(short).trim().to_lowercase()
}

/// The start of the name of every added host.
pub const NEW_HOST_PREFIX: &str = "new-host";

/// The stems of the placeholder names of added VMs.
const NEW_VM_STEMS: [&str; 3] = ["new-vm", "further", "growth"];

/// Sorts hosts by the bytes of their names, as schedulers do to break ties. Added hosts are last,
/// because their real names are unknown.
pub fn host_key(name: String) -> (bool, String) {
    (name.starts_with(NEW_HOST_PREFIX), name)
}

/// Sorts VMs, with `web2` before `web10`. Added VMs are last, whatever the others are named.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NameKey {
    is_new: bool,
    stem: String,
    number: u64,
}

impl NameKey {
    /// The key of a name.
    pub fn new(mut name: String) -> NameKey {
        let end = name.trim_end_matches(|c: char| c.is_ascii_digit()).len();
        let number = name[end..].parse().ok();
        if number.is_some() {
            name.truncate(end);
        }
        NameKey {
            is_new: NEW_VM_STEMS.contains(&name.as_str()),
            stem: name,
            number: number.unwrap_or(0),
        }
    }
}

/// The naming pattern of a group: a stem and an increasing number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Numbering<'a> {
    /// The text before the number.
    pub stem: &'a str,
    /// The minimum number of digits. Shorter numbers are padded with zeros.
    pub width: usize,
    /// The number of the first member.
    pub first: u64,
}

impl<'a> Numbering<'a> {
    /// Splits a group's name into its stem and trailing number. A name without a number counts from
    /// 1.
    pub fn from_name(name: &'a str) -> Numbering<'a> {
        let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
        let digits = &name[stem.len()..];
        // A digit sequence that could overflow a `u64` is treated as part of the stem.
        match digits.parse() {
            Ok(first) if digits.len() <= 18 => Numbering { stem, width: digits.len(), first },
            _ => Numbering { stem: name, width: 0, first: 1 },
        }
    }

    /// Returns the name of the member with this zero-based index.
    pub fn name(&self, index: u64) -> String {
        let number = self.first.saturating_add(index);
        format!("{}{number:0width$}", self.stem, width = self.width)
    }
}

/// Returns a name, numbered like `template`, for a new group of `count` whose member names are all
/// unused. `taken` yields the name and size of each existing group.
///
/// Each group is treated as a range of numbers, so the cost does not depend on the group sizes.
pub fn fresh_name<'a>(
    taken: impl Iterator<Item = (&'a str, u32)>,
    template: &str,
    count: u32,
) -> String {
    let numbering = Numbering::from_name(template);
    let ranges: Vec<(u64, u64)> =
        taken.filter_map(|(name, count)| numbering.occupied_range(name, count)).collect();
    let number = first_free_number(ranges, numbering.first, count);
    numbering.name(number - numbering.first)
}

/// Returns the lowest number, at least `min_number`, that starts `count` consecutive numbers
/// outside all the inclusive `ranges`.
fn first_free_number(mut ranges: Vec<(u64, u64)>, min_number: u64, count: u32) -> u64 {
    crate::sorting::sort_by_key(&mut ranges, |(first, _)| *first);
    let last_offset = u64::from(count.max(1)) - 1;
    let mut number = min_number;
    for (first, last) in ranges {
        if first > number.saturating_add(last_offset) {
            break;
        }
        number = number.max(last.saturating_add(1));
    }
    number
}

impl Numbering<'_> {
    /// Returns the inclusive range of numbers for which this numbering collides with a member of
    /// the group `name`, or `None` if it never does.
    fn occupied_range(&self, name: &str, count: u32) -> Option<(u64, u64)> {
        let other = Numbering::from_name(name);
        let is_numbered = other.width > 0 || count > 1;
        if other.stem != self.stem || count == 0 || !is_numbered {
            return None;
        }
        let last = other.first.saturating_add(u64::from(count) - 1);
        // Numbers of different widths look the same once they need no leading zeros.
        let (width, max_width) = (self.width.max(1), self.width.max(other.width).max(1));
        let has_same_width = other.width.max(1) == width;
        let first = if has_same_width {
            other.first
        } else {
            other.first.max(10u64.saturating_pow(max_width as u32 - 1))
        };
        (first <= last).then_some((first, last))
    }
}
