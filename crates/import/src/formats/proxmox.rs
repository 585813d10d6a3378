//! Proxmox VE and Proxmox Datacenter Manager.
//!
//! Source: the API viewer (`/cluster/resources`, `/cluster/ha`).

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

/// The required headers of a `/cluster/resources` table.
const RESOURCE_HEADERS: &str = "type; node; maxmem; maxcpu";

const REMOTE_RESOURCE_HEADERS: &str = "remote; type; node; maxmem; maxcpu";

/// The required headers of a single node's guest table.
pub(super) const NODE_GUEST_HEADERS: &str =
    "name, vmid; maxmem; cpus, maxcpu; vmid, node, maxdisk, netin";

const PROXMOX: Format = Format::for_platform(PlatformId::Proxmox);

pub(crate) const NODES: &str = "nodes of Proxmox VE";
pub(crate) const GUESTS: &str = "guests of Proxmox VE";
pub(crate) const STORAGE: &str = "storage of Proxmox VE";
pub(crate) const RULES: &str = "HA rules of Proxmox VE";
pub(crate) const GROUPS: &str = "HA groups of Proxmox VE";
pub(crate) const MANAGED: &str = "HA resources of Proxmox VE";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: "nodes of Proxmox Datacenter Manager",
        rows: RowKind::Hosts,
        required: REMOTE_RESOURCE_HEADERS,
        reads: &[
            (Name, "node"),
            (Memory, "maxmem"),
            (Threads, "maxcpu"),
            (HostState, "status"),
            (Cluster, "remote"),
        ],
        memory_unit: "b",
        row_filter: "type: pve-node",
        ..PROXMOX
    },
    Format {
        name: "guests of Proxmox Datacenter Manager",
        rows: RowKind::Vms,
        required: REMOTE_RESOURCE_HEADERS,
        reads: &[
            (Id, "id"),
            (Name, "name, id"),
            (Memory, "maxmem"),
            (MemoryInUse, "mem"),
            (FirstDisk, "maxdisk"),
            (DiskUsed, "disk"),
            (Vcpus, "maxcpu"),
            (Power, "status"),
            (Template, "template"),
            (Container, "type"),
            (CurrentHost, "node"),
            (Cluster, "remote"),
        ],
        memory_unit: "b",
        row_filter: "type: pve-qemu, pve-lxc",
        ..PROXMOX
    },
    Format {
        name: NODES,
        rows: RowKind::Hosts,
        required: RESOURCE_HEADERS,
        reads: &[
            (Name, "node"),
            (Memory, "maxmem"),
            (Threads, "maxcpu"),
            (HostState, "status, hastate"),
        ],
        memory_unit: "b",
        row_filter: "type: node",
        ..PROXMOX
    },
    Format {
        name: GUESTS,
        rows: RowKind::Vms,
        required: RESOURCE_HEADERS,
        reads: &[
            (Id, "id"),
            (Name, "name, id"),
            (Memory, "maxmem"),
            (MemoryInUse, "mem"),
            (FirstDisk, "maxdisk"),
            (DiskUsed, "disk"),
            (Vcpus, "maxcpu"),
            (Power, "status"),
            (Template, "template"),
            (Container, "type"),
            (HaState, "hastate"),
            (CurrentHost, "node"),
            (Detail, "cpu, memhost"),
        ],
        memory_unit: "b",
        row_filter: "type: qemu, lxc",
        ..PROXMOX
    },
    Format {
        name: STORAGE,
        rows: RowKind::Storage,
        required: "type; node; storage; shared",
        reads: &[
            (Name, "storage"),
            (CurrentHost, "node"),
            (Shared, "shared"),
            (Content, "content"),
        ],
        row_filter: "type: storage",
        ..PROXMOX
    },
    Format {
        name: "guests of a node of Proxmox VE",
        rows: RowKind::Vms,
        required: NODE_GUEST_HEADERS,
        reads: &[
            (Id, "vmid"),
            (Name, "name, vmid"),
            (Memory, "maxmem"),
            (MemoryInUse, "memhost, mem"),
            (FirstDisk, "maxdisk"),
            (DiskUsed, "disk"),
            (Vcpus, "cpus, maxcpu"),
            (Power, "status"),
            (Template, "template"),
            (Container, "type"),
            (HaState, "hastate"),
            (CurrentHost, "node"),
        ],
        memory_unit: "b",
        ..PROXMOX
    },
    Format {
        name: "status of a cluster of Proxmox VE",
        rows: RowKind::HostFacts,
        required: "name; nodeid; online",
        reads: &[(Name, "name"), (Live, "online")],
        row_filter: "type: node",
        ..PROXMOX
    },
    Format {
        name: "HA status of Proxmox VE",
        rows: RowKind::HostFacts,
        required: "id; node; status; timestamp",
        reads: &[(Name, "node"), (Condition, "status")],
        row_filter: "type: lrm",
        ..PROXMOX
    },
    Format {
        name: RULES,
        rows: RowKind::Rules,
        required: "rule; type; resources",
        reads: &[
            (Name, "rule"),
            (RuleType, "type"),
            (KeepTogether, "affinity"),
            (Members, "resources"),
            (RuleHosts, "nodes"),
            (Strict, "strict"),
            (Disabled, "disable"),
        ],
        ..PROXMOX
    },
    Format {
        name: GROUPS,
        rows: RowKind::Rules,
        required: "group; nodes; restricted, nofailback, type, digest",
        reads: &[(Name, "group"), (RuleHosts, "nodes"), (Strict, "restricted")],
        ..PROXMOX
    },
    Format {
        name: MANAGED,
        rows: RowKind::Rules,
        required: "sid; type, state",
        reads: &[(Name, "group"), (HostGroup, "group"), (Members, "sid")],
        ..PROXMOX
    },
    // `qm config` prints no VM ID, so it only supplements the table of all guests.
    Format {
        name: "qm config of Proxmox VE",
        rows: RowKind::VmFacts,
        required: "name; memory; cores; sockets; agent, balloon, boot, ostype, scsihw, vmgenid",
        reads: &[(Name, "name")],
        ..PROXMOX
    },
];
