//! Placements that need a long search, because they have more sizes or VMs than the default
//! handles.

use headroom_model::model::{HostGroup, Plan, PlatformId, SearchBudget, VmGroup, VmOverhead};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::placement::Answer;
use test_support::full::assess_fully;

/// The placement results with the default and the long search budget.
fn solve_with_both_budgets(mut plan: Plan) -> [Answer; 2] {
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.tolerate = Some(1);
    [SearchBudget::Usual, SearchBudget::Long].map(|budget| {
        plan.policy.search_budget = Some(budget);
        let outcome = assess_fully(&plan, Effort::thorough(&plan));
        outcome.assessment.unwrap().best_placement.planned
    })
}

fn hosts(name: &str, count: u32, gib: u64, cores: u32) -> HostGroup {
    HostGroup {
        count,
        reserve: Some(Memory::ZERO),
        ..HostGroup::new(name, Memory::from_gib(gib), cores)
    }
}

#[test]
fn long_search_refutes_plan_with_many_vm_sizes() {
    let mut plan = Plan::empty("Sizes", PlatformId::KvmPacemaker);
    plan.hosts.push(hosts("h1", 96, 1_000, 1_000));
    for index in 0..170 {
        let (gib, vcpus) = (200 + index * 7_919 % 601, 200 + index * 10_007 % 601);
        let name = format!("vm{index}x");
        plan.vms.push(VmGroup::new(&name, Memory::from_gib(gib), vcpus as u32));
    }
    let [default_result, long_result] = solve_with_both_budgets(plan);
    assert_eq!(default_result, Answer::Undecided);
    assert!(matches!(long_result, Answer::Impossible(_)), "{long_result:?}");
}

/// Any two of three hosts are filled to the last GiB, and some VMs may run on two hosts only.
#[test]
fn long_search_places_tight_plan_with_owner_rules() {
    let mut plan = Plan::empty("Owners", PlatformId::KvmPacemaker);
    plan.hosts = ["a", "b", "c"].map(|name| hosts(name, 1, 65, 64)).to_vec();
    for index in 0..26 {
        let owners: &[&str] = match index % 3 {
            0 => &["a", "b"],
            1 => &["b", "c"],
            _ => &[],
        };
        plan.vms.push(VmGroup {
            possible_owners: owners.iter().map(|name| (*name).to_owned()).collect(),
            ..VmGroup::new(&format!("vm{index}x"), Memory::from_gib(1 + index * 5 % 9), 1)
        });
    }
    let [default_result, long_result] = solve_with_both_budgets(plan);
    assert_eq!(default_result, Answer::Undecided);
    assert!(matches!(long_result, Answer::Placed(_)), "{long_result:?}");
}
