//! Time ranges, sensitivity, remedies, and the stop rules of other platforms.

use std::time::Duration;

use headroom::migration::band::{self, Bands, Unsure};
use headroom::migration::dirtying::Pattern;
use headroom::migration::help::{Change, changes};
use headroom::migration::precopy::{Limit, Migration, Outcome, outcome, rounds};
use headroom::migration::stop_rules::{KNOWN_RULES, KnownRule, Under};
use headroom::migration::{Environment, VmInputs};
use headroom::model::platform::{Each, MigrationLoop, Rising, Steps, StopRule};
use headroom::model::{MigrationMethod, Plan, PlatformId, VmGroup, WorkloadProfile};
use headroom::report::migration::likely;
use headroom::units::{BitRate, ByteRate, Memory, Percent};

use super::{QEMU, check_near, migration, plan};
use test_support::oracle::Random;
use test_support::wording;

/// A VM of 16 GiB with 8 GiB in use.
pub(super) fn half_used() -> VmGroup {
    let mut vm = VmGroup::new("vm", Memory::from_gib(16), 4);
    vm.memory_in_use = Some(Memory::from_gib(8));
    vm.workload.profile = WorkloadProfile::Idle;
    vm
}

/// An idle VM's time is its memory over the goodput, so the band follows from its ranges: memory from
/// 80 to 110 %, of which the fourth of 32 draws on each side are 85 and 108 %; the link 90 to 100 %.
/// The low end is raised to the time that all 8 GiB need at line rate.
#[test]
fn the_band_of_an_idle_vm_is_that_of_its_memory_and_its_share() {
    let mut plan = plan(PlatformId::Vsphere8, &[half_used()]);
    plan.network.setup = Some(Duration::ZERO);
    plan.network.share = Some(Percent::HUNDRED);
    let band = Bands::of(&plan)
        .away(&plan.vms[0])
        .live
        .unwrap_or_else(|| unreachable!());
    let likely = band.total.likely.as_secs_f64();
    let at_line_rate = Memory::from_gib(8).bytes() * 8.0 / 1e10;
    check_near(band.total.low.as_secs_f64(), at_line_rate, 1e-6);
    let high = band.total.high.unwrap_or_default().as_secs_f64();
    check_near(high, likely * 1.08 / 0.96, 0.03);
}

/// Whatever else a guest has touched, what it changes again and again has to be sent.
#[test]
fn a_working_set_that_is_entered_is_in_use() {
    let mut vm = half_used();
    vm.memory_in_use = None;
    vm.workload.working_set = Some(Memory::from_gib(8));
    let likely = VmInputs::of(&vm, PlatformId::KvmPacemaker);
    assert_eq!(likely.in_use, Memory::from_gib(8));
    for case in band::Case::draws() {
        let drawn = likely.in_case(&vm, case);
        assert!(drawn.in_use >= drawn.writer.working_set, "{drawn:?}");
    }
}

#[track_caller]
fn check_matters(change: impl Fn(&mut VmGroup, &mut Plan), expect: Unsure) {
    let mut plan = plan(PlatformId::KvmPacemaker, &[half_used()]);
    let mut vm = plan.vms.remove(0);
    change(&mut vm, &mut plan);
    let environment = Environment::of(&plan);
    assert_eq!(band::matters_most(&environment, &vm), Some(expect));
}

#[test]
fn what_is_least_known_matters_most() {
    check_matters(|_, _| {}, Unsure::Share);
    check_matters(
        |vm, plan| {
            vm.memory_in_use = None;
            // One connection fills it.
            plan.network.link_speed = Some(BitRate::from_gigabits(1));
        },
        Unsure::MemoryInUse,
    );
    check_matters(
        |vm, plan| {
            vm.workload.profile = WorkloadProfile::Cache;
            plan.network.link_speed = Some(BitRate::from_gigabits(5));
        },
        Unsure::DirtyRate,
    );
}

