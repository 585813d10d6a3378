//! The failure matrix: the outcome for each host and each pair of hosts.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::blocks::{Cell, Table};
use super::failure::{effect, tone};
use super::levels::{before_any_failure, sentence};
use super::words::vms_of;
use crate::assess::Answers;
use crate::assess::checks::words::memory_up;
use crate::base::Status;
use crate::base::sorting::sort_by_key;
use crate::base::words::vms;
use crate::chart::FULL;
use crate::chart::drawing::{Drawing, Row, Tone, legend};
use crate::cluster::{Cluster, Host, HostIndex};
use crate::settings::Effort;
use crate::survival::{Cause, Health, PlacementState, failing_set};

/// The most hosts for a matrix, whose cost grows quadratically.
pub const MAX_HOSTS: u64 = 128;

const TITLE: &str = "Single and double host failures";

/// A row for each host in service, with a cell for itself and for each earlier host.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Matrix {
    /// A problem that exists before any failure. If there is one, there are no rows.
    pub already: Option<String>,
    /// The hosts: name, and number in the plan, the first being 1.
    pub hosts: Vec<(String, u32)>,
    /// The lower triangle, with the diagonal last in each row. Rows that another part computes are empty.
    pub rows: Vec<Vec<PairLoss>>,
    /// Runs of adjacent rows that share a fault domain or site, unless all hosts do.
    pub places: Vec<Range<usize>>,
}

/// The outcome of one failure scenario.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PairLoss {
    /// Whether everything restarts.
    pub status: Status,
    /// Memory of the VMs that find no host, in KiB.
    pub missing: i64,
    /// What happens to the VMs.
    pub sentence: String,
}

impl Matrix {
    /// The matrix of the tested placement, with those of its rows that are asked for, from 0.
    pub fn of(answers: &Answers, is_asked: &dyn Fn(usize) -> bool) -> Matrix {
        let (cluster, situation) = (&answers.cluster, answers.situation());
        let mut levels = answers.levels.iter().filter(|level| level.failures > 0);
        if let Some(level) = levels.find(|level| before_any_failure(level).is_some()) {
            return Matrix {
                already: Some(sentence(answers, level)),
                ..Matrix::default()
            };
        }
        if answers.failures().ha_blocker().is_some() {
            return Matrix {
                already: Some("No failure is survived, because HA is not in effect.".to_owned()),
                ..Matrix::default()
            };
        }
        let hosts: Vec<_> = cluster.hosts_in_service().collect();
        let rows = hosts.iter().enumerate().map(|(at, host)| {
            let before = hosts.iter().take(at).map(|other| vec![*other, *host]);
            let all = before.chain([vec![*host]]).filter(|_| is_asked(at));
            all.map(|lost| lose(answers, &situation, lost)).collect()
        });
        let named = |host: &HostIndex| (cluster.host_label(*host), host.0 + 1);
        Matrix {
            already: None,
            hosts: hosts.iter().map(named).collect(),
            rows: rows.collect(),
            places: places(cluster, &hosts),
        }
    }

    /// Merges the rows of another part.
    #[must_use]
    pub fn joined(mut self, other: Matrix) -> Matrix {
        for (row, other) in self.rows.iter_mut().zip(other.rows) {
            row.extend(other);
        }
        self
    }

    /// The outcome for the hosts of two rows, or for one host if the rows are equal.
    pub fn loss(&self, one: usize, other: usize) -> Option<&PairLoss> {
        self.rows.get(one.max(other))?.get(one.min(other))
    }

    /// The names and numbers of the hosts in these rows.
    pub fn lost(&self, one: usize, other: usize) -> Vec<&(String, u32)> {
        let mut rows = vec![one.min(other), one.max(other)];
        rows.dedup();
        rows.into_iter()
            .filter_map(|row| self.hosts.get(row))
            .collect()
    }

    /// The row pairs of the worst scenarios that leave VMs unplaced.
    pub fn worst(&self, most: usize) -> Vec<(usize, usize)> {
        let rows = (0..self.hosts.len()).flat_map(|high| (0..=high).map(move |low| (low, high)));
        let missing =
            |(low, high): &(usize, usize)| self.loss(*low, *high).map_or(0, |loss| loss.missing);
        let mut worst: Vec<(usize, usize)> = rows.filter(|pair| missing(pair) > 0).collect();
        sort_by_key(&mut worst, |pair| std::cmp::Reverse(missing(pair)));
        worst.truncate(most);
        worst
    }

    /// The names of the hosts in these rows: `hv10 + hv11`.
    pub fn names(&self, one: usize, other: usize) -> String {
        let lost = self.lost(one, other).into_iter();
        let names: Vec<&str> = lost.map(|(name, _)| name.as_str()).collect();
        names.join(" + ")
    }

