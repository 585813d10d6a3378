//! Switches between the proposed and the current placement, and keeps the user's edits of them.
//!
//! An edit changes only a draft. The plan changes when the user accepts it.

use headroom_analysis::analysis::PlacementGoal;
use yew::prelude::*;

use super::board::PlacementBoard;
use super::moves;
use super::result::{EditedResult, ResultContext};
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, Segment, segmented, sends, use_request};
use crate::report::board::Layout;
use crate::requests::placement::ComparePlacements;
use crate::shared::{ByIdentity, Shared};
use crate::state::Action;

/// The number of rows on one page of a table.
const PAGE_SIZE: usize = 10;

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Proposed,
    EvenLoad,
    Today,
}

#[derive(Properties, PartialEq)]
pub struct PlacementComparisonProps {
    pub fixes_link: Html,
    pub dispatch: Callback<Action>,
}

#[component]
pub fn PlacementComparison(props: &PlacementComparisonProps) -> Html {
    let chosen_tab = use_state(|| Tab::Proposed);
    // A draft for each tab, with the plan that it belongs to.
    let drafts = use_state(|| [None, None, None]);
    let is_report = use_context::<PrintMode>().is_some();
    let request = use_request(ComparePlacements(if *chosen_tab == Tab::EvenLoad {
        PlacementGoal::Rebalance
    } else {
        PlacementGoal::Fewest
    }));
    let (Some(Some(report)), Some(plan)) = (request.value.as_deref(), &request.plan) else {
        return html! { <div key="waiting" class={classes!("card", request.classes())}>{ request.status_line() }</div> };
    };

    let mut tabs = Vec::from_iter(report.proposal.is_some().then_some((Tab::Proposed, "Proposed")));
    tabs.extend(report.has_choice.then_some((Tab::EvenLoad, "Even load")));
    tabs.push((Tab::Today, "Today"));
    let (tab, _) = *tabs.iter().find(|(tab, _)| *tab == *chosen_tab).unwrap_or(&tabs[0]);
    let segment = |(option, label): (Tab, &'static str)| {
        let chosen_tab = chosen_tab.setter();
        Segment {
            label: html! { label },
            is_selected: option == tab,
            onclick: Callback::from(move |_| chosen_tab.set(option)),
        }
    };

    let plan_key = ByIdentity(plan.0.clone());
    let draft: Option<Shared<Layout>> = match &drafts[tab as usize] {
        Some((key, layout)) if *key == plan_key && !request.is_stale => Some(Shared::clone(layout)),
        _ => None,
    };
    let set_draft = Callback::from(move |layout: Option<Layout>| {
        let mut changed = (*drafts).clone();
        changed[tab as usize] = layout.map(|layout| (plan_key.clone(), Shared::new(layout)));
        drafts.set(changed);
    });

    let proposal = report.proposal.as_ref().filter(|_| tab != Tab::Today);
    let layout =
        draft.as_ref().or(proposal.map(|proposal| &proposal.layout)).unwrap_or(&report.current);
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
                if let Some(layout) = draft.clone() {
                    <EditedResult {context} {layout} on_discard={sends(&set_draft, None)} />
                } else {
                    { context.proposal(report, &props.fixes_link) }
                }
            </section>
            <Card title="VMs on each host" actions={html! { if !is_report { { segmented("Placement shown", tabs.into_iter().map(segment)) } } }}>
                <PlacementBoard board={report.board.clone()} layout={layout.clone()} current={report.is_known.then(|| report.current.clone())}
                    onchange={(!is_report).then(|| set_draft.reform(Some))} />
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