/// Of 1 TiB a tenth is in use: how long it takes to find the others is most of what is not known.
#[test]
fn the_time_for_an_empty_page_may_be_told() {
    let mut vm = half_used();
    vm.memory = VmGroup::new("vm", Memory::from_gib(1024), 4).memory;
    vm.memory_in_use = Some(Memory::from_gib(102));
    let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(25));
    plan.network.stream_limit = Some(BitRate::from_gigabits(25));
    let matters = |plan: &Plan| band::matters_most(&Environment::of(plan), &plan.vms[0]);
    let total = |plan: &Plan| Bands::of(plan).away(&plan.vms[0]).live.unwrap().total;
    let width = |range: band::Range| range.high.unwrap().as_secs_f64() / range.low.as_secs_f64();
    assert_eq!(matters(&plan), Some(Unsure::ZeroPages));
    assert!(width(total(&plan)) > 3.0);
    plan.network.empty_page = Some(1_000);
    check_near(
        total(&plan).likely.as_secs_f64(),
        922.0 * 262_144.0 * 1e-6,
        0.02,
    );
    assert!(width(total(&plan)) < 1.6);
}

#[test]
fn a_band_is_written_with_one_unit() {
    let _wording = wording::snapshot!();
    let seconds = |low, likely, high: Option<f64>| band::Range {
        low: Duration::from_secs_f64(low),
        likely: Duration::from_secs_f64(likely),
        high: high.map(Duration::from_secs_f64),
    };
    let text = |range| likely(&range);
    assert_eq!(text(seconds(9.0, 14.0, Some(25.0))), "14 s (range 9–25 s)");
    assert_eq!(
        text(seconds(0.5, 14.0, Some(25.0))),
        "14 s (range 500 ms–25 s)"
    );
    wording::check(&text(seconds(9.0, 14.0, None)), &["14", "9"]);
    assert_eq!(
        text(seconds(72.0, 90.0, Some(132.0))),
        "90 s (range 72 s–2.2 min)"
    );
}

/// Every way that is named leads to a migration that converges, with exactly its threshold.
#[track_caller]
fn check_helped(platform: PlatformId) {
    let mut vm = VmGroup::new("vm", Memory::from_gib(64), 8);
    vm.workload.dirty_rate = Some(ByteRate::from_megabytes(2_000));
    vm.workload.working_set = Some(Memory::from_gib(16));
    let mut plan = plan(platform, &[vm]);
    plan.network.slows_guest = Some(false);
    let environment = Environment::of(&plan);
    let inputs = VmInputs::of(&plan.vms[0], plan.platform);
    let found = changes(&environment, &inputs);
    // Hyper-V has no downtime limit to raise, and its compression is too slow for faster links to help.
    if platform == PlatformId::HyperV2022 {
        assert!(matches!(found[..], [Change::SlowerGuest(_)]), "{found:?}");
    } else {
        assert!(found.len() >= 2, "{platform:?}: {found:?}");
    }
    for way in found {
        let mut changed = plan.clone();
        let network = &mut changed.network;
        match way {
            Change::FasterLinks(speed) => network.link_speed = Some(speed),
            Change::LongerDowntime(limit) => network.downtime_limit = Some(limit),
            Change::Compression(ratio) => network.compression_ratio = Some(ratio),
            Change::PostCopy { .. } => network.method = Some(MigrationMethod::PostCopy),
            Change::SlowerGuest(share) => {
                let rate = 2_000_000_000.0 * share.factor();
                let slower = ByteRate::from_bytes_per_second(rate as u64);
                changed.vms[0].workload.dirty_rate = Some(slower);
            }
        }
        let live = Environment::of(&changed).live(&VmInputs::of(&changed.vms[0], changed.platform));
        let converges = live.is_some_and(|live| outcome(&live).converges());
        assert!(converges, "{platform:?}: {way:?}");
    }
}

#[test]
fn every_way_that_is_named_helps() {
    check_helped(PlatformId::KvmPacemaker);
    check_helped(PlatformId::HyperV2022);
    check_helped(PlatformId::Vsphere8);
}

#[test]
fn what_converges_needs_no_help() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[half_used()]);
    let helped = |plan: &Plan| {
        let inputs = VmInputs::of(&plan.vms[0], plan.platform);
        changes(&Environment::of(plan), &inputs)
    };
    assert_eq!(helped(&plan), []);
    // A VM that is stopped first has nothing to converge.
    plan.vms[0].workload.dirty_rate = Some(ByteRate::from_megabytes(5_000));
    plan.vms[0].workload.working_set = Some(Memory::from_gib(8));
    assert!(!helped(&plan).is_empty());
    plan.network.method = Some(MigrationMethod::StopAndCopy);
    assert_eq!(helped(&plan), []);
}

