//! Property tests of migrations, including extreme inputs.

use std::time::Duration;

use headroom_analysis::outage;
use headroom_migration::dirtying::{Pattern, Writer};
use headroom_migration::explain;
use headroom_migration::precopy::{self, Migration, Outcome};
use headroom_model::model::platform::{LiveOverhead, MigrationLoop, StopRule};
use headroom_model::model::{
    MigrationMethod, MigrationNetwork, Plan, PlatformId, SharedStorage, Transport, VmGroup,
    Workload, WorkloadProfile,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};
use proptest::option;
use proptest::prelude::*;

/// A mix of small, realistic and extreme numbers.
fn any_number() -> impl Strategy<Value = u64> {
    prop_oneof![
        Just(0),
        1u64..1000,
        1000u64..1_000_000_000,
        Just(1_000_000_000_000_000),
        Just(u64::MAX),
        any::<u64>(),
    ]
}

fn any_u32() -> impl Strategy<Value = u32> {
    prop_oneof![Just(0), 1u32..100, any::<u32>()]
}

fn writer(number: impl Strategy<Value = u64> + Clone) -> impl Strategy<Value = Writer> {
    let pattern =
        prop_oneof![Just(Pattern::Sequential), Just(Pattern::Random), Just(Pattern::Skewed)];
    (pattern, number.clone(), number).prop_map(|(pattern, rate, kib)| Writer {
        pattern,
        rate: ByteRate::from_bytes_per_second(rate),
        working_set: Memory::from_kib(kib),
    })
}

fn any_rule() -> impl Strategy<Value = StopRule> {
    let fits = option::of(any_number().prop_map(Duration::from_micros));
    let limits = || option::of(any_u32());
    (fits, limits(), limits(), limits(), any::<bool>()).prop_map(
        |(remaining_fits, remaining_pages, rounds, sent_times_memory, slows_guest)| StopRule {
            remaining_fits,
            remaining_pages,
            rounds,
            sent_times_memory,
            slows_guest,
        },
    )
}

fn any_percent() -> impl Strategy<Value = Percent> {
    any_number().prop_map(Percent::from_hundredths)
}

fn any_loop() -> impl Strategy<Value = MigrationLoop> {
    prop_oneof![Just(MigrationLoop::Rounds), Just(MigrationLoop::Windows)]
}

fn any_method() -> impl Strategy<Value = MigrationMethod> {
    let all_methods = prop::sample::select(MigrationMethod::ALL);
    prop_oneof![3 => Just(MigrationMethod::PreCopy), 1 => all_methods]
}

prop_compose! {
    fn any_migration()(
        in_use in any_number(),
        assigned in any_number(),
        writer in writer(any_number().boxed()),
        goodput in any_number(),
        final_goodput in any_number(),
        rule in any_rule(),
        setup in any_number(),
        resume in any_number(),
        passes in any_loop(),
        method in any_method(),
        (compression, delta_ratio) in (any_percent(), any_percent()),
        tick in option::of(any_number().prop_map(Duration::from_micros)),
    ) -> Migration {
        Migration {
            in_use: Memory::from_kib(in_use),
            assigned: Memory::from_kib(assigned),
            writer,
            goodput: ByteRate::from_bytes_per_second(goodput),
            final_goodput: ByteRate::from_bytes_per_second(final_goodput),
            rule,
            fixed: LiveOverhead {
                setup: Duration::from_micros(setup),
                resume: Duration::from_micros(resume),
            },
            passes,
            method,
            compression,
            delta_ratio,
            tick,
            rises: None,
            rest: None,
            zero_page: Duration::from_nanos(200),
        }
    }
}

