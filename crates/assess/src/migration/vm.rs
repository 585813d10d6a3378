//! What does one VM bring to a migration, and what does the plan bring to all of them?

use std::time::Duration;

use super::dirtying::Writer;
use super::goodput;
use super::precopy::{Migration, Rest};
use super::quick::{Obstacle, Quick};
use crate::migration::Detection;
use crate::model::platform::{LiveFixed, MigrationLoop, Platform, SavedState};
use crate::model::{Plan, PlatformId, VmGroup};
use crate::settings::Setting;
use crate::settings::network::{USUAL_SPEEDS, stream_ends, usual_stream};
use crate::settings::ranges::{Case, Unsure};
use crate::settings::workload::{WorkloadInForce, memory_in_use};
use crate::settings::{NetworkInForce, StorageInForce};
use crate::units::{BitRate, ByteRate, Memory, Percent};

/// The part of the permitted rest that is left when the VM stops: 13 to 150 % were seen (Proxmox task
/// logs, KubeVirt VEP 291).
const USUAL_REST: Percent = Percent::new(60);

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
        VmInputs {
            assigned,
            in_use,
            writer: Writer::of(&workload, assigned),
            boot: workload.boot.value,
            restarts: group.restarts(),
            restarts_to_move: group.restarts_to_move,
            is_bound: group.is_bound(),
            rest: (!is_described).then_some(Rest {
                usual: USUAL_REST,
                of_slice: entered.dirty_rate.map(|_| of_slice(&Case::LIKELY)),
            }),
        }
    }

    /// Whether it moves while it runs, on this platform.
    pub(super) fn can_move_live(&self, platform: &Platform) -> bool {
        platform.live_migration.value && !self.restarts_to_move && !self.is_bound
    }

    /// The migration of this VM, of which all that is common to migrations is known.
    pub(super) fn migrating(&self, common: Migration) -> Migration {
        Migration {
            in_use: self.in_use,
            assigned: self.assigned,
            writer: self.writer,
            rest: self.rest,
            ..common
        }
    }

    /// These inputs with the values that they have in this case; the group says which are entered.
    pub fn in_case(self, group: &VmGroup, case: &Case) -> VmInputs {
        let (workload, writer) = (&group.workload, self.writer);
        let has_memory = group.memory_in_use.is_some();
        let mut in_use = case.memory_in_use(self.in_use, has_memory);
        let set = writer.working_set;
        let set = case.memory(Unsure::WorkingSet, set, workload.working_set.is_some());
        if !has_memory && workload.working_set.is_some() {
            in_use = in_use.max(set);
        }
        let has_rate = workload.dirty_rate.is_some();
        let rest = self.rest.map(|rest| {
            let part = rest.usual.hundredths() as f64 * case.factor(Unsure::Rest, false);
            Rest {
                usual: Percent::from_hundredths(part as u64),
                of_slice: rest.of_slice.map(|_| of_slice(case)),
            }
        });
        VmInputs {
            in_use: in_use.min(self.assigned),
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
        }
    }

    /// The environment with links of this speed. Hosts with faster links have faster processors, too.
    pub fn with_links(mut self, speed: BitRate) -> Environment {
        let network = &mut self.network;
        network.link_speed.value = speed;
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
        let [least, most] = stream_ends(self.platform, network.transport.value);
        let ends = [least, most.min(network.link_speed.value)];
        network.stream_limit.value = network.stream_limit.value.map(|limit| {
            if is_told {
                case.speed(Unsure::Share, limit)
            } else {
                case.speed_between(Unsure::Share, limit, ends)
            }
        });
        network.compression_ratio.value = case.ratio(network.compression_ratio);
        let longest = self.platform.longest_fixed.value;
        let around = |input: Unsure, setting: Setting<Duration>, longest: Duration| {
            let beyond = 2.0 * case.share(input) - 1.0;
            if setting.is_default() && beyond > 0.0 {
                setting.value + longest.saturating_sub(setting.value).mul_f64(beyond)
            } else {
                case.time(input, setting.value, !setting.is_default())
            }
        };
        network.setup.value = around(Unsure::Orchestration, network.setup, longest.setup);
        network.resume.value = around(Unsure::Resume, network.resume, longest.resume);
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
        vm.can_move_live(self.platform)
            .then(|| vm.migrating(self.migration()))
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

    /// The quick migration of a VM that has the storage to itself. What moves by a restart saves nothing:
    /// it starts anew.
    pub fn quick(&self, vm: &VmInputs) -> Result<Quick, Obstacle> {
        if vm.is_bound {
            return Err(Obstacle::Bound);
        }
        if vm.restarts_to_move {
            return Quick::of(Memory::ZERO, &self.storage, vm.boot);
        }
        let state = match self.platform.saved_state.value {
            SavedState::Assigned => vm.assigned,
            SavedState::InUse => vm.in_use,
        };
        Quick::of(state, &self.storage, self.platform.quick_fixed.value)
    }
}
