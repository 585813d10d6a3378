//! The number of hosts to buy.

use headroom_analysis::advice::hosts::purchases;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::{HostModel, Request, Sizing, size};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::Memory;

use crate::advice::{check_hosts, is_proved};
use test_support::simple::simple_plan;

#[test]
fn buys_enough_hosts_for_each_failure_count() {
    // A host of 16 GiB fits two VMs of 8 GiB, so five VMs need three surviving hosts. That is four
    // hosts for one failure, and five for two. The plan has three.
    let plan = simple_plan(&[16; 3], &[(8, 0); 5]);
    check_hosts(&plan, 1, (Some(0), Some(1)));
    check_hosts(&plan, 2, (Some(1), Some(2)));
}

#[test]
fn buys_nothing_if_the_target_is_met() {
    // Two surviving hosts fit all four VMs.
    let plan = simple_plan(&[16; 3], &[(8, 0); 4]);
    let result = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert!(result.classes.is_empty());
    assert!(is_proved(&result.now, 1));
    check_hosts(&plan, 2, (Some(0), Some(1)));
}

/// A host group with a count of zero is a model, and gets the count of a sizing.
#[test]
fn a_plan_without_hosts_is_sized_for_each_model() {
    let mut plan = simple_plan(&[128, 256], &[(16, 0); 20]);
    plan.hosts.iter_mut().for_each(|host| host.count = 0);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let analysis = Analysis::for_plan(&plan);
    let model = |gib| HostModel::new(Memory::from_gib(gib), 16);
    let mut request = Request::default();
    request.hosts = vec![model(256), model(128)];
    let counts = |sizing: &Sizing| {
        Vec::from_iter(sizing.options.iter().map(|option| option.design.as_ref().unwrap().hosts()))
    };
    // 320 GiB at 90% need two hosts of 256 GiB or three of 128 GiB, and one may fail.
    assert_eq!(counts(analysis.advice().sizing().unwrap().as_ref().unwrap()), [3, 4]);
    assert_eq!(counts(&size(&[plan.clone()], &request, Effort::THOROUGH).unwrap()), [3, 4]);

    let report = headroom_output::report::from_analysis(&analysis, &Default::default());
    let problems: Vec<_> =
        report.problems.iter().map(|problem| (problem.code.as_str(), problem.severity)).collect();
    assert_eq!((report.answers.is_none(), problems), (true, vec![("E1001", "warning")]));
    let markdown = headroom_output::export::from_analysis(&analysis, "report").unwrap().text;
    assert!(markdown.contains("You need 3 to 4 hosts"), "{markdown}");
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
