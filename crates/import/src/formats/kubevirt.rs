//! KubeVirt, and the Kubernetes nodes that it runs on.
//!
//! Source: the types of kubevirt.io/v1.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const VMS: &str = "VMs of KubeVirt";
pub(crate) const INSTANCES_OF_VMS: &str = "where VMs of KubeVirt run";
pub(crate) const INSTANCES: &str = "instances of KubeVirt";
pub(crate) const NODES: &str = "nodes of Kubernetes";

const KVM: Format = Format::for_platform(PlatformId::KvmPacemaker);

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: VMS,
        rows: RowKind::Vms,
        required: "metadataname; spectemplatespecdomainmemoryguest, \
                spectemplatespecdomainresourcesrequestsmemory, \
                spectemplatespecdomainresourceslimitsmemory, specinstancetypename",
        reads: &[
            (Namespace, "metadatanamespace"),
            (Name, "metadataname"),
            (
                Memory,
                "spectemplatespecdomainmemoryguest, \
                     spectemplatespecdomainresourcesrequestsmemory, \
                     spectemplatespecdomainresourceslimitsmemory",
            ),
            (SizeName, "specinstancetypename"),
            (Sockets, "spectemplatespecdomaincpusockets"),
            (CoresPerSocket, "spectemplatespecdomaincpucores"),
            (ThreadsPerCore, "spectemplatespecdomaincputhreads"),
            (Power, "statusprintablestatus"),
            (
                Detail,
                "specrunstrategy, statusconditions, spectemplatespecvolumes, \
                 spectemplatespecdomainmemoryhugepagespagesize",
            ),
        ],
        memory_unit: "b",
        row_filter: "kind: VirtualMachine",
        ..KVM
    },
    Format {
        name: INSTANCES_OF_VMS,
        rows: RowKind::VmFacts,
        required: "metadataname; spectemplatespecdomainmemoryguest, \
                spectemplatespecdomainresourcesrequestsmemory, \
                spectemplatespecdomainresourceslimitsmemory, specinstancetypename; statusnodename",
        reads: &[
            (Namespace, "metadatanamespace"),
            (Name, "metadataname"),
            (
                Memory,
                "specdomainmemoryguest, specdomainresourcesrequestsmemory, \
                     specdomainresourceslimitsmemory",
            ),
            (Sockets, "specdomaincpusockets"),
            (CoresPerSocket, "specdomaincpucores"),
            (ThreadsPerCore, "specdomaincputhreads"),
            (Power, "statusphase"),
            (CurrentHost, "statusnodename"),
            (
                Detail,
                "metadataownerreferences, statusconditions, specvolumes, \
                 specdomainmemoryhugepagespagesize",
            ),
        ],
        memory_unit: "b",
        row_filter: "kind: VirtualMachineInstance",
        ..KVM
    },
    Format {
        name: INSTANCES,
        rows: RowKind::Vms,
        required: "metadataname; specdomainmemoryguest, specdomainresourcesrequestsmemory, \
                specdomainresourceslimitsmemory",
        reads: &[
            (Namespace, "metadatanamespace"),
            (Name, "metadataname"),
            (
                Memory,
                "specdomainmemoryguest, specdomainresourcesrequestsmemory, \
                     specdomainresourceslimitsmemory",
            ),
            (Sockets, "specdomaincpusockets"),
            (CoresPerSocket, "specdomaincpucores"),
            (ThreadsPerCore, "specdomaincputhreads"),
            (Power, "statusphase"),
            (CurrentHost, "statusnodename"),
            (
                Detail,
                "metadataownerreferences, statusconditions, specvolumes, \
                 specdomainmemoryhugepagespagesize",
            ),
        ],
        memory_unit: "b",
        row_filter: "kind: VirtualMachineInstance",
        ..KVM
    },
    Format {
        name: "instance types of KubeVirt",
        rows: RowKind::Sizes,
        required: "metadataname; specmemoryguest; speccpuguest",
        reads: &[(Name, "metadataname"), (Memory, "specmemoryguest"), (Vcpus, "speccpuguest")],
        memory_unit: "b",
        row_filter: "kind: VirtualMachineClusterInstancetype, VirtualMachineInstancetype",
        ..KVM
    },
    Format {
        name: NODES,
        rows: RowKind::Hosts,
        required: "metadataname; statuscapacitymemory; statuscapacitycpu",
        reads: &[
            (Name, "metadataname"),
            (Memory, "statuscapacitymemory"),
            (Threads, "statuscapacitycpu"),
            (Maintenance, "specunschedulable"),
            (NodeConditions, "statusconditions"),
            (
                Detail,
                "statusallocatablememory, statusallocatablepods, spectaints, \
                 metadatalabelskubevirtio/schedulable",
            ),
        ],
        memory_unit: "b",
        row_filter: "kind: Node",
        ..KVM
    },
];
