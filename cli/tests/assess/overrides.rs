//! `--platform` and `--set`.

use crate::support::{ask, json, run};

const TABLES: &str = "Host,Memory (GiB),Cores\nh1,64,16\nh2,64,16\nh3,64,16\n\nVM,Memory (GiB),vCPUs,Host\ndb,8,2,h1\n";

#[test]
fn a_platform_settles_the_guess() {
    let guessed = ask(&["-"], TABLES);
    assert!(guessed.output.contains("if the platform is") && guessed.errors.contains("--platform"));
    let saved = run("export", &["plan", "-"], TABLES).output;
    for command in ["assess", "fleet"] {
        for input in [TABLES, &saved] {
            assert!(
                run(command, &["-"], input).output.contains("platform"),
                "{command}"
            );
            let chosen = run(command, &["--platform", "vsphere-7", "-"], input);
            assert_eq!((chosen.status, &*chosen.errors), (0, ""));
            assert!(!chosen.output.contains("platform"), "{}", chosen.output);
        }
    }
}

#[test]
fn values_have_the_units_of_the_plan_file() {
    let arguments = "plan - --set hosts[].reserveMib=4096 --set hosts[h2].reserveMib=8GiB --set policy.haEnabled=false";
    let plan = json(&run(
        "export",
        &arguments.split(' ').collect::<Vec<_>>(),
        TABLES,
    ));
    assert_eq!(plan["hosts"][0]["reserveMib"], 4096);
    assert_eq!(plan["hosts"][1]["reserveMib"], 8192);
    assert_eq!(plan["policy"]["haEnabled"], false);
}

#[test]
fn an_import_note_can_be_settled() {
    let input = format!("{TABLES}web,4,2,retired\n");
    let arguments = [
        "-",
        "--require",
        "1",
        "--set",
        "importNotes[inventory].result=read",
    ];
    assert_eq!(ask(&arguments[..3], &input).status, 1);
    assert_eq!(ask(&arguments, &input).status, 0);
}

#[test]
fn mistakes_are_errors_that_name_the_fix() {
    for (assignment, hint) in [
        ("witness", "a key and a value"),
        ("witness=disk", "policy.witness"),
        ("storage.kind=tape", "ceph"),
        ("hosts[h9].cores=4", "h9"),
        ("policy.tolerate=many", "policy.tolerate"),
    ] {
        let answer = ask(&["-", "--set", assignment], TABLES);
        assert!(
            answer.status == 2 && answer.errors.contains(hint),
            "{}",
            answer.errors
        );
    }
}
