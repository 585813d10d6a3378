//! A recommended purchase is needed: with one host fewer, the cluster does not pass, unless it is
//! marked as an upper bound.

use headroom::analyze;
use headroom_analysis::advice::change::with_hosts;
use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::analysis::overview::Overview;
use headroom_document::document;
use headroom_model::model::{HostGroup, Plan, VmGroup};
use headroom_model::units::{Megahertz, Memory};
use test_support::clusters::{seeds, without_placement};
use test_support::oracle::{Random, is_full};

const PLATFORMS: [&str; 6] =
    ["hyper-v-2022", "vsphere-8", "proxmox-ve", "xcp-ng", "kvm-pacemaker", "nutanix-ahv"];

/// A cluster at 85% to 160% of its N+1 memory. Even seeds have two or three hosts and under 20 VMs.
fn full_plan(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let platform = document::platform(PLATFORMS[random.below(6) as usize]).unwrap();
    let mut plan = Plan::empty("", platform);
    let is_small = seed.is_multiple_of(2);
    let hosts = if is_small { 2 + random.below(2) } else { 4 + random.below(3) };
    let (gib, cores) = (128 + 64 * random.below(2), [4, 16, 16][random.below(3) as usize]);
    for host in 0..hosts {
        let gib = if host == 0 && random.chance(20) { 256 } else { gib };
        plan.hosts.push(HostGroup::new(&format!("h{host}"), Memory::from_gib(gib), cores));
    }
    let (mut used, total) =
        (vec![0; hosts as usize], (hosts - 1) * gib * (85 + random.below(76)) / 100);
    while used.iter().sum::<u64>() < total && (!is_small || plan.vms.len() < 19) {
        let size = [8, 8, 16, 16, 24, 32, 48, 64][random.below(8) as usize];
        let host = (0..used.len()).min_by_key(|host| used[*host]).unwrap();
        used[host] += size;
        let vm = VmGroup::new(&format!("vm{}", plan.vms.len()), Memory::from_gib(size), 4);
        plan.vms.push(VmGroup { current_hosts: vec![format!("h{host}")], ..vm });
    }
    if random.chance(35) {
        plan.policy.anti_affinity_is_hard = Some(true);
        for vm in plan.vms.iter_mut().take(2 + random.below(hosts - 1) as usize) {
            vm.anti_affinity = Some("apart".to_owned());
        }
    }
    if random.chance(30) {
        plan.set_cpu_load(Megahertz::new(plan.vm_count() * (200 + random.below(1_800))), false);
    }
    let last = plan.vms.last_mut().unwrap();
    match random.below(6) {
        0 => last.local_disks = true,
        1 => (last.host_bound, last.highly_available) = (true, false),
        2 => return without_placement(plan),
        _ => {}
    }
    plan
}

/// Whether a plan is Safe or Tight, or gets there without buying or giving up anything.
fn passes(plan: &Plan) -> bool {
    let analysis = analyze(plan);
    let overview = analysis.overview().unwrap();
    overview.status().recovers() || overview.second_plan().is_some_and(|second| !second.gives_up())
}

/// The plan after an action that buys hosts, without its last host and its moves.
fn with_one_fewer(action: &Action, before: &Plan) -> Plan {
    let mut plan = action.then.plan.clone();
    plan.hosts.last_mut().unwrap().count -= 1;
    plan.hosts.retain(|host| host.count > 0);
    for (vm, old) in plan.vms.iter_mut().zip(&before.vms) {
        vm.current_hosts.clone_from(&old.current_hosts);
        vm.preferred_owners.clone_from(&old.preferred_owners);
    }
    plan
}

/// The plans with one host fewer than each recommended purchase, and the source of that purchase.
fn smaller_purchases(overview: Overview) -> Vec<(&'static str, Plan)> {
    let (plan, analysis, mut plans) = (overview.plan(), overview.analysis(), Vec::new());
    let decided = overview.smallest_purchase().filter(|bought| !bought.is_upper_bound());
    if let Some((count, model)) = decided.and_then(|bought| bought.hosts()) {
        let start = overview.steps_before_purchase().map_or(plan, |steps| &steps.then.plan);
        plans.push(("given hosts", with_hosts(start, model, count - 1)));
    }
    let advice = analysis.next_actions(&mut |_| {}).unwrap();
    // The advice may buy a host more, where that avoids a placement. The sizing then says so.
    let is_decided = overview.smallest_purchase().is_some_and(|bought| !bought.is_upper_bound());
    for action in advice.actions.iter().filter(|action| !action.is_optional(&advice.now)) {
        if is_decided && action.fixes().any(|fix| matches!(fix, Fix::Buy(_))) {
            plans.push(("advice", with_one_fewer(action, plan)));
        }
    }
    plans
}

