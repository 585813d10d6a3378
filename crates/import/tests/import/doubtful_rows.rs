//! An import loses no row, and counts no machine, without a question. The inputs are model-written.

use headroom::analyze;
use headroom_assess::assess::checks::SummaryStatus::{NotSafe, Safe, Unconfirmed};
use headroom_model::base::code;
use headroom_model::model::PlatformId;

use crate::helpers::{has_problem, import_clusters, open, open_reading, status};

/// Three hosts of 128 GiB with a further column, and VMs of 8 GiB. If they are placed, the last host has none.
fn list(header: &str, cells: [&str; 3], vms: usize, is_placed: bool) -> String {
    let mut text = format!("Host,RAM (GB),Cores,{header}\n");
    for (number, cell) in (1..).zip(cells) {
        text += &format!("srv{number},128,32,{cell}\n");
    }
    text += if is_placed { "\nVM,RAM (GB),vCPU,Host\n" } else { "\nVM,RAM (GB),vCPU\n" };
    for number in 0..vms {
        let host = if is_placed { format!(",srv{}", number % 2 + 1) } else { String::new() };
        text += &format!("app{number},8,2{host}\n");
    }
    text
}

#[test]
fn an_empty_host_that_differs_is_questioned_if_the_result_depends_on_it() {
    for (header, cells) in [
        ("Status", ["Humming", "Humming", "Silent"]),
        ("State", ["Racked", "Cabled", "Boxed"]),
        ("Lifecycle", ["Commissioned", "Commissioned", "On loan"]),
        ("Einsatz", ["Rechenzentrum", "Rechenzentrum", "Keller"]),
    ] {
        let needed = list(header, cells, 20, true);
        assert_eq!(status(&open(&needed).plan), Unconfirmed, "{header}");
        assert_eq!(status(&open_reading(&needed, header, "ignore").plan), Safe, "{header}");
        let spare = open(&list(header, cells, 8, true));
        assert_eq!(status(&spare.plan), Safe, "{header}");
        assert!(!has_problem(&spare, code::DOUBTFUL_HOST), "{header}");
        assert_eq!(status(&open(&list(header, cells, 30, true)).plan), NotSafe, "{header}");
    }
}

#[test]
fn without_a_placement_unread_states_and_appliances_are_questioned() {
    for (header, cells, asks) in [
        ("Status", ["Humming", "Humming", "Silent"], true),
        ("Status", ["Humming"; 3], false),
        ("OS", ["Rocky 9", "Rocky 9", "OPNsense 24"], true),
        ("Model", ["R650", "R650", "Synology RS1221"], true),
        ("OS", ["Rocky 9", "Rocky 9", "Debian 12"], false),
        ("Storage", ["Ceph", "Ceph", "TrueNAS"], false),
    ] {
        let opened = open(&list(header, cells, 20, false));
        assert_eq!(has_problem(&opened, code::DOUBTFUL_HOST), asks, "{cells:?}");
    }
    let opened = open(&list("OS", ["Proxmox VE 8", "Proxmox VE 8", "TrueNAS"], 20, false));
    assert_eq!((opened.plan.platform, status(&opened.plan)), (PlatformId::Proxmox, Unconfirmed));
}

#[test]
fn the_hardware_of_a_spare_host_raises_no_question() {
    let columns = [
        ("Model", ["PowerEdge R740", "PowerEdge R740", "ProLiant DL380"]),
        ("Model", ["R640", "R650", "R660"]),
        ("Vendor", ["Dell", "Dell", "Lenovo"]),
        ("Manufacturer", ["HPE", "Dell", "HPE"]),
        ("Hardware", ["Supermicro", "Supermicro", "Fujitsu"]),
        ("CPU model", ["Xeon Gold 6230", "Xeon Gold 6230", "Xeon Silver 4314"]),
        ("OS", ["Debian 12", "Debian 12", "Debian 13"]),
        ("OS", ["Windows Server 2022", "Windows Server 2022", "Windows Server 2022"]),
        ("Operating system", ["Rocky 9.3", "Rocky 9.3", "Rocky 9.4"]),
        ("Serial number", ["CZ2041", "CZ2042", "J9KD3X"]),
        ("Serial", ["8HX2", "QP71", "ZZ09"]),
        ("Service tag", ["B7TT2", "B7TT3", "GH41L"]),
        ("Asset tag", ["IT-0041", "IT-0042", "INV-7"]),
        ("Rack", ["A1", "A1", "B2"]),
        ("Rack position", ["U10", "U12", "U30"]),
        ("Slot", ["top", "top", "bottom"]),
        ("IP address", ["10.0.0.1", "10.0.0.2", "10.0.1.9"]),
        ("iLO", ["ilo-a", "ilo-b", "ilo-c"]),
        ("MAC", ["aa:01", "aa:02", "bc:9f"]),
        ("FQDN", ["srv1.example", "srv2.example", "srv3.lab.example"]),
        ("BIOS", ["U30 v2.8", "U30 v2.8", "A43 v1.2"]),
        ("Firmware", ["2.19.1", "2.19.1", "2.21.0"]),
        ("Warranty", ["2027-05", "2027-05", "expired"]),
        ("Purchased", ["2021-03-01", "2021-03-01", "2025-09-15"]),
        ("Owner", ["IT", "IT", "IT"]),
        ("Cost center", ["4100", "4100", "4200"]),
        ("NICs", ["2x 10GbE", "2x 10GbE", "4x 25GbE"]),
        ("TPM", ["yes", "yes", "no"]),
        ("Patch group", ["A", "B", "C"]),
        ("Contact", ["ops@example.org", "ops@example.org", ""]),
    ];
    for (header, cells) in columns {
        for is_placed in [true, false] {
            let opened = open(&list(header, cells, 20, is_placed));
            assert!(opened.plan.hosts.iter().all(|host| host.memory.kib() > 0), "{header}");
            assert_eq!(status(&opened.plan), Safe, "{header}: {:?}", opened.problems);
        }
    }
}

