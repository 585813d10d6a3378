//! An answer names the hosts, the witness, the clock and the CPU load that it depends on.

use crate::support::run;

const RETIRE_ALL: &str = "what-if --retire h1 --retire h2 --retire h3";

/// The unwrapped output for three hosts with one more column, and six VMs that fill half of them.
fn ask_with(command: &str, header: &str, cell: &str) -> String {
    let mut input = format!("Host,Memory (GiB),Cores,{header}\n");
    let mut vms = "\nVM,Memory (GiB),vCPUs,Host\n".to_owned();
    for number in 1..=3 {
        input += &format!("h{number},128,20,{cell}\n");
        vms += &format!("app{number},32,4,h{number}\ntest{number},32,4,h{number}\n");
    }
    let words = Vec::from_iter(command.split(' ').chain(["-", "--platform", "hyper-v-2025"]));
    let output = run(words[0], &words[1..], &(input + &vms));
    assert_eq!(output.status, 0, "{}", output.stderr);
    Vec::from_iter(output.stdout.split_whitespace()).join(" ")
}

/// Each host has 40 GHz.
fn ask(command: &str) -> String {
    ask_with(command, "Clock (MHz)", "2000")
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let positions = Vec::from_iter(parts.iter().map(|part| text.find(part)));
    assert!(positions[0].is_some() && positions.is_sorted(), "{parts:?}: {text}");
}

#[test]
fn capacity_is_provided_before_the_maintenance() {
    let text = ask(&format!("{RETIRE_ALL} --add-hosts 3,256GiB,20"));
    assert_in_order(&text, &["First add new-host1,", "into maintenance"]);
    assert!(!text.contains("witness") && !text.contains("GHz"), "{text}");
    let text = ask("what-if --drain h1 --remove-vm test2");
    assert_in_order(&text, &["Before any move", "into maintenance"]);
    assert!(!text.contains("First add"), "{text}");
}

#[test]
fn an_assumed_clock_is_named_if_it_meets_a_load() {
    const DEFAULT: &str = "count as 2.5 GHz, which is assumed";
    for command in ["assess", "what-if --add-hosts 1,128GiB,20", "size --onto same"] {
        let with_peak = format!("{command} --cpu-peak 50GHz");
        assert_eq!(ask_with(&with_peak, "Cluster", "c").matches(DEFAULT).count(), 1, "{command}");
        assert!(!ask_with(command, "Cluster", "c").contains(DEFAULT), "{command}");
        assert!(!ask(&with_peak).contains(DEFAULT), "{command}");
    }
    let text = ask("what-if --add-hosts 1,128GiB,20 --cpu-peak 50GHz");
    assert_in_order(&text, &["new cores are assumed to run at 2 GHz"]);
}

#[test]
fn a_new_number_of_hosts_names_its_witness() {
    let text = ask(&format!("{RETIRE_ALL} --add-hosts 2,512GiB,20"));
    assert_in_order(&text, &["A witness is assumed"]);
    for command in ["size --onto same --tolerate 2", "assess --advice --tolerate 2"] {
        assert_in_order(&ask(command), &["uy 1 host", "quorum needs a witness"]);
    }
}

#[test]
fn a_column_named_by_its_unit_is_the_clock_if_plausible() {
    for (header, cell, capacity) in [
        ("GHz", "2.1", 84),
        ("GHz", "\"2,1\"", 84),
        ("MHz", "2100", 84),
        ("GHz", "42", 100),
        ("MHz", "300", 100),
    ] {
        let text = ask_with("assess --cpu-peak 110GHz", header, cell);
        assert_in_order(&text, &[&format!("110 of {capacity} GHz")]);
    }
}

#[test]
fn exclusions_do_not_lower_an_entered_peak() {
    let text = ask("size --onto same --exclude test* --cpu-peak 90GHz");
    assert_in_order(&text, &["90 of 80 GHz", "whole CPU peak of 90 GHz"]);
    let text = ask("what-if --remove-vm test1 --cpu-peak 60GHz");
    assert_in_order(&text, &["fall from 60 GHz to 50 GHz"]);
}

#[test]
fn a_cpu_shortage_without_a_failure_speaks_against_the_change() {
    const SHORT: &str = "CPU is short before any failure";
    let replace = format!("{RETIRE_ALL} --add-hosts 3,256GiB,10 --cpu-peak");
    assert_in_order(
        &ask(&format!("{replace} 61GHz")),
        &["Do not retire", SHORT, "Do not continue", "into maintenance"],
    );
    assert_in_order(
        &ask(&format!("{replace} 61GHz --format=json")),
        &["\"answer\": \"unconfirmed\"", SHORT, "Do not continue"],
    );
    assert!(!ask(&format!("{replace} 60GHz")).contains(SHORT));
    assert_in_order(&ask("what-if --drain h1 --cpu-peak 90GHz"), &["not drain h1", SHORT]);
    assert_in_order(&ask("what-if --add-hosts 1,128GiB,20 --cpu-peak 200GHz"), &["Yes,", SHORT]);
    for command in ["assess", "size --onto same"] {
        assert_in_order(&ask(&format!("{command} --cpu-peak 121GHz")), &[SHORT, "have 120 GHz"]);
    }
}
