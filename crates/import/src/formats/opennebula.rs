//! OpenNebula.
//!
//! Source: the schemas of `onehost list` and `onevm list`.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const KVM: Format = Format::for_platform(PlatformId::KvmPacemaker);

pub(crate) const HOSTS: &str = "hosts of OpenNebula";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: HOSTS,
        rows: RowKind::Hosts,
        required: "name; hostsharetotalmem, hostsharemaxmem; hostsharetotalcpu, hostsharemaxcpu",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "hostsharetotalmem, hostsharemaxmem"),
            (CpuPercent, "hostsharetotalcpu, hostsharemaxcpu"),
            (NebulaHost, "state"),
            (Cluster, "cluster, clusterid"),
        ],
        memory_unit: "kib",
        ..KVM
    },
    Format {
        name: "VMs of OpenNebula",
        rows: RowKind::Vms,
        required: "name; templatememory; state",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "templatememory"),
            (Vcpus, "templatevcpu"),
            (NebulaVm, "state"),
            (CurrentHost, "historyrecordshistoryhostname"),
        ],
        memory_unit: "mib",
        ..KVM
    },
];
