//! Stage 5: defines the column headers, fields and units of each tool's export formats.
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
pub(crate) mod kubernetes;
pub(crate) mod kubevirt;
mod misc_tools;
pub(crate) mod nutanix;
pub(crate) mod nutanix_collector;
mod opennebula;
mod openstack;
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
use crate::cells::mapped_table::{Entry, MappedTable};
use crate::headers::columns::{Column, ColumnPatterns, split_commas};
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};
use crate::inventory::{HostRecord, Inventory, VmRecord};
use crate::model::{CheckKind, ClusterManager, ImportNote, NoteResult, PlatformId, QuorumRule};

/// A table format that a tool exports. In its header lists, commas separate alternatives.
#[derive(Debug)]
pub(crate) struct Format {
    /// The display name, which also identifies the format.
    pub(crate) name: &'static str,
    pub(crate) rows: RowKind,
    /// The required headers, separated by semicolons, as in `name; memory, ram`.
    pub(crate) required: &'static str,
    /// Headers that rule out this format, as in `vcpu, cpu`. May be empty.
    pub(crate) forbidden: &'static str,
    /// The columns to read and their headers, as in `(Memory, "memory, ram")`.
    pub(crate) reads: ColumnPatterns,
    /// The unit for memory headers without one. If empty, it is inferred from the values.
    pub(crate) memory_unit: &'static str,
    pub(crate) platform: Option<PlatformId>,
    /// A column and its accepted values, as in `type: qemu, lxc`. All rows are read if this is
    /// empty or the table lacks the column.
    row_filter: &'static str,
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
    /// Runs if the input has one of the formats, after all tables are joined and before the
    /// clusters are identified. It receives the tables of all vendors.
    finish: fn(&mut Inventory, &[MappedTable<'_>]),
    /// The additional export to recommend if the VM tables cannot contain placement rules. If set,
    /// the clusters get a note about rules, which is `Read` with a rule table and `NotExported`
    /// without one.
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

    fn exported(&self, table: &MappedTable<'_>) -> bool {
        has_format(table, self.formats)
    }

    fn note_rules(&self, inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
        let tables_of_kind = |kind| {
            tables
                .iter()
                .filter(move |table| table.kind == kind && self.exported(table))
        };
        for vms in tables_of_kind(RowKind::Vms) {
            let covers_cluster =
                |rules: &MappedTable<'_>| rules.cluster.is_empty() || rules.cluster == vms.cluster;
            let note = if tables_of_kind(RowKind::Rules).any(covers_cluster) {
                ImportNote::read(CheckKind::Rules)
            } else {
                let text = format!(
                    "This export cannot contain placement rules. To include them, import {}.",
                    self.rules_source
                );
                ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text)
            };
            inventory.add_note_for_table(vms, &note);
        }
    }
}

/// Runs the post-processing of each vendor that has a table in the input.
pub(crate) fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for vendor in VENDORS {
        if tables.iter().any(|table| vendor.exported(table)) {
            (vendor.finish)(inventory, tables);
            if !vendor.rules_source.is_empty() {
                vendor.note_rules(inventory, tables);
            }
        }
    }
}

