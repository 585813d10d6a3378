//! Links to simulated failures, and the notes that the failure views share.

use yew::prelude::*;

use crate::kit::sends;
use crate::state::{Action, ViewState};

/// A link that simulates the failure of these hosts in the full view.
pub fn failure_link(dispatch: &Callback<Action>, failed: &[u32], text: Html) -> Html {
    let numbers: Vec<String> = failed.iter().map(u32::to_string).collect();
    let href = match failed {
        [] => "#/down".to_owned(),
        _ => format!("#/down&failed={}", numbers.join(",")),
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

/// The button that ends the simulation.
pub fn restore_button(dispatch: &Callback<Action>) -> Html {
    let onclick = sends(dispatch, Action::SetFailedHosts(Vec::new()));
    html! { <button type="button" class="plain no-print" {onclick}>{ "Restore all hosts" }</button> }
}

/// Marks a failure that exceeds the target, and therefore does not affect the plan's status.
pub fn beyond_target_pill() -> Html {
    html! { <span class="pill">{ "Beyond the target" }</span> }
}
