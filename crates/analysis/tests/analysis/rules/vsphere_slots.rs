//! Slots of vSphere HA, on the cluster of its guide and on others.

use headroom::rules::{Agreement, RuleOptions, Says};
use headroom::units::{Megahertz, Memory};

use super::vsphere;
use test_support::plain::plain;
use test_support::rules::{all_reserved, ask, ask_with, tolerating};

/// Slot 2 GHz and 2 GB; H1 min(4, 4), H2 min(4, 3), H3 min(3, 3). Without H1 6 of 5 needed,
/// without H1 and H2 3.
#[test]
fn slots_of_the_vsphere_guide() {
    let asked = ask(&vsphere(), "vsphere-slots");
    assert_eq!((asked.says, asked.largest), (Says::Yes, Some(1)));
    asked.has(&[
        "2 GHz | 2 GiB | 1",
        "H1 | 4 | 2",
        "H2 | 3 | 2",
        "H3 | 3 | 1",
        "6 | 5 | 1 | 2",
    ]);
    let two = ask(&tolerating(&vsphere(), 2), "vsphere-slots");
    assert_eq!((two.says, two.agreement), (Says::No, Agreement::Right));
    two.has(&["3 | 5 | 0 | 2"]);
}

/// The larger reservation of each dimension: 2 GHz and 2048 MB, although no VM has both. A host
/// of 50 GHz and 10 GiB has 25 and 5 slots.
#[test]
fn a_slot_is_as_large_as_two_vms_together() {
    let mut plan = plain(&[10, 10], &[(1, 0), (2, 1)]);
    for (vm, ghz) in plan.vms.iter_mut().zip([2, 1]) {
        vm.cpu_reservation = Megahertz::new(ghz * 1000);
    }
    for host in &mut plan.hosts {
        (host.cores, host.clock) = (20, Megahertz::new(2_500));
    }
    let asked = ask(&all_reserved(&plan), "vsphere-slots");
    asked.has(&["2 GHz | 2 GiB | 1", "h0 and h1 | 5 | 1"]);
}

/// A slot of 1000 MHz and 2048 MB in 20000 MHz and 65536 MB: 20 and 32.
#[test]
fn the_scarcer_dimension_counts_the_slots() {
    let mut plan = plain(&[64, 64], &[(2, 0)]);
    plan.vms[0].cpu_reservation = Megahertz::new(1000);
    for host in &mut plan.hosts {
        (host.cores, host.clock) = (10, Megahertz::new(2000));
    }
    let asked = ask(&all_reserved(&plan), "vsphere-slots");
    asked.has(&["1 GHz | 2 GiB | 1", "h0 | 20 | 1", "h1 | 20 | 0"]);
}

/// A cap of 2 GiB makes a VM of 6 take 3 slots, which must be free on one host. Two hosts have
/// 2 and 2 free: the policy counts 4, and the VM of three slots fits nowhere.
#[test]
fn capped_slots_are_scattered() {
    let plan = all_reserved(&plain(&[6, 4, 4], &[(6, 0)]));
    let options = RuleOptions {
        slot_memory_cap: Some(Memory::from_gib(2)),
        ..RuleOptions::default()
    };
    let asked = ask_with(&plan, "vsphere-slots", options);
    asked.has(&["32 MHz | 2 GiB | 3", "h0 | 3 | 3", "4 | 3 | 1 | 2"]);
    assert_eq!(
        (asked.says, asked.agreement),
        (Says::Yes, Agreement::YesThoughNo)
    );
    let uncapped = ask(&plan, "vsphere-slots");
    assert_eq!(
        (uncapped.says, uncapped.agreement),
        (Says::No, Agreement::Right)
    );
}

/// 5 GiB are two slots of 2 GiB and a part of a third.
#[test]
fn a_part_of_a_slot_is_a_slot() {
    let plan = all_reserved(&plain(&[6, 6], &[(5, 0)]));
    let options = RuleOptions {
        slot_memory_cap: Some(Memory::from_gib(2)),
        ..RuleOptions::default()
    };
    ask_with(&plan, "vsphere-slots", options).has(&["32 MHz | 2 GiB | 3", "h0 | 3 | 3"]);
}
