#!/bin/sh
# Prints the inventory of a Proxmox VE cluster as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# HEADROOM_PAGE is the address of the web app.
set -eu

inventory='#headroom-inventory 1 proxmox-ve'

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

# Prints the parts of corosync.conf that define quorum.
quorum() {
    awk '/[{}]/ || $1 ~ /^(cluster_name|name|nodeid|quorum_votes|votes|expected_votes|two_node|auto_tie_breaker|model|algorithm):/' "$1"
}

# Usage: api PATH KEY...
# Prints only these keys of each entry, so that comments and tags stay out of the inventory.
api() {
    json=$(pvesh get "$1" --output-format json) || return
    shift
    printf '%s' "$json" | perl -MJSON::PP -e '
        %keep = map { $_ => 1 } @ARGV;
        $data = decode_json(join "", <STDIN>);
        for $row (ref $data eq "ARRAY" ? @$data : $data) { delete @$row{grep { !$keep{$_} } keys %$row } }
        print JSON::PP->new->utf8->canonical->encode($data)' "$@"
}

# Prints the installed version of the HA manager on each node that responds.
versions() {
    for node in "$pve"/nodes/*; do
        api "/nodes/${node##*/}/apt/versions" Package OldVersion 2>/dev/null |
            awk -v RS='}' -F '"' -v node="${node##*/}" '$8 == "pve-ha-manager" { print node, $4 }'
    done
}

# Prints each guest's id, followed by its disks and devices, also the pending ones. Snapshots are skipped.
# The devices are those of check_local_resources in qemu-server.
devices() {
    awk '
        FNR == 1 {
            count = split(FILENAME, path, "/")
            id = (path[count - 1] == "lxc" ? "ct:" : "vm:") path[count]
            sub(/\.conf$/, "", id)
            print id
            snapshot = 0
        }
        /^\[/ { snapshot = !/^\[(PENDING|pve:pending)\]/ }
        !snapshot && /^((ide|sata|scsi|virtio|virtiofs|efidisk|tpmstate|hostpci|usb|serial|parallel|mp|dev)[0-9]+|rootfs|hostpci|hostusb|ivshmem|amd-sev|intel-tdx):/ {
            gsub(/,(serial|wwn|mountoptions|mp)=[^,]*/, "")
            print id, $0
        }' "$@"
}

# Prints what else a guest needs to start or to migrate, as lines such as "vm:100 bridge vmbr0".
needs() {
    awk '
        FNR == 1 {
            count = split(FILENAME, path, "/")
            id = (path[count - 1] == "lxc" ? "ct:" : "vm:") path[count]
            sub(/\.conf$/, "", id)
            part = "current"
        }
        /^\[/ { part = /^\[(PENDING|pve:pending)\]/ ? "pending" : /^\[special:/ ? "special" : "snapshot" }
        part == "snapshot" && /^(ide|sata|scsi|virtio|efidisk)[0-9]+: / {
            split($2, volume, ",")
            if (!/-cloudinit/ && sub(/:.*/, "", volume[1])) print id, (/media=cdrom/ ? "snapshot-image" : "snapshot-disk"), volume[1]
        }
        part == "snapshot" || part == "special" { next }
        part == "current" && $1 == "cpu:" {
            count = split($2, options, ",")
            for (option = 1; option <= count; option++) if (sub(/^cputype=/, "", options[option]) || options[option] !~ /=/) print id, "cpu", options[option]
        }
        part == "pending" && $1 == "memory:" { print id, "pending-memory", $2 }
        /^net[0-9]+: / && match($0, /bridge=[^,]*/) { print id, "bridge", substr($0, RSTART + 7, RLENGTH - 7) }
        /^(hookscript|cicustom): / {
            count = split($2, files, ",")
            for (file = 1; file <= count; file++) {
                sub(/^[a-z]*=/, "", files[file])
                if (sub(/:.*/, "", files[file])) print id, "snippet", files[file]
            }
        }
        sub(/^lxc\.mount\.entry *[:=] */, "") && /^\/dev\// { print id, "device", $1 }' "$@"
}

# Prints the bridges of each node that responds.
bridges() {
    for node in "$pve"/nodes/*; do
        list=$(api "/nodes/${node##*/}/network" iface type 2>/dev/null) || continue
        printf '{"node":"%s","interfaces":%s}\n' "${node##*/}" "$list"
    done
}

# Prints the state of the replication jobs of each node that responds.
replication_states() {
    for node in "$pve"/nodes/*; do
        api "/nodes/${node##*/}/replication" id last_sync fail_count 2>/dev/null || true
    done
}

# Prints the running machine type of each VM with a VNC clipboard, which older types cannot migrate.
clipboards() {
    awk '/^\[/ { snapshot[FILENAME] } !(FILENAME in snapshot) && /^vga:.*clipboard=vnc/ { print FILENAME }' "$@" |
        while read -r file; do
            node=${file#"$pve"/nodes/} id=${file##*/}
            status=$(api "/nodes/${node%%/*}/qemu/${id%.conf}/status/current" running-machine 2>/dev/null) || status='{}'
            printf '{"id":"vm:%s","status":%s}\n' "${id%.conf}" "$status"
        done
}

# Prints the name and size of each guest whose node is offline, because the API then lacks them.
offline_guests() {
    for file; do
        node=${file#"$pve"/nodes/}
        case $inventory in *"\"node\":\"${node%%/*}\",\"status\":\"offline\""*) ;; *) continue ;; esac
        case $file in */lxc/*) id=ct:${file##*/} ;; *) id=vm:${file##*/} ;; esac
        awk -v id="${id%.conf}" '/^\[/ { exit } /^(name|hostname|memory|cores|sockets|template): / { print id, $0 }' "$file"
    done
}

