//! Default memory behavior and boot time for each workload profile.
//!
//! No public measurement covers these profiles. The values are labeled assumptions, and each VM can override them.

use std::time::Duration;

use super::Setting;
use super::priors::FRESH_BOOT_MEMORY;
use crate::model::platform::Fact;
use crate::model::{PlatformId, VmGroup, WorkloadProfile, WritePattern};
use crate::units::{ByteRate, Memory, Percent};

/// A VM's workload with its defaults filled in.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct EffectiveWorkload {
    /// The order of its writes.
    pub pattern: Setting<WritePattern>,
    /// Rate at which memory changes.
    pub dirty_rate: Setting<ByteRate>,
    /// The memory that is rewritten continually.
    pub working_set: Setting<Memory>,
    /// The time from power-on until the application responds.
    pub boot: Setting<Duration>,
}

const DATABASE_MEMORY_SHARE: Fact<Percent> =
    Fact::unverified(Percent::new(85), "assumption: databases and caches use 85% of their memory");

/// The share that an idle guest uses in addition to [`FRESH_BOOT_MEMORY`].
const IDLE_MEMORY_SHARE: Fact<Percent> = Fact::unverified(
    Percent::new(4),
    "assumption: 300 MiB plus 4% of memory, as in freshly booted Linux guests",
);

/// The write pattern, the dirty rate in MB/s, the working set in percent of the memory in use, and the boot time in
/// seconds.
fn profile_defaults(profile: WorkloadProfile) -> (WritePattern, u64, u64, u64) {
    match profile {
        WorkloadProfile::Idle => (WritePattern::Sequential, 1, 1, 30),
        WorkloadProfile::General => (WritePattern::Random, 20, 5, 60),
        WorkloadProfile::FileServer => (WritePattern::Sequential, 40, 10, 90),
        WorkloadProfile::DatabaseRead => (WritePattern::Skewed, 30, 10, 120),
        WorkloadProfile::DatabaseWrite => (WritePattern::Skewed, 200, 25, 180),
        WorkloadProfile::Cache => (WritePattern::Random, 400, 50, 60),
    }
}

impl EffectiveWorkload {
    /// The workload of each VM of this group.
    pub fn from_group(group: &VmGroup, platform: PlatformId) -> EffectiveWorkload {
        fn assumed<T>(value: T) -> Fact<T> {
            Fact::unverified(value, "assumption for this workload")
        }
        let (pattern, dirty_megabytes, working_set_percent, boot_seconds) =
            profile_defaults(group.workload.profile);
        let in_use = memory_in_use(group, platform).value.min(group.memory.assigned());
        let entered = &group.workload;
        let boot = entered.boot_seconds.map(u64::from).map(Duration::from_secs);
        EffectiveWorkload {
            pattern: Setting::new(entered.pattern, assumed(pattern)),
            dirty_rate: Setting::new(
                entered.dirty_rate,
                assumed(ByteRate::from_megabytes(dirty_megabytes)),
            ),
            working_set: Setting::new(
                entered.working_set,
                assumed(in_use.share(Percent::new(working_set_percent))),
            ),
            boot: Setting::new(boot, assumed(Duration::from_secs(boot_seconds))),
        }
    }
}

/// The memory in use of each VM in a group. The default is the platform's share of the assigned memory, but
/// databases and caches fill theirs, and idle guests use little more than after booting. It is at least the
/// specified working set. A platform that sends free memory raises both the default and an entered value.
pub fn memory_in_use(vm: &VmGroup, platform: PlatformId) -> Setting<Memory> {
    use WorkloadProfile::{Cache, DatabaseRead, DatabaseWrite, Idle};
    let platform_share = platform.facts().memory_in_use;
    let idle_sent = platform.facts().idle_memory_sent;
    let share = match vm.workload.profile {
        Cache | DatabaseRead | DatabaseWrite
            if platform_share.value < DATABASE_MEMORY_SHARE.value =>
        {
            DATABASE_MEMORY_SHARE
        }
        Idle => idle_sent.unwrap_or(IDLE_MEMORY_SHARE),
        _ => platform_share,
    };
    let assigned = vm.memory.assigned();
    let in_use = match vm.workload.profile {
        Idle if idle_sent.is_none() => assigned.share(share.value).plus(FRESH_BOOT_MEMORY),
        _ => assigned.share(share.value).max(FRESH_BOOT_MEMORY),
    };
    let in_use = in_use.min(assigned);
    let in_use = match vm.workload.working_set {
        Some(working_set) if working_set > in_use => {
            Fact::verified(working_set.min(assigned), "the VM's working set")
        }
        _ => share.with(in_use),
    };
    let setting = Setting::new(vm.memory_in_use, in_use);
    match platform.facts().min_memory_sent {
        Some(min) if setting.value < assigned.share(min.value) => {
            min.with(assigned.share(min.value)).into()
        }
        _ => setting,
    }
}
