//! The stages of each VM's move during a drain, and the resources that they use.
//!
//! `mobility` chooses the method. A live migration must converge at the host's full concurrency, and
//! the data sent is calculated for that smallest share, so the time is not understated. Local disks,
//! or the changes since their last replication, are copied first.
//!
//! Invariant: a move depends only on the VM's shape and the concurrency, not on its hosts or its
//! start time, so it can be cached.

use std::time::Duration;

use headroom_migration::mobility::{Mobility, MoveKind, QuickReason};
use headroom_migration::precopy::outcome;
use headroom_migration::{VmInputs, goodput};
use headroom_model::base::Interner;
use headroom_model::model::Plan;
use headroom_model::settings::ranges::Case;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{ByteRate, seconds};
use headroom_solver::cluster::{Cluster, VmIndex};

use super::Environment;

/// One phase of a move.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    /// A fixed delay that uses no shared resource.
    Wait(Duration),
    /// A network transfer, with its bytes, the goodput of one migration alone, and the total
    /// goodput of all concurrent migrations.
    Send(u64, ByteRate, ByteRate),
    /// The source writes this many bytes to storage with this throughput.
    Write(u64, ByteRate),
    /// The target reads this many bytes from storage with this throughput.
    Read(u64, ByteRate),
}

/// How a VM moves, in stages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct StagedMove {
    pub(super) kind: MoveKind,
    pub(super) stages: [Stage; 4],
    /// `None` if the VM is down for the whole move.
    pub(super) downtime: Option<Duration>,
    pub(super) bytes: u64,
}

/// Determines how each VM moves. VMs are grouped by [`Shape`], so that callers can cache the
/// results.
pub(super) struct MoveModel<'a> {
    cluster: &'a Cluster,
    environment: Environment,
    /// The environment of the VMs that cannot use the selected transport.
    fallback: Environment,
    shapes: Vec<Shape>,
    /// The index in `shapes` for each VM group.
    shape_by_group: Vec<u32>,
}

/// The properties of a VM that determine its move.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Shape {
    inputs: VmInputs,
    mobility: Mobility,
    falls_back: bool,
}

/// The index of the last stage. In a live migration, it begins once all memory is copied.
pub(super) const RESUME_STAGE: usize = 3;
const EMPTY_STAGE: Stage = Stage::Wait(Duration::ZERO);

