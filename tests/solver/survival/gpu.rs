//! A VM with a GPU partition restarts only where one is free.

use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::survival::{Verdict, level};

use test_support::simple::{assessment, simple_plan};

/// Two hosts have two GPU partitions each, and three are in use. Either failure leaves one
/// partition too few, unless the third host adds one.
#[test]
fn gpu_partitions_limit_restarts() {
    let mut plan = simple_plan(&[64, 64, 64], &[(8, 0), (8, 0), (8, 1)]);
    for vm in &mut plan.vms {
        vm.gpu_parts = 1;
    }
    for host in &mut plan.hosts[..2] {
        host.gpu_parts = Some(2);
    }
    let single_failure_verdict =
        |plan: &Plan| level(&assessment(plan).placement_state(), 1, Effort::THOROUGH).verdict;
    assert_eq!(single_failure_verdict(&plan), Verdict::Fails);
    plan.hosts[2].gpu_parts = Some(1);
    assert_eq!(single_failure_verdict(&plan), Verdict::Survives);
}
