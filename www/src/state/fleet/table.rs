//! Filtering, searching and sorting of the fleet table.

use std::cmp::Reverse;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::sorting::sort_by;
use headroom_text::report::fleet::FleetCluster;

use super::{ClusterEntry, FleetState};

/// The number of rows shown at first, and added on request.
pub const PAGE_SIZE: usize = 200;

/// The filter, search and sort order of the table. They persist when the user opens a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct TableState {
    /// `None` shows all clusters.
    pub filter: Option<SummaryStatus>,
    /// Part of the name of a cluster, a VM or a host.
    pub query: String,
    /// The column that sets the order.
    pub sort: Column,
    /// Whether the column's default order is reversed.
    pub is_reversed: bool,
    /// The number of pages shown after the first.
    pub extra_pages: usize,
    /// Whether the dialog with the import notes is open.
    pub shows_notes: bool,
}

/// A column that sorts the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Column {
    /// Alphabetical order.
    Name,
    /// Highest risk first.
    #[default]
    Status,
    /// Highest utilization first.
    Utilization,
}

/// A row that passes the filter and the search.
pub struct VisibleRow<'a> {
    /// The index in [`FleetState::entries`].
    pub index: usize,
    /// The cluster.
    pub entry: &'a ClusterEntry,
    /// The VMs and hosts that match the search, if the cluster's name does not.
    pub matches: Vec<&'a str>,
}

/// The status under which a cluster is filtered, or `None` while it is pending. A cluster that
/// cannot be assessed counts as `NotApplicable`.
pub fn filter_status(entry: &ClusterEntry) -> Option<SummaryStatus> {
    let status = entry.row()?.summary_status();
    Some(status.unwrap_or(SummaryStatus::NotApplicable))
}

fn utilization(entry: &ClusterEntry) -> Reverse<Option<u64>> {
    Reverse(entry.rating.as_ref().and_then(|rating| rating.utilization))
}

/// The order of the CLI's table. Clusters that are still being assessed come last.
pub fn risk_key(entry: &ClusterEntry) -> impl Ord + use<> {
    (entry.row().is_none(), entry.row().map(FleetCluster::risk_key))
}

impl FleetState {
    /// The clusters that a filter shows.
    pub fn with_status(&self, status: SummaryStatus) -> impl Iterator<Item = &ClusterEntry> {
        let entries = self.entries.iter().map(|entry| &**entry);
        entries.filter(move |entry| filter_status(entry) == Some(status))
    }

    /// The effective filter. It is `None` if no cluster matches the selected status, as can happen
    /// after an edit.
    pub fn filter(&self) -> Option<SummaryStatus> {
        let filter = self.table.filter;
        filter.filter(|status| self.with_status(*status).next().is_some())
    }

    /// The rows of the table, in order.
    pub fn visible_rows(&self) -> Vec<VisibleRow<'_>> {
        let (table, filter) = (&self.table, self.filter());
        let query = table.query.trim().to_lowercase();
        let is_match = |name: &&str| name.to_lowercase().contains(&query);
        let entries = self.entries.iter().enumerate();
        let entries =
            entries.filter(|(_, entry)| filter.is_none() || filter_status(entry) == filter);
        let rows = entries.filter_map(|(index, entry)| {
            let mut matches = Vec::new();
            if !is_match(&entry.name.as_str()) {
                let plan = entry.plan.as_ref()?;
                let vms = plan.vms.iter().map(|vm| vm.name.as_str());
                let hosts = plan.hosts.iter().map(|host| host.name.as_str());
                matches.extend(vms.chain(hosts).filter(is_match));
                // Skip the cluster if none of its VMs or hosts match either.
                matches.first()?;
            }
            Some(VisibleRow { index, entry, matches })
        });
        let mut rows: Vec<VisibleRow<'_>> = rows.collect();
        sort_by(&mut rows, |left, right| {
            let (left, right) = (left.entry, right.entry);
            let by_name = || left.name.to_lowercase().cmp(&right.name.to_lowercase());
            match table.sort {
                Column::Name => by_name(),
                Column::Status => risk_key(left).cmp(&risk_key(right)),
                Column::Utilization => utilization(left).cmp(&utilization(right)),
            }
        });
        if table.is_reversed {
            rows.reverse();
        }
        rows
    }
}
