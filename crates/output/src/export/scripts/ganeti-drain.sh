# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
drained_flag() {
  gnt-node list --no-headers --separator=: -o name,offline,drained | awk -F : -v node="$drained" '$1 "" == node { print $3 }'
}

find_host() {
  [ "$(gnt-cluster getmaster)" != "$drained" ] ||
    stop 'Ganeti cannot drain its master. Run gnt-cluster master-failover on another node, and this script there.'
  [ -n "$(drained_flag)" ]
}

occupants() {
  list=$(gnt-instance list --no-headers --separator=: -o pnode,status,name) || return
  echo "$list" | awk -F : -v node="$drained" -v retiring="$retiring " \
    '$1 "" == node && ($2 !~ /_(down|offline)$/ || index(retiring, " " node " ")) { print $3 }'
}

in_maintenance() {
  [ "$(drained_flag)" = Y ]
}

enter_maintenance() {
  for drained in $entering; do gnt-node modify --auto-promote --drained=yes "$drained" || return; done
}

leave_maintenance() {
  gnt-node modify --drained=no "$drained"
}
