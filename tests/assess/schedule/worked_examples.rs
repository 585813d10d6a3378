//! Small rolling updates whose expected times follow from simple arithmetic.
//!
//! A 1 Gbit/s link with an MTU of 1500 has a goodput of 1448/1538 of 125 MB/s, or 117,685,305 bytes
//! per second. A VM that dirties no memory is sent once. Hyper-V adds 1.4 s before the copy and 1 s
//! after it.
//!
//! A *wave* is a set of hosts that are patched together. Its `doubt` is the obstacle to tolerating
//! another failure, and `down` lists its shutdowns. A *lane* is the timeline of one host. A *step*
//! is one move, where `way` is its kind, `back` marks a return, and `held` is its time in a
//! migration slot. `at_once` is the number of concurrent migrations per host.
//!
//! The `true` passed to `find_flaws` requires every VM to end on its original host.

use std::time::Duration;

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{
    MoveKind, QuickReason, RollingUpdate, Schedule, ShutdownReason, Step, WaveObstacle,
};
use headroom_model::model::{Plan, PlatformId, Power, Priority, WorkloadProfile};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};
use headroom_solver::cluster::HostIndex;
use test_support::replay::schedule::Flaw;

use super::{assessment, drain, find_flaws, schedule_update};
use test_support::simple::{simple_plan, with_fixed_timings};

const GOODPUT: f64 = 117_685_305.0;
const GIB: f64 = 1_073_741_824.0;

/// A plan on 1 GbE whose VMs dirty no memory. `hosts` are sizes in GiB, and `vms` are `(GiB, host
/// index)`.
fn idle_plan(platform: PlatformId, hosts: &[u64], vms: &[(u64, usize)]) -> Plan {
    let mut plan = with_fixed_timings(simple_plan(hosts, vms));
    plan.platform = platform;
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.network.concurrent = Some(1);
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
        vm.workload.boot_seconds = Some(60);
    }
    plan.operations.patch_minutes = Some(10);
    plan
}

#[track_caller]
fn assert_seconds(actual: Duration, expected: f64) {
    let actual = actual.as_secs_f64();
    assert!((actual - expected).abs() < 1e-3, "found {actual} s, expected {expected} s");
}

/// Assesses the plan, schedules its rolling update, and asserts that the independent checker
/// accepts it.
fn checked_update(plan: &Plan) -> (Assessment, RollingUpdate) {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let flaws = find_flaws(plan, &assessment, &update.schedule, true);
    assert!(flaws.is_empty(), "{flaws:?}");
    (assessment.assessment, update)
}

/// Three hosts with one 4 GiB VM each are patched in turn, for ten minutes each. Every move takes
/// 2.4 s plus the transfer of 4 GiB over 1 GbE.
#[test]
fn the_total_is_the_sum_of_drain_patch_and_refill() {
    let plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &[(4, 0), (4, 1), (4, 2)]);
    let (_, update) = checked_update(&plan);
    assert_eq!((update.waves.len(), update.hosts_at_once), (3, 1));
    assert!(update.is_proved());
    let move_seconds = 2.4 + 4.0 * GIB / GOODPUT;
    assert_seconds(update.schedule.total, 3.0 * (600.0 + 2.0 * move_seconds));
    let lane = update.schedule.lanes[0];
    assert_seconds(lane.empty, move_seconds);
    assert_seconds(lane.patched, 600.0 + move_seconds);
    assert_seconds(lane.refilled, 600.0 + 2.0 * move_seconds);
    // The downtime is the last second of each migration, twice for each VM.
    for step in &update.schedule.steps {
        assert_seconds(step.downtime, 1.0);
    }
    let downtime = update.schedule.downtime_by_vm(&assessment(&plan).cluster);
    assert_eq!(downtime, vec![Duration::from_secs(2); 3]);
}

