//! Recognizes hypervisor products and versions in a text.
//!
//! There are four keyword tables, because each serves a different purpose and tolerates different
//! false matches. A new platform normally needs an entry in each.
//!
//! | Table | Purpose | Example |
//! |---|---|---|
//! | [`EXACT_NAMES`] | Identifies a platform | “Windows Server 2019” |
//! | [`VENDOR_HINTS`] | Guesses a platform, even from a fragment | the header “esx_host” |
//! | [`PRODUCT_PREFIXES`] | Distinguishes products from host names | “ESXi 8.0”, but not “esxi01” |
//! | [`VENDOR_KEYWORDS`] | Finds hosts that cannot share a cluster | “ESXi” and “Proxmox” |

use headroom_model::model::{PlatformId, PlatformVersion};

use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;

/// Substrings of [`folded`] text that identify a platform. The first match wins, so “2012 r2” must
/// precede “2012”. vSphere's version is parsed instead, by [`vsphere_platform`].
const EXACT_NAMES: [(&str, PlatformId); 18] = [
    ("pve-manager", PlatformId::Proxmox),
    ("proxmox", PlatformId::Proxmox),
    ("xcp-ng", PlatformId::XcpNg),
    ("xenserver", PlatformId::XenServer8),
    ("citrix hypervisor", PlatformId::XenServer8),
    ("nutanix ahv", PlatformId::NutanixAhv),
    ("azure local", PlatformId::AzureLocal),
    ("azure stack hci", PlatformId::AzureLocal),
    ("server 2025", PlatformId::HyperV2025),
    ("server 2022", PlatformId::HyperV2022),
    ("server 2019", PlatformId::HyperV2019),
    ("server 2016", PlatformId::HyperV2016),
    ("server 2012 r2", PlatformId::HyperV2012R2),
    ("server 2012", PlatformId::HyperV2012),
    ("server 2008 r2", PlatformId::HyperV2008R2),
    ("server 2008", PlatformId::HyperV2008),
    ("libvirt", PlatformId::KvmPacemaker),
    ("qemu/kvm", PlatformId::KvmPacemaker),
];

/// Substrings of [`compact`] text, each with its vendor's default platform. The first match wins.
/// KVM is last, because other products are built on it, as in “Proxmox (KVM)”.
const VENDOR_HINTS: [(&str, PlatformId); 13] = [
    ("proxmox", PlatformId::Proxmox),
    ("pve", PlatformId::Proxmox),
    ("xcpng", PlatformId::XcpNg),
    ("xenserver", PlatformId::XenServer8),
    ("nutanix", PlatformId::NutanixAhv),
    ("ahv", PlatformId::NutanixAhv),
    ("acropolis", PlatformId::NutanixAhv),
    ("esx", PlatformId::Vsphere8),
    ("vmware", PlatformId::Vsphere8),
    ("vsphere", PlatformId::Vsphere8),
    ("hyperv", PlatformId::HyperV2022),
    ("kvm", PlatformId::KvmPacemaker),
    ("qemu", PlatformId::KvmPacemaker),
];

/// The first letters of product names. A product need not have a platform, as oVirt shows.
const PRODUCT_PREFIXES: &str = "\
    vmware esxi vsphere hyperv microsofthyperv windowsserver kvm qemu proxmox xcpng xenserver \
    citrix ahv nutanix acropolis ovirt pve";

/// A family of hypervisors. Hosts from different families cannot form a cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Vendor {
    Microsoft,
    Vmware,
    Proxmox,
    Xen,
    Nutanix,
    Kvm,
}

/// Substrings of [`folded`] text for each family. The first match wins.
const VENDOR_KEYWORDS: [(Vendor, &[&str]); 6] = [
    (Vendor::Microsoft, &["hyper-v", "windows server", "azure"]),
    (Vendor::Vmware, &["esx", "vsphere", "vmware"]),
    (Vendor::Proxmox, &["proxmox"]),
    (Vendor::Xen, &["xcp", "xenserver", "citrix"]),
    (Vendor::Nutanix, &["nutanix", "ahv"]),
    (Vendor::Kvm, &["kvm", "libvirt"]),
];

/// The platform that a text identifies. “Proxmox” is enough, but Hyper-V and vSphere need a version,
/// as in “ESXi 7.0.3”.
pub(crate) fn named_platform(text: &str) -> Option<PlatformId> {
    // “Hyper-V 2019” means Windows Server 2019.
    let text = folded(text).replace("hyper-v ", "server ");
    first_match(&EXACT_NAMES, &text).or_else(|| vsphere_platform(&text))
}

