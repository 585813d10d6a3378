//! Parses the text of single cells: numbers, sizes, states, priorities and names.
//!
//! An *amount* is a number with an optional unit, and a *mark* is a point or comma in it. Word
//! lists are separated by spaces. `folded` lowercases a text and removes its accents, and `compact`
//! also removes punctuation and spaces.

pub(crate) mod amounts;
pub(crate) mod ha;
pub(crate) mod kubernetes;
pub(crate) mod names;
pub(crate) mod platforms;
pub(crate) mod state_words;
pub(crate) mod states;
pub(crate) mod vm_ids;

use std::borrow::Cow;

use headroom_model::model::Priority;
use headroom_model::units::{excerpt, parse_count};

use crate::decode::sheet::{Row, Sheet};
use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;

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

    /// The decimal separator of a workbook's text cells. Its numeric cells always have a point, but
    /// never three decimals, so they are read correctly with either.
    pub(crate) fn detect_in_workbook(sheet: &Sheet) -> DecimalSeparator {
        let mut cells = sheet.rows().flat_map(|row| row.cells());
        if cells.any(|cell| is_amount(cell) && has_decimal_comma(cell)) {
            DecimalSeparator::Comma
        } else {
            DecimalSeparator::Point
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
            // Exactly three digits may be a group of thousands, as in `1,024`.
            is_number && digits > 0 && digits != 3 && !rest.contains(mark)
        }
        None => false,
    }
}

/// A number with a decimal point and without a thousands separator, followed by its unit, if any.
pub(crate) struct NormalizedNumber {
    pub(crate) text: String,
    /// Whether the only mark could separate decimals or thousands, as in `1,024`.
    pub(crate) is_ambiguous: bool,
}

/// Normalizes the number in a cell. `unit` is the unit of its column, and `separator` is the cell
/// separator.
///
/// A small unit takes precedence over `decimal`, so `4.096 MB` is always 4096 MB. A thousands comma
/// is ambiguous between tabs, because pasted cells have tabs in every locale.
pub(crate) fn normalize_number(
    cell: &str,
    unit: &str,
    decimal: DecimalSeparator,
    separator: char,
) -> NormalizedNumber {
    let unambiguous = |text| NormalizedNumber { text, is_ambiguous: false };
    if is_digits(cell) {
        return unambiguous(cell.to_owned());
    }
    let cell = to_ascii_forms(cell.trim());
    let cell = cell.as_str();
    if let Some(number) = expand_exponent(cell) {
        return unambiguous(number);
    }
    let end =
        cell.find(|c: char| !(c.is_ascii_digit() || matches!(c, '.' | ','))).unwrap_or(cell.len());
    let (number, rest) = cell.split_at(end);
    let mut marks = number.chars().filter(|c| matches!(c, '.' | ','));
    let (Some(mark), None) = (marks.next(), marks.next()) else {
        // Only a single mark needs interpretation.
        return unambiguous(cell.to_owned());
    };
    let (integer, after_mark) = number.split_once(mark).unwrap_or_default();
    let without_mark = || format!("{integer}{after_mark}{rest}");
    // Sizes are not given in thousandths of a megabyte, so the mark separates thousands.
    if integer.len() <= 3
        && after_mark.len() == 3
        && is_small_unit(if rest.trim().is_empty() { unit } else { rest })
    {
        let is_unambiguous = decimal == DecimalSeparator::Point && mark == ',' && separator != '\t';
        return NormalizedNumber { text: without_mark(), is_ambiguous: !is_unambiguous };
    }
    let may_be_thousands = after_mark.len() == 3 && !integer.starts_with('0');
    match (decimal, mark) {
        (DecimalSeparator::Comma, ',') => NormalizedNumber {
            text: format!("{integer}.{after_mark}{rest}"),
            is_ambiguous: may_be_thousands,
        },
        (DecimalSeparator::Comma, '.') if may_be_thousands => {
            NormalizedNumber { text: without_mark(), is_ambiguous: true }
        }
        (DecimalSeparator::Point, ',') if may_be_thousands => {
            NormalizedNumber { text: without_mark(), is_ambiguous: separator == '\t' }
        }
        _ => unambiguous(cell.to_owned()),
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
        !text.is_empty() && text.chars().all(|c| c.is_ascii_digit() || marks.contains(&c))
    };
    let is_valid = is_number(number, &['.', ',']) && is_number(digits, &[]);
    if !is_valid {
        return None;
    }
    let value: f64 = cell.replace(',', ".").parse().ok()?;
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
    let numbers = numbers_with_words(text)?;
    // “32 (64)” means 32 cores and 64 threads.
    if let [(cores, ""), (_threads, "")] = numbers[..]
        && text.ends_with(')')
    {
        return Some(cores);
    }
    // “16C” or “16 cores”, anywhere in the text.
    let labeled_cores = numbers
        .iter()
        .find(|(_, word)| *word == "c" || has_prefix(word, CORE_WORDS))
        .map(|&(cores, _)| cores);
    if !starts_with_digit(text) {
        return labeled_cores;
    }
    let &(first_number, first_word) = numbers.first()?;
    if starts_with_socket_count(text) {
        let cores_per_socket = labeled_cores.or_else(|| {
            // “2 x 16”, but not “2 x Xeon 6248”.
            let after_times = text.split(TIMES_SIGNS).nth(1)?;
            let &(second_number, _) = numbers.get(1)?;
            starts_with_digit(after_times).then_some(second_number)
        })?;
        return Some(first_number.saturating_mul(cores_per_socket));
    }
    // “4 vCPUs” counts only if no number is labeled as cores.
    labeled_cores.or(has_prefix(first_word, CPU_WORDS).then_some(first_number))
}

