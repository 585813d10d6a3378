//! The independent checkers reject results that claim too much.

use headroom::audit;
use headroom::cluster::{HostIndex, Placement, Planned};
use headroom::model::{FailureUnit, Plan};
use headroom::validate::check;
use test_support::simple::simple_plan;

/// Whether the audit accepts that these spares let the current placement survive.
fn spares_suffice(plan: &Plan, failures: u32, spares: &[u32]) -> bool {
    let cluster = check(plan).cluster.unwrap();
    let planned = Planned {
        placement: Placement::given(&cluster),
        spares: spares.iter().copied().map(HostIndex).collect(),
        by_theorem: true,
    };
    audit::planned(&cluster, failures, &planned).is_empty()
}

#[test]
fn each_failure_needs_a_spare() {
    let plan = simple_plan(&[16, 16, 16, 8], &[(12, 0)]);
    assert!(spares_suffice(&plan, 1, &[1]));
    assert!(spares_suffice(&plan, 2, &[1, 2]));
    assert!(!spares_suffice(&plan, 2, &[1]));
    assert!(!spares_suffice(&plan, 2, &[1, 3]));
}

#[test]
fn each_host_of_a_rack_needs_a_spare_in_another_rack() {
    let mut plan = simple_plan(&[16, 16, 16, 16, 16, 8], &[(6, 0), (12, 1)]);
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.fault_domain = Some(format!("rack{}", index / 4));
    }
    // The first VM fits on both spares, and must leave the larger one to the second VM.
    assert!(spares_suffice(&plan, 1, &[4, 5]));
    assert!(!spares_suffice(&plan, 1, &[4]));
    assert!(!spares_suffice(&plan, 1, &[2, 3]));
}
