//! The view that compares a proposed change with the current plan.

use yew::prelude::*;

use super::before_after::comparison;
use super::change::{lines, script_buttons};
use super::what_if::{WHAT_IF_ROUTE, what_if};
use crate::kit::table::DataTable;
use crate::kit::{Card, Icon, empty_state, sends};
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::requests::fixes::ProposalPreview;
use crate::state::{Action, Proposal, ProposalAction};
use crate::views::failure::FailureBoard;

/// Renders the Preview view, with the what-if controls if the URL selects them.
pub fn preview(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let is_what_if = page.model.view_state.view == WHAT_IF_ROUTE;
    let body = match page.model.proposal() {
        Some(proposal) => html! {
            <div class="split preview">
                <div class="stack">
                    { comparison(page, answers) }
                    { failure_after_change(proposal, answers) }
                </div>
                { proposal_card(page, proposal) }
            </div>
        },
        None if page.model.encoded_proposal.is_some() => {
            html! { <p class="state soft" role="status">{ "Calculating…" }</p> }
        }
        None if is_what_if => comparison(page, answers),
        None => empty_state(
            Icon::Copy,
            "No change is being previewed",
            "Choose a fix on the overview to compare it with today.",
            html! { <a class="button" href={page.href("overview")} onclick={page.on_link("overview")}>{ "Open the overview" }</a> },
        ),
    };
    let preview = page.model.proposal().and_then(|proposal| proposal.preview.as_deref());
    html! {
        <>
            if is_what_if {
                <section class="card what-if-bar no-print" aria-label="What if">{ what_if(page) }</section>
            }
            { body }
            { for preview.map(changed_vms) }
        </>
    }
}

/// Renders the steps of the change, and the buttons that complete or discard it.
fn proposal_card(page: Page<'_>, proposal: &Proposal) -> Html {
    let send = |action| sends(page.dispatch, Action::Proposal(action));
    let change = proposal.preview.as_ref().map(|preview| &preview.change);
    let title = change.map_or("Proposed change".to_owned(), |change| change.title.clone());
    let label = html! { <span class="pill info">{ "Proposed" }</span> };
    html! {
        <Card {title} actions={label} id="proposal" class="proposal-card">
            if let Some(change) = change {
                { lines(&change.lines) }
                <div class="inline no-print">
                    <a class="button primary" href={page.href("short")} onclick={page.on_link("short")}>{ "Create a report" }</a>
                    { script_buttons(change, [&proposal.base_plan, &proposal.plan]) }
                </div>
            }
            <div class="proposal-end no-print">
                <p class="caption">{ "Once this has been done in the real cluster, update the inventory." }</p>
                <div class="inline">
                    <button type="button" disabled={proposal.answers().is_none()} onclick={send(ProposalAction::Complete)}>
                        { "Mark as done" }
                    </button>
                    <button type="button" onclick={send(ProposalAction::Discard)}>{ "Discard" }</button>
                </div>
            </div>
        </Card>
    }
}

/// Charts a failure in the proposed plan. It uses the failure that the current cluster does not
/// survive, or else the worst one.
pub fn failure_after_change(proposal: &Proposal, current: &ReportAnswers) -> Html {
    let Some(preview) = proposal.preview.as_ref().filter(|_| proposal.answers().is_some()) else {
        return Html::default();
    };
    let mut within_target =
        current.worst_failures.iter().take(current.target_and_max_failures.0 as usize + 1);
    let worst = within_target.find(|hosts| !hosts.is_empty());
    // The change may renumber the hosts, so map their 1-based numbers by name.
    let failed = worst.into_iter().flatten().filter_map(|number| {
        let name = proposal.base_plan.host_name(number.checked_sub(1)?)?;
        Some(proposal.plan.host_index(&name)? + 1)
    });
    html! {
        <Card title="A failure after this change">
            <FailureBoard plan={proposal.plan.clone()} failed={failed.collect::<Vec<u32>>()} proposed={preview.new_hosts.clone()} />
        </Card>
    }
}

/// The table of all changed VMs, if the lines of the change cannot name them all.
pub fn changed_vms(preview: &ProposalPreview) -> Html {
    const MAX_NAMED_VMS: usize = 3;
    html! {
        if preview.vms.rows.len() > MAX_NAMED_VMS {
            <div class="card"><DataTable table={preview.vms.clone()} /></div>
        }
    }
}
