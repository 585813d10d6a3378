# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
alternatives='You can also export a new script with a faster migration network, with the measured dirty'
alternatives="$alternatives rate, or with restartsToMove for this VM, which moves it by a restart."

on_host() {
  uri="qemu+ssh://$1/system"
  shift
  virsh --quiet --connect "$uri" "$@"
}

wait_for_cluster() {
  crm_resource --wait --timeout "${timeout}s" ||
    stop 'The cluster did not become idle. When it is, run this script again to remove its constraint.'
}

prepare() {
  status=''
  command -v cibadmin >/dev/null || return 0
  read_status
  copy_cib
  # An interrupted run leaves its constraint, because removing it could abort a migration.
  if grep -q 'id="headroom-move-' "$copy"; then
    wait_for_cluster
    copy_cib
    on_copy delete_constraints headroom-move-
    simulate
    [ -z "$actions" ] || stop "Removing the constraint of an earlier run would cause: $actions"
    [ -n "$dry_run" ] || delete_constraints headroom-move-
  fi
}

identify() {
  find_resource
  if [ -n "$resource" ]; then found "$resource"; else vm=${id:-$name}; fi
}

locate() {
  if [ -n "$resource" ]; then
    locate_resource
    return
  fi
  at='' state=''
  for host in $earlier $from $to $later; do
    on_host "$host" uri >/dev/null || stop "Cannot connect to libvirt on $host."
    here=$(on_host "$host" domstate --domain "$vm" 2>/dev/null) || continue
    case $here:$state in
    'shut off:') at=$host state=stopped ;;
    'shut off:'*) ;;
    *: | *:stopped) at=$host state=$here ;;
    *) state=busy ;;
    esac
  done
  [ -n "$at" ] || found ''
}

check_target() {
  if [ -n "$resource" ]; then
    check_node
    return
  fi
  # Pacemaker would start a second copy of a VM that virsh takes away from it.
  domain=$(on_host "$at" dominfo --domain "$vm" | sed -n 's/^Name: *//p')
  if [ -z "$domain" ] || cut -f 3 "$work/domains" | grep -qxF -e "$domain"; then
    stop 'Pacemaker may manage this VM under another name. Add its resource id to the plan.'
  fi
  if echo "$status" | grep -qF "node $to "; then check_node; fi
  echo "$status" | grep -qF "node $from " || ssh -n "$from" test ! -d /var/lib/pacemaker ||
    stop "Cannot rule out that Pacemaker runs on $from. Run this script on a node of its cluster."
}

can_migrate() {
  crm_resource --resource "$vm" --meta --get-parameter allow-migrate 2>/dev/null | grep -qixE 'true|yes|on|y|1'
}

can_move() {
  restart_help=${resource:+Set allow-migrate=false on the resource $vm, so that Pacemaker restarts it on $to.}
  [ "$mode" != restart ] || { [ -n "$resource" ] && ! can_migrate; }
}

will_start() {
  [ -n "$resource" ] || return 1
  [ "$phase" = rehearse ] || copy_cib
  simulate
  [ -n "$(on_copy crm_resource --resource "$vm" --locate --quiet 2>/dev/null)" ]
}

# Arguments: the constraint's id, a node and a score.
add_location() {
  cibadmin --modify --allow-create --scope constraints --xml-text \
    "<rsc_location id=\"$1\" rsc=\"$vm\" node=\"$2\" score=\"$3\"/>"
}

# A VM of a drained node keeps its constraints until --undo, because it may prefer that node. The ban
# on the source overcomes an infinite score or stickiness there.
add_constraint() {
  if has "$leaving" "$from"; then
    add_location "headroom-drain-$from-to-$vm" "$to" INFINITY &&
      add_location "headroom-drain-$from-ban-$vm" "$from" -INFINITY
  elif [ "$option" = hold ]; then
    add_location "headroom-move-$vm" "$to" INFINITY && add_location "headroom-hold-$vm" "$from" -INFINITY
  else
    add_location "headroom-move-$vm" "$to" INFINITY || return
    [ -z "${is_sticky-}" ] || add_location "headroom-move-$vm-ban" "$from" -INFINITY
  fi
}

# Prints the actions of the last simulation, except the planned starts and reboots, and the planned
# moves from $1 to $2. Without arguments, any planned move is accepted.
unplanned() {
  echo "$actions" | awk -v from="${1-}" -v to="${2-}" -v methods="$methods" -v starts="$starts " -v reboots="$reboots " '
    { method = $1 == "Migrate" ? "live" : $1 == "Move" ? "restart" : "none"; may_reboot = index(reboots, " " $2 " ") }
    $1 == "Start" && index(starts, " " $2 " ") || $1 == "Restart" && may_reboot { next }
    $1 == "Move" && may_reboot { method = "" }
    NF && !((to == "" || $4 "" == from && $6 "" == to) && index(methods, " " $2 ">" $6 " " method))'
}