# Prints each host of Ceph's OSD tree with its number of OSDs. Of those, "down" should still have data, and "out" no longer.
osds() {
    json=$(pvesh get /nodes/localhost/ceph/osd --output-format json) || return
    printf '%s' "$json" | perl -MJSON::PP -e '
        @nodes = decode_json(join "", <STDIN>)->{root};
        while ($node = shift @nodes) {
            push @nodes, @{$node->{children}};
            next if $node->{type} ne "osd" || $seen{$node->{id}}++;
            $host = $hosts{$node->{host}} //= { host => $node->{host} // "", osds => 0, down => 0, out => 0 };
            $host->{osds}++;
            $host->{($node->{in} // 1) ? "down" : "out"}++ if ($node->{status} // "up") ne "up";
        }
        print JSON::PP->new->utf8->canonical->encode([@hosts{sort keys %hosts}])'
}

# Prints the states of the placement groups of Ceph, such as "active+clean".
placement_groups() {
    json=$(pvesh get /nodes/localhost/ceph/status --output-format json 2>/dev/null) || return 0
    printf '%s' "$json" | perl -MJSON::PP -e 'print "$_->{state_name}\n" for @{decode_json(join "", <STDIN>)->{pgmap}{pgs_by_state}}'
}

# Prints the steps of each CRUSH rule, as lines such as "replicated_rule chooseleaf firstn 0 type host".
crush_rules() {
    json=$(pvesh get /nodes/localhost/ceph/crush --output-format json 2>/dev/null) || return 0
    printf '%s' "$json" | perl -MJSON::PP -e 'print JSON::PP->new->utf8->allow_nonref->decode(join "", <STDIN>)' |
        awk '$1 == "rule" { rule = $2 } $1 == "step" { $1 = rule; print }'
}

# Prints the processors of each node that responds.
processors() {
    for node in "$pve"/nodes/*; do
        json=$(pvesh get "/nodes/${node##*/}/status" --output-format json 2>/dev/null) || continue
        printf '%s' "$json" | perl -MJSON::PP -e '
            $cpu = decode_json(join "", <STDIN>)->{cpuinfo};
            print JSON::PP->new->utf8->canonical->encode({ node => $ARGV[0], map { $_ => $cpu->{$_} } qw(cores sockets model) }), "\n"' "${node##*/}"
    done
}

# Prints the limit of the ZFS cache on this node, and the memory that it is a share of.
zfs_cache() {
    awk '$1 == "c_max" || $1 == "memory_all_bytes" { print $1, $3 }' "${HEADROOM_ARCSTATS:-/proc/spl/kstat/zfs/arcstats}" 2>/dev/null || true
}

scheduler() {
    options=$(api /cluster/options crs) || return
    printf '%s\n' "$options" | tr -d ' \n' | sed -nE 's/.*"crs":(\{[^}]*\}|"[^"]*").*/\1/p'
}

# Prints the speed in Mbit/s of each connected adapter below a bridge, VLAN or bond.
speeds() {
    if [ -e "$1/device" ]; then grep -x '[0-9][0-9]*' "$1/speed" 2>/dev/null || true; fi
    for lower in "$1"/lower_*; do
        if [ -e "$lower" ]; then speeds "$lower"; fi
    done
}

# Prints the migration type, and the speeds of this node's adapters in the migration network.
migration() {
    options=$(api /cluster/options migration) || return
    case $options in *insecure*) type=insecure ;; *) type=secure ;; esac
    network=$(printf '%s\n' "$options" | sed -nE 's/.*network(=|":")([^",]*).*/\2/p')
    [ -n "$network" ] || network=$(api /cluster/status ip local 2>/dev/null | sed -nE 's/.*"ip":"([^"]*)","local":1.*/\1/p')
    interface='' megabits=''
    [ -z "$network" ] || interface=$(ip -o address show to "$network" 2>/dev/null | awk '{ print $2; exit }')
    [ -z "$interface" ] || megabits=$(speeds "${HEADROOM_NET_DIR:-/sys/class/net}/$interface" | paste -s -d , -)
    printf '{"type":"%s","megabits":[%s]}\n' "$type" "$megabits"
}

