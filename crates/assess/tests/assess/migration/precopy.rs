//! Live migration by pre-copy: rounds, convergence, forced ends.

use std::time::Duration;

use headroom::migration;
use headroom::migration::dirtying::{Pattern, Writer};
use headroom::migration::precopy::{self, Limit, Outcome, StallReason};
use headroom::model::platform::StopRule;
use headroom::model::{PlatformId, VmGroup, WorkloadProfile};
use headroom::units::{BitRate, ByteRate, Memory, Percent};

use super::{QEMU, check_near, migration, plan};

fn writer(pattern: Pattern) -> Writer {
    Writer {
        pattern,
        rate: ByteRate::from_megabytes(50),
        working_set: Memory::from_mib(64),
    }
}

/// u(T) = min(D·T, W) and W·(1 − exp(−D·T/W)).
#[test]
fn saturates_at_the_working_set() {
    let (sequential, random) = (writer(Pattern::Sequential), writer(Pattern::Random));
    let second = Duration::from_secs(1);
    check_near(sequential.distinct(second).bytes(), 50e6, 0.001);
    let expected = 67_108_864.0 * (1.0 - libm::exp(-50e6 / 67_108_864.0));
    check_near(random.distinct(second).bytes(), expected, 0.001);
    let hour = Duration::from_secs(3600);
    assert_eq!(sequential.distinct(hour), Memory::from_mib(64));
    assert_eq!(random.distinct(hour), Memory::from_mib(64));
    assert_eq!(random.distinct(Duration::ZERO), Memory::ZERO);
}

/// λ = D/B < 1 and an unlimited working set: Vᵢ = V₀·λⁱ, Σ = V₀·(1 − λⁿ⁺¹)/(1 − λ),
/// n = ⌈ln(B·L/V₀) / ln λ⌉ (geometric series; Liu et al., HPDC 2011).
#[track_caller]
fn check_closed_form(gib: u64, dirty_megabytes: u64) {
    let migration = migration(Memory::from_gib(gib), dirty_megabytes, QEMU);
    let (v0, b, lambda) = (
        Memory::from_gib(gib).bytes(),
        100e6,
        dirty_megabytes as f64 / 100.0,
    );
    let rounds = (libm::log(b * 0.3 / v0) / libm::log(lambda)).ceil();
    let rest = v0 * libm::pow(lambda, rounds);
    let sent = v0 * (1.0 - libm::pow(lambda, rounds + 1.0)) / (1.0 - lambda);
    let outcome = precopy::outcome(&migration);
    assert!(outcome.converges(), "{outcome:?}");
    let times = outcome.times().unwrap_or_else(|| unreachable!());
    assert_eq!(f64::from(times.rounds), rounds);
    check_near(times.total.as_secs_f64(), sent / b, 1e-6);
    check_near(times.downtime.as_secs_f64(), rest / b, 1e-4);
    check_near(times.sent.bytes(), sent, 1e-4);
}

#[test]
fn agrees_with_the_closed_form() {
    for (gib, dirty) in [(1, 10), (4, 25), (16, 50), (64, 75), (256, 90), (8, 99)] {
        check_closed_form(gib, dirty);
    }
}

/// 512 MiB at 117.7 MB/s are 4.6 s; 80 GB are 680 to 730 s: Kevin Holman, TechNet 2013, 13 min 15 s
/// with 18 VMs.
#[test]
fn idle_memory_is_sent_once_at_goodput() {
    let at_1_gbe = ByteRate::from_bytes_per_second(117_700_000);
    let half_gib = migration(Memory::from_mib(512), 0, QEMU).with_goodput(at_1_gbe);
    let times = precopy::outcome(&half_gib).times();
    check_near(
        times.map_or(0.0, |times| times.total.as_secs_f64()),
        4.6,
        0.01,
    );
    let large = migration(Memory::from_gib(80), 0, QEMU).with_goodput(at_1_gbe);
    let times = precopy::outcome(&large).times();
    let total = times.map_or(0.0, |times| times.total.as_secs_f64());
    assert!((680.0..=730.5).contains(&total), "{total}");
}

/// A single 512 MB VM took 7 s on 1 GbE (same source): transfer and the fixed part.
#[test]
fn hyper_v_adds_its_fixed_part() {
    let mut plan = plan(
        PlatformId::HyperV2012,
        &[VmGroup::new("vm", Memory::from_mib(512), 1)],
    );
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.vms[0].workload.profile = WorkloadProfile::Idle;
    plan.vms[0].memory_in_use = Some(Memory::from_mib(512));
    let live = migration::migration_times(&plan)[0].live;
    let times = live.and_then(|live| live.times());
    let total = times.map_or(0.0, |times| times.total.as_secs_f64());
    check_near(total, 7.0, 0.02);
}

#[test]
fn a_writer_faster_than_the_link_never_converges_and_learns_what_would_help() {
    let migration = migration(Memory::from_gib(4), 150, QEMU);
    let Outcome::DoesNotConverge(stall) = precopy::outcome(&migration) else {
        unreachable!("150 MB/s cannot converge on 100 MB/s");
    };
    assert!(matches!(
        stall.reason,
        StallReason::ChangesFasterThanSent { .. }
    ));
    // With D·T unlimited, B must exceed D; a hundredth is added.
    let remedy = precopy::remedy(&migration);
    let goodput = remedy.goodput.unwrap_or_default();
    check_near(goodput.megabytes(), 150.0 * 1.01, 0.001);
    assert!(precopy::outcome(&migration.with_goodput(goodput)).converges());
    // Or the whole working set fits: W / B.
    let limit = remedy.downtime_limit.unwrap_or_default();
    check_near(
        limit.as_secs_f64(),
        Memory::from_gib(4).bytes() / 100e6 * 1.01,
        0.001,
    );
    let mut patient = migration;
    patient.rule.remaining_fits = Some(limit);
    assert!(precopy::outcome(&patient).converges());
}

