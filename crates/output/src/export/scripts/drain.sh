# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
automatic='' retiring='' has_entered='' outcome='empty and in maintenance'

# Whether the maintenance command moves the current VM. A tool may replace these functions.
is_managed() { :; }
# Whether the maintenance command can make its moves safely. Otherwise they are made one at a time.
can_drain() { :; }
check_drain() { :; }
check_empty() { :; }
check_undo() { :; }
restore() { :; }
await_return() { :; }

is_left_to_platform() {
  is_managed || return 1
  if [ -z "$drain_mode" ]; then
    if can_drain; then drain_mode=platform; else drain_mode=single; fi
    [ "$drain_mode:$phase" != single:rehearse ] ||
      echo 'Note: The cluster differs from the plan, so the script makes the moves of the maintenance command one at a time.'
  fi
  if [ "$drain_mode" = single ] && has "$leaving" "$from"; then return 1; fi
  automatic="$automatic $vm>$to"
}

read_occupants() {
  running=$(occupants) || stop "Cannot list the VMs of $drained."
  running=$(printf '%s\n' "$running" | paste -s -d ' ' -)
}

# Stops if the host has a VM without one of the moves $1. The platform might stop that VM.
check_occupants() {
  read_occupants
  for occupant in $running; do
    case " $1" in *" $occupant>"*) continue ;; esac
    if has "$retiring" "$drained"; then advice='Move it'; else advice='Move it or shut it down'; fi
    stop "The VM $occupant is still on $drained, and no step moves it." \
      "$advice, or export a new script from a new inventory."
  done
}

is_drained() {
  read_occupants
  [ -z "$running" ] && in_maintenance
}

# Waits until the function $1 succeeds.
wait_until() {
  waited=0
  until "$1"; do
    [ "$waited" -lt "$timeout" ] || return 1
    sleep "$interval"
    waited=$((waited + interval))
    [ "$((waited % 60))" -ne 0 ] || printf '%swaiting\n' "$context"
  done
}

# The hosts in $entering enter maintenance together, so that none takes the VMs of another.
enter_all() {
  has_entered=yes entering=''
  for drained in $leaving; do
    find_host
    if ! is_drained; then
      check_occupants "$automatic"
      entering="$entering $drained"
    fi
  done
  [ -n "$entering" ] || return 0
  printf '%sentering maintenance\n' "$context"
  enter_maintenance || stop 'The maintenance command failed. Fix the cause and run this script again, or use --undo.'
}

# Arguments: the host, and "retire" if powered-off VMs and templates must leave it too.
drain() {
  number=$((number + 1)) drained=$1
  context="Step $number, $drained: "
  case $phase in
  survey)
    find_host || stop 'The host was not found.'
    leaving="$leaving $drained"
    [ -z "${2-}" ] || retiring="$retiring $drained"
    ;;
  rehearse)
    find_host
    if [ -z "$after_manual" ]; then
      check_occupants "$pending"
      check_drain
    fi
    printf '%smaintenance\n' "$context"
    ;;
  run)
    [ -n "$has_entered" ] || enter_all
    drained=$1
    find_host
    wait_until is_drained ||
      stop "The host is not drained after $timeout s${running:+, and still runs $running}. Do not reboot it."
    check_empty
    ;;
  esac
}

report_drain() {
  echo "Done. Now $outcome:$leaving. For a return to service, run this script with --undo."
}

undo_drain() {
  check_undo
  if [ -n "$dry_run" ]; then
    echo "Dry run: would return to service:$leaving. Nothing was changed."
    return
  fi
  for drained in $leaving; do
    find_host
    leave_maintenance || stop "Cannot end the maintenance of $drained."
    wait_until is_in_service || stop "$drained is not in service after $timeout s."
  done
  each restore
  await_return
  echo "Done. Back in service:$leaving. Start the VMs that you shut down, and assess a new inventory."
}

is_in_service() {
  ! in_maintenance
}
