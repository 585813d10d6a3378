//! Parses the text of single cells: numbers, sizes, states, priorities and names.

pub(crate) mod amounts;
pub(crate) mod ha;
pub(crate) mod names;
pub(crate) mod platforms;
pub(crate) mod state_words;
pub(crate) mod states;

use std::borrow::Cow;

use crate::decode::sheet::{Row, Sheet};
use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::model::Priority;
use crate::units::{excerpt, parse_count};

/// The decimal separator of a table's numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DecimalSeparator {
    /// `1,5` has a fraction, and `1.024` a thousands separator.
    Comma,
    /// `1.5` has a fraction, and `1,024` a thousands separator.
    Point,
}

impl DecimalSeparator {
    /// Detects the decimal separator from the cell `separator` and the numbers in the sheet.
    ///
    /// Semicolons imply decimal commas. Otherwise some number must have a decimal comma and, unless
    /// the cells are separated by tabs, none may have a decimal point.
    pub(crate) fn detect(separator: char, sheet: &Sheet) -> DecimalSeparator {
        let any_cell =
            |predicate: fn(&str) -> bool| sheet.rows().any(|row| row.cells().any(predicate));
        match separator {
            ';' => DecimalSeparator::Comma,
            '\t' if any_cell(has_decimal_comma) => DecimalSeparator::Comma,
            ',' | '|' if any_cell(has_decimal_comma) && !any_cell(has_decimal_point) => {
                DecimalSeparator::Comma
            }
            _ => DecimalSeparator::Point,
        }
    }
}

/// Whether a cell is a number with one comma that cannot separate thousands.
fn has_decimal_comma(cell: &str) -> bool {
    has_decimal_mark(cell, ',')
}

/// Whether a cell is a number with one point that cannot separate thousands.
fn has_decimal_point(cell: &str) -> bool {
    has_decimal_mark(cell, '.')
}

fn has_decimal_mark(cell: &str, mark: char) -> bool {
    let cell = cell.trim();
    match cell.split_once(mark) {
        Some((integer, rest)) => {
            let digits = rest.chars().take_while(char::is_ascii_digit).count();
            let is_number = !integer.is_empty() && integer.chars().all(|c| c.is_ascii_digit());
            is_number && digits > 0 && digits != 3 && !rest.contains(mark)
        }
        None => false,
    }
}

/// Rewrites a number with a decimal point and without a thousands separator. `unit` is the unit of
/// its column.
///
/// Also returns whether the number was ambiguous, because its only mark could separate decimals or
/// thousands.
pub(crate) fn normalize_number(
    cell: &str,
    unit: &str,
    decimal: DecimalSeparator,
    separator: char,
) -> (String, bool) {
    if is_digits(cell) {
        return (cell.to_owned(), false);
    }
    let cell = to_ascii_forms(cell.trim());
    let cell = cell.as_str();
    if let Some(number) = expand_exponent(cell) {
        return (number, false);
    }
    let end = cell
        .find(|c: char| !(c.is_ascii_digit() || matches!(c, '.' | ',')))
        .unwrap_or(cell.len());
    let (number, rest) = cell.split_at(end);
    let may_be_thousands = |mark: char| {
        number
            .split_once(mark)
            .is_some_and(|(integer, after)| after.len() == 3 && !integer.starts_with('0'))
    };
    let mark_counts = (number.matches('.').count(), number.matches(',').count());
    // Sizes are not given in thousandths of a megabyte, so the mark separates thousands.
    if let ((1, 0) | (0, 1), Some(mark_index)) = (mark_counts, number.find(['.', ',']))
        && mark_index <= 3
        && number.len() == mark_index + 4
        && is_small_unit(if rest.trim().is_empty() { unit } else { rest })
    {
        let is_unambiguous =
            decimal == DecimalSeparator::Point && mark_counts == (0, 1) && separator != '\t';
        return (number.replace(['.', ','], "") + rest, !is_unambiguous);
    }
    match (decimal, mark_counts) {
        (DecimalSeparator::Comma, (0, 1)) => {
            (number.replace(',', ".") + rest, may_be_thousands(','))
        }
        (DecimalSeparator::Comma, (1, 0)) if may_be_thousands('.') => {
            (number.replace('.', "") + rest, true)
        }
        (DecimalSeparator::Point, (0, 1)) if may_be_thousands(',') => {
            (number.replace(',', "") + rest, separator == '\t')
        }
        _ => (cell.to_owned(), false),
    }
}

