//! The independent checkers reject results that claim too much.

use headroom_model::model::{FailureUnit, Plan};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement, Planned};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::{BoundReason, PriceProof, PricedClass, PricedKind, Row};
use headroom_solver::placement::Refutation;
use headroom_solver::validate::check;
use test_support::audit::{self, Check};
use test_support::simple::simple_plan;

/// Whether the audit accepts that these spares let the current placement survive.
fn spares_suffice(plan: &Plan, failures: u32, spares: &[u32]) -> bool {
    let cluster = check(plan).cluster.unwrap();
    let planned = Planned {
        placement: Placement::given(&cluster),
        spares: spares.iter().copied().map(HostIndex).collect(),
        by_theorem: true,
    };
    headroom_solver::audit::planned(&cluster, failures, &planned).is_empty()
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

/// Asserts that the checker rejects the claim that no host can run the cluster's first VM.
#[track_caller]
fn assert_rejects_proof(cluster: &Cluster, reason: BoundReason) {
    let proof = PriceProof {
        kinds: vec![PricedKind { kind: cluster.units[0].kind, count: 1, points: 1 }],
        classes: vec![PricedClass {
            hosts: cluster.host_indices().collect(),
            room: cluster.hosts[0].capacity,
            most: 0,
            ground: reason,
        }],
        needed: 1,
        possible: 0,
        unit: 1,
    };
    let refutation = Refutation { failed: Vec::new(), reason: Reason::Prices(Box::new(proof)) };
    let result = audit::refutation(cluster, 0, &refutation);
    assert!(matches!(result, Check::Wrong(_)), "{result:?}");
}

#[test]
fn proof_must_apply_to_every_host_of_a_class() {
    let mut plan = simple_plan(&[16, 16], &[(4, 1)]);
    plan.vms[0].host_bound = true;
    assert_rejects_proof(&check(&plan).cluster.unwrap(), BoundReason::Search);
}

#[test]
fn degenerate_count_rows_prove_nothing() {
    let mut cluster = check(&simple_plan(&[16], &[(5, 0)])).cluster.unwrap();
    cluster.hosts[0].capacity[Dimension::GpuParts] = 0;
    let no_capacity = vec![(Row::Count(Dimension::GpuParts, 1), 1)];
    assert_rejects_proof(&cluster, BoundReason::Rows(no_capacity));
    let negative = vec![(Row::Count(Dimension::Memory, -2), 1), (Row::Room(Dimension::Memory), 1)];
    assert_rejects_proof(&cluster, BoundReason::Rows(negative));
}
