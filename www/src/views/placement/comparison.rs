//! The view “Current and proposed”: both placements with their status and host load, and every VM.

use headroom::Summary;
use yew::prelude::*;

use super::{Links, moves, preview, recommendation, result};
use crate::ask::assess::Adopt;
use crate::ask::placement::ComparePlacements;
use crate::browser::worker;
use crate::dialogs::exports::save;
use crate::kit::answer::blocks;
use crate::kit::how::About;
use crate::kit::table::{DataTable, Paper};
use crate::kit::{Card, Folded, Segment, segmented, status_pill, use_request};
use crate::page::Page;
use crate::report::placement::{Comparison, Method, Proposal};
use crate::report::{Answered, LoadChart, PlacementOffer};
use crate::state::open::Refusal;
use crate::state::{Action, Edit, Notice};
use crate::views::failure::load_chart;
use crate::views::topic::{Topic, applying};

/// The VMs on one page of the table.
const PAGE_SIZE: usize = 10;

/// The view.
pub fn placement(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let can_adopt = answers.offer == PlacementOffer::Adopt;
    let has_current = page
        .model
        .answered_plan()
        .vms
        .iter()
        .any(|vm| !vm.current_hosts.is_empty());
    let advice = html! {
        <>
            <Topic topic="alternatives" title="Other placements" on_demand=true
                subtitle="These ignore the restart check, so they may take fewer moves and still leave a VM down." />
            <Topic topic="balance" title="Load balancing" on_demand=true
                subtitle="Moves that even out the hosts, each with the status after it." />
        </>
    };
    html! {
        <>
            if can_adopt {
                { adoption(page, answers) }
            }
            <Compared links={Links::new(page)} summary={answers.verdict.summary.clone()}
                with_recommendation={!can_adopt} />
            if has_current {
                { applying(page, advice) }
            }
            if !answers.refutation.is_empty() {
                <Folded title="Why no placement works" subtitle="A proof that you can check by hand.">
                    { blocks(&answers.refutation) }
                </Folded>
            }
        </>
    }
}

/// The result for a plan without a current placement, with a button that writes the proposal into the plan.
fn adoption(page: Page<'_>, answers: &Answered) -> Html {
    let (plan, dispatch) = (page.model.answered_plan().clone(), page.dispatch.clone());
    let text = &answers.placement;
    let sentences = [&text.sentence].into_iter().chain(&text.spares);
    let explanation = sentences.cloned().collect::<Vec<_>>().join(" ");
    let onclick = Callback::from(move |_: MouseEvent| {
        let dispatch = dispatch.clone();
        worker::ask(Adopt, Some(&plan), move |hosts| {
            dispatch.emit(match hosts {
                Some(Some(hosts)) => Action::Edit(Edit::Place(hosts)),
                Some(None) => Action::Notify(Notice::failure("There is no placement to adopt.")),
                None => Action::Notify(Notice::refused(&Refusal::unanswered())),
            });
        });
    });
    let adopt = html! { <button type="button" class="primary" {onclick}>{ "Adopt this placement" }</button> };
    html! { <section class="card">{ result("Every VM has a proposed host", &explanation, adopt) }</section> }
}

#[derive(Properties, PartialEq)]
struct ComparedProps {
    links: Links,
    /// The plan's own verdict.
    summary: Summary,
    with_recommendation: bool,
}

