//! Formats of cloud migration assessment tools. Their servers are imported as VMs.
//!
//! Sources: Microsoft's tutorial “Assess servers using an imported CSV file”, Google's “Migration
//! Center data import table reference” (as StratoZone writes it, too), the import templates of AWS
//! Application Discovery Service and Migration Evaluator.

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: "machines that Azure Migrate has assessed",
        rows: RowKind::Vms,
        required: "machine; azurevmreadiness, recommendedsize; cores; memory",
        reads: &[(Name, "machine"), (Memory, "memory"), (Vcpus, "cores"), (CurrentHost, "vmhost")],
        memory_unit: "mib",
        ..Format::ANY
    },
    Format {
        name: "servers for Azure Migrate",
        rows: RowKind::Vms,
        required: "servername; cores; memory; osname",
        reads: &[(Name, "servername"), (Memory, "memory"), (Vcpus, "cores")],
        memory_unit: "mib",
        ..Format::ANY
    },
    Format {
        name: "machines for Google's Migration Center",
        rows: RowKind::Vms,
        required: "machinename; allocatedprocessorcorecount; memory",
        reads: &[
            (Id, "machineid"),
            (Name, "machinename"),
            (Memory, "memory"),
            (Vcpus, "allocatedprocessorcorecount"),
            (Power, "machinestatus"),
        ],
        memory_unit: "gib",
        ..Format::ANY
    },
    Format {
        name: "servers for AWS Application Discovery",
        rows: RowKind::Vms,
        required: "hostname, vmwarevmname; ramtotalsize; cpunumberofcores, cpunumberoflogicalcores",
        reads: &[
            (Name, "vmwarevmname, hostname"),
            (Memory, "ramtotalsize"),
            (Vcpus, "cpunumberoflogicalcores, cpunumberofcores"),
        ],
        memory_unit: "mib",
        ..Format::ANY
    },
    Format {
        name: "servers for AWS Migration Evaluator",
        rows: RowKind::Vms,
        required: "servername; cpucores; memory; isvirtual",
        reads: &[
            (Name, "servername"),
            (Memory, "memory"),
            (Vcpus, "cpucores"),
            (CurrentHost, "hypervisorname"),
        ],
        memory_unit: "mib",
        ..Format::ANY
    },
];
