//! Checks that every field of a plan file can be edited in the form or the settings dialog.
//!
//! The test changes each input, records which fields change, and compares them with the published
//! schema.

use std::collections::BTreeSet;

use headroom::format::document;
use headroom::format::settings::step;
use headroom::model::{
    Disk, HostGroup, ImportNote, PlacementRule, Plan, PlatformId, Pool, PortRole, Ports, ProbeVm,
    Service, VmGroup, VmMemory,
};
use headroom::settings::{host::HOST, pool::POOL, service::SERVICE, vm::VM};
use headroom::units::{BitRate, DiskSpace, Memory, Percent};
use serde_json::Value;

use super::{Field, IS_DYNAMIC, SETTINGS, inputs, rule_inputs};
use crate::state::Edit;
use crate::views::readiness::set_answer;

const SCHEMA: &str = include_str!("../../../../docs/schema/plan-v4.schema.json");

/// What says that it is a document, and of which version.
const OF_THE_FORMAT: [&str; 3] = ["$schema", "format", "version"];

/// Texts of which each input without a choice takes one.
const TEXTS: [&str; 7] = [
    "37",
    "3 GiB",
    "by formula",
    "elsewhere",
    "site",
    "SSD: 1 GB of 3 GB",
    "storage: 3 x 40 Gbit/s lbfo rdma sr-iov",
];

/// The paths of all fields below a part of the schema that are not objects themselves.
fn fields(root: &Value, part: &Value, path: &str, found: &mut BTreeSet<String>) {
    if let Some(name) = part.get("$ref").and_then(Value::as_str) {
        let name = name.trim_start_matches("#/$defs/");
        return fields(root, &root["$defs"][name], path, found);
    }
    let some = part.get("anyOf").and_then(Value::as_array);
    if let Some(some) = some.and_then(|any| any.iter().find(|one| one["type"] != "null")) {
        return fields(root, some, path, found);
    }
    let items = part["items"].get("$ref").and_then(Value::as_str);
    let items = items.map(|name| &root["$defs"][name.trim_start_matches("#/$defs/")]);
    if items.is_some_and(|items| items.get("enum").is_none()) {
        return fields(root, &part["items"], &format!("{path}[]"), found);
    }
    if let Some(ways) = part.get("oneOf").and_then(Value::as_array)
        && part.get("properties").is_none()
    {
        ways.iter().for_each(|way| fields(root, way, path, found));
        return;
    }
    match part["properties"].as_object() {
        Some(properties) => {
            for (name, inner) in properties {
                let dot = if path.is_empty() { "" } else { "." };
                fields(root, inner, &format!("{path}{dot}{name}"), found);
            }
        }
        None => {
            found.insert(path.to_owned());
        }
    }
}

/// The paths of the fields in which two documents differ.
fn differences(one: &Value, other: &Value, path: &str, found: &mut BTreeSet<String>) {
    let objects = [one, other].map(Value::as_object);
    match (one, other) {
        (one, other) if one == other => {}
        (Value::Array(ones), Value::Array(others))
            if ones.len() == others.len() && ones.iter().all(Value::is_object) =>
        {
            for (one, other) in ones.iter().zip(others) {
                differences(one, other, &format!("{path}[]"), found);
            }
        }
        _ if objects.iter().any(Option::is_some) => {
            for name in objects
                .into_iter()
                .flatten()
                .flat_map(|object| object.keys())
            {
                let dot = if path.is_empty() { "" } else { "." };
                let of = |value: &Value| value.get(name).cloned().unwrap_or_default();
                let path = format!("{path}{dot}{name}");
                differences(&of(one), &of(other), &path, found);
            }
        }
        _ => {
            found.insert(path.to_owned());
        }
    }
}

