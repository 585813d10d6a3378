//! Placement rules of platforms other than vSphere, and witnesses.

use headroom::format::import::{Opened, leaves_rows_out};
use headroom::model::{VmGroup, Witness};

use test_support::inventories::{choosing, lines, opened};

fn vm<'a>(opened: &'a Opened, name: &str) -> &'a VmGroup {
    let mut vms = opened.plan.vms.iter();
    vms.find(|vm| vm.name == name).unwrap()
}

fn apart(opened: &Opened) -> Vec<Option<&str>> {
    let vms = opened.plan.vms.iter();
    vms.map(|vm| vm.anti_affinity.as_deref()).collect()
}

fn is_part(opened: &Opened) -> bool {
    opened.problems.iter().any(leaves_rows_out)
}

fn node(name: &str, zone: &str) -> String {
    format!(
        r#"{{"kind":"Node","metadata":{{"name":"{name}","labels":{{"kubernetes.io/hostname":"{name}","zone":"{zone}"}}}},"status":{{"capacity":{{"cpu":"16","memory":"64Gi"}}}}}}"#
    )
}

fn machine(name: &str, label: &str, more: &str) -> String {
    format!(
        r#"{{"kind":"VirtualMachine","metadata":{{"name":"{name}","namespace":"d"}},"spec":{{"template":{{"metadata":{{"labels":{{"app":"{label}"}}}},"spec":{{"domain":{{"cpu":{{"cores":2}},"memory":{{"guest":"4Gi"}}}}{more}}}}}}},"status":{{"printableStatus":"Running"}}}}"#
    )
}

