//! Writes assessments as JUnit XML and as Prometheus metrics.

use headroom_model::base::Status;
use headroom_model::model::CheckKind;
use headroom_output::text::printable;
use headroom_text::report::fleet::FleetCluster;

use headroom_assess::assess::checks::{Check, CheckState, Summary, SummaryStatus};

use super::Format;
use super::requirement::Requirement;
use crate::answer::Message;

/// A cluster's result, with the outcome of `--require`.
pub struct ClusterResult {
    /// The cluster's name, verdict and key figures.
    pub row: FleetCluster,
    /// The exit status for this cluster alone.
    pub status: u8,
    /// Why `--require` is not met.
    pub unmet: Option<Message>,
    /// The checks for `--require`.
    pub requirement: Option<Requirement>,
}

/// The clusters as JUnit XML or as Prometheus metrics.
pub fn render(format: Format, clusters: &[ClusterResult]) -> String {
    match format {
        Format::Junit => junit(clusters),
        _ => prometheus(clusters),
    }
}

/// A test case for each cluster. It fails if a requirement is not met, and is an error without a result.
fn junit(clusters: &[ClusterResult]) -> String {
    let count_with_status =
        |status: u8| clusters.iter().filter(|cluster| cluster.status == status).count();
    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite name=\"headroom\" \
         tests=\"{}\" failures=\"{}\" errors=\"{}\">\n",
        clusters.len(),
        count_with_status(1),
        count_with_status(2)
    );
    for cluster in clusters {
        let name = escape_xml(&cluster.row.name);
        let verdict = format!("{}: {}", cluster.row.label(), cluster.row.verdict);
        let verdict = escape_xml(&cluster.row.with_planned_hosts(verdict));
        text += &format!("<testcase classname=\"headroom\" name=\"{name}\">");
        text += &match (cluster.status, &cluster.unmet) {
            (0, _) => format!("<system-out>{verdict}</system-out>"),
            (1, Some(unmet)) => {
                format!(
                    "<failure message=\"{}\">{verdict}</failure>",
                    escape_xml(&unmet.to_string())
                )
            }
            (1, None) => format!("<failure message=\"{verdict}\"/>"),
            _ => format!("<error message=\"{verdict}\"/>"),
        };
        text += "</testcase>\n";
    }
    text += "</testsuite>\n";
    text.extend(clusters.iter().filter_map(check_suite));
    text + "</testsuites>\n"
}

/// Renders a suite with a test case for each check. A case fails if its check makes `--require`
/// fail. Otherwise it is skipped, unless the check passes or is assumed to pass.
fn check_suite(cluster: &ClusterResult) -> Option<String> {
    let requirement = cluster.requirement.as_ref();
    let summary =
        requirement.map(|requirement| &requirement.summary).or(cluster.row.summary.as_ref())?;
    let fails =
        |check: &Check| requirement.is_some_and(|requirement| requirement.is_failed_by(check));
    let is_skipped = |check: &Check| {
        !fails(check) && !matches!(check.state, CheckState::Pass | CheckState::Assumed)
    };
    let suite = format!("headroom.{}", escape_xml(&cluster.row.name));
    let mut text = format!(
        "<testsuite name=\"{suite}\" tests=\"{}\" failures=\"{}\" errors=\"0\" skipped=\"{}\">\n",
        summary.checks.len(),
        summary.checks.iter().filter(|check| fails(check)).count(),
        summary.checks.iter().filter(|check| is_skipped(check)).count(),
    );
    for check in &summary.checks {
        let reason = escape_xml(&format!("{}: {}", check.state.key(), check.reason()));
        let result = if fails(check) {
            format!("<failure message=\"{reason}\"/>")
        } else if is_skipped(check) {
            format!("<skipped message=\"{reason}\"/>")
        } else {
            format!("<system-out>{reason}</system-out>")
        };
        let name = check.key();
        text += &format!("<testcase classname=\"{suite}\" name=\"{name}\">{result}</testcase>\n");
    }
    Some(text + "</testsuite>\n")
}

fn escape_xml(text: &str) -> String {
    quick_xml::escape::escape(printable(text)).into_owned()
}