/// libvirt copies all memory once before the VM goes; Proxmox VE has no switch for post-copy.
#[test]
fn the_vm_goes_first_only_where_the_platform_lets_it() {
    let offered = |platform| {
        let mut vm = VmGroup::new("vm", Memory::from_gib(16), 4);
        vm.memory_in_use = Some(Memory::from_gib(16));
        vm.workload.dirty_rate = Some(ByteRate::from_megabytes(5_000));
        vm.workload.working_set = Some(Memory::from_gib(8));
        let mut plan = plan(platform, &[vm]);
        plan.network.slows_guest = Some(false);
        plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(2_000));
        let inputs = VmInputs::of(&plan.vms[0], plan.platform);
        let found = changes(&Environment::of(&plan), &inputs);
        found.into_iter().find_map(|way| match way {
            Change::PostCopy { at_risk, .. } => Some(at_risk.as_secs_f64()),
            _ => None,
        })
    };
    assert_eq!(offered(PlatformId::Proxmox), None);
    // All memory follows the VM with Ganeti, and with libvirt only the 8 GiB that change.
    let all = offered(PlatformId::Ganeti).unwrap();
    check_near(offered(PlatformId::KvmPacemaker).unwrap(), all / 2.0, 0.01);
}

/// 100 ms of 100 MB/s are 10 MB. 40 MiB that change all the time fit into 800 ms: the third doubling, which comes
/// after 18 passes, each seen by a look in every second.
#[test]
fn proxmox_doubles_the_downtime_after_each_six_passes() {
    let mut patient = *rule("Proxmox VE");
    patient.rule.slows_guest = false;
    let mut busy = migration(Memory::from_gib(1), 10_000, patient.rule);
    busy.writer.working_set = Memory::from_mib(40);
    let (limit, total) = raised(&patient, &busy);
    assert_eq!(limit, Duration::from_millis(800));
    // The first pass takes 10.7 s, the others less than a second.
    check_near(total, 10.7 + 17.0 + 0.42, 0.03);
    // The plan's own migrations go the same way.
    let own = Migration {
        rises: Some(patient.rises),
        passes: MigrationLoop::Windows,
        ..busy
    };
    assert_eq!(Under::Ends(outcome(&own)), patient.of(&busy));
    // A guest that is slowed as well is there no later.
    let Under::Ends(slowed) = rule("Proxmox VE").of(&busy) else {
        unreachable!("it ends");
    };
    assert!(slowed.times().unwrap().total.as_secs_f64() <= total);
}

/// Of 1 TiB a tenth is in use: 110 GB over 3.09 GB/s, while 242 million empty pages are looked at in 48 s.
#[test]
fn empty_pages_are_found_while_others_are_sent() {
    let mut vm = VmGroup::new("vm", Memory::from_gib(1024), 4);
    vm.memory_in_use = Some(Memory::from_gib(102));
    vm.workload.profile = WorkloadProfile::Idle;
    let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(25));
    plan.network.stream_limit = Some(BitRate::from_gigabits(25));
    let total = |plan: &Plan| {
        let live = Environment::of(plan).live(&VmInputs::of(&plan.vms[0], plan.platform));
        outcome(&live.unwrap()).times().unwrap().total.as_secs_f64()
    };
    check_near(total(&plan), 922.0 * 262_144.0 * 2e-7, 0.02);
    // Slower sending hides it.
    plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(100));
    check_near(total(&plan), 102.0 * 1_073.741_824 / 100.0, 0.02);
}

fn rule(name: &str) -> &'static KnownRule {
    let found = KNOWN_RULES.iter().find(|rule| rule.name == name);
    found.unwrap_or_else(|| unreachable!("no rule {name}"))
}

/// The permitted downtime with which a migration ends at last, and its seconds.
#[track_caller]
fn raised(rule: &KnownRule, migration: &Migration) -> (Duration, f64) {
    match rule.of(migration) {
        Under::Ends(Outcome::Forced {
            times,
            limit: Limit::Raised(limit),
        }) => (limit, times.total.as_secs_f64()),
        other => unreachable!("{other:?}"),
    }
}

