//! Moves that keep VMs in their site.

use headroom_analysis::advice::moves::{Advice, Moves, fewest_moves};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::placement;
use test_support::advice::advice;

use crate::advice::EFFORT;
use test_support::full::FullAssessment;
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

fn moves(plan: &Plan) -> (FullAssessment, Moves) {
    let assessment = assessment(plan);
    let (planned, times) = (&assessment.best_placement.planned, &assessment.migration);
    match fewest_moves(&assessment.cluster, planned, times, Effort::THOROUGH) {
        Advice::Moves(moves) => (assessment, moves),
        other => panic!("{other:?}"),
    }
}

/// The hosts have sites but no fault domains. Several single moves would relieve the overloaded
/// host, and the chosen one must keep each pair in two sites.
#[test]
fn anti_affinity_pairs_stay_in_separate_sites() {
    let vms = [(5, 1), (5, 3), (4, 1), (4, 3), (3, 3), (2, 3), (5, 3), (1, 3)];
    let mut plan = simple_plan(&[16; 4], &vms);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    for (index, pair) in ["x", "x", "z", "z"].into_iter().enumerate() {
        plan.vms[index].anti_affinity = Some(pair.to_owned());
    }
    let (assessment, moves) = moves(&plan);
    let colocated = placement::joined(&assessment.cluster, &moves.leads_to(&assessment.cluster));
    assert!(colocated.is_empty(), "{:?}", moves.steps);
}

/// With two large and two small VMs, any host may fail if one is kept empty. An even spread is
/// offered as well.
#[test]
fn offers_an_even_spread_and_a_spare_host_placement() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(40, 0), (40, 1), (20, 0), (20, 1)]);
    plan.vms[2].possible_owners = vec!["h0".to_owned(), "h1".to_owned()];
    let text = advice(&plan, "moves", EFFORT).unwrap();
    // The table of placements offers an even one and one that keeps a host empty.
    wording::record_advice(&text);
}
