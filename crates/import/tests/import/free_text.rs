//! Free text about hosts and VMs is either imported or flagged, never silently dropped.

use headroom_import::{Opened, leaves_rows_out};
use headroom_model::model::HostState;
use headroom_model::units::Memory;
use test_support::inventories::{codes, open_with_form};
use test_support::wording;

use crate::helpers::open;

const VMS: &str = "\nVM,vCPU,RAM (GB),Host\nmail,4,64,k1\nweb,2,64,k2\n";

/// Three hosts with an extra column, followed by `VMS`. k1 and k2 have `normal_cell`, and k3 has
/// `last_cell`.
fn inventory_with_host_column(header: &str, [normal_cell, last_cell]: [&str; 2]) -> String {
    format!(
        "Host,Cores,RAM (GB),{header}\nk1,24,192,{normal_cell}\nk2,24,192,{normal_cell}\nk3,24,192,{last_cell}\n{VMS}"
    )
}

/// Asserts that the import reports this code, and is flagged as incomplete or ambiguous.
#[track_caller]
fn assert_flagged(text: &str, code: &str) {
    let imported = open(text);
    let problem_codes = codes(&imported);
    assert!(problem_codes.contains(&code.to_owned()), "{text}\n{:#?}", imported.problems);
    assert!(imported.problems.iter().any(leaves_rows_out));
}

#[test]
fn reads_host_state_from_status_columns_and_name_suffixes() {
    for (header, cells) in [
        ("Agent state", ["Connected", "Not responding"]),
        ("Verbindungsstatus", ["verbunden", "reagiert nicht"]),
        ("État de la connexion", ["connecté", "hors ligne"]),
        ("Heartbeat", ["ok", "timeout"]),
    ] {
        let imported = open(&inventory_with_host_column(header, cells));
        let last_state = imported.plan.hosts.last().map(|host| host.state);
        assert_eq!(last_state, Some(HostState::Offline), "{header}: {:#?}", imported.problems);
    }
    for name in ["k3 - offline", "k3: defekt", "k3_decommissioned", "k3 / down"] {
        let imported =
            open(&format!("Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n{name},24,192\n{VMS}"));
        let last_host = imported.plan.hosts.last().unwrap();
        assert_ne!(last_host.state, HostState::InService, "{name}");
    }
    // “up” and “down” are flagged if the column header does not suggest a state.
    assert_flagged(&inventory_with_host_column("Management card", ["up", "down"]), "E3428");
}

#[test]
fn flags_disabled_ha_in_columns_and_captions() {
    assert_flagged(&inventory_with_host_column("vSphere HA", ["off", "off"]), "E3431");
    let host_table = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n";
    for line in ["Hochverfügbarkeit: deaktiviert", "Cluster North, HA: off, DRS: on"] {
        assert_flagged(&format!("{line}\n\n{host_table}{VMS}"), "E3431");
    }
    let unprotected_vms = "\nVM,vCPU,RAM (GB),Host,HA\nmail,4,64,k1,no\nweb,2,64,k2,no\n";
    assert_flagged(&format!("{host_table}{unprotected_vms}"), "E3431");
    // HA being off on one host does not take that host out of service.
    let imported = open(&inventory_with_host_column("HA status", ["on", "off"]));
    assert!(imported.plan.hosts.iter().all(|host| host.state == HostState::InService));
}

#[test]
fn flags_separate_table_of_hosts_without_vms() {
    let with_caption = |line: &str| {
        format!(
            "Host,Cluster,Cores,RAM (GB)\nk1,A,24,192\nk2,A,24,192\n\n{line}\n\
             Host,Cluster,Cores,RAM (GB)\nk3,A,24,192\nk4,A,24,192\n{VMS}"
        )
    };
    assert_flagged(&with_caption("Delivery in July"), "E3428");
    // These captions clearly mark hosts that are not installed, so the table is skipped.
    for line in ["Bestellung 2028", "Hosts to buy", "Ersatzteile im Lager"] {
        assert_eq!(open(&with_caption(line)).plan.hosts.len(), 2, "{line}");
    }
}

#[test]
fn flags_column_that_may_identify_clusters() {
    let _wording = wording::snapshot!();
    let text = "Host,Cores,RAM (GB),Umgebung\nk1,24,192,Produktion\nk2,24,192,Produktion\n\
                k3,24,192,Test\nk4,24,192,Test\n";
    assert_flagged(&format!("{text}{VMS}"), "E3429");
    // A table that only maps hosts to clusters is joined with the table of host sizes.
    let sizes = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\nk3,24,192\n";
    let clusters = "Host,Cluster\nk1,North\nk2,North\nk3,South\n";
    let files = [("sizes.csv", sizes), ("clusters.csv", clusters), ("vms.csv", VMS.trim_start())];
    let result = headroom_output::import::open(
        &test_support::inventories::sources(&files).unwrap(),
        &headroom_import::Options::default(),
        None,
    );
    let error = result.map(|imported| codes(&imported)).unwrap_err();
    wording::check_problem(&[error], 3410, &["2"]);
}

