//! Tests of power states, host states, duplicate hosts and boolean values.

use headroom_import::{Opened, leaves_rows_out};
use headroom_model::model::HostState;
use test_support::inventories::plan_lines;
use test_support::wording;

use crate::helpers::{assert_no_problem, assert_problem, open};

#[track_caller]
fn assert_summary(opened: &Opened, expected: &[&str]) {
    let summary = plan_lines(&opened.plan);
    let lines: Vec<&str> = summary.lines().collect();
    assert_eq!(lines, expected, "{:#?}", opened.problems);
}

fn import_hyper_v_vm(state: &str) -> Opened {
    open(&format!(
        r#"[{{"Name":"v","ProcessorCount":1,"MemoryStartup":1073741824,"State":{state}}}]"#
    ))
}

#[test]
fn states_that_occupy_memory_count_as_running() {
    let _wording = wording::snapshot!();
    let running = [
        "2",
        "4",
        "10",
        "11",
        "32773",
        "32776",
        "32777",
        "32780",
        "\"Starting\"",
        "\"Stopping\"",
        "\"RunningCritical\"",
        "\"Saving\"",
        "\"Pausing\"",
        "\"Resuming\"",
        "\"FastSaving\"",
    ];
    for state in running {
        let opened = import_hyper_v_vm(state);
        assert_summary(&opened, &["v 1 GiB 1 vCPU"]);
        assert_no_problem(&opened, 3425);
    }
    for state in ["3", "6", "32779", "\"OffCritical\"", "\"SavedCritical\"", "\"FastSaved\""] {
        assert_summary(&import_hyper_v_vm(state), &["v 1 GiB 1 vCPU, stopped"]);
    }
    for state in ["9", "\"Paused\"", "\"PausedCritical\""] {
        let opened = import_hyper_v_vm(state);
        assert_summary(&opened, &["v 1 GiB 1 vCPU"]);
        assert_problem(&opened, 3425, &[]);
    }
}

#[test]
fn guests_of_offline_node_count_as_running_with_one_warning() {
    let _wording = wording::snapshot!();
    let opened = open(
        r#"[{"type":"node","node":"k1","maxmem":68719476736,"maxcpu":8,"status":"online"},
        {"type":"node","node":"k2","status":"offline"},
        {"type":"qemu","id":"qemu/1","name":"a","node":"k2","maxmem":1073741824,"maxcpu":1,"status":"unknown"},
        {"type":"lxc","id":"lxc/2","name":"b","node":"k2","maxmem":1073741824,"maxcpu":1,"status":"unknown"},
        {"type":"lxc","id":"lxc/3","name":"c","node":"k2","status":"unknown"}]"#,
    );
    let vms: Vec<&str> = opened.plan.vms.iter().map(|vm| vm.name.as_str()).collect();
    assert_eq!(vms, ["a", "b"]);
    let summary = plan_lines(&opened.plan);
    assert!(!summary.contains("stopped"), "{summary}");
    assert_problem(&opened, 3425, &["2", "a", "b"]);
    assert_problem(&opened, 3406, &[]);
}

#[test]
fn merges_duplicate_hosts_without_cluster_column() {
    let _wording = wording::snapshot!();
    let hosts = "Host,Memory (GB),Cores\nk1,64,8\nk2,64,8\n";
    let expected =
        ["k1 64 GiB 8 cores 2.5 GHz", "k2 64 GiB 8 cores 2.5 GHz", "v 8 GiB 2 vCPU on k1"];
    let duplicated = open(&format!("{hosts}\nVM,Memory (GB),vCPUs,Host\nv,8,2,K1\n\n{hosts}"));
    assert_summary(&duplicated, &expected);
    assert_problem(&duplicated, 3409, &["2"]);
    assert_no_problem(&duplicated, 3413);
    let with_domain = open(&format!(
        "{hosts}K2.example.net,64,8\n\nVM,Memory (GB),vCPUs,Host\nv,8,2,k1.example.net\n"
    ));
    assert_summary(&with_domain, &expected);
}

#[test]
fn keeps_same_name_hosts_with_different_sizes_or_domains() {
    let _wording = wording::snapshot!();
    let different_sizes = open("Host,Memory (GB),Cores\nk1,64,8\nk1,128,8\n");
    assert_eq!(different_sizes.plan.hosts.len(), 2);
    assert_problem(&different_sizes, 3205, &["k1"]);
    let different_domains = open("Host,Memory (GB),Cores\nk1.a.example,64,8\nk1.b.example,64,8\n");
    assert_eq!(different_domains.plan.hosts.len(), 2);
}

