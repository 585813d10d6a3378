# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
timeout=${HEADROOM_TIMEOUT:-3600} interval=${HEADROOM_INTERVAL:-5}
confirmed=0 todo='' pending='' methods='' filling='' tight='' after_manual='' restart_help=''

# Runs the function $1 for each step.
each() {
  phase=$1 number=0
  steps
  context=''
}

# Arguments: method, id, name, source, target, the VM's hosts before and after this step, the
# seconds that its migration may take, and the reason why the move is refused.
move() {
  number=$((number + 1)) mode=$1 id=$2 name=$3 from=$4 to=$5 earlier=${6-} later=${7-}
  seconds=${8-} refusal=${9-}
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
    if can_move; then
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
  if [ "$number" -lt "$current" ] && [ "$from" = "$target" ]; then
    settle
    [ "$at" != "$from" ] || surprise "$to"
  fi
}

run() {
  has "$todo" "$number" || return 0
  settle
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
  is_on "$to" || surprise "$to"
}

main() {
  while [ $# -gt 0 ]; do
    case $1:${2-} in
    --dry-run:*) dry_run=yes ;;
    --confirm: | --confirm:*[!0-9]*) stop '--confirm needs a step number.' ;;
    --confirm:*) confirmed=$2 && shift ;;
    *) stop "Unknown option $1. The options are --dry-run and --confirm STEP." ;;
    esac
    shift
  done
  prepare
  each check
  each rehearse
  if [ -n "$dry_run" ]; then
    echo 'Dry run: all checks passed. Nothing was changed.'
  else
    each run
    each verify
    echo 'Done. Every VM is on its target host.'
  fi
}
