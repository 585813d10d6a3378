//! Tests of importing workbooks, and of the warnings about skipped content.

#![allow(clippy::unwrap_used)] // A test may fail loudly.

mod containers;
mod forms;
mod support;

use headroom_import::{Content, DecodedInput, File, Opened, Options, decode_files};
use headroom_output::import::{open, open_each};
use headroom_workbook::read;
use support::{V_DISK, V_HOST, V_INFO, import_workbook, row_texts, workbook};
use test_support::wording;

/// Asserts that a problem with this code mentions all `values`.
#[track_caller]
fn assert_problem(opened: &Opened, code: u16, values: &[&str]) {
    wording::check_problem(&opened.problems, code, values);
}

#[test]
fn reports_skipped_sheets_with_reason() {
    let _wording = wording::snapshot!();
    let v_memory: &[&[&str]] = &[&["VM", "Size MiB", "Overhead", "Max"], &["web", "1", "1", "1"]];
    let bytes = workbook(&[
        ("vInfo", V_INFO),
        ("vDisk", V_DISK),
        ("vHost", V_HOST),
        ("vMemory", v_memory),
        ("notes", &[&["to do"], &["call Kim"]]),
    ]);
    let opened = import_workbook(&bytes);
    assert_problem(&opened, 3422, &["consumed"]);
    assert_problem(&opened, 3422, &["2", "vDisk", "notes"]);
}

/// The VMs are reported as missing, as in any other file format.
#[test]
fn vm_sheet_without_memory_makes_inventory_incomplete() {
    let _wording = wording::snapshot!();
    let extra_vms: &[&[&str]] = &[&["VM", "vCPU", "Host"], &["more", "4", "esx1"]];
    let opened =
        import_workbook(&workbook(&[("vInfo", V_INFO), ("vHost", V_HOST), ("More", extra_vms)]));
    assert_problem(&opened, 3427, &[]);
}

#[test]
fn host_sheet_without_memory_supplies_names_and_cores() {
    let _wording = wording::snapshot!();
    let v_host: &[&[&str]] =
        &[&["Host", "Datacenter", "Speed", "# Cores"], &["esx1", "D", "2600", "32"]];
    let opened = import_workbook(&workbook(&[("vInfo", V_INFO), ("vHost", v_host)]));
    let [host] = opened.plan.hosts.as_slice() else {
        unreachable!("one host: {:#?}", opened.plan.hosts)
    };
    assert_eq!((host.name.as_str(), host.cores, host.memory.kib()), ("esx1", 32, 0));
    assert_problem(&opened, 3403, &[]);
    assert_problem(&opened, 3423, &["esx1"]);
}

#[test]
fn splits_tables_and_captions_on_one_sheet() {
    let _wording = wording::snapshot!();
    let rows: &[&[&str]] = &[
        &["Cluster North"],
        &[],
        &["Host", "# CPU", "Cores per CPU", "# Cores", "# Memory", "Owner", "Room"],
        &["e1", "2", "8", "16", "131072", "me", "1"],
        &[],
        &["e2", "2", "8", "16", "131072", "me", "1"],
        &["Total", "4", "", "32", "262144"],
        &[],
        &["LUN", "Paths", "Size", "Used", "Free", "Tier", "Kind"],
        &["l1", "2", "8", "16", "131072", "gold", "flash"],
        &[],
        &["Owner", "VM", "vCPU", "Memory (GB)", "State", "Note", "Host"],
        &["me", "web", "2", "8", "on", "", "e1"],
    ];
    let opened = import_workbook(&workbook(&[("all", rows)]));
    let hosts: Vec<&str> = opened.plan.hosts.iter().map(|host| host.name.as_str()).collect();
    assert_eq!(hosts, ["e1", "e2"]);
    let [web] = opened.plan.vms.as_slice() else { unreachable!("one VM: {:#?}", opened.plan.vms) };
    assert_eq!(
        (web.name.as_str(), web.vcpus, web.current_hosts.concat().as_str()),
        ("web", 2, "e1")
    );
    assert_problem(&opened, 3409, &["1", "North"]);
    assert_problem(&opened, 3409, &["7"]);
    assert_problem(&opened, 3422, &["9", "Tier"]);
}

