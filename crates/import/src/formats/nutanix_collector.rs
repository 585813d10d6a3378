//! Workbooks of Nutanix Collector, for any hypervisor.
//!
//! No real workbook was available. The sheet and column names are those that public parsers of these
//! exports read, except the host name in vHosts, which is an assumption.

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const MEMORY: &str = "Nutanix Collector vMemory";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: MEMORY,
        rows: RowKind::Vms,
        required: "vmname; powerstate; size; peak; moid, uuid",
        reads: &[
            (Id, "moid, uuid"),
            (Name, "vmname"),
            (Memory, "size"),
            (Power, "powerstate"),
            (Cluster, "clustername"),
        ],
        memory_unit: "mib",
        ..Format::ANY
    },
    Format {
        name: "Nutanix Collector vCPU",
        rows: RowKind::VmFacts,
        required: "vmname; powerstate; vcpus; peak; moid, uuid",
        forbidden: "memory, ram",
        reads: &[(Id, "moid, uuid"), (Name, "vmname"), (Vcpus, "vcpus"), (Cluster, "clustername")],
        ..Format::ANY
    },
    Format {
        name: "Nutanix Collector vInfo",
        rows: RowKind::VmFacts,
        required: "vmname; moid, uuid; hostmoid",
        forbidden: "memory, ram",
        reads: &[
            (Id, "moid, uuid"),
            (Name, "vmname"),
            (Template, "template"),
            (CurrentHost, "hostmoid"),
            (Cluster, "clustername"),
        ],
        ..Format::ANY
    },
    Format {
        name: "Nutanix Collector vHosts",
        rows: RowKind::Hosts,
        required: "cpucores; memorysize; moid",
        reads: &[
            (Id, "moid"),
            (Name, "hostname, host, name, hostip, moid"),
            (Memory, "memorysize"),
            (Cores, "cpucores"),
            (Clock, "cpuspeed"),
            (Processor, "cpumodel"),
            (Maintenance, "maintenancemode"),
            (Cluster, "clustername, cluster"),
        ],
        memory_unit: "gib",
        ..Format::ANY
    },
    Format {
        name: "Nutanix Collector vCluster",
        rows: RowKind::Clusters,
        required: "datacenter; clustername; moid",
        forbidden: "vmname, vm, hostname, host, name",
        reads: &[(Id, "moid"), (Name, "clustername")],
        ..Format::ANY
    },
];
