//! Export formats of System Center Virtual Machine Manager (SCVMM).
//!
//! Source: Microsoft's cmdlet reference.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const HYPER_V: Format = Format::for_platform(PlatformId::HyperV2022);

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: "Get-SCVMHost of SCVMM",
        rows: RowKind::Hosts,
        required: "name, fqdn, fullyqualifieddomainname, computername; totalmemory; \
                corespercpu, hostcluster, memoryreserve; logicalcpucount, physicalcpucount",
        reads: &[
            (Name, "name, fqdn, fullyqualifieddomainname, computername"),
            (Memory, "totalmemory"),
            (Sockets, "physicalcpucount"),
            (CoresPerSocket, "corespercpu"),
            (Threads, "logicalcpucount"),
            (Reserve, "memoryreserve"),
            (OtherState, "overallstate"),
            (CommunicationState, "communicationstate"),
            (Maintenance, "maintenancehost"),
            (Cluster, "hostclustername, hostcluster"),
        ],
        memory_unit: "b",
        ..HYPER_V
    },
    Format {
        name: "Get-SCVirtualMachine of SCVMM",
        rows: RowKind::Vms,
        required: "name; cpucount; memory; \
                ishighlyavailable, virtualmachinestate, memoryassigned, vmhost, statusstring",
        reads: &[
            (Id, "vmid, id"),
            (Name, "name"),
            (Memory, "memory"),
            (Dynamic, "dynamicmemoryenabled"),
            (Startup, "memory"),
            (Minimum, "dynamicmemoryminimum"),
            (Maximum, "dynamicmemorymaximum"),
            (Assigned, "memoryassigned"),
            (Vcpus, "cpucount"),
            (DiskUsed, "totalsize"),
            (PowerScvmm, "statusstring, virtualmachinestate, status"),
            (HighlyAvailable, "ishighlyavailable"),
            (Priority, "havmpriority"),
            (AntiAffinity, "availabilitysetnames"),
            (CurrentHost, "hostname, vmhost, vmhostname"),
        ],
        memory_unit: "mib",
        ..HYPER_V
    },
];
