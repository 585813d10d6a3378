//! The number of hosts to buy.

use headroom_analysis::advice::{hosts_to_buy, purchases};
use headroom_model::model::{FailureUnit, Plan, Witness, WitnessPlace};
use headroom_model::settings::Effort;

use crate::advice::smallest_host::smallest_host_bounds;
use crate::advice::{check_hosts, is_proved};
use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn buys_enough_hosts_for_each_failure_count() {
    // A host of 16 GiB fits two VMs of 8 GiB, so five VMs need three surviving hosts. That is four
    // hosts for one failure, and five for two. The plan has three.
    let plan = simple_plan(&[16; 3], &[(8, 0); 5]);
    let one_failure = check_hosts(&plan, 1, (Some(0), Some(1)));
    check_hosts(&plan, 2, (Some(1), Some(2)));
    // The existing hosts fit six VMs. When one of them fails, the new host must run one VM.
    assert_eq!(smallest_host_bounds(&one_failure), (None, Some(1)));
    assert!(one_failure.smallest.unwrap().steps.is_exact());
    let options = hosts_to_buy(&plan, Effort::THOROUGH);
    let failures: Vec<u32> = options.iter().map(|purchase| purchase.failures).collect();
    assert_eq!(failures, [1, 2]);
}

#[test]
fn buys_nothing_if_the_target_is_met() {
    // Two surviving hosts fit all four VMs.
    let plan = simple_plan(&[16; 3], &[(8, 0); 4]);
    let result = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert!(result.classes.is_empty() && result.smallest.is_none());
    assert!(is_proved(&result.now, 1));
    check_hosts(&plan, 2, (Some(0), Some(1)));
}

/// The plan has VMs and a host model, with a host count of zero.
#[test]
fn reports_hosts_needed_for_a_plan_without_hosts() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16], &[(8, 0); 5]);
    plan.hosts[0].count = 0;
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    let needed = hosts_to_buy(&plan, Effort::THOROUGH);
    let enough = needed.iter().map(|purchase| {
        assert!(purchase.has_no_host);
        let hosts = &purchase.classes[0].hosts;
        (hosts.below.as_ref().map(|end| end.number), hosts.above.as_ref().map(|end| end.number))
    });
    // At two VMs per host, three hosts are needed, plus one or two spares.
    assert_eq!(enough.collect::<Vec<_>>(), [(Some(3), Some(4)), (Some(4), Some(5))]);
    let text = headroom_text::report::advice::hosts(
        headroom_text::report::FailureModel::from_plan(&plan),
        &needed,
    );
    wording::check(&text.headline, &["4", "16 GiB"]);
}

/// A host group with a count of zero is a candidate model, and each gets a result.
#[test]
fn reports_every_host_model_in_json_and_markdown() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16, 32], &[(8, 0); 5]);
    for host in &mut plan.hosts {
        host.count = 0;
    }
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    let report = headroom_output::report::assess(&plan, &Default::default());
    assert!(report.answers.is_none());
    // The models fit two and four VMs per host, and one host may fail.
    let enough: Vec<_> = report.hosts_needed[0].classes.iter().map(|class| class.enough).collect();
    assert_eq!(enough, [Some(3), Some(4)]);
    let problems: Vec<_> =
        report.problems.iter().map(|problem| (problem.code.as_str(), problem.severity)).collect();
    assert_eq!(problems, [("E1001", "warning")]);
    let markdown =
        headroom_output::export::exported(&plan, "report", Effort::INTERACTIVE).unwrap().text;
    wording::check(&markdown, &["32 GiB", "16 GiB"]);
}

/// Each of two sites must be able to run four VMs of 8 GiB, which needs two hosts.
#[test]
fn reports_hosts_needed_per_site_for_a_plan_without_hosts() {
    let mut plan = simple_plan(&[16; 2], &[(8, 0); 4]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    for (host, site) in plan.hosts.iter_mut().zip(["a", "b"]) {
        (host.count, host.site) = (0, Some(site.to_owned()));
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    let needed = hosts_to_buy(&plan, Effort::THOROUGH);
    let enough = needed[0].classes[0].hosts.above.as_ref().unwrap();
    let per_site = [("a".to_owned(), 2), ("b".to_owned(), 2)];
    assert_eq!((enough.number, &enough.tried.domains[..]), (4, &per_site[..]));
}

/// If hosts fail individually but are in two sites, the headline names the site for the new host. A
/// new two-host cluster tolerates a failure only with a witness, which the plan does not specify.
#[test]
fn headline_names_new_host_site_and_assumed_witness() {
    let _wording = wording::snapshot!();
    let text = |plan: &Plan| {
        let options = hosts_to_buy(plan, Effort::THOROUGH);
        headroom_text::report::advice::hosts(
            headroom_text::report::FailureModel::from_plan(plan),
            &options,
        )
        .headline
    };
    let mut plan = simple_plan(&[16; 3], &[(8, 0); 5]);
    for (host, site) in plan.hosts.iter_mut().zip(["north", "north", "south"]) {
        host.site = Some(site.to_owned());
    }
    let headline = text(&plan);
    wording::check(&headline, &["south"]);
    let mut without_hosts = simple_plan(&[16], &[(2, 0)]);
    without_hosts.hosts[0].count = 0;
    without_hosts.vms[0].current_hosts.clear();
    let headline = text(&without_hosts);
    wording::check(&headline, &["2", "16 GiB"]);
}

/// The VMs need 104 GiB, and 96 GiB remain after a large host fails. One more host of either size
/// is enough.
#[test]
fn equal_host_counts_prefer_the_smallest_or_cheapest_model() {
    let mut plan = simple_plan(&[64, 64, 32], &[(8, 0); 13]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let advised = |plan: &Plan| {
        let options = purchases(plan, 1, Effort::THOROUGH).unwrap();
        let (class, end) = options.advised().unwrap();
        (class.like.memory.to_string(), end.number)
    };
    assert_eq!(advised(&plan), ("32 GiB".to_owned(), 1));
    plan.hosts[2].price = Some(9_000);
    assert_eq!(advised(&plan), ("32 GiB".to_owned(), 1));
    plan.hosts[0].price = Some(5_000);
    assert_eq!(advised(&plan), ("64 GiB".to_owned(), 1));
}