prop_compose! {
    /// A VM of at most 1 TiB, a rate of at most 2 GB/s, a link of 1 MB/s to 10 GB/s.
    fn realistic_migration()(
        in_use in 1u64..1 << 30,
        mut writer in writer((1u64..2_000_000_000).boxed()),
        goodput in 1_000_000u64..10_000_000_000,
        limit in 1u64..2000,
        rounds in option::of(1u32..30),
    ) -> Migration {
        writer.working_set = writer.working_set.min(Memory::from_kib(in_use));
        let goodput = ByteRate::from_bytes_per_second(goodput);
        Migration {
            in_use: Memory::from_kib(in_use),
            assigned: Memory::from_kib(in_use),
            writer,
            goodput,
            final_goodput: goodput,
            rule: StopRule {
                remaining_fits: Some(Duration::from_millis(limit)),
                remaining_pages: None,
                rounds,
                sent_times_memory: None,
                slows_guest: false,
            },
            fixed: LiveOverhead { setup: Duration::from_millis(100), resume: Duration::from_millis(50) },
            passes: MigrationLoop::Rounds,
            method: MigrationMethod::PreCopy,
            compression: Percent::HUNDRED,
            delta_ratio: Percent::HUNDRED,
            tick: None,
            rises: None,
            rest: None,
            zero_page: Duration::from_nanos(200),
        }
    }
}

prop_compose! {
    fn any_network()(
        link_speed in option::of(any_number().prop_map(BitRate::from_bits_per_second)),
        links in option::of(any_u32()),
        mtu in option::of(any_u32()),
        share in option::of(any_number().prop_map(Percent::from_hundredths)),
        (concurrent, streams) in (option::of(any_u32()), option::of(any_u32())),
        (vlan, slows_guest) in (option::of(any::<bool>()), option::of(any::<bool>())),
        method in option::of(any_method()),
        rdma in any::<bool>(),
        stream_limit in option::of(any_number().prop_map(BitRate::from_bits_per_second)),
        bandwidth_cap in option::of(any_number().prop_map(ByteRate::from_bytes_per_second)),
        compression_speed in option::of(any_number().prop_map(ByteRate::from_bytes_per_second)),
        (compression_ratio, delta_ratio) in (option::of(any_percent()), option::of(any_percent())),
        (limit, empty_page) in (option::of(any_u32()), option::of(any_u32())),
        fixed_times in prop::array::uniform4(option::of(any_number().prop_map(Duration::from_millis))),
    ) -> MigrationNetwork {
        MigrationNetwork {
            link_speed, links, mtu, share, concurrent, vlan, streams, stream_limit, bandwidth_cap,
            compression_ratio, compression_speed, delta_ratio, method, slows_guest,
            transport: rdma.then_some(Transport::Rdma),
            downtime_limit: limit.map(|limit| Duration::from_millis(limit.into())),
            setup: fixed_times[0],
            resume: fixed_times[1],
            changeover: fixed_times[2],
            guest_tick: fixed_times[3],
            empty_page,
            ..MigrationNetwork::default()
        }
    }
}

prop_compose! {
    fn any_plan()(
        platform in prop::sample::select(PlatformId::all().collect::<Vec<_>>()),
        network in any_network(),
        write in option::of(any_number()),
        read in option::of(any_number()),
        memory in any_number(),
        in_use in option::of(any_number()),
        dirty_rate in option::of(any_number().prop_map(ByteRate::from_bytes_per_second)),
        working_set in option::of(any_number().prop_map(Memory::from_kib)),
        boot_seconds in option::of(any_u32()),
    ) -> Plan {
        let mut vm = VmGroup::new("vm", Memory::from_kib(memory), 1);
        vm.memory_in_use = in_use.map(Memory::from_kib);
        vm.workload = Workload {
            profile: WorkloadProfile::DatabaseWrite,
            dirty_rate,
            working_set,
            pattern: None,
            boot_seconds,
        };
        let rate = |bytes: Option<u64>| bytes.map(ByteRate::from_bytes_per_second);
        Plan {
            vms: vec![vm],
            network,
            storage: SharedStorage { write: rate(write), read: rate(read), ..SharedStorage::default() },
            ..Plan::empty("any", platform)
        }
    }
}