#[component]
fn Compared(props: &ComparedProps) -> Html {
    let method = use_state(|| Method::FewestMoves);
    let shows_all = use_state(|| false);
    let is_report = use_context::<Paper>().is_some();
    let requested = use_request(ComparePlacements(*method));
    let found = requested.value.as_deref().and_then(Option::as_ref);
    let Some((comparison, about)) = found.zip(requested.about.as_ref()) else {
        return html! { <div key="waiting" class={classes!("card", requested.classes())}>{ requested.state() }</div> };
    };
    let links = &props.links;
    let is_large = !comparison.main_hosts.is_empty() && !is_report;
    let charts = Charts {
        about,
        only: (is_large && !*shows_all).then_some(&comparison.main_hosts),
    };
    let toggle = {
        let shows_all = shows_all.clone();
        Callback::from(move |_: MouseEvent| shows_all.set(!*shows_all))
    };
    let segment = |(option, label): (Method, &'static str)| {
        let method = method.clone();
        Segment {
            label: html! { label },
            is_selected: *method == option,
            onclick: Callback::from(move |_| method.set(option)),
        }
    };
    let options = [
        (Method::FewestMoves, "Fewest moves"),
        (Method::Rebalance, "Full rebalance"),
    ];
    let has_both = comparison.current.is_some() && comparison.proposal.is_some();
    let restarts = if comparison.proposal.is_some() {
        "The last column shows where the VM fits if its host fails in the proposed placement. Your scheduler may choose another host."
    } else {
        "The last column shows where the VM fits if its host fails. Your scheduler may choose another host."
    };
    let choice = comparison
        .has_choice
        .then(|| segmented("Proposal", options.map(segment)));
    html! {
        <div key="result" class={classes!("stack", "with-progress", requested.classes())}>
            if props.with_recommendation {
                <section class="card">
                    { recommendation(&comparison.recommendation, about, links) }
                    { for comparison.moves.iter().map(|list| moves::steps(list, PAGE_SIZE)) }
                </section>
            }
            <div class={classes!(has_both.then_some("cols2"), "placements")}>
                { current(props, comparison, charts) }
                if let Some(proposal) = &comparison.proposal {
                    { proposed(props, proposal, charts, choice) }
                }
            </div>
            if is_large {
                <p class="soft">
                    if let Some(hosts) = charts.only {
                        { format!("The charts show the {} hosts that change most or are fullest. ", hosts.len()) }
                    }
                    <button type="button" class="plain" onclick={toggle}>
                        { if *shows_all { "Show fewer hosts" } else { "Show all hosts" } }
                    </button>
                </p>
            }
            if comparison.current.is_some() || comparison.proposal.is_some() {
                <Card title="Host of each VM" subtitle={restarts}>
                    <DataTable table={comparison.vms.clone()} page_size={PAGE_SIZE} />
                </Card>
            }
            { requested.state() }
        </div>
    }
}

fn current(props: &ComparedProps, comparison: &Comparison, charts: Charts<'_>) -> Html {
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

fn proposed(
    props: &ComparedProps,
    proposal: &Proposal,
    charts: Charts<'_>,
    choice: Option<Html>,
) -> Html {
    let (dispatch, about) = (&props.links.dispatch, charts.about);
    let (label, summary) = match (&proposal.summary, &proposal.moved) {
        (Some(summary), _) => ("After this change", Some(summary)),
        (None, None) => ("With this placement", Some(&props.summary)),
        (None, Some(_)) => ("", None),
    };
    let is_optional = proposal.moved.is_some() && props.summary.status.recovers();
    let title = if is_optional && proposal.method == Method::Rebalance {
        "Proposed placement (optional)"
    } else {
        "Proposed placement"
    };
    let actions = html! { <div class="no-print">{ for choice }</div> };
    let is_unchanged = proposal.method == Method::FewestMoves && proposal.moved.is_none();
    let class = classes!(is_unchanged.then_some("placement-unchanged"));
    html! {
        <Card {title} subtitle={proposal.description.clone()} {actions} {class}>
            { summary.map_or_else(|| charts.load(&proposal.load), |summary| {
                charts.with_status(label, summary, &proposal.load)
            }) }
            if proposal.method == Method::Rebalance {
                <div class="row-buttons no-print">
                    if let Some(moved) = &proposal.moved {
                        <button type="button" onclick={preview(dispatch, about, moved)}>{ "Preview the rebalance" }</button>
                        <button type="button" onclick={save(&about.0, "moves", dispatch)}>{ "Save its script" }</button>
                    }
                    <button type="button" onclick={save(&about.0, "placement", dispatch)}>{ "Download as CSV" }</button>
                </div>
            }
        </Card>
    }
}

/// How both placements are drawn.
#[derive(Clone, Copy)]
struct Charts<'a> {
    about: &'a About,
    /// The hosts to show, if not all.
    only: Option<&'a Vec<u32>>,
}

impl Charts<'_> {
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

    fn load(self, load: &LoadChart) -> Html {
        let mut shown = load.clone();
        shown
            .bars
            .retain(|bar| self.only.is_none_or(|hosts| hosts.contains(&bar.host)));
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
