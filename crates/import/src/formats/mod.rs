//! Which tool wrote this table? Each format is a table of its own: column titles, fields, units.
//!
//! A title is compared without case, spaces, marks and unit, so that `Memory Assigned (GB)`,
//! `MemoryAssigned` and `memory_assigned` are one. A nested field of JSON has the path as its
//! title. A unit in the title goes before the format's own.

mod assessments;
mod clouds;
mod hyperv;
mod nutanix;
mod others;
mod vmware;
mod xen;

use std::sync::LazyLock;

use super::columns::{Column, Columns, listed};
use super::table::{Header, Recognised, RowKind};
use crate::base::Lookup;
use crate::model::PlatformId;

/// A table that a tool writes. In its texts commas part titles of which one is enough.
#[derive(Debug)]
pub(super) struct Format {
    /// What people call it.
    pub(super) name: &'static str,
    pub(super) rows: RowKind,
    /// Titles that it has: `name; memory, ram`.
    pub(super) needs: &'static str,
    /// Titles that it never has: `vcpu, cpu`; empty: none are known.
    pub(super) never: &'static str,
    /// Columns with their titles: `(Memory, "memory, ram")`.
    pub(super) reads: Columns,
    /// The unit of memory where the title has none; empty: assumed from the amounts.
    pub(super) memory: &'static str,
    pub(super) platform: Option<PlatformId>,
    /// Only rows with one of these values in this column, if the table has it: `type: qemu, lxc`.
    only: &'static str,
}

impl Format {
    /// What formats have in common that no platform writes.
    const ANY: Format = Format {
        name: "",
        rows: RowKind::Vms,
        needs: "",
        never: "",
        reads: &[],
        memory: "",
        platform: None,
        only: "",
    };

    /// What the formats of a platform have in common.
    const fn of(platform: PlatformId) -> Format {
        Format {
            platform: Some(platform),
            ..Format::ANY
        }
    }

    /// The titles that it has, each with those that may stand in its place.
    fn needed(&self) -> impl Iterator<Item = &'static str> {
        self.needs.split([';']).map(str::trim_ascii)
    }

    /// The column that tells which rows are of the format, and what such rows have there.
    pub(super) fn only(&self) -> Option<(&'static str, &'static str)> {
        self.only.split_once(':')
    }

    /// Whether a table of it lists all hosts that a cluster has, with or without a word about
    /// which cluster: those of Proxmox VE, of a pool or a region, and `Get-ClusterNode`.
    pub(super) fn is_whole_cluster(&self) -> bool {
        let mut columns = self.reads.iter();
        let names_clusters = columns.any(|(column, _)| *column == Column::Cluster);
        let lists_all = ["xe host-list", "hypervisors of OpenStack"].contains(&self.name);
        let has_votes = self
            .needed()
            .flat_map(listed)
            .any(|title| title == "nodeweight");
        !self.only.is_empty() && !names_clusters || lists_all || has_votes
    }

    /// Whether the hosts of it have no votes: a server beside them restarts their VMs, however few of
    /// them are left.
    pub(super) fn has_no_votes(&self) -> bool {
        // By name: a constant has no single address to compare.
        clouds::FORMATS.iter().any(|one| one.name == self.name)
    }

    /// Whether a table of it lists the guests of one node, unless it names nodes.
    pub(super) fn lists_one_node(&self) -> bool {
        self.needs == others::GUESTS_OF_A_NODE
    }
}

/// Every format, those that need more before those that need less.
const FORMATS: [&[Format]; 7] = [
    vmware::FORMATS,
    hyperv::FORMATS,
    nutanix::FORMATS,
    xen::FORMATS,
    clouds::FORMATS,
    others::FORMATS,
    assessments::FORMATS,
];

/// The format that a table would be if it had one more column, and the title of that.
pub(super) fn nearly(header: &Header) -> Option<(&'static Format, &'static str)> {
    const LEAST: usize = 3;
    let mut all = FORMATS.iter().copied().flatten();
    all.find_map(|format| {
        let mut missing = format.needed().filter(|titles| !header.has_key(titles));
        let first = listed(missing.next()?).next()?;
        let is_near = format.needed().count() > LEAST && missing.next().is_none();
        is_near.then_some((format, first))
    })
}

