//! Anti-affinity across sites, on clusters small enough to solve by hand.

use headroom_analysis::advice::moves::{Advice, fewest_moves};
use headroom_model::base::problem::Code;
use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::Effort;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::Answer;
use headroom_solver::survival::{self, Verdict};
use headroom_text::report;
use test_support::full::assess_fully;
use test_support::replay::{self, Check};
use test_support::wording;

use test_support::simple::{assessment, simple_plan};

/// A plan with hosts as `(GiB, site)` and VMs as `(GiB, host index)`. The first `members` VMs must
/// not share a site.
fn anti_affinity_plan(hosts: &[(u64, &str)], vms: &[(u64, usize)], members: usize) -> Plan {
    let sizes: Vec<u64> = hosts.iter().map(|(gib, _)| *gib).collect();
    let mut plan = simple_plan(&sizes, vms);
    plan.policy.tolerate = Some(1);
    plan.policy.anti_affinity_is_hard = Some(true);
    for (host, (_, site)) in plan.hosts.iter_mut().zip(hosts) {
        host.site = Some((*site).to_owned());
    }
    for vm in &mut plan.vms[..members] {
        vm.anti_affinity = Some("pair".to_owned());
        vm.anti_affinity_by = FailureUnit::Site;
    }
    plan
}

const TWO_SITES: [(u64, &str); 4] = [(16, "a"), (16, "a"), (16, "b"), (16, "b")];

/// The sites of the first `members` VMs in the proposed placement. Empty if there is no placement.
fn planned_sites(plan: &Plan, members: usize) -> Vec<String> {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment.unwrap();
    let Answer::Placed(planned) = &assessment.best_placement.planned else {
        return Vec::new();
    };
    let members = assessment.cluster.unit_indices().take(members);
    let hosts = members.filter_map(|unit| planned.placement.host_of(unit));
    hosts.filter_map(|host| plan.hosts[host.position()].site.clone()).collect()
}

/// Both VMs run in site a, on different hosts. Exactly one must move.
#[test]
fn one_move_separates_pair_in_same_site() {
    let _wording = wording::snapshot!();
    let plan = anti_affinity_plan(&TWO_SITES, &[(4, 0), (4, 1)], 2);
    let result = assessment(&plan);
    let breaks_rules = result.cluster.breaks_rules();
    assert!(breaks_rules);
    let mut planned = planned_sites(&plan, 2);
    planned.sort();
    assert_eq!(planned, ["a", "b"]);
    let problems = assess_fully(&plan, Effort::INTERACTIVE).problems;
    let warning = problems.iter().find(|problem| problem.code == Code(1042));
    wording::check(&warning.unwrap().cause, &["v0", "v1", "pair"]);
    let advice = fewest_moves(
        &result.cluster,
        &result.best_placement.planned,
        &result.migration,
        Effort::THOROUGH,
    );
    let Advice::Moves(moves) = advice else {
        panic!("{advice:?}");
    };
    assert_eq!((moves.steps.len(), moves.at_least), (1, 1));
    assert!(moves.steps[0].to.0 >= 2, "{moves:?}");
}

/// Three members cannot be separated across two sites.
#[test]
fn three_members_do_not_fit_two_sites() {
    let _wording = wording::snapshot!();
    let plan = anti_affinity_plan(&TWO_SITES, &[(4, 0), (4, 2), (4, 1)], 3);
    let result = assessment(&plan);
    let Answer::Impossible(refutation) = &result.best_placement.planned else {
        panic!("{:?}", result.best_placement.planned);
    };
    assert!(refutation.is_without_failure());
    assert!(
        matches!(refutation.reason, Reason::Exclusion { members: 3, hosts: 2, .. }),
        "{refutation:?}"
    );
    assert_eq!(replay::refutation(&result.cluster, 0, refutation), Check::Holds);
    wording::check(&report::refutation(&result.cluster, refutation, 1), &["pair", "3", "2"]);
}

