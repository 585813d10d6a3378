//! The inputs of a migration: those of one VM, and those that all VMs of a plan share.

use std::time::Duration;

use super::dirtying::Writer;
use super::disks::{DiskCopy, VmDisks};
use super::goodput;
use super::precopy::{Migration, Rest};
use super::quick::{Obstacle, Quick};
use crate::migration::Detection;
use crate::model::platform::{LiveFixed, MigrationLoop, MoveTool, Platform, SavedState};
use crate::model::{Plan, PlatformId, StorageKind, VmGroup};
use crate::settings::Setting;
use crate::settings::local_disks::replication_seconds;
use crate::settings::network::{USUAL_SPEEDS, default_streams, stream_range, usual_stream};
use crate::settings::priors::{Prior, prior};
use crate::settings::ranges::{Case, Unsure};
use crate::settings::workload::{WorkloadInForce, memory_in_use};
use crate::settings::{NetworkInForce, StorageInForce};
use crate::units::{BitRate, ByteRate, Memory, Percent, seconds};

/// The part of the permitted rest that is left when the VM stops: 13 to 150 % were seen (Proxmox task
/// logs, KubeVirt VEP 291).
const USUAL_REST: Percent = Percent::new(60);

/// The range of that part, as factors, for a guest that uses less than half of its memory. It is fitted to idle QEMU
/// guests, which stay within the downtime limit and are often far below it.
const SPARSE_REST: [f64; 2] = [0.058, 1.67];

/// How far a guest with a measured dirty rate may exceed libvirt's downtime limit. The model stops such a guest just
/// below the limit, but three of six benchmarks exceeded it, by up to this time (Jo, Cho, Egger, SoCC 2017).
const MAX_OVERRUN: Duration = Duration::from_millis(400);

/// Everything about a VM that its times depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VmInputs {
    /// Memory assigned now.
    pub assigned: Memory,
    /// Memory in use.
    pub in_use: Memory,
    /// The guest as a source of changed memory.
    pub writer: Writer,
    /// From power-on until the application answers.
    pub boot: Duration,
    /// Whether a host failure restarts it.
    pub restarts: bool,
    /// Whether it moves by a restart, never while it runs.
    pub restarts_to_move: bool,
    /// Whether it can run on no other host than its own, so that it never moves.
    pub is_bound: bool,
    /// What is left when it stops; `None`: the model says it, since all that it depends on is entered.
    pub rest: Option<Rest>,
    /// Its disks.
    pub disks: VmDisks,
    /// The downtime during which the last dirty pages are found. It grows with the assigned memory.
    pub dirty_scan: Duration,
    /// The memory that the platform sends, however little is in use.
    pub min_sent: Memory,
    /// The downtime that the least favorable case adds to `dirty_scan`.
    pub max_overrun: Duration,
}

/// Everything about a plan that all migrations have in common.
#[derive(Debug, Clone, Copy)]
pub struct Environment {
    /// The migration network.
    pub network: NetworkInForce,
    /// The shared storage.
    pub storage: StorageInForce,
    /// The platform.
    pub platform: &'static Platform,
    /// From the death of a host to the order to restart its VMs.
    pub detection: Duration,
    /// Whether the first pool consists of replicated local disks.
    pub is_replicated: bool,
    /// The time between two updates of a replica. Zero means synchronous replication.
    pub replication: Setting<Duration>,
}

impl VmInputs {
    /// The inputs of each VM of this group.
    pub fn of(group: &VmGroup, platform: PlatformId) -> VmInputs {
        let assigned = group.memory.assigned();
        let in_use = memory_in_use(group, platform).value.min(assigned);
        let workload = WorkloadInForce::of(group, platform);
        let entered = &group.workload;
        let is_described = group.memory_in_use.is_some()
            && entered.dirty_rate.is_some()
            && entered.working_set.is_some();
        let facts = platform.facts();
        let tib = assigned.bytes() / Memory::from_gib(1024).bytes();
        VmInputs {
            assigned,
            in_use,
            dirty_scan: Duration::from_millis(
                (tib * facts.downtime_per_tib.value.as_millis() as f64) as u64,
            ),
            min_sent: facts
                .min_memory_sent
                .map_or(Memory::ZERO, |min| assigned.share(min.value)),
            max_overrun: match facts.move_tool {
                MoveTool::Libvirt if entered.dirty_rate.is_some() => MAX_OVERRUN,
                _ => Duration::ZERO,
            },
            writer: Writer::of(&workload, assigned),
            boot: workload.boot.value,
            restarts: group.restarts(),
            restarts_to_move: group.restarts_to_move,
            is_bound: group.is_bound(),
            disks: VmDisks::new(group),
            rest: (!is_described).then_some(Rest {
                usual: USUAL_REST,
                of_slice: entered.dirty_rate.map(|_| of_slice(&Case::LIKELY)),
            }),
        }
    }

