//! Derivations of a VM's migration times: formulas, inputs and sources.
//!
//! Each function takes the index of a VM group in the plan. It returns `None` if there is no such
//! group, or if the platform lacks that kind of migration.
//!
//! Symbols in the formulas: S is the size of the saved state, V₀ the memory in use, D the dirty
//! rate, W the working set, and u(T) the memory dirtied in time T. B is the goodput (payload rate)
//! while the VM runs, and C that of the final copy. The formulas are only text, so update them when
//! the model changes.

use std::time::Duration;

use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::platform::{MigrationLoop, SavedState, StopRule};
use headroom_model::model::{MigrationMethod, Plan, VmGroup};
use headroom_model::settings::local_disks::{disk_data, disk_write_rate};
use headroom_model::settings::workload::{EffectiveWorkload, memory_in_use};
use headroom_model::settings::{Origin, Setting};
use headroom_model::units::{Percent, count, duration};

use crate::disks::DiskCopy;
use crate::precopy::{Limit, Migration, Outcome, StallReason, Times, remedy};
use crate::vm::{Environment, VmInputs};
use crate::{goodput, precopy};

/// Explains the downtime of quick migration.
pub fn quick(plan: &Plan, group: usize) -> Option<Explanation> {
    let group = plan.vms.get(group)?;
    let environment = Environment::from_plan(plan);
    let vm = VmInputs::from_group(group, plan.platform);
    let (storage, platform) = (environment.storage, environment.platform);
    let quick = environment.quick(&vm);
    let state = match platform.saved_state.value {
        SavedState::Assigned => Input::new("S", vm.assigned, "assigned memory of the VM"),
        SavedState::InUse => Input::new("S", vm.in_use, memory_in_use(group, plan.platform).origin),
    };
    let mut explanation = Explanation {
        title: "Quick migration downtime".to_owned(),
        result: match quick {
            Ok(quick) => duration(quick.downtime()),
            Err(reason) => reason.to_string(),
        },
        formula: "S / write + S / read + pause, move and resume".to_owned(),
        inputs: vec![
            state,
            Setting::from(platform.saved_state)
                .map(saved_state)
                .input("what a saved state contains"),
            storage.write.input("write"),
            storage.read.input("read"),
            Setting::from(platform.quick_fixed).map(duration).input("pause, move and resume"),
        ],
        source: "save, move, restore; measured with QEMU 7.2 to within 1.2%".to_owned(),
    };
    if let Some(copy) = environment.disk_copy(&vm, 1) {
        explanation.formula += " + disk copy, with the read rate limited to the network rate";
        let time = copy.while_stopped();
        let inputs = disk_inputs(group, &copy, time, "data to copy / copy rate");
        explanation.inputs.extend(inputs);
    }
    Some(explanation)
}

/// Explains the total time and downtime of live migration.
pub fn live(plan: &Plan, group: usize) -> Option<Explanation> {
    let group = plan.vms.get(group)?;
    let environment = Environment::from_plan(plan).for_vm(plan, group);
    let vm = VmInputs::from_group(group, plan.platform);
    let migration = environment.live(&vm)?;
    let mut inputs = vm_inputs(plan, group, &migration);
    inputs.extend(network_inputs(&environment));
    inputs.extend(platform_inputs(&environment));
    inputs.extend(final_copy_input(&migration));
    if !vm.dirty_scan.is_zero() {
        let source = environment.platform.downtime_per_tib.source;
        inputs.push(Input::new(
            "dirty page scan, added to resume",
            duration(vm.dirty_scan),
            source,
        ));
    }
    if let Some(copy) = environment.disk_copy(&vm, 1) {
        let formula = "data / write rate × ln(1 + write rate × data to copy / (data × (copy rate − write rate))), \
                       added to the setup; disk writes then reduce B";
        inputs.extend(disk_inputs(group, &copy, copy.while_running(), formula));
    }
    Some(Explanation {
        title: "Live migration".to_owned(),
        result: live_result(&environment, &migration),
        formula: formula(&migration).0.to_owned(),
        inputs,
        source: formula(&migration).1.to_owned(),
    })
}

/// The inputs of a local disk copy. `formula` derives `time`, which is `None` if it never finishes.
fn disk_inputs(
    group: &VmGroup,
    copy: &DiskCopy,
    time: Option<Duration>,
    formula: &str,
) -> Vec<Input> {
    let pending = match copy.replica_age {
        Some(age) => format!("changes in the {} since the last replication", duration(age)),
        None => "all data, because the disks have no replica".to_owned(),
    };
    let data = copy.data.map(|_| disk_data(group).input("disk data"));
    let time = time.map_or("never finishes".to_owned(), duration);
    let others = [
        disk_write_rate(group).input("disk write rate"),
        Input::new("disk data to copy", copy.pending(), pending),
        Input::new("disk copy rate", copy.rate(), "the slower of network and storage"),
        Input::new("disk copy", time, formula),
    ];
    data.into_iter().chain(others).collect()
}

