//! Clusters with ample capacity, so that quorum and storage alone decide the verdict.

use headroom::model::{FailureUnit, Plan, PlatformId, WitnessPlace};

use crate::plain::plain;

/// Hosts with much room for two small VMs.
pub fn roomy(platform: PlatformId, hosts: usize) -> Plan {
    let mut plan = plain(&vec![64; hosts], &[(1, 0), (1, 1)]);
    plan.platform = platform;
    plan
}

/// The same in fault domains, so many hosts in each.
pub fn sites(platform: PlatformId, sizes: &[usize]) -> Plan {
    let mut plan = roomy(platform, sizes.iter().sum());
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    let names = sizes.iter().enumerate();
    let names = names.flat_map(|(at, size)| vec![format!("site{at}"); *size]);
    for (host, name) in plan.hosts.iter_mut().zip(names) {
        host.fault_domain = Some(name);
    }
    plan
}

pub fn in_site(site: usize) -> Option<WitnessPlace> {
    Some(WitnessPlace::FaultDomain(format!("site{site}")))
}
