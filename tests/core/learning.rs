//! A learned plan reproduces its logs, and predicts other real QEMU migrations on the same link.

use headroom_text::report::migration::learned::learned;
use std::time::Duration;

use headroom_migration::calibration::{Calibration, LoggedMigration, replay, screening};
use headroom_migration::precopy::outcome;
use headroom_migration::{Environment, VmInputs};
use headroom_model::model::{Plan, PlatformId, Transport, VmGroup, WorkloadProfile};
use headroom_model::units::{BitRate, ByteRate, Memory};
use headroom_output::logs::read;
use serde_json::Value;
use test_support::clusters::seeds;
use test_support::oracle::Random;

/// The values that `headroom learn` accepts from these migrations.
pub(crate) fn learn(plan: &Plan, logged: &[LoggedMigration]) -> Calibration {
    replay::check(plan, &screening::screen(plan, logged)).accepted
}

struct Run {
    vm: VmGroup,
    logged: LoggedMigration,
}

/// The plan knows each VM's memory in use, and the dirty rate of a busy one.
fn runs(megabits: u64) -> Vec<Run> {
    let data: Value = serde_json::from_str(include_str!("../migration/logged.json")).unwrap();
    let rows = data["migrations"].as_array().unwrap().iter();
    let run = |row: &Value| {
        let number = |key: &str| row[key].as_u64().unwrap();
        let mut vm = VmGroup::new("vm", Memory::from_mib(number("memory_mib")), 1);
        vm.memory_in_use = Some(Memory::from_mib(number("touched_mib")));
        if row["activity"] == "idle" {
            vm.workload.profile = WorkloadProfile::Idle;
        } else {
            vm.workload.dirty_rate =
                Some(ByteRate::from_bytes_per_second(number("requested_write_bytes_per_s")));
        }
        Run { vm, logged: read(row["log"].as_str().unwrap()).migrations.remove(0) }
    };
    rows.filter(|row| row["link_mbit_per_s"] == megabits).map(run).collect()
}

/// The factor by which the predicted total differs from the logged one.
fn error(plan: &Plan, run: &Run) -> f64 {
    let migration =
        Environment::from_plan(plan).live(&VmInputs::from_group(&run.vm, plan.platform)).unwrap();
    let ratio = outcome(&migration)
        .times()
        .map_or(f64::INFINITY, |times| times.total.div_duration_f64(run.logged.total.unwrap()));
    ratio.max(1.0 / ratio)
}

/// The sorted errors on the unseen runs, before and after learning.
fn errors(plan: &Plan, runs: &[Run], only_idle: bool) -> [Vec<f64>; 2] {
    let mut errors = [Vec::new(), Vec::new()];
    for choice in (0_u32..1 << runs.len()).filter(|choice| choice.count_ones() == 3) {
        let (seen, unseen): (Vec<_>, Vec<_>) =
            runs.iter().enumerate().partition(|(position, _)| choice >> position & 1 == 1);
        if only_idle && seen.iter().any(|(_, run)| run.vm.workload.profile != WorkloadProfile::Idle)
        {
            continue;
        }
        let (learned, _) =
            learn(plan, &Vec::from_iter(seen.iter().map(|(_, run)| run.logged.clone())))
                .apply_to(plan);
        for (errors, plan) in errors.iter_mut().zip([plan, &learned]) {
            errors.extend(unseen.iter().map(|(_, run)| error(plan, run)));
        }
    }
    errors.iter_mut().for_each(|errors| errors.sort_by(f64::total_cmp));
    errors
}

#[test]
fn learning_lowers_the_error_on_unseen_migrations() {
    for (megabits, is_link_entered) in [(100, true), (250, true), (100, false), (250, false)] {
        let mut plan = Plan::empty("Lab", PlatformId::KvmPacemaker);
        plan.network.link_speed = is_link_entered.then(|| BitRate::from_megabits(megabits));
        for only_idle in [false, true] {
            let errors = errors(&plan, &runs(megabits), only_idle);
            let [before, after] = errors.each_ref().map(|errors| errors[errors.len() / 2]);
            let close = 100 * errors[1].partition_point(|error| *error <= 1.3) / errors[1].len();
            println!(
                "{megabits} Mbit/s, entered {is_link_entered}, only idle {only_idle}: median {before:.3} to {after:.3}, {close}% within 1.3"
            );
            assert!(after < before);
        }
    }
}

