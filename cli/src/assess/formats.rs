//! How do answers about clusters reach programs that watch them?

use headroom::base::Status;
use headroom::format::text::printable;
use headroom::report::fleet::FleetCluster;

use super::Format;

/// A cluster with what is required of it.
pub struct Judged {
    /// What is known about it.
    pub row: FleetCluster,
    /// 0: answered, and what is required holds; 1: it does not; 2: there is no answer.
    pub status: u8,
    /// Why what is required does not hold.
    pub unmet: Option<String>,
}

/// The clusters in a format for programs.
pub fn written(format: Format, clusters: &[Judged]) -> String {
    match format {
        Format::Junit => junit(clusters),
        _ => prometheus(clusters),
    }
}

/// A test for each cluster: failed if a requirement is not met, an error if there is no answer.
fn junit(clusters: &[Judged]) -> String {
    let of = |status: u8| clusters.iter().filter(|one| one.status == status).count();
    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite name=\"headroom\" \
         tests=\"{}\" failures=\"{}\" errors=\"{}\">\n",
        clusters.len(),
        of(1),
        of(2)
    );
    for one in clusters {
        let name = escaped(&one.row.name);
        let verdict = escaped(&one.row.verdict);
        text += &format!("<testcase classname=\"headroom\" name=\"{name}\">");
        text += &match (one.status, &one.unmet) {
            (0, _) => format!("<system-out>{verdict}</system-out>"),
            (1, Some(unmet)) => {
                format!(
                    "<failure message=\"{}\">{verdict}</failure>",
                    escaped(unmet.trim())
                )
            }
            (1, None) => format!("<failure message=\"{verdict}\"/>"),
            _ => format!("<error message=\"{verdict}\"/>"),
        };
        text += "</testcase>\n";
    }
    text + "</testsuite>\n</testsuites>\n"
}

fn escaped(text: &str) -> String {
    let text = printable(text).replace('&', "&amp;").replace('<', "&lt;");
    text.replace('>', "&gt;").replace('"', "&quot;")
}

/// Figures in the text format of Prometheus.
fn prometheus(clusters: &[Judged]) -> String {
    type Figure = fn(&Judged) -> Option<i64>;
    const FIGURES: [(&str, &str, Figure); 5] = [
        (
            "headroom_answered",
            "Whether there is an answer about the cluster.",
            |one| Some(i64::from(one.status != 2)),
        ),
        (
            "headroom_failures_survived",
            "Of how many hosts any may fail, by room, votes and data; of fault domains or sites where the plan asks about \
             those. -1: the cluster is lost before any fails.",
            |one| {
                let is_over = one.status != 2 && one.row.status == Status::Broken;
                one.row.survives.map(i64::from).or(is_over.then_some(-1))
            },
        ),
        (
            "headroom_failures_votes_survive",
            "Of how many of the same any may fail as far as votes are concerned.",
            |one| one.row.votes.map(i64::from),
        ),
        ("headroom_hosts", "Number of hosts.", |one| {
            i64::try_from(one.row.host_count).ok()
        }),
        ("headroom_vms", "Number of VMs.", |one| {
            i64::try_from(one.row.vm_count).ok()
        }),
    ];
    let mut text = String::new();
    for (name, help, figure) in FIGURES {
        text += &format!("# HELP {name} {help}\n# TYPE {name} gauge\n");
        for one in clusters {
            let cluster = printable(&one.row.name)
                .replace('\\', "\\\\")
                .replace('"', "\\\"");
            if let Some(value) = figure(one) {
                text += &format!("{name}{{cluster=\"{cluster}\"}} {value}\n");
            }
        }
    }
    text
}
