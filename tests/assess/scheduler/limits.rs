//! Clusters with many failures or rules, and the step budget of the restart check.
//!
//! Every check gets a base number of steps, which `SearchBudget::Long` multiplies. It can take more
//! from the budget of the enclosing search (the *request*), up to a fixed multiple. The work grows with
//! the number of failure sets, so the host counts below depend on the limits in `scheduler/budget.rs`.

use headroom_assess::scheduler::budget::Budget;
use headroom_assess::scheduler::engine::Engine;
use headroom_assess::scheduler::layout::Layout;
use headroom_assess::scheduler::{Evidence, PreferenceGoal, RestartState, restart_preferences};
use headroom_model::model::{Plan, PlatformId, Priority, Scheduler, SearchBudget};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::HostIndex;
use headroom_solver::packing::budget::{self, count_tally};
use test_support::start_order::with_ids;

use super::{Case, plan};

/// The simulation of this many hosts fits in the base budget.
const HOSTS_WITHIN_BASE: usize = 12;
/// This many need an extension or a long search budget.
const HOSTS_WITHIN_EXTENSION: usize = 84;
/// This many exceed the extended budget.
const HOSTS_BEYOND_EXTENSION: usize = 300;

/// Proxmox VE hosts of 64 GiB, so full that no bound applies to three failures. Three are empty, one
/// runs a VM of 40 GiB, and each of the others one of 30 GiB.
fn needing_simulation(hosts: usize) -> Plan {
    let mut sizes = vec![&[30][..]; hosts];
    // A bound must assume that the large VM goes anywhere, but it starts first, on an empty host.
    sizes[..4].copy_from_slice(&[&[], &[], &[], &[40]]);
    let mut plan = plan(PlatformId::Proxmox, None, &sizes);
    plan.policy.tolerate = Some(3);
    // The failures of equal neighbors would be simulated only once.
    plan.hosts.iter_mut().zip(0..).for_each(|(host, number)| host.cores += number);
    with_ids(plan)
}

/// The evidence of a check inside a search that has this many steps left, and the steps that it takes.
fn check_with_budget(plan: &Plan, steps: u64) -> (Evidence, u64) {
    let case = Case::new(plan);
    let (check, usage) = budget::separate(steps, || {
        case.simulator.check_up_to(&case.cluster, &case.placement, case.cluster.failures)
    });
    (check.evidence, usage.steps)
}

#[test]
fn too_many_failures_to_simulate_are_never_a_pass() {
    let check = Case::new(&needing_simulation(HOSTS_BEYOND_EXTENSION)).check();
    assert_eq!(check.evidence, Evidence::OverBudget);
    assert_eq!(check.state, RestartState::Unconfirmed);
}

#[test]
fn the_request_or_a_long_search_budget_extends_the_limit() {
    let mut plan = needing_simulation(HOSTS_WITHIN_EXTENSION);
    assert_eq!(check_with_budget(&plan, 1000), (Evidence::OverBudget, 1000));
    assert_eq!(check_with_budget(&plan, u64::MAX).0, Evidence::Simulation);
    plan.policy.search_budget = Some(SearchBudget::Long);
    assert_eq!(check_with_budget(&plan, 1000).0, Evidence::Simulation);
}

#[test]
fn a_spent_request_budget_leaves_ordinary_checks_decided() {
    assert_eq!(
        check_with_budget(&needing_simulation(HOSTS_WITHIN_BASE), 0).0,
        Evidence::Simulation
    );
}

/// Makes anti-affinity groups of the first VMs of neighboring hosts.
fn add_groups(plan: &mut Plan, size: usize) {
    plan.policy.anti_affinity_is_hard = Some(true);
    let per_host = plan.vms.len() / plan.hosts.len();
    for (host, vm) in plan.vms.iter_mut().step_by(per_host).enumerate() {
        vm.anti_affinity = Some(format!("group{}", host / size));
    }
}

/// `Evidence::Simulation` includes a bound that proves what the simulation would find. The zero steps
/// show that none ran.
#[test]
fn bounds_decide_half_full_clusters_with_rules_without_a_simulation() {
    for (platform, scheduler) in [
        (PlatformId::Proxmox, Scheduler::ProxmoxBasic),
        (PlatformId::Proxmox, Scheduler::ProxmoxStatic),
        (PlatformId::KvmPacemaker, Scheduler::PacemakerDefault),
        (PlatformId::KvmPacemaker, Scheduler::PacemakerBalanced),
        (PlatformId::KvmPacemaker, Scheduler::Any),
    ] {
        let mut plan = plan(platform, Some(scheduler), &[&[2; 12][..]; 32]);
        add_groups(&mut plan, 2);
        plan.policy.tolerate = Some(4);
        let expected =
            if scheduler == Scheduler::Any { Evidence::Guarantee } else { Evidence::Simulation };
        assert_eq!(check_with_budget(&plan, u64::MAX), (expected, 0), "{scheduler:?}");
    }
}