const TIMES_SIGNS: [char; 3] = ['x', '×', '*'];

fn starts_with_digit(text: &str) -> bool {
    text.trim_start().starts_with(|c: char| c.is_ascii_digit())
}

/// Whether the leading number is a multiplier, as in “2 x …” or “2 sockets x …”, but not “2 xeon”.
fn starts_with_socket_count(text: &str) -> bool {
    let starts_with_times = |text: &str| text.starts_with(TIMES_SIGNS) && !text.starts_with("xe");
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    let after_word = after_number.trim_start_matches(char::is_alphabetic).trim_start();
    starts_with_times(after_number) || starts_with_times(after_word)
}

/// Each number in a text with the word after it, so that “2x16 cores” gives (2, “x”) and (16, “cores”).
///
/// Skips digits in a name (“e5”) or after a decimal point. Returns `None` if a number is too large.
fn numbers_with_words(text: &str) -> Option<Vec<(u32, &str)>> {
    let mut numbers: Vec<(u32, &str)> = Vec::new();
    let mut previous = ' ';
    let mut rest = text;
    while let Some(character) = rest.chars().next() {
        let is_digit = |c: char| c.is_ascii_digit();
        // A number may follow “x”, as in “2x16”, but no other letter.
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
    Some(numbers)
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
    if !only_digits && let Some(cores) = cores_in_description(cell) {
        return Ok(cores);
    }
    // Cores and their threads: “32/64”.
    let parts =
        cell.split_once('/').map(|(cores, threads)| (cores.trim().parse(), threads.trim().parse()));
    if let Some((Ok(cores), Ok(threads))) = parts {
        return Ok(std::cmp::min::<u32>(cores, threads));
    }
    // Integers may be written as 4.0 or 4,00, with any kind of space between thousands.
    let zero_fractions = [".0", ".00", ",0", ",00"].iter();
    let integer = zero_fractions.filter_map(|suffix| cell.strip_suffix(suffix)).next();
    let normalized = to_ascii_forms(integer.unwrap_or(cell));
    let integer: &str = &normalized.replace(char::is_whitespace, "");
    let value = parse_count(integer).map_err(|error| error.to_string())?;
    u32::try_from(value).map_err(|_| format!("“{}” is too large.", excerpt(cell)))
}

/// A number of machines without a sign or a word for pieces, as in `4x` and `4 pcs`.
pub(crate) fn without_pieces(cell: &str) -> &str {
    const PIECES: &str = "x pc pcs stk stuck szt vm vms шт 台";
    let cell = cell.trim().trim_start_matches(TIMES_SIGNS).trim_start();
    let word = cell.trim_start_matches(|c: char| c.is_ascii_digit());
    if word.trim() == "×" || is_one_of(&compact(word), PIECES) {
        &cell[..cell.len() - word.len()]
    } else {
        cell
    }
}

/// Reduces a size to its value and unit: `16 x 32 GB DDR4` becomes `512GB`.
pub(crate) fn normalize_amount(cell: &str) -> Cow<'_, str> {
    if is_digits(cell) {
        return Cow::Borrowed(cell);
    }
    let cell = strip_annotations(cell);
    let parse_integer = |text: &str| text.trim().parse::<u64>().ok();
    if let Some(total) = total_of_pair(cell) {
        return Cow::Borrowed(total);
    }
    if let Some(total) = sum(cell) {
        return Cow::Owned(total);
    }
    // Split `16 x 32 GB DDR4` into modules (16), number (32), unit (GB) and suffix (DDR4).
    let parts = cell.split_once(['x', 'X', '×', '*']);
    let parts =
        parts.and_then(|(modules, module_size)| Some((parse_integer(modules)?, module_size)));
    let amount = parts.map_or(cell, |(_, module_size)| module_size);
    let unit = amount.trim_start_matches(|c: char| !c.is_alphabetic());
    let number = &amount[..amount.len() - unit.len()];
    let end = unit.find(|c: char| !c.is_alphabetic()).unwrap_or(unit.len());
    let (unit, suffix) = unit.split_at(end);
    // “8 GB / 16 GB” is two amounts.
    let is_second_amount = |word: &str| {
        let is_clock = word.to_lowercase().ends_with("hz") || word.ends_with("/s");
        word.starts_with(|c: char| c.is_ascii_digit()) && !is_clock
    };
    let mut words = suffix.split(|c: char| c.is_whitespace() || matches!(c, '(' | '/' | ','));
    let is_annotation = suffix.starts_with([' ', '(']) && !words.any(is_second_amount);
    match (parts, parse_integer(number)) {
        (Some((modules, _)), Some(module_size)) if is_annotation || suffix.is_empty() => {
            Cow::Owned(format!("{}{unit}", modules.saturating_mul(module_size)))
        }
        (None, _) if is_annotation => Cow::Owned(format!("{number}{unit}")),
        _ => Cow::Borrowed(cell),
    }
}

