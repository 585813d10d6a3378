//! The failure matrix, which shows the outcome for each host and each pair of hosts.
//!
//! Disjoint sets of rows can be computed separately and then merged with [`Matrix::joined`].

use std::ops::Range;

use headroom_analysis::analysis::chosen_failure::TABLE_EFFORT;
use headroom_assess::assess::Assessment;
use headroom_assess::assess::CapacityOnly;
use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::Status;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::vms;
use headroom_solver::cluster::{Cluster, Host, HostIndex};
use headroom_solver::survival::{Cause, Health, PlacementState, failing_set};
use serde::{Deserialize, Serialize};

use super::blocks::{Cell, Table};
use super::failure::{effect, tone};
use super::levels::{before_any_failure, sentence};
use super::words::vms_of;
use crate::chart::AXIS_LENGTH;
use crate::chart::drawing::{Drawing, Row, Tone, legend};

/// Maximum number of hosts in a matrix, whose cost grows quadratically.
pub const MAX_HOSTS: u64 = 128;

const TITLE: &str = "Single and double host failures";

/// A row for each host in service, with a cell for itself and for each earlier host.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Matrix {
    /// A problem that exists before any failure. If there is one, there are no rows.
    pub already: Option<String>,
    /// The name of each host, and its 1-based number in the plan.
    pub hosts: Vec<(String, u32)>,
    /// The lower triangle, with the diagonal last in each row. Rows that were not requested are
    /// empty.
    pub rows: Vec<Vec<PairOutcome>>,
    /// Runs of adjacent rows that share a fault domain or site, unless all hosts do.
    pub places: Vec<Range<usize>>,
}

/// The outcome of one failure scenario.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PairOutcome {
    /// Whether everything restarts.
    pub status: Status,
    /// Memory of the VMs that find no host, in KiB. `i64::MAX` if the cluster loses quorum or
    /// storage.
    pub missing: i64,
    /// The effect on the VMs.
    pub sentence: String,
}

impl Matrix {
    /// Computes the matrix for the tested placement. Only rows whose 0-based index satisfies
    /// `includes_row` are filled.
    pub fn new(by_capacity: CapacityOnly, includes_row: &dyn Fn(usize) -> bool) -> Matrix {
        let assessment = by_capacity.assessment;
        let (cluster, state) = (&assessment.cluster, assessment.placement_state());
        let mut levels = by_capacity.levels.iter().filter(|level| level.failures > 0);
        if let Some(level) = levels.find(|level| before_any_failure(level).is_some()) {
            return Matrix { already: Some(sentence(by_capacity, level)), ..Matrix::default() };
        }
        if assessment.failures().ha_blocker().is_some() {
            return Matrix {
                already: Some("No failure is survived, because HA is not in effect.".to_owned()),
                ..Matrix::default()
            };
        }
        let hosts: Vec<_> = cluster.hosts_in_service().collect();
        let rows = hosts.iter().enumerate().map(|(index, host)| {
            let pairs = hosts.iter().take(index).map(|other| vec![*other, *host]);
            let scenarios = pairs.chain([vec![*host]]).filter(|_| includes_row(index));
            scenarios.map(|failed| evaluate_failure(assessment, &state, failed)).collect()
        });
        let label_and_number = |host: &HostIndex| (cluster.host_label(*host), host.0 + 1);
        Matrix {
            already: None,
            hosts: hosts.iter().map(label_and_number).collect(),
            rows: rows.collect(),
            places: domain_runs(cluster, &hosts),
        }
    }

    /// Merges a matrix of the same cluster in which other rows were computed.
    #[must_use]
    pub fn joined(mut self, other: Matrix) -> Matrix {
        for (row, other_row) in self.rows.iter_mut().zip(other.rows) {
            row.extend(other_row);
        }
        self
    }

    /// The outcome for the hosts of two rows, or for one host if the rows are equal.
    pub fn outcome(&self, row_a: usize, row_b: usize) -> Option<&PairOutcome> {
        self.rows.get(row_a.max(row_b))?.get(row_a.min(row_b))
    }

    /// The names and numbers of the hosts in these rows.
    pub fn failed_hosts(&self, row_a: usize, row_b: usize) -> Vec<&(String, u32)> {
        let mut rows = vec![row_a.min(row_b), row_a.max(row_b)];
        rows.dedup();
        rows.into_iter().filter_map(|row| self.hosts.get(row)).collect()
    }

    /// The row pairs of the worst scenarios that leave VMs unplaced.
    pub fn worst(&self, max_count: usize) -> Vec<(usize, usize)> {
        let pairs = (0..self.hosts.len()).flat_map(|high| (0..=high).map(move |low| (low, high)));
        let unplaced_memory = |(low, high): &(usize, usize)| {
            self.outcome(*low, *high).map_or(0, |outcome| outcome.missing)
        };
        let mut worst: Vec<(usize, usize)> =
            pairs.filter(|pair| unplaced_memory(pair) > 0).collect();
        sort_by_key(&mut worst, |pair| std::cmp::Reverse(unplaced_memory(pair)));
        worst.truncate(max_count);
        worst
    }

