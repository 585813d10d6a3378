//! Matches the rows of a cluster table to the clusters, and passes their defaults to the VMs.

use crate::inventory::{ClusterRecord, Inventory, RestartSetting};

impl Inventory {
    /// The rows that may describe a cluster.
    ///
    /// RVTools omits the datacenter there, so clusters of the same name are told apart by their memory.
    pub(crate) fn records_of(&self, index: u32) -> Vec<&ClusterRecord> {
        let Some(cluster) = self.clusters.all.get(index as usize) else {
            return Vec::new();
        };
        let mut records = Vec::from_iter(&self.cluster_records);
        let is_only_one = cluster.name.is_empty() && !self.clusters.has_multiple();
        // Without a name, only its number of hosts rules a row out.
        let may_match = |record: &ClusterRecord| {
            self.cluster_records.len() == 1
                || record.host_count.is_none_or(|count| count as usize == self.hosts.len())
        };
        records.retain(|record| {
            is_only_one && may_match(record) || cluster.matches_reference(&record.cluster)
        });
        if records.len() > 1 {
            let hosts = self.hosts.iter().zip(&self.clusters.host_clusters);
            let members = hosts.filter(|(_, cluster)| **cluster == index);
            let kib =
                members.map(|(record, _)| record.host.memory.kib()).fold(0, u64::saturating_add);
            let has_same_memory = |record: &&ClusterRecord| {
                record.total_memory.is_some_and(|total| total.kib().abs_diff(kib) <= kib / 100)
            };
            if records.iter().any(has_same_memory) {
                records.retain(has_same_memory);
            }
        }
        records
    }

    /// Gives each VM without a restart priority of its own that of its cluster.
    pub(crate) fn inherit_restart_settings(&mut self) {
        if self.cluster_records.iter().all(|record| record.restart == RestartSetting::Unspecified) {
            return;
        }
        let clusters = 0..self.clusters.all.len() as u32;
        let defaults = Vec::from_iter(clusters.map(|index| self.default_restart(index)));
        for (record, cluster) in self.vms.iter_mut().zip(&self.clusters.vm_clusters) {
            let Some(&Some(default)) = defaults.get(*cluster as usize) else {
                continue;
            };
            // A VM that HA protects must have an override, even if its table does not show that.
            let may_be_disabled = record.restart == RestartSetting::Unspecified
                && record.table_number > 0
                && record.is_protected != Some(true);
            if record.restart == RestartSetting::Inherited
                || may_be_disabled && default == RestartSetting::Disabled
            {
                record.set_restart(default);
            }
        }
    }

    /// A cluster's restart priority. If its rows disagree, Disabled wins.
    fn default_restart(&self, index: u32) -> Option<RestartSetting> {
        let settings = self.records_of(index).into_iter().map(|record| record.restart);
        settings.max_by_key(|setting| *setting == RestartSetting::Disabled)
    }
}
