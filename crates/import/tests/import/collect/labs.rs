//! Comparisons with a real Ceph and a real kube-scheduler, each in its own network and PID namespaces.

use std::io::Write;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use headroom_assess::assess::checks::CheckState;
use headroom_model::model::{
    CheckKind, HostGroup, HostState, Plan, PlatformId, Protection, StorageKind, VmGroup,
};
use headroom_model::units::Memory;
use serde_json::{Value, json};
use test_support::{ROOT, require_tool};

use super::{open, proxmox_ceph, summary};

/// Whether `HEADROOM_LABS` is set and the tool is installed. These tests need root, so they never
/// run by default.
fn can_run(tool: &str) -> bool {
    if std::env::var_os("HEADROOM_LABS").is_some() {
        return require_tool(tool);
    }
    // The test harness hides what the print macros write in a passing test.
    let _ = writeln!(
        std::io::stderr(),
        "Skipped the comparison with `{tool}`. Run `.ci/run --full native`."
    );
    false
}

/// Runs `labs/{lab}-lab.sh` in a new folder with these `(name, content)` files, and returns its
/// stdout.
fn run(lab: &str, files: &[(String, String)], arguments: &[String]) -> String {
    // Several tests can run the same lab at once.
    static RUNS: AtomicUsize = AtomicUsize::new(0);
    let number = RUNS.fetch_add(1, Ordering::Relaxed);
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{lab}-{number}"));
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    for (name, text) in files {
        std::fs::write(folder.join(name), text).unwrap();
    }
    let output = Command::new("timeout")
        .args("--signal=KILL 900 unshare --net --pid --kill-child --mount-proc bash".split(' '))
        .arg(format!("{ROOT}/crates/import/tests/import/collect/labs/{lab}-lab.sh"))
        .arg(&folder)
        .args(arguments)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    std::fs::remove_dir_all(&folder).unwrap();
    String::from_utf8(output.stdout).unwrap()
}

fn pass_if(condition: bool) -> CheckState {
    if condition { CheckState::Pass } else { CheckState::Fail }
}

fn failures_that_ceph_tolerates(arguments: &[u32]) -> u32 {
    let arguments: Vec<String> = arguments.iter().map(u32::to_string).collect();
    run("ceph", &[], &arguments).trim().parse().unwrap()
}

/// The storage check of seven Ceph hosts, of which the first `monitors` run a monitor.
fn ceph_storage_state(protection: Protection, monitors: u32, failures: u32) -> CheckState {
    let mut plan = Plan::empty("lab", PlatformId::Proxmox);
    for number in 1..=7 {
        let name = format!("pve{number}");
        let mut host = HostGroup::new(&name, Memory::from_gib(256), 16);
        host.ceph_monitor = Some(number <= monitors);
        plan.hosts.push(host);
    }
    plan.vms.push(VmGroup::new("db", Memory::from_gib(8), 2));
    (plan.storage.kind, plan.storage.protection) = (Some(StorageKind::Ceph), Some(protection));
    plan.policy.tolerate = Some(failures);
    summary(&plan).state(CheckKind::Storage)
}

#[test]
fn ceph_accepts_writes_exactly_when_the_storage_check_passes() {
    if !can_run("ceph-osd") {
        return;
    }
    for (protection, total_chunks, data_chunks) in [
        (Protection::TwoCopies, 2, 1),
        (Protection::ThreeCopies, 3, 1),
        (Protection::FourCopies, 4, 1),
        (Protection::SingleParity, 3, 2),
        (Protection::DualParity, 6, 4),
    ] {
        let tolerated_failures = failures_that_ceph_tolerates(&[total_chunks, data_chunks]);
        // The lab has the hosts of one placement group. Seven monitors are not the limit.
        for failures in 1..=3 {
            assert_eq!(
                ceph_storage_state(protection, 7, failures),
                pass_if(failures <= tolerated_failures),
                "{protection:?}, {failures} failures"
            );
        }
    }
}

#[test]
fn ceph_survives_monitor_failures_exactly_when_the_storage_check_passes() {
    if !can_run("ceph-osd") {
        return;
    }
    for monitors in 2..=5 {
        let tolerated_failures = failures_that_ceph_tolerates(&[4, 1, monitors]);
        // Four copies tolerate two failures, so the monitors are the only limit.
        for failures in 1..=2 {
            assert_eq!(
                ceph_storage_state(Protection::FourCopies, monitors, failures),
                pass_if(failures <= tolerated_failures),
                "{monitors} monitors, {failures} failures"
            );
        }
    }
}

#[test]
fn a_degraded_ceph_accepts_writes_exactly_when_the_collected_cluster_passes() {
    if !can_run("ceph-mgr") {
        return;
    }
    for (fault, expected) in [("none", "true"), ("osd", "false"), ("monitor", "false")] {
        let output = run("ceph-fault", &[], &[fault.to_owned()]);
        let (replies, writes) = output.split_once("@@ writes\n").unwrap();
        assert_eq!(writes.trim(), expected, "{fault}");
        let plan = proxmox_ceph::collect("pve-ceph-lab", replies);
        assert_eq!(summary(&plan).state(CheckKind::Storage), pass_if(fault == "none"), "{output}");
        assert_eq!(proxmox_ceph::may_drain(&plan, "pve2"), fault == "none", "{output}");
    }
}

