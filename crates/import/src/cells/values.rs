//! Parses cell values: numbers, sizes, priorities and lists of names.

use std::borrow::Cow;

use crate::cells::states;
use crate::decode::sheet::{Row, Sheet};
use crate::headers::titles::{compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::model::Priority;
use crate::units::{parse_count, shown};

/// How the numbers of a list are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Decimal {
    /// `1,5` and `1.024` for a thousand and more.
    Comma,
    /// `1.5` and `1,024`.
    Point,
}

impl Decimal {
    /// A text separated by semicolons has decimal commas; any other one has them if a number shows it, and
    /// none shows the other thing.
    pub(crate) fn of(separator: char, sheet: &Sheet) -> Decimal {
        let some = |shows: fn(&str) -> bool| sheet.rows().any(|row| row.cells().any(shows));
        match separator {
            ';' => Decimal::Comma,
            '\t' if some(shows_decimal_comma) => Decimal::Comma,
            ',' | '|' if some(shows_decimal_comma) && !some(shows_decimal_point) => Decimal::Comma,
            _ => Decimal::Point,
        }
    }
}

/// A number with one comma that cannot separate thousands.
fn shows_decimal_comma(cell: &str) -> bool {
    shows(cell, ',')
}

/// A number with one point that cannot separate thousands.
fn shows_decimal_point(cell: &str) -> bool {
    shows(cell, '.')
}

fn shows(cell: &str, mark: char) -> bool {
    let cell = cell.trim();
    match cell.split_once(mark) {
        Some((whole, rest)) => {
            let digits = rest.chars().take_while(char::is_ascii_digit).count();
            let is_number = !whole.is_empty() && whole.chars().all(|c| c.is_ascii_digit());
            is_number && digits > 0 && digits != 3 && !rest.contains(mark)
        }
        None => false,
    }
}

/// The cell with a decimal point and no separated thousands (`unit` is that of its column), and whether its one separator
/// could have meant the other thing.
pub(crate) fn plain_number(
    cell: &str,
    unit: &str,
    decimal: Decimal,
    separator: char,
) -> (String, bool) {
    if is_digits(cell) {
        return (cell.to_owned(), false);
    }
    let cell = with_plain_marks(cell.trim());
    let cell = cell.as_str();
    if let Some(number) = without_exponent(cell) {
        return (number, false);
    }
    let end = cell
        .find(|c: char| !(c.is_ascii_digit() || matches!(c, '.' | ',')))
        .unwrap_or(cell.len());
    let (number, rest) = cell.split_at(end);
    let three_after = |mark: char| {
        number
            .split_once(mark)
            .is_some_and(|(whole, after)| after.len() == 3 && !whole.starts_with('0'))
    };
    let marks = (number.matches('.').count(), number.matches(',').count());
    // Nobody has a thousandth of a megabyte.
    if let ((1, 0) | (0, 1), Some(mark)) = (marks, number.find(['.', ',']))
        && mark <= 3
        && number.len() == mark + 4
        && is_small_unit(if rest.trim().is_empty() { unit } else { rest })
    {
        let is_usual = decimal == Decimal::Point && marks == (0, 1) && separator != '\t';
        return (number.replace(['.', ','], "") + rest, !is_usual);
    }
    match (decimal, marks) {
        (Decimal::Comma, (0, 1)) => (number.replace(',', ".") + rest, three_after(',')),
        (Decimal::Comma, (1, 0)) if three_after('.') => (number.replace('.', "") + rest, true),
        (Decimal::Point, (0, 1)) if three_after(',') => {
            (number.replace(',', "") + rest, separator == '\t')
        }
        _ => (cell.to_owned(), false),
    }
}

