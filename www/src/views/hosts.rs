//! The Simulate view, which compares the best possible restart placement after a failure with the
//! scheduler's.
//!
//! Each bar of the left chart is a button that fails or restores its host. VMs can be dragged between
//! those bars.
//!
//! Hosts are identified by 1-based numbers. A click changes `view_state.failed` immediately, while
//! the `impact` of that failure arrives later from a worker. Its `clause` names the failure, and
//! also serves as a key that recreates elements when the failure changes. "Planned" in the code is
//! "proposed" on screen.

use std::rc::Rc;

use headroom::model::Plan;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::Page;
use super::failure::{
    Revision, SIMULATION_ID, ScenarioTable, axis, bar_cells, beyond_target_pill, chart_class,
    combinations, load_chart, load_legend, outage, restore_button, unplaced_row,
};
use super::hovered_vm::use_hovered_vm;
use super::vm_move::{MoveContext, VmMover, use_vm_mover};
use crate::kit::table::DataTable;
use crate::kit::{
    CollapsibleCard, ExplainButton, Segment, roving_tabindex, segmented, sends, status_text,
};
use crate::report::{
    BarState, FailureImpact, LoadBar, LoadChart, PlacementOffer, ReportAnswers, RestartReport,
};
use crate::shared::Shared;
use crate::state::{Action, Freshness};

/// The maximum number of bars in one chart. Browsers are slow to draw thousands of them.
const MAX_BARS: usize = 240;

/// Renders the simulation, followed by collapsed sections. A section that the URL selects comes
/// first and is expanded.
pub fn hosts(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let impact = page
        .model
        .simulated
        .as_ref()
        .and_then(|simulated| simulated.impact.as_ref());
    let failure_clause = impact
        .map(|impact| impact.clause.clone())
        .unwrap_or_default();
    // The view key in the URL, the title, the subtitle and the content of each section.
    let sections = [
        (
            "failures",
            "All combinations",
            "How many hosts can fail, and which pairs.",
            combinations(page, answers),
        ),
        (
            "outage",
            "Outage time",
            "How long VMs are down after the worst failure, and in a year.",
            outage(page, answers),
        ),
    ];
    let section_cards = |open: bool| -> Html {
        let sections = sections
            .iter()
            .filter(|(key, ..)| (page.model.view_state.view == *key) == open);
        let cards = sections.cloned().map(|(id, title, subtitle, content)| html! {
            <CollapsibleCard key={id} {id} {title} {subtitle} {open} layout_key={failure_clause.clone()}><div class="stack">{ content }</div></CollapsibleCard>
        });
        cards.collect()
    };
    html! { <>{ section_cards(true) }{ simulation(page, answers) }{ section_cards(false) }</> }
}

/// Renders the host bars. Next to them is the scheduler's result, or the table of scenarios if no
/// failure is simulated.
fn simulation(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let simulated = page.model.simulated.as_ref();
    let hosts = simulated.map_or(&answers.hosts, |simulated| &simulated.hosts);
    let impact = simulated.and_then(|simulated| simulated.impact.as_ref());
    let has_failed = !page.model.view_state.failed.is_empty();
    // VMs can be moved only while the bars show the plan itself.
    let can_move = page.model.freshness() == Freshness::Current && !has_failed;
    let plan = can_move.then(|| Shared(page.model.plan().clone()));
    let is_proposed = match answers.offer {
        // The plan has no current placement to show.
        PlacementOffer::Adopt => true,
        PlacementOffer::Compare => page.model.shows_planned,
        PlacementOffer::Nothing => false,
    };
    let title = if impact.is_some() {
        "What would fit"
    } else if is_proposed {
        "Memory in the proposed placement"
    } else {
        "Memory now"
    };
    html! {
        <section id="cluster" class="card">
            <div class="sim-header">
                <div id={SIMULATION_ID} class="sim-status" tabindex="-1" aria-live="polite">{ status(page, impact) }</div>
                { placement_choice(page, answers) }
            </div>
            <div class="sim-panels">
                <div class="sim-panel" role="group" aria-label={title}>
                    <h3 key={title}>{ title }</h3>
                    <p class="sim-finding">
                        if let Some(impact) = impact { { finding(&impact.best_case) } } else { { &hosts.caption } }
                    </p>
                    <HostButtons chart={hosts.chart.clone()} {plan} is_planned={page.model.shows_planned} dispatch={page.dispatch.clone()} />
                    <div key={impact.map(|impact| impact.clause.clone()).unwrap_or_default()}>
                        { unplaced(&hosts.chart) }
                        { load_legend(&hosts.chart, "") }
                        { impact.map(|impact| explanation(&impact.best_case)).unwrap_or_default() }
                    </div>
                </div>
                <div key={format!("side {:?}", impact.map(|impact| &impact.clause))} class="sim-side">
                    if let Some(impact) = impact {
                        { scheduler_panel(impact) }
                    } else {
                        <div key="list" class="sim-panel">
                            <ScenarioTable revision={Revision::new(answers)} is_planned={page.model.shows_planned}
                                dispatch={page.dispatch.clone()} />
                        </div>
                    }
                </div>
            </div>
            <div key={format!("footer {:?}", impact.map(|impact| &impact.clause))} class="sim-footer">
                <p class="caption">{ &hosts.footnote }{ " " }<ExplainButton subject="Capacity for VMs" derivation_key="room" /></p>
                <details><summary>{ "All hosts as a table" }</summary><DataTable table={hosts.table.clone()} /></details>
            </div>
        </section>
    }
}

