#!/bin/sh
# Prints the inventory of a KubeVirt cluster as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names, the roles and taints of nodes, and the labels that VMs select.
# HEADROOM_PAGE is the address of the web app.
set -eu

command -v jq >/dev/null || {
    echo 'error: This script needs jq to leave out cloud-init data and other secrets. Install jq.' >&2
    exit 1
}

kinds=vm,vmi,node,virtualmachineinstancetypes,virtualmachineclusterinstancetypes,pod
objects=$(kubectl get "$kinds" --all-namespaces --output json)

# These settings can turn fencing off. The first exists only with the operator for node health checks, and the second only on Harvester.
health_checks=$(kubectl get nodehealthchecks.remediation.medik8s.io --output json 2>/dev/null) || health_checks=''
health_checks=$(printf '%s' "$health_checks" | jq --compact-output --slurp '
    [.[].items[]? | select(.status.phase == "Enabled" or .status.phase == "Remediating") | .spec | {selector, minHealthy, maxUnhealthy}]' 2>/dev/null) || health_checks='[]'
reset_policy=$(kubectl get settings.harvesterhci.io vm-force-reset-policy --output 'jsonpath={.value}' 2>/dev/null) || reset_policy=''

# Only the fields that are named here leave this script.
inventory=$(printf '%s' "$objects" | jq --compact-output --argjson checks "$health_checks" --arg policy "$(printf '%.999s' "$reset_policy")" '
    def quantity:
        (. // 0) | tostring | capture("^[+]?(?<number>[0-9.]+([eE][-+]?[0-9]+)?)(?<unit>.*)$")
        | (.number | tonumber) * {"": 1, n: 1e-9, u: 1e-6, m: 1e-3, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18,
            Ki: 1024, Mi: 1048576, Gi: 1073741824, Ti: 1099511627776, Pi: 1125899906842624, Ei: 1152921504606846976}[.unit];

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
    # The target pod of a migration avoids its source by a label that is unique to the VM.
    def constraints: {
        nodeSelector, tolerations, schedulerName,
        affinity: (.affinity | del(.podAntiAffinity[]?[] | select(.labelSelector.matchLabels["kubevirt.io/created-by"]))),
        topologySpreadConstraints: [.topologySpreadConstraints[]? | {whenUnsatisfiable}],
        resourceClaims: [.resourceClaims[]? | {name}]
    };
    def devices: [.spec.containers[]?.resources.requests // {} | with_entries(select(.key | contains("/")) | .value |= tostring)
        | select(. != {}) | {resources: {requests: .}}];
    def guest: constraints + {
        architecture,
        volumes: [.volumes[]? | select(.hostDisk) | {name, hostDisk: {shared: (.hostDisk.shared == true)}}],
        domain: (.domain | {
            memory, resources,
            cpu: (.cpu | {sockets, cores, threads, model, features, dedicatedCpuPlacement, isolateEmulatorThread}),
            devices: (.devices | {gpus: [.gpus[]? | {name, deviceName}], hostDevices: [.hostDevices[]? | {name, deviceName}]})
        })
    };
    def matches($selector):
        (.metadata.labels // {}) as $own
        | all($selector.matchLabels // {} | to_entries[]; $own[.key] == .value) and all($selector.matchExpressions[]?;
            $own[.key] as $value | any(.values[]?; . == $value) as $listed
            | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator]);
    def scaled($total): if type == "string" then rtrimstr("%") | tonumber * $total / 100 | ceil else . end;
    # How many more of its nodes can fail while a health check still fences them.
    def spare($nodes):
        .selector as $selector | [$nodes[] | select(matches($selector))] as $watched | ($watched | length) as $total
        | ([$watched[] | select(any(.status.conditions[]?; .type == "Ready" and .status == "True"))] | length)
            - if .maxUnhealthy then $total - (.maxUnhealthy | scaled($total)) else .minHealthy // "51%" | scaled($total) end
        | [., 0] | max;
    def pruned:
        if type == "object" then map_values(pruned) | with_entries(select(.value | . != null and . != {} and . != []))
        else . end;

    [.items[] | select(.kind != "Pod")] as $items
    | [.items[] | select(.kind == "Pod" and .spec.nodeName and .status.phase != "Succeeded" and .status.phase != "Failed")]
    | map(select(.status.phase != "Pending") | .metadata) as $running
    | (any($running[]; .namespace == "harvester-system") and ($policy | test("\"enable\"\\s*:\\s*false") | not)) as $resets
    | [$checks[] | select(any($running[]; .name // "" | startswith("node-healthcheck-")))
        | {selector, spare: spare([$items[] | select(.kind == "Node")])}] as $active
    | map(if instance then {
        kind,
        metadata: ((.metadata | {namespace, labels}) + {ownerReferences: [{kind: "VirtualMachineInstance", name: instance}]}),
        spec: ((.spec | constraints) + {containers: devices})
    } else {kind, spec: {containers: devices}} | select(.spec.containers != []) end) as $pods
    | (map(select(instance)) | grouped("\(.metadata.namespace)/\(instance)/\(.spec.nodeName)")) as $launchers
    | (map(select(instance | not)) | grouped(.spec.nodeName)) as $others
    | ([
        "kubernetes.io/hostname", "kubernetes.io/arch", "kubevirt.io/schedulable", "cpumanager", "kubevirt.io/cpumanager",
        "node-role.kubernetes.io/" + ("etcd", "control-plane", "controlplane", "master", "arbiter"),
        (($items + $pods)[].spec | (.template.spec // .)
            | "cpu-model.node.kubevirt.io/" + (.domain.cpu.model | strings), "cpu-feature.node.kubevirt.io/" + .domain.cpu.features[]?.name,
                (.nodeSelector // {} | keys[]), (constraints.affinity | .. | objects | (.matchLabels // {} | keys[]), (.key | strings)))
    ] | grouped(.)) as $selected
    | {kind: "List", items: ([$items[] | {
        kind,
        metadata: (.metadata | {name, namespace, labels: (.labels | labels($selected))})
    } * if .kind == "Node" then {
        spec: (.spec | {unschedulable, taints: [.taints[]? | {key, value, effect}]}),
        status: (.status | {capacity, allocatable, conditions: (.conditions | conditions)}),
        fences: (if $resets then "any"
            elif .metadata.labels["remediation.medik8s.io/exclude-from-remediation"] == "true" then "none"
            else . as $node | [$active[] | .selector as $selector | select($node | matches($selector)) | .spare] | max // "none" | tostring end),
        collectedAt: (now | todate),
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
    } end | pruned] + [$pods[] | .metadata.labels |= (labels($selected)
        + (if .["kubevirt.io/migrationJobUID"] then {"kubevirt.io/migrationJobUID": "yes"} else {} end)) | pruned])}')
link=$(printf '%s' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