fn kubernetes(machines: &[String]) -> Opened {
    let mut items = vec![node("k1", "a"), node("k2", "a"), node("k3", "b")];
    items.extend_from_slice(machines);
    let text = format!(r#"{{"kind":"List","items":[{}]}}"#, items.join(","));
    opened(&[("k", &text)], "")
}

/// What a VM says about other pods or nodes that it must have.
fn required(kind: &str, term: &str) -> String {
    format!(
        r#","affinity":{{"{kind}":{{"requiredDuringSchedulingIgnoredDuringExecution":{term}}}}}"#
    )
}

#[test]
fn labels_choose_the_nodes_of_vms() {
    let terms = r#"{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["k1","k3"]}]}]}"#;
    let unsaid = r#"{"nodeSelectorTerms":[{"matchExpressions":[{"key":"zone","operator":"NotIn","values":["b"]}]}]}"#;
    let machines = [
        machine(
            "a",
            "x",
            r#","nodeSelector":{"kubernetes.io/hostname":"k1"}"#,
        ),
        machine("b", "x", r#","nodeSelector":{"zone":"a"}"#),
        machine("c", "x", &required("nodeAffinity", terms)),
        machine("d", "x", ""),
    ];
    let found = kubernetes(&machines);
    let owners = found.plan.vms.iter().map(|vm| vm.possible_owners.join("+"));
    assert_eq!(owners.collect::<Vec<_>>(), ["k1", "k1+k2", "k1+k3", ""]);
    assert!(!is_part(&found), "{:#?}", found.problems);
    assert!(is_part(&kubernetes(&[machine(
        "a",
        "x",
        &required("nodeAffinity", unsaid)
    )])));
}

#[test]
fn labels_keep_vms_apart() {
    let term = |label: &str, at: &str| {
        let term = format!(
            r#"[{{"labelSelector":{{"matchLabels":{{"app":"{label}"}}}},"topologyKey":"{at}"}}]"#
        );
        required("podAntiAffinity", &term)
    };
    let host = "kubernetes.io/hostname";
    let found = kubernetes(&[
        machine("a", "db", &term("db", host)),
        machine("b", "db", ""),
        machine("c", "web", ""),
        machine("d", "one", &term("one", host)),
    ]);
    assert_eq!(apart(&found), [Some("app=db"), Some("app=db"), None, None]);
    assert!(!is_part(&found), "{:#?}", found.problems);
    // In other zones is more than on other hosts, and away from others is no group.
    for rule in [term("db", "zone"), term("web", host)] {
        let found = kubernetes(&[machine("a", "db", &rule), machine("b", "db", &rule)]);
        assert!(is_part(&found), "{:#?}", found.problems);
    }
}

/// Names are those of their own cluster, whatever another one has.
#[test]
fn clusters_of_kubernetes_do_not_mix() {
    let cluster = |node_name: &str, memory: u32| {
        let instance = format!(
            r#"{{"kind":"VirtualMachineInstance","metadata":{{"name":"a","namespace":"d"}},"spec":{{"domain":{{"cpu":{{"cores":2}},"memory":{{"guest":"{memory}Gi"}}}}}},"status":{{"phase":"Running","nodeName":"{node_name}"}}}}"#
        );
        let asked = machine("a", "x", r#","nodeSelector":{"zone":"a"}"#);
        let (first, second) = (node(node_name, "a"), node(&format!("{node_name}x"), "b"));
        format!(r#"{{"kind":"List","items":[{first},{second},{asked},{instance}]}}"#)
    };
    let (one, two) = (cluster("m", 8), cluster("n", 16));
    let files = [("one", one.as_str()), ("two", two.as_str())];
    for (name, host, memory) in [("one", "m", "8 GiB"), ("two", "n", "16 GiB")] {
        let found = opened(&files, &choosing(&files, name, ""));
        assert_eq!(vm(&found, "a").possible_owners, [host], "{name}");
        let vms = format!("a {memory} 2 vCPU on {host}, reserves 0 GiB and 500 MHz\n");
        assert!(lines(&found.plan).ends_with(&vms), "{}", lines(&found.plan));
    }
}

#[test]
fn groups_of_cloudstack_keep_vms_apart_or_together() {
    let vm_of = |name: &str, groups: &str| {
        format!(
            r#"{{"id":"{name}","name":"{name}","state":"Running","cpunumber":2,"memory":4096,"haenable":true,"affinitygroup":[{groups}]}}"#
        )
    };
    let group =
        |name: &str, kind: &str| format!(r#"{{"id":"g-{name}","name":"{name}","type":"{kind}"}}"#);
    let apart_group = group("dbs", "host anti-affinity");
    let soft = group("soft", "non-strict host anti-affinity");
    let near = group("near", "host affinity");
    let list = |vms: &[String]| format!(r#"{{"virtualmachine":[{}]}}"#, vms.join(","));
    let vms = list(&[
        vm_of("a", &apart_group),
        vm_of("b", &format!("{apart_group},{near}")),
        vm_of("c", &soft),
    ]);
    let found = opened(&[("v", &vms)], "");
    assert_eq!(apart(&found), [Some("dbs"), Some("dbs"), None]);
    assert_eq!(vm(&found, "b").affinity.as_deref(), Some("near"));
    assert!(!is_part(&found), "{:#?}", found.problems);
    let two = format!("{apart_group},{}", group("more", "host anti-affinity"));
    let in_two = opened(&[("v", &list(&[vm_of("a", &two)]))], "");
    assert_eq!(apart(&in_two), [Some("dbs")]);
    assert_eq!(vm(&in_two, "a").rules, ["more"]);
    assert_eq!(found.plan.rules[0].hard, Some(false));
}

const RESOURCES: &str = r#"[{"id":"node/p1","type":"node","node":"p1","status":"online","maxmem":68719476736,"maxcpu":8},
    {"id":"node/p2","type":"node","node":"p2","status":"online","maxmem":68719476736,"maxcpu":8},
    {"id":"qemu/100","vmid":100,"type":"qemu","name":"a","node":"p1","status":"running","maxmem":4294967296,"maxcpu":2,"hastate":"started"},
    {"id":"lxc/101","vmid":101,"type":"lxc","name":"b","node":"p1","status":"running","maxmem":4294967296,"maxcpu":2,"hastate":"started"}]"#;

#[test]
fn groups_and_rules_of_proxmox_choose_the_nodes_of_guests() {
    let groups = r#"[{"group":"only","nodes":"p1:2","restricted":1,"type":"group","digest":"x"},
        {"group":"rather","nodes":"p2","type":"group","digest":"x"}]"#;
    let members = r#"[{"sid":"vm:100","type":"vm","state":"started","group":"only","digest":"x"},
        {"sid":"ct:101","type":"ct","state":"started","group":"rather","digest":"x"}]"#;
    let rules = r#"[{"rule":"r1","type":"node-affinity","resources":"vm:100","nodes":"p1:2","strict":1},
        {"rule":"r2","type":"node-affinity","resources":"ct:101","nodes":"p2"},
        {"rule":"r3","type":"resource-affinity","affinity":"negative","resources":"vm:100,ct:101"},
        {"rule":"off","type":"resource-affinity","affinity":"positive","resources":"vm:100,ct:101","disable":1}]"#;
    let of_groups = opened(&[("r", RESOURCES), ("m", members), ("g", groups)], "");
    let of_rules = opened(&[("r", RESOURCES), ("a", rules)], "");
    for found in [&of_groups, &of_rules] {
        assert_eq!(vm(found, "a").possible_owners, ["p1"]);
        assert_eq!(vm(found, "b").preferred_owners, ["p2"]);
        assert!(!is_part(found), "{:#?}", found.problems);
    }
    assert_eq!(apart(&of_rules), [Some("r3"), Some("r3")]);
    assert_eq!(vm(&of_rules, "a").affinity, None);
    for half in [members, groups] {
        assert!(is_part(&opened(&[("r", RESOURCES), ("h", half)], "")));
    }
}

#[test]
fn rules_of_govc_are_rules_of_the_plan() {
    let vms = r#"{"elements":[{"self":{"value":"vm-1"},"summary":{"config":{"name":"a","memorySizeMB":4096,"numCpu":2}}},
        {"self":{"value":"vm-2"},"summary":{"config":{"name":"b","memorySizeMB":4096,"numCpu":2}}}]}"#;
    let rules = r#"{"Rules":[{"Name":"r","Enabled":true,"Type":"ClusterAntiAffinityRuleSpec","Vm":["VirtualMachine:vm-1","VirtualMachine:vm-2"]},
        {"Name":"licence","Enabled":true,"Type":"ClusterVmHostRuleInfo","Vm":["VirtualMachine:vm-1"]}]}"#;
    let found = opened(&[("v", vms), ("r", rules)], "");
    assert_eq!(apart(&found), [Some("r"), Some("r")]);
    assert!(is_part(&found), "a rule about hosts is lost");
}