/// Whether a cell has only digits. This is the fast path for nearly all amounts that tools write.
fn is_digits(cell: &str) -> bool {
    cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether an amount is in megabytes or less.
fn is_small_unit(unit: &str) -> bool {
    const UNITS: &str = "b bytes kb kib ko k mb mib mo m кб мб байт mhz";
    is_one_of(&unit.trim().to_lowercase(), UNITS)
}

/// Expands scientific notation, or returns `None` for any other text.
///
/// Spreadsheets save numbers with more than eleven digits as `1.37439E+11` or `1,37439E+11`. Some
/// tools write every number that way.
fn expand_exponent(cell: &str) -> Option<String> {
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
    let is_valid = is_number(number, &['.', ',']) && is_number(digits, &[]);
    let value: f64 = is_valid.then(|| cell.replace(',', ".").parse().ok())??;
    const MAX_VALUE: f64 = 1e18;
    (value < MAX_VALUE).then(|| value.to_string())
}

/// Whether a cell ends with a unit of its own.
pub(crate) fn has_unit(cell: &str) -> bool {
    cell.trim().ends_with(char::is_alphabetic)
}

/// Whether a cell is a number, with or without a unit.
pub(crate) fn is_amount(cell: &str) -> bool {
    const MAX_UNIT_CHARS: usize = 5;
    let cell = cell.trim().trim_start_matches(['+', '-', '\u{2212}', '~']);
    let is_mark = |c: char| matches!(c, '.' | ',' | '\'' | '\u{2019}') || c.is_whitespace();
    let unit = cell.trim_start_matches(|c: char| c.is_ascii_digit() || is_mark(c));
    let is_unit = |c: char| c.is_alphabetic() || matches!(c, '%' | '/');
    cell.starts_with(|c: char| c.is_ascii_digit())
        && unit.chars().count() <= MAX_UNIT_CHARS
        && unit.chars().all(is_unit)
}

/// Whether a row has no number, like a header or a note. A host or VM row has at least its memory
/// size.
pub(crate) fn has_no_amount(row: &Row<'_>) -> bool {
    !row.cells().any(is_amount)
}

/// Converts typographic apostrophes (Swiss thousands separators) and fullwidth characters (from
/// Japanese keyboards) to ASCII.
fn to_ascii_forms(cell: &str) -> String {
    const FULLWIDTH_OFFSET: u32 = '\u{ff01}' as u32 - '!' as u32;
    let to_ascii = |character: char| match character {
        '\u{2019}' => '\'',
        '\u{ff01}'..='\u{ff5e}' => {
            char::from_u32(character as u32 - FULLWIDTH_OFFSET).unwrap_or(character)
        }
        character => character,
    };
    cell.chars().map(to_ascii).collect()
}

/// The core count in a description such as `4 vCPU(s)`, `2 x 16`, `32 CPUs @ 2294MHz` or `2x Intel
/// Xeon Gold 6226R 16C/32T`. Returns `None` for a bare number or a text without a count.
fn cores_in_description(cell: &str) -> Option<u32> {
    const CORE_WORDS: &str = "core kern coeur nucle rdzen ядер ядр 核";
    const CPU_WORDS: &str = "cpu vcpu thread socket processor prozessor proc";
    let text = folded(cell).replace("dual xeon", "2 x xeon");
    let text = text.split('@').next().unwrap_or_default();
    let has_prefix =
        |word: &str, prefixes: &str| prefixes.split(' ').any(|prefix| word.starts_with(prefix));
    // Collect each number that does not follow a letter, with the word after it.
    let mut numbers: Vec<(u32, &str)> = Vec::new();
    let mut previous = ' ';
    let mut rest = text;
    while let Some(character) = rest.chars().next() {
        let is_digit = |c: char| c.is_ascii_digit();
        if !is_digit(character) || previous.is_alphanumeric() && previous != 'x' || previous == '.'
        {
            (previous, rest) = (character, &rest[character.len_utf8()..]);
            continue;
        }
        let after_number = rest.trim_start_matches(is_digit);
        let number = rest[..rest.len() - after_number.len()].parse().ok()?;
        let word = after_number.trim_start_matches([' ', '-']);
        let end = word.find(|c: char| !c.is_alphabetic() && !matches!(c, '×' | '*'));
        numbers.push((number, &word[..end.unwrap_or(word.len())]));
        (previous, rest) = ('0', after_number);
    }
    // “32 (64)” means 32 cores and 64 threads.
    if let (Some((cores, "")), [_, (_, "")], true) =
        (numbers.first(), numbers.as_slice(), text.ends_with(')'))
    {
        return Some(*cores);
    }
    let starts_with_digit = text.trim_start().starts_with(|c: char| c.is_ascii_digit());
    let first = numbers.first().copied().filter(|_| starts_with_digit);
    // Look for a leading socket count, as in “2 x …” or “2 sockets x …”.
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    let starts_with_times =
        |text: &str| text.starts_with(['x', '×', '*']) && !text.starts_with("xe");
    let word = after_number
        .trim_start_matches(char::is_alphabetic)
        .trim_start();
    let multiplier = first.filter(|_| starts_with_times(after_number) || starts_with_times(word));
    let mut cores = numbers.iter();
    let cores = cores.find(|(_, word)| *word == "c" || has_prefix(word, CORE_WORDS));
    let cores_per_socket = cores.map(|(number, _)| *number).or_else(|| {
        // “2 x 16”, but not “2 x Xeon 6248”.
        let after_times = text.split(['x', '×', '*']).nth(1)?.trim_start();
        let (number, _) = numbers.get(1)?;
        after_times
            .starts_with(|c: char| c.is_ascii_digit())
            .then_some(*number)
    });
    match (multiplier, cores_per_socket) {
        (Some((sockets, _)), Some(cores_per_socket)) => {
            Some(sockets.saturating_mul(cores_per_socket))
        }
        (Some(_), None) => None,
        _ => cores
            .or(first
                .as_ref()
                .filter(|(_, word)| has_prefix(word, CPU_WORDS)))
            .map(|(number, _)| *number),
    }
}

/// Whether a cell looks like a CPU model without a core count.
pub(crate) fn is_cpu_model(cell: &str) -> bool {
    parse_count_cell(cell).is_err() && cell.chars().filter(|c| c.is_alphabetic()).count() > 3
}

/// Parses a count, which is an integer or the number of cores in a CPU description.
pub(crate) fn parse_count_cell(cell: &str) -> Result<u32, String> {
    let only_digits = is_digits(cell);
    if only_digits && let Ok(number) = cell.parse() {
        return Ok(number);
    }
    if let Some(cores) = (!only_digits).then(|| cores_in_description(cell)).flatten() {
        return Ok(cores);
    }
    // Cores and their threads: “32/64”.
    let parts = cell
        .split_once('/')
        .map(|(cores, threads)| (cores.trim().parse(), threads.trim().parse()));
    if let Some((Ok(cores), Ok(threads))) = parts {
        return Ok(std::cmp::min::<u32>(cores, threads));
    }
    // Integers may be written as 4.0 or 4,00, with any kind of space between thousands.
    let zero_fractions = [".0", ".00", ",0", ",00"].iter();
    let integer = zero_fractions
        .filter_map(|suffix| cell.strip_suffix(suffix))
        .next();
    let normalized = to_ascii_forms(integer.unwrap_or(cell));
    let integer: &str = &normalized.replace(char::is_whitespace, "");
    let value = parse_count(integer).map_err(|error| error.to_string())?;
    u32::try_from(value).map_err(|_| format!("“{}” is too large.", excerpt(cell)))
}

/// Reduces a size to its value and unit: `16 x 32 GB DDR4` becomes `512GB`.
pub(crate) fn normalize_amount(cell: &str) -> Cow<'_, str> {
    if is_digits(cell) {
        return Cow::Borrowed(cell);
    }
    let cell = strip_annotations(cell);
    let parse_integer = |text: &str| text.trim().parse::<u64>().ok();
    if let Some(total) = sum_or_total(cell) {
        return Cow::Owned(total);
    }
    let parts = cell.split_once(['x', 'X', '×', '*']);
    let parts =
        parts.and_then(|(modules, module_size)| Some((parse_integer(modules)?, module_size)));
    let amount = parts.map_or(cell, |(_, module_size)| module_size);
    let unit = amount.trim_start_matches(|c: char| !c.is_alphabetic());
    let number = &amount[..amount.len() - unit.len()];
    let end = unit
        .find(|c: char| !c.is_alphabetic())
        .unwrap_or(unit.len());
    let (unit, suffix) = unit.split_at(end);
    // “8 GB / 16 GB” is two amounts.
    let is_amount = |word: &str| {
        let is_clock = word.to_lowercase().ends_with("hz") || word.ends_with("/s");
        word.starts_with(|c: char| c.is_ascii_digit()) && !is_clock
    };
    let mut words = suffix.split(|c: char| c.is_whitespace() || matches!(c, '(' | '/' | ','));
    let is_annotation = suffix.starts_with([' ', '(']) && !words.any(is_amount);
    match (parts, parse_integer(number)) {
        (Some((modules, _)), Some(module_size)) if is_annotation || suffix.is_empty() => {
            Cow::Owned(format!("{}{unit}", modules.saturating_mul(module_size)))
        }
        (None, _) if is_annotation => Cow::Owned(format!("{number}{unit}")),
        _ => Cow::Borrowed(cell),
    }
}