    /// Whether it moves while it runs, on this platform.
    pub(super) fn can_move_live(&self, platform: &Platform) -> bool {
        // These platforms move local disks only while the VM is stopped.
        let needs_shared_disks =
            matches!(platform.id, PlatformId::HyperV2008R2 | PlatformId::Ganeti);
        let must_stop = self.restarts_to_move || (self.disks.are_local && needs_shared_disks);
        platform.live_migration.value && !must_stop && !self.is_bound
    }

    /// The migration of this VM, of which all that is common to migrations is known.
    pub(super) fn migrating(&self, common: Migration) -> Migration {
        Migration {
            in_use: self.in_use,
            assigned: self.assigned,
            writer: self.writer,
            rest: self.rest,
            fixed: LiveFixed {
                resume: common.fixed.resume.saturating_add(self.dirty_scan),
                ..common.fixed
            },
            ..common
        }
    }

    /// These inputs with the values that they have in this case; the group says which are entered.
    pub fn in_case(self, group: &VmGroup, case: &Case) -> VmInputs {
        let (workload, writer) = (&group.workload, self.writer);
        let has_memory = group.memory_in_use.is_some();
        let mut in_use = if has_memory {
            case.memory_in_use(self.in_use, true)
        } else {
            case.default_memory_in_use(self.in_use, workload.profile)
        };
        let set = writer.working_set;
        let set = case.memory(Unsure::WorkingSet, set, workload.working_set.is_some());
        if !has_memory && workload.working_set.is_some() {
            in_use = in_use.max(set);
        }
        let has_rate = workload.dirty_rate.is_some();
        let rest = self.rest.map(|rest| {
            let factor = if self.in_use.times(2) < self.assigned {
                let sparse = Prior {
                    least: SPARSE_REST[0],
                    most: SPARSE_REST[1],
                    ..*prior(Unsure::Rest, false)
                };
                sparse.factor(case.share(Unsure::Rest))
            } else {
                case.factor(Unsure::Rest, false)
            };
            let part = rest.usual.hundredths() as f64 * factor;
            Rest {
                usual: Percent::from_hundredths(part as u64),
                of_slice: rest.of_slice.map(|_| of_slice(case)),
            }
        });
        // A guest that is busier than assumed also writes more to its disks.
        let has_write_rate = group.disk_write_rate.is_some();
        let write_rate = case.rate(Unsure::DirtyRate, self.disks.write_rate, has_write_rate);
        VmInputs {
            disks: VmDisks {
                write_rate,
                ..self.disks
            },
            in_use: in_use.max(self.min_sent).min(self.assigned),
            dirty_scan: case.time(Unsure::Resume, self.dirty_scan, false)
                + self
                    .max_overrun
                    .mul_f64((2.0 * case.share(Unsure::Resume) - 1.0).max(0.0)),
            writer: Writer {
                rate: case.rate(Unsure::DirtyRate, writer.rate, has_rate),
                working_set: set.min(self.assigned),
                ..writer
            },
            boot: case.time(Unsure::BootTime, self.boot, workload.boot_seconds.is_some()),
            rest,
            ..self
        }
    }
}

/// Where in a slice a limit lies is an accident: each place is as likely.
fn of_slice(case: &Case) -> Percent {
    Percent::from_hundredths(((1.0 - case.share(Unsure::Rest)) * 10_000.0) as u64)
}

impl Environment {
    /// What the migrations of this plan have in common.
    pub fn of(plan: &Plan) -> Environment {
        Environment {
            network: NetworkInForce::of(plan),
            storage: StorageInForce::of(plan),
            detection: Detection::of(plan).total(),
            platform: plan.platform_facts(),
            is_replicated: plan.storage_kind() == StorageKind::Replicated,
            replication: replication_seconds(plan).map(|time| Duration::from_secs(time.into())),
        }
    }

