//! Tests of `--platform` and `--set`, which override fields of the input plan.

use crate::support::{json, run, run_assess};

const TABLES: &str = "Host,Memory (GiB),Cores\nh1,64,16\nh2,64,16\nh3,64,16\n\nVM,Memory (GiB),vCPUs,Host\ndb,8,2,h1\n";

#[test]
fn platform_flag_replaces_the_assumed_platform() {
    let guessed = run_assess(&["-"], TABLES);
    assert!(guessed.stdout.contains("if the platform is") && guessed.stdout.contains("--platform"));
    let saved = run("export", &["plan", "-"], TABLES).stdout;
    for command in ["assess", "fleet"] {
        for input in [TABLES, &saved] {
            assert!(run(command, &["-"], input).stdout.contains("platform"), "{command}");
            let chosen = run(command, &["--platform", "vsphere-7", "-"], input);
            assert_eq!((chosen.status, &*chosen.stderr), (0, ""));
            assert!(!chosen.stdout.contains("platform"), "{}", chosen.stdout);
        }
    }
}

#[test]
fn values_have_the_units_of_the_plan_file() {
    let arguments = "plan - --set hosts[].reserveMib=4096 --set hosts[h2].reserveMib=8GiB --set policy.haEnabled=false";
    let plan = json(&run("export", &arguments.split(' ').collect::<Vec<_>>(), TABLES));
    assert_eq!(plan["hosts"][0]["reserveMib"], 4096);
    assert_eq!(plan["hosts"][1]["reserveMib"], 8192);
    assert_eq!(plan["policy"]["haEnabled"], false);
}

#[test]
fn set_can_resolve_an_import_note() {
    let input = format!("{TABLES}web,4,2,retired\n");
    let arguments = ["-", "--require", "1", "--set", "importNotes[inventory].result=read"];
    assert_eq!(run_assess(&arguments[..3], &input).status, 1);
    assert_eq!(run_assess(&arguments, &input).status, 0);
}

#[test]
fn invalid_assignment_is_rejected_with_a_hint() {
    for (assignment, hint) in [
        ("witness", "a key and a value"),
        ("witness=disk", "policy.witness"),
        ("storage.kind=tape", "ceph"),
        ("hosts[h9].cores=4", "h9"),
        ("policy.tolerate=many", "policy.tolerate"),
    ] {
        let output = run_assess(&["-", "--set", assignment], TABLES);
        assert!(output.status == 2 && output.stderr.contains(hint), "{}", output.stderr);
    }
}

#[test]
fn a_script_ignores_the_ids_of_a_platform_that_was_only_guessed() {
    let tables = "Host,Memory (GiB),Cores\nh1,64,16\nh2,64,16\nh3,64,16\n\n\
                  VM,VMID,Memory (GiB),vCPUs,Host\ndb,100,40,2,h1\nweb,101,40,2,h1\n";
    let saved = run("export", &["plan", "-"], tables).stdout;
    assert!(saved.contains("vm:100"));
    let script = run("export", &["moves", "--platform", "hyper-v-2022", "-"], &saved).stdout;
    assert!(script.contains("Move-Cluster") && !script.contains("vm:10"), "{script}");
}

#[test]
fn a_reserve_below_the_memory_of_ceph_gets_a_warning() {
    for (gib, warns) in [(23, true), (24, false)] {
        let arguments = format!(
            "--hosts 4,256GiB,32 --vms 9,8GiB,2 --platform proxmox --set storage.kind=ceph \
             --set storage.drivesPerHost=3 --set hosts[].reserveMib={gib}GiB"
        );
        let output = crate::support::run_assess(&Vec::from_iter(arguments.split(' ')), "");
        assert_eq!(output.stderr.contains("E1099"), warns, "{output:?}");
    }
}

#[test]
fn imported_hosts_are_never_divided_between_rooms() {
    let list = |header: &str| {
        format!(
            "Host,Memory (GiB),Cores,{header}\nh1,512,32,A\nh2,512,32,A\nh3,96,32,B\nh4,96,32,B\n\n\
             VM,Memory (GiB),vCPUs,Host\nd1,80,2,h1\nd2,80,2,h1\nd3,80,2,h2\n"
        )
    };
    let options = "- --two-rooms --set storage.kind=external --set storage.place=elsewhere \
                   --set policy.witnessPlace=elsewhere --require 1";
    let status = |header: &str, more: &str| {
        let options = Vec::from_iter(options.split_whitespace().chain(more.split_whitespace()));
        run_assess(&options, &list(header)).status
    };
    assert_eq!(["Room", "Serverraum", "Wing"].map(|header| status(header, "")), [1, 1, 2]);
    let alternating = "--set hosts[].site=A --set hosts[h2].site=B --set hosts[h4].site=B";
    assert_eq!(status("Wing", alternating), 0);
}

#[test]
fn a_column_that_is_kept_as_a_label_hides_no_other_warning() {
    let list = "Host,Memory (GiB),Cores,Site\nh1,64,16,A\nh2,64,16,B\n\n\
                VM,Memory (GiB),vCPUs,Host,Site\na,8,2,h1,A\nb,8,2,h2,B\n";
    let report = json(&run_assess(&["-", "--format", "json"], list));
    let problems = report["problems"].as_array().unwrap();
    assert!(problems.iter().any(|problem| problem["code"] == "E3412"), "{problems:?}");
}