/// Evaluates a sum (“32 GB + 32 GB”), or takes the total from a used/total pair (“2 GB / 24 GB”).
/// All parts must have the same unit.
fn sum_or_total(cell: &str) -> Option<String> {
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
    let same_unit = parts.iter().all(|part| part.1 == first.1);
    match (parts.len(), is_sum) {
        (2.., true) if same_unit => {
            let total = parts
                .iter()
                .fold(0_u64, |total, part| total.saturating_add(part.0));
            Some(format!("{total}{}", first.1))
        }
        (2, false) if same_unit && first.0 <= last.0 => Some(format!("{}{}", last.0, last.1)),
        _ => None,
    }
}

/// Removes a leading “about”, a footnote mark and a note in parentheses from an amount. For “90 /
/// 128 GB”, returns the total.
fn strip_annotations(cell: &str) -> &str {
    const APPROXIMATELY: [&str; 8] = [
        "~", "≈", "ca.", "ca ", "circa ", "approx.", "about ", "env.",
    ];
    let cell = cell.trim_end_matches(['*', '†', '¹', '²', '³']).trim();
    let qualifier = APPROXIMATELY
        .iter()
        .find_map(|qualifier| cell.strip_prefix(qualifier));
    let cell = qualifier.unwrap_or(cell).trim();
    let is_number = |text: &str| text.trim().parse::<f64>().is_ok();
    if let Some((_, total)) = cell.split_once(" / ").filter(|(used, _)| is_number(used)) {
        return total;
    }
    match cell.split_once(" (") {
        // “128 GB (64 GB defect)” is not 128 GB.
        Some((_, suffix)) if reduces_size(suffix) => cell,
        Some((amount, _)) if has_unit(amount) && is_amount(amount) => amount,
        _ => cell,
    }
}

