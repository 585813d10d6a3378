# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
constraints='' sources=''

prepare() {
  read_status
}

identify() {
  find_resource
  found "$resource"
}

locate() {
  locate_resource
}

check_target() {
  check_node
}

# The lowest score decides between otherwise equal hosts. check_preferences tests it against stickiness.
add_preference() {
  constraints="$constraints<rsc_location id=\"headroom-restart-$vm\" rsc=\"$vm\" node=\"$to\" score=\"1\"/>"
  has "$sources" "$from" || sources="$sources $from"
}

remove_constraints() {
  delete_constraints headroom-restart- "$kept"
}

add_constraints() {
  [ -z "$constraints" ] ||
    echo "<constraints>$constraints</constraints>" | cibadmin --create --scope constraints --xml-pipe
}

# Pacemaker acts on each change to the CIB, so neither of the two may affect a resource.
check_preferences() {
  copy_cib
  for change in remove_constraints add_constraints; do
    on_copy "$change" || stop 'Cannot change the constraints in a copy of the CIB.'
    simulate
    [ -z "$actions" ] ||
      stop "Nothing was changed, because Pacemaker would do: $actions." \
        'Raise resource-stickiness, for example to 100, and wait until the cluster is idle.'
  done
  for host in $sources; do
    crm_simulate --xml-file "$copy" --run --node-fail "$host" |
      awk -v host="$host" '$2 == "Stop" && $0 !~ /:[0-9]+ / { print "Warning: if " host " fails, " $3 " stays stopped." }' >&2
  done
}

replace_preferences() {
  { remove_constraints && add_constraints; } ||
    stop 'Cannot change the constraints. Fix the cause, then run this script again.'
  copy_cib
  [ "$(grep -c 'id="headroom-restart-' "$copy")" -ge "$count" ] ||
    stop 'The CIB does not contain the expected constraints. Run this script again.'
}