/// Adds a note that placement rules were not exported to each cluster with a table in one of
/// `formats`.
fn note_no_rules(inventory: &mut Inventory, tables: &[MappedTable<'_>], formats: &[Format]) {
    let text = "This export cannot contain all placement rules. Add those that the cluster has.";
    let note = ImportNote::new(CheckKind::Rules, NoteResult::NotExported, text);
    for table in tables.iter().filter(|table| has_format(table, formats)) {
        inventory.add_note_for_table(table, &note);
    }
}

/// Records which management server restarts and moves the VMs of some formats. Its hosts need no quorum.
fn set_manager(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    formats: &[Format],
    manager: ClusterManager,
) {
    for table in tables.iter().filter(|table| has_format(table, formats)) {
        for origin in inventory.origins_of(table) {
            inventory.add_fact(origin, move |plan| {
                if plan.platform == PlatformId::KvmPacemaker {
                    plan.policy.manager = Some(manager);
                }
                plan.policy.quorum.get_or_insert(QuorumRule::NotNeeded);
            });
        }
    }
}

fn has_format(table: &MappedTable<'_>, formats: &[Format]) -> bool {
    formats.iter().any(|format| format.name == table.format)
}

/// The rows of all tables of one format.
fn rows<'l>(tables: &'l [MappedTable<'_>], format: &str) -> impl Iterator<Item = Entry<'l>> {
    let tables = tables.iter().filter(move |table| table.format == format);
    tables.flat_map(|table| table.entries())
}

impl Format {
    /// Default values for a format that belongs to no particular platform.
    const ANY: Format = Format {
        name: "",
        rows: RowKind::Vms,
        required: "",
        forbidden: "",
        reads: &[],
        memory_unit: "",
        platform: None,
        row_filter: "",
        on_vm: |_, _| {},
        on_host: |_, _| {},
    };

    /// Default values for the formats of a platform.
    const fn for_platform(platform: PlatformId) -> Format {
        Format {
            platform: Some(platform),
            ..Format::ANY
        }
    }

    /// The required headers, each with its alternatives.
    fn required_headers(&self) -> impl Iterator<Item = &'static str> {
        self.required.split([';']).map(str::trim_ascii)
    }

    /// The column that selects the rows of this format, and the values that it must have.
    pub(crate) fn row_filter(&self) -> Option<(&'static str, &'static str)> {
        self.row_filter.split_once(':')
    }

    /// Whether a table in this format lists all hosts of one cluster, even if it does not name the
    /// cluster. This applies to Proxmox VE, Xen pools, OpenStack regions and `Get-ClusterNode`.
    pub(crate) fn is_whole_cluster(&self) -> bool {
        let mut columns = self.reads.iter();
        let names_clusters = columns.any(|(column, _)| *column == Column::Cluster);
        let lists_all = ["xe host-list", "hypervisors of OpenStack"].contains(&self.name);
        let has_votes = self
            .required_headers()
            .flat_map(split_commas)
            .any(|header| header == "nodeweight");
        !self.row_filter.is_empty() && !names_clusters || lists_all || has_votes
    }

    /// Whether a table in this format lists the guests of a single node, unless it has a node
    /// column.
    pub(crate) fn lists_one_node(&self) -> bool {
        self.required == proxmox::NODE_GUEST_HEADERS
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
    misc_tools::VENDOR,
    assessments::VENDOR,
];

fn all_formats() -> impl Iterator<Item = &'static Format> {
    VENDORS.iter().flat_map(|vendor| vendor.formats)
}

/// Finds a format for which exactly one required header is missing, and returns it with that
/// header.
pub(crate) fn near_match(header: &HeaderRow) -> Option<(&'static Format, &'static str)> {
    const MIN_MATCHING_HEADERS: usize = 3;
    all_formats().find_map(|format| {
        let mut missing = format
            .required_headers()
            .filter(|headers| !header.has_key(headers));
        let first = split_commas(missing.next()?).next()?;
        let is_near =
            format.required_headers().count() > MIN_MATCHING_HEADERS && missing.next().is_none();
        is_near.then_some((format, first))
    })
}

/// The parsed required headers of a format.
#[derive(Clone)]
struct FormatSignature {
    /// The format's position in [`all_formats`]. Lower ranks take precedence.
    rank: usize,
    format: &'static Format,
    /// The alternative keys for each required header.
    keys: Vec<Vec<&'static str>>,
}

impl FormatSignature {
    fn matches(&self, header: &HeaderRow) -> bool {
        let has_any = |keys: &Vec<&str>| keys.iter().any(|key| header.find_key(key).is_some());
        let forbidden = self.format.forbidden;
        self.keys.iter().all(has_any) && (forbidden.is_empty() || !header.has_key(forbidden))
// A user's table of hosts or VMs may also name their devices.
&& !(self.format.rows == RowKind::Devices && header.has_memory())
    }
}

/// The formats, indexed by their last required header, which few other formats share. This avoids
/// repeatedly comparing each header row with every format.
static FORMATS_BY_KEY: LazyLock<Lookup<&str, Vec<FormatSignature>>> = LazyLock::new(|| {
    let mut by_key: Lookup<&str, Vec<FormatSignature>> = Lookup::default();
    for (rank, format) in all_formats().enumerate() {
        let keys = format
            .required_headers()
            .map(|alternatives| split_commas(alternatives).collect())
            .collect();
        let signature = FormatSignature { rank, format, keys };
        for key in signature.keys.last().into_iter().flatten() {
            by_key.entry(key).or_default().push(signature.clone());
        }
    }
    by_key
});

/// The formats of a table: one, or one for each kind of its rows.
pub(crate) fn matching_formats(header: &HeaderRow) -> Vec<&'static Format> {
    let candidates = header
        .columns()
        .filter_map(|column| FORMATS_BY_KEY.get(column.key.as_str()));
    let mut candidates: Vec<&FormatSignature> = candidates.flatten().collect();
    candidates.sort_unstable_by_key(|signature| signature.rank);
    // A header may occur in thousands of columns.
    candidates.dedup_by_key(|signature| signature.rank);
    let mut matching = candidates
        .into_iter()
        .filter(|signature| signature.matches(header))
        .map(|signature| signature.format);
    let Some(first) = matching.next() else {
        return Vec::new();
    };
    let mut formats = vec![first];
    if first.row_filter().is_some() {
        // The first format for a kind of rows is the right one.
        for format in matching.filter(|format| format.row_filter().is_some()) {
            if !formats
                .iter()
                .any(|existing| existing.row_filter == format.row_filter)
            {
                formats.push(format);
            }
        }
    }
    formats
}

