//! Tests of placement rules from KubeVirt, CloudStack, Proxmox VE and govc, and of Hyper-V
//! witnesses.

use headroom_import::Opened;
use headroom_model::model::{VmGroup, Witness};
use test_support::inventories::{form_for_cluster, open_with_form, plan_lines};

use crate::helpers::is_incomplete;

fn vm<'a>(opened: &'a Opened, name: &str) -> &'a VmGroup {
    let mut vms = opened.plan.vms.iter();
    vms.find(|vm| vm.name == name).unwrap()
}

fn anti_affinity_groups(opened: &Opened) -> Vec<Option<&str>> {
    let vms = opened.plan.vms.iter();
    vms.map(|vm| vm.anti_affinity.as_deref()).collect()
}

fn node(name: &str, zone: &str) -> String {
    format!(
        r#"{{"kind":"Node","fencing":true,"metadata":{{"name":"{name}","labels":{{"kubernetes.io/hostname":"{name}","zone":"{zone}"}}}},"status":{{"capacity":{{"cpu":"16","memory":"64Gi"}}}}}}"#
    )
}

fn virtual_machine(name: &str, label: &str, extra_spec: &str) -> String {
    format!(
        r#"{{"kind":"VirtualMachine","metadata":{{"name":"{name}","namespace":"d"}},"spec":{{"template":{{"metadata":{{"labels":{{"app":"{label}"}}}},"spec":{{"domain":{{"cpu":{{"cores":2}},"memory":{{"guest":"4Gi"}}}}{extra_spec}}}}}}},"status":{{"printableStatus":"Running"}}}}"#
    )
}

