//! States how much of a VM's memory a live migration copies, so that its time can be checked by hand.

use headroom_model::model::{PlatformId, VmGroup};
use headroom_model::settings::workload::memory_in_use;
use headroom_model::units::Memory;

/// The memory in use of a migrating VM.
#[derive(Debug, Clone, Copy)]
pub struct MemoryShare {
    in_use: Memory,
    assigned: Memory,
    is_assumed: bool,
}

impl MemoryShare {
    /// The share that the model copies for a VM of this group.
    pub fn new(vm: &VmGroup, platform: PlatformId) -> MemoryShare {
        let (setting, assigned) = (memory_in_use(vm, platform), vm.memory.assigned());
        MemoryShare {
            in_use: setting.value.min(assigned),
            assigned,
            is_assumed: setting.is_default(),
        }
    }

    /// Whether the share is not the VM's entered or measured one.
    pub fn is_assumed(self) -> bool {
        self.is_assumed
    }

    /// For example, `70% of its memory`.
    pub fn phrase(self) -> String {
        match (100.0 * self.in_use.bytes() / self.assigned.bytes()).round() as u64 {
            0 => "under 1% of its memory".to_owned(),
            100 => "all of its memory".to_owned(),
            percent => format!("{percent}% of its memory"),
        }
    }

    /// The share as a sentence of its own.
    pub fn sentence(self) -> String {
        let lead = if self.is_assumed { "This assumes that the VM uses" } else { "The VM uses" };
        format!("{lead} {}.", self.phrase())
    }
}
