//! Cluster selection, and the resolution of host names in VM rows.
//!
//! Files are `(name, content)` pairs. A *form* has the options of the import dialog as a query
//! string, and `""` sets none. `plan_lines` prints one line per host and then one per VM, with 2.5
//! GHz as the default clock speed. `wording` compares messages with a snapshot.
//!
//! The tests expect these problems:
//!
//! - E3201: unsupported input.
//! - E3205: a duplicate name, which gets a number.
//! - E3308, E3313, E3314: local disks, several node groups and forthcoming instances in Ganeti.
//! - E3410: several clusters. It is an error if none is chosen, and a warning if they are merged.
//! - E3413: a VM's host cannot be identified.
//! - E3416: logical processors count as cores.

use headroom_import::{Choice, Kind, Options, Preview, detect_and_open_text};
use headroom_output::import::{open, preview};
use test_support::inventories::{
    MERGE_CLUSTERS, V_HOST, V_INFO, codes, form_for_cluster, open_with_form, plan_lines, sources,
};
use test_support::wording;

use crate::helpers::import_clusters;

/// Two Ganeti node groups with nodes, and an empty third. The instance `later` is forthcoming (not
/// yet created).
const GANETI: &str = "one|u1|preferred||\ntwo|u2|last_resort||\nempty|u3|unallocable||\n\n\
     a|8192|0|6144|9000|9000|4|N|u1\n\
     b|8192|0|8192|9000|9000|4|N|u1\n\
     c|8192|0|6144|9000|9000|4|N|u2\n\n\
     d|1024|9|1|running|Y|a|b|drbd|\n\
     e|1024|0|1|running|Y|a||ext|\n\
     p|2048|9|1|running|Y|c||plain|\n\
     later|2048|9|1|running|Y|c||ext||1||Y\n\n";

/// The preview's cluster choices as `(label, is selected)`. The last choice, which combines all
/// clusters, is recorded in the snapshot instead.
fn cluster_choices(import_preview: &Preview) -> Vec<(String, bool)> {
    let clusters = import_preview.controls.iter().find(|group| group.legend == "Cluster");
    let inputs = clusters.map_or(&[][..], |clusters| &clusters.inputs);
    let labels = inputs.iter().map(|input| match &input.choice {
        Choice::Either(_, is_chosen) => (input.label.clone(), *is_chosen),
        _ => unreachable!("one of the clusters is chosen"),
    });
    let mut labels: Vec<(String, bool)> = labels.collect();
    if let Some((last, _)) = labels.pop() {
        wording::record(&last);
    }
    labels
}

/// The labels of the clusters that the preview offers. Asserts that none is preselected.
fn offered_clusters(files: &[(&str, &str)]) -> Vec<String> {
    let import_preview = preview(&sources(files).unwrap(), &Options::default(), None);
    let labels = cluster_choices(&import_preview);
    assert!(labels.iter().all(|(_, is_chosen)| !is_chosen));
    labels.into_iter().map(|(label, _)| label).collect()
}

/// Each cluster's label and the text summary of its plan.
fn plans(files: &[(&str, &str)]) -> Vec<(String, String)> {
    let clusters = import_clusters(files).clusters.into_iter();
    clusters.map(|entry| (entry.cluster.label, plan_lines(&entry.opened.unwrap().plan))).collect()
}

#[test]
fn node_groups_of_ganeti_are_clusters() {
    let _wording = wording::snapshot!();
    let files = [("cluster.data", GANETI)];
    let sources = sources(&files).unwrap();
    let (first_label, second_label) = ("one: 2 hosts, 2 VMs", "two: 1 host, 1 VM");
    assert_eq!(offered_clusters(&files), [first_label, second_label]);
    let error = open(&sources, &Options::default(), None).unwrap_err();
    assert_eq!(error.code.to_string(), "E3410");
    let combined = open_with_form(&files, MERGE_CLUSTERS);
    assert_eq!(codes(&combined), ["E3313", "E3308", "E3314"]);
    wording::record(&combined.plan.name);
    assert_eq!(combined.plan.vms[1].possible_owners, ["a", "b"]);

    let form = form_for_cluster(&files, "one", "stopped=on");
    let first = open_with_form(&files, &form);
    assert_eq!(
        plan_lines(&first.plan),
        "a 8 GiB 4 cores 2.5 GHz\nb 8 GiB 4 cores 2.5 GHz\nd 1 GiB 1 vCPU on a\ne 1 GiB 1 vCPU on a\n"
    );
    assert_eq!(codes(&first), [""; 0], "only this group's problems apply");
    wording::record(&first.plan.name);
    assert!(first.plan.vms[1].possible_owners.is_empty());
    let import_preview = preview(&sources, &Options::from_form(&form), None);
    let chosen = [(first_label.to_owned(), true), (second_label.to_owned(), false)];
    assert_eq!(cluster_choices(&import_preview), chosen);

    let second = open_with_form(&files, &form_for_cluster(&files, "two", "stopped=on"));
    assert_eq!(plan_lines(&second.plan), "c 8 GiB 4 cores 2.5 GHz\np 2 GiB 1 vCPU on c\n");
    assert_eq!(codes(&second), ["E3308", "E3314"]);
    let per_cluster = import_clusters(&files).clusters.into_iter();
    let per_cluster: Vec<_> = per_cluster.map(|entry| entry.opened.unwrap()).collect();
    assert_eq!(per_cluster, [first, second]);
}

