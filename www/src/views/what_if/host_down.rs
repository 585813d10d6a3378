//! The view “Host down or drained”, which also retires hosts.

use crate::views::board::{BoardEdit, HostBoard};
use crate::views::failure::{Revision, ScenarioTable, use_reply};
use crate::views::tolerance::ToleranceTable;
use crate::views::topic::Topic;
use headroom_assess::assess::checks::{Check, Summary};
use headroom_model::base::words::counted;
use headroom_model::model::CheckKind;
use headroom_output::export::commands::file_extension;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::host_choice;
use super::parts::{headline, memory_card, result_panel, steps};
use crate::kit::{
    Card, CollapsibleCard, check_state, facts, patches, sends, status_pill, use_request,
};
use crate::page::{Opened, Page};
use crate::report::board_view::BoardView;
use crate::report::what_if::departure::{Departure, DepartureKind};
use crate::requests::failure::DrawPlacement;
use crate::requests::plan_io::Exported;
use crate::requests::what_if::RemoveHosts;
use crate::shared::{Shared, ShownPlan};
use crate::state::Action;
use crate::views::fixes::{ScriptButton, ScriptSource, copy_or_save, lines};

/// The hint below the board, where a selected host either fails or is drained.
const BOARD_HINT: &str = "Select a host to see the cluster without it.";

