//! Checks that other hosts reach each VM's configuration file, disks and ISO images.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{AccessKind, CheckKind, NoteResult, StorageKind};
use headroom_model::update::Guess;

use super::access::{ClusterHosts, is_connected};
use super::datastores::{Datastore, Datastores, datastore_of, mebibytes};
use super::shared_datastores;
use crate::cells::mapped_table::MappedTable;
use crate::devices::Device;
use crate::facts::{FreeSpace, Issue, LOCAL_DISKS, Origin, remove_vsan_copies};
use crate::formats::rvtools::{CD_DRIVES, DATASTORES, DISKS, VMS};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, RestartSetting, VmRecord};
use crate::values::states;
use crate::vendors::rows;

const SHARED_BUS: &str = "SCSI bus sharing";

const MOUNTED_ON_ONE_HOST: Issue = Issue {
    code: code::LOCAL_STORAGE,
    note: Some((CheckKind::Storage, NoteResult::Failed)),
    text: (
        "VM cannot restart until you mount its datastore on another host of the cluster or move its files",
        "VMs cannot restart until you mount their datastores on another host of the cluster or move their files",
    ),
    action: "Export again after the change.",
};

const PARTLY_MOUNTED: Issue = Issue {
    code: code::LOST_MEANING,
    note: None,
    text: (
        "VM is on a datastore that only some hosts mount, and can restart only on those",
        "VMs are on datastores that only some hosts mount, and can restart only on those",
    ),
    action: "Mount the datastore on all hosts of the cluster.",
};

const INACCESSIBLE: Issue = Issue {
    code: code::LOCAL_STORAGE,
    note: None,
    text: ("VM is on an inaccessible datastore", "VMs are on inaccessible datastores"),
    action: "Restore access to the datastore, then export again.",
};

const RAW_DISK: Issue = Issue {
    code: code::NEEDS_INSPECTION,
    note: Some((CheckKind::Storage, NoteResult::NotExported)),
    text: (
        "VM has a raw device mapping, and the export does not show which hosts reach its LUN",
        "VMs have raw device mappings, and the export does not show which hosts reach their LUNs",
    ),
    action: "Check that the LUN is presented to all hosts of the cluster.",
};

