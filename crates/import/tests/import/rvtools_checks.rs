//! Tests how the totals, devices and versions in an RVTools export affect the checks. The export is
//! model-written.

use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::link;
use headroom_import::Options;
use headroom_model::model::CheckKind::{Cpu, Ha, Inventory, Rules, Storage};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::units::{BitRate, Megahertz};
use headroom_output::import::open_each;
use test_support::inventories::{open_with_form, sources};

use crate::import_notes::{apply_edits, summary};

/// The sheets vInfo, vHost, vCluster, vDatastore, vDisk, vCD, vNetwork, vPort, dvSwitch and vNIC.
/// Cluster A is healthy, and cluster B has no VMs.
const SHEETS: [&str; 10] = [
    "VM,Powerstate,Template,CPUs,Memory,Path,Cluster,Host,VM ID,Cluster rule(s),Cluster rule name(s)
db,poweredOn,False,2,8192,[san] db.vmx,A,e1,vm-1,Anti Affinity,apart
web,poweredOn,False,2,4096,[san] web.vmx,A,e2,vm-2,Anti Affinity,apart
old,poweredOff,False,2,2048,[san] old.vmx,A,e1,vm-3,,",
    "Host,Cluster,# Cores,Cores per CPU,Speed,# Memory,# VMs total,# VMs,vRAM,CPU usage %,ESX Version
e1,A,16,8,2000,131072,40,1,8192,11,VMware ESXi 8.0.2
e2,A,16,8,2000,131072,1,1,4096,11,VMware ESXi 8.0.2
e3,A,16,8,2000,131072,0,0,0,11,VMware ESXi 8.0.2
f1,B,16,8,2000,65536,0,0,0,1,VMware ESXi 7.0.3
f2,B,16,8,2000,65536,0,0,0,1,VMware ESXi 8.0.2",
    "Name,NumHosts,HA enabled,Failover Level,Host monitoring\nA,3,True,1,enabled",
    "Name,Accessible,Capacity MiB,# Hosts,Hosts
san,True,900000,3,\"e1, e2, e3\"
pair,True,900000,2,\"e1, e3\"
foreign,True,900000,2,\"e1, f1\"
own,True,900000,1,e1",
    "VM,Raw,Disk Mode,Path,VM ID\ndb,False,persistent,[san] data.vmdk,vm-1",
    "VM,Device Node,Connected,Starts Connected,Device Type,VM ID\ndb,CD 1,False,False,ISO [own] \
     a.iso,vm-1",
    "VM,Network,Switch,Connected,VM ID\ndb,Edge,dvs,True,vm-1\ndb,Edge,vSwitch0,False,vm-1",
    "Host,Port Group,Switch,VLAN\ne1,Edge,vSwitch0,7\ne1,Pair,vSwitch0,8\ne3,Pair,vSwitch1,8",
    "Switch,Max Ports,Host members\ndvs,512,\"e3, e2, e1\"",
    "Host,Network Device,Speed\ne1,vmnic0,25000\ne2,vmnic0,1000\ne2,vmnic1,0\nf1,vmnic0,25000",
];

/// Imports `SHEETS` with these `(from, to)` edits, and returns the plans of clusters A and B.
#[track_caller]
fn plans(edits: &[(&str, &str)]) -> Vec<Plan> {
    let sheets = apply_edits(&SHEETS, edits);
    let files: Vec<_> = sheets.iter().map(|text| ("export", text.as_str())).collect();
    let imported = open_each(&sources(&files).unwrap(), &Options::default()).unwrap();
    imported.clusters.into_iter().map(|cluster| cluster.opened.unwrap().plan).collect()
}

#[test]
fn each_cluster_has_its_own_version_link_speed_and_rules() {
    let plans = plans(&[]);
    let (a, b) = (&plans[0], &plans[1]);
    assert_eq!(summary(a).status, SummaryStatus::Safe, "{:#?}", summary(a));
    assert_eq!((a.platform, b.platform), (PlatformId::Vsphere8, PlatformId::Vsphere7));
    assert_eq!(
        (a.network.link_speed, b.network.link_speed),
        (Some(BitRate::from_gigabits(1)), Some(BitRate::from_gigabits(25)))
    );
    assert_eq!(a.vms[1].anti_affinity.as_deref(), Some("apart"));
}

