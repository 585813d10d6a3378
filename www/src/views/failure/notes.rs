//! Links to simulated failures, and the notes that the failure views share.

use yew::prelude::*;

use crate::kit::{note, sends};
use crate::report::{ChartNote, WorstFailure};
use crate::state::{Action, ViewState};

/// A link that simulates the failure of these hosts in the full view, whose address is `view`.
pub fn failure_link(view: &str, dispatch: &Callback<Action>, failed: &[u32], text: Html) -> Html {
    let numbers: Vec<String> = failed.iter().map(u32::to_string).collect();
    let href = match failed {
        [] => view.to_owned(),
        _ => format!("{view}&failed={}", numbers.join(",")),
    };
    let view_state =
        ViewState { view: "down".to_owned(), failed: failed.to_vec(), ..ViewState::default() };
    let open = sends(dispatch, Action::Navigate(view_state));
    let onclick = Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            open.emit(());
        }
    });
    html! { <a {href} {onclick}>{ text }</a> }
}

/// The causes that the board cannot show.
pub fn causes(failure: &WorstFailure) -> Html {
    let message = |message: &ChartNote| {
        let text = html! { <><b>{ &message.lead }</b>{ " " }{ &message.text }</> };
        note(text, Html::default())
    };
    failure.notes.iter().map(message).collect()
}

/// What the board shows, in words.
pub fn outcome(failure: &WorstFailure) -> Html {
    html! {
        <div class="failure-outcome">
            <div role="status">
                <p><b>{ &failure.title }</b>{ " " }if failure.is_beyond_target { { beyond_target_pill() } }</p>
                <p>{ &failure.outcome }{ " " }<span class="soft">{ &failure.basis }</span></p>
            </div>
            { causes(failure) }
        </div>
    }
}

/// The button that ends the simulation.
pub fn restore_button(dispatch: &Callback<Action>) -> Html {
    let onclick = sends(dispatch, Action::SetFailedHosts(Vec::new()));
    html! { <button type="button" class="plain no-print" {onclick}>{ "Restore all hosts to move VMs" }</button> }
}

/// Marks a failure that exceeds the target, and therefore does not affect the plan's status.
pub fn beyond_target_pill() -> Html {
    html! { <span class="pill">{ "Beyond the target" }</span> }
}
