//! `--require` passes only a Safe or Tight cluster, and `--accept` only the doubts that it names.

use crate::support::{CliOutput, run};

/// Three hosts with little load, and these further fields of the plan.
fn plan(fields: &str) -> String {
    format!(
        r#"{{"format": "headroom-plan", "version": 9, "platform": "hyper-v-2022",
        "hosts": [{{"name": "h", "count": 3, "memoryMib": 262144, "cores": 16, "clockMhz": 2000}}],
        "vms": [{{"name": "vm", "count": 6, "memoryMib": 8192, "vcpus": 4}}]{fields}}}"#
    )
}

fn note(check: &str, result: &str) -> String {
    plan(&format!(r#", "importNotes": [{{"check": "{check}", "result": "{result}"}}]"#))
}

fn require(command: &str, options: &str, input: &str) -> CliOutput {
    let words = format!("{command} - --require 1 {options}");
    let words = Vec::from_iter(words.split_whitespace());
    run(words[0], &words[1..], input)
}

const COMMANDS: [&str; 3] = ["assess", "what-if --add-vms 1,4GiB,1", "size --onto same"];

#[test]
fn an_unconfirmed_check_passes_only_with_the_option_that_the_message_names() {
    for input in [note("rules", "not-exported"), note("rules", "unread")] {
        for command in COMMANDS {
            let output = require(command, "", &input);
            assert_eq!(output.status, 1, "{command}");
            assert!(output.stderr.contains("add --accept rules."), "{}", output.stderr);
            assert_eq!(require(command, "--accept cpu", &input).status, 1, "{command}");
            assert_eq!(
                require(command, "--accept cpu --accept rules", &input).status,
                0,
                "{command}"
            );
        }
        let junit = require("assess", "--accept rules --format junit", &input).stdout;
        assert!(
            !junit.contains("<failure") && junit.contains("name=\"rules\"><skipped"),
            "{junit}"
        );
    }
}

#[test]
fn no_job_accepts_a_failed_check_an_overload_or_an_incomplete_inventory() {
    let overloaded = plan(r#", "policy": {"cpuLoadMhz": 80000}"#);
    for (check, input) in [
        ("rules", note("rules", "failed")),
        ("cpu", overloaded),
        ("inventory", note("inventory", "unread")),
    ] {
        for command in COMMANDS {
            let output = require(command, &format!("--accept {check}"), &input);
            assert_eq!(output.status, 1, "{command}: {check}");
            assert!(!output.stderr.contains("add --accept"), "{}", output.stderr);
        }
    }
    // 50 of the remaining 64 GHz exceed only the target.
    let busy = plan(r#", "policy": {"cpuLoadMhz": 50000, "cpuTargetPercent": 70}"#);
    assert_eq!(
        ["", "--accept cpu"].map(|options| require("assess", options, &busy).status),
        [1, 0]
    );
}

#[test]
fn a_standalone_host_fails_even_without_protected_vms() {
    let input = plan("").replace("\"count\": 3", "\"count\": 1");
    assert_eq!(require("assess", "--set vms[].highlyAvailable=false", &input).status, 1);
}

#[test]
fn given_hosts_fail_a_requirement_that_was_not_checked() {
    let with_sites = plan(r#", "policy": {"failureUnit": "site"}"#);
    let onto = "size --onto 4,512GiB,32";
    assert_eq!(require(onto, "", &plan("")).status, 0);
    let output = require(onto, "", &with_sites);
    assert_eq!(output.status, 1);
    assert!(
        output.stderr.lines().any(|line| line.starts_with("required:") && line.contains("site"))
    );
    assert_eq!(require(onto, "--accept rules --accept capacity", &with_sites).status, 1);

    // Neither the status nor the saved plan hides it.
    for hosts in [["--onto", "4,512GiB,32"], ["--host", "512GiB,32"]] {
        let size =
            |options: &[&str]| run("size", &[&["-"], &hosts[..], options].concat(), &with_sites);
        let text = size(&[]).stdout;
        assert!(text.contains("Unconfirmed"), "{text}");
        let output = require("assess", "", &size(&["--save", "-"]).stdout);
        assert!(output.status == 1 && output.stderr.contains("site"), "{output:?}");
    }
}

#[test]
fn given_hosts_need_the_gpus_of_the_vms() {
    let input = plan("")
        .replace("\"cores\": 16", "\"cores\": 16, \"gpuParts\": 4")
        .replace("\"vcpus\": 4", "\"vcpus\": 4, \"gpuParts\": 1");
    let output = require("size --onto 4,512GiB,32", "--accept capacity", &input);
    assert!(output.status == 1 && output.stdout.contains("GPU partitions short"), "{output:?}");
    assert_eq!(require("size --onto 4,512GiB,32,16 --platform vsphere", "", &input).status, 0);
}

#[test]
fn a_drain_must_meet_the_requirement_while_its_host_reboots() {
    for (hosts, failures, status) in [(2, 0, 1), (3, 0, 0), (3, 1, 1), (5, 1, 0)] {
        let options = format!(
            "--hosts {hosts},256GiB,32 --vms 6,4GiB,2 --platform proxmox --drain host01 --require {failures}"
        );
        let output = run("what-if", &Vec::from_iter(options.split(' ')), "");
        assert_eq!(output.status, status, "{options}: {output:?}");
        assert_eq!(
            output.stderr.contains("while a drained host reboots. [quorum"),
            status == 1,
            "{output:?}"
        );
    }
}
