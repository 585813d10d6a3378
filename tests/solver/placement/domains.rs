//! Members of an anti-affinity group stay in different fault domains.

use headroom_analysis::analysis::PlacementGoal;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::placement::Answer;
use headroom_text::report::proposal::ProposalText;

use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::wording;

/// An anti-affinity pair in two fault domains, and two large VMs on one host, of which one must
/// move.
fn plan_with_pair() -> Plan {
    let mut plan = simple_plan(&[32, 32, 32, 32], &[(4, 0), (4, 2), (20, 0), (20, 0)]);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.fault_domain = Some(site.to_owned());
    }
    for vm in &mut plan.vms[..2] {
        vm.anti_affinity = Some("pair".to_owned());
    }
    plan
}

/// The distinct fault domains or sites of the pair in the proposed placement. Empty if there is no
/// placement.
fn sites_of_pair(plan: &Plan) -> Vec<String> {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment.unwrap();
    let mut sites = Vec::new();
    if let Answer::Placed(planned) = &assessment.best_placement.planned {
        let members = assessment.cluster.unit_indices().take(2);
        for host in members.filter_map(|unit| planned.placement.host_of(unit)) {
            let host = &plan.hosts[host.0 as usize];
            sites.extend(host.fault_domain.clone().or(host.site.clone()));
        }
    }
    sites.sort();
    sites.dedup();
    sites
}

#[test]
fn placement_preserves_spread_across_fault_domains() {
    for hard in [true, false] {
        for large_gib in 8..28 {
            let mut plan = plan_with_pair();
            plan.policy.anti_affinity_is_hard = Some(hard);
            for vm in &mut plan.vms[2..] {
                vm.memory = headroom_model::model::VmMemory::Static(Memory::from_gib(large_gib));
            }
            assert_eq!(sites_of_pair(&plan), ["a", "b"], "{large_gib} GiB, hard: {hard}");
            // The same applies to sites, regardless of the failure unit.
            let domains = plan.hosts.iter_mut().map(|host| host.fault_domain.take());
            let domains: Vec<Option<String>> = domains.collect();
            for (host, site) in plan.hosts.iter_mut().zip(&domains) {
                host.site.clone_from(site);
            }
            assert_eq!(sites_of_pair(&plan), ["a", "b"], "{large_gib} GiB, sites, hard: {hard}");
        }
    }
}

#[test]
fn reports_group_that_loses_its_spread() {
    let _wording = wording::snapshot!();
    // The large VM may run only in fault domain b, and leaves no capacity there for the pair.
    let mut plan = simple_plan(&[16, 16, 16], &[(4, 0), (4, 2), (14, 0)]);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b"]) {
        host.fault_domain = Some(site.to_owned());
    }
    for vm in &mut plan.vms[..2] {
        vm.anti_affinity = Some("pair".to_owned());
    }
    plan.vms[2].possible_owners = vec!["h2".to_owned()];
    plan.policy.tolerate = Some(0);
    assert_eq!(sites_of_pair(&plan), ["a"]);
    let text = ProposalText::new(&headroom::analyze(&plan), PlacementGoal::Fewest).unwrap();
    wording::check(&text.explanation, &["pair"]);
}
