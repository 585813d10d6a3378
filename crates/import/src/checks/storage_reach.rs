//! Detects VMs whose disks other hosts may be unable to reach.
//!
//! A VM can restart only on a host that reaches its disks. If only one host does, or all storage is
//! local, the inventory does not show whether replicas exist, so a warning is raised.

use std::collections::BTreeSet;

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{AccessKind, CheckKind};

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::facts::LOCAL_DISKS;
use crate::formats;
use crate::headers::column_header::folded;
use crate::headers::columns::Column;
use crate::headers::header_row::Recognized;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::{Inventory, VmRecord};
use crate::layout::split::Table;
use crate::readings::{Inquiry, Subject};
use crate::report::list_names;
use crate::values::{self, states};

const ALL_LOCAL: &str = "All VM storage is local, so a VM can restart only on a host with a replica \
                         of its disks. Capacity is calculated as if VMs could restart on any host.";

/// A summary of the storage tables, which shows whether storage is local or shared.
#[derive(Default)]
struct StorageAccess {
    /// For each datastore name, its instances as (vCenter, whether only one host reaches it).
    datastores: Lookup<String, Vec<(String, bool)>>,
    /// The nodes that have local storage for VM disks.
    nodes_with_local_storage: Interner<String>,
    /// Whether any storage for VM disks is shared.
    any_is_shared: bool,
}

impl StorageAccess {
    fn add(&mut self, entry: &Entry<'_>) {
        if let Some(hosts) = entry.text(Column::HostCount) {
            let instances = self.datastores.entry(entry.text_or_empty(Column::Name)).or_default();
            instances.push((
                entry.text_or_empty(Column::Source),
                values::parse_count_cell(hosts) == Ok(1),
            ));
        }
        let content = entry.text(Column::Content);
        let stores_disks =
            content.is_none_or(|content| content.contains("images") || content.contains("rootdir"));
        match entry.text(Column::Shared).map(states::parse_bool) {
            Some(Ok(true)) if stores_disks => self.any_is_shared = true,
            Some(Ok(false)) if stores_disks => {
                self.nodes_with_local_storage.insert(entry.text_or_empty(Column::CurrentHost));
            }
            _ => {}
        }
    }

    /// Whether there are several datastores or nodes with storage, and none is shared.
    fn all_local(&self) -> bool {
        let mut instances = self.datastores.values().flatten();
        let has_shared = self.any_is_shared || instances.any(|(_, is_local)| !is_local);
        !has_shared && self.datastores.len().max(self.nodes_with_local_storage.len()) > 1
    }

    /// Whether the VM is on a datastore that only one host reaches. Ignores VMs that are bound to
    /// their host by design.
    fn binds_to_host(&self, vm: &VmRecord) -> bool {
        let storage = self.datastores.get(&vm.datastore);
        // Datastore names can repeat across datacenters, and a table may omit its vCenter.
        let source = &vm.cluster.source;
        let matches_source =
            |vcenter: &String| vcenter == source || vcenter.is_empty() || source.is_empty();
        let mut candidates =
            storage.into_iter().flatten().filter(|(vcenter, _)| matches_source(vcenter)).peekable();
        !vm.is_bound_by_design()
            && candidates.peek().is_some()
            && candidates.all(|(_, is_local)| *is_local)
    }
}

/// Whether a cell names local storage, such as “lokal”, “h1-local” or “local-lvm”.
pub(crate) fn indicates_local(cell: &str) -> bool {
    const LOCAL: &str = "local lokal lokale lokaler locale locaux das";
    const SHARED: &str = "san nas nfs iscsi shared ceph vsan replicated repliziert";
    let text = folded(cell);
    let mut words = text.split(|c: char| !c.is_alphanumeric());
    let is_shared = words.clone().any(|word| is_one_of(word, SHARED));
    words.any(|word| is_one_of(word, LOCAL)) && !is_shared
}

/// Each storage column, with its cells that indicate local disks. A Windows path counts if other
/// paths in its column are on Cluster Shared Volumes and it is not.
fn local_disk_cells<'t>(table: &'t Table<'_>) -> Vec<(usize, BTreeSet<&'t str>)> {
    const STORAGE_HEADERS: &str =
        "datastore storage speicherort ablage lun volume pfad path stockage almacenamiento";
    const SHARED: &str = "clusterstorage";
    let indexes = table
        .header
        .indexes_where(|header| header.unit.is_empty() && header.has_part(STORAGE_HEADERS));
    let cells = |index: usize| table.rows.iter().map(move |row| row.cell(index).trim());
    let is_shared = |cell: &str| cell.to_lowercase().contains(SHARED);
    let local = indexes.into_iter().map(|index| {
        let has_shared = cells(index).any(is_shared);
        let local = cells(index).filter(move |cell| {
            let is_path = cell.get(1..3) == Some(":\\");
            indicates_local(cell) || has_shared && is_path && !is_shared(cell)
        });
        (index, local.collect())
    });
    local.collect()
}

impl Inventory {
    /// Asks about the columns of generic tables that mark disks as local.
    pub(crate) fn local_disks(&self, tables: &[Table<'_>]) -> Vec<Inquiry> {
        let generic_tables = tables.iter().filter(|table| {
            let is_recognized = matches!(table.recognized(), Recognized::As(_));
            is_recognized && formats::matching_formats(&table.header).is_empty()
        });
        let mut inquiries = Vec::new();
        for table in generic_tables.filter(|_| !self.vms.is_empty()) {
            let columns =
                local_disk_cells(table).into_iter().filter(|(_, cells)| !cells.is_empty());
            inquiries.extend(columns.map(|(index, cells)| {
                let place = table.place(index);
                let cause = format!(
                    "A column marks disks as local ({}). VMs with local disks cannot restart on \
                     another host, but are counted as if they could. {}",
                    list_names(&Vec::from_iter(cells)),
                    place.see_column()
                );
                Inquiry {
                    name: place.name,
                    subject: Subject::LocalDisks,
                    code: code::LOCAL_STORAGE,
                    cause,
                    correction: "If VMs have such disks, move them to shared storage, or enter the \
                                 hosts that have a replica.",
                }
            }));
        }
        inquiries
    }

    /// Flags VMs whose disks only one host can reach, and binds them to that host.
    pub(crate) fn flag_local_storage<'l, 'a: 'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'a>>,
    ) {
        let mut access = StorageAccess::default();
        for entry in tables.flat_map(MappedTable::entries) {
            access.add(&entry);
        }
        let mut any_is_bound = false;
        for record in self.vms.iter_mut().filter(|record| access.binds_to_host(record)) {
            any_is_bound = true;
            record.bind_to_host(&LOCAL_DISKS, AccessKind::Datastore, &record.datastore.clone());
        }
        if access.any_is_shared {
            self.rechecked.push((CheckKind::Storage, ALL_LOCAL.to_owned()));
        }
        let all_are_local = access.all_local() && !self.vms.is_empty() && self.hosts.len() > 1;
        if !any_is_bound && all_are_local {
            self.problems.warn_input(code::LOCAL_STORAGE, ALL_LOCAL.to_owned(), LOCAL_DISKS.action);
        }
    }
}
