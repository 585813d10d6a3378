//! Hiding names changes no figure, and the sender gets them back.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::{Change, what_if};
use headroom_document::link::{anonymized, restore_names};
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use test_support::clusters::{seeds, varied_plan};

#[test]
fn returned_link_gets_its_names_back() {
    for seed in seeds(&[], 100) {
        let original = varied_plan(seed);
        let (mut returned, mut expected) = (anonymized(&original), original.clone());
        (returned.vms[0].vcpus, expected.vms[0].vcpus) = (17, 17);
        assert_eq!(restore_names(&returned, &original), Some(expected), "seed {seed}");
        returned.vms.remove(0);
        assert_eq!(
            restore_names(&anonymized(&returned), &original),
            None,
            "seed {seed}: renumbered"
        );
    }
}

/// The order of the names differs from that of the rows, and `pve10` sorts before `pve8`.
fn unsorted_plan(seed: u64) -> Plan {
    let platforms = [PlatformId::Proxmox, PlatformId::KvmPacemaker, PlatformId::HyperV2022];
    let mut plan = Plan::empty("", platforms[seed as usize % 3]);
    for (name, gib) in [("pve9", 256), ("pve8", 192), ("pve11", 128), ("pve10", 128)] {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(gib), 16));
    }
    for index in 0..11 {
        let mixed = (seed % 1000 + 3) * (index + 5) * (index + 2) % 101;
        let name = format!("app{}", (seed % 11 + index * 7) % 11 + 5);
        let mut vm = VmGroup::new(&name, Memory::from_gib(4 + mixed % 6 * 12), 2);
        if seed.is_multiple_of(2) {
            vm.current_hosts = vec![format!("pve{}", 8 + index % 4)];
        }
        plan.vms.push(vm);
    }
    plan
}

#[test]
fn names_are_restored_from_other_numberings() {
    for seed in 0..20 {
        let original = unsorted_plan(seed);
        let (mut by_position, mut expected) = (anonymized(&original), original.clone());
        for (index, vm) in by_position.vms.iter_mut().enumerate() {
            vm.name = format!("vm{:02}", index + 1);
        }
        by_position.vms.remove(4);
        expected.vms.remove(4);
        assert_eq!(restore_names(&by_position, &original), Some(expected), "seed {seed}");

        let mut enlarged = anonymized(&original);
        enlarged.vms.push(VmGroup::new("new", Memory::from_gib(1), 1));
        let restored = restore_names(&anonymized(&enlarged), &original).unwrap();
        assert_eq!(restored.vms[..11], original.vms, "seed {seed}");
    }
}

#[test]
fn a_vm_keeps_its_rank_between_the_members_of_a_group() {
    let mut plan = unsorted_plan(0);
    plan.vms =
        ["web02", "web1", "db"].map(|name| VmGroup::new(name, Memory::from_gib(1), 1)).to_vec();
    plan.vms[1].count = 3;
    let hidden = anonymized(&plan);
    assert_eq!(
        Vec::from_iter(hidden.vms.iter().map(|vm| &vm.name)),
        ["vm3", "vm2", "vm4", "vm5", "vm1"]
    );
    assert_eq!(restore_names(&hidden, &plan), Some(plan));
}

#[test]
fn hidden_names_do_not_change_the_effect_of_a_new_host() {
    let enlarged = |plan: &Plan| {
        let change = Change::AddHosts { count: 1, memory_mib: 32 << 10, cores: 16, gpus: None };
        report_numbers(&what_if(plan, &[change], Effort::INTERACTIVE).unwrap().plan)
    };
    for seed in seeds(&[], 12) {
        let plan = unsorted_plan(seed);
        assert_eq!(enlarged(&plan), enlarged(&anonymized(&plan)), "seed {seed}");
    }
}

fn report_numbers(plan: &Plan) -> Vec<String> {
    let analysis = Analysis::new(plan, Effort::INTERACTIVE);
    let report: serde_json::Value = serde_json::from_str(&headroom::to_json(
        &analysis,
        &[headroom::Section::Schedule, headroom::Section::Outage],
    ))
    .unwrap();
    let mut numbers = Vec::new();
    add_numbers("", &report, &mut numbers);
    numbers
}

fn add_numbers(path: &str, value: &serde_json::Value, numbers: &mut Vec<String>) {
    match value {
        serde_json::Value::Object(fields) => fields
            .iter()
            .for_each(|(key, value)| add_numbers(&format!("{path}.{key}"), value, numbers)),
        serde_json::Value::Array(items) => {
            items.iter().for_each(|item| add_numbers(path, item, numbers))
        }
        serde_json::Value::Number(number) => numbers.push(format!("{path} {number}")),
        _ => {}
    }
}

#[test]
fn hidden_names_change_no_number_of_the_report() {
    let mut faults = Vec::new();
    let plans = |seed| [(seed, varied_plan(seed)), (seed, unsorted_plan(seed))];
    for (seed, plan) in seeds(&[21], 30).into_iter().flat_map(plans) {
        let [named, hidden] = [report_numbers(&plan), report_numbers(&anonymized(&plan))];
        faults.extend(
            named
                .iter()
                .zip(&hidden)
                .find(|(a, b)| a != b)
                .map(|pair| format!("seed {seed}: {pair:?}")),
        );
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
