//! VMs that fit on no other host during a drain.

use headroom_assess::migration::schedule::{MoveKind, ShutdownReason, vms_without_destination};
use headroom_model::model::Plan;
use headroom_solver::cluster::VmIndex;

use super::drain;
use test_support::simple::{assessment, simple_plan};

/// Asserts that exactly the VMs with these indices cannot leave their host, and that drains shut
/// down the same VMs.
#[track_caller]
fn assert_stuck(plan: &Plan, expected: &[u32]) {
    let assessment = assessment(plan);
    let stuck = vms_without_destination(&assessment.cluster, &assessment.placement);
    let expected: Vec<VmIndex> = expected.iter().copied().map(VmIndex).collect();
    assert_eq!(stuck, expected);
    let hosts = assessment.cluster.hosts_in_service();
    let drains = hosts.map(|host| drain(plan, &assessment, host.0).schedule.steps);
    let steps = drains.flatten();
    let down = steps.filter(|step| {
        matches!(
            step.way,
            MoveKind::ShutDown(
                ShutdownReason::Bound | ShutdownReason::Unlike | ShutdownReason::NoRoom
            )
        )
    });
    let mut down: Vec<VmIndex> = down.map(|step| step.vm).collect();
    down.sort_unstable();
    assert_eq!(down, expected);
}

#[test]
fn a_vm_that_fits_nowhere_else_is_shut_down() {
    assert_stuck(&simple_plan(&[64; 3], &[(8, 0), (8, 1), (8, 2)]), &[]);
    assert_stuck(&simple_plan(&[64], &[(8, 0), (8, 0)]), &[0, 1]);
    assert_stuck(&simple_plan(&[64; 2], &[(40, 0), (40, 1)]), &[0, 1]);
    // The larger VM of h0 moves first and fills h1. The VM of h1 does not fit on h0.
    assert_stuck(&simple_plan(&[64; 2], &[(30, 0), (29, 0), (32, 1)]), &[1, 2]);
    let mut bound = simple_plan(&[64; 2], &[(8, 0), (8, 1)]);
    bound.vms[1].host_bound = true;
    assert_stuck(&bound, &[1]);
}

/// Only stopped VMs and containers can move to another CPU vendor. A running VM can neither migrate
/// live nor be restored there.
#[test]
fn running_vms_do_not_move_between_cpu_vendors() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1), (8, 2), (8, 0)]);
    let processors = ["Intel Ice Lake", "AMD Milan", "AMD Rome"];
    for (host, processor) in plan.hosts.iter_mut().zip(processors) {
        host.processor = Some(processor.to_owned());
    }
    plan.vms[3].restarts_to_move = true;
    assert_stuck(&plan, &[0]);
    let assessment = assessment(&plan);
    let update = super::schedule_update(&plan, &assessment);
    let shutdowns = update.waves.iter().flat_map(|wave| &wave.down);
    let shutdowns: Vec<_> = shutdowns.map(|(unit, reason)| (unit.0, *reason)).collect();
    assert_eq!(shutdowns, [(0, ShutdownReason::Unlike)]);
    plan.platform = headroom_model::model::PlatformId::HyperV2008;
    assert_stuck(&plan, &[0]);
}

/// Compatibility mode allows live migration between CPU generations, but not between vendors.
#[test]
fn a_running_vm_needs_a_host_with_a_compatible_cpu() {
    let stuck = |compatibility_mode, processors: [&str; 3]| {
        let mut plan = simple_plan(&[64; 3], &[(40, 0), (8, 1), (8, 2)]);
        plan.policy.processor_compatibility = compatibility_mode;
        for (host, processor) in plan.hosts.iter_mut().zip(processors) {
            host.processor = Some(processor.to_owned());
        }
        let assessment = assessment(&plan);
        let stuck = vms_without_destination(&assessment.cluster, &assessment.placement);
        stuck.iter().map(|vm| vm.0).collect::<Vec<u32>>()
    };
    let generations = ["Intel Ice Lake", "Intel Cascade Lake", "intel cascade lake"];
    assert_eq!(stuck(Some(false), generations), [0]);
    assert!(stuck(Some(true), generations).is_empty());
    // If the mode is unspecified, it is assumed to be on, and a readiness check reports that
    // condition.
    assert!(stuck(None, generations).is_empty());
    let vendors = ["AMD Milan", "Intel Ice Lake", "Intel Xeon 6"];
    assert_eq!(stuck(Some(true), vendors), [0]);
}