/// Memory in MiB, and CPU in millicores.
type Request = [i64; 2];

fn resource_list([mib, millicores]: Request) -> Value {
    json!({"memory": format!("{mib}Mi"), "cpu": format!("{millicores}m")})
}

fn container(name: &str, request: Request) -> Value {
    json!({"name": name, "image": "none", "resources": {"requests": resource_list(request)}})
}

fn pod(name: &str, node: &str, request: Request) -> Value {
    let spec = json!({"nodeName": node, "containers": [container("main", request)]});
    json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
}

fn node(name: &str, allocatable: Request, pods: i64) -> Value {
    let mut status = json!({"capacity": resource_list([1 << 20, 64_000]), "allocatable": resource_list(allocatable)});
    status["allocatable"]["pods"] = json!(pods.to_string());
    let metadata = json!({"name": name, "labels": {"kubernetes.io/hostname": name}});
    json!({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status})
}

/// Builds scenario `number`. Returns the objects of a cluster with a large and a small node, and
/// the pods that restart if the large node fails. The small node either barely fits them, or is
/// barely short of memory, CPU or pods.
fn cluster(number: i64) -> [Vec<Value>; 2] {
    let (large, small) = (format!("large{number}"), format!("small{number}"));
    let mut other_pod = pod("other", &small, [1000, 500]);
    let mut sidecar = container("sidecar", [300, 200]);
    sidecar["restartPolicy"] = json!("Always");
    let init = container("init", [3000, 100]);
    // The effective request of a pod depends on its init containers and sidecars, and on their
    // order.
    let (init, mut needed) = match number / 3 % 4 {
        0 => (json!([]), [1000, 500]),
        1 => (json!([init]), [3000, 500]),
        2 => (json!([sidecar, init]), [3300, 700]),
        _ => (json!([init, sidecar]), [3000, 700]),
    };
    other_pod["spec"]["initContainers"] = init;
    let (mut initial_objects, mut restarted_pods) = (vec![other_pod], Vec::new());
    for index in 0..2 + number % 4 {
        // Each VM has a launcher pod, which requests the VM's size plus overhead. Only vm1 runs on
        // the small node.
        let (name, host) = (format!("vm{index}"), if index == 1 { &small } else { &large });
        let (gib, vcpus) = (2 + (number * 7 + index * 5) % 30, 1 + (number + index * 3) % 8);
        let is_dedicated = (number + index) % 5 == 0;
        let request =
            [gib * 1026 + 400 + 8 * vcpus, 5 + vcpus * if is_dedicated { 1000 } else { 100 }];
        needed = [needed[0] + request[0], needed[1] + request[1]];
        let cpu = json!({"cores": vcpus, "dedicatedCpuPlacement": is_dedicated});
        initial_objects.push(json!({
            "apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "metadata": {"name": name},
            "spec": {"domain": {"cpu": cpu, "memory": {"guest": format!("{gib}Gi")}}},
            "status": {"phase": "Running", "nodeName": host},
        }));
        let mut launcher = pod(&name, host, request);
        launcher["metadata"]["ownerReferences"] = json!([
            {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": name, "uid": name}
        ]);
        initial_objects.push(launcher);
        if *host == large {
            let mut restarted = pod(&format!("{name}-again"), "", request);
            restarted["metadata"]["labels"] = json!({"restarted": "yes"});
            restarted["spec"]["nodeSelector"] = json!({"kubernetes.io/hostname": small});
            restarted_pods.push(restarted);
        }
    }
    let lacks_pods = number >= 24;
    let slack = [[4, 30], [-1, 30], [4, -1]][if lacks_pods { 0 } else { number as usize % 3 }];
    // Each VM and the other pod.
    let pods = 3 + number % 4 - i64::from(lacks_pods);
    initial_objects.push(node(&large, [1 << 19, 63_000], 110));
    initial_objects.push(node(&small, [needed[0] + slack[0], needed[1] + slack[1]], pods));
    [initial_objects, restarted_pods]
}

#[test]
fn kube_scheduler_places_the_pods_exactly_when_the_capacity_check_passes() {
    const CLUSTERS: usize = 28;
    if !can_run("kube-scheduler") {
        return;
    }
    let mut files = Vec::new();
    for number in 0..CLUSTERS {
        for (stage, items) in ["before", "after"].into_iter().zip(cluster(number as i64)) {
            let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
            files.push((format!("{number}.{stage}"), list.to_string()));
        }
    }
    let output = run("kube", &files, &[format!("{ROOT}/docs/collect/kubevirt.sh")]);
    assert_eq!(output.lines().count(), CLUSTERS);
    assert_eq!(output.matches(" true ").count(), 8);
    for line in output.lines() {
        // Each line has the scenario, whether all pods were scheduled, and the collector's link.
        let parts: Vec<&str> = line.split(' ').collect();
        let expected = pass_if(parts[1].parse().unwrap());
        assert_eq!(summary(&open(parts[2])).state(CheckKind::Capacity), expected, "{line}");
    }
}

/// The labels, taints and devices of a node, and the constraints of a pod that tries to restart there.
fn constraints() -> Vec<[Value; 2]> {
    let taint =
        json!({"spec": {"taints": [{"key": "team", "value": "web", "effect": "NoSchedule"}]}});
    let tolerations = [
        json!({"key": "team", "value": "web"}),
        json!({"key": "team", "value": "db"}),
        json!({"key": "team", "operator": "Exists"}),
        json!({"key": "team", "operator": "Exists", "effect": "NoExecute"}),
        json!({"operator": "Exists", "effect": "NoSchedule"}),
    ];
    let expressions = [
        json!({"key": "age", "operator": "In", "values": ["3", "7"]}),
        json!({"key": "age", "operator": "NotIn", "values": ["7"]}),
        json!({"key": "size", "operator": "NotIn", "values": ["7"]}),
        json!({"key": "blank", "operator": "Exists"}),
        json!({"key": "blank", "operator": "DoesNotExist"}),
        json!({"key": "age", "operator": "Gt", "values": ["7"]}),
        json!({"key": "age", "operator": "Lt", "values": ["10"]}),
    ];
    let affinities = expressions.map(|expression| {
        let terms = json!({"nodeSelectorTerms": [{"matchExpressions": [expression]}]});
        json!({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}})
    });
    let selectors =
        [json!({"blank": ""}), json!({"absent": ""})].map(|labels| json!({"nodeSelector": labels}));
    let devices = ["2", "3"].map(|amount| {
        let resources = json!({"example.com/vf": amount});
        json!({"containers": [{"name": "main", "image": "none", "resources": {"requests": resources, "limits": resources}}]})
    });
    let tolerating =
        tolerations.map(|toleration| [taint.clone(), json!({"tolerations": [toleration]})]);
    let others =
        affinities.into_iter().chain(selectors).chain(devices).map(|spec| [json!({}), spec]);
    tolerating.into_iter().chain(others).collect()
}