#[test]
fn two_ganeti_clusters_are_not_joined() {
    let _wording = wording::snapshot!();
    let error = sources(&[("a", GANETI), ("b", GANETI)]).unwrap_err();
    assert_eq!(error.code.0, 3201);
    wording::record(&error.cause);
}

fn proxmox_resources(node: &str, vm: &str) -> String {
    format!(
        r#"[{{"type":"node","node":"{node}","maxmem":68719476736,"maxcpu":16,"status":"online"}},
        {{"type":"qemu","id":"qemu/100","node":"{node}","name":"{vm}","maxmem":4294967296,"maxcpu":2,"status":"running","hastate":"started"}}]"#
    )
}

/// The output of `/cluster/resources` does not include the cluster name.
#[test]
fn each_file_of_proxmox_is_a_cluster_when_there_are_several() {
    let _wording = wording::snapshot!();
    let (a, b) = (proxmox_resources("pve1", "x"), proxmox_resources("pve1", "y"));
    let files = [("berlin.json", a.as_str()), ("bonn.json", b.as_str())];
    assert_eq!(offered_clusters(&files), ["berlin.json: 1 host, 1 VM", "bonn.json: 1 host, 1 VM"]);
    let both = open_with_form(&files, MERGE_CLUSTERS);
    assert_eq!(
        plan_lines(&both.plan).lines().skip(2).collect::<Vec<_>>(),
        ["x 4 GiB 2 vCPU on pve1", "y 4 GiB 2 vCPU on pve1 (2)"]
    );
    assert_eq!(codes(&both), ["E3410", "E3205", "E3416"]);
    let second = open_with_form(&files, &form_for_cluster(&files, "bonn.json", ""));
    assert!(plan_lines(&second.plan).ends_with("y 4 GiB 2 vCPU on pve1\n"));
    // Files with the same name come from different folders, so they stay separate.
    let same_name = [("export.json", a.as_str()), ("export.json", b.as_str())];
    assert_eq!(
        offered_clusters(&same_name),
        ["export.json: 1 host, 1 VM", "export.json (2): 1 host, 1 VM"]
    );
    // Nodes in one file and guests in another are one cluster.
    let nodes =
        r#"[{"type":"node","node":"pve1","maxmem":68719476736,"maxcpu":16,"status":"online"}]"#;
    let guests = r#"[{"type":"qemu","node":"pve1","name":"x","maxmem":4294967296,"maxcpu":2,"status":"running"}]"#;
    let single_cluster = open_with_form(&[("n.json", nodes), ("g.json", guests)], "");
    assert!(plan_lines(&single_cluster.plan).ends_with("x 4 GiB 2 vCPU on pve1\n"));
    assert!(!codes(&single_cluster).contains(&"E3410".to_owned()));
}

#[test]
fn groups_govc_hosts_by_parent_reference() {
    let _wording = wording::snapshot!();
    let host = |name: &str, parent: &str| {
        format!(
            r#"{{"self":{{"value":"{name}"}},"name":"{name}","parent":{{"type":"ClusterComputeResource","value":"{parent}"}},"summary":{{"config":{{"name":"{name}"}},"hardware":{{"memorySize":68719476736,"numCpuCores":8}}}}}}"#
        )
    };
    let hosts = format!(
        r#"{{"hostSystems":[{},{}]}}"#,
        host("esx1", "domain-c8"),
        host("esx2", "domain-c9")
    );
    assert_eq!(
        offered_clusters(&[("h", &hosts)]),
        ["domain-c8: 1 host, 0 VMs", "domain-c9: 1 host, 0 VMs"]
    );
}

