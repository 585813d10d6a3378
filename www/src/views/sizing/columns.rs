//! The columns of a comparison, each with the latest result of its request.

use std::rc::Rc;

use headroom_model::base::words::list;
use headroom_text::report::sizing::options::today_title;
use yew::prelude::*;

use super::inventory::Inventory;
use super::jobs::{FinishedJob, Job};
use super::request::SizingInputs;
use crate::report::sizing::SizingAnswer;
use crate::requests::size::{Hosts, SizeCluster};
use crate::state::sizing::host_target;
use crate::views::start::vm_rows::{self, sample_rows};

/// An option, or the cluster as it is today.
pub struct Column {
    /// For example, `Option 2`.
    pub name: String,
    /// The position among the options. `None` for today's cluster.
    pub position: Option<usize>,
    /// The request, or why the inputs are invalid.
    pub request: Result<SizeCluster, String>,
    latest: Option<Rc<FinishedJob>>,
    settled: Option<Rc<FinishedJob>>,
}

impl Column {
    /// A column for each option. With `has_today`, the one cluster whose VMs they all use comes first.
    pub fn for_options(
        options: &[SizingInputs],
        inventory: &Inventory,
        has_today: bool,
    ) -> Vec<Column> {
        let column = |name, position, request| Column {
            name,
            position,
            request,
            latest: None,
            settled: None,
        };
        let request = |option: &SizingInputs| {
            let (request, errors) = option.request(inventory, 0);
            let error = errors.first_id().and_then(|id| errors.get(id)).unwrap_or_default();
            let error = if option.awaits_vms() {
                "The cluster lists no VMs. Enter them under Sizing."
            } else {
                error
            };
            request.ok_or_else(|| error.to_owned())
        };
        let today = today_inputs(options, inventory).filter(|_| has_today).map(|inputs| {
            let request = request(&inputs).map(|same| SizeCluster { hosts: Hosts::Today, ..same });
            let grows =
                |request: &SizeCluster| request.growth.hundredths() > 0 && request.years > 0;
            column(today_title(request.as_ref().is_ok_and(grows)).to_owned(), None, request)
        });
        let options = options.iter().enumerate().map(|(position, option)| {
            column(format!("Option {}", position + 1), Some(position), request(option))
        });
        today.into_iter().chain(options).collect()
    }

    /// The latest result, which is outdated while the column [is pending](Column::is_pending).
    pub fn sizing(&self) -> Option<&SizingAnswer> {
        self.latest.as_ref()?.outcome.as_ref().ok()
    }

    /// Its result from the last time that no column was pending. Only those results can be compared.
    pub fn settled(&self) -> Option<&SizingAnswer> {
        self.settled.as_ref()?.outcome.as_ref().ok()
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
            Ok(request)
                if request.vms.as_deref().map(vm_rows::from_groups) == Some(sample_rows()) =>
            {
                "the example VMs".to_owned()
            }
            _ => "the entered VMs".to_owned(),
        }
    }
}

/// The inputs for the present hosts, if all options use the VMs of one cluster that has some.
/// Entered VMs belong to the open cluster if it has none.
pub fn today_inputs(options: &[SizingInputs], inventory: &Inventory) -> Option<SizingInputs> {
    let plans = |option: &SizingInputs| match inventory.cluster_without_vms() {
        Some(plan) if !option.source.is_inventory() && option.shares_inputs_with(&options[0]) => {
            vec![plan.clone()]
        }
        _ => option.plans(inventory),
    };
    let [plan] = <[_; 1]>::try_from(plans(options.first()?)).ok()?;
    let is_shared = options.iter().all(|other| plans(other) == [plan.clone()]);
    let mut inputs = options[0].for_today(&plan);
    // Today has the status of the overview, so a target that is tried applies only to the options.
    if inventory.owner.is_some() && host_target(&plan).is_some()
        || options.iter().any(|other| other.failures != inputs.failures)
    {
        inputs.failures.clear();
    }
    (is_shared && plan.host_count() > 0 && !inputs.awaits_vms()).then_some(inputs)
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
    let settled = use_mut_ref(Vec::new);
    if !columns.iter().any(Column::is_pending) {
        settled.replace(Vec::from_iter(columns.iter().map(|column| column.latest.clone())));
    }
    for (column, job) in columns.iter_mut().zip(settled.borrow().iter()) {
        column.settled.clone_from(job);
    }
    (columns, jobs.into_iter().collect())
}
