//! Detects the hypervisor and its version in an inventory.
//!
//! The source is a host column, a line above a table, or a header such as “ESXi host”. A cluster's
//! own hosts take precedence over the rest of the inventory.

use std::collections::BTreeSet;

use crate::headers::column_header::{ColumnHeader, compact, folded};
use crate::headers::header_row::{Recognized, RowKind};
use crate::headers::vocabulary::is_one_of;
use crate::host_evidence::HostPlatform;
use crate::layout::split::Table;
use crate::model::{PlatformId, PlatformVersion};

/// Substrings of headers for a host's hypervisor product or its version.
const HEADER_PARTS: &str =
    "hypervisor platform plattform version product produkt operatingsystem betriebssystem";

/// Parts of “hypervisor”, “hyperviseur”, “hipervisor”, “ipervisore”.
pub(crate) const HYPERVISOR: &str = "hypervis ipervis";

/// Whether a column may name the hypervisor. Generic headers such as “Version” count only in host
/// tables.
pub(crate) fn is_platform_column(header: &ColumnHeader, are_hosts: bool) -> bool {
    header.has_part(HYPERVISOR) || are_hosts && header.has_part(HEADER_PARTS)
}

impl HostPlatform {
    /// Derives a host's platform from its export format and the `cells` of its platform columns.
    pub(crate) fn new<'a>(
        from_format: Option<PlatformId>,
        cells: impl Iterator<Item = &'a str> + Clone,
    ) -> HostPlatform {
        let likely = cells
            .clone()
            .filter(|cell| is_product(cell))
            .find_map(from_vendor_name);
        let is_vsphere = from_format == Some(PlatformId::Vsphere8);
        let bare_version = || {
            cells
                .clone()
                .filter(|_| is_vsphere)
                .find_map(|cell| from_product_version(&format!("esxi {cell}")))
        };
        let named = cells
            .clone()
            .find_map(from_product_version)
            .or_else(bare_version);
        // Tools for other platforms imitate the layout of RVTools.
        let is_imitation = is_vsphere
            && named
                .or(likely)
                .is_some_and(|id| !id.facts().key.starts_with("vsphere"));
        HostPlatform {
            from_format: if is_imitation {
                named.or(likely)
            } else {
                from_format
            },
            named,
            version: cells.clone().find_map(|cell| {
                PlatformVersion::from_release(
                    named?,
                    folded(cell).split_once("xenserver")?.1.trim(),
                )
            }),
            likely,
        }
    }

    /// Fills in missing values from another row of the same host.
    pub(crate) fn merge(&mut self, other: HostPlatform) {
        self.from_format = self.from_format.or(other.from_format);
        self.named = self.named.or(other.named);
        self.version = self.version.or(other.version);
        self.likely = self.likely.or(other.likely);
    }
}

