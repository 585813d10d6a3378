//! Joins supplementary tables to the hosts and VMs in the inventory.
//!
//! A supplementary table adds values, such as HA states or fault domains, to existing records and
//! creates none. VMs match by ID or name. Hosts match by name without the domain.

use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::PlatformId;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::records;
use crate::cells::vm_names::{cluster_key, find_vm_index, source_key, vm_id};
use crate::cluster::ClusterName;
use crate::facts::{Issue, Origin};
use crate::headers::columns::{Column, POWER_COLUMNS};
use crate::headers::header_row::RowKind;
use crate::inventory::{HostRecord, Inventory, VmLookup, VmRecord, short_name};
use crate::problems::PlanPart;
use crate::progress::RowProgress;
use crate::report::list_names;

const NONMEMBER: Issue = Issue {
    code: code::DOUBTFUL_HOST,
    note: None,
    text: (
        "host is not among the nodes of the cluster, but is counted",
        "hosts are not among the nodes of the cluster, but are counted",
    ),
    action: "Remove hosts that are not members from the list.",
};

impl Entry<'_> {
    /// The index of the VM that the row is about.
    pub(crate) fn find_vm(&self, vm_indices: &VmLookup) -> Option<u32> {
        let mut cluster = records::cluster_name(self);
        if cluster.name.is_empty() {
            cluster.name.clone_from(&self.table().cluster);
        }
        find_vm_index(vm_indices, &cluster, &vm_id(self), self.vm_name())
    }

    /// The name of the row's VM, without the words that a failover cluster adds to its resource, or
    /// SCVMM to its group.
    pub(super) fn vm_name(&self) -> &str {
        let name = self.text(Column::Name).unwrap_or_default();
        let in_scvmm_group = || Some(name.strip_prefix("SCVMM ")?.rsplit_once(" Resources")?.0);
        name.strip_prefix("Virtual Machine ").or_else(in_scvmm_group).unwrap_or(name)
    }

    /// Whether a row of a supplementary table is a group of a Windows failover cluster.
    pub(super) fn is_cluster_group(&self) -> bool {
        self.table().has(Column::HaState)
    }

    /// Whether a row of a supplementary table is about a VM. Failover cluster groups also include
    /// disks, witnesses and other roles.
    pub(super) fn is_about_vm(&self) -> bool {
        /// The type of a VM's group, as a number and as a name.
        const VM_GROUP_TYPES: [&str; 2] = ["111", "VirtualMachine"];
        !self.is_cluster_group()
            || self.text(Column::GroupKind).is_some_and(|kind| VM_GROUP_TYPES.contains(&kind))
    }
}

