//! Tests of the roles and pod limits of KubeVirt's nodes.
//!
//! The inputs are model-written. Their labels and taints follow Harvester's "Witness Node" page and
//! its enhancement `20231113-witness-node-support`, and OpenShift's standard, compact and
//! `arbiter-clusters` layouts.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_document::{document, link};
use headroom_import::detect_and_open_text;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_output::report::overview::OverviewReport;
use serde_json::{Value, json};

use super::{MockTool, assert_safe, open, replace_text, script, summary, updated};
use Role::*;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Role {
    HarvesterManagement,
    HarvesterWorker,
    HarvesterWitness,
    /// A control-plane node of a standard OpenShift cluster.
    Master,
    /// The same in a compact cluster, where it is also a worker.
    CompactMaster,
    Worker,
    Arbiter,
}

impl Role {
    fn runs_vms(self) -> bool {
        !matches!(self, HarvesterWitness | Master | Arbiter)
    }

    fn node(self, name: &str) -> Value {
        let (roles, value, taint): (&[&str], _, _) = match self {
            HarvesterManagement => (&["control-plane", "etcd", "master"], "true", None),
            HarvesterWorker => (&[], "", None),
            HarvesterWitness => (&["etcd"], "true", Some(("etcd", "NoExecute"))),
            Master => (&["control-plane", "master"], "", Some(("master", "NoSchedule"))),
            CompactMaster => (&["control-plane", "master", "worker"], "", None),
            Worker => (&["worker"], "", None),
            Arbiter => (&["arbiter"], "", Some(("arbiter", "NoSchedule"))),
        };
        let mut labels = json!({"kubernetes.io/hostname": name});
        for role in roles {
            labels[format!("node-role.kubernetes.io/{role}")] = json!(value);
        }
        if self.runs_vms() {
            labels["kubevirt.io/schedulable"] = json!("true");
        }
        let taints = taint.map(|(role, effect)| {
            json!([{"key": format!("node-role.kubernetes.io/{role}"), "effect": effect}])
        });
        json!({"kind": "Node", "metadata": {"name": name, "labels": labels}, "spec": {"taints": taints},
            "status": {"capacity": {"cpu": "32", "memory": "256Gi", "pods": "250"},
                "allocatable": {"cpu": "32", "memory": "246Gi", "pods": "250"},
                "conditions": [{"type": "Ready", "status": "True"}]}})
    }
}

const VMS_PER_HOST: usize = 4;

fn host_names(layout: &[Role]) -> Vec<String> {
    let numbers = (1..).zip(layout).filter(|(_, role)| role.runs_vms());
    numbers.map(|(number, _)| format!("node{number}")).collect()
}

/// What `kubectl` prints for these nodes. Each that takes VMs has four of 8 GiB, and two other pods.
fn objects(layout: &[Role]) -> String {
    let mut items =
        Vec::from_iter((1..).zip(layout).map(|(number, role)| role.node(&format!("node{number}"))));
    let spec = json!({"domain": {"cpu": {"cores": 2}, "memory": {"guest": "8Gi"}}});
    for host in host_names(layout) {
        for number in 0..VMS_PER_HOST {
            let metadata = json!({"name": format!("{host}-vm{number}"), "namespace": "prod"});
            items.push(json!({"kind": "VirtualMachine", "metadata": metadata,
                "spec": {"runStrategy": "Always", "template": {"spec": spec}}, "status": {"printableStatus": "Running"}}));
            items
                .push(json!({"kind": "VirtualMachineInstance", "metadata": metadata, "spec": spec,
                "status": {"nodeName": host, "phase": "Running"}}));
        }
        let pod = json!({"kind": "Pod", "metadata": {"name": "agent", "namespace": "harvester-system"}, "spec": {"nodeName": host}});
        items.extend([pod.clone(), pod]);
    }
    json!({"kind": "List", "items": items}).to_string()
}

