#!/bin/sh
# Prints the inventory of a vCenter as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# It needs govc 0.46 or later. HEADROOM_PAGE is the address of the web app.
set -eu

inventory='#headroom-inventory 1 govc'

# Usage: section NAME COMMAND...
# Adds the output of a command to the inventory, or stops if the command fails.
section() {
    name=$1
    shift
    output=$("$@") || {
        echo "error: Could not collect $name, so no inventory was written." >&2
        exit 1
    }
    inventory="$inventory
#section $name
$output"
}

# Usage: collect TYPE PROPERTY...
# Prints properties of all objects of a type, without indentation. Texts that planning does not need are emptied.
collect() {
    type=$1
    shift
    json=$(govc collect -json -type "$type" / "$@") || return
    printf '%s\n' "$json" | awk '{
        sub(/^ */, "")
        rest = $0
        while (match(rest, /"[A-Za-z0-9_]+": *"([^"\\]|\\.)*"/)) {
            pair = substr(rest, RSTART, RLENGTH)
            split(pair, parts, "\"")
            key = tolower(parts[2])
            needed = key ~ /^(name|val|type|key|state|version|cpumodel|hostmonitoring|restartpriority|defaultvmbehavior|.*groupname|dependsonvmgroup)$/ ||
                key ~ /^(nictype|portgroup|switchuuid|dvsuuid)$/ ||
                key == "value" && previous == "type" || tolower(parts[4]) ~ /^(true|false)$/
            printf "%s%s", substr(rest, 1, RSTART - 1), (needed ? pair : "\"" parts[2] "\":\"\"")
            rest = substr(rest, RSTART + RLENGTH)
            previous = key
        }
        print rest
    }'
}

# Without the names of networks, messages show their ids.
networks() {
    collect n name || true
}

# Without the vMotion adapters and their uplinks, Headroom assumes a link.
vmotion() {
    collect h config.virtualNicManagerInfo.netConfig config.network.pnic \
        config.network.vswitch config.network.proxySwitch || true
}

# Before version 7.0 Update 3, vCenter lacks this property, and hosts have no memory tiering.
tiering() {
    collect h hardware.memoryTieringType || true
}

# The JSON does not tell affinity from anti-affinity, so this prints each rule's name and type.
rule_types() {
    clusters=$(govc find -i / -type c) || return
    for cluster in $clusters; do
        echo "Cluster: $cluster"
        govc cluster.rule.info -cluster "$cluster" || return
    done
}

# Prints the id of each VM with a PCI device, and the property that identifies the kind of device.
# For disks and ISO images, it prints the capacity and the id of the datastore.
# An image is idle if it is not connected, and does not connect at power-on.
# It names each other device that a host or a client provides, and whether vMotion refuses it.
passthrough() {
    json=$(govc collect -json -type m / config.hardware.device) || return
    printf '%s\n' "$json" | awk -F '"' '
        function report() {
            attached = "devicename" in has && has["connected"] !~ /false/
            for (key in has) if (key ~ /^(macaddress|capacityinkb|hostpointingdevice|systemid|alloweddevice)$/) attached = 0
            if (attached && "hostname" in has) print vm, "migratable", label
            else if (attached || has["deviceclass"] ~ /: *"[^"]/ || has["sharedbus"] ~ /virtualSharing/ ||
                has["migratesupported"] ~ /false/) print vm, "blocking", label
            if (image && has["connected"] ~ /false/ && has["startconnected"] ~ /false/) print vm, "idle", image
            split("", has)
            label = image = ""
        }
        tolower($2) == "obj" || tolower($2) == "key" && $3 ~ /[0-9]/ { report() }
        END { report() }
        { has[tolower($2)] = $0 }
        tolower($2) == "label" { label = $4 }
        tolower($2) == "obj" { header = 1 }
        header && tolower($2) == "value" { vm = $4; header = 0 }
        tolower($2) == "capacityinkb" { gsub(/[^0-9]/, "", $3); print vm, "capacityinkb", $3 }
        tolower($2) == "filename" { file = tolower($4) ~ /\.iso$/ ? "image" : "disk" }
        tolower($2) == "type" { kind = $4 }
        tolower($2) == "value" && kind == "Datastore" && file { print vm, file, $4; if (file == "image") image = $4; file = "" }
        tolower($2) ~ /^(systemid|alloweddevice|vgpu)$/ { print vm, tolower($2) }'
}

# These variables would limit the inventory to a part of the vCenter.
unset GOVC_HOST GOVC_VM GOVC_CLUSTER GOVC_DATACENTER
section revision echo 3
section date date -u +%Y-%m-%dT%H:%M:%SZ
section networks networks
section folders collect f name parent
section datacenters collect d name parent
section clusters collect c name parent configurationEx summary
section hosts collect h name parent network summary.hardware summary.config.product summary.currentEVCModeKey \
    summary.maxEVCModeKey runtime.connectionState runtime.inMaintenanceMode runtime.powerState runtime.dasHostState \
    runtime.vsanRuntimeInfo summary.quickStats.overallCpuUsage
section vms collect m name datastore network summary.config.memorySizeMB summary.config.numCpu summary.config.template \
    summary.config.memoryReservation summary.config.cpuReservation summary.config.ftInfo summary.storage \
    summary.config.vmPathName summary.quickStats.hostMemoryUsage summary.quickStats.balloonedMemory \
    summary.quickStats.swappedMemory runtime.host runtime.powerState runtime.dasVmProtection
section datastores collect s name summary.freeSpace summary.type host
section vmotion vmotion
section tiering tiering
section rule-types rule_types
section passthrough passthrough

inventory="$inventory
#end"
link=$(printf '%s\n' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s\n' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
