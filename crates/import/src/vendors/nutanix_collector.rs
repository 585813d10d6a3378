//! Workbooks of Nutanix Collector, for any hypervisor.
//!
//! No real workbook was available. The sheet and column names are those that public parsers of these
//! exports read, except the host name in vHosts, which is an assumption.

use super::{Format, Vendor};
use crate::headers::columns::Column::*;
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::input::{Source as Sheet, Sources};

const MEMORY: &str = "Nutanix Collector vMemory";

pub(super) const VENDOR: Vendor = Vendor::new("Nutanix Collector", FORMATS);

const FORMATS: &[Format] = &[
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
        reads: &[
            (Id, "moid, uuid"),
            (Name, "vmname"),
            (Vcpus, "vcpus"),
            (Cluster, "clustername"),
        ],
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

/// Whether a sheet is vmList, which repeats the VMs of vMemory without their ids and hosts.
pub(crate) fn is_summary(sheet: &Sheet, sources: &Sources) -> bool {
    let is_memory_sheet = |other: &Sheet| {
        let header = other.sheet.rows().next().map(|row| HeaderRow::new(&row));
        let formats = header.map(|header| super::matching_formats(&header));
        formats
            .into_iter()
            .flatten()
            .any(|format| format.name == MEMORY)
    };
    let mut siblings = sources
        .sheets
        .iter()
        .filter(|other| other.file == sheet.file);
    sheet.sheet.name.eq_ignore_ascii_case("vmList") && siblings.any(is_memory_sheet)
}