fn collect(test: &str, script: &str, objects: &str) -> String {
    let fixture = format!("\n@@ list\n{objects}");
    let (is_success, link) =
        MockTool::new(test, "kubectl", "cat files/list", &fixture).run(script, &fixture, "");
    assert!(is_success);
    link
}

/// The script as release 0.7.0 had it, without roles and without the count of other pods.
fn earlier_script() -> String {
    let script =
        replace_text(&script("kubevirt.sh"), "\"node-role.kubernetes.io/\" +", "\"none\" +");
    replace_text(&script, "otherPods: ", "unread: ")
}

/// The same hosts and VMs as a user enters them, with these settings.
fn typed(layout: &[Role], mut policy: Value) -> Plan {
    let hosts = host_names(layout);
    policy["manager"] = json!("kubevirt");
    let host =
        |name| json!({"name": name, "memoryMib": 256 << 10, "reserveMib": 10 << 10, "cores": 32});
    let vm = |host: &String, number| json!({"name": format!("{host}-vm{number}"), "memoryMib": 8 << 10, "vcpus": 2, "currentHosts": [host]});
    let vms = hosts.iter().flat_map(|host| (0..VMS_PER_HOST).map(move |number| vm(host, number)));
    document::from_value(json!({
        "format": "headroom-plan", "version": 9, "platform": "kvm-pacemaker", "policy": policy,
        "hosts": Vec::from_iter(hosts.iter().map(host)), "vms": Vec::from_iter(vms),
    }))
    .unwrap()
}

fn overview(plan: &Plan, target: u32) -> Value {
    let mut plan = plan.clone();
    plan.policy.tolerate = Some(target);
    json!(OverviewReport::new("", &Analysis::new(&plan, Effort::INTERACTIVE)))
}

/// Whether the hosts can be drained and rebooted, and the status during their reboot.
fn drain(plan: &Plan, hosts: &[String]) -> (bool, bool, Option<SummaryStatus>) {
    let changes = Vec::from_iter(hosts.iter().map(|host| Change::Drain { host: host.clone() }));
    let result = what_if(plan, &changes, Effort::QUICK).unwrap();
    let status = result.during_reboot.as_ref().map(|summary| summary.status);
    (result.is_possible(), result.reboot_obstacle.is_none(), status)
}

/// Each layout, the `controlPlaneNodes` and `controlPlaneNodesElsewhere` that describe it, and the
/// hosts that can fail by the arithmetic of etcd.
fn layouts() -> Vec<(Vec<Role>, [u32; 2], u32)> {
    let nodes = |parts: &[(Role, usize)]| {
        Vec::from_iter(parts.iter().flat_map(|(role, count)| vec![*role; *count]))
    };
    vec![
        // Harvester promotes further management nodes only once it has three nodes.
        (nodes(&[(HarvesterManagement, 1), (HarvesterWorker, 1)]), [1, 0], 0),
        (nodes(&[(HarvesterManagement, 2), (HarvesterWitness, 1)]), [2, 1], 1),
        (nodes(&[(HarvesterManagement, 3)]), [3, 0], 1),
        (nodes(&[(HarvesterManagement, 3), (HarvesterWorker, 2)]), [3, 0], 1),
        (
            nodes(&[(HarvesterManagement, 2), (HarvesterWitness, 1), (HarvesterWorker, 3)]),
            [2, 1],
            1,
        ),
        (nodes(&[(CompactMaster, 2), (Arbiter, 1)]), [2, 1], 1),
        (nodes(&[(CompactMaster, 3)]), [3, 0], 1),
        (nodes(&[(CompactMaster, 3), (Worker, 2)]), [3, 0], 1),
        (nodes(&[(CompactMaster, 5)]), [5, 0], 2),
        (nodes(&[(Master, 3), (Worker, 2)]), [0, 3], 1),
        (nodes(&[(Master, 3), (Worker, 3)]), [0, 3], 2),
        (nodes(&[(Master, 3), (Worker, 5)]), [0, 3], 4),
    ]
}

