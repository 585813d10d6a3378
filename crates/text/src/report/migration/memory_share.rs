//! States how much of a VM's memory a live migration copies, so that its time can be checked by hand.

use headroom_model::base::words::capitalized;
use headroom_model::model::{PlatformId, VmGroup};
use headroom_model::settings::workload::memory_in_use;
use headroom_model::units::Memory;

/// The memory that a live migration copies.
#[derive(Debug, Clone, Copy)]
pub struct MemoryShare {
    in_use: Memory,
    assigned: Memory,
    is_assumed: bool,
    includes_free_memory: bool,
}

impl MemoryShare {
    /// The share that the model copies for a VM of this group.
    pub fn new(vm: &VmGroup, platform: PlatformId) -> MemoryShare {
        let (setting, assigned) = (memory_in_use(vm, platform), vm.memory.assigned());
        MemoryShare {
            in_use: setting.value.min(assigned),
            assigned,
            is_assumed: setting.is_default(),
            includes_free_memory: setting.is_default()
                && platform.facts().idle_memory_sent.is_some(),
        }
    }

    /// Whether the share is not the VM's entered or measured one.
    pub fn is_assumed(self) -> bool {
        self.is_assumed
    }

    /// For example, `the VM uses 70% of its memory`.
    pub fn clause(self) -> String {
        let share = match (100.0 * self.in_use.bytes() / self.assigned.bytes()).round() as u64 {
            0 => "under 1%".to_owned(),
            100 => "all".to_owned(),
            percent => format!("{percent}%"),
        };
        if self.includes_free_memory {
            format!("the platform sends {share} of the VM's memory")
        } else {
            format!("the VM uses {share} of its memory")
        }
    }

    /// The share as the condition or the cause of a time.
    pub(super) fn condition(self) -> String {
        format!("{} {}", if self.is_assumed { "if" } else { "because" }, self.clause())
    }

    /// The share as a sentence of its own.
    pub fn sentence(self) -> String {
        let lead = if self.is_assumed { "This assumes that " } else { "" };
        capitalized(&format!("{lead}{}.", self.clause()))
    }
}
