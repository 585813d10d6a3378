//! Named placement rules, including several per VM and a mix of hard and soft rules.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::model::RuleKind::{Affinity, AntiAffinity};
use headroom_model::model::{CheckKind, FailureUnit, PlacementRule, Plan, RuleKind};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Verdict;
use headroom_solver::validate::check;

use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// Adds a host-scoped rule for the VMs with these indices. Rules are named `r0`, `r1` and so on.
fn add_rule(plan: &mut Plan, kind: RuleKind, hard: bool, vms: &[usize]) {
    let name = format!("r{}", plan.rules.len());
    for vm in vms {
        plan.vms[*vm].rules.push(name.clone());
    }
    plan.rules.push(PlacementRule { name, kind, hard: Some(hard), by: FailureUnit::Host });
}

/// Asserts the status and the state of the `rules` check, whose reason must name these values.
#[track_caller]
fn assert_rules_check(plan: &Plan, status: SummaryStatus, state: CheckState, values: &[&str]) {
    let summary = assessment(plan).summary();
    let mut checks = summary.checks.iter();
    let rules = checks.find(|check| check.kind == CheckKind::Rules).unwrap();
    assert_eq!((summary.status, rules.state), (status, state), "{summary:?}");
    wording::check(&rules.reason(), values);
}

fn three_vms_on_three_hosts() -> Plan {
    simple_plan(&[64; 3], &[(4, 0), (4, 1), (4, 2)])
}

#[test]
fn anti_affinity_chain_fits_two_hosts_but_triangle_does_not() {
    let mut plan = simple_plan(&[64; 3], &[(4, 0), (4, 1), (4, 0)]);
    add_rule(&mut plan, AntiAffinity, true, &[0, 1]);
    add_rule(&mut plan, AntiAffinity, true, &[1, 2]);
    assert_eq!(assessment(&plan).capacity_only().verdict_on(1), Verdict::Survives);
    plan.vms[2].current_hosts = vec!["h2".to_owned()];
    add_rule(&mut plan, AntiAffinity, true, &[0, 2]);
    let triangle = assessment(&plan);
    assert_eq!(triangle.capacity_only().verdict_on(1), Verdict::Fails);
    let blamed = &triangle.blame_for_loss.rules;
    assert!(blamed.len() == 2 && blamed.iter().all(|rule| matches!(rule, VmRule::AntiAffinity(_))));
}

#[test]
fn restart_breaks_only_the_soft_rule() {
    let _wording = wording::snapshot!();
    let mut plan = three_vms_on_three_hosts();
    add_rule(&mut plan, AntiAffinity, false, &[0, 1, 2]);
    add_rule(&mut plan, AntiAffinity, true, &[0, 1]);
    assert_rules_check(&plan, SummaryStatus::Tight, CheckState::Pass, &[]);
    let outcome = assessment(&plan).fail(&[HostIndex(0)], Effort::THOROUGH);
    let hosts: Vec<HostIndex> = outcome.restarted().map(|(_, host)| host).collect();
    assert_eq!(hosts, [HostIndex(2)]);
    plan.vms[2].current_hosts = vec!["h0".to_owned()];
    assert_rules_check(&plan, SummaryStatus::Tight, CheckState::Pass, &["v0", "v2", "h0", "r0"]);
    plan.vms[1].current_hosts = vec!["h0".to_owned()];
    assert_rules_check(&plan, SummaryStatus::NotSafe, CheckState::Fail, &["v0", "v1", "h0", "r1"]);
}

#[test]
fn hard_affinity_rules_that_share_a_vm_merge() {
    let mut plan = simple_plan(&[16, 10, 10], &[(4, 0); 3]);
    add_rule(&mut plan, Affinity, true, &[0, 1]);
    assert_eq!(assessment(&plan).capacity_only().verdict_on(1), Verdict::Survives);
    add_rule(&mut plan, Affinity, true, &[1, 2]);
    let merged = assessment(&plan);
    assert_eq!(
        (merged.cluster.units.len(), merged.capacity_only().verdict_on(1)),
        (1, Verdict::Fails)
    );
}

#[test]
fn soft_affinity_is_kept_where_possible() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 0)]);
    add_rule(&mut plan, Affinity, false, &[0, 1]);
    assert_rules_check(&plan, SummaryStatus::Safe, CheckState::Pass, &[]);
    let outcome = assessment(&plan).fail(&[HostIndex(0)], Effort::THOROUGH);
    assert_eq!(outcome.restarts[0].1, outcome.restarts[1].1);

    let mut small = simple_plan(&[64, 12, 12], &[(8, 0), (8, 0)]);
    add_rule(&mut small, Affinity, false, &[0, 1]);
    assert_rules_check(&small, SummaryStatus::Tight, CheckState::Pass, &["r0"]);

    plan.vms[1].current_hosts = vec!["h1".to_owned()];
    assert_rules_check(&plan, SummaryStatus::Tight, CheckState::Pass, &["v0", "v1", "r0"]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    assert_rules_check(&plan, SummaryStatus::Safe, CheckState::Pass, &[]);
}

#[test]
fn invalid_rules_are_reported() {
    let _wording = wording::snapshot!();
    let expect_problem = |change: &dyn Fn(&mut Plan), code: u16, values: &[&str]| {
        let mut plan = simple_plan(&[64; 3], &[(4, 0); 3]);
        add_rule(&mut plan, Affinity, true, &[0, 1]);
        add_rule(&mut plan, Affinity, true, &[1, 2]);
        change(&mut plan);
        let checked = check(&plan);
        let problem = checked.problems.iter().find(|problem| problem.code.0 == code);
        wording::check(&problem.unwrap().cause, values);
        assert_eq!(checked.cluster.is_some(), code == 1074);
    };
    expect_problem(&|plan| plan.vms[0].rules.push("gone".into()), 1070, &["v0", "gone"]);
    expect_problem(&|plan| plan.rules[1].name = "r0".into(), 1071, &["r0"]);
    expect_problem(&|plan| plan.rules[1].name = " ".into(), 1071, &["2"]);
    expect_problem(&|plan| plan.vms[0].rules.resize(101, "r0".into()), 1072, &["v0", "101"]);
    expect_problem(&|plan| plan.rules.resize(10_001, PlacementRule::default()), 1072, &["10,001"]);
    let two_scopes = |plan: &mut Plan| {
        (plan.rules[0].by, plan.rules[1].by) = (FailureUnit::FaultDomain, FailureUnit::Site);
    };
    expect_problem(&two_scopes, 1073, &["v1", "r0", "r1"]);
    expect_problem(&|plan| add_rule(plan, AntiAffinity, true, &[0, 2]), 1019, &["r0", "r2"]);
    expect_problem(&|plan| add_rule(plan, AntiAffinity, false, &[0, 2]), 1074, &["r0", "r2"]);
}
