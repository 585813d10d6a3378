# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
wanted=''

prepare() {
  read_resources
  read_rules || stop 'Cannot read the HA rules. Restart preferences need Proxmox VE 9 or later.'
}

add_preference() {
  case $ha in - | ignored) stop 'HA does not manage this guest.' ;; esac
  has "$(usable_nodes)" "$from" || stop "Node $from is offline or in maintenance, so the rule would move the guest."
  other=$(rules_of_guest | awk '$1 !~ /^headroom-restart-/ { print $1; exit }')
  [ -z "$other" ] ||
    stop "The guest is in the HA rule $other, which Proxmox VE cannot combine with a restart preference."
  # The API lists the nodes sorted by name.
  nodes=$(printf '%s\n' "$from:2" "$to:1" | sort -t : -k 1,1 | paste -s -d , -)
  wanted="$wanted headroom-restart-${vm%:*}-$vmid/$vm/$nodes"
}

# Proxmox VE ignores rules that conflict, so removing one of them activates the other.
check_preferences() {
  conflict=$(echo "$rules" | awk -v kept="$kept " \
    '$1 ~ /^headroom-restart-/ && !index(kept, " " $3 " ") && $7 != 1 && $8 != "-" { print $1; exit }')
  [ -z "$conflict" ] ||
    stop "The rule $conflict conflicts with another HA rule. Removing it would activate that rule," \
      'which can migrate or restart guests. Resolve the conflict that ha-manager rules config shows.'
}

# Prints Headroom's rules in the form of $wanted, except the kept ones, and marks those that were edited.
installed() {
  echo "$rules" | awk -v kept="$kept " '$1 ~ /^headroom-restart-/ && !index(kept, " " $3 " ") {
    printf "%s/%s/%s%s ", $1, $3, $4, ($5 == 1 || $7 == 1 || $8 != "-" ? "/changed" : "") }'
}

replace_preferences() {
  for rule in $(installed); do
    has "$wanted" "$rule" || ha-manager rules remove "${rule%%/*}" || stop "Cannot remove ${rule%%/*}."
  done
  for rule in $wanted; do
    members=${rule#*/}
    has "$(installed)" "$rule" ||
      ha-manager rules add node-affinity "${rule%%/*}" --resources "${members%/*}" --nodes "${rule##*/}" ||
      stop "Cannot add ${rule%%/*}. Fix the cause, then run this script again."
  done
  prepare
  for rule in $wanted $(installed); do
    if ! has "$wanted" "$rule" || ! has "$(installed)" "$rule"; then
      stop "The rule ${rule%%/*} is not as expected. Check ha-manager rules config."
    fi
  done
}