/// Whether a header identifies the row kind or a vendor format.
pub(crate) fn is_known(header: &HeaderRow) -> bool {
    matches!(header.recognize(), Recognized::As(_)) || !matching_formats(header).is_empty()
}

/// The tables of `docs/import-formats.md`: each format with its identifying headers and the
/// columns that are read.
pub fn formats_markdown() -> String {
    let mut text = String::new();
    for vendor in VENDORS {
        text += &format!("## {}\n\n", vendor.name);
        text += "| Format | Identified by | Columns read | Memory unit |\n|---|---|---|---|\n";
        for format in vendor.formats {
            let required = format
                .required_headers()
                .map(|headers| code_spans(headers, " or "));
            let required: Vec<String> = required.collect();
            let columns = format.reads.iter();
            let columns = columns.map(|&(column, headers)| {
                format!("{} ({})", column_label(column), code_spans(headers, ", "))
            });
            let columns: Vec<String> = columns.collect();
            let unit = match format.memory_unit {
                "b" => "bytes",
                "kib" => "KiB",
                "mib" => "MiB",
                "gib" => "GiB",
                _ => "–",
            };
            let row_filter = format.row_filter().map_or(String::new(), |(key, values)| {
                format!(
                    "; only rows whose `{key}` is {}",
                    code_spans(values, " or ")
                )
            });
            let never = match format.forbidden {
                "" => String::new(),
                forbidden => format!("; without {}", code_spans(forbidden, ", ")),
            };
            let (required, columns) = (required.join("; "), columns.join("; "));
            text += &format!(
                "| {} | {required}{never}{row_filter} | {columns} | {unit} |\n",
                format.name
            );
        }
        text += "\n";
    }
    text
}

fn code_spans(headers: &str, separator: &str) -> String {
    let headers: Vec<String> = split_commas(headers)
        .map(|header| format!("`{header}`"))
        .collect();
    headers.join(separator)
}

/// Converts a variant name such as `MemoryInUse` to “memory in use”.
fn column_label(column: Column) -> String {
    let mut words = String::new();
    for letter in format!("{column:?}").chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