/// A heading that names the simulated failure, or explains how to start one.
fn status(page: Page<'_>, impact: Option<&FailureImpact>) -> Html {
    let title = impact.map_or_else(
        || "Click a host to fail it".to_owned(),
        |impact| format!("Simulated: {}", impact.clause),
    );
    html! {
        <div key={title.clone()}>
            <h2 class={impact.is_none().then_some("no-print")} title={title.clone()}>{ title }</h2>
            <div class="sim-actions">
                if impact.is_some_and(|impact| impact.is_beyond_target) { { beyond_target_pill() } }
                // The URL can also name hosts that are not in service, which cannot fail.
                if page.model.view_state.failed.is_empty() {
                    <span class="soft no-print">{ "You can fail several hosts." }</span>
                } else {
                    <span class="no-print">{ page.link("down", html! { "What to do" }) }</span>
                    { restore_button(page.dispatch) }
                }
            </div>
        </div>
    }
}

/// A switch between the current and the proposed placement, or a caption if there is only one.
fn placement_choice(page: Page<'_>, answers: &ReportAnswers) -> Html {
    if answers.offer != PlacementOffer::Compare {
        return html! { <p class="caption">{ &answers.basis }</p> };
    }
    let segment = |(is_planned, label): (bool, &'static str)| Segment {
        label: html! { label },
        is_selected: page.model.shows_planned == is_planned,
        onclick: sends(page.dispatch, Action::ShowPlanned(is_planned)),
    };
    segmented(
        "Placement shown",
        [(false, "Current placement"), (true, "Proposed placement")].map(segment),
    )
}

fn finding(restarts: &RestartReport) -> Html {
    status_text(restarts.finding.tone, &restarts.finding.text)
}

fn unplaced(chart: &LoadChart) -> Html {
    html! { <div class={chart_class(chart)}>{ unplaced_row(chart) }</div> }
}

/// The reason for a result, and the new host of each VM.
fn explanation(restarts: &RestartReport) -> Html {
    html! {
        <>
            <p class="sim-detail">{ &restarts.detail }</p>
            if let Some(table) = &restarts.table {
                <details><summary>{ &table.caption }</summary><DataTable table={table.clone()} /></details>
            }
        </>
    }
}

