# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
find_host() {
  drained_uuid=$(xe host-list name-label="$drained" --minimal)
  case $drained_uuid in '' | *,*) return 1 ;; esac
}

# With HA, the pool evacuates only the VMs that it protects.
is_managed() {
  [ "$(xe pool-list params=ha-enabled --minimal)" != true ] || [ "$(parameter ha-restart-priority)" = restart ]
}

occupants() {
  list=$(xe vm-list resident-on="$drained_uuid" is-control-domain=false --minimal) || return
  echo "$list" | tr , ' '
}

in_maintenance() {
  [ "$(xe host-param-get uuid="$drained_uuid" param-name=enabled)" = false ]
}

enter_maintenance() {
  for drained in $entering; do
    find_host
    blockers=$(xe host-get-vms-which-prevent-evacuation uuid="$drained_uuid") || return
    [ -z "$blockers" ] || stop "The pool would refuse to evacuate $drained. Move these VMs yourself: $blockers"
  done
  for drained in $entering; do
    find_host
    xe host-disable uuid="$drained_uuid" ||
      stop "The pool refuses to disable $drained. If that would break its failover plan, lower ha-host-failures-to-tolerate."
  done
  for drained in $entering; do
    find_host
    xe host-evacuate uuid="$drained_uuid" || return
  done
}

leave_maintenance() {
  xe host-enable uuid="$drained_uuid"
}

await_return() {
  [ "$(xe pool-list params=ha-enabled --minimal)" != true ] ||
    echo "Note: ha-host-failures-to-tolerate is $(xe pool-list params=ha-host-failures-to-tolerate --minimal). Restore it if you lowered it."
}