/// Metrics in the text format of Prometheus.
fn prometheus(clusters: &[ClusterResult]) -> String {
    type Metric = fn(&ClusterResult) -> Option<i64>;
    // Each gauge as `(name, help text, value)`. A value of `None` omits the sample.
    const METRICS: [(&str, &str, Metric); 6] = [
        ("headroom_answered", "1 if the cluster could be assessed, and 0 otherwise.", |cluster| {
            Some(i64::from(cluster.status != 2))
        }),
        (
            "headroom_failures_survived",
            "How many hosts, fault domains or sites can fail. -1 if the cluster is over capacity or down \
             before any fails.",
            |cluster| {
                let capacity =
                    cluster.row.summary.as_ref().map(|summary| summary.state(CheckKind::Capacity));
                let is_over_capacity =
                    cluster.row.status == Status::Broken || capacity == Some(CheckState::Fail);
                cluster.row.survives.map(i64::from).or(is_over_capacity.then_some(-1))
            },
        ),
        (
            "headroom_highest_requirement_met",
            "The highest number of failures for which --require is met. -1 if there is none.",
            |cluster| {
                let highest = cluster.row.highest_requirement_met.map_or(-1, i64::from);
                (cluster.row.is_answered() && cluster.row.vm_count > 0).then_some(highest)
            },
        ),
        (
            "headroom_failures_votes_survive",
            "How many hosts, fault domains or sites can fail without loss of quorum.",
            |cluster| cluster.row.votes.map(i64::from),
        ),
        ("headroom_hosts", "Number of hosts.", |cluster| {
            i64::try_from(cluster.row.host_count).ok()
        }),
        ("headroom_vms", "Number of VMs.", |cluster| i64::try_from(cluster.row.vm_count).ok()),
    ];
    let mut text = String::new();
    for (name, help, metric) in METRICS {
        text += &format!("# HELP {name} {help}\n# TYPE {name} gauge\n");
        for cluster in clusters {
            if let Some(value) = metric(cluster) {
                text += &format!("{name}{{cluster=\"{}\"}} {value}\n", cluster_label(cluster));
            }
        }
    }
    text + &summary_metrics(clusters) + &planned_host_metrics(clusters)
}

/// A sample for each planned host. Without one, the metric is absent.
fn planned_host_metrics(clusters: &[ClusterResult]) -> String {
    let mut text = String::new();
    for cluster in clusters {
        for host in &cluster.row.planned_hosts {
            let (cluster, host) = (cluster_label(cluster), label_value(host));
            text += &format!("headroom_planned_host{{cluster=\"{cluster}\",host=\"{host}\"}} 1\n");
        }
    }
    if text.is_empty() {
        return text;
    }
    "# HELP headroom_planned_host 1 for each host whose hardware no inventory confirms.\n\
     # TYPE headroom_planned_host gauge\n"
        .to_owned()
        + &text
}

/// The status and the checks as state sets: 1 for the present state, and 0 for each other one.
fn summary_metrics(clusters: &[ClusterResult]) -> String {
    let summaries = clusters
        .iter()
        .filter_map(|cluster| Some((cluster_label(cluster), cluster.row.summary.as_ref()?)));
    let summaries: Vec<(String, &Summary)> = summaries.collect();
    let mut text =
        "# HELP headroom_status 1 for the status of the cluster, and 0 for each other status.\n\
                    # TYPE headroom_status gauge\n"
            .to_owned();
    for (cluster, summary) in &summaries {
        for status in SummaryStatus::ALL {
            let (key, value) = (status.key(), u8::from(status == summary.status));
            text += &format!("headroom_status{{cluster=\"{cluster}\",status=\"{key}\"}} {value}\n");
        }
    }
    text += "# HELP headroom_check 1 for the state of the check, and 0 for each other state.\n\
             # TYPE headroom_check gauge\n";
    for (cluster, summary) in &summaries {
        for check in &summary.checks {
            let labels = format!("cluster=\"{cluster}\",check=\"{}\"", check.key());
            for state in CheckState::ALL {
                let (key, value) = (state.key(), u8::from(state == check.state));
                text += &format!("headroom_check{{{labels},state=\"{key}\"}} {value}\n");
            }
        }
    }
    text
}

/// The name of a cluster as the value of a label.
fn cluster_label(cluster: &ClusterResult) -> String {
    label_value(&cluster.row.name)
}

fn label_value(text: &str) -> String {
    printable(text).replace('\\', "\\\\").replace('"', "\\\"")
}
