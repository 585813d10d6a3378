//! The schedulers that each platform offers.

use super::{Assumable, Plan, PlatformId, Scheduler};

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

impl Scheduler {
    /// Whether it chooses hosts by their number of VMs, and ignores memory.
    pub fn counts_vms(self) -> bool {
        matches!(self, Scheduler::PacemakerDefault | Scheduler::ProxmoxBasic)
    }
}

impl Plan {
    /// Whether this is a pair of Pacemaker nodes whose quorum settings are unknown. `pcs cluster setup`
    /// sets `two_node` for such a pair. A collected cluster always specifies its witness.
    pub fn assumes_two_node(&self) -> bool {
        self.schedulers().contains(&Scheduler::PacemakerDefault)
            && self.host_count() == 2
            && self.policy.two_node.is_none()
            && self.policy.witness.is_none()
            && self.pacemaker.is_none()
    }

    /// The schedulers of the plan's platform, the default first.
    pub fn schedulers(&self) -> &'static [Scheduler] {
        schedulers_of(self.platform)
    }

    /// Names the platform. This resets a scheduler that it lacks, and support that was confirmed for another one.
    pub fn set_platform(&mut self, platform: PlatformId) {
        self.policy.support_confirmed.take_if(|_| platform != self.platform);
        self.platform = platform;
        self.platform_version = self.effective_version();
        self.import_notes.retain(|note| !note.is_platform_guess());
        self.confirm(Assumable::Platform);
        let offered = self.schedulers();
        self.policy.scheduler.take_if(|scheduler| !offered.contains(scheduler));
    }
}
