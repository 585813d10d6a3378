//! Plans without a start order, against replays in which the order is given.

use headroom::analyze;
use headroom_analysis::advice::change::placed;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::addition::with_probes;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::scheduler::filling::Filling;
use headroom_assess::scheduler::{Prediction, RestartState};
use headroom_model::model::{HostGroup, Plan, PlatformId, Scheduler, VmGroup, VmOverhead};
use headroom_model::units::Memory;
use headroom_solver::cluster::{HostIndex, Placement};
use test_support::advice::{free_fix, second_plan};
use test_support::clusters::seeds;
use test_support::oracle::Random;
use test_support::start_order::{in_order, shuffled};

use super::{Case, plan};

const RANDOM_ORDERS: usize = 50;

/// Equal hosts with many small VMs and a few large ones, 45% to 85% full after a failure. A third of
/// the clusters have anti-affinity rules.
fn ordinary_cluster(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let mut plan =
        Plan::empty("", [PlatformId::Proxmox, PlatformId::KvmPacemaker][seed as usize % 2]);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.anti_affinity_is_hard = Some(true);
    let (hosts, gib) = (3 + random.below(6), 256 + 128 * random.below(3));
    for host in 1..=hosts {
        let group = HostGroup::new(&format!("h{host}"), Memory::from_gib(gib), 96);
        plan.hosts.push(HostGroup { reserve: Some(Memory::ZERO), ..group });
    }
    let group = |name: &str, count: u64, gib: u64, vcpus: u32| VmGroup {
        count: count.max(1) as u32,
        ..VmGroup::new(name, Memory::from_gib(gib), vcpus)
    };
    let (total, large) =
        ((hosts - 1) * gib * (45 + random.below(41)) / 100, 48 + 16 * random.below(4));
    let large_count = (2 + random.below(2 * hosts)).min(total * 2 / 3 / large);
    let rest = total - large_count * large;
    let small = 4 << random.below(2);
    plan.vms = vec![
        group("db1", large_count, large, 8),
        group("app1", rest / 32, 16, 4),
        group("web1", rest / 2 / small, small, 2),
    ];
    if random.chance(33) {
        for (name, count, gib) in [("dc", 2, 4), ("etcd", 3.min(hosts - 1), 8)] {
            plan.vms.push(VmGroup {
                anti_affinity: Some(name.to_owned()),
                ..group(name, count, gib, 2)
            });
        }
    }
    plan
}

fn status(analysis: &Analysis) -> SummaryStatus {
    analysis.overview().unwrap().summary().status
}

/// The placements that an analysis presents as passing, including the one with its headroom added.
fn promises(plan: &Plan, analysis: &Analysis) -> Vec<Plan> {
    let assessment = analysis.overview().unwrap().assessment();
    if assessment.restart.state != RestartState::Pass || assessment.placement.0.contains(&None) {
        return Vec::new();
    }
    let mut plans = vec![placed(plan, &assessment.cluster, &assessment.placement)];
    if let Some(headroom) =
        analysis.overview().unwrap().headroom().filter(|headroom| headroom.vms > 0)
    {
        let larger = with_probes(
            &placed(plan, &assessment.cluster, assessment.assumed_placement()),
            headroom.vms,
        );
        let case = Case::new(&larger);
        let filling = Filling::new(&case.simulator, &case.cluster, Placement::given(&case.cluster));
        plans.push(placed(&larger, &case.cluster, &filling.placement(headroom.vms as usize)));
    }
    plans
}

/// The promises for a cluster as it is, and after its free fix.
fn all_promises(plan: &Plan) -> Vec<Plan> {
    let analysis = analyze(plan);
    let mut plans = promises(plan, &analysis);
    if let Some((fix, second)) = free_fix(&analysis).zip(second_plan(&analysis)) {
        plans.extend(promises(&fix.then.plan, second.overview().analysis()));
    }
    plans
}

/// Whether every host can fail if the VMs start by name.
fn recovers(plan: &Plan) -> bool {
    let Case { cluster, placement, simulator } = &Case::new(plan);
    cluster.host_indices().all(|host| simulator.predict(cluster, placement, &[host]).succeeds())
}

fn counts_vms(plan: &Plan) -> bool {
    headroom_assess::scheduler::effective(plan).scheduler.counts_vms()
}

/// The shares are measured on the same clusters in every run, because a few clusters decide them.
fn fixed_seeds() -> std::ops::Range<u64> {
    0..seeds(&[], 200).len() as u64
}

#[test]
fn promises_hold_in_random_orders() {
    let (mut counting_runs, mut weighing_runs, mut weighing_faults) = (0, 0, 0);
    for seed in fixed_seeds() {
        let (mut plan, random) = (ordinary_cluster(seed), &mut Random::new(seed + 1));
        let mut promised = all_promises(&plan);
        if promised.iter().all(counts_vms) {
            plan.policy.scheduler = Some(plan.schedulers()[1]);
            promised.extend(all_promises(&plan));
        }
        for plan in promised {
            let faults = (0..RANDOM_ORDERS).filter(|_| !recovers(&shuffled(&plan, random))).count();
            if counts_vms(&plan) {
                assert_eq!(faults, 0, "seed {seed}");
                counting_runs += RANDOM_ORDERS;
            } else {
                assert!(Case::new(&plan).simulator.start_order_assumption().is_some());
                weighing_runs += RANDOM_ORDERS;
                weighing_faults += faults;
            }
            if faults > 0 {
                println!("seed {seed}: {faults} orders fail with {:?}", plan.policy.scheduler);
            }
        }
    }
    println!(
        "counting: 0 of {counting_runs} runs fail; weighing: {weighing_faults} of {weighing_runs}"
    );
    assert!(counting_runs >= 1_000 && 100 * weighing_faults <= weighing_runs);
}

