# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
timeout=${HEADROOM_TIMEOUT:-3600} interval=${HEADROOM_INTERVAL:-5}
confirmed=0 todo='' pending='' methods='' filling='' tight='' after_manual='' restart_help=''
leaving='' starts='' reboots='' undo=''

# Runs the function $1 for each step.
each() {
  phase=$1 number=0 drain_mode=''
  steps
  context=''
}

# Arguments: method, id, name, source, target, the VM's hosts before and after this step, the
# seconds that its migration may take, the reason why the move is refused, and an option. The option
# "automatic" leaves the move to the maintenance command, "failback" permits turning failback off,
# and "hold" permits a lasting ban from the source.
move() {
  number=$((number + 1)) mode=$1 id=$2 name=$3 from=$4 to=$5 earlier=${6-} later=${7-}
  seconds=${8-} refusal=${9-} option=${10-}
  context="Step $number, $name from $from to $to: " expected=running
  if [ "$mode" = stopped ]; then expected=stopped; fi
  "$phase"
}

note() {
  if [ "$phase" = check ]; then printf 'Note: %s\n' "$1"; fi
}

manual() {
  number=$((number + 1))
  context="Step $number: "
  [ "$number" -gt "$confirmed" ] || return 0
  case $phase in
  rehearse) after_manual=yes && printf '%smanual. %s\n' "$context" "$1" ;;
  run) stop "$1 Then run this script again with --confirm $number." ;;
  esac
}

# Arguments: id, name, and the instruction for the case that the cluster manager does not start the VM.
await_start() {
  number=$((number + 1)) id=$1 name=$2 waited=0
  context="Step $number, $name: "
  [ "$number" -gt "$confirmed" ] || return 0
  case $phase in
  survey) identify && starts="$starts $vm" ;;
  rehearse)
    identify
    if will_start; then echo "Step $number: start by the cluster manager"; else after_manual=yes && printf 'Step %s: manual. %s\n' "$number" "$3"; fi
    ;;
  run)
    identify
    will_start || stop "$3 Then run this script again with --confirm $number."
    printf '%swaiting for its start\n' "$context"
    while locate && [ "$state" != running ]; do
      [ "$state" = busy ] || [ "$waited" -le 120 ] || stop "The VM is $state. $3 Then run this script again."
      pause
    done
    ;;
  esac
}

# The first phase only collects the hosts that leave and the VMs that start or reboot.
survey() { :; }

pause() {
  [ "$waited" -lt "$timeout" ] ||
    stop "The VM is still $state after $timeout s. Check its task, then run this script again."
  sleep "$interval"
  waited=$((waited + interval))
}

# Sets $at and $state once the VM is no longer busy. A stopped VM may be on no host.
settle() {
  waited=0
  identify
  locate
  while [ "$state" = busy ]; do
    pause
    locate
  done
}

is_on() {
  [ "$state" = "$expected" ] && { [ -z "$at" ] || has "$1" "$at"; }
}

surprise() {
  stop "The VM is $state on ${at:-no host}, but should be $expected on $1." \
    'Correct this and run the script again, or export a new one from a new inventory.'
}

check() {
  settle
  if [ "$option" = automatic ] && [ "$at" != "$from" ]; then return 0; fi
  if is_on "$to $later"; then
    if [ -n "$at" ] && has "$tight" "$at"; then
      stop "The VM reached $at early and uses capacity that an earlier step needs. Export a new script."
    fi
    return 0
  fi
  [ "$mode" != refused ] || stop "$refusal"
  is_on "$earlier $from" || surprise "$from"
  check_target
  methods="$methods $vm>$to $mode ${seconds:-0}"
  todo="$todo $number" pending="$pending $vm>$to" filling="$filling $to"
  if has "$filling" "$from"; then tight="$tight $from"; fi
}

rehearse() {
  result='already done'
  if has "$todo" "$number"; then
    identify
    if [ "$option" = automatic ] && is_left_to_platform; then
      result="$mode, by the maintenance command"
    elif can_move; then
      check_move
      result=$mode
    else
      result=manual after_manual=yes
    fi
  fi
  printf '%s%s\n' "$context" "$result"
}

# A step relies on the capacity that earlier steps freed on its target.
recheck() {
  if [ "$option" != automatic ] && [ "$number" -lt "$current" ] && [ "$from" = "$target" ]; then
    settle
    [ "$at" != "$from" ] || surprise "$to"
  fi
}

run() {
  has "$todo" "$number" || return 0
  settle
  if [ "$option" = automatic ] && is_left_to_platform; then return 0; fi
  if [ "$at" != "$to" ]; then
    is_on "$from" || surprise "$from"
    check_target
    (
      current=$number target=$to
      each recheck
    )
    can_move || stop "${restart_help:-Shut the VM down and start it on $to.} Then run this script again."
    printf '%smoving\n' "$context"
    migrate || stop 'The move failed. Fix the cause, then run this script again.'
  fi
  # A cluster manager may take a while to act on a request.
  waited=0 idle=0
  locate
  until is_on "$to"; do
    if [ "$state" = busy ]; then idle=0; else idle=$((idle + interval)); fi
    [ "$idle" -le 120 ] || surprise "$to"
    pause
    locate
  done
}

verify() {
  [ -z "$later" ] || return 0
  settle
  if [ "$option" = automatic ] && [ "$state" = "$expected" ] && ! has "$leaving" "${at:-?}"; then
    [ "$at" = "$to" ] || printf '%sthe platform chose %s\n' "$context" "$at"
    return 0
  fi
  is_on "$to" || surprise "$to"
}

main() {
  while [ $# -gt 0 ]; do
    case $1:${2-} in
    --dry-run:*) dry_run=yes ;;
    --undo:*) undo=yes ;;
    --confirm: | --confirm:*[!0-9]*) stop '--confirm needs a step number.' ;;
    --confirm:*) confirmed=$2 && shift ;;
    *) stop "Unknown option $1. The options are --dry-run, --confirm STEP and, for a drain, --undo." ;;
    esac
    shift
  done
  prepare
  each survey
  if [ -n "$undo" ]; then
    [ -n "$leaving" ] || stop '--undo applies only to a drain.'
    undo_drain
    return
  fi
  each check
  each rehearse
  if [ -n "$dry_run" ]; then
    echo 'Dry run: all checks passed. Nothing was changed.'
  else
    each run
    each verify
    if [ -n "$leaving" ]; then report_drain; else echo 'Done. Every VM is on its target host.'; fi
  fi
}
