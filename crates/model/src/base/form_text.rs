//! The texts that users type: lists of names, disks, amounts of memory and the option for a reading.

use crate::model::Disk;
use crate::units::{
    DiskSpace, Memory, Plausible, bare_memory, excerpt, parse_disk_space, parse_memory_within,
};

/// The owner of a memory amount, which determines the plausible range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemoryOwner {
    /// A host's installed memory.
    Host,
    /// A VM's memory, or a part of a host's memory such as its reserve.
    Vm,
}

impl MemoryOwner {
    /// Parses an amount of this owner. A bare number has `unit`. The error is a message for the user.
    pub fn parse(self, text: &str, unit: Memory) -> Result<Memory, String> {
        let plausible = match self {
            MemoryOwner::Host => Plausible::HOST_MEMORY,
            MemoryOwner::Vm => Plausible::VM_MEMORY,
        };
        parse_memory_within(text, unit, plausible).map_err(|error| error.to_string())
    }
}

/// The amounts at or above which a number without a unit was probably meant as MiB rather than GiB.
const MIB_THRESHOLDS: [(MemoryOwner, Memory); 2] =
    [(MemoryOwner::Host, Memory::from_gib(16 << 10)), (MemoryOwner::Vm, Memory::from_gib(1 << 10))];

/// A warning about a bare number that is read as GiB, but was probably meant as MiB.
pub fn ambiguous_memory_warning(text: &str, owner: MemoryOwner) -> Option<String> {
    let text = text.trim();
    let entered = excerpt(text);
    let threshold = MIB_THRESHOLDS.iter().find(|(candidate, _)| *candidate == owner)?.1;
    let parse_bare = |unit| bare_memory(text, unit);
    let as_gib = parse_bare(Memory::from_gib(1)).filter(|as_gib| *as_gib >= threshold)?;
    let as_mib = parse_bare(Memory::from_mib(1))?;
    Some(format!(
        "“{entered}” is read as {as_gib}. If you mean {as_mib}, enter {entered} MiB. Otherwise, enter {entered} GiB."
    ))
}

/// Parses names separated by commas, semicolons or line breaks, and skips empty ones.
pub fn names(text: &str) -> Vec<String> {
    positional_names(text).into_iter().filter(|name| !name.is_empty()).collect()
}

/// Like [`names`], but keeps empty entries, which mark an unknown name at that position.
pub(crate) fn positional_names(text: &str) -> Vec<String> {
    if text.trim_matches([',', ';', ' ']).is_empty() {
        return Vec::new();
    }
    text.split([',', ';', '\n']).map(|name| name.trim().to_owned()).collect()
}

/// Formats a disk for a form, such as “HDD: 40 GB of 2 TB”.
pub fn disk_text(disk: &Disk) -> String {
    let pool = match disk.pool.as_str() {
        "" => String::new(),
        name => format!("{name}: "),
    };
    let used = disk.used.map(|used| format!("{} of ", used.exact()));
    format!("{pool}{}{}", used.unwrap_or_default(), disk.size.exact())
}

/// Parses disks separated by semicolons. The error is a message for the user.
pub fn disks(text: &str) -> Result<Vec<Disk>, String> {
    let space = |text: &str| {
        let space = parse_disk_space(text.trim(), DiskSpace::from_gigabytes(1));
        space.map_err(|error| error.to_string())
    };
    let disk = |text: &str| {
        let (pool, amounts) = text.rsplit_once(':').unwrap_or(("", text));
        let (used, size) = match amounts.split_once(" of ") {
            Some((used, size)) => (Some(space(used)?), size),
            None => (None, amounts),
        };
        Ok(Disk { pool: pool.trim().to_owned(), size: space(size)?, used })
    };
    let disks = text.split([';', '\n']).filter(|disk| !disk.trim().is_empty());
    disks.map(disk).collect()
}

/// Whether a shell or the argument parser would interpret this character within double quotes.
pub fn is_special_in_option(position: usize, character: char) -> bool {
    "\"“”„$`\\!%".contains(character) || character.is_control() || (position, character) == (0, '-')
}

/// The CLI's option that gives a meaning to a column, a table or a label, as any shell accepts it.
pub fn reading_option(name: &str, meaning: &str) -> String {
    let words = Vec::from_iter(name.split_whitespace()).join(" ");
    let replace =
        |(at, character)| if is_special_in_option(at, character) { '?' } else { character };
    let name = String::from_iter(words.chars().enumerate().map(replace));
    let quote = if name.chars().all(|sign| sign.is_ascii_alphanumeric()) { "" } else { "\"" };
    format!("--read-as {quote}{name}={meaning}{quote}")
}