/// The even spread of a cluster, if it recovers by name and by size, but does not pass.
fn failing_only_in_other_orders(seed: u64) -> Option<Plan> {
    let plan = ordinary_cluster(seed);
    let cluster = Case::new(&plan).cluster;
    let plan = placed(&plan, &cluster, &headroom_assess::scheduler::even_spread(&cluster)?);
    let by_size = |sign: i64| {
        in_order(&plan, |vm| sign * plan.vms[cluster.vms[vm].group].memory.assigned().kib() as i64)
    };
    let seems_safe = recovers(&plan) && recovers(&by_size(1)) && recovers(&by_size(-1));
    (seems_safe && Case::new(&plan).check().state != RestartState::Pass).then_some(plan)
}

/// The plan in the order of a finding. The VMs of the overcommitted host come last.
fn in_reported_order(plan: &Plan, finding: &Prediction) -> Plan {
    let cluster = Case::new(plan).cluster;
    let host: Option<HostIndex> = finding.overcommitted.first().map(|worst| worst.host);
    in_order(plan, |vm| {
        let turn = finding.restarts.iter().position(|(other, _)| other.position() == vm);
        (cluster.vms[vm].home == host, turn)
    })
}

#[test]
fn a_cluster_that_depends_on_the_order_has_one_that_fails() {
    let (mut doubted, mut replayed) = (0, 0);
    for plan in (0..200).filter_map(failing_only_in_other_orders) {
        let check = Case::new(&plan).check();
        assert_eq!(check.state, RestartState::Unconfirmed);
        doubted += 1;
        replayed += u32::from(
            check.finding.is_some_and(|finding| !recovers(&in_reported_order(&plan, &finding))),
        );
    }
    println!("{replayed} of {doubted} replayed");
    assert!(doubted >= 20 && 100 * replayed >= 95 * doubted);
}

/// Whether every VM runs and fits after the real scheduler has handled a failure.
#[cfg(not(target_family = "wasm"))]
fn recovers_in_crm_simulate(plan: &Plan, failed: usize) -> bool {
    use test_support::pacemaker::{cib, crm_simulate};
    let hosts = crm_simulate(&cib(plan), &[&plan.hosts[failed].name]).unwrap();
    let fits = |host: &HostGroup| {
        let vms = plan.vms.iter().filter(|vm| hosts[&vm.name].as_ref() == Some(&host.name));
        vms.map(|vm| vm.memory.assigned().kib()).sum::<u64>() <= host.memory.kib()
    };
    hosts.values().all(Option::is_some) && plan.hosts.iter().all(fits)
}

#[test]
#[cfg(not(target_family = "wasm"))]
fn crm_simulate_confirms_passes_and_worst_orders() {
    if !test_support::require_tool("crm_simulate") {
        return;
    }
    let (mut passes, mut failures) = (0, 0);
    for seed in (1..fixed_seeds().end / 2).step_by(2) {
        let random = &mut Random::new(seed);
        for plan in all_promises(&ordinary_cluster(seed)) {
            let (plan, host) = (shuffled(&plan, random), random.below(plan.hosts.len() as u64));
            if counts_vms(&plan) || recovers(&plan) {
                assert!(recovers_in_crm_simulate(&plan, host as usize), "seed {seed}");
                passes += 1;
            }
        }
        if let Some(plan) = failing_only_in_other_orders(seed)
            && let Some(finding) = Case::new(&plan).check().finding
        {
            let worst = in_reported_order(&plan, &finding);
            assert!(!recovers_in_crm_simulate(&worst, finding.failed[0].position()), "seed {seed}");
            failures += 1;
        }
    }
    println!("{passes} recoveries and {failures} overloads confirmed");
    assert!(passes > 0 && failures > 0);
}

/// If h1 fails, the other hosts take turns, and each has the memory for one of the large VMs.
fn two_large_vms() -> Plan {
    plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxBasic), &[&[24, 24, 1, 1], &[5; 4], &[5; 4]])
}

#[test]
fn a_result_that_depends_on_the_order_is_unconfirmed_and_the_scheduler_fixes_it() {
    let plan = two_large_vms();
    let analysis = analyze(&plan);
    assert_eq!(status(&analysis), SummaryStatus::Unconfirmed);
    assert!(
        analysis.overview().unwrap().summary().headline.contains("by 4 GiB in some start orders")
    );
    assert_eq!(
        free_fix(&analysis).unwrap().then.plan.policy.scheduler,
        Some(Scheduler::ProxmoxStatic)
    );
}

#[test]
fn ids_decide_the_order_and_other_vms_follow_them() {
    let state = |ids: [&str; 4]| {
        let mut plan = two_large_vms();
        for (vm, id) in plan.vms.iter_mut().zip(ids) {
            vm.ids = vec![id.to_owned()];
        }
        Case::new(&plan).check().state
    };
    assert_eq!(state(["vm:101", "vm:102", "vm:103", "vm:104"]), RestartState::Pass);
    assert_eq!(state(["vm:101", "vm:103", "vm:102", "vm:104"]), RestartState::Fail);
    assert_eq!(state(["vm:101", "vm:102", "", ""]), RestartState::Pass);
    assert_eq!(state(["vm:101", "", "", ""]), RestartState::Unconfirmed);
}
