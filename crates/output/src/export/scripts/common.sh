# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
set -eu
export LC_ALL=C
dry_run='' context=''

stop() {
  printf 'Stopped. %s%s\n' "$context" "$*" >&2
  exit 1
}

# Whether the space-separated list $1 contains $2.
has() {
  case " $1 " in *" $2 "*) ;; *) return 1 ;; esac
}

# Sets $vm to the result of a lookup, which must be exactly one id.
found() {
  case $1 in
  '') stop 'The VM was not found. Import a new inventory and export the script again.' ;;
  *[[:space:],]*) stop 'Several VMs have this name. Add their ids to the plan.' ;;
  esac
  vm=$1
}

bad_target() {
  stop "Host $to was not found, or cannot accept VMs."
}
