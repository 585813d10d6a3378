//! Tests whether a KubeVirt VM can restart: the nodes that suit its pod, and the fencing of the failed one.
//!
//! The inputs are model-written. The pods follow `template.go` and `migration.go` in KubeVirt.

use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::model::{CheckKind, HostState, NoteResult, Plan};
use serde_json::{Value, json};

use super::{
    MockTool, assert_safe, assert_unconfirmed, open, replace_text, script, summary, updated, vm,
};

/// Three nodes with Harvester, and the VMs `erp` on rack-a and `wiki` on rack-b.
struct Cluster {
    nodes: [Value; 3],
    /// The VirtualMachine, the instance and the pod of `erp`.
    erp: [Value; 3],
    others: Vec<Value>,
}

fn guest(name: &str, node: &str) -> [Value; 3] {
    let metadata = json!({"name": name, "namespace": "office"});
    let spec = json!({"architecture": "amd64", "domain": {"cpu": {"cores": 2, "model": "host-model"}, "memory": {"guest": "6Gi"}}});
    let obsolete =
        json!({"key": "node-labeller.kubevirt.io/obsolete-host-model", "operator": "DoesNotExist"});
    [
        json!({"kind": "VirtualMachine", "metadata": metadata, "status": {"printableStatus": "Running"},
            "spec": {"runStrategy": "Always", "template": {"spec": spec}}}),
        json!({"kind": "VirtualMachineInstance", "metadata": metadata, "spec": spec,
            "status": {"phase": "Running", "nodeName": node}}),
        json!({"kind": "Pod", "status": {"phase": "Running"},
            "metadata": {"name": format!("virt-launcher-{name}-x7"), "namespace": "office",
                "ownerReferences": [{"kind": "VirtualMachineInstance", "name": name}]},
            "spec": {"nodeName": node, "schedulerName": "default-scheduler",
                "nodeSelector": {"kubevirt.io/schedulable": "true", "kubernetes.io/arch": "amd64"},
                "affinity": node_affinity(obsolete),
                "tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}],
                "containers": [{"resources": {"requests": {"cpu": "200m", "memory": "6400Mi", "devices.kubevirt.io/kvm": "1"}}}]}}),
    ]
}

fn node_affinity(expression: Value) -> Value {
    let terms = json!({"nodeSelectorTerms": [{"matchExpressions": [expression]}]});
    json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}})
}

