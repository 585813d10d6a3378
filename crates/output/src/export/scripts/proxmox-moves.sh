# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
prepare() {
  read_resources
  managed=$(table /cluster/ha/resources sid state failback group) || stop 'Cannot read the HA resources.'
  # Proxmox VE 8 has groups instead of rules.
  groups=''
  read_rules 2>/dev/null || groups=$(table /cluster/ha/groups group nodes restricted nofailback) ||
    stop 'Cannot read the HA rules or groups.'
}

can_move() {
  [ "$mode:$type" != restart:qemu ]
}

will_start() {
  locate
  case $state:$ha in running:* | busy:* | *:started | *:fence | *:recovery) ;; *) return 1 ;; esac
}

read_service() {
  read -r _ requested failback group <<END
$(echo "$managed" | awk -v sid="$vm" '$1 == sid')
END
}

# Before Proxmox VE 9, failback is a setting of the whole group.
set_failback() {
  if [ -n "$groups" ]; then
    ha-manager groupset "$group" --nofailback "$((1 - $1))"
  else
    ha-manager set "$vm" --failback "$1"
  fi
}

# Whether the rule or group $1 (nodes $2, strict $3, failback $4) leaves the guest on the target.
permits() {
  echo "$2" | awk -F : -v RS=, -v to="$to" -v strict="$3" -v failback="$4" -v usable=" $(usable_nodes)" '
    BEGIN { best = target = -1 }
    { sub(/\n/, "") }
    $1 == to { target = $2 + 0 }
    index(usable, " " $1 " ") && $2 + 0 > best { best = $2 + 0 }
    END { exit (strict == 1 && target < 0 || failback != 0 && target < best) }'
}

# Stops if that rule would refuse or reverse the move, unless the step may turn off failback.
check_affinity() {
  if permits "$@"; then return; fi
  if [ "${option%-unknown}" = failback ] && permits "$1" "$2" "$3" 0; then
    fails_back=yes
    return
  fi
  case $1 in headroom-restart-*) stop 'Remove the restart preferences first, with --undo.' ;; esac
  stop "The HA rule or group $1 would refuse or reverse this move. Change it, or add it to the plan."
}

# Prints the usable nodes that the comma-separated list $1 lacks, in the same form.
other_nodes() {
  for node in $(usable_nodes); do
    case ,$1, in *",$node"[,:]*) ;; *) echo "$node" ;; esac
  done | paste -s -d , -
}

check_move() {
  case $mode:$type in live*:lxc)
    stop 'A container cannot move without a restart. Set restartsToMove in the plan.'
    ;;
  esac
  fails_back=''
  read_service
  case $requested in '' | ignored) return 0 ;; esac
  while read -r rule nodes strict stays; do
    if [ "$rule" = "$group" ]; then check_affinity "$rule" "$nodes" "$strict" "$((${stays#-}0 == 0))"; fi
  done <<END
$groups
END
  while read -r rule kind members nodes strict affinity _ errors; do
    # The HA manager ignores a rule that conflicts with another.
    [ "$errors" = - ] || continue
    if [ "$kind" = node-affinity ]; then
      if [ "$affinity" = negative ]; then nodes=$(other_nodes "$nodes"); fi
      check_affinity "$rule" "$nodes" "$strict" "$failback"
    fi
    [ "$kind:$affinity" = resource-affinity:positive ] || continue
    for member in $(echo "$members" | tr , ' '); do
      has "$pending" "$member>$to" || printf '%s\n' "$resources" | grep -q "^[a-z]* ${member#*:} [^ ]* $to " ||
        stop "The HA rule $rule would also move $member. Add the rule to the plan."
    done
  done <<END
$(rules_of_guest)
END
}

# pvesh forwards the request to the source node. For a guest that HA manages, it is only queued.
migrate() {
  check_move
  if [ -n "$fails_back" ]; then
    printf '%sturning off failback\n' "$context"
    set_failback 0 || return
  fi
  case $mode in
  restart) set -- --restart 1 ;;
  live) set -- --online 1 ;;
  live-with-disks) set -- --online 1 --with-local-disks 1 ;;
  esac
  pvesh create "/nodes/$from/$type/$vmid/migrate" --target "$to" "$@"
}