impl Inventory {
    pub(crate) fn join_vms<'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'l>>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        let mut vm_indices = None;
        for table in tables {
            let vm_indices = vm_indices.get_or_insert_with(|| self.index_vms());
            self.join_vm_table(table, vm_indices, steps);
        }
    }

    pub(crate) fn join_hosts<'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'l>>,
        steps: &mut RowProgress<'_, '_>,
    ) {
        tables.for_each(|table| self.join_host_table(table, steps));
    }

    /// In a report about Proxmox VE, a guest with an empty HA state is outside HA.
    pub(crate) fn read_empty_ha_states<'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'l>>,
    ) {
        if self.named_platform == Some(PlatformId::Proxmox) {
            // An empty format name means a generic table.
            let reports =
                tables.filter(|table| table.format.is_empty() && table.header.has_key("hastate"));
            let unprotected = reports
                .flat_map(MappedTable::entries)
                .filter(|entry| entry.field("hastate").is_none());
            self.edit_vms(unprotected, |_, record| record.vm.highly_available = false);
        }
    }

    /// Calls `edit` for each row that is about a VM of the inventory.
    pub(crate) fn edit_vms<'l>(
        &mut self,
        rows: impl Iterator<Item = Entry<'l>>,
        mut edit: impl FnMut(&Entry<'l>, &mut VmRecord),
    ) {
        let mut vm_indices = None;
        for entry in rows {
            let index = entry.find_vm(vm_indices.get_or_insert_with(|| self.index_vms()));
            if let Some(record) = index.and_then(|index| self.vms.get_mut(index as usize)) {
                edit(&entry, record);
            }
        }
    }

    /// Adds each row's values to the matching VM, and reports rows without a match.
    fn join_vm_table(
        &mut self,
        table: &MappedTable<'_>,
        vm_indices: &VmLookup,
        steps: &mut RowProgress<'_, '_>,
    ) {
        let (mut non_vm_rows, mut type_name_cells) = (0, 0_u64);
        let mut unlisted: BTreeMap<ClusterName, Vec<String>> = BTreeMap::new();
        let mut vm_tables = self.mappings.iter().filter(|table| table.kind == RowKind::Vms);
        let has_power = vm_tables
            .any(|table| POWER_COLUMNS.iter().any(|column| table.columns.contains(column)));
        for entry in table.entries() {
            steps.advance();
            // PowerShell's CSV export writes the type name of a list instead of its items.
            type_name_cells +=
                u64::from(entry.text_or_empty(Column::AntiAffinity).starts_with("System."));
            let index = entry.find_vm(vm_indices);
            let record = index.and_then(|index| self.vms.get_mut(index as usize));
            match record {
                None if self.unread_vms.contains(&entry.text_or_empty(Column::Name)) => {}
                // `find_unlisted_vms` records these.
                None if entry.shows_running_vm() => {}
                None if entry.is_about_vm() => {
                    let names = unlisted.entry(records::cluster_name(&entry)).or_default();
                    names.push(entry.text_or_empty(Column::Name));
                }
                None => non_vm_rows += 1,
                Some(_) => {}
            }
            if let Some(record) = record
                && let Err(problem) = records::add_to_vm(record, &entry, has_power)
            {
                let mark = self.problems.mark();
                self.problems.push_row(problem, None);
                self.problems.attribute_to_row(mark, || (record.vm.name.clone(), record.origin()));
                self.problems.attribute_to_part(mark, PlanPart::Vms);
            }
        }
        self.record_ignored_rows(table.location(), non_vm_rows);
        self.warn_about_vm_join(table, unlisted, type_name_cells);
    }

    /// Reports the names that match no VM (`unlisted`), unless there are no VMs at all, and the
    /// number of anti-affinity cells that contain only a type name.
    fn warn_about_vm_join(
        &mut self,
        table: &MappedTable<'_>,
        unlisted: BTreeMap<ClusterName, Vec<String>>,
        type_name_cells: u64,
    ) {
        for (cluster, names) in unlisted.into_iter().filter(|_| !self.vms.is_empty()) {
            let rows = counted(names.len() as u64, "row is", "rows are");
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            let cause = format!(
                "{}{rows} skipped for lack of a match in the VM table: {}.",
                table.message_prefix(),
                list_names(&names)
            );
            let action = "Also import the table that lists these VMs.";
            let problem = Problem::warning(code::LEFT_OUT_ROWS, Place::Text, cause, action);
            self.problems.push_for(Origin { cluster, ..table.origin() }, problem, None);
        }
        if type_name_cells > 0 {
            let cells = counted(type_name_cells, "cell contains", "cells contain");
            self.problems.warn_input(
                code::UNREADABLE_CELL,
                format!("{cells} a PowerShell type name (System.…) instead of a list of names."),
                "Export as JSON to import the anti-affinity rules.",
            );
        }
    }

    /// Indexes the VMs by name and by ID. Each key is also stored with its cluster, because names
    /// and IDs can repeat across clusters.
    ///
    /// An ID has the prefix `id `. The first VM wins a repeated name, and the last a repeated ID.
    pub(crate) fn index_vms(&self) -> VmLookup {
        let mut vm_indices = VmLookup::default();
        for (index, record) in (0..).zip(&self.vms) {
            let name = &record.vm.name;
            vm_indices.entry(name.clone()).or_insert(index);
            let in_cluster = cluster_key(&record.cluster, name);
            vm_indices.entry(in_cluster).or_insert(index);
            if !record.id.is_empty() {
                let id = format!("id {}", record.id);
                vm_indices.insert(cluster_key(&record.cluster, &id), index);
                vm_indices.insert(id, index);
                vm_indices.insert(source_key(&record.cluster, &record.id), index);
            }
        }
        vm_indices
    }

    /// Adds each row's values to the first host with that short name, and reports unknown nodes.
    fn join_host_table(&mut self, table: &MappedTable<'_>, steps: &mut RowProgress<'_, '_>) {
        let mut host_indices: Lookup<String, u32> = Lookup::default();
        for (index, record) in (0..).zip(&self.hosts) {
            host_indices.entry(short_name(&record.host.name)).or_insert(index);
        }
        let (mut missing, mut in_several_domains) = (Vec::new(), Vec::new());
        for entry in table.entries() {
            steps.advance();
            let name = entry.text_or_empty(Column::Name);
            let index = host_indices.get(&short_name(&name));
            let Some(record) = index.and_then(|&index| self.hosts.get_mut(index as usize)) else {
                // Fault domain tables also list racks and sites, which are not missing hosts.
                if table.has_node_states() && !self.hosts.is_empty() {
                    missing.push(name);
                }
                continue;
            };
            let mark = self.problems.mark();
            // The result is whether the row names several levels of fault domains.
            if records::add_to_host(record, &entry, &mut self.problems) {
                in_several_domains.push(name);
            }
            self.problems.attribute_to_row(mark, || (record.host.name.clone(), record.origin()));
            self.problems.attribute_to_part(mark, PlanPart::Hosts);
        }
        self.warn_about_nodes(&missing, &in_several_domains);
    }

    /// Flags hosts that are missing from their cluster's node table.
    pub(crate) fn flag_nonmembers<'l, 'a: 'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'a>>,
    ) {
        let nodes = tables.filter(|table| table.has_node_states());
        let nodes = nodes.flat_map(MappedTable::entries);
        let nodes = nodes.map(|entry| short_name(&entry.text_or_empty(Column::Name)));
        let nodes: Interner<String> = nodes.collect();
        let is_node = |host: &&HostRecord| nodes.contains(&short_name(&host.host.name));
        let members = self.hosts.iter().filter(is_node);
        let clusters: Interner<ClusterName> =
            members.map(|host| host.cluster.normalized()).collect();
        for host in &mut self.hosts {
            let cluster_has_node_table = clusters.contains(&host.cluster.normalized());
            if !is_node(&&*host)
                && cluster_has_node_table
                && host.host.count == 1
                && !host.is_name_only
            {
                host.flag(&NONMEMBER, "");
            }
        }
    }

    fn warn_about_nodes(&mut self, missing: &[String], in_several_domains: &[String]) {
        let names =
            |hosts: &[String]| list_names(&hosts.iter().map(String::as_str).collect::<Vec<_>>());
        if !missing.is_empty() {
            self.problems.warn_input(
                code::UNLISTED_NODE,
                format!(
                    "These cluster nodes are left out, because no table specifies their \
                     memory: {}.",
                    names(missing)
                ),
                "Also import the output of Get-VMHost for these nodes, or include them by name \
                 in the web app.",
            );
        }
        if !in_several_domains.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_DOMAINS,
                format!(
                    "These hosts are in several fault domains: {}. The smallest is used, in \
                     the order chassis, rack, site.",
                    names(in_several_domains)
                ),
                "To assess the failure of a larger fault domain, enter it for these hosts.",
            );
        }
    }
}
