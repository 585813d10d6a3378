//! Counts the failures that a cluster tolerates by all checks.
//!
//! A cluster that recovers from some number of failures also recovers from fewer, so the status only
//! gets worse as the number grows. Bisection finds the numbers at which it changes.
//!
//! Invariant: each status is the one that the plan gets with that number as its target.

use std::collections::BTreeMap;

use super::checks::{Findings, Summary, SummaryStatus};
use super::{Answers, Basis, assess_failures};
use crate::model::Plan;
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::Effort;
use crate::survival::{self, Level, Verdict};
use crate::validate;

/// The list ends after this many unconfirmed numbers of failures.
const MAX_UNCONFIRMED: usize = 3;

/// The verdict for consecutive numbers of failures.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ToleranceRow {
    /// The lowest number.
    pub from: u32,
    /// The highest number, which `summary` describes.
    pub to: u32,
    /// The verdict.
    pub summary: Summary,
    /// Whether a check ran out of steps.
    pub is_over_budget: bool,
}

/// The verdict for each number of failures, up to the first that is not safe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tolerance {
    count: Option<u32>,
    rows: Vec<ToleranceRow>,
}

impl Tolerance {
    /// Counts with the plan's own search budget, whatever the effort of `answers`.
    pub fn new(plan: &Plan, answers: &Answers) -> Tolerance {
        let mut counter = Counter { plan, answers, rows: BTreeMap::new() };
        if answers.summary().status != SummaryStatus::NotApplicable {
            counter.run();
        }
        let rows = counter.into_rows();
        let tolerated = rows.iter().take_while(|row| row.summary.status.recovers()).last();
        let runs = !answers.cluster.vms.is_empty() && answers.tolerated().is_some();
        Tolerance { count: tolerated.map(|row| row.to).or(runs.then_some(0)), rows }
    }

    /// The most failures with which every check passes. `None` if there are no VMs, or if they do
    /// not all run even without a failure.
    pub fn count(&self) -> Option<u32> {
        self.count
    }

    /// The verdicts from one failure on.
    pub fn rows(&self) -> &[ToleranceRow] {
        &self.rows
    }

    /// The verdict for one failure more than [`Tolerance::count`].
    pub fn next(&self) -> Option<&ToleranceRow> {
        self.rows.iter().find(|row| !row.summary.status.recovers())
    }

    /// The most failures for which a requirement is met, unless it is strict. Unlike in
    /// [`Tolerance::count`], most unconfirmed checks are accepted. `None` if there are no VMs, or if
    /// it is not met even without a failure.
    pub fn highest_requirement_met(&self, plan: &Plan, answers: &Answers) -> Option<u32> {
        let mut counter = Counter { plan, answers, rows: BTreeMap::new() };
        let mut is_met = |failures: u32| {
            let known = self.rows.iter().find(|row| (row.from..=row.to).contains(&failures));
            known.unwrap_or_else(|| counter.row(failures)).summary.unmet(false).next().is_none()
        };
        let mut met = self.count.unwrap_or(0);
        if answers.cluster.vms.is_empty() || met == 0 && !is_met(0) {
            return None;
        }
        // Each further failure costs more to check, so the steps start small.
        let (mut unmet, mut step) = (answers.cluster.failure_units.len() as u32 + 1, 1);
        while met + 1 < unmet {
            let failures = (met + step).min(met.midpoint(unmet));
            if is_met(failures) {
                let is_listed = self.rows.iter().any(|row| row.to > failures);
                (met, step) = (failures, if is_listed { 1 } else { 2 * step });
            } else {
                unmet = failures;
            }
        }
        Some(met)
    }
}

struct Counter<'a> {
    plan: &'a Plan,
    answers: &'a Answers,
    rows: BTreeMap<u32, ToleranceRow>,
}