#[test]
fn yes_and_no_are_read_in_other_languages() {
    let _wording = wording::snapshot!();
    for (no, yes) in [("FALSCH", "WAHR"), ("faux", "Vrai"), ("FALSO", "VERDADERO"), ("nee", "ja")] {
        let opened = open(&format!(
            "Host,Memory (GB),Cores,in Maintenance Mode\nk1,64,8,{no}\nk2,64,8,{yes}\n\n\
             VM,Memory (GB),vCPUs,Template,Powerstate,DAS protection\n\
             v,8,2,{no},poweredOn,{yes}\nw,8,2,{no},poweredOn,{no}\nt,8,2,{yes},poweredOff,{no}\n"
        ));
        assert_summary(
            &opened,
            &[
                "k1 64 GiB 8 cores 2.5 GHz",
                "k2 64 GiB 8 cores 2.5 GHz maintenance",
                "v 8 GiB 2 vCPU",
                "w 8 GiB 2 vCPU, not HA",
            ],
        );
        assert_no_problem(&opened, 3405);
    }
    // The "Template" column may instead name the template that the VM was cloned from.
    let cloned = open("VM,Memory (GB),vCPUs,Template\nv,8,2,W2019-Std\n");
    assert_no_problem(&cloned, 3405);
    let unknown = open("VM,Memory (GB),vCPUs,HA\nv,8,2,perhaps\n");
    assert_problem(&unknown, 3405, &["perhaps"]);
}

#[test]
fn flags_last_host_equal_to_sum_of_others() {
    let _wording = wording::snapshot!();
    let opened = open("Host,Memory (GB),Cores\nk1,64,8\nk2,96,16\nrack,160,24\n");
    assert_eq!(opened.plan.hosts.len(), 3);
    assert_problem(&opened, 3428, &["4"]);
    for rows in
        ["k1,64,8\nrack,64,8\n", "k1,64,8\nk2,64,8\nk3,128,32\n", "k1,8,1\nk2,24,3\nk3,8,1\n"]
    {
        assert_no_problem(&open(&format!("Host,Memory (GB),Cores\n{rows}")), 3428);
    }
}

/// Imports two hosts with extra columns, where the second has `cells`. Returns that host's state,
/// and whether the import is flagged as ambiguous.
fn second_host_state(headers: &str, cells: &str, normal_cell: &str) -> (HostState, bool) {
    let opened = open(&format!(
        "Host,Memory (GB),Cores,{headers}\nk1,64,8,{normal_cell}\nk2,64,8,{cells}\n"
    ));
    let is_flagged = opened.problems.iter().any(leaves_rows_out);
    (opened.plan.hosts[1].state, is_flagged)
}

/// A recognized value in one state column does not hide the value in another.
#[test]
fn evaluates_each_state_column_independently() {
    for (cells, expected) in [
        ("OK,entered_maintenance", (HostState::Maintenance, false)),
        ("OK,Leaving maintenance", (HostState::Maintenance, false)),
        ("OK,quarantined", (HostState::Maintenance, false)),
        ("OK,Maint.", (HostState::Maintenance, false)),
        ("OK,not in maintenance", (HostState::InService, false)),
        ("OK,frobbed", (HostState::InService, true)),
        ("frobbed,OK", (HostState::InService, true)),
        ("frobbed,Offline", (HostState::Offline, true)),
    ] {
        assert_eq!(second_host_state("Status,Mode", cells, "OK,Normal"), expected, "{cells}");
    }
}

#[test]
fn header_determines_meaning_of_boolean() {
    for (header, normal_cell, cell, expected) in [
        ("Maintenance", "No", "active", HostState::Maintenance),
        ("Wartungsmodus", "Aus", "Ein", HostState::Maintenance),
        ("Wartungsmodus", "Inaktiv", "Aktiv", HostState::Maintenance),
        ("Maintenance", "none", "Actif", HostState::Maintenance),
        ("Maintenance", "-", "Normal", HostState::InService),
        ("Maintenance", "F", "T", HostState::Maintenance),
        ("Maintenance", "假", "真", HostState::Maintenance),
        ("Maintenance", "ei", "kyllä", HostState::Maintenance),
        ("Enabled", "evet", "hayır", HostState::Maintenance),
        ("Online", "igen", "nem", HostState::Offline),
        ("Available", "1", "0", HostState::Maintenance),
        ("Available (GB)", "20", "0", HostState::InService),
        ("Responding", "True", "False", HostState::Offline),
        ("Reachable", "yes", "no", HostState::Offline),
        ("Up", "yes", "no", HostState::Offline),
    ] {
        let actual = second_host_state(header, cell, normal_cell);
        assert_eq!(actual, (expected, false), "{header}: {cell}");
    }
}

