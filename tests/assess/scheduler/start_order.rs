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

#[test]
fn promises_hold_in_random_orders() {
    let mut runs = [0, 0];
    for seed in seeds(&[], 200) {
        let (mut plan, random) = (ordinary_cluster(seed), &mut Random::new(seed + 1));
        let mut promised = all_promises(&plan);
        if promised.iter().all(counts_vms) {
            plan.policy.scheduler = Some(plan.schedulers()[1]);
            promised.extend(all_promises(&plan));
        }
        for plan in promised {
            assert!((0..RANDOM_ORDERS).all(|_| recovers(&shuffled(&plan, random))), "seed {seed}");
            runs[usize::from(counts_vms(&plan))] += RANDOM_ORDERS;
        }
    }
    assert!(runs.iter().all(|runs| *runs >= 1_000), "{runs:?}");
}

/// Up to five sizes of VMs with different ratios of memory to vCPUs, on hosts that may differ, 55% to
/// 95% full after a failure, with a scheduler that weighs memory.
fn varied_cluster(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let mut plan =
        Plan::empty("", [PlatformId::Proxmox, PlatformId::KvmPacemaker][seed as usize % 2]);
    let mut weighing = plan.schedulers().to_vec();
    weighing.retain(|mode| !mode.counts_vms() && *mode != Scheduler::Any);
    plan.policy.scheduler = Some(weighing[random.below(weighing.len() as u64) as usize]);
    let mut pick = |values: &[u64]| values[random.below(values.len() as u64) as usize];
    let (hosts, gib) = (pick(&[3, 3, 4, 4, 5, 6, 8]), pick(&[128, 192, 256, 384, 512, 768]));
    let cores = pick(&[16, 24, 32, 48, 64]) as u32;
    let group = HostGroup::new("h1", Memory::from_gib(gib), cores);
    plan.hosts = vec![HostGroup { count: hosts as u32, ..group }];
    if pick(&[0, 1, 2, 3, 4]) == 0 {
        let memory = Memory::from_gib(gib * pick(&[2, 3, 4]) / 2);
        plan.hosts.push(HostGroup::new("new1", memory, pick(&[32, 64, 96]) as u32));
    }
    let total =
        (plan.hosts.len() as u64 + hosts - 2) * gib * pick(&[55, 65, 70, 75, 80, 85, 90, 95]) / 100;
    let sizes = pick(&[2, 3, 3, 4, 5]);
    for index in 0..sizes {
        let size = pick(if index == 0 { &[4, 4, 8] } else { &[2, 6, 8, 12, 16, 24, 32, 48, 64] });
        let vcpus = (size / pick(&[2, 4, 4, 8])).clamp(1, 16) as u32;
        let vm = VmGroup::new(
            &format!("{}1", ["a", "b", "c", "d", "e"][index as usize]),
            Memory::from_gib(size),
            vcpus,
        );
        plan.vms.push(VmGroup { count: (total / sizes / size).clamp(1, 120) as u32, ..vm });
    }
    if pick(&[0, 1, 2, 3]) == 0 {
        let vm = VmGroup::new("dc1", Memory::from_gib(pick(&[4, 8, 32])), 2);
        plan.vms.push(VmGroup { count: 2, anti_affinity: Some("dc".to_owned()), ..vm });
    }
    plan
}

#[test]
fn promises_of_schedulers_that_weigh_memory_hold_in_random_orders() {
    let (mut passing, mut faults) = (0, Vec::new());
    for seed in seeds(&[340, 473, 700, 745, 820, 877, 1162, 1398, 1452, 1576, 1756, 1972], 150) {
        let (plan, random) = (varied_cluster(seed), &mut Random::new(seed + 1));
        let promised = promises(&plan, &analyze(&plan));
        passing += usize::from(!promised.is_empty());
        for (index, plan) in promised.iter().enumerate() {
            let failing = (0..RANDOM_ORDERS).filter(|_| !recovers(&shuffled(plan, random))).count();
            faults.extend((failing > 0).then(|| {
                format!("seed {seed}, promise {index}: {failing} {:?}", plan.policy.scheduler)
            }));
        }
    }
    println!("{passing} clusters pass");
    assert!(passing > 0 && faults.is_empty(), "{faults:#?}");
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
    for seed in (1..seeds(&[], 100).len() as u64).step_by(2) {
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