/// What the inputs of the page change in a plan.
fn on_the_page(plan: &Plan, found: &mut BTreeSet<String>) {
    let settings = SETTINGS.map(|rows| inputs(rows, &[]));
    let hosts = inputs(HOST, &[])
        .into_iter()
        .map(|path| Field::Host(0, path));
    let vms = inputs(VM, &[]).into_iter().chain([IS_DYNAMIC]);
    let mut fields = vec![Field::Name];
    fields.extend(settings.concat().into_iter().map(Field::Setting));
    fields.extend(hosts.chain(vms.map(|path| Field::Vm(0, path))));
    let pools = inputs(POOL, &[]).into_iter();
    fields.extend(pools.map(|path| Field::Pool(0, path)));
    let services = inputs(SERVICE, &[]).into_iter();
    fields.extend(services.map(|path| Field::Service(0, path)));
    fields.extend(rule_inputs(0));
    for field in fields {
        let keys = field.words().choices.iter().map(|word| word.key);
        for text in keys.chain(TEXTS) {
            let edit = Edit::Text(field, text.to_owned());
            tried(plan, |plan| edit.apply(plan).is_ok(), found);
        }
    }
    for (key, _) in PlatformId::all().flat_map(PlatformId::choices) {
        let edit = Edit::Text(Field::Platform, key.to_owned());
        tried(plan, |plan| edit.apply(plan).is_ok(), found);
    }
    let probe = Some(ProbeVm {
        memory: Memory::from_gib(3),
        vcpus: 3,
    });
    let growth = Some(Percent::new(3));
    for edit in [
        Edit::SetProbe(probe),
        Edit::SetSecondProbe(probe),
        Edit::SetGrowth(growth),
        Edit::RemoveNote(0),
    ] {
        tried(plan, |plan| edit.apply(plan).is_ok(), found);
    }
}

/// What the inputs of the dialog change in a plan.
fn in_the_dialog(plan: &Plan, found: &mut BTreeSet<String>) {
    let form = step(plan, &[]).form;
    for input in form.parts.iter().flat_map(|part| &part.inputs) {
        let keys = input.choices.iter().map(|(key, _)| *key);
        for text in keys.chain(TEXTS) {
            let about = ("about".to_owned(), "0".to_owned());
            let texts = [about, (input.name.to_owned(), text.to_owned())];
            tried(
                plan,
                |plan| {
                    *plan = step(plan, &texts).plan;
                    true
                },
                found,
            );
        }
    }
}

/// What the view of readiness edits.
fn in_the_checks(plan: &Plan, found: &mut BTreeSet<String>) {
    for answer in ["met", "accepted"] {
        let enter = |plan: &mut Plan| {
            set_answer(&mut plan.readiness, "H1", answer, "why");
            true
        };
        tried(plan, enter, found);
    }
}

fn tried(plan: &Plan, change: impl Fn(&mut Plan) -> bool, found: &mut BTreeSet<String>) {
    let mut changed = plan.clone();
    if change(&mut changed) {
        let [before, after] = [plan, &changed].map(document::to_value);
        differences(&before, &after, "", found);
    }
}

fn plans() -> [Plan; 2] {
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
    vm.disks.push(Disk {
        pool: "HDD".to_owned(),
        size: DiskSpace::from_gigabytes(40),
        used: None,
    });
    plan.vms.push(vm);
    plan.pools.push(Pool {
        name: "HDD".to_owned(),
        ..Pool::default()
    });
    plan.services.push(Service {
        name: "Shop".to_owned(),
        ..Service::default()
    });
    plan.rules.push(PlacementRule::default());
    plan.import_notes.push(ImportNote::default());
    let mut dynamic = plan.clone();
    dynamic.vms[0].memory = VmMemory::Dynamic {
        startup: memory,
        minimum: memory,
        maximum: memory,
        assigned: None,
    };
    [plan, dynamic]
}

#[test]
fn every_field_of_a_document_can_be_edited() {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap_or_default();
    let mut all = BTreeSet::new();
    fields(&schema, &schema, "", &mut all);
    all.retain(|field| !OF_THE_FORMAT.contains(&field.as_str()));
    // An import note is a finding, so it is removed as a whole and never edited.
    all.retain(|field| !field.starts_with("importNotes[]."));
    // The Pacemaker configuration changes through the hosts, VMs and rules that it refines.
    all.retain(|field| !field.starts_with("pacemaker."));
    all.insert("importNotes".to_owned());
    assert!(all.len() > 80, "only {} fields found", all.len());
    let mut edited = BTreeSet::new();
    for plan in plans() {
        on_the_page(&plan, &mut edited);
        in_the_dialog(&plan, &mut edited);
        in_the_checks(&plan, &mut edited);
    }
    edited.retain(|field| !OF_THE_FORMAT.contains(&field.as_str()));
    let missing: Vec<&String> = all.difference(&edited).collect();
    assert!(missing.is_empty(), "no input edits {missing:?}");
    let unknown: Vec<&String> = edited.difference(&all).collect();
    assert!(unknown.is_empty(), "the schema does not know {unknown:?}");
}
