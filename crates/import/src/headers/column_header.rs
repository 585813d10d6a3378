//! Normalizes column headers so that different spellings match.
//!
//! `vCPU(s)`, `NumberOfCPUs`, `num_vcpus` and `CPU Count` are equivalent, and so are `Memory (GiB)`,
//! `memory_gib`, `RAM [GB]` and `Arbeitsspeicher in GB`. A header has two normal forms:
//!
//! - Its *key* is the header in lower case, without punctuation, spaces and unit. Tool formats are
//!   matched by key, because their headers are known exactly.
//! - Its *words* are the terms of `vocabulary` that it contains, translated and without filler words.
//!   A header with any unknown word has no words, and so no meaning.
//!
//! A *phrase*, such as `host memory`, matches a header that has exactly those words, in any order.

use std::sync::LazyLock;

use headroom_model::base::Lookup;

use crate::headers::columns::split_commas;
use crate::headers::meaning::Meaning;
use crate::headers::vocabulary::{WORDS, contains, has_part, is_one_of};

/// The parsed header of one column.
#[derive(Debug, Clone)]
pub(crate) struct ColumnHeader {
    /// The header as written in the input.
    pub(crate) raw: String,
    /// The header in lowercase, without punctuation, spaces and unit.
    pub(crate) key: String,
    /// The canonical words, sorted. Empty if any word is unknown.
    words: Vec<&'static str>,
    /// The unit, such as `gib`, `mb` or `ghz`; empty if there is none.
    pub(crate) unit: String,
    /// Whether it has a word such as “total”. Beside a count, its values are the sums of their rows.
    pub(crate) is_total: bool,
    /// The meaning that a mark gives it.
    pub(crate) chosen: Option<Meaning>,
}

/// Units that can end a header, longest first.
const UNITS: [&str; 18] = [
    "mib/s", "bytes", "kb/s", "mb/s", "gb/s", "mbps", "byte", "kib", "mib", "gib", "tib", "mhz",
    "ghz", "kb", "mb", "gb", "tb", "hz",
];

/// French and Russian byte units. They count only as separate words, because many words end in the
/// same letters.
const STANDALONE_UNITS: &str = "ko mo go to кб мб гб тб";

/// Keys of columns that number the rows.
const ROW_NUMBER_KEYS: &str = "nr no num numero lfdnr pos";

/// A longer text is treated as a note rather than a header.
const MAX_HEADER_LEN: usize = 64;

impl ColumnHeader {
    pub(crate) fn new(raw: &str) -> ColumnHeader {
        if let Some((header, meaning)) = Meaning::split_mark(raw) {
            return ColumnHeader::unmarked(header).with_mark(raw, meaning);
        }
        ColumnHeader::unmarked(raw)
    }

    fn with_mark(mut self, raw: &str, meaning: Meaning) -> ColumnHeader {
        match meaning {
            Meaning::Count if self.words.contains(&"count") => {}
            Meaning::Count => (self.words, self.is_total) = (vec!["count"], false),
            Meaning::Memory => self.words = vec!["memory"],
            Meaning::Reserve => self.words = vec!["reserved"],
            Meaning::Usable => self.words.clear(),
            Meaning::Use | Meaning::PerHost | Meaning::PerSocket => {}
            _ => self.is_total = meaning == Meaning::Total,
        }
        ColumnHeader { raw: raw.trim().to_owned(), chosen: Some(meaning), ..self }
    }

    /// Orders the columns for one size by how exact their headers are. The user's choice comes first, and a total
    /// follows the size of one machine.
    pub(crate) fn precedence(&self) -> u8 {
        match self.chosen {
            Some(Meaning::Memory | Meaning::Use) => 0,
            _ => 1 + u8::from(self.is_total) + 2 * u8::from(self.may_be_video_memory()),
        }
    }

    /// Whether the header is “VRAM”, which beside other memory is that of a GPU, or the sum of a host's VMs.
    pub(crate) fn may_be_video_memory(&self) -> bool {
        self.has_part("vram")
    }

