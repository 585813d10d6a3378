//! Time ranges, sensitivity, remedies, and the stop rules of other platforms.

use std::time::Duration;

use headroom_migration::convergence::{Change, changes};
use headroom_migration::dirtying::Pattern;
use headroom_migration::precopy::{Limit, Migration, Outcome, outcome, rounds};
use headroom_migration::ranges::{RangeSampler, UncertainInput};
use headroom_migration::stop_rules::{KNOWN_RULES, KnownRule, RuleOutcome};
use headroom_migration::{Environment, VmInputs, ranges};
use headroom_model::model::platform::{
    LimitSteps, MigrationLoop, RaiseCondition, RisingLimit, StopRule,
};
use headroom_model::model::{MigrationMethod, Plan, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};
use headroom_text::report::migration::with_range;

use super::{QEMU, assert_near, migration, plan};
use test_support::oracle::Random;
use test_support::wording;

/// A VM of 16 GiB with 8 GiB in use.
pub(super) fn half_used_vm() -> VmGroup {
    let mut vm = VmGroup::new("vm", Memory::from_gib(16), 4);
    vm.memory_in_use = Some(Memory::from_gib(8));
    vm.workload.profile = WorkloadProfile::Idle;
    vm
}

/// An idle VM's time is its memory divided by the goodput, so the range follows from those two
/// inputs. Memory varies from 80 to 110%, where the fourth of 32 samples from each end are 85 and
/// 108%. The link share varies from 90 to 100%. The low end is raised to the time that all 8 GiB
/// need at line rate.
#[test]
fn the_range_of_an_idle_vm_follows_from_memory_and_link_share() {
    let mut plan = plan(PlatformId::Vsphere8, &[half_used_vm()]);
    plan.network.setup = Some(Duration::ZERO);
    plan.network.share = Some(Percent::HUNDRED);
    let live = RangeSampler::from_plan(&plan)
        .downtime(&plan.vms[0])
        .live
        .unwrap_or_else(|| unreachable!());
    let likely = live.total.likely.as_secs_f64();
    let at_line_rate = Memory::from_gib(8).bytes() * 8.0 / 1e10;
    assert_near(live.total.low.as_secs_f64(), at_line_rate, 1e-6);
    let high = live.total.high.unwrap_or_default().as_secs_f64();
    // The high end is about 108% of the memory over 96% of the link, a mid-range share.
    assert_near(high, likely * 1.08 / 0.96, 0.03);
}

/// Pages that a guest keeps rewriting must be sent, so memory in use is at least the working set in
/// every sample.
#[test]
fn memory_in_use_covers_a_specified_working_set() {
    let mut vm = half_used_vm();
    vm.memory_in_use = None;
    vm.workload.working_set = Some(Memory::from_gib(8));
    let likely = VmInputs::from_group(&vm, PlatformId::KvmPacemaker);
    assert_eq!(likely.in_use, Memory::from_gib(8));
    for case in ranges::Case::draws() {
        let sampled = likely.in_case(&vm, case);
        assert!(sampled.in_use >= sampled.writer.working_set, "{sampled:?}");
    }
}

/// Asserts which uncertain input affects the time most, after `change` is applied to an idle VM and
/// its plan.
#[track_caller]
fn assert_dominant_input(change: impl Fn(&mut VmGroup, &mut Plan), expected: UncertainInput) {
    let mut plan = plan(PlatformId::KvmPacemaker, &[half_used_vm()]);
    let mut vm = plan.vms.remove(0);
    change(&mut vm, &mut plan);
    let environment = Environment::from_plan(&plan);
    assert_eq!(ranges::most_influential_input(&environment, &vm), Some(expected));
}

#[test]
fn the_most_uncertain_input_dominates_the_range() {
    assert_dominant_input(|_, _| {}, UncertainInput::Share);
    assert_dominant_input(
        |vm, plan| {
            vm.memory_in_use = None;
            // A single stream saturates this link.
            plan.network.link_speed = Some(BitRate::from_gigabits(1));
        },
        UncertainInput::MemoryInUse,
    );
    assert_dominant_input(
        |vm, plan| {
            vm.workload.profile = WorkloadProfile::Cache;
            plan.network.link_speed = Some(BitRate::from_gigabits(5));
        },
        UncertainInput::DirtyRate,
    );
}

