//! The values that reports and previews compare.

use std::time::Duration;

use headroom::Overview;
use headroom::migration::VmTimes;
use headroom::model::Plan;
use headroom::report::migration::rounded_time;
use serde::{Deserialize, Serialize};

/// The key figures that are calculated with the verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyFigures {
    /// The percentage of memory in use after the target failures, if a host remains.
    pub utilization: Option<u64>,
    /// The longest downtime of a VM that restarts.
    pub longest_outage: Option<String>,
    /// The duration of the slowest live migration.
    pub longest_migration: Option<String>,
}

impl KeyFigures {
    pub(super) fn new(overview: Overview) -> KeyFigures {
        KeyFigures {
            utilization: overview.memory().percent(),
            longest_outage: longest_outage(overview.plan(), &overview.answers().migration),
            longest_migration: overview
                .migration()
                .slowest()
                .map(|live| rounded_time(live.total())),
        }
    }
}

fn outage_time(vm: &VmTimes) -> Option<Duration> {
    Some(vm.unplanned.as_ref().ok()?.total())
}

/// The formatted maximum over all nonempty VM groups.
fn longest_outage(plan: &Plan, times: &[VmTimes]) -> Option<String> {
    let groups = plan.vms.iter().zip(times).filter(|(group, _)| group.count > 0);
    groups.filter_map(|(_, vm)| outage_time(vm)).max().map(rounded_time)
}
