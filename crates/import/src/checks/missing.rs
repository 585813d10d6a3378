//! Detects missing tables that leave an inventory incomplete.
//!
//! Cloud platforms size a VM by a flavor that another table defines. Proxmox VE lists the guests of one
//! node at a time.

use std::collections::BTreeSet;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::base::words::counted;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{HostState, VmMemory};
use headroom_model::units::{DiskSpace, Memory};

use crate::cells::mapped_table::MappedTable;
use crate::facts::Origin;
use crate::formats;
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord};
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::report::list_names;
use crate::values;

impl Inventory {
    /// Sets the memory, vCPUs and disk of VMs that only name a flavor. Removes VMs whose flavor no
    /// table defines.
    pub(crate) fn resolve_flavors<'l, 'a: 'l>(
        &mut self,
        tables: impl Iterator<Item = &'l MappedTable<'a>>,
    ) {
        // (memory, vCPUs, disk) by flavor id and by flavor name.
        let mut flavors: Lookup<String, (Memory, u32, Option<DiskSpace>)> = Lookup::default();
        for entry in tables.flat_map(MappedTable::entries) {
            let memory = entry.nonzero_memory(Column::Memory).ok().flatten();
            let vcpus = entry.read(Column::Vcpus, values::parse_count_cell).ok().flatten();
            let disk = entry.disk(Column::Disk, &mut self.problems);
            for column in [Column::Id, Column::Name] {
                if let (Some(name), Some((memory, vcpus))) = (entry.text(column), memory.zip(vcpus))
                {
                    let size = (memory, vcpus, disk);
                    // Another cluster may have a flavor with the same name. The larger one is used.
                    let existing = flavors.entry(name.to_owned()).or_insert(size);
                    *existing = size.max(*existing);
                }
            }
        }
        let mut unknown_flavors = BTreeSet::new();
        let mut origins = Vec::new();
        self.vms.retain_mut(|record| {
            if !needs_flavor(record) {
                return true;
            }
            let mut names = record.flavor_names.iter();
            let size = names.find_map(|name| flavors.get(name));
            if let Some(&(memory, vcpus, disk)) = size {
                record.vm.disk = disk;
                record.vm.memory = VmMemory::Static(memory);
                record.vm.vcpus = vcpus;
                record.has_vcpus = true;
            } else {
                unknown_flavors.extend(record.flavor_names.last().cloned());
                origins.push(record.origin());
            }
            size.is_some()
        });
        if !origins.is_empty() {
            let names: Vec<&str> = unknown_flavors.iter().map(String::as_str).collect();
            self.report_unknown_flavors(origins, &names);
        }
    }

    /// Warns in each affected cluster, or fails the import if no VM remains.
    fn report_unknown_flavors(&mut self, mut origins: Vec<Origin>, names: &[&str]) {
        let problem = Problem::warning(
            code::INCOMPLETE,
            Place::Text,
            format!(
                "{} left out, because no table defines these sizes: {}.",
                counted(
                    origins.len() as u64,
                    "VM has only a flavor or instance type and is",
                    "VMs have only a flavor or instance type and are"
                ),
                list_names(names)
            ),
            "Also import the output of “openstack flavor list --all -f json” or “kubectl get \
             virtualmachineclusterinstancetypes,virtualmachineinstancetypes -A -o json”.",
        );
        if self.vms.is_empty() {
            self.problems.refuse(Problem { severity: Severity::Error, ..problem });
        } else {
            headroom_model::base::sorting::sort_by(&mut origins, Origin::cmp);
            origins.dedup();
            for origin in origins {
                self.problems.push_for(origin, problem.clone(), None);
            }
        }
    }

    /// Warns if there are fewer per-node guest tables than online nodes.
    pub(crate) fn check_nodes_without_guests(&self, tables: &[Table<'_>], problems: &mut Problems) {
        let per_node_tables = tables.iter().filter(|table| {
            let formats = formats::matching_formats(&table.header);
            let mut formats = formats.iter();
            formats.any(|format| format.lists_one_node()) && !table.header.has_key("node")
        });
        // Each node has separate tables for VMs and containers. Only the latter has a `type`
        // column.
        let (containers, vms): (Vec<_>, Vec<_>) =
            per_node_tables.partition(|table| table.header.has_key("type"));
        let covered_nodes = vms.len().max(containers.len());
        let hosts = self.hosts.iter().map(|record| &record.host);
        let nodes = hosts.filter(|host| host.state != HostState::Offline).count();
        if covered_nodes == 0 || covered_nodes >= nodes {
            return;
        }
        problems.warn_input(
            code::INCOMPLETE,
            format!(
                "The cluster has {nodes} nodes, but the guest tables cover only {covered_nodes}. A \
                 guest table without a node column covers a single node."
            ),
            "Import the output of “pvesh get /cluster/resources --output-format json” instead.",
        );
    }

    /// Warns about VMs that appear only in a table without memory. Tables of disks or snapshots
    /// cause no warning, because another table lists their VMs.
    pub(crate) fn check_vms_without_memory(&self, problems: &mut Problems) {
        let imported = self.vms.iter().map(|record| record.vm.name.to_lowercase());
        let imported: Interner<String> = imported.collect();
        let names: BTreeSet<&str> = self.vms_without_memory.iter().map(String::as_str).collect();
        let is_missing = |name: &&str| !imported.contains(&name.to_lowercase());
        let missing: Vec<&str> = names.into_iter().filter(is_missing).collect();
        if !imported.is_empty() {
            problems.warn_names(
                code::INCOMPLETE,
                &missing,
                ("VM is", "VMs are"),
                "listed only in a table without memory and left out",
                "Add a memory column to that table.",
            );
        }
    }
}

fn needs_flavor(record: &VmRecord) -> bool {
    record.vm.memory == VmMemory::Static(Memory::ZERO) && !record.flavor_names.is_empty()
}
