//! Shows how many failures the cluster tolerates by all checks. A worker counts them.

use yew::prelude::*;

use crate::kit::table::DataTable;
use crate::kit::use_request;
use crate::requests::topics::CountFailures;
use crate::shared::Shared;

/// The count in large type, and the verdict for each number of failures.
#[component]
pub fn ToleranceTable() -> Html {
    let request = use_request(CountFailures);
    html! {
        <div class={classes!("tolerance", "with-progress", request.classes())}>
            if let Some(Some(text)) = request.value.as_deref() {
                <p key={text.count.clone()} class="hero">{ &text.count }{ " " }<span>{ "can fail" }</span></p>
                if !text.table.rows.is_empty() {
                    <DataTable table={Shared::new(text.table.clone())} />
                }
            }
            { request.status_line() }
        </div>
    }
}

/// The count, and the status for one failure more.
#[component]
pub fn ToleranceSentence() -> Html {
    let request = use_request(CountFailures);
    match request.value.as_deref() {
        Some(Some(text)) if !request.is_stale => html! { text.text() },
        _ => html! { <div class={request.classes()}>{ request.status_line() }</div> },
    }
}
