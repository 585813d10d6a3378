//! The Placement view, which shows and edits the VMs of each host.

mod board;
mod comparison;
mod moves;
mod own;
mod result;

use yew::prelude::*;

use super::Page;
use crate::kit::CollapsibleCard;
use crate::kit::answer::blocks;
use crate::shared::Shared;
use comparison::PlacementComparison;
use own::OpenProposal;

/// Renders the placements and, if none works, the proof of that.
pub fn placement(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let fixes_link = html! { <a class="button" href={page.href("overview")} onclick={page.on_link("overview")}>{ "See all fixes" }</a> };
    let proposal = page.model.proposal().map(|proposal| OpenProposal {
        plan: Shared(proposal.plan.clone()),
        summary: proposal.answers().map(|answers| answers.verdict.summary.clone()),
        is_pending: proposal.preview.is_none() && !proposal.has_failed,
    });
    html! {
        <>
            <PlacementComparison {proposal} {fixes_link} failed={page.model.view_state.failed.clone()} dispatch={page.dispatch} />
            if !answers.refutation.is_empty() {
                <CollapsibleCard title="Why no placement works" subtitle="A proof that you can check by hand.">
                    { blocks(&answers.refutation) }
                </CollapsibleCard>
            }
        </>
    }
}
