#!/bin/sh
# Prints the inventory of an XCP-ng or XenServer pool as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# HEADROOM_PAGE is the address of the web app.
set -eu

inventory='#headroom-inventory 1 xapi'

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

# Usage: unless PATTERN COMMAND...
# Runs a command that some versions lack. An error message that matches the pattern is accepted.
unless() {
    pattern=$1
    shift
    "$@" 2>/dev/null && return
    message=$("$@" 2>&1) || true
    printf '%s\n' "$message" | grep -qi "$pattern" && return
    printf '%s\n' "$message" >&2
    return 1
}

# Prints the id of each VM with a PCI device. The rest of other-config can contain secrets.
pci_vms() {
    records=$(xe vm-list is-a-template=false params=uuid,other-config) || return
    printf '%s\n' "$records" | awk '$1 == "uuid" { id = $NF } $1 == "other-config" && /(\):|;) pci: [0-9]/ { print id }'
}

# Prints the id of each network that xapi treats as being on all hosts, even without a physical interface.
shared_networks() {
    records=$(xe network-list params=uuid,managed,other-config) || return
    printf '%s\n' "$records" | awk '$1 == "uuid" { id = $NF }
        $1 == "managed" && $NF == "false" || /(\):|;) assume_network_is_shared: true(;|$)/ { print id }'
}

section revision echo 3
section date date -u +%Y-%m-%dT%H:%M:%SZ
section pool xe pool-list params=uuid,name-label,ha-enabled,ha-overcommitted,ha-statefiles
section hosts xe host-list \
    params=uuid,name-label,enabled,host-metrics-live,memory-total,memory-overhead,cpu_info,software-version
section vms xe vm-list is-a-template=false \
    params=uuid,name-label,is-control-domain,is-a-snapshot,power-state,resident-on,affinity,ha-restart-priority,VCPUs-max,memory-static-max,memory-actual,memory-overhead,allowed-operations,platform,PV-drivers-detected
section groups unless 'unknown command' xe vm-group-list params=uuid,name-label,placement,vm-uuids
# A VM's possible-hosts depends on the free memory of the moment, so its disks are traced instead.
section vbds xe vbd-list params=uuid,vm-uuid,vdi-uuid,empty,type
section vdis xe vdi-list params=uuid,sr-uuid,is-tools-iso,virtual-size
section srs xe sr-list params=uuid,type,name-label,physical-size,physical-utilisation
section pbds xe pbd-list params=uuid,sr-uuid,host-uuid,currently-attached
section pifs unless 'unknown command' xe pif-list params=uuid,management,physical,speed,host-uuid,network-uuid
section vifs unless 'unknown command' xe vif-list params=uuid,vm-uuid,network-uuid,network-name-label
section shared-networks unless 'unknown command' shared_networks
section vgpus xe vgpu-list params=uuid,vm-uuid
section vusbs unless 'unknown command' xe vusb-list params=uuid,vm-uuid
section pci-vms pci_vms

inventory="$inventory
#end"
link=$(printf '%s\n' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s\n' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
