//! Affinity within a site, on clusters small enough to solve by hand.

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_model::base::problem::Code;
use headroom_model::model::{FailureUnit, HostGroup, PlacementRule, Plan, RuleKind};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{HostIndex, UnitIndex};
use headroom_solver::placement::Answer;
use headroom_solver::survival::Verdict;

use test_support::full::assess_fully;
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// Two 16 GiB hosts in site a and two 64 GiB hosts in site b. Two VMs of `gib` GiB run on `hosts`
/// and must share a site.
fn affinity_plan(gib: u64, hosts: [usize; 2]) -> Plan {
    let mut plan = simple_plan(&[16, 16, 64, 64], &hosts.map(|host| (gib, host)));
    plan.policy.tolerate = Some(1);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    for vm in &mut plan.vms {
        vm.affinity = Some("pair".to_owned());
        vm.affinity_by = FailureUnit::Site;
    }
    plan
}

fn codes(plan: &Plan) -> Vec<Code> {
    let problems = assess_fully(plan, Effort::INTERACTIVE).problems;
    problems.iter().map(|problem| problem.code).collect()
}

/// A 16 GiB host fits only one of two 10 GiB VMs. The other stays down, although site b is empty.
#[test]
fn group_restarts_within_its_site() {
    assert_eq!(assessment(&affinity_plan(8, [0, 1])).levels[1].verdict, Verdict::Survives);
    let tight = assessment(&affinity_plan(10, [0, 1]));
    assert_eq!(tight.levels[1].verdict, Verdict::Fails);
    assert_eq!(tight.blame_for_loss.rules, [VmRule::Affinity("pair".to_owned())]);
    assert!(matches!(tight.best_placement.planned, Answer::Impossible(_)));
    // Each host in site b fits both.
    assert_eq!(assessment(&affinity_plan(10, [2, 3])).levels[1].verdict, Verdict::Survives);
    // Without current hosts, the group goes to the site with the most memory.
    let mut unplaced = affinity_plan(10, [0, 1]);
    unplaced.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let result = assessment(&unplaced);
    assert_eq!(result.levels[1].verdict, Verdict::Survives);
    let hosts = result.placement.0.iter().flatten();
    assert!(hosts.into_iter().all(|host| host.position() >= 2));
}

/// When a site fails, the whole group restarts in the other site if it fits there. 16 GiB fit the
/// 128 GiB of site b, but 80 GiB do not fit the 32 GiB of site a.
#[test]
fn group_moves_together_when_its_site_fails() {
    let verdict = |gib, hosts, failure_unit: FailureUnit, failures: usize| {
        let mut plan = affinity_plan(gib, hosts);
        plan.policy.failure_unit = Some(failure_unit);
        assessment(&plan).levels[failures].verdict
    };
    let site = FailureUnit::Site;
    assert_eq!(verdict(8, [0, 1], site, 1), Verdict::Survives);
    assert_eq!(verdict(40, [2, 3], site, 1), Verdict::Fails);
    // The VMs leave site a only when both of its hosts have failed.
    let mut plan = affinity_plan(8, [0, 1]);
    plan.policy.tolerate = Some(2);
    assert_eq!(assessment(&plan).levels[2].verdict, Verdict::Survives);
    let host_failure = assessment(&plan).fail(&[HostIndex(0)], Effort::INTERACTIVE);
    assert_eq!(host_failure.restarts, [(UnitIndex(0), HostIndex(1))]);
    let site_failure = assessment(&plan).fail(&[HostIndex(0), HostIndex(1)], Effort::INTERACTIVE);
    assert!(
        site_failure.restarts.iter().all(|(_, host)| host.0 >= 2)
            && site_failure.restarts.len() == 2
    );
}

/// Two hosts in one site satisfy both rules. They conflict if both have site scope.
#[test]
fn site_affinity_is_compatible_with_host_anti_affinity() {
    let mut plan = affinity_plan(8, [2, 3]);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("nodes".to_owned());
    }
    assert!(!codes(&plan).contains(&Code(1019)));
    for vm in &mut plan.vms {
        vm.anti_affinity_by = FailureUnit::Site;
    }
    assert!(codes(&plan).contains(&Code(1019)));
}

/// The hosts 0 and 2 are in one fault domain, and the hosts 1 and 3 in another. Two VMs on the
/// hosts 0 and 2 must share a fault domain, but no site.
fn crossed_plan(sites: [Option<&str>; 4]) -> Plan {
    let mut plan = affinity_plan(8, [0, 2]);
    for (index, (host, site)) in plan.hosts.iter_mut().zip(sites).enumerate() {
        host.fault_domain = Some(format!("feed{}", index % 2));
        host.site = site.map(str::to_owned);
    }
    for vm in &mut plan.vms {
        vm.affinity_by = FailureUnit::FaultDomain;
        vm.anti_affinity = Some("nodes".to_owned());
        vm.anti_affinity_by = FailureUnit::Site;
    }
    plan
}

#[test]
fn domain_affinity_conflicts_with_site_anti_affinity_only_if_each_domain_is_in_one_site() {
    let (a, b) = (Some("a"), Some("b"));
    assert!(codes(&crossed_plan([a, b, a, b])).contains(&Code(1019)));
    for sites in [[a, a, b, b], [a, b, None, b], [None, b, a, b], [None; 4]] {
        let mut plan = crossed_plan(sites);
        plan.policy.anti_affinity_is_hard = Some(true);
        assert!(!codes(&plan).contains(&Code(1019)), "{sites:?}");
        // Both rules hold now. After a failure, the domain has one host left for both VMs.
        let result = assessment(&plan);
        assert!(!result.cluster.breaks_rules(), "{sites:?}");
        assert_eq!(result.levels[0].verdict, Verdict::Survives, "{sites:?}");
        assert_eq!(result.levels[1].verdict, Verdict::Fails, "{sites:?}");
    }
}

/// Each fault domain has two hosts in each site, so a VM restarts next to its failed host.
#[test]
fn soft_domain_affinity_is_kept_in_a_domain_across_sites() {
    let mut plan = crossed_plan([Some("a"), Some("a"), Some("b"), Some("b")]);
    let spare_hosts = plan.hosts.clone().into_iter();
    plan.hosts
        .extend(spare_hosts.map(|host| HostGroup { name: format!("{}x", host.name), ..host }));
    plan.policy.anti_affinity_is_hard = Some(true);
    let (name, by) = ("feed".to_owned(), FailureUnit::FaultDomain);
    for vm in &mut plan.vms {
        vm.affinity = None;
        vm.rules.push(name.clone());
    }
    plan.rules.push(PlacementRule { name, kind: RuleKind::Affinity, hard: Some(false), by });
    assert!(!codes(&plan).contains(&Code(1074)));
    assert!(!assessment(&plan).breaks_soft_rule());
}

/// Two VMs run in site b and one in site a, which is the one that must move.
#[test]
fn reports_member_outside_the_majority_site() {
    let _wording = wording::snapshot!();
    let mut plan = affinity_plan(8, [2, 0]);
    let mut third = plan.vms[0].clone();
    third.name = "v2".to_owned();
    plan.vms.push(third);
    let problems = assess_fully(&plan, Effort::INTERACTIVE).problems;
    let warning = problems.iter().find(|problem| problem.code == Code(1023));
    wording::check(&warning.unwrap().cause, &["v1", "h0", "pair"]);
    plan.vms[1].affinity_by = FailureUnit::FaultDomain;
    assert!(codes(&plan).contains(&Code(1049)));
}
