//! The recognition tables: the column headers, fields and units of each tool's export formats.
//!
//! Headers are compared without case, spaces, punctuation and unit, so that `Memory Assigned (GB)`,
//! `MemoryAssigned` and `memory_assigned` match. A nested JSON field has its path as its
//! header. A unit in the header overrides the format's unit.

pub(crate) mod assessments;
pub(crate) mod cloudstack;
pub(crate) mod govc;
pub(crate) mod hyperv;
pub(crate) mod kubevirt;
pub(crate) mod markdown;
pub(crate) mod misc_tools;
pub(crate) mod nutanix;
pub(crate) mod nutanix_collector;
pub(crate) mod opennebula;
pub(crate) mod openstack;
pub(crate) mod ovirt;
pub(crate) mod powercli;
pub(crate) mod proxmox;
pub(crate) mod rvtools;
pub(crate) mod scvmm;
pub(crate) mod vcenter;
pub(crate) mod xen;

use std::sync::LazyLock;

use headroom_model::base::Lookup;
use headroom_model::model::PlatformId;

use crate::headers::columns::{Column, ColumnPatterns, split_commas};
use crate::headers::header_row::{HeaderRow, Recognized, RowKind};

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
    };

    /// Default values for the formats of a platform.
    const fn for_platform(platform: PlatformId) -> Format {
        Format { platform: Some(platform), ..Format::ANY }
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
        let lists_all = [xen::XE_HOSTS, openstack::HOSTS].contains(&self.name);
        let has_votes =
            self.required_headers().flat_map(split_commas).any(|header| header == "nodeweight");
        !self.row_filter.is_empty() && !names_clusters || lists_all || has_votes
    }

    /// Whether a table in this format lists the guests of a single node, unless it has a node
    /// column.
    pub(crate) fn lists_one_node(&self) -> bool {
        self.required == proxmox::NODE_GUEST_HEADERS
    }
}

/// Each tool's heading in the manual, and its formats. The first format that matches is used.
const TOOLS: &[(&str, &[Format])] = &[
    ("RVTools and Live Optics", rvtools::FORMATS),
    ("PowerCLI", powercli::FORMATS),
    ("vCenter", vcenter::FORMATS),
    ("govc", govc::FORMATS),
    ("SCVMM", scvmm::FORMATS),
    ("Hyper-V", hyperv::FORMATS),
    ("Nutanix", nutanix::FORMATS),
    ("Nutanix Collector", nutanix_collector::FORMATS),
    ("XenServer and XCP-ng", xen::FORMATS),
    ("OpenStack", openstack::FORMATS),
    ("oVirt", ovirt::FORMATS),
    ("KubeVirt", kubevirt::FORMATS),
    ("CloudStack", cloudstack::FORMATS),
    ("OpenNebula", opennebula::FORMATS),
    ("Proxmox VE", proxmox::FORMATS),
    ("Other tools", misc_tools::FORMATS),
    ("Migration assessment tools", assessments::FORMATS),
];

fn all_formats() -> impl Iterator<Item = &'static Format> {
    TOOLS.iter().flat_map(|(_, formats)| *formats)
}

/// Finds a format for which exactly one required header is missing, and returns it with that
/// header.
pub(crate) fn near_match(header: &HeaderRow) -> Option<(&'static Format, &'static str)> {
    const MIN_MATCHING_HEADERS: usize = 3;
    all_formats().find_map(|format| {
        let mut missing = format.required_headers().filter(|headers| !header.has_key(headers));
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
        // A user's table of hosts or VMs may also name their devices.
        let lists_machines = || self.format.rows == RowKind::Devices && header.has_memory();
        self.keys.iter().all(has_any)
            && (forbidden.is_empty() || !header.has_key(forbidden))
            && !lists_machines()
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
    let candidates = header.columns().filter_map(|column| FORMATS_BY_KEY.get(column.key.as_str()));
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
            if !formats.iter().any(|existing| existing.row_filter == format.row_filter) {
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
