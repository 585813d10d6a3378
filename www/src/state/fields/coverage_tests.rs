//! Checks that every field of a plan file can be edited in the form or the settings dialog.
//!
//! The test changes each input, records which fields change, and compares them with the published
//! schema.
//!
//! Both sides are sets of paths such as `vms[].memoryMib`. If a new field is reported as missing
//! although it has an input, check that the input accepts one of `SAMPLE_TEXTS`, and that
//! `sample_plans` has an item in the field's list.

use std::collections::BTreeSet;

use headroom_document::document;
use headroom_model::model::{
    Disk, HostGroup, ImportNote, PlacementRule, Plan, PlatformId, Pool, PortRole, Ports, ProbeVm,
    Service, VmGroup, VmMemory,
};
use headroom_model::settings::host::HOST;
use headroom_model::settings::pool::POOL;
use headroom_model::settings::service::SERVICE;
use headroom_model::settings::vm::VM;
use headroom_model::units::{BitRate, DiskSpace, Memory, Percent};
use headroom_output::settings::submit_form;
use serde_json::Value;

use super::{Field, IS_DYNAMIC, SETTINGS, input_paths, rule_inputs};
use crate::state::Edit;
use crate::views::readiness::set_answer;

const SCHEMA: &str = include_str!("../../../../docs/schema/plan-v11.schema.json");

/// The fields that identify the file format and its version, which are not editable.
const FORMAT_FIELDS: [&str; 3] = ["$schema", "format", "version"];

/// Sample values. Every text input accepts at least one of them.
const SAMPLE_TEXTS: [&str; 7] = [
    "37",
    "3 GiB",
    "by formula",
    "elsewhere",
    "site",
    "SSD: 1 GB of 3 GB",
    "storage: 3 x 40 Gbit/s lbfo rdma sr-iov",
];

/// Adds the paths of all leaf fields under the schema `node` to `paths`.
fn collect_schema_paths(root: &Value, node: &Value, path: &str, paths: &mut BTreeSet<String>) {
    if let Some(name) = node.get("$ref").and_then(Value::as_str) {
        let name = name.trim_start_matches("#/$defs/");
        return collect_schema_paths(root, &root["$defs"][name], path, paths);
    }
    // An optional field is `anyOf` its type and null.
    let any_of = node.get("anyOf").and_then(Value::as_array);
    if let Some(non_null) =
        any_of.and_then(|variants| variants.iter().find(|variant| variant["type"] != "null"))
    {
        return collect_schema_paths(root, non_null, path, paths);
    }
    // Descend into a list of objects. A list of plain values or enum keys is one field.
    let items = node["items"].get("$ref").and_then(Value::as_str);
    let items = items.map(|name| &root["$defs"][name.trim_start_matches("#/$defs/")]);
    if items.is_some_and(|items| items.get("enum").is_none()) {
        return collect_schema_paths(root, &node["items"], &format!("{path}[]"), paths);
    }
    // All variants of a union contribute their fields.
    if let Some(variants) = node.get("oneOf").and_then(Value::as_array)
        && node.get("properties").is_none()
    {
        variants.iter().for_each(|variant| collect_schema_paths(root, variant, path, paths));
        return;
    }
    match node["properties"].as_object() {
        Some(properties) => {
            for (name, inner) in properties {
                let dot = if path.is_empty() { "" } else { "." };
                collect_schema_paths(root, inner, &format!("{path}{dot}{name}"), paths);
            }
        }
        None => {
            paths.insert(path.to_owned());
        }
    }
}