/// Whether a cell has digits and nothing else, as nearly all amounts that tools write.
fn is_digits(cell: &str) -> bool {
    cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether an amount is in megabytes or less.
fn is_small_unit(unit: &str) -> bool {
    const UNITS: &str = "b bytes kb kib ko k mb mib mo m кб мб байт mhz";
    is_one_of(&unit.trim().to_lowercase(), UNITS)
}

/// A spreadsheet saves numbers of more than eleven digits as `1.37439E+11`, or `1,37439E+11`; some
/// tools write each number so.
fn without_exponent(cell: &str) -> Option<String> {
    let (number, exponent) = cell.split_once(['e', 'E'])?;
    let digits = exponent.trim_start_matches(['+', '-']);
    // “1e3” may be a name.
    if digits == exponent && !number.contains(['.', ',']) {
        return None;
    }
    let is_number = |text: &str, marks: &[char]| {
        !text.is_empty()
            && text
                .chars()
                .all(|c| c.is_ascii_digit() || marks.contains(&c))
    };
    let is_whole = is_number(number, &['.', ',']) && is_number(digits, &[]);
    let value: f64 = is_whole.then(|| cell.replace(',', ".").parse().ok())??;
    const LARGEST: f64 = 1e18;
    (value < LARGEST).then(|| value.to_string())
}

/// Whether a cell ends with a unit of its own.
pub(crate) fn has_unit(cell: &str) -> bool {
    cell.trim().ends_with(char::is_alphabetic)
}

/// Whether a cell is a number, with a unit or without: what titles and remarks do not hold.
pub(crate) fn is_amount(cell: &str) -> bool {
    const LONGEST_UNIT: usize = 5;
    let cell = cell.trim().trim_start_matches(['+', '-', '\u{2212}', '~']);
    let is_mark = |c: char| matches!(c, '.' | ',' | '\'' | '\u{2019}') || c.is_whitespace();
    let unit = cell.trim_start_matches(|c: char| c.is_ascii_digit() || is_mark(c));
    let is_unit = |c: char| c.is_alphabetic() || matches!(c, '%' | '/');
    cell.starts_with(|c: char| c.is_ascii_digit())
        && unit.chars().count() <= LONGEST_UNIT
        && unit.chars().all(is_unit)
}

/// Titles and remarks hold no number; a row of hosts or VMs has its memory.
pub(crate) fn has_no_amount(row: &Row<'_>) -> bool {
    !row.cells().any(is_amount)
}

/// Swiss thousands are separated by either apostrophe; Japanese keyboards write digits as wide as letters.
fn with_plain_marks(cell: &str) -> String {
    const WIDE: u32 = '\u{ff01}' as u32 - '!' as u32;
    let plain = |letter: char| match letter {
        '\u{2019}' => '\'',
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - WIDE).unwrap_or(letter),
        letter => letter,
    };
    cell.chars().map(plain).collect()
}

