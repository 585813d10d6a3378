//! Updating a plan, and protecting the input files.

use std::collections::BTreeSet;
use std::fs::read_to_string;

use headroom_document::document;
use headroom_import::{Content, File};
use headroom_model::model::{NoteResult, Plan};
use headroom_output::import::open_each_in_files;

use crate::support::{json, run, run_assess, write_file};

const PLAN: &str = r#"{"format": "headroom-plan", "version": 1, "name": "Yard", "platform": "hyper-v-2025", "policy": {"antiAffinityIsHard": true},
    "hosts": [{"name": "n1", "count": 3, "memoryMib": 65536, "cores": 8}],
    "vms": [{"name": "dc1", "count": 2, "memoryMib": 4096, "vcpus": 2, "antiAffinity": "dc", "currentHosts": ["n1", "n2"]}]}"#;
const VMS: &str = "VM,Memory GiB,vCPUs,Host\ndc1,4,2,n1\ndc2,4,2,n1\n";

#[test]
fn nightly_check_keeps_the_rules_and_saves_the_plan() {
    let (plan, vms) = (write_file("nightly.json", PLAN), write_file("nightly.csv", VMS));
    assert_eq!(run_assess(&[&plan, "--require", "1"], "").status, 0);
    let output = run_assess(&[&plan, &vms, "--require", "1", "--save", &plan], "");
    assert!(output.status == 1 && output.stdout.contains("1 VM changed"), "{output:?}");
    assert_eq!(run_assess(&[&plan, "--require", "1"], "").status, 1);
}

#[test]
fn no_input_is_overwritten_with_another_kind_of_file() {
    let (plan, vms) = (write_file("kept.json", PLAN), write_file("kept.csv", VMS));
    assert_eq!(run_assess(&[&plan, &vms, "--save", &vms], "").status, 2);
    assert_eq!(run("what-if", &[&plan, "--drain", "n1", "--script", &plan], "").status, 2);
    assert_eq!([plan, vms].map(|path| read_to_string(path).unwrap()), [PLAN, VMS]);
}

#[test]
fn missing_script_is_an_error() {
    let script = write_file("earlier.ps1", "");
    assert_eq!(
        run("what-if", &["-", "--fail", "n1", "--fail", "n2", "--script", &script], PLAN).status,
        2
    );
}

#[test]
fn set_names_one_host_and_takes_a_time_with_its_unit() {
    let plan = json(&run(
        "export",
        &["plan", "-", "--set", "hosts[n1].cores=4", "--set", "operations.windowMinutes=4h"],
        PLAN,
    ));
    assert_eq!(
        [
            &plan["hosts"][0]["cores"],
            &plan["hosts"][1]["cores"],
            &plan["operations"]["windowMinutes"]
        ],
        [4, 8, 240]
    );
}

#[test]
fn an_update_names_the_vms_that_it_removes() {
    let (plan, vms) = (
        write_file("removal.json", PLAN),
        write_file("removal.csv", &VMS.replace("dc2,4,2,n1\n", "")),
    );
    let output = run_assess(&[&plan, &vms, "--confirm-update"], "");
    assert!(output.stdout.contains("Removed dc2."), "{output:?}");
}

/// Exports with gaps, with coded findings, and with both.
fn exports_with_findings() -> [String; 4] {
    let hyper_v = "Name,LogicalProcessorCount,MemoryCapacity\nn1,16,68719476736\nn2,16,68719476736\n\
                   n3,16,68719476736\n\nName,ComputerName,State,ProcessorCount,MemoryStartup\n\
                   dc1,n1,Running,2,4294967296\ndc2,n2,Running,2,4294967296\n";
    let groups = "Name,OwnerNode,State,GroupType\ndc3,n3,Online,VirtualMachine\n";
    let hosts = "Host,Memory GiB,Cores\nn1,64,8\nn2,64,8\nn3,64,8\n";
    [
        hyper_v.to_owned(),
        format!("{hyper_v}dc3,n3,Running,2,plenty\n"),
        format!("{hyper_v}\n{groups}"),
        format!("{hosts}\n{VMS}dc3,plenty,2,n2\ndc4,4,,n3\n"),
    ]
}

#[test]
fn unchanged_input_keeps_every_subset_of_findings_resolved() {
    let updated = |plan: &Plan, export: &str| {
        let files = [document::encode(plan), export.to_owned()]
            .map(|text| File { name: String::new(), content: Content::Bytes(text.into()) });
        open_each_in_files(files.into()).unwrap().clusters.remove(0).opened.unwrap().plan
    };
    let notes =
        |plan: &Plan| BTreeSet::from_iter(plan.import_notes.iter().map(|note| format!("{note:?}")));
    for export in exports_with_findings() {
        let imported = headroom::read_plan(export.clone()).unwrap().plan;
        assert!(imported.import_notes.len() > 1, "{export}");
        for subset in 0..1_u32 << imported.import_notes.len() {
            let mut plan = imported.clone();
            for (position, note) in plan.import_notes.iter_mut().enumerate() {
                if subset >> position & 1 == 1 {
                    note.result = NoteResult::Read;
                }
            }
            let once = updated(&plan, &export);
            assert_eq!(notes(&once), notes(&plan), "{export}");
            assert_eq!(updated(&once, &export), once, "{export}");
        }
    }
}

#[test]
fn a_gap_of_the_inventory_shows_in_the_first_update_that_has_it() {
    let [with_gap, ..] = exports_with_findings();
    let plan = write_file("first-gap.json", "");
    let complete = format!("Host,Memory GiB,Cores\nn1,64,8\nn2,64,8\nn3,64,8\n\n{VMS}");
    run_assess(&["-", "--save", &plan], &complete);
    for _ in 0..2 {
        let output = run_assess(&[&plan, "-", "--require", "1", "--save", &plan], &with_gap);
        assert!(output.stderr.contains("[inventory: unconfirmed]"), "{output:?}");
    }
}

#[test]
fn an_earlier_inventory_may_have_several_files() {
    let hosts = write_file("earlier-hosts.csv", "Host,Memory GiB,Cores\nn1,64,8\nn2,64,8\n");
    let earlier = write_file("earlier-vms.csv", VMS);
    let later = write_file("later-vms.csv", &format!("{VMS}dc3,4,2,n2\n"));
    let output = super::support::run(
        "fleet",
        &["--before", &hosts, "--before", &earlier, &hosts, &later],
        "",
    );
    assert!(output.stdout.contains("dc3") && !output.stdout.contains("dc1"), "{output:?}");
}
