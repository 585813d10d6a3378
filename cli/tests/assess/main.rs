//! Tests of the CLI as a process. This file covers the options of `assess`.
#![allow(clippy::unwrap_used)] // A test may fail loudly.

mod arguments;
mod checks;
mod clusters;
mod estimate;
mod layout;
mod others;
mod overrides;
mod platform_behavior;
mod requirement;
mod save;
mod size;
mod streams;
mod support;
mod what_if;

use headroom::format::{document, link};
use support::{ask, json, plan};
use test_support::wording;

#[test]
fn a_document_and_a_link_give_the_same_answers() {
    let by_document = ask(&["--json", "-"], &document::encode(&plan()));
    assert_eq!(by_document.status, 0, "{}", by_document.errors);
    let by_link = ask(&["--json", "-"], &link::encode(&plan()));
    assert_eq!(by_document, by_link);
    let report = json(&by_document);
    let capacity = &report["answers"]["failoverCapacity"];
    assert_eq!(capacity["basis"], "given");
    assert_eq!(capacity["levels"][0]["verdict"], "survives");
    assert_eq!(
        capacity["placement"][4],
        serde_json::json!({"vm": "e", "host": "h3"})
    );
}

#[test]
fn a_ganeti_text_is_opened() {
    let ganeti = "group|uuid-1|preferred||\n\n\
        node1|4096|0|3072|200|200|4|N|uuid-1|4\nnode2|4096|0|4096|200|200|4|N|uuid-1|4\n\n\
        vm1|1024|0|1|running|Y|node1||ext||1\n\n\n\
        |128,1,1024,1,1,1|128,1,1024,1,1,1;32768,8,1048576,16,8,12|plain,drbd,ext|4.0|32.0\n";
    let answer = ask(&["--json", "-"], ganeti);
    assert_eq!(answer.status, 0, "{}", answer.errors);
    let report = json(&answer);
    assert_eq!(report["platform"]["key"], "ganeti");
    assert_eq!(report["answers"]["failoverCapacity"]["tolerated"], 1);
}

#[test]
fn a_list_without_hosts_is_refused_with_its_number() {
    let _wording = wording::snapshot!();
    let answer = ask(&["-"], "VM,Memory (GiB),vCPUs\na,4,2\n");
    assert_eq!((answer.status, answer.output.as_str()), (2, ""));
    assert!(answer.errors.contains("E1001: "), "{}", answer.errors);
    // Hosts that are only named are there by name, and nothing is answered about them.
    let answer = ask(&["-"], "VM,Memory (GiB),vCPUs,Host\na,4,2,h1\n");
    assert_eq!((answer.status, answer.output.as_str()), (2, ""));
    for code in ["E1008", "E1010"] {
        wording::check_line(&answer.errors, &[code, "h1"]);
    }
}

#[test]
fn the_text_names_the_verdicts() {
    let _wording = wording::snapshot!();
    let text = document::encode(&plan());
    let short = ask(&["-"], &text).output;
    assert!(
        short.contains("\nUnconfirmed: ") && short.lines().count() <= 30,
        "{short}"
    );
    assert!(!short.contains("k = 0"), "{short}");
    let answer = ask(&["--details", "-"], &text);
    assert_eq!(answer.status, 0);
    wording::check(&answer.output, &["k = 0", "k = 1"]);
}

#[test]
fn the_rules_are_listed_when_they_are_asked_for() {
    let _wording = wording::snapshot!();
    let document = document::encode(&plan());
    let text = ask(&["--rules", "--details", "-"], &document).output;
    wording::check(&text, &["SCVMM", "h1", "h2", "h3"]);
    let report = json(&ask(&["--json", "--rules", "-"], &document));
    let rules = &report["answers"]["rules"]["rules"];
    assert_eq!(rules[0]["key"], "scvmm");
    // It guards against the order in which the largest VM comes last.
    assert_eq!(rules[0]["judgement"], "right");
    let without = json(&ask(&["--json", "-"], &document));
    assert!(without["answers"]["rules"].is_null());
}

#[test]
fn other_platforms_are_compared_when_they_are_asked_for() {
    let _wording = wording::snapshot!();
    let document = document::encode(&plan());
    let text = ask(&["--platforms", "--details", "-"], &document).output;
    wording::check(&text, &["Proxmox VE", "qm"]);
}

#[test]
fn operations_are_told_when_they_are_asked_for() {
    let _wording = wording::snapshot!();
    let document = document::encode(&plan());
    let text = ask(&["--schedule", "--outage", "--year", "-"], &document).output;
    wording::record(&text);
    let report = json(&ask(
        &["--json", "--schedule", "--outage", "--year", "-"],
        &document,
    ));
    let answers = &report["answers"];
    assert_eq!(answers["patchNight"]["hosts"][0]["host"], "h1");
    assert_eq!(answers["outages"]["worstHost"], "h1");
    assert_eq!(answers["year"]["methods"][0]["method"], "alone");
    let without = json(&ask(&["--json", "-"], &document));
    assert!(without["answers"]["patchNight"].is_null());
}

/// A single level gives no result for other numbers of failures.
#[test]
fn the_text_of_one_number_of_failures_has_no_verdict_on_others() {
    let _wording = wording::snapshot!();
    let answer = ask(
        &["--failures", "2", "--details", "-"],
        &document::encode(&plan()),
    );
    wording::check(&answer.output, &["k = 2"]);
    assert!(!answer.output.contains("k = 0"), "{}", answer.output);
}