/// When a site fails, its member stays down, because the other member occupies the only remaining
/// site. If the rule is soft, it restarts there.
#[test]
fn member_stays_down_when_its_site_fails() {
    let mut plan = anti_affinity_plan(&TWO_SITES, &[(4, 0), (4, 2), (4, 1)], 2);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    let result = assessment(&plan);
    for (site, member) in [([0, 1], 0), ([2, 3], 1)] {
        let failed = site.map(headroom_solver::cluster::HostIndex);
        let outcome = result.fail(&failed, Effort::THOROUGH);
        assert_eq!(outcome.verdict, Verdict::Fails);
        let down: Vec<u32> = outcome.left_over.iter().map(|unit| unit.0).collect();
        assert_eq!(down, [member]);
    }
    assert!(matches!(result.best_placement.planned, Answer::Impossible(_)));
    plan.policy.anti_affinity_is_hard = Some(false);
    let result = assessment(&plan);
    assert_eq!(result.levels[1].verdict, Verdict::Survives);
    assert!(result.levels[1].breaks_soft_exclusion);
}

/// v0 (8 GiB) runs in site a and v1 (4 GiB) in site b, which has the only other host that fits v0.
/// If h0 fails, v0 cannot join v1's site. If h0 and h1 fail, v0 restarts in site b and v1 in site
/// c. The level still counts that pair as failed, because a subset of it fails.
#[test]
fn smaller_failure_set_can_be_harder_to_survive() {
    let hosts = [(8, "a"), (4, "b"), (8, "b"), (4, "c")];
    let result = assessment(&anti_affinity_plan(&hosts, &[(8, 0), (4, 1)], 2));
    let double_failure =
        result.fail(&[0, 1].map(headroom_solver::cluster::HostIndex), Effort::THOROUGH);
    assert_eq!(double_failure.verdict, Verdict::Survives);
    let counts = |failures: u32| {
        let level = survival::level(&result.placement_state(), failures, Effort::THOROUGH);
        (level.sets, level.survived, level.failed, level.verdict)
    };
    assert_eq!(counts(1), (4, 3, 1, Verdict::Fails));
    // The three pairs that include h0 fail. The others affect at most v1.
    assert_eq!(counts(2), (6, 3, 3, Verdict::Fails));
}

#[test]
fn reports_mixed_or_missing_rule_scope() {
    let codes = |plan: &Plan| -> Vec<Code> {
        let problems = assess_fully(plan, Effort::INTERACTIVE).problems;
        problems.iter().map(|problem| problem.code).collect()
    };
    let mut plan = anti_affinity_plan(&TWO_SITES, &[(4, 0), (4, 2)], 2);
    assert_eq!(codes(&plan), []);
    plan.vms[1].anti_affinity_by = FailureUnit::Host;
    assert_eq!(codes(&plan), [Code(1049)]);
    plan.vms[0].anti_affinity_by = FailureUnit::FaultDomain;
    plan.vms[1].anti_affinity_by = FailureUnit::FaultDomain;
    assert_eq!(codes(&plan), [Code(1050)]);
}

/// If the rule is soft, a group with more members than hosts is spread as evenly as possible.
#[test]
fn oversized_soft_group_is_spread_evenly() {
    for (hosts, members, max_per_host) in [(3, 4, 2), (4, 5, 2), (4, 9, 3)] {
        let mut plan = simple_plan(&vec![256; hosts], &vec![(8, 0); members]);
        for vm in &mut plan.vms {
            vm.anti_affinity = Some("web".to_owned());
            vm.current_hosts.clear();
        }
        let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
        let Answer::Placed(planned) = &assessment.best_placement.planned else {
            panic!("{members} VMs on {hosts} hosts");
        };
        let mut vms_per_host = vec![0; hosts];
        for host in planned.placement.0.iter().flatten() {
            vms_per_host[host.position()] += 1;
        }
        assert!(vms_per_host.iter().all(|vms| *vms <= max_per_host), "{vms_per_host:?}");
        assert!(assessment.tolerated() >= Some(1));
    }
}

/// Both controllers prefer the same host. Their anti-affinity is soft, but outranks the preference.
#[test]
fn soft_anti_affinity_outranks_preferred_host() {
    let mut plan = simple_plan(&[16; 3], &[(4, 0), (4, 0)]);
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
        vm.preferred_owners = vec!["h0".to_owned()];
        vm.anti_affinity = Some("controllers".to_owned());
    }
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let Answer::Placed(planned) = &assessment.best_placement.planned else {
        panic!("{:?}", assessment.best_placement.planned);
    };
    let units = assessment.cluster.unit_indices();
    let hosts: Vec<_> = units.map(|unit| planned.placement.host_of(unit)).collect();
    assert_ne!(hosts[0], hosts[1]);
}