/// Imports these VMs with three nodes. k1 and k2 are in zone a, and k3 is in zone b.
fn import_kubevirt(machines: &[String]) -> Opened {
    let mut items = vec![node("k1", "a"), node("k2", "a"), node("k3", "b")];
    items.extend_from_slice(machines);
    let text = format!(r#"{{"kind":"List","items":[{}]}}"#, items.join(","));
    open_with_form(&[("k", &text)], "")
}

/// The `affinity` field of a VM spec, with one hard rule of this kind.
fn required_affinity(kind: &str, term: &str) -> String {
    format!(
        r#","affinity":{{"{kind}":{{"requiredDuringSchedulingIgnoredDuringExecution":{term}}}}}"#
    )
}

#[test]
fn node_selectors_become_possible_owners() {
    let terms = r#"{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["k1","k3"]}]}]}"#;
    let impossible_terms = r#"{"nodeSelectorTerms":[{"matchExpressions":[{"key":"zone","operator":"NotIn","values":["a","b"]}]}]}"#;
    let machines = [
        virtual_machine("a", "x", r#","nodeSelector":{"kubernetes.io/hostname":"k1"}"#),
        virtual_machine("b", "x", r#","nodeSelector":{"zone":"a"}"#),
        virtual_machine("c", "x", &required_affinity("nodeAffinity", terms)),
        virtual_machine("d", "x", ""),
    ];
    let imported = import_kubevirt(&machines);
    let owners = imported.plan.vms.iter().map(|vm| vm.possible_owners.join("+"));
    assert_eq!(owners.collect::<Vec<_>>(), ["k1", "k1+k2", "k1+k3", ""]);
    assert!(!is_incomplete(&imported), "{:#?}", imported.problems);
    assert!(is_incomplete(&import_kubevirt(&[virtual_machine(
        "a",
        "x",
        &required_affinity("nodeAffinity", impossible_terms)
    )])));
}

#[test]
fn imports_pod_anti_affinity() {
    let term = |label: &str, topology_key: &str| {
        let term = format!(
            r#"[{{"labelSelector":{{"matchLabels":{{"app":"{label}"}}}},"topologyKey":"{topology_key}"}}]"#
        );
        required_affinity("podAntiAffinity", &term)
    };
    let host = "kubernetes.io/hostname";
    let imported = import_kubevirt(&[
        virtual_machine("a", "db", &term("db", host)),
        virtual_machine("b", "db", ""),
        virtual_machine("c", "web", ""),
        virtual_machine("d", "one", &term("one", host)),
    ]);
    assert_eq!(anti_affinity_groups(&imported), [Some("app=db"), Some("app=db"), None, None]);
    assert!(!is_incomplete(&imported), "{:#?}", imported.problems);
    // Two rules are flagged as unsupported: anti-affinity by zone, and anti-affinity to a label
    // that the VM does not have.
    for rule in [term("db", "zone"), term("web", host)] {
        let imported = import_kubevirt(&[
            virtual_machine("a", "db", &rule),
            virtual_machine("b", "db", &rule),
        ]);
        assert!(is_incomplete(&imported), "{:#?}", imported.problems);
    }
}

/// Names and labels are resolved within a cluster, even if another cluster uses the same ones.
#[test]
fn resolves_kubernetes_names_per_cluster() {
    let cluster = |node_name: &str, memory: u32| {
        let instance = format!(
            r#"{{"kind":"VirtualMachineInstance","metadata":{{"name":"a","namespace":"d"}},"spec":{{"domain":{{"cpu":{{"cores":2}},"memory":{{"guest":"{memory}Gi"}}}}}},"status":{{"phase":"Running","nodeName":"{node_name}"}}}}"#
        );
        let vm_spec = virtual_machine("a", "x", r#","nodeSelector":{"zone":"a"}"#);
        let (first, second) = (node(node_name, "a"), node(&format!("{node_name}x"), "b"));
        format!(r#"{{"kind":"List","items":[{first},{second},{vm_spec},{instance}]}}"#)
    };
    let (first_cluster, second_cluster) = (cluster("m", 8), cluster("n", 16));
    let files = [("one", first_cluster.as_str()), ("two", second_cluster.as_str())];
    for (name, host, memory) in [("one", "m", "8 GiB"), ("two", "n", "16 GiB")] {
        let imported = open_with_form(&files, &form_for_cluster(&files, name, ""));
        assert_eq!(vm(&imported, "a").possible_owners, [host], "{name}");
        let vms = format!("a {memory} 2 vCPU on {host}, reserves 0 GiB and 500 MHz\n");
        assert!(plan_lines(&imported.plan).ends_with(&vms), "{}", plan_lines(&imported.plan));
    }
}

#[test]
fn imports_cloudstack_affinity_groups() {
    let vm_json = |name: &str, groups: &str| {
        format!(
            r#"{{"id":"{name}","name":"{name}","state":"Running","cpunumber":2,"memory":4096,"haenable":true,"affinitygroup":[{groups}]}}"#
        )
    };
    let group =
        |name: &str, kind: &str| format!(r#"{{"id":"g-{name}","name":"{name}","type":"{kind}"}}"#);
    let anti_affinity_group = group("dbs", "host anti-affinity");
    let soft_group = group("soft", "non-strict host anti-affinity");
    let affinity_group = group("near", "host affinity");
    let response = |vms: &[String]| format!(r#"{{"virtualmachine":[{}]}}"#, vms.join(","));
    let vms = response(&[
        vm_json("a", &anti_affinity_group),
        vm_json("b", &format!("{anti_affinity_group},{affinity_group}")),
        vm_json("c", &soft_group),
    ]);
    let imported = open_with_form(&[("v", &vms)], "");
    assert_eq!(anti_affinity_groups(&imported), [Some("dbs"), Some("dbs"), None]);
    assert_eq!(vm(&imported, "b").affinity.as_deref(), Some("near"));
    assert!(!is_incomplete(&imported), "{:#?}", imported.problems);
    let two_groups = format!("{anti_affinity_group},{}", group("more", "host anti-affinity"));
    let in_two_groups = open_with_form(&[("v", &response(&[vm_json("a", &two_groups)]))], "");
    assert_eq!(anti_affinity_groups(&in_two_groups), [Some("dbs")]);
    assert_eq!(vm(&in_two_groups, "a").rules, ["more"]);
    assert_eq!(imported.plan.rules[0].hard, Some(false));
}

const RESOURCES: &str = r#"[{"id":"node/p1","type":"node","node":"p1","status":"online","maxmem":68719476736,"maxcpu":8},
    {"id":"node/p2","type":"node","node":"p2","status":"online","maxmem":68719476736,"maxcpu":8},
    {"id":"qemu/100","vmid":100,"type":"qemu","name":"a","node":"p1","status":"running","maxmem":4294967296,"maxcpu":2,"hastate":"started"},
    {"id":"lxc/101","vmid":101,"type":"lxc","name":"b","node":"p1","status":"running","maxmem":4294967296,"maxcpu":2,"hastate":"started"}]"#;

#[test]
fn imports_proxmox_ha_groups_and_rules() {
    let groups = r#"[{"group":"only","nodes":"p1:2","restricted":1,"type":"group","digest":"x"},
        {"group":"rather","nodes":"p2","type":"group","digest":"x"}]"#;
    let members = r#"[{"sid":"vm:100","type":"vm","state":"started","group":"only","digest":"x"},
        {"sid":"ct:101","type":"ct","state":"started","group":"rather","digest":"x"}]"#;
    let rules = r#"[{"rule":"r1","type":"node-affinity","resources":"vm:100","nodes":"p1:2","strict":1},
        {"rule":"r2","type":"node-affinity","resources":"ct:101","nodes":"p2"},
        {"rule":"r3","type":"resource-affinity","affinity":"negative","resources":"vm:100,ct:101"},
        {"rule":"off","type":"resource-affinity","affinity":"positive","resources":"vm:100,ct:101","disable":1}]"#;
    let from_groups = open_with_form(&[("r", RESOURCES), ("m", members), ("g", groups)], "");
    let from_rules = open_with_form(&[("r", RESOURCES), ("a", rules)], "");
    for imported in [&from_groups, &from_rules] {
        assert_eq!(vm(imported, "a").possible_owners, ["p1"]);
        assert_eq!(vm(imported, "b").preferred_owners, ["p2"]);
        assert!(!is_incomplete(imported), "{:#?}", imported.problems);
    }
    assert_eq!(anti_affinity_groups(&from_rules), [Some("r3"), Some("r3")]);
    assert_eq!(vm(&from_rules, "a").affinity, None);
    for partial_config in [members, groups] {
        assert!(is_incomplete(&open_with_form(&[("r", RESOURCES), ("h", partial_config)], "")));
    }
}

#[test]
fn imports_govc_rules() {
    let vms = r#"{"elements":[{"self":{"value":"vm-1"},"summary":{"config":{"name":"a","memorySizeMB":4096,"numCpu":2}}},
        {"self":{"value":"vm-2"},"summary":{"config":{"name":"b","memorySizeMB":4096,"numCpu":2}}}]}"#;
    let rules = r#"{"Rules":[{"Name":"r","Enabled":true,"Type":"ClusterAntiAffinityRuleSpec","Vm":["VirtualMachine:vm-1","VirtualMachine:vm-2"]},
        {"Name":"licence","Enabled":true,"Type":"ClusterVmHostRuleInfo","Vm":["VirtualMachine:vm-1"]}]}"#;
    let imported = open_with_form(&[("v", vms), ("r", rules)], "");
    assert_eq!(anti_affinity_groups(&imported), [Some("r"), Some("r")]);
    assert!(is_incomplete(&imported), "the VM-host rule is not imported");
}

