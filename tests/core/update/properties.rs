//! Properties of an update, checked for every field of the plan file.

use std::collections::BTreeSet;

use headroom_document::document;
use headroom_model::model::{CheckKind, ImportNote, NoteResult, Plan};
use headroom_model::settings::choices::Choice;
use headroom_model::units::Memory;
use headroom_model::update::groups::split;
use proptest::prelude::*;
use serde_json::Value;
use test_support::arbitrary;
use test_support::clusters::{reassess, seeds, varied_plan};

use super::updated;

fn host_table(plan: &Plan) -> String {
    let rows = split(plan)
        .hosts
        .into_iter()
        .map(|host| format!("{},{},{}\n", host.name, host.memory.kib(), host.cores));
    format!("Host,Memory (KiB),Cores\n{}\n", String::from_iter(rows))
}

fn vm_table(plan: &Plan) -> String {
    let rows = split(plan).vms.into_iter().map(|vm| {
        format!(
            "{},{},{},{}\n",
            vm.name,
            vm.memory.assigned().kib(),
            vm.vcpus,
            vm.current_host(0).unwrap_or_default()
        )
    });
    format!("VM,Memory (KiB),vCPUs,Host\n{}", String::from_iter(rows))
}

/// Makes the names and sizes of an arbitrary plan fit for a table, and leaves all other fields.
fn with_plain_rows(mut plan: Plan) -> Plan {
    for (number, host) in plan.hosts.iter_mut().enumerate() {
        (host.name, host.count, host.memory, host.cores) =
            (format!("node{number}"), 1, Memory::from_gib(256), 16);
    }
    for (number, vm) in plan.vms.iter_mut().enumerate() {
        (vm.name, vm.count, vm.vcpus, vm.current_hosts) =
            (format!("guest{number}"), 1, 2, vec!["node0".to_owned()]);
        vm.memory = headroom_model::model::VmMemory::Static(Memory::from_gib(8));
    }
    plan.import_notes = vec![ImportNote::read(CheckKind::Inventory)];
    // An import leaves no other labels.
    plan.remove_unlikely_labels();
    plan
}

/// Adds the paths at which two documents differ.
fn differences(path: &str, a: &Value, b: &Value, paths: &mut BTreeSet<String>) {
    match (a, b) {
        (Value::Object(first), Value::Object(second)) => {
            for key in first.keys().chain(second.keys()) {
                differences(&format!("{path}.{key}"), &a[key], &b[key], paths);
            }
        }
        (Value::Array(a), Value::Array(b)) if a.len() == b.len() => {
            for (a, b) in a.iter().zip(b) {
                differences(&format!("{path}[]"), a, b, paths);
            }
        }
        _ => paths.extend((a != b).then(|| path.to_owned())),
    }
}

proptest! {
#[test]
fn every_field_that_the_input_does_not_state_is_kept(plan in arbitrary::plans(), host in arbitrary::host_groups(), vm in arbitrary::vm_groups()) {
    let mut plan = plan;
    plan.hosts.push(host);
    plan.vms.push(vm);
    let plan = with_plain_rows(plan);
    let mut later = plan.clone();
    later.hosts.iter_mut().for_each(|host| host.memory = Memory::from_gib(512));
    later.vms.iter_mut().for_each(|vm| vm.vcpus = 4);
    let (hosts, vms) = (host_table(&later), vm_table(&later));
    let inputs = [(&hosts, ".hosts[].memoryMib"), (&vms, ".vms[].vcpus"), (&format!("{hosts}{vms}"), ".hosts[].memoryMib .vms[].vcpus")];
    for (input, stated) in inputs {
        let mut paths = BTreeSet::new();
        differences("", &document::to_value(&plan), &document::to_value(&updated(&plan, input).plan), &mut paths);
        prop_assert_eq!(Vec::from_iter(paths).join(" "), stated);
    }
}
}

/// Updates a plan even if the input has too few of its VMs.
fn confirmed(plan: &Plan, inventory: &str) -> Plan {
    test_support::fleet_steps::confirmed(std::slice::from_ref(plan), inventory).unwrap().remove(0)
}

#[test]
fn updating_twice_equals_updating_once() {
    for seed in seeds(&[], 100) {
        let plan = varied_plan(seed);
        let mut later = split(&plan);
        later.vms[0].name = "another".to_owned();
        later.hosts.push(headroom_model::model::HostGroup::new("spare", Memory::from_gib(512), 32));
        let last = later.vms.last_mut().unwrap();
        (last.current_hosts, last.memory) = (
            vec!["spare".to_owned()],
            headroom_model::model::VmMemory::Static(Memory::from_gib(3)),
        );
        for input in [host_table(&later), vm_table(&later), host_table(&later) + &vm_table(&later)]
        {
            let once = confirmed(&plan, &input);
            assert_ne!(once, plan, "seed {seed}");
            assert_eq!(
                document::encode(&confirmed(&once, &input)),
                document::encode(&once),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn partial_input_improves_no_check_for_which_it_has_no_data() {
    for seed in seeds(&[], 24) {
        let mut plan = varied_plan(seed);
        let check = CheckKind::ALL[seed as usize % CheckKind::ALL.len()];
        let result =
            [NoteResult::NotExported, NoteResult::Unread, NoteResult::Failed][seed as usize % 3];
        plan.import_notes.push(ImportNote::new(check, result, "An earlier finding."));
        let before = reassess(&plan);
        for input in [host_table(&plan), vm_table(&plan)] {
            let after = reassess(&updated(&plan, &input).plan);
            for old in before.checks.iter().filter(|old| !old.state.is_acceptable()) {
                assert_eq!(after.state(old.kind), old.state, "seed {seed}: {}", old.reason());
            }
        }
    }
}
