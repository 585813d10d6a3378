//! Counts licensed cores and selects the cheaper Windows Server edition.
//!
//! Windows Server is licensed for every core of a host, in packs of 2, with at least 8 per
//! processor and 16 per host. Datacenter covers all VMs. Standard covers 2 each time that all cores
//! are licensed. A license can move once in 90 days, so each host needs licenses for all VMs that
//! it runs after a failure.
//!
//! Invariant: the licensed cores are never fewer than the physical ones, and an edition for a host
//! with Windows VMs is chosen only if it has a price.

use headroom_model::model::platform::LicensedCores;

/// The number of cores that a price applies to.
const CORES_PER_PRICE: u64 = 16;

/// The number of VMs that one Standard license covers.
const VMS_PER_STANDARD_LICENSE: u64 = 2;

/// The number of cores to license for Windows Server on one host.
pub fn windows_cores(cores: u32, processors: u32) -> u64 {
    billable_cores(cores, processors, 8).max(16).next_multiple_of(2)
}

/// The number of cores to license for the hypervisor on all hosts, with the vendor's minimums per
/// processor and per order.
pub fn hypervisor_cores(rule: LicensedCores, cores: u32, processors: u32, hosts: u32) -> u64 {
    let per_host = billable_cores(cores, processors, rule.each_processor.into());
    per_host.saturating_mul(hosts.into()).max(rule.in_all.into())
}

/// The cores of a host, raised to the minimum per processor.
fn billable_cores(cores: u32, processors: u32, min_per_processor: u64) -> u64 {
    u64::from(cores).max(u64::from(processors) * min_per_processor)
}

/// An edition of Windows Server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Edition {
    /// Covers two VMs each time that all cores are licensed.
    Standard,
    /// Covers all VMs of a host.
    Datacenter,
}

/// The cheaper edition for a host with `vms` Windows VMs, and its cost. The prices are for 16
/// cores. Returns `None` if there are VMs but no price.
///
/// ```
/// use headroom_analysis::advice::spare_value::{Edition, windows};
/// // Standard costs 1,000 and Datacenter 6,000. A 13th VM would need a seventh Standard license.
/// assert_eq!(windows(16, 2, 12, [Some(1_000), Some(6_000)]), Some((Edition::Standard, 6_000)));
/// assert_eq!(windows(16, 2, 13, [Some(1_000), Some(6_000)]), Some((Edition::Datacenter, 6_000)));
/// ```
pub fn windows(
    cores: u32,
    processors: u32,
    vms: u64,
    [standard, datacenter]: [Option<u32>; 2],
) -> Option<(Edition, u64)> {
    if vms == 0 {
        return Some((Edition::Standard, 0));
    }
    let cores = windows_cores(cores, processors);
    let price = |price: u32, licenses: u64| {
        u64::from(price).saturating_mul(cores).saturating_mul(licenses).div_ceil(CORES_PER_PRICE)
    };
    let standard = standard.map(|unit_price| {
        (Edition::Standard, price(unit_price, vms.div_ceil(VMS_PER_STANDARD_LICENSE)))
    });
    let datacenter = datacenter.map(|unit_price| (Edition::Datacenter, price(unit_price, 1)));
    let editions = standard.into_iter().chain(datacenter);
    editions.min_by_key(|(_, price)| *price)
}