#[test]
fn large_anti_affinity_groups_are_simulated_within_the_limit() {
    let mut plan = plan(PlatformId::KvmPacemaker, None, &[&[4; 4][..]; 32]);
    add_groups(&mut plan, 15);
    assert_eq!(Case::new(&plan).check().state, RestartState::Pass);
}

#[test]
fn protected_vms_count_against_the_budget_if_best_effort_ones_follow() {
    // The first host's VMs nearly fill the others, so that no sum decides the recovery.
    let failing = [vec![8, 8], vec![1; 48]].concat();
    let mut hosts = vec![&[62][..]; 32];
    hosts[..2].copy_from_slice(&[&failing, &[40]]);
    let mut plan = plan(PlatformId::XcpNg, None, &hosts);
    (plan.vms[0].priority, plan.vms[1].priority) = (Priority::Low, Priority::Low);
    let case = Case::new(&plan);
    let engine = Engine::new(Layout::new(&case.simulator, &case.cluster, &case.placement));
    let judge = || engine.judge(&[HostIndex(0)], false, &mut Budget::default());
    let (_, steps) = count_tally(judge);
    assert!(steps >= 48 * 32 / 8, "{steps}");
}

#[test]
fn equal_xcp_ng_hosts_are_simulated_once() {
    // Each host has 16 GiB free, so that no sum decides the recovery from two failures.
    let sizes = [vec![12], vec![4; 9]].concat();
    let mut plan = plan(PlatformId::XcpNg, None, &vec![&sizes[..]; 20]);
    for vm in plan.vms.iter_mut().step_by(sizes.len()) {
        vm.priority = Priority::Low;
    }
    plan.policy.tolerate = Some(2);
    let case = Case::new(&plan);
    let (check, steps) = count_tally(|| case.check());
    assert_eq!(check.evidence, Evidence::Simulation);
    // There are 190 pairs of hosts, and a proof takes one step for each host.
    assert!(steps < 2 * 190 * 20, "{steps}");
}

#[test]
fn a_large_full_cluster_empties_a_few_hosts_instead_of_moving_most_vms() {
    if !test_support::require_full() {
        return;
    }
    // No host has room for a VM of 64 GiB, so the free memory must be gathered on a few hosts.
    let sizes = [vec![64, 64], [16, 8, 8, 4, 4, 2, 2, 32].repeat(10)].concat();
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxStatic), &[&sizes[..]; 64]);
    plan.policy.tolerate = Some(2);
    for host in &mut plan.hosts {
        (host.memory, host.cores) = (Memory::from_gib(944), 64);
    }
    let analysis = headroom::analyze(&plan);
    let (moves, steps) = count_tally(|| analysis.overview().unwrap().moves().len());
    assert!((1..=4 * sizes.len()).contains(&moves), "{moves}");
    assert!(steps < 800_000_000, "{steps}");
}

#[test]
fn restart_preferences_are_given_up_once_a_pair_of_hosts_defeats_them() {
    // Each host has 80 GiB free, so the preferences of two failed hosts send too much to one host.
    let sizes = [vec![64, 64], [16, 8, 8, 4, 4, 2, 2, 32].repeat(5)].concat();
    let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxBasic), &[&sizes[..]; 16]);
    plan.policy.tolerate = Some(2);
    for host in &mut plan.hosts {
        (host.memory, host.cores) = (Memory::from_gib(sizes.iter().sum::<u64>() + 80), 64);
    }
    let Case { cluster, placement, .. } = Case::new(&plan);
    let search = |goal| {
        count_tally(|| restart_preferences(&plan, &cluster, &placement, goal, Effort::QUICK))
    };
    let ((whole, all_steps), (given_up, steps)) =
        (search(PreferenceGoal::AnyHost), search(PreferenceGoal::Target));
    let pinned = Case::new(&whole.applied_to(&plan, &cluster));
    assert!(!whole.list.is_empty() && !pinned.simulator.passes(&pinned.cluster, &pinned.placement));
    assert!(given_up.list.is_empty() && !given_up.unresolved.is_empty());
    assert!(2 * steps < all_steps, "{steps} of {all_steps}");
}