/// Adds the paths of the fields in which two documents differ to `paths`.
fn collect_changed_paths(before: &Value, after: &Value, path: &str, paths: &mut BTreeSet<String>) {
    let objects = [before, after].map(Value::as_object);
    match (before, after) {
        (before, after) if before == after => {}
        (Value::Array(before_items), Value::Array(after_items))
            if before_items.len() == after_items.len()
                && before_items.iter().all(Value::is_object) =>
        {
            for (before, after) in before_items.iter().zip(after_items) {
                collect_changed_paths(before, after, &format!("{path}[]"), paths);
            }
        }
        // If only one side is an object, its members are compared with null.
        _ if objects.iter().any(Option::is_some) => {
            for name in objects.into_iter().flatten().flat_map(|object| object.keys()) {
                let dot = if path.is_empty() { "" } else { "." };
                let member = |value: &Value| value.get(name).cloned().unwrap_or_default();
                let path = format!("{path}{dot}{name}");
                collect_changed_paths(&member(before), &member(after), &path, paths);
            }
        }
        _ => {
            paths.insert(path.to_owned());
        }
    }
}

/// Tries every input of the form, and records the paths that change.
fn exercise_form(plan: &Plan, paths: &mut BTreeSet<String>) {
    let settings = SETTINGS.map(|definitions| input_paths(definitions, &[]));
    let hosts = input_paths(HOST, &[]).into_iter().map(|path| Field::Host(0, path));
    let vms = input_paths(VM, &[]).into_iter().chain([IS_DYNAMIC]);
    let mut fields = vec![Field::Name];
    fields.extend(settings.concat().into_iter().map(Field::Setting));
    fields.extend(hosts.chain(vms.map(|path| Field::Vm(0, path))));
    let pools = input_paths(POOL, &[]).into_iter();
    fields.extend(pools.map(|path| Field::Pool(0, path)));
    let services = input_paths(SERVICE, &[]).into_iter();
    fields.extend(services.map(|path| Field::Service(0, path)));
    fields.extend(rule_inputs(0));
    for field in fields {
        let keys = field.labels().choices.iter().map(|word| word.key);
        for text in keys.chain(SAMPLE_TEXTS) {
            let edit = Edit::Text(field, text.to_owned());
            record_changes(plan, |plan| edit.apply(plan).is_ok(), paths);
        }
    }
    for (key, _) in PlatformId::all().flat_map(PlatformId::choices) {
        let edit = Edit::Text(Field::Platform, key.to_owned());
        record_changes(plan, |plan| edit.apply(plan).is_ok(), paths);
    }
    let probe = Some(ProbeVm { memory: Memory::from_gib(3), vcpus: 3 });
    let growth = Some(Percent::new(3));
    for edit in [Edit::SetProbe(probe), Edit::SetGrowth(growth), Edit::ResolveNote(0)] {
        record_changes(plan, |plan| edit.apply(plan).is_ok(), paths);
    }
}

/// Tries every input of the settings dialog, and records the paths that change.
fn exercise_dialog(plan: &Plan, paths: &mut BTreeSet<String>) {
    let form = submit_form(plan, &[]).form;
    for input in form.parts.iter().flat_map(|part| &part.inputs) {
        let keys = input.choices.iter().map(|(key, _)| *key);
        for text in keys.chain(SAMPLE_TEXTS) {
            // `about` selects the VMs that the texts apply to, here the first group.
            let selection = ("about".to_owned(), "0".to_owned());
            let texts = [selection, (input.name.to_owned(), text.to_owned())];
            record_changes(
                plan,
                |plan| {
                    *plan = submit_form(plan, &texts).plan;
                    true
                },
                paths,
            );
        }
    }
}

/// Answers a readiness check, and records the paths that change.
fn exercise_readiness(plan: &Plan, paths: &mut BTreeSet<String>) {
    for answer in ["met", "accepted"] {
        let enter = |plan: &mut Plan| {
            set_answer(&mut plan.readiness, "H1", answer, "why");
            true
        };
        record_changes(plan, enter, paths);
    }
}

