//! The columns of a comparison, each with the latest result of its request.

use std::rc::Rc;

use headroom::base::words::list;
use yew::prelude::*;

use super::inventory::Inventory;
use super::jobs::{FinishedJob, Job};
use super::request::SizingInputs;
use crate::report::sizing::SizingAnswer;
use crate::requests::size::SizeCluster;

/// An option, or the cluster as it is today.
pub struct Column {
    /// For example, `Option 2`.
    pub name: String,
    /// The position among the options. `None` for today's cluster.
    pub position: Option<usize>,
    /// The request, or why the inputs are invalid.
    pub request: Result<SizeCluster, String>,
    latest: Option<Rc<FinishedJob>>,
}

impl Column {
    /// A column for each option. With `has_today`, the one cluster whose VMs they all use comes first.
    pub fn for_options(
        options: &[SizingInputs],
        inventory: &Inventory,
        has_today: bool,
    ) -> Vec<Column> {
        let column = |name, position, request| Column { name, position, request, latest: None };
        let today = options.first().filter(|_| has_today).and_then(|first| {
            let [plan] = <[_; 1]>::try_from(first.plans(inventory)).ok()?;
            let is_shared = options.iter().all(|other| other.plans(inventory) == [plan.clone()]);
            let prices = first.license_prices(plan.platform_key());
            (is_shared && plan.host_count() > 0).then(|| SizeCluster::unchanged(plan, prices))
        });
        let options = options.iter().enumerate().map(|(position, option)| {
            let (request, errors) = option.request(inventory, position);
            let error = errors.first_id().and_then(|id| errors.get(id)).unwrap_or_default();
            let request = request.ok_or_else(|| error.to_owned());
            column(format!("Option {}", position + 1), Some(position), request)
        });
        today
            .map(|request| column("Today".to_owned(), None, Ok(request)))
            .into_iter()
            .chain(options)
            .collect()
    }

    /// The latest result, which is outdated while the column [is pending](Column::is_pending).
    pub fn sizing(&self) -> Option<&SizingAnswer> {
        self.latest.as_ref()?.outcome.as_ref().ok()
    }

    /// Whether it is still being calculated.
    pub fn is_pending(&self) -> bool {
        let finished = self.latest.as_ref().map(|job| &job.request);
        self.request.as_ref().is_ok_and(|request| finished != Some(request))
    }

    /// Why valid inputs have no result.
    pub fn refusal(&self) -> Option<String> {
        let refusal = self.latest.as_ref()?.outcome.as_ref().err()?;
        Some(format!("{} {}", refusal.cause, refusal.action))
    }

    /// Why there is no result.
    pub fn error(&self) -> Option<String> {
        self.request.as_ref().err().cloned().or_else(|| self.refusal())
    }

    /// Describes the workload that was sized, naming at most `max_names` clusters.
    pub fn scope(&self, max_names: usize) -> String {
        match &self.request {
            Ok(request) if request.vms.is_none() => {
                let names = list(request.clusters.iter().map(|plan| &plan.name), max_names);
                if request.clusters.len() > 1 { format!("{names}, merged") } else { names }
            }
            _ => "the entered VMs".to_owned(),
        }
    }
}

/// The latest result at each [`Column::position`].
#[derive(Default)]
struct LatestResults(Vec<(Option<usize>, Rc<FinishedJob>)>);

impl Reducible for LatestResults {
    type Action = (Option<usize>, FinishedJob);

    fn reduce(self: Rc<Self>, (position, job): Self::Action) -> Rc<Self> {
        let mut jobs = self.0.clone();
        jobs.retain(|(old, _)| *old != position);
        jobs.push((position, Rc::new(job)));
        Rc::new(LatestResults(jobs))
    }
}

/// Adds the results to the columns. Also returns the invisible [`Job`] components that calculate
/// them, which the caller must render.
#[hook]
pub fn use_results(columns: Vec<Column>) -> (Vec<Column>, Html) {
    let results = use_reducer(LatestResults::default);
    let (mut columns, mut jobs) = (columns, Vec::new());
    for column in &mut columns {
        let (Ok(request), position) = (&column.request, column.position) else { continue };
        // A copy of an option has the same result.
        let equal = results.0.iter().find(|(_, job)| job.request == *request);
        let latest = equal.or(results.0.iter().find(|(own, _)| *own == position));
        column.latest = latest.map(|(_, job)| job.clone());
        let dispatcher = results.dispatcher();
        let on_result = Callback::from(move |job| dispatcher.dispatch((position, job)));
        jobs.push(
            html! { <Job key={column.name.clone()} request={request.clone()} {on_result} /> },
        );
    }
    (columns, jobs.into_iter().collect())
}
