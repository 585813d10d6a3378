#!/bin/bash
# Three Ceph hosts with a pool of three copies. Stops the OSD or the monitor of pve3, and prints the replies that
# Proxmox VE builds from Ceph's reports, each after a line "@@ PATH". Then stops pve2, and prints "@@ writes" and
# whether the pool still accepts writes.
# Usage, as root: unshare --net --pid --fork --mount-proc ceph-fault-lab.sh EMPTY_FOLDER none|osd|monitor
# shellcheck disable=SC2154 # ceph-start.sh sets the arrays.
set -eu
[ $$ = 1 ]
cd "$1"
exec 3>&1 >&2
# shellcheck source=/dev/null
. "$(dirname "$0")/ceph-start.sh" 3 3
mkdir mgr
ceph-mgr -i lab -f --mgr-data "$PWD/mgr" 2>/dev/null &
ceph osd pool create vms 8
timeout 120 rados -p vms put object ceph.conf

expected=active+clean
case $2 in
osd)
  kill -9 "${osd[2]}"
  ceph osd down 2
  expected=undersized
  ;;
monitor)
  kill -9 "${monitor[2]}"
  sleep 20
  ;;
esac
for _ in $(seq 120); do
  ! ceph status -f json | jq -e --arg state "$expected" \
    '.pgmap.pgs_by_state | length > 0 and all(.state_name | contains($state))' >/dev/null || break
  sleep 1
done

# The fields are those of PVE/API2/Ceph.pm and of OSD.pm, MON.pm and Pool.pm in pve-manager.
reply() { echo "@@ nodes/localhost/ceph/$1"; }
ceph osd dump -f json >dump.json
ceph osd getcrushmap -o crush.bin
{
  reply osd
  ceph osd df tree -f json | jq -c --slurpfile dump dump.json '
    INDEX(.nodes[]; .id) as $nodes | INDEX($dump[0].osds[]; .osd) as $states
    | def tree($host): . as $node | {id, name, type, status} + if .type == "osd" then {$host, in: $states["\(.id)"].in}
        else {children: [.children[] | $nodes["\(.)"] | tree($node.name)]} end;
    {root: {children: [.nodes[] | select(.type == "root") | tree(null)]}}'
  reply mon
  ceph quorum_status -f json | jq -c '.quorum as $ranks
    | [.monmap.mons[] | {name, rank, host: .name} + if IN(.rank; $ranks[]) then {quorum: 1} else {} end]'
  reply pool
  ceph osd crush rule dump -f json | jq -c --slurpfile dump dump.json 'INDEX(.rule_id) as $rules
    | [$dump[0].pools[] | {pool_name, size, min_size, type: (if .type == 1 then "replicated" else "erasure" end),
        crush_rule_name: $rules["\(.crush_rule)"].rule_name}]'
  reply status
  ceph status -f json | jq -c .
  reply crush
  crushtool -d crush.bin | jq -Rs .
} >&3

kill -9 "${osd[1]}"
ceph osd down 1
kill -9 "${monitor[1]}"
sleep 20
echo '@@ writes' >&3
if timeout 40 rados -p vms put object ceph.conf; then echo true; else echo false; fi >&3
