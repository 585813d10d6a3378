//! What a host's row shows about its cluster: totals, the platform and the CPU load.

use crate::model::{PlatformId, PlatformVersion};
use crate::units::Memory;

/// What a host's row reports about its VMs. Zero means none or unknown.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct HostTotals {
    pub(crate) vms: u32,
    /// Whether `vms` is known to exclude stopped VMs.
    pub(crate) are_running: bool,
    pub(crate) vm_memory: Memory,
    pub(crate) used_memory: Memory,
}

impl HostTotals {
    /// Combines two reports about one host.
    pub(crate) fn merge(&mut self, other: HostTotals) {
        (self.are_running, self.vms) =
            (self.are_running, self.vms).max((other.are_running, other.vms));
        self.vm_memory = self.vm_memory.max(other.vm_memory);
        self.used_memory = self.used_memory.max(other.used_memory);
    }
}

/// What a host's row shows about its platform.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct HostPlatform {
    /// The platform whose tools write the row's format.
    pub(crate) of_format: Option<PlatformId>,
    /// The platform that a cell names with its version.
    pub(crate) named: Option<PlatformId>,
    /// The usual version of a product that a cell names.
    pub(crate) likely: Option<PlatformId>,
    /// The version that refines `named`.
    pub(crate) version: Option<PlatformVersion>,
}

/// A host's CPU load.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CpuLoad {
    /// In millionths of the host's capacity.
    pub(crate) share: u32,
    /// Whether it is the peak of a period, and not a snapshot.
    pub(crate) is_peak: bool,
}