#[test]
fn kube_scheduler_accepts_a_node_exactly_when_the_vm_may_restart_there() {
    if !can_run("kube-scheduler") {
        return;
    }
    let mut files = Vec::new();
    for (number, [extra, spec]) in constraints().into_iter().enumerate() {
        let [home, other] = ["home", "other"].map(|name| format!("{name}{number}"));
        let mut target = node(&other, [1 << 19, 63_000], 110);
        target["spec"] = extra["spec"].clone();
        (target["metadata"]["labels"]["age"], target["metadata"]["labels"]["blank"]) =
            (json!("7"), json!(""));
        target["status"]["allocatable"]["example.com/vf"] = json!("2");
        let mut source = node(&home, [1 << 19, 63_000], 110);
        // The failed node gets no pods.
        source["spec"] =
            json!({"unschedulable": true, "taints": [{"key": "failed", "effect": "NoExecute"}]});
        let [mut launcher, mut restarted] =
            [pod("vm", &home, [900, 100]), pod("again", "", [900, 100])];
        for (key, value) in spec.as_object().unwrap() {
            (launcher["spec"][key], restarted["spec"][key]) = (value.clone(), value.clone());
        }
        launcher["metadata"]["ownerReferences"] = json!([{"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "vm", "uid": "vm"}]);
        restarted["metadata"]["labels"] = json!({"restarted": "yes"});
        let instance = json!({"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "metadata": {"name": "vm"},
            "spec": {"domain": {"memory": {"guest": "512Mi"}}}, "status": {"phase": "Running", "nodeName": home}});
        for (stage, items) in
            [("before", vec![source, target, instance, launcher]), ("after", vec![restarted])]
        {
            let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
            files.push((format!("{number}.{stage}"), list.to_string()));
        }
    }
    let output = run("kube", &files, &[format!("{ROOT}/docs/collect/kubevirt.sh")]);
    assert_eq!((output.lines().count(), output.matches(" true ").count()), (16, 9));
    for line in output.lines() {
        let parts: Vec<&str> = line.split(' ').collect();
        let (plan, other) = (open(parts[2]), format!("other{}", parts[0]));
        let owners = &plan.vms[0].possible_owners;
        let may_restart =
            plan.hosts.iter().any(|host| host.name == other && host.state == HostState::InService)
                && (owners.is_empty() || owners.contains(&other))
                && !plan.import_notes.iter().any(|note| {
                    note.text.as_ref().is_some_and(|text| text.contains("no node meets"))
                });
        assert_eq!(may_restart.to_string(), parts[1], "{line}");
    }
}