#[test]
fn each_fault_affects_one_check_in_one_cluster() {
    for (from, to, check, state) in [
        ("40,1,8192", "40,9,8192", Inventory, Unconfirmed),
        ("40,1,8192", "40,2,32768", Inventory, Unconfirmed),
        ("A,3,True", "A,4,True", Inventory, Unconfirmed),
        ("A,e2,", "A,e9,", Inventory, Unconfirmed),
        ("11,VMware", "80,VMware", Cpu, Unconfirmed),
        ("4096,11,", "4096,#N/A,", Cpu, Unconfirmed),
        ("1,enabled", "1,disabled", Ha, Fail),
        ("[san] data", "[own] data", Storage, Unconfirmed),
        ("[san] data", "[foreign] data", Storage, Fail),
        ("san,True", "san,False", Storage, Unconfirmed),
        ("False,persistent", "True,persistent", Storage, Unconfirmed),
        ("False,ISO", "True,ISO", Storage, Unconfirmed),
        ("vSwitch0,False", "vSwitch0,True", Rules, Unconfirmed),
        ("e3, e2, e1", "e1", Rules, Unconfirmed),
        ("Anti Affinity", "VM to host", Rules, Unconfirmed),
        ("A,e2,", "A,e1,", Rules, Unconfirmed),
    ] {
        let plans = plans(&[(from, to)]);
        let concerns: Vec<_> =
            summary(&plans[0]).concerns().map(|concern| (concern.kind, concern.state)).collect();
        assert_eq!(concerns, [(check, state)], "{to}");
        assert_eq!(summary(&plans[1]).status, SummaryStatus::NotApplicable, "{to}");
    }
}

#[test]
fn a_vm_restarts_only_where_its_disks_and_networks_are() {
    for edit in
        [("[san] data", "[pair] data"), ("Edge,dvs", "Pair,vSwitch0"), ("e3, e2, e1", "e3, e1")]
    {
        assert_eq!(plans(&[edit])[0].vms[0].storage_hosts, ["e1", "e3"], "{edit:?}");
    }
}

#[test]
fn a_vm_is_bound_to_the_only_host_with_its_datastore_or_network() {
    assert!(!plans(&[])[0].vms[0].is_bound());
    for edit in [
        ("[san] data", "[own] data"),
        ("[san] db", "[foreign] db"),
        ("False,ISO", "True,ISO"),
        ("vSwitch0,False", "vSwitch0,True"),
    ] {
        let mut plan = plans(&[edit]).remove(0);
        assert!(plan.vms[0].is_bound_by_access(), "{edit:?}");
        plan.import_notes.clear();
        assert_eq!(summary(&plan).state(Ha), Fail, "{edit:?}");
    }
}

#[test]
fn a_cluster_whose_hosts_report_vms_is_not_empty() {
    let plans = plans(&[("65536,0,0", "65536,1,1")]);
    assert_eq!(summary(&plans[1]).status, SummaryStatus::Unconfirmed);
}

#[test]
fn a_stopped_vm_matters_only_if_the_plan_counts_it() {
    for (edit, check) in [(("[san] old", "[own] old"), Storage), (("2,2048", "2,0"), Inventory)] {
        let mut plan = plans(&[edit]).remove(0);
        assert_eq!(summary(&plan).status, SummaryStatus::Safe);
        plan.policy.count_stopped = Some(true);
        assert_eq!(summary(&plan).state(check), Unconfirmed);
    }
}

#[test]
fn host_product_overrides_platform_of_export_format() {
    let plans = plans(&[("11,VMware ESXi 8.0.2", "11,Microsoft Windows Server 2019")]);
    assert_eq!(
        (plans[0].platform, plans[1].platform),
        (PlatformId::HyperV2019, PlatformId::Vsphere7)
    );
}

