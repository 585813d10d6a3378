//! The inputs of a migration: those of one VM, and those that all VMs of a plan share.

use std::time::Duration;

use headroom_model::model::platform::{
    LiveOverhead, MigrationLoop, MoveTool, Platform, SavedState,
};
use headroom_model::model::{Plan, PlatformId, StorageKind, VmGroup};
use headroom_model::settings::Setting;
use headroom_model::settings::local_disks::replication_seconds;
use headroom_model::settings::network::{
    STANDARD_SPEEDS, default_stream_limit, default_streams, stream_range,
};
use headroom_model::settings::priors::{Prior, prior};
use headroom_model::settings::ranges::{Case, UncertainInput};
use headroom_model::settings::transport::TransportOption;
use headroom_model::settings::workload::{EffectiveWorkload, memory_in_use};
use headroom_model::settings::{EffectiveNetwork, EffectiveStorage};
use headroom_model::units::{BitRate, ByteRate, Memory, Percent, seconds};

use crate::Detection;
use crate::dirtying::Writer;
use crate::disks::{DiskCopy, VmDisks};
use crate::goodput;
use crate::precopy::{FinalCopyEstimate, Migration};
use crate::quick::{Obstacle, Quick};

/// The typical final copy, as a share of the largest that the stop rule allows. Observed values
/// range from 13% to 150% (Proxmox task logs, KubeVirt VEP 291).
const TYPICAL_FINAL_COPY: Percent = Percent::new(60);

/// The lowest and highest factor on that share, for a guest that uses less than half of its memory.
/// They are fitted to idle QEMU guests, which stay within the downtime limit and are often far
/// below it.
const SPARSE_FINAL_COPY_FACTORS: [f64; 2] = [0.058, 1.67];

/// How far a guest with a measured dirty rate may exceed libvirt's downtime limit. The model stops such a guest just
/// below the limit, but three of six benchmarks exceeded it, by up to this time (Jo, Cho, Egger, SoCC 2017).
const MAX_OVERRUN: Duration = Duration::from_millis(400);

/// The properties of a VM that determine its migration and restart times.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VmInputs {
    /// Memory assigned now.
    pub assigned: Memory,
    /// Memory in use.
    pub in_use: Memory,
    /// How the guest dirties its memory.
    pub writer: Writer,
    /// The time from power-on until the application responds.
    pub boot: Duration,
    /// Whether a host failure restarts it.
    pub restarts: bool,
    /// Whether it moves by a restart, never while it runs.
    pub restarts_to_move: bool,
    /// Whether it can run only on its current host, and so never moves.
    pub is_bound: bool,
    /// The assumed size of the final copy. `None` if the plan specifies enough for the model to
    /// calculate it.
    pub rest: Option<FinalCopyEstimate>,
    /// Its disks.
    pub disks: VmDisks,
    /// The downtime during which the last dirty pages are found. It grows with the assigned memory.
    pub dirty_scan: Duration,
    /// The memory that the platform sends, however little is in use.
    pub min_sent: Memory,
    /// The downtime that the least favorable case adds to `dirty_scan`.
    pub max_overrun: Duration,
}

/// The settings that all migrations of a plan share.
#[derive(Debug, Clone, Copy)]
pub struct Environment {
    /// The migration network.
    pub network: EffectiveNetwork,
    /// The shared storage.
    pub storage: EffectiveStorage,
    /// The platform.
    pub platform: &'static Platform,
    /// The time from a host failure to the order to restart its VMs.
    pub detection: Duration,
    /// Whether the first pool consists of replicated local disks.
    pub is_replicated: bool,
    /// The time between two updates of a replica. Zero means synchronous replication.
    pub replication: Setting<Duration>,
}

