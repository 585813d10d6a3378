#!/bin/bash
# Ceph monitors and memory-backed OSDs, one per CRUSH host. Prints the number of host failures after which
# a pool with Ceph's default min_size still accepts writes. One data chunk means replication.
# With MONITORS, that many monitors run instead of one, and they fail instead of the OSDs.
# Usage, as root: unshare --net --pid --fork --mount-proc ceph-lab.sh EMPTY_FOLDER HOSTS DATA_CHUNKS [MONITORS]
# shellcheck disable=SC2154 # ceph-start.sh sets the arrays.
set -eu
[ $$ = 1 ]
cd "$1"
exec 3>&1 >&2
# shellcheck source=/dev/null
. "$(dirname "$0")/ceph-start.sh" "$2" "${4:-1}"
if [ "$3" = 1 ]; then
  ceph osd pool create vms 1 --size "$2"
else
  ceph osd erasure-code-profile set lab "k=$3" "m=$(($2 - $3))"
  ceph osd pool create vms 1 1 erasure lab
fi
timeout 120 rados -p vms put object ceph.conf
survived=0
if [ $# -gt 3 ]; then
  [ "$(ceph quorum_status -f json | jq '.quorum | length')" = "$4" ]
  # The leader fails each time, so the timeout must allow for an election.
  for pid in "${monitor[@]}"; do
    kill -9 "$pid"
    # The other monitors serve clients until their lease times out after 10 seconds, even without a majority.
    sleep 20
    timeout 60 rados -p vms put object ceph.conf || break
    survived=$((survived + 1))
  done
else
  for i in "${!osd[@]}"; do
    kill -9 "${osd[i]}"
    ceph osd down "$i"
    timeout 20 rados -p vms put object ceph.conf || break
    survived=$((survived + 1))
  done
fi
echo "$survived" >&3