    /// Whether two headers are equally exact names for one thing.
    pub(crate) fn is_as_exact_as(&self, other: &ColumnHeader) -> bool {
        self.words == other.words && self.precedence() == other.precedence()
    }

    fn unmarked(raw: &str) -> ColumnHeader {
        let (key, unit) = key_and_unit(raw);
        // “Memory %” is not a size, and “No.” is not a count.
        let mut words = if raw.contains('%') || is_one_of(&key, ROW_NUMBER_KEYS) {
            Vec::new()
        } else {
            segment_words(&key)
        };
        let is_total = words.contains(&"total");
        words.retain(|word| *word != "total");
        // Only dynamic memory has a minimum and a maximum, so “dynamic” is redundant.
        if words.contains(&"dynamic") && (words.contains(&"minimum") || words.contains(&"maximum"))
        {
            words.retain(|word| *word != "dynamic");
        }
        let has_only =
            |allowed: &str| !words.is_empty() && words.iter().all(|word| is_one_of(word, allowed));
        let is_rate = unit.ends_with("hz") || unit.ends_with("/s") || unit.ends_with("ps");
        let is_amount = !(unit.is_empty() || is_rate);
        let implied_word = if unit.ends_with("hz") && has_only("cpu vcpu core") {
            // “CPU (GHz)” is a clock speed, not a CPU count.
            Some("clock")
        } else if is_amount && has_only("startup minimum maximum assigned") {
            // “Startup GB” means memory. Other unqualified sizes may be disk sizes.
            Some("memory")
        } else if is_amount && matches!(words.as_slice(), ["configured" | "used"]) {
            // Without the word “memory”, “Provisioned MiB” and “Used GB” mean disk space.
            Some("disk")
        } else {
            None
        };
        words.extend(implied_word);
        // “Total VM” and “# VM” count VMs, and do not name one.
        if (is_total || raw.trim_start().starts_with('#')) && matches!(words.as_slice(), ["vm"]) {
            words.push("count");
        }
        words.sort_unstable();
        ColumnHeader { raw: raw.trim().to_owned(), words, key, unit, is_total, chosen: None }
    }

    /// Whether the header matches one of these comma-separated phrases, such as `memory, host
    /// memory`.
    pub(crate) fn matches(&self, phrases: &str) -> bool {
        // Most headers match few phrases, so a cheap substring search rejects them first.
        let mut header_words = self.words.iter();
        self.has_meaning()
            && header_words.all(|word| contains(phrases, word))
            && split_commas(phrases).any(|phrase| {
                let words = phrase.split_ascii_whitespace();
                words.clone().all(|word| self.words.contains(&word))
                    && words.count() == self.words.len()
            })
    }

    /// Whether the key is one of these comma-separated keys, such as `maxmem, memory`.
    pub(crate) fn has_key(&self, keys: &str) -> bool {
        contains(keys, &self.key) && split_commas(keys).any(|key| key == self.key)
    }

    /// Whether the key contains one of these space-separated substrings.
    pub(crate) fn has_part(&self, parts: &str) -> bool {
        has_part(&self.key, parts)
    }

    /// Whether the key is one of these space-separated keys.
    pub(crate) fn is_one_of(&self, keys: &str) -> bool {
        is_one_of(&self.key, keys)
    }

    /// Whether the column is about a support contract, where “maintenance” is not a host state.
    pub(crate) fn is_about_contract(&self) -> bool {
        const PARTS: &str = "contract vertrag contrat support warranty garant service";
        self.has_part(PARTS)
    }

    /// Whether the header has letters, but neither a meaning nor a unit.
    pub(crate) fn is_unknown(&self) -> bool {
        !self.has_meaning() && self.unit.is_empty() && self.key.contains(char::is_alphabetic)
    }

    /// Removes all words, so that the header matches no phrase.
    pub(crate) fn clear_meaning(&mut self) {
        self.words.clear();
    }

