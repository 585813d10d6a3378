//! Saving never destroys what the result lacks.

use std::fs::read_to_string;

use crate::support::{CliOutput, run, run_assess, write_file};

const PLAN: &str = r#"{"format": "headroom-plan", "version": 1, "name": "Mill", "platform": "hyper-v-2022",
    "hosts": [{"name": "east", "memoryMib": 65536, "cores": 8, "reserveMib": 9216}, {"name": "west", "memoryMib": 65536, "cores": 8}],
    "vms": [{"name": "files", "memoryMib": 4096, "vcpus": 2, "currentHosts": ["east"]},
            {"name": "print", "memoryMib": 4096, "vcpus": 2, "currentHosts": ["west"]},
            {"name": "scan", "memoryMib": 4096, "vcpus": 2, "currentHosts": ["west"]}]}"#;
const HOSTS: &str = "Host,Memory GiB,Cores\neast,64,8\nwest,64,8\n\n";
const VMS: &str = "VM,Memory GiB,vCPUs,Host\nfiles,4,2,east\nprint,4,2,west\nscan,4,2,west\n";
const OTHER: &str = "Host,Memory GiB,Cores,Cluster\nup,64,8,Dock\ndown,64,8,Dock\n\nVM,Memory GiB,vCPUs,Host\ncrane,4,2,up\n";