fn hyper_v(host: &str, quorum: &str) -> String {
    format!(
        r#"{{"Get-VMHost":[{{"Name":"{host}1","LogicalProcessorCount":16,"MemoryCapacity":68719476736}},{{"Name":"{host}2","LogicalProcessorCount":16,"MemoryCapacity":68719476736}}],
        "Get-ClusterNode":[{{"Name":"{host}1","State":0,"NodeWeight":1}},{{"Name":"{host}2","State":0,"NodeWeight":1}}],
        "Get-ClusterQuorum":{{"Cluster":"C"{quorum},"QuorumType":"Majority"}}}}"#
    )
}

#[test]
fn reads_failover_cluster_witness() {
    for (quorum, expected) in [
        (r#","QuorumResource":null"#, Some(Witness::None)),
        (r#","QuorumResource":"Cluster Disk 1""#, Some(Witness::Disk)),
        (r#","QuorumResource":{"Name":"Cloud Witness"}"#, Some(Witness::Cloud)),
        (r#","QuorumResource":{"Name":"File Share Witness","State":2}"#, Some(Witness::FileShare)),
        ("", None),
    ] {
        let imported = open_with_form(&[("i", &hyper_v("h", quorum))], "");
        assert_eq!(imported.plan.policy.witness, expected, "{quorum}");
    }
    let first = hyper_v("a", r#","QuorumResource":null"#);
    let second = hyper_v("b", r#","QuorumResource":"Cluster Disk 1""#);
    let files = [("one.json", first.as_str()), ("two.json", second.as_str())];
    for (cluster, expected) in [("one.json", Witness::None), ("two.json", Witness::Disk)] {
        let imported = open_with_form(&files, &form_for_cluster(&files, cluster, ""));
        assert_eq!(imported.plan.policy.witness, Some(expected), "{cluster}");
    }
}