    pub(crate) fn has_meaning(&self) -> bool {
        !self.words.is_empty()
    }

    /// Adds a qualifier such as “host”, unless the header has no meaning.
    pub(crate) fn add_word(&mut self, word: &'static str) {
        if self.has_meaning() && !self.words.contains(&word) {
            self.words.push(word);
            self.words.sort_unstable();
        }
    }

    /// Replaces all words with `word`.
    pub(crate) fn set_meaning(&mut self, word: &'static str) {
        self.words = vec![word];
    }

    /// Interprets a nested JSON field by its last segment, so that `hardware.memory_gb` means
    /// memory. Returns `None` if the header is not a suitable path.
    pub(crate) fn last_segment(&self) -> Option<ColumnHeader> {
        /// Fields under these paths are not the size of a host or VM.
        const EXCLUDED_PATHS: [&str; 6] = ["gpu", "video", "usage", "used", "free", "stat"];
        let (path, field) = self.raw.rsplit_once(['.', '|'])?;
        let path = path.to_lowercase();
        let is_path =
            !path.contains(' ') && !EXCLUDED_PATHS.iter().any(|excluded| path.contains(excluded));
        is_path.then(|| ColumnHeader {
            raw: self.raw.clone(),
            key: self.key.clone(),
            ..ColumnHeader::new(field)
        })
    }

    /// Removes a word. Returns whether it was present.
    pub(crate) fn remove_word(&mut self, word: &str) -> bool {
        let before = self.words.len();
        self.words.retain(|existing| *existing != word);
        self.words.len() < before
    }

    /// Replaces the ambiguous word `from` with `to`.
    pub(crate) fn replace_word(&mut self, from: &str, to: &'static str) {
        for word in self.words.iter_mut().filter(|word| **word == from) {
            *word = to;
        }
        self.words.sort_unstable();
    }
}

/// Splits a header into its key and its unit, so that “Memory in GiB” gives `memory` and `gib`.
///
/// A letter in brackets (“RAM [G]”) is tried first, then a separate word (“RAM Go”), then a suffix
/// (“MemoryGB”).
fn key_and_unit(raw: &str) -> (String, String) {
    if let Some((header, unit)) = letter_unit(raw) {
        return (key_and_unit(header).0, unit.to_owned());
    }
    // Keep the slash for units such as “MB/s”.
    let is_punctuation = |c: char| !(c.is_alphanumeric() || c == '/');
    let spaced = folded(raw).replace(is_punctuation, " ");
    let mut parts: Vec<&str> = spaced.split_whitespace().collect();
    // “GB RAM” is “RAM GB”.
    if parts.len() > 1 && parts.first().is_some_and(|first| UNITS.contains(first)) {
        parts.rotate_left(1);
    }
    // “RAM (GB) total” is “RAM total GB”.
    if let [_, .., unit, last] = parts.as_mut_slice()
        && is_unit(unit)
        && (*last == "each" || MEANINGS.get(&*last) == Some(&"total"))
    {
        std::mem::swap(unit, last);
    }
    let (unit, parts) = match parts.split_last() {
        Some((last, rest)) if !rest.is_empty() && is_one_of(last, STANDALONE_UNITS) => {
            (*last, rest)
        }
        _ => ("", parts.as_slice()),
    };
    let joined = parts.concat();
    let is_suffix = |unit: &&str| joined.len() > unit.len() && joined.ends_with(unit);
    let (unit, key) = match UNITS.into_iter().find(is_suffix) {
        Some(suffix) if unit.is_empty() => (suffix, &joined[..joined.len() - suffix.len()]),
        _ => (unit, joined.as_str()),
    };
    // Remove the slash in “Memory/GB”.
    let key = match unit {
        "" => key,
        _ => key.trim_end_matches('/'),
    };
    // Remove the “in” from “Memory in MB”, but not from “Min MB”. “RAMinMB” is not a minimum.
    let is_minimum = key.ends_with("min") && !key.ends_with("ramin") && !parts.contains(&"in");
    let key = match key.strip_suffix("in") {
        Some(rest) if !(unit.is_empty() || rest.is_empty() || is_minimum) => rest,
        _ => key,
    };
    (key.to_owned(), unit.to_owned())
}