impl Cluster {
    fn new() -> Cluster {
        let resources =
            json!({"cpu": "24", "memory": "96Gi", "pods": "200", "devices.kubevirt.io/kvm": "1k"});
        let node = |name| {
            json!({"kind": "Node", "status": {"capacity": resources, "allocatable": resources},
            "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, "kubernetes.io/arch": "amd64", "kubevirt.io/schedulable": "true"}}})
        };
        let harvester = json!({"kind": "Pod", "metadata": {"name": "harvester-6c", "namespace": "harvester-system"},
            "spec": {"nodeName": "rack-c"}, "status": {"phase": "Running"}});
        Cluster {
            nodes: ["rack-a", "rack-b", "rack-c"].map(node),
            erp: guest("erp", "rack-a"),
            others: [harvester].into_iter().chain(guest("wiki", "rack-b")).collect(),
        }
    }

    /// Gives the first nodes a label.
    fn label(&mut self, nodes: usize, key: &str, value: &str) {
        self.nodes[..nodes]
            .iter_mut()
            .for_each(|node| node["metadata"]["labels"][key] = json!(value));
    }

    /// Sets a field in the template, the instance and the pod of `erp`.
    fn specify(&mut self, key: &str, value: Value) {
        self.erp[0]["spec"]["template"]["spec"][key] = value.clone();
        self.erp[1..].iter_mut().for_each(|object| object["spec"][key] = value.clone());
    }

    /// Lets the first nodes offer a device, of which `erp` needs one.
    fn offer(&mut self, nodes: usize, amount: &str) {
        for node in &mut self.nodes[..nodes] {
            node["status"]["allocatable"]["example.com/vf"] = json!(amount);
        }
        self.erp[2]["spec"]["containers"][0]["resources"]["requests"]["example.com/vf"] =
            json!("1");
    }

    fn json(&self) -> String {
        json!({"kind": "List", "items": ([&self.nodes[..], &self.erp, &self.others].concat())})
            .to_string()
    }

    /// The collector's link. `settings` are the replies about health checks and Harvester's policy.
    fn link(&self, test: &str, script: &str, [checks, policy]: [&str; 2]) -> String {
        let code = r#"case "$2" in nodehealth*) cat files/checks ;; settings*) cat files/policy ;; *) cat files/list ;; esac"#;
        let fixture =
            format!("\n@@ list\n{}\n@@ checks\n{checks}\n@@ policy\n{policy}", self.json());
        let (is_success, link) =
            MockTool::new(test, "kubectl", code, &fixture).run(script, &fixture, "");
        assert!(is_success);
        link
    }

    /// The collected plan. The output of `kubectl` itself must give the same rules.
    fn plan(&self, test: &str) -> Plan {
        let plans = [open(&self.link(test, &script("kubevirt.sh"), ["", ""])), open(&self.json())];
        let rules = |plan: &Plan| {
            let owners = Vec::from_iter(plan.vms.iter().map(|vm| vm.possible_owners.clone()));
            let is_open = plan
                .import_notes
                .iter()
                .any(|note| (note.check, note.result) == (CheckKind::Rules, NoteResult::Unread));
            (owners, is_open, Vec::from_iter(plan.hosts.iter().map(|host| host.state)))
        };
        assert_eq!(rules(&plans[0]), rules(&plans[1]));
        plans[0].clone()
    }
}

#[test]
fn a_vm_restarts_only_on_the_nodes_that_suit_its_pod() {
    if !test_support::require_tool("jq") {
        return;
    }
    let healthy = Cluster::new().plan("kubevirt-suits");
    assert_safe(&healthy);
    assert!(healthy.vms.iter().all(|vm| vm.possible_owners.is_empty()));
    // Each case lets this many nodes suit the VM.
    let cases: [fn(&mut Cluster, usize); 9] = [
        |cluster, nodes| {
            cluster.label(nodes, "cpu-model.node.kubevirt.io/EPYC-Genoa", "true");
            cluster.erp[0]["spec"]["template"]["spec"]["domain"]["cpu"]["model"] =
                json!("EPYC-Genoa");
        },
        |cluster, nodes| {
            cluster.label(nodes, "cpu-feature.node.kubevirt.io/avx512f", "true");
            cluster.erp[1]["spec"]["domain"]["cpu"]["features"] =
                json!([{"name": "avx512f"}, {"name": "pdpe1gb", "policy": "optional"}]);
        },
        |cluster, nodes| {
            cluster.label(3, "kubernetes.io/arch", "s390x");
            cluster.label(nodes, "kubernetes.io/arch", "amd64");
            cluster.others.truncate(1);
        },
        // Only the pod shows the cluster-wide selector, and a label may have no value.
        |cluster, nodes| {
            cluster.label(nodes, "pool.example.com/virtual", "");
            cluster.erp[2]["spec"]["nodeSelector"]["pool.example.com/virtual"] = json!("");
        },
        |cluster, nodes| cluster.offer(nodes, "4"),
        |cluster, nodes| {
            cluster.label(3, "generation", "9");
            cluster.label(nodes, "generation", "11");
            cluster.specify(
                "affinity",
                node_affinity(json!({"key": "generation", "operator": "Gt", "values": ["10"]})),
            );
        },
        |cluster, nodes| {
            cluster.label(3, "tier", "test");
            cluster.label(nodes, "tier", "live");
            cluster.specify(
                "affinity",
                node_affinity(json!({"key": "tier", "operator": "NotIn", "values": ["test"]})),
            );
        },
        |cluster, nodes| {
            for node in &mut cluster.nodes[nodes..] {
                node["metadata"]["labels"]["node-labeller.kubevirt.io/obsolete-host-model"] =
                    json!("true");
            }
            cluster.others.truncate(1);
        },
        // The toleration of erp has another value.
        |cluster, nodes| {
            for node in &mut cluster.nodes[nodes..] {
                node["spec"] =
                    json!({"taints": [{"key": "team", "value": "web", "effect": "NoSchedule"}]});
            }
            cluster.specify("tolerations", json!([{"key": "team", "value": "finance"}]));
            cluster.others[1]["spec"]["template"]["spec"]["tolerations"] =
                json!([{"key": "team", "value": "web"}]);
        },
    ];
    for (number, case) in cases.into_iter().enumerate() {
        for (nodes, status) in [(1, SummaryStatus::NotSafe), (2, SummaryStatus::Safe)] {
            let mut cluster = Cluster::new();
            case(&mut cluster, nodes);
            let plan = cluster.plan("kubevirt-suits");
            assert_eq!(
                vm(&plan, "erp").possible_owners,
                ["rack-a", "rack-b"][..nodes],
                "case {number}"
            );
            assert_eq!(summary(&plan).status, status, "case {number}: {:#?}", summary(&plan));
        }
    }
}

#[test]
fn a_constraint_that_is_not_modeled_leaves_the_rules_unconfirmed() {
    if !test_support::require_tool("jq") {
        return;
    }
    fn spread(mode: &str) -> Value {
        json!([{"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": mode}])
    }
    let cases: [fn(&mut Cluster); 7] = [
        |cluster| cluster.specify("topologySpreadConstraints", spread("DoNotSchedule")),
        |cluster| cluster.specify("schedulerName", json!("volcano")),
        |cluster| cluster.specify("resourceClaims", json!([{"name": "card"}])),
        |cluster| cluster.specify("tolerations", json!([{"operator": "Exists"}])),
        |cluster| {
            cluster.erp[0]["spec"]["template"]["spec"]["domain"]["cpu"]["model"] = json!("Unknown")
        },
        // A pod that is no VM takes the only device of rack-c.
        |cluster| {
            cluster.offer(3, "1");
            cluster.others[0]["spec"]["containers"] =
                json!([{"resources": {"requests": {"example.com/vf": "1"}}}]);
        },
        |cluster| {
            let term = json!({"labelSelector": {"matchLabels": {"app": "cache"}}, "topologyKey": "kubernetes.io/hostname"});
            cluster.specify(
                "affinity",
                json!({"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}),
            );
        },
    ];
    for case in cases {
        let mut cluster = Cluster::new();
        case(&mut cluster);
        assert_unconfirmed(&cluster.plan("kubevirt-unmodeled"), &[CheckKind::Rules]);
    }
    let mut cluster = Cluster::new();
    cluster.specify("topologySpreadConstraints", spread("ScheduleAnyway"));
    assert_safe(&cluster.plan("kubevirt-unmodeled"));
}

#[test]
fn the_selectors_of_a_migration_do_not_limit_a_restart() {
    if !test_support::require_tool("jq") {
        return;
    }
    let mut cluster = Cluster::new();
    let pod = &mut cluster.erp[2];
    pod["metadata"]["labels"] =
        json!({"kubevirt.io/migrationJobUID": "51ab", "kubevirt.io/created-by": "77fe"});
    pod["spec"]["nodeSelector"] = json!({"kubernetes.io/hostname": "rack-a", "cpu-model-migration.node.kubevirt.io/EPYC": "true",
        "cpu-feature.node.kubevirt.io/svm": "true", "cpu-vendor.node.kubevirt.io/AMD": "true"});
    let own = json!({"labelSelector": {"matchLabels": {"kubevirt.io/created-by": "77fe"}}, "topologyKey": "kubernetes.io/hostname"});
    pod["spec"]["affinity"]["podAntiAffinity"] =
        json!({"requiredDuringSchedulingIgnoredDuringExecution": [own]});
    assert_safe(&cluster.plan("kubevirt-migrated"));
}

/// The script as release 0.8.0 had it, without pods, tolerations and fencing.
fn earlier_script() -> String {
    let edits = [
        ("fences: (if", "unused: (if"),
        ("+ [$pods[]", "+ [empty"),
        ("nodeSelector, tolerations,", "nodeSelector,"),
    ];
    edits.iter().fold(script("kubevirt.sh"), |script, (from, to)| replace_text(&script, from, to))
}

#[test]
fn a_tainted_node_is_in_service_for_the_vms_that_tolerate_it() {
    if !test_support::require_tool("jq") {
        return;
    }
    let states = |plan: &Plan| Vec::from_iter(plan.hosts.iter().map(|host| host.state));
    let mut cluster = Cluster::new();
    cluster.others.truncate(1);
    for node in &mut cluster.nodes {
        node["spec"] = json!({"taints": [{"key": "virt", "value": "only", "effect": "NoExecute"}]});
    }
    cluster.specify("tolerations", json!([{"key": "virt", "operator": "Exists"}]));
    assert_safe(&cluster.plan("kubevirt-taints"));
    let earlier = open(&cluster.link("kubevirt-taints", &earlier_script(), ["", ""]));
    assert_eq!(states(&earlier), [HostState::InService; 3]);
    assert_unconfirmed(&earlier, &[CheckKind::Rules, CheckKind::Ha]);

    for (key, state) in [
        ("storage", HostState::Maintenance),
        ("kubevirt.io/drain", HostState::Maintenance),
        ("node.kubernetes.io/unreachable", HostState::Offline),
    ] {
        cluster.nodes[2]["spec"]["taints"][0]["key"] = json!(key);
        let plan = cluster.plan("kubevirt-taints");
        assert_eq!((states(&plan)[2], vm(&plan, "erp").possible_owners.len()), (state, 0), "{key}");
    }
    cluster.specify(
        "tolerations",
        json!([{"key": "virt", "operator": "Exists", "tolerationSeconds": 60}]),
    );
    assert_eq!(states(&cluster.plan("kubevirt-taints"))[1], HostState::Maintenance);
}

#[test]
fn ha_is_unconfirmed_without_working_fencing() {
    if !test_support::require_tool("jq") {
        return;
    }
    let operator =
        json!({"name": "node-healthcheck-controller-manager-8f", "namespace": "remediation"});
    let harvester = Cluster::new().others[0]["metadata"].clone();
    let check = |phase: &str, spec: Value| {
        json!({"items": [{"status": {"phase": phase}, "spec": spec}]}).to_string()
    };
    let watching =
        |host: &str| json!({"selector": {"matchLabels": {"kubernetes.io/hostname": host}}});
    let (passes, fails, is_open) = (CheckState::Assumed, CheckState::Fail, CheckState::Unconfirmed);
    for (pod, checks, policy, expected) in [
        (&harvester, String::new(), r#"{"enable":true,"period":300}"#, passes),
        (&harvester, String::new(), r#"{"enable": false}"#, is_open),
        (&operator, check("Enabled", json!({"minHealthy": "51%"})), "", passes),
        (&operator, check("Enabled", json!({"maxUnhealthy": 1})), "", passes),
        // 67% of three nodes is rounded up to three.
        (&operator, check("Enabled", json!({"minHealthy": "67%"})), "", fails),
        (&operator, check("Enabled", json!({"minHealthy": 3})), "", fails),
        (&operator, check("Enabled", watching("control-1")), "", is_open),
        (&operator, check("Paused", json!({})), "", is_open),
        (&operator, String::new(), "", is_open),
        (&json!({"name": "coredns-1", "namespace": "kube-system"}), String::new(), "", is_open),
    ] {
        let mut cluster = Cluster::new();
        cluster.others[0]["metadata"] = pod.clone();
        for node in &mut cluster.nodes {
            node["status"]["conditions"] = json!([{"type": "Ready", "status": "True"}]);
        }
        let link = cluster.link("kubevirt-fencing", &script("kubevirt.sh"), [&checks, policy]);
        let result = summary(&open(&link));
        assert_eq!(result.state(CheckKind::Ha), expected, "{pod}, {checks}, {policy}");
        assert_eq!(result.status == SummaryStatus::Safe, expected == passes);
    }
}

#[test]
fn an_update_follows_the_constraints_and_keeps_a_resolved_note() {
    if !test_support::require_tool("jq") {
        return;
    }
    let link =
        |cluster: &Cluster| cluster.link("kubevirt-update", &script("kubevirt.sh"), ["", ""]);
    let (healthy, mut tied, mut unfenced) = (Cluster::new(), Cluster::new(), Cluster::new());
    tied.offer(1, "4");
    unfenced.others.remove(0);
    for faulty in [&tied, &unfenced] {
        let plan = updated(&open(&link(&healthy)), &link(faulty));
        assert_ne!(summary(&plan).status, SummaryStatus::Safe);
        assert_safe(&updated(&plan, &link(&healthy)));
    }
    let mut resolved = open(&link(&unfenced));
    resolved.import_notes.iter_mut().for_each(|note| note.result = NoteResult::Read);
    assert_safe(&updated(&resolved, &link(&unfenced)));
    let earlier = healthy.link("kubevirt-update", &earlier_script(), ["", ""]);
    assert_unconfirmed(
        &updated(&open(&link(&healthy)), &earlier),
        &[CheckKind::Rules, CheckKind::Ha],
    );
}

#[test]
fn every_form_of_a_quantity_gives_the_same_plan() {
    let plan = |guest: &str, node: &str| {
        let text = replace_text(&Cluster::new().json(), "\"6Gi\"", &format!("\"{guest}\""));
        open(&replace_text(&text, "\"96Gi\"", &format!("\"{node}\"")))
    };
    let expected = plan("6144000000", "96000000Ki");
    for (guest, node) in
        [("6.144G", "98304M"), ("6144000000000m", "98304000000000m"), ("6144e6", "98.304E9")]
    {
        assert_eq!(plan(guest, node), expected, "{guest}, {node}");
    }
    assert_eq!(summary(&plan("6gi", "96Gi")).state(CheckKind::Inventory), CheckState::Unconfirmed);
}
