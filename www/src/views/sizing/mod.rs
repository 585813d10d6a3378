//! The sizing calculator, which counts the hosts that a workload needs on each platform, or tests
//! it on given hosts. Its inputs are stored in the URL, and it never edits the plan.

mod comparison;
mod copy_link;
mod form;
mod group;
mod host_file;
mod host_source;
mod inventory;
mod jobs;
mod numbers;
mod option_tables;
pub mod options;
mod reasons;
mod request;
mod totals;

use yew::prelude::*;

use super::Page;
use crate::shared::ShownPlan;
use crate::state::{Action, Patch, ViewState};
use copy_link::CopyLink;
use host_source::HostSource;
pub use inventory::Inventory;
use jobs::{Job, LatestResults};
pub use option_tables::{option_assumptions, option_summary, option_table, replacement};
use request::{SizingInputs, VmSource};

/// The sizing calculator.
pub fn sizing(page: Page<'_>) -> Html {
    html! {
        <Calculator inventory={Inventory::new(page.model)} has_fleet={page.model.clusters.is_some()}
            view_state={page.model.view_state.clone()} dispatch={page.dispatch.clone()} />
    }
}

/// The state that opens the calculator for the fleet. It reuses the inputs of the last fleet option
/// in the `report` settings, or else selects every cluster.
pub fn fleet_view_state(report: &[(String, String)]) -> ViewState {
    let source = ("vms".to_owned(), "fleet".to_owned());
    let stored = report.iter().filter(|(name, _)| name == options::OPTION_KEY);
    let options = stored.map(|(_, text)| crate::percent::parse_option(text));
    let last = options.filter(|params| params.contains(&source)).reduce(with_earlier_platforms);
    ViewState {
        params: last.unwrap_or_else(|| vec![source]),
        ..ViewState::default().with_view("size")
    }
}

/// The later of two options. If they differ only in their platforms, it gets those of both.
fn with_earlier_platforms(
    earlier: Vec<(String, String)>,
    mut later: Vec<(String, String)>,
) -> Vec<(String, String)> {
    let pairs = || earlier.iter().zip(&later);
    if pairs().all(|(old, new)| old == new || old.0 == "platforms" && new.0 == old.0) {
        for (old, new) in earlier.iter().zip(&mut later).filter(|(old, new)| old != new) {
            new.1 = format!("{},{}", old.1, new.1);
        }
    }
    later
}

#[derive(Properties, PartialEq)]
struct CalculatorProps {
    inventory: Inventory,
    has_fleet: bool,
    view_state: ViewState,
    dispatch: Callback<Action>,
}

#[component]
fn Calculator(props: &CalculatorProps) -> Html {
    let results = use_reducer(LatestResults::default);
    let shows_reasons = use_mut_ref(|| false);
    let inventory = &props.inventory;
    let inputs = SizingInputs::from_params(&props.view_state.params, inventory);
    let source = inventory
        .cluster
        .clone()
        .map(|plan| ShownPlan(plan.0))
        .filter(|_| inputs.source == VmSource::Cluster);
    let (requests, errors) = inputs.requests(inventory);
    let onchange = {
        let inventory = inventory.clone();
        props.dispatch.reform(move |patch: Patch<SizingInputs>| {
            let inventory = inventory.clone();
            Action::edit_view(move |view| {
                let mut inputs = SizingInputs::from_params(&view.params, &inventory);
                patch.apply(&mut inputs);
                if inputs.hosts.is_in_fleet() {
                    inputs.refer_to_fleet(&inventory);
                }
                view.params = inputs.params();
            })
        })
    };
    let dispatcher = results.dispatcher();
    let on_result = Callback::from(move |result| dispatcher.dispatch(result));
    let job = |request: &crate::requests::size::SizeCluster| {
        html! { <Job key={request.platform.clone()} request={request.clone()} on_result={&on_result} /> }
    };
    let columns = results.columns(&inputs.selected_platforms(), &requests);
    // Show the reasons only once every platform has a result, so that a late one does not shift the
    // others.
    *shows_reasons.borrow_mut() |= columns.iter().all(|column| column.outcome.is_some());
    let is_valid = errors.first_id().is_none();
    let add = options::add_to_report(&inputs, inventory, props.has_fleet, &props.dispatch);
    let actions = html! {
        <>
            // A fleet is shared from the top bar.
            if inputs.source != VmSource::Fleet && !inputs.hosts.is_in_fleet() {
                <CopyLink params={inputs.params()} {source}
                    disabled={!is_valid} dispatch={&props.dispatch} />
            }
            if let Some(onclick) = add {
                <button type="button" class="primary" disabled={!is_valid} {onclick}>{ "Add to report" }</button>
            }
        </>
    };
    html! {
        <div class={classes!("calc", "sizing", (inputs.hosts != HostSource::New).then_some("has-given-hosts"))}>
            { form::card(&inputs, inventory, &errors, &onchange, &props.dispatch) }
            { totals::cards(&columns, is_valid, actions, &props.dispatch) }
            if is_valid && *shows_reasons.borrow() {
                { reasons::cards(&columns) }
            }
            <>{ for requests.iter().map(job) }</>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_further_option_starts_with_all_platforms_of_the_last() {
        let option = |platform: &str, cores: u32| {
            (
                options::OPTION_KEY.to_owned(),
                format!("vms=fleet;platforms={platform};cores={cores}"),
            )
        };
        let report = [option("xcp-ng", 16), option("proxmox-ve", 32), option("vsphere-8", 32)];
        let params = fleet_view_state(&report).params;
        assert_eq!((&*params[1].1, &*params[2].1), ("proxmox-ve,vsphere-8", "32"));
    }
}