/// Two 4 GiB VMs take as long as 8 GiB, whether they migrate in sequence or share the link, because
/// the second one's setup overlaps the first one's copy. Proxmox VE has no such overlap, so a
/// sequence adds 9 s of setup and 1 s to resume.
#[test]
fn concurrent_migrations_share_the_links() {
    let mut plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &[(4, 0), (4, 0)]);
    let drain_result = |plan: &Plan| {
        let drained = drain(plan, &assessment(plan), 0);
        (drained.schedule.at_once, drained.schedule.total)
    };
    let (limit, time) = drain_result(&plan);
    assert_eq!(limit, 1);
    assert_seconds(time, 2.4 + 8.0 * GIB / GOODPUT);
    plan.network.concurrent = Some(2);
    assert_seconds(drain_result(&plan).1, 2.4 + 8.0 * GIB / GOODPUT);
    plan.platform = PlatformId::Proxmox;
    plan.network.setup = Some(Duration::from_secs(9));
    let drain_seconds = |plan: &Plan| drain_result(plan).1.as_secs_f64();
    let concurrent_seconds = drain_seconds(&plan);
    plan.network.concurrent = Some(1);
    assert!((drain_seconds(&plan) - concurrent_seconds - 10.0).abs() < 0.5, "{concurrent_seconds}");
}

/// Without fixed overhead, concurrency saves no time, so the schedule uses the lowest.
#[test]
fn more_concurrency_is_not_faster_on_a_saturated_link() {
    let mut plan = idle_plan(PlatformId::Vsphere8, &[64, 64], &[(4, 0), (4, 0), (4, 0), (4, 0)]);
    plan.network.concurrent = Some(4);
    plan.network.setup = Some(Duration::ZERO);
    plan.network.resume = Some(Duration::ZERO);
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_megabytes(20));
    }
    let (_, update) = checked_update(&plan);
    let times: Vec<Duration> = update.by_concurrency.iter().map(|trial| trial.total).collect();
    assert_eq!(times.len(), 4);
    assert!(times.windows(2).all(|pair| pair[0] <= pair[1] + Duration::from_millis(300)));
    assert_eq!(update.schedule.at_once, 1, "{times:?}");
}

/// Each VM dirties 80 MB/s at random in 4 GiB. That converges at 117 MB/s, but not at half of it.
/// Two concurrent moves would save and restore the VMs, which is faster. The schedule still
/// migrates them live in sequence, and lists the alternative with its cost.
#[test]
fn prefers_live_migration_to_a_faster_save_and_restore() {
    let mut plan = idle_plan(PlatformId::KvmPacemaker, &[64, 64], &[(8, 0), (8, 0)]);
    plan.network.concurrent = Some(2);
    for vm in &mut plan.vms {
        vm.workload.dirty_rate = Some(ByteRate::from_megabytes(80));
        vm.workload.working_set = Some(Memory::from_gib(4));
    }
    let (_, update) = checked_update(&plan);
    let [serial, parallel, ..] = update.by_concurrency[..] else {
        panic!("{:?}", update.by_concurrency);
    };
    // `saved` counts moves by save and restore. Two VMs leave and return, which makes four.
    assert_eq!((serial.saved, parallel.saved), (0, 4));
    assert!(parallel.total < serial.total);
    assert_eq!(update.schedule.at_once, 1);
    let steps = &update.schedule.steps;
    assert!(steps.iter().all(|step| step.way == MoveKind::Live));
}

/// Windows failover clustering saves and restores a low-priority VM. It is down while 2 GiB are
/// written and read at 1,000 MB/s, plus 60 ms. vSphere migrates it live.
#[test]
fn the_platform_decides_whether_low_priority_vms_are_saved() {
    let mut plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &[(2, 0)]);
    plan.vms[0].priority = Priority::Low;
    let first_step = |plan: &Plan| drain(plan, &assessment(plan), 0).schedule.steps[0];
    let step = first_step(&plan);
    assert_eq!(step.way, MoveKind::Quick(QuickReason::LowPriority));
    assert_seconds(step.downtime, 2.0 * 2.0 * GIB / 1e9 + 0.06);
    plan.platform = PlatformId::Vsphere8;
    assert_eq!(first_step(&plan).way, MoveKind::Live);
    plan.platform = PlatformId::HyperV2008;
    assert_eq!(first_step(&plan).way, MoveKind::Quick(QuickReason::Platform));
}