/// What a format needs, taken apart.
#[derive(Clone)]
struct Needs {
    /// The place of the format among all.
    rank: usize,
    format: &'static Format,
    /// Of each list one key is enough.
    keys: Vec<Vec<&'static str>>,
}

impl Needs {
    fn are_met(&self, header: &Header) -> bool {
        let has_one = |keys: &Vec<&str>| keys.iter().any(|key| header.place(key).is_some());
        let never = self.format.never;
        self.keys.iter().all(has_one) && (never.is_empty() || !header.has_key(never))
    }
}

/// The formats by the keys of the last title that they need, which few others have: every header is held against
/// all formats, more than once.
static BY_KEY: LazyLock<Lookup<&str, Vec<Needs>>> = LazyLock::new(|| {
    let mut by_key: Lookup<&str, Vec<Needs>> = Lookup::default();
    for (rank, format) in FORMATS.iter().copied().flatten().enumerate() {
        let keys = format.needed().map(|one| listed(one).collect()).collect();
        let needs = Needs { rank, format, keys };
        for key in needs.keys.last().into_iter().flatten() {
            by_key.entry(key).or_default().push(needs.clone());
        }
    }
    by_key
});

/// The formats of a table: one, or one for each kind of its rows.
pub(super) fn recognised(header: &Header) -> Vec<&'static Format> {
    let candidates = header
        .titles()
        .filter_map(|title| BY_KEY.get(title.key.as_str()));
    let mut candidates: Vec<&Needs> = candidates.flatten().collect();
    candidates.sort_unstable_by_key(|needs| needs.rank);
    // A title may stand in thousands of columns.
    candidates.dedup_by_key(|needs| needs.rank);
    let mut fitting = candidates
        .into_iter()
        .filter(|needs| needs.are_met(header))
        .map(|needs| needs.format);
    let Some(first) = fitting.next() else {
        return Vec::new();
    };
    let mut found = vec![first];
    if first.only().is_some() {
        // The first format for a kind of rows is the right one.
        for format in fitting.filter(|format| format.only().is_some()) {
            if !found.iter().any(|known| known.only == format.only) {
                found.push(format);
            }
        }
    }
    found
}

/// Whether it is clear what the rows below a header are.
pub(super) fn is_known(header: &Header) -> bool {
    matches!(header.recognised(), Recognised::As(_)) || !recognised(header).is_empty()
}

/// The tables of `docs/import-formats.md`: each format with its identifying headers and the
/// columns that are read.
pub fn described() -> String {
    const HEADINGS: [&str; FORMATS.len()] = [
        "VMware",
        "Hyper-V",
        "Nutanix",
        "XenServer and XCP-ng",
        "Cloud platforms",
        "Proxmox VE and other tools",
        "Migration assessment tools",
    ];
    let mut text = String::new();
    for (heading, formats) in HEADINGS.into_iter().zip(FORMATS) {
        text += &format!("## {heading}\n\n");
        text += "| Format | Identified by | Columns read | Memory unit |\n|---|---|---|---|\n";
        for format in formats {
            let needs = format.needed().map(|titles| code(titles, " or "));
            let needs: Vec<String> = needs.collect();
            let read = format.reads.iter();
            let read =
                read.map(|&(column, titles)| format!("{} ({})", words(column), code(titles, ", ")));
            let read: Vec<String> = read.collect();
            let unit = match format.memory {
                "b" => "bytes",
                "kib" => "KiB",
                "mib" => "MiB",
                "gib" => "GiB",
                _ => "–",
            };
            let only = format.only().map_or(String::new(), |(key, values)| {
                format!("; only rows whose `{key}` is {}", code(values, " or "))
            });
            let never = match format.never {
                "" => String::new(),
                never => format!("; without {}", code(never, ", ")),
            };
            let (needs, read) = (needs.join("; "), read.join("; "));
            text += &format!(
                "| {} | {needs}{never}{only} | {read} | {unit} |\n",
                format.name
            );
        }
        text += "\n";
    }
    text
}

fn code(titles: &str, between: &str) -> String {
    let titles: Vec<String> = listed(titles).map(|title| format!("`{title}`")).collect();
    titles.join(between)
}

/// What a column holds, in words: `MemoryInUse` is “memory in use”.
fn words(column: Column) -> String {
    let mut words = String::new();
    for letter in format!("{column:?}").chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
