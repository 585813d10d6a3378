//! The exit status of `--require`.

use headroom_document::document;
use headroom_model::model::{Plan, QuorumRule, Witness};

use crate::support::{json, plan, run_assess};
use test_support::wording;

#[test]
fn inventory_with_skipped_rows_fails_requirement() {
    let _wording = wording::snapshot!();
    let inventory = |memory: &str| {
        format!(
            "Host,Memory GB,Cores\nh1,64,16\nh2,64,16\nh3,64,16\n\n\
             VM,Memory,vCPUs\na,8 GB,2\nb,{memory},2\n"
        )
    };
    assert_eq!(run_assess(&["--require", "1", "-"], &inventory("8 GB")).status, 0);
    let incomplete = run_assess(&["--require", "1", "-"], &inventory("plenty"));
    assert_eq!(incomplete.status, 1, "{}", incomplete.stderr);
    wording::record(&incomplete.stderr);
    assert_eq!(run_assess(&["-"], &inventory("plenty")).status, 0);
}

#[test]
fn requirement_sets_exit_status() {
    let _wording = wording::snapshot!();
    let check = |plan: &Plan, require: &str, status: i32, values: &[&str]| {
        // Some restart orders of this plan leave a VM down.
        let arguments = ["--require", require, "--accept", "restart", "-"];
        let output = run_assess(&arguments, &document::encode(plan));
        assert_eq!(output.status, status, "{require}: {}", output.stderr);
        wording::check(&output.stderr, values);
        assert!(!output.stdout.is_empty());
    };
    let three_hosts = plan();
    check(&three_hosts, "0", 0, &[]);
    check(&three_hosts, "1", 0, &[]);
    check(&three_hosts, "2", 1, &["2", "3"]);
    check(&three_hosts, "3", 1, &["3"]);
    check(&three_hosts, "4", 1, &["4"]);
    check(&three_hosts, "4294967295", 1, &[]);
    // Put 13 GiB of VMs on the first host, which has 9 GiB.
    let mut overloaded = plan();
    overloaded.vms[3].current_hosts = vec!["h1".to_owned()];
    check(&overloaded, "0", 1, &["h1"]);
    check(&overloaded, "1", 1, &["1"]);
    // Two nearly empty hosts without a witness.
    let mut two_hosts = plan();
    two_hosts.hosts.truncate(2);
    two_hosts.vms.truncate(1);
    two_hosts.policy.quorum = Some(QuorumRule::Majority);
    two_hosts.policy.witness = Some(Witness::None);
    check(&two_hosts, "1", 1, &[]);
    let mut no_hosts = plan();
    no_hosts.hosts.clear();
    let output = run_assess(&["--require", "1", "-"], &document::encode(&no_hosts));
    assert_eq!(output.status, 2);
    for arguments in [&["--require", "many", "-"][..], &["--require"]] {
        let output = run_assess(arguments, "");
        assert_eq!(output.status, 2);
        assert!(output.stderr.contains("'--require <K>'"), "{}", output.stderr);
    }
}

#[test]
fn requirement_combines_with_json_and_failures_flags() {
    let text = document::encode(&plan());
    let output = run_assess(&["--format=json", "--require", "2", "-"], &text);
    assert_eq!(output.status, 1);
    assert_eq!(json(&output)["answers"]["failoverCapacity"]["tolerated"], 0);
    let output =
        run_assess(&["--tolerate", "2", "--require", "1", "--accept", "restart", "-"], &text);
    assert_eq!(output.status, 0, "{}", output.stderr);
}

#[test]
fn the_highest_requirement_met_agrees_with_the_exit_status() {
    let mut passing = 0;
    for seed in 0..12 {
        let plan = test_support::clusters::varied_plan(seed);
        let text = headroom_document::document::encode(&plan);
        let report = crate::support::json(&run_assess(&["--format=json", "-"], &text));
        let summary = &report["answers"]["summary"];
        let highest = summary["highestRequirementMet"].as_i64().unwrap_or(-1);
        passing += usize::from(highest > 0);
        for failures in highest.max(0)..=highest + 1 {
            let status = run_assess(&["--require", &failures.to_string(), "-"], &text).status;
            assert_eq!(status, i32::from(failures > highest), "seed {seed}, {failures} failures");
        }
    }
    assert!(passing > 0);
}

#[test]
fn the_highest_requirement_of_a_typed_cluster_agrees_with_the_exit_status() {
    for platform in ["kvm", "proxmox", "hyper-v"] {
        let cluster = "--hosts 11,128GiB,32 --vms 50,4GiB,2 --vms 12,32GiB,4 --platform";
        let run = |options: &str| {
            run_assess(&Vec::from_iter(format!("{cluster} {platform} {options}").split(' ')), "")
        };
        let report = crate::support::json(&run("--format=json"));
        let highest = report["answers"]["summary"]["highestRequirementMet"].as_u64().unwrap();
        let statuses = [highest, highest + 1].map(|k| run(&format!("--require {k}")).status);
        assert_eq!(statuses, [0, 1], "{platform}: {highest}");
    }
}