/// On a platform without a round limit, a guest that dirties memory faster than the link sends it
/// is saved instead. If it cannot be saved either, it is shut down.
#[test]
fn a_stalled_migration_falls_back_to_save_or_shutdown() {
    let mut plan = idle_plan(PlatformId::KvmPacemaker, &[16, 16, 16], &[(4, 0)]);
    plan.vms[0].workload.dirty_rate = Some(ByteRate::from_megabytes(500));
    plan.vms[0].workload.working_set = Some(Memory::from_gib(4));
    let step = drain(&plan, &assessment(&plan), 0).schedule.steps[0];
    assert_eq!(step.way, MoveKind::Quick(QuickReason::NeverEnds));
    plan.storage.write = Some(ByteRate::from_bytes_per_second(0));
    let (_, update) = checked_update(&plan);
    let step = update.schedule.steps[0];
    assert_eq!(step.way, MoveKind::ShutDown(ShutdownReason::CannotMove));
    // Ten minutes of patching, and a minute to start.
    assert_seconds(step.downtime, 660.0);
}

#[test]
fn a_stopped_vm_moves_instantly() {
    let mut plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &[(4, 0)]);
    plan.vms[0].power = Power::Stopped;
    plan.policy.count_stopped = Some(true);
    let (_, update) = checked_update(&plan);
    assert_eq!(update.schedule.steps[0].way, MoveKind::Stopped);
    // Only the patches take time: three hosts at 600 s each.
    assert_seconds(update.schedule.total, 1_800.0);
}

/// A host-bound VM is shut down for the patch, as is every VM of a standalone host.
#[test]
fn an_immovable_vm_is_down_during_the_patch() {
    let mut plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &[(4, 0), (4, 0)]);
    plan.vms[0].host_bound = true;
    let (assessed, update) = checked_update(&plan);
    let downtime = update.schedule.downtime_by_vm(&assessed.cluster);
    // 600 s of patching and 60 s to boot. The other VM pauses for 1 s on each of two moves.
    assert_seconds(downtime[0], 660.0);
    assert_seconds(downtime[1], 2.0);
    assert_eq!(update.waves[0].down[0].1, ShutdownReason::Bound);

    let single_host = idle_plan(PlatformId::HyperV2019, &[16], &[(4, 0), (4, 0)]);
    let (_, update) = checked_update(&single_host);
    assert_eq!(update.waves[0].tolerates, None);
    assert_seconds(update.schedule.total, 660.0);
}

/// Four 8 GiB hosts run one 4 GiB VM each. Two can be drained together, because the other two have
/// 16 GiB, but no failure is tolerated then. Draining one at a time leaves 24 GiB for 16.
#[test]
fn waves_have_the_largest_size_that_is_proved_safe() {
    let vms = [(4, 0), (4, 1), (4, 2), (4, 3)];
    let plan = idle_plan(PlatformId::HyperV2019, &[8, 8, 8, 8], &vms);
    let (_, update) = checked_update(&plan);
    assert_eq!((update.hosts_at_once, update.tolerates()), (1, Some(1)));
    let mut pinned = plan.clone();
    pinned.operations.hosts_at_once = Some(2);
    let (_, update) = checked_update(&pinned);
    assert_eq!((update.hosts_at_once, update.tolerates()), (2, Some(0)));
    assert!(matches!(update.waves[0].doubt, Some(WaveObstacle::Impossible(_))));
    let mut no_failures = plan;
    no_failures.policy.tolerate = Some(0);
    assert_eq!(checked_update(&no_failures).1.hosts_at_once, 2);
}

/// Ten 3 GiB VMs run on two large hosts that fit five each, and four small ones that fit two.
/// Without both large hosts 8 VMs fit, without a large and a small one 11, and without a large and
/// two small ones 9. A wave with a large host thus tolerates no failure anyway, and can include a
/// small host. The other small hosts are patched singly and tolerate any one failure.
#[test]
fn each_wave_is_as_safe_as_its_hosts_one_by_one() {
    let large = [(3, 0), (3, 0), (3, 0), (3, 1), (3, 1), (3, 1)];
    let small = [(3, 2), (3, 3), (3, 4), (3, 5)];
    let vms = [&large[..], &small].concat();
    let plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 8, 8, 8, 8], &vms);
    let (_, update) = checked_update(&plan);
    assert_eq!(update.waves.len(), 4);
    for wave in &update.waves {
        let has_large = wave.hosts.iter().any(|host| host.0 < 2);
        let (host_count, tolerated) = if has_large { (2, 0) } else { (1, 1) };
        assert_eq!((wave.hosts.len(), wave.tolerates), (host_count, Some(tolerated)));
    }
}

