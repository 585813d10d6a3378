//! Export formats of RVTools and of Live Optics for VMware.
//!
//! Sources: an export of RVTools 4.7 (column headers since 3.0, and the older ones prefixed with
//! the sheet name); wvcollenburg/sizer `app/liveoptics.py`.

use headroom_model::model::PlatformId;

use super::Format;
use crate::headers::columns::Column::{self, *};
use crate::headers::header_row::RowKind;

pub(crate) const VMS: &str = "RVTools vInfo";
pub(crate) const MEMORY: &str = "RVTools vMemory";
pub(crate) const DATASTORES: &str = "RVTools vDatastore";
pub(crate) const DISKS: &str = "RVTools vDisk";
pub(crate) const CD_DRIVES: &str = "RVTools vCD";
pub(crate) const USB_DEVICES: &str = "RVTools vUSB";
pub(crate) const ADAPTERS: &str = "RVTools vNetwork";
pub(crate) const PORT_GROUPS: &str = "RVTools vPort";
pub(crate) const SWITCHES: &str = "RVTools dvSwitch";
pub(crate) const HOST_PERFORMANCE: &str = "Live Optics ESX Performance";
pub(crate) const VM_PERFORMANCE: &str = "Live Optics VM Performance";
pub(crate) const VCPUS: &str = "RVTools vCPU";
pub(crate) const KERNEL_PORTS: &str = "RVTools vSC_VMK";
pub(crate) const DISTRIBUTED_PORTS: &str = "RVTools dvPort";
pub(crate) const METADATA: &str = "RVTools vMetaData";
pub(crate) const NICS: &str = "RVTools vNIC";

/// The column that identifies the vCenter server, with its possible headers.
const VCENTER: (Column, &str) = (Source, "visdkserver, vcenter, vcenterserver, vcentername");

const VSPHERE: Format = Format::for_platform(PlatformId::Vsphere8);

