# shellcheck shell=sh disable=SC2034,SC2154 # The parts of a script share their variables.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
copy=$work/cib.xml

# Sets $status to lines of "node NAME USABLE", "resource ID AGENT STATE NODE" and "failure ...".
read_status() {
  crm_mon --one-shot --inactive --output-as=xml >"$work/status" ||
    stop 'Cannot read the Pacemaker status. Run this script as root on an active cluster node.'
  status=$(awk '
    function get(key) {
      return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : ""
    }
    /<node .* online=/ { print "node", get("name"), (get("online") get("standby") get("maintenance") == "truefalsefalse") }
    /<failure / { print "failure", get("op_key"), get("node"), get("call") }
    /<resource / {
      state = get("role") == "Started" ? "running" : get("role") == "Stopped" ? "stopped" : "busy"
      if (get("pending") != "" || get("nodes_running_on") + 0 > 1) state = "busy"
      if (get("managed") != "true") state = "unmanaged"
      if (get("failed") == "true") state = "failed"
      line = "resource " get("id") " " get("resource_agent") " " state
    }
    /<node .* cached=/ { line = line " " get("name") }
    /<resource .*\/>|<\/resource>/ { print line }' "$work/status")
}

# Lists each VirtualDomain resource with the UUID and name in its config file, or "?" if unreadable.
list_domains() {
  for resource in $(echo "$status" | awk '$3 ~ /:VirtualDomain$/ { print $2 }'); do
    config=$(crm_resource --resource "$resource" --get-parameter config 2>/dev/null) || config=''
    uuid='' domain=''
    if [ -r "$config" ]; then
      uuid=$(sed -n 's|.*<uuid>\([^<]*\)</uuid>.*|\1|p' "$config" | head -n 1)
      domain=$(sed -n 's|.*<name>\([^<]*\)</name>.*|\1|p' "$config" | head -n 1 |
        sed "s/&apos;/'/g; s/&quot;/\"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\\&/g")
    fi
    printf '%s\t%s\t%s\n' "$resource" "$uuid" "${domain:-?}"
  done
}

# Sets $resource to the resource that manages the VM, or to nothing if it is certain that none does.
find_resource() {
  resource=$(echo "$status" | id=$id awk '$1 == "resource" && $2 "" == ENVIRON["id"] { print $2 }')
  [ -z "$resource" ] || return 0
  [ -e "$work/domains" ] || list_domains >"$work/domains"
  resource=$(id=$id name=$name awk -F '\t' 'BEGIN { id = tolower(ENVIRON["id"]); name = ENVIRON["name"] "" }
    (id != "" && $2 != "" ? tolower($2) == id : $3 == name || id == "" && $1 == name) { print $1 }' "$work/domains")
  unread=$(awk -F '\t' '$3 == "?" { printf " %s", $1 }' "$work/domains")
  if [ -z "$resource" ] && [ -n "$unread" ]; then
    stop "Cannot tell whether Pacemaker manages the VM, because the config file of$unread is unreadable." \
      'Add the resource ids to the plan.'
  fi
}

locate_resource() {
  read_status
  place=$(echo "$status" | awk -v id="$vm" '$1 == "resource" && $2 "" == id { print $4, $5 }')
  state=${place% *} at=${place#* }
}

check_node() {
  echo "$status" | grep -qxF "node $to 1" || bad_target
}

# Deletes the location constraints whose id starts with $1, except those of the resources $2.
delete_constraints() {
  cibadmin --delete-all --force --xpath \
    "//rsc_location[starts-with(@id,'$1')][not(contains('${2-} ',concat(' ',@rsc,' ')))]" >/dev/null
}

copy_cib() {
  cibadmin --query >"$copy" || stop 'Cannot read the CIB.'
}

on_copy() (
  export CIB_file="$copy"
  "$@"
)

# Lets Pacemaker's scheduler act on the copy. Sets $actions, without those on fence devices.
simulate() {
  crm_simulate --xml-file "$copy" --simulate --save-output "$work/next.xml" \
    --save-graph "$work/graph.xml" >"$work/log" || stop 'crm_simulate failed.'
  grep -q '^Transition Summary' "$work/log" || stop 'The output of crm_simulate was not recognized.'
  mv "$work/next.xml" "$copy"
  devices=$(echo "$status" | awk '$3 ~ /^stonith:/ { printf " %s ", $2 }')
  actions=$(sed -n '/^Transition Summary/,/^$/s/^ *\* //p' "$work/log" |
    awk -v devices="$devices" '!index(devices, " " $2 " ") { $1 = $1; print }')
}