/// The working set bounds what is dirtied, so D > B alone is no stall (KubeVirt VEP 248).
#[test]
fn a_small_working_set_converges_at_any_dirty_rate() {
    let mut migration = migration(Memory::from_gib(4), 10_000, QEMU);
    migration.writer.working_set = Memory::from_mib(16);
    let outcome = precopy::outcome(&migration);
    assert!(outcome.converges(), "{outcome:?}");
    let rest = outcome.times().map(|times| times.rest);
    assert_eq!(rest, Some(Memory::from_mib(16)));
}

/// Directions on Microsoft: until done or 10 passes, then the VM is suspended.
#[test]
fn a_round_limit_forces_the_end_with_a_long_downtime() {
    let rule = StopRule {
        rounds: Some(10),
        ..QEMU
    };
    let migration = migration(Memory::from_gib(4), 150, rule);
    let Outcome::Forced { times, limit } = precopy::outcome(&migration) else {
        unreachable!("ten rounds end every migration");
    };
    assert_eq!(limit, Limit::Rounds(10));
    assert_eq!(times.rounds, 10);
    let rest = Memory::from_gib(4).bytes() / 100e6;
    check_near(times.downtime.as_secs_f64(), rest, 1e-6);
    check_near(times.total.as_secs_f64(), 11.0 * rest, 1e-6);
    let enough = precopy::remedy(&migration).goodput.unwrap_or_default();
    assert!(precopy::outcome(&migration.with_goodput(enough)).converges());
}

/// Xen's old toolstack: more than 3 times the memory sent (`DEF_MAX_FACTOR`).
#[test]
fn sending_too_often_forces_the_end() {
    let rule = StopRule {
        remaining_fits: None,
        remaining_pages: Some(50),
        rounds: Some(29),
        sent_times_memory: Some(3),
        slows_guest: false,
    };
    let Outcome::Forced { times, limit } =
        precopy::outcome(&migration(Memory::from_gib(1), 99, rule))
    else {
        unreachable!("99 of 100 MB/s sends more than three times the memory");
    };
    assert_eq!(limit, Limit::SentTimesMemory(3));
    assert_eq!(times.rounds, 4);
}

/// Broadcom on vMotion: a guest that outruns the link is slowed until the rest fits.
#[test]
fn a_slowed_guest_converges_and_the_outcome_says_so() {
    let rule = StopRule {
        remaining_fits: Some(Duration::from_millis(500)),
        slows_guest: true,
        ..QEMU
    };
    let outcome = precopy::outcome(&migration(Memory::from_gib(4), 200, rule));
    let Outcome::Slowed { times, speed } = outcome else {
        unreachable!("{outcome:?}");
    };
    assert_eq!(speed, Percent::new(25));
    assert!(times.downtime <= Duration::from_millis(500));
    let light = precopy::outcome(&migration(Memory::from_gib(4), 20, rule));
    assert!(light.converges(), "{light:?}");
}

#[test]
fn a_random_writer_just_too_slow_to_stall_is_called_too_slow() {
    let mut even = migration(Memory::from_gib(64), 100, QEMU);
    even.writer.pattern = Pattern::Random;
    even.rule.remaining_fits = Some(Duration::from_millis(1));
    let Outcome::DoesNotConverge(stall) = precopy::outcome(&even) else {
        unreachable!("the rest shrinks only as 2·W / rounds");
    };
    assert!(matches!(stall.reason, StallReason::TooSlow { .. }));
    assert!(
        precopy::remedy(&even)
            .goodput
            .is_some_and(|goodput| { precopy::outcome(&even.with_goodput(goodput)).converges() })
    );
}

#[test]
fn rounds_are_a_table_for_a_chart() {
    let migration = migration(Memory::from_gib(1), 50, QEMU);
    let rounds = precopy::rounds(&migration, 100);
    let times = precopy::outcome(&migration).times();
    assert_eq!(rounds.len(), times.map_or(0, |times| times.rounds as usize));
    assert_eq!(rounds[0].sent, Memory::from_gib(1));
    for pair in rounds.windows(2) {
        assert_eq!(pair[0].left, pair[1].sent);
    }
    assert_eq!(rounds.last().map(|last| last.left), times.map(|t| t.rest));
    assert_eq!(precopy::rounds(&migration, 2).len(), 2);
}

/// The same figures to the microsecond, native and in WebAssembly: no operation of the model
/// depends on the machine.
#[test]
fn figures_are_the_same_on_every_machine() {
    let mut migration = migration(Memory::from_gib(37), 83, QEMU);
    migration.writer.pattern = Pattern::Random;
    migration.writer.working_set = Memory::from_mib(2_345);
    let times = precopy::outcome(&migration).times();
    let figures = times.map(|times| {
        (
            times.rounds,
            times.total.as_micros(),
            times.downtime.as_micros(),
        )
    });
    assert_eq!(figures, Some((18, 473_905_684, 299_150)));
}
