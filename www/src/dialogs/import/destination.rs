//! Asks whether imported clusters join the open fleet or take its place.

use headroom_model::base::words::counted;
use yew::prelude::*;

use crate::kit::Dialog;
use crate::state::{FleetAction, FleetState};

/// Renders the dialog. `on_choice` receives `None` if the user cancels the import.
pub fn dialog(
    imported: &FleetState,
    open_fleet_name: &str,
    on_choice: &Callback<Option<FleetAction>>,
) -> Html {
    let on_click = |action: fn(FleetState) -> FleetAction| {
        let imported = imported.clone();
        on_choice.reform(move |_: MouseEvent| Some(action(imported.clone())))
    };
    let count = counted(imported.entries.len() as u64, "cluster", "clusters");
    html! {
        <Dialog key="destination" title="Add to the open clusters?" on_close={on_choice.reform(|()| None)}>
            <p>{ format!("You are importing {count} from {}. The clusters from {open_fleet_name} are open.", imported.source_name) }</p>
            <p class="soft">{ "If you replace them, they stay under “Plans in this browser”." }</p>
            <div class="dialog-buttons">
                <button type="button" class="primary" onclick={on_click(FleetAction::Add)}>{ "Add" }</button>
                <button type="button" onclick={on_click(FleetAction::Import)}>{ "Replace" }</button>
                <button type="button" class="end" onclick={on_choice.reform(|_| None)}>{ "Cancel" }</button>
            </div>
        </Dialog>
    }
}
