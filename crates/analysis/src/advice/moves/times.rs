//! Estimates the time and downtime of moving a unit.
//!
//! Its VMs move in sequence, so their times add up, and the longest downtime counts.
//!
//! Invariant: if the time of any VM is unknown, so is that of the unit.

use std::time::Duration;

use headroom_assess::migration::schedule::MoveKind;
use headroom_migration::VmTimes;
use headroom_migration::mobility::Mobility;
use headroom_solver::cluster::{Cluster, HostIndex, UnitIndex, VmIndex};

/// How a unit moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveMethod {
    /// By live migration: the VM keeps running.
    Live,
    /// By save and restore, because at least one of its VMs cannot migrate live.
    Quick,
    /// By starting on another host, because its own is offline.
    Start,
    /// By shutdown and restart, because the destination has an incompatible CPU.
    Restart,
    /// It can neither migrate live nor be saved, so no time is known.
    Unknown,
}

/// The time to move all VMs of a unit in sequence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MoveTime {
    /// The method by which the unit moves.
    pub way: MoveMethod,
    /// The time from the command until the last VM runs on the destination, if known.
    pub total: Option<Duration>,
    /// The longest downtime of any of its VMs, if known.
    pub downtime: Option<Duration>,
}

impl MoveTime {
    const ZERO: MoveTime = MoveTime {
        way: MoveMethod::Live,
        total: Some(Duration::ZERO),
        downtime: Some(Duration::ZERO),
    };

    /// The cost that breaks ties between equally many moves, in microseconds.
    pub(super) fn cost(&self) -> u64 {
        let max_cost = u64::MAX >> 16;
        let micros = |time: Duration| u64::try_from(time.as_micros()).unwrap_or(max_cost);
        let total = self.total.map_or(max_cost, micros).min(max_cost);
        match self.way {
            MoveMethod::Live | MoveMethod::Start | MoveMethod::Restart => total,
            // A unit that must be stopped to move does so only if no other can.
            MoveMethod::Quick => total.saturating_add(max_cost / 2),
            MoveMethod::Unknown => max_cost,
        }
    }

    /// The move of one VM, with its total time and its downtime.
    pub(crate) fn from_kind(kind: MoveKind, times: Option<(Duration, Duration)>) -> MoveTime {
        let way = match kind {
            MoveKind::Live | MoveKind::Stopped => MoveMethod::Live,
            MoveKind::Quick(_) => MoveMethod::Quick,
            MoveKind::ShutDown(_) => MoveMethod::Unknown,
        };
        let (total, downtime) = times.unzip();
        MoveTime { way, total, downtime }
    }

    /// Whether the downtime depends on the memory of a GPU.
    pub fn depends_on_gpu(&self) -> bool {
        self.way == MoveMethod::Live && self.total.is_some() && self.downtime.is_none()
    }

    pub(crate) fn followed_by(self, vm: MoveTime) -> MoveTime {
        let method = match (self.way, vm.way) {
            (MoveMethod::Unknown, _) | (_, MoveMethod::Unknown) => MoveMethod::Unknown,
            (MoveMethod::Start, _) | (_, MoveMethod::Start) => MoveMethod::Start,
            (MoveMethod::Quick, _) | (_, MoveMethod::Quick) => MoveMethod::Quick,
            _ => MoveMethod::Live,
        };
        let both = |first: Option<Duration>, second: Option<Duration>| Some((first?, second?));
        MoveTime {
            way: method,
            total: both(self.total, vm.total).map(|(first, second)| first.saturating_add(second)),
            downtime: both(self.downtime, vm.downtime).map(|(first, second)| first.max(second)),
        }
    }
}

/// How long it takes to move each unit, given the times of each VM group.
pub fn move_times(cluster: &Cluster, times: &[VmTimes]) -> Vec<MoveTime> {
    let time_for = |unit: UnitIndex| match cluster.unit(unit).off {
        Some(_) => unit_time(cluster, unit, times, startup_time),
        None => unit_time(cluster, unit, times, migration_time),
    };
    cluster.unit_indices().map(time_for).collect()
}

/// Adjusts `time` for a specific source and destination. A unit must restart if their CPUs are
/// incompatible.
pub fn time_between_hosts(
    cluster: &Cluster,
    (unit, from, to): (UnitIndex, HostIndex, HostIndex),
    time: MoveTime,
    times: &[VmTimes],
) -> MoveTime {
    match time.way {
        MoveMethod::Start => time,
        _ if cluster.keeps_running(unit, from, to) => time,
        _ => MoveTime { way: MoveMethod::Restart, ..unit_time(cluster, unit, times, startup_time) },
    }
}

/// Combines the times of a unit's VMs, which move in sequence.
fn unit_time(
    cluster: &Cluster,
    unit: UnitIndex,
    times: &[VmTimes],
    time_of: fn(&VmTimes) -> MoveTime,
) -> MoveTime {
    let vm_time = |vm: &VmIndex| {
        let vm = &cluster.vms[*vm];
        let time = times.get(vm.group).map_or(MoveTime::ZERO, time_of);
        let is_known = time.way != MoveMethod::Live || !vm.has_virtual_gpu;
        MoveTime { downtime: time.downtime.filter(|_| is_known), ..time }
    };
    let vms = cluster.unit(unit).vms.iter().map(vm_time);
    vms.fold(MoveTime::ZERO, MoveTime::followed_by)
}

/// The time to start and boot a VM, all of which is downtime.
fn startup_time(times: &VmTimes) -> MoveTime {
    let outage = times.unplanned.as_ref().ok();
    let total = outage.map(|outage| outage.start_up.saturating_add(outage.boot));
    MoveTime { way: MoveMethod::Start, total, downtime: total }
}

/// The time of the migration that `mobility` chooses for a running VM.
fn migration_time(times: &VmTimes) -> MoveTime {
    let kind = Mobility::default().kind(times);
    MoveTime::from_kind(kind, kind.total_and_downtime(times))
}
