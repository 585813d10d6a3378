# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
prepare() {
  vms=$(acli vm.list) || stop 'Cannot list the VMs. Run this script on a controller VM.'
  hosts=$(ncli host list) || stop 'Cannot list the hosts.'
}

# acli reads names as patterns, so it only gets UUIDs.
identify() {
  found "$(printf '%s\n' "$vms" | id=$id name=$name awk 'NR > 1 {
    uuid = $NF
    sub(/ +[^ ]+ *$/, "")
    if (ENVIRON["id"] == "" ? $0 "" == ENVIRON["name"] : uuid == ENVIRON["id"]) print uuid
  }')"
}

# Prints the UUID of the host with the name or hypervisor address $1.
host_uuid() {
  printf '%s\n' "$hosts" | awk -F ' +: +' -v host="$1" '{ sub(/^ +/, ""); sub(/ +$/, "") }
    $1 == "Uuid" { uuid = $2 }
    ($1 == "Name" || $1 == "Hypervisor Address") && $2 "" == host && !seen[uuid]++ { print uuid }'
}

field() {
  printf '%s\n' "$details" | sed -n "s/^  $1: \"\\(.*\\)\"/\\1/p"
}

locate() {
  details=$(acli vm.get "$vm") || stop 'Cannot read the state of the VM.'
  state=$(field state) uuid=$(field host_uuid)
  at=${uuid:-an unknown host}
  case $state in
  kOn | On | on) state=running ;;
  kOff | Off | off) state=stopped at='' ;;
  *Migrating*) state=busy ;;
  *) state="in the state ${state:-unknown}" ;;
  esac
  for host in $earlier $from $to $later; do
    if [ -n "$at" ] && [ "$(host_uuid "$host")" = "$at" ]; then at=$host; fi
  done
}

check_target() {
  target_uuid=$(host_uuid "$to")
  case $target_uuid in '' | *[[:space:]]*) bad_target ;; esac
  # The columns Connected and Schedulable.
  acli host.list | grep -F "$target_uuid" | grep -q 'True.*True' || bad_target
}

can_move() {
  [ "$mode" != restart ]
}

check_move() { :; }

migrate() {
  if [ "$mode" = paused ]; then live=false; else live=true; fi
  acli vm.migrate "$vm" host="$target_uuid" live="$live"
}
