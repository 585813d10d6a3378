# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
wanted=''

prepare() {
  read_resources
  has_groups=''
  read_rules 2>/dev/null || read_groups || stop 'Cannot read the HA rules or groups.'
}

# Proxmox VE 8 has groups instead of rules. This lists them in the form of $rules.
read_groups() {
  has_groups=yes
  managed=$(table /cluster/ha/resources sid group) || return
  groups=$(table /cluster/ha/groups group nodes restricted) || return
  rules=$(echo "$groups" | while read -r group nodes strict; do
    [ -n "$group" ] || continue
    members=$(echo "$managed" | awk -v group="$group" '$2 == group { print $1 }' | paste -s -d , -)
    echo "$group node-affinity ${members:--} $(echo "$nodes" | tr , '\n' | node_list) $strict - - -"
  done)
}

# Joins lines such as pve1:2 in the order in which the API lists the nodes of a rule.
node_list() {
  LC_ALL=C sort -t : -k 1,1 | paste -s -d , -
}

# Adds a rule for the guest to $wanted. Arguments: nodes, and "strict" or "loose".
want_rule() {
  case $ha in - | ignored) stop 'HA does not manage this guest.' ;; esac
  has "$(usable_nodes)" "$from" || stop "Node $from is offline or in maintenance, so the rule would move the guest."
  # Only a rule without priorities can be combined with resource affinity.
  other=$(rules_of_guest |
    awk -v to="$to" '$1 !~ /^headroom-restart-/ && (to != "" || $2 == "node-affinity") { print $1; exit }')
  [ -z "$other" ] ||
    stop "The guest is in the HA rule $other, which Proxmox VE cannot combine with a rule for the nodes $1." \
      'Remove the guest from that rule or group, or set these nodes there. Then collect and export again.'
  wanted="$wanted headroom-restart-${vm%:*}-$vmid/$vm/$1/$2"
}

add_preference() {
  want_rule "$(printf '%s\n' "$from:2" "$to:1" | node_list)" loose
}

# Limits a guest to the nodes with its disks. Arguments: id, name, current node, those nodes, optional restart node.
restrict() {
  id=$1 name=$2 from=$3 to=${5-}
  check_vm
  [ -z "$to" ] || check_target
  want_rule "$(echo "$4" | tr ' ' '\n' | awk -v from="$from" -v to="$to" \
    '{ print $0 (to == "" ? "" : $0 == from ? ":2" : $0 == to ? ":1" : "") }' | node_list)" strict
  printf '%sruns only on %s%s\n' "$context" "$4" "${to:+, and restarts on $to if $from fails}"
  context=''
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
    printf "%s/%s/%s/%s%s ", $1, $3, $4, ($5 == 1 ? "strict" : "loose"), ($7 == 1 || $8 != "-" ? "/changed" : "") }'
}

# Splits an entry of $wanted.
read_entry() {
  IFS=/ read -r label members nodes strict <<END
$1
END
}

add_rule() {
  read_entry "$1"
  set -- --nodes "$nodes"
  if [ -n "$has_groups" ]; then
    [ "$strict" = loose ] || set -- "$@" --restricted 1
    ha-manager groupadd "$label" "$@" && ha-manager set "$members" --group "$label"
  else
    [ "$strict" = loose ] || set -- "$@" --strict 1
    ha-manager rules add node-affinity "$label" --resources "$members" "$@"
  fi
}

remove_rule() {
  read_entry "$1"
  if [ -n "$has_groups" ]; then
    for member in $(echo "${members#-}" | tr , ' '); do
      ha-manager set "$member" --delete group || return
    done
    ha-manager groupremove "$label"
  else
    ha-manager rules remove "$label"
  fi
}

replace_preferences() {
  for rule in $(installed); do
    has "$wanted" "$rule" || remove_rule "$rule" || stop "Cannot remove ${rule%%/*}."
  done
  for rule in $wanted; do
    has "$(installed)" "$rule" || add_rule "$rule" ||
      stop "Cannot add ${rule%%/*}. Fix the cause, then run this script again."
  done
  prepare
  for rule in $wanted $(installed); do
    if ! has "$wanted" "$rule" || ! has "$(installed)" "$rule"; then
      stop "The rule ${rule%%/*} is not as expected. Check the HA rules or groups."
    fi
  done
}
