//! Details that would make an unsafe cluster look safe if they were ignored.

use headroom_import::leaves_rows_out;
use headroom_model::model::VmMemory;
use headroom_model::units::Memory;

use test_support::inventories::{open_with_form, plan_lines};

const HOSTS: &str = "Host;RAM (GB);Cores\na;128;32\nb;128;32\n\n";

/// Whether the import reports missing or ambiguous data, so that a verdict may not apply to the
/// real cluster.
#[track_caller]
fn is_flagged(table: &str) -> bool {
    open_with_form(&[("list.csv", table)], "").problems.iter().any(leaves_rows_out)
}

/// Imports `HOSTS` followed by this table, and returns a one-line summary of the VMs.
#[track_caller]
fn vm_summary(table: &str) -> String {
    let imported = open_with_form(&[("list.csv", &format!("{HOSTS}{table}"))], "ranges=on");
    let summary = plan_lines(&imported.plan);
    let vms = summary.lines().filter(|line| line.contains("vCPU"));
    vms.collect::<Vec<_>>().join("; ")
}

#[test]
fn hostname_column_is_vm_name_if_host_column_exists() {
    assert_eq!(
        vm_summary("Hostname;vCPU;RAM (GB);Host\nsql1;8;100;a\nsql2;8;100;b\n"),
        "sql1 100 GiB 8 vCPU on a; sql2 100 GiB 8 vCPU on b"
    );
}

#[test]
fn reads_combined_host_and_vm_rows_with_duplicate_headers() {
    let table = "Host;RAM (GB);Cores;VM;vCPU;RAM (GB)\nh1;256;32;a;2;16\nh1;256;32;b;2;8\nh2;256;32;c;2;16\n";
    let imported = open_with_form(&[("list.csv", table)], "");
    assert_eq!(
        plan_lines(&imported.plan),
        "h1 256 GiB 32 cores 2.5 GHz\nh2 256 GiB 32 cores 2.5 GHz\na 16 GiB 2 vCPU on h1\nb 8 GiB 2 vCPU on h1\n\
         c 16 GiB 2 vCPU on h2\n"
    );
}

#[test]
fn fills_down_cluster_column_for_hosts_and_vms() {
    let table = "Cluster;Host;RAM (GB);Cores\nProd;h1;128;32\n;h2;128;32\nTest;t1;128;32\n;t2;128;32\n\n\
                Cluster;VM;vCPU;RAM (GB)\nProd;p1;2;16\n;p2;2;100\nTest;x1;2;16\n;x2;2;16\n";
    let files = [("list.csv", table)];
    let form = test_support::inventories::form_for_cluster(&files, "Prod", "");
    let imported = open_with_form(&files, &form);
    let names = imported.plan.vms.iter().map(|vm| vm.name.as_str());
    assert_eq!(names.collect::<Vec<_>>(), ["p1", "p2"]);
}

#[test]
fn one_row_may_name_several_vms() {
    assert_eq!(
        vm_summary("VM;vCPU;RAM\nweb1, web2;2;8 GB\n"),
        "web1 8 GiB 2 vCPU; web2 8 GiB 2 vCPU"
    );
    assert_eq!(vm_summary("VM;vCPU;RAM\nweb x3;2;8 GB\n"), "3 × web x3 8 GiB 2 vCPU");
}

#[test]
fn startup_and_maximum_columns_imply_dynamic_memory() {
    let table = format!("{HOSTS}VM;vCPU;Startup RAM;Maximum RAM\nv1;2;16 GB;100 GB\n");
    let imported = open_with_form(&[("list.csv", &table)], "");
    let VmMemory::Dynamic { startup, maximum, .. } = imported.plan.vms[0].memory else {
        panic!("{:?}", imported.plan.vms[0]);
    };
    assert_eq!((startup, maximum), (Memory::from_gib(16), Memory::from_gib(100)));
}

#[test]
fn reads_localized_unit_names() {
    for unit in ["Gio", "GByte", "Gigabyte"] {
        assert_eq!(vm_summary(&format!("VM;vCPU;RAM\nv;2;16 {unit}\n")), "v 16 GiB 2 vCPU");
    }
}

#[test]
fn flags_input_that_may_hide_vms_or_rules() {
    for vm_table in [
        "VM;vCPU;RAM (GB)\nv1;2;16\n\nAppliance;vCPU;RAM (GB)\nfw1;8;100\nfw2;8;100\n",
        "VM;vCPU;RAM\nv1;2;4096\nv2;2;4096\nv3;2;4096\nsql1;8;128\nsql2;8;128\n",
        "VM;vCPU;RAM (GB);Host;Datastore\nv1;2;16;a;local\nv2;2;16;b;SAN\n",
        "VM;vCPU;RAM (GB);Path\nv1;2;16;D:\\VMs\\v1\nv2;2;16;C:\\ClusterStorage\\Volume1\\v2\n",
        "VM;vCPU;RAM (GB);Remark\nv1;2;16;keep apart from v2\nv2;2;16;\n",
    ] {
        assert!(is_flagged(&format!("{HOSTS}{vm_table}")), "{vm_table}");
    }
    for vm_table in [
        "VM;vCPU;RAM (GB);GPU\nv1;2;16;keine\n",
        "VM;vCPU;RAM (GB);Remark\nv1;2;16;moved with v2 in May\nv2;2;16;\n",
        "VM;vCPU;RAM (GB);Host;Datastore\nv1;2;16;a;san-1\nv2;2;16;b;san-2\n",
    ] {
        assert!(!is_flagged(&format!("{HOSTS}{vm_table}")), "{vm_table}");
    }
}

#[test]
fn flags_input_that_may_overstate_host_capacity() {
    const VMS: &str = "\nVM;vCPU;RAM (GB);Host\nv1;2;16;a\nv2;2;16;b\n";
    for hosts in [
        "Model;Count;RAM total (GB);Cores\nDL380;3;256;64\n",
        "Host;RAM (GB);Cores;OS\na;128;32;ESXi 8\nb;128;32;ESXi 8\nc;128;32;Ubuntu 22.04\n",
    ] {
        assert!(is_flagged(&format!("{hosts}{VMS}")), "{hosts}");
    }
    let zones = "Host;Zone;RAM (GB);Cores\na;LAN;128;32\nb;DMZ;128;32\n\n\
                 VM;Zone;vCPU;RAM (GB);Host\nv1;LAN;2;16;a\nv2;DMZ;2;16;b\n";
    assert_eq!(open_with_form(&[("list.csv", zones)], "").plan.open_labels(), ["Zone"]);
    let high_usage = "Host;RAM (GB);RAM in use (GB);Cores\na;128;110;32\nb;128;110;32\n";
    assert!(is_flagged(&format!("{high_usage}{VMS}")));
    let low_usage = "Host;RAM (GB);Memory usage %;Cores\na;128;20;32\nb;128;20;32\n";
    assert!(!is_flagged(&format!("{low_usage}{VMS}")));
    let firewall = "Host;RAM (GB);Cores;Firewall status\na;128;32;disabled\nb;128;32;disabled\nc;128;32;enabled\n";
    assert!(!is_flagged(&format!("{firewall}{VMS}")));
}
