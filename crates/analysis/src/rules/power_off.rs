//! The number of hosts that SCVMM's power optimization may power off.
//!
//! The remaining hosts must keep quorum, and a witness disk allows one more to be off. Source: Microsoft, System
//! Center, VM load balancing and power optimization.
//!
//! Of n hosts, ⌊(n − 3) / 2⌋ may be off, or ⌊(n − 2) / 2⌋ with a witness disk.
//!
//! Invariant: more than half of the hosts stay on. Capacity is not considered.

use headroom_model::model::PlatformId;

use super::WINDOWS;

/// The maximum number of hosts that SCVMM powers off, as `[cluster created outside SCVMM, cluster
/// created by SCVMM]`. `None` if it does not manage this platform.
pub fn max_powered_off_for(platform: PlatformId, hosts: u32) -> Option<[u32; 2]> {
    WINDOWS.contains(&platform).then(|| {
        [false, true].map(|is_created_by_scvmm| max_powered_off(hosts, is_created_by_scvmm))
    })
}

/// The maximum number of hosts that SCVMM powers off. A cluster that SCVMM created has a witness
/// disk.
///
/// ```
/// use headroom_analysis::rules::power_off::max_powered_off;
/// assert_eq!(max_powered_off(10, false), 3);
/// assert_eq!(max_powered_off(10, true), 4);
/// ```
pub fn max_powered_off(hosts: u32, is_created_by_scvmm: bool) -> u32 {
    let needed = if is_created_by_scvmm { 2 } else { 3 };
    hosts.saturating_sub(needed) / 2
}
