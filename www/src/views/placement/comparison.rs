//! The view “Current and proposed”: both placements with their status and host load, and every VM.
//!
//! A worker calculates the proposal, either with the fewest moves or with an even load. A plan
//! without a current placement can *adopt* the proposal, which sets the current host of each VM.

use headroom::Summary;
use headroom_analysis::analysis::PlacementGoal;
use yew::prelude::*;

use super::{Links, moves, on_preview, recommendation, result_line};
use crate::browser::worker;
use crate::dialogs::exports::save;
use crate::kit::answer::blocks;
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, CollapsibleCard, Segment, segmented, status_pill, use_request};
use crate::page::Page;
use crate::report::placement::{PlacementReport, ProposedPlacement};
use crate::report::{LoadChart, PlacementOffer};
use crate::requests::assess::PlannedHosts;
use crate::requests::open::OpenError;
use crate::requests::placement::ComparePlacements;
use crate::shared::ShownPlan;
use crate::state::{Action, Edit, Notice};
use crate::views::failure::load_chart;
use crate::views::topic::{Topic, with_preview_buttons};

/// The number of VMs on one page of the table.
const PAGE_SIZE: usize = 10;

/// Renders the comparison, followed by advice and, if no placement works, the proof of that.
pub fn placement(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let can_adopt = answers.offer == PlacementOffer::Adopt;
    let has_current = page
        .model
        .assessed_plan()
        .vms
        .iter()
        .any(|vm| !vm.current_hosts.is_empty());
    let advice = html! {
        <Topic topic="balance" title="Load balancing" on_demand=true
            subtitle="Moves that even out the hosts, each with the status after it." />
    };
    html! {
        <>
            <PlacementComparison links={Links::new(page)} summary={answers.verdict.summary.clone()}
                adoption={can_adopt.then(|| adoption_button(page))} />
            if has_current {
                { with_preview_buttons(page, advice) }
            }
            if !answers.refutation.is_empty() {
                <CollapsibleCard title="Why no placement works" subtitle="A proof that you can check by hand.">
                    { blocks(&answers.refutation) }
                </CollapsibleCard>
            }
        </>
    }
}

/// A button that writes the proposal into a plan without a current placement.
fn adoption_button(page: Page<'_>) -> Html {
    let (plan, dispatch) = (page.model.assessed_plan().clone(), page.dispatch.clone());

    let onclick = Callback::from(move |_: MouseEvent| {
        let dispatch = dispatch.clone();
        worker::send(PlannedHosts, Some(&plan), move |hosts| {
            dispatch.emit(match hosts {
                Some(Some(hosts)) => Action::Edit(Edit::SetPlacement(hosts)),
                Some(None) => Action::Notify(Notice::failure("There is no placement to adopt.")),
                None => Action::Notify(Notice::open_failed(&OpenError::worker_failed())),
            });
        });
    });
    html! { <button type="button" class="primary" {onclick}>{ "Adopt this placement" }</button> }
}

#[derive(Properties, PartialEq)]
struct PlacementComparisonProps {
    links: Links,
    /// The verdict for the unchanged plan.
    summary: Summary,
    /// The button that adopts the proposal, if the plan has no current placement.
    adoption: Option<Html>,
}

#[component]
fn PlacementComparison(props: &PlacementComparisonProps) -> Html {
    let method = use_state(|| PlacementGoal::Fewest);
    let shows_all = use_state(|| false);
    let is_report = use_context::<PrintMode>().is_some();
    let request = use_request(ComparePlacements(*method));
    let response = request.value.as_deref().and_then(Option::as_ref);
    let Some((comparison, plan)) = response.zip(request.plan.as_ref()) else {
        return html! { <div key="waiting" class={classes!("card", request.classes())}>{ request.status_line() }</div> };
    };
    let links = &props.links;
    // `main_hosts` is empty for a small cluster. A printable report always shows all hosts.
    let is_large = !comparison.main_hosts.is_empty() && !is_report;
    let charts = ChartOptions {
        plan,
        host_filter: (is_large && !*shows_all).then_some(&comparison.main_hosts),
    };
    let toggle = {
        let shows_all = shows_all.clone();
        Callback::from(move |_: MouseEvent| shows_all.set(!*shows_all))
    };
    let segment = |(option, label): (PlacementGoal, &'static str)| {
        let method = method.clone();
        Segment {
            label: html! { label },
            is_selected: *method == option,
            onclick: Callback::from(move |_| method.set(option)),
        }
    };
    let options = [
        (PlacementGoal::Fewest, "Fewest moves"),
        (PlacementGoal::Rebalance, "Even load"),
    ];
    let has_both = comparison.current.is_some() && comparison.proposal.is_some();
    let restart_hint = if comparison.proposal.is_some() {
        "The last column shows where the VM fits if its host fails in the proposed placement. Your scheduler may choose another host."
    } else {
        "The last column shows where the VM fits if its host fails. Your scheduler may choose another host."
    };
    let choice = comparison
        .has_choice
        .then(|| segmented("Proposal", options.map(segment)));
    html! {
        <div key="result" class={classes!("stack", "with-progress", request.classes())}>
            if let Some(button) = props.adoption.clone().filter(|_| comparison.proposal.is_some()) {
                <section class="card">{ result_line(&comparison.recommendation.title, &comparison.recommendation.explanation, button) }</section>
            } else {
                <section class="card">
                    { recommendation(&comparison.recommendation, plan, links) }
                    { for comparison.moves.iter().map(|list| moves::steps(list, PAGE_SIZE)) }
                </section>
            }
            <div class={classes!(has_both.then_some("cols2"), "placements")}>
                { current_card(props, comparison, charts) }
                if let Some(proposal) = &comparison.proposal {
                    { proposed_card(props, proposal, charts, choice) }
                }
            </div>
            if is_large {
                <p class="soft">
                    if let Some(hosts) = charts.host_filter {
                        { format!("The charts show the {} hosts that change most or are fullest. ", hosts.len()) }
                    }
                    <button type="button" class="plain" onclick={toggle}>
                        { if *shows_all { "Show fewer hosts" } else { "Show all hosts" } }
                    </button>
                </p>
            }
            if comparison.current.is_some() || comparison.proposal.is_some() {
                <Card title="Host of each VM" subtitle={restart_hint}>
                    <DataTable table={comparison.vms.clone()} page_size={PAGE_SIZE} />
                </Card>
            }
            { request.status_line() }
        </div>
    }
}

