//! The sizings that a report contains. Each is stored as its inputs, and calculated for today's VMs.

use std::rc::Rc;

use headroom::base::words::list;
use yew::prelude::*;

use super::inventory::Inventory;
use super::jobs::{Finished, Job};
use super::request::{Inputs, Source};
use crate::ask::size::{HostCount, Size};
use crate::state::{Action, FleetAction, Look};
use crate::views::routes::CLIENT_REPORT;

/// The name of an option among the settings of a report. It may repeat.
pub const OPTION: &str = "option";

/// Adds an option for each platform to the fleet's report, or else to the cluster's, and opens it.
pub(super) fn add_to_report(
    inputs: &Inputs,
    inventory: &Inventory,
    of_fleet: Option<&[(String, String)]>,
    dispatch: &Callback<Action>,
) -> Option<Callback<MouseEvent>> {
    let mut inputs = inputs.clone();
    let is_open = |plan| {
        inventory
            .cluster
            .as_ref()
            .is_some_and(|open| Rc::ptr_eq(&open.0, plan))
    };
    if inputs.source == Source::Cluster
        && let Some((number, _)) = inventory.fleet.iter().find(|(_, plan)| is_open(&plan.0))
    {
        (inputs.source, inputs.clusters) = (Source::Fleet, vec![*number]);
    }
    let of_fleet = of_fleet.filter(|_| inputs.source != Source::Cluster);
    let mut params = of_fleet.unwrap_or_default().to_vec();
    for platform in std::mem::take(&mut inputs.platforms) {
        inputs.platforms = vec![platform];
        let pairs = inputs
            .params()
            .into_iter()
            .map(|(name, value)| format!("{name}={value}"));
        let option = (OPTION.to_owned(), pairs.collect::<Vec<_>>().join(";"));
        if !params.contains(&option) {
            params.push(option);
        }
    }
    let look = |view| Look::default().with_view(view);
    let actions = match (of_fleet, &inventory.cluster) {
        (Some(_), _) => vec![
            Action::Fleet(FleetAction::Report(params)),
            Action::Look(look(CLIENT_REPORT)),
        ],
        (None, Some(_)) => vec![Action::Look(Look {
            params,
            ..look("short")
        })],
        (None, None) => return None,
    };
    let dispatch = dispatch.clone();
    Some(Callback::from(move |_| {
        actions
            .iter()
            .for_each(|action| dispatch.emit(action.clone()))
    }))
}

/// One platform and host model for some VMs.
pub struct ReportOption {
    /// For example, `Option 2`.
    pub name: String,
    /// The position among the settings of the report.
    pub index: usize,
    /// The request, or why the stored inputs are invalid.
    pub request: Result<Size, String>,
    finished: Option<Rc<Finished>>,
}

impl ReportOption {
    /// The result, if there is one.
    pub fn count(&self) -> Option<&HostCount> {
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

    /// The clusters that it replaces, naming at most `most`.
    pub fn scope(&self, most: usize) -> String {
        match &self.request {
            Ok(request) if request.vms.is_none() => {
                list(request.clusters.iter().map(|plan| &plan.name), most)
            }
            _ => "the entered VMs".to_owned(),
        }
    }
}

/// The calculator's parameters in a stored option.
pub(super) fn params(text: &str) -> Vec<(String, String)> {
    let pairs = text.split(';').filter_map(|pair| pair.split_once('='));
    pairs
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

fn read(text: &str, inventory: &Inventory) -> Result<Size, String> {
    let params = params(text);
    let (mut requests, errors) = Inputs::from_params(&params, inventory).requests(inventory);
    // Missing inputs would silently get defaults. This is the last one that every option has.
    let is_complete = params.iter().any(|(name, _)| name == "years");
    requests.pop().filter(|_| is_complete).ok_or_else(|| {
        let cause = errors
            .first()
            .and_then(|id| errors.of(id))
            .unwrap_or("Its inputs are incomplete.");
        format!("{cause} Remove this option, and add it again.")
    })
}

#[derive(Default)]
struct Outcomes(Vec<Rc<Finished>>);

impl Reducible for Outcomes {
    type Action = Finished;

    fn reduce(self: Rc<Self>, new: Finished) -> Rc<Self> {
        Rc::new(Outcomes(
            self.0.iter().cloned().chain([Rc::new(new)]).collect(),
        ))
    }
}

/// The options among a report's settings, and the jobs that calculate them while they are rendered.
#[hook]
pub fn use_options(
    settings: &[(String, String)],
    inventory: &Inventory,
) -> (Vec<ReportOption>, Html) {
    let outcomes = use_reducer(Outcomes::default);
    let dispatcher = outcomes.dispatcher();
    let on_result = Callback::from(move |result| dispatcher.dispatch(result));
    let stored = settings
        .iter()
        .enumerate()
        .filter(|(_, (name, _))| name == OPTION);
    let options = (1..).zip(stored).map(|(number, (index, (_, text)))| {
        let request = read(text, inventory);
        let finished = outcomes
            .0
            .iter()
            .find(|one| request.as_ref() == Ok(&one.request))
            .cloned();
        ReportOption {
            name: format!("Option {number}"),
            index,
            request,
            finished,
        }
    });
    let options: Vec<ReportOption> = options.collect();
    let jobs = options
        .iter()
        .filter(|option| option.is_pending())
        .filter_map(|option| {
            let request = option.request.clone().ok()?;
            Some(html! { <Job key={option.name.clone()} {request} on_result={&on_result} /> })
        });
    let jobs = jobs.collect();
    (options, jobs)
}