#[test]
fn a_header_that_resembles_cluster_splits_nothing_unasked() {
    for (header, asks) in [
        ("Ceph pool", false),
        ("IP pool", false),
        ("Cluster network", false),
        ("License pool", true),
    ] {
        let text = list(header, ["blue", "blue", "green"], 8, true);
        assert_eq!(import_clusters(&[("", &text)]).clusters.len(), 1, "{header}");
        assert_eq!(has_problem(&open(&text), code::UNCLEAR_CLUSTERS), asks, "{header}");
    }
}

#[test]
fn a_column_of_products_does_not_name_the_hosts() {
    for cells in
        [["Incus"; 3], ["libvirt"; 3], ["Proxmox", "Proxmox", "PVE 9"], ["KVM", "-", "KVM"]]
    {
        let text = list("Hypervisor", cells, 8, false).replacen("Host,", "Hostname,", 1);
        let names = Vec::from_iter(open(&text).plan.hosts.into_iter().map(|host| host.name));
        assert_eq!(names, ["srv1", "srv2", "srv3"], "{cells:?}");
    }
}

const VMS: &str = "\n| VM | RAM | vCPU |\n|---|---|---|\n| a | 40 GB | 2 |\n| b | 40 GB | 2 |\n";

#[test]
fn emphasis_inside_a_cell_changes_nothing() {
    let hosts = "| Node | Cores | RAM |\n|---|---|---|\n| **pve1** _(old)_ | 2*8 | **64 GB** (used: 40) |\n\
                 | `pve2` | *16* | __64 GB__ |\n";
    let plain = "| Node | Cores | RAM |\n|---|---|---|\n| pve1 (old) | 2*8 | 64 GB (used: 40) |\n| pve2 | 16 | 64 GB |\n";
    let [marked, plain] = [hosts, plain].map(|hosts| open(&format!("{hosts}{VMS}")).plan);
    assert_eq!((marked.hosts.len(), &marked), (2, &plain));
}

#[test]
fn a_failure_that_an_unread_host_could_prevent_gets_no_verdict_and_no_advice() {
    for rows in ["| pve1 | 16 | 64 GB |\n| pve2 | 16 | 64 GB |\n", "| pve1 | 16 | 128 GB |\n"] {
        let hosts =
            format!("| Node | Cores | RAM |\n|---|---|---|\n{rows}| pve3 | 16 | plenty |\n");
        let plan = open(&format!("{hosts}{VMS}")).plan;
        let analysis = analyze(&plan);
        let overview = analysis.overview().unwrap();
        assert_eq!(overview.status(), Unconfirmed);
        assert!(overview.second_plan().is_none() && overview.free_steps().is_none());
    }
}

#[test]
fn a_list_of_addresses_does_not_block_the_hardware() {
    let text = "| VM | IP | Purpose |\n|---|---|---|\n| dns | 192.0.2.5 | names |\n\n\
                | Node | Cores | RAM |\n|---|---|---|\n| n1 | 8 | 64 GB |\n| n2 | 8 | 64 GB |\n";
    assert_eq!(open(text).plan.hosts.len(), 2);
}

#[test]
fn the_printed_reading_opens_a_table_with_cpu_models() {
    let text = "Shelf,CPU,RAM\ntop,2x E5-2680v3,128 GB DDR4\nlow,1x X5670,96 GB DDR3\n";
    assert_eq!(open_reading(text, "Shelf", "hosts").plan.hosts.len(), 2);
}

#[test]
fn a_cell_that_has_swallowed_rows_leaves_the_inventory_unconfirmed() {
    let hosts = "Host,RAM (GB),Cores\nh1,64,8\nh2,64,8\n\nVM,RAM (GB),vCPU,Remark\n";
    for (rows, is_swallowed) in [
        ("a,4,2,\"5 inch\nb,4,2,fine\nc,4,2,disk\"\n", true),
        ("a,4,2,\"old\nb,4,2,new\"\n", true),
        ("a,4,2,\"first line\nsecond line, with a comma\"\n", false),
        ("a,4,2,\"Roles:\nweb, mail, files, print\"\n", false),
    ] {
        let opened = open(&format!("{hosts}{rows}"));
        assert_eq!(has_problem(&opened, code::INCOMPLETE), is_swallowed, "{rows}");
    }
}