    /// The environment with links of this speed. Hosts with faster links have faster processors, too.
    pub fn with_links(mut self, speed: BitRate) -> Environment {
        let network = &mut self.network;
        network.link_speed.value = speed;
        if network.streams.is_default() {
            network.streams = default_streams(self.platform, network.links.value, speed).into();
        }
        if network.stream_limit.is_default() {
            let usual = usual_stream(self.platform, network.transport.value, speed);
            network.stream_limit = usual.into();
        }
        self
    }

    /// The slowest links that reach this goodput, in whole Mbit/s, or of a usual speed where only
    /// those do; `None`: none does. A cap, or what connections and processors can do, may be less at any speed.
    pub fn link_speed_for(&self, goodput: ByteRate) -> Option<BitRate> {
        let usual = USUAL_SPEEDS.map(BitRate::from_gigabits).into_iter();
        let exact = goodput::link_speed_for(&self.network, goodput)?;
        let faster = usual.filter(|speed| *speed > exact);
        let mut tried = [exact].into_iter().chain(faster);
        tried.find(|speed| goodput::alone(&self.with_links(*speed).network) >= goodput)
    }

    /// The inputs of migrations with the values that links, storage and orchestration have in this case.
    pub fn in_case(mut self, case: &Case) -> Environment {
        let network = &mut self.network;
        // A link carries no more than it does, a connection may.
        let share = case.factor(Unsure::Share, true).min(1.0);
        let share = network.share.value.hundredths() as f64 * share;
        network.share.value = Percent::from_hundredths(share as u64);
        let is_told = !network.share.is_default() || !network.stream_limit.is_default();
        let ends = stream_range(self.platform, network);
        network.stream_limit.value = network.stream_limit.value.map(|limit| {
            if is_told {
                case.speed(Unsure::Share, limit)
            } else {
                case.speed_between(Unsure::Share, limit, ends)
            }
        });
        network.compression_ratio.value = case.ratio(network.compression_ratio);
        let longest = self.platform.longest_fixed.value;
        // Above its default, the setup time is uniform. Long resume times are rare, so they are log-uniform.
        let (setup, resume) = (network.setup, network.resume);
        network.setup.value = match 2.0 * case.share(Unsure::Orchestration) - 1.0 {
            beyond if beyond > 0.0 && setup.is_default() => {
                setup.value + longest.setup.saturating_sub(setup.value).mul_f64(beyond)
            }
            _ => case.time(Unsure::Orchestration, setup.value, !setup.is_default()),
        };
        network.resume.value = match 2.0 * case.share(Unsure::Resume) - 1.0 {
            beyond if beyond > 0.0 && resume.is_default() && !resume.value.is_zero() => {
                let ratio = longest.resume.div_duration_f64(resume.value).max(1.0);
                seconds(resume.value.as_secs_f64() * libm::pow(ratio, beyond))
            }
            _ => case.time(Unsure::Resume, resume.value, !resume.is_default()),
        };
        let time = |input: Unsure, setting: Setting<Duration>| {
            case.time(input, setting.value, !setting.is_default())
        };
        network.changeover.value = time(Unsure::ChangeOver, network.changeover);
        network.guest_tick.value = time(Unsure::Tick, network.guest_tick);
        network.empty_page.value = case.number(Unsure::ZeroPages, network.empty_page) as u32;
        self.storage.write.value = case.storage(self.storage.write);
        self.storage.read.value = case.storage(self.storage.read);
        self
    }

    /// The live migration of a VM that has the links to itself, if the platform has any and the VM can.
    pub fn live(&self, vm: &VmInputs) -> Option<Migration> {
        let memory = (vm.can_move_live(self.platform)).then(|| vm.migrating(self.migration()))?;
        Some(self.with_disk_copy(vm, 1, memory))
    }

    /// The live migration of a VM that shares links and storage among `at_once` migrations.
    pub fn live_among(&self, vm: &VmInputs, at_once: u32) -> Option<Migration> {
        let memory = (vm.can_move_live(self.platform)).then(|| vm.migrating(self.migration()))?;
        let share = goodput::shared(&self.network, at_once.into());
        Some(self.with_disk_copy(vm, at_once, memory.with_goodput(share)))
    }

    fn with_disk_copy(&self, vm: &VmInputs, at_once: u32, memory: Migration) -> Migration {
        let copy = self.disk_copy(vm, at_once);
        copy.map_or(memory, |copy| copy.before(memory))
    }

