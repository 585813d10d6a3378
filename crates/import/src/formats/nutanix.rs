//! Nutanix Prism: API v1 to v4, its exported tables, and `ncli`.
//!
//! Sources: Nutanix's references for Prism v2.0 (`/vms`, `/hosts`), v3 (`/vms/list`, `/hosts/list`), v4
//! (`vmm`, `clustermgmt`), its tables and `ncli`. The host table has the total clock speed of all
//! cores, but no core count. Every cluster is named “Unnamed” by default, so its id is used as its
//! source.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const VM_TABLE: &str = "Prism's table of VMs";
pub(crate) const CLUSTERS: &str = "clusters of Nutanix Prism";
/// The redundancy factor in the APIs v4, v3 and v2.
pub(crate) const FACTOR: &str = "configredundancyfactor, statusresourcesconfigredundancyfactor, \
                      clusterredundancystatecurrentredundancyfactor";
/// The node failures that the cluster tolerates now, in v4.
pub(crate) const TOLERANCE: &str = "configfaulttolerancestatecurrentmaxfaulttolerance";

const AHV: Format = Format::for_platform(PlatformId::NutanixAhv);

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: CLUSTERS,
        rows: RowKind::Clusters,
        required: "name, statusname; extid, uuid, metadatauuid; \
                configredundancyfactor, statusresourcesconfigredundancyfactor, \
                clusterredundancystatecurrentredundancyfactor, configclusterfunction, \
                configfaulttolerancestatecurrentmaxfaulttolerance",
        reads: &[
            (Id, "extid, uuid, metadatauuid"),
            (Name, "name, statusname"),
            (Source, "extid, uuid, metadatauuid"),
            (Detail, FACTOR),
            (Detail, TOLERANCE),
        ],
        ..AHV
    },
    Format {
        name: "VMs among the groups of Prism Central",
        rows: RowKind::Vms,
        required: "entityid; vmname; numvcpus; memorysize",
        reads: &[
            (Id, "entityid"),
            (Name, "vmname"),
            (Memory, "memorysize"),
            (Vcpus, "numvcpus"),
            (Power, "powerstate"),
            (CurrentHost, "nodename"),
            (Cluster, "clustername"),
        ],
        memory_unit: "b",
        ..AHV
    },
    Format {
        name: "hosts of Nutanix Prism",
        rows: RowKind::Hosts,
        required: "name; numcpucores; memorycapacity",
        reads: &[
            (Id, "uuid"),
            (Name, "name"),
            (Memory, "memorycapacity"),
            (Cores, "numcpucores"),
            (Threads, "numcputhreads"),
            (Clock, "cpufrequency"),
            (HostState, "state, hosttype"),
            (Processor, "cpumodel"),
            (Maintenance, "hostinmaintenancemode, maintenancestate"),
            (Cluster, "clustername, clusteruuid"),
            (Source, "clusteruuid"),
        ],
        memory_unit: "b",
        ..AHV
    },
    Format {
        name: "VMs of Nutanix Prism",
        rows: RowKind::Vms,
        required: "name; numvcpus; memory; numcorespervcpu, hostuuid",
        reads: &[
            (Id, "uuid"),
            (Name, "name"),
            (Memory, "memory"),
            (Disk, "diskcapacity"),
            (Sockets, "numvcpus"),
            (CoresPerSocket, "numcorespervcpu"),
            (Power, "powerstate"),
            (HostBound, "isagentvm"),
            (PossibleOwners, "affinityhostuuids"),
            (CurrentHost, "hostuuid"),
            (Cluster, "clustername, clusteruuid"),
            (Source, "clusteruuid"),
        ],
        memory_unit: "mib",
        ..AHV
    },
    Format {
        name: "Prism's table of hosts",
        rows: RowKind::Hosts,
        required: "hostname; cvmip, hypervisor; cpucapacity; memorycapacity",
        reads: &[
            (Name, "hostname"),
            (Memory, "memorycapacity"),
            (TotalClock, "cpucapacity"),
            (Cluster, "cluster, clustername"),
        ],
        memory_unit: "gib",
        ..AHV
    },
    Format {
        name: VM_TABLE,
        rows: RowKind::Vms,
        required: "vmname; cores; memorycapacity; controllerreadiops, flashmode, backupandrecovery",
        reads: &[
            (Name, "vmname"),
            (Memory, "memorycapacity"),
            (Vcpus, "cores"),
            (Disk, "storage"),
            (DiskUsed, "storage"),
            (Detail, "memoryusage"),
            (CurrentHost, "host"),
            (Cluster, "cluster, clustername"),
        ],
        memory_unit: "gib",
        ..AHV
    },
    Format {
        name: "ncli host list",
        rows: RowKind::Hosts,
        required: "name; numberofcpucores; memory",
        reads: &[
            (Id, "uuid"),
            (Name, "name"),
            (Memory, "memory"),
            (Cores, "numberofcpucores"),
            (Threads, "numberofcputhreads"),
            (HostState, "hoststatus"),
            (Maintenance, "undermaintenancemode"),
        ],
        memory_unit: "gib",
        ..AHV
    },
    Format {
        name: "ncli vm list",
        rows: RowKind::Vms,
        required: "name; memory; virtualcpus; hypervisorhostname, hypervisorhostuuid",
        reads: &[
            (Id, "uuid"),
            (Name, "name"),
            (Memory, "memory"),
            (Vcpus, "virtualcpus"),
            (CurrentHost, "hypervisorhostuuid, hypervisorhostname"),
        ],
        memory_unit: "gib",
        ..AHV
    },
    Format {
        name: "hosts of Nutanix Prism v3",
        rows: RowKind::Hosts,
        required: "statusname, specname; statusresourcesmemorycapacity; statusresourcesnumcpucores",
        reads: &[
            (Id, "metadatauuid"),
            (Name, "statusname, specname"),
            (Memory, "statusresourcesmemorycapacity"),
            (Cores, "statusresourcesnumcpucores"),
            (HostState, "statusresourceshoststate"),
            (Processor, "statusresourcescpumodel"),
            (Cluster, "statusclusterreferencename, statusclusterreferenceuuid"),
            (Source, "statusclusterreferenceuuid"),
        ],
        memory_unit: "mib",
        ..AHV
    },
    Format {
        name: "VMs of Nutanix Prism v3",
        rows: RowKind::Vms,
        required: "statusname, specname; statusresourcesmemorysize, specresourcesmemorysize",
        reads: &[
            (Id, "metadatauuid"),
            (Name, "statusname, specname"),
            (Memory, "statusresourcesmemorysize, specresourcesmemorysize"),
            (Sockets, "statusresourcesnumsockets, specresourcesnumsockets"),
            (CoresPerSocket, "statusresourcesnumvcpuspersocket, specresourcesnumvcpuspersocket"),
            (Power, "statusresourcespowerstate, specresourcespowerstate"),
            (CurrentHost, "statusresourceshostreferenceuuid, statusresourceshostreferencename"),
            (Cluster, "statusclusterreferencename, statusclusterreferenceuuid"),
            (Source, "statusclusterreferenceuuid"),
        ],
        memory_unit: "mib",
        ..AHV
    },
    Format {
        name: "hosts of Nutanix Prism v4",
        rows: RowKind::Hosts,
        required: "hostname; memorysize; numberofcpucores",
        reads: &[
            (Id, "extid"),
            (Name, "hostname"),
            (Memory, "memorysize"),
            (Cores, "numberofcpucores"),
            (Threads, "numberofcputhreads"),
            (Clock, "cpufrequency"),
            (HostState, "nodestatus"),
            (Processor, "cpumodel"),
            (Maintenance, "maintenancestate"),
            (Cluster, "clustername, clusteruuid, clusterextid"),
            (Source, "clusteruuid, clusterextid"),
        ],
        memory_unit: "b",
        ..AHV
    },
    Format {
        name: "VMs of Nutanix Prism v4",
        rows: RowKind::Vms,
        required: "name; memorysize; numsockets; numcorespersocket",
        reads: &[
            (Id, "extid"),
            (Name, "name"),
            (Memory, "memorysize"),
            (Sockets, "numsockets"),
            (CoresPerSocket, "numcorespersocket"),
            (ThreadsPerCore, "numthreadspercore"),
            (Power, "powerstate"),
            (CurrentHost, "hostextid"),
            (Agent, "isagentvm"),
            (Cluster, "clustername, clusterextid"),
            (Source, "clusterextid"),
        ],
        memory_unit: "b",
        ..AHV
    },
];
