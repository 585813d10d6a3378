//! Outage timelines and availability, with their former names.

#[doc(hidden)]
pub use self::timeline::boot;
#[doc(hidden)]
pub use crate::migration::{Detection, GuestFailover, Outage, START_UP, range, restart};
#[doc(hidden)]
pub use crate::settings::OperationsInForce;

use headroom_model::model::{Operations, Plan, PlatformId};
use headroom_model::settings::Setting;

/// The operations settings that do not depend on the platform, with their defaults filled in.
#[doc(hidden)]
#[deprecated = "use `headroom::settings::EffectiveOperations`"]
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Habits {
    pub patches_per_year: Setting<u32>,
    pub patch_minutes: Setting<u32>,
    pub hosts_at_once: Setting<Option<u32>>,
    pub host_mtbf_hours: Setting<u32>,
    pub repair_hours: Setting<u32>,
    pub cross_subnet: Setting<bool>,
    pub application_seconds: Setting<u32>,
}

impl Habits {
    /// Fills in the defaults.
    pub fn of(operations: &Operations) -> Habits {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.operations.clone_from(operations);
        let effective = OperationsInForce::from_plan(&plan);
        Habits {
            patches_per_year: effective.patches_per_year,
            patch_minutes: effective.patch_minutes,
            hosts_at_once: effective.hosts_at_once,
            host_mtbf_hours: effective.host_mtbf_hours,
            repair_hours: effective.repair_hours,
            cross_subnet: effective.cross_subnet,
            application_seconds: effective.application_seconds,
        }
    }
}

/// The restarts after a host failure, over time.
pub mod timeline {
    use std::time::Duration;

    use headroom_model::model::VmGroup;

    use crate::compat::migration::workload::WorkloadInForce;
    use crate::compat::ranges::{End, scaled};

    /// The best, likely or worst boot time of a VM while no other VM is booting.
    #[doc(hidden)]
    #[deprecated = "use `headroom::migration::boot`"]
    pub fn boot(group: &VmGroup, end: End) -> Duration {
        let boot = WorkloadInForce::of(&group.workload, group.memory.assigned()).boot;
        scaled(boot.value, end.amount(!boot.is_default()))
    }
}
