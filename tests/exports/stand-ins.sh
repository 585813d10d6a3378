#!/bin/sh
# Model-written stand-ins for the tools that exported shell scripts call. Link this file under each
# tool's name.
#
# State in $LAB: vms/ID has "HOST STATE TYPE" and the name, hosts has "NAME up|down|drained" lines, rules has
# one Proxmox VE rule per line as JSON, and log records each change. $FAULT selects how a move goes:
#   fail    the command fails            ignore  it succeeds and does nothing
#   lag     it returns early; the move takes two calls of sleep
#   hang    the move never ends          back    the second move sends VM 101 back to h1
#
# These variables make a platform refuse what the real one refuses:
#   IMAGE=ID, LOCAL_DISK=ID   Proxmox VE: a local ISO image, or a local disk (QemuMigrate.pm)
#   POOL_HA=true              XCP-ng: with BEST_EFFORT=ID or FULL_POOL=yes (xapi_host.ml)
#   MASTER=HOST               Ganeti: the master cannot be drained (LUNodeSetParams)
# OLD_PVE=yes leaves out the nodes' hastate, as pve-manager does before 8.2.9.
#
# Output shapes: pvesh from pve-manager PVE/API2/Cluster.pm and pve-ha-manager
# src/PVE/API2/HA/Rules.pm; xe from xen-api ocaml/xapi-cli-server/records.ml; gnt-instance and
# gnt-node from their manual pages; virsh from virsh(1); ncli from
# systemsengineer.cloud/cvm-maintenance-mode. The shape of acli's output is an assumption.
set -u
tool=${0##*/} FAULT=${FAULT-}

load() {
  [ -e "$LAB/vms/$1" ] || exit 1
  { read -r host state type && IFS= read -r name; } <"$LAB/vms/$1"
  id=$1 moving=''
  if [ -e "$LAB/flight" ]; then
    read -r flying target ticks <"$LAB/flight"
    if [ "$flying" = "$id" ] && [ "$ticks" -gt 0 ]; then moving=yes; fi
  fi
}

save() {
  printf '%s %s %s\n%s\n' "$host" "$state" "$type" "$name" >"$LAB/vms/$id"
}

each_vm() {
  for file in "$LAB"/vms/*; do
    load "${file##*/}"
    "$@"
  done
}

# Arguments: id, target, the command line.
request() {
  if [ -e "$LAB/flight" ]; then echo OVERLAP >>"$LAB/log"; fi
  if [ "$FAULT" = back ] && [ -s "$LAB/log" ]; then load 101 && host=h1 && save; fi
  echo "$tool $3" >>"$LAB/log"
  case $FAULT in
  fail) exit 1 ;;
  ignore) ;;
  lag | hang) echo "$1 $2 0" >"$LAB/flight" ;;
  *) load "$1" && host=$2 && save ;;
  esac
}

# Sets $value to the rest of the first argument that starts with $1.
option() {
  prefix=$1 value=''
  shift
  for argument; do
    case $argument in "$prefix"*) value=${argument#"$prefix"} && return ;; esac
  done
}

is_up() {
  grep -qx "$1 up" "$LAB/hosts"
}

# Arguments: a sed script, the file that it changes. The option -i differs between GNU and BSD.
edit() {
  sed "$1" "$2" >"$2.new" && mv "$2.new" "$2"
}

# Arguments: host, state, the command line.
set_host() {
  echo "$tool $3" >>"$LAB/log"
  edit "s/^$1 .*/$1 $2/" "$LAB/hosts"
}

# The platform's drain sends every VM of the host $1 to h3.
evacuate() {
  case $id in "${IMAGE-}" | "${LOCAL_DISK-}") return ;; esac
  if [ "$host:$state" = "$1:running" ] && [ "$FAULT" != ignore ]; then host=h3 && save; fi
}

pve_guest() {
  hastate=started
  if [ -n "$moving" ]; then host=$target; fi
  case $name in *[\"\\]*) name=$(printf %s "$name" | sed 's/["\\]/\\&/g') ;; esac
  printf ',{"type":"%s","vmid":%s,"name":"%s","node":"%s","hastate":"%s","status":"%s"}' "$type" "$id" "$name" "$host" "$hastate" "$state"
}

pve_resource() {
  if [ "$type" = lxc ]; then kind=ct; else kind=vm; fi
  printf ',{"sid":"%s:%s","state":"started","group":"%s"}' "$kind" "$id" "$(cat "$LAB/group-$id" 2>/dev/null || echo g)"
}

