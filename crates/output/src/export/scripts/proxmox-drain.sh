# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
node_state() {
  read_resources
  printf '%s\n' "$resources" | awk -v node="$drained" '$1 == "node" && $4 "" == node { print $6 }'
}

find_host() {
  [ -n "$(node_state)" ]
}

is_managed() {
  read_service
  [ "${requested:-ignored}" != ignored ]
}

# Maintenance mode applies only to HA resources.
has_ha() {
  echo "$managed" | grep -q '^[a-z]*:'
}

occupants() {
  read_resources
  printf '%s\n' "$resources" | awk -v node="$drained" -v retiring="$retiring " '$4 "" == node && ($1 == "qemu" || $1 == "lxc") &&
    ($5 != "stopped" || index(retiring, " " node " ") || $6 == "migrate" || $6 == "relocate") { print ($1 == "lxc" ? "ct:" : "vm:") $2 }'
}

in_maintenance() {
  if has_ha; then [ "$(node_state)" = maintenance ]; else outcome='empty (without HA, there is no maintenance mode)'; fi
}

is_in_service() {
  read_resources
  has "$(usable_nodes)" "$drained"
}

enter_maintenance() {
  for drained in $entering; do ha-manager crm-command node-maintenance enable "$drained" || return; done
}

leave_maintenance() {
  ! has_ha || ha-manager crm-command node-maintenance disable "$drained"
}

restore() {
  [ -n "${option#automatic}" ] || return 0
  identify
  read_service
  if [ "$option" = failback ] && has "$leaving" "$from"; then
    set_failback 1 || stop 'Cannot turn failback on again.'
  else
    printf '%sfailback stays off. Turn it on again if you want it.\n' "$context"
  fi
}

list_restart() {
  if [ "$mode" = restart ] && [ -n "$option" ] && has "$leaving" "$from"; then restarts="$restarts $name"; fi
}

# HA moves its guests back, which restarts a container.
check_undo() {
  restarts=''
  each list_restart
  [ -z "$restarts" ] || [ "$confirmed" -gt "$number" ] ||
    stop "The return of the node restarts these containers:$restarts." "To accept this, add --confirm $((number + 1))."
}

report_place() {
  if has "$leaving" "$from" && (identify) 2>/dev/null; then
    identify
    locate
    [ "$at" = "$from" ] || printf '%sit stays on %s\n' "$context" "$at"
  fi
}

# The HA manager acts every 10 s, so the guests are back once none has moved for three of its rounds.
await_return() {
  waited=0 idle=0
  while has_ha && [ "$idle" -lt 30 ]; do
    [ "$waited" -lt "$timeout" ] || stop "Guests still migrate after $timeout s. Check their tasks."
    sleep "$interval"
    waited=$((waited + interval)) idle=$((idle + interval))
    read_resources
    if printf '%s\n' "$resources" | grep -qE ' (migrate|relocate)$'; then idle=0; fi
  done
  each report_place
}
