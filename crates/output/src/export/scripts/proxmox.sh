# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
# Prints the fields $2... of each entry at the API path $1, with "-" for a missing value.
table() {
  json=$(pvesh get "$1" --output-format json) || return
  shift
  printf '%s' "$json" | perl -CO -MJSON::PP -e '
    $data = decode_json(join "", <STDIN>);
    for $row (ref $data eq "ARRAY" ? @$data : $data) {
      print join(" ", map { length $row->{$_} ? $row->{$_} =~ s/\s/_/gr : "-" } @ARGV), "\n";
    }' "$@"
}

read_resources() {
  resources=$(table /cluster/resources type vmid name node status hastate) ||
    stop 'Cannot read the cluster resources. Run this script as root on a node.'
  # Before pve-manager 8.2.9, only the HA manager knows which nodes are in maintenance.
  printf '%s\n' "$resources" | grep -q '^node .* -$' || return 0
  paused=$(pvesh get /cluster/ha/status/manager_status --output-format json | perl -MJSON::PP -e '
    $nodes = decode_json(join "", <STDIN>)->{manager_status}{node_status};
    print join(" ", grep { $nodes->{$_} eq "maintenance" } keys %$nodes)') || stop 'Cannot read the status of the HA manager.'
  resources=$(printf '%s\n' "$resources" | awk -v paused=" $paused " '$1 == "node" && index(paused, " " $4 " ") { $6 = "maintenance" } 1')
}

read_rules() {
  rules=$(table /cluster/ha/rules rule type resources nodes strict affinity disable errors)
}

# Prints the enabled HA rules that contain the guest.
rules_of_guest() {
  echo "$rules" | awk -v sid="$vm" '$7 != 1 && index("," $3 ",", "," sid ",")'
}

# Sets $vm to vm:ID or ct:ID.
identify() {
  found "$(printf '%s\n' "$resources" | id=$id name=$name awk 'BEGIN { id = ENVIRON["id"] "" }
    $1 == "qemu" || $1 == "lxc" {
      sid = ($1 == "lxc" ? "ct:" : "vm:") $2
      if (id == "" ? $3 "" == ENVIRON["name"] : sid == id || $2 == id) print sid
    }')"
  vmid=${vm#*:} type=qemu
  if [ "${vm%:*}" = ct ]; then type=lxc; fi
}

locate() {
  read_resources
  place=$(printf '%s\n' "$resources" | awk -v id="$vmid" '$2 == id { print $4, $6 }')
  [ -n "$place" ] || found ''
  at=${place% *} ha=${place#* }
  # The status in the resource list lags by several seconds, so ask the node.
  guest=$(table "/nodes/$at/$type/$vmid/status/current" status lock) || guest='unreachable -'
  case $ha:${guest#* } in
  migrate:* | relocate:* | request_*:* | *:migrate) state=busy ;;
  error:* | fence:* | recovery:* | freeze:*) state="in the HA state $ha" ;;
  *:-) state=${guest% *} ;;
  *) state="locked (${guest#* })" ;;
  esac
}

# Prints the nodes that are online and not in maintenance.
usable_nodes() {
  printf '%s\n' "$resources" | awk '$1 == "node" && $5 == "online" && $6 != "maintenance" { printf "%s ", $4 }'
}

check_target() {
  has "$(usable_nodes)" "$to" || bad_target
}
