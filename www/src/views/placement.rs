//! The Placement view: the proposed placement, its moves and its export.

use yew::prelude::*;

use super::Page;
use super::topic::{Topic, applying};
use crate::ask::assess::Adopt;
use crate::browser::worker;
use crate::dialogs::exports::save;
use crate::kit::answer::blocks;
use crate::kit::{section, status};
use crate::report::PlacementOffer;
use crate::state::open::Refusal;
use crate::state::{Action, Edit, Notice};

/// The view of placements.
pub fn placement(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let text = &answers.placement;
    let has_one = answers.offer != PlacementOffer::Nothing;
    let lines = text.spares.iter().chain(&text.moves);
    html! {
        <>
            { section("planned", "Proposed placement", adopt(page, has_one), html! {
                <>
                    <p>{ status(text.status) }{ " " }{ &text.sentence }</p>
                    { for lines.map(|line| html! { <p>{ line }</p> }) }
                    <p class="soft"><small>{ "Basis of the verdict" }</small>{ &answers.basis }</p>
                    { blocks(&answers.refutation) }
                </>
            }) }
            if answers.refutation.is_empty() {
                <Topic topic="placement" title="Host of each VM" />
            }
        </>
    }
}

fn adopt(page: Page<'_>, has_one: bool) -> Html {
    let (plan, dispatch) = (page.model.answered_plan().clone(), page.dispatch.clone());
    let adopt = {
        let (plan, dispatch) = (plan.clone(), dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            let dispatch = dispatch.clone();
            worker::ask(Adopt, Some(&plan), move |hosts| {
                dispatch.emit(match hosts {
                    Some(Some(hosts)) => Action::Edit(Edit::Place(hosts)),
                    Some(None) => {
                        Action::Notify(Notice::failure("There is no placement to adopt."))
                    }
                    None => Action::Notify(Notice::refused(&Refusal::unanswered())),
                });
            });
        })
    };
    html! {
        <span class="no-print">
            if has_one {
                <button type="button" onclick={adopt}>{ "Adopt this placement" }</button>{ " " }
            }
            <button type="button" onclick={save(&plan, "placement", &dispatch)}>{ "Download as CSV" }</button>
        </span>
    }
}

/// The fewest moves.
pub fn moves(page: Page<'_>) -> Html {
    html! {
            if page.model.plan().vms.iter().any(|vm| !vm.current_hosts.is_empty()) {
                { applying(page, html! {
                    <>
                        <Topic topic="moves" title="Fewest moves" />
                        <Topic topic="start" title="Best host for a new VM" />
                        <Topic topic="balance" title="Load balancing" />
                    </>
                }) }
            }
    }
}
