//! oVirt.
//!
//! Source: oVirt/ovirt-engine-api-model (`/api/hosts`, `/api/vms`, affinity groups).

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;

pub(crate) const GROUPS: &str = "affinity groups of oVirt";

const KVM: Format = Format::for_platform(PlatformId::KvmPacemaker);

pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: GROUPS,
        rows: RowKind::Rules,
        required: "name; vmsvm, vmsruleenabled, hostsruleenabled; positive, vmsruleenabled, hostsruleenabled",
        reads: &[
            (Name, "name"),
            (Cluster, "clustername, clusterid"),
            (
                Detail,
                "vmsvm, vmsruleenabled, vmsrulepositive, vmsruleenforcing, positive, enforcing, \
                 hostshost, hostsruleenabled, hostsrulepositive, hostsruleenforcing, \
                 vmlabelsaffinitylabel, hostlabelsaffinitylabel",
            ),
        ],
        ..KVM
    },
    Format {
        name: "hosts of oVirt",
        rows: RowKind::Hosts,
        required: "name; memory; cputopologycores; cpuspeed, maxschedulingmemory, summarytotal",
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
        memory_unit: "b",
        ..KVM
    },
    Format {
        name: "VMs of oVirt",
        rows: RowKind::Vms,
        required: "name; memory; cputopologycores",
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
            (Detail, "origin"),
        ],
        memory_unit: "b",
        ..KVM
    },
    Format {
        name: "clusters of oVirt",
        rows: RowKind::Clusters,
        required: "id; name; virtservice, threadsascores, ballooningenabled",
        reads: &[(Id, "id"), (Name, "name")],
        ..KVM
    },
];