#[test]
fn service_memory_becomes_host_reserve() {
    for header in ["Controller VM memory (GB)", "ZFS ARC (GB)", "Eigenbedarf (GB)"] {
        let imported = open(&inventory_with_host_column(header, ["32", "32"]));
        let reserves = imported.plan.hosts.iter().map(|host| host.reserve);
        let expected = vec![Some(Memory::from_gib(32)); 3];
        assert_eq!(reserves.collect::<Vec<_>>(), expected, "{header}");
    }
}

#[test]
fn counts_each_row_of_same_name_vms() {
    let hosts = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n";
    let vms = "\nVM,vCPU,RAM (GB),Host\nworker,4,64,k1\nworker,4,64,k1\nworker,4,64,k1\n";
    assert_eq!(open(&format!("{hosts}{vms}")).plan.vms.len(), 3);
}

#[test]
fn rule_tables_are_read_or_flagged() {
    let rules = "Rule,Type,Members\nsql,Separate Virtual Machines,\"mail, web\"\n";
    let hosts = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n";
    let imported = open_with_form(
        &[("hosts.csv", hosts), ("vms.csv", VMS.trim_start()), ("more.csv", rules)],
        "",
    );
    let has_anti_affinity = imported.plan.vms.iter().all(|vm| vm.anti_affinity.is_some());
    assert!(
        has_anti_affinity || codes(&imported).contains(&"E3418".to_owned()),
        "{:#?}",
        imported.problems
    );
}

/// An ambiguous note is ignored if its host runs VMs. Otherwise, it may explain why the host is
/// empty.
#[test]
fn ambiguous_notes_affect_only_hosts_without_vms() {
    let import_with_note = |note: &str, web_host: &str| {
        open(&format!(
            "Host,Cores,RAM (GB),Remark\nk1,24,192,\nk2,24,192,\nk3,24,192,{note}\n\n\
             VM,vCPU,RAM (GB),Host\nmail,4,64,k1\nweb,2,64,{web_host}\n"
        ))
    };
    let state = |imported: &Opened| imported.plan.hosts[2].state;
    // Both notes mention maintenance, but k3 runs a VM only in the first case.
    assert_eq!(
        state(&import_with_note("maintenance by the maker until 2029", "k3")),
        HostState::InService
    );
    assert_eq!(state(&import_with_note("in maintenance since May", "k2")), HostState::Maintenance);
    // An unrecognized note is flagged only if the host is empty.
    let unknown = import_with_note("fell off the truck", "k2");
    assert!(codes(&unknown).contains(&"E3428".to_owned()), "{:#?}", unknown.problems);
    assert!(!import_with_note("fell off the truck", "k3").problems.iter().any(leaves_rows_out));
}

#[test]
fn flags_boolean_column_that_singles_out_empty_hosts() {
    let is_flagged = |web_host: &str| {
        let text = inventory_with_host_column("Insured", ["yes", "no"])
            .replace("web,2,64,k2", &format!("web,2,64,{web_host}"));
        open(&text).problems.iter().any(leaves_rows_out)
    };
    assert_eq!((is_flagged("k2"), is_flagged("k3")), (true, false));
}

#[test]
fn flags_footer_that_mentions_hosts_or_more_pages() {
    let with_footer = |line: &str| {
        format!("Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\nk3,24,192\n{VMS}\n{line}\n")
    };
    assert_flagged(&with_footer("Please note: k3 goes back to the shop"), "E3428");
    assert_flagged(&with_footer("Page 1 of 4"), "E3427");
    for line in ["Page 1 of 1", "Printed by the infrastructure team"] {
        assert!(!open(&with_footer(line)).problems.iter().any(leaves_rows_out), "{line}");
    }
}

#[test]
fn flags_host_restriction_in_free_text() {
    let vms = "\nVM,vCPU,RAM (GB),Host,Details\nmail,4,64,k1,\nweb,2,64,k2,runs only on k2\n";
    let table = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n";
    assert_flagged(&format!("{table}{vms}"), "E3418");
}

#[test]
fn flags_mixed_hypervisor_vendors() {
    let with_product =
        |product: &str| inventory_with_host_column("Hypervisor", ["Proxmox VE 8.4", product]);
    assert_flagged(&with_product("VMware ESXi 8.0"), "E3429");
    assert!(!open(&with_product("Proxmox VE 8.3")).problems.iter().any(leaves_rows_out));
}
