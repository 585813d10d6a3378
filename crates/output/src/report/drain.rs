//! Closed-form estimate of the time to empty a host, for `answers.migration.hosts`.
//!
//! With N concurrent live migrations over links of goodput B:
//!
//! T = Σ sentᵢ / B + ⌈n / N⌉ · fixed
//!
//! where n is the number of VMs, sentᵢ is the memory that VM i sends at a goodput of B / N, and
//! fixed is the longest setup and resume time. Quick migrations share the storage throughput in the
//! same way.
//!
//! Invariant: the estimate ignores the order of the VMs and the capacity of the target hosts, so it
//! takes linear time and never claims that the VMs fit. [`crate::migration::schedule`] simulates
//! both.

use std::time::Duration;

use headroom_assess::assess::Assessment;
use headroom_migration::precopy::{Migration, outcome};
use headroom_migration::{Environment, Quick, VmInputs, goodput};
use headroom_model::model::{Plan, Power};
use headroom_model::units::{ByteRate, Memory, seconds};

/// The estimate for one migration method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Drain {
    /// The time until the last VM that moves runs on another host.
    pub time: Duration,
    /// The number of VMs that move.
    pub moved: u64,
    /// The number of VMs that cannot use this method, or do not converge while sharing the links.
    pub stay: u64,
    /// The longest downtime of a VM that moves.
    pub longest_downtime: Duration,
    /// Memory sent, or written to state files.
    pub sent: Memory,
}

/// The estimates for both migration methods.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Drains {
    /// By live migration; `None` if the platform has none.
    pub live: Option<Drain>,
    /// By saving and restoring.
    pub quick: Drain,
}

/// Estimates the drain of the running VMs from each host in service, by host name.
pub(crate) fn estimate_each(plan: &Plan, assessment: &Assessment) -> Vec<(String, Drains)> {
    let cluster = &assessment.cluster;
    // The running VMs of each host, as `(group index, count)`.
    let mut running: Vec<Vec<(usize, u64)>> = vec![Vec::new(); cluster.hosts.len()];
    for vm in &cluster.vms {
        let is_running = plan.vms.get(vm.group).is_some_and(|group| group.power == Power::Running);
        let host = vm.unit.and_then(|unit| assessment.placement.host_of(unit));
        let Some(host) = host.filter(|_| is_running) else {
            continue;
        };
        // The VMs of a group are consecutive.
        let groups = &mut running[host.position()];
        match groups.last_mut() {
            Some((group, count)) if *group == vm.group => *count += 1,
            _ => groups.push((vm.group, 1)),
        }
    }
    let environment = Environment::from_plan(plan);
    let hosts = cluster.hosts_in_service();
    hosts
        .map(|host| {
            let drains = estimate(plan, &environment, &running[host.position()]);
            (cluster.host_name(host), drains)
        })
        .collect()
}

/// Estimates the drain of `(group index, count)` VMs. Indices outside the plan are ignored.
pub fn estimate(plan: &Plan, environment: &Environment, on_host: &[(usize, u64)]) -> Drains {
    let (mut live_vms, mut quick_vms, mut unsupported_count) = (Vec::new(), Vec::new(), 0u64);
    let total = (on_host.iter()).fold(0u64, |sum, (_, count)| sum.saturating_add(*count));
    let concurrent = total.min(environment.network.concurrent.value.into()) as u32;
    for &(group, count) in on_host {
        let Some(group) = plan.vms.get(group) else {
            continue;
        };
        let vm = VmInputs::from_group(group, plan.platform);
        quick_vms.push((environment.quick_among(&vm, concurrent).ok(), count));
        match environment.for_vm(plan, group).live_among(&vm, concurrent) {
            Some(migration) => live_vms.push((migration, count)),
            None => unsupported_count = unsupported_count.saturating_add(count),
        }
    }
    let max_concurrent = environment.network.concurrent.value;
    let total_goodput = |migrations| goodput::together(&environment.network, migrations);
    Drains {
        live: environment.platform.live_migration.value.then(|| {
            let mut drain = estimate_live(&live_vms, total_goodput, max_concurrent);
            drain.stay = drain.stay.saturating_add(unsupported_count);
            drain
        }),
        quick: estimate_quick(&quick_vms, max_concurrent),
    }
}

/// Estimates a drain by live migration, from `(migration, VM count)` pairs. `total_goodput` maps a
/// number of concurrent migrations to their combined goodput.
pub(crate) fn estimate_live(
    vms: &[(Migration, u64)],
    total_goodput: impl Fn(u64) -> ByteRate,
    max_concurrent: u32,
) -> Drain {
    let count = vms.iter().fold(0u64, |sum, (_, n)| sum.saturating_add(*n));
    let concurrent = u64::from(max_concurrent.max(1)).min(count.max(1));
    let goodput = total_goodput(concurrent);
    let share = ByteRate::from_bytes_per_second(goodput.bytes_per_second() / concurrent);
    let mut totals = DrainTotals::default();
    for (migration, count) in vms {
        // No goodput means that disk writes outrun their copy, whatever the share.
        let is_stalled = migration.goodput.bytes_per_second() == 0;
        let migration = migration.with_goodput(if is_stalled { migration.goodput } else { share });
        match outcome(&migration).times() {
            Some(times) => {
                let fixed = migration.fixed.setup.saturating_add(migration.fixed.resume);
                let transfer_seconds =
                    times.sent.bytes() / goodput.bytes_per_second().max(1) as f64;
                totals.add(*count, times.sent, transfer_seconds, fixed, times.downtime);
            }
            None => totals.drain.stay = totals.drain.stay.saturating_add(*count),
        }
    }
    totals.finish(concurrent)
}

/// Estimates a drain by saving and restoring. `None` stands for VMs whose state cannot be saved.
pub(crate) fn estimate_quick(vms: &[(Option<Quick>, u64)], max_concurrent: u32) -> Drain {
    let mut totals = DrainTotals::default();
    for (quick, count) in vms {
        match quick {
            Some(quick) => {
                let transfer_seconds = quick.transfer().as_secs_f64();
                totals.add(*count, quick.state, transfer_seconds, quick.fixed, quick.downtime());
            }
            None => totals.drain.stay = totals.drain.stay.saturating_add(*count),
        }
    }
    totals.finish(u64::from(max_concurrent.max(1)))
}

/// Accumulates the terms of the module's formula.
#[derive(Default)]
struct DrainTotals {
    drain: Drain,
    transfer_seconds: f64,
    /// The longest fixed overhead of any migration. It is counted once per wave.
    fixed: Duration,
}

impl DrainTotals {
    /// Adds `count` identical migrations. The other arguments are per VM.
    fn add(
        &mut self,
        count: u64,
        sent: Memory,
        transfer_seconds: f64,
        fixed: Duration,
        downtime: Duration,
    ) {
        if count == 0 {
            return;
        }
        self.transfer_seconds += transfer_seconds * count as f64;
        self.fixed = self.fixed.max(fixed);
        self.drain.moved = self.drain.moved.saturating_add(count);
        self.drain.sent = self.drain.sent.plus(sent.times(count));
        self.drain.longest_downtime = self.drain.longest_downtime.max(downtime);
    }

    fn finish(self, concurrent: u64) -> Drain {
        let waves = self.drain.moved.div_ceil(concurrent.max(1));
        let fixed = waves as f64 * self.fixed.as_secs_f64();
        Drain { time: seconds(self.transfer_seconds + fixed), ..self.drain }
    }
}
