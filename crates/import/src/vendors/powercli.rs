//! PowerCLI cmdlets.
//!
//! Source: Broadcom's PowerCLI reference.

use std::collections::BTreeMap;

use super::gaps::{self, Gap};
use super::{Format, Vendor, rows};
use crate::cells::mapped_table::MappedTable;
use crate::headers::columns::Column::*;
use crate::headers::header_row::RowKind;
use crate::inventory::Inventory;
use crate::model::{CheckKind, PlatformId};
use crate::transforms::rules::UNSUPPORTED;
use crate::values::{self, states};

const VSPHERE: Format = Format::for_platform(PlatformId::Vsphere8);

const GAPS: [Gap; 2] = [
    (
        CheckKind::Ha,
        &["a cluster of PowerCLI"],
        "whether HA is enabled",
    ),
    gaps::STORAGE,
];

fn finish(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    gaps::add_notes(
        inventory,
        tables,
        &["Get-VM of PowerCLI"],
        &GAPS,
        "vsphere-powercli.ps1",
    );
    flag_ambiguous_members(inventory, tables);
}

/// Drops and flags VM-to-host rules for VMs that share a name, because the rule could refer to any
/// of them.
fn flag_ambiguous_members(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    // Maps each member name to its rule and the number of VMs with that name.
    let mut rules = BTreeMap::new();
    for entry in rows(tables, "Get-DrsVMHostRule of PowerCLI") {
        if entry.text(Enabled).map(states::parse_bool) != Some(Ok(false)) {
            let members = values::split_names(&entry.text_or_empty(Members)).into_iter();
            rules.extend(members.map(|member| (member, (entry.text_or_empty(Name), 0))));
        }
    }
    for record in &inventory.vms {
        if let Some((_, count)) = rules.get_mut(&record.vm.name) {
            *count += 1;
        }
    }
    for record in &mut inventory.vms {
        if let Some((rule, 2..)) = rules.get(&record.vm.name) {
            record.vm.possible_owners.clear();
            record.vm.preferred_owners.clear();
            record.flag(&UNSUPPORTED, rule);
        }
    }
}

pub(super) const VENDOR: Vendor = Vendor {
    finish,
    rules_source: "the output of vsphere-powercli.ps1",
    ..Vendor::new("PowerCLI", FORMATS)
};

const FORMATS: &[Format] = &[
    Format {
        name: "a cluster of PowerCLI",
        rows: RowKind::Clusters,
        required: "name; hafailoverlevel",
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
        memory_unit: "mib",
        ..VSPHERE
    },
    Format {
        name: "Get-VMHost of PowerCLI",
        rows: RowKind::Hosts,
        required: "name; numcpu; memorytotal",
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
        memory_unit: "gib",
        ..VSPHERE
    },
    Format {
        name: "Get-VM of PowerCLI",
        rows: RowKind::Vms,
        required: "name; powerstate; numcpu; memory",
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
        memory_unit: "gib",
        ..VSPHERE
    },
    Format {
        name: "Get-DrsRule of PowerCLI",
        rows: RowKind::Rules,
        required: "name; keeptogether; vms, vmids, vmid",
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
        required: "name; type; vms, vmgroupmember, vmgroup; \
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
];
