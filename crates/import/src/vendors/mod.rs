//! Stage 5: the export formats of each tool: column headers, fields and units.
//!
//! Headers are compared without case, spaces, punctuation and unit, so that `Memory Assigned (GB)`,
//! `MemoryAssigned` and `memory_assigned` match. A nested JSON field has its path as its
//! header. A unit in the header overrides the format's unit.

mod assessments;
mod cloudstack;
pub(crate) mod collected;
pub mod ganeti;
pub(crate) mod ganeti_groups;
mod gaps;
mod govc;
mod hyperv;
pub(crate) mod hyperv_witness;
pub(crate) mod kubernetes;
pub(crate) mod kubevirt;
pub(crate) mod nutanix;
pub(crate) mod nutanix_collector;
mod opennebula;
mod openstack;
mod others;
mod ovirt;
mod powercli;
mod proxmox;
mod proxmox_cluster;
pub(crate) mod proxmox_config;
mod rvtools;
mod scvmm;
mod vcenter;
mod xen;

use std::sync::LazyLock;

use crate::base::Lookup;
use crate::cells::list::{Entry, List};
use crate::headers::columns::{Column, Columns, listed};
use crate::headers::header::{Header, Recognised, RowKind};
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::model::{CheckKind, ClusterManager, ImportNote, NoteResult, PlatformId, QuorumRule};