#[test]
fn one_host_fewer_does_not_pass() {
    let (mut purchases, mut needless) = (0, Vec::new());
    let seeds = seeds(&[592, 613, 767, 793], if is_full() { 200 } else { 24 });
    for &seed in &seeds {
        let plan = full_plan(seed);
        for (source, smaller) in smaller_purchases(analyze(&plan).overview().unwrap()) {
            purchases += 1;
            if passes(&smaller) {
                needless.push((seed, source));
            }
        }
    }
    eprintln!("{purchases} purchases for {} clusters", seeds.len());
    assert_eq!(needless, []);
    assert!(purchases >= seeds.len() / 2, "only {purchases} purchases");
}

#[test]
fn no_host_is_bought_where_moves_pass_with_the_balanced_strategy() {
    // With two more hosts, this cluster is 85% full, but no moves pass with Pacemaker's default strategy.
    let plan = full_plan(793);
    let analysis = analyze(&plan);
    let bought = analysis.overview().unwrap().smallest_purchase().unwrap();
    assert_eq!(bought.hosts().unwrap().0, 2);
}

/// Four hosts of 512 GiB and 16 cores, with 100 VMs of 16 GiB and 8 vCPUs at this total CPU load.
fn dense_plan(load_ghz: u64) -> Plan {
    let mut plan = Plan::empty("", headroom_model::model::PlatformId::Vsphere8);
    plan.hosts.push(HostGroup { count: 4, ..HostGroup::new("esx", Memory::from_gib(512), 16) });
    plan.vms.push(VmGroup { count: 100, ..VmGroup::new("vm", Memory::from_gib(16), 8) });
    plan.set_cpu_load(Megahertz::new(load_ghz * 1_000), false);
    plan
}

#[test]
fn cores_are_bought_for_a_measured_load_or_an_entered_ratio_only() {
    let purchase = |plan: &Plan| {
        let analysis = analyze(plan);
        let bought = analysis.overview().unwrap().smallest_purchase().unwrap();
        (bought.memory_per_host(), bought.hosts().unwrap().0, bought.hosts_assume_enough_cpu())
    };
    assert_eq!(purchase(&dense_plan(20)), (Some(Memory::from_gib(64)), 1, true));
    // A host has 40 GHz, so 190 GHz need five after the failure.
    assert_eq!(purchase(&dense_plan(190)), (None, 2, true));
    // At 8:1, 800 vCPUs need seven hosts after the failure.
    let mut limited = dense_plan(20);
    limited.policy.vcpu_target = Some(headroom_model::units::CpuRatio::new(8));
    assert_eq!(purchase(&limited), (None, 4, false));
}

#[test]
fn the_advice_buys_nothing_for_the_default_ratio() {
    let mut plan = dense_plan(20);
    plan.vms[0].count = 60;
    let analysis = analyze(&plan);
    let advice = analysis.next_actions(&mut |_| {}).unwrap();
    assert!(!advice.actions.is_empty());
    assert!(advice.actions.iter().all(|action| action.then.plan.hosts == plan.hosts));
}

#[test]
fn the_advice_buys_for_a_measured_overload_although_the_default_ratio_stays_exceeded() {
    // Three hosts have 120 GHz, and four have 12.5 vCPUs for each core.
    let mut plan = dense_plan(150);
    plan.vms[0].memory = VmGroup::new("", Memory::from_gib(8), 8).memory;
    let analysis = analyze(&plan);
    let best = &analysis.next_actions(&mut |_| {}).unwrap().actions[0];
    assert_eq!(best.then.plan.host_count(), 5);
    assert!(best.then.summary.status.recovers() && best.condition().is_some());
}