fn errors(output: &CliOutput) -> String {
    output.stderr.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn other_data_is_replaced_only_by_force() {
    let export = format!("{HOSTS}{VMS}");
    let newer = PLAN.replace("\"version\": 1", "\"version\": 99");
    let backup = r#"{"format": "headroom-plans", "version": 1, "plans": []}"#;
    for (old, input, reason) in [
        (PLAN, export.as_str(), "east (Host reserve: 9 GiB)"),
        (PLAN, OTHER, "another cluster (Mill)"),
        (OTHER, PLAN, "is an inventory"),
        ("Gerät;Größe\na;1\n", PLAN, "inventory"),
        (&newer, PLAN, "this release cannot read"),
        (backup, PLAN, "is a backup"),
    ] {
        let path = write_file("protected.json", old);
        let refused = run_assess(&["-", "--save", &path], input);
        assert!(refused.status == 2 && errors(&refused).contains(reason), "{refused:?}");
        assert_eq!((refused.stdout.as_str(), read_to_string(&path).unwrap().as_str()), ("", old));
        let forced = run_assess(&["-", "--save", &path, "--force"], input);
        assert!(
            forced.status == 0 && forced.stderr.contains("saved: Wrote the plan"),
            "{forced:?}"
        );
        assert_ne!(read_to_string(&path).unwrap(), old);
    }
}

#[test]
fn an_invalid_result_is_not_saved_even_by_force() {
    let path = write_file("still-valid.json", PLAN);
    assert_eq!(run_assess(&["-", "--save", &path, "--force"], VMS).status, 2);
    assert_eq!(read_to_string(&path).unwrap(), PLAN);
}

#[test]
fn a_command_can_replace_its_own_files_from_a_later_export() {
    let (plan, script) = (write_file("own.json", ""), write_file("own.ps1", ""));
    let (changed, sized) = (write_file("own-changed.json", ""), write_file("own-sized.json", ""));
    for vms in [VMS.to_owned(), VMS.replace("scan,4,2,west", "mail,8,2,east")] {
        let export = format!("{HOSTS}{vms}");
        for (command, arguments) in [
            ("assess", &["-", "--set", "hosts[].reserveMib=5GiB", "--save", &plan][..]),
            ("what-if", &["-", "--drain", "east", "--save", &changed, "--script", &script]),
            ("size", &["-", "--host", "128GiB,16", "--platform", "proxmox-ve", "--save", &sized]),
        ] {
            let output = run(command, arguments, &export);
            assert_eq!(output.status, 0, "{output:?}");
        }
    }
    assert!(
        [plan, script, changed, sized]
            .iter()
            .all(|path| read_to_string(path).unwrap().contains("mail"))
    );
}

#[test]
fn a_sizing_result_replaces_an_earlier_one_but_not_its_source() {
    let (source, design) = (write_file("source.json", PLAN), write_file("design.json", ""));
    for host in ["12GiB,4", "1TiB,64"] {
        let output = run("size", &[&source, "--host", host, "--save", &design], "");
        assert_eq!(output.status, 0, "{output:?}");
    }
    assert_eq!(run("size", &[&source, "--host", "1TiB,64", "--save", &source], "").status, 2);
}

#[test]
fn a_refused_script_leaves_the_plan_unsaved_too() {
    let (plan, other) = (write_file("both.json", PLAN), write_file("both.csv", OTHER));
    let output =
        run("what-if", &[&plan, "--drain", "east", "--save", &plan, "--script", &other], "");
    assert_eq!(output.status, 2);
    assert_eq!([plan, other].map(|path| read_to_string(path).unwrap()), [PLAN, OTHER]);
}

#[test]
fn an_impossible_change_is_not_saved() {
    let plan = write_file("impossible.json", PLAN);
    let arguments = [&plan, "--add-vms", "9,32GiB,2", "--save", &plan, "--require", "1"];
    assert_eq!(run("what-if", &arguments, "").status, 1);
    assert_eq!(run("what-if", &arguments[..5], "").status, 2);
    assert_eq!(read_to_string(&plan).unwrap(), PLAN);
}

#[test]
fn a_doubtful_update_needs_confirmation() {
    let plan = write_file("doubt.json", PLAN);
    let filtered = "VM,Memory GiB,vCPUs,Host\nfiles,4,2,east\n";
    let arguments = [&plan, "-", "--save", &plan, "--require", "1", "--confirm-update"];
    for (count, status) in [(4, 2), (6, 1)] {
        let output = run_assess(&arguments[..count], filtered);
        assert!(
            output.status == status && output.stderr.contains("--confirm-update"),
            "{output:?}"
        );
        assert_eq!(read_to_string(&plan).unwrap(), PLAN);
    }
    let what_if =
        run("what-if", &[&plan, "-", "--add-vms", "1,1GiB,1", "--require", "1"], filtered);
    assert_eq!(what_if.status, 1, "{what_if:?}");
    let confirmed = run_assess(&arguments, filtered);
    assert!(
        confirmed.status == 0 && confirmed.stdout.contains("Removed print and scan."),
        "{confirmed:?}"
    );
    assert!(!read_to_string(&plan).unwrap().contains("scan"));
}

#[test]
fn a_plan_that_the_inventory_does_not_describe_meets_no_requirement() {
    let plan = write_file("undescribed.json", PLAN);
    let arguments = [&plan, "-", "--require", "1", "--confirm-update"];
    assert_eq!([2, 4, 5].map(|count| run_assess(&arguments[..count], OTHER).status), [0, 1, 0]);
}

#[test]
fn a_copy_of_a_merged_fleet_keeps_its_report() {
    let dock = run("export", &["plan", "-"], OTHER).stdout;
    let report = serde_json::json!([["title", "Renewal"], ["option", "vms=fleet;clusters=1,2"]]);
    let fleet = serde_json::json!({"format": "headroom-fleet", "version": 1, "report": report, "plans": [dock, PLAN]});
    let (fleet, copy) =
        (write_file("merger.json", &fleet.to_string()), write_file("merged.json", ""));
    let merged = format!(
        "Host,Memory GiB,Cores\neast,64,8\nwest,64,8\nup,64,8\ndown,64,8\n\n{VMS}crane,4,2,up\n"
    );
    let output = run_assess(&[&fleet, "-", "--save", &copy], &merged);
    assert!(
        output.stdout.starts_with("Updated Dock: The cluster has ceased to exist."),
        "{output:?}"
    );
    let saved: serde_json::Value = serde_json::from_str(&read_to_string(&copy).unwrap()).unwrap();
    assert_eq!(
        saved["report"],
        serde_json::json!([["title", "Renewal"], ["option", "vms=fleet;clusters=1"]])
    );
    assert_eq!(saved["plans"].as_array().unwrap().len(), 1);
}

#[test]
fn a_change_without_steps_gets_a_script() {
    let script = write_file("no-steps.ps1", "");
    let output = run("what-if", &["-", "--add-vms", "1,1GiB,1", "--script", &script], PLAN);
    assert!(output.status == 0 && !read_to_string(&script).unwrap().is_empty(), "{output:?}");
}

#[test]
fn an_oversized_log_is_refused() {
    let log = write_file("oversized.log", &" ".repeat(headroom_document::limits::IMPORT_BYTES + 1));
    let output = run("learn", &["-", &log], PLAN);
    assert!(output.status == 2 && output.stderr.contains("E3006"), "{output:?}");
}
