//! The answer on migration downtime: the slowest live migration, and the longest outage of a guest
//! that cannot migrate live.

use std::time::Duration;

use headroom_migration::mobility::{Mobility, MoveKind, QuickReason};
use headroom_migration::speedup::Speedups;
pub use headroom_migration::speedup::{MigrationLimit, MigrationRemedy};
use headroom_migration::{Outcome, VmTimes};
use headroom_model::base::sorting::sort_by;
use headroom_model::model::{Plan, Power, member_name};
use headroom_model::units::Memory;

/// How long the running guests of a cluster take to move, each with the network to itself.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MigrationAnswer {
    slowest: Option<SlowestMigration>,
    longest_outage: Option<MoveOutage>,
    first_immovable: Option<MovedVm>,
    offline_vms: u64,
    immovable_vms: u64,
    diverging_vms: u64,
    throttled_vms: u64,
    gpu_vms: u64,
}

/// The guest that a migration time is for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MovedVm {
    position: usize,
    name: String,
    memory: Memory,
}

/// The live migration that takes longest. One that the platform must end by force takes precedence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlowestMigration {
    vm: MovedVm,
    total: Duration,
    pause: Duration,
    has_gpu: bool,
    speedups: Speedups,
}

/// The move of a guest that cannot migrate live.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MoveOutage {
    vm: MovedVm,
    method: OutageMethod,
    downtime: Duration,
}

/// How a guest moves if it cannot migrate live.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum OutageMethod {
    /// It shuts down, and boots on the target.
    Restart,
    /// Its state is saved, and restored on the target.
    SavedState,
}

impl MigrationAnswer {
    /// `times` has an entry for each VM group of the plan.
    pub fn new(plan: &Plan, times: &[VmTimes]) -> MigrationAnswer {
        let mut answer = MigrationAnswer::default();
        for position in slowest(times) {
            if plan.vms.get(position).is_some_and(|vm| vm.count > 0 && vm.power != Power::Stopped) {
                answer.add_group(plan, position, &times[position]);
            }
        }
        answer
    }

    /// Groups must be added slowest first.
    fn add_group(&mut self, plan: &Plan, position: usize, times: &VmTimes) {
        let count = u64::from(plan.vms[position].count);
        match times.live {
            Some(Outcome::DoesNotConverge(_)) => self.diverging_vms += count,
            Some(Outcome::Forced { .. } | Outcome::Slowed { .. }) => self.throttled_vms += count,
            _ => {}
        }
        match (
            Mobility::new(&plan.vms[position], plan.platform).managed_as(plan).kind(times),
            times.quick,
        ) {
            (MoveKind::Live, _) => {
                if plan.vms[position].has_virtual_gpu() {
                    self.gpu_vms += count;
                }
                if self.slowest.is_none() {
                    self.slowest = SlowestMigration::new(plan, position, times);
                }
            }
            (MoveKind::Quick(reason), Ok(quick)) => {
                self.offline_vms += count;
                let downtime = quick.downtime();
                let method = match reason {
                    QuickReason::Restart => OutageMethod::Restart,
                    _ => OutageMethod::SavedState,
                };
                if self.longest_outage.as_ref().is_none_or(|longest| downtime > longest.downtime) {
                    self.longest_outage =
                        Some(MoveOutage { vm: MovedVm::new(plan, position), method, downtime });
                }
            }
            _ => {
                self.immovable_vms += count;
                self.first_immovable.get_or_insert_with(|| MovedVm::new(plan, position));
            }
        }
    }

    /// The slowest live migration. `None` if no running VM finishes one.
    pub fn slowest(&self) -> Option<&SlowestMigration> {
        self.slowest.as_ref()
    }

    /// The longest outage among the [`offline_vms`](Self::offline_vms).
    pub fn longest_outage(&self) -> Option<&MoveOutage> {
        self.longest_outage.as_ref()
    }

    /// The number of guests that can move, but not live.
    pub fn offline_vms(&self) -> u64 {
        self.offline_vms
    }

    /// The number of guests that cannot move, and so are down while their host is.
    pub fn immovable_vms(&self) -> u64 {
        self.immovable_vms
    }