pvesh() {
  case $2 in
  /cluster/resources)
    printf '[{"type":"storage"}'
    while read -r node up; do
      case $up:${OLD_PVE-} in
      up:) up='online","hastate":"online' ;;
      drained:) up='online","hastate":"maintenance' ;;
      up:* | drained:*) up=online ;;
      esac
      printf ',{"type":"node","node":"%s","status":"%s"}' "$node" "$up"
    done <"$LAB/hosts"
    each_vm pve_guest
    echo ']'
    ;;
  /cluster/ha/status/manager_status)
    echo "{\"manager_status\":{\"node_status\":{$(sed 's/ drained/ maintenance/; s/\(.*\) \(.*\)/"\1":"\2"/' "$LAB/hosts" | paste -s -d , -)}}}"
    ;;
  /cluster/ha/resources) cat "$LAB/services" 2>/dev/null || { printf '[{}' && each_vm pve_resource && echo ']'; } ;;
  /cluster/ha/rules) [ ! -e "$LAB/groups" ] && echo "[$(paste -s -d , "$LAB/rules")]" ;;
  /cluster/ha/groups) cat "$LAB/groups" ;;
  /nodes/*/migrate)
    path=${2%/migrate}
    load "${path##*/}"
    # The API finds only guests of the given type on the given node.
    [ "$1 $path $3" = "create /nodes/$host/$type/$id --target" ] || exit 2
    case $id:$* in
    "${LOCAL_DISK-}":*--with-local-disks*) ;;
    "${IMAGE-}":* | "${LOCAL_DISK-}":*) exit 1 ;;
    esac
    request "$id" "$4" "$*"
    ;;
  /nodes/*)
    path=${2%/status/current}
    load "${path##*/}"
    echo "{\"status\":\"$state\"${moving:+,\"lock\":\"migrate\"}}"
    ;;
  esac
}

xe_match() {
  if [ "$1" = "uuid=$id" ] || [ "$1" = "name-label=$name" ] || [ "$1:$state" = "resident-on=u-$host:running" ]; then list=${list:+$list,}$id; fi
}

xe_blocker() {
  if [ "${POOL_HA-}:$id:u-$host:$state" = "true:${BEST_EFFORT-}:$1:running" ]; then echo "$id ($name): HOST_NOT_ENOUGH_FREE_MEMORY"; fi
}

xe() {
  option uuid= "$@"
  uuid=$value list=''
  case $1:${3-} in
  vm-list:*) each_vm xe_match "$2" && echo "$list" ;;
  host-list:*) option name-label= "$@" && sed -n "s/^$value .*/u-$value/p" "$LAB/hosts" ;;
  pool-list:*) if [ "$2" = params=ha-enabled ]; then echo "${POOL_HA-false}"; else echo 0; fi ;;
  host-get-vms-which-prevent-evacuation:) each_vm xe_blocker "$uuid" ;;
  vm-param-get:*=ha-restart-priority) if [ "$uuid" = "${BEST_EFFORT-}" ]; then echo best-effort; else echo restart; fi ;;
  host-disable:) [ -z "${FULL_POOL-}" ] && set_host "${uuid#u-}" drained "$*" ;;
  host-enable:) set_host "${uuid#u-}" up "$*" ;;
  host-evacuate:) [ -z "$(each_vm xe_blocker "$uuid")" ] && echo "xe $*" >>"$LAB/log" && each_vm evacuate "${uuid#u-}" ;;
  host-param-get:*=name-label) echo "${uuid#u-}" ;;
  host-param-get:*=enabled) if is_up "${uuid#u-}"; then echo true; else echo false; fi ;;
  vusb-list:*) echo "${USB-}" ;;
  vm-param-get:*=other-config) [ -n "${PCI-}" ] && echo "$PCI" ;;
  vm-param-get:*=power-state) load "$uuid" && if [ "$state" = stopped ]; then echo halted; else echo "$state"; fi ;;
  vm-param-get:*=current-operations) load "$uuid" && echo "${moving:+pool_migrate}" ;;
  vm-param-get:*) load "$uuid" && echo "u-$host" ;;
  vm-migrate:* | vm-param-set:*) request "$uuid" "${3#*=u-}" "$*" ;;
  vm-suspend:* | vm-shutdown:*) echo "xe $*" >>"$LAB/log" && load "$uuid" && state=stopped && save ;;
  vm-resume:* | vm-start:*) request "$uuid" "${3#on=}" "$*" && state=running && save ;;
  *) exit 1 ;;
  esac
}

acli_row() { printf '%s   %s  \n' "$name" "$id"; }

acli_occupant() { if [ "u-$host:$state" = "$1:running" ]; then acli_row; fi; }

acli() {
  case $1 in
  host.list_vms) echo 'VM name  VM UUID' && each_vm acli_occupant "$2" ;;
  host.get) is_up "${2#u-}" || echo '  node_state: "kEnteredMaintenanceMode"' ;;
  host.enter_maintenance_mode) set_host "${2#u-}" drained "$*" && each_vm evacuate "${2#u-}" ;;
  host.exit_maintenance_mode) set_host "${2#u-}" up "$*" ;;
  vm.list) echo 'VM name  VM UUID' && each_vm acli_row ;;
  host.list) sed 's/\(.*\) up/10.0.0.1 u-\1 AcropolisNormal True Hyperconverged True/' "$LAB/hosts" ;;
  vm.get)
    load "$2"
    if [ "$state" = running ]; then state=kOn; else state=kOff; fi
    printf '%s {\n  config {\n    state: "x"\n  }\n  host_uuid: "u-%s"\n  state: "%s"\n}\n' "$name" "$host" "$state"
    ;;
  vm.migrate) request "$2" "${3#host=u-}" "$*" ;;
  esac
}

