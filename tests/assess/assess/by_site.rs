//! The site analysis agrees with a plan whose failure unit is the site.

use headroom_assess::assess::Basis;
use headroom_assess::assess::CapacityOnly;
use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::Effort;
use headroom_solver::survival::Verdict;

use test_support::full::assess_fully;
use test_support::simple::{assessment, simple_plan};

/// Four hosts of 64 GiB that alternate between two sites. Each VM is given as its GiB and its host
/// index.
fn in_two_sites(vms: &[(u64, usize)]) -> Plan {
    let mut plan = simple_plan(&[64; 4], vms);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south"][index % 2].to_owned());
    }
    plan
}

#[test]
fn site_analysis_matches_plan_with_site_failure_unit() {
    // The VMs in the north need 56 GiB. The south has 72 GiB free in the first case, and 8 in the
    // second.
    for south_gib in [28, 60] {
        let plan = in_two_sites(&[(28, 0), (28, 2), (south_gib, 1), (south_gib, 3)]);
        let by_site = assessment(&plan).by_site(&plan, Effort::QUICK).unwrap();
        let mut site_plan = plan.clone();
        site_plan.policy.failure_unit = Some(FailureUnit::Site);
        let expected = assess_fully(&site_plan, Effort::QUICK).assessment.unwrap();
        assert_eq!(
            by_site.capacity_only().verdict_on(1),
            expected.capacity_only().verdict_on(1),
            "{south_gib}"
        );
        let level = |by_capacity: CapacityOnly| {
            let mut levels = by_capacity.levels.iter();
            levels.find(|level| level.failures == 1).cloned()
        };
        assert_eq!(level(by_site.capacity_only()), level(expected.capacity_only()), "{south_gib}");
    }
}

#[test]
fn vms_without_a_host_are_placed_first() {
    let mut plan = in_two_sites(&[(60, 0), (60, 1)]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let planned = assessment(&plan);
    assert_eq!(planned.basis, Basis::Planned);
    let by_site = planned.by_site(&plan, Effort::QUICK).unwrap();
    let mut levels = by_site.capacity_only().levels.iter();
    let one_failure = levels.find(|level| level.failures == 1).unwrap();
    assert_eq!(one_failure.verdict, Verdict::Survives);
    let without_sites = simple_plan(&[64; 2], &[(8, 0)]);
    assert_eq!(assessment(&without_sites).by_site(&without_sites, Effort::QUICK), None);
}
