# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
may_reboot() {
  id=$1 name=$2
  if [ "$phase" = survey ]; then identify && reboots="$reboots $vm"; fi
}

find_host() {
  [ -z "$status" ] || echo "$status" | grep -qF "node $drained "
}

is_managed() {
  [ -n "$resource" ]
}

# Arguments: on or off, and a list of nodes.
set_standby() {
  for node in $2; do crm_attribute --node "$node" --name standby --update "$1" --lifetime forever || return; done
}

# Keeps the actions on VMs. Other resources, such as clones, stop and start with their node.
select_vm_actions() {
  domains=$(echo "$status" | awk '$3 ~ /:VirtualDomain$/ { printf " %s ", $2 }')
  actions=$(echo "$actions" | awk -v domains="$domains" 'index(domains, " " $2 " ")')
}

# Tries standby on the copy.
check_drain() {
  [ -n "$status" ] || return 0
  on_copy set_standby on "$leaving" || stop 'Cannot change a copy of the CIB.'
  simulate
  select_vm_actions
  [ -z "$(unplanned)" ] ||
    stop "Pacemaker would do something that is not in the plan: $(unplanned)." \
      'Move, Restart and Stop shut a VM down. Export a new script from a new inventory.'
  check_timeouts
}

# Standby starts all migrations at once, which may exceed their timeouts.
can_drain() {
  if [ "$phase" = rehearse ]; then [ -z "$after_manual" ] || return 0; else copy_cib; fi
  cat "$copy" >"$work/trial.xml"
  (copy=$work/trial.xml check_drain) 2>/dev/null
}

occupants() {
  [ -n "$status" ] || return 0
  read_status
  echo "$status" | awk -v node="$drained" '$3 ~ /:VirtualDomain$/ && ($5 "" == node || $6 "" == node) { print $2 }'
}

check_empty() {
  if others=$(on_host "$drained" list --name 2>/dev/null); then
    [ -z "$others" ] || stop "These VMs still run outside Pacemaker: $others. Move them or shut them down."
  else
    [ -n "$status" ] || stop "Cannot connect to libvirt on $drained."
    echo "Note: libvirt on $drained is not reachable, so check for VMs outside Pacemaker with virsh list."
  fi
}

in_maintenance() {
  if [ -z "$status" ]; then
    outcome='empty (without Pacemaker, there is no maintenance mode)'
  else
    crm_attribute --node "$drained" --name standby --query --quiet --lifetime forever 2>/dev/null | grep -qixE 'true|yes|on|y|1'
  fi
}

is_in_service() {
  [ -z "$status" ] || { read_status && echo "$status" | grep -qxF "node $drained 1"; }
}

enter_maintenance() {
  wait_for_cluster
  read_status
  copy_cib
  check_drain
  failures=$(echo "$status" | grep '^failure')
  set_standby on "$entering" || return
  check_failures
}

# Ends standby, and then frees one held VM at a time, so that their returns do not share the network.
# Runs the function $1 after each change.
release_node() {
  set_standby off "$drained" && "$1" || return
  held=$(cibadmin --query --scope constraints | sed -n "s/.* id=\"headroom-drain-$drained-ban-\([^\"]*\)\".*/ \1/p" | tr -d '\n')
  while :; do
    held=$(echo "$held" | sed 's/^ [^ ]*//')
    delete_constraints "headroom-drain-$drained-ban-" "$held" &&
      delete_constraints "headroom-drain-$drained-to-" "$held" && "$1" || return
    [ -n "$held" ] || break
  done
}

check_return() {
  simulate
  select_vm_actions
  others=$(echo "$actions" | awk 'NF && $1 != "Migrate" && $1 != "Start"')
  [ -z "$others" ] || stop "The return of the node interrupts VMs: $others." "$alternatives"
  check_timeouts
}

list_return() {
  if (identify) 2>/dev/null; then
    identify
    methods="$methods $vm>$from $mode ${seconds:-0}"
  fi
}

# VMs that prefer the node return at once. That needs consent if it may interrupt one.
check_undo() {
  [ -n "$status" ] || return 0
  each list_return
  [ "$confirmed" -le "$number" ] || return 0
  alternatives="To accept this, add --confirm $((number + 1))."
  for drained in $leaving; do on_copy release_node check_return || exit 1; done
}

leave_maintenance() {
  [ -n "$status" ] || return 0
  failures=$(echo "$status" | grep '^failure')
  release_node check_failures
}