    /// The names of the hosts in these rows: `hv10 + hv11`.
    pub fn names(&self, row_a: usize, row_b: usize) -> String {
        let failed = self.failed_hosts(row_a, row_b).into_iter();
        let names: Vec<&str> = failed.map(|(name, _)| name.as_str()).collect();
        names.join(" + ")
    }

    /// The legend for the cell colors.
    pub fn legend() -> Vec<(Tone, String)> {
        legend([(Tone::Good, "survived"), (Tone::Open, "undecided"), (Tone::Bad, "fails")])
    }

    /// A table with a row for each scenario.
    pub fn table(&self) -> Table {
        let rows = self.rows.iter().enumerate().flat_map(|(high, outcomes)| {
            outcomes.iter().enumerate().map(move |(low, outcome)| {
                let failed = Cell::with_status(self.names(low, high), outcome.status);
                vec![failed, Cell::from(outcome.sentence.clone())]
            })
        });
        Table::new(TITLE, ["Failed hosts", "Outcome"], rows)
    }

    /// The chart: a row for each host, and in it a cell for each host, in the same order.
    pub fn drawing(&self) -> Drawing {
        const HEIGHT: f64 = 14.0;
        let cell_width = AXIS_LENGTH / self.hosts.len().max(1) as f64;
        let row = |(index, (name, _)): (usize, &(String, u32))| {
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
            legend: Matrix::legend(),
        }
    }
}

impl PairOutcome {
    /// The tone of its cell.
    pub fn tone(&self) -> Tone {
        match self.status {
            Status::Ok => Tone::Good,
            Status::Unknown | Status::Tight => Tone::Open,
            Status::Broken => Tone::Bad,
        }
    }
}

/// Evaluates one scenario by checking quorum and storage, then capacity, then the platform's
/// scheduler.
fn evaluate_failure(
    assessment: &Assessment,
    state: &PlacementState,
    failed: Vec<HostIndex>,
) -> PairOutcome {
    let health = assessment.ground.after_failure_of(&[], &failed);
    if health.overall() == Health::Lost {
        let component = match health.cause() {
            Some(Cause::Data) => "storage",
            _ => "quorum",
        };
        return PairOutcome {
            status: Status::Broken,
            missing: i64::MAX,
            sentence: format!("the cluster may lose {component} and stop"),
        };
    }
    let Some(set) = failing_set(state, failed.clone(), TABLE_EFFORT) else {
        // The VMs fit. Simulating the scheduler for every pair would take too long, so it runs only
        // for single hosts and for pairs in the restart check's finding.
        let failures = assessment.failures();
        let is_in_finding = failures
            .restart
            .finding
            .iter()
            .any(|finding| failed.iter().all(|host| finding.failed.contains(host)));
        if (failed.len() == 1 || is_in_finding) && !failures.is_proved_safe(&failed) {
            let result =
                failures.evaluate(assessment.fail_in(failures.placement, &failed, TABLE_EFFORT));
            if let Some(sentence) = effect(&assessment.cluster, &result) {
                let missing =
                    super::failure::unplaced_memory(&assessment.cluster, &result.expected);
                return PairOutcome { status: tone(&result), missing, sentence };
            }
        }
        let (status, sentence) = match health.overall() {
            Health::Kept => (Status::Ok, "all VMs fit"),
            _ => (Status::Unknown, "all VMs fit, but quorum or storage is unconfirmed"),
        };
        return PairOutcome { status, missing: 0, sentence: sentence.to_owned() };
    };
    let unplaced_vms = vms_of(&assessment.cluster, &set.left_over, false);
    let (status, certainty) = match set.reason {
        Some(_) => (Status::Broken, "cannot be placed"),
        None => (Status::Unknown, "may not fit (undecided)"),
    };
    let memory = memory_rounded_up(set.left_over_memory);
    PairOutcome {
        status,
        missing: set.left_over_memory,
        sentence: format!("{} ({memory}) {certainty}", vms(unplaced_vms)),
    }
}

/// The index ranges of adjacent hosts that share a fault domain or site. Runs of one host or of all
/// hosts are omitted.
fn domain_runs(cluster: &Cluster, hosts: &[HostIndex]) -> Vec<Range<usize>> {
    let runs_by = |domain_of: fn(&Host) -> HostIndex| {
        let domain = |host: &HostIndex| domain_of(&cluster.hosts[host.position()]);
        let mut next = 0;
        let runs = hosts.chunk_by(|a, b| domain(a) == domain(b));
        let runs = runs.map(|run| {
            let first = next;
            next += run.len();
            first..next
        });
        let is_proper_group = |run: &Range<usize>| run.len() > 1 && run.len() < hosts.len();
        runs.filter(is_proper_group).collect::<Vec<_>>()
    };
    let mut all_runs = runs_by(|host| host.fault_domain);
    for site in runs_by(|host| host.site) {
        if !all_runs.contains(&site) {
            all_runs.push(site);
        }
    }
    all_runs
}
