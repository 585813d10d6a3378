#!/bin/sh
# Prints the inventory of a KubeVirt cluster as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names, the roles of nodes, and the labels that VMs select.
# HEADROOM_PAGE is the address of the web app.
set -eu

command -v jq >/dev/null || {
    echo 'error: This script needs jq to leave out cloud-init data and other secrets. Install jq.' >&2
    exit 1
}

kinds=vm,vmi,node,virtualmachineinstancetypes,virtualmachineclusterinstancetypes,pod
objects=$(kubectl get "$kinds" --all-namespaces --output json)

# Only the fields that are named here leave this script.
inventory=$(printf '%s' "$objects" | jq --compact-output '
    def quantity:
        (. // 0) | tostring | capture("^(?<number>[0-9.]+([eE][-+]?[0-9]+)?)(?<unit>.*)$")
        | (.number | tonumber) * {"": 1, n: 1e-9, u: 1e-6, m: 1e-3, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15,
            Ki: 1024, Mi: 1048576, Gi: 1073741824, Ti: 1099511627776, Pi: 1125899906842624}[.unit];

    # What the scheduler counts for a pod. Init containers run one at a time, and sidecars keep running.
    def request($name):
        def own: .resources.requests[$name] | quantity;
        .spec
        | (reduce .initContainers[]? as $init ({sidecars: 0, peak: 0};
            .peak = ([.peak, .sidecars + ($init | own)] | max)
            | if $init.restartPolicy == "Always" then .sidecars += ($init | own) else . end)) as $start
        | ([own, $start.peak, $start.sidecars + ([.containers[]? | own] | add)] | max) + (.overhead[$name] | quantity);
    def requests: {memory: (map(request("memory")) | add // 0 | ceil), cpu: (map(request("cpu")) | add // 0)};
    def instance: first(.metadata.ownerReferences[]? | select(.kind == "VirtualMachineInstance") | .name) // null;
    def grouped(key): group_by(key) | map({key: (.[0] | key), value: .}) | from_entries;

    def labels($keys): (. // {}) | with_entries(select($keys[.key]));
    def conditions: [.[]? | {type, status}];
    def guest: {
        nodeSelector, affinity,
        volumes: [.volumes[]? | select(.hostDisk) | {name, hostDisk: {shared: (.hostDisk.shared == true)}}],
        domain: (.domain | {
            memory, resources,
            cpu: (.cpu | {sockets, cores, threads, dedicatedCpuPlacement, isolateEmulatorThread}),
            devices: (.devices | {gpus: [.gpus[]? | {name, deviceName}], hostDevices: [.hostDevices[]? | {name, deviceName}]})
        })
    };
    def pruned:
        if type == "object" then map_values(pruned) | with_entries(select(.value | . != null and . != {} and . != []))
        else . end;

    [.items[] | select(.kind != "Pod")] as $items
    | [.items[] | select(.kind == "Pod" and .spec.nodeName and .status.phase != "Succeeded" and .status.phase != "Failed")]
    | (map(select(instance)) | grouped("\(.metadata.namespace)/\(instance)/\(.spec.nodeName)")) as $launchers
    | (map(select(instance | not)) | grouped(.spec.nodeName)) as $others
    | ([
        "kubernetes.io/hostname", "kubevirt.io/schedulable", "cpumanager", "kubevirt.io/cpumanager",
        "node-role.kubernetes.io/" + ("etcd", "control-plane", "controlplane", "master", "arbiter"),
        ($items[].spec | (.template.spec // .)
            | (.nodeSelector // {} | keys[]), (.affinity | .. | objects | (.matchLabels // {} | keys[]), (.key | strings)))
    ] | grouped(.)) as $selected
    | {kind: "List", items: [$items[] | {
        kind,
        metadata: (.metadata | {name, namespace, labels: (.labels | labels($selected))})
    } * if .kind == "Node" then {
        spec: (.spec | {unschedulable, taints: [.taints[]? | {key, effect}]}),
        status: (.status | {capacity, allocatable, conditions: (.conditions | conditions)}),
        otherPods: ($others[.metadata.name] // [] | length),
        otherPodRequests: ($others[.metadata.name] // [] | requests)
    } elif .kind == "VirtualMachine" then {
        spec: (.spec | {
            runStrategy, instancetype: {name: .instancetype.name},
            template: (.template | {metadata: {labels: (.metadata.labels | labels($selected))}, spec: (.spec | guest)})
        }),
        status: (.status | {printableStatus, conditions: (.conditions | conditions)})
    } elif .kind == "VirtualMachineInstance" then {
        metadata: {ownerReferences: [.metadata.ownerReferences[]? | {name}]},
        spec: (.spec | guest),
        status: (.status | {phase, nodeName, conditions: (.conditions | conditions)}),
        podRequests: ($launchers["\(.metadata.namespace)/\(.metadata.name)/\(.status.nodeName)"] | if . then requests else . end)
    } else {
        spec: {cpu: {guest: .spec.cpu.guest}, memory: {guest: .spec.memory.guest}}
    } end | pruned]}')
link=$(printf '%s' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