/// Only a tenth of 1 TiB is in use, so the time to scan zero pages is the main uncertainty.
#[test]
fn a_specified_zero_page_time_narrows_the_range() {
    let mut vm = half_used_vm();
    vm.memory = VmGroup::new("vm", Memory::from_gib(1024), 4).memory;
    vm.memory_in_use = Some(Memory::from_gib(102));
    let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(25));
    plan.network.stream_limit = Some(BitRate::from_gigabits(25));
    let dominant_input =
        |plan: &Plan| ranges::most_influential_input(&Environment::from_plan(plan), &plan.vms[0]);
    let total =
        |plan: &Plan| RangeSampler::from_plan(plan).downtime(&plan.vms[0]).live.unwrap().total;
    let width = |range: ranges::Range| range.high.unwrap().as_secs_f64() / range.low.as_secs_f64();
    assert_eq!(dominant_input(&plan), Some(UncertainInput::ZeroPages));
    assert!(width(total(&plan)) > 3.0);
    // At 1,000 ns per page, the scan covers 1,024 - 102 = 922 GiB of 262,144 pages each.
    plan.network.empty_page = Some(1_000);
    assert_near(total(&plan).likely.as_secs_f64(), 922.0 * 262_144.0 * 1e-6, 0.02);
    assert!(width(total(&plan)) < 1.6);
}

#[test]
fn formats_a_range_without_repeating_its_unit() {
    let _wording = wording::snapshot!();
    let seconds = |low, likely, high: Option<f64>| ranges::Range {
        low: Duration::from_secs_f64(low),
        likely: Duration::from_secs_f64(likely),
        high: high.map(Duration::from_secs_f64),
    };
    let text = |range| with_range(&range);
    assert_eq!(text(seconds(9.0, 14.0, Some(25.0))), "14 s (range 9–25 s)");
    assert_eq!(text(seconds(0.5, 14.0, Some(25.0))), "14 s (range 500 ms–25 s)");
    wording::check(&text(seconds(9.0, 14.0, None)), &["14", "9"]);
    assert_eq!(text(seconds(72.0, 90.0, Some(132.0))), "90 s (range 72 s–2.2 min)");
}

/// Asserts that each suggested remedy makes a stalled migration converge, with exactly the
/// suggested value.
#[track_caller]
fn assert_remedies_converge(platform: PlatformId) {
    let mut vm = VmGroup::new("vm", Memory::from_gib(64), 8);
    vm.workload.dirty_rate = Some(ByteRate::from_megabytes(2_000));
    vm.workload.working_set = Some(Memory::from_gib(16));
    let mut plan = plan(platform, &[vm]);
    plan.network.slows_guest = Some(false);
    let environment = Environment::from_plan(&plan);
    let inputs = VmInputs::from_group(&plan.vms[0], plan.platform);
    let remedies = changes(&environment, &inputs);
    // Hyper-V has no downtime limit to raise, and its compression is too slow for faster links to help.
    if platform == PlatformId::HyperV2022 {
        assert!(matches!(remedies[..], [Change::SlowerGuest(_)]), "{remedies:?}");
    } else {
        assert!(remedies.len() >= 2, "{platform:?}: {remedies:?}");
    }
    for remedy in remedies {
        let mut changed = plan.clone();
        let network = &mut changed.network;
        match remedy {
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
        let live = Environment::from_plan(&changed)
            .live(&VmInputs::from_group(&changed.vms[0], changed.platform));
        let converges = live.is_some_and(|live| outcome(&live).converges());
        assert!(converges, "{platform:?}: {remedy:?}");
    }
}

#[test]
fn every_suggested_remedy_converges() {
    assert_remedies_converge(PlatformId::KvmPacemaker);
    assert_remedies_converge(PlatformId::HyperV2022);
    assert_remedies_converge(PlatformId::Vsphere8);
}

#[test]
fn suggests_no_remedy_for_a_converging_migration() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[half_used_vm()]);
    let remedies = |plan: &Plan| {
        let inputs = VmInputs::from_group(&plan.vms[0], plan.platform);
        changes(&Environment::from_plan(plan), &inputs)
    };
    assert_eq!(remedies(&plan), []);
    // Stop-and-copy pauses the VM first, so convergence does not apply.
    plan.vms[0].workload.dirty_rate = Some(ByteRate::from_megabytes(5_000));
    plan.vms[0].workload.working_set = Some(Memory::from_gib(8));
    assert!(!remedies(&plan).is_empty());
    plan.network.method = Some(MigrationMethod::StopAndCopy);
    assert_eq!(remedies(&plan), []);
}

