//! The table of failure scenarios, which compares the best possible restart placement with the
//! scheduler's.

use headroom_model::base::Status;
use headroom_model::units::count;
use yew::prelude::*;

use super::notes::{beyond_target_pill, failure_link};
use super::request::{Revision, use_reply};
use crate::kit::{icon, status_text};
use crate::report::{FailureScenario, FailureScenarios, Finding};
use crate::requests::failure::ListFailures;
use crate::shared::ShownPlan;
use crate::state::Action;

const MAX_ROWS: usize = 12;

/// The placement whose failures are listed.
#[derive(Properties, PartialEq)]
pub struct TableProps {
    pub revision: Revision,
    /// The address of the view for a failed host.
    pub href: String,
    pub dispatch: Callback<Action>,
}

/// The worst failures within the target. Each links to its simulation.
#[component]
pub fn ScenarioTable(props: &TableProps) -> Html {
    let plan = use_context::<ShownPlan>();
    let reply = use_reply(Some(ListFailures), plan, Some(props.revision.clone()));
    let Some(scenarios) = &reply.value else {
        return reply.status_line();
    };
    let cell =
        |finding: &Finding| html! { <td><span>{ icon(finding.tone) }{ &finding.text }</span></td> };
    let row = |scenario: &FailureScenario| {
        html! {
            <tr>
                <th scope="row">{ failure_link(&props.href, &props.dispatch, &scenario.hosts, html! { scenario.names.join(" + ") }) }</th>
                { cell(&scenario.best_case) }
                { cell(&scenario.scheduler) }
            </tr>
        }
    };
    let shown = scenarios.list.len().min(MAX_ROWS) as u64;
    let stale = reply.is_working.then_some("is-stale");
    html! {
        <>
            <h2>{ format!("Failure of {}", scenarios.size) }{ " " }if scenarios.is_beyond_target { { beyond_target_pill() } }</h2>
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
            { reply.status_line() }
        </>
    }
}

/// Summarizes in how many scenarios recovery fails or is uncertain. If the list is truncated, only
/// its entries count.
fn summary(scenarios: &FailureScenarios) -> Html {
    let count_with =
        |tone| scenarios.list.iter().filter(|scenario| scenario.finding().tone == tone).count();
    let listed = scenarios.list.len();
    let noun = if (listed as u64) < scenarios.total { "most demanding cases" } else { "cases" };
    match (count_with(Status::Broken), count_with(Status::Unknown)) {
        (0, 0) if listed as u64 >= scenarios.total => {
            status_text(Status::Ok, "The cluster recovers in every case")
        }
        (0, 0) => status_text(Status::Ok, &format!("The cluster recovers in the {listed} {noun}")),
        (0, uncertain) => status_text(
            Status::Unknown,
            &format!("Recovery is uncertain in {uncertain} of {listed} {noun}"),
        ),
        (failed, _) => {
            status_text(Status::Broken, &format!("Recovery fails in {failed} of {listed} {noun}"))
        }
    }
}