#[test]
fn flags_unrecognized_boolean_values() {
    let _wording = wording::snapshot!();
    for [first_cell, other_cell] in [["oikea", "vaara"], ["v", ""]] {
        let rows = format!("k1,64,8,{first_cell}\nk2,64,8,{other_cell}\nk3,64,8,{other_cell}\n");
        let opened = open(&format!("Host,Memory (GB),Cores,Maintenance\n{rows}"));
        assert_problem(&opened, 3428, &["Maintenance"]);
        assert_problem(&opened, 3404, &["Maintenance"]);
    }
    // The name of a maintenance contractor is not a host state.
    let contractors =
        open("Host,Memory (GB),Cores,Wartung\nk1,64,8,Meier GmbH\nk2,64,8,Schulze AG\n");
    assert_problem(&contractors, 3404, &[]);
    assert_no_problem(&contractors, 3428);
    // A single letter is valid as a boolean, but not as a state.
    let letter_state = open("Host,Memory (GB),Cores,Status\nk1,64,8,OK\nk2,64,8,F\n");
    assert_problem(&letter_state, 3405, &["F"]);
}

#[test]
fn reads_single_letter_template_flags() {
    let _wording = wording::snapshot!();
    let vms = "VM,Memory (GB),vCPUs,Template\nv,8,2,F\nw,8,2,T\n";
    assert_summary(&open(vms), &["v 8 GiB 2 vCPU"]);
    let cloned = open("VM,Memory (GB),vCPUs,Template\nv,8,2,W2019-Std\n");
    assert_problem(&cloned, 3404, &["Template"]);
}

#[test]
fn a_retired_host_is_left_out_and_an_offline_one_is_kept() {
    for (state, hosts) in [("Retired", 2), ("Decommissioned", 2), ("Offline", 3), ("New", 3)] {
        let rows = format!("k1,64,8,Active\nk2,64,8,Active\nk3,64,8,{state}\n");
        let opened = open(&format!("Host,Memory (GB),Cores,Status\n{rows}"));
        assert_eq!(opened.plan.host_count(), hosts, "{state}");
        let is_named = opened.problems.iter().any(|problem| problem.code.0 == 3409);
        assert_eq!(is_named, hosts == 2, "{state}");
    }
}

/// Spreadsheets mark unavailable hosts under many different headers, and sometimes with symbols.
#[test]
fn detects_out_of_service_hosts_under_many_headers() {
    for (header, normal_cell, cell, expected) in [
        ("Role", "Compute", "Witness", HostState::Maintenance),
        ("Purpose", "Compute", "Standby", HostState::Maintenance),
        ("Node role", "Compute", "Storage only", HostState::Maintenance),
        ("Whatever", "Prod", "Decommissioned", HostState::Offline),
        ("HA state", "Connected (Slave)", "Network isolated", HostState::Offline),
        ("Tainted", "no", "yes", HostState::Maintenance),
        ("In use", "yes", "no", HostState::Maintenance),
        ("Status", "✅", "❌", HostState::Maintenance),
        ("Stav", "v provozu", "Údržba", HostState::Maintenance),
        ("Support", "Basic", "Maintenance", HostState::InService),
    ] {
        let actual = second_host_state(header, cell, normal_cell);
        assert_eq!(actual, (expected, false), "{header}: {cell}");
    }
    // “Cleared: no” is ambiguous, so it is flagged. “GPU: no” is not, because mixed hardware is
    // common.
    assert_eq!(second_host_state("Cleared", "no", "yes"), (HostState::InService, true));
    assert_eq!(second_host_state("GPU", "no", "yes"), (HostState::InService, false));
}

#[test]
fn flags_row_that_breaks_host_naming_pattern() {
    let _wording = wording::snapshot!();
    let hosts = "Host,Memory (GB),Cores\nk1,64,8\nk2,64,8\n";
    for name in ["Left after one failure", "Threshold 80 %", "1 host down"] {
        let opened = open(&format!("{hosts}{name},64,8\n"));
        assert_eq!(opened.plan.hosts.len(), 3);
        assert_problem(&opened, 3428, &[name]);
    }
    for row in ["k3 (new),64,8", "spare,64,8", "Admission control,64,8"] {
        assert_no_problem(&open(&format!("{hosts}{row}\n")), 3428);
    }
    // The status cell confirms that "big" is a host.
    let hosts = "Host,Memory (GB),Cores,Status\nk1,64,8,OK\nk2,64,8,OK\nbig,64,8,OK\n";
    assert_no_problem(&open(hosts), 3428);
}
