#!/usr/bin/env python3
"""Records libvirt's logs of QEMU live migrations over shaped links, and prints JSON.

Two libvirt hosts run in private namespaces, joined by a veth pair with a token bucket filter. The
guest is src/hypervisor/guest.asm, under software emulation. All migration settings are the defaults.
Each log is the unedited output of `virsh domjobinfo --completed` on the source host.

Needs root, and Debian's qemu-system-x86, libvirt-daemon, libvirt-clients, iproute2 and nasm:

    benches/logged_migrations.py 100 250 > tests/migration/logged.json
    benches/logged_migrations.py --drain 250 > tests/migration/logged_drain.json
"""

import argparse
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

GUEST_SOURCE = Path(__file__).resolve().parent / "src/hypervisor/guest.asm"
PAGE_BYTES = 4096
TICKS_PER_SECOND = 200
TIMEOUT_SECONDS = 180
LAB = Path("/run/lab")
ADDRESSES = {"source": "10.77.0.1", "target": "10.77.0.2"}

# Under software emulation, QEMU 7.2 misses writes to pages that stay in the TLB, so the target gets
# a stale counter. Toggling CR0.WP flushes the TLB on each tick. The guest reloads ECX next.
GUEST_PRELUDE = """
%macro hlt 0
    hlt
    mov ecx, cr0
    btc ecx, 16
    mov cr0, ecx
%endmacro
"""

# Runs in a host's namespaces. The arguments are its name and its folder.
HOST_SCRIPT = r"""
hostname "$1"
mkdir -p "$2"/{etc,work,run,dev/shm} /run/libvirt
mount -t overlay overlay -o "lowerdir=/etc,upperdir=$2/etc,workdir=$2/work" /etc
for folder in /var/{cache,lib,log}; do mount -t tmpfs tmpfs "$folder"; done
cp -a /dev/{null,zero,full,random,urandom,fd} "$2/dev"
mount --bind "$2/dev" /dev
mount --bind "$2/run" /run/libvirt
mount --bind -o ro /proc/sys /proc/sys
cp --remove-destination "$2/../hosts" /etc/hosts
sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
getent passwd libvirt-qemu || useradd -r -U libvirt-qemu
mkdir -p /etc/libvirt
mount -t tmpfs tmpfs /etc/libvirt
printf '%s\n' auth_unix_{rw,ro}='"none"' \
    "host_uuid=\"$(cat /proc/sys/kernel/random/uuid)\"" >/etc/libvirt/libvirtd.conf
printf '%s\n' {user,group}='"root"' 'security_driver="none"' 'stdio_handler="file"' \
    {cgroup_controllers,namespaces}='[]' {dynamic_ownership,remember_owner}=0 >/etc/libvirt/qemu.conf
exec libvirtd --pid-file "$2/pid"
"""


@dataclass(frozen=True)
class Guest:
    """A guest that fills `touched_mib`, then dirties random pages at a share of the link rate."""

    memory_mib: int
    touched_mib: int
    working_set_mib: int = 0
    link_share: float = 0.0


GUESTS = [
    Guest(128, 96),
    Guest(128, 64, 32, 0.3),
    Guest(256, 32),
    Guest(256, 128, 64, 0.5),
    Guest(256, 224),
    Guest(256, 192, 32, 0.2),
    Guest(512, 128),
    Guest(512, 96, 64, 0.7),
    Guest(512, 416),
    Guest(512, 320, 128, 0.3),
    Guest(1024, 16),
    Guest(768, 160, 96, 0.1),
    Guest(1024, 288),
    Guest(1024, 256, 64, 0.6),
]


def run(*command: str) -> str:
    """Runs a command that must succeed, and returns its output."""
    return subprocess.check_output(command, text=True, timeout=TIMEOUT_SECONDS)


def wait_until(condition: Callable[[], bool], description: str) -> None:
    """Polls a condition, and exits if it does not hold in time."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"Timed out waiting for {description}.")
        time.sleep(0.1)


def socket_of(host: str) -> Path:
    """The socket of a host's libvirt daemon."""
    return LAB / host / "run/libvirt-sock"


