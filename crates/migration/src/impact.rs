//! Judges what survives the pause of a live migration, from the upper end of its range.

use std::collections::BTreeMap;
use std::time::Duration;

use headroom_model::model::{Plan, Power, VmGroup};

use crate::Environment;
use crate::ranges::{Case, LiveSampler, MigrationRanges, cache_key, times_in_case};

/// Corosync's default token timeout (corosync.conf(5)). Windows clusters wait at least 5 s
/// (Microsoft TechNet article dn440540).
pub const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(3);

/// About how long Windows retransmits before it drops a TCP connection (the same article).
pub const CONNECTION_TIMEOUT: Duration = Duration::from_secs(20);

/// A VM whose pause in the pessimistic case is shorter than this is not sampled.
const HARMLESS_PAUSE: Duration = Duration::from_millis(500);

/// What a pause may interrupt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Impact {
    /// Connections and guest clusters are likely to survive.
    Nothing,
    /// A guest cluster may fail over.
    GuestClusters,
    /// Connections may drop as well.
    Connections,
}

impl Impact {
    /// The impact of a migration with these ranges.
    pub fn new(ranges: &MigrationRanges) -> Impact {
        match ranges.downtime.high {
            Some(pause) if pause < HEARTBEAT_TIMEOUT => Impact::Nothing,
            Some(pause) if pause < CONNECTION_TIMEOUT => Impact::GuestClusters,
            _ => Impact::Connections,
        }
    }
}

/// The running VMs whose live migration may interrupt something.
pub fn vms_at_risk(plan: &Plan) -> Vec<(&VmGroup, Impact)> {
    let environment = Environment::from_plan(plan);
    let (sampler, bad_case) = (LiveSampler::new(&environment), Case::bad());
    let judge = |group| match times_in_case(&environment.for_vm(plan, group), group, &bad_case) {
        Some(times) if times.downtime < HARMLESS_PAUSE => Impact::Nothing,
        _ => {
            let ranges = sampler.for_vm(plan, group).finishing_ranges(group);
            ranges.as_ref().map_or(Impact::Nothing, Impact::new)
        }
    };
    let (mut known, mut at_risk) = (BTreeMap::new(), Vec::new());
    for group in plan.vms.iter().filter(|group| group.count > 0 && group.power == Power::Running) {
        let impact = *known.entry(cache_key(plan, group)).or_insert_with(|| judge(group));
        if impact != Impact::Nothing {
            at_risk.push((group, impact));
        }
    }
    at_risk
}
