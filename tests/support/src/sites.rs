//! Clusters with ample capacity, so that quorum and storage alone decide the verdict.

use headroom_model::model::{FailureUnit, Plan, PlatformId, WitnessPlace};

use crate::simple::simple_plan;

/// A plan with `hosts` hosts of 64 GiB, and two VMs of 1 GiB.
pub fn lightly_loaded(platform: PlatformId, hosts: usize) -> Plan {
    let mut plan = simple_plan(&vec![64; hosts], &[(1, 0), (1, 1)]);
    plan.platform = platform;
    plan
}

/// A lightly loaded plan whose failure units are the fault domains `site0`, `site1` and so on.
/// `sizes` lists their host counts.
pub fn sites(platform: PlatformId, sizes: &[usize]) -> Plan {
    let mut plan = lightly_loaded(platform, sizes.iter().sum());
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    let names = sizes.iter().enumerate();
    let names = names.flat_map(|(index, size)| vec![format!("site{index}"); *size]);
    for (host, name) in plan.hosts.iter_mut().zip(names) {
        host.fault_domain = Some(name);
    }
    plan
}

/// A witness or storage location in one of the fault domains of [`sites`].
pub fn in_site(site: usize) -> Option<WitnessPlace> {
    Some(WitnessPlace::FaultDomain(format!("site{site}")))
}
