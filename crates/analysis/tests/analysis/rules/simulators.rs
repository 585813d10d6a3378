//! The failure simulations of ProxCenter and PegaProx can accept unsafe clusters and reject safe
//! ones.

use headroom_analysis::rules::{RuleVerdict, compare};
use headroom_model::model::{Plan, PlatformId, Protection, StorageKind, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;

use test_support::full::assess_fully;
use test_support::simple::simple_plan;

/// Returns the verdicts of [ProxCenter, PegaProx], and whether one failure is proved survivable.
fn simulate(plan: &Plan) -> ([RuleVerdict; 2], bool) {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment.unwrap();
    let comparisons = compare(plan, assessment.capacity_only());
    let verdicts = ["proxcenter", "pegaprox"].map(|key| {
        let comparison = comparisons.iter().find(|comparison| comparison.rule.key == key);
        comparison.unwrap().answer.says
    });
    (verdicts, assessment.tolerated() >= Some(1))
}

fn proxmox_plan(hosts: &[u64], vms: &[(u64, usize)]) -> Plan {
    let mut plan = simple_plan(hosts, vms);
    plan.platform = PlatformId::Proxmox;
    plan.policy.quorum = Some(headroom_model::model::QuorumRule::NotNeeded);
    for vm in &mut plan.vms {
        vm.memory_in_use = Some(vm.memory.assigned());
    }
    plan
}

/// VMs of 4, 3 and 2 GiB fit into 5 and 4 GiB only if the largest avoids the host with the most
/// free memory.
#[test]
fn greedy_placement_rejects_a_feasible_cluster() {
    let plan = proxmox_plan(&[9, 9, 9], &[(4, 0), (3, 0), (2, 0), (4, 1), (5, 2)]);
    let (verdicts, is_survived) = simulate(&plan);
    assert_eq!((verdicts, is_survived), ([RuleVerdict::No, RuleVerdict::No], true));
}

/// Both VMs use a tenth of their configured memory. One host fits their usage, but not their
/// configured size.
#[test]
fn current_usage_hides_a_memory_shortfall() {
    let mut plan = proxmox_plan(&[100, 100], &[(60, 0), (60, 1)]);
    for vm in &mut plan.vms {
        vm.memory_in_use = Some(Memory::from_gib(6));
    }
    let (verdicts, is_survived) = simulate(&plan);
    assert_eq!((verdicts, is_survived), ([RuleVerdict::Yes, RuleVerdict::Yes], false));
}

/// Each VM uses 8 GiB and can grow to 60 GiB, while the surviving hosts have 56 GiB free.
#[test]
fn proxcenter_restarts_vms_with_maximum_memory() {
    let mut plan = proxmox_plan(&[64; 3], &[(8, 0), (8, 1), (8, 2)]);
    assert_eq!(simulate(&plan).0, [RuleVerdict::Yes, RuleVerdict::Yes]);
    for vm in &mut plan.vms {
        vm.memory = VmMemory::Dynamic {
            startup: Memory::from_gib(8),
            minimum: Memory::from_gib(8),
            maximum: Memory::from_gib(60),
            assigned: None,
        };
    }
    assert_eq!(simulate(&plan).0, [RuleVerdict::No, RuleVerdict::Yes]);
}

/// Ceph needs two of its three copies, so it tolerates one failure but not two.
#[test]
fn proxcenter_counts_ceph_copies() {
    let mut plan = proxmox_plan(&[64; 5], &[(8, 0)]);
    plan.storage.kind = Some(StorageKind::Ceph);
    plan.storage.protection = Some(Protection::ThreeCopies);
    let verdicts = [1, 2].map(|failures| {
        plan.policy.tolerate = Some(failures);
        simulate(&plan).0[0]
    });
    assert_eq!(verdicts, [RuleVerdict::Yes, RuleVerdict::No]);
}
