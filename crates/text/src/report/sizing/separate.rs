//! The table for clusters that stay separate, with a row for each and a total.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::sizing::{Fit, Price, SizingOption, SourceCluster};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::base::problem::Problem;
use headroom_model::base::words::{counted, list, vms};
use headroom_model::model::Plan;
use headroom_model::units::{Money, count};
use serde::{Deserialize, Serialize};

use super::onto::purchase;
use super::options::{
    FAILURES, HOSTS, LICENSED_CORES, OptionFigures, PRICES, WORKLOAD, all_hosts, failures,
    status_label,
};
use super::setup::prerequisites;
use super::status::reason;
use super::tables::{NONE, without_empty_columns};
use super::terms::growth;
use crate::report::blocks::{Cell, Row, Table};

/// The result for one cluster.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterRow {
    /// The name of the cluster.
    pub name: String,
    /// Its datacenter, if that is known.
    pub datacenter: Option<String>,
    /// The number of VMs.
    pub vms: u64,
    /// The growth that this number includes, as in `after 3 years of 10% growth`.
    pub growth: Option<String>,
    /// The number of hosts.
    pub hosts: u64,
    /// The hosts with their size.
    pub hardware: String,
    /// The result of all checks. `None` if the cluster has no result.
    pub status: Option<SummaryStatus>,
    /// That result in a few words.
    pub result: String,
    /// Its cause, and what to buy. It may be empty.
    pub reason: String,
    /// The cores to license.
    pub licensed_cores: u64,
    /// The price of the hosts and the licenses, as far as it is known.
    pub cost: Option<Money>,
}

impl ClusterRow {
    /// The row of a cluster that has no result.
    pub fn without_result(cluster: &SourceCluster, problem: &Problem) -> ClusterRow {
        ClusterRow {
            name: cluster.name.clone(),
            datacenter: cluster.datacenter.clone(),
            hardware: NONE.to_owned(),
            result: "No result".to_owned(),
            reason: format!("{} {}", problem.cause, problem.action),
            ..ClusterRow::default()
        }
    }

    /// The row for the overview of `fit`. `others` are the further clusters that its VMs need.
    pub fn from_fit(
        cluster: &SourceCluster,
        (fit, others): (&Fit, &[Plan]),
        price: Price,
        overview: Overview,
    ) -> ClusterRow {
        let plan = fit.plan();
        let (status, label) = (overview.status(), status_label(fit, overview));
        let needs_reason = status != SummaryStatus::Safe || fit.space_purchase().is_some();
        let reason = needs_reason.then(|| reason(fit, overview));
        // The label of a cluster that passes already has them.
        let needs = Some(prerequisites(plan, overview.assessment()))
            .filter(|needs| {
                !needs.is_empty() && !fit.keeps_running() && status <= SummaryStatus::Unconfirmed
            })
            .map(|needs| {
                format!(
                    "As a cluster of {}, it also needs {}.",
                    counted(plan.host_count(), "host", "hosts"),
                    list(needs, usize::MAX)
                )
            });
        ClusterRow {
            name: cluster.name.clone(),
            datacenter: cluster.datacenter.clone(),
            vms: fit.demand().vms,
            growth: growth(fit.demand()),
            hosts: others.iter().chain([plan]).map(Plan::host_count).sum(),
            hardware: all_hosts(plan, others),
            status: Some(status),
            result: if status.recovers() {
                format!("{label}: {}", failures(overview))
            } else {
                label
            },
            reason: Vec::from_iter(reason.into_iter().chain(purchase(fit, overview)).chain(needs))
                .join(" "),
            licensed_cores: price.licensed_cores,
            cost: price.cost,
        }
    }

    /// The row for hosts that were counted. `None` unless the clusters stay separate.
    pub fn from_option(option: &SizingOption) -> Option<ClusterRow> {
        let cluster = option.cluster.as_ref()?;
        let design = match &option.design {
            Ok(design) => design,
            Err(problem) => return Some(ClusterRow::without_result(cluster, problem)),
        };
        let (first, others) = design.clusters.split_first()?;
        let concern = design.summary.leading_concern().map(|check| check.finding.clone());
        let reasons =
            concern.into_iter().chain(super::storage(design)).chain(super::requirements(design));
        Some(ClusterRow {
            name: cluster.name.clone(),
            datacenter: cluster.datacenter.clone(),
            vms: design.vms,
            growth: None,
            hosts: design.hosts(),
            hardware: all_hosts(first, others),
            status: Some(design.summary.status),
            result: design.summary.label.clone(),
            reason: Vec::from_iter(reasons).join(" "),
            licensed_cores: design.licensed_cores,
            cost: design.cost,
        })
    }
}

/// The sums over the rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Total {
    /// The clusters that are Safe or Tight.
    pub passing: u64,
    /// The clusters that have a status or lack a result. Standalone hosts do not count.
    pub rated: u64,
    /// The VMs.
    pub vms: u64,
    /// The hosts.
    pub hosts: u64,
    /// The cores to license.
    pub licensed_cores: u64,
    /// The cost. `None` unless every cluster has one.
    pub cost: Option<Money>,
}

