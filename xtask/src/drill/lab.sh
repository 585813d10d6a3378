#!/bin/bash
# A Corosync, Pacemaker and libvirt cluster in namespaces, for `cargo xtask drill`. See docs/development/drill.md.
# The arguments name a function below. `serve` creates the lab, and the others run inside it.
set -eu
readonly LAB=/mnt
readonly self=$LAB/sbin/lab
# NodeUtilization reserves 512 MiB and one CPU, which leaves 4 GiB and 16 CPUs.
readonly NODE_MIB=4608 NODE_CPUS=17
readonly TIMEOUT_SECONDS=600

# Process 1 of the lab. It exits when its input closes, and the kernel then removes every process, mount and network.
serve() {
  [ $$ = 1 ]
  script=$(cat "$0")
  mount -t tmpfs tmpfs /run
  mount -t tmpfs -o mode=755 tmpfs "$LAB"
  mkdir "$LAB"/{nodes,san,sbin,data,images}
  printf '%s\n' "$script" >"$self"
  chmod +x "$self"
  touch "$LAB/events"
  echo ready
  read -r _ || true
}

nodes() { ls "$LAB/nodes"; }
is_on() { ! flock -sn "$LAB/nodes/$1/lock" true; }

# Usage: on NODE COMMAND...
on() {
  is_on "$1" || { echo "$1 is off." >&2; return 1; }
  nsenter -t "$(cat "$LAB/nodes/$1/pid")" -m -u -i -n -p "${@:2}"
}

# Runs a command on the first node that is on.
any() {
  for n in $(nodes); do is_on "$n" && break; done
  on "$n" "$@"
}

retry() {
  local deadline=$((SECONDS + TIMEOUT_SECONDS))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || { echo "Timed out: $*" >&2; return 1; }
    sleep 1
  done
}

settle() { any crm_resource --wait --timeout "${TIMEOUT_SECONDS}s"; }
record() { echo "$EPOCHREALTIME $*" >>"$LAB/events"; }
events() { cat "$LAB/events"; }

# Usage: up NODES TOKEN_MILLISECONDS
up() {
  ip link add br0 up type bridge
  echo '127.0.0.1 localhost' >"$LAB/hosts"
  list=''
  for i in $(seq "$1"); do
    mkdir -p "$LAB/nodes/kvm$i"/{etc,work,log,lib}
    mkfifo "$LAB/nodes/kvm$i/power"
    ip netns add "kvm$i"
    ip link add "kvm$i" up master br0 type veth peer eth0 netns "kvm$i"
    ip -n "kvm$i" addr add "10.77.0.$i/24" dev eth0
    echo "10.77.0.$i kvm$i" >>"$LAB/hosts"
    list+="node {;ring0_addr: 10.77.0.$i;name: kvm$i;nodeid: $i;};"
  done
  tr ';' '\n' >"$LAB/corosync.conf" <<END
totem {;version: 2;cluster_name: lab;transport: knet;token: $2;}
system {;sched_rr: no;move_to_root_cgroup: no;}
nodelist {;$list}
quorum {;provider: corosync_votequorum;}
logging {;to_syslog: no;to_logfile: yes;logfile: /var/log/corosync.log;timestamp: hires;}
END
  # The guest is a boot sector: cli; hlt; jmp.
  { printf '\372\364\353\375'; head -c 506 /dev/zero; printf '\125\252'; } >"$LAB/san/halt.img"
  truncate -s 1M "$LAB/san/halt.img"
  printf '#!/bin/sh\nexec %s fence\n' "$self" >"$LAB/sbin/fence_lab"
  chmod +x "$LAB/sbin/fence_lab"
  for n in $(nodes); do boot "$n"; done
  for n in $(nodes); do retry has_booted "$n"; is_on "$n"; done
  for n in $(nodes); do retry on "$n" virsh domcapabilities --virttype qemu; done
  retry any sh -c "[ \$(crm_mon -1 --output-as=xml | grep -c ' online=\"true') = $1 ]"
}

# Whether a node has started its daemons, or has failed to.
has_booted() { [ -e "$LAB/nodes/$1/booted" ] || { [ -e "$LAB/nodes/$1/pid" ] && ! is_on "$1"; }; }

boot() {
  setsid -f flock -o "$LAB/nodes/$1/lock" ip netns exec "$1" unshare -m -u -i -p -f "$self" init "$1" \
    </dev/null >>"$LAB/nodes/$1/log/console" 2>&1
}