ganeti_row() {
  case $1 in
  -o) echo "$name:$id:${SECONDARY-}:${ALWAYS_FAILOVER-N}" ;;
  -p) echo "$host:$state:$name" | sed s/:stopped:/:ADMIN_down:/ ;;
  "$name") found=$id ;;
  esac
}

ganeti() {
  for last; do :; done
  case $* in *' -o name,'*) each_vm ganeti_row -o && return ;; esac
  case $* in *,status,name) each_vm ganeti_row -p && return ;; esac
  each_vm ganeti_row "$last"
  load "$found"
  if [ "$state" = stopped ]; then state=ADMIN_down; fi
  option --target-node= "$@"
  if [ "$1" = list ]; then echo "$host:$state"; else request "$id" "$value" "$*"; fi
}

virsh_match() {
  if [ "$host" = "$2" ] && { [ "$name" = "$1" ] || [ "$id" = "$1" ]; }; then found=$id; fi
}

virsh() {
  here=${3#qemu+ssh://} found='' domain='' previous=''
  here=${here%/*}
  shift 3
  is_up "$here" || exit 1
  [ "$1" != uri ] || return 0
  for last; do
    if [ "$previous" = --domain ]; then domain=$last; fi
    previous=$last
  done
  each_vm virsh_match "$domain" "$here"
  load "${found:-none}"
  case $1 in
  domstate) if [ "$state" = stopped ]; then echo 'shut off'; else echo "$state"; fi ;;
  dominfo) printf 'Name:           %s\n' "$name" ;;
  migrate) last=${last#qemu+ssh://} && request "$id" "${last%/*}" "$*" ;;
  esac
}

case $tool in
sleep)
  [ -e "$LAB/flight" ] || exit 0
  read -r flying target ticks <"$LAB/flight"
  if [ "$ticks" = 0 ] || [ "$FAULT" = hang ]; then
    echo "$flying $target 1" >"$LAB/flight"
  else
    rm "$LAB/flight" && load "$flying" && host=$target && save
  fi
  ;;
ssh) [ -z "${PACEMAKER-}" ] ;;
ha-manager)
  case $1:${3-} in
  crm-command:enable) set_host "$4" drained "$*" && each_vm evacuate "$4" && exit ;;
  crm-command:disable) set_host "$4" up "$*" && exit ;;
  esac
  echo "$tool $*" >>"$LAB/log"
  [ "$FAULT" != fail ] || exit 1
  [ "$FAULT" != ignore ] || exit 0
  case $1:$2 in
  rules:remove) edit "/\"rule\":\"$3\"/d" "$LAB/rules" ;;
  rules:add)
    ! grep -q "\"rule\":\"$4\"" "$LAB/rules" || exit 1
    nodes=$(echo "$8" | tr , '\n' | sort | paste -s -d , -)
    echo "{\"rule\":\"$4\",\"type\":\"$3\",\"resources\":\"$6\",\"nodes\":\"$nodes\"${9:+,\"strict\":1}}" >>"$LAB/rules"
    ;;
  groupadd:*) edit "s/]\$/,{\"group\":\"$2\",\"nodes\":\"$4\"${5:+,\"restricted\":1}}]/; s/^\[,/[/" "$LAB/groups" ;;
  groupremove:*) ! grep -qsx "$2" "$LAB"/group-* && edit "s/,\{0,1\}{\"group\":\"$2\"[^}]*}//; s/^\[,/[/" "$LAB/groups" ;;
  set:*) if [ "$3" = --group ]; then echo "$4"; fi >"$LAB/group-${2#*:}" ;;
  *) exit 2 ;;
  esac
  ;;
ncli) while read -r node _; do printf '    Uuid          : u-%s\n    Name          : %s\n\n' "$node" "$node"; done <"$LAB/hosts" ;;
gnt-cluster) echo "${MASTER-h3}" ;;
gnt-node)
  case ${2-} in
  --auto-promote) [ "$3" = --drained=yes ] && [ "$4" != "${MASTER-h3}" ] && set_host "$4" down "$*" ;;
  --drained=no) set_host "$3" up "$*" ;;
  *) sed 's/ up/:N:N/; s/ down/:N:Y/' "$LAB/hosts" ;;
  esac
  ;;
gnt-instance) ganeti "$@" ;;
crm_resource)
  # Only the daemon is replaced: waiting lets the real scheduler act on the CIB file.
  PATH=${PATH#*:}
  [ "$1" = --wait ] || exec crm_resource "$@"
  set -- crm_simulate --xml-file "${CIB_file:?}" --simulate --in-place
  if grep -q headroom-move- "$CIB_file"; then
    case $FAULT in
    hang) exit 124 ;;
    ignore) exit 0 ;;
    fail) set -- "$@" --op-fail vm_web_migrate_to_0@h1=1 ;;
    esac
  fi
  "$@" | sed -n '/^Transition Summary/,/^$/s/^ *\* //p' | tr -s ' ' >>"$LAB/log"
  ;;
*) "$tool" "$@" ;;
esac
