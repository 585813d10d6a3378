//! OpenStack.
//!
//! Sources: the compute API reference (`/os-hypervisors/detail`, `/servers/detail`,
//! `/flavors/detail`, `/os-server-groups`) and the command-line reference.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

const KVM: Format = Format::for_platform(PlatformId::KvmPacemaker);

pub(crate) const HOSTS: &str = "hypervisors of OpenStack";

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: HOSTS,
        rows: RowKind::Hosts,
        required: "hypervisorhostname; vcpus; memory",
        reads: &[
            (Id, "id"),
            (Name, "hypervisorhostname"),
            (Memory, "memory"),
            (Threads, "vcpus"),
            (HostState, "state"),
            (Enabled, "status"),
        ],
        memory_unit: "mib",
        ..KVM
    },
    Format {
        name: "compute services of OpenStack",
        rows: RowKind::HostFacts,
        required: "binary; host; status; state",
        reads: &[(Name, "host"), (Enabled, "status"), (Live, "state")],
        row_filter: "binary: nova-compute",
        ..KVM
    },
    Format {
        name: "servers of OpenStack",
        rows: RowKind::Vms,
        required: "name; flavorram; flavorvcpus",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "flavorram"),
            (Vcpus, "flavorvcpus"),
            (Disk, "flavordisk"),
            (Power, "status"),
            (CurrentHost, "osextsrvattrhypervisorhostname, osextsrvattrhost, hypervisorhostname"),
        ],
        memory_unit: "mib",
        ..KVM
    },
    Format {
        name: "servers of OpenStack by flavor",
        rows: RowKind::Vms,
        required: "name; status; flavorname, flavorid, flavor; \
                networks, imagename, image, imageid, osextsrvattrhost, tenantid",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (SizeName, "flavorid, flavorname, flavor"),
            (Power, "status"),
            (CurrentHost, "osextsrvattrhypervisorhostname, osextsrvattrhost, host"),
        ],
        memory_unit: "mib",
        ..KVM
    },
    Format {
        name: "server groups of OpenStack",
        rows: RowKind::Rules,
        required: "name; policy, policies; members",
        reads: &[
            (Name, "name"),
            (KeepTogether, "policy, policies"),
            (Members, "members"),
            (MostPerHost, "rulesmaxserverperhost"),
        ],
        ..KVM
    },
    Format {
        name: "flavors of OpenStack",
        rows: RowKind::Sizes,
        required: "name; ram; vcpus; \
                ispublic, ephemeral, rxtxfactor, osflavoraccessispublic, osflvextdataephemeral",
        reads: &[(Id, "id"), (Name, "name"), (Memory, "ram"), (Disk, "disk"), (Vcpus, "vcpus")],
        memory_unit: "mib",
        ..KVM
    },
];
