//! Discrete-event simulation of a boot storm, in which concurrent boots share storage and cores.
//!
//! An uncontended boot takes time b, of which a share f waits for storage and the rest for CPU. It
//! reads R bytes, so its read demand is r = R / (f·b) bytes per second. With concurrent boots,
//!
//! ```text
//! X = max(1, Σ r on the host / host read rate, Σ r on all hosts / storage read rate)
//! Y = max(1, boots on the host / cores of the host)
//! ```
//!
//! and a boot advances at 1 / (f·X + (1 − f)·Y) of its uncontended speed. Invariant: speeds are
//! constant between events (a power-on or the end of a boot), and never exceed the uncontended
//! speed.
//!
//! Assumptions:
//! 1. A boot keeps one core busy. VMs that are already running do not compete for cores.
//! 2. f and R are the same for every VM, and r is capped at the available read rate.
//! 3. Each host starts its VMs in priority order, a limited number at a time. A VM frees its slot
//!    when it has booted, or at power-on if its boot time is zero.
//! 4. A host does not wait for higher-priority VMs on other hosts.

use std::time::Duration;

use headroom_model::units::{ByteRate, seconds};

/// A VM to be started.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Boot {
    /// The index of the host that starts the VM.
    pub host: usize,
    /// The boot time without contention.
    pub alone: Duration,
}

/// The resources and parameters that concurrent boots share.
#[derive(Debug, Clone, PartialEq)]
pub struct BootResources {
    /// The maximum number of concurrent starts on one host.
    pub at_once: u32,
    /// The time from leaving the start queue to power-on.
    pub start_up: Duration,
    /// Cores of each host.
    pub cores: Vec<u32>,
    /// The share of an uncontended boot that waits for storage, from 0 to 1.
    pub storage_share: f64,
    /// The bytes read per boot.
    pub read: f64,
    /// The maximum read rate of one host.
    pub host_read: ByteRate,
    /// The maximum read rate of the storage, across all hosts.
    pub storage_read: ByteRate,
}

/// The start and end of a VM's boot, measured from the restart order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BootTimes {
    /// The time at which the VM leaves the start queue.
    pub begins: Duration,
    /// The time at which the VM is up.
    pub answers: Duration,
}

/// The reason that no VM can restart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NeverStarts {
    /// The limit on concurrent starts is zero.
    NoStarts,
    /// Nothing can be read from storage.
    NoStorage,
    /// The cluster has lost quorum and stops.
    NoMajority,
    /// The VMs' disks are unavailable.
    NoData,
}

/// A boot in progress.
struct ActiveBoot {
    /// The index in `boots`.
    boot: usize,
    /// Seconds until power-on.
    until_power_on: f64,
    /// The remaining boot time in seconds, at uncontended speed.
    remaining: f64,
    start_time: f64,
    /// The requested read rate in bytes per second.
    read_demand: f64,
}

/// Simulates the boots and returns their times in the same order. Each host starts its VMs in the
/// order given.
pub fn simulate(boots: &[Boot], resources: &BootResources) -> Result<Vec<BootTimes>, NeverStarts> {
    if boots.is_empty() {
        return Ok(Vec::new());
    }
    if resources.at_once == 0 {
        return Err(NeverStarts::NoStarts);
    }
    let uses_storage = resources.read > 0.0 && resources.storage_share > 0.0;
    let max_read_rate = resources.host_read.min(resources.storage_read);
    if uses_storage && max_read_rate.bytes_per_second() == 0 {
        return Err(NeverStarts::NoStorage);
    }
    let mut started =
        vec![BootTimes { begins: Duration::ZERO, answers: Duration::ZERO }; boots.len()];
    let host_count = boots.iter().map(|boot| boot.host + 1).max().unwrap_or(0);
    let mut queues: Vec<Vec<usize>> = vec![Vec::new(); host_count];
    for (index, boot) in boots.iter().enumerate().rev() {
        queues[boot.host].push(index);
    }
    let mut used_slots = vec![0u32; host_count];
    let (mut now, mut active) = (0.0, Vec::new());
    loop {
        for (host, queue) in queues.iter_mut().enumerate() {
            while used_slots[host] < resources.at_once
                && let Some(boot) = queue.pop()
            {
                used_slots[host] += 1;
                active.push(resources.begin(boot, &boots[boot], now, uses_storage));
            }
        }
        if active.is_empty() {
            break;
        }
        now += advance(boots, resources, &mut active);
        active.retain(|vm| {
            let done = vm.until_power_on <= 0.0 && vm.remaining <= 0.0;
            if done {
                used_slots[boots[vm.boot].host] -= 1;
                started[vm.boot] =
                    BootTimes { begins: seconds(vm.start_time), answers: seconds(now) };
            }
            !done
        });
    }
    Ok(started)
}

