//! Joins further tables to the hosts and VMs that other tables list.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::cells::list::{Entry, List};
use crate::cells::records;
use crate::clusters::cluster::ClusterName;
use crate::facts::{Issue, Origin};
use crate::headers::columns::Column;
use crate::inventory::{HostRecord, Inventory, Places, VmRecord, short_name};
use crate::model::PlatformId;
use crate::problems::Half;
use crate::progress::Steps;
use crate::report::{left_out, listed};
use crate::transforms::vm_names::{of_cluster, of_source, place_of, vm_id};
use headroom_document::code;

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
    pub(crate) fn find_vm(&self, places: &Places) -> Option<u32> {
        let mut cluster = records::cluster_name(self);
        if cluster.name.is_empty() {
            cluster.name.clone_from(&self.list().cluster);
        }
        let name = self.text(Column::Name).unwrap_or_default();
        // A failover cluster prefixes the name of a VM's resource.
        let name = name.strip_prefix("Virtual Machine ").unwrap_or(name);
        place_of(places, &cluster, &vm_id(self), name)
    }
}

impl Inventory {
    pub(crate) fn join_vms<'l>(
        &mut self,
        lists: impl Iterator<Item = &'l List<'l>>,
        steps: &mut Steps<'_, '_>,
    ) {
        let mut places = None;
        for list in lists {
            let places = places.get_or_insert_with(|| self.places_of_vms());
            self.add_to_vms(list, places, steps);
        }
    }

    pub(crate) fn join_hosts<'l>(
        &mut self,
        lists: impl Iterator<Item = &'l List<'l>>,
        steps: &mut Steps<'_, '_>,
    ) {
        lists.for_each(|list| self.add_to_hosts(list, steps));
    }

    /// In a report about Proxmox VE, a guest with an empty HA state is outside HA.
    pub(crate) fn read_empty_ha_states<'l>(&mut self, lists: impl Iterator<Item = &'l List<'l>>) {
        if self.named_platform == Some(PlatformId::Proxmox) {
            let reports =
                lists.filter(|list| list.format.is_empty() && list.header.has_key("hastate"));
            let outside = reports
                .flat_map(List::entries)
                .filter(|entry| entry.field("hastate").is_none());
            self.edit_vms(outside, |_, record| record.vm.highly_available = false);
        }
    }

    /// Calls `edit` for each row that is about a VM of the inventory.
    pub(crate) fn edit_vms<'l>(
        &mut self,
        rows: impl Iterator<Item = Entry<'l>>,
        mut edit: impl FnMut(&Entry<'l>, &mut VmRecord),
    ) {
        let mut places = None;
        for entry in rows {
            let place = entry.find_vm(places.get_or_insert_with(|| self.places_of_vms()));
            if let Some(record) = place.and_then(|place| self.vms.get_mut(place as usize)) {
                edit(&entry, record);
            }
        }
    }

    /// Adds a table's values to the VMs at these indices.
    fn add_to_vms(&mut self, list: &List<'_>, places: &Places, steps: &mut Steps<'_, '_>) {
        const GROUPS_OF_VMS: [&str; 2] = ["111", "VirtualMachine"];
        let (mut others, mut types) = (0, 0_u64);
        let mut unlisted: BTreeMap<ClusterName, Vec<String>> = BTreeMap::new();
        for entry in list.entries() {
            steps.row();
            types += u64::from(entry.owned(Column::AntiAffinity).starts_with("System."));
            let place = entry.find_vm(places);
            let record = place.and_then(|place| self.vms.get_mut(place as usize));
            // Groups of a cluster are disks, witnesses and much else beside VMs.
            let kind = entry.text(Column::GroupKind);
            let is_vm = !list.has(Column::HaState)
                || kind.is_some_and(|kind| GROUPS_OF_VMS.contains(&kind));
            match record {
                None if is_vm => {
                    let names = unlisted.entry(records::cluster_name(&entry)).or_default();
                    names.push(entry.owned(Column::Name));
                }
                None => others += 1,
                Some(_) => {}
            }
            if let Some(record) = record
                && let Err(problem) = records::add_to_vm(record, &entry)
            {
                let mark = self.problems.mark();
                self.problems.push(left_out(problem));
                self.problems
                    .attribute_to_row(mark, || (record.vm.name.clone(), record.origin()));
                self.problems.attribute_to_half(mark, Half::Vms);
            }
        }
        let place = list.place();
        self.note_others(place.trim_end_matches(": ").to_owned(), others);
        self.warn_about_facts(list, unlisted, types);
    }

    fn warn_about_facts(
        &mut self,
        list: &List<'_>,
        unlisted: BTreeMap<ClusterName, Vec<String>>,
        types: u64,
    ) {
        for (cluster, names) in unlisted.into_iter().filter(|_| !self.vms.is_empty()) {
            let rows = counted(names.len() as u64, "row is", "rows are");
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            let cause = format!(
                "{}{rows} skipped for lack of a match in the VM table: {}.",
                list.place(),
                listed(&names)
            );
            let action = "Also import the table that lists these VMs.";
            let problem = Problem::warning(code::LEFT_OUT_ROWS, Place::Text, cause, action);
            self.problems.push_for(
                Origin {
                    cluster,
                    ..list.origin()
                },
                problem,
                None,
            );
        }
        if types > 0 {
            let cells = counted(types, "cell contains", "cells contain");
            self.problems.warn_input(
                code::UNREADABLE_CELL,
                format!("{cells} a PowerShell type name (System.…) instead of a list of names."),
                "Export as JSON to import the anti-affinity rules.",
            );
        }
    }

    /// The place of each VM by its name, and by `id` and what other tables call it; by both with
    /// its cluster, too, since another one may have the same.
    pub(crate) fn places_of_vms(&self) -> Places {
        let mut places = Places::default();
        for (place, record) in (0..).zip(&self.vms) {
            let name = &record.vm.name;
            places.entry(name.clone()).or_insert(place);
            let in_cluster = of_cluster(&record.cluster, name);
            places.entry(in_cluster).or_insert(place);
            if !record.id.is_empty() {
                let id = format!("id {}", record.id);
                places.insert(of_cluster(&record.cluster, &id), place);
                places.insert(id, place);
                places.insert(of_source(&record.cluster, &record.id), place);
            }
        }
        places
    }

    fn add_to_hosts(&mut self, list: &List<'_>, steps: &mut Steps<'_, '_>) {
        let mut places: BTreeMap<String, u32> = BTreeMap::new();
        for (place, record) in (0..).zip(&self.hosts) {
            places.entry(short_name(&record.host.name)).or_insert(place);
        }
        let (mut missing, mut several) = (Vec::new(), Vec::new());
        for entry in list.entries() {
            steps.row();
            let name = entry.owned(Column::Name);
            let place = places.get(&short_name(&name));
            let Some(record) = place.and_then(|&place| self.hosts.get_mut(place as usize)) else {
                // Racks and sites are listed beside the nodes in them.
                if list.is_about_nodes() && !self.hosts.is_empty() {
                    missing.push(name);
                }
                continue;
            };
            let mark = self.problems.mark();
            if records::add_to_host(record, &entry, &mut self.problems) {
                several.push(name);
            }
            self.problems
                .attribute_to_row(mark, || (record.host.name.clone(), record.origin()));
            self.problems.attribute_to_half(mark, Half::Hosts);
        }
        self.warn_about_nodes(&missing, &several);
    }

    /// A host that the nodes of its cluster do not have is no member of it.
    pub(crate) fn flag_nonmembers<'l, 'a: 'l>(
        &mut self,
        lists: impl Iterator<Item = &'l List<'a>>,
    ) {
        let nodes = lists.filter(|list| list.is_about_nodes());
        let nodes = nodes.flat_map(List::entries);
        let nodes = nodes.map(|entry| short_name(&entry.owned(Column::Name)));
        let nodes: BTreeSet<String> = nodes.collect();
        let is_node = |host: &&HostRecord| nodes.contains(&short_name(&host.host.name));
        let members = self.hosts.iter().filter(is_node);
        let clusters: BTreeSet<ClusterName> = members.map(|host| host.cluster.folded()).collect();
        for host in &mut self.hosts {
            let is_beside_nodes = clusters.contains(&host.cluster.folded());
            if !is_node(&&*host) && is_beside_nodes && host.host.count == 1 && !host.is_only_named {
                host.flag(&NONMEMBER, "");
            }
        }
    }

    fn warn_about_nodes(&mut self, missing: &[String], several: &[String]) {
        let names = |of: &[String]| listed(&of.iter().map(String::as_str).collect::<Vec<_>>());
        if !missing.is_empty() {
            self.problems.warn_input(
                code::UNLISTED_NODE,
                format!(
                    "These cluster nodes are left out, because no table specifies their \
                     memory: {}.",
                    names(missing)
                ),
                "Also import the output of Get-VMHost for these nodes, or include them by name \
                 in the preview.",
            );
        }
        if !several.is_empty() {
            self.problems.warn_input(
                code::SEVERAL_DOMAINS,
                format!(
                    "These hosts are in several fault domains: {}. The smallest is used, in \
                     the order chassis, rack, site.",
                    names(several)
                ),
                "To assess the failure of a larger fault domain, enter it for these hosts.",
            );
        }
    }
}