fn current_card(
    props: &PlacementComparisonProps,
    comparison: &PlacementReport,
    charts: ChartOptions<'_>,
) -> Html {
    let Some(load) = &comparison.current else {
        return html! {
            <Card title="Current placement" subtitle="Not specified" class="placement-missing">
                <div>
                    <p class="soft">{ "Enter or import the host of each VM to check the cluster as it runs today." }</p>
                    <p class="no-print">{ props.links.inventory.clone() }</p>
                </div>
            </Card>
        };
    };
    html! {
        <Card title="Current placement" subtitle={comparison.basis.clone()}>
            { charts.with_status("Today", &props.summary, load) }
        </Card>
    }
}

/// Renders the proposed placement. `choice` is the control that selects how it is calculated.
fn proposed_card(
    props: &PlacementComparisonProps,
    proposal: &ProposedPlacement,
    charts: ChartOptions<'_>,
    choice: Option<Html>,
) -> Html {
    let (dispatch, plan) = (&props.links.dispatch, charts.plan);
    let has_moves = proposal.moved_plan.is_some() && props.adoption.is_none();
    let label = if has_moves {
        "After this change"
    } else {
        "With this placement"
    };
    let is_optional = proposal.method == PlacementGoal::Rebalance;
    let title = if is_optional {
        "Proposed placement (optional)"
    } else {
        "Proposed placement"
    };
    let actions = html! { <div class="no-print">{ for choice }</div> };
    let is_unchanged = proposal.method == PlacementGoal::Fewest && proposal.moved_plan.is_none();
    let class = classes!(is_unchanged.then_some("placement-unchanged"));
    html! {
        <Card {title} subtitle={proposal.description.clone()} {actions} {class}>
            { charts.with_status(label, &proposal.summary, &proposal.load) }
            <div class="row-buttons no-print">
                if let Some(moved) = proposal.moved_plan.as_ref().filter(|_| is_optional) {
                    <button type="button" onclick={on_preview(dispatch, plan, moved)}>{ "Preview the rebalance" }</button>
                    <button type="button" onclick={save(&plan.0, "moves", dispatch)}>{ "Save its script" }</button>
                }
                if !is_unchanged {
                    <button type="button" onclick={save(&plan.0, "placement", dispatch)}>{ "Download as CSV" }</button>
                }
            </div>
        </Card>
    }
}

/// The options that the charts of both placements share.
#[derive(Clone, Copy)]
struct ChartOptions<'a> {
    plan: &'a ShownPlan,
    /// The hosts to show. `None` shows all.
    host_filter: Option<&'a Vec<u32>>,
}

impl ChartOptions<'_> {
    fn with_status(self, label: &'static str, summary: &Summary, load: &LoadChart) -> Html {
        let headline = summary.short_headline.as_ref().unwrap_or(&summary.headline);
        html! {
            <>
                <div class="placement-status">
                    <p class="inline"><b>{ label }</b>{ status_pill(summary) }</p>
                    <p class="soft">{ headline.to_owned() }</p>
                </div>
                { self.load(load) }
            </>
        }
    }

    /// Renders the memory chart with its legend.
    fn load(self, load: &LoadChart) -> Html {
        let mut shown = load.clone();
        shown.bars.retain(|bar| {
            self.host_filter
                .is_none_or(|hosts| hosts.contains(&bar.host))
        });
        // These charts use the `restarted` segment for VMs that move to the host.
        let has_moves = shown.bars.iter().any(|bar| bar.restarted.is_some());
        html! {
            <div>
                { load_chart(&shown, &[]) }
                <div class="load-legend">
                    <ul aria-label="Legend">
                        <li class="is-running">{ if has_moves { "VMs that stay" } else { "VM memory" } }</li>
                        if has_moves {
                            <li class="is-restarted">{ "VMs that move here" }</li>
                        }
                        if shown.limit.is_none() {
                            <li class="is-limit">{ "Usable memory" }</li>
                        }
                    </ul>
                </div>
            </div>
        }
    }
}
