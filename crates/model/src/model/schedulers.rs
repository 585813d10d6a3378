//! The schedulers that each platform offers.

use super::{Plan, PlatformId, Scheduler};

/// The schedulers of a platform, its default first. [`Scheduler::Any`] is valid everywhere.
pub fn schedulers_of(platform: PlatformId) -> &'static [Scheduler] {
    match platform {
        PlatformId::KvmPacemaker => &[
            Scheduler::PacemakerDefault,
            Scheduler::PacemakerBalanced,
            Scheduler::PacemakerUtilization,
            Scheduler::PacemakerMinimal,
            Scheduler::Any,
        ],
        PlatformId::Proxmox => &[
            Scheduler::ProxmoxBasic,
            Scheduler::ProxmoxStatic,
            Scheduler::ProxmoxDynamic,
            Scheduler::Any,
        ],
        PlatformId::XenServer8 | PlatformId::XcpNg => &[Scheduler::Xapi, Scheduler::Any],
        PlatformId::HyperV2008R2 => &[Scheduler::FewestGroups, Scheduler::Any],
        _ => &[Scheduler::Any],
    }
}

impl Plan {
    /// The schedulers of the plan's platform and cluster manager, the default first.
    pub fn schedulers(&self) -> &'static [Scheduler] {
        match self.foreign_manager() {
            Some(_) => &[Scheduler::Any],
            None => schedulers_of(self.platform),
        }
    }

    /// Names the platform. A scheduler that it lacks is reset to the default, and all other settings stay.
    pub fn set_platform(&mut self, platform: PlatformId) {
        self.platform = platform;
        self.platform_version = self.effective_version();
        self.import_notes.retain(|note| !note.is_platform_guess());
        let offered = self.schedulers();
        self.policy.scheduler.take_if(|scheduler| !offered.contains(scheduler));
    }
}
