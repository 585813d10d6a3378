//! The values that reports and previews compare.

use std::time::Duration;

use headroom::assess::Answers;
use headroom::migration::VmTimes;
use headroom::model::Plan;
use headroom::report::migration::rounded_time;
use headroom::report::utilization::Utilization;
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
    pub(super) fn new(plan: &Plan, answers: &Answers) -> KeyFigures {
        KeyFigures {
            utilization: Utilization::new(&answers.cluster).percent(),
            longest_outage: longest_time(plan, &answers.migration, outage_time),
            longest_migration: longest_time(plan, &answers.migration, |vm| {
                Some(vm.live?.times()?.total)
            }),
        }
    }
}

fn outage_time(vm: &VmTimes) -> Option<Duration> {
    Some(vm.unplanned.as_ref().ok()?.total())
}

/// The formatted maximum of `time` over all nonempty VM groups.
fn longest_time(
    plan: &Plan,
    times: &[VmTimes],
    time: fn(&VmTimes) -> Option<Duration>,
) -> Option<String> {
    let groups = plan.vms.iter().zip(times).filter(|(group, _)| group.count > 0);
    groups.filter_map(|(_, vm)| time(vm)).max().map(rounded_time)
}