fn scheduler_panel(impact: &FailureImpact) -> Html {
    const TITLE: &str = "What the scheduler would do";
    let mut chart = LoadChart::clone(&impact.scheduler_chart);
    if chart.bars.len() > MAX_BARS {
        chart.keep_most_relevant(MAX_BARS);
    }
    html! {
        <div key={impact.clause.clone()} class="sim-panel" role="group" aria-label={TITLE}>
            <h3>{ TITLE }</h3>
            <p class="sim-finding">{ finding(&impact.scheduler) }</p>
            { load_chart(&chart, &[]) }
            { load_legend(&chart, "") }
            { explanation(&impact.scheduler) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct HostButtonsProps {
    chart: Shared<LoadChart>,
    /// The plan in which VMs are moved. `None` disables moving.
    plan: Option<Shared<Plan>>,
    /// Whether the proposed placement is shown.
    is_planned: bool,
    dispatch: Callback<Action>,
}

/// The bars as buttons, with the exact values of the one under the pointer.
#[component]
fn HostButtons(props: &HostButtonsProps) -> Html {
    let bars = &props.chart.bars;
    let hovered_host = use_state_eq(|| None::<u32>);
    let page = use_state(|| 0);
    let pages: Vec<&[LoadBar]> = bars.chunks(MAX_BARS).collect();
    let current_page = if *page < pages.len() { *page } else { 0 };
    let visible_bars = pages.get(current_page).copied().unwrap_or_default();
    let context = MoveContext {
        plan: props.plan.as_ref().map(|plan| plan.0.clone()),
        is_planned: props.is_planned,
        accepts_vms: bars
            .iter()
            .map(|bar| bar.state == BarState::Serving)
            .collect(),
    };
    let hovered_vm = use_hovered_vm(context.clone());
    let mover = use_vm_mover(context, &props.dispatch);
    let bar_of = |host: u32| bars.get(host.checked_sub(1)? as usize);
    let move_prompt =
        mover.prompt(|host| bar_of(host).map_or_else(String::new, |bar| bar.name.clone()));
    let hint = match props.plan {
        Some(_) => "Drag a VM to move it, or press M on a host.",
        None => "Click a failed host to restore it.",
    };
    let description = hovered_host
        .and_then(bar_of)
        .map_or(hint, |bar| &bar.description);
    // The buttons of hosts in maintenance are disabled, so they cannot take the focus.
    let tab_stop = visible_bars
        .iter()
        .find(|bar| bar.state != BarState::Maintenance)
        .map(|bar| bar.host);
    let row = |bar: &LoadBar| {
        let (hovered_host, host) = (hovered_host.setter(), bar.host);
        let on_hover = Callback::from(move |()| hovered_host.set(Some(host)));
        html! { <li key={host}>{ host_button(bar, Some(host) == tab_stop, &props.dispatch, &on_hover, &mover) }</li> }
    };
    let on_mouse = {
        let (mover, hovered_vm, hovered_host) =
            (mover.clone(), hovered_vm.clone(), hovered_host.setter());
        Callback::from(move |event: MouseEvent| {
            mover.on_mouse(&event);
            hovered_vm.on_mouse(&event);
            if event.type_() == "mouseleave" {
                hovered_host.set(None);
            }
        })
    };
    let onkeydown = {
        let mover = mover.clone();
        Callback::from(move |event: KeyboardEvent| mover.on_key(&event))
    };
    let page_segment = |(index, bars): (usize, &&[LoadBar])| {
        let page = page.setter();
        Segment {
            label: html! { format!("{} to {}", index * MAX_BARS + 1, index * MAX_BARS + bars.len()) },
            is_selected: index == current_page,
            onclick: Callback::from(move |_| page.set(index)),
        }
    };
    html! {
        <div>
            <div class={classes!(chart_class(&props.chart), "hosts")} role="group" aria-label="Hosts to fail"
                data-arrows="true" {onkeydown} onmousedown={on_mouse.clone()} onmousemove={on_mouse.clone()}
                onmouseup={on_mouse.clone()} onmouseleave={on_mouse}>
                { axis(&props.chart) }
                <ul>{ for visible_bars.iter().map(row) }</ul>
            </div>
            if let Some(move_prompt) = move_prompt {
                <p class="readout sim-readout is-moving" role="status"><span>{ move_prompt }</span></p>
            } else {
                <p class="readout sim-readout">
                    <span key={description.to_owned()}>
                        { for hovered_vm.label().map(|vm| html! { <><b>{ vm.to_owned() }</b>{ " · " }</> }) }
                        { description.to_owned() }
                    </span>
                </p>
            }
            if pages.len() > 1 {
                <div class="no-print">{ segmented("Hosts shown", pages.iter().enumerate().map(page_segment)) }</div>
            }
        </div>
    }
}

/// A bar that fails or restores its host when clicked, unless the click ends a drag.
fn host_button(
    bar: &LoadBar,
    is_tab_stop: bool,
    dispatch: &Callback<Action>,
    on_hover: &Callback<()>,
    mover: &VmMover,
) -> Html {
    let host = bar.host;
    let onclick = {
        let (dispatch, has_dragged) = (dispatch.clone(), Rc::clone(&mover.has_dragged));
        Callback::from(move |_: MouseEvent| {
            if !has_dragged.take() {
                dispatch.emit(Action::ToggleFailedHost(host));
            }
        })
    };
    html! {
        <button type="button" class={classes!("load-row", "host", mover.host_class(host))} data-host={host.to_string()}
            tabindex={roving_tabindex(is_tab_stop)} aria-pressed={(bar.state == BarState::Failed).to_string()}
            disabled={bar.state == BarState::Maintenance} {onclick}
            onmouseenter={on_hover.reform(|_: MouseEvent| ())} onfocus={on_hover.reform(|_: FocusEvent| ())}>
            { bar_cells(bar, false) }
        </button>
    }
}