impl Total {
    /// Adds up these rows.
    pub fn new(rows: &[ClusterRow]) -> Total {
        let sum = |value: fn(&ClusterRow) -> u64| rows.iter().map(value).sum();
        Total {
            passing: sum(|row| row.status.is_some_and(SummaryStatus::recovers).into()),
            rated: sum(|row| (row.status != Some(SummaryStatus::NotApplicable)).into()),
            vms: sum(|row| row.vms),
            hosts: sum(|row| row.hosts),
            licensed_cores: sum(|row| row.licensed_cores),
            cost: rows.iter().map(|row| row.cost).sum(),
        }
    }

    /// For example, `6 of 9 clusters are Safe or Tight`.
    pub fn result(&self) -> String {
        let verb = if self.passing == 1 { "is" } else { "are" };
        format!(
            "{} of {} {verb} Safe or Tight",
            self.passing,
            counted(self.rated, "cluster", "clusters")
        )
    }
}

/// [`ClusterRow::growth`] of the rows that have it.
pub fn included_growth<'a>(rows: impl IntoIterator<Item = &'a ClusterRow>) -> Option<&'a str> {
    rows.into_iter().find_map(|row| row.growth.as_deref())
}

/// The column of an option for all its clusters. `figures` has those of each cluster with a result.
pub fn total_figures(rows: &[ClusterRow], figures: &[&OptionFigures]) -> Option<OptionFigures> {
    let (total, first) = (Total::new(rows), *figures.first()?);
    let statuses = rows.iter().map(|row| row.status.unwrap_or(SummaryStatus::NotSafe));
    let status = statuses.filter(|status| *status != SummaryStatus::NotApplicable).min();
    let status = status.unwrap_or(SummaryStatus::NotApplicable);
    let clusters = format!("{} separate clusters", count(rows.len() as u64));
    let growth = included_growth(rows).map_or(String::new(), |growth| format!(", {growth}"));
    let sums = [
        (HOSTS, format!("{} in {clusters}", counted(total.hosts, "host", "hosts"))),
        (FAILURES, total.result()),
        (LICENSED_CORES, count(total.licensed_cores)),
    ];
    let prices = first.rows.iter().filter(|(label, _)| label == PRICES).cloned();
    let term = |term: &(String, String)| {
        let text = match term {
            (label, _) if label == WORKLOAD => format!("{} in {clusters}{growth}", vms(total.vms)),
            (_, text) if figures.iter().all(|other| other.terms.contains(term)) => text.clone(),
            _ => "Differs by cluster".to_owned(),
        };
        (term.0.clone(), text)
    };
    Some(OptionFigures {
        status,
        label: status.label().to_owned(),
        reason: "See the table of its clusters.".to_owned(),
        headroom_note: None,
        load: None,
        rows: sums
            .into_iter()
            .map(|(label, text)| (label.to_owned(), text))
            .chain(prices)
            .collect(),
        terms: first.terms.iter().map(term).collect(),
        cost_note: first.cost_note.clone(),
        cost: total.cost.zip(first.cost).map(|(cost, (_, omitted))| (cost, omitted)),
    })
}

/// A row for each cluster, and the total. The reasons are left to [`reasons`].
pub fn table(caption: &str, rows: &[ClusterRow]) -> Table {
    let cost =
        |cost: Option<Money>| Cell::from(cost.map_or(NONE.to_owned(), |cost| cost.to_string()));
    let cells = |row: &ClusterRow| {
        Row::from(vec![
            Cell::from(&row.name),
            Cell::from(row.datacenter.as_deref().unwrap_or(NONE)),
            count(row.vms).into(),
            Cell::from(&row.hardware),
            Cell::with_status(
                row.result.clone(),
                row.status.unwrap_or(SummaryStatus::NotSafe).tone(),
            ),
            count(row.licensed_cores).into(),
            cost(row.cost),
        ])
    };
    let total = Total::new(rows);
    let last = Row::from(vec![
        Cell::from("Total"),
        Cell::from(NONE),
        count(total.vms).into(),
        counted(total.hosts, "host", "hosts").into(),
        format!("{} of {} pass", total.passing, total.rated).into(),
        count(total.licensed_cores).into(),
        cost(total.cost),
    ]);
    let vms = if included_growth(rows).is_some() { "VMs with growth" } else { "Running VMs" };
    let headers = ["Cluster", "Datacenter", vms, "Hosts", "Result", "Licensed cores", "Cost"];
    without_empty_columns(Table::new(caption, headers, rows.iter().map(cells).chain([last])))
}

/// The name and the reason of each cluster that has one.
pub fn reasons(rows: &[ClusterRow]) -> impl Iterator<Item = (&str, &str)> {
    let rows = rows.iter().filter(|row| !row.reason.is_empty());
    rows.map(|row| (row.name.as_str(), row.reason.as_str()))
}
