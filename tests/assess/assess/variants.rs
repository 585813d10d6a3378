//! Failure analysis with a utilization target, and with dynamic memory released after startup.

use headroom_assess::assess::variants::MemoryAccounting;
use headroom_model::model::{Plan, Power, QuorumRule, VmMemory, Witness};
use headroom_model::units::Memory;
use headroom_text::report;

use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// Two hosts of 64 GiB, with VMs that run with 4 GiB and need 16 GiB to start.
fn dynamic_memory_plan(vms_per_host: u64) -> Plan {
    let vms: Vec<(u64, usize)> =
        (0..2 * vms_per_host).map(|index| (4, index as usize % 2)).collect();
    let mut plan = simple_plan(&[64, 64], &vms);
    for vm in &mut plan.vms {
        vm.power = Power::Running;
        vm.memory = VmMemory::Dynamic {
            startup: Memory::from_gib(16),
            minimum: Memory::from_gib(2),
            maximum: Memory::from_gib(32),
            assigned: Some(Memory::from_gib(4)),
        };
    }
    plan
}

/// With 6 VMs per host, the last one starts while 11 others use 4 GiB each, which takes 44 + 16 =
/// 60 of 64 GiB. With 7 per host, it takes 52 + 16 = 68 GiB.
#[test]
fn sequential_restarts_need_startup_memory_for_one_vm_at_a_time() {
    for (vms_per_host, expected) in [(5, 1), (6, 1), (7, 0), (8, 0)] {
        let assessment = assessment(&dynamic_memory_plan(vms_per_host));
        assert_eq!(assessment.tolerated(), Some(0), "{vms_per_host}: all at once");
        let variants = assessment.variants.iter();
        let actual: Vec<_> = variants.map(|variant| (variant.count, variant.tolerated)).collect();
        assert_eq!(actual, [(MemoryAccounting::GivingBack, Some(expected))], "{vms_per_host}");
    }
}

/// Two hosts survive a failure only with a witness. The plan specifies none, so the verdict notes
/// the assumption.
#[test]
fn reports_an_assumed_witness_if_the_verdict_depends_on_it() {
    let _wording = wording::snapshot!();
    let witness_notes = |plan: &Plan| {
        let assessment = assessment(plan);
        let notes = report::verdict(assessment.capacity_only()).besides;
        let about_witness = notes.into_iter().filter(|note| note.contains("witness"));
        about_witness.collect::<Vec<String>>()
    };
    let two_hosts = simple_plan(&[16, 16], &[(2, 0), (2, 1)]);
    wording::record(&witness_notes(&two_hosts).join("\n"));
    let three_hosts = simple_plan(&[16, 16, 16], &[(2, 0), (2, 1)]);
    assert!(witness_notes(&three_hosts).is_empty());
}

/// Simultaneous restarts fit exactly. Sequential ones must then pass too, although no separate
/// reserve remains for the dynamic VM's extra startup memory.
#[test]
fn sequential_restarts_succeed_if_simultaneous_ones_do() {
    let mut plan = simple_plan(&[64; 3], &[(15, 0), (1, 0), (48, 1), (48, 2)]);
    plan.vms[1].memory = VmMemory::Dynamic {
        startup: Memory::from_gib(2),
        minimum: Memory::from_gib(1),
        maximum: Memory::from_gib(4),
        assigned: Some(Memory::from_gib(1)),
    };
    // With a quorum rule, two failures would stop the cluster, and the memory variant would be
    // omitted.
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    let assessment = assessment(&plan);
    assert_eq!(assessment.tolerated(), Some(1));
    assert_eq!(assessment.variants[0].tolerated, Some(1));
}

/// Two hosts without a witness lose quorum when either fails, so released memory cannot help.
#[test]
fn omits_the_released_memory_variant_if_quorum_is_lost() {
    let mut plan = dynamic_memory_plan(6);
    plan.policy.witness = Some(Witness::None);
    assert!(assessment(&plan).variants.is_empty());
}
