# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
prepare() {
  gnt-node list >/dev/null || stop 'Cannot list the nodes. Run this script on the master node.'
}

identify() {
  instances=$(gnt-instance list --no-headers --separator=: -o name,uuid,snodes,be/always_failover) ||
    stop 'Cannot list the instances.'
  found "$(echo "$instances" | id=$id name=$name awk -F : \
    '(ENVIRON["id"] == "" ? $1 "" == ENVIRON["name"] : $2 "" == ENVIRON["id"]) { print $1 }')"
}

locate() {
  place=$(gnt-instance list --no-headers --separator=: -o pnode,status "$vm") ||
    stop 'Cannot read the state of the instance.'
  at=${place%:*} state=${place#*:}
  case $state in ADMIN_down | ADMIN_offline | USER_down) state=stopped ;; esac
}

check_target() {
  gnt-node list --no-headers --separator=: -o name,offline,drained | grep -qxF "$to:N:N" || bad_target
}

can_move() { :; }

check_move() {
  IFS=: read -r _ _ secondary always_failover <<END
$(echo "$instances" | awk -F : -v name="$vm" '$1 == name')
END
  if [ -n "$secondary" ] && [ -z "$earlier" ] && [ "$secondary" != "$to" ]; then
    stop "An instance on DRBD can move only to its secondary node, $secondary."
  fi
  case $mode:$always_failover in live*:Y | live*:True | paused:Y | paused:True)
    stop 'Ganeti would restart the instance, because always_failover is set.'
    ;;
  esac
}

migrate() {
  case $mode in
  live*) set -- migrate --migration-mode=live ;;
  paused) set -- migrate --non-live ;;
  *) set -- failover ;;
  esac
  gnt-instance "$@" --force --target-node="$to" "$vm"
}
