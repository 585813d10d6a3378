//! Finds the number of cores in the description of a CPU.

use crate::headers::column_header::folded;
use crate::headers::vocabulary::{has_part, is_one_of};

const CORE_WORDS: &str = "core kern coeur nucle rdzen ядер ядр 核";

fn has_prefix(word: &str, prefixes: &str) -> bool {
    prefixes.split(' ').any(|prefix| word.starts_with(prefix))
}

/// A number of cores that follows the CPUs of a host, and may be that of one CPU or of all.
pub(crate) struct OpenCores {
    pub(crate) cores: u32,
    /// Whether it is in brackets, as in `2x Xeon 6226R (16 cores)`. It then usually describes the model.
    pub(crate) is_bracketed: bool,
}

/// The cores in a description such as `2x EPYC 7402, 48 cores`, if they have both meanings.
pub(crate) fn open_cores(cell: &str) -> Option<OpenCores> {
    const PER_CPU: &str = "each per je pro jeweils par por ciascuno";
    /// An assumption: a server's CPU has an even number of cores, and at least this many.
    const MIN_CORES: u32 = 4;
    let text = folded(cell);
    let (cpus, rest) =
        text.split_once([',', '(', '–', ';', ':']).or_else(|| text.split_once(" - "))?;
    let (sockets, _) =
        *numbers_with_words(cpus)?.first().filter(|_| starts_with_socket_count(cpus))?;
    let (cores, _) =
        *numbers_with_words(rest)?.iter().find(|(_, word)| has_prefix(word, CORE_WORDS))?;
    let is_stated = states_total(rest)
        || rest.split(|c: char| !c.is_alphabetic()).any(|word| is_one_of(word, PER_CPU));
    let may_be_total = sockets > 1
        && cores.is_multiple_of(sockets.saturating_mul(2))
        && cores / sockets >= MIN_CORES;
    (!is_stated && may_be_total && cores_in_description(cpus).is_none())
        .then(|| OpenCores { cores, is_bracketed: text[cpus.len()..].starts_with('(') })
}

fn states_total(text: &str) -> bool {
    has_part(text, "total gesamt combined overall altogether razem lacznie всего =")
}

/// The core count in a description such as `4 vCPU(s)`, `2 x 16`, `32 CPUs @ 2294MHz` or `2x Intel
/// Xeon Gold 6226R 16C/32T`. Returns `None` for a bare number or a text without a count.
pub(super) fn cores_in_description(cell: &str) -> Option<u32> {
    const CPU_WORDS: &str = "cpu vcpu thread socket processor prozessor proc";
    let text = folded(cell).replace("dual xeon", "2 x xeon");
    let text = text.split('@').next().unwrap_or_default();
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
        // “2 x Xeon (32 cores total)” and “2 x 16 cores, 32 cores total”, but not “16 cores, 64 threads total”.
        let mut parts = text.rsplit([',', '(', ';', '/']).filter(|part| states_total(part));
        let total = parts.find_map(|part| {
            let numbers = numbers_with_words(part.rsplit('=').next()?)?;
            numbers
                .iter()
                .rfind(|(_, word)| *word == "c" || has_prefix(word, CORE_WORDS))
                .map(|pair| pair.0)
        });
        if total.is_some() {
            return total;
        }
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

pub(super) const TIMES_SIGNS: [char; 3] = ['x', '×', '*'];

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
