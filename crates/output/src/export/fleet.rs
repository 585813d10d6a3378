//! Exports the comparison of several clusters as CSV or Markdown.

use std::collections::BTreeMap;

use headroom_text::report::blocks::Block;
use headroom_text::report::fleet::{Fleet, FleetCluster};
use headroom_text::report::inventory_sentence;
use headroom_text::report::summary::Section;

use super::{csv, markdown};

/// The first columns, which the optional column "Changed" follows.
const HEADERS: [&str; 8] = [
    "Cluster",
    "Failures survived",
    "More VMs",
    "Votes survive",
    "Data survive",
    "Hosts",
    "VMs",
    "Why",
];

/// The last columns: the summary status, the state of each check, and the
/// numbers. The checks must be in the order of `summary.checks`, which fills them by position.
const SUMMARY_HEADERS: [&str; 14] = [
    "Status",
    "Capacity",
    "Restart",
    "Quorum",
    "Storage",
    "Rules",
    "HA",
    "CPU",
    "Inventory",
    "Verified headroom",
    "Highest requirement met",
    "Free fix",
    "Failures tolerated after fix",
    "Headroom after fix",
];

const COLUMNS: usize = HEADERS.len() + SUMMARY_HEADERS.len();

/// The position of the optional "Changed" column, which [`COLUMNS`] does not count.
const CHANGED_COLUMN: usize = HEADERS.len();

/// Renders a CSV row for each cluster. If an earlier fleet is passed as `before`, a column lists
/// the changes, and removed clusters get a row too.
pub fn fleet_csv(fleet: &Fleet, before: Option<&Fleet>) -> String {
    let Some(before) = before else {
        let rows =
            fleet.clusters.iter().map(|cluster| padded_row::<COLUMNS, _>(cells(cluster, None)));
        return csv(padded_row(HEADERS.into_iter().chain(SUMMARY_HEADERS)), rows);
    };
    let mut changes: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (name, sentence) in fleet.changes_by_cluster(before) {
        changes.entry(name).or_default().push(sentence);
    }
    let mut rows: Vec<[String; COLUMNS + 1]> = Vec::new();
    for cluster in &fleet.clusters {
        let changed = changes.remove(&cluster.name).unwrap_or_default().join(" ");
        rows.push(padded_row(cells(cluster, Some(changed))));
    }
    // The loop took the changes of every cluster that still exists.
    let removed_clusters = changes.into_iter();
    rows.extend(removed_clusters.map(|(name, changed)| {
        let mut row = [const { String::new() }; COLUMNS + 1];
        (row[0], row[CHANGED_COLUMN]) = (name, changed.join(" "));
        row
    }));
    let headers = HEADERS.into_iter().chain(["Changed"]).chain(SUMMARY_HEADERS);
    csv(padded_row(headers), rows.into_iter())
}

/// The cells of a cluster's row. `changed` is `None` if the file has no "Changed" column.
///
/// "More VMs" is a number, without the size that the displayed table adds.
fn cells(cluster: &FleetCluster, changed: Option<String>) -> impl Iterator<Item = String> {
    let [name, _, survives, _, votes, data, hosts, vms, why] = cluster.texts();
    let more_vms = cluster.verified_headroom.map_or(0, |(vms, _)| vms);
    let more_vms = if cluster.is_answered() { more_vms.to_string() } else { String::new() };
    let summary = cluster.summary.iter().flat_map(|summary| {
        let states = summary.checks.iter().map(|check| check.state.key());
        std::iter::once(summary.status.key()).chain(states)
    });
    let numbers = [cluster.verified_headroom.map(|(vms, _)| vms), cluster.highest_requirement_met];
    [name, survives, more_vms, votes, data, hosts, vms, why]
        .into_iter()
        .chain(changed)
        .chain(summary.map(str::to_owned))
        .chain(numbers.map(|number| number.map(|number| number.to_string()).unwrap_or_default()))
        .chain(cluster.after_fix.iter().flat_map(|after| {
            [after.fix.clone(), after.survives.to_string(), after.more_vms.to_string()]
        }))
}

/// The first `N` cells, padded with empty ones.
fn padded_row<const N: usize, T: Default>(mut cells: impl Iterator<Item = T>) -> [T; N] {
    std::array::from_fn(|_| cells.next().unwrap_or_default())
}

/// Renders the clusters and their changes as Markdown, for a ticket.
pub fn fleet_markdown(fleet: &Fleet, changes: &[String]) -> String {
    let text = fleet.text();
    let date = inventory_sentence(fleet.clusters.iter().map(|cluster| cluster.inventory_date));
    let notes = [text.headline].into_iter().chain(date).chain(changes.iter().cloned());
    let section =
        Section { title: "Clusters", blocks: notes.map(Block::Note).chain(text.blocks).collect() };
    markdown("clusters", &[section])
}