impl VmInputs {
    /// The inputs of each VM of this group.
    pub fn from_group(group: &VmGroup, platform: PlatformId) -> VmInputs {
        let assigned = group.memory.assigned();
        let in_use = memory_in_use(group, platform).value.min(assigned);
        let workload = EffectiveWorkload::from_group(group, platform);
        let specified = &group.workload;
        let is_fully_specified = group.memory_in_use.is_some()
            && specified.dirty_rate.is_some()
            && specified.working_set.is_some();
        let facts = platform.facts();
        let tib = assigned.bytes() / Memory::from_gib(1024).bytes();
        VmInputs {
            assigned,
            in_use,
            dirty_scan: Duration::from_millis(
                (tib * facts.downtime_per_tib.value.as_millis() as f64) as u64,
            ),
            min_sent: facts.min_memory_sent.map_or(Memory::ZERO, |min| assigned.share(min.value)),
            max_overrun: match facts.move_tool {
                MoveTool::Libvirt if specified.dirty_rate.is_some() => MAX_OVERRUN,
                _ => Duration::ZERO,
            },
            writer: Writer::from_workload(&workload, assigned),
            boot: workload.boot.value,
            restarts: group.restarts(),
            restarts_to_move: group.moves_by_restart(platform),
            is_bound: group.is_bound() && !group.is_held_by_image(),
            disks: VmDisks::new(group),
            rest: (!is_fully_specified).then_some(FinalCopyEstimate {
                usual: TYPICAL_FINAL_COPY,
                of_slice: specified.dirty_rate.map(|_| slice_fraction(&Case::LIKELY)),
            }),
        }
    }

    /// Whether the VM can migrate live on this platform.
    pub fn can_move_live(&self, platform: &Platform) -> bool {
        // These platforms move local disks only while the VM is stopped.
        let needs_shared_disks =
            matches!(platform.id, PlatformId::HyperV2008R2 | PlatformId::Ganeti);
        let must_stop = self.restarts_to_move || (self.disks.are_local && needs_shared_disks);
        platform.live_migration.value && !must_stop && !self.is_bound
    }

    /// Fills in a template from [`Environment::migration_template`] with this VM's inputs.
    pub(super) fn fill_template(&self, template: Migration) -> Migration {
        Migration {
            in_use: self.in_use,
            assigned: self.assigned,
            writer: self.writer,
            rest: self.rest,
            fixed: LiveOverhead {
                resume: template.fixed.resume.saturating_add(self.dirty_scan),
                ..template.fixed
            },
            ..template
        }
    }

    /// These inputs with the values of one sample. `group` determines which of them the plan
    /// specifies.
    pub fn in_case(self, group: &VmGroup, case: &Case) -> VmInputs {
        let (workload, writer) = (&group.workload, self.writer);
        let has_memory = group.memory_in_use.is_some();
        let mut in_use = if has_memory {
            case.memory_in_use(self.in_use, true)
        } else {
            case.default_memory_in_use(self.in_use, workload.profile)
        };
        let working_set = writer.working_set;
        let working_set =
            case.memory(UncertainInput::WorkingSet, working_set, workload.working_set.is_some());
        if !has_memory && workload.working_set.is_some() {
            in_use = in_use.max(working_set);
        }
        let has_rate = workload.dirty_rate.is_some();
        let final_copy = self.rest.map(|final_copy| {
            let factor = if self.in_use.times(2) < self.assigned {
                let sparse = Prior {
                    least: SPARSE_FINAL_COPY_FACTORS[0],
                    most: SPARSE_FINAL_COPY_FACTORS[1],
                    ..*prior(UncertainInput::Rest, false)
                };
                sparse.factor(case.quantile(UncertainInput::Rest))
            } else {
                case.factor(UncertainInput::Rest, false)
            };
            let hundredths = final_copy.usual.hundredths() as f64 * factor;
            FinalCopyEstimate {
                usual: Percent::from_hundredths(hundredths as u64),
                of_slice: final_copy.of_slice.map(|_| slice_fraction(case)),
            }
        });
        // A guest that is busier than assumed also writes more to its disks.
        let has_write_rate = group.disk_write_rate.is_some();
        let write_rate =
            case.rate(UncertainInput::DirtyRate, self.disks.write_rate, has_write_rate);
        VmInputs {
            disks: VmDisks { write_rate, ..self.disks },
            in_use: in_use.max(self.min_sent).min(self.assigned),
            dirty_scan: case.time(UncertainInput::Resume, self.dirty_scan, false)
                + self
                    .max_overrun
                    .mul_f64((2.0 * case.quantile(UncertainInput::Resume) - 1.0).max(0.0)),
            writer: Writer {
                rate: case.rate(UncertainInput::DirtyRate, writer.rate, has_rate),
                working_set: working_set.min(self.assigned),
                ..writer
            },
            boot: case.time(UncertainInput::BootTime, self.boot, workload.boot_seconds.is_some()),
            rest: final_copy,
            ..self
        }
    }
}