def uri_of(host: str) -> str:
    """The connection URI of a host's libvirt daemon."""
    return f"qemu+unix:///system?socket={socket_of(host)}"


def virsh(host: str, *arguments: str) -> str:
    """Runs a virsh command on a host."""
    return run("virsh", "--connect", uri_of(host), *arguments)


def start_hosts() -> None:
    """Creates both hosts and the link between them."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    LAB.mkdir()
    (LAB / "hosts").write_text("".join(f"{address} {host}\n" for host, address in ADDRESSES.items()))
    for host in ADDRESSES:
        run("ip", "netns", "add", host)
    run("ip", "-n", "source", "link", "add", "eth0", "type", "veth", "peer", "eth0", "netns", "target")
    for host, address in ADDRESSES.items():
        run("ip", "-n", host, "address", "add", f"{address}/24", "dev", "eth0")
        run("ip", "-n", host, "link", "set", "eth0", "up")
        namespaces = ["ip", "netns", "exec", host, "unshare", "--mount", "--uts", "--ipc"]
        subprocess.Popen([*namespaces, "bash", "-euc", HOST_SCRIPT, "host", host, LAB / host], stdout=sys.stderr)
        wait_until(socket_of(host).exists, f"libvirt on the {host}")
        # Otherwise the first migration would include libvirt's probe of QEMU.
        virsh(host, "domcapabilities", "--virttype", "qemu")


def start_guest(name: str, guest: Guest, pages_per_tick: int, devices: str = "") -> None:
    """Starts a guest on the source, and waits until it has filled its memory."""
    image, serial, domain = (LAB / f"{name}.{suffix}" for suffix in ["img", "serial", "xml"])
    prelude = LAB / "prelude.asm"
    prelude.write_text(GUEST_PRELUDE)
    options = [f"-P{prelude}", f"-DFILL_MIB={guest.touched_mib}", f"-DWINDOW_MIB={guest.working_set_mib}"]
    run("nasm", "-o", str(image), *options, f"-DPAGES_PER_TICK={pages_per_tick}", "-DRANDOM=1", str(GUEST_SOURCE))
    os.truncate(image, 2**20)
    domain.write_text(f"""
        <domain type='qemu'>
          <name>{name}</name>
          <memory unit='MiB'>{guest.memory_mib}</memory>
          <os><type arch='x86_64' machine='pc'>hvm</type></os>
          <devices>
            <disk type='file'><source file='{image}'/><target dev='vda'/><readonly/></disk>
            <serial type='file'><source path='{serial}'/></serial>
            <controller type='usb' model='none'/><memballoon model='none'/>{devices}
          </devices>
        </domain>""")
    virsh("source", "define", str(domain))
    virsh("source", "start", name)
    wait_until(lambda: b"!" in serial.read_bytes(), f"{name} to fill its memory")


def written_bytes(host: str, name: str) -> int:
    """The guest's own count of page writes, as bytes of whole pages."""
    reply = virsh(host, "qemu-monitor-command", name, "--hmp", "xp /1gx 0x6000")
    return int(reply.split()[-1], 16) * PAGE_BYTES


def measure(name: str, guest: Guest, link_mbit: int) -> dict[str, object]:
    """Migrates one guest and returns its record."""
    pages_per_tick = round(guest.link_share * link_mbit * 1e6 / 8 / PAGE_BYTES / TICKS_PER_SECOND)
    start_guest(name, guest, pages_per_tick)
    written_before, begin = written_bytes("source", name), time.monotonic()
    virsh("source", "migrate", "--live", name, uri_of("target"), f"tcp://{ADDRESSES['target']}")
    command_seconds = time.monotonic() - begin
    write_rate = (written_bytes("target", name) - written_before) / (time.monotonic() - begin)
    log = virsh("source", "domjobinfo", name, "--completed")
    virsh("target", "destroy", name)
    virsh("source", "undefine", name)
    return {
        "name": name,
        "link_mbit_per_s": link_mbit,
        "memory_mib": guest.memory_mib,
        "touched_mib": guest.touched_mib,
        "activity": "busy" if pages_per_tick else "idle",
        "working_set_mib": guest.working_set_mib,
        "requested_write_bytes_per_s": pages_per_tick * PAGE_BYTES * TICKS_PER_SECOND,
        "write_bytes_per_s": round(write_rate),
        "command_ms": round(command_seconds * 1e3),
        "load_average": round(os.getloadavg()[0], 2),
        "log": log,
    }