/// The recognized sheets. `vendors::rvtools` relies on the Live Optics formats coming last.
pub(crate) const FORMATS: &[Format] = &[
    Format {
        name: VCPUS,
        rows: RowKind::VmFacts,
        required: "vm; sockets; coresp/s; reservation",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (CpuReservation, "reservation"),
            (Power, "powerstate"),
            (Template, "template"),
            (CurrentHost, "host"),
            (Detail, "overall"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
        ],
        ..VSPHERE
    },
    Format {
        name: MEMORY,
        rows: RowKind::VmFacts,
        required: "vm; size; overhead; consumed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (MemoryReservation, "reservation"),
            (MemoryInUse, "consumed"),
            (Detail, "ballooned"),
            (Detail, "swapped"),
            (Power, "powerstate"),
            (Template, "template"),
            (CurrentHost, "host"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: VMS,
        rows: RowKind::Vms,
        required: "vm; powerstate; template, srmplaceholder, configstatus, vmuuid, visdkserver; cpus; memory",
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
            VCENTER,
            (CurrentHost, "host"),
            (Path, "path"),
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: USB_DEVICES,
        rows: RowKind::VmFacts,
        required: "vm; devicenode; family; speed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
            (Detail, "connected"),
        ],
        ..VSPHERE
    },
    Format {
        name: DISKS,
        rows: RowKind::Devices,
        required: "vm; path, diskpath; diskmode",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
            (Path, "diskpath, path"),
            (Detail, "raw, sharedbus"),
        ],
        ..VSPHERE
    },
    Format {
        name: CD_DRIVES,
        rows: RowKind::Devices,
        required: "vm; startsconnected; devicetype",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
            (Path, "devicetype"),
            (Enabled, "connected, startsconnected"),
        ],
        ..VSPHERE
    },
    Format {
        name: ADAPTERS,
        rows: RowKind::Devices,
        required: "vm; network; switch",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
            (Enabled, "connected, startsconnected"),
            (Detail, "network, switch"),
        ],
        ..VSPHERE
    },
    Format {
        name: PORT_GROUPS,
        rows: RowKind::Devices,
        required: "host; switch; portgroup",
        reads: &[(CurrentHost, "host"), VCENTER, (Detail, "portgroup, switch")],
        ..VSPHERE
    },
    Format {
        name: SWITCHES,
        rows: RowKind::Devices,
        required: "switch; hostmembers",
        reads: &[(Name, "switch"), (Members, "hostmembers"), VCENTER],
        ..VSPHERE
    },
    Format {
        name: NICS,
        rows: RowKind::Devices,
        required: "host; speed; networkdevice",
        reads: &[(CurrentHost, "host"), VCENTER, (Detail, "speed, switch")],
        ..VSPHERE
    },
    Format {
        name: KERNEL_PORTS,
        rows: RowKind::Devices,
        required: "host; portgroup; device; ipaddress",
        reads: &[(CurrentHost, "host"), VCENTER, (Detail, "portgroup")],
        ..VSPHERE
    },
    Format {
        name: DISTRIBUTED_PORTS,
        rows: RowKind::Devices,
        required: "port; switch; activeuplink",
        reads: &[VCENTER, (Detail, "port, switch")],
        ..VSPHERE
    },
    Format {
        name: DATASTORES,
        rows: RowKind::Storage,
        required: "name; hosts; accessible; capacity",
        reads: &[(Name, "name"), (HostCount, "hosts"), (Detail, "type, accessible, free"), VCENTER],
        ..VSPHERE
    },
    Format {
        name: "RVTools vInfo, old titles",
        rows: RowKind::Vms,
        required: "vinfovmname; vinfomemory",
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
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vHost",
        rows: RowKind::Hosts,
        required: "host; memory; cores; corespercpu",
        reads: &[
            (Name, "host"),
            (Memory, "memory"),
            (Cores, "cores"),
            (Clock, "speed"),
            (FaultDomain, "vsanfaultdomainname"),
            (Maintenance, "inmaintenancemode"),
            (Processor, "maxevc, cpumodel"),
            (SeenProcessor, "currentevc"),
            (Detail, "htactive"),
            (MemoryTiering, "memorytieringtype"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: "RVTools vHost, old titles",
        rows: RowKind::Hosts,
        required: "vhostname; vhostmemorysize, vhostmemory",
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
            (Detail, "vhosthtactive"),
            (MemoryTiering, "vhostmemorytieringtype"),
            (Cluster, "vhostcluster"),
            (Datacenter, "vhostdatacenter"),
            (Source, "vhostvisdkserver"),
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vCluster",
        rows: RowKind::Clusters,
        required: "name; numhosts; haenabled; failoverlevel",
        reads: &[
            (Name, "name"),
            (HaEnabled, "haenabled"),
            (HostCount, "numhosts"),
            (Detail, "hostmonitoring"),
            (Priority, "restartpriority"),
            (Detail, "numeffectivehosts"),
            (Detail, "totalmemory"),
            (Detail, "effectivememory"),
            (Detail, "drsenabled"),
            (Detail, "drsdefaultvmbehavior"),
            (AdmissionControl, "admissioncontrolenabled"),
            (FailoverLevel, "failoverlevel"),
            VCENTER,
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: METADATA,
        rows: RowKind::Devices,
        required: "xlsxcreationdatetime",
        reads: &[(Detail, "xlsxcreationdatetime"), (Source, "server")],
        ..Format::ANY
    },
    Format {
        name: "Live Optics ESX Hosts",
        rows: RowKind::Hosts,
        required: "hostname; cpucores; memory; guestvmcount",
        reads: &[
            (Name, "hostname"),
            (Memory, "memory"),
            (Cores, "cpucores"),
            (Threads, "cputhreads"),
            (Clock, "cpuclockspeed"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
        ],
        memory_unit: "kib",
        ..VSPHERE
    },
    Format {
        name: HOST_PERFORMANCE,
        rows: RowKind::Devices,
        required: "host; averagecpu; peakcpu",
        reads: &[(Name, "host"), (Detail, "peakcpu")],
        ..Format::ANY
    },
    Format {
        name: VM_PERFORMANCE,
        rows: RowKind::Devices,
        required: "vmname; averagevcpu; peakvcpu",
        reads: &[
            (Name, "vmname"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            (Detail, "peakvcpu"),
        ],
        ..Format::ANY
    },
    Format {
        name: "Live Optics VMs",
        rows: RowKind::Vms,
        required: "vmname; virtualcpu; provisionedmemory",
        reads: &[
            (Name, "vmname"),
            (Memory, "provisionedmemory"),
            (MemoryInUse, "consumedmemory"),
            (Vcpus, "virtualcpu"),
            (Disk, "virtualdisksize, guestvmdiskcapacity"),
            (DiskUsed, "virtualdiskused, guestvmdiskused"),
            (Power, "powerstate"),
            (Template, "template"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
            (CurrentHost, "host"),
        ],
        memory_unit: "mib",
        ..VSPHERE
    },
];