/// Renders the host selector, and the steps for the selected hosts.
pub fn view(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let plan = page.model.assessed_plan();
    let (hosts, choice) =
        (host_choice::hosts(plan), host_choice::from_view_state(&page.model.view_state));
    let onchange = page.dispatch.reform(host_choice::edit);
    let controls = host_choice::controls(&choice, &hosts, &onchange);
    let on_fail = host_choice::toggle(&hosts, &onchange);
    let request = host_choice::with_offline(choice, &hosts);
    let oncorrect = patches(&onchange, |choice, (vm, host): (u32, Option<u32>)| {
        choice.corrections.retain(|(other, _)| *other != vm);
        choice.corrections.push((vm, host));
    });

    html! {
        <>
            { released_section(page) }
            { controls }
            if request.hosts.is_empty() {
                <CurrentBoard {on_fail} />
                <section class="card sim-panel"><ScenarioTable revision={Revision::new(answers)} href={page.href("down")} dispatch={page.dispatch} /></section>
            } else {
                <DepartureResult {request} {on_fail} {oncorrect} extension={file_extension(plan.platform)} dispatch={page.dispatch} open={page.open} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct CurrentBoardProps {
    on_fail: Callback<u32>,
}

/// The VMs before any host leaves.
#[component]
fn CurrentBoard(props: &CurrentBoardProps) -> Html {
    let plan = use_context::<ShownPlan>();
    let reply = use_reply(Some(DrawPlacement), plan, None);
    html! {
        <Card title="VMs on each host">
            if let Some(view) = reply.value.clone() { <HostBoard {view} is_compact=true on_fail={&props.on_fail} hint={BOARD_HINT} /> }
            { reply.status_line() }
        </Card>
    }
}

#[derive(Properties, PartialEq)]
struct DepartureResultProps {
    request: RemoveHosts,
    /// Receives a host that the user fails or restores.
    on_fail: Callback<u32>,
    /// Receives a VM and the host on which it actually runs, or `None` if it is down.
    oncorrect: Callback<(u32, Option<u32>)>,
    /// The file name extension of the platform's scripts.
    extension: &'static str,
    dispatch: Callback<Action>,
    open: Callback<Opened>,
}

#[component]
fn DepartureResult(props: &DepartureResultProps) -> Html {
    let request = use_request(props.request.clone());
    result_panel(&request, |result: &Departure| {
        let has_steps = !result.steps.is_empty();
        let title = if result.event == DepartureKind::Fail { "Do this now" } else { "Steps" };
        let instructions = html! {
            <fieldset disabled={request.is_stale}>
                { steps(&result.cautions, &result.steps) }
                <div class="row-buttons no-print">{ buttons(props, result) }</div>
            </fieldset>
        };
        let chart_title =
            if has_steps { "Memory after these steps" } else { "Memory on the remaining hosts" };
        html! {
            <>
                <section id="answer" class="card">{ headline(&result.headline) }if !has_steps { { instructions.clone() } }</section>
                <>{ for result.prediction.iter().map(|board| prediction_card(props, result, board)) }</>
                <div class="host-down">
                    <div class="stack">
                        if has_steps { <Card {title} class="is-answer">{ instructions }</Card> }
                        if let Some(board) = result.board.as_ref().filter(|_| has_steps || result.prediction.is_none()) {
                            { memory_card(chart_title, board) }
                        }
                        { low_priority_card(result) }
                    </div>
                    <div class="stack">{ for result.risks.iter().map(|(title, summary)| risk_card(title, summary)) }</div>
                </div>
            </>
        }
    })
}

fn buttons(props: &DepartureResultProps, result: &Departure) -> Html {
    let file = |text: String, extension: &str| Exported {
        name: format!("steps.{extension}"),
        media_type: "text/plain;charset=utf-8".to_owned(),
        text,
    };
    let (ticket, dispatch) = (file(result.ticket_text(), "txt"), props.dispatch.clone());
    let copy_ticket = Callback::from(move |_: MouseEvent| {
        let (ticket, dispatch) = (ticket.clone(), dispatch.clone());
        spawn_local(
            async move { dispatch.emit(Action::Notify(copy_or_save(&ticket, "text").await)) },
        );
    });
    html! {
        <>
            if let Some(script) = &result.script {
                <ScriptButton label="Show commands" class="primary" source={ScriptSource::Written(file(script.clone(), props.extension))} />
            }
            <button type="button" onclick={copy_ticket}>{ "Copy as text for a ticket" }</button>
            <button type="button" onclick={sends(&props.open, Opened::Share)}>{ "Get a link" }</button>
        </>
    }
}

/// The board after the failure. A drag corrects the location of a VM.
fn prediction_card(
    props: &DepartureResultProps,
    result: &Departure,
    board: &Shared<BoardView>,
) -> Html {
    let oncorrect = props.oncorrect.clone();
    let on_edit = result.is_placement_known.then(|| {
        Callback::from(move |edit| {
            if let BoardEdit::Move(vm, host) = edit {
                oncorrect.emit((vm as u32 + 1, host.map(|host| host as u32 + 1)));
            }
        })
    });
    let basis = if result.is_placement_known {
        "This is a prediction. Move a VM to correct it before you follow any step."
    } else {
        "This is a prediction for an even spread of the VMs."
    };
    let subtitle = format!("{basis} {}", result.order_note.as_deref().unwrap_or_default());
    html! {
        <Card title="Where are the VMs now?" {subtitle}>
            <HostBoard view={board.clone()} {on_edit} on_fail={&props.on_fail} hint={BOARD_HINT} />
        </Card>
    }
}

/// The VMs to consider stopping. The card starts open if some VMs cannot run now.
fn low_priority_card(result: &Departure) -> Html {
    let number = result.low_priority.len() as u64;
    html! {
        if number > 0 {
            <CollapsibleCard title="If you must free memory" open={result.board.is_none()}
                subtitle={counted(number, "running VM has low priority.", "running VMs have low priority.")}>
                { lines(&result.low_priority) }
            </CollapsibleCard>
        }
    }
}

/// Renders the status for a further failure after the steps. It lists the checks up to storage, and
/// any others that need attention.
fn risk_card(title: &str, summary: &Summary) -> Html {
    let is_shown =
        |check: &&Check| check.kind <= CheckKind::Storage || !check.state.is_acceptable();
    let checks = summary.checks.iter().filter(is_shown);
    let status = html! { <small>{ "After the steps " }{ status_pill(summary) }</small> };
    html! {
        <Card title={title.to_owned()} actions={status} class="next-failure">
            <p class="soft">
                { &summary.headline }
                if !summary.status.recovers() { { " Do not patch or restart another host." } }
            </p>
            { facts(checks.map(|check| (check.label().to_owned(), check_state(check)))) }
        </Card>
    }
}

/// The appendix of the report that a released address opens here.
fn released_section(page: Page<'_>) -> Html {
    match page.model.view_state.view.as_str() {
        "failures" => {
            html! { <><Card title="Failures tolerated"><ToleranceTable /></Card><Topic topic="pairs" title="Pairs of hosts" /></> }
        }
        "outage" => {
            html! { <><Topic topic="outage" title="Outage time" /><Topic topic="year" title="Yearly downtime" /></> }
        }
        _ => Html::default(),
    }
}