/// A plan with only the network of this one. Its hosts and VMs would be costly to copy.
pub(super) fn network_plan(plan: &Plan) -> Plan {
    let mut copy = Plan::empty("", plan.platform);
    copy.platform_version = plan.platform_version;
    copy.assumed.clone_from(&plan.assumed);
    copy.network.clone_from(&plan.network);
    copy
}

/// The position of the downtime limit within one of QEMU's slices. It is arbitrary, so it is
/// sampled uniformly.
fn slice_fraction(case: &Case) -> Percent {
    Percent::from_hundredths(((1.0 - case.quantile(UncertainInput::Rest)) * 10_000.0) as u64)
}

impl Environment {
    /// Collects the effective settings of a plan.
    pub fn from_plan(plan: &Plan) -> Environment {
        Environment {
            network: EffectiveNetwork::from_plan(plan),
            storage: EffectiveStorage::from_plan(plan),
            detection: Detection::from_plan(plan).total(),
            platform: plan.platform_facts(),
            is_replicated: plan.storage_kind() == StorageKind::Replicated,
            replication: replication_seconds(plan).map(|time| Duration::from_secs(time.into())),
        }
    }

    /// The plan's environment for one of its VMs, which may be unable to use the selected transport.
    #[must_use]
    pub fn for_vm(self, plan: &Plan, vm: &VmGroup) -> Environment {
        let Some(transport) = TransportOption::forced_for(plan.platform, vm) else { return self };
        let mut trial = network_plan(plan);
        if TransportOption::from_plan(plan) != transport {
            transport.apply_to(&mut trial);
        }
        Environment { network: EffectiveNetwork::from_plan(&trial), ..self }
    }

    /// The environment with links of this speed. The connection defaults follow it, because hosts
    /// with faster links also have faster CPUs.
    pub fn with_links(mut self, speed: BitRate) -> Environment {
        let network = &mut self.network;
        network.link_speed.value = speed;
        if let Some(limit) = network.bandwidth_cap.value
            && network.has_smb_limit()
            && network.share.is_default()
        {
            network.share =
                headroom_model::settings::smb::share(limit, network.links.value, speed).into();
        }
        if network.streams.is_default() && self.platform.adds_streams {
            let (transport, links) = (network.transport.value, network.links.value);
            network.streams = default_streams(self.platform, transport, links, speed).into();
        }
        if network.stream_limit.is_default() && !network.has_unencrypted_limit() {
            let default_limit = default_stream_limit(self.platform, network.transport.value, speed);
            network.stream_limit = default_limit.into();
        }
        self
    }

    /// The lowest link speed that reaches this goodput, in whole Mbit/s, or else the first standard
    /// speed that does. Returns `None` if a bandwidth cap, the connections or the CPUs prevent it
    /// at every speed.
    pub fn link_speed_for(&self, goodput: ByteRate) -> Option<BitRate> {
        let standard_speeds = STANDARD_SPEEDS.map(BitRate::from_gigabits).into_iter();
        let exact = goodput::link_speed_for(&self.network, goodput)?;
        let faster = standard_speeds.filter(|speed| *speed > exact);
        let mut candidates = [exact].into_iter().chain(faster);
        candidates.find(|speed| goodput::alone(&self.with_links(*speed).network) >= goodput)
    }