/// libvirt copies all memory once before it switches to post-copy. Proxmox VE has no post-copy
/// option.
#[test]
fn suggests_post_copy_only_if_the_platform_supports_it() {
    let seconds_at_risk = |platform| {
        let mut vm = VmGroup::new("vm", Memory::from_gib(16), 4);
        vm.memory_in_use = Some(Memory::from_gib(16));
        vm.workload.dirty_rate = Some(ByteRate::from_megabytes(5_000));
        vm.workload.working_set = Some(Memory::from_gib(8));
        let mut plan = plan(platform, &[vm]);
        plan.network.slows_guest = Some(false);
        plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(2_000));
        let inputs = VmInputs::from_group(&plan.vms[0], plan.platform);
        let remedies = changes(&Environment::from_plan(&plan), &inputs);
        remedies.into_iter().find_map(|remedy| match remedy {
            Change::PostCopy { at_risk, .. } => Some(at_risk.as_secs_f64()),
            _ => None,
        })
    };
    assert_eq!(seconds_at_risk(PlatformId::Proxmox), None);
    // After the switchover, Ganeti sends all memory, and libvirt only the 8 GiB working set.
    let for_all_memory = seconds_at_risk(PlatformId::Ganeti).unwrap();
    assert_near(seconds_at_risk(PlatformId::KvmPacemaker).unwrap(), for_all_memory / 2.0, 0.01);
}

/// At 100 MB/s, the initial limit of 100 ms covers 10 MB. A 40 MiB working set needs the third
/// doubling, to 800 ms. That takes 18 passes, and Proxmox VE polls once per second.
#[test]
fn proxmox_doubles_the_downtime_after_each_six_passes() {
    let mut unthrottled = *known_rule("Proxmox VE");
    unthrottled.rule.slows_guest = false;
    let mut busy = migration(Memory::from_gib(1), 10_000, unthrottled.rule);
    busy.writer.working_set = Memory::from_mib(40);
    let (limit, total) = final_limit_and_seconds(&unthrottled, &busy);
    assert_eq!(limit, Duration::from_millis(800));
    // The first pass takes 10.7 s, the others less than a second.
    assert_near(total, 10.7 + 17.0 + 0.42, 0.03);
    // A migration with the rising limit built in, as in a plan, has the same outcome.
    let with_rising_limit =
        Migration { rises: Some(unthrottled.rises), passes: MigrationLoop::Windows, ..busy };
    assert_eq!(RuleOutcome::Ends(outcome(&with_rising_limit)), unthrottled.evaluate(&busy));
    // Throttling the guest as well does not make it finish later.
    let RuleOutcome::Ends(slowed) = known_rule("Proxmox VE").evaluate(&busy) else {
        unreachable!("it ends");
    };
    assert!(slowed.times().unwrap().total.as_secs_f64() <= total);
}