/// How many cores a text describes: `4 vCPU(s)`, `2 x 16`, `32 CPUs @ 2294MHz`, `2x Intel Xeon Gold
/// 6226R 16C/32T`; `None`: it is a plain number, or does not say it.
fn processors(cell: &str) -> Option<u32> {
    const CORES: &str = "core kern coeur nucle rdzen ядер ядр 核";
    const OTHERS: &str = "cpu vcpu thread socket processor prozessor proc";
    let text = folded(cell).replace("dual xeon", "2 x xeon");
    let text = text.split('@').next().unwrap_or_default();
    let is_word = |word: &str, known: &str| known.split(' ').any(|start| word.starts_with(start));
    // Each number that no letter precedes, with the word behind it.
    let mut numbers: Vec<(u32, &str)> = Vec::new();
    let mut before = ' ';
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let is_digit = |c: char| c.is_ascii_digit();
        if !is_digit(letter) || before.is_alphanumeric() && before != 'x' || before == '.' {
            (before, rest) = (letter, &rest[letter.len_utf8()..]);
            continue;
        }
        let behind = rest.trim_start_matches(is_digit);
        let number = rest[..rest.len() - behind.len()].parse().ok()?;
        let word = behind.trim_start_matches([' ', '-']);
        let end = word.find(|c: char| !c.is_alphabetic() && !matches!(c, '×' | '*'));
        numbers.push((number, &word[..end.unwrap_or(word.len())]));
        (before, rest) = ('0', behind);
    }
    // “32 (64)” are cores and threads.
    if let (Some((cores, "")), [_, (_, "")], true) =
        (numbers.first(), numbers.as_slice(), text.ends_with(')'))
    {
        return Some(*cores);
    }
    let is_first = text.trim_start().starts_with(|c: char| c.is_ascii_digit());
    let first = numbers.first().copied().filter(|_| is_first);
    // “2 x …”, “2 sockets x …”.
    let behind = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    let is_times = |text: &str| text.starts_with(['x', '×', '*']) && !text.starts_with("xe");
    let word = behind.trim_start_matches(char::is_alphabetic).trim_start();
    let times = first.filter(|_| is_times(behind) || is_times(word));
    let mut cores = numbers.iter();
    let cores = cores.find(|(_, word)| *word == "c" || is_word(word, CORES));
    let each = cores.map(|(number, _)| *number).or_else(|| {
        // “2 x 16”, but not “2 x Xeon 6248”.
        let behind = text.split(['x', '×', '*']).nth(1)?.trim_start();
        let (number, _) = numbers.get(1)?;
        behind
            .starts_with(|c: char| c.is_ascii_digit())
            .then_some(*number)
    });
    match (times, each) {
        (Some((sockets, _)), Some(each)) => Some(sockets.saturating_mul(each)),
        (Some(_), None) => None,
        _ => cores
            .or(first.as_ref().filter(|(_, word)| is_word(word, OTHERS)))
            .map(|(number, _)| *number),
    }
}

/// Whether a text is about processors without saying how many cores they have.
pub(crate) fn is_model(cell: &str) -> bool {
    count(cell).is_err() && cell.chars().filter(|c| c.is_alphabetic()).count() > 3
}

/// A whole number that fits.
pub(crate) fn count(cell: &str) -> Result<u32, String> {
    let is_plain = is_digits(cell);
    if is_plain && let Ok(number) = cell.parse() {
        return Ok(number);
    }
    if let Some(cores) = (!is_plain).then(|| processors(cell)).flatten() {
        return Ok(cores);
    }
    // Cores and their threads: “32/64”.
    let parts = cell
        .split_once('/')
        .map(|(one, other)| (one.trim().parse(), other.trim().parse()));
    if let Some((Ok(cores), Ok(threads))) = parts {
        return Ok(std::cmp::min::<u32>(cores, threads));
    }
    // Some write whole numbers as 4.0 or 4,00, and separate thousands by any space.
    let whole = [".0", ".00", ",0", ",00"].iter();
    let whole = whole.filter_map(|end| cell.strip_suffix(end)).next();
    let spaced = with_plain_marks(whole.unwrap_or(cell));
    let whole: &str = &spaced.replace(char::is_whitespace, "");
    let value = parse_count(whole).map_err(|error| error.to_string())?;
    u32::try_from(value).map_err(|_| format!("“{}” is too large.", shown(cell)))
}

/// Reduces a size to its value and unit: `16 x 32 GB DDR4` becomes `512GB`.
pub(crate) fn plain_amount(cell: &str) -> Cow<'_, str> {
    if is_digits(cell) {
        return Cow::Borrowed(cell);
    }
    let cell = without_marks(cell);
    let is_number = |text: &str| text.trim().parse::<u64>().ok();
    if let Some(all) = sum_or_greater(cell) {
        return Cow::Owned(all);
    }
    let parts = cell.split_once(['x', 'X', '×', '*']);
    let parts = parts.and_then(|(times, each)| Some((is_number(times)?, each)));
    let amount = parts.map_or(cell, |(_, each)| each);
    let unit = amount.trim_start_matches(|c: char| !c.is_alphabetic());
    let number = &amount[..amount.len() - unit.len()];
    let end = unit
        .find(|c: char| !c.is_alphabetic())
        .unwrap_or(unit.len());
    let (unit, beside) = unit.split_at(end);
    // “8 GB / 16 GB” is two amounts.
    let is_amount = |word: &str| {
        let is_clock = word.to_lowercase().ends_with("hz") || word.ends_with("/s");
        word.starts_with(|c: char| c.is_ascii_digit()) && !is_clock
    };
    let mut words = beside.split(|c: char| c.is_whitespace() || matches!(c, '(' | '/' | ','));
    let is_remark = beside.starts_with([' ', '(']) && !words.any(is_amount);
    match (parts, is_number(number)) {
        (Some((times, _)), Some(each)) if is_remark || beside.is_empty() => {
            Cow::Owned(format!("{}{unit}", times.saturating_mul(each)))
        }
        (None, _) if is_remark => Cow::Owned(format!("{number}{unit}")),
        _ => Cow::Borrowed(cell),
    }
}