fn is_within_max_duration(time: Duration) -> bool {
    time <= Duration::from_secs(1_000_000_000_001)
}

proptest! {
    #![proptest_config(test_support::strategies::config_with_cases(128))]

    #[test]
    fn every_migration_has_a_consistent_outcome(migration in any_migration()) {
        let outcome = precopy::outcome(&migration);
        if let Some(times) = outcome.times() {
            prop_assert!(times.downtime <= times.total, "{:?}", times);
            prop_assert!(times.rest <= times.sent, "{:?}", times);
            prop_assert!(is_within_max_duration(times.total));
        }
        let rounds = precopy::rounds(&migration, 50);
        prop_assert!(rounds.len() <= 50);
    }

    #[test]
    fn every_plan_has_finite_deterministic_times(plan in any_plan()) {
        let times = headroom_migration::migration_times(&plan);
        prop_assert_eq!(times.len(), 1);
        prop_assert_eq!(&times, &headroom_migration::migration_times(&plan));
        let live = explain::live(&plan, 0);
        prop_assert_eq!(live.is_some(), times[0].live.is_some());
        let quick = explain::quick(&plan, 0);
        let unplanned = outage::explain::unplanned(&plan, 0);
        for text in [live, quick, unplanned].into_iter().flatten() {
            prop_assert!(!text.result.contains("NaN") && !text.result.contains("inf"), "{}", text.result);
        }
        let grid = headroom_migration::sweep(
            &plan,
            plan.vms[0].workload,
            &[Memory::ZERO, Memory::from_gib(16)],
            &[BitRate::default(), BitRate::from_gigabits(10)],
        );
        prop_assert_eq!(grid.len(), 4);
    }

    /// Without throttling, a faster link leaves less dirty memory after every round, and needs no
    /// additional rounds.
    #[test]
    fn a_faster_link_never_lengthens_a_migration(
        migration in realistic_migration(),
        percent in 100u64..1000,
    ) {
        let faster = migration.goodput.bytes_per_second() * percent / 100;
        let faster = migration.with_goodput(ByteRate::from_bytes_per_second(faster));
        let (slow, fast) = (precopy::outcome(&migration), precopy::outcome(&faster));
        if let (Some(before), Some(after)) = (slow.times(), fast.times()) {
            prop_assert!(after.total <= before.total, "{:?} then {:?}", before, after);
            prop_assert!(after.rounds <= before.rounds);
        }
        prop_assert!(!slow.converges() || fast.converges(), "{:?} then {:?}", slow, fast);
        prop_assume!(slow.times().is_some());
    }

    /// In QEMU's loop, the downtime may exceed the limit by the time for the socket buffers and one
    /// time slice.
    #[test]
    fn the_qemu_loop_keeps_its_limit_and_its_remedies_converge(migration in realistic_migration()) {
        let mut migration = migration;
        migration.passes = MigrationLoop::Windows;
        migration.rule.rounds = None;
        let limit = migration.rule.remaining_fits.unwrap_or_default().as_secs_f64();
        let goodput = migration.goodput.bytes_per_second() as f64;
        match precopy::outcome(&migration) {
            Outcome::Converged(times) => {
                let max_downtime = limit.max(8192.0 / goodput) * 1.002 + 3.1e6 / goodput + 0.051;
                prop_assert!(times.downtime.as_secs_f64() <= max_downtime, "{:?}, {}", times, max_downtime);
                prop_assert!(times.source_downtime <= times.downtime);
                prop_assert!(times.source_total <= times.total);
            }
            Outcome::DoesNotConverge(_) => {
                let remedy = precopy::remedy(&migration);
                if let Some(goodput) = remedy.goodput {
                    let outcome = precopy::outcome(&migration.with_goodput(goodput));
                    prop_assert!(outcome.converges(), "{:?}: {:?}", remedy, outcome);
                }
                if let Some(limit) = remedy.downtime_limit {
                    migration.rule.remaining_fits = Some(limit);
                    let outcome = precopy::outcome(&migration);
                    prop_assert!(outcome.converges(), "{:?}: {:?}", remedy, outcome);
                }
            }
            other => prop_assert!(false, "{:?}", other),
        }
    }

    /// Each remedy that is suggested for a stall makes the migration converge.
    #[test]
    fn remedies_converge(migration in realistic_migration()) {
        let remedy = precopy::remedy(&migration);
        prop_assume!(remedy.goodput.is_some() || remedy.downtime_limit.is_some());
        if let Some(goodput) = remedy.goodput {
            let outcome = precopy::outcome(&migration.with_goodput(goodput));
            prop_assert!(outcome.converges(), "{:?}: {:?}", remedy, outcome);
        }
        if let Some(limit) = remedy.downtime_limit {
            let mut relaxed = migration;
            relaxed.rule.remaining_fits = Some(limit);
            let outcome = precopy::outcome(&relaxed);
            prop_assert!(outcome.converges(), "{:?}: {:?}", remedy, outcome);
        }
    }

    /// The downtime of a migration that converges keeps to the platform's limit.
    #[test]
    fn a_converging_downtime_keeps_its_limit(migration in realistic_migration()) {
        let Outcome::Converged(times) = precopy::outcome(&migration) else {
            return Err(TestCaseError::reject("it does not converge"));
        };
        let limit = migration.rule.remaining_fits.unwrap_or_default();
        // One page may always remain.
        let page = Duration::from_secs_f64(4096.0 / 1e6);
        prop_assert!(times.downtime <= limit.max(page) + migration.fixed.resume + Duration::from_micros(1));
    }

    /// A sequential writer dirties at least as much as a random one of the same rate.
    #[test]
    fn random_writes_hit_pages_twice(writer in writer(any_number().boxed()), micros in any_number()) {
        let time = Duration::from_micros(micros);
        let dirtied = |pattern| Writer { pattern, ..writer }.distinct(time);
        // Allow one KiB for rounding.
        prop_assert!(dirtied(Pattern::Skewed) <= dirtied(Pattern::Random).plus(Memory::from_kib(1)));
        prop_assert!(dirtied(Pattern::Random) <= dirtied(Pattern::Sequential));
        prop_assert!(dirtied(Pattern::Sequential) <= writer.working_set);
    }
}