/// A tenth of 1 TiB is in use. Sending those 110 GB at 3.09 GB/s takes less than the 48 s scan of
/// 242 million zero pages.
#[test]
fn the_zero_page_scan_overlaps_the_transfer() {
    let mut vm = VmGroup::new("vm", Memory::from_gib(1024), 4);
    vm.memory_in_use = Some(Memory::from_gib(102));
    vm.workload.profile = WorkloadProfile::Idle;
    let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(25));
    plan.network.stream_limit = Some(BitRate::from_gigabits(25));
    let total = |plan: &Plan| {
        let live =
            Environment::from_plan(plan).live(&VmInputs::from_group(&plan.vms[0], plan.platform));
        outcome(&live.unwrap()).times().unwrap().total.as_secs_f64()
    };
    // 922 unused GiB of 262,144 pages each, at the default of 200 ns per page.
    assert_near(total(&plan), 922.0 * 262_144.0 * 2e-7, 0.02);
    // A slower transfer hides the scan time.
    plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(100));
    // 102 GiB, converted to MB, at 100 MB/s.
    assert_near(total(&plan), 102.0 * 1_073.741_824 / 100.0, 0.02);
}

fn known_rule(name: &str) -> &'static KnownRule {
    let matching = KNOWN_RULES.iter().find(|rule| rule.name == name);
    matching.unwrap_or_else(|| unreachable!("no rule {name}"))
}

/// The raised downtime limit at which a migration finishes, and its total time in seconds.
#[track_caller]
fn final_limit_and_seconds(rule: &KnownRule, migration: &Migration) -> (Duration, f64) {
    match rule.evaluate(migration) {
        RuleOutcome::Ends(Outcome::Forced { times, limit: Limit::Raised(limit) }) => {
            (limit, times.total.as_secs_f64())
        }
        other => unreachable!("{other:?}"),
    }
}

/// 1 GiB on 5 MB/s takes 215 s, and KubeVirt waits 150 s for each GiB (VEP 248).
#[test]
fn kubevirt_gives_up_after_150_s_for_each_gib() {
    let slow = migration(Memory::from_gib(1), 0, known_rule("KubeVirt").rule)
        .with_goodput(ByteRate::from_megabytes(5));
    assert!(matches!(known_rule("KubeVirt").evaluate(&slow), RuleOutcome::GivenUp(_)));
    // At 8 MB/s, it takes 134 s.
    let fast = slow.with_goodput(ByteRate::from_megabytes(8));
    assert!(matches!(known_rule("KubeVirt").evaluate(&fast), RuleOutcome::Ends(_)));
}

/// At 100 MB/s, a 40 MiB working set can be sent in 500 ms, but not in 400 ms.
#[test]
fn ovirt_tries_one_downtime_after_another() {
    let mut unthrottled = *known_rule("oVirt");
    // Throttling would take effect first. Disable it to test only the downtime steps.
    unthrottled.rule.slows_guest = false;
    let mut busy = migration(Memory::from_gib(1), 10_000, unthrottled.rule);
    busy.writer.working_set = Memory::from_mib(40);
    assert_eq!(final_limit_and_seconds(&unthrottled, &busy).0, Duration::from_millis(500));
    busy.writer.working_set = Memory::from_mib(400);
    assert_eq!(unthrottled.evaluate(&busy), RuleOutcome::Never);
    // A guest that is throttled almost to a halt dirties little enough.
    busy.writer.rate = ByteRate::from_megabytes(2_000);
    assert!(matches!(
        known_rule("oVirt").evaluate(&busy),
        RuleOutcome::Ends(Outcome::Slowed { .. })
    ));
}