# Process 1 of a node. When it exits, the kernel ends every process of the node, as a power cut does.
init() {
  [ $$ = 1 ]
  d=$LAB/nodes/$1
  read -r pid _ </proc/self/stat
  echo "$pid" >"$d/pid"
  hostname "$1"
  mount -t proc proc /proc
  mount --bind -o ro /proc/sys /proc/sys
  [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
  mount -t overlay overlay -o "lowerdir=/etc,upperdir=$d/etc,workdir=$d/work" /etc
  mount -t overlay overlay -o "lowerdir=$LAB/sbin:/usr/sbin" /usr/sbin
  for f in /run /var/cache; do mount -t tmpfs tmpfs "$f"; done
  install -d -m 1777 /run/dev/shm # A private /dev, without KVM and without a watchdog.
  cp -a /dev/{null,zero,full,random,urandom,fd,stdin,stdout,stderr} /run/dev/
  mount --bind /run/dev /dev
  mount --bind "$d/log" /var/log
  mount --bind "$d/lib" /var/lib
  mkdir -p /var/lib/corosync /run/resource-agents /etc/libvirt
  install -d -o hacluster -g haclient /var/lib/pacemaker/{,cib,pengine,cores,blackbox} /var/log/pacemaker
  sed "s/^MemTotal:.*/MemTotal: $((NODE_MIB * 1024)) kB/" /proc/meminfo >/run/meminfo
  seq -f 'processor : %g' 0 $((NODE_CPUS - 1)) >/run/cpuinfo
  echo "0.10 0.10 0.10 1/100 1" >/run/loadavg # Pacemaker would throttle itself on a busy machine.
  for f in meminfo cpuinfo loadavg; do mount --bind "/run/$f" "/proc/$f"; done
  cp --remove-destination "$LAB/hosts" /etc/hosts
  cp "$LAB/corosync.conf" /etc/corosync/
  sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
  getent passwd libvirt-qemu || useradd -r -U libvirt-qemu
  printf '%s\n' keepalive_interval=-1 listen_tls=0 listen_tcp=1 auth_{tcp,unix_rw,unix_ro}='"none"' \
    "host_uuid=\"$(cat /proc/sys/kernel/random/uuid)\"" >/etc/libvirt/libvirtd.conf
  printf '%s\n' {user,group}='"root"' 'security_driver="none"' 'stdio_handler="file"' \
    {cgroup_controllers,namespaces}='[]' {dynamic_ownership,remember_owner}=0 >/etc/libvirt/qemu.conf
  ip link set lo up
  ip link set eth0 up
  libvirtd --listen &
  watch_vms "$1" &
  corosync
  pacemakerd &
  touch "$d/booted"
  read -r _ <>"$d/power"
  ip link set eth0 down
  record "$1" off
}

# Records libvirt's lifecycle events, such as "kvm1 db Started Booted".
watch_vms() {
  retry virsh uri
  stdbuf -oL virsh --keepalive-interval 0 event --event lifecycle --loop |
    while read -r _ _ _ _ name event; do record "$1" "${name//[\':]/}" "$event"; done
}

off() {
  ! is_on "$1" || echo off 1<>"$LAB/nodes/$1/power"
  flock -s -w "$TIMEOUT_SECONDS" "$LAB/nodes/$1/lock" true
}

# Cuts a node's power, and waits until Pacemaker has recovered or has given up fencing.
fail() {
  off "$1"
  retry grep -qE "^[0-9.]+ $1 fenced|(to fence $1,|for $1 failed:).* giving up" "$LAB/events" "$LAB"/nodes/*/log/pacemaker/pacemaker.log
  if grep -q " $1 fenced" "$LAB/events"; then settle; fi
}

# The fence agent. A fenced node stays off.
fence() {
  while IFS='=' read -r key value; do case $key in action) action=$value ;; port) port=$value ;; esac; done
  case ${action:-metadata} in
  off | reboot) off "$port" && record "$port" fenced ;;
  list) nodes ;;
  metadata) echo '<resource-agent name="fence_lab"><parameters><parameter name="port"><content type="string"/></parameter>
    </parameters><actions><action name="off"/><action name="reboot"/><action name="list"/><action name="monitor"/></actions></resource-agent>' ;;
  esac
}

# Usage: vm NAME MIB NODE
# Runs on a node. Creates a disabled VM that will start on NODE.
vm() {
  cat >"$LAB/san/$1.xml" <<END
<domain type='qemu'>
  <name>$1</name>
  <uuid>$(cat /proc/sys/kernel/random/uuid)</uuid>
  <memory unit='MiB'>$2</memory><vcpu>1</vcpu>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type='file'><source file='$LAB/san/halt.img'/><target dev='vda'/><readonly/></disk>
    <controller type='usb' model='none'/><memballoon model='none'/>
  </devices>
</domain>
END
  pcs resource create "$1" ocf:heartbeat:VirtualDomain config="$LAB/san/$1.xml" hypervisor=qemu:///system \
    migration_transport=tcp force_stop=true op monitor interval=120s timeout=120s meta allow-migrate=true --disabled
  crm_resource --resource "$1" --move --node "$3"
}

# Prints "VM NODE" for each VM that libvirt runs.
where() {
  for n in $(nodes); do
    is_on "$n" || continue
    names=$(on "$n" virsh list --name --state-running)
    for name in $names; do echo "$name $n"; done
  done
}

logs() {
  tail -n +1 "$LAB/events" "$LAB"/nodes/*/log/{console,corosync.log,pacemaker/pacemaker.log} 2>&1 || true
}

if [ "${1-}" != serve ] && [ ! -e "$self" ]; then
  echo 'This script runs inside the lab. Use "cargo xtask drill".' >&2
  exit 2
fi
"$@"
