//! Descriptive columns raise no question, and change no status. The inputs are model-written.

use headroom_model::base::code;
use test_support::inventories::plan_lines;
use test_support::simple::assessment;

use crate::helpers::open;

/// The further columns of 30 lists, for the hosts and for the VMs. Each is a header with the values that its rows
/// repeat.
const LISTS: [(&str, &str); 30] = [
    ("", "Owner=Finance|HR|Sales;OS=Windows Server 2022|Debian 12"),
    ("IP address=10.0.0.11|10.0.0.12|10.0.0.13", "IP address=10.1.0.5|10.1.0.6|10.1.0.7|10.1.0.8"),
    ("OS=Windows Server 2022", "OS=Windows Server 2022|Windows Server 2019|Ubuntu 22.04"),
    ("OS=Windows Server 2022", "OS=Windows Server 2022"),
    ("OS=Windows Server 2019|Windows Server 2022", "OS=Windows Server 2019|Windows Server 2022"),
    ("Owner=IT", "Owner=IT|Finance|IT|Legal"),
    ("Owner=IT", "Owner=IT"),
    ("Backup=yes", "Backup=yes|no|yes|yes"),
    ("Backup=no", "Backup=daily|weekly|none"),
    ("Notes=||", "Notes=|ERP database||renew certificate in May|"),
    (
        "Vendor=Dell;Model=R750",
        "Vendor=Microsoft|SAP|Oracle;Application=Exchange|S/4HANA|APEX|Wiki",
    ),
    ("Serial=7XK1|7XK2|7XK3;Warranty=2028-03-01", "Created=2021-04-12|2023-11-02|2025-01-20"),
    ("Rack=A1|A2|A3", "Department=Sales|Support;Cost center=4100|4200|4300"),
    ("Cost center=4100", "Cost center=4100|4200"),
    ("Environment=Production", "Environment=Production|Test|Development|Production"),
    ("VLAN=10", "VLAN=20|30|40|20"),
    ("VLAN=10", "VLAN=10"),
    ("Domain=corp.example", "Domain=corp.example|corp.example|dmz.example|corp.example"),
    ("Site=Main", "Site=Main"),
    ("Location=Server room", "Location=Server room;Backup job=Daily 01|Daily 02"),
    ("NICs=4", "NICs=1|1|2|1"),
    ("Disks=2", "Disks=1|2|3|1;Snapshots=0|1"),
    ("Uptime (days)=120|121|98", "Uptime (days)=3|40|98|12"),
    ("Patch group=A|B|C", "Patch group=A|B"),
    ("Monitoring=yes", "Monitoring=yes|yes|no|yes;Antivirus=Defender|none"),
    (
        "Firmware=2.19.1;iDRAC=10.9.0.1|10.9.0.2|10.9.0.3",
        "Firmware=UEFI|BIOS;Tools=current|outdated",
    ),
    ("Version=8.2", "Version=9|10|11|10;Generation=2|1"),
    (
        "Betriebssystem=Hyper-V 2022;IP-Adresse=10.0.0.1|10.0.0.2|10.0.0.3",
        "Betriebssystem=Windows 11|SLES 15;Sicherung=ja|nein;Bemerkung=|Dateiserver",
    ),
    (
        "Contact=ops@example.org",
        "Contact=ops@example.org|apps@example.org;SLA=Gold|Silver|Bronze|Silver",
    ),
    (
        "Tags=prod",
        "Tags=prod, web|prod, db|test|prod;Description=Web shop|Database|Sandbox|File server",
    ),
];

/// Appends the further columns to a header and its rows.
fn table(header: &str, rows: &[String], columns: &str) -> String {
    let columns = Vec::from_iter(columns.split(';').filter_map(|column| column.split_once('=')));
    let mut text =
        header.to_owned() + &String::from_iter(columns.iter().map(|(name, _)| format!("\t{name}")));
    for (index, row) in rows.iter().enumerate() {
        text += &format!("\n{row}");
        for (_, values) in &columns {
            text += &format!("\t{}", values.split('|').cycle().nth(index).unwrap());
        }
    }
    text + "\n\n"
}

/// Three hosts that are nearly full after one failure, so that any limit would change the result.
fn list((host_columns, vm_columns): (&str, &str), is_placed: bool) -> String {
    let hosts = Vec::from_iter((1..=3).map(|number| format!("hv{number}\t256\t32")));
    let vms = Vec::from_iter((0..24).map(|number| {
        let host = if is_placed { format!("\thv{}", number % 3 + 1) } else { String::new() };
        format!("srv{number:02}\t16\t2{host}")
    }));
    let header = if is_placed { "VM\tRAM (GB)\tvCPU\tHost" } else { "VM\tRAM (GB)\tvCPU" };
    table("Host\tRAM (GB)\tCores", &hosts, host_columns) + &table(header, &vms, vm_columns)
}

#[test]
fn descriptive_columns_change_nothing() {
    let mut changed = Vec::new();
    for is_placed in [true, false] {
        let plain = open(&list(("", ""), is_placed)).plan;
        assert_eq!(
            assessment(&plain).summary().status,
            headroom_assess::assess::checks::SummaryStatus::Safe
        );
        for columns in LISTS {
            let opened = open(&list(columns, is_placed));
            assert_eq!(plan_lines(&opened.plan), plan_lines(&plain), "{columns:?}");
            let harmless = [code::IGNORED_COLUMNS, code::ASSUMED_PLATFORM];
            let asks = opened.problems.iter().any(|problem| !harmless.contains(&problem.code.0));
            let summary = assessment(&opened.plan).summary();
            if asks || summary.status != headroom_assess::assess::checks::SummaryStatus::Safe {
                changed.push((columns, is_placed, summary.headline, opened.problems));
            }
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}
