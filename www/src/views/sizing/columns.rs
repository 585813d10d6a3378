//! The columns of a comparison, each with the latest result of its request.

use std::rc::Rc;

use headroom_analysis::sizing::MERGED;
use headroom_model::base::words::list;
use headroom_model::model::{SizingInput, SizingOption};
use headroom_text::report::sizing::options::today_title;
use yew::prelude::*;

use super::inventory::Inventory;
use super::jobs::{FinishedJob, Job};
use super::request::{SizingInputs, input_with_id, label_and_unit};
use crate::report::sizing::SizingAnswer;
use crate::requests::size::{Hosts, SizeCluster};
use crate::views::start::vm_rows::{self, sample_rows};

/// An option, or the cluster as it is today.
pub struct Column {
    /// The user's name, or one such as `Option 2`.
    pub name: String,
    /// Whether the name is the user's.
    pub is_named: bool,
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
            is_named: false,
            position,
            request,
            latest: None,
            settled: None,
        };
        let request = |option: &SizingInputs| {
            let (request, errors) = option.request(inventory, 0);
            let error = errors.first_id().and_then(|id| Some((field_name(id), errors.get(id)?)));
            let error = match error {
                _ if option.awaits_vms() => {
                    "The cluster lists no VMs. Enter them under Sizing.".to_owned()
                }
                Some((Some(field), message)) => format!("{field}: {message}"),
                other => other.unwrap_or_default().1.to_owned(),
            };
            request.ok_or(error)
        };
        let today = today_inputs(options, inventory).filter(|_| has_today).map(|inputs| {
            let request = request(&inputs).map(|same| SizeCluster { hosts: Hosts::Today, ..same });
            let grows = |request: &SizeCluster| {
                request.terms.growth.hundredths() > 0 && request.terms.years > 0
            };
            column(today_title(request.as_ref().is_ok_and(grows)).to_owned(), None, request)
        });
        let columns = options.iter().enumerate().map(|(position, option)| {
            let own = option.get(SizingInput::Name).trim();
            let is_taken =
                options[..position].iter().any(|other| other.get(SizingInput::Name).trim() == own);
            let name = match own {
                "" => format!("Option {}", position + 1),
                _ if is_taken => format!("{own} ({})", position + 1),
                _ => own.to_owned(),
            };
            Column { is_named: !own.is_empty(), ..column(name, Some(position), request(option)) }
        });
        today.into_iter().chain(columns).collect()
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
                match request.clusters.len() {
                    1 => names,
                    _ if request.keeps_separate() => format!("{names}, each by itself"),
                    _ => format!("{names}, merged"),
                }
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

/// The label of the input with this id in the first option. A report shows errors without their inputs.
fn field_name(input: &str) -> Option<&'static str> {
    let input = input.strip_suffix("-1").unwrap_or(input);
    match input_with_id(input)? {
        SizingInput::Count => Some("Count"),
        SizingInput::Platforms => None,
        key => Some(label_and_unit(key)?.0),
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
    if options
        .iter()
        .any(|other| other.get(SizingInput::Failures) != inputs.get(SizingInput::Failures))
    {
        inputs.set(SizingInput::Failures, String::new());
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
            html! { <Job key={position.unwrap_or(usize::MAX)} request={request.clone()} {on_result} /> },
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

impl Column {
    /// The merge of this column for only some of its clusters, by their numbers in the fleet.
    pub fn narrowed(
        &self,
        saved: &[SizingOption],
        numbers: Vec<usize>,
        inventory: &Inventory,
    ) -> Option<Column> {
        let mut inputs = SizingInputs::from_saved(saved.get(self.position?)?, inventory).pop()?;
        inputs.clusters = numbers;
        inputs.set(SizingInput::Grouping, MERGED.to_owned());
        let mut request = Column::for_options(&[inputs], inventory, false).pop()?.request;
        request.iter_mut().for_each(|request| request.lists_items = true);
        Some(Column { name: self.name.clone(), request, latest: None, settled: None, ..*self })
    }
}
