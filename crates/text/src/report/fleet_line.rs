//! One line for each cluster of a fleet, with the figures of its overview.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::{Overview, SecondPlan};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::SnapshotMargin;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::capitalized;

use super::advice::{condition, free_steps_title};
use super::blocks::Cell;
use super::cpu_snapshot::ONE_READING;
use super::fleet::{AfterFix, Fleet, FleetCluster};

/// The short row of one cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct FleetLine {
    cluster: FleetCluster,
    second_plan: Option<AfterFix>,
    is_lower_bound: bool,
    /// The margin of the plan that passes, now or after its fix.
    cpu_margin: Option<SnapshotMargin>,
}

impl FleetLine {
    /// Unless `is_exact`, a count of failures far above the target may be a lower bound.
    pub fn new(name: &str, analysis: &Analysis, is_exact: bool) -> FleetLine {
        let overview = analysis.overview();
        let overview = if is_exact { overview.map(Overview::with_exact_count) } else { overview };
        let second = overview.and_then(Overview::second_plan);
        let last = second.map(SecondPlan::overview).or(overview);
        let passing = last.filter(|last| last.status().recovers());
        FleetLine {
            cpu_margin: passing
                .and_then(|last| SnapshotMargin::new(last.plan(), &last.assessment().cluster)),
            cluster: FleetCluster::from_overview(name, analysis, overview),
            second_plan: second.and_then(figures),
            is_lower_bound: last.is_some_and(|last| last.failures().is_lower_bound()),
        }
    }

    /// The line of a cluster that could not be assessed.
    pub fn unanswered(name: &str, reason: String) -> FleetLine {
        FleetLine {
            cluster: FleetCluster::unanswered(name, reason),
            second_plan: None,
            is_lower_bound: false,
            cpu_margin: None,
        }
    }

    /// The cells, in the order of [`super::fleet::BRIEF_HEADERS`]. A cluster that is not rated
    /// has no count of failures.
    pub fn cells(&self) -> Vec<Cell> {
        let mut cells = self.cluster.cells_with(self.second_plan.as_ref(), self.is_lower_bound);
        if self.cluster.summary_status() == Some(SummaryStatus::NotApplicable) {
            cells[2] = "–".to_owned().into();
        }
        cells
    }

    /// Whether it also has the figures after a fix or under a condition.
    pub fn has_second_plan(&self) -> bool {
        self.second_plan.is_some()
    }
}

/// Sorts lines by risk, and returns their clusters for a headline or a comparison.
pub fn rank(lines: &mut [FleetLine]) -> Fleet {
    sort_by_key(lines, |line| line.cluster.risk_key());
    Fleet { clusters: lines.iter().map(|line| line.cluster.clone()).collect() }
}

/// Names the passing cluster whose CPU snapshot has the least margin.
pub fn cpu_snapshot_note(lines: &[FleetLine]) -> Option<String> {
    let margins = lines.iter().filter_map(|line| Some((line.cpu_margin?, &line.cluster.name)));
    let (margin, name) = margins.min()?;
    Some(format!(
        "{ONE_READING} Of the clusters that can pass, {name} has the least margin, with {margin}."
    ))
}

fn figures(second: SecondPlan) -> Option<AfterFix> {
    let mut figures = AfterFix::new(second)?;
    if let Some(condition) = second.condition() {
        // The condition comes first, because a narrow screen cuts the end.
        let clause = capitalized(&condition::clause(condition));
        figures.fix = match free_steps_title(second.fix()) {
            Some(steps) => format!("{clause}: {steps}"),
            None => clause,
        };
    }
    Some(figures)
}