def start_migration(name: str, *options: str) -> subprocess.Popen[bytes]:
    """Starts a live migration, without waiting for it."""
    target = [uri_of("target"), f"tcp://{ADDRESSES['target']}"]
    command = ["virsh", "--connect", uri_of("source"), "migrate", "--live", *options, name, *target]
    return subprocess.Popen(command, stdout=sys.stderr)


def measure_drain(link_mbit: int) -> list[dict[str, object]]:
    """Migrates one guest alone, three together, one with its disk, and one that is aborted."""
    records: list[dict[str, object]] = []
    for case, count in [("alone", 1), ("drain", 3), ("storage", 1), ("aborted", 1)]:
        names = [f"{case}-{link_mbit}-{number}" for number in range(count)]
        for number, name in enumerate(names):
            start_guest(name, Guest(256, 160 + 32 * number), 0, create_disk() if case == "storage" else "")
        options = disk_options(names[0]) if case == "storage" else []
        processes = [start_migration(name, *options) for name in names]
        if case == "aborted":
            time.sleep(3)
            virsh("source", "domjobabort", names[0])
        for process in processes:
            if (process.wait(TIMEOUT_SECONDS) != 0) != (case == "aborted"):
                raise SystemExit(f"The case {case} ended unexpectedly.")
        for name in names:
            log = virsh("source", "domjobinfo", name, "--completed", "--anystats")
            records.append({"name": name, "case": case, "link_mbit_per_s": link_mbit, "log": log})
            virsh("source" if case == "aborted" else "target", "destroy", name)
    return records


def create_disk() -> str:
    """Creates a full disk and the file for its copy, and returns its XML."""
    (LAB / "disk.source").write_bytes(os.urandom(256 * 2**20))
    (LAB / "disk.target").write_bytes(bytes(256 * 2**20))
    return f"<disk type='file'><source file='{LAB}/disk.source'/><target dev='vdb'/></disk>"


def disk_options(name: str) -> list[str]:
    """The options that copy that disk during a migration."""
    domain = LAB / "target.xml"
    domain.write_text(virsh("source", "dumpxml", "--migratable", name).replace("disk.source", "disk.target"))
    return ["--copy-storage-all", "--migrate-disks", "vdb", "--xml", str(domain)]


def record(links: list[int], is_drain: bool) -> dict[str, object]:
    """Migrates every guest over every link, one at a time, or else records the cases of a drain."""
    start_hosts()
    migrations = []
    for link in links:
        run(*f"tc -n source qdisc replace dev eth0 root tbf rate {link}mbit burst 128k latency 20ms".split())
        if is_drain:
            migrations.extend(measure_drain(link))
            continue
        for number, guest in enumerate(GUESTS, start=1):
            migrations.append(measure(f"vm-{link}-{number:02}", guest, link))
            print(json.dumps(migrations[-1]), file=sys.stderr)
    return {
        "qemu": run("qemu-system-x86_64", "--version").splitlines()[0],
        "libvirt": run("virsh", "--version").strip(),
        "migrations": migrations,
    }


def main() -> None:
    """Restarts the script in new namespaces, and records there."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("links", metavar="MBIT_PER_S", type=int, nargs="+")
    parser.add_argument("--drain", action="store_true", help="record overlapping, storage and aborted migrations")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if not (arguments.inside and os.getppid() == 1):
        # When process 1 exits, the kernel removes every process, mount and network of the lab.
        unshare = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child"]
        # The shell stays as process 1 to reap QEMU, which libvirt waits for.
        init = ["bash", "-c", '"$@"; exit', "init"]
        os.environ["LC_ALL"] = "C"
        os.execvp("unshare", [*unshare, *init, sys.executable, __file__, "--inside", *sys.argv[1:]])
    print(json.dumps(record(arguments.links, arguments.drain), indent=2))


if __name__ == "__main__":
    main()
