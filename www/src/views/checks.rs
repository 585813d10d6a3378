//! The status of the verdict and its checks.

use headroom::Summary;
use yew::prelude::*;

use super::Page;
use super::topic::Topic;
use crate::kit::table::DataTable;
use crate::kit::{icon, sends};
use crate::report::Answered;
use crate::state::{Action, Edit, Field};

/// The status as an icon and a word.
pub fn summary_status(summary: &Summary) -> Html {
    let tone = summary.status.tone();
    html! { <span class={classes!("status", tone.key())}>{ icon(tone) }{ &summary.label }</span> }
}

/// The state of every check in one line, for paper and presentations.
pub fn check_states(summary: &Summary) -> Html {
    let states = summary.checks.iter();
    let states: Vec<String> = states
        .map(|check| format!("{}: {}", check.label(), check.state.label()))
        .collect();
    html! { <p class="soft">{ states.join(" · ") }</p> }
}

/// The table of all checks, with a button that switches between configured and consumed memory.
pub fn checks(page: Page<'_>, answers: &Answered) -> Html {
    let switch = answers.other_memory_basis.as_ref().map(|basis| {
        let edit = Edit::Text(Field::Setting("policy.memoryBasis"), basis.clone());
        html! {
            <p class="no-print">
                <button type="button" onclick={sends(page.dispatch, Action::Edit(edit))}>
                    { format!("Count {basis} memory") }
                </button>
            </p>
        }
    });
    html! { <><DataTable table={answers.checks.clone()} />{ for switch }</> }
}

/// All checks with their reasons.
pub fn all_checks(page: Page<'_>) -> Html {
    let answers = page.model.answers();
    answers.map_or_else(|| page.without_answers(), |answers| checks(page, answers))
}

pub fn storage(page: Page<'_>) -> Html {
    let enter = page.to_input(Field::Setting("storage.kind"));
    html! {
        <>
            <Topic topic="storage" title="VM storage" />
            if page.model.plan().storage_kind() == headroom::model::StorageKind::NotTold {
                <button type="button" class="no-print" onclick={enter}>{ "Set the storage type" }</button>
            }
        </>
    }
}

pub fn vendor_rules(_: Page<'_>) -> Html {
    html! {
        <>
            <Topic topic="rules" title="Vendor admission rules" />
            <Topic topic="platforms" title="Other platforms" />
        </>
    }
}