/// Splits a one-letter unit from a size header, such as `MemoryDemand(M)` or `RAM [G]`. Returns
/// `None` for any other header.
fn letter_unit(raw: &str) -> Option<(&str, &'static str)> {
    const AMOUNTS: &str = "mem ram disk size storage startup assigned demand speicher";
    let (header, letter) = raw.trim().strip_suffix([')', ']'])?.rsplit_once(['(', '['])?;
    let unit = match letter.trim() {
        "B" => "bytes",
        "K" | "k" => "kib",
        "M" | "m" => "mib",
        "G" | "g" => "gib",
        "T" | "t" => "tib",
        _ => return None,
    };
    (raw.len() <= MAX_HEADER_LEN && has_part(&compact(header), AMOUNTS)).then_some((header, unit))
}

/// Trims and lowercases a text and removes its accents, which spreadsheets and consoles often drop.
pub(crate) fn folded(text: &str) -> String {
    if text.is_ascii() {
        return text.trim().to_ascii_lowercase();
    }
    let mut folded = String::with_capacity(text.len());
    for letter in text.trim().chars().flat_map(char::to_lowercase) {
        match letter {
            'à'..='å' | 'ą' | 'ă' => folded.push('a'),
            'ç' | 'ć' | 'č' => folded.push('c'),
            'è'..='ë' | 'ę' | 'ě' => folded.push('e'),
            'ì'..='ï' | 'ı' => folded.push('i'),
            'ł' => folded.push('l'),
            'ď' => folded.push('d'),
            'ñ' | 'ń' | 'ň' => folded.push('n'),
            'ř' => folded.push('r'),
            'ò'..='ö' | 'ø' | 'ő' => folded.push('o'),
            'ś' | 'š' => folded.push('s'),
            'ť' => folded.push('t'),
            'ù'..='ü' | 'ů' | 'ű' => folded.push('u'),
            'ý' => folded.push('y'),
            'ź' | 'ż' | 'ž' => folded.push('z'),
            'œ' => folded.push_str("oe"),
            'ß' => folded.push_str("ss"),
            // Combining accents, as in decomposed Unicode.
            '\u{300}'..='\u{36f}' => {}
            letter => folded.push(letter),
        }
    }
    folded
}

/// Like [`folded`], but also removes punctuation and spaces.
pub(crate) fn compact(text: &str) -> String {
    if text.is_ascii() {
        let letters = text.bytes().filter(u8::is_ascii_alphanumeric);
        let mut compact = String::with_capacity(text.len());
        compact.extend(letters.map(|letter| char::from(letter.to_ascii_lowercase())));
        return compact;
    }
    let mut letters = folded(text);
    letters.retain(char::is_alphanumeric);
    letters
}

/// Whether a cell is only a unit, such as `[GB]` below a header.
pub(crate) fn is_unit(cell: &str) -> bool {
    const UNITS: &str = "mib gib tib mb gb tb mo go to mhz ghz";
    is_one_of(&compact(cell), UNITS)
}