#[test]
fn a_guessed_platform_qualifies_the_headline_until_one_is_chosen() {
    let mut plan = link::anonymized(&plans(&[("ESX Version", "Other")])[0]);
    assert!(summary(&plan).headline.contains("vSphere 8"));
    plan.set_platform(PlatformId::Vsphere8);
    assert!(!summary(&plan).headline.contains("vSphere 8"));
}

#[test]
fn an_empty_ha_state_in_a_proxmox_report_means_no_ha() {
    let nodes =
        "Node,Cores,Memory GB,Pve Version\np1,8,64,pve-manager/8.4.1\np2,8,64,pve-manager/8.4.1";
    let guests = "Name,Node,Ha State,vCPUs,Memory GB\na,p1,started,2,4\nb,p2,,2,4";
    let plan = open_with_form(&[("nodes", nodes), ("guests", guests)], "").plan;
    assert_eq!(plan.platform, PlatformId::Proxmox);
    assert!(plan.vms[0].highly_available && !plan.vms[1].highly_available);
    assert!(summary(&plan).state(Inventory).is_acceptable());
}

#[test]
fn vms_without_names_are_numbered() {
    let table = "VM Power,VM CPU,VM MEM (GB)\nPoweredOn,2,4\nPoweredOn,2,4\nPoweredOff,4,8";
    let plan = open_with_form(&[("vms", table)], "").plan;
    assert_eq!((plan.vms.len(), &*plan.vms[2].name), (3, "VM in row 4"));
}

#[test]
fn repeated_hosts_with_vcpus_are_vms_without_names() {
    let hosts = "Host,Cores,Memory (GiB)\na,16,128\nb,16,128";
    for vms in
        ["Memory (GiB),vCPUs,Host\n8,2,a\n8,2,b\n8,2,b", "Node,vCPU,RAM GB\na,2,4\nb,2,8\nb,4,16"]
    {
        let plan = open_with_form(&[("one", hosts), ("two", vms)], "").plan;
        assert_eq!((plan.host_count(), plan.vm_count()), (2, 3), "{vms}");
        assert_eq!(plan.hosts[1].memory, headroom_model::units::Memory::from_gib(128));
        assert_eq!(plan.vms[2].current_hosts, ["b"]);
    }
}

#[test]
fn cpu_load_is_a_snapshot_or_a_peak() {
    let load =
        |plan: &Plan| (plan.policy.cpu_load.map(Megahertz::mhz), plan.policy.cpu_load_is_peak);
    assert_eq!(load(&plans(&[])[0]), (Some(10_560), None));
    let peaks = "Host,Peak CPU %,Peak CPU (GHz),Average CPU %,Average CPU (GHz)\ne1,50,16,25,8\ne2,25,8,5,1.6";
    let files = [
        ("hosts", "Host,Memory (GiB),Cores,Clock (GHz)\ne1,64,16,2\ne2,64,16,2"),
        ("vms", SHEETS[0]),
        ("peaks", peaks),
    ];
    assert_eq!(load(&open_with_form(&files, "").plan), (Some(24_000), Some(true)));
}

#[test]
fn host_load_is_split_in_proportion_to_vm_loads() {
    let hosts = "Host,Memory (GiB),Cores,Clock (GHz),CPU usage %\ne1,64,10,2,30\ne2,64,10,2,10";
    for loads in [
        "VM,Sockets,Cores p/s,Reservation,Overall,VM ID\ndb,1,2,0,3000,vm-1\nweb,1,2,0,1000,vm-2\nold,1,2,0,0,vm-3",
        "VM Name,Peak vCPU %,Peak vCPU (GHz),Average vCPU (GHz)\ndb,75,3,1\nweb,25,1,1\nold,0,0,0",
    ] {
        let plan =
            open_with_form(&[("hosts", hosts), ("vms", SHEETS[0]), ("loads", loads)], "").plan;
        let vm_loads: Vec<_> = plan.vms.iter().map(|vm| vm.cpu_load.map(Megahertz::mhz)).collect();
        assert_eq!(vm_loads, [Some(3000), Some(1000), None], "{loads}");
        assert_eq!(plan.running_cpu_load(), Some(Megahertz::new(8000)));
        assert_eq!(plan.cpu_load_of_vms(&plan.vms[..1]), Some(Megahertz::new(6000)));
    }
}

