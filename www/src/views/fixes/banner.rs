//! The banner that announces a proposed change on the views of the current plan.

use yew::prelude::*;

use super::before_after::pending_message;
use crate::kit::{sends, status_pill};
use crate::page::Page;
use crate::state::{Action, PREVIEW_ROUTE, Proposal, ProposalAction, RebaseError};

/// The banner, if there is a proposal and the view is about the open cluster.
pub fn proposal_banner(page: Page<'_>) -> Html {
    let (route, slot) = (page.model.route(), &page.model.document().proposal);
    let Some(applied) = slot.applied().filter(|_| route.needs_cluster) else {
        return Html::default();
    };
    if applied.is_ok_and(|proposal| is_shown_by(route.key, proposal)) && !slot.hides_saved() {
        return Html::default();
    }
    let (label, discard_label) = if slot.hides_saved() {
        ("Proposed in this address", "Show my saved change")
    } else {
        ("Proposed, not done yet", "Discard")
    };
    let discard = sends(page.dispatch, Action::Proposal(ProposalAction::Discard));
    html! {
        <section class="proposal-banner no-print" aria-label="Proposed change">
            <p><b>{ label }{ if slot.title().is_empty() { "" } else { ": " } }</b>{ slot.title() }</p>
            { applied.map_or_else(obstacle, status) }
            <div class="inline end">
                if applied.is_ok() && route.key != PREVIEW_ROUTE {
                    <a class="button" href={page.href("preview")} onclick={page.on_link(PREVIEW_ROUTE)}>{ "Open preview" }</a>
                }
                <button type="button" onclick={discard}>{ discard_label }</button>
            </div>
        </section>
    }
}

/// Whether a view shows the proposal itself.
fn is_shown_by(route: &str, proposal: &Proposal) -> bool {
    let (before, after) = (&proposal.base_plan, &proposal.plan);
    let is_placement = (&before.hosts, &before.policy, &before.network, before.vm_count())
        == (&after.hosts, &after.policy, &after.network, after.vm_count());
    route == PREVIEW_ROUTE || route == "placement" && is_placement
}

fn status(proposal: &Proposal) -> Html {
    match proposal.answers() {
        Some(answers) => {
            html! { <p>{ "After this change: " }{ status_pill(&answers.verdict.summary) }</p> }
        }
        None => pending_message(proposal),
    }
}

/// Explains why the change does not apply to the edited plan.
fn obstacle(error: &RebaseError) -> Html {
    let text = match error {
        RebaseError::MissingHost(host) => format!("On hold, because it needs {host}."),
        RebaseError::NoEffect => "It no longer changes this plan.".to_owned(),
        RebaseError::Incompatible => "On hold, because it conflicts with an edit.".to_owned(),
    };
    html! { <p>{ text }</p> }
}