/// Nova starts with a limit of 50 ms and adds 45 ms at intervals of 75 s per GiB, counting at least
/// 2 GiB. It therefore reaches 500 ms after ten steps of 150 s. A 40 MiB working set needs 419 ms
/// at 100 MB/s, so the ninth step (455 ms) finishes the migration after 1,350 s. 50 MiB need more
/// than 500 ms.
#[test]
fn nova_raises_the_downtime_limit_at_fixed_intervals() {
    let nova = known_rule("Nova (OpenStack)");
    let mut busy = migration(Memory::from_gib(1), 10_000, nova.rule);
    busy.writer.working_set = Memory::from_mib(40);
    let (limit, total) = final_limit_and_seconds(nova, &busy);
    assert_eq!(limit, Duration::from_millis(455));
    assert_near(total, 1_350.0, 0.001);
    busy.writer.working_set = Memory::from_mib(50);
    assert_eq!(nova.evaluate(&busy), RuleOutcome::Never);

    // The timeout is 1,600 s. 1 GiB takes 537 s at 2 MB/s, and 1,790 s at 0.6 MB/s.
    let idle = migration(Memory::from_gib(1), 0, nova.rule);
    let outcome_at = |kilobytes: u64| {
        let goodput = ByteRate::from_bytes_per_second(kilobytes * 1_000);
        nova.evaluate(&idle.with_goodput(goodput))
    };
    assert!(matches!(outcome_at(100_000), RuleOutcome::Ends(_)));
    assert!(matches!(outcome_at(2_000), RuleOutcome::Ends(_)));
    assert!(matches!(outcome_at(600), RuleOutcome::GivenUp(_)));
}

#[test]
fn the_first_cloud_hypervisor_stops_after_five_passes() {
    let busy = migration(Memory::from_gib(1), 90, known_rule("QEMU").rule);
    let RuleOutcome::Ends(Outcome::Forced { times, .. }) =
        known_rule("Cloud Hypervisor, first release").evaluate(&busy)
    else {
        unreachable!("five passes end every migration");
    };
    assert_eq!(times.rounds, 5);
}

/// A zero or huge link speed, a zero downtime limit and a zero link share all have a defined
/// outcome.
#[test]
fn handles_extreme_inputs() {
    let live = |change: fn(&mut Plan)| {
        let mut plan = plan(PlatformId::KvmPacemaker, &[half_used_vm()]);
        change(&mut plan);
        Environment::from_plan(&plan)
            .live(&VmInputs::from_group(&plan.vms[0], plan.platform))
            .map(|live| outcome(&live))
    };
    let no_link = live(|plan| plan.network.link_speed = Some(BitRate::default()));
    assert!(matches!(no_link, Some(Outcome::DoesNotConverge(_))));
    let infinite_link = live(|plan| {
        plan.network.link_speed = Some(BitRate::from_bits_per_second(u64::MAX));
    });
    assert!(infinite_link.is_some_and(|infinite_link| infinite_link.converges()));
    let no_downtime = live(|plan| plan.network.downtime_limit = Some(Duration::ZERO));
    assert!(no_downtime.is_some_and(|outcome| outcome.times().is_some() || !outcome.converges()));
    let no_share = live(|plan| plan.network.share = Some(Percent::new(0)));
    assert!(matches!(no_share, Some(Outcome::DoesNotConverge(_))));
}

/// The plan's problem codes in the range for migration settings, E1030 to E1039.
fn migration_problem_codes(plan: &Plan) -> Vec<u16> {
    let problems = headroom_solver::validate::check(plan).problems;
    let codes = problems.iter().map(|problem| problem.code.0);
    codes.filter(|code| (1030..1040).contains(code)).collect()
}

#[test]
fn reports_implausible_migration_settings() {
    const ZERO_BANDWIDTH: u16 = 1030;
    const ZERO_DOWNTIME_LIMIT: u16 = 1036;
    const RATIO_BELOW_100_PERCENT: u16 = 1037;
    const EXCEEDS_VM_MEMORY: u16 = 1038;
    let plan = || plan(PlatformId::KvmPacemaker, &[half_used_vm()]);
    let check = |change: fn(&mut Plan), expected: &[u16]| {
        let mut plan = plan();
        change(&mut plan);
        assert_eq!(migration_problem_codes(&plan), expected);
    };
    check(|_| {}, &[]);
    check(|plan| plan.network.streams = Some(0), &[ZERO_BANDWIDTH]);
    check(|plan| plan.network.stream_limit = Some(BitRate::default()), &[ZERO_BANDWIDTH]);
    check(|plan| plan.network.bandwidth_cap = Some(ByteRate::default()), &[ZERO_BANDWIDTH]);
    check(|plan| plan.network.downtime_limit = Some(Duration::ZERO), &[ZERO_DOWNTIME_LIMIT]);
    check(
        |plan| plan.network.compression_ratio = Some(Percent::new(50)),
        &[RATIO_BELOW_100_PERCENT],
    );
    check(|plan| plan.network.delta_ratio = Some(Percent::new(99)), &[RATIO_BELOW_100_PERCENT]);
    check(|plan| plan.vms[0].memory_in_use = Some(Memory::from_gib(17)), &[EXCEEDS_VM_MEMORY]);
    check(
        |plan| plan.vms[0].workload.working_set = Some(Memory::from_gib(17)),
        &[EXCEEDS_VM_MEMORY],
    );
}