/// The total in a pair of used and total memory, such as “512 MB / 4 GB” or “90 / 128 GB”.
fn total_of_pair(cell: &str) -> Option<&str> {
    let (used, total) = cell.split_once('/')?;
    let (used, total) = (used.trim(), total.trim());
    // Without a unit or spaces, it may be a date.
    if !has_unit(total) && !cell.contains(" / ") {
        return None;
    }
    // Any unit serves to compare two bare numbers.
    let unit = if has_unit(total) {
        total.trim_start_matches(|c: char| !c.is_alphabetic())
    } else {
        "mib"
    };
    let size = |text: &str| {
        amounts::read_memory(&[text, if has_unit(text) { "" } else { unit }].concat()).ok()
    };
    (size(used)? <= size(total)?).then_some(total)
}

/// Evaluates a sum such as “32 GB + 32 GB”. All parts must have the same unit.
fn sum(cell: &str) -> Option<String> {
    let split = |text: &str| -> Option<(u64, String)> {
        let text = text.trim();
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = text[..text.len() - unit.len()].parse().ok()?;
        let unit = unit.trim();
        let is_unit = !unit.is_empty() && unit.chars().all(char::is_alphabetic);
        is_unit.then(|| (number, unit.to_owned()))
    };
    let parts: Vec<(u64, String)> = cell.split('+').map(split).collect::<Option<_>>()?;
    let (_, unit) = parts.first()?;
    if parts.len() < 2 || parts.iter().any(|(_, other_unit)| other_unit != unit) {
        return None;
    }
    let total = parts.iter().map(|&(number, _)| number).fold(0, u64::saturating_add);
    Some(format!("{total}{unit}"))
}

/// Removes a leading “about”, a footnote mark and a note in parentheses from an amount.
fn strip_annotations(cell: &str) -> &str {
    const APPROXIMATELY: [&str; 8] =
        ["~", "≈", "ca.", "ca ", "circa ", "approx.", "about ", "env."];
    let cell = cell.trim_end_matches(['*', '†', '¹', '²', '³']).trim();
    let qualifier = APPROXIMATELY.iter().find_map(|qualifier| cell.strip_prefix(qualifier));
    let cell = qualifier.unwrap_or(cell).trim();
    match cell.split_once(" (") {
        // “128 GB (64 GB defect)” is not 128 GB.
        Some((_, suffix)) if reduces_size(suffix) => cell,
        Some((amount, _)) if has_unit(amount) && is_amount(amount) => amount,
        _ => cell,
    }
}

/// Whether the text next to a size reduces it.
fn reduces_size(suffix: &str) -> bool {
    const DEFECT_WORDS: [&str; 8] =
        ["defe", "broken", "failed", "faulty", "kaputt", "disabled", "missing", "fehlt"];
    let suffix = folded(suffix);
    suffix.contains(|c: char| c.is_ascii_digit())
        && DEFECT_WORDS.iter().any(|word| suffix.contains(word))
}

/// Parses a restart priority. `None` means that restarts are disabled.
pub(crate) fn parse_priority(cell: &str) -> Result<Option<Priority>, String> {
    // 3000, 2000, 1000 and 0 are the priorities of Windows failover clusters. 1 to 3 are ranks.
    const WORDS: [(Priority, &str); 4] = [
        (Priority::High, "high highest 3000 1 hoch haute alta hoog wysoki"),
        (Priority::Medium, "medium normal default 2000 2 mittel moyenne media normaal"),
        (Priority::Low, "low lowest 1000 3 niedrig basse baja bassa baixa laag niski"),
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
        for cell in ["Intel(R) Xeon(R) Gold 6248 CPU @ 2.50GHz", "2 x Xeon Silver 4314"] {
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
            ("8 GB / 16 GB", "16 GB"),
            ("16 GB / 8 GB", "16 GB / 8 GB"),
            ("32 GB + 32 GB", "64GB"),
            ("16GB+16GB+8GB", "40GB"),
            ("90 / 128 GB", "128 GB"),
            ("128 / 90 GB", "128 / 90 GB"),
            ("512 MB / 1.5 GB", "1.5 GB"),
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
