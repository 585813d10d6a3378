//! govc. Its JSON paths are those of vSphere's own data objects.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const VSPHERE: Format = Format::for_platform(PlatformId::Vsphere8);

pub(crate) const VMS: &str = "VMs of govc";
pub(crate) const VM_INFO: &str = "govc vm.info";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: "rules of govc",
        rows: RowKind::Rules,
        required: "name; enabled; type; vm",
        reads: &[(Name, "name"), (Enabled, "enabled"), (KeepTogether, "type"), (Members, "vm")],
        ..VSPHERE
    },
    Format {
        name: VMS,
        rows: RowKind::Vms,
        required: "summaryconfigname; summaryconfigmemorysize",
        reads: &[
            (Id, "selfvalue, summaryvmvalue"),
            (Name, "summaryconfigname"),
            (Memory, "summaryconfigmemorysize"),
            (Vcpus, "summaryconfignumcpu"),
            (Power, "summaryruntimepowerstate"),
            (DiskUsed, "summarystoragecommitted"),
            (Template, "summaryconfigtemplate"),
            (Protected, "summaryruntimedasvmprotectiondasprotected"),
            (FaultToleranceRole, "summaryconfigftinforole"),
            (CpuReservation, "summaryconfigcpureservation"),
            (MemoryReservation, "summaryconfigmemoryreservation"),
            (CurrentHost, "summaryruntimehostvalue"),
            (Source, "selfserverguid"),
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: VM_INFO,
        rows: RowKind::Vms,
        required: "name; path; guestname; memory; cpu; powerstate",
        reads: &[
            (Name, "name"),
            (Memory, "memory"),
            (Vcpus, "cpu"),
            (Power, "powerstate"),
            (CurrentHost, "host"),
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: "hosts of govc",
        rows: RowKind::Hosts,
        required: "summaryconfigname, name; summaryhardwarememorysize",
        reads: &[
            (Id, "selfvalue, summaryhostvalue"),
            (Name, "summaryconfigname, name"),
            (Memory, "summaryhardwarememorysize"),
            (Cores, "summaryhardwarenumcpucores"),
            (Threads, "summaryhardwarenumcputhreads"),
            (Clock, "summaryhardwarecpu"),
            (Maintenance, "summaryruntimeinmaintenancemode"),
            (HostState, "summaryruntimeconnectionstate, summaryruntimepowerstate"),
            (Processor, "summarymaxevcmodekey, summaryhardwarecpumodel"),
            (SeenProcessor, "summarycurrentevcmodekey"),
            (Cluster, "parentvalue"),
            (Source, "selfserverguid"),
        ],
        memory_unit: "b",
        ..VSPHERE
    },
];