/// Reads the major version in a lowercase text such as “esxi 7.0.3” or “vsphere v8”.
fn vsphere_platform(text: &str) -> Option<PlatformId> {
    let (_, version) = text.split_once("esxi").or_else(|| text.split_once("vsphere"))?;
    match version.trim_start_matches([' ', 'v']).chars().next()? {
        '6' => Some(PlatformId::Vsphere6),
        '7' => Some(PlatformId::Vsphere7),
        '8' => Some(PlatformId::Vsphere8),
        '9' => Some(PlatformId::Vsphere9),
        _ => None,
    }
}

/// Reads a version without a product name, such as PowerCLI's “7.0.3”, as a version of ESXi.
pub(crate) fn from_bare_esxi_version(cell: &str) -> Option<PlatformId> {
    named_platform(&format!("esxi {cell}"))
}

/// The default platform of the vendor that a text mentions, such as vSphere 8 for “ESXi host”.
pub(crate) fn likely_platform(text: &str) -> Option<PlatformId> {
    // “Hypervisor” contains the keyword “hyperv”, but names no vendor.
    first_match(&VENDOR_HINTS, &compact(text).replace("hypervisor", ""))
}

fn first_match(keywords: &[(&str, PlatformId)], text: &str) -> Option<PlatformId> {
    let (_, platform) = keywords.iter().find(|(keyword, _)| text.contains(keyword))?;
    Some(*platform)
}

/// The release of `platform` in a cell such as “XenServer 9.0”.
///
/// Only XenServer's is read. Proxmox VE has releases too, but they depend on the version of its HA
/// manager, which a product name does not show.
pub(crate) fn xenserver_release(platform: PlatformId, cell: &str) -> Option<PlatformVersion> {
    let cell = folded(cell);
    let (_, release) = cell.split_once("xenserver")?;
    PlatformVersion::from_release(platform, release.trim())
}

/// The family of the hypervisor or operating system in a cell.
pub(crate) fn vendor(cell: &str) -> Option<Vendor> {
    let cell = folded(cell);
    let (vendor, _) = VENDOR_KEYWORDS
        .iter()
        .find(|(_, keywords)| keywords.iter().any(|keyword| cell.contains(keyword)))?;
    Some(*vendor)
}

/// Whether a cell is a product name rather than a host name.
pub(crate) fn is_product(cell: &str) -> bool {
    let mut letters = compact(cell);
    letters.retain(char::is_alphabetic);
    let has_digits = cell.contains(|c: char| c.is_ascii_digit());
    let is_one_word = !cell.contains(' ');
    if is_one_word {
        // “KVM”, but not “kvm01” or “kvm-north”.
        return !has_digits && is_one_of(&letters, PRODUCT_PREFIXES);
    }
    // A number must look like a release (“ESXi 8.0.2”) or a year (“Hyper-V 2019”), because “ESXi 3”
    // may be the third host.
    let has_release = cell.contains('.');
    let has_year = cell.contains("20");
    (!has_digits || has_release || has_year)
        && PRODUCT_PREFIXES.split(' ').any(|prefix| letters.starts_with(prefix))
}

/// Whether a platform is one version of its product, such as vSphere 8, so that the product's name
/// does not identify it.
pub(crate) fn is_version_specific(platform: PlatformId) -> bool {
    use PlatformId::{AzureLocal, Ganeti, KvmPacemaker, NutanixAhv, Proxmox, XcpNg};
    !matches!(platform, AzureLocal | Ganeti | KvmPacemaker | NutanixAhv | Proxmox | XcpNg)
}

#[cfg(test)]
mod tests {
    use super::{likely_platform, named_platform};

    #[test]
    fn detects_platform_from_product_and_version() {
        for (text, expected) in [
            ("Proxmox VE 8.2", Some("proxmox-ve")),
            ("VMware ESXi 7.0.3 build-20328353", Some("vsphere-7")),
            ("Microsoft Windows Server 2012 R2 Datacenter", Some("hyper-v-2012-r2")),
            ("Hyper-V 2019", Some("hyper-v-2019")),
            ("VMware ESXi", None),
            ("Ubuntu 24.04", None),
        ] {
            let actual = named_platform(text).map(|id| id.facts().key);
            assert_eq!(actual, expected, "{text}");
        }
        for (text, expected) in [
            ("VMware ESXi", Some("vsphere-8")),
            ("esxi_hostname", Some("vsphere-8")),
            ("Hypervisor", None),
            ("PVE 8.2.4", Some("proxmox-ve")),
        ] {
            let actual = likely_platform(text).map(|id| id.facts().key);
            assert_eq!(actual, expected, "{text}");
        }
    }
}