/// A QEMU migration with a random memory size, dirty rate, working set and link speed.
fn random_migration(random: &mut Random) -> Migration {
    let rule = StopRule { remaining_fits: Some(Duration::from_millis(100)), ..QEMU };
    let in_use = Memory::from_mib(500 + random.below(16_000));
    // The dirty rate is roughly log-uniform from 1 to 16,383 MB/s.
    let base_rate = 1 << random.below(14);
    let mut generated = migration(in_use, base_rate + random.below(base_rate), rule);
    generated.passes = MigrationLoop::Windows;
    generated.writer.pattern = [Pattern::Random, Pattern::Skewed][random.below(2) as usize];
    generated.writer.working_set = Memory::from_mib(1 + random.below(in_use.kib() >> 10));
    generated.with_goodput(ByteRate::from_megabytes(100 << random.below(6)))
}

/// The model can declare a stall early, or without simulating any pass. Simulating the passes must
/// confirm that too much memory remains after each one.
#[test]
fn a_reported_stall_never_reaches_the_stop_threshold() {
    let mut random = Random::new(72);
    let mut stalled = 0;
    for _ in 0..4_000 {
        let busy = random_migration(&mut random);
        if outcome(&busy).times().is_some() {
            continue;
        }
        stalled += 1;
        // The memory that can be sent within the limit of 100 ms. The first 40 passes are compared
        // with it, allowing 1 KiB for rounding.
        let threshold_kib = busy.goodput.bytes_per_second() / 10 / 1024;
        let passes = rounds(&busy, 1_000);
        let final_pass = passes.iter().take(40).find(|pass| pass.left.kib() + 1 < threshold_kib);
        assert!(final_pass.is_none(), "{final_pass:?} of {threshold_kib} KiB: {busy:?}");
    }
    println!("{stalled} given up");
    // More than a tenth of the cases must exercise the check.
    assert!(stalled > 400);
}

/// The downtime limit doubles for as long as the migration stalls. The times must equal those with
/// the first sufficient limit set from the start.
#[test]
fn finishes_at_the_first_sufficient_doubling_of_the_limit() {
    let mut random = Random::new(71);
    let (mut raised, mut stalled) = (0, 0);
    for _ in 0..4_000 {
        let mut fixed_limit = random_migration(&mut random);
        let rising = Migration {
            rises: Some(RisingLimit { steps: LimitSteps::Doubled, each: RaiseCondition::Stall }),
            ..fixed_limit
        };
        // The initial limit, and the model's `MAX_DOUBLINGS` of 25.
        let doubled = (0..26).map(|doublings| Duration::from_millis(100 << doublings));
        let first_converging = doubled
            .map(|limit| {
                fixed_limit.rule.remaining_fits = Some(limit);
                outcome(&fixed_limit)
            })
            .find(Outcome::converges);
        let actual = outcome(&rising);
        assert_eq!(
            actual.times(),
            first_converging.and_then(|first_converging| first_converging.times()),
            "{rising:?}"
        );
        raised += u32::from(matches!(actual, Outcome::Forced { .. }));
        stalled += u32::from(actual.times().is_none());
    }
    println!("{raised} end with a longer downtime, {stalled} never");
    assert!(raised > 400);
}