#[test]
fn typed_and_collected_clusters_agree() {
    if !test_support::require_tool("jq") {
        return;
    }
    for (layout, [nodes, elsewhere], tolerated) in layouts() {
        let objects = objects(&layout);
        let collected = open(&collect("kubevirt-layouts", &script("kubevirt.sh"), &objects));
        let hosts = host_names(&layout);
        assert_eq!(Vec::from_iter(collected.hosts.iter().map(|host| host.name.clone())), hosts);
        assert_eq!(link::decode(&link::encode(&collected)).as_ref(), Ok(&collected));
        // The output of kubectl itself has the same roles.
        assert_eq!(open(&objects).control_plane(), collected.control_plane(), "{layout:?}");

        let entered = typed(
            &layout,
            json!({"controlPlaneNodes": nodes, "controlPlaneNodesElsewhere": elsewhere}),
        );
        for target in (1..=2).filter(|target| *target < hosts.len() as u32) {
            let [collected, entered] = [&collected, &entered].map(|plan| overview(plan, target));
            for answer in ["status", "failuresTolerated", "memory", "headroom"] {
                let case = format!("{answer} of {layout:?} at N+{target}");
                assert_eq!(collected["now"][answer], entered["now"][answer], "{case}");
            }
            let status = if tolerated >= target { "safe" } else { "not-safe" };
            assert_eq!(collected["now"]["status"], status, "{layout:?} at N+{target}");
        }
        assert_eq!(overview(&collected, 1)["now"]["failuresTolerated"], tolerated, "{layout:?}");
        if elsewhere == 0 && nodes <= 3 {
            let by_default = overview(&typed(&layout, json!({})), 1);
            assert_eq!(by_default["now"]["failuresTolerated"], tolerated, "{layout:?}");
        }
        let last = hosts.len() - 1;
        for drained in [0..1, last..last + 1, 0..last.min(2)] {
            let answer = drain(&collected, &hosts[drained.clone()]);
            assert_eq!(answer, drain(&entered, &hosts[drained.clone()]), "{layout:?}, {drained:?}");
            let lost = drained.clone().filter(|host| *host < nodes as usize).count() as u32;
            assert_eq!(answer.1, 2 * lost < nodes + elsewhere, "{layout:?}, {drained:?}");
        }
    }
}

#[test]
fn an_earlier_collector_tolerates_no_more_failures() {
    if !test_support::require_tool("jq") {
        return;
    }
    for (layout, [nodes, _], tolerated) in layouts() {
        let link = collect("kubevirt-earlier", &earlier_script(), &objects(&layout));
        let opened = detect_and_open_text(&link, None).unwrap();
        assert!(opened.problems.iter().all(|problem| !problem.cause.contains("Pacemaker")));
        assert_eq!(opened.plan.hosts.len(), host_names(&layout).len(), "{layout:?}");
        // Three control-plane nodes are assumed.
        let expected = if nodes == 5 { 1 } else { tolerated };
        assert_eq!(overview(&opened.plan, 1)["now"]["failuresTolerated"], expected, "{layout:?}");
    }
}

#[test]
fn the_roles_decide_which_hosts_vote_and_follow_an_update() {
    if !test_support::require_tool("jq") {
        return;
    }
    let link =
        |layout: &[Role]| collect("kubevirt-votes", &script("kubevirt.sh"), &objects(layout));
    let (manager, worker) = (HarvesterManagement, HarvesterWorker);
    let plan = open(&link(&[worker, worker, manager, manager, manager]));
    let hosts = ["node1", "node2", "node3", "node4"].map(str::to_owned);
    let can_reboot = |plan: &Plan| [&hosts[..2], &hosts[2..]].map(|hosts| drain(plan, hosts).1);
    assert_eq!(can_reboot(&plan), [true, false]);
    let later = updated(&plan, &link(&[manager, manager, worker, worker, manager]));
    assert_eq!(can_reboot(&later), [false, true]);

    let mut two_failures = plan;
    two_failures.policy.tolerate = Some(2);
    let second = overview(&two_failures, 2)["secondPlan"].to_string();
    assert!(second.contains("control plane on 5 hosts"), "{second}");
}

