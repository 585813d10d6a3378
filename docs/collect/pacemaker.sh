#!/bin/sh
# Prints the inventory of a Pacemaker cluster as a link that Headroom opens.
# It changes nothing and sends nothing. The link contains host and VM names.
# HEADROOM_PAGE is the address of the web app.
set -eu

inventory='#headroom-inventory 1 pacemaker'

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

# Prints the parts of corosync.conf that define quorum and failure detection.
quorum() {
    awk '/[{}]/ || $1 ~ /^(cluster_name|name|nodeid|quorum_votes|votes|expected_votes|two_node|auto_tie_breaker|model|algorithm|token|token_coefficient|consensus):/' "$1"
}

# Prints the CIB without anything that can contain passwords: alerts, free text, parameter
# digests, and all resource parameters except the targets and delays of fence devices, and migration settings.
cib() {
    xml=$(cibadmin --query) || return
    printf '%s\n' "$xml" | awk '
        { gsub(/ (description|options|run-command|exit-reason|op-[a-z-]*digest)="[^"]*"/, "") }
        /<!--/ { comment = 1 }
        comment { comment = !/-->/; next }
        /<alerts>/, /<\/alerts>/ { next }
        /<resources>/ { resources = 1 }
        /<\/resources>/ { resources = 0 }
        /<nvpair/ && tolower($0) ~ / name="([^"]*[_-])?(passwd|password|secret|token|key)"/ { next }
        /^ *<nvpair[^<]* name="migrate_options"[^<]*$/ && match($0, / value="[^"]*"/) {
            before = substr($0, 1, RSTART - 1); after = substr($0, RSTART + RLENGTH)
            rest = substr($0, RSTART, RLENGTH); flags = ""
            while (match(rest, /--parallel(-connections[ =]+[0-9]+)?|--tunnelled|rdma:/)) {
                flags = flags " " substr(rest, RSTART, RLENGTH); rest = substr(rest, RSTART + RLENGTH)
            }
            $0 = before " value=\"" flags "\"" after
        }
        !parameters || /^ *<\/?(instance_attributes|rule)[ >]/ ||
            /^ *<nvpair[^<]* name="(pcmk_host_(list|map|check)|pcmk_delay_(base|max)|delay|hostlist|migrate_options|migration_speed)"[^<]*$/ {
            if (!(resources && /<instance_attributes.*<nvpair/)) print
        }
        resources && /<instance_attributes/ && !/\/>$/ { parameters = 1 }
        /<\/instance_attributes>/ { parameters = 0 }'
}

# Prints each VM's host devices, from the libvirt definition that its parameter "config" names.
# libvirt migrates USB devices and those with transient teaming (qemuMigrationSrcIsAllowedHostdev).
# A definition may be missing on this node only if the cluster mounts its file system.
devices() {
    xml=$(cibadmin --query) || return
    printf '%s\n' "$xml" | awk '
        function attribute(name) {
            return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
        }
        /<primitive / { id = attribute("id") }
        /<\/primitive>/ { id = "" }
        id && /<nvpair/ && attribute("name") == "directory" { mounts[id] = attribute("value") }
        id && /<nvpair/ && attribute("name") == "config" { ids[++count] = id; files[count] = attribute("value") }
        END {
            for (vm = 1; vm <= count; vm++) {
                place = "local"
                for (mount in mounts) if (index(files[vm], mounts[mount]) == 1) place = "mounted"
                print ids[vm], place, files[vm]
            }
        }' |
        while read -r id place file; do
            if [ ! -f "$file" ] || [ ! -r "$file" ]; then
                [ "$place" = mounted ] || echo "$id undefined"
                continue
            fi
            awk -v id="$id" -v RS='<' '
                /^!--/ { comment = 1 }
                comment { comment = !/-->/; next }
                /^hostdev[ \t\n]/ || /^interface[^>]* type=.hostdev/ { kind = /type=.usb/ ? "usb" : "hostdev" }
                kind && /^teaming[^>]* type=.transient/ { kind = "teamed" }
                kind && /^\/(hostdev|interface)>/ { print id, kind; kind = "" }
                /^(serial|parallel)[^>]* type=.dev/ { print id, "port" }
                /^launchSecurity[ \t\n]/ { print id, "launchSecurity" }' "$file"
        done
}

# The tool fails if the daemon is not running. The device then has no vote.
qdevice() {
    corosync-qdevice-tool -s | grep '^State:' || echo 'State: Not running'
}

corosync=${HEADROOM_COROSYNC_CONF:-/etc/corosync/corosync.conf}
section date date -u +%Y-%m-%dT%H:%M:%SZ
section cib cib
section devices devices
section corosync quorum "$corosync"
if grep -q '^[[:space:]]*device[[:space:]]*{' "$corosync"; then section qdevice qdevice; fi

inventory="$inventory
#end"
link=$(printf '%s\n' "$inventory" | gzip -9 | base64 | tr -d '\n=' | tr '+/' '-_')
if [ -n "$link" ] && [ ${#link} -le 1000000 ]; then
    printf '%s#i1%s\n' "${HEADROOM_PAGE:-}" "$link"
else
    printf '%s\n' "$inventory" >headroom-inventory.txt
    echo 'The inventory is too long for a link. Open headroom-inventory.txt in Headroom.'
fi
