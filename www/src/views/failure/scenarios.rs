//! The table of failures, with what would fit beside what the scheduler would do.

use headroom::Status;
use headroom::units::count;
use yew::prelude::*;

use super::notes::{beyond_target, failure_link};
use super::request::{Revision, use_reply};
use crate::ask::failure::ListFailures;
use crate::kit::how::About;
use crate::kit::{icon, toned};
use crate::report::{Finding, Scenario, Scenarios};
use crate::state::Action;

const MAX_ROWS: usize = 12;

/// The placement whose failures are listed.
#[derive(Properties, PartialEq)]
pub struct TableProps {
    pub revision: Revision,
    pub is_planned: bool,
    pub dispatch: Callback<Action>,
}

/// The worst failures within the target. Each links to its simulation.
#[component]
pub fn ScenarioTable(props: &TableProps) -> Html {
    let request = ListFailures {
        is_planned: props.is_planned,
    };
    let plan = use_context::<About>();
    let reply = use_reply(request, plan, Some(props.revision.clone()));
    let Some(scenarios) = &reply.value else {
        return reply.state();
    };
    let cell =
        |finding: &Finding| html! { <td><span>{ icon(finding.tone) }{ &finding.text }</span></td> };
    let row = |scenario: &Scenario| {
        html! {
            <tr>
                <th scope="row">{ failure_link(&props.dispatch, &scenario.hosts, html! { scenario.names.join(" + ") }) }</th>
                { cell(&scenario.fit) }
                { cell(&scenario.scheduler) }
            </tr>
        }
    };
    let shown = scenarios.list.len().min(MAX_ROWS) as u64;
    // The previous list can belong to the other placement.
    let stale = reply.is_working.then_some("is-stale");
    html! {
        <>
            <h3>{ format!("Failure of {}", scenarios.size) }{ " " }if scenarios.is_beyond_target { { beyond_target() } }</h3>
            <p class={classes!("sim-finding", stale)}>{ summary(scenarios) }</p>
            <table class={classes!("sim-table", stale)}>
                <thead>
                    <tr><th scope="col">{ "Failure" }</th><th scope="col">{ "What would fit" }</th><th scope="col">{ "What the scheduler would do" }</th></tr>
                </thead>
                <tbody>{ for scenarios.list.iter().take(MAX_ROWS).map(row) }</tbody>
            </table>
            if shown < scenarios.total {
                <p class="caption">{ format!("The table lists {shown} of {} failures, the most demanding first.", count(scenarios.total)) }</p>
            } else if shown > 1 {
                <p class="caption">{ "The most demanding failures come first." }</p>
            }
            { reply.state() }
        </>
    }
}

/// How many failures are a problem. If the list is incomplete, the result covers only its entries.
fn summary(scenarios: &Scenarios) -> Html {
    let with = |tone| {
        scenarios
            .list
            .iter()
            .filter(|one| one.finding().tone == tone)
            .count()
    };
    let all = scenarios.list.len();
    let which = if (all as u64) < scenarios.total {
        "most demanding cases"
    } else {
        "cases"
    };
    match (with(Status::Broken), with(Status::Unknown)) {
        (0, 0) if all as u64 >= scenarios.total => {
            toned(Status::Ok, "The cluster recovers in every case")
        }
        (0, 0) => toned(
            Status::Ok,
            &format!("The cluster recovers in the {all} {which}"),
        ),
        (0, open) => toned(
            Status::Unknown,
            &format!("Recovery is uncertain in {open} of {all} {which}"),
        ),
        (failed, _) => toned(
            Status::Broken,
            &format!("Recovery fails in {failed} of {all} {which}"),
        ),
    }
}