#[test]
fn reads_rvtools_clusters_from_cluster_column() {
    let _wording = wording::snapshot!();
    let names = offered_clusters(&[("i", V_INFO), ("h", V_HOST)]);
    assert_eq!(names, ["C1: 2 hosts, 3 VMs", "C2: 1 host, 1 VM"]);
}

/// Both clusters have a host `n1`. VM `d` (row 5) has no cluster, so its host is ambiguous. VM `e`
/// has the wrong cluster, but there is only one `n2`.
#[test]
fn a_vm_runs_on_the_host_of_its_own_cluster() {
    let _wording = wording::snapshot!();
    let hosts = "Host,Memory (GiB),Cores,Cluster\nn1,64,8,A\nn2,64,8,A\nn1,64,8,B\n";
    let vms = "VM,Memory (GiB),vCPUs,Host,Cluster\na,1,1,n1,A\nb,1,1,n1,B\nc,1,1,N1.example.org,B\nd,1,1,n1,\ne,1,1,n2,B\n";
    let files = [("h", hosts), ("v", vms)];
    let opened = open_with_form(&files, MERGE_CLUSTERS);
    let vms = plan_lines(&opened.plan);
    let vms: Vec<&str> = vms.lines().skip(3).collect();
    assert_eq!(
        vms,
        [
            "a 1 GiB 1 vCPU on n1",
            "b 1 GiB 1 vCPU on n1 (2)",
            "c 1 GiB 1 vCPU on n1 (2)",
            "d 1 GiB 1 vCPU",
            "e 1 GiB 1 vCPU on n2",
        ]
    );
    let problem = opened.problems.iter().find(|problem| problem.code.0 == 3413).unwrap();
    wording::check(&problem.cause, &["n1", "5"]);
}

/// Joins a host table and a VM table with a blank line.
fn join_tables(hosts: &str, vms: &str) -> String {
    format!("{hosts}\n{vms}")
}

#[test]
fn combines_clusters_only_on_request() {
    let _wording = wording::snapshot!();
    let text = join_tables(
        "Host,Memory (GiB),Cores,Cluster\na1,64,8,A\na2,64,8,A\nb1,64,8,B\n",
        "VM,Memory (GiB),vCPUs,Host,Cluster\nv,4,2,a1,A\nw,4,2,b1,B\n",
    );
    let error = detect_and_open_text(&text, None).unwrap_err();
    assert_eq!(error.code.to_string(), "E3410");
    wording::check(&error.cause, &["2"]);
    let files = [("list.csv", text.as_str())];
    let import_preview = preview(&sources(&files).unwrap(), &Options::default(), None);
    let headline = import_preview.outcome.headline;
    wording::check(&headline, &["2"]);
    // A cluster key from another inventory selects nothing.
    let unknown_key = Options::from_form("form=1&cluster=0123456789abcdef");
    let error = open(&sources(&files).unwrap(), &unknown_key, None).unwrap_err();
    assert_eq!(error.code.to_string(), "E3410");
    let combined = open_with_form(&files, MERGE_CLUSTERS);
    assert_eq!(codes(&combined), ["E3410"]);
    let problem = combined.problems.iter().find(|problem| problem.code.0 == 3410);
    wording::check(&problem.unwrap().cause, &["A", "B"]);
    assert_eq!(combined.plan.hosts.len(), 3);
    let expected = [
        ("A", "a1 64 GiB 8 cores 2.5 GHz\na2 64 GiB 8 cores 2.5 GHz\nv 4 GiB 2 vCPU on a1\n"),
        ("B", "b1 64 GiB 8 cores 2.5 GHz\nw 4 GiB 2 vCPU on b1\n"),
    ];
    let expected = expected.map(|(name, text)| (name.to_owned(), text.to_owned()));
    assert_eq!(plans(&files), expected);
    assert_eq!(import_clusters(&files).clusters[0].opened.as_ref().unwrap().plan.name, "A");
}