    /// What the tones of the cells mean.
    pub fn legend() -> Vec<(Tone, String)> {
        legend([
            (Tone::Good, "survived"),
            (Tone::Open, "undecided"),
            (Tone::Bad, "fails"),
        ])
    }

    /// A table with a row for each scenario.
    pub fn table(&self) -> Table {
        let rows = self.rows.iter().enumerate().flat_map(|(high, losses)| {
            losses.iter().enumerate().map(move |(low, loss)| {
                let lost = Cell::toned(self.names(low, high), loss.status);
                vec![lost, Cell::from(loss.sentence.clone())]
            })
        });
        Table::new(TITLE, ["Failed hosts", "Outcome"], rows)
    }

    /// The chart: a row for each host, and in it a cell for each host, in the same order.
    pub fn drawing(&self) -> Drawing {
        const HEIGHT: f64 = 14.0;
        let each = FULL / self.hosts.len().max(1) as f64;
        let row = |(at, (name, _)): (usize, &(String, u32))| {
            let mut row = Row::new(name, "", HEIGHT);
            for other in 0..self.hosts.len() {
                if let Some(loss) = self.loss(at, other) {
                    let title = format!("{}: {}", self.names(at, other), loss.sentence);
                    row.bar(loss.tone(), other as f64 * each, each * 0.9, title);
                }
            }
            row
        };
        let usual = "The diagonal shows single failures, and the other cells show pairs. \
         Columns are in the same order as rows.";
        Drawing {
            title: TITLE.to_owned(),
            caption: self.already.as_deref().unwrap_or(usual).to_owned(),
            rows: self.hosts.iter().enumerate().map(row).collect(),
            legend: Matrix::legend(),
        }
    }
}

impl PairLoss {
    /// The tone of its cell.
    pub fn tone(&self) -> Tone {
        match self.status {
            Status::Ok => Tone::Good,
            Status::Unknown | Status::Tight => Tone::Open,
            Status::Broken => Tone::Bad,
        }
    }
}

fn lose(answers: &Answers, situation: &PlacementState, lost: Vec<HostIndex>) -> PairLoss {
    let standing = answers.ground.may_fail(&[], &lost);
    if standing.footing() == Health::Lost {
        let what = match standing.cause() {
            Some(Cause::Data) => "storage",
            _ => "quorum",
        };
        return PairLoss {
            status: Status::Broken,
            missing: i64::MAX,
            sentence: format!("the cluster may lose {what} and stop"),
        };
    }
    let Some(set) = failing_set(situation, lost.clone(), Effort::INTERACTIVE) else {
        // Simulating every pair would take too long, so others cover only capacity, quorum and storage.
        let failures = answers.failures();
        let is_named = failures
            .restart
            .finding
            .iter()
            .any(|one| lost.iter().all(|host| one.failed.contains(host)));
        if (lost.len() == 1 || is_named) && !failures.is_proved_safe(&lost) {
            let result =
                failures.evaluate(answers.fail_in(failures.placement, &lost, Effort::INTERACTIVE));
            if let Some(sentence) = effect(&answers.cluster, &result) {
                let missing = super::failure::left_over_memory(&answers.cluster, &result.expected);
                return PairLoss {
                    status: tone(&result),
                    missing,
                    sentence,
                };
            }
        }
        let (status, sentence) = match standing.footing() {
            Health::Kept => (Status::Ok, "all VMs fit"),
            _ => (
                Status::Unknown,
                "all VMs fit, but quorum or storage is unconfirmed",
            ),
        };
        return PairLoss {
            status,
            missing: 0,
            sentence: sentence.to_owned(),
        };
    };
    let left = vms_of(&answers.cluster, &set.left_over, false);
    let (status, certainty) = match set.reason {
        Some(_) => (Status::Broken, "cannot be placed"),
        None => (Status::Unknown, "may not fit (undecided)"),
    };
    let weight = memory_up(set.left_over_memory);
    PairLoss {
        status,
        missing: set.left_over_memory,
        sentence: format!("{} ({weight}) {certainty}", vms(left)),
    }
}

fn places(cluster: &Cluster, hosts: &[HostIndex]) -> Vec<Range<usize>> {
    let runs = |of: fn(&Host) -> HostIndex| {
        let place = |host: &HostIndex| of(&cluster.hosts[host.position()]);
        let mut next = 0;
        let runs = hosts.chunk_by(|one, other| place(one) == place(other));
        let runs = runs.map(|run| {
            let first = next;
            next += run.len();
            first..next
        });
        let is_some = |run: &Range<usize>| run.len() > 1 && run.len() < hosts.len();
        runs.filter(is_some).collect::<Vec<_>>()
    };
    let mut places = runs(|host| host.fault_domain);
    for site in runs(|host| host.site) {
        if !places.contains(&site) {
            places.push(site);
        }
    }
    places
}