/// Only h0 fits the 24 GiB VM, so no wave tolerates a failure. The small hosts are still patched
/// separately. With both drained, a failure of h0 would stop every VM instead of only that one.
#[test]
fn no_wave_leaves_all_vms_on_a_single_host() {
    let vms = [(24, 0), (2, 1), (2, 2)];
    let plan = idle_plan(PlatformId::Vsphere8, &[32, 16, 16], &vms);
    let (_, update) = checked_update(&plan);
    assert_eq!((update.waves.len(), update.hosts_at_once), (3, 1));
}

/// A full N+1 cluster tolerates no failure while a host is drained, and the result reports that.
#[test]
fn a_full_cluster_is_patched_without_its_reserve() {
    let vms = [(5, 0), (5, 1), (5, 2)];
    let plan = idle_plan(PlatformId::HyperV2019, &[10, 10, 10], &vms);
    let (_, update) = checked_update(&plan);
    assert!(!update.is_proved());
    assert_eq!((update.hosts_at_once, update.tolerates()), (1, Some(0)));
}

/// While h0 is drained, its host-bound VM is shut down. The other four VMs need a host each, but
/// only three remain. The explanation must refer to the VMs of the original plan, not to those left
/// after the shutdown.
#[test]
fn explains_an_infeasible_wave_that_also_shuts_down_a_vm() {
    let vms = [(1, 0), (5, 0), (5, 1), (5, 2), (4, 3)];
    let mut plan = idle_plan(PlatformId::HyperV2019, &[8, 8, 8, 8], &vms);
    plan.vms[0].host_bound = true;
    plan.policy.tolerate = Some(0);
    let (_, update) = checked_update(&plan);
    assert!(matches!(update.waves[0].doubt, Some(WaveObstacle::Impossible(_))));
    // `night` is the released key of the advice on rolling updates.
    let text = test_support::advice::advice(&plan, "night", Effort::INTERACTIVE).unwrap();
    assert!(format!("{:?}", text.blocks).contains("VMs"), "{text:?}");
}

/// Corrupts a valid schedule in several ways, and expects the matching flaw each time.
#[test]
fn the_checker_detects_corrupted_schedules() {
    let vms = [(4, 0), (4, 0), (4, 1), (4, 2)];
    let mut plan = idle_plan(PlatformId::HyperV2019, &[16, 16, 16], &vms);
    for vm in &mut plan.vms[..2] {
        vm.anti_affinity = None;
    }
    plan.vms[2].anti_affinity = Some("apart".to_owned());
    plan.vms[3].anti_affinity = Some("apart".to_owned());
    plan.policy.anti_affinity_is_hard = Some(true);
    let assessment = assessment(&plan);
    let valid = schedule_update(&plan, &assessment).schedule;
    let assert_detected = |change: &dyn Fn(&mut Schedule), expected: &dyn Fn(&Flaw) -> bool| {
        let mut corrupted = valid.clone();
        change(&mut corrupted);
        let flaws = find_flaws(&plan, &assessment, &corrupted, true);
        assert!(flaws.iter().any(expected), "{flaws:?}");
    };
    let edit_first = |schedule: &mut Schedule, change: &dyn Fn(&mut Step)| {
        change(&mut schedule.steps[0]);
    };
    assert_detected(&|schedule| edit_first(schedule, &|step| step.bytes *= 3), &|flaw| {
        matches!(flaw, Flaw::TooFast(_))
    });
    assert_detected(&|schedule| edit_first(schedule, &|step| step.from = HostIndex(2)), &|flaw| {
        matches!(flaw, Flaw::NotThere(..))
    });
    assert_detected(&|schedule| edit_first(schedule, &|step| step.downtime *= 1000), &|flaw| {
        matches!(flaw, Flaw::Times(_))
    });
    assert_detected(&|schedule| schedule.steps.retain(|step| !step.back), &|flaw| {
        matches!(flaw, Flaw::NotBack(_))
    });
    assert_detected(
        &|schedule| {
            let (start, held) = (schedule.steps[0].start, schedule.steps[0].held);
            (schedule.steps[1].start, schedule.steps[1].held) = (start, held);
        },
        &|flaw| matches!(flaw, Flaw::TooMany(_)),
    );
    let break_anti_affinity = |schedule: &mut Schedule| {
        for step in &mut schedule.steps {
            if !step.back && step.from == HostIndex(1) {
                step.to = HostIndex(2);
            }
        }
    };
    assert_detected(&break_anti_affinity, &|flaw| matches!(flaw, Flaw::Together(..)));

    // With both VMs of h0 and its own, h1 would need 12 GiB but has only 8.
    let mut small = plan.clone();
    small.hosts[1].memory = Memory::from_gib(8);
    small.hosts[2].memory = Memory::from_gib(8);
    let small_assessment = super::assessment(&small);
    let overload_h1 = |schedule: &Schedule| {
        let mut corrupted = schedule.clone();
        for step in &mut corrupted.steps {
            if !step.back && step.from == HostIndex(0) {
                step.to = HostIndex(1);
            }
        }
        corrupted
    };
    let flaws = find_flaws(&small, &small_assessment, &overload_h1(&valid), true);
    let is_overfull = |flaw: &Flaw| matches!(flaw, Flaw::Overfull(HostIndex(1), _));
    assert!(flaws.iter().any(is_overfull), "{flaws:?}");
}

