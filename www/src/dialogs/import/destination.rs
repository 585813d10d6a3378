//! Asks whether imported clusters join the open fleet or take its place.

use headroom::base::words::counted;
use yew::prelude::*;

use crate::kit::Dialog;
use crate::state::{Clusters, FleetAction};

/// The dialog. `open` names the source of the open fleet, and no choice cancels the import.
pub fn dialog(imported: &Clusters, open: &str, choose: &Callback<Option<FleetAction>>) -> Html {
    let on = |action: fn(Clusters) -> FleetAction| {
        let imported = imported.clone();
        choose.reform(move |_: MouseEvent| Some(action(imported.clone())))
    };
    let count = counted(imported.entries.len() as u64, "cluster", "clusters");
    html! {
        <Dialog key="destination" title="Add to the open clusters?" on_close={choose.reform(|()| None)}>
            <p>{ format!("You are importing {count} from {}. The clusters from {open} are open.", imported.what) }</p>
            <p class="soft">{ "If you replace them, they stay under “Plans in this browser”." }</p>
            <div class="dialog-buttons">
                <button type="button" class="primary" onclick={on(FleetAction::Add)}>{ "Add" }</button>
                <button type="button" onclick={on(FleetAction::Import)}>{ "Replace" }</button>
                <button type="button" class="end" onclick={choose.reform(|_| None)}>{ "Cancel" }</button>
            </div>
        </Dialog>
    }
}
