//! Pre-copy live migration: rounds, convergence and forced switchovers.
//!
//! In the formulas, D is the dirty rate, B the goodput, W the working set, L the downtime limit,
//! and Vᵢ the memory sent in round i.

use std::time::Duration;

use headroom_migration::dirtying::{Pattern, Writer};
use headroom_migration::precopy::{self, Limit, Outcome, StallReason};
use headroom_model::model::platform::StopRule;
use headroom_model::model::{PlatformId, VmGroup, WorkloadProfile};
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};

use super::{QEMU, assert_near, migration, plan};

fn writer(pattern: Pattern) -> Writer {
    Writer { pattern, rate: ByteRate::from_megabytes(50), working_set: Memory::from_mib(64) }
}

/// In time T, a sequential writer dirties min(D·T, W), and a random one W·(1 − exp(−D·T/W)).
#[test]
fn saturates_at_the_working_set() {
    let (sequential, random) = (writer(Pattern::Sequential), writer(Pattern::Random));
    let second = Duration::from_secs(1);
    assert_near(sequential.distinct(second).bytes(), 50e6, 0.001);
    let expected = 67_108_864.0 * (1.0 - libm::exp(-50e6 / 67_108_864.0));
    assert_near(random.distinct(second).bytes(), expected, 0.001);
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
    let (v0, b, lambda) = (Memory::from_gib(gib).bytes(), 100e6, dirty_megabytes as f64 / 100.0);
    let rounds = (libm::log(b * 0.3 / v0) / libm::log(lambda)).ceil();
    let rest = v0 * libm::pow(lambda, rounds);
    let sent = v0 * (1.0 - libm::pow(lambda, rounds + 1.0)) / (1.0 - lambda);
    let outcome = precopy::outcome(&migration);
    assert!(outcome.converges(), "{outcome:?}");
    let times = outcome.times().unwrap_or_else(|| unreachable!());
    assert_eq!(f64::from(times.rounds), rounds);
    assert_near(times.total.as_secs_f64(), sent / b, 1e-6);
    assert_near(times.downtime.as_secs_f64(), rest / b, 1e-4);
    assert_near(times.sent.bytes(), sent, 1e-4);
}

#[test]
fn agrees_with_the_closed_form() {
    for (gib, dirty) in [(1, 10), (4, 25), (16, 50), (64, 75), (256, 90), (8, 99)] {
        check_closed_form(gib, dirty);
    }
}

/// At 117.7 MB/s, 512 MiB take 4.6 s, and 80 GB or GiB take 680 to 730 s. Kevin Holman
/// (TechNet 2013) measured 13 min 15 s for that amount in 18 VMs.
#[test]
fn idle_memory_is_sent_once_at_goodput() {
    let at_1_gbe = ByteRate::from_bytes_per_second(117_700_000);
    let half_gib = migration(Memory::from_mib(512), 0, QEMU).with_goodput(at_1_gbe);
    let times = precopy::outcome(&half_gib).times();
    assert_near(times.map_or(0.0, |times| times.total.as_secs_f64()), 4.6, 0.01);
    let large = migration(Memory::from_gib(80), 0, QEMU).with_goodput(at_1_gbe);
    let times = precopy::outcome(&large).times();
    let total = times.map_or(0.0, |times| times.total.as_secs_f64());
    assert!((680.0..=730.5).contains(&total), "{total}");
}

/// A single 512 MB VM took 7 s on 1 GbE (same source), which is the transfer plus the fixed
/// overhead.
#[test]
fn hyper_v_adds_its_fixed_overhead() {
    let mut plan = plan(PlatformId::HyperV2012, &[VmGroup::new("vm", Memory::from_mib(512), 1)]);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.vms[0].workload.profile = WorkloadProfile::Idle;
    plan.vms[0].memory_in_use = Some(Memory::from_mib(512));
    let live = headroom_migration::migration_times(&plan)[0].live;
    let times = live.and_then(|live| live.times());
    let total = times.map_or(0.0, |times| times.total.as_secs_f64());
    assert_near(total, 7.0, 0.02);
}

