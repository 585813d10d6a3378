//! Hyper-V and failover clustering cmdlets, HyperVToolsX, and Live Optics for Hyper-V.
//!
//! Sources: Microsoft's cmdlet references, the fields of containers/libhvee, the models of
//! HyperVToolsX, wvcollenburg/sizer `app/liveoptics.py`. HyperVToolsX writes the cmdlets' fields with
//! spaces and its own unit, so it needs no table of its own.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const HYPER_V: Format = Format::for_platform(PlatformId::HyperV2022);

pub(crate) const VMS: &str = "Get-VM of Hyper-V";
pub(crate) const NODES: &str = "Get-ClusterNode";
pub(crate) const QUORUM: &str = "Get-ClusterQuorum";

pub(crate) const FORMATS: &[Format] = &[
    // This must precede the VM format, because checkpoints have the same headers as VMs.
    Format {
        name: "checkpoints of Hyper-V",
        rows: RowKind::VmFacts,
        required: "vmname; snapshottype",
        reads: &[(Name, "vmname")],
        ..HYPER_V
    },
    Format {
        name: VMS,
        rows: RowKind::Vms,
        required: "name, vmname; processorcount; memoryassigned, memorystartup",
        reads: &[
            (Id, "vmid, id"),
            (Name, "name, vmname"),
            (Assigned, "memoryassigned"),
            (Startup, "memorystartup"),
            (Minimum, "memoryminimum"),
            (Maximum, "memorymaximum"),
            (Dynamic, "dynamicmemoryenabled, dynamicmemory"),
            (Vcpus, "processorcount"),
            (Disk, "vhdsize, disksize, disk, harddisksize, provisioneddisk"),
            (DiskUsed, "vhdfilesize, filesize, diskused"),
            (Power, "state, statevalue"),
            (HighlyAvailable, "isclustered"),
            (CurrentHost, "computername, hostname"),
            (Cluster, "clustername, cluster"),
        ],
        memory_unit: "b",
        ..HYPER_V
    },
    Format {
        name: "HyperVToolsX vMemory",
        rows: RowKind::VmFacts,
        required: "vmname, name; memorystartup, startup; memorymaximum, maximum",
        forbidden: "processorcount, cpucount, vcpu, vcpus, cpu, cpus, cores",
        reads: &[
            (Name, "vmname, name"),
            (Startup, "memorystartup, startup"),
            (Minimum, "memoryminimum, minimum"),
            (Maximum, "memorymaximum, maximum"),
        ],
        memory_unit: "b",
        ..HYPER_V
    },
    Format {
        name: "Get-VMHost of Hyper-V",
        rows: RowKind::Hosts,
        required: "name, computername, hostname; logicalprocessorcount; \
                memorycapacity, totalmemory, totalmemorybytes",
        reads: &[
            (Name, "name, computername, hostname"),
            (Memory, "memorycapacity, totalmemory, totalmemorybytes"),
            (Cores, "numberofcores, corecount"),
            (Threads, "logicalprocessorcount"),
            (Cluster, "clustername, cluster"),
        ],
        memory_unit: "b",
        ..HYPER_V
    },
    Format {
        name: NODES,
        rows: RowKind::HostFacts,
        required: "name, nodename; state; nodeweight, drainstatus",
        reads: &[
            (Name, "name, nodename"),
            (NodeState, "state"),
            (FaultDomain, "faultdomain"),
            (Cluster, "clustername, cluster"),
        ],
        ..HYPER_V
    },
    Format {
        name: QUORUM,
        rows: RowKind::Clusters,
        required: "quorumtype, cluster, clustername; quorumresource, quorumresourcename",
        reads: &[
            (Name, "clustername, cluster"),
            (
                Witness,
                "quorumresource, quorumresourcename, quorumresourceresourcetype, \
                     quorumresourceresourcetypename",
            ),
        ],
        ..HYPER_V
    },
    Format {
        name: "Get-ClusterFaultDomain",
        rows: RowKind::HostFacts,
        required: "name; parentname; childrennames, location, type",
        reads: &[(Name, "name"), (FaultDomain, "parentname")],
        ..HYPER_V
    },
    Format {
        name: "Get-ClusterGroup",
        rows: RowKind::VmFacts,
        required: "name; ownernode, ownernodename; state; priority, antiaffinityclassnames, grouptype",
        reads: &[
            (Name, "name"),
            (HaState, "name"),
            (GroupKind, "grouptype"),
            (CurrentHost, "ownernodename, ownernode"),
            (Priority, "priority"),
            (AntiAffinity, "antiaffinityclassnames"),
            (PreferredOwners, "preferredowners"),
            (PossibleOwners, "possibleowners"),
            (Cluster, "clustername, cluster"),
        ],
        ..HYPER_V
    },
    Format {
        name: "Get-ClusterResource",
        rows: RowKind::VmFacts,
        required: "name; resourcetype; ownergroup; state",
        reads: &[
            (Name, "ownergroup"),
            (CurrentHost, "ownernode"),
            (Cluster, "clustername, cluster"),
        ],
        row_filter: "resourcetype: Virtual Machine",
        ..HYPER_V
    },
    Format {
        name: "Get-ClusterOwnerNode",
        rows: RowKind::VmFacts,
        required: "clusterobjectname, clusterobject; ownernodes",
        reads: &[(Name, "clusterobjectname, clusterobject"), (PossibleOwners, "ownernodes")],
        ..HYPER_V
    },
    Format {
        name: "Live Optics Hypervisors",
        rows: RowKind::Hosts,
        required: "servername; cpucores; memory; guestvmcount",
        reads: &[
            (Name, "servername"),
            (Memory, "memory"),
            (Cores, "cpucores"),
            (Threads, "cputhreads"),
            (Cluster, "cluster"),
        ],
        memory_unit: "kib",
        ..HYPER_V
    },
    Format {
        name: "Live Optics VMs of Hyper-V",
        rows: RowKind::Vms,
        required: "guestvmname; virtualcpu; provisionedmemory",
        reads: &[
            (Name, "guestvmname"),
            (Memory, "provisionedmemory"),
            (MemoryInUse, "consumedmemory, usedmemoryactive"),
            (Vcpus, "virtualcpu"),
            (Disk, "virtualdisksize, guestvmdiskcapacity"),
            (DiskUsed, "virtualdiskused, guestvmdiskused"),
            (Power, "isrunning, powerstate"),
            (Template, "template"),
            (Cluster, "cluster"),
            (CurrentHost, "hypervisor"),
        ],
        memory_unit: "b",
        ..HYPER_V
    },
];