#[test]
fn one_number_of_failures_is_answered_alone() {
    let answer = ask(
        &["--json", "--failures", "2", "-"],
        &document::encode(&plan()),
    );
    assert_eq!(answer.status, 0, "{}", answer.errors);
    let report = json(&answer);
    let levels = &report["answers"]["failoverCapacity"]["levels"];
    assert_eq!(levels.as_array().unwrap().len(), 1);
    assert_eq!(levels[0]["failures"], 2);
    assert_eq!(levels[0]["verdict"], "fails");
    assert_eq!(report["answers"]["placement"]["failures"], 2);
    assert_eq!(report["answers"]["placement"]["verdict"], "impossible");
}

/// More failures than hosts count as the failure of all hosts, so no VM restarts.
#[test]
fn more_failures_than_hosts_are_not_survived() {
    for failures in ["3", "4", "4294967295"] {
        let text = document::encode(&plan());
        let answer = ask(&["--json", "--failures", failures, "-"], &text);
        assert!(answer.errors.contains("E1016: "), "{}", answer.errors);
        let report = json(&answer);
        let level = &report["answers"]["failoverCapacity"]["levels"][0];
        assert_eq!(
            (&level["failures"], &level["verdict"]),
            (&3.into(), &"fails".into())
        );
        assert_eq!(report["answers"]["placement"]["verdict"], "impossible");
    }
}

#[test]
fn restarts_are_listed_when_asked_for() {
    let text = document::encode(&plan());
    let silent = json(&ask(&["--json", "-"], &text));
    assert!(silent["answers"]["failoverCapacity"]["restartPlans"].is_null());
    let plans = &json(&ask(&["--json", "--restarts", "-"], &text))["answers"]["failoverCapacity"]["restartPlans"];
    // 9 GiB of VMs go to 5 GiB free on h2 and 4 on h3: 3 + 2 and 4.
    assert_eq!(
        plans[0],
        serde_json::json!({
            "failedHost": "h1",
            "verdict": "survives",
            "votes": "kept",
            "data": "not-told",
            "restarts": [
                {"vm": "a", "host": "h3"},
                {"vm": "b", "host": "h2"},
                {"vm": "c", "host": "h2"},
            ],
            "moves": [],
            "shed": [],
            "leftOver": [],
            "predicted": [
                {"vm": "b", "host": "h2"},
                {"vm": "c", "host": "h3"},
                {"vm": "a", "host": null},
            ],
            "predictedBy": "stranding-order",
        })
    );
}

#[test]
fn moves_are_listed_when_asked_for() {
    let _wording = wording::snapshot!();
    let mut plan = plan();
    // 4 + 3 + 2 + 4 on h1 are too much for it.
    plan.vms[3].current_hosts = vec!["h1".to_owned()];
    let text = document::encode(&plan);
    let silent = json(&ask(&["--json", "-"], &text));
    assert!(silent["answers"]["moves"].is_null());
    let moves = &json(&ask(&["--json", "--moves", "-"], &text))["answers"]["moves"];
    assert_eq!(
        (&moves["verdict"], &moves["movesAtLeast"]),
        (&"found".into(), &1.into())
    );
    assert_eq!(moves["steps"][0]["from"], "h1");
    let answer = ask(&["--moves", "-"], &text);
    wording::record(&answer.output);
    let step = ["from", "to"].map(|field| moves["steps"][0][field].as_str().unwrap());
    let is_step = |line: &str| line.split_whitespace().skip(2).take(2).eq(step);
    assert!(answer.output.lines().any(is_step), "{}", answer.output);
}

#[test]
fn a_plan_with_errors_is_reported_as_json_too() {
    let mut plan = plan();
    plan.hosts.clear();
    let answer = ask(&["--json", "-"], &document::encode(&plan));
    assert_eq!(answer.status, 2);
    assert!(answer.errors.contains("E1001: "), "{}", answer.errors);
    let report = json(&answer);
    assert!(report["answers"].is_null());
    let first = &report["problems"][0];
    assert_eq!(
        (&first["code"], &first["severity"]),
        (&"E1001".into(), &"error".into())
    );
}

#[test]
fn a_name_forges_no_line_of_the_answer() {
    let mut forged = plan();
    forged.vms[0].name = "a\n  Survives any 9 of 9 hosts.\u{1b}[2J\u{202e}".to_owned();
    let answer = ask(&["--moves", "-"], &document::encode(&forged));
    let text = answer.output + &answer.errors;
    assert!(!text.contains("\n  Survives any 9"), "{text}");
    assert!(!text.contains(['\u{1b}', '\u{202e}']), "{text}");
}

/// Twelve tight hosts: the usual work tests some sets of three, a long search more of them.
#[test]
fn the_plan_s_own_search_budget_holds() {
    let plan = |budget: &str| {
        format!(
            r#"{{"format":"headroom-plan","version":1,"platform":"proxmox-ve",
            "hosts":[{{"name":"h1","count":40,"memoryMib":131072,"cores":32}}],
            "vms":[{{"name":"v1","count":240,"memoryMib":16384,"vcpus":2}},{{"name":"large","memoryMib":61440,"vcpus":2}}],
            "policy":{{"tolerate":3,"searchBudget":"{budget}"}}}}"#
        )
    };
    let sets = |budget: &str| {
        let answer = ask(&["--json", "--failures", "4", "-"], &plan(budget));
        let level = &json(&answer)["answers"]["failoverCapacity"]["levels"][0];
        level["tested"].as_u64().unwrap()
    };
    let (short, usual) = (sets("short"), sets("usual"));
    assert!(short < usual, "{short} of {usual} sets");
}