/// Whether the text next to a size reduces it.
fn reduces_size(suffix: &str) -> bool {
    const DEFECT_WORDS: [&str; 8] = [
        "defe", "broken", "failed", "faulty", "kaputt", "disabled", "missing", "fehlt",
    ];
    let suffix = folded(suffix);
    suffix.contains(|c: char| c.is_ascii_digit())
        && DEFECT_WORDS.iter().any(|word| suffix.contains(word))
}

/// Parses a restart priority. `None` means that restarts are disabled.
pub(crate) fn parse_priority(cell: &str) -> Result<Option<Priority>, String> {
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
    let matched = WORDS.iter().find(|(_, words)| is_one_of(&word, words));
    match matched {
        Some((priority, _)) => Ok(Some(*priority)),
        None if word == "disabled" => Ok(None),
        None => Err(format!(
            "“{}” is not recognized. Use high, medium, low or no auto start.",
            excerpt(cell)
        )),
    }
}

/// Splits a cell into names. Words for “any” and “none” give an empty list.
pub(crate) fn split_names(cell: &str) -> Vec<String> {
    /// Words that mean no restriction.
    const ANY: &str = "any all alle jeder beliebig egal tous todos tutti *";
    let is_any = is_one_of(&cell.trim().to_lowercase(), ANY);
    let cell = if is_any { "" } else { cell };
    cell.split([';', ',', '|'])
        .map(str::trim)
        // Drop placeholders such as “-” and “unassigned”.
        .filter(|name| !(states::means_none(name) || name.eq_ignore_ascii_case("unassigned")))
        .map(str::to_owned)
        .collect()
}

/// Whether a guest type means a container.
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
    use super::{is_cpu_model, normalize_amount, parse_count_cell};

    #[test]
    fn parses_core_count_from_cpu_description() {
        for (cell, expected) in [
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
            assert_eq!(parse_count_cell(cell), Ok(expected), "{cell}");
        }
        for cell in [
            "Intel(R) Xeon(R) Gold 6248 CPU @ 2.50GHz",
            "2 x Xeon Silver 4314",
        ] {
            assert!(is_cpu_model(cell), "{cell}");
        }
        assert!(parse_count_cell("-7").is_err() && !is_cpu_model("-7"));
    }

    #[test]
    fn normalizes_module_counts_sums_and_annotations() {
        for (cell, expected) in [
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
            assert_eq!(normalize_amount(cell), expected, "{cell}");
        }
    }
}