impl Counter<'_> {
    fn run(&mut self) {
        let (answers, cluster) = (self.answers, &self.answers.cluster);
        let mut likely = 1;
        if self.row(1).summary.status.recovers() {
            let by_capacity = answers.tolerated().unwrap_or(0);
            if by_capacity > answers.target() + 1 {
                likely = answers
                    .simulator
                    .confirmed_failures(cluster, answers.assumed_placement(), by_capacity)
                    .max(1);
            }
            self.bisect(1, likely);
        }
        let recovering = self.rows.values().take_while(|row| row.summary.status.recovers());
        let first_open = recovering.last().map_or(1, |row| row.to + 1);
        let mut unconfirmed = 0;
        for failures in first_open..=cluster.failure_units.len() as u32 {
            let row = self.row(failures);
            unconfirmed += usize::from(row.summary.status == SummaryStatus::Unconfirmed);
            if row.summary.status == SummaryStatus::NotSafe
                || row.is_over_budget
                || unconfirmed == MAX_UNCONFIRMED
            {
                self.rows.retain(|other, _| *other <= failures);
                return;
            }
        }
    }

    /// Evaluates the numbers between `low` and `high` at which a recovering status changes.
    fn bisect(&mut self, low: u32, high: u32) {
        let status = self.row(low).summary.status;
        if status.recovers() && status != self.row(high).summary.status && low + 1 < high {
            self.bisect(low, low.midpoint(high));
            self.bisect(low.midpoint(high), high);
        }
    }

    fn row(&mut self, failures: u32) -> &ToleranceRow {
        self.rows.entry(failures).or_insert_with(|| {
            let effort = Effort::thorough(self.plan);
            let (retargeted, _) = budget::separate(budget::verdict_limit(effort), || {
                self.answers.retargeted(self.plan, failures, effort)
            });
            let answers = retargeted.as_ref().unwrap_or(self.answers);
            ToleranceRow {
                from: failures,
                to: failures,
                summary: answers.summary(),
                is_over_budget: answers.is_over_budget(),
            }
        })
    }

    /// Joins the numbers that recover with the same status.
    fn into_rows(self) -> Vec<ToleranceRow> {
        let mut rows: Vec<ToleranceRow> = Vec::new();
        for row in self.rows.into_values() {
            let status = row.summary.status;
            let previous =
                rows.pop_if(|previous| status.recovers() && previous.summary.status == status);
            rows.push(ToleranceRow {
                from: previous.map_or(row.from, |previous| previous.from),
                ..row
            });
        }
        rows
    }
}

impl Answers {
    /// The summary of the same cluster for another number of failures.
    pub fn summary_for(&self, plan: &Plan, failures: u32, effort: Effort) -> Summary {
        self.retargeted(plan, failures, effort).as_ref().unwrap_or(self).summary()
    }

    /// Runs the checks for another number of failures. Returns `None` for the plan's own target.
    fn retargeted(&self, plan: &Plan, failures: u32, effort: Effort) -> Option<Answers> {
        if failures == self.cluster.failures {
            return None;
        }
        let mut plan = plan.clone();
        plan.policy.tolerate = Some(failures);
        let effort = Effort { counts: false, tries: 0, ..effort };
        // The proposed placement depends on the target.
        if self.basis == Basis::Planned
            && failures > 0
            && let Some(answers) = assess_failures(&plan, failures, effort).answers
        {
            return Some(answers);
        }
        let mut other = self.clone();
        other.cluster.failures = failures;
        other.planned = Answer::Undecided;
        other.headroom.base_fits = false;
        other.findings = Findings::new(&plan, &validate::check(&plan).problems);
        let target = other.target();
        let is_final = |level: &Level| {
            level.verdict != Verdict::Undecided || level.tested > 0 && level.sets > effort.sets
        };
        if !other.levels.iter().any(|level| level.failures == target && is_final(level)) {
            other.levels = vec![survival::level(&other.placement_state(), target, effort)];
        }
        other.evaluate_checks(&plan, effort);
        if failures > 0 && other.summary().status == SummaryStatus::Safe {
            other.check_one_more(&plan, effort);
        }
        Some(other)
    }
}