#[test]
fn the_used_space_of_a_vm_on_vsan_excludes_its_copies() {
    let vms =
        "VM,Powerstate,Template,CPUs,Memory,Path,Total disk capacity MiB,Provisioned MiB,In Use MiB
a,poweredOn,False,2,4096,[pool] a.vmx,1000,2100,1800
b,poweredOn,False,2,4096,[san] b.vmx,1000,1100,1050";
    let datastores = "Name,Accessible,Capacity MiB,# Hosts,Type\npool,True,900000,3,vsan\nsan,True,900000,3,VMFS";
    let plan = open_with_form(&[("vms", vms), ("stores", datastores)], "").plan;
    let used_mib = |index: usize| plan.vms[index].disk_used.unwrap().bytes() >> 20;
    assert_eq!((used_mib(0), used_mib(1)), (1800 * 1000 / 2100, 1050));
}

#[test]
fn a_host_table_names_a_platform_version() {
    let hosts =
        "Host,Memory (GiB),Cores,Product\nx1,64,16,XenServer 9.0.0\nx2,64,16,XenServer 9.0.0";
    assert_eq!(open_with_form(&[("hosts", hosts)], "").plan.platform_key(), "xenserver-9");
}

#[test]
fn only_accessible_shared_datastores_add_free_space() {
    let vms = "VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,In Use MiB,Cluster,Host\ndb,poweredOn,False,2,8192,90000,10000,A,e1";
    let hosts = "Host,Cluster,# Cores,Cores per CPU,# Memory\ne1,A,16,8,131072\ne2,A,16,8,131072";
    let datastores = "Name,Accessible,Capacity MiB,Free %,Free MiB,Hosts
san,True,900000,3,31000,\"e1, e2\"
lost,False,900000,50,450000,\"e1, e2\"
own,True,900000,50,450000,e1";
    let plan = open_with_form(&[("vms", vms), ("hosts", hosts), ("stores", datastores)], "").plan;
    assert_eq!(
        headroom_analysis::analysis::Analysis::new(
            &plan,
            headroom_model::settings::Effort::THOROUGH
        )
        .overview()
        .unwrap()
        .best_placement()
        .bound
        .at_most,
        3
    );
}

#[test]
fn only_fully_automated_drs_rearranges_after_a_failure() {
    use headroom_model::model::AfterFailure::{Rearrange, RestartOnly};
    for (cells, expected) in [
        ("True,fullyAutomated", Some(Rearrange)),
        ("True,manual", Some(RestartOnly)),
        ("False,fullyAutomated", Some(RestartOnly)),
        (",", None),
    ] {
        let sheet = format!(
            "Host monitoring,DRS enabled,DRS default VM behavior\nA,3,True,1,enabled,{cells}"
        );
        let plans = plans(&[("Host monitoring\nA,3,True,1,enabled", &sheet)]);
        assert_eq!(plans[0].policy.after_failure, expected, "{cells}");
    }
}

#[test]
fn clusters_that_mount_one_datastore_are_marked() {
    let shares_space = |hosts: &str| {
        let stores = format!("# Hosts,Hosts,Free MiB\nsan,True,900000,3,\"{hosts}\",50000");
        let plans = plans(&[("# Hosts,Hosts\nsan,True,900000,3,\"e1, e2, e3\"", &stores)]);
        assert_eq!(summary(&plans[0]).status, SummaryStatus::Safe);
        plans[0].import_notes.iter().any(|note| note.code == Some(3447))
    };
    assert!(shares_space("e1, e2, e3, f1, f2"));
    assert!(!shares_space("e1, e2, e3"));
}

#[test]
fn a_mount_point_does_not_hide_the_datastore_of_a_disk() {
    let plans = plans(&[(
        "Path,VM ID\ndb,False,persistent,[san] data.vmdk",
        "Disk Path,Path,VM ID\ndb,False,persistent,/data,[own] data.vmdk",
    )]);
    assert!(plans[0].vms[0].is_bound());
    assert_eq!(summary(&plans[0]).state(Storage), Unconfirmed);
}
