//! Export formats of RVTools and of Live Optics for VMware.
//!
//! Sources: an export of RVTools 4.7 (column headers since 3.0, and the older ones prefixed with
//! the sheet name); wvcollenburg/sizer `app/liveoptics.py`.

mod access;
mod network;
mod rules;
mod storage;

use std::collections::BTreeMap;

use super::{Format, Vendor};
use crate::cells::cpu_load;
use crate::cells::mapped_table::MappedTable;
use crate::headers::columns::Column::{self, *};
use crate::headers::header_row::RowKind;
use crate::host_evidence::CpuLoad;
use crate::inventory::{Inventory, short_name};
use crate::model::{CheckKind, ImportNote, PlatformId};

const VMS: &str = "RVTools vInfo";
const DATASTORES: &str = "RVTools vDatastore";
const DISKS: &str = "RVTools vDisk";
const CD_DRIVES: &str = "RVTools vCD";
const ADAPTERS: &str = "RVTools vNetwork";
const PORT_GROUPS: &str = "RVTools vPort";
const SWITCHES: &str = "RVTools dvSwitch";
const HOST_PERFORMANCE: &str = "Live Optics ESX Performance";
const VM_PERFORMANCE: &str = "Live Optics VM Performance";
const VCPUS: &str = "RVTools vCPU";
const NICS: &str = "RVTools vNIC";

/// The column that identifies the vCenter server, with its possible headers.
const VCENTER: (Column, &str) = (Source, "visdkserver, vcenter, vcenterserver, vcentername");

const VSPHERE: Format = Format::for_platform(PlatformId::Vsphere8);

pub(super) const VENDOR: Vendor = Vendor {
    finish,
    ..Vendor::new("RVTools and Live Optics", FORMATS)
};

/// The recognized sheets. `finish` relies on the Live Optics formats coming last.
const FORMATS: &[Format] = &[
    Format {
        name: VCPUS,
        rows: RowKind::VmFacts,
        required: "vm; sockets; coresp/s; reservation",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (CpuReservation, "reservation"),
            (Detail, "overall"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
        ],
        ..VSPHERE
    },
    Format {
        name: "RVTools vMemory",
        rows: RowKind::VmFacts,
        required: "vm; size; overhead; consumed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (MemoryReservation, "reservation"),
            (MemoryInUse, "consumed"),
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
        name: "RVTools vUSB",
        rows: RowKind::VmFacts,
        required: "vm; devicenode; family; speed",
        reads: &[
            (Id, "vmid"),
            (Name, "vm"),
            (Cluster, "cluster"),
            (Datacenter, "datacenter"),
            VCENTER,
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
            (Detail, "raw"),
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
        reads: &[
            (CurrentHost, "host"),
            VCENTER,
            (Detail, "portgroup, switch"),
        ],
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
        reads: &[(CurrentHost, "host"), VCENTER, (Detail, "speed")],
        ..VSPHERE
    },
    Format {
        name: DATASTORES,
        rows: RowKind::Storage,
        required: "name; hosts; accessible; capacity",
        reads: &[
            (Name, "name"),
            (HostCount, "hosts"),
            (Detail, "type, accessible"),
            VCENTER,
        ],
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
            (AdmissionControl, "admissioncontrolenabled"),
            (FailoverLevel, "failoverlevel"),
            VCENTER,
        ],
        memory_unit: "mib",
        ..VSPHERE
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
            (MemoryInUse, "consumedmemory, usedmemoryactive"),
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

/// Applies CPU loads, DRS rules, datastores and networks once all hosts and VMs have been read.
fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let first_live_optics = FORMATS
        .iter()
        .position(|format| format.name.starts_with("Live Optics"));
    let (rvtools_formats, live_optics_formats) =
        FORMATS.split_at(first_live_optics.unwrap_or_default());
    super::note_no_rules(inventory, tables, live_optics_formats);
    // The column names each VM's rules. Those that no other table describes are reported as unread.
    for table in tables
        .iter()
        .filter(|table| super::has_format(table, rvtools_formats))
    {
        if table.header.has_key("clusterrules, clusterrulenames") {
            inventory.add_note_for_table(table, &ImportNote::read(CheckKind::Rules));
        }
    }
    read_host_peaks(inventory, tables);
    read_vm_loads(inventory, tables);
    rules::rebuild(inventory, tables);
    storage::apply(inventory, tables);
    network::apply_port_groups(inventory, tables);
    network::limit_link_speed(inventory, tables);
}

/// Gives each VM its CPU load. RVTools has a snapshot in MHz, and Live Optics a peak in GHz.
fn read_vm_loads(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for table in tables {
        let (key, unit, mhz_per_unit) = match table.format {
            VCPUS => ("overall", "", 1.0),
            VM_PERFORMANCE => ("peakvcpu", "ghz", 1000.0),
            _ => continue,
        };
        for column in table
            .header
            .indexes_where(|header| header.key == key && header.unit == unit)
        {
            inventory.edit_vms(table.entries(), |entry, record| {
                let load = entry.parse_decimal(entry.cell(column));
                cpu_load::set_vm_load(&mut record.vm, load.map(|load| load * mhz_per_unit));
            });
        }
    }
}

/// Gives each host its peak CPU load from Live Optics.
fn read_host_peaks(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    for table in tables
        .iter()
        .filter(|table| table.format == HOST_PERFORMANCE)
    {
        let load_columns = table.header.indexes_where(cpu_load::is_load_column);
        let mut rows_by_host: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for entry in table.entries() {
            rows_by_host
                .entry(short_name(&entry.text_or_empty(Name)))
                .or_default()
                .push(entry);
        }
        for record in &mut inventory.hosts {
            for entry in rows_by_host
                .get(&short_name(&record.host.name))
                .into_iter()
                .flatten()
            {
                let peak = load_columns
                    .iter()
                    .find_map(|&column| CpuLoad::read(entry, column, &record.host));
                record.cpu_load = record.cpu_load.max(peak);
            }
        }
    }
}
