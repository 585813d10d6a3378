#!/bin/bash
# Starts MONITORS monitors and one memory-backed OSD on each of HOSTS hosts, which are named pve1, pve2 and so on.
# The arrays "monitor" and "osd" then have their process IDs.
# Usage, in an empty folder of a lab: . ceph-start.sh HOSTS MONITORS
hosts=$1 monitors=$2
ip link set lo up
fsid=$(cat /proc/sys/kernel/random/uuid)
monmaptool --create --fsid "$fsid" monmap >/dev/null
for ((i = 0; i < monitors; i++)); do
  address[i]="[v2:127.0.0.1:$((3300 + i))]"
  monmaptool --addv "pve$((i + 1))" "${address[i]}" monmap >/dev/null
done
printf '%s\n' '[global]' "fsid=$fsid" "mon_host=${address[*]}" auth_{cluster,service,client}_required=none \
  {run,crash}_dir="$PWD" {mon,osd}_data="$PWD/\$name" {log_file,mon_cluster_log_file}="$PWD/\$name.log" \
  osd_objectstore=memstore osd_class_load_list= mon_data_avail_crit=1 >ceph.conf
export CEPH_CONF=$PWD/ceph.conf
for i in "${!address[@]}"; do
  ceph-mon -i "pve$((i + 1))" --mkfs --monmap monmap
  ceph-mon -i "pve$((i + 1))" -f 2>/dev/null &
  monitor[i]=$!
done
for ((i = 0; i < hosts; i++)); do
  ceph osd create >/dev/null
  mkdir "osd.$i"
  ceph-osd -i "$i" --mkfs 2>/dev/null
  ceph-osd -i "$i" -f --crush-location "root=default host=pve$((i + 1))" 2>/dev/null &
  osd[i]=$!
done
for _ in $(seq 120); do
  [ "$(ceph osd stat -f json | jq .num_up_osds)" != "$hosts" ] || break
  sleep 1
done
# CRUSH needs more precision than the weights of such small OSDs have.
ceph osd crush reweight-subtree default 1
export monitor osd