/// 1 GiB on 5 MB/s takes 215 s, and KubeVirt waits 150 s for each GiB (VEP 248).
#[test]
fn kubevirt_gives_up_after_150_s_for_each_gib() {
    let slow = migration(Memory::from_gib(1), 0, rule("KubeVirt").rule)
        .with_goodput(ByteRate::from_megabytes(5));
    assert!(matches!(rule("KubeVirt").of(&slow), Under::GivenUp(_)));
    let fast = slow.with_goodput(ByteRate::from_megabytes(8));
    assert!(matches!(rule("KubeVirt").of(&fast), Under::Ends(_)));
}

/// 40 MiB that change all the time fit into 500 ms of 100 MB/s and not into 400 ms.
#[test]
fn ovirt_tries_one_downtime_after_another() {
    let mut patient = *rule("oVirt");
    // The guest would be slowed before; here only the steps are looked at.
    patient.rule.slows_guest = false;
    let mut busy = migration(Memory::from_gib(1), 10_000, patient.rule);
    busy.writer.working_set = Memory::from_mib(40);
    assert_eq!(raised(&patient, &busy).0, Duration::from_millis(500));
    busy.writer.working_set = Memory::from_mib(400);
    assert_eq!(patient.of(&busy), Under::Never);
    // A guest that sleeps for nearly all of the time changes little enough.
    busy.writer.rate = ByteRate::from_megabytes(2_000);
    assert!(matches!(
        rule("oVirt").of(&busy),
        Under::Ends(Outcome::Slowed { .. })
    ));
}

/// Nova permits 50 ms at first and 45 ms more every 75 s for each GiB, of which it counts at least
/// two: 500 ms after ten times 150 s. 40 MiB that change all the time need 419 ms of 100 MB/s, so
/// the ninth step, 455 ms, ends it after 1,350 s; 50 MiB need more than 500 ms.
#[test]
fn nova_raises_the_downtime_by_the_clock() {
    let nova = rule("Nova (OpenStack)");
    let mut busy = migration(Memory::from_gib(1), 10_000, nova.rule);
    busy.writer.working_set = Memory::from_mib(40);
    let (limit, total) = raised(nova, &busy);
    assert_eq!(limit, Duration::from_millis(455));
    check_near(total, 1_350.0, 0.001);
    busy.writer.working_set = Memory::from_mib(50);
    assert_eq!(nova.of(&busy), Under::Never);

    // 1 GiB on 2 MB/s takes 537 s and may take 1,600; at 0.6 MB/s it takes 1,790.
    let quiet = migration(Memory::from_gib(1), 0, nova.rule);
    let slow = |kilobytes: u64| {
        let goodput = ByteRate::from_bytes_per_second(kilobytes * 1_000);
        nova.of(&quiet.with_goodput(goodput))
    };
    assert!(matches!(slow(100_000), Under::Ends(_)));
    assert!(matches!(slow(2_000), Under::Ends(_)));
    assert!(matches!(slow(600), Under::GivenUp(_)));
}

#[test]
fn the_first_cloud_hypervisor_stops_after_five_passes() {
    let busy = migration(Memory::from_gib(1), 90, rule("QEMU").rule);
    let Under::Ends(Outcome::Forced { times, .. }) =
        rule("Cloud Hypervisor, first release").of(&busy)
    else {
        unreachable!("five passes end every migration");
    };
    assert_eq!(times.rounds, 5);
}

/// What would wrongly be zero or infinite is an answer: nothing to send, nothing to send it
/// with, no downtime permitted, and an endless link.
#[test]
fn extreme_inputs_have_answers() {
    let live = |change: fn(&mut Plan)| {
        let mut plan = plan(PlatformId::KvmPacemaker, &[half_used()]);
        change(&mut plan);
        Environment::of(&plan)
            .live(&VmInputs::of(&plan.vms[0], plan.platform))
            .map(|live| outcome(&live))
    };
    let no_link = live(|plan| plan.network.link_speed = Some(BitRate::default()));
    assert!(matches!(no_link, Some(Outcome::DoesNotConverge(_))));
    let endless = live(|plan| {
        plan.network.link_speed = Some(BitRate::from_bits_per_second(u64::MAX));
    });
    assert!(endless.is_some_and(|endless| endless.converges()));
    let no_downtime = live(|plan| plan.network.downtime_limit = Some(Duration::ZERO));
    assert!(no_downtime.is_some_and(|outcome| outcome.times().is_some() || !outcome.converges()));
    let no_share = live(|plan| plan.network.share = Some(Percent::new(0)));
    assert!(matches!(no_share, Some(Outcome::DoesNotConverge(_))));
}

