//! OpenStack, oVirt, KubeVirt, CloudStack and OpenNebula: virtualization with KVM below.
//!
//! Sources: the references of OpenStack's compute interface (`/os-hypervisors/detail`,
//! `/servers/detail`, `/flavors/detail`) and command line, of oVirt's (`/api/hosts`, `/api/vms`) and CloudStack's
//! (`listHosts`, `listVirtualMachines`), the types of kubevirt.io/v1, OpenNebula's schemas of `onehost list` and
//! `onevm list`.

use super::Format;
use crate::columns::Column::*;
use crate::model::PlatformId;
use crate::table::RowKind;

const KVM: Format = Format::of(PlatformId::KvmPacemaker);

pub(super) const FORMATS: &[Format] = &[
    Format {
        name: "hypervisors of OpenStack",
        rows: RowKind::Hosts,
        needs: "hypervisorhostname; vcpus; memory",
        reads: &[
            (Id, "id"),
            (Name, "hypervisorhostname"),
            (Memory, "memory"),
            (Threads, "vcpus"),
            (HostState, "state"),
            (Enabled, "status"),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "compute services of OpenStack",
        rows: RowKind::HostFacts,
        needs: "binary; host; status; state",
        reads: &[(Name, "host"), (Enabled, "status"), (Live, "state")],
        only: "binary: nova-compute",
        ..KVM
    },
    Format {
        name: "servers of OpenStack",
        rows: RowKind::Vms,
        needs: "name; flavorram; flavorvcpus",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "flavorram"),
            (Vcpus, "flavorvcpus"),
            (Disk, "flavordisk"),
            (Power, "status"),
            (
                CurrentHost,
                "osextsrvattrhypervisorhostname, osextsrvattrhost, hypervisorhostname",
            ),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "servers of OpenStack by flavor",
        rows: RowKind::Vms,
        needs: "name; status; flavorname, flavorid, flavor; \
                networks, imagename, image, imageid, osextsrvattrhost, tenantid",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (SizeName, "flavorid, flavorname, flavor"),
            (Power, "status"),
            (
                CurrentHost,
                "osextsrvattrhypervisorhostname, osextsrvattrhost, host",
            ),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "server groups of OpenStack",
        rows: RowKind::Rules,
        needs: "name; policy, policies; members",
        reads: &[
            (Name, "name"),
            (KeepTogether, "policy, policies"),
            (Members, "members"),
        ],
        ..KVM
    },
    Format {
        name: "affinity groups of oVirt",
        rows: RowKind::Rules,
        needs: "name; positive; vmsvm",
        reads: &[
            (Name, "name"),
            (KeepTogether, "positive"),
            (Members, "vmsvm"),
        ],
        ..KVM
    },
    Format {
        name: "flavors of OpenStack",
        rows: RowKind::Sizes,
        needs: "name; ram; vcpus; \
                ispublic, ephemeral, rxtxfactor, osflavoraccessispublic, osflvextdataephemeral",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "ram"),
            (Disk, "disk"),
            (Vcpus, "vcpus"),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "hosts of oVirt",
        rows: RowKind::Hosts,
        needs: "name; memory; cputopologycores; cpuspeed, maxschedulingmemory, summarytotal",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "memory"),
            (Sockets, "cputopologysockets"),
            (CoresPerSocket, "cputopologycores"),
            (ThreadsPerCore, "cputopologythreads"),
            (Clock, "cpuspeed"),
            (HostState, "status"),
            (Cluster, "clustername, clusterid"),
        ],
        memory: "b",
        ..KVM
    },
    Format {
        name: "VMs of oVirt",
        rows: RowKind::Vms,
        needs: "name; memory; cputopologycores",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "memory"),
            (Sockets, "cputopologysockets"),
            (CoresPerSocket, "cputopologycores"),
            (ThreadsPerCore, "cputopologythreads"),
            (Power, "status"),
            (HighlyAvailable, "highavailabilityenabled"),
            (CurrentHost, "hostid, hostname"),
            (PossibleOwners, "placementpolicyhostshost"),
            (Cluster, "clustername, clusterid"),
        ],
        memory: "b",
        ..KVM
    },
    Format {
        name: "VMs of KubeVirt",
        rows: RowKind::Vms,
        needs: "metadataname; spectemplatespecdomainmemoryguest, \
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
        ],
        memory: "b",
        only: "kind: VirtualMachine",
        ..KVM
    },
    Format {
        name: "where VMs of KubeVirt run",
        rows: RowKind::VmFacts,
        needs: "metadataname; spectemplatespecdomainmemoryguest, \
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
            (CurrentHost, "statusnodename"),
        ],
        memory: "b",
        only: "kind: VirtualMachineInstance",
        ..KVM
    },
    Format {
        name: "instances of KubeVirt",
        rows: RowKind::Vms,
        needs: "metadataname; specdomainmemoryguest, specdomainresourcesrequestsmemory, \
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
        ],
        memory: "b",
        only: "kind: VirtualMachineInstance",
        ..KVM
    },
    Format {
        name: "instance types of KubeVirt",
        rows: RowKind::Sizes,
        needs: "metadataname; specmemoryguest; speccpuguest",
        reads: &[
            (Name, "metadataname"),
            (Memory, "specmemoryguest"),
            (Vcpus, "speccpuguest"),
        ],
        memory: "b",
        only: "kind: VirtualMachineClusterInstancetype, VirtualMachineInstancetype",
        ..KVM
    },
    Format {
        name: "nodes of Kubernetes",
        rows: RowKind::Hosts,
        needs: "metadataname; statuscapacitymemory; statuscapacitycpu",
        reads: &[
            (Name, "metadataname"),
            (Memory, "statuscapacitymemory"),
            (Threads, "statuscapacitycpu"),
            (Maintenance, "specunschedulable"),
            (NodeConditions, "statusconditions, spectaints"),
        ],
        memory: "b",
        only: "kind: Node",
        ..KVM
    },
    Format {
        name: "hosts of CloudStack",
        rows: RowKind::Hosts,
        needs: "name; cpunumber; memorytotal",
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
        ],
        memory: "b",
        only: "type: Routing",
        ..KVM
    },
    Format {
        name: "VMs of CloudStack",
        rows: RowKind::Vms,
        needs: "name; cpunumber; memory; haenable, serviceofferingid, serviceofferingname",
        reads: &[
            (Id, "id"),
            (Name, "name, displayname"),
            (Memory, "memory"),
            (Vcpus, "cpunumber"),
            (Power, "state"),
            (HighlyAvailable, "haenable"),
            (Groups, "affinitygroup"),
            (CurrentHost, "hostname, hostid"),
            (Datacenter, "zonename"),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "hosts of OpenNebula",
        rows: RowKind::Hosts,
        needs: "name; hostsharetotalmem, hostsharemaxmem; hostsharetotalcpu, hostsharemaxcpu",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "hostsharetotalmem, hostsharemaxmem"),
            (CpuPercent, "hostsharetotalcpu, hostsharemaxcpu"),
            (NebulaHost, "state"),
            (Cluster, "cluster, clusterid"),
        ],
        memory: "kib",
        ..KVM
    },
    Format {
        name: "VMs of OpenNebula",
        rows: RowKind::Vms,
        needs: "name; templatememory; state",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "templatememory"),
            (Vcpus, "templatevcpu"),
            (NebulaVm, "state"),
            (CurrentHost, "historyrecordshistoryhostname"),
        ],
        memory: "mib",
        ..KVM
    },
    Format {
        name: "clusters of oVirt",
        rows: RowKind::Clusters,
        needs: "id; name; virtservice, threadsascores, ballooningenabled",
        reads: &[(Id, "id"), (Name, "name")],
        ..KVM
    },
    Format {
        name: "clusters of CloudStack",
        rows: RowKind::Clusters,
        needs: "id; name; allocationstate; hypervisortype",
        reads: &[(Id, "id"), (Name, "name")],
        ..KVM
    },
];
