//! The replacement options of a report. Each is a sizing that is stored as its inputs, and
//! recalculated for the current VMs.

use std::rc::Rc;

use headroom::base::words::list;
use yew::prelude::*;

use super::inventory::Inventory;
use super::jobs::{FinishedJob, Job};
use super::request::{SizingInputs, VmSource};
use crate::report::sizing::SizingAnswer;
use crate::requests::size::SizeCluster;
use crate::routes::CLIENT_REPORT;
use crate::state::{Action, FleetAction, Patch, ViewState};

/// The key of an option in a report's settings. It may repeat.
pub const OPTION_KEY: &str = "option";

/// Returns a callback that adds an option for each platform to the fleet's report, or else to the
/// cluster's, and opens that report. Returns `None` if neither a fleet nor a cluster is open.
pub(super) fn add_to_report(
    inputs: &SizingInputs,
    inventory: &Inventory,
    has_fleet: bool,
    dispatch: &Callback<Action>,
) -> Option<Callback<MouseEvent>> {
    let mut inputs = inputs.clone();
    // If the open cluster belongs to the fleet, its option goes into the fleet's report.
    inputs.refer_to_fleet(inventory);
    let mut params = Vec::new();
    for platform in std::mem::take(&mut inputs.platforms) {
        inputs.platforms = vec![platform];
        let pairs = inputs.params().into_iter().map(|(name, value)| format!("{name}={value}"));
        params.push((OPTION_KEY.to_owned(), pairs.collect::<Vec<_>>().join(";")));
    }
    let view_state = |view| ViewState::default().with_view(view);
    let actions = match (has_fleet && inputs.source != VmSource::Cluster, &inventory.cluster) {
        (true, _) => vec![
            Action::Fleet(FleetAction::EditReport(Patch::new(move |settings| {
                add_missing(settings, &params)
            }))),
            Action::Navigate(view_state(CLIENT_REPORT)),
        ],
        // Without parameters, the report opens with its earlier options.
        (false, Some(_)) => vec![
            Action::Navigate(view_state("short")),
            Action::edit_view(move |view| add_missing(&mut view.params, &params)),
        ],
        (false, None) => return None,
    };
    let dispatch = dispatch.clone();
    Some(Callback::from(move |_| actions.iter().for_each(|action| dispatch.emit(action.clone()))))
}

fn add_missing(settings: &mut Vec<(String, String)>, options: &[(String, String)]) {
    for option in options {
        if !settings.contains(option) {
            settings.push(option.clone());
        }
    }
}

/// A sizing in a report, for one platform and one choice of hosts.
pub struct ReportOption {
    /// For example, `Option 2`.
    pub name: String,
    /// The position among the settings of the report.
    pub index: usize,
    /// The request, or why the stored inputs are invalid.
    pub request: Result<SizeCluster, String>,
    finished: Option<Rc<FinishedJob>>,
}

impl ReportOption {
    /// The result, if there is one.
    pub fn sizing(&self) -> Option<&SizingAnswer> {
        self.finished.as_ref()?.outcome.as_ref().ok()
    }

    /// Whether it is still being calculated.
    pub fn is_pending(&self) -> bool {
        self.request.is_ok() && self.finished.is_none()
    }

    /// Why there is no result.
    pub fn error(&self) -> Option<String> {
        self.request.as_ref().err().cloned().or_else(|| {
            let refusal = self.finished.as_ref()?.outcome.as_ref().err()?;
            Some(format!("{} {}", refusal.cause, refusal.action))
        })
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

fn parse_request(text: &str, inventory: &Inventory) -> Result<SizeCluster, String> {
    let params = crate::percent::parse_option(text);
    let (mut requests, errors) = SizingInputs::from_params(&params, inventory).requests(inventory);
    // A truncated option would silently get defaults. Detect it by `years`, the last parameter that
    // every option has.
    let is_complete = params.iter().any(|(name, _)| name == "years");
    requests.pop().filter(|_| is_complete).ok_or_else(|| {
        let cause =
            errors.first_id().and_then(|id| errors.get(id)).unwrap_or("Its inputs are incomplete.");
        format!("{cause} Remove this option, and add it again.")
    })
}

#[derive(Default)]
struct FinishedJobs(Vec<Rc<FinishedJob>>);

impl Reducible for FinishedJobs {
    type Action = FinishedJob;

    fn reduce(self: Rc<Self>, new: FinishedJob) -> Rc<Self> {
        Rc::new(FinishedJobs(self.0.iter().cloned().chain([Rc::new(new)]).collect()))
    }
}

/// Returns the options in a report's settings, and the invisible [`Job`] components that calculate
/// them. The caller must render those.
#[hook]
pub fn use_options(
    settings: &[(String, String)],
    inventory: &Inventory,
) -> (Vec<ReportOption>, Html) {
    let results = use_reducer(FinishedJobs::default);
    let dispatcher = results.dispatcher();
    let on_result = Callback::from(move |result| dispatcher.dispatch(result));
    let stored = settings.iter().enumerate().filter(|(_, (name, _))| name == OPTION_KEY);
    let options = (1..).zip(stored).map(|(number, (index, (_, text)))| {
        let request = parse_request(text, inventory);
        let finished = results.0.iter().find(|job| request.as_ref() == Ok(&job.request)).cloned();
        ReportOption { name: format!("Option {number}"), index, request, finished }
    });
    let options: Vec<ReportOption> = options.collect();
    let jobs = options.iter().filter(|option| option.is_pending()).filter_map(|option| {
        let request = option.request.clone().ok()?;
        Some(html! { <Job key={option.name.clone()} {request} on_result={&on_result} /> })
    });
    let jobs = jobs.collect();
    (options, jobs)
}
