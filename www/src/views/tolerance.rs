//! Shows how many failures the cluster tolerates by all checks. A worker counts them.

use yew::prelude::*;

use crate::kit::{pill, use_request};
use crate::requests::assess::CountFailures;
use headroom_text::report::blocks::Row;

/// The verdict for each number of failures.
#[component]
pub fn ToleranceTable() -> Html {
    let request = use_request(CountFailures);
    html! {
        <div class={classes!("tolerance", "with-progress", request.classes())}>
            if let Some(text) = request.value.as_deref().and_then(Option::as_ref) {
                <table aria-label={text.table.caption.clone()}><tbody>{ for text.table.rows.iter().map(row) }</tbody></table>
            }
            { request.status_line() }
        </div>
    }
}

/// The count, and the status for one failure more.
#[component]
pub fn ToleranceSentence() -> Html {
    let request = use_request(CountFailures);
    match request.value.as_deref().and_then(Option::as_ref) {
        Some(text) if !request.is_stale => html! { text.text() },
        _ => html! { <div class={request.classes()}>{ request.status_line() }</div> },
    }
}

fn row(row: &Row) -> Html {
    let [failed, status, reason] = &row.cells[..] else {
        return Html::default();
    };
    html! { <tr><th scope="row">{ &failed.text }</th><td>{ for status.tone.map(|tone| pill(tone, &status.text)) }</td><td>{ &reason.text }</td></tr> }
}