    /// The copy of a VM's disks among `at_once` migrations. `None` if the storage is shared or
    /// replicated synchronously.
    pub fn disk_copy(&self, vm: &VmInputs, at_once: u32) -> Option<DiskCopy> {
        let (disks, interval) = (vm.disks, self.replication.value);
        let has_changes = (disks.have_replica || self.is_replicated) && !interval.is_zero();
        if !disks.are_local && !has_changes {
            return None;
        }
        let mut uncompressed = self.network;
        uncompressed.compression_ratio.value = Percent::HUNDRED;
        let at_once = u64::from(at_once.max(1));
        let storage = self.storage.read.value.min(self.storage.write.value);
        Some(DiskCopy {
            data: disks.data,
            write_rate: disks.write_rate,
            // On average, a migration starts halfway between two updates.
            replica_age: (!disks.are_local).then(|| interval / 2),
            network: goodput::shared(&uncompressed, at_once),
            storage: ByteRate::from_bytes_per_second(storage.bytes_per_second() / at_once),
        })
    }

    /// The time that a VM's memory in use and pending disk data need at the line rate of all links,
    /// with the likely compression of memory.
    pub fn time_at_line_rate(&self, vm: &VmInputs) -> Duration {
        let network = &self.network;
        let memory = vm.in_use.bytes() / network.compression_ratio.value.factor().max(1.0);
        let disks = self.disk_copy(vm, 1).map(|copy| copy.pending().bytes());
        let bits = 8.0 * (memory + disks.unwrap_or(0) as f64);
        let speed = network.link_speed.value.bits_per_second() as f64;
        // Round up to the next microsecond.
        seconds(bits / (speed * f64::from(network.links.value)) + 5e-7)
    }

    /// What live migrations have in common: one of a VM without memory.
    ///
    /// QEMU sends the rest without its bandwidth cap. Elsewhere the rest is sent at the goodput
    /// of the rounds: a share that a platform lifts would only shorten the downtime.
    pub(super) fn migration(&self) -> Migration {
        let (network, passes) = (&self.network, self.platform.migration_loop.value);
        let goodput = goodput::alone(network);
        let final_goodput = match passes {
            MigrationLoop::Rounds => goodput,
            MigrationLoop::Windows => goodput::uncapped(network),
        };
        Migration {
            in_use: Memory::ZERO,
            assigned: Memory::ZERO,
            writer: Writer::IDLE,
            goodput,
            final_goodput,
            rule: network.stop_rule(self.platform.stop_rule.value),
            fixed: LiveFixed {
                setup: network.setup.value,
                resume: network
                    .resume
                    .value
                    .saturating_add(network.changeover.value),
            },
            passes,
            method: network.method.value,
            compression: network.compression_ratio.value,
            delta_ratio: network.delta_ratio.value,
            tick: Some(network.guest_tick.value).filter(|tick| !tick.is_zero()),
            rises: self.platform.limit_rises.value,
            rest: None,
            zero_page: Duration::from_nanos(network.empty_page.value.into()),
        }
    }

    /// The quick migration of a VM that has the storage to itself. A guest that moves by restarting
    /// saves no state.
    pub fn quick(&self, vm: &VmInputs) -> Result<Quick, Obstacle> {
        self.quick_among(vm, 1)
    }

    /// The same, with the disk copy shared among `at_once` migrations. That copy is part of
    /// [`Quick::fixed`].
    pub fn quick_among(&self, vm: &VmInputs, at_once: u32) -> Result<Quick, Obstacle> {
        if vm.is_bound {
            return Err(Obstacle::Bound);
        }
        let (state, fixed) = match self.platform.saved_state.value {
            _ if vm.restarts_to_move => (Memory::ZERO, vm.boot),
            SavedState::Assigned => (vm.assigned, self.platform.quick_fixed.value),
            SavedState::InUse => (vm.in_use, self.platform.quick_fixed.value),
        };
        let mut quick = Quick::of(state, &self.storage, fixed)?;
        if let Some(copy) = self.disk_copy(vm, at_once) {
            // Without shared storage, the saved state crosses the network too.
            let state = seconds(state.bytes() / copy.network.bytes_per_second() as f64);
            let disks = copy.while_stopped().ok_or(Obstacle::Write)?;
            quick.read = quick.read.max(state);
            quick.fixed = quick.fixed.saturating_add(disks);
        }
        Ok(quick)
    }
}
