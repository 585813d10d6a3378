//! Inventories of several files: separate rules, a VM in two tables, and disabled HA.

use headroom_import::{Opened, leaves_rows_out};
use headroom_model::model::HostState;

use test_support::inventories::{codes, open_with_form, plan_lines};
use test_support::wording;

const HOSTS: &str = "Name,ConnectionState,PowerState,NumCpu,CpuTotalMhz,MemoryTotalGB,Parent\n\
                     k1,Connected,PoweredOn,24,60000,192,Prod\nk2,Connected,PoweredOn,24,60000,192,Prod\n";
const VMS: &str = "Name,PowerState,NumCpu,MemoryGB,VMHost,Id\n\
                   ora,PoweredOn,4,64,k1,VirtualMachine-vm-1\nweb,PoweredOn,2,8,k2,VirtualMachine-vm-2\n";

/// Imports `HOSTS`, `VMS` and a third file.
fn import_with_file(extra_file: &str) -> Opened {
    open_with_form(&[("hosts.csv", HOSTS), ("vms.csv", VMS), ("more", extra_file)], "")
}

/// Silently dropping a rule could hide that a host is a single point of failure.
#[test]
fn reports_rule_with_unlisted_members() {
    let rule = "Name,Cluster,Enabled,Type,VMGroup,VMHostGroup\nlicence,Prod,True,MustRunOn,oracle,licensed\n";
    let imported = import_with_file(rule);
    assert!(codes(&imported).contains(&"E3418".to_owned()), "{:#?}", imported.problems);
}

#[test]
fn reads_openstack_anti_affinity_groups() {
    let servers = r#"[{"ID":"sa","Name":"a","Status":"ACTIVE","Networks":{},"Image":"u","Flavor":"f","Host":"c1"},
        {"ID":"sb","Name":"b","Status":"ACTIVE","Networks":{},"Image":"u","Flavor":"f","Host":"c2"}]"#;
    let flavors =
        r#"[{"ID":"1","Name":"f","RAM":16384,"Disk":40,"Ephemeral":0,"VCPUs":8,"Is Public":true}]"#;
    let hosts = r#"[{"ID":"1","Hypervisor Hostname":"c1","State":"up","vCPUs":32,"Memory MB":131072},
        {"ID":"2","Hypervisor Hostname":"c2","State":"up","vCPUs":32,"Memory MB":131072}]"#;
    let groups = r#"[{"ID":"g1","Name":"ha-db","Policy":"anti-affinity","Members":"sa, sb"}]"#;
    let imported =
        open_with_form(&[("s", servers), ("f", flavors), ("h", hosts), ("g", groups)], "");
    let anti_affinity = imported.plan.vms.iter().map(|vm| vm.anti_affinity.as_deref());
    assert_eq!(anti_affinity.collect::<Vec<_>>(), [Some("ha-db"); 2], "{:#?}", imported.problems);
}

#[test]
fn possible_owners_of_a_failover_cluster_are_read() {
    let hosts = "ComputerName,LogicalProcessorCount,MemoryCapacity,Name\nHV1,32,137438953472,HV1\nHV2,32,137438953472,HV2\n";
    let vms = "VMName,State,ProcessorCount,MemoryStartup,MemoryAssigned,IsClustered,ComputerName\nSQL,Running,4,8589934592,8589934592,True,HV1\n";
    let owners = r#"[{"ClusterObject":{"Name":"Virtual Machine SQL","OwnerGroup":"SQL"},"OwnerNodes":[{"Name":"HV1"}]}]"#;
    let imported = open_with_form(&[("h", hosts), ("v", vms), ("o", owners)], "");
    assert_eq!(imported.plan.vms[0].possible_owners, ["HV1"], "{:#?}", imported.problems);
}

/// Two exports of one vCenter from different days have the same VMs, of which some have moved or grown.
#[test]
fn merges_vm_that_appears_in_two_exports() {
    let _wording = wording::snapshot!();
    let later_export = VMS.replace("64,k1", "96,k2");
    let imported =
        open_with_form(&[("a.csv", HOSTS), ("b.csv", VMS), ("c.csv", &later_export)], "");
    assert!(
        plan_lines(&imported.plan).contains("ora 96 GiB 4 vCPU on k1\nweb 8 GiB 2 vCPU on k2\n")
    );
    wording::check_problem(&imported.problems, 3205, &["ora", "b.csv", "c.csv"]);
}

#[test]
fn flags_cluster_with_ha_disabled() {
    let clusters = "Name,HAEnabled,HAAdmissionControlEnabled,HAFailoverLevel\nProd,False,False,0\n";
    let imported = import_with_file(clusters);
    assert!(codes(&imported).contains(&"E3431".to_owned()), "{:#?}", imported.problems);
    assert!(imported.problems.iter().any(leaves_rows_out));
    let ha_enabled = import_with_file(&clusters.replacen("Prod,False", "Prod,True", 1));
    assert!(!codes(&ha_enabled).contains(&"E3431".to_owned()));
}

#[test]
fn recognizes_cmdb_types_and_states() {
    let table = "Name;Objekttyp;CPU-Kerne;Arbeitsspeicher;Status\nk1;Virtueller Host;24;192 GB;Aktiv\n\
                k2;Virtueller Host;24;192 GB;Decommissioning\nweb;Virtuelle Maschine;8;64 GB;Aktiv\n";
    let imported = open_with_form(&[("cmdb", table)], "");
    let states: Vec<HostState> = imported.plan.hosts.iter().map(|host| host.state).collect();
    assert_eq!(states, [HostState::InService, HostState::Offline]);
    assert_eq!(imported.plan.vms.len(), 1);
}