    /// This environment with the network, storage and orchestration values of one sample.
    pub fn in_case(mut self, case: &Case) -> Environment {
        let network = &mut self.network;
        // A link cannot exceed its nominal share, but a connection can be faster than assumed.
        let share = case.factor(UncertainInput::Share, true).min(1.0);
        let share = network.share.value.hundredths() as f64 * share;
        network.share.value = Percent::from_hundredths(share as u64);
        let is_specified = !network.share.is_default() || !network.stream_limit.is_default();
        let observed_range = stream_range(self.platform, network);
        network.stream_limit.value = network.stream_limit.value.map(|limit| {
            if is_specified {
                case.speed(UncertainInput::Share, limit)
            } else {
                case.speed_between(UncertainInput::Share, limit, observed_range)
            }
        });
        network.compression_ratio.value = case.ratio(network.compression_ratio);
        let longest = self.platform.longest_fixed.value;
        // Above its default, the setup time is uniform. Long resume times are rare, so they are log-uniform.
        let (setup, resume) = (network.setup, network.resume);
        network.setup.value = match 2.0 * case.quantile(UncertainInput::Orchestration) - 1.0 {
            deviation if deviation > 0.0 && setup.is_default() => {
                setup.value + longest.setup.saturating_sub(setup.value).mul_f64(deviation)
            }
            _ => case.time(UncertainInput::Orchestration, setup.value, !setup.is_default()),
        };
        network.resume.value = match 2.0 * case.quantile(UncertainInput::Resume) - 1.0 {
            deviation if deviation > 0.0 && resume.is_default() && !resume.value.is_zero() => {
                let ratio = longest.resume.div_duration_f64(resume.value).max(1.0);
                seconds(resume.value.as_secs_f64() * libm::pow(ratio, deviation))
            }
            _ => case.time(UncertainInput::Resume, resume.value, !resume.is_default()),
        };
        let time = |input: UncertainInput, setting: Setting<Duration>| {
            case.time(input, setting.value, !setting.is_default())
        };
        network.changeover.value = time(UncertainInput::ChangeOver, network.changeover);
        if let Some([shortest, pause, longest]) = &mut network.logged_pauses {
            // The outer eighths of the samples take the logged ends, which thus become the range.
            let deviation = (case.quantile(UncertainInput::Rest) - 0.5) / 0.375;
            let (end, weight) =
                (if deviation < 0.0 { shortest } else { longest }, deviation.abs().min(1.0));
            *pause = pause.mul_f64(1.0 - weight).saturating_add(end.mul_f64(weight));
        }
        network.guest_tick.value = time(UncertainInput::Tick, network.guest_tick);
        network.empty_page.value =
            case.number(UncertainInput::ZeroPages, network.empty_page) as u32;
        self.storage.write.value = case.storage(self.storage.write);
        self.storage.read.value = case.storage(self.storage.read);
        self
    }

    /// The live migration of a VM that has the links to itself. `None` if the VM cannot migrate
    /// live.
    pub fn live(&self, vm: &VmInputs) -> Option<Migration> {
        let memory_migration =
            (vm.can_move_live(self.platform)).then(|| self.memory_migration(vm))?;
        Some(self.with_disk_copy(vm, 1, memory_migration))
    }

    /// The live migration of a VM when `concurrency` migrations share links and storage.
    pub fn live_among(&self, vm: &VmInputs, concurrency: u32) -> Option<Migration> {
        let memory_migration =
            (vm.can_move_live(self.platform)).then(|| self.memory_migration(vm))?;
        let share = goodput::shared(&self.network, concurrency.into());
        Some(self.with_disk_copy(vm, concurrency, memory_migration.with_goodput(share)))
    }

    /// Logged pauses include the final copy. A VM with an entered dirty rate keeps the model, because
    /// the logs may be of quieter guests.
    fn memory_migration(&self, vm: &VmInputs) -> Migration {
        let mut migration = vm.fill_template(self.migration_template());
        if let Some([_, pause, _]) = self.network.logged_pauses
            && let Some(final_copy) =
                migration.rest.as_mut().filter(|final_copy| final_copy.of_slice.is_none())
        {
            final_copy.usual = Percent::new(0);
            migration.fixed.resume =
                pause.max(vm.dirty_scan).saturating_add(self.network.changeover.value);
        }
        migration
    }