#[test]
fn keeps_only_relevant_columns() {
    let _wording = wording::snapshot!();
    let rows: &[&[&str]] = &[
        &[
            "VM",
            "Powerstate",
            "Template",
            "CPUs",
            "Memory",
            "Notes",
            "Cluster rule name(s)",
            "Host",
        ],
        &["web", "poweredOn", "False", "2", "4096", "secret", "apart-web", "e1"],
    ];
    let bytes = workbook(&[("vInfo", rows)]);
    assert_eq!(row_texts(&read(&bytes).unwrap()[0])[1], "web|poweredOn|False|2|4096||apart-web|e1");
    assert_problem(&import_workbook(&bytes), 3418, &[]);
}

/// The reader must keep the datacenter and vCenter columns, which distinguish clusters with the
/// same name.
#[test]
fn each_cluster_becomes_a_separate_plan() {
    let host = |name, datacenter, server| {
        [name, datacenter, "Prod", "2600", "2", "16", "32", "524288", server]
    };
    let host_headers = [
        "Host",
        "Datacenter",
        "Cluster",
        "Speed",
        "# CPU",
        "Cores per CPU",
        "# Cores",
        "# Memory",
        "VI SDK Server",
    ];
    let (a, b, c) =
        (host("esx1", "Bonn", "vc1"), host("esx1", "Kiel", "vc1"), host("esx1", "Kiel", "vc2"));
    let vm = |name, datacenter, server| {
        [name, "poweredOn", "False", "2", "4096", datacenter, "Prod", "esx1", "vm-1", server]
    };
    let vm_headers = [
        "VM",
        "Powerstate",
        "Template",
        "CPUs",
        "Memory",
        "Datacenter",
        "Cluster",
        "Host",
        "VM ID",
        "VI SDK Server",
    ];
    let (x, y, z) = (vm("x", "Bonn", "vc1"), vm("y", "Kiel", "vc1"), vm("y", "Kiel", "vc2"));
    let bytes =
        workbook(&[("vInfo", &[&vm_headers, &x, &y, &z]), ("vHost", &[&host_headers, &a, &b, &c])]);
    let file =
        File { name: "all.xlsx".to_owned(), content: Content::Sheets(read(&bytes).unwrap()) };
    let Ok(DecodedInput::Sources(sources)) = decode_files(vec![file]) else {
        unreachable!("sheets are tables")
    };
    let error = open(&sources, &Options::default(), None).unwrap_err();
    assert_eq!(error.code.to_string(), "E3410");
    let all_clusters = open_each(&sources, &Options::default()).unwrap().clusters;
    let actual: Vec<(String, usize, usize)> = all_clusters
        .into_iter()
        .map(|entry| (entry.cluster.label, entry.opened.unwrap().plan))
        .map(|(label, plan)| (label, plan.hosts.len(), plan.vms.len()))
        .collect();
    let expected = ["Bonn/Prod", "vc1/Kiel/Prod", "vc2/Kiel/Prod"];
    assert_eq!(actual, expected.map(|label| (label.to_owned(), 1, 1)));
}

#[test]
fn a_decimal_comma_applies_to_text_cells_but_not_to_numbers() {
    let text = "<c t=\"inlineStr\"><is><t>1.200</t></is></c>";
    let rows: &[&[&str]] = &[&["VM", "Memory (GB)"], &["a", "16,5"], &["b", text], &["c", "1.125"]];
    let opened = import_workbook(&workbook(&[("VMs", rows)]));
    let sizes = Vec::from_iter(opened.plan.vms.iter().map(|vm| vm.memory.assigned().gib()));
    assert_eq!(sizes, [16.5, 1200.0, 1.125]);
    assert!(opened.problems.iter().all(|problem| problem.code.0 != 3408));
}