# Stops unless the resource migrates in the way that the step names.
check_method() {
  [ "$mode" != restart ] || return 0
  [ "$mode" != paused ] ||
    stop 'Pacemaker can only migrate this VM live, which is not predicted to finish.' "$alternatives"
  can_migrate || stop "Pacemaker would restart the VM. Set allow-migrate=true on the resource $vm."
  case $mode in live-*)
    crm_resource --resource "$vm" --get-parameter migrate_options 2>/dev/null | grep -q -e "--${mode#live-}" ||
      stop "The plan assumes --${mode#live-}, which the parameter migrate_options lacks." \
        'Correct the plan, or add the option, which restarts the VM.'
    ;;
  esac
}

# Stops if a migration of the last simulation may time out. The transition graph has the effective
# timeouts. Migrations of one transition share the network, so their times are added.
check_timeouts() {
  overrun=$(awk -F '"' -v methods="$methods" '
    BEGIN { for (i = split(methods, word, " "); i > 2; i -= 3) { sub(/>.*/, "", word[i - 2]); seconds[word[i - 2]] = word[i] } }
    /<rsc_op / { is_migration = / operation="migrate_to"/ && !/\/>/ }
    is_migration && /<primitive / { id = $2 }
    is_migration && /<attributes / {
      is_migration = 0
      limit = match($0, /CRM_meta_timeout="[0-9]+/) ? substr($0, RSTART + 18, RLENGTH - 18) / 1000 : 0
      if (first == "" || limit < shortest) { first = id; shortest = limit }
      if (seconds[id] == "unbounded") endless = id; else total += seconds[id]
    }
    END {
      if (endless != "") print "Live migration of " endless " may not converge, and Pacemaker would then restart the VM."
      else if (total > shortest) print "Live migration may take " total " s, but Pacemaker restarts " first \
        " after " shortest " s. Raise its migrate_to timeout, which restarts nothing, and run this script again."
    }' "$work/graph.xml") || stop 'Cannot read the migration timeouts.'
  [ -z "$overrun" ] || stop "$overrun" "$alternatives"
}

simulate_move() {
  check_method
  for is_sticky in '' yes; do
    on_copy add_constraint || stop 'Cannot add a constraint to a copy of the CIB.'
    simulate
    [ -z "$actions" ] || break
  done
  # The ban alone sends the VM elsewhere if the target does not accept it.
  if [ -n "$is_sticky" ] && [ "$(on_copy crm_resource --resource "$vm" --locate --quiet 2>/dev/null)" != "$to" ]; then actions=''; fi
  check_timeouts
}

# Tries the move on the copy. It may affect only VMs that the plan sends the same way, each by the
# method of its own step.
try_move() {
  simulate_move
  others=$(unplanned "$from" "$to")
  [ -z "$others" ] ||
    stop "Pacemaker would do something that is not in the plan: $others." \
      'Move, Restart and Stop shut a VM down. Check the groups, colocations and order constraints,' \
      'or make this move yourself in a maintenance window.'
  [ "$(on_copy crm_resource --resource "$vm" --locate --quiet)" = "$to" ] ||
    stop 'Pacemaker would not move the VM. Check its constraints, stickiness and utilization.'
  on_copy delete_constraints headroom-move-
  simulate
  [ -z "$(unplanned - -)" ] ||
    stop "The VM would not stay. Raise resource-stickiness or change its constraints. Pacemaker would do: $actions"
}

check_move() {
  [ -n "$resource" ] || return 0
  if [ -z "$after_manual" ]; then
    try_move
  else
    # The copy lacks the result of the manual step, so the other checks wait until the move is due.
    simulate_move
    on_copy delete_constraints headroom-move-
  fi
}

migrate() {
  if [ -z "$resource" ]; then
    case $mode in
    live) set -- --live ;;
    live-auto-converge) set -- --live --auto-converge ;;
    live-postcopy) set -- --live --postcopy --postcopy-after-precopy ;;
    stopped) set -- --offline ;;
    esac
    on_host "$from" migrate "$@" --persistent --undefinesource --domain "$vm" --desturi "qemu+ssh://$to/system"
    return
  fi
  wait_for_cluster
  copy_cib
  try_move
  failures=$(echo "$status" | grep '^failure')
  add_constraint || return
  wait_for_cluster
  delete_constraints headroom-move- || return
  check_failures
}

# Waits for the cluster, and stops if it has a failed action that is not in $failures.
check_failures() {
  wait_for_cluster
  read_status
  [ -z "$(echo "$status" | failures=$failures awk '/^failure/ && !index(ENVIRON["failures"], $0)')" ] ||
    stop 'Pacemaker recorded a failed action and may have restarted the VM. Check crm_mon.'
}