/// Removes the copies from the space of each VM on vSAN. There, `Provisioned MiB` and `In Use MiB`
/// appear to include the redundant copies, which the storage model adds again.
fn correct_vsan_disks(
    inventory: &mut Inventory,
    tables: &[MappedTable<'_>],
    datastores: &Datastores,
) {
    if !datastores.values().flatten().any(|datastore| datastore.is_vsan) {
        return;
    }
    inventory.edit_vms(rows(tables, VMS), |entry, record| {
        let mut candidates = datastores.get(&record.datastore).into_iter().flatten();
        let is_on_vsan =
            candidates.any(|datastore| datastore.is_vsan && datastore.access.applies_to(record));
        if let Some(capacity) = mebibytes(entry, "totaldiskcapacity")
            .filter(|capacity| is_on_vsan && capacity.bytes() > 0)
        {
            remove_vsan_copies(&mut record.vm, capacity);
        }
    });
}

/// Restricts each VM to the hosts that mount its datastores, and records which clusters use vSAN.
pub(super) fn apply(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let mut datastores: Datastores = BTreeMap::new();
    for entry in rows(tables, DATASTORES) {
        datastores
            .entry(entry.text_or_empty(Column::Name))
            .or_default()
            .push(Datastore::new(&entry));
    }
    correct_vsan_disks(inventory, tables, &datastores);
    let cluster_hosts = ClusterHosts::new(inventory);
    record_free_space(inventory, &cluster_hosts, &datastores);
    shared_datastores::record(inventory, tables, &datastores);
    let mut vsan_clusters = BTreeSet::new();
    let mut require = |record: &mut VmRecord, name: &str, kind: AccessKind| {
        let mut candidates = datastores.get(name).into_iter().flatten();
        let Some(datastore) = candidates.find(|datastore| datastore.access.applies_to(record))
        else {
            return;
        };
        if datastore.is_vsan {
            vsan_clusters.insert(record.origin());
        }
        if record.is_bound_by_design() {
            return;
        }
        if !datastore.is_accessible {
            record.flag(&INACCESSIBLE, name);
        } else if kind == AccessKind::Image
            && (datastore.is_local || cluster_hosts.has_one_with(record, &datastore.access))
        {
            record.add_device(Device::ImageOnHost, name);
        } else if datastore.is_local {
            record.bind_to_host(&LOCAL_DISKS, kind, name);
        } else {
            cluster_hosts.restrict_vm(
                record,
                kind,
                name,
                &datastore.access,
                [&MOUNTED_ON_ONE_HOST, &PARTLY_MOUNTED],
            );
        }
    };
    for record in &mut inventory.vms {
        require(record, &record.datastore.clone(), AccessKind::Datastore);
    }
    if tables.iter().any(|table| table.format == DISKS && table.header.has_key("sharedbus")) {
        inventory.device_columns.push(SHARED_BUS);
    }
    let images = rows(tables, CD_DRIVES).filter(is_connected);
    inventory.edit_vms(rows(tables, DISKS).chain(images), |entry, record| {
        let is_drive = entry.table().format == CD_DRIVES;
        if let Some(name) = datastore_of(entry) {
            if name != record.datastore {
                require(
                    record,
                    &name,
                    if is_drive { AccessKind::Image } else { AccessKind::Datastore },
                );
            }
        } else if is_drive && entry.field("connected").map(states::parse_bool) == Some(Ok(true)) {
            record.add_device(Device::Drive, entry.field("devicenode").unwrap_or("the drive"));
        }
        if entry.field("sharedbus") == Some("virtualSharing") {
            record.add_device(Device::Passthrough, SHARED_BUS);
        }
        if (record.vm.highly_available || record.restart == RestartSetting::Disabled)
            && entry.field("raw").map(states::parse_bool) == Some(Ok(true))
        {
            record.flag(&RAW_DISK, "");
        }
    });
    for origin in vsan_clusters {
        inventory.add_guesses(origin.clone(), |_| vec![Guess::Storage(StorageKind::VsanOriginal)]);
        let problem = Problem::warning(
            code::LOST_MEANING,
            Place::Field("storage.kind"),
            "The cluster uses vSAN. The export has no storage policy, so the default is assumed."
                .to_owned(),
            "Enter the vSAN architecture and the policy under storage.",
        );
        inventory.problems.push_for(origin, problem, None);
    }
}

/// Gives each cluster the free space of the datastores that several of its hosts mount.
fn record_free_space(
    inventory: &mut Inventory,
    cluster_hosts: &ClusterHosts,
    datastores: &Datastores,
) {
    let mut by_cluster: BTreeMap<Origin, FreeSpace> = BTreeMap::new();
    let mut sharing = BTreeSet::new();
    for datastore in datastores.values().flatten() {
        let Some(free) = datastore.free.filter(|_| datastore.is_accessible) else {
            continue;
        };
        let origins = cluster_hosts.sharing(&datastore.access);
        if origins.len() > 1 {
            sharing.extend(origins.iter().cloned());
        }
        for origin in origins {
            by_cluster.entry(origin).or_default().add_datastore(free, datastore.is_vsan);
        }
    }
    for (origin, free) in by_cluster {
        inventory.add_fact(origin, move |plan| free.apply(plan));
    }
    for origin in sharing {
        let problem = Problem::warning(
            code::SHARED_DATASTORE,
            Place::Plan,
            "Another cluster counts the free space of some datastores too.".to_owned(),
            "Do not add up their headrooms.",
        );
        inventory.problems.push_for(origin, problem, Some((CheckKind::Storage, NoteResult::Read)));
    }
}
