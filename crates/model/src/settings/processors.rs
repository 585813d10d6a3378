//! CPU compatibility between hosts, for live migration.
//!
//! A running VM needs the same CPU features on its target host, but a restarting VM does not. Compatibility mode
//! (EVC, or a common CPU type) masks the differences between generations of one vendor.

use std::collections::BTreeMap;

use super::cpu_generation::generation;
use crate::base::sorting::inserted;
use crate::model::platform::MoveTool;
use crate::model::{HostGroup, HostState, Plan, PlatformId};

/// Whether VMs can migrate live between all hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CpuCompatibility {
    /// The CPUs are identical, or compatibility mode is on.
    Yes,
    /// Only with compatibility mode, which the plan does not specify.
    IfCompatible,
    /// The CPUs come from several vendors, or compatibility mode is off.
    No,
}

/// A CPU model for each generation among the hosts in service.
pub fn processors(plan: &Plan) -> Vec<&str> {
    let hosts = plan.hosts.iter().filter(|host| is_in_service(host));
    let specified = hosts.filter_map(|host| host.processor.as_deref());
    let models: BTreeMap<String, &str> =
        inserted(specified.map(|name| (generation_key(name), name.trim())));
    models.into_values().collect()
}

/// Whether the CPUs of a plan's hosts are compatible.
pub fn cpu_compatibility(plan: &Plan) -> CpuCompatibility {
    match plan.policy.processor_compatibility {
        _ if processors(plan).len() < 2 => CpuCompatibility::Yes,
        _ if first_vendor_mismatch(plan).is_some() => CpuCompatibility::No,
        Some(true) => CpuCompatibility::Yes,
        Some(false) => CpuCompatibility::No,
        None => CpuCompatibility::IfCompatible,
    }
}

/// Returns the index of the first host group whose CPU vendor differs from that of the earlier
/// groups. No compatibility mode bridges vendors.
pub fn first_vendor_mismatch(plan: &Plan) -> Option<usize> {
    let hosts = plan.hosts.iter().enumerate();
    let hosts = hosts.filter(|(_, host)| is_in_service(host));
    let mut vendors =
        hosts.filter_map(|(index, host)| Some((index, vendor(host.processor.as_deref()?)?)));
    let (_, first) = vendors.next()?;
    vendors.find(|(_, vendor)| *vendor != first).map(|(index, _)| index)
}

/// The compatibility class of a host. VMs migrate live only within a class. `None` is compatible with every class.
pub fn class(plan: &Plan, host: &HostGroup) -> Option<String> {
    let name = host.processor.as_deref()?;
    match plan.policy.processor_compatibility {
        Some(false) => Some(generation_key(name)),
        _ => vendor(name).map(str::to_owned),
    }
}

/// A text that is equal for the CPUs of one generation. An unknown model is a generation of its own.
pub fn generation_key(name: &str) -> String {
    generation(name).map_or_else(|| normalize(name), str::to_owned)
}

/// The platform's own name for its compatibility mode, as the object of "use".
pub fn compatibility_mode(platform: PlatformId) -> &'static str {
    match platform {
        _ if platform.is_windows() => "processor compatibility mode",
        _ if platform.is_same_product(PlatformId::Vsphere8) => "EVC",
        _ if platform.facts().move_tool == MoveTool::Xe => "the pool's leveled CPU features",
        _ if platform.facts().move_tool == MoveTool::Nutanix => {
            "the cluster's leveled CPU features"
        }
        PlatformId::Proxmox => "a common CPU type (such as x86-64-v2-AES)",
        PlatformId::Ovirt => "the cluster's CPU type",
        _ => "a common CPU model",
    }
}

/// Whether a group has hosts in service.
pub fn is_in_service(host: &HostGroup) -> bool {
    host.state == HostState::InService && host.count > 0
}

/// Whether a group is in service and has no CPU model.
pub fn has_unspecified_cpu(host: &HostGroup) -> bool {
    is_in_service(host) && host.processor.is_none()
}

fn normalize(name: &str) -> String {
    name.trim().to_lowercase()
}

/// The vendor that a CPU name indicates.
pub fn vendor(name: &str) -> Option<&'static str> {
    const VENDORS: [(&str, &[&str]); 2] =
        [("intel", &["intel", "xeon"]), ("amd", &["amd", "epyc", "opteron"])];
    let name = normalize(name);
    let matches_name =
        |(_, keywords): &&(&str, &[&str])| keywords.iter().any(|keyword| name.contains(keyword));
    VENDORS.iter().find(matches_name).map(|(vendor, _)| *vendor)
}