/// “32 GB + 32 GB” are 64 GB in all; of “2 GB / 24 GB” the second is all there is, as in “2 / 24 GB”.
fn sum_or_greater(cell: &str) -> Option<String> {
    let split = |text: &str| -> Option<(u64, String)> {
        let text = text.trim();
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = text[..text.len() - unit.len()].parse().ok()?;
        let unit = unit.trim();
        let is_unit = !unit.is_empty() && unit.chars().all(char::is_alphabetic);
        is_unit.then(|| (number, unit.to_owned()))
    };
    let is_sum = cell.contains('+');
    let parts = cell.split(if is_sum { '+' } else { '/' });
    let parts: Vec<(u64, String)> = parts.map(split).collect::<Option<_>>()?;
    let (first, last) = (parts.first()?, parts.last()?);
    let are_alike = parts.iter().all(|part| part.1 == first.1);
    match (parts.len(), is_sum) {
        (2.., true) if are_alike => {
            let all = parts
                .iter()
                .fold(0_u64, |all, part| all.saturating_add(part.0));
            Some(format!("{all}{}", first.1))
        }
        (2, false) if are_alike && first.0 <= last.0 => Some(format!("{}{}", last.0, last.1)),
        _ => None,
    }
}

/// An amount without “about” before it, the number of a footnote behind it, and what brackets add to it;
/// of “90 / 128 GB” what there is in all.
fn without_marks(cell: &str) -> &str {
    const ABOUT: [&str; 8] = [
        "~", "≈", "ca.", "ca ", "circa ", "approx.", "about ", "env.",
    ];
    let cell = cell.trim_end_matches(['*', '†', '¹', '²', '³']).trim();
    let about = ABOUT.iter().find_map(|about| cell.strip_prefix(about));
    let cell = about.unwrap_or(cell).trim();
    let is_plain = |text: &str| text.trim().parse::<f64>().is_ok();
    if let Some((_, all)) = cell.split_once(" / ").filter(|(used, _)| is_plain(used)) {
        return all;
    }
    match cell.split_once(" (") {
        // “128 GB (64 GB defect)” is not 128 GB.
        Some((_, beside)) if says_less(beside) => cell,
        Some((amount, _)) if has_unit(amount) && is_amount(amount) => amount,
        _ => cell,
    }
}

/// Whether the text next to a size reduces it.
fn says_less(beside: &str) -> bool {
    const LESS: [&str; 8] = [
        "defe", "broken", "failed", "faulty", "kaputt", "disabled", "missing", "fehlt",
    ];
    let beside = folded(beside);
    beside.contains(|c: char| c.is_ascii_digit()) && LESS.iter().any(|word| beside.contains(word))
}

/// A restart priority; `None`: the VM is not restarted at all.
pub(crate) fn priority(cell: &str) -> Result<Option<Priority>, String> {
    const WORDS: [(Priority, &str); 4] = [
        (
            Priority::High,
            "high highest 3000 1 hoch haute alta hoog wysoki",
        ),
        (
            Priority::Medium,
            "medium normal default 2000 2 clusterrestartpriority mittel moyenne media normaal",
        ),
        (
            Priority::Low,
            "low lowest 1000 3 niedrig basse baja bassa baixa laag niski",
        ),
        (Priority::NoAutoStart, "noautostart 0"),
    ];
    let word = compact(cell);
    let known = WORDS.iter().find(|(_, words)| is_one_of(&word, words));
    match known {
        Some((priority, _)) => Ok(Some(*priority)),
        None if word == "disabled" => Ok(None),
        None => Err(format!(
            "“{}” is not recognized. Use high, medium, low or no auto start.",
            shown(cell)
        )),
    }
}

