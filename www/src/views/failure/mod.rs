//! Host failures: the worst case, all combinations and the outage time.

use yew::prelude::*;

use super::topic::Topic;
use super::{Page, matrix};
use crate::kit::chart::Chart;
use crate::kit::table::DataTable;
use crate::kit::{Card, section};
use crate::report::Answered;

/// The overview's card that draws the worst failure to scale.
pub fn worst_failure(_: Page<'_>, answers: &Answered) -> Html {
    html! { <Card title="What happens if a host fails"><p>{ &answers.hosts.caption }</p></Card> }
}

/// Which losses are survived.
pub fn combinations(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    html! {
        <>
            <div class="failures">
                { section("survived", "Failures survived", Html::default(), html! {
                    <div class="levels"><Chart drawing={answers.levels.clone()} /></div>
                }) }
                <matrix::Losses dispatch={page.dispatch.clone()} failed={page.model.look.failed.clone()} />
            </div>
            <details>
                <summary>{ "Worst case for each number of failures" }</summary>
                <DataTable table={answers.survived.clone()} />
            </details>
        </>
    }
}

/// The restart timeline and the yearly downtime.
pub fn outage(_: Page<'_>) -> Html {
    html! {
        <>
            <Topic topic="outage" title="Host failure" />
            <Topic topic="year" title="Yearly downtime" />
        </>
    }
}
