# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
outcome='empty and in maintenance, with the controller VM still running'

find_host() {
  drained_uuid=$(host_uuid "$drained")
  case $drained_uuid in '' | *[[:space:]]*) return 1 ;; esac
}

occupants() {
  list=$(acli host.list_vms "$drained_uuid") || return
  printf '%s\n' "$list" | awk 'NR > 1 && NF { print $NF }'
}

in_maintenance() {
  acli host.get "$drained_uuid" | grep -q 'node_state:.*EnteredMaintenanceMode'
}

enter_maintenance() {
  for drained in $entering; do
    find_host
    acli host.enter_maintenance_mode "$drained_uuid" wait=true || return
  done
}

leave_maintenance() {
  acli host.exit_maintenance_mode "$drained_uuid"
}
