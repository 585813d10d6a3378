//! Export formats of XenServer and XCP-ng: Xen Orchestra's objects, and full `xe` records.
//!
//! Sources: the types of Xen Orchestra's REST API (`/rest/v0/vms`, `/rest/v0/hosts`), and the `xe`
//! command references of XenServer and XCP-ng.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const XCP_NG: Format = Format::for_platform(PlatformId::XcpNg);

pub(crate) const ORCHESTRA_VMS: &str = "VMs of Xen Orchestra";
pub(crate) const ORCHESTRA_POOLS: &str = "pools of Xen Orchestra";
pub(crate) const XE_VMS: &str = "xe vm-list";
pub(crate) const XE_HOSTS: &str = "xe host-list";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: "hosts of Xen Orchestra",
        rows: RowKind::Hosts,
        required: "namelabel; memorysize; cpuscores, cpuscpucount",
        reads: &[
            (Id, "id, uuid"),
            (Name, "namelabel"),
            (Memory, "memorysize"),
            (Threads, "cpuscores, cpuscpucount"),
            (HostState, "powerstate"),
            (Enabled, "enabled"),
            (Processor, "cpusmodelname"),
            (Cluster, "poolnamelabel, pool, poolid"),
        ],
        memory_unit: "b",
        row_filter: "type: host",
        ..XCP_NG
    },
    Format {
        name: ORCHESTRA_VMS,
        rows: RowKind::Vms,
        required: "namelabel; memorysize; cpusnumber, cpusmax",
        reads: &[
            (Id, "id, uuid"),
            (Name, "namelabel"),
            (Memory, "memorysize"),
            (Vcpus, "cpusnumber, cpusmax"),
            (Power, "powerstate"),
            (HaState, "highavailability"),
            (Template, "isatemplate, type"),
            (CurrentHost, "container"),
            (PreferredOwners, "affinityhost"),
            (Cluster, "poolnamelabel, pool, poolid"),
        ],
        memory_unit: "b",
        row_filter: "type: VM, VM-template, VM-snapshot, VM-controller",
        ..XCP_NG
    },
    Format {
        name: ORCHESTRA_POOLS,
        rows: RowKind::Clusters,
        required: "namelabel; haenabled, master, autopoweron",
        reads: &[(Id, "id, uuid"), (Name, "namelabel"), (HaEnabled, "haenabled")],
        row_filter: "type: pool",
        ..XCP_NG
    },
    Format {
        name: XE_HOSTS,
        rows: RowKind::Hosts,
        required: "namelabel; memorytotal; cpuinfocpucount, hostname",
        reads: &[
            (Id, "uuid"),
            (Name, "namelabel"),
            (Memory, "memorytotal"),
            (Threads, "cpuinfocpucount"),
            (Enabled, "enabled"),
            (Live, "hostmetricslive"),
            (Processor, "cpuinfomodelname"),
        ],
        memory_unit: "b",
        ..XCP_NG
    },
    Format {
        name: XE_VMS,
        rows: RowKind::Vms,
        required: "namelabel; memorystaticmax; powerstate, vcpusmax",
        reads: &[
            (Id, "uuid"),
            (Name, "namelabel"),
            (Memory, "memorydynamicmax, memorystaticmax"),
            (Vcpus, "vcpusmax, vcpusnumber"),
            (Power, "powerstate"),
            (HaState, "harestartpriority"),
            (Template, "isatemplate, isasnapshot, iscontroldomain"),
            (CurrentHost, "residenton"),
            (PreferredOwners, "affinity"),
        ],
        memory_unit: "b",
        ..XCP_NG
    },
];