/// Several names in one cell.
pub(crate) fn names(cell: &str) -> Vec<String> {
    /// What people write where there is no restriction.
    const ANY: &str = "any all alle jeder beliebig egal tous todos tutti *";
    let is_any = is_one_of(&cell.trim().to_lowercase(), ANY);
    let cell = if is_any { "" } else { cell };
    cell.split([';', ',', '|'])
        .map(str::trim)
        // “-”, “unassigned”.
        .filter(|name| !(states::says_none(name) || name.eq_ignore_ascii_case("unassigned")))
        .map(str::to_owned)
        .collect()
}

/// Whether a guest is a container, as tools name its type.
pub(crate) fn is_container(cell: &str) -> bool {
    const PARTS: &str = "\
        lxc openvz container conteneur contenedor contenitore conteiner kontener kontejner контейнер 容器";
    let kind = compact(cell);
    let mut parts = PARTS.split(' ');
    is_one_of(&kind, "ct lxd") || parts.any(|part| kind.contains(part))
}

/// The datastore of a path: `[datastore1] web/web.vmx`.
pub(crate) fn datastore(path: &str) -> Option<String> {
    let (name, _) = path.trim().strip_prefix('[')?.split_once(']')?;
    Some(name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::{count, is_model, plain_amount};

    #[test]
    fn a_text_about_processors_says_how_many_cores_there_are() {
        for (cell, expect) in [
            ("16", 16),
            ("4.00", 4),
            ("24/48", 24),
            ("24 (48)", 24),
            ("4 vCPU(s)", 4),
            ("2 x 12", 24),
            ("2x16 (32)", 32),
            ("2 sockets x 16 cores", 32),
            ("2 × 16 Kerne", 32),
            ("2x 16C/32T", 32),
            ("24 cores / 48 threads", 24),
            ("32 CPUs @ 2294MHz", 32),
            ("2 x Intel Xeon Gold 6226R 16C", 32),
            ("2x Xeon E5-2680 v4 (14 cores)", 28),
            ("Dual Xeon 6226R 16C", 32),
            ("2 * AMD EPYC 7413 24-Core Processor", 48),
            ("AMD EPYC 7413 24-Core Processor", 24),
        ] {
            assert_eq!(count(cell), Ok(expect), "{cell}");
        }
        for cell in [
            "Intel(R) Xeon(R) Gold 6248 CPU @ 2.50GHz",
            "2 x Xeon Silver 4314",
        ] {
            assert!(is_model(cell), "{cell}");
        }
        assert!(count("-7").is_err() && !is_model("-7"));
    }

    #[test]
    fn an_amount_may_be_one_of_modules_and_have_remarks() {
        for (cell, expect) in [
            ("256 GB", "256 GB"),
            ("16x32GB", "512GB"),
            ("24 x 32 GB DDR4", "768GB"),
            ("256GB DDR4 3200MHz", "256GB"),
            ("1,5 TB (installed)", "1,5 TB"),
            ("8 GB / 16 GB", "16GB"),
            ("16 GB / 8 GB", "16 GB / 8 GB"),
            ("32 GB + 32 GB", "64GB"),
            ("16GB+16GB+8GB", "40GB"),
            ("90 / 128 GB", "128 GB"),
            ("256 GB (8 x 32 GB)", "256 GB"),
            ("ca. 256 GB", "256 GB"),
            ("~16 GB", "16 GB"),
            ("256*", "256"),
            ("512", "512"),
        ] {
            assert_eq!(plain_amount(cell), expect, "{cell}");
        }
    }
}
