//! The slot policy of vSphere HA, including the example from VMware's guide.
//!
//! The expected rows come from three tables:
//!
//! - Slot size: CPU, memory.
//! - Hosts: name, slots, used slots.
//! - After the failures: slots left, needed, available.

use headroom_analysis::rules::{Agreement, RuleVerdict};
use headroom_model::units::Megahertz;

use super::vsphere_guide_plan;
use test_support::rules::{all_reserved, evaluate_rule, tolerating};
use test_support::simple::simple_plan;

/// A slot is 2 GHz and 2 GB. By CPU and memory, H1 has min(4, 4) slots, H2 min(4, 3) and H3 min(3,
/// 3). The 5 VMs have 6 slots without H1, and 3 without H1 and H2.
#[test]
fn slots_of_the_vsphere_guide() {
    let result = evaluate_rule(&vsphere_guide_plan(), "vsphere-slots");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(1)));
    result.assert_lines(&["2 GHz | 2 GiB", "H1 | 4 | 2", "H2 | 3 | 2", "H3 | 3 | 1", "6 | 5 | 1"]);
    let two_failures = evaluate_rule(&tolerating(&vsphere_guide_plan(), 2), "vsphere-slots");
    assert_eq!((two_failures.verdict, two_failures.agreement), (RuleVerdict::No, Agreement::Right));
    two_failures.assert_lines(&["3 | 5 | 0"]);
}

/// The slot is 2 GHz and 2 GiB, although no VM reserves both. A host with 50 GHz and 10 GiB has 25
/// slots by CPU and 5 by memory.
#[test]
fn slot_takes_the_largest_reservation_per_resource() {
    let mut plan = simple_plan(&[10, 10], &[(1, 0), (2, 1)]);
    for (vm, ghz) in plan.vms.iter_mut().zip([2, 1]) {
        vm.cpu_reservation = Megahertz::new(ghz * 1000);
    }
    for host in &mut plan.hosts {
        (host.cores, host.clock) = (20, Megahertz::new(2_500));
    }
    let result = evaluate_rule(&all_reserved(&plan), "vsphere-slots");
    result.assert_lines(&["2 GHz | 2 GiB", "h0 and h1 | 5 | 1"]);
}

/// With a slot of 1 GHz and 2 GiB, a host with 20 GHz and 64 GiB has 20 slots by CPU and 32 by
/// memory.
#[test]
fn scarcer_resource_limits_the_slots() {
    let mut plan = simple_plan(&[64, 64], &[(2, 0)]);
    plan.vms[0].cpu_reservation = Megahertz::new(1000);
    for host in &mut plan.hosts {
        (host.cores, host.clock) = (10, Megahertz::new(2000));
    }
    let result = evaluate_rule(&all_reserved(&plan), "vsphere-slots");
    result.assert_lines(&["1 GHz | 2 GiB", "h0 | 20 | 1", "h1 | 20 | 0"]);
}

/// A slot is as large as the 6 GiB VM, so the two hosts of 4 GiB have none.
#[test]
fn hosts_smaller_than_a_slot_have_none() {
    let plan = all_reserved(&simple_plan(&[6, 4, 4], &[(6, 0)]));
    let result = evaluate_rule(&plan, "vsphere-slots");
    result.assert_lines(&["32 MHz | 6 GiB", "h1 and h2 | 0 | 0"]);
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::No, Agreement::Right));
}