#[test]
fn a_real_drain_a_disk_copy_and_an_abort_do_not_lower_the_rate() {
    let data: Value = serde_json::from_str(include_str!("../migration/logged_drain.json")).unwrap();
    let log = |cases: &[&str]| {
        let rows = data["migrations"].as_array().unwrap().iter();
        let rows = rows.filter(|row| cases.contains(&row["case"].as_str().unwrap()));
        read(&String::from_iter(rows.map(|row| row["log"].as_str().unwrap())))
    };
    let mut plan = Plan::empty("Lab", PlatformId::KvmPacemaker);
    let all = log(&["drain", "storage", "aborted", "alone"]);
    assert_eq!((all.migrations.len(), all.with_storage), (4, 1));
    // 250 Mbit/s carry about 29 MB/s.
    let rate = learn(&plan, &all.migrations).rate.unwrap().megabytes();
    assert!((26.0..32.0).contains(&rate), "{rate}");
    // The drain alone fills the entered link, so the plan keeps its rate.
    plan.network.link_speed = Some(BitRate::from_megabits(250));
    assert_eq!(learn(&plan, &log(&["drain"]).migrations).rate, None);
}

/// A plan with assumed network settings, and logs of durations at one rate that it does not know.
fn consistent_logs(random: &mut Random) -> (Plan, Vec<LoggedMigration>) {
    use PlatformId::*;
    let platforms = [HyperV2016, HyperV2022, Proxmox, Vsphere8, XcpNg, KvmPacemaker];
    let mut plan = Plan::empty("Logs", platforms[random.below(6) as usize]);
    if plan.platform.is_windows() {
        plan.network.transport = [None, Some(Transport::Smb)][random.below(2) as usize];
    }
    let mebibytes_per_second = [100, 300, 1100, 2600][random.below(4) as usize];
    let has_one_size = random.chance(30);
    let mut logs = Vec::new();
    for number in 0..3 {
        let memory = Memory::from_gib(if has_one_size { 64 } else { 32 << number });
        let mut vm = VmGroup::new(&format!("vm{number}"), memory, 4);
        vm.workload.profile = WorkloadProfile::Idle;
        let seconds = 2.0 + memory.mib() / f64::from(mebibytes_per_second);
        logs.push(LoggedMigration {
            vm: vm.name.clone(),
            memory: Some(memory),
            total: Some(Duration::from_secs_f64(seconds)),
            ..LoggedMigration::default()
        });
        plan.vms.push(vm);
    }
    (plan, logs)
}

#[test]
fn a_learned_plan_reproduces_consistent_logs() {
    for seed in seeds(&[], 100) {
        let (plan, logs) = consistent_logs(&mut Random::new(seed).fork());
        let (learned, _) = learn(&plan, &logs).apply_to(&plan);
        for (vm, logged) in learned.vms.iter().zip(logs) {
            let factor = error(&learned, &Run { vm: vm.clone(), logged });
            assert!(factor <= 1.3, "seed {seed}, {}: {factor}", vm.name);
        }
    }
}

/// A Proxmox VE task that copies a VM of `gib` from its fifth second. `progress` has each further
/// second with the MiB sent until then.
fn task(id: u32, gib: u64, progress: &[(u64, f64)], total: u64) -> String {
    let at = |second: u64| format!("2026-03-02 09:{:02}:{:02}", second / 60, second % 60);
    let mut lines = vec![
        format!("{} starting migration of VM {id} to node 'b' (192.0.2.2)", at(0)),
        format!("{} start migrate command to unix:/run/qemu-server/{id}.migrate", at(5)),
    ];
    for (second, mib) in progress {
        let amount = format!("{mib:.1} MiB of {gib}.0 GiB VM-state, 1.0 GiB/s");
        lines.push(format!("{} migration active, transferred {amount}", at(5 + second)));
    }
    lines.push(format!("{} average migration speed: 1.0 GiB/s - downtime 70 ms", at(total - 3)));
    let duration = format!("00:{:02}:{:02}", total / 60, total % 60);
    lines.push(format!("{} migration finished successfully (duration {duration})", at(total)));
    lines.join("\n")
}

