//! Moves table rows from the inventory to the collected clusters that they describe.
//!
//! A *collected* cluster was read from a platform's own output, and tables that are imported with
//! it may list the same machines. Each pass removes the rows that it takes:
//!
//! 1. Hosts that match a collected host. Their cluster cells become aliases of that cluster.
//! 2. VMs that match a collected VM, unless they run on a host that is still in the inventory.
//! 3. Other hosts whose cluster cell is an alias.
//! 4. Other VMs whose host or cluster cell points to a collected cluster.
//!
//! A row with a count is expanded into its members only if the first member matches. A *name-only*
//! host is referenced, but no table describes it.

use std::collections::BTreeMap;

use headroom_document::limits;
use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::model::{CheckKind, Power, member_name};

use super::MergedCluster;
use super::identity::{CollectedIndex, Position};
use super::snapshots::is_same_cluster;
use crate::cluster::ClusterName;
use crate::inventory::{HostRecord, Inventory, VmRecord, VmRole, short_name};
use crate::problems::PlanPart;
use crate::report::list_names;

/// The table rows that describe one collected cluster.
#[derive(Default)]
pub(super) struct ClusterRows {
    /// By the index of the collected host.
    pub(super) hosts: BTreeMap<usize, Vec<HostRecord>>,
    /// By the index of the collected VM.
    pub(super) vms: BTreeMap<usize, Vec<VmRecord>>,
    /// The cluster cells of the matched hosts.
    aliases: Interner<ClusterName>,
    unmatched_hosts: Vec<HostRecord>,
    unmatched_vms: Vec<VmRecord>,
    /// The table and name of rows that also match another cluster.
    ambiguous: Vec<(usize, String)>,
}

/// Returns the rows of each cluster. Rows about other clusters stay in the inventory.
pub(super) fn take_by_cluster(
    inventory: &mut Inventory,
    clusters: &[MergedCluster],
) -> Vec<ClusterRows> {
    let mut matcher = RowMatcher {
        clusters,
        index: CollectedIndex::new(clusters),
        rows: clusters.iter().map(|_| ClusterRows::default()).collect(),
    };
    matcher.take_hosts(inventory);
    matcher.take_vms(inventory);
    matcher.take_unmatched_hosts(inventory);
    matcher.take_unmatched_vms(inventory);
    matcher.rows
}

struct RowMatcher<'a> {
    clusters: &'a [MergedCluster],
    index: CollectedIndex<'a>,
    /// One entry for each of `clusters`.
    rows: Vec<ClusterRows>,
}

impl RowMatcher<'_> {
    fn take_hosts(&mut self, inventory: &mut Inventory) {
        for group in std::mem::take(&mut inventory.hosts) {
            let count = group.host.count;
            let member = |number| {
                let mut row = group.clone();
                (row.host.name, row.host.count) = (member_name(&group.host.name, count, number), 1);
                row
            };
            if count as usize > limits::HOSTS
                || self.index.hosts(&member(0).host.name, &group.cluster).is_empty()
            {
                inventory.hosts.push(group);
                continue;
            }
            for row in (0..count).map(member) {
                let matches = self.index.hosts(&row.host.name, &row.cluster);
                if matches.is_empty() {
                    inventory.hosts.push(row);
                } else if !row.is_name_only {
                    self.check_ambiguity(&matches, row.table_number, &row.host.name);
                    for (cluster, index) in matches {
                        self.rows[cluster].aliases.insert(row.cluster.normalized());
                        self.rows[cluster].hosts.entry(index).or_default().push(row.clone());
                    }
                }
            }
        }
        let unlisted = &mut inventory.unlisted_hosts;
        unlisted.retain(|name| self.index.hosts(name, &ClusterName::default()).is_empty());
    }

    fn take_vms(&mut self, inventory: &mut Inventory) {
        let other_hosts = inventory.hosts.iter().filter(|row| !row.is_name_only);
        let other_hosts = names_and_ids(other_hosts);
        // Bounds the number of records that rows with a count expand to.
        let mut budget = limits::ROWS;
        for group in std::mem::take(&mut inventory.vms) {
            let count = group.vm.count;
            let member = |number| {
                let mut row = group.clone();
                (row.vm.name, row.vm.count) = (member_name(&group.vm.name, count, number), 1);
                row.vm.current_hosts =
                    group.vm.current_host(number).map(str::to_owned).into_iter().collect();
                row
            };
            let is_elsewhere = runs_on(&group, &other_hosts) && self.hosts_of(&group).is_empty();
            let added = (count as usize).saturating_sub(1);
            if is_elsewhere || added > budget || self.index.vms(&member(0)).is_empty() {
                inventory.vms.push(group);
                continue;
            }
            budget -= added;
            inventory.vms.extend((0..count).map(member).filter(|row| !self.take_vm(row)));
        }
        // A table needs no memory column if all of its VMs match collected ones.
        let rows_without_memory = std::mem::take(&mut inventory.vcpu_rows);
        let matched = rows_without_memory.iter().filter(|row| self.take_vm(row)).count();
        if matched == inventory.vms_without_memory.len() {
            inventory.problems.withdraw_for_part(PlanPart::Vms, code::MISSING_COLUMN);
        }
    }

    /// Assigns a row to the collected VMs that it matches, and returns whether there are any.
    fn take_vm(&mut self, row: &VmRecord) -> bool {
        let matches = self.index.vms(row);
        // Other roles, such as templates, count as matched but contribute no values.
        if row.role == VmRole::Vm {
            self.check_ambiguity(&matches, row.table_number, &row.vm.name);
            for &(cluster, index) in &matches {
                self.rows[cluster].vms.entry(index).or_default().push(row.clone());
            }
        }
        !matches.is_empty()
    }

    /// Takes the hosts that are listed with a cluster's hosts, but are not among its members.
    fn take_unmatched_hosts(&mut self, inventory: &mut Inventory) {
        let in_use = inventory.current_hosts_of(inventory.vms.iter());
        inventory.hosts.retain(|row| {
            let has_vms = in_use.contains(&short_name(&row.host.name));
            // A name-only host stays only while a remaining VM runs on it. A host without a cluster
            // also stays if it has such a VM.
            if row.is_name_only || has_vms && row.cluster.name.is_empty() {
                return has_vms;
            }
            let name = row.cluster.normalized();
            let Some(rows) = self.rows.iter_mut().find(|rows| rows.aliases.contains(&name)) else {
                return true;
            };
            rows.unmatched_hosts.push(row.clone());
            false
        });
        if inventory.hosts.is_empty() {
            inventory.problems.withdraw_for_part(PlanPart::Hosts, code::MISSING_COLUMN);
        }
    }

    /// Takes the VMs that a table places in a collected cluster, but that the collected file lacks.
    fn take_unmatched_vms(&mut self, inventory: &mut Inventory) {
        let other_clusters: Interner<String> =
            inventory.hosts.iter().map(|row| row.cluster.normalized().name).collect();
        let other_hosts = names_and_ids(inventory.hosts.iter());
        inventory.vms.retain(|row| {
            let name = row.cluster.normalized();
            let mut matches: Interner<usize> =
                self.hosts_of(row).iter().map(|&(cluster, _)| cluster).collect();
            if matches.is_empty()
                && !runs_on(row, &other_hosts)
                && !other_clusters.contains(&name.name)
            {
                // No host decides, so use the cluster cell. An empty one means the only cluster.
                matches.extend((0..self.clusters.len()).filter(
                    |&index| match name.name.as_str() {
                        "" => self.clusters.len() == 1,
                        cluster_name => {
                            self.rows[index].aliases.contains(&name)
                                || cluster_name
                                    == self.clusters[index].cluster.name.normalized().name
                        }
                    },
                ));
            }
            for &cluster in &matches {
                self.rows[cluster].unmatched_vms.push(row.clone());
            }
            matches.is_empty()
        });
    }

    /// The (cluster index, host index) of each collected host that matches the VM's current host.
    fn hosts_of(&self, row: &VmRecord) -> Vec<Position> {
        self.index.hosts(row.vm.current_host(0).unwrap_or_default(), &row.cluster)
    }

    /// Records a row that matches different clusters. Snapshots of one cluster do not count.
    fn check_ambiguity(&mut self, matches: &[Position], table_number: usize, name: &str) {
        let cluster = |position: Position| &self.clusters[position.0].cluster;
        if !matches.windows(2).all(|pair| is_same_cluster(cluster(pair[0]), cluster(pair[1]))) {
            for position in matches {
                self.rows[position.0].ambiguous.push((table_number, name.to_owned()));
            }
        }
    }
}

