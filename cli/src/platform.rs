//! Reads the value of `--platform`, which is a key or an everyday name.

use clap::builder::TypedValueParser;
use headroom_model::model::platform::ALIASES;
use headroom_model::model::{Platform, PlatformId};

use crate::suggesting::suggesting;

/// The key of a platform or of one of its versions, and that platform.
pub type Selected = (&'static str, PlatformId);

/// The help text of `--platform` for a command that reads plans.
pub const HELP: &str = "The platform: hyper-v, vmware, proxmox, xcp-ng, xenserver, kvm, kubevirt (or openshift, harvester), cloudstack, opennebula, openstack, ovirt, nutanix, azure-local or ganeti. \
                        A version may follow, as in hyper-v-2025 [default: detected]";

/// A product whose keys are its prefix and a version.
struct Product {
    names: &'static [&'static str],
    prefix: &'static str,
    /// The platform for a name without a version. An import assumes the same.
    default: PlatformId,
}

const PRODUCTS: [Product; 8] = [
    Product { names: &["hyper-v"], prefix: "hyper-v", default: PlatformId::HyperV2022 },
    Product {
        names: &["vmware", "vsphere", "esxi", "vmware-vsphere", "vmware-esxi"],
        prefix: "vsphere",
        default: PlatformId::Vsphere8,
    },
    Product {
        names: &["proxmox", "proxmox-ve", "pve"],
        prefix: "proxmox-ve",
        default: PlatformId::Proxmox,
    },
    Product { names: &["xenserver"], prefix: "xenserver", default: PlatformId::XenServer8 },
    Product { names: &["xcp"], prefix: "xcp-ng", default: PlatformId::XcpNg },
    Product { names: &["kvm", "pacemaker"], prefix: "kvm", default: PlatformId::KvmPacemaker },
    Product { names: &["nutanix", "ahv"], prefix: "nutanix", default: PlatformId::NutanixAhv },
    Product { names: &["azure-stack-hci"], prefix: "azure-local", default: PlatformId::AzureLocal },
];

/// The parser, which also offers the names to shell completion.
pub fn parser() -> impl TypedValueParser<Value = Selected> {
    let mut names: Vec<&str> = PRODUCTS.iter().map(|product| product.names[0]).collect();
    names.extend(choices().map(|(key, _)| key));
    names.extend(ALIASES.map(|(alias, _)| alias));
    suggesting(names, parse)
}

/// The same parser, for only the key.
pub fn key_parser() -> impl TypedValueParser<Value = String> {
    parser().map(|(key, _)| key.to_owned())
}

/// Reads a key, or an everyday name with an optional version.
pub fn parse(text: &str) -> Result<Selected, String> {
    let typed = compact(text);
    if let Some(selected) = find_key(&typed) {
        return Ok(selected);
    }
    // A cluster manager has one model for all versions.
    let name = typed.trim_end_matches(|last: char| last.is_ascii_digit() || last == '.');
    let alias =
        ALIASES.iter().find(|(alias, _)| compact(alias) == name).map(|(_, key)| compact(key));
    if let Some(selected) =
        find_key(alias.as_deref().unwrap_or(name)).filter(|(_, id)| id.is_managed_kvm())
    {
        return Ok(selected);
    }
    for product in &PRODUCTS {
        for name in product.names {
            match typed.strip_prefix(&compact(name)) {
                Some("") => return Ok((product.default.facts().key, product.default)),
                Some(version) if version.starts_with(|first: char| first.is_ascii_digit()) => {
                    return product.version(version);
                }
                _ => {}
            }
        }
    }
    Err("Use hyper-v, vmware, proxmox, xcp-ng, xenserver, kvm, kubevirt, openshift, harvester, \
         cloudstack, opennebula, openstack, ovirt, nutanix, azure-local or ganeti. \
         A version may follow, as in vsphere-8 or proxmox-ve-8."
        .to_owned())
}

impl Product {
    fn version(&self, version: &str) -> Result<Selected, String> {
        find_key(&(compact(self.prefix) + version)).or_else(|| self.newest_for(version)).ok_or_else(
            || format!("That version is unknown. Use one of: {}.", self.keys().join(", ")),
        )
    }

    /// The newest known release of a major version, unless `version` names an earlier minor one.
    fn newest_for(&self, version: &str) -> Option<Selected> {
        let wanted = numbers(version)?;
        let releases = self.keys().into_iter().filter_map(|key| {
            Some((numbers(key.strip_prefix(self.prefix)?.strip_prefix('-')?)?, key))
        });
        let (newest, key) = releases.filter(|(release, _)| release[0] == wanted[0]).max()?;
        (wanted.len() == 1 || wanted > newest).then(|| find_key(&compact(key)))?
    }

    fn keys(&self) -> Vec<&'static str> {
        let keys = choices().filter(|(_, facts)| !facts.id.is_managed_kvm()).map(|(key, _)| key);
        keys.filter(|key| key.starts_with(self.prefix)).collect()
    }
}

/// The parts of a version such as `9.3`.
fn numbers(version: &str) -> Option<Vec<u32>> {
    version.split('.').map(|part| part.parse().ok()).collect()
}

/// The key as which a name with an unknown minor version is read.
pub fn substitute(text: &str) -> Option<&'static str> {
    let ((key, platform), typed) = (parse(text).ok()?, compact(text));
    let version = typed.trim_start_matches(|first: char| !first.is_ascii_digit());
    let is_unknown = version.contains('.') && !version.ends_with(".0") && !key.ends_with(version);
    (is_unknown && !platform.is_managed_kvm()).then_some(key)
}

/// Whether a name stands for Hyper-V, and has no version.
pub fn is_any_hyper_v(text: &str) -> bool {
    compact(text) == "hyperv"
}

fn choices() -> impl Iterator<Item = (&'static str, &'static Platform)> {
    PlatformId::all().flat_map(PlatformId::choices)
}

fn find_key(compacted: &str) -> Option<Selected> {
    let (key, facts) = choices().find(|(key, _)| compact(key) == compacted)?;
    Some((key, facts.id))
}

/// A name in lower case, without spaces, hyphens and underscores.
fn compact(name: &str) -> String {
    name.to_lowercase().replace([' ', '-', '_'], "")
}