/// The formula of the migration's model, and its source.
fn formula(migration: &Migration) -> (&'static str, &'static str) {
    match (migration.method, migration.passes) {
        (MigrationMethod::StopAndCopy, _) => (
            "downtime = V₀ / C + resume; total = setup + downtime",
            "each page is sent once, during the downtime",
        ),
        (MigrationMethod::PostCopyAfterPass, _) => (
            "one full pass takes V₀ / B; after the switchover the dirty memory, \
             u(V₀ / B), follows; at risk for u(V₀ / B) / B",
            "libvirt, post-copy after pre-copy; each dirty page is sent once after the switchover",
        ),
        (MigrationMethod::PostCopy, _) => (
            "downtime = socket buffers / B + resume; total = setup + V₀ / B + downtime; \
             at risk for V₀ / B",
            "each page is sent once: measured with QEMU 7.2",
        ),
        (_, MigrationLoop::Rounds) => (
            "V₀ = memory in use; round i sends Vᵢ in Vᵢ / B and leaves Vᵢ₊₁ = u(Vᵢ / B), \
             until the stop rule is met; total = setup + Σ Vᵢ / B + downtime; \
             downtime = V_last / B + resume",
            "textbook pre-copy: Clark et al. (NSDI 2005), Akoush et al. (MASCOTS 2010)",
        ),
        // `Windows` means the time windows of QEMU's loop, not the operating system.
        (_, MigrationLoop::Windows) => (
            "every 50 ms: if pending memory is below B × downtime limit, newly dirtied memory, \
             u(T), is added; if it is still below, the VM is paused; \
             downtime = (pending + socket buffers) / C + resume",
            "migration loop of QEMU 10.2.2; median error within 1% against QEMU 7.2 measurements",
        ),
    }
}

/// The memory that is still dirty when the VM is paused. `None` if the migration never finishes.
fn final_copy_input(migration: &Migration) -> Option<Input> {
    let final_copy = precopy::outcome(migration).times()?.rest;
    // `Migration::rest` is an assumed size of the final copy, which replaces the calculated one.
    // Its `of_slice` is set only if the plan specifies the dirty rate.
    let origin = match migration.rest {
        Some(estimate) => {
            let qualifier =
                if estimate.of_slice.is_some() && migration.passes == MigrationLoop::Windows {
                    ", or all of it if the guest dirties that much"
                } else {
                    ""
                };
            format!(
                "typically {} of the amount that the stop rule allows{qualifier}",
                estimate.usual
            )
        }
        None => "memory dirtied during the last round".to_owned(),
    };
    Some(Input::new("dirty memory at switchover, V_last", final_copy, origin))
}

fn vm_inputs(plan: &Plan, group: &VmGroup, migration: &Migration) -> Vec<Input> {
    let workload = EffectiveWorkload::from_group(group, plan.platform);
    let dirty_formula = match migration.writer.pattern {
        super::dirtying::Pattern::Sequential => "min(D·T, W)",
        super::dirtying::Pattern::Random => "W·(1 − exp(−D·T/W))",
        super::dirtying::Pattern::Skewed => "W·(1 − (1 + 2·D·T/W)^−½)",
    };
    let working_set = match workload.working_set.value {
        size if size > migration.assigned => "limited to the assigned memory".to_owned(),
        _ => workload.working_set.origin.to_string(),
    };
    vec![
        Input::new(
            "memory in use, V₀",
            migration.in_use,
            memory_in_use(group, plan.platform).origin,
        ),
        workload.dirty_rate.input("dirty rate, D"),
        Input::new("working set, W", migration.writer.working_set, working_set),
        Input::new("memory dirtied in time T, u(T)", dirty_formula, "the workload's write pattern"),
    ]
}

fn network_inputs(environment: &Environment) -> Vec<Input> {
    let network = &environment.network;
    let efficiency = goodput::efficiency_of(network);
    let mtu = format!("{} bytes ({efficiency} payload)", count(network.mtu.value.into()));
    let mut inputs = vec![
        network.link_speed.input("link speed"),
        network.links.input("links"),
        network.share.input("share"),
        Input::new("MTU", mtu, network.mtu.origin),
        network.streams.input("connections"),
    ];
    if let Some(limit) = network.stream_limit.value {
        let origin = network.stream_limit.origin;
        inputs.push(Input::new("maximum rate per connection", limit, origin));
    }
    if network.compression_ratio.value > Percent::HUNDRED {
        let ratio = network.compression_ratio;
        inputs.push(Input::new("compression", ratio.value, ratio.origin));
    }
    if let Some(cap) = network.bandwidth_cap.value {
        inputs.push(Input::new("cap", cap, network.bandwidth_cap.origin));
    }
    inputs.push(Input::new(
        "goodput, B",
        goodput::alone(network),
        "link speed / 8 × links used × share × payload share, up to the connections' maximum rate, \
         × compression",
    ));
    inputs
}