#[test]
fn separates_same_name_clusters_by_datacenter() {
    let hosts = "Host,Datacenter,Cluster,Cores per CPU,# Cores,# Memory,VI SDK Server\n\
         h1,Bonn,Prod,8,16,65536,vc1\nh2,Bonn,Prod,8,16,65536,vc1\n\
         h1,Kiel,prod,8,16,65536,vc1\nh1,Kiel,Prod,8,16,65536,vc2\n";
    let vms = "VM,Powerstate,Template,CPUs,Memory,Datacenter,Cluster,Host,VM ID,VI SDK Server\n\
         web,poweredOn,False,2,4096,Bonn,Prod,h1,vm-1,vc1\n\
         web,poweredOn,False,2,4096,Kiel,Prod,h1,vm-1,vc2\n\
         db,poweredOn,False,2,8192,Kiel,PROD,h1,vm-2,vc1\n";
    let memory = "VM,Size MiB,Overhead,Consumed,Reservation,VM ID,VI SDK Server\n\
         web,4096,1,2048,0,vm-1,vc1\nweb,4096,1,1024,0,vm-1,vc2\n";
    let files = [("h", hosts), ("v", vms), ("m", memory)];
    let host = |name: &str| format!("{name} 64 GiB 16 cores 2.5 GHz\n");
    let expected = [
        ("Bonn/Prod", host("h1") + host("h2").as_str() + "web 4 GiB 2 vCPU on h1, uses 2 GiB\n"),
        ("vc1/Kiel/prod", host("h1") + "db 8 GiB 2 vCPU on h1\n"),
        ("vc2/Kiel/Prod", host("h1") + "web 4 GiB 2 vCPU on h1, uses 1 GiB\n"),
    ];
    let mut actual = plans(&files);
    actual.sort();
    assert_eq!(actual, expected.map(|(name, text)| (name.to_owned(), text)));
    // Duplicate files do not add clusters.
    let twice = [("h", hosts), ("v", vms), ("m", memory), ("i", hosts), ("w", vms)];
    assert_eq!(plans(&twice).len(), 3);
    let clusters = import_clusters(&files).clusters;
    let count_named =
        |name: &str| clusters.iter().filter(|entry| entry.cluster.matches_name(name)).count();
    assert_eq!(count_named("Prod"), 3);
    assert_eq!(count_named("kiel/prod"), 2);
    assert_eq!(count_named("vc2/Kiel/Prod"), 1);
    assert_eq!(count_named("Kiel"), 0);
}

/// A VM table may omit parts of a cluster's name, such as the datacenter, that the host table has.
#[test]
fn resolves_partially_qualified_cluster_names() {
    let _wording = wording::snapshot!();
    // Two datacenters have a cluster B. VM `w` is resolved by its host, but `u` has none.
    let hosts = "Host,Memory (GiB),Cores,Cluster,Datacenter\n\
         a1,64,8,A,x\nb1,64,8,B,x\nb2,64,8,B,y\n";
    let vms = "VM,Memory (GiB),vCPUs,Host,Cluster\nv,4,2,a1,A\nw,4,2,b2,B\nu,4,2,,B\n";
    let names = offered_clusters(&[("h", hosts), ("v", vms)]);
    assert_eq!(
        names,
        ["A: 1 host, 1 VM", "B: 0 hosts, 1 VM", "x/B: 1 host, 0 VMs", "y/B: 1 host, 1 VM"]
    );
    // Only the VM table has a cluster column.
    let hosts = "Host,Memory (GiB),Cores\na1,64,8\nb1,64,8\nb2,64,8\n";
    let vms = "VM,Memory (GiB),vCPUs,Host,Cluster\nv,4,2,a1,A\nw,4,2,b1,B\nu,4,2,b2,B\n";
    let names = offered_clusters(&[("h", hosts), ("v", vms)]);
    assert_eq!(names, ["A: 1 host, 1 VM", "B: 2 hosts, 2 VMs"]);
    let single_vm = "VM,Memory (GiB),vCPUs,Host,Cluster\nv,4,2,a1,A\n";
    assert_eq!(plans(&[("h", hosts), ("v", single_vm)]).len(), 1);
}