fn codes(plan: &Plan) -> Vec<u16> {
    let problems = headroom::validate::check(plan).problems;
    let of_migration = problems.iter().map(|problem| problem.code.0);
    of_migration
        .filter(|code| (1030..1040).contains(code))
        .collect()
}

#[test]
fn what_cannot_be_meant_is_told() {
    let plan = || plan(PlatformId::KvmPacemaker, &[half_used()]);
    let check = |change: fn(&mut Plan), expect: &[u16]| {
        let mut plan = plan();
        change(&mut plan);
        assert_eq!(codes(&plan), expect);
    };
    check(|_| {}, &[]);
    check(|plan| plan.network.streams = Some(0), &[1030]);
    check(
        |plan| plan.network.stream_limit = Some(BitRate::default()),
        &[1030],
    );
    check(
        |plan| plan.network.bandwidth_cap = Some(ByteRate::default()),
        &[1030],
    );
    check(
        |plan| plan.network.downtime_limit = Some(Duration::ZERO),
        &[1036],
    );
    check(
        |plan| plan.network.compression_ratio = Some(Percent::new(50)),
        &[1037],
    );
    check(
        |plan| plan.network.delta_ratio = Some(Percent::new(99)),
        &[1037],
    );
    check(
        |plan| plan.vms[0].memory_in_use = Some(Memory::from_gib(17)),
        &[1038],
    );
    check(
        |plan| plan.vms[0].workload.working_set = Some(Memory::from_gib(17)),
        &[1038],
    );
}

/// A guest of any size and haste on a link of any speed, as QEMU moves it.
fn any_busy(random: &mut Random) -> Migration {
    let rule = StopRule {
        remaining_fits: Some(Duration::from_millis(100)),
        ..QEMU
    };
    let in_use = Memory::from_mib(500 + random.below(16_000));
    let busy = 1 << random.below(14);
    let mut any = migration(in_use, busy + random.below(busy), rule);
    any.passes = MigrationLoop::Windows;
    any.writer.pattern = [Pattern::Random, Pattern::Skewed][random.below(2) as usize];
    any.writer.working_set = Memory::from_mib(1 + random.below(in_use.kib() >> 10));
    any.with_goodput(ByteRate::from_megabytes(100 << random.below(6)))
}

/// What is given up without counting, or early, is still too large after each pass that is counted.
#[test]
fn what_is_given_up_would_not_have_ended() {
    let mut random = Random::new(72);
    let mut given_up = 0;
    for _ in 0..4_000 {
        let busy = any_busy(&mut random);
        if outcome(&busy).times().is_some() {
            continue;
        }
        given_up += 1;
        let permitted = busy.goodput.bytes_per_second() / 10 / 1024;
        let passes = rounds(&busy, 1_000);
        let ends = passes
            .iter()
            .take(40)
            .find(|pass| pass.left.kib() + 1 < permitted);
        assert!(ends.is_none(), "{ends:?} of {permitted} KiB: {busy:?}");
    }
    println!("{given_up} given up");
    assert!(given_up > 400);
}

/// A longer downtime is permitted as long as the migration stalls: it ends with the first that is enough, as it
/// would with that one alone.
#[test]
fn the_first_doubling_that_is_enough_ends_it() {
    let mut random = Random::new(71);
    let (mut raised, mut never) = (0, 0);
    for _ in 0..4_000 {
        let mut alone = any_busy(&mut random);
        let rising = Migration {
            rises: Some(Rising {
                steps: Steps::Doubled,
                each: Each::Stall,
            }),
            ..alone
        };
        let doubled = (0..26).map(|times| Duration::from_millis(100 << times));
        let first = doubled
            .map(|limit| {
                alone.rule.remaining_fits = Some(limit);
                outcome(&alone)
            })
            .find(Outcome::converges);
        let found = outcome(&rising);
        assert_eq!(
            found.times(),
            first.and_then(|first| first.times()),
            "{rising:?}"
        );
        raised += u32::from(matches!(found, Outcome::Forced { .. }));
        never += u32::from(found.times().is_none());
    }
    println!("{raised} end with a longer downtime, {never} never");
    assert!(raised > 400);
}
