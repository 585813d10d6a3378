//! Estimates the outage of a VM that restarts immediately after its host fails.
//!
//! outage = detection + VM startup + boot
//!
//! Restart queues and concurrent boots are modeled per VM in `outage::timeline`,
//! not here.
//!
//! Invariant: the estimate assumes that the VM restarts. Callers must check capacity, quorum and
//! storage.

use std::time::Duration;

use headroom_model::model::platform::Fact;
use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_model::settings::ranges::{Case, Range, UncertainInput};

use crate::{Detection, VmInputs};

/// From the restart order to power-on, on every platform.
pub const START_UP: Fact<Duration> = Fact::unverified(
    Duration::from_secs(5),
    "assumption: time to choose a host, attach the disks and create the VM",
);

/// The parts of an unplanned outage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Outage {
    /// From the host failure to the restart order.
    pub detection: Duration,
    /// From the restart order to power-on.
    pub start_up: Duration,
    /// From power-on until the application responds.
    pub boot: Duration,
}

impl Outage {
    /// The duration of the outage.
    pub fn total(&self) -> Duration {
        self.detection.saturating_add(self.start_up).saturating_add(self.boot)
    }
}

/// The outage of a VM after a host failure, given its boot time and the detection time.
pub fn restart(detection: Duration, boot: Duration) -> Outage {
    Outage { detection, start_up: START_UP.value, boot }
}

/// The range of the outage of a VM of this group that restarts immediately.
pub fn range(plan: &Plan, group: &VmGroup) -> Range {
    let detection = Detection::from_plan(plan);
    Range::from_fn(|case| {
        let boot = boot(plan.platform, group, case);
        let start_up = case.time(UncertainInput::StartUp, START_UP.value, false);
        detection.in_case(case).saturating_add(start_up).saturating_add(boot)
    })
}

/// How long a VM of this group takes to boot alone, in this case.
pub fn boot(platform: PlatformId, group: &VmGroup, case: &Case) -> Duration {
    let likely = VmInputs::from_group(group, platform).boot;
    case.time(UncertainInput::BootTime, likely, group.workload.boot_seconds.is_some())
}
