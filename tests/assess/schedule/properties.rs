//! Property tests of schedules.

use headroom_assess::migration::schedule::{MoveKind, Wave};
use headroom_migration::{Environment, goodput};
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::audit::{self, Violation};
use headroom_solver::cluster::{Cluster, Placement};
use headroom_solver::packing::budget;
use headroom_solver::survival::{self, PlacementState, Verdict};
use proptest::prelude::*;

use super::{assessment, drain, find_flaws, schedule_update};
use test_support::arbitrary;
use test_support::extreme_plans::extreme_plans;
use test_support::strategies::{clusters, config};

/// The cluster with the wave's hosts out of service, and the placement during that wave.
fn cluster_during(cluster: &Cluster, wave: &Wave) -> (Cluster, Placement) {
    let mut remaining = cluster.clone();
    remaining.apart.clear();
    for host in &wave.hosts {
        remaining.hosts[*host].in_service = false;
    }
    for unit in &mut remaining.failure_units {
        unit.hosts.retain(|host| !wave.hosts.contains(host));
    }
    remaining.failure_units.retain(|unit| !unit.hosts.is_empty());
    (remaining, wave.placement.clone())
}

proptest! {
    #![proptest_config(config())]

    /// No host is ever overloaded, no concurrency limit, link speed or rule is violated, and all
    /// VMs return.
    #[test]
    fn the_checker_accepts_every_rolling_update(
        mut plan in clusters(),
        platform in arbitrary::platforms(),
        concurrent in 1u32..5,
        wave_size in proptest::option::of(1u32..4),
        has_mixed_cpus in any::<bool>(),
    ) {
        for (index, host) in plan.hosts.iter_mut().enumerate().filter(|_| has_mixed_cpus) {
            host.processor = Some(["Intel Ice Lake", "AMD Milan"][index % 2].to_owned());
        }
        plan.platform = platform;
        plan.network.concurrent = Some(concurrent);
        plan.operations.hosts_at_once = wave_size;
        let assessment = assessment(&plan);
        let update = schedule_update(&plan, &assessment);
        let flaws = find_flaws(&plan, &assessment, &update.schedule, true);
        prop_assert!(flaws.is_empty(), "{:?}", flaws);
        let hosts = assessment.cluster.hosts_in_service().count();
        prop_assert_eq!(update.schedule.lanes.len(), hosts);
        for lane in &update.schedule.lanes {
            prop_assert!(lane.start <= lane.empty && lane.empty <= lane.patched);
            prop_assert!(lane.patched <= lane.refilled && lane.refilled <= update.schedule.total);
        }
    }

    /// The placement audit and the failure analysis confirm every wave that is reported as proved.
    #[test]
    fn a_proved_wave_survives(plan in clusters(), wave_size in 1u32..4) {
        let mut plan = plan;
        plan.operations.hosts_at_once = Some(wave_size);
        let assessment = assessment(&plan);
        let mut waves = schedule_update(&plan, &assessment).waves;
        waves.retain(|wave| wave.is_proved() && wave.down.is_empty());
        prop_assume!(!waves.is_empty());
        for wave in &waves {
            let (remaining, placement) = cluster_during(&assessment.cluster, wave);
            let units = remaining.failure_units.len() as u32;
            let violations = audit::placement(&remaining, &placement);
            let is_hard = |violation: &Violation| !matches!(violation, Violation::Together(..));
            prop_assert!(!violations.iter().any(is_hard), "{:?}", violations);
            let state = PlacementState::new(&remaining, &placement);
            let level = survival::level(&state, remaining.failures.min(units), Effort::THOROUGH);
            prop_assert_eq!(level.verdict, Verdict::Survives);
        }
    }

    /// The proof for a fully drained wave also applies at every moment of its drain and refill. Any
    /// k hosts may fail, including partly drained ones.
    #[test]
    fn the_failures_to_tolerate_are_survived_at_every_moment(plan in clusters(), wave_size in 1u32..3) {
        let mut plan = plan;
        plan.operations.hosts_at_once = Some(wave_size);
        let assessment = assessment(&plan);
        let update = schedule_update(&plan, &assessment);
        let mut current = assessment.placement.clone();
        let mut steps = update.schedule.steps.clone();
        steps.sort_by_key(|step| (step.end, step.vm));
        let mut is_checked = false;
        for step in steps {
            current.0[step.unit] = Some(step.to);
            let wave = &update.waves[step.wave as usize];
            if !wave.is_proved() || !wave.down.is_empty() {
                continue;
            }
            let lanes = update.schedule.lanes.iter();
            let offline = lanes.filter(|lane| {
                lane.wave == step.wave && lane.empty <= step.end && step.end < lane.patched
            });
            let offline: Vec<_> = offline.map(|lane| lane.host).collect();
            let snapshot = Wave { hosts: offline, placement: current.clone(), ..wave.clone() };
            let (remaining, placement) = cluster_during(&assessment.cluster, &snapshot);
            let state = PlacementState::new(&remaining, &placement);
            // The proof does not cover a failure of all hosts outside the wave.
            let other_hosts = assessment.cluster.hosts_in_service().count() - wave.hosts.len();
            if remaining.failures as usize >= other_hosts {
                continue;
            }
            let level = survival::level(&state, remaining.failures, Effort::THOROUGH);
            prop_assert!(level.verdict != Verdict::Fails, "OUT {:?} STEP {:?} AT {:?} WAVE {:?} W {:?}", snapshot.hosts, step, current, wave, level.worst);
            is_checked = true;
        }
        prop_assume!(is_checked);
    }

    /// Every VM of a drained host either leaves it or is shut down.
    #[test]
    fn a_drained_host_is_empty(mut plan in clusters(), concurrent in 1u32..5) {
        plan.network.concurrent = Some(concurrent);
        let assessment = assessment(&plan);
        for host in assessment.cluster.hosts_in_service() {
            let drained = drain(&plan, &assessment, host.0);
            let flaws = find_flaws(&plan, &assessment, &drained.schedule, false);
            prop_assert!(flaws.is_empty(), "{:?}", flaws);
            for unit in assessment.cluster.unit_indices() {
                let was_here = assessment.placement.host_of(unit) == Some(host);
                let is_down = drained.wave.down.iter().any(|(other, _)| *other == unit);
                let vms = &assessment.cluster.unit(unit).vms;
                let departures = drained.schedule.steps.iter().filter(|step| {
                    vms.contains(&step.vm) && step.from == host
                });
                prop_assert!(!was_here || is_down || departures.count() == vms.len());
            }
        }
    }

    /// A drain takes at least its bytes divided by the goodput. The schedule also uses the best
    /// concurrency that was tried.
    #[test]
    fn no_concurrency_beats_the_bandwidth(mut plan in clusters(), concurrent in 1u32..9) {
        plan.platform = PlatformId::Vsphere8;
        plan.network.concurrent = Some(concurrent);
        let assessment = assessment(&plan);
        let network = Environment::from_plan(&plan).network;
        let goodput = goodput::together(&network, concurrent.into()).bytes_per_second();
        let update = schedule_update(&plan, &assessment);
        for lane in &update.schedule.lanes {
            let steps = update.schedule.steps.iter();
            let departures = steps.filter(|step| step.from == lane.host && step.wave == lane.wave);
            let sent: u64 = departures.filter(|step| step.way == MoveKind::Live).map(|step| step.bytes).sum();
            let min_seconds = sent as f64 / goodput as f64;
            prop_assert!((lane.empty - lane.start).as_secs_f64() >= min_seconds - 1e-3);
        }
        let permitted = update.by_concurrency.iter().filter(|trial| trial.at_once <= concurrent);
        let best = permitted.map(|trial| (trial.saved, trial.total)).min();
        prop_assert_eq!(best, Some((update.schedule.quick_fallbacks(), update.schedule.total)));
    }

    /// A live migration sends at least the VM's memory in use.
    #[test]
    fn every_byte_in_use_is_sent(plan in clusters()) {
        let assessment = assessment(&plan);
        let update = schedule_update(&plan, &assessment);
        for step in update.schedule.steps.iter().filter(|step| step.way == MoveKind::Live) {
            let group = &plan.vms[assessment.cluster.vms[step.vm.position()].group];
            let in_use = headroom_migration::VmInputs::from_group(group, plan.platform).in_use;
            prop_assert!(step.bytes as f64 >= in_use.bytes());
        }
        let total_bytes: u64 = update.schedule.steps.iter().map(|step| step.bytes).sum();
        prop_assert_eq!(total_bytes, update.schedule.bytes());
    }

    /// Covers arbitrary plans, including zero and extreme values.
    #[test]
    fn scheduling_terminates_for_any_plan(plan in extreme_plans()) {
        let assessment = test_support::full::assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
        let update = schedule_update(&plan, &assessment);
        let flaws = find_flaws(&plan, &assessment, &update.schedule, true);
        prop_assert!(flaws.is_empty(), "{:?}", flaws);
    }
}

fn large_plan(platform: PlatformId) -> Plan {
    let mut plan = Plan::empty("large", platform);
    let mut hosts = HostGroup::new("host001", Memory::from_gib(1024), 64);
    hosts.count = 64;
    plan.hosts.push(hosts);
    for (index, gib) in [2u64, 4, 6, 8].into_iter().enumerate() {
        let mut vms = VmGroup::new(&format!("vm{index}x0001"), Memory::from_gib(gib), 2);
        vms.count = 2_000;
        plan.vms.push(vms);
    }
    plan
}

/// The plan has 64 hosts and 8,000 VMs.
#[test]
fn a_large_cluster_is_scheduled_in_few_steps() {
    for platform in [PlatformId::HyperV2022, PlatformId::Vsphere8] {
        let plan = large_plan(platform);
        let assessment = assessment(&plan);
        let (update, steps) = budget::count_steps(|| schedule_update(&plan, &assessment));
        assert!(update.is_proved());
        assert!(update.schedule.steps.len() >= 16_000 - 2 * 200);
        assert!(steps <= 1_000_000, "{steps} steps");
    }
}