/// Splits a key into vocabulary words and returns their canonical forms, sorted.
///
/// This is word segmentation by dynamic programming, preferring the longest word at each position.
/// The result is empty unless the words cover the whole key.
fn segment_words(key: &str) -> Vec<&'static str> {
    if key.len() > MAX_HEADER_LEN {
        return Vec::new();
    }
    // `word_at[i]` is the length and meaning of the first word of `key[i..]`, if that suffix can be
    // segmented. `ends` lists the offsets of such suffixes.
    // The offsets descend, so the first match is the longest word. Length 0 marks the end of the
    // key.
    let mut word_at: Vec<Option<(usize, &'static str)>> = vec![None; key.len() + 1];
    word_at[key.len()] = Some((0, ""));
    let mut ends = vec![key.len()];
    for (start, _) in key.char_indices().rev() {
        let lookup = |end: &usize| Some((end - start, *MEANINGS.get(&key[start..*end])?));
        word_at[start] = ends.iter().find_map(lookup);
        if word_at[start].is_some() {
            ends.push(start);
        }
    }
    let mut words: Vec<&'static str> = Vec::new();
    let mut start = 0;
    while let Some((length, meaning)) = word_at[start] {
        // A meaning can have several words, or none for a filler word.
        for word in meaning.split(' ').filter(|word| !word.is_empty()) {
            if !words.contains(&word) {
                words.push(word);
            }
        }
        if length == 0 {
            break;
        }
        start += length;
    }
    // “Number of cores” means the same as “Cores”, whereas “Number of VMs” differs from “VM”.
    let is_counted =
        |word: &&'static str| ["cpu", "vcpu", "core", "thread", "socket"].contains(word);
    if words.iter().any(is_counted) {
        words.retain(|word| *word != "count");
    }
    words.sort_unstable();
    words
}

/// Maps each spelling in the vocabulary to its canonical words.
static MEANINGS: LazyLock<Lookup<&'static str, &'static str>> = LazyLock::new(|| {
    // `WORDS` has the form `meaning: spelling spelling; meaning: …`.
    let meanings = WORDS.split(';').filter_map(|entry| entry.split_once(':'));
    let mut index: Vec<_> = meanings
        .flat_map(|(meaning, words)| {
            words.split_whitespace().map(move |word| (word, meaning.trim()))
        })
        .collect();
    // Sorting makes the result independent of the entry order if a spelling occurs twice.
    index.sort_unstable();
    index.into_iter().collect()
});

#[cfg(test)]
mod tests {
    use super::ColumnHeader;

    #[track_caller]
    fn check(headers: &[&str], phrase: &str, unit: &str) {
        for raw in headers {
            let header = ColumnHeader::new(raw);
            assert!(header.matches(phrase), "{raw}: {header:?}");
            assert_eq!(header.unit, unit, "{raw}");
        }
    }

    #[test]
    fn spelling_variants_have_the_same_meaning() {
        let vcpus = ["vCPU(s)", "num_vcpus", "NumVCpu", "Virtual CPUs", "# vCPU", "vCores"];
        check(&vcpus, "vcpu", "");
        let cpus = ["CPUCount", "cpuCount", "CPU Count", "NumberOfCPUs", "CPU(s)", "Anzahl CPUs"];
        check(&cpus, "cpu", "");
        let gigabytes = [
            "Memory (GB)",
            "RAM [GB]",
            "MemoryGB",
            "memory_size_gb",
            "Total Memory in GB",
            "Arbeitsspeicher (GB)",
            "Mémoire GB",
        ];
        check(&gigabytes, "memory", "gb");
        check(&["Mémoire (Go)", "mémoire vive, Go"], "memory", "go");
        check(&["Память, ГБ"], "memory", "гб");
        check(&["Startup GB", "Startup memory in GB"], "startup memory", "gb");
        check(&["Min GB", "MemoryMinGB"], "minimum memory", "gb");
        check(&["Assigned memory", "MemoryAssigned", "Allocated RAM"], "assigned memory", "");
        check(&["Nombre de cœurs", "核数", "Number of cores"], "core", "");
        check(&["Nom de l'hôte", "Host FQDN", "主机名"], "host name", "");
        check(&["# VMs", "Number of VMs", "VM count"], "vm count", "");
    }

    #[test]
    fn header_with_an_unknown_word_has_no_meaning() {
        for raw in ["Memory vendor", "Guest OS", "Disk size (GB)", "Memory usage %", "¿", ""] {
            let header = ColumnHeader::new(raw);
            assert!(!header.matches("memory, vm, memory used"), "{header:?}");
        }
    }
}
