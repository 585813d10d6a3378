//! Parses numbers with decimals and thousands separators.
//!
//! A number is stored as an integer and a count of decimal places, so it is not rounded before its
//! unit is known.

/// Characters that can only be thousands separators, unlike the point and the comma.
const THOUSANDS_SEPARATORS: [char; 7] =
    [' ', '\u{a0}', '\u{2009}', '\u{202f}', '\'', '\u{2019}', '_'];
/// The maximum number of digits. Excess decimals are dropped, and a longer integer part is
/// rejected.
const MAX_DIGITS: u32 = 24;

/// A number as it was written: `digits` divided by 10 to the power of `places`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Decimal {
    digits: u128,
    places: u32,
}

impl Decimal {
    /// Multiplies by `numerator / denominator` and rounds to the nearest integer. Returns `None` on
    /// overflow, or if the result reaches [`AMOUNT_LIMIT`].
    pub(super) fn times(self, numerator: u64, denominator: u64) -> Option<u64> {
        let divisor = u128::from(denominator).checked_mul(10u128.checked_pow(self.places)?)?;
        let product = self.digits.checked_mul(u128::from(numerator))?;
        let rounded = product.checked_add(divisor / 2)? / divisor;
        u64::try_from(rounded).ok().filter(|amount| *amount < AMOUNT_LIMIT)
    }

    /// Converts to a float, which preserves up to 15 digits.
    pub fn to_f64(self) -> f64 {
        let scale = (0..self.places).fold(1.0, |scale, _| scale * 10.0);
        self.digits as f64 / scale
    }
}

/// The result of parsing the number at the start of a text.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum LeadingNumber<'a> {
    /// A number, and the rest of the text.
    Number(Decimal, &'a str),
    /// Digits with whitespace that is not a valid thousands separator.
    MultipleNumbers,
    /// The text does not start with a valid number.
    NotANumber,
}

/// Reads the number at the start of a text.
pub(super) fn parse_leading_number(text: &str) -> LeadingNumber<'_> {
    let text = text.trim();
    let end = numeric_prefix_len(text);
    let (numbers, rest) = text.split_at(end);
    if !numbers.starts_with(|c: char| c.is_ascii_digit()) {
        return LeadingNumber::NotANumber;
    }
    match read_decimal(numbers) {
        Some(number) => LeadingNumber::Number(number, rest.trim_start()),
        None if numbers.contains(char::is_whitespace) => LeadingNumber::MultipleNumbers,
        None => LeadingNumber::NotANumber,
    }
}

/// Returns the length in bytes of the leading digits and separators, excluding trailing whitespace.
fn numeric_prefix_len(text: &str) -> usize {
    let mut end = 0;
    for (index, c) in text.char_indices() {
        if c.is_ascii_digit() || matches!(c, '.' | ',') {
            end = index + c.len_utf8();
        } else if !(c.is_whitespace() || THOUSANDS_SEPARATORS.contains(&c)) {
            break;
        }
    }
    end
}

/// Parses a decimal number with a point or a comma, and optional thousands separators.
///
/// A single point or comma is the decimal separator, unless it is a comma that groups thousands
/// (`1,024`). If both appear, the last one is the decimal separator. Spaces, apostrophes and
/// underscores are valid only between groups of three digits, so `1 024` is a number and `1024
/// 1024` is not.
pub fn read_decimal(text: &str) -> Option<Decimal> {
    let last_separator_index = text.rfind(['.', ',']);
    let (integer, fraction) = match last_separator_index {
        None => (text, ""),
        Some(index) => (&text[..index], &text[index + 1..]),
    };
    let separator = last_separator_index.and_then(|index| text[index..].chars().next());
    // The last separator also groups thousands if it is a comma or repeated, and the groups are
    // valid.
    let is_thousands = separator.is_some_and(|separator| {
        (separator == ',' || integer.contains(separator)) && is_grouped(text)
    });
    if is_thousands {
        return decimal_from_parts(text, "");
    }
    let is_repeated = separator.is_some_and(|separator| integer.contains(separator));
    if is_repeated || !(is_digits(integer) || is_grouped(integer)) {
        return None;
    }
    decimal_from_parts(integer, fraction)
}

/// Whether `text` consists of one or more ASCII digits.
fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether `text` is an integer grouped by one kind of separator, with up to three digits in the
/// first group and exactly three in the others.
pub(super) fn is_grouped(text: &str) -> bool {
    let Some(separator) = text.chars().find(|c| !c.is_ascii_digit()) else {
        return false;
    };
    if !(matches!(separator, '.' | ',') || THOUSANDS_SEPARATORS.contains(&separator)) {
        return false;
    }
    let mut groups = text.split(separator);
    let first = groups.next().unwrap_or_default();
    let is_first_group_valid = is_digits(first) && first.len() <= 3 && !first.starts_with('0');
    is_first_group_valid && groups.all(|group| is_digits(group) && group.len() == 3)
}

/// Builds a number from the digits before and after the decimal separator. Separators in `integer`
/// are ignored.
fn decimal_from_parts(integer: &str, fraction: &str) -> Option<Decimal> {
    let mut number = Decimal { digits: 0, places: 0 };
    let mut digit_budget = MAX_DIGITS;
    for digit in integer.chars().filter_map(|c| c.to_digit(10)) {
        number.digits = number.digits * 10 + u128::from(digit);
        // Leading zeros do not count against the limit.
        if number.digits > 0 {
            digit_budget = digit_budget.checked_sub(1)?;
        }
    }
    for c in fraction.chars() {
        let digit = c.to_digit(10)?;
        if number.places < digit_budget {
            number.digits = number.digits * 10 + u128::from(digit);
            number.places += 1;
        }
    }
    Some(number)
}

/// The exclusive upper limit for parsed amounts. No realistic plan comes near it.
pub(super) const AMOUNT_LIMIT: u64 = 9_000_000_000_000_000_000;
