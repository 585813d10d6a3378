//! Data in a host's row that describes its cluster: VM totals, the platform and the CPU load.

use headroom_model::model::{PlatformId, PlatformVersion};
use headroom_model::units::Memory;

/// The totals that a host's row reports about its VMs. Zero means none or unknown.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct HostTotals {
    pub(crate) vms: u32,
    /// Whether `vms` is known to exclude stopped VMs.
    pub(crate) running_only: bool,
    pub(crate) vm_memory: Memory,
    pub(crate) allocated_memory: Memory,
    pub(crate) used_memory: Memory,
    /// The usage under any header. It may include a cache such as ZFS's, so it proves no missing VMs.
    pub(crate) usage: Memory,
}

impl HostTotals {
    /// Combines two reports about one host.
    pub(crate) fn merge(&mut self, other: HostTotals) {
        (self.running_only, self.vms) =
            (self.running_only, self.vms).max((other.running_only, other.vms));
        self.vm_memory = self.vm_memory.max(other.vm_memory);
        self.allocated_memory = self.allocated_memory.max(other.allocated_memory);
        self.used_memory = self.used_memory.max(other.used_memory);
        self.usage = self.usage.max(other.usage);
    }
}

/// The evidence about the platform in a host's row. `layout::platform` defines the levels.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct HostPlatform {
    /// The platform whose tools write the row's format. If another vendor's tool imitates a vSphere
    /// format, it is the platform in the row's cells.
    pub(crate) from_format: Option<PlatformId>,
    /// The platform that a cell names with its version.
    pub(crate) named: Option<PlatformId>,
    /// The default version of a product that a cell names.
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