/// Applies `change` to a copy of the plan and, if it returns `true`, records the paths that differ.
fn record_changes(plan: &Plan, change: impl Fn(&mut Plan) -> bool, paths: &mut BTreeSet<String>) {
    let mut changed = plan.clone();
    if change(&mut changed) {
        let [before, after] = [plan, &changed].map(document::to_value);
        collect_changed_paths(&before, &after, "", paths);
    }
}

/// Two plans with one item in every list. The VM has static memory in the first and dynamic memory
/// in the second.
fn sample_plans() -> [Plan; 2] {
    let mut plan = Plan::empty("plan", PlatformId::Proxmox);
    let mut host = HostGroup::new("host", Memory::from_gib(64), 16);
    host.fault_domain = Some("site".to_owned());
    plan.hosts.push(host);
    plan.network.ports.push(Ports {
        roles: vec![PortRole::Guests],
        count: 2,
        speed: Some(BitRate::from_gigabits(10)),
        ..Ports::default()
    });
    let memory = Memory::from_gib(8);
    let mut vm = VmGroup::new("vm", memory, 2);
    vm.disks.push(Disk { pool: "HDD".to_owned(), size: DiskSpace::from_gigabytes(40), used: None });
    plan.vms.push(vm);
    plan.pools.push(Pool { name: "HDD".to_owned(), ..Pool::default() });
    plan.services.push(Service { name: "Shop".to_owned(), ..Service::default() });
    plan.rules.push(PlacementRule::default());
    plan.import_notes.push(ImportNote::default());
    let mut dynamic = plan.clone();
    dynamic.vms[0].memory =
        VmMemory::Dynamic { startup: memory, minimum: memory, maximum: memory, assigned: None };
    [plan, dynamic]
}

#[test]
fn every_field_of_a_document_can_be_edited() {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap_or_default();
    let mut schema_paths = BTreeSet::new();
    collect_schema_paths(&schema, &schema, "", &mut schema_paths);
    schema_paths.retain(|field| !FORMAT_FIELDS.contains(&field.as_str()));
    // An import note is a finding, so it is only marked as resolved.
    schema_paths.retain(|field| !field.starts_with("importNotes[]."));
    // The Pacemaker configuration changes through the hosts, VMs and rules that it refines.
    schema_paths.retain(|field| !field.starts_with("pacemaker."));
    // Only a collector knows the software versions.
    schema_paths.retain(|field| !field.starts_with("softwareAges[]."));
    // Only an import knows its date and its datacenter.
    schema_paths.remove("inventoryDate");
    schema_paths.remove("datacenter");
    // Nothing reads the second size. A stored plan only keeps it.
    schema_paths.retain(|field| !field.starts_with("secondProbe."));
    // Edits record these themselves.
    schema_paths.retain(|field| !field.starts_with("edited"));
    // An assumption ends with an edit of its field.
    schema_paths.retain(|field| !field.starts_with("assumed."));
    // The import dialog sets the readings, and the sizing its options.
    schema_paths
        .retain(|field| !field.starts_with("readAs") && !field.starts_with("sizingOptions"));
    // The client report sets these, and a rename records the name of the import.
    let others = ["decision", "report", "importedName"];
    schema_paths.retain(|field| !others.iter().any(|start| field.starts_with(start)));
    schema_paths.insert("importNotes[].result".to_owned());
    // Detect a schema that could not be parsed or traversed.
    assert!(schema_paths.len() > 80, "only {} fields found", schema_paths.len());
    let mut edited = BTreeSet::new();
    for plan in sample_plans() {
        exercise_form(&plan, &mut edited);
        exercise_dialog(&plan, &mut edited);
        exercise_readiness(&plan, &mut edited);
    }
    edited.retain(|field| !FORMAT_FIELDS.contains(&field.as_str()));
    let missing: Vec<&String> = schema_paths.difference(&edited).collect();
    assert!(missing.is_empty(), "no input edits {missing:?}");
    let unknown: Vec<&String> = edited.difference(&schema_paths).collect();
    assert!(unknown.is_empty(), "the schema does not know {unknown:?}");
}
