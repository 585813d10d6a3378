//! Parses the text of single cells: numbers, sizes, states, priorities and names.
//!
//! An *amount* is a number with an optional unit, and a *mark* is a point or comma in it. Word
//! lists are separated by spaces. `folded` lowercases a text and removes its accents, and `compact`
//! also removes punctuation and spaces.

pub(crate) mod amounts;
pub(crate) mod cores;
pub(crate) mod ha;
pub(crate) mod kubernetes;
pub(crate) mod marks;
pub(crate) mod names;
pub(crate) mod platforms;
pub(crate) mod state_words;
pub(crate) mod states;
pub(crate) mod vm_ids;

use std::borrow::Cow;

use headroom_model::model::Priority;
use headroom_model::units::{Mark, excerpt, parse_count};

use crate::decode::sheet::Row;
use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::values::cores::{TIMES_SIGNS, cores_in_description};

/// Writes the number in a cell with ASCII characters, and without an exponent.
pub(crate) fn normalize_number(cell: &str) -> String {
    if is_digits(cell) {
        return cell.to_owned();
    }
    let cell = to_ascii_forms(cell.trim());
    expand_exponent(&cell).unwrap_or(cell)
}

/// Whether a cell has only digits. This is the fast path for nearly all amounts that tools write.
pub(crate) fn is_digits(cell: &str) -> bool {
    cell.bytes().all(|byte| byte.is_ascii_digit())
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
    (value < MAX_VALUE).then(|| Mark::Decimal.apply(&value.to_string()).into_owned())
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

/// Whether a cell looks like a CPU model without a core count.
pub(crate) fn is_cpu_model(cell: &str) -> bool {
    let letters = cell.chars().filter(|c| c.is_alphabetic()).count();
    let has_model_number = cell.split(|c: char| !c.is_ascii_digit()).any(|digits| digits.len() > 3);
    parse_count_cell(cell).is_err() && (letters > 3 || letters > 0 && has_model_number)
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