fn learned_mib_per_second(log: &str) -> Option<u64> {
    let rate = learn(&Plan::empty("", PlatformId::Proxmox), &read(log).migrations).rate;
    rate.map(|rate| rate.bytes_per_second() >> 20)
}

#[test]
fn the_progress_of_a_mostly_empty_guest_shows_the_rate() {
    // 4 GiB at 200 MiB/s, 25 s of empty pages, and 2 GiB more. The average is 109 MiB/s.
    let sent = |second: u64| 200.0 * (second.min(20) + second.saturating_sub(45)) as f64;
    let progress = Vec::from_iter((1..=55).map(|second| (second, sent(second))));
    assert_eq!(learned_mib_per_second(&task(7, 128, &progress, 64)), Some(200));
}

/// The figures of task logs that their authors published on GitHub with notes on their laboratories.
#[test]
fn published_migrations_teach_only_a_rate_that_they_show() {
    let half_full = [357.9, 735.9, 1126.4, 1331.2, 1638.4, 1843.2, 2252.8, 2560.0];
    let half_full = task(105, 4, &Vec::from_iter((1..).zip(half_full)), 18);
    assert_eq!(learned_mib_per_second(&half_full), Some(320));
    // These guests are mostly empty, and their copies took one or two seconds.
    for progress in [&[(1, 248.7)][..], &[(1, 221.0), (2, 289.1)]] {
        assert_eq!(learned_mib_per_second(&task(350, 2, progress, 11)), None);
    }
    // Of this mostly empty guest, only the first and the last amount and a rate of 113 MiB/s are published.
    let steady = (1..=28).map(|second| (second, 107.8 + 113.6 * (second - 1) as f64));
    assert_eq!(learned_mib_per_second(&task(110, 16, &Vec::from_iter(steady), 37)), Some(113));
}

#[test]
fn a_measured_vm_gets_its_own_row() {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.vms = vec![VmGroup { count: 3, ..VmGroup::new("db1", Memory::from_gib(32), 4) }];
    let log = format!("7 db2 running 32768\n{}", task(7, 32, &[(1, 300.0), (20, 6144.0)], 29));
    let (learned, vms) = learn(&plan, &read(&log).migrations).apply_to(&plan);
    let rows = Vec::from_iter(learned.vms.iter().map(|vm| (vm.name.as_str(), vm.memory_in_use)));
    assert_eq!(rows, [("db1", None), ("db2", Some(Memory::from_gib(6))), ("db3", None)]);
    assert_eq!(vms, 1);
}

#[test]
fn the_log_of_another_platform_is_refused() {
    let log = read(&task(7, 8, &[(1, 300.0), (25, 7500.0)], 34));
    for platform in [PlatformId::HyperV2022, PlatformId::Vsphere8, PlatformId::KvmPacemaker] {
        let result = learned(&Plan::empty("", platform), &log);
        assert!(result.plan.is_none(), "{platform:?}");
        assert!(
            result.text.headline.contains("Ignored 1 migration from Proxmox VE"),
            "{platform:?}"
        );
    }
    assert!(learned(&Plan::empty("", PlatformId::Proxmox), &log).plan.is_some());
}

#[test]
fn a_drain_that_was_far_slower_than_the_links_lowers_the_rate() {
    let mut plan = Plan::empty("", PlatformId::HyperV2022);
    plan.vms = vec![VmGroup { count: 2, ..VmGroup::new("sql1", Memory::from_gib(32), 4) }];
    let times = |plan: &Plan, entry: &LoggedMigration| {
        replay::predict(&Environment::from_plan(plan), entry, &plan.vms[0]).unwrap().total
    };
    let shared = |vm: &str| LoggedMigration {
        vm: vm.to_owned(),
        sharing: Some(headroom_model::units::Percent::new(200)),
        ..LoggedMigration::default()
    };
    let total = Some(times(&plan, &shared("sql1")).mul_f64(1.6));
    let logged = ["sql1", "sql2"].map(|vm| LoggedMigration { total, ..shared(vm) });
    let learned = learn(&plan, &logged).apply_to(&plan).0;
    assert!(replay::worst_mismatch(&plan, &logged).is_some());
    assert!(replay::worst_mismatch(&learned, &logged).is_none());
}