#[test]
fn standalone_hosts_become_single_host_clusters() {
    let _wording = wording::snapshot!();
    let hosts = "Host,Cluster,Cores per CPU,# Cores,# Memory\n\
         h1,C,8,16,65536\nh2,C,8,16,65536\nlab1,,8,16,65536\nlab2,,8,16,65536\n";
    let vms = "VM,Powerstate,Template,CPUs,Memory,Cluster,Host\n\
         a,poweredOn,False,2,4096,C,h1\nb,poweredOn,False,2,4096,,lab1\n\
         lost,poweredOn,False,2,4096,,gone\n";
    let files = [("h", hosts), ("v", vms)];
    let clusters = offered_clusters(&files);
    // Cluster C, the two standalone hosts, and an entry with 0 hosts for the VM `lost`.
    assert_eq!(clusters.len(), 4);
    for (label, values) in
        clusters.iter().zip([["C", "2"], ["lab1", "1"], ["lab2", "0"], ["0", "1"]])
    {
        wording::check(label, &values);
    }
    // In a tool's export, an empty cluster column means that all hosts are standalone.
    let standalone = "Host,Cluster,Cores per CPU,# Cores,# Memory\nx,,8,16,65536\ny,,8,16,65536\n";
    assert_eq!(offered_clusters(&[("h", standalone)]).len(), 2);
    // The parent of a standalone host is the folder `host`, which is not a cluster.
    let folder = r#"[{"Name":"x","NumCpu":16,"MemoryTotalGB":256,"ParentName":"host"},{"Name":"y","NumCpu":16,"MemoryTotalGB":256,"ParentName":"host"}]"#;
    assert_eq!(
        offered_clusters(&[("h", folder)]),
        ["host x: 1 host, 0 VMs", "host y: 1 host, 0 VMs"]
    );
    // In a manually maintained table, an empty cluster column is ignored.
    let manual_table = "Host,Memory (GiB),Cores,Cluster\nx,64,8,\ny,64,8,\n";
    assert_eq!(open_with_form(&[("h", manual_table)], "").plan.hosts.len(), 2);
}

#[test]
fn vm_on_unknown_host_joins_the_only_cluster() {
    let hosts = "Host,Memory (GiB),Cores,Cluster\nh1,64,8,C\n";
    let vms = "VM,Memory (GiB),vCPUs,Host\na,4,2,h1\nb,4,2,gone\n";
    let opened = open_with_form(&[("h", hosts), ("v", vms)], "");
    assert_eq!((opened.plan.vms.len(), opened.plan.name.as_str()), (2, "C"));
}

/// Each file contains the cmdlet output of one failover cluster.
#[test]
fn files_of_several_failover_clusters_are_several_clusters() {
    let _wording = wording::snapshot!();
    let file = |node: &str, vm: &str| {
        format!(
            r#"{{"Get-VM":[{{"Name":"{vm}","State":2,"ProcessorCount":2,"MemoryAssigned":4294967296,"MemoryStartup":4294967296,"ComputerName":"{node}"}}],
            "Get-VMHost":[{{"Name":"{node}","LogicalProcessorCount":8,"MemoryCapacity":68719476736,"NumberOfCores":8}}],
            "Get-ClusterNode":[{{"Name":"{node}","State":0,"NodeWeight":1}}]}}"#
        )
    };
    let (a, b) = (file("n1", "x"), file("n2", "y"));
    let files = [("one.json", a.as_str()), ("two.json", b.as_str())];
    assert_eq!(offered_clusters(&files), ["one.json: 1 host, 1 VM", "two.json: 1 host, 1 VM"]);
    assert_eq!(open_with_form(&files[..1], "").kind, Kind::HostAndVmLists);
    // Nodes with a `Cluster` field are separated even within one file.
    let named = r#"{"Get-VMHost":[{"Name":"n1","LogicalProcessorCount":8,"MemoryCapacity":68719476736},
        {"Name":"n2","LogicalProcessorCount":8,"MemoryCapacity":68719476736}],
        "Get-ClusterNode":[{"Name":"n1","State":0,"NodeWeight":1,"Cluster":"K1"},{"Name":"n2","State":0,"NodeWeight":1,"Cluster":"K2"}]}"#;
    assert_eq!(
        offered_clusters(&[("all.json", named)]),
        ["K1: 1 host, 0 VMs", "K2: 1 host, 0 VMs"]
    );
}