# Without the mappings, no PCI device counts as able to migrate live.
pci_mappings() {
    api /cluster/mapping/pci id live-migration-capable 2>/dev/null || true
}

pve=${HEADROOM_PVE_DIR:-/etc/pve}
section revision echo 3
section date date -u +%Y-%m-%dT%H:%M:%SZ
section resources api /cluster/resources \
    id type vmid name node status hastate template cpu maxcpu mem memhost maxmem disk maxdisk storage shared plugintype content
section ha-resources api /cluster/ha/resources sid state group failback
section ha-status api /cluster/ha/status/current type node status quorate armed-state
section ha-rules unless "no 'get' handler" api /cluster/ha/rules rule type resources nodes strict affinity disable errors
section ha-groups unless 'migrated to rules' api /cluster/ha/groups group nodes restricted nofailback
section scheduler scheduler
section migration migration
section limits api /cluster/options bwlimit max_workers
section pci-mappings pci_mappings
section versions versions
section replication api /cluster/replication id target disable remove_job
section replication-states replication_states
section bridges bridges
section processors processors
section zfs-cache zfs_cache
if [ -e "$pve/corosync.conf" ]; then
    section corosync quorum "$pve/corosync.conf"
    section qdevice api /cluster/config/qdevice State
fi
if [ -e "$pve/ceph.conf" ]; then
    section ceph-pools api /nodes/localhost/ceph/pool pool_name type size min_size crush_rule_name
    section ceph-monitors api /nodes/localhost/ceph/mon name host quorum
    section ceph-osds osds
    section ceph-groups placement_groups
    section ceph-rules crush_rules
fi
set --
for file in "$pve"/nodes/*/qemu-server/*.conf "$pve"/nodes/*/lxc/*.conf; do
    if [ -e "$file" ]; then set -- "$@" "$file"; fi
done
if [ $# -gt 0 ]; then
    section devices devices "$@"
    section needs needs "$@"
    section clipboards clipboards "$@"
fi
case $inventory in *'"status":"offline"'*) section offline-guests offline_guests "$@" ;; esac

inventory="$inventory
#end"
link=$(printf '%s\n' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s\n' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