    fn with_disk_copy(
        &self,
        vm: &VmInputs,
        concurrency: u32,
        memory_migration: Migration,
    ) -> Migration {
        let copy = self.disk_copy(vm, concurrency);
        copy.map_or(memory_migration, |copy| copy.prepend_to(memory_migration))
    }

    /// The copy of a VM's disks during `concurrency` concurrent migrations. `None` if the storage
    /// is shared or replicated synchronously.
    pub fn disk_copy(&self, vm: &VmInputs, concurrency: u32) -> Option<DiskCopy> {
        let (disks, interval) = (vm.disks, self.replication.value);
        let has_changes = (disks.have_replica || self.is_replicated) && !interval.is_zero();
        if !disks.are_local && !has_changes {
            return None;
        }
        let mut uncompressed = self.network;
        uncompressed.compression_ratio.value = Percent::HUNDRED;
        let concurrency = u64::from(concurrency.max(1));
        let storage = self.storage.read.value.min(self.storage.write.value);
        Some(DiskCopy {
            data: disks.data,
            write_rate: disks.write_rate,
            // On average, a migration starts halfway between two updates.
            replica_age: (!disks.are_local).then(|| interval / 2),
            network: goodput::shared(&uncompressed, concurrency),
            storage: ByteRate::from_bytes_per_second(storage.bytes_per_second() / concurrency),
        })
    }

    /// The time that a VM's memory in use and pending disk data need at the line rate of all links,
    /// with the likely compression of memory.
    pub(crate) fn time_at_line_rate(&self, vm: &VmInputs) -> Duration {
        let network = &self.network;
        let memory = vm.in_use.bytes() / network.compression_ratio.value.factor().max(1.0);
        let disks = self.disk_copy(vm, 1).map(|copy| copy.pending().bytes());
        let bits = 8.0 * (memory + disks.unwrap_or(0) as f64);
        let speed = network.link_speed.value.bits_per_second() as f64;
        // Round up to the next microsecond.
        seconds(bits / (speed * f64::from(network.links.value)) + 5e-7)
    }

    /// The inputs that all live migrations share, as the migration of a VM without memory.
    ///
    /// QEMU lifts its bandwidth cap for the final copy. Other platforms are assumed to keep the
    /// goodput of the rounds, which is conservative because lifting a limit would only shorten the
    /// downtime.
    pub(super) fn migration_template(&self) -> Migration {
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
            fixed: LiveOverhead {
                setup: network.setup.value,
                resume: network.resume.value.saturating_add(network.changeover.value),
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

    /// Like [`Self::quick`], but the disk copy shares its bandwidth among `concurrency` migrations.
    /// That copy is part of [`Quick::fixed`].
    pub fn quick_among(&self, vm: &VmInputs, concurrency: u32) -> Result<Quick, Obstacle> {
        if vm.is_bound {
            return Err(Obstacle::Bound);
        }
        let (state, fixed) = match self.platform.saved_state.value {
            _ if vm.restarts_to_move || self.platform.is_kubevirt() => (Memory::ZERO, vm.boot),
            SavedState::Assigned => (vm.assigned, self.platform.quick_fixed.value),
            SavedState::InUse => (vm.in_use, self.platform.quick_fixed.value),
        };
        let mut quick = Quick::new(state, &self.storage, fixed)?;
        if let Some(copy) = self.disk_copy(vm, concurrency) {
            // Without shared storage, the saved state crosses the network too.
            let state_transfer = seconds(state.bytes() / copy.network.bytes_per_second() as f64);
            let disk_copy_time = copy.while_stopped().ok_or(Obstacle::Write)?;
            quick.read = quick.read.max(state_transfer);
            quick.fixed = quick.fixed.saturating_add(disk_copy_time);
        }
        Ok(quick)
    }
}