/// Covers the column headers of every tool that exports cluster names.
#[test]
fn separates_clusters_in_every_export_format() {
    let check = |hosts: &str, vms: &str| {
        let files = [("h", hosts), ("v", vms)];
        let plans = plans(&files);
        let names: Vec<&str> = plans.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(names, ["A", "B"], "{hosts}");
        for (_, lines) in plans {
            // One host and one VM.
            assert_eq!(lines.lines().count(), 2, "{hosts}: {lines}");
        }
    };
    check(
        "Host Name,Cluster,CPU Cores,Memory (KiB),Guest VM Count\nh1,A,16,268435456,1\nh2,B,16,268435456,1\n",
        "VM Name,Power State,Virtual CPU,Provisioned Memory (MiB),Host,Cluster\na,poweredOn,4,8192,h1,A\nb,poweredOn,4,8192,h2,B\n",
    );
    check(
        "Server Name,Cluster,CPU Cores,Memory (KiB),Guest VM Count\nh1,A,16,268435456,1\nh2,B,16,268435456,1\n",
        "Guest VM Name,IsRunning,Virtual CPU,Provisioned Memory (Bytes),Hypervisor\na,TRUE,4,8589934592,h1\nb,TRUE,4,8589934592,h2\n",
    );
    check(
        r#"[{"Name":"h1","NumCpu":16,"MemoryTotalGB":256,"ParentName":"A"},{"Name":"h2","NumCpu":16,"MemoryTotalGB":256,"ParentName":"B"}]"#,
        r#"[{"Name":"a","PowerState":1,"NumCpu":2,"MemoryGB":4,"VMHostName":"h1"},{"Name":"b","PowerState":1,"NumCpu":2,"MemoryGB":4,"VMHostName":"h2"}]"#,
    );
    check(
        "vHostName,vHostCluster,vHostNumCpuCores,vHostMemorySize\nh1,A,16,262144\nh2,B,16,262144\n",
        "vInfoVMName,vInfoPowerstate,vInfoCPUs,vInfoMemory,vInfoCluster,vInfoHost\na,poweredOn,2,8192,A,h1\nb,poweredOn,2,8192,B,h2\n",
    );
    check(
        "Node;Memory (GB);Cores;Pool\nh1;64;8;A\nh2;64;8;B\n",
        "VM;Memory (GB);vCPUs;Node\na;4;2;h1\nb;4;2;h2\n",
    );
    check(
        "Name,ComputerName,ClusterName,LogicalProcessorCount,MemoryCapacity\nh1,h1,A,16,274877906944\nh2,h2,B,16,274877906944\n",
        "Name,State,ProcessorCount,MemoryAssigned,ComputerName\na,Running,2,4294967296,h1\nb,Running,2,4294967296,h2\n",
    );
}

/// Object references such as `host-9` are unique only within one vCenter.
#[test]
fn hosts_of_two_vcenters_are_not_confused() {
    let file = |server: &str, cluster: &str, vm: &str| {
        format!(
            r#"{{"hostSystems":[{{"self":{{"value":"host-9","serverGuid":"{server}"}},"name":"esx1","parent":{{"value":"{cluster}"}},"summary":{{"config":{{"name":"esx1"}},"hardware":{{"memorySize":68719476736,"numCpuCores":8}}}}}}],
            "virtualMachines":[{{"self":{{"value":"vm-1","serverGuid":"{server}"}},"summary":{{"config":{{"name":"{vm}","memorySizeMB":4096,"numCpu":2}},"runtime":{{"host":{{"value":"host-9"}},"powerState":"poweredOn"}}}}}}]}}"#
        )
    };
    let (a, b) = (file("g1", "domain-c8", "x"), file("g2", "domain-c8", "y"));
    let plans = plans(&[("a.json", &a), ("b.json", &b)]);
    let host = "esx1 64 GiB 8 cores 2.5 GHz\n";
    let expected = [
        ("g1/domain-c8", format!("{host}x 4 GiB 2 vCPU on esx1\n")),
        ("g2/domain-c8", format!("{host}y 4 GiB 2 vCPU on esx1\n")),
    ];
    assert_eq!(plans, expected.map(|(name, text)| (name.to_owned(), text)));
}

/// Xen Orchestra hosts have only their pool's ID. The name is in the pool object.
#[test]
fn takes_cluster_names_from_cluster_table() {
    let _wording = wording::snapshot!();
    let pool = |id: &str, name: &str| {
        format!(r#"{{"type":"pool","id":"{id}","name_label":"{name}","master":"x"}}"#)
    };
    let host = |name: &str, pool: &str| {
        format!(
            r#"{{"type":"host","id":"{name}","name_label":"{name}","enabled":true,"power_state":"Running","cpus":{{"cores":8}},"memory":{{"size":68719476736}},"$pool":"{pool}"}}"#
        )
    };
    let names = |first: &str, second: &str| {
        let rows = [pool("p1", first), pool("p2", second), host("h1", "p1"), host("h2", "p2")];
        let text = format!("[{}]", rows.join(","));
        let labels = offered_clusters(&[("x.json", &text)]).into_iter();
        let names = labels.filter_map(|label| Some(label.split_once(':')?.0.to_owned()));
        names.collect::<Vec<_>>()
    };
    assert_eq!(names("Lab", "Prod"), ["Lab", "Prod"]);
    // Pools with the same name stay separate, and are labeled by ID.
    assert_eq!(names("Lab", "Lab"), ["p1", "p2"]);
}
