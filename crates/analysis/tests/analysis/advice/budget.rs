//! The nested searches of an analysis share one step budget.

use headroom_analysis::advice::growth;
use headroom_analysis::advice::recommendation::Change;
use headroom_analysis::analysis::Analysis;
use headroom_model::model::{
    AfterFailure, HostGroup, Plan, PlatformId, SearchBudget, VmGroup, VmOverhead,
};
use headroom_model::settings::Effort;
use headroom_model::units::{Memory, Percent};
use headroom_solver::packing::budget;
use headroom_text::report::advice::{describe, topics};
use test_support::oracle::cases;
use test_support::valid_plans::valid_plan;

/// A hundredth of the effort, which keeps the test quick. With `HEADROOM_FULL_EFFORT`, all of it.
fn scaled(effort: Effort) -> Effort {
    let divisor = if std::env::var_os("HEADROOM_FULL_EFFORT").is_some() { 1 } else { 100 };
    Effort {
        steps: effort.steps / divisor,
        joint_steps: effort.joint_steps / divisor,
        exchanges: effort.exchanges / divisor,
        states: effort.states / divisor,
        ..effort
    }
}

#[test]
fn every_analysis_stays_within_its_budget() {
    let mut steps = 0;
    let seeds = cases(4);
    for seed in seeds.clone() {
        for search_budget in [SearchBudget::Short, SearchBudget::Usual, SearchBudget::Long] {
            let mut plan = valid_plan(seed);
            plan.policy.search_budget = Some(search_budget);
            let effort = scaled(Effort::thorough(&plan));
            let analysis = Analysis::new(&plan, effort);
            let ((), outside) = budget::separate(u64::MAX, || {
                analysis.overview().map(|overview| overview.capacity_evidence());
                for (topic, _) in topics(&plan) {
                    describe(&analysis, topic);
                }
            });
            // Steps that are taken outside any result's budget would be counted here.
            assert!(outside.steps <= budget::limit(effort), "seed {seed}: {outside:?}");
            let usage = analysis.budget_usage();
            assert!(usage.len() >= 6, "{usage:?}");
            for (name, usage) in usage {
                let limit = match name {
                    "assessment" | "levels" | "best_placement" => budget::verdict_limit(effort),
                    _ => budget::limit(effort),
                };
                assert!(
                    usage.steps <= limit && usage.limit == limit,
                    "seed {seed}, {name}: {usage:?}"
                );
                steps += usage.steps;
            }
        }
    }
    assert!(seeds.count() < 4 || steps > 0);
}

/// The last month that fits and the first that does not, and the steps taken under this limit.
fn bounds(plan: &Plan, limit: u64) -> ((Option<u32>, u32), u64) {
    let (result, usage) = budget::separate(limit, || growth(plan, Effort::QUICK).unwrap());
    let [below, above] = [result.months.below, result.months.above].map(|end| Some(end?.number));
    ((below, above.unwrap_or(u32::MAX)), usage.steps)
}

#[test]
fn exhausted_budget_gives_consistent_bounds() {
    const SMALL_LIMIT: u64 = 2_000;
    let mut limited_cases = 0;
    for seed in 0..16 {
        let mut plan = valid_plan(seed);
        plan.policy.after_failure = Some(AfterFailure::Rearrange);
        plan.growth_per_month = Some(Percent::new(20));
        let ((full, needed), (truncated, _)) = (bounds(&plan, 200_000), bounds(&plan, SMALL_LIMIT));
        limited_cases += u32::from(needed > SMALL_LIMIT);
        assert!(truncated.0 < Some(full.1) && full.0 < Some(truncated.1), "seed {seed}");
    }
    assert!(limited_cases > 0);
}

/// Full hosts, each with a VM that fits elsewhere only after others have moved.
fn fragmented(hosts: u32) -> Plan {
    let mut plan = Plan::empty("", PlatformId::Vsphere8);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for host in (0..hosts).map(|host| format!("h{host}")) {
        for gib in [32, 8, 8, 8, 4, 4] {
            let vm = VmGroup::new(&format!("vm{}", plan.vms.len()), Memory::from_gib(gib), 1);
            plan.vms.push(VmGroup { current_hosts: vec![host.clone()], ..vm });
        }
        let host = HostGroup::new(&host, Memory::from_gib(76), 32);
        plan.hosts.push(HostGroup { reserve: Some(Memory::ZERO), ..host });
    }
    plan
}

#[test]
fn a_drain_in_a_large_cluster_searches_for_space_only_for_its_own_host() {
    let plan = fragmented(36);
    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    analysis.overview().unwrap();
    let drain = [Change::Drain { host: "h3".to_owned() }];
    let (result, for_one) = budget::count_steps(|| analysis.what_if(&drain, &[]).unwrap());
    assert!(result.is_possible() && result.shut_down.is_empty());
    let (_, for_all) = budget::count_steps(|| analysis.rolling_update().map(|_| ()));
    assert!(3 * for_one < for_all, "{for_one} steps for one host, and {for_all} for all");
}
