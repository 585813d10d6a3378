//! Boards that show a failure. The failed hosts are stored in the view state, and a worker draws them.

use std::rc::Rc;

use headroom::Status;
use headroom::model::Plan;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::notes::{failure_link, outcome};
use super::request::{Revision, use_reply};
use crate::report::board_view::BoardView;
use crate::report::second_plan::SecondPlan;
use crate::report::{FailureScenario, WorstFailure};
use crate::requests::failure::DrawFailure;
use crate::shared::{Shared, ShownPlan};
use crate::state::Action;
use crate::views::board::{HostBoard, toggle_failure};
use crate::views::plan_choice::{Choice, use_choice};

/// The most hosts that a failure draws on the overview and in a report.
const MAX_HOSTS: u32 = 12;

#[derive(Properties, PartialEq)]
pub struct SimulationBoardProps {
    /// The board without a failure.
    pub placement: Shared<BoardView>,
    /// Whether that differs from the current placement.
    pub is_proposed: bool,
    pub offered: Option<Shared<SecondPlan>>,
    pub revision: Revision,
    /// The 1-based numbers of the hosts whose failure is simulated.
    pub failed: Vec<u32>,
    /// The address of the view for a failed host.
    pub href: String,
    pub dispatch: Callback<Action>,
}

/// The overview's board, on which the user can fail hosts.
#[component]
pub fn SimulationBoard(props: &SimulationBoardProps) -> Html {
    let (dispatch, shows_worst) = (&props.dispatch, use_state_eq(|| false));
    let is_worst = *shows_worst && props.failed.is_empty();
    // The worst failure explains the status. Any other starts from the placement that was drawn.
    let Choice { second, plan, control } =
        use_choice(props.offered.clone(), props.is_proposed && !*shows_worst);
    let request = (is_worst || !props.failed.is_empty()).then(|| DrawFailure {
        failed: props.failed.clone(),
        is_pooled: false,
        layout: None,
        max_hosts: MAX_HOSTS,
    });
    let reply = use_reply(request, plan, Some(props.revision.clone()));
    let failure = reply.value.as_ref();
    let on_fail = {
        let shown =
            failure.filter(|_| is_worst).map(|failure| failure.failed.clone()).unwrap_or_default();
        let shows_worst = shows_worst.setter();
        dispatch.reform(move |host| {
            if shown == [host] {
                shows_worst.set(false);
            }
            toggle_failure(host, shown.clone())
        })
    };
    let (has_failure, setter) = (failure.is_some(), shows_worst.setter());
    let switch = dispatch.reform(move |_: MouseEvent| {
        setter.set(!has_failure);
        Action::SetFailedHosts(Vec::new())
    });
    // The linked view describes only the current plan.
    let link = |failed: &[u32], text: &'static str| {
        html! { if second.is_none() { { failure_link(&props.href, dispatch, failed, html! { text }) } } }
    };
    let view = failure.map_or(&props.placement, |failure| &failure.board).clone();
    html! {
        <div id="worst-failure" class={reply.is_outdated.then_some("pending")}>
            <HostBoard {view} is_compact=true {on_fail}>
                <button type="button" class="plain no-print" onclick={switch}>{ if has_failure { "Restore all hosts" } else { "Show the worst failure" } }</button>
            </HostBoard>
            <div>
                if let Some(failure) = failure {
                    { outcome(failure, &|failed| link(failed, "What to do")) }
                    <div class="sim-actions">
                        if props.offered.is_some() {
                            { control }
                        } else if props.is_proposed {
                            <p class="soft">{ "Shown without the proposed moves." }</p>
                        }
                        if failure.board.omitted > 0 { { menu(failure, dispatch) } }
                        if !failure.failed.is_empty() && failure.notes.iter().all(|note| note.failed != failure.failed) {
                            <span class="no-print">{ link(&failure.failed, "What to do if this happens") }</span>
                        }
                    </div>
                }
            </div>
            { reply.status_line() }
        </div>
    }
}

/// The failures of a large cluster, the worst first.
fn menu(failure: &WorstFailure, dispatch: &Callback<Action>) -> Html {
    let scenarios = &failure.scenarios.list;
    let choices: Vec<Vec<u32>> = scenarios.iter().map(|scenario| scenario.hosts.clone()).collect();
    let is_listed = choices.contains(&failure.failed);
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let chosen = value.parse().ok().and_then(|index: usize| choices.get(index));
        Action::SetFailedHosts(chosen.cloned().unwrap_or_default())
    });
    let option = |(index, scenario): (usize, &FailureScenario)| {
        let mark = match scenario.finding().tone {
            Status::Ok | Status::Tight => '✓',
            Status::Unknown => '?',
            Status::Broken => '✕',
        };
        let text = format!("{mark} {}: {}", scenario.names.join(" + "), scenario.finding().text);
        html! { <option key={text.clone()} value={index.to_string()} selected={scenario.hosts == failure.failed}>{ text }</option> }
    };
    html! {
        <select class="no-print" aria-label="Failure to show" {onchange}>
            if !is_listed { <option value="" selected=true>{ "Choose a failure" }</option> }
            <>{ for scenarios.iter().enumerate().map(option) }</>
        </select>
    }
}

/// The plan and the failure to draw.
#[derive(Properties, PartialEq)]
pub struct FailureBoardProps {
    pub plan: Rc<Plan>,
    /// The 1-based numbers of the failed hosts. If empty, the worst failure is shown.
    #[prop_or_default]
    pub failed: Vec<u32>,
    /// The names of the hosts that do not exist yet.
    #[prop_or_default]
    pub proposed: Vec<String>,
}

/// The board of a failure without controls, for a plan that need not be the open one.
#[component]
pub fn FailureBoard(props: &FailureBoardProps) -> Html {
    let request = DrawFailure {
        failed: props.failed.clone(),
        is_pooled: true,
        layout: None,
        max_hosts: MAX_HOSTS,
    };
    let reply = use_reply(Some(request), Some(ShownPlan(props.plan.clone())), None);
    html! {
        <div class="failure-picture">
            if let Some(failure) = &reply.value {
                { outcome(failure, &|_| Html::default()) }
                <HostBoard view={failure.board.clone()} is_compact=true proposed={props.proposed.clone()} />
            }
            { reply.status_line() }
        </div>
    }
}
