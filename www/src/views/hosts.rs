//! The view that simulates failures, with what would fit beside what the scheduler would do.
//!
//! Each bar of the left chart is a button that fails or restores its host. VMs can be dragged between
//! those bars.

use std::rc::Rc;

use headroom::model::Plan;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::Page;
use super::carry::{Carrying, Places, use_carrying};
use super::failure::{
    Revision, SIMULATION, ScenarioTable, axis, bar_cells, beyond_target, chart_class, combinations,
    load_chart, load_legend, outage, restore_button, unplaced_row,
};
use super::under_pointer::use_under_pointer;
use crate::kit::table::DataTable;
use crate::kit::{Folded, How, Segment, Shared, segmented, sends, stop, toned};
use crate::report::{Answered, BarState, Fallout, LoadBar, LoadChart, PlacementOffer, Restarts};
use crate::state::{Action, Age};

/// The most bars in one chart. Browsers are slow to draw thousands of them.
const MAX_BARS: usize = 240;

/// The simulation, followed by the folded results. The address of one of those puts it first.
pub fn hosts(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let fallout = page
        .model
        .simulated
        .as_ref()
        .and_then(|one| one.fallout.as_ref());
    let position = fallout.map(|one| one.clause.clone()).unwrap_or_default();
    let parts = [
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
    let folded = |open: bool| -> Html {
        let parts = parts
            .iter()
            .filter(|(key, ..)| (page.model.look.view == *key) == open);
        let cards = parts.cloned().map(|(id, title, subtitle, content)| html! {
            <Folded key={id} {id} {title} {subtitle} {open} position={position.clone()}><div class="stack">{ content }</div></Folded>
        });
        cards.collect()
    };
    html! { <>{ folded(true) }{ simulation(page, answers) }{ folded(false) }</> }
}

fn simulation(page: Page<'_>, answers: &Answered) -> Html {
    let simulated = page.model.simulated.as_ref();
    let hosts = simulated.map_or(&answers.hosts, |simulated| &simulated.hosts);
    let fallout = simulated.and_then(|simulated| simulated.fallout.as_ref());
    let has_failed = !page.model.look.failed.is_empty();
    // VMs can be moved only while the bars show the plan itself.
    let can_move = page.model.age() == Age::Current && !has_failed;
    let plan = can_move.then(|| Shared(page.model.plan().clone()));
    let is_proposed = match answers.offer {
        PlacementOffer::Adopt => true,
        PlacementOffer::Compare => page.model.is_planned,
        PlacementOffer::Nothing => false,
    };
    let title = if fallout.is_some() {
        "What would fit"
    } else if is_proposed {
        "Memory in the proposed placement"
    } else {
        "Memory now"
    };
    html! {
        <section id="cluster" class="card">
            <div class="sim-header">
                <div id={SIMULATION} class="sim-status" tabindex="-1" aria-live="polite">{ status(page, fallout) }</div>
                { placement_choice(page, answers) }
            </div>
            <div class="sim-panels">
                <div class="sim-panel" role="group" aria-label={title}>
                    <h3 key={title}>{ title }</h3>
                    <p class="sim-finding">
                        if let Some(fallout) = fallout { { finding(&fallout.fit) } } else { { &hosts.caption } }
                    </p>
                    <HostButtons chart={hosts.chart.clone()} {plan} is_planned={page.model.is_planned} dispatch={page.dispatch.clone()} />
                    <div key={fallout.map(|fallout| fallout.clause.clone()).unwrap_or_default()}>
                        { unplaced(&hosts.chart) }
                        { load_legend(&hosts.chart, "") }
                        { fallout.map(|fallout| explanation(&fallout.fit)).unwrap_or_default() }
                    </div>
                </div>
                <div key={format!("side {:?}", fallout.map(|fallout| &fallout.clause))} class="sim-side">
                    if let Some(fallout) = fallout {
                        { scheduler_panel(fallout) }
                    } else {
                        <div key="list" class="sim-panel">
                            <ScenarioTable revision={Revision::new(answers)} is_planned={page.model.is_planned}
                                dispatch={page.dispatch.clone()} />
                        </div>
                    }
                </div>
            </div>
            <div key={format!("footer {:?}", fallout.map(|fallout| &fallout.clause))} class="sim-footer">
                <p class="caption">{ &hosts.footnote }{ " " }<How of="Capacity for VMs" asked="room" /></p>
                <details><summary>{ "All hosts as a table" }</summary><DataTable table={hosts.table.clone()} /></details>
            </div>
        </section>
    }
}

/// The simulated failure, or how to start one.
fn status(page: Page<'_>, fallout: Option<&Fallout>) -> Html {
    let title = fallout.map_or_else(
        || "Click a host to fail it".to_owned(),
        |fallout| format!("Simulated: {}", fallout.clause),
    );
    html! {
        <div key={title.clone()}>
            <h2 class={fallout.is_none().then_some("no-print")} title={title.clone()}>{ title }</h2>
            <div class="sim-actions">
                if fallout.is_some_and(|fallout| fallout.is_beyond_target) { { beyond_target() } }
                // The address can also name hosts that are not in service, which cannot fail.
                if page.model.look.failed.is_empty() {
                    <span class="soft no-print">{ "You can fail several hosts." }</span>
                } else {
                    <span class="no-print">{ page.link("down", html! { "What to do" }) }</span>
                    { restore_button(page.dispatch) }
                }
            </div>
        </div>
    }
}

/// Switches between the placements if there are two. Otherwise it names the only one.
fn placement_choice(page: Page<'_>, answers: &Answered) -> Html {
    if answers.offer != PlacementOffer::Compare {
        return html! { <p class="caption">{ &answers.basis }</p> };
    }
    let segment = |(is_planned, label): (bool, &'static str)| Segment {
        label: html! { label },
        is_selected: page.model.is_planned == is_planned,
        onclick: sends(page.dispatch, Action::ShowPlanned(is_planned)),
    };
    segmented(
        "Placement shown",
        [(false, "Current placement"), (true, "Proposed placement")].map(segment),
    )
}

fn finding(restarts: &Restarts) -> Html {
    toned(restarts.finding.tone, &restarts.finding.text)
}

fn unplaced(chart: &LoadChart) -> Html {
    html! { <div class={chart_class(chart)}>{ unplaced_row(chart) }</div> }
}

/// The reason for a result, and the new host of each VM.
fn explanation(restarts: &Restarts) -> Html {
    html! {
        <>
            <p class="sim-detail">{ &restarts.detail }</p>
            if let Some(table) = &restarts.table {
                <details><summary>{ &table.caption }</summary><DataTable table={table.clone()} /></details>
            }
        </>
    }
}

fn scheduler_panel(fallout: &Fallout) -> Html {
    const TITLE: &str = "What the scheduler would do";
    let mut chart = LoadChart::clone(&fallout.scheduler_chart);
    if chart.bars.len() > MAX_BARS {
        chart.keep_most_relevant(MAX_BARS);
    }
    html! {
        <div key={fallout.clause.clone()} class="sim-panel" role="group" aria-label={TITLE}>
            <h3>{ TITLE }</h3>
            <p class="sim-finding">{ finding(&fallout.scheduler) }</p>
            { load_chart(&chart, &[]) }
            { load_legend(&chart, "") }
            { explanation(&fallout.scheduler) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ButtonsProps {
    chart: Shared<LoadChart>,
    /// The plan in which VMs can be moved, if they can.
    plan: Option<Shared<Plan>>,
    /// Whether the proposed placement is shown.
    is_planned: bool,
    dispatch: Callback<Action>,
}

/// The bars as buttons, with the exact values of the one under the pointer.
#[component]
fn HostButtons(props: &ButtonsProps) -> Html {
    let bars = &props.chart.bars;
    let pointed = use_state_eq(|| None::<u32>);
    let page = use_state(|| 0);
    let pages: Vec<&[LoadBar]> = bars.chunks(MAX_BARS).collect();
    let current = if *page < pages.len() { *page } else { 0 };
    let shown = pages.get(current).copied().unwrap_or_default();
    let places = Places {
        plan: props.plan.as_ref().map(|plan| plan.0.clone()),
        is_planned: props.is_planned,
        is_open: bars
            .iter()
            .map(|bar| bar.state == BarState::Serving)
            .collect(),
    };
    let under_pointer = use_under_pointer(places.clone());
    let carrying = use_carrying(places, &props.dispatch);
    let bar_of = |host: u32| bars.get(host.checked_sub(1)? as usize);
    let moving =
        carrying.prompt(|host| bar_of(host).map_or_else(String::new, |bar| bar.name.clone()));
    let hint = match props.plan {
        Some(_) => "Drag a VM to move it, or press M on a host.",
        None => "Click a failed host to restore it.",
    };
    let description = pointed
        .and_then(bar_of)
        .map_or(hint, |bar| &bar.description);
    let tab_stop = shown
        .iter()
        .find(|bar| bar.state != BarState::Maintenance)
        .map(|bar| bar.host);
    let row = |bar: &LoadBar| {
        let (pointed, host) = (pointed.setter(), bar.host);
        let point = Callback::from(move |()| pointed.set(Some(host)));
        html! { <li key={host}>{ host_button(bar, Some(host) == tab_stop, &props.dispatch, &point, &carrying) }</li> }
    };
    let on_mouse = {
        let (carrying, under_pointer, pointed) =
            (carrying.clone(), under_pointer.clone(), pointed.setter());
        Callback::from(move |event: MouseEvent| {
            carrying.on_mouse(&event);
            under_pointer.on_mouse(&event);
            if event.type_() == "mouseleave" {
                pointed.set(None);
            }
        })
    };
    let onkeydown = {
        let carrying = carrying.clone();
        Callback::from(move |event: KeyboardEvent| carrying.on_key(&event))
    };
    let page_segment = |(at, bars): (usize, &&[LoadBar])| {
        let page = page.setter();
        Segment {
            label: html! { format!("{} to {}", at * MAX_BARS + 1, at * MAX_BARS + bars.len()) },
            is_selected: at == current,
            onclick: Callback::from(move |_| page.set(at)),
        }
    };
    html! {
        <div>
            <div class={classes!(chart_class(&props.chart), "hosts")} role="group" aria-label="Hosts to fail"
                data-arrows="true" {onkeydown} onmousedown={on_mouse.clone()} onmousemove={on_mouse.clone()}
                onmouseup={on_mouse.clone()} onmouseleave={on_mouse}>
                { axis(&props.chart) }
                <ul>{ for shown.iter().map(row) }</ul>
            </div>
            if let Some(moving) = moving {
                <p class="readout sim-readout is-moving" role="status"><span>{ moving }</span></p>
            } else {
                <p class="readout sim-readout">
                    <span key={description.to_owned()}>
                        { for under_pointer.label().map(|vm| html! { <><b>{ vm.to_owned() }</b>{ " · " }</> }) }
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

fn host_button(
    bar: &LoadBar,
    is_tab_stop: bool,
    dispatch: &Callback<Action>,
    point: &Callback<()>,
    carrying: &Carrying,
) -> Html {
    let host = bar.host;
    let onclick = {
        let (dispatch, has_dragged) = (dispatch.clone(), Rc::clone(&carrying.has_dragged));
        Callback::from(move |_: MouseEvent| {
            if !has_dragged.take() {
                dispatch.emit(Action::Fail(host));
            }
        })
    };
    html! {
        <button type="button" class={classes!("load-row", "host", carrying.class_of(host))} data-host={host.to_string()}
            tabindex={stop(is_tab_stop)} aria-pressed={(bar.state == BarState::Failed).to_string()}
            disabled={bar.state == BarState::Maintenance} {onclick}
            onmouseenter={point.reform(|_: MouseEvent| ())} onfocus={point.reform(|_: FocusEvent| ())}>
            { bar_cells(bar, false) }
        </button>
    }
}
