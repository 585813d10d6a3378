//! Detects the hypervisor and its version in an inventory.
//!
//! The source is a host column, a line above a table, or a header such as “ESXi host”. A cluster's
//! own hosts take precedence over the rest of the inventory.

use std::collections::BTreeSet;

use crate::headers::header::{Recognised, RowKind};
use crate::headers::titles::{Title, compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::host_evidence::HostPlatform;
use crate::layout::split::Table;
use crate::model::{PlatformId, PlatformVersion};

/// Titles of columns that name what runs on a host, or its version alone.
const TITLES: &str =
    "hypervisor platform plattform version product produkt operatingsystem betriebssystem";

/// Parts of “hypervisor”, “hyperviseur”, “hipervisor”, “ipervisore”.
pub(crate) const HYPERVISOR: &str = "hypervis ipervis";

/// Whether a column names what runs on hosts.
pub(crate) fn names_one(title: &Title, are_hosts: bool) -> bool {
    title.has_part(HYPERVISOR) || are_hosts && title.has_part(TITLES)
}

impl HostPlatform {
    pub(crate) fn new<'a>(
        of_format: Option<PlatformId>,
        cells: impl Iterator<Item = &'a str> + Clone,
    ) -> HostPlatform {
        let likely = cells
            .clone()
            .filter(|cell| is_product(cell))
            .find_map(of_maker);
        let is_vsphere = of_format == Some(PlatformId::Vsphere8);
        let bare_version = || {
            cells
                .clone()
                .filter(|_| is_vsphere)
                .find_map(|cell| in_text(&format!("esxi {cell}")))
        };
        let named = cells.clone().find_map(in_text).or_else(bare_version);
        // Tools for other platforms imitate the layout of RVTools.
        let is_imitation = is_vsphere
            && named
                .or(likely)
                .is_some_and(|id| !id.facts().key.starts_with("vsphere"));
        HostPlatform {
            of_format: if is_imitation {
                named.or(likely)
            } else {
                of_format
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

    /// Fills in what another row of the same host shows.
    pub(crate) fn merge(&mut self, other: HostPlatform) {
        self.of_format = self.of_format.or(other.of_format);
        self.named = self.named.or(other.named);
        self.version = self.version.or(other.version);
        self.likely = self.likely.or(other.likely);
    }
}

/// The platform that the lists name; and if they name none with its version, that whose usual version is likely.
/// `None`: none, or several.
pub(crate) fn named(
    tables: &[Table<'_>],
    by_format: Option<PlatformId>,
) -> (Option<PlatformId>, Option<PlatformId>) {
    let is_vsphere = by_format.is_some_and(|id| id.facts().key.starts_with("vsphere"));
    let (mut found, mut likely) = (BTreeSet::new(), BTreeSet::new());
    for table in tables {
        let captions = [table.caption.as_str(), &table.source.sheet.name];
        found.extend(captions.into_iter().filter_map(in_text));
        likely.extend(captions.into_iter().filter_map(of_maker));
        let of_hosts = table
            .header
            .places_saying("host, host name, current host, current host name, host on");
        let titles = of_hosts
            .iter()
            .filter_map(|&place| table.header.raw().nth(place));
        likely.extend(titles.filter_map(of_maker));
        let formats = crate::vendors::recognised(&table.header);
        let are_hosts = match formats.first() {
            Some(format) => format.rows == RowKind::Hosts,
            None => table.recognised() == Recognised::As(RowKind::Hosts),
        };
        let places = table
            .header
            .places_where(|title| names_one(title, are_hosts));
        for row in &table.rows {
            let cells = places.iter().map(|&place| row.cell(place));
            likely.extend(cells.filter(|cell| is_product(cell)).filter_map(of_maker));
            let cells = places.iter().map(|&place| (place, row.cell(place).trim()));
            found.extend(cells.filter_map(|(place, cell)| {
                let title = table.header.raw().nth(place).unwrap_or_default();
                let is_of_esxi = is_vsphere || title.to_lowercase().contains("esxi");
                // PowerCLI says “7.0.3” of a host.
                if is_of_esxi && cell.starts_with(|c: char| c.is_ascii_digit()) {
                    in_text(&format!("esxi {cell}"))
                } else {
                    in_text(cell)
                }
            }));
        }
    }
    let only = |found: &BTreeSet<PlatformId>| found.first().filter(|_| found.len() == 1).copied();
    match only(&likely).filter(|_| found.is_empty()) {
        Some(platform) if has_versions(platform) => (None, Some(platform)),
        None => (only(&found), None),
        platform => (platform, None),
    }
}

/// Whether there are several versions of a platform, as its key says (`vsphere-8`), or several things that restart its
/// VMs.
fn has_versions(platform: PlatformId) -> bool {
    let key = platform.facts().key;
    key.ends_with(|c: char| c.is_ascii_digit()) || key.starts_with("kvm")
}

/// The platform that a text names by its maker or product, in its usual version.
fn of_maker(text: &str) -> Option<PlatformId> {
    const MAKERS: [(&str, &str); 13] = [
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
    let maker = MAKERS.iter().find(|(name, _)| text.contains(name));
    PlatformId::from_key(maker?.1)
}

/// Whether the hosts of a list run hypervisors of different makers, which are never one cluster.
pub(crate) fn are_several(table: &Table<'_>) -> bool {
    let places = table
        .header
        .places_where(|title| title.key == "os" || title.has_part(TITLES));
    let cells = table
        .rows
        .iter()
        .flat_map(|row| places.iter().map(|&place| row.cell(place)));
    const MAKERS: [&str; 6] = [
        "hyper-v|windows server|azure",
        "esx|vsphere|vmware",
        "proxmox",
        "xcp|xenserver|citrix",
        "nutanix|ahv",
        "kvm|libvirt",
    ];
    let makers = cells.filter_map(|cell| {
        let cell = folded(cell);
        MAKERS
            .iter()
            .position(|names| names.split('|').any(|name| cell.contains(name)))
    });
    makers.collect::<BTreeSet<_>>().len() > 1
}

/// Whether a column with this title names a platform.
pub(crate) fn is_named_below(table: &Table<'_>, title: &str) -> bool {
    let places = table.header.places_where(|one| one.raw == title);
    let mut cells = table
        .rows
        .iter()
        .flat_map(|row| places.iter().map(|&place| row.cell(place)));
    cells.any(|cell| in_text(cell).is_some() || is_product(cell))
}

/// The platform that a text names with its version, where it has several.
fn in_text(text: &str) -> Option<PlatformId> {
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
    // “Hyper-V 2019” is that of Windows Server 2019.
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

/// “VMware ESXi 8.0.2”, “KVM”, but not “esxi01”.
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
    use super::{in_text, of_maker};

    #[test]
    fn a_product_is_told_with_its_version() {
        for (text, expect) in [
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
            let found = in_text(text).map(|id| id.facts().key);
            assert_eq!(found, expect, "{text}");
        }
        for (text, expect) in [
            ("VMware ESXi", Some("vsphere-8")),
            ("esxi_hostname", Some("vsphere-8")),
            ("Hypervisor", None),
            ("PVE 8.2.4", Some("proxmox-ve")),
        ] {
            let found = of_maker(text).map(|id| id.facts().key);
            assert_eq!(found, expect, "{text}");
        }
    }
}
