//! How many hosts does SCVMM's power optimisation switch off at most?
//!
//! So many that those that are left keep the majority: with a witness disk one more. Source: Microsoft,
//! System Center, VM load balancing and power optimisation.

use super::WINDOWS;
use crate::model::PlatformId;

/// The most hosts that SCVMM switches off with so many of them in service: of a cluster that it has not made, and of
/// one that it has; `None`: it does not manage such clusters.
pub fn most_off_on(platform: PlatformId, hosts: u32) -> Option<[u32; 2]> {
    WINDOWS
        .contains(&platform)
        .then(|| [false, true].map(|is_made_by_scvmm| most_off(hosts, is_made_by_scvmm)))
}

/// The most hosts of a cluster that SCVMM switches off. One that SCVMM has made has a witness disk.
///
/// ```
/// use headroom::rules::power_off::most_off;
/// assert_eq!(most_off(10, false), 3);
/// assert_eq!(most_off(10, true), 4);
/// ```
pub fn most_off(hosts: u32, is_made_by_scvmm: bool) -> u32 {
    let needed = if is_made_by_scvmm { 2 } else { 3 };
    hosts.saturating_sub(needed) / 2
}
