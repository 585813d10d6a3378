//! Inventories of several files: separate rules, a VM in two tables, and disabled HA.

use headroom::format::import::{Opened, leaves_rows_out};
use headroom::model::HostState;

use test_support::inventories::{codes, lines, opened};
use test_support::wording;

const HOSTS: &str = "Name,ConnectionState,PowerState,NumCpu,CpuTotalMhz,MemoryTotalGB,Parent\n\
                     k1,Connected,PoweredOn,24,60000,192,Prod\nk2,Connected,PoweredOn,24,60000,192,Prod\n";
const VMS: &str = "Name,PowerState,NumCpu,MemoryGB,VMHost,Id\n\
                   ora,PoweredOn,4,64,k1,VirtualMachine-vm-1\nweb,PoweredOn,2,8,k2,VirtualMachine-vm-2\n";

fn with(more: &str) -> Opened {
    opened(
        &[("hosts.csv", HOSTS), ("vms.csv", VMS), ("more", more)],
        "",
    )
}

/// A rule that is lost may hide that a host cannot be.
#[test]
fn a_rule_whose_members_are_not_listed_is_said() {
    let rule = "Name,Cluster,Enabled,Type,VMGroup,VMHostGroup\nlicence,Prod,True,MustRunOn,oracle,licensed\n";
    let found = with(rule);
    assert!(
        codes(&found).contains(&"E3418".to_owned()),
        "{:#?}",
        found.problems
    );
}

#[test]
fn rules_of_other_clouds_keep_vms_apart() {
    let servers = r#"[{"ID":"sa","Name":"a","Status":"ACTIVE","Networks":{},"Image":"u","Flavor":"f","Host":"c1"},
        {"ID":"sb","Name":"b","Status":"ACTIVE","Networks":{},"Image":"u","Flavor":"f","Host":"c2"}]"#;
    let flavors =
        r#"[{"ID":"1","Name":"f","RAM":16384,"Disk":40,"Ephemeral":0,"VCPUs":8,"Is Public":true}]"#;
    let hosts = r#"[{"ID":"1","Hypervisor Hostname":"c1","State":"up","vCPUs":32,"Memory MB":131072},
        {"ID":"2","Hypervisor Hostname":"c2","State":"up","vCPUs":32,"Memory MB":131072}]"#;
    let groups = r#"[{"ID":"g1","Name":"ha-db","Policy":"anti-affinity","Members":"sa, sb"}]"#;
    let found = opened(
        &[("s", servers), ("f", flavors), ("h", hosts), ("g", groups)],
        "",
    );
    let apart = found.plan.vms.iter().map(|vm| vm.anti_affinity.as_deref());
    assert_eq!(
        apart.collect::<Vec<_>>(),
        [Some("ha-db"); 2],
        "{:#?}",
        found.problems
    );
}

#[test]
fn possible_owners_of_a_failover_cluster_are_read() {
    let hosts = "ComputerName,LogicalProcessorCount,MemoryCapacity,Name\nHV1,32,137438953472,HV1\nHV2,32,137438953472,HV2\n";
    let vms = "VMName,State,ProcessorCount,MemoryStartup,MemoryAssigned,IsClustered,ComputerName\nSQL,Running,4,8589934592,8589934592,True,HV1\n";
    let owners = r#"[{"ClusterObject":{"Name":"Virtual Machine SQL","OwnerGroup":"SQL"},"OwnerNodes":[{"Name":"HV1"}]}]"#;
    let found = opened(&[("h", hosts), ("v", vms), ("o", owners)], "");
    assert_eq!(
        found.plan.vms[0].possible_owners,
        ["HV1"],
        "{:#?}",
        found.problems
    );
}

/// Two exports of one vCenter from different days have the same VMs, of which some have moved or grown.
#[test]
fn a_vm_of_two_exports_is_one() {
    let _wording = wording::snapshot!();
    let later = VMS.replace("64,k1", "96,k2");
    let found = opened(&[("a.csv", HOSTS), ("b.csv", VMS), ("c.csv", &later)], "");
    assert!(lines(&found.plan).contains("ora 96 GiB 4 vCPU on k1\nweb 8 GiB 2 vCPU on k2\n"));
    wording::check_problem(&found.problems, 3205, &["ora", "b.csv", "c.csv"]);
}

#[test]
fn nothing_is_proved_where_ha_is_off() {
    let clusters = "Name,HAEnabled,HAAdmissionControlEnabled,HAFailoverLevel\nProd,False,False,0\n";
    let found = with(clusters);
    assert!(
        codes(&found).contains(&"E3431".to_owned()),
        "{:#?}",
        found.problems
    );
    assert!(found.problems.iter().any(leaves_rows_out));
    let on = with(&clusters.replacen("Prod,False", "Prod,True", 1));
    assert!(!codes(&on).contains(&"E3431".to_owned()));
}

#[test]
fn words_of_asset_lists_are_known() {
    let list = "Name;Objekttyp;CPU-Kerne;Arbeitsspeicher;Status\nk1;Virtueller Host;24;192 GB;Aktiv\n\
                k2;Virtueller Host;24;192 GB;Decommissioning\nweb;Virtuelle Maschine;8;64 GB;Aktiv\n";
    let found = opened(&[("cmdb", list)], "");
    let states: Vec<HostState> = found.plan.hosts.iter().map(|host| host.state).collect();
    assert_eq!(states, [HostState::InService, HostState::Offline]);
    assert_eq!(found.plan.vms.len(), 1);
}
