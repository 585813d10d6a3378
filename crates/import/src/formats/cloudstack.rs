//! CloudStack.
//!
//! Source: the API reference (`listHosts`, `listVirtualMachines`, `listServiceOfferings`).

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const HOSTS: &str = "hosts of CloudStack";
pub(crate) const VMS: &str = "VMs of CloudStack";
pub(crate) const OFFERINGS: &str = "service offerings of CloudStack";

const KVM: Format = Format::for_platform(PlatformId::KvmPacemaker);

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: HOSTS,
        rows: RowKind::Hosts,
        required: "name; cpunumber; memorytotal",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "memorytotal"),
            (Threads, "cpunumber"),
            (Clock, "cpuspeed"),
            (HostState, "state, resourcestate"),
            (Cluster, "clustername, clusterid"),
            (Datacenter, "zonename"),
            (Source, "clusterid"),
            (Detail, "hosttags, istagarule"),
        ],
        memory_unit: "b",
        row_filter: "type: Routing",
        ..KVM
    },
    Format {
        name: VMS,
        rows: RowKind::Vms,
        required: "name; cpunumber; memory; haenable, serviceofferingid, serviceofferingname",
        reads: &[
            (Id, "id"),
            (Name, "name, displayname"),
            (Memory, "memory"),
            (Vcpus, "cpunumber"),
            (Power, "state"),
            (HighlyAvailable, "haenable"),
            (Groups, "affinitygroup"),
            (Detail, "serviceofferingid, serviceofferingname"),
            (CurrentHost, "hostname, hostid"),
            (Datacenter, "zonename"),
        ],
        memory_unit: "mib",
        ..KVM
    },
    Format {
        name: OFFERINGS,
        rows: RowKind::Sizes,
        required: "id; name; offerha, storagetype; cpunumber, iscustomized",
        reads: &[(Id, "id"), (Name, "name"), (Detail, "hosttags, storagetype")],
        ..KVM
    },
    Format {
        name: "clusters of CloudStack",
        rows: RowKind::Clusters,
        required: "id; name; allocationstate; hypervisortype",
        reads: &[(Id, "id"), (Name, "name")],
        ..KVM
    },
];
