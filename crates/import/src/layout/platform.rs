//! Detects the hypervisor and its version in an inventory.
//!
//! There are three levels of evidence:
//!
//! | Level | Source | Example |
//! |---|---|---|
//! | `named` | Text that identifies one platform | “VMware ESXi 7.0.3” |
//! | `from_format` | The tool that wrote the export | RVTools implies vSphere |
//! | `likely` | A product without a version, for which a default is assumed | the header “ESXi host” |
//!
//! This module collects the evidence, for each host in [`HostPlatform`] and for the whole inventory
//! in [`detect`]. `assemble::platform` then chooses. It uses the first level in the table that has a
//! value, but ignores a named platform whose vendor contradicts the next such level. At each level, a
//! cluster's own hosts take precedence over the inventory.

use headroom_model::base::Interner;
use headroom_model::model::PlatformId;

use crate::headers::column_header::ColumnHeader;
use crate::headers::header_row::{Recognized, RowKind};
use crate::host_evidence::HostPlatform;
use crate::layout::split::Table;
use crate::values::platforms::{
    from_bare_esxi_version, is_product, is_version_specific, likely_platform, named_platform,
    vendor, xenserver_release,
};

/// Substrings of headers for a host's hypervisor product or its version.
const HEADER_PARTS: &str =
    "hypervisor platform plattform version product produkt operatingsystem betriebssystem";

/// Parts of “hypervisor”, “hyperviseur”, “hipervisor”, “ipervisore”.
pub(crate) const HYPERVISOR: &str = "hypervis ipervis";

/// Whether a column may name the hypervisor. Generic headers such as “Version” count only in host
/// tables.
pub(crate) fn is_platform_column(header: &ColumnHeader, are_hosts: bool) -> bool {
    header.has_part(HYPERVISOR) || are_hosts && names_system(header)
}

fn names_system(header: &ColumnHeader) -> bool {
    header.key == "os" || header.has_part(HEADER_PARTS)
}

impl HostPlatform {
    /// Derives a host's platform from its export format and the `cells` of its platform columns.
    pub(crate) fn new<'a>(
        from_format: Option<PlatformId>,
        cells: impl Iterator<Item = &'a str> + Clone,
    ) -> HostPlatform {
        let has_vsphere_format = from_format.is_some_and(is_vsphere);
        let likely = cells.clone().find_map(likely_platform_in_cell);
        let mut named = cells.clone().find_map(named_platform);
        if named.is_none() && has_vsphere_format {
            named = cells.clone().find_map(from_bare_esxi_version);
        }
        let version = named
            .and_then(|platform| cells.clone().find_map(|cell| xenserver_release(platform, cell)));
        let from_format = match named.or(likely) {
            // Tools for other platforms imitate RVTools, and only the cells show whose export it is.
            Some(platform) if has_vsphere_format && !is_vsphere(platform) => Some(platform),
            _ => from_format,
        };
        HostPlatform { from_format, named, likely, version }
    }

    /// Fills in missing values from another row of the same host.
    pub(crate) fn merge(&mut self, other: HostPlatform) {
        self.from_format = self.from_format.or(other.from_format);
        self.named = self.named.or(other.named);
        self.version = self.version.or(other.version);
        self.likely = self.likely.or(other.likely);
    }
}

/// The platform that the text of a whole inventory indicates.
pub(crate) enum Detected {
    Named(PlatformId),
    Likely(PlatformId),
    /// The tables mention no platform, or several.
    Unknown,
}

/// Detects the platform from all tables. Likely platforms count only if none is named.
pub(crate) fn detect(tables: &[Table<'_>], from_format: Option<PlatformId>) -> Detected {
    let mut mentions = Mentions::default();
    for table in tables {
        mentions.add_captions_and_headers(table);
        mentions.add_cells(table, from_format);
    }
    let named = Vec::from_iter(mentions.named);
    let likely = Vec::from_iter(mentions.likely);
    match (named.as_slice(), likely.as_slice()) {
        (&[platform], _) => Detected::Named(platform),
        // “VMware” does not specify the version, and “KVM” does not specify the HA manager.
        ([], &[platform])
            if is_version_specific(platform) || platform == PlatformId::KvmPacemaker =>
        {
            Detected::Likely(platform)
        }
        // A product such as “PVE” has only one platform, so nothing is guessed.
        ([], &[platform]) => Detected::Named(platform),
        _ => Detected::Unknown,
    }
}

/// The platforms that the tables mention, by level of evidence.
#[derive(Default)]
struct Mentions {
    named: Interner<PlatformId>,
    likely: Interner<PlatformId>,
}

impl Mentions {
    /// Reads the caption, the sheet name, and the headers of host columns, such as “ESXi host”.
    fn add_captions_and_headers(&mut self, table: &Table<'_>) {
        const HOST_PHRASES: &str = "host, host name, current host, current host name, host on";
        for caption in [&table.caption, &table.source.sheet.name] {
            self.named.extend(named_platform(caption));
            self.likely.extend(likely_platform(caption));
        }
        for header in table.header.columns() {
            if header.matches(HOST_PHRASES) {
                self.likely.extend(likely_platform(&header.raw));
            }
        }
    }

    /// Reads the cells of the platform columns.
    fn add_cells(&mut self, table: &Table<'_>, from_format: Option<PlatformId>) {
        let are_hosts = match crate::formats::matching_formats(&table.header).first() {
            Some(format) => format.rows == RowKind::Hosts,
            None => table.recognized() == Recognized::As(RowKind::Hosts),
        };
        for (index, header) in table.header.columns().enumerate() {
            if !is_platform_column(header, are_hosts) {
                continue;
            }
            // `HostPlatform::new` has only the format to explain a bare version. Here, a header such
            // as “ESXi version” can do so too.
            let is_esxi_column =
                from_format.is_some_and(is_vsphere) || header.raw.to_lowercase().contains("esxi");
            for row in &table.rows {
                self.likely.extend(likely_platform_in_cell(row.cell(index)));
                let cell = row.cell(index).trim();
                if is_esxi_column && cell.starts_with(|c: char| c.is_ascii_digit()) {
                    self.named.extend(from_bare_esxi_version(cell));
                } else {
                    self.named.extend(named_platform(cell));
                }
            }
        }
    }
}

/// Like [`likely_platform`], but ignores host names such as “esxi01”, which a “Hypervisor” column may
/// contain.
fn likely_platform_in_cell(cell: &str) -> Option<PlatformId> {
    if is_product(cell) { likely_platform(cell) } else { None }
}

pub(crate) fn is_vsphere(platform: PlatformId) -> bool {
    platform.facts().key.starts_with("vsphere")
}

/// The column and the text of the first cell that names another vendor than those before it. Such
/// hosts cannot be one cluster.
pub(crate) fn second_vendor<'a>(table: &Table<'a>) -> Option<(usize, &'a str)> {
    let indexes = table.header.indexes_where(names_system);
    let cells = table.rows.iter().flat_map(|row| indexes.iter().map(|&at| (at, row.cell(at))));
    let mut cells = cells.filter(|(_, cell)| vendor(cell).is_some());
    let first = vendor(cells.next()?.1);
    cells.find(|(_, cell)| vendor(cell) != first)
}

/// Whether any cell under this header names a platform.
pub(crate) fn column_names_platform(table: &Table<'_>, header: &str) -> bool {
    let indexes = table.header.indexes_where(|candidate| candidate.raw == header);
    let mut cells = table.rows.iter().flat_map(|row| indexes.iter().map(|&index| row.cell(index)));
    cells.any(|cell| named_platform(cell).is_some() || is_product(cell))
}
