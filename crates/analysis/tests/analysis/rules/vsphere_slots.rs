//! The slot policy of vSphere HA, including the example from VMware's guide.
//!
//! The expected rows come from three tables:
//!
//! - Slot size: CPU, memory, slots of the largest VM.
//! - Hosts: name, slots, used slots.
//! - After the failures: slots left, needed, available, most available on one host.

use headroom_analysis::rules::{Agreement, RuleOptions, RuleVerdict};
use headroom_model::units::{Megahertz, Memory};

use super::vsphere_guide_plan;
use test_support::rules::{all_reserved, evaluate_rule, evaluate_rule_with, tolerating};
use test_support::simple::simple_plan;

/// A slot is 2 GHz and 2 GB. By CPU and memory, H1 has min(4, 4) slots, H2 min(4, 3) and H3 min(3,
/// 3). The 5 VMs have 6 slots without H1, and 3 without H1 and H2.
#[test]
fn slots_of_the_vsphere_guide() {
    let result = evaluate_rule(&vsphere_guide_plan(), "vsphere-slots");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(1)));
    result.assert_lines(&[
        "2 GHz | 2 GiB | 1",
        "H1 | 4 | 2",
        "H2 | 3 | 2",
        "H3 | 3 | 1",
        "6 | 5 | 1 | 2",
    ]);
    let two_failures = evaluate_rule(&tolerating(&vsphere_guide_plan(), 2), "vsphere-slots");
    assert_eq!((two_failures.verdict, two_failures.agreement), (RuleVerdict::No, Agreement::Right));
    two_failures.assert_lines(&["3 | 5 | 0 | 2"]);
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
    result.assert_lines(&["2 GHz | 2 GiB | 1", "h0 and h1 | 5 | 1"]);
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
    result.assert_lines(&["1 GHz | 2 GiB | 1", "h0 | 20 | 1", "h1 | 20 | 0"]);
}

/// With slots capped at 2 GiB, the 6 GiB VM needs 3 on one host. The other two hosts have 2 each,
/// so the policy counts 4 although the VM fits on neither.
#[test]
fn capped_slots_hide_fragmentation() {
    let plan = all_reserved(&simple_plan(&[6, 4, 4], &[(6, 0)]));
    let options =
        RuleOptions { slot_memory_cap: Some(Memory::from_gib(2)), ..RuleOptions::default() };
    let result = evaluate_rule_with(&plan, "vsphere-slots", options);
    result.assert_lines(&["32 MHz | 2 GiB | 3", "h0 | 3 | 3", "4 | 3 | 1 | 2"]);
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::Yes, Agreement::YesThoughNo));
    let uncapped = evaluate_rule(&plan, "vsphere-slots");
    assert_eq!((uncapped.verdict, uncapped.agreement), (RuleVerdict::No, Agreement::Right));
}

/// A 5 GiB VM needs three slots of 2 GiB.
#[test]
fn partial_slots_round_up() {
    let plan = all_reserved(&simple_plan(&[6, 6], &[(5, 0)]));
    let options =
        RuleOptions { slot_memory_cap: Some(Memory::from_gib(2)), ..RuleOptions::default() };
    evaluate_rule_with(&plan, "vsphere-slots", options)
        .assert_lines(&["32 MHz | 2 GiB | 3", "h0 | 3 | 3"]);
}
