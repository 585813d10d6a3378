//! RVTools, Live Optics of a VMware project, PowerCLI, vCenter's tables and REST interface, govc.
//!
//! Sources: an export of RVTools 4.7 (titles since 3.0, and the older ones with the sheet's
//! name in front); wvcollenburg/sizer `app/liveoptics.py`; Broadcom's PowerCLI and vSphere REST
//! references. The paths of govc are those of vSphere's own data objects.

use super::Format;
use crate::columns::Column::*;
use crate::model::PlatformId;
use crate::table::RowKind;

const VSPHERE: Format = Format::of(PlatformId::Vsphere8);

pub(super) const FORMATS: &[Format] = &[
    Format {
        name: "RVTools vCPU",
        rows: RowKind::VmFacts,
        needs: "vm; sockets; coresp/s; reservation",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (CpuReservation, "reservation"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vMemory",
        rows: RowKind::VmFacts,
        needs: "vm; size; overhead; consumed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (MemoryReservation, "reservation"),
            (MemoryInUse, "consumed"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vInfo",
        rows: RowKind::Vms,
        needs: "vm; powerstate; template, srmplaceholder; cpus; memory",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Memory, "memory"),
            (Vcpus, "cpus"),
            (Power, "powerstate"),
            (Template, "template, srmplaceholder"),
            (Disk, "provisioned, totaldiskcapacity"),
            (DiskUsed, "inuse"),
            (Priority, "harestartpriority"),
            (Protected, "dasprotection"),
            (FaultToleranceRole, "ftrole"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
            (CurrentHost, "host"),
            (Path, "path"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vUSB",
        rows: RowKind::VmFacts,
        needs: "vm; devicenode; family; speed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vDatastore",
        rows: RowKind::Storage,
        needs: "name; hosts; accessible; capacity",
        reads: &[
            (Name, "name"),
            (HostCount, "hosts"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vInfo, old titles",
        rows: RowKind::Vms,
        needs: "vinfovmname; vinfomemory",
        reads: &[
            (Id, "vinfovmid"),
            (Name, "vinfovmname"),
            (Memory, "vinfomemory"),
            (Vcpus, "vinfocpus"),
            (Power, "vinfopowerstate"),
            (Template, "vinfotemplate, vinfosrmplaceholder"),
            (Disk, "vinfoprovisioned"),
            (DiskUsed, "vinfoinuse"),
            (Priority, "vinfoharestartpriority"),
            (Protected, "vinfodasprotection"),
            (FaultToleranceRole, "vinfoftrole"),
            (Cluster, "vinfocluster"),
            (Datacenter, "vinfodatacenter"),
            (Source, "vinfovisdkserver"),
            (CurrentHost, "vinfohost"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vHost",
        rows: RowKind::Hosts,
        needs: "host; memory; cores; corespercpu",
        reads: &[
            (Name, "host"),
            (Memory, "memory"),
            (Cores, "cores"),
            (Clock, "speed"),
            (FaultDomain, "vsanfaultdomainname"),
            (Maintenance, "inmaintenancemode"),
            (Processor, "maxevc, cpumodel"),
            (SeenProcessor, "currentevc"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vHost, old titles",
        rows: RowKind::Hosts,
        needs: "vhostname; vhostmemorysize, vhostmemory",
        reads: &[
            (Name, "vhostname"),
            (Memory, "vhostmemorysize, vhostmemory"),
            (Cores, "vhostnumcpucores"),
            (Sockets, "vhostnumcpu"),
            (CoresPerSocket, "vhostcorespercpu"),
            (Clock, "vhostcpu"),
            (FaultDomain, "vhostvsanfaultdomainname"),
            (Maintenance, "vhostinmaintenancemode"),
            (Processor, "vhostmaxevc, vhostcpumodel"),
            (SeenProcessor, "vhostcurrentevc"),
            (Cluster, "vhostcluster"),
            (Datacenter, "vhostdatacenter"),
            (Source, "vhostvisdkserver"),
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vCluster",
        rows: RowKind::Clusters,
        needs: "name; numhosts; haenabled; failoverlevel",
        reads: &[
            (Name, "name"),
            (HaEnabled, "haenabled"),
            (AdmissionControl, "admissioncontrolenabled"),
            (FailoverLevel, "failoverlevel"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "a cluster of PowerCLI",
        rows: RowKind::Clusters,
        needs: "name; hafailoverlevel",
        reads: &[
            (Name, "name"),
            (HaEnabled, "haenabled"),
            (AdmissionControl, "haadmissioncontrolenabled"),
            (FailoverLevel, "hafailoverlevel"),
            (SlotsTotal, "hatotalslots"),
            (SlotsUsed, "hausedslots"),
            (SlotsFree, "haavailableslots"),
            (SlotClock, "haslotcpu"),
            (SlotMemory, "haslotmemory"),
            (Datacenter, "datacenter"),
            (Source, "vcenter"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "Live Optics ESX Hosts",
        rows: RowKind::Hosts,
        needs: "hostname; cpucores; memory; guestvmcount",
        reads: &[
            (Name, "hostname"),
            (Memory, "memory"),
            (Cores, "cpucores"),
            (Threads, "cputhreads"),
            (Clock, "cpuclockspeed"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "kib",
        ..VSPHERE
    },
    Format {
        name: "Live Optics VMs",
        rows: RowKind::Vms,
        needs: "vmname; virtualcpu; provisionedmemory",
        reads: &[
            (Name, "vmname"),
            (Memory, "provisionedmemory"),
            (MemoryInUse, "consumedmemory, usedmemoryactive"),
            (Vcpus, "virtualcpu"),
            (Disk, "virtualdisksize, guestvmdiskcapacity"),
            (DiskUsed, "virtualdiskused, guestvmdiskused"),
            (Power, "powerstate"),
            (Template, "template"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
            (CurrentHost, "host"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "Get-VMHost of PowerCLI",
        rows: RowKind::Hosts,
        needs: "name; numcpu; memorytotal",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "memorytotal"),
            (Cores, "numcpu"),
            (TotalClock, "cputotal"),
            (ConnectionState, "connectionstate"),
            (Cluster, "cluster, clustername"),
            (Processor, "maxevcmode, processortype"),
            (Parent, "parent, parentname"),
            (StandAlone, "isstandalone"),
            (Datacenter, "datacenter, datacentername"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "gib",
        ..VSPHERE
    },
    Format {
        name: "Get-VM of PowerCLI",
        rows: RowKind::Vms,
        needs: "name; powerstate; numcpu; memory",
        reads: &[
            (Id, "id"),
            (Name, "name"),
            (Memory, "memory"),
            (Vcpus, "numcpu"),
            (PowerCli, "powerstate"),
            (Disk, "provisionedspace"),
            (DiskUsed, "usedspace"),
            (Priority, "harestartpriority"),
            (CurrentHost, "vmhostname, vmhost, vmhostid"),
            (Cluster, "cluster, clustername"),
            (Datacenter, "datacenter, datacentername"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "gib",
        ..VSPHERE
    },
    Format {
        name: "Get-DrsRule of PowerCLI",
        rows: RowKind::Rules,
        needs: "name; keeptogether; vms, vmids, vmid",
        reads: &[
            (Name, "name"),
            (Enabled, "enabled"),
            (KeepTogether, "keeptogether"),
            (Members, "vms, vmids, vmid"),
        ],
        ..VSPHERE
    },
    Format {
        name: "Get-DrsVMHostRule of PowerCLI",
        rows: RowKind::Rules,
        needs: "name; type; vms, vmgroupmember, vmgroup; \
                hosts, vmhosts, vmhostgroupmember, vmhostgroup",
        reads: &[
            (Name, "name"),
            (Enabled, "enabled"),
            (RuleType, "type"),
            (Members, "vms, vmgroupmember"),
            (RuleHosts, "hosts, vmhosts, vmhostgroupmember"),
        ],
        ..VSPHERE
    },
    Format {
        name: "rules of govc",
        rows: RowKind::Rules,
        needs: "name; enabled; type; vm",
        reads: &[
            (Name, "name"),
            (Enabled, "enabled"),
            (KeepTogether, "type"),
            (Members, "vm"),
        ],
        ..VSPHERE
    },
    Format {
        name: "vCenter's table of hosts",
        rows: RowKind::Hosts,
        needs: "name, nom; state, zustand, etat; \
                consumedcpu, consumedmemory, verbrauchtecpu, verbrauchterarbeitsspeicher, \
                cpuconsommee, memoireconsommee; \
                hastate, uptime, hazustand, betriebszeit, etatha, tempsdactivite",
        // Its “CPUs” are sockets, whose cores it does not say.
        reads: &[
            (Name, "name, nom"),
            (Memory, "memorysize, arbeitsspeichergrosse, tailledememoire"),
            (HostState, "state, zustand, etat"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "gib",
        ..VSPHERE
    },
    Format {
        name: "vCenter's table of VMs",
        rows: RowKind::Vms,
        needs: "name, nom; state, zustand, etat; \
                provisionedspace, usedspace, bereitgestellterspeicherplatz, \
                belegterspeicherplatz, espaceprovisionne, espaceutilise; \
                hostcpu, hostmem, hostarbeitsspeicher, cpudelhote, memoiredelhote; \
                memorysize, arbeitsspeichergrosse, tailledememoire",
        reads: &[
            (Name, "name, nom"),
            (Memory, "memorysize, arbeitsspeichergrosse, tailledememoire"),
            (Vcpus, "cpus, cpu"),
            (Power, "state, zustand, etat"),
            (
                Disk,
                "provisionedspace, bereitgestellterspeicherplatz, espaceprovisionne",
            ),
            (DiskUsed, "usedspace, belegterspeicherplatz, espaceutilise"),
            (CurrentHost, "host, hote"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Source, "visdkserver, vcenter, vcenterserver, vcentername"),
        ],
        memory: "gib",
        ..VSPHERE
    },
    Format {
        name: "hosts of vCenter's REST interface",
        rows: RowKind::Hosts,
        needs: "host; name; connectionstate; powerstate",
        reads: &[
            (Id, "host"),
            (Name, "name"),
            (HostState, "connectionstate, powerstate"),
        ],
        ..VSPHERE
    },
    Format {
        name: "VMs of vCenter's REST interface",
        rows: RowKind::Vms,
        needs: "vm; name; powerstate; memorysize",
        reads: &[
            (Id, "vm"),
            (Name, "name"),
            (Memory, "memorysize"),
            (Vcpus, "cpucount"),
            (Power, "powerstate"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "VMs of govc",
        rows: RowKind::Vms,
        needs: "summaryconfigname; summaryconfigmemorysize",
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
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "govc vm.info",
        rows: RowKind::Vms,
        needs: "name; path; guestname; memory; cpu; powerstate",
        reads: &[
            (Name, "name"),
            (Memory, "memory"),
            (Vcpus, "cpu"),
            (Power, "powerstate"),
            (CurrentHost, "host"),
        ],
        memory: "mib",
        ..VSPHERE
    },
    Format {
        name: "hosts of govc",
        rows: RowKind::Hosts,
        needs: "summaryconfigname, name; summaryhardwarememorysize",
        reads: &[
            (Id, "selfvalue, summaryhostvalue"),
            (Name, "summaryconfigname, name"),
            (Memory, "summaryhardwarememorysize"),
            (Cores, "summaryhardwarenumcpucores"),
            (Threads, "summaryhardwarenumcputhreads"),
            (Clock, "summaryhardwarecpu"),
            (Maintenance, "summaryruntimeinmaintenancemode"),
            (
                HostState,
                "summaryruntimeconnectionstate, summaryruntimepowerstate",
            ),
            (Processor, "summarymaxevcmodekey, summaryhardwarecpumodel"),
            (SeenProcessor, "summarycurrentevcmodekey"),
            (Cluster, "parentvalue"),
            (Source, "selfserverguid"),
        ],
        memory: "b",
        ..VSPHERE
    },
];