impl<'a> MoveModel<'a> {
    /// Creates the model for a plan, with the input values of this case.
    pub(super) fn from_plan(plan: &Plan, cluster: &'a Cluster, case: &Case) -> MoveModel<'a> {
        let falls_back = |group| TransportOption::forced_for(plan.platform, group).is_some();
        let usual = Environment::from_plan(plan);
        let environment = usual.in_case(case);
        let fallback = plan.vms.iter().find(|group| falls_back(group));
        let fallback = fallback.map_or(environment, |vm| usual.for_vm(plan, vm).in_case(case));
        let mut shapes = Interner::default();
        let shape_by_group = plan.vms.iter().map(|group| {
            let shape = Shape {
                inputs: VmInputs::from_group(group, plan.platform).in_case(group, case),
                mobility: Mobility::in_drain(group, plan.platform).managed_as(plan),
                falls_back: falls_back(group),
            };
            shapes.insert_full(shape).0 as u32
        });
        let shape_by_group = shape_by_group.collect();
        MoveModel {
            cluster,
            environment,
            fallback,
            shape_by_group,
            shapes: shapes.into_iter().collect(),
        }
    }

    /// Lets the VMs that the platform's drain would save migrate live.
    pub(super) fn prefer_live(&mut self) {
        for shape in &mut self.shapes {
            shape.mobility = shape.mobility.before_drain();
        }
    }

    /// How a VM of each shape moves when it is alone.
    pub(super) fn kinds(&self) -> Vec<Option<MoveKind>> {
        self.shapes.iter().map(|shape| Some(self.choose_move(shape, 1)?.kind)).collect()
    }

    /// The number of distinct shapes.
    pub(super) fn shape_count(&self) -> usize {
        self.shapes.len()
    }

    /// The move of a shape when `concurrency` migrations share the links. `None` if it cannot move.
    pub(super) fn staged_move(&self, shape: usize, concurrency: u32) -> Option<StagedMove> {
        self.choose_move(self.shapes.get(shape)?, concurrency)
    }

    /// The position of a VM's shape.
    pub(super) fn shape(&self, vm: VmIndex) -> usize {
        let group = self.cluster.vms[vm].group;
        self.shape_by_group.get(group).map_or(0, |shape| *shape as usize)
    }

    /// How long a VM takes to start.
    pub(super) fn boot_time(&self, vm: VmIndex) -> Duration {
        let shape = self.shapes.get(self.shape(vm));
        shape.map_or(Duration::ZERO, |shape| {
            if shape.mobility.is_stopped() { Duration::ZERO } else { shape.inputs.boot }
        })
    }

    /// Whether a VM is running, so that a shutdown counts as downtime.
    pub(super) fn is_running(&self, vm: VmIndex) -> bool {
        let shape = self.shapes.get(self.shape(vm));
        shape.is_some_and(|shape| !shape.mobility.is_stopped())
    }

    fn choose_move(&self, shape: &Shape, concurrency: u32) -> Option<StagedMove> {
        let inputs = &shape.inputs;
        let live = self.live(shape, concurrency);
        let finishes_live =
            inputs.can_move_live(self.environment.platform).then_some(live.is_some());
        let obstacle = self.environment.quick_among(inputs, concurrency).err();
        match shape.mobility.choose(finishes_live, obstacle) {
            MoveKind::Live => live,
            MoveKind::Quick(reason) => self.quick(inputs, reason, concurrency),
            MoveKind::Stopped => self.stopped(inputs, concurrency),
            MoveKind::ShutDown(_) => None,
        }
    }

    fn stopped(&self, inputs: &VmInputs, concurrency: u32) -> Option<StagedMove> {
        let copy = self.environment.disk_copy(inputs, concurrency);
        let time = copy.map_or(Some(Duration::ZERO), |copy| copy.while_stopped())?;
        Some(StagedMove {
            kind: MoveKind::Stopped,
            stages: [EMPTY_STAGE, EMPTY_STAGE, EMPTY_STAGE, Stage::Wait(time)],
            downtime: Some(Duration::ZERO),
            bytes: 0,
        })
    }

    fn live(&self, shape: &Shape, concurrency: u32) -> Option<StagedMove> {
        let environment = if shape.falls_back { &self.fallback } else { &self.environment };
        let migration = environment.live_among(&shape.inputs, concurrency)?;
        let copy = environment.disk_copy(&shape.inputs, concurrency);
        let concurrency = u64::from(concurrency.max(1));
        let network = &environment.network;
        let total_goodput = goodput::together(network, concurrency);
        let share = ByteRate::from_bytes_per_second(total_goodput.bytes_per_second() / concurrency);
        let times = outcome(&migration).times()?;
        let setup = network.setup.value;
        // The disk copy and the mirrored writes use the links as memory does.
        let disk_bytes = copy.map_or(0.0, |copy| {
            let copying = migration.fixed.setup.saturating_sub(setup);
            let mirroring =
                (times.total.saturating_sub(times.downtime)).saturating_sub(migration.fixed.setup);
            copying.as_secs_f64() * copy.rate().bytes_per_second() as f64
                + mirroring.as_secs_f64() * copy.write_rate.bytes_per_second() as f64
        });
        let bytes = (times.sent.kib().saturating_mul(1024)).saturating_add(disk_bytes as u64);
        // Some time is not explained by sending, such as the scan for zero pages in a large, mostly
        // unused VM.
        let send_seconds = bytes as f64 / (share.bytes_per_second() as f64).max(1.0);
        let fixed = setup.saturating_add(migration.fixed.resume);
        let extra_time = times.total.saturating_sub(fixed).saturating_sub(seconds(send_seconds));
        let extra_time = Duration::from_millis(extra_time.as_millis() as u64);
        // Without goodput, only a migration that sends nothing can finish.
        (share.bytes_per_second() > 0 || bytes == 0).then_some(StagedMove {
            kind: MoveKind::Live,
            stages: [
                Stage::Wait(setup),
                Stage::Wait(extra_time),
                Stage::Send(bytes, goodput::alone(network), total_goodput),
                Stage::Wait(migration.fixed.resume),
            ],
            downtime: Some(times.downtime),
            bytes,
        })
    }

    fn quick(
        &self,
        inputs: &VmInputs,
        reason: QuickReason,
        concurrency: u32,
    ) -> Option<StagedMove> {
        let quick = self.environment.quick_among(inputs, concurrency).ok()?;
        let bytes = quick.state.kib().saturating_mul(1024);
        let storage = &self.environment.storage;
        // The time that the network adds to reading the state from another host's local storage.
        let local_read_time = seconds(bytes as f64 / storage.read.value.bytes_per_second() as f64);
        let fixed = quick.fixed.saturating_add(quick.read.saturating_sub(local_read_time));
        Some(StagedMove {
            kind: MoveKind::Quick(reason),
            stages: [
                EMPTY_STAGE,
                Stage::Write(bytes, storage.write.value),
                Stage::Read(bytes, storage.read.value),
                Stage::Wait(fixed),
            ],
            downtime: None,
            bytes,
        })
    }
}