fn names_and_ids<'a>(hosts: impl Iterator<Item = &'a HostRecord>) -> Interner<String> {
    hosts.flat_map(|row| [short_name(&row.host.name), short_name(&row.id)]).collect()
}

fn runs_on(row: &VmRecord, hosts: &Interner<String>) -> bool {
    row.vm.current_host(0).is_some_and(|host| hosts.contains(&short_name(host)))
}

impl ClusterRows {
    /// Reports the rows without a unique match. Their VMs count, but their hosts add no capacity.
    pub(super) fn add_unmatched(&self, merged: &mut MergedCluster, inventory: &Inventory) {
        let file = merged.source();
        let hosts = self.unmatched_hosts.iter().map(|row| (row.table_number, &row.host.name));
        for (table, names) in by_table(hosts, inventory) {
            merged.warn(
                code::LEFT_OUT_ROWS,
                format!(
                    "These hosts in {table} are not members of the cluster in {file} and are \
                     left out: {names}."
                ),
                "Use the cluster's host names in the table. Add planned hosts to the plan after \
                 the import.",
                None,
            );
        }
        let running = self
            .unmatched_vms
            .iter()
            .filter(|row| row.role == VmRole::Vm && row.vm.power == Power::Running);
        for (table, names) in
            by_table(running.map(|row| (row.table_number, &row.vm.name)), inventory)
        {
            merged.warn(
                code::INCOMPLETE,
                format!(
                    "These VMs in {table} are not in {file} and count as additional VMs: {names}."
                ),
                "Use the cluster's VM or resource names in the table, or remove the rows.",
                Some(CheckKind::Inventory),
            );
        }
        merged.additional_vms.clone_from(&self.unmatched_vms);
        for (table, names) in by_table(
            self.ambiguous.iter().map(|(table_number, name)| (*table_number, name)),
            inventory,
        ) {
            merged.warn(
                code::UNCLEAR_CLUSTERS,
                format!(
                    "These rows in {table} match the cluster in {file} and another cluster: \
                     {names}."
                ),
                "Add a “Cluster” column, or import one cluster at a time.",
                Some(CheckKind::Inventory),
            );
        }
    }
}

/// The name of each table, with a list of its rows' names.
fn by_table<'a>(
    rows: impl Iterator<Item = (usize, &'a String)>,
    inventory: &Inventory,
) -> Vec<(String, String)> {
    let mut tables: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (table_number, name) in rows {
        tables.entry(inventory.table_location(table_number)).or_default().push(name);
    }
    tables.into_iter().map(|(table, names)| (table, list_names(&names))).collect()
}