/// A table that a tool writes. In its texts commas part titles of which one is enough.
#[derive(Debug)]
pub(crate) struct Format {
    /// What people call it.
    pub(crate) name: &'static str,
    pub(crate) rows: RowKind,
    /// Titles that it has: `name; memory, ram`.
    pub(crate) needs: &'static str,
    /// Titles that it never has: `vcpu, cpu`; empty: none are known.
    pub(crate) never: &'static str,
    /// Columns with their titles: `(Memory, "memory, ram")`.
    pub(crate) reads: Columns,
    /// The unit of memory where the title has none; empty: assumed from the amounts.
    pub(crate) memory: &'static str,
    pub(crate) platform: Option<PlatformId>,
    /// Only rows with one of these values in this column, if the table has it: `type: qemu, lxc`.
    only: &'static str,
    /// Completes the record of each VM, after the columns of `reads` are read.
    pub(crate) on_vm: fn(&Entry<'_>, &mut VmRecord),
    /// The same for each host.
    pub(crate) on_host: fn(&Entry<'_>, &mut HostRecord),
}

/// A tool or a family of tools.
struct Vendor {
    /// Its heading in the manual.
    name: &'static str,
    formats: &'static [Format],
    /// Runs if the input has one of the formats, after all tables are joined and before the clusters
    /// are identified. It gets the lists of all vendors.
    finish: fn(&mut Inventory, &[List<'_>]),
    /// What to import besides, if its VM lists cannot contain placement rules. Its clusters then get
    /// a note about rules: `Read` with a table of rules, and `NotExported` without one.
    rules_source: &'static str,
}

impl Vendor {
    const fn new(name: &'static str, formats: &'static [Format]) -> Vendor {
        Vendor {
            name,
            formats,
            finish: |_, _| {},
            rules_source: "",
        }
    }

    fn wrote(&self, list: &List<'_>) -> bool {
        is_of(list, self.formats)
    }

    fn note_rules(&self, inventory: &mut Inventory, lists: &[List<'_>]) {
        let of = |kind| {
            lists
                .iter()
                .filter(move |list| list.kind == kind && self.wrote(list))
        };
        for vms in of(RowKind::Vms) {
            let is_beside =
                |rules: &List<'_>| rules.cluster.is_empty() || rules.cluster == vms.cluster;
            let note = if of(RowKind::Rules).any(is_beside) {
                ImportNote::read(CheckKind::Rules)
            } else {
                let text = format!(
                    "This export cannot contain placement rules. To include them, import {}.",
                    self.rules_source
                );
                ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text)
            };
            inventory.note_list(vms, &note);
        }
    }
}

/// Runs the code of each vendor that has a list in the input.
pub(crate) fn finish(inventory: &mut Inventory, lists: &[List<'_>]) {
    for vendor in VENDORS {
        if lists.iter().any(|list| vendor.wrote(list)) {
            (vendor.finish)(inventory, lists);
            if !vendor.rules_source.is_empty() {
                vendor.note_rules(inventory, lists);
            }
        }
    }
}

/// Notes for each cluster with VMs in some formats that they cannot contain placement rules.
fn note_no_rules(inventory: &mut Inventory, lists: &[List<'_>], formats: &[Format]) {
    let text = "This export cannot contain all placement rules. Add those that the cluster has.";
    let note = ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text);
    for list in lists.iter().filter(|list| is_of(list, formats)) {
        inventory.note_list(list, &note);
    }
}

/// Records which management server restarts and moves the VMs of some formats. Its hosts need no quorum.
fn set_manager(
    inventory: &mut Inventory,
    lists: &[List<'_>],
    formats: &[Format],
    manager: ClusterManager,
) {
    for list in lists.iter().filter(|list| is_of(list, formats)) {
        for origin in inventory.origins_of(list) {
            inventory.set(origin, move |plan| {
                if plan.platform == PlatformId::KvmPacemaker {
                    plan.policy.manager = Some(manager);
                }
                plan.policy.quorum.get_or_insert(QuorumRule::NotNeeded);
            });
        }
    }
}

fn is_of(list: &List<'_>, formats: &[Format]) -> bool {
    formats.iter().any(|format| format.name == list.format)
}

/// The rows of all lists of one format.
fn rows<'l>(lists: &'l [List<'_>], format: &str) -> impl Iterator<Item = Entry<'l>> {
    let lists = lists.iter().filter(move |list| list.format == format);
    lists.flat_map(|list| list.entries())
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
        on_vm: |_, _| {},
        on_host: |_, _| {},
    };

    /// What the formats of a platform have in common.
    const fn of(platform: PlatformId) -> Format {
        Format {
            platform: Some(platform),
            ..Format::ANY
        }
    }

    /// The required headers, each with its alternatives.
    fn needed(&self) -> impl Iterator<Item = &'static str> {
        self.needs.split([';']).map(str::trim_ascii)
    }

    /// The column that selects the rows of this format, and the values that it must have.
    pub(crate) fn only(&self) -> Option<(&'static str, &'static str)> {
        self.only.split_once(':')
    }

    /// Whether a table of it lists all hosts that a cluster has, with or without a word about
    /// which cluster: those of Proxmox VE, of a pool or a region, and `Get-ClusterNode`.
    pub(crate) fn is_whole_cluster(&self) -> bool {
        let mut columns = self.reads.iter();
        let names_clusters = columns.any(|(column, _)| *column == Column::Cluster);
        let lists_all = ["xe host-list", "hypervisors of OpenStack"].contains(&self.name);
        let has_votes = self
            .needed()
            .flat_map(listed)
            .any(|title| title == "nodeweight");
        !self.only.is_empty() && !names_clusters || lists_all || has_votes
    }

    /// Whether a table of it lists the guests of one node, unless it names nodes.
    pub(crate) fn lists_one_node(&self) -> bool {
        self.needs == proxmox::GUESTS_OF_A_NODE
    }
}

/// Every vendor. The first format that fits is used.
const VENDORS: &[Vendor] = &[
    rvtools::VENDOR,
    powercli::VENDOR,
    vcenter::VENDOR,
    govc::VENDOR,
    scvmm::VENDOR,
    hyperv::VENDOR,
    nutanix::VENDOR,
    nutanix_collector::VENDOR,
    xen::VENDOR,
    openstack::VENDOR,
    ovirt::VENDOR,
    kubevirt::VENDOR,
    cloudstack::VENDOR,
    opennebula::VENDOR,
    proxmox::VENDOR,
    others::VENDOR,
    assessments::VENDOR,
];

fn all() -> impl Iterator<Item = &'static Format> {
    VENDORS.iter().flat_map(|vendor| vendor.formats)
}

/// The format that a table would be if it had one more column, and the title of that.
pub(crate) fn nearly(header: &Header) -> Option<(&'static Format, &'static str)> {
    const LEAST: usize = 3;
    all().find_map(|format| {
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
// A user's table of hosts or VMs may also name their devices.
&& !(self.format.rows == RowKind::Devices && header.has_memory())
    }
}

/// The formats by the keys of the last title that they need, which few others have: every header is held against
/// all formats, more than once.
static BY_KEY: LazyLock<Lookup<&str, Vec<Needs>>> = LazyLock::new(|| {
    let mut by_key: Lookup<&str, Vec<Needs>> = Lookup::default();
    for (rank, format) in all().enumerate() {
        let keys = format.needed().map(|one| listed(one).collect()).collect();
        let needs = Needs { rank, format, keys };
        for key in needs.keys.last().into_iter().flatten() {
            by_key.entry(key).or_default().push(needs.clone());
        }
    }
    by_key
});

/// The formats of a table: one, or one for each kind of its rows.
pub(crate) fn recognised(header: &Header) -> Vec<&'static Format> {
    let candidates = header
        .titles()
        .filter_map(|title| BY_KEY.get(title.key.as_str()));
    let mut candidates: Vec<&Needs> = candidates.flatten().collect();
    candidates.sort_unstable_by_key(|needs| needs.rank);
    // A header may occur in thousands of columns.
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
pub(crate) fn is_known(header: &Header) -> bool {
    matches!(header.recognised(), Recognised::As(_)) || !recognised(header).is_empty()
}

/// The tables of `docs/import-formats.md`: each format with its identifying headers and the
/// columns that are read.
pub fn described() -> String {
    let mut text = String::new();
    for vendor in VENDORS {
        text += &format!("## {}\n\n", vendor.name);
        text += "| Format | Identified by | Columns read | Memory unit |\n|---|---|---|---|\n";
        for format in vendor.formats {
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