/// A guest that dirties pages faster than they are sent delays the rest of the first pass. A limit
/// that covers only the working set is therefore not enough.
#[test]
fn the_suggested_downtime_limit_converges_for_a_fast_writer() {
    let goodput = ByteRate::from_bytes_per_second(34_575_607);
    let memory = Memory::from_kib(806_737_134);
    let mut migration = Migration {
        in_use: memory,
        assigned: memory,
        writer: Writer {
            pattern: Pattern::Random,
            rate: ByteRate::from_bytes_per_second(1_767_533_203),
            working_set: Memory::from_kib(527_280_303),
        },
        goodput,
        final_goodput: goodput,
        rule: StopRule {
            remaining_fits: Some(Duration::from_millis(1)),
            remaining_pages: None,
            rounds: None,
            sent_times_memory: None,
            slows_guest: false,
        },
        fixed: LiveOverhead {
            setup: Duration::from_millis(100),
            resume: Duration::from_millis(50),
        },
        passes: MigrationLoop::Windows,
        method: MigrationMethod::PreCopy,
        compression: Percent::HUNDRED,
        delta_ratio: Percent::HUNDRED,
        tick: None,
        rises: None,
        rest: None,
        zero_page: Duration::from_nanos(200),
    };
    let limit = precopy::remedy(&migration).downtime_limit;
    assert!(limit.is_some());
    migration.rule.remaining_fits = limit;
    assert!(precopy::outcome(&migration).converges());
}
