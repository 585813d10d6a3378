//! The worker requests for the verdict and the overview's answers.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::variants;
use headroom_model::model::Plan;
use headroom_text::report::tolerance::ToleranceText;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::Report;

/// Up to this number of hosts times VMs, the first report has all answers of the overview.
const MAX_SIZE_TO_ANSWER: u64 = 4_000;

/// Up to this number, a provisional verdict also counts the tolerated failures.
const MAX_SIZE_TO_COUNT: u64 = 16_000;

/// Requests the first report of a plan, which never takes long.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Assess;

impl WorkerRequest for Assess {
    type Response = Report;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Report)) -> Report {
        first_report(cache, true)
    }
}

/// Like [`Assess`], but leaves the larger headroom to [`StreamAnswers`].
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct AssessEdit;

impl WorkerRequest for AssessEdit {
    type Response = Report;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Report)) -> Report {
        first_report(cache, false)
    }
}

fn first_report(cache: &mut WorkerCache, with_larger: bool) -> Report {
    let plan = cache.provisional().plan();
    let (size, is_streamed) = (size(plan), is_streamed(plan));
    let analysis = if size <= MAX_SIZE_TO_ANSWER { cache.analysis() } else { cache.provisional() };
    let report = if size <= MAX_SIZE_TO_ANSWER {
        Report::with_overview(analysis, None, with_larger)
    } else if size <= MAX_SIZE_TO_COUNT {
        Report::new(analysis, None)
    } else {
        Report::for_target(analysis, None)
    };
    Report {
        is_provisional: is_streamed && report.answers.is_some(),
        is_streamed: is_streamed || report.awaits_larger_headroom(),
        ..report
    }
}

fn size(plan: &Plan) -> u64 {
    plan.host_count() * plan.vm_count()
}

fn is_streamed(plan: &Plan) -> bool {
    size(plan) > MAX_SIZE_TO_ANSWER || variants::may_apply(plan)
}

/// Requests the final answers for a plan. Each report is a partial response that replaces the one
/// before, and the final response is `None`.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct StreamAnswers;

impl WorkerRequest for StreamAnswers {
    type Response = Option<Box<Report>>;

    fn handle(
        self,
        cache: &mut WorkerCache,
        emit: &mut dyn FnMut(Self::Response),
    ) -> Self::Response {
        let analysis = cache.analysis();
        let report = |levels, with_larger| Report {
            is_streamed: true,
            ..Report::with_overview(analysis, levels, with_larger)
        };
        // A small plan has its other answers already.
        let first = report(None, size(analysis.plan()) <= MAX_SIZE_TO_ANSWER);
        let awaits_larger = first.awaits_larger_headroom();
        emit(Some(Box::new(first)));
        if variants::may_apply(analysis.plan()) {
            emit(Some(Box::new(report(analysis.overview().map(Overview::capacity_levels), true))));
        } else if awaits_larger {
            emit(Some(Box::new(report(None, true))));
        }
        None
    }
}

/// Requests the exact count of failures, which can take seconds. The overview does not show it.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct CountFailures;

impl WorkerRequest for CountFailures {
    /// `None` if the plan has errors.
    type Response = Option<ToleranceText>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        ToleranceText::new(cache.analysis())
    }
}

/// The last report of [`StreamAnswers`] for a plan, its overview, and the exact count.
#[cfg(test)]
pub fn streamed(plan: &Plan) -> (Report, crate::report::overview::Overview, ToleranceText) {
    let mut cache = WorkerCache::default();
    cache.set_plan(Some(&super::encode(plan)));
    let mut report = None;
    StreamAnswers.handle(&mut cache, &mut |part| report = part);
    let tolerance = CountFailures.handle(&mut cache, &mut |_| {});
    let report = *report.expect("a report");
    let overview = report.overview().expect("an overview").0.as_ref().clone();
    (report, overview, tolerance.expect("a count"))
}
