//! Filtering, searching and sorting of the fleet table.

use std::cmp::Reverse;

use headroom::SummaryStatus;
use headroom::base::sorting::sort_by;

use super::{Clusters, Entry};

/// The number of rows shown at first, and added on request.
pub const PAGE: usize = 200;

/// The user's choices in the table. They last while clusters are opened.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct TableState {
    /// `None` shows all clusters.
    pub filter: Option<SummaryStatus>,
    /// Part of the name of a cluster, a VM or a host.
    pub query: String,
    /// The column that sets the order.
    pub sort: Column,
    /// Whether the column's usual order is reversed.
    pub is_reversed: bool,
    /// The number of pages shown after the first.
    pub more_pages: usize,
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
pub struct Found<'a> {
    /// The index in [`Clusters::entries`].
    pub index: usize,
    /// The cluster.
    pub entry: &'a Entry,
    /// The VMs and hosts that match the search, if the cluster's name does not.
    pub matches: Vec<&'a str>,
}

/// The filter that shows a cluster. One that cannot be assessed is among those not rated.
pub fn group(entry: &Entry) -> Option<SummaryStatus> {
    let status = entry.row()?.summary_status();
    Some(status.unwrap_or(SummaryStatus::NotApplicable))
}

fn utilization(entry: &Entry) -> Reverse<Option<u64>> {
    Reverse(entry.rating.as_ref().and_then(|rating| rating.utilization))
}

/// The sort key that puts the highest risk first.
pub fn risk(entry: &Entry) -> (u8, Reverse<Option<u64>>) {
    let rank = match entry.status() {
        Some(SummaryStatus::NotSafe) => 0,
        Some(SummaryStatus::Unconfirmed) => 1,
        None if entry.rating.is_some() => 2,
        Some(SummaryStatus::Tight) => 3,
        Some(SummaryStatus::Safe) => 4,
        Some(SummaryStatus::NotApplicable) => 5,
        None => 6,
    };
    (rank, utilization(entry))
}

impl Clusters {
    /// The clusters that a filter shows.
    pub fn with_status(&self, status: SummaryStatus) -> impl Iterator<Item = &Entry> {
        let entries = self.entries.iter().map(|entry| &**entry);
        entries.filter(move |entry| group(entry) == Some(status))
    }

    /// The effective filter. One that no cluster passes, as after an edit, shows all.
    pub fn filter(&self) -> Option<SummaryStatus> {
        let filter = self.table.filter;
        filter.filter(|status| self.with_status(*status).next().is_some())
    }

    /// The rows of the table, in order.
    pub fn found(&self) -> Vec<Found<'_>> {
        let (table, filter) = (&self.table, self.filter());
        let query = table.query.trim().to_lowercase();
        let is_match = |name: &&str| name.to_lowercase().contains(&query);
        let entries = self.entries.iter().enumerate();
        let entries = entries.filter(|(_, entry)| filter.is_none() || group(entry) == filter);
        let found = entries.filter_map(|(index, entry)| {
            let mut matches = Vec::new();
            if !is_match(&entry.name.as_str()) {
                let plan = entry.plan.as_ref()?;
                let vms = plan.vms.iter().map(|vm| vm.name.as_str());
                let hosts = plan.hosts.iter().map(|host| host.name.as_str());
                matches.extend(vms.chain(hosts).filter(is_match));
                matches.first()?;
            }
            Some(Found {
                index,
                entry,
                matches,
            })
        });
        let mut found: Vec<Found<'_>> = found.collect();
        sort_by(&mut found, |one, other| {
            let (one, other) = (one.entry, other.entry);
            let by_name = || one.name.to_lowercase().cmp(&other.name.to_lowercase());
            match table.sort {
                Column::Name => by_name(),
                Column::Status => risk(one).cmp(&risk(other)),
                Column::Utilization => utilization(one).cmp(&utilization(other)),
            }
        });
        if table.is_reversed {
            found.reverse();
        }
        found
    }
}
