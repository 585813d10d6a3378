//! The three answers of the overview: failures, migration and placement.
//!
//! Invariant: all cards are drawn from one report, so they always describe the same plan.

mod failures;
mod migration;
mod placement;
mod shown;

use yew::prelude::*;

use super::tolerance::ToleranceSentence;
use crate::kit::stream::use_overview;
use crate::report::ReportAnswers;
pub use shown::Shown;

/// The cards. `errors` follow the first one.
pub fn cards(shown: Shown<'_>, errors: Html) -> Html {
    html! {
        <>
            { failures::card(shown) }
            { errors }
            if let Some((overview, downtime)) = shown.overview().zip(shown.answers.downtime.as_ref()) {
                { migration::card(shown, downtime) }
                { placement::card(shown, &overview.placement) }
            }
        </>
    }
}

/// Each question with its answer in a few sentences, for the report.
pub fn sentences(answers: &ReportAnswers) -> Html {
    html! {
        <dl class="report-answers">
            <div><dt>{ "How many hosts can fail?" }</dt><dd><FailureSentences /></dd></div>
            if let Some(answer) = &answers.downtime {
                <div><dt>{ "How long is a VM down when it moves?" }</dt><dd>{ answer.text() }</dd></div>
                <div><dt>{ "Where should each VM run?" }</dt><dd><PlacementSentences /></dd></div>
            }
        </dl>
    }
}

/// The count of failures and the memory sum.
#[component]
fn FailureSentences() -> Html {
    let request = use_overview();
    let overview = request.value.as_deref();
    html! {
        <>
            if let Some(overview) = overview.filter(|overview| overview.is_conditional) {
                { overview.brief.headline.text() }
            } else {
                <ToleranceSentence />
            }
            { for overview.map(|overview| html! { <span>{ " " }{ &overview.memory }</span> }) }
        </>
    }
}

#[component]
fn PlacementSentences() -> Html {
    let request = use_overview();
    match request.value.as_deref().map(|overview| &overview.placement) {
        Some(answer) => html! {
            <>{ &answer.title }{ ". " }{ for answer.lines.iter().map(|line| html! { <p>{ line }</p> }) }</>
        },
        None => html! { <div class={request.classes()}>{ request.status_line() }</div> },
    }
}
