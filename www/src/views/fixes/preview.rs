//! The view that compares a proposed change with today's plan.

use yew::prelude::*;

use super::change::{lines, script_buttons};
use super::sides::comparison;
use super::what_if::{WHAT_IF_ROUTE, what_if};
use crate::ask::fixes::Preview;
use crate::kit::table::DataTable;
use crate::kit::{Card, Icon, empty_state, sends};
use crate::page::Page;
use crate::report::Answered;
use crate::state::{Action, Proposal, ProposalAction};
use crate::views::failure::FailurePicture;

/// The preview.
pub fn preview(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let is_what_if = page.model.look.view == WHAT_IF_ROUTE;
    let body = match page.model.proposal() {
        Some(proposal) => html! {
            <div class="split preview">
                <div class="stack">
                    { comparison(page, answers) }
                    { failure_after(proposal, answers) }
                </div>
                { change(page, proposal) }
            </div>
        },
        None if page.model.unread_proposal.is_some() => {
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
    let preview = page.model.proposal().and_then(|one| one.preview.as_deref());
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

/// What to do, and the buttons that end the preview.
fn change(page: Page<'_>, proposal: &Proposal) -> Html {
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
                    { script_buttons(change, [&proposal.today, &proposal.plan], page.dispatch) }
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

/// The failure that today's cluster does not survive, or else the worst one, after the change.
pub fn failure_after(proposal: &Proposal, today: &Answered) -> Html {
    let Some(preview) = proposal
        .preview
        .as_ref()
        .filter(|_| proposal.answers().is_some())
    else {
        return Html::default();
    };
    let mut within_target = today.worst.iter().take(today.wanted.0 as usize + 1);
    let worst = within_target.find(|hosts| !hosts.is_empty());
    let failed = worst.into_iter().flatten().filter_map(|number| {
        let name = proposal.today.host_name(number.checked_sub(1)?)?;
        Some(proposal.plan.host_called(&name)? + 1)
    });
    html! {
        <Card title="A failure after this change">
            <FailurePicture plan={proposal.plan.clone()} failed={failed.collect::<Vec<u32>>()} proposed={preview.new_hosts.clone()} />
        </Card>
    }
}

/// The table of all changed VMs, if the lines of the change cannot name them all.
pub fn changed_vms(preview: &Preview) -> Html {
    const ALWAYS_NAMED: usize = 3;
    html! {
        if preview.vms.rows.len() > ALWAYS_NAMED {
            <div class="card"><DataTable table={preview.vms.clone()} /></div>
        }
    }
}