fn platform_inputs(environment: &Environment) -> Vec<Input> {
    let (platform, network) = (environment.platform, &environment.network);
    // The stop rule counts as specified by the plan (`Pinned`) if either of these settings is.
    let origins = [network.downtime_limit.origin, network.slows_guest.origin];
    let origin = if origins.contains(&Origin::Pinned) {
        Origin::Pinned
    } else {
        Setting::from(platform.stop_rule).origin
    };
    vec![
        Input::new(
            "stop rule",
            describe_stop_rule(&network.stop_rule(platform.stop_rule.value)),
            origin,
        ),
        network.setup.map(duration).input("setup"),
        network.resume.map(duration).input("resume"),
        network.changeover.map(duration).input("network switchover"),
    ]
}

fn live_result(environment: &Environment, migration: &Migration) -> String {
    let describe_times = |times: Times| {
        format!(
            "{} in total, {} of downtime, {} sent in {} {} and the final copy",
            duration(times.total),
            duration(times.downtime),
            times.sent,
            count(times.rounds.into()),
            if times.rounds == 1 { "round" } else { "rounds" },
        )
    };
    match precopy::outcome(migration) {
        Outcome::Converged(times) => describe_times(times),
        Outcome::Slowed { times, speed } => format!(
            "{}; the guest is throttled to {speed} of its dirty rate{}",
            describe_times(times),
            advice_suffix(environment, migration, false),
        ),
        Outcome::Forced { times, limit } => format!(
            "{}; the switchover is forced by {} with {} still to send{}",
            describe_times(times),
            describe_limit(limit),
            times.rest,
            advice_suffix(environment, migration, false),
        ),
        Outcome::PostCopy { times, at_risk } => format!(
            "{} in total, {} of downtime; the VM depends on both hosts for {}",
            duration(times.total),
            duration(times.downtime),
            duration(at_risk),
        ),
        Outcome::DoesNotConverge(stall) => format!(
            "does not converge, because {}{}",
            describe_stall(stall.reason),
            advice_suffix(environment, migration, true),
        ),
    }
}

/// The remedy as the end of a sentence, or an empty string if there is none.
fn advice_suffix(
    environment: &Environment,
    migration: &Migration,
    suggest_downtime_limit: bool,
) -> String {
    match describe_remedy(environment, migration, suggest_downtime_limit) {
        Some(clause) => format!("; it {clause}"),
        None => String::new(),
    }
}

/// A clause that names the link speed or downtime limit at which the migration would converge.
fn describe_remedy(
    environment: &Environment,
    migration: &Migration,
    suggest_downtime_limit: bool,
) -> Option<String> {
    if migration.method == MigrationMethod::StopAndCopy {
        return None;
    }
    let remedy = remedy(migration);
    let link = remedy
        .goodput
        .and_then(|goodput| environment.link_speed_for(goodput))
        .map(|speed| format!("a link speed of {speed}"));
    // A higher downtime limit helps only a migration that would otherwise never finish.
    let limit = remedy
        .downtime_limit
        .filter(|_| suggest_downtime_limit)
        .map(|limit| format!("a downtime limit of {}", duration(limit)));
    match (link, limit) {
        (Some(link), Some(limit)) => Some(format!("would converge with {link} or {limit}")),
        (Some(change), None) | (None, Some(change)) => {
            Some(format!("would converge with {change}"))
        }
        (None, None) => None,
    }
}

fn describe_stall(reason: StallReason) -> String {
    match reason {
        StallReason::NoGoodput => {
            "no bandwidth is left for memory (check link speed, links, share, MTU and disk writes)"
                .to_owned()
        }
        StallReason::ChangesFasterThanSent { changed, permitted } => format!(
            "the guest dirties {changed} while the largest allowed final copy ({permitted}) is sent"
        ),
        StallReason::TooSlow { rounds, rest: remaining } => {
            format!("{remaining} is still dirty after {} rounds", count(rounds.into()))
        }
    }
}

fn describe_limit(limit: Limit) -> String {
    match limit {
        Limit::Rounds(rounds) => format!("the limit of {} rounds", count(rounds.into())),
        Limit::SentTimesMemory(multiple) => {
            format!("the transfer limit of {} times the VM's memory", count(multiple.into()))
        }
        Limit::Raised(limit) => {
            format!("raising the downtime limit to {}", duration(limit))
        }
        Limit::StoppedFirst => "the stop-and-copy method".to_owned(),
    }
}

/// Lists the conditions of a stop rule in words.
fn describe_stop_rule(rule: &StopRule) -> String {
    let mut parts = Vec::new();
    parts.extend(
        rule.remaining_fits
            .map(|time| format!("the dirty memory can be sent in {}", duration(time))),
    );
    parts.extend(
        rule.remaining_pages.map(|pages| format!("at most {} pages remain", count(pages.into()))),
    );
    parts.extend(rule.rounds.map(|max_rounds| describe_limit(Limit::Rounds(max_rounds))));
    parts.extend(
        rule.sent_times_memory.map(|multiple| describe_limit(Limit::SentTimesMemory(multiple))),
    );
    if rule.slows_guest {
        parts.push("the guest is throttled until the rule is met".to_owned());
    }
    parts.join(", or ")
}

fn saved_state(content: SavedState) -> &'static str {
    match content {
        SavedState::Assigned => "assigned memory",
        SavedState::InUse => "memory in use",
    }
}