    /// The first of those guests.
    pub fn first_immovable(&self) -> Option<&MovedVm> {
        self.first_immovable.as_ref()
    }

    /// The number of VMs whose live migration does not converge.
    pub fn diverging_vms(&self) -> u64 {
        self.diverging_vms
    }

    /// The number of VMs that a live migration must throttle, or stop by force.
    pub fn throttled_vms(&self) -> u64 {
        self.throttled_vms
    }

    /// The number of VMs that migrate live with a GPU, and whose pause is therefore unknown.
    pub fn gpu_vms(&self) -> u64 {
        self.gpu_vms
    }
}

impl MovedVm {
    fn new(plan: &Plan, position: usize) -> MovedVm {
        let group = &plan.vms[position];
        MovedVm {
            position,
            name: member_name(&group.name, group.count, 0),
            memory: group.memory.assigned(),
        }
    }

    /// The position of its group in the plan's VMs.
    pub fn position(&self) -> usize {
        self.position
    }

    /// Its name. In a group, that of the first member.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Its assigned memory.
    pub fn memory(&self) -> Memory {
        self.memory
    }
}

impl SlowestMigration {
    fn new(plan: &Plan, position: usize, times: &VmTimes) -> Option<SlowestMigration> {
        let live = times.live?.times()?;
        Some(SlowestMigration {
            vm: MovedVm::new(plan, position),
            total: live.total,
            pause: live.downtime,
            has_gpu: plan.vms[position].has_virtual_gpu(),
            speedups: Speedups::new(plan, &plan.vms[position])?,
        })
    }

    /// The VM.
    pub fn vm(&self) -> &MovedVm {
        &self.vm
    }

    /// The likely time from the command until the VM runs on the target.
    pub fn total(&self) -> Duration {
        self.total
    }

    /// The likely time for which the VM is paused, not counting the copy of a GPU's memory.
    pub fn pause(&self) -> Duration {
        self.pause
    }

    /// The whole pause. `None` if the VM has a GPU, whose memory adds an unknown time.
    pub fn downtime(&self) -> Option<Duration> {
        (!self.has_gpu).then_some(self.pause)
    }

    /// What limits the total time.
    pub fn limit(&self) -> MigrationLimit {
        self.speedups.limit
    }

    /// Whether that limit is a default, and not a value of the plan.
    pub fn is_limit_assumed(&self) -> bool {
        self.speedups.is_limit_assumed
    }

    /// The link speed or transport that helps most. `None` if none saves a tenth of the time.
    pub fn remedy(&self) -> Option<MigrationRemedy> {
        self.speedups.best()
    }

    /// The limit with all remedies.
    pub fn speedups(&self) -> &Speedups {
        &self.speedups
    }
}

impl MoveOutage {
    /// The guest.
    pub fn vm(&self) -> &MovedVm {
        &self.vm
    }

    /// How it moves.
    pub fn method(&self) -> OutageMethod {
        self.method
    }

    /// The likely time for which it is down.
    pub fn downtime(&self) -> Duration {
        self.downtime
    }
}

impl OutageMethod {
    /// Its key in JSON.
    pub fn key(self) -> &'static str {
        match self {
            OutageMethod::Restart => "restart",
            OutageMethod::SavedState => "saved-state",
        }
    }
}

/// The indices of the VM groups, slowest first.
///
/// Live migrations that do not converge come first, then forced stops. Within each class, the order
/// is by total time and then by quick migration downtime.
pub fn slowest(times: &[VmTimes]) -> Vec<usize> {
    let key = |times: &VmTimes| {
        let live = times.live.map(|live| match live {
            Outcome::DoesNotConverge(_) => (2, Duration::ZERO),
            Outcome::Forced { times, .. } => (1, times.total),
            Outcome::Converged(times)
            | Outcome::Slowed { times, .. }
            | Outcome::PostCopy { times, .. } => (0, times.total),
        });
        let quick = times.quick.map_or(Duration::MAX, |quick| quick.downtime());
        (live, quick)
    };
    let keys: Vec<_> = times.iter().map(key).collect();
    let mut indices: Vec<usize> = (0..times.len()).collect();
    sort_by(&mut indices, |a, b| keys[*b].cmp(&keys[*a]));
    indices
}
