#!/bin/bash
# One Ceph monitor and memory-backed OSDs, one per CRUSH host. Prints the number of host failures after which
# a pool with Ceph's default min_size still accepts writes. One data chunk means replication.
# Usage, as root: unshare --net --pid --fork --mount-proc ceph-lab.sh EMPTY_FOLDER HOSTS DATA_CHUNKS
set -eu
[ $$ = 1 ]
cd "$1"
exec 3>&1 >&2
ip link set lo up
export CEPH_CONF=$PWD/ceph.conf
fsid=$(cat /proc/sys/kernel/random/uuid)
printf '%s\n' '[global]' "fsid=$fsid" mon_host=v2:127.0.0.1:3300 auth_{cluster,service,client}_required=none \
  {run,crash}_dir="$PWD" {mon,osd}_data="$PWD/\$name" {log_file,mon_cluster_log_file}="$PWD/\$name.log" \
  osd_objectstore=memstore osd_class_load_list= mon_data_avail_crit=1 >ceph.conf
monmaptool --create --fsid "$fsid" --addv a '[v2:127.0.0.1:3300]' monmap >/dev/null
ceph-mon -i a --mkfs --monmap monmap
ceph-mon -i a -f 2>/dev/null &
for ((i = 0; i < $2; i++)); do
  ceph osd create >/dev/null
  mkdir "osd.$i"
  ceph-osd -i "$i" --mkfs 2>/dev/null
  ceph-osd -i "$i" -f --crush-location "root=default host=h$i" 2>/dev/null &
  osd[i]=$!
done
for _ in $(seq 120); do
  [ "$(ceph osd stat -f json | jq .num_up_osds)" != "$2" ] || break
  sleep 1
done
# CRUSH needs more precision than the weights of such small OSDs have.
ceph osd crush reweight-subtree default 1
if [ "$3" = 1 ]; then
  ceph osd pool create vms 1 --size "$2"
else
  ceph osd erasure-code-profile set lab "k=$3" "m=$(($2 - $3))"
  ceph osd pool create vms 1 1 erasure lab
fi
timeout 120 rados -p vms put object ceph.conf
survived=0
for i in "${!osd[@]}"; do
  kill -9 "${osd[i]}"
  ceph osd down "$i"
  timeout 20 rados -p vms put object ceph.conf || break
  survived=$((survived + 1))
done
echo "$survived" >&3