/// With delta compression, a concurrency of two is marginally fastest. The estimate then assumes
/// half the link, although the only VM gets all of it.
#[test]
fn the_downtime_of_a_lone_vm_does_not_exceed_its_step() {
    let mut plan = simple_plan(&[16, 16], &[(1, 0)]);
    plan.platform = PlatformId::Proxmox;
    plan.vms[0].workload.profile = WorkloadProfile::Idle;
    plan.network.downtime_limit = Some(Duration::from_millis(1669));
    plan.network.delta_ratio = Some(Percent::from_hundredths(421_449));
    let assessment = assessment(&plan);
    let update = schedule_update(&plan, &assessment);
    assert_eq!(find_flaws(&plan, &assessment, &update.schedule, true), []);
}

/// A container is shut down and started on the other host, so it is down for its boot time on each
/// of its two moves.
#[test]
fn a_container_restarts_on_every_move() {
    let mut plan = idle_plan(PlatformId::Proxmox, &[16, 16, 16], &[(4, 0), (4, 1)]);
    plan.vms[0].restarts_to_move = true;
    let (assessment, update) = checked_update(&plan);
    let is_restart = |step: &&Step| step.way == MoveKind::Quick(QuickReason::Restart);
    assert_eq!(update.schedule.steps.iter().filter(is_restart).count(), 2);
    let downtime = update.schedule.downtime_by_vm(&assessment.cluster);
    assert_seconds(downtime[0], 120.0);
    // The VM takes one second to resume on each move, and has little left to send.
    assert!((2.0..2.5).contains(&downtime[1].as_secs_f64()), "{downtime:?}");
}

/// Four VMs leave one host and return. Their disks share one link, however many move together.
#[test]
fn a_maintenance_window_copies_local_disks_both_ways() {
    for platform in [PlatformId::Proxmox, PlatformId::HyperV2022, PlatformId::Ganeti] {
        let mut plan = simple_plan(&[64, 64, 64], &[(4, 0); 4]);
        plan.platform = platform;
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(1_000));
        plan.network.concurrent = Some(2);
        plan.operations.hosts_at_once = Some(1);
        for vm in &mut plan.vms {
            vm.disk = Some(headroom_model::units::DiskSpace::from_gigabytes(100));
            vm.disk_write_rate = Some(ByteRate::from_megabytes(2));
        }
        let seconds = |plan: &Plan| checked_update(plan).1.schedule.total.as_secs_f64();
        let shared_storage_seconds = seconds(&plan);
        plan.vms.iter_mut().for_each(|vm| vm.local_disks = true);
        // The added time, relative to eight copies of 100 GB.
        let ratio = (seconds(&plan) - shared_storage_seconds) / (8.0 * 1e11 / GOODPUT);
        assert!((1.0..1.1).contains(&ratio), "{platform:?}: {ratio}");
    }
}
