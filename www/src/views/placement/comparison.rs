//! Switches between the proposed placement, the current one and the user's own.

use headroom_analysis::analysis::PlacementGoal;
use yew::prelude::*;

use super::board::PlacementBoard;
use super::moves;
use super::own::{OpenProposal, use_own_placement};
use super::result::ResultContext;
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, Segment, segmented, use_request};
use crate::report::board::Layout;
use crate::requests::placement::ComparePlacements;
use crate::state::Action;

/// The number of rows on one page of a table.
const PAGE_SIZE: usize = 10;

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Own,
    Proposed,
    EvenLoad,
    Today,
}

#[derive(Properties, PartialEq)]
pub struct PlacementComparisonProps {
    pub proposal: Option<OpenProposal>,
    pub fixes_link: Html,
    /// The 1-based numbers of the hosts whose failure is shown.
    pub failed: Vec<u32>,
    pub dispatch: Callback<Action>,
}

#[component]
pub fn PlacementComparison(props: &PlacementComparisonProps) -> Html {
    let (chosen_tab, shows_own) = (use_state(|| Tab::Proposed), use_state(|| true));
    let own = use_own_placement(props.proposal.as_ref(), &props.dispatch);
    let is_report = use_context::<PrintMode>().is_some();
    let request = use_request(ComparePlacements(if *chosen_tab == Tab::EvenLoad {
        PlacementGoal::Rebalance
    } else {
        PlacementGoal::Fewest
    }));
    let (Some(Some(report)), Some(plan)) = (request.value.as_deref(), &request.plan) else {
        return html! { <div key="waiting" class={classes!("card", request.classes())}>{ request.status_line() }</div> };
    };

    let recommended = report.proposal.as_ref().map(|proposal| &proposal.layout);
    let own_layout = own.layout.as_ref().filter(|layout| {
        // The layout may be newer than the board.
        layout.0.0.len() == report.board.blocks.len()
            && layout.0.0.iter().flatten().all(|host| *host < report.board.hosts.len())
            && Some(*layout) != recommended
    });
    let mut tabs = Vec::from_iter(own_layout.map(|_| (Tab::Own, "Yours")));
    tabs.extend(report.proposal.is_some().then_some((Tab::Proposed, "Proposed")));
    tabs.extend(report.has_choice.then_some((Tab::EvenLoad, "Even load")));
    tabs.push((Tab::Today, "Today"));
    let wanted = if *shows_own && own_layout.is_some() { Tab::Own } else { *chosen_tab };
    let offered = tabs.iter().map(|(tab, _)| *tab).filter(|tab| *tab == wanted || *tab != Tab::Own);
    let tab = offered.min_by_key(|tab| *tab != wanted).unwrap_or(Tab::Today);
    let select = {
        let (chosen_tab, shows_own) = (chosen_tab.setter(), shows_own.setter());
        Callback::from(move |tab: Tab| {
            shows_own.set(tab == Tab::Own);
            if tab != Tab::Own {
                chosen_tab.set(tab);
            }
        })
    };
    let segment = |(option, label): (Tab, &'static str)| Segment {
        label: html! { label },
        is_selected: option == tab,
        onclick: select.reform(move |_| option),
    };

    let draft = own_layout.filter(|_| tab == Tab::Own);
    let layout = draft.or(recommended.filter(|_| tab != Tab::Today)).unwrap_or(&report.current);
    let onchange = {
        let (select, onchange) = (select.clone(), own.onchange.clone());
        let current = report.is_known.then(|| report.current.clone());
        let continues = own.layout.as_ref() == Some(layout);
        // The user's placement appears as the recommended one if they are equal.
        let recommendation = if tab == Tab::Today { Tab::Proposed } else { *chosen_tab };
        Callback::from(move |layout: Layout| {
            select.emit(recommendation);
            // Today's placement is no proposal.
            select.emit(if current.as_deref() == Some(&layout) { Tab::Today } else { Tab::Own });
            onchange.emit((layout, continues));
        })
    };
    let context = ResultContext {
        plan: plan.clone(),
        summary: report.summary.clone(),
        is_known: report.is_known,
        is_today: tab == Tab::Today,
        dispatch: props.dispatch.clone(),
    };
    html! {
        <div key="result" class={classes!("stack", "with-progress", request.classes())} inert={request.is_stale}>
            <section class="card placement-result" aria-label="Status of the placement">
                if let Some(layout) = draft {
                    { context.own(layout, props.proposal.as_ref().filter(|_| own.is_proposed)) }
                } else {
                    { context.proposal(report, &props.fixes_link) }
                }
            </section>
            <Card title="VMs on each host" actions={html! { if !is_report { { segmented("Placement shown", tabs.into_iter().map(segment)) } } }}>
                <PlacementBoard board={report.board.clone()} layout={layout.clone()} current={report.is_known.then(|| report.current.clone())}
                    failed={props.failed.clone()} onchange={(!is_report).then_some(onchange)} dispatch={&props.dispatch} />
                if draft.is_none() {
                    <details open={is_report}>
                        <summary>{ "All VMs by name" }</summary>
                        <DataTable table={report.vms.clone()} page_size={PAGE_SIZE} />
                    </details>
                }
            </Card>
            if let Some(list) = report.moves.as_ref().filter(|_| draft.is_none()) {
                <Card title="Steps to the proposal">{ moves::steps(list, PAGE_SIZE) }</Card>
            }
            { request.status_line() }
        </div>
    }
}
