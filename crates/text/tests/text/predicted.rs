//! Tests the sentence that describes the scheduler's response to one failure.

use headroom_model::model::{Plan, PlatformId};
use headroom_solver::cluster::HostIndex;
use headroom_text::report::predicted::predicted;
use test_support::simple::simple_plan;

use crate::assessment;

fn after_first_host_fails(plan: &Plan) -> String {
    let assessment = assessment(plan);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let prediction = assessment.simulator.predict(cluster, placement, &[HostIndex(0)]);
    predicted(&assessment, &prediction).unwrap().sentence
}

#[test]
fn a_vsphere_restart_does_not_promise_that_the_vms_fit() {
    let mut full = simple_plan(&[64, 64, 64], &[(40, 0), (40, 1), (40, 2)]);
    full.platform = PlatformId::Vsphere8;
    let sentence = after_first_host_fails(&full);
    assert!(sentence.contains("restarts every VM."), "{sentence}");
    assert!(sentence.contains("by its reservation"), "{sentence}");

    let sentence = after_first_host_fails(&simple_plan(&[64, 64, 64], &[(8, 0), (8, 1), (8, 2)]));
    assert!(sentence.ends_with("restarts every VM."), "{sentence}");
}