/// Advances to the next event and returns the elapsed seconds. The timer that expires first is set
/// to exactly zero, so rounding cannot stall the simulation.
fn advance(boots: &[Boot], resources: &BootResources, active: &mut [ActiveBoot]) -> f64 {
    let factors: Vec<f64> = slowdown_factors(boots, resources, active);
    let times_to_event: Vec<f64> = active
        .iter()
        .zip(&factors)
        .map(
            |(vm, factor)| {
                if vm.until_power_on > 0.0 { vm.until_power_on } else { vm.remaining * factor }
            },
        )
        .collect();
    let step = times_to_event.iter().copied().fold(f64::INFINITY, f64::min);
    for ((vm, factor), time_to_event) in active.iter_mut().zip(factors).zip(times_to_event) {
        let (remaining, progress) = if vm.until_power_on > 0.0 {
            (&mut vm.until_power_on, step)
        } else {
            (&mut vm.remaining, step / factor)
        };
        *remaining = if time_to_event <= step { 0.0 } else { *remaining - progress };
    }
    step
}

/// The current slowdown of each active boot, f·X + (1 − f)·Y.
fn slowdown_factors(boots: &[Boot], resources: &BootResources, active: &[ActiveBoot]) -> Vec<f64> {
    let host_count = boots.iter().map(|boot| boot.host + 1).max().unwrap_or(0);
    let (mut demand, mut boot_counts) = (vec![0.0; host_count], vec![0u32; host_count]);
    let booting = |vm: &&ActiveBoot| vm.until_power_on <= 0.0;
    for vm in active.iter().filter(booting) {
        let host = boots[vm.boot].host;
        demand[host] += vm.read_demand;
        boot_counts[host] += 1;
    }
    let total_demand: f64 = demand.iter().sum();
    let load = |demand: f64, rate: ByteRate| {
        if demand > 0.0 { demand / rate.bytes_per_second() as f64 } else { 0.0 }
    };
    let storage_load = load(total_demand, resources.storage_read);
    active
        .iter()
        .map(|vm| {
            let host = boots[vm.boot].host;
            let cores = resources.cores.get(host).copied().unwrap_or(0).max(1);
            let storage_factor = storage_load.max(load(demand[host], resources.host_read)).max(1.0);
            let cpu_factor = (f64::from(boot_counts[host]) / f64::from(cores)).max(1.0);
            resources.storage_share * storage_factor + (1.0 - resources.storage_share) * cpu_factor
        })
        .collect()
}

impl BootResources {
    /// The initial state of a boot that leaves the queue at `now`.
    fn begin(&self, boot: usize, spec: &Boot, now: f64, uses_storage: bool) -> ActiveBoot {
        let solo_seconds = spec.alone.as_secs_f64();
        let max_read_rate = self.host_read.min(self.storage_read).bytes_per_second() as f64;
        ActiveBoot {
            boot,
            until_power_on: self.start_up.as_secs_f64(),
            remaining: solo_seconds,
            start_time: now,
            read_demand: if uses_storage && solo_seconds > 0.0 {
                (self.read / (self.storage_share * solo_seconds)).min(max_read_rate)
            } else {
                0.0
            },
        }
    }
}