#[test]
fn a_writer_faster_than_the_link_stalls_and_has_remedies() {
    let migration = migration(Memory::from_gib(4), 150, QEMU);
    let Outcome::DoesNotConverge(stall) = precopy::outcome(&migration) else {
        unreachable!("150 MB/s cannot converge on 100 MB/s");
    };
    assert!(matches!(stall.reason, StallReason::ChangesFasterThanSent { .. }));
    // The working set is no limit here, so B must exceed D. The remedy adds a margin of 1%.
    let remedy = precopy::remedy(&migration);
    let goodput = remedy.goodput.unwrap_or_default();
    assert_near(goodput.megabytes(), 150.0 * 1.01, 0.001);
    assert!(precopy::outcome(&migration.with_goodput(goodput)).converges());
    // Alternatively, a downtime limit of W / B covers the whole working set.
    let limit = remedy.downtime_limit.unwrap_or_default();
    assert_near(limit.as_secs_f64(), Memory::from_gib(4).bytes() / 100e6 * 1.01, 0.001);
    let mut relaxed = migration;
    relaxed.rule.remaining_fits = Some(limit);
    assert!(precopy::outcome(&relaxed).converges());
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

/// According to Directions on Microsoft, the VM is suspended after at most 10 passes.
#[test]
fn a_round_limit_forces_a_switchover_with_a_long_downtime() {
    let rule = StopRule { rounds: Some(10), ..QEMU };
    let migration = migration(Memory::from_gib(4), 150, rule);
    let Outcome::Forced { times, limit } = precopy::outcome(&migration) else {
        unreachable!("ten rounds end every migration");
    };
    assert_eq!(limit, Limit::Rounds(10));
    assert_eq!(times.rounds, 10);
    let rest = Memory::from_gib(4).bytes() / 100e6;
    assert_near(times.downtime.as_secs_f64(), rest, 1e-6);
    assert_near(times.total.as_secs_f64(), 11.0 * rest, 1e-6);
    let sufficient_goodput = precopy::remedy(&migration).goodput.unwrap_or_default();
    assert!(precopy::outcome(&migration.with_goodput(sufficient_goodput)).converges());
}

/// Xen's old toolstack stops after sending more than 3 times the memory (`DEF_MAX_FACTOR`).
#[test]
fn a_limit_on_sent_memory_forces_the_switchover() {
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
fn a_throttled_guest_converges_and_is_reported_as_slowed() {
    let rule =
        StopRule { remaining_fits: Some(Duration::from_millis(500)), slows_guest: true, ..QEMU };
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
fn a_random_writer_at_link_speed_converges_too_slowly() {
    let mut break_even = migration(Memory::from_gib(64), 100, QEMU);
    break_even.writer.pattern = Pattern::Random;
    break_even.rule.remaining_fits = Some(Duration::from_millis(1));
    let Outcome::DoesNotConverge(stall) = precopy::outcome(&break_even) else {
        unreachable!("the rest shrinks only as 2·W / rounds");
    };
    assert!(matches!(stall.reason, StallReason::TooSlow { .. }));
    assert!(precopy::remedy(&break_even).goodput.is_some_and(|goodput| {
        precopy::outcome(&break_even.with_goodput(goodput)).converges()
    }));
}

#[test]
fn the_listed_rounds_agree_with_the_outcome() {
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

/// Native and WebAssembly builds agree to the microsecond, because the model uses no
/// machine-dependent operation.
#[test]
fn results_are_the_same_on_every_machine() {
    let mut migration = migration(Memory::from_gib(37), 83, QEMU);
    migration.writer.pattern = Pattern::Random;
    migration.writer.working_set = Memory::from_mib(2_345);
    let times = precopy::outcome(&migration).times();
    let results =
        times.map(|times| (times.rounds, times.total.as_micros(), times.downtime.as_micros()));
    assert_eq!(results, Some((18, 473_905_684, 299_150)));
}
