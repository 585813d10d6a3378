//! Settles a number such as `1.024` by the other numbers of its table.
//!
//! The parsers of `headroom_model` take such a number if only one of its readings is plausible. For the others,
//! the *decimal separator* of their column decides. These show it, in this order:
//!
//! 1. The column's numbers that have only one reading, such as `1,5` or a host's `1.536`.
//! 2. Those of the table's other columns, and the round sizes of [`round_reading`]. They must agree.
//!
//! The separator between cells shows nothing, because programs write any of them in any locale.

use headroom_model::units::{Mark, Memory, TwoReadings};

use crate::values::{self, is_amount, normalize_amount, normalize_number};

/// Parses an amount of memory or disk space with its unit.
pub(crate) type SizeParser = fn(&str) -> Result<Memory, String>;

/// The decimal separator under which a number with this mark has this reading.
fn separator(mark: char, reading: Mark) -> char {
    if (reading == Mark::Decimal) == (mark == '.') { '.' } else { ',' }
}

/// The reading of a number under a decimal separator.
pub(crate) fn reading(number: TwoReadings<'_>, decimal: char) -> Mark {
    if number.mark == decimal { Mark::Decimal } else { Mark::Thousands }
}

/// The reading in which a size is round: 1024, 1500 and 2000, or 4.125. Beside whole numbers, which show that the
/// table neither pads decimals with zeros nor divides MB by 1000, the other reading is no real size.
pub(crate) fn round_reading(number: TwoReadings<'_>) -> Option<Mark> {
    let thousands: u32 = [number.before, number.after].concat().parse().ok()?;
    if thousands.is_multiple_of(10) || thousands.is_multiple_of(128) {
        Some(Mark::Thousands)
    } else {
        thousands.is_multiple_of(125).then_some(Mark::Decimal)
    }
}

/// The decimal separators that some numbers show.
#[derive(Clone, Copy, Default)]
pub(crate) struct Separators {
    point: bool,
    comma: bool,
}

impl Separators {
    fn add(&mut self, separator: char) {
        *(if separator == '.' { &mut self.point } else { &mut self.comma }) = true;
    }

    pub(crate) fn and(self, other: Separators) -> Separators {
        Separators { point: self.point || other.point, comma: self.comma || other.comma }
    }

    /// The separator, if the numbers show one and agree.
    pub(crate) fn only(self) -> Option<char> {
        (self.point != self.comma).then_some(if self.point { '.' } else { ',' })
    }
}

/// What the numbers of one column show.
#[derive(Default)]
pub(crate) struct ColumnNumbers<'a> {
    pub(crate) shown: Separators,
    /// The separators under which the open numbers are round.
    round: Separators,
    has_unround: bool,
    has_whole: bool,
    /// The first number that the parser cannot settle by itself, with its mark.
    pub(crate) open: Option<(&'a str, char)>,
}

impl<'a> ColumnNumbers<'a> {
    /// Examines the cells of a column, each with the unit of its row. Without `parse`, their range is not known. With `has_typed_numbers`, a
    /// decimal point may come from a numeric cell or from JSON, and so shows nothing about the cells with text.
    pub(crate) fn new(
        cells: impl Iterator<Item = (&'a str, &'a str)>,
        column_unit: &str,
        parse: Option<SizeParser>,
        has_typed_numbers: bool,
    ) -> ColumnNumbers<'a> {
        let mut column = ColumnNumbers::default();
        for (cell, unit) in cells.filter(|(cell, _)| !cell.is_empty()) {
            if values::is_digits(cell) {
                column.has_whole = true;
                continue;
            }
            let text = normalize_number(&normalize_amount(cell));
            let Some(number) = TwoReadings::of(&text) else {
                let shown =
                    shown_separator(&text).filter(|shown| *shown == ',' || !has_typed_numbers);
                shown.into_iter().for_each(|shown| column.shown.add(shown));
                column.has_whole |= is_amount(&text) && !text.contains(['.', ',']);
                continue;
            };
            let unit = if column_unit.is_empty() { unit } else { column_unit };
            let text = if values::has_unit(&text) { text.clone() } else { format!("{text}{unit}") };
            let settled = parse.and_then(|parse| {
                let size = Ok(parse(&text).ok()?);
                [Mark::Decimal, Mark::Thousands]
                    .into_iter()
                    .find(|mark| parse(&mark.apply(&text)) == size)
            });
            if let Some(reading) = settled {
                column.shown.add(separator(number.mark, reading));
            } else if parse.is_none_or(|parse| parse(&Mark::Decimal.apply(&text)).is_ok()) {
                column.open.get_or_insert((cell, number.mark));
                match round_reading(number) {
                    Some(reading) => column.round.add(separator(number.mark, reading)),
                    None => column.has_unround = true,
                }
            }
        }
        column
    }

    /// The column's decimal separator, given those that the whole table shows.
    pub(crate) fn decimal(&self, table: Separators) -> Option<char> {
        let is_round = self.has_whole && !self.has_unround;
        let others = || if is_round { table.and(self.round) } else { table };
        self.shown.only().or_else(|| others().only())
    }

    /// The likelier separator, for a use in which a mistake changes no plan.
    pub(crate) fn likely_decimal(&self) -> Option<char> {
        self.shown.only().or(self.round.only().filter(|_| !self.has_unround))
    }

    /// The separator under which the open numbers have this reading.
    pub(crate) fn decimal_for(&self, reading: Mark) -> Option<char> {
        self.open.map(|(_, mark)| separator(mark, reading))
    }
}

/// The decimal separator that a number shows by its form alone, as `1,5`, `1.024,00` and `1.048.576` do.
fn shown_separator(text: &str) -> Option<char> {
    let mark = text.chars().rfind(|c| matches!(c, '.' | ',')).filter(|_| is_amount(text))?;
    Some(separator(
        mark,
        if text.matches(mark).count() > 1 { Mark::Thousands } else { Mark::Decimal },
    ))
}