#[test]
fn two_hosts_need_a_witness_that_is_up() {
    if !test_support::require_tool("jq") {
        return;
    }
    let pair = objects(&[HarvesterManagement, HarvesterWorker]);
    let with_witness = objects(&[HarvesterManagement, HarvesterManagement, HarvesterWitness]);
    let mut down: Value = serde_json::from_str(&with_witness).unwrap();
    down["items"][2]["status"]["conditions"][0]["status"] = json!("Unknown");
    for script in [script("kubevirt.sh"), earlier_script()] {
        let plan = |objects: &str| open(&collect("kubevirt-witness", &script, objects));
        assert_safe(&plan(&with_witness));
        assert_eq!(summary(&plan(&down.to_string())).state(CheckKind::Quorum), CheckState::Fail);
        let second = overview(&plan(&pair), 1)["secondPlan"].to_string();
        assert!(second.contains("witness node"), "{second}");
    }
}

#[test]
fn the_pod_limit_less_the_other_pods_limits_the_vms() {
    if !test_support::require_tool("jq") {
        return;
    }
    let objects = objects(&[CompactMaster; 3]);
    let link = |script: &str, pods: &str| {
        collect("kubevirt-pods", script, &replace_text(&objects, "\"250\"", &format!("\"{pods}\"")))
    };
    // Two hosts must run 12 VMs, and each has two other pods.
    let script = script("kubevirt.sh");
    let [enough, too_few] = ["8", "7"].map(|pods| summary(&open(&link(&script, pods))));
    assert_eq!(enough.state(CheckKind::Capacity), CheckState::Pass);
    assert_eq!(too_few.state(CheckKind::Capacity), CheckState::Fail);

    let earlier = link(&earlier_script(), "110");
    let guessed = open(&earlier);
    assert_eq!(guessed.policy.vms_per_host, Some(60));
    let is_named =
        |plan: &Plan| overview(plan, 1)["now"].to_string().contains("50 pods on each node");
    assert!(is_named(&document::decode(&document::encode(&guessed)).unwrap()));
    let counted = updated(&guessed, &link(&script, "110"));
    assert_eq!((counted.policy.vms_per_host, is_named(&counted)), (Some(108), false));
    assert_eq!(updated(&counted, &earlier).policy.vms_per_host, Some(108));
}

#[test]
fn vms_that_request_less_than_their_memory_overcommit_the_hosts() {
    if !test_support::require_tool("jq") {
        return;
    }
    // 12 VMs of 48 GiB on two hosts with 246 GiB.
    for (request, all_start) in [("32Gi", true), ("44Gi", false), ("48Gi", false)] {
        let memory = format!(
            r#""memory":{{"guest":"48Gi"}},"resources":{{"requests":{{"memory":"{request}"}}}}"#
        );
        let objects = replace_text(
            &objects(&[HarvesterManagement; 3]),
            r#""memory":{"guest":"8Gi"}"#,
            &memory,
        );
        let plan = open(&collect("kubevirt-requests", &script("kubevirt.sh"), &objects));
        assert_eq!(summary(&plan).status, SummaryStatus::NotSafe);
        let is_overcommitted = summary(&plan).checks.iter().any(|check| check.is_overcommitted());
        let failure =
            what_if(&plan, &[Change::Fail { host: "node1".into() }], Effort::QUICK).unwrap();
        assert_eq!([is_overcommitted, failure.down().is_empty()], [all_start; 2], "{request}");
    }
}
