//! Clusters whose VMs fit exactly, or just fail to fit.

use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::Answer;
use test_support::full::assess_fully;

/// A plan without reserves or overheads. Host groups are `(count, GiB, cores)`, and VM groups are
/// `(count, GiB, vCPUs)`.
fn plan(hosts: &[(u32, u64, u32)], vms: &[(u32, u64, u32)]) -> Plan {
    let mut plan = Plan::empty("Full", PlatformId::KvmPacemaker);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1));
    plan.policy.tolerate = Some(1);
    for (index, (count, gib, cores)) in hosts.iter().enumerate() {
        plan.hosts.push(HostGroup {
            count: *count,
            reserve: Some(Memory::ZERO),
            ..HostGroup::new(&format!("h{index}-1"), Memory::from_gib(*gib), *cores)
        });
    }
    for (index, (count, gib, vcpus)) in vms.iter().enumerate() {
        plan.vms.push(VmGroup {
            count: *count,
            ..VmGroup::new(&format!("v{index}-1"), Memory::from_gib(*gib), *vcpus)
        });
    }
    plan
}

fn solve(plan: &Plan) -> Answer {
    assess_fully(plan, Effort::THOROUGH).assessment.unwrap().best_placement.planned
}

/// Twelve VMs fill each of three hosts to the last GiB and the last core; the fourth is the spare.
#[test]
fn finds_perfect_packing() {
    let mut vms = Vec::new();
    for host in 0..3_u64 {
        let mut remaining = (1_200, 1_200);
        for index in 12 * host..12 * host + 11 {
            let pseudorandom_size = |seed: u64| 50 + (index * 7_919 + seed * 10_007) % 81;
            vms.push((1, pseudorandom_size(1), pseudorandom_size(2) as u32));
            remaining =
                (remaining.0 - pseudorandom_size(1), remaining.1 - pseudorandom_size(2) as u32);
        }
        vms.push((1, remaining.0, remaining.1));
    }
    let answer = solve(&plan(&[(4, 1_200, 1_200)], &vms));
    assert!(matches!(answer, Answer::Placed(_)), "{answer:?}");
}

/// The LP relaxation fits these VMs on three hosts, but no integer packing does. The instance is
/// from Kartak et al., "Minimal proper non-IRUP instances of the one-dimensional cutting stock
/// problem", 2015. Fourteen more VMs fill one host each.
#[test]
fn refutes_instance_that_fits_only_fractionally() {
    let sizes = [9, 12, 12, 16, 16, 46, 46, 54, 69, 77, 102];
    let mut vms = sizes.map(|gib| (1, gib, 1)).to_vec();
    vms.push((14, 155, 1));
    let answer = solve(&plan(&[(4 + 14, 155, 100)], &vms));
    let Answer::Impossible(refutation) = &answer else {
        panic!("{answer:?}");
    };
    assert_eq!(refutation.failed.len(), 1);
    assert!(matches!(refutation.reason, Reason::Exhausted { .. }));
    // One more host is enough.
    let answer = solve(&plan(&[(5 + 14, 155, 100)], &vms));
    assert!(matches!(answer, Answer::Placed(_)), "{answer:?}");
}

/// Some VMs can run only on the largest hosts, so the spare must be a smaller one.
#[test]
fn spare_need_not_be_the_largest_host() {
    let hosts = [(2, 40, 64), (2, 60, 64), (2, 100, 64)];
    let mut plan = plan(&hosts, &[(3, 24, 1), (12, 6, 1), (17, 4, 1), (5, 10, 1)]);
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    plan.vms[0].possible_owners = names(&["h2-1", "h2-2"]);
    plan.vms[2].possible_owners = names(&["h0-1", "h0-2", "h1-1", "h1-2"]);
    let answer = solve(&plan);
    assert!(matches!(answer, Answer::Placed(_)), "{answer:?}");
}