/// Detects the platform from all tables, as (exact, likely).
///
/// The likely platform is the default version of a product that is named without one. Both are
/// `None` if the tables name no platform or several.
pub(crate) fn detect(
    tables: &[Table<'_>],
    from_format: Option<PlatformId>,
) -> (Option<PlatformId>, Option<PlatformId>) {
    let is_vsphere = from_format.is_some_and(|id| id.facts().key.starts_with("vsphere"));
    let (mut versioned, mut likely) = (BTreeSet::new(), BTreeSet::new());
    for table in tables {
        let captions = [table.caption.as_str(), &table.source.sheet.name];
        versioned.extend(captions.into_iter().filter_map(from_product_version));
        likely.extend(captions.into_iter().filter_map(from_vendor_name));
        let host_columns = table
            .header
            .indexes_matching("host, host name, current host, current host name, host on");
        let headers = host_columns
            .iter()
            .filter_map(|&index| table.header.raw().nth(index));
        likely.extend(headers.filter_map(from_vendor_name));
        let formats = crate::formats::matching_formats(&table.header);
        let are_hosts = match formats.first() {
            Some(format) => format.rows == RowKind::Hosts,
            None => table.recognized() == Recognized::As(RowKind::Hosts),
        };
        let indexes = table
            .header
            .indexes_where(|header| is_platform_column(header, are_hosts));
        for row in &table.rows {
            let cells = indexes.iter().map(|&index| row.cell(index));
            likely.extend(
                cells
                    .filter(|cell| is_product(cell))
                    .filter_map(from_vendor_name),
            );
            let cells = indexes.iter().map(|&index| (index, row.cell(index).trim()));
            versioned.extend(cells.filter_map(|(index, cell)| {
                let header = table.header.raw().nth(index).unwrap_or_default();
                let is_esxi = is_vsphere || header.to_lowercase().contains("esxi");
                // PowerCLI reports only the version, such as “7.0.3”.
                if is_esxi && cell.starts_with(|c: char| c.is_ascii_digit()) {
                    from_product_version(&format!("esxi {cell}"))
                } else {
                    from_product_version(cell)
                }
            }));
        }
    }
    let single = |platforms: &BTreeSet<PlatformId>| {
        platforms.first().filter(|_| platforms.len() == 1).copied()
    };
    match single(&likely).filter(|_| versioned.is_empty()) {
        Some(platform) if has_versions(platform) => (None, Some(platform)),
        None => (single(&versioned), None),
        platform => (platform, None),
    }
}

/// Whether a product name leaves a choice of versions (`vsphere-8`) or, for KVM, of HA managers.
fn has_versions(platform: PlatformId) -> bool {
    let key = platform.facts().key;
    key.ends_with(|c: char| c.is_ascii_digit()) || key.starts_with("kvm")
}

/// The default version of the platform whose vendor or product a text names.
fn from_vendor_name(text: &str) -> Option<PlatformId> {
    const VENDORS: [(&str, &str); 13] = [
        ("proxmox", "proxmox-ve"),
        ("pve", "proxmox-ve"),
        ("xcpng", "xcp-ng"),
        ("xenserver", "xenserver-8"),
        ("nutanix", "nutanix-ahv"),
        ("ahv", "nutanix-ahv"),
        ("acropolis", "nutanix-ahv"),
        ("esx", "vsphere-8"),
        ("vmware", "vsphere-8"),
        ("vsphere", "vsphere-8"),
        ("hyperv", "hyper-v-2022"),
        ("kvm", "kvm-pacemaker"),
        ("qemu", "kvm-pacemaker"),
    ];
    let text = compact(text).replace("hypervisor", "");
    let vendor = VENDORS.iter().find(|(name, _)| text.contains(name));
    PlatformId::from_key(vendor?.1)
}

/// Whether a table's hosts run hypervisors from different vendors, and so cannot be one cluster.
pub(crate) fn has_mixed_vendors(table: &Table<'_>) -> bool {
    let indexes = table
        .header
        .indexes_where(|header| header.key == "os" || header.has_part(HEADER_PARTS));
    let cells = table
        .rows
        .iter()
        .flat_map(|row| indexes.iter().map(|&index| row.cell(index)));
    const VENDORS: [&str; 6] = [
        "hyper-v|windows server|azure",
        "esx|vsphere|vmware",
        "proxmox",
        "xcp|xenserver|citrix",
        "nutanix|ahv",
        "kvm|libvirt",
    ];
    let vendors = cells.filter_map(|cell| {
        let cell = folded(cell);
        VENDORS
            .iter()
            .position(|names| names.split('|').any(|name| cell.contains(name)))
    });
    vendors.collect::<BTreeSet<_>>().len() > 1
}

/// Whether any cell under this header names a platform.
pub(crate) fn column_names_platform(table: &Table<'_>, header: &str) -> bool {
    let indexes = table
        .header
        .indexes_where(|candidate| candidate.raw == header);
    let mut cells = table
        .rows
        .iter()
        .flat_map(|row| indexes.iter().map(|&index| row.cell(index)));
    cells.any(|cell| from_product_version(cell).is_some() || is_product(cell))
}

/// The platform that a text names. For a product with several supported versions, the text must
/// include one.
fn from_product_version(text: &str) -> Option<PlatformId> {
    const PRODUCTS: [(&str, &str); 18] = [
        ("pve-manager", "proxmox-ve"),
        ("proxmox", "proxmox-ve"),
        ("xcp-ng", "xcp-ng"),
        ("xenserver", "xenserver-8"),
        ("citrix hypervisor", "xenserver-8"),
        ("nutanix ahv", "nutanix-ahv"),
        ("azure local", "azure-local"),
        ("azure stack hci", "azure-local"),
        ("server 2025", "hyper-v-2025"),
        ("server 2022", "hyper-v-2022"),
        ("server 2019", "hyper-v-2019"),
        ("server 2016", "hyper-v-2016"),
        ("server 2012 r2", "hyper-v-2012-r2"),
        ("server 2012", "hyper-v-2012"),
        ("server 2008 r2", "hyper-v-2008-r2"),
        ("server 2008", "hyper-v-2008"),
        ("libvirt", "kvm-pacemaker"),
        ("qemu/kvm", "kvm-pacemaker"),
    ];
    // “Hyper-V 2019” means Windows Server 2019.
    let text = folded(text).replace("hyper-v ", "server ");
    let product = PRODUCTS.iter().find(|(name, _)| text.contains(name));
    let vsphere = || {
        let (_, version) = ["esxi", "vsphere"]
            .iter()
            .find_map(|name| text.split_once(name))?;
        let major = version.trim_start_matches([' ', 'v']).chars().next()?;
        ['6', '7', '8', '9']
            .contains(&major)
            .then(|| format!("vsphere-{major}"))
    };
    let key = product.map(|(_, key)| (*key).to_owned()).or_else(vsphere)?;
    PlatformId::from_key(&key)
}

/// Whether a cell is a product name such as “VMware ESXi 8.0.2” or “KVM”, rather than a host name
/// such as “esxi01”.
pub(crate) fn is_product(cell: &str) -> bool {
    const PRODUCTS: &str = "\
        vmware esxi vsphere hyperv microsofthyperv windowsserver kvm qemu proxmox xcpng xenserver \
        citrix ahv nutanix acropolis ovirt pve";
    let has_digits = cell.contains(|c: char| c.is_ascii_digit());
    let is_version = cell.contains(' ') && (cell.contains('.') || cell.contains("20"));
    let mut letters = compact(cell);
    letters.retain(char::is_alphabetic);
    if has_digits || cell.contains(' ') {
        (is_version || !has_digits) && PRODUCTS.split(' ').any(|name| letters.starts_with(name))
    } else {
        is_one_of(&letters, PRODUCTS)
    }
}

#[cfg(test)]
mod tests {
    use super::{from_product_version, from_vendor_name};

    #[test]
    fn detects_platform_from_product_and_version() {
        for (text, expected) in [
            ("Proxmox VE 8.2", Some("proxmox-ve")),
            ("VMware ESXi 7.0.3 build-20328353", Some("vsphere-7")),
            (
                "Microsoft Windows Server 2012 R2 Datacenter",
                Some("hyper-v-2012-r2"),
            ),
            ("Hyper-V 2019", Some("hyper-v-2019")),
            ("VMware ESXi", None),
            ("Ubuntu 24.04", None),
        ] {
            let actual = from_product_version(text).map(|id| id.facts().key);
            assert_eq!(actual, expected, "{text}");
        }
        for (text, expected) in [
            ("VMware ESXi", Some("vsphere-8")),
            ("esxi_hostname", Some("vsphere-8")),
            ("Hypervisor", None),
            ("PVE 8.2.4", Some("proxmox-ve")),
        ] {
            let actual = from_vendor_name(text).map(|id| id.facts().key);
            assert_eq!(actual, expected, "{text}");
        }
    }
}
