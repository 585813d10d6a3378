//! All results refer to the new placement when a longer search finds one.

use headroom_model::base::Status;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_output::export::exported;
use headroom_output::report::fleet::row;
use headroom_solver::placement::Answer;
use headroom_text::report::verdict;

use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::wording;

/// VMs without hosts that fill five hosts to the last GiB, so that the sixth stays empty.
fn tight_plan() -> Plan {
    let vms = [37, 36, 37, 90, 43, 40, 40, 77, 42, 39, 50, 69, 50, 47, 50, 53, 56, 50, 46, 48];
    let mut plan = simple_plan(&[200; 6], &vms.map(|gib| (gib, 0)));
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    plan
}

#[test]
fn results_follow_placement_found_by_longer_search() {
    let plan = tight_plan();
    let assessment = assess_fully(&plan, Effort::INTERACTIVE).assessment.unwrap();
    assert_eq!(assessment.best_placement.planned, Answer::Undecided);
    assert!(assessment.is_provisional() && assessment.tolerated() == Some(0));

    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let Answer::Placed(planned) = &assessment.best_placement.planned else {
        panic!("{:?}", assessment.best_placement.planned);
    };
    assert_eq!(assessment.placement, planned.placement);
    assert_eq!(assessment.tolerated(), Some(1));
}

#[test]
fn exports_and_fleet_row_match_the_verdict() {
    let _wording = wording::snapshot!();
    let plan = tight_plan();
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let headline = verdict(assessment.capacity_only()).headline;
    assert_eq!(assessment.tolerated(), Some(1));
    wording::check(&headline, &["spread evenly"]);
    let export = |kind| exported(&plan, kind, Effort::THOROUGH).unwrap().text;
    let report = export("report");
    assert!(report.contains(&headline), "{report}");
    let restarts = export("restarts");
    assert!(!restarts.contains("finds no room"), "{restarts}");
    assert_ne!(row("", &plan).status, Status::Broken);
}
