//! The failure matrix, which shows the outcome for each host and each pair of hosts.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::analysis::pairs::PairResult;
use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::Status;
use headroom_model::base::words::vms;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::Cause;

use super::failure::{effect, tone};
use super::levels::already_failing;
use super::words::vms_of;
use crate::chart::AXIS_LENGTH;
use crate::chart::drawing::{Drawing, Row, Tone, legend};

const TITLE: &str = "Single and double host failures";

/// A row for each host in service, with a cell for itself and for each earlier host.
#[derive(Debug, Default)]
pub struct Matrix {
    /// A problem that exists before any failure. If there is one, there are no rows.
    already: Option<String>,
    /// The name of each host.
    hosts: Vec<String>,
    /// The lower triangle, with the diagonal last in each row.
    rows: Vec<Vec<PairOutcome>>,
}

/// The outcome of one failure scenario.
#[derive(Debug)]
struct PairOutcome {
    /// Whether everything restarts.
    status: Status,
    /// The effect on the VMs.
    sentence: String,
}

impl Matrix {
    /// The matrix for the tested placement.
    pub fn new(overview: Overview) -> Matrix {
        let (assessment, by_capacity) = (overview.assessment(), overview.capacity_levels());
        let mut levels = by_capacity.levels.iter().filter(|level| level.failures > 0);
        if let Some(problem) = levels.find_map(|level| already_failing(assessment, level)) {
            return Matrix { already: Some(problem), ..Matrix::default() };
        }
        if assessment.failures().ha_blocker().is_some() {
            return Matrix {
                already: Some("No failure is survived, because HA is not in effect.".to_owned()),
                ..Matrix::default()
            };
        }
        let cluster = &assessment.cluster;
        let row = |results: Vec<PairResult>| {
            results.iter().map(|result| describe(cluster, result)).collect()
        };
        Matrix {
            already: None,
            hosts: cluster.hosts_in_service().map(|host| cluster.host_label(host)).collect(),
            rows: overview.analysis().failure_pairs().into_iter().map(row).collect(),
        }
    }

    /// The outcome for the hosts of two rows, or for one host if the rows are equal.
    fn outcome(&self, row_a: usize, row_b: usize) -> Option<&PairOutcome> {
        self.rows.get(row_a.max(row_b))?.get(row_a.min(row_b))
    }

    /// The names of the hosts in these rows: `hv10 + hv11`.
    fn names(&self, row_a: usize, row_b: usize) -> String {
        let [first, last] = [row_a.min(row_b), row_a.max(row_b)].map(|row| &self.hosts[row]);
        if row_a == row_b { first.clone() } else { format!("{first} + {last}") }
    }

    /// The chart: a row for each host, and in it a cell for each host, in the same order.
    pub fn drawing(&self) -> Drawing {
        const HEIGHT: f64 = 14.0;
        let cell_width = AXIS_LENGTH / self.hosts.len().max(1) as f64;
        let row = |(index, name): (usize, &String)| {
            let mut row = Row::new(name, "", HEIGHT);
            for column in 0..self.hosts.len() {
                if let Some(outcome) = self.outcome(index, column) {
                    let title = format!("{}: {}", self.names(index, column), outcome.sentence);
                    row.bar(outcome.tone(), column as f64 * cell_width, cell_width * 0.9, title);
                }
            }
            row
        };
        let default_caption = "The diagonal shows single failures, and the other cells show pairs. \
         Columns are in the same order as rows. Pairs assume ideal restarts, unless the restart check names them.";
        Drawing {
            title: TITLE.to_owned(),
            caption: self.already.as_deref().unwrap_or(default_caption).to_owned(),
            rows: self.hosts.iter().enumerate().map(row).collect(),
            legend: legend([
                (Tone::Good, "survived"),
                (Tone::Open, "undecided"),
                (Tone::Bad, "fails"),
            ]),
        }
    }
}

impl PairOutcome {
    /// The tone of its cell.
    fn tone(&self) -> Tone {
        match self.status {
            Status::Ok => Tone::Good,
            Status::Unknown | Status::Tight => Tone::Open,
            Status::Broken => Tone::Bad,
        }
    }
}

fn describe(cluster: &Cluster, result: &PairResult) -> PairOutcome {
    let (status, sentence) = match result {
        PairResult::Stops(cause) => {
            let component = if *cause == Some(Cause::Data) { "storage" } else { "quorum" };
            (Status::Broken, format!("the cluster may lose {component} and stop"))
        }
        PairResult::Unplaced(set) => {
            let (status, certainty) = match set.reason {
                Some(_) => (Status::Broken, "cannot be placed"),
                None => (Status::Unknown, "may not fit (undecided)"),
            };
            let unplaced = vms(vms_of(cluster, &set.left_over, false));
            let memory = memory_rounded_up(set.left_over_memory);
            (status, format!("{unplaced} ({memory}) {certainty}"))
        }
        PairResult::Fits { is_confirmed, restarts } => {
            let finding = restarts
                .as_deref()
                .and_then(|result| Some((tone(result), effect(cluster, result)?)));
            match finding {
                Some(finding) => finding,
                None if *is_confirmed => (Status::Ok, "all VMs fit".to_owned()),
                None => (
                    Status::Unknown,
                    "all VMs fit, but quorum or storage is unconfirmed".to_owned(),
                ),
            }
        }
    };
    PairOutcome { status, sentence }
}