fn hyper_v(host: &str, quorum: &str) -> String {
    format!(
        r#"{{"Get-VMHost":[{{"Name":"{host}1","LogicalProcessorCount":16,"MemoryCapacity":68719476736}},{{"Name":"{host}2","LogicalProcessorCount":16,"MemoryCapacity":68719476736}}],
        "Get-ClusterNode":[{{"Name":"{host}1","State":0,"NodeWeight":1}},{{"Name":"{host}2","State":0,"NodeWeight":1}}],
        "Get-ClusterQuorum":{{"Cluster":"C"{quorum},"QuorumType":"Majority"}}}}"#
    )
}

#[test]
fn a_failover_cluster_says_what_votes_beside_its_nodes() {
    for (quorum, expect) in [
        (r#","QuorumResource":null"#, Some(Witness::None)),
        (r#","QuorumResource":"Cluster Disk 1""#, Some(Witness::Disk)),
        (
            r#","QuorumResource":{"Name":"Cloud Witness"}"#,
            Some(Witness::Cloud),
        ),
        (
            r#","QuorumResource":{"Name":"File Share Witness","State":2}"#,
            Some(Witness::FileShare),
        ),
        ("", None),
    ] {
        let found = opened(&[("i", &hyper_v("h", quorum))], "");
        assert_eq!(found.plan.policy.witness, expect, "{quorum}");
    }
    let first = hyper_v("a", r#","QuorumResource":null"#);
    let second = hyper_v("b", r#","QuorumResource":"Cluster Disk 1""#);
    let files = [("one.json", first.as_str()), ("two.json", second.as_str())];
    for (cluster, expect) in [("one.json", Witness::None), ("two.json", Witness::Disk)] {
        let found = opened(&files, &choosing(&files, cluster, ""));
        assert_eq!(found.plan.policy.witness, Some(expect), "{cluster}");
    }
}
