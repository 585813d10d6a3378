//! Rolling updates that move VMs back only at the end.

use headroom_assess::migration::schedule::{ShutdownReason, stuck_without_return};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use test_support::advice::advice;

use super::schedule_update;
use test_support::rules::read_plan_file;
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// Every host can be drained from the original placement. If the first host's VMs do not return,
/// however, the second host's VMs no longer fit on the others.
#[test]
fn a_nearly_full_pool_gets_stuck_unless_vms_return() {
    let _wording = wording::snapshot!();
    let plan = read_plan_file("examples/plans/nearly-full-pool.json");
    let assessment = assessment(&plan);
    let update = schedule_update(&plan, &assessment);
    let down = update.waves.iter().flat_map(|wave| &wave.down);
    assert_eq!(down.filter(|(_, reason)| *reason == ShutdownReason::NoRoom).count(), 0);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let stuck = stuck_without_return(cluster, placement, &update, Effort::INTERACTIVE).unwrap();
    assert_eq!((stuck.host, stuck.patched), (HostIndex(1), 1));
    let text = advice(&plan, "night", Effort::INTERACTIVE).unwrap();
    wording::record_advice(&text);
}

#[test]
fn a_pool_with_spare_capacity_never_gets_stuck() {
    let plan = simple_plan(&[64; 4], &[(16, 0), (16, 1), (16, 2), (16, 3)]);
    let assessment = assessment(&plan);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let update = schedule_update(&plan, &assessment);
    assert_eq!(stuck_without_return(cluster, placement, &update, Effort::INTERACTIVE), None);
}
