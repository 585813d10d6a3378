//! The Placement view, which shows and edits the VMs of each host.

mod board;
mod comparison;
mod host_row;
mod moves;
mod result;

use yew::prelude::*;

use super::Page;
use crate::kit::CollapsibleCard;
use crate::kit::answer::blocks;
use comparison::PlacementComparison;

/// Renders the placements and, if none works, the proof of that.
pub fn placement(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let fixes_link = html! { <a class="button" href={page.href("overview")} onclick={page.on_link("overview")}>{ "See all fixes" }</a> };
    html! {
        <>
            <PlacementComparison {fixes_link} dispatch={page.dispatch} />
            if !answers.refutation.is_empty() {
                <CollapsibleCard title="Why no placement works" subtitle="A proof that you can check by hand.">
                    { blocks(&answers.refutation) }
                </CollapsibleCard>
            }
        </>
    }
}
