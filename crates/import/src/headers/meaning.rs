//! The meanings that a user can give to a column or a table that an import would leave over.
//!
//! A column gets its meaning through a *mark* in its header, as in “Amount (as count)”. The table is
//! then read like any other.

/// How a column or a table is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Meaning {
    /// The column has the number of machines in each row. Several such columns add up.
    Count,
    /// The column has the memory, whatever other columns have.
    Memory,
    /// The size is the sum for all machines of its row.
    Total,
    /// The size is that of one machine.
    Each,
    /// The table lists VMs.
    Vms,
    /// The table lists hosts.
    Hosts,
    /// The column or the table is not needed.
    Ignore,
    /// The column is used, and not another one for the same value.
    Use,
    /// The column has memory that a host keeps for itself. Several such columns add up.
    Reserve,
    /// The column has the memory that a host offers to VMs.
    Usable,
    /// The cores are those of the whole host.
    PerHost,
    /// The cores are those of one CPU.
    PerSocket,
    /// A number such as `1.024` has a thousands separator.
    Thousands,
    /// It has a decimal separator.
    Decimals,
    /// A VM runs only on a host that has what it needs under the same label.
    Rule,
    /// The GPUs of hosts and VMs are counted in the same unit.
    Gpus,
}

/// Each meaning with its key and its label.
const NAMES: [(Meaning, &str, &str); 16] = [
    (Meaning::Count, "count", "Count the machines with it"),
    (Meaning::Memory, "memory", "Use it as the memory"),
    (Meaning::Total, "total", "Divide it evenly"),
    (Meaning::Each, "each", "It is the size of each machine"),
    (Meaning::Vms, "vms", "Read it as VMs"),
    (Meaning::Hosts, "hosts", "Read it as hosts"),
    (Meaning::Ignore, "ignore", "Ignore it"),
    (Meaning::Use, "use", "Use this column"),
    (Meaning::Reserve, "reserve", "The hosts keep this memory for themselves"),
    (Meaning::Usable, "usable", "It is the memory for VMs"),
    (Meaning::PerHost, "per-host", "The cores are those of the whole host"),
    (Meaning::PerSocket, "per-socket", "The cores are those of each CPU"),
    (Meaning::Thousands, "thousands", "The separator marks thousands"),
    (Meaning::Decimals, "decimals", "The separator marks decimals"),
    (Meaning::Rule, "rule", "It limits where VMs run"),
    (Meaning::Gpus, "gpus", "Count these as the GPUs in the table of hosts"),
];

impl Meaning {
    /// The keys of all meanings.
    pub fn keys() -> [&'static str; 16] {
        NAMES.map(|(_, key, _)| key)
    }

    /// The meaning with this key.
    pub fn from_key(key: &str) -> Option<Meaning> {
        let matching = NAMES.iter().find(|(_, own, _)| own.eq_ignore_ascii_case(key.trim()));
        matching.map(|(meaning, ..)| *meaning)
    }

    /// Its value in options and plan files.
    pub fn key(self) -> &'static str {
        NAMES[self as usize].1
    }

    pub(crate) fn label(self) -> &'static str {
        NAMES[self as usize].2
    }

    /// Whether it is stated by a mark in a header.
    pub(crate) fn is_mark(self) -> bool {
        use Meaning::*;
        matches!(self, Count | Memory | Total | Each | Use | Reserve | Usable | PerHost | PerSocket)
    }

    /// A header with the mark for this meaning.
    pub(crate) fn mark(self, header: &str) -> String {
        format!("{header} (as {})", self.key())
    }

    /// Splits a header from its mark.
    pub(crate) fn split_mark(header: &str) -> Option<(&str, Meaning)> {
        let (header, key) = header.trim_end().strip_suffix(')')?.rsplit_once(" (as ")?;
        Some((header, Meaning::from_key(key).filter(|meaning| meaning.is_mark())?))
    }
}
