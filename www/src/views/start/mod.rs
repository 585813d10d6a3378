//! The start page, and the views that import or describe a cluster.

mod description;
mod exports;
mod params;
mod quick_form;
mod tasks;
pub(super) mod vm_rows;

use yew::prelude::*;

use super::Page;
use crate::kit::{Icon, empty_state};
use quick_form::QuickForm;
pub use tasks::start;

/// Renders the import card next to the quick form.
pub fn check_my_cluster(page: Page<'_>) -> Html {
    html! {
        <div class="start-ways">
            { exports::drop_zone() }
            <QuickForm view_state={page.model.view_state.clone()} dispatch={page.dispatch.clone()} />
            { exports::hints(page.dispatch) }
        </div>
    }
}

/// The overview's empty state, for a plan without hosts and VMs.
pub fn empty_plan(page: Page<'_>) -> Html {
    let action = html! {
        <a class="button primary" href={page.href("new")} onclick={page.on_link("new")}>{ "Check my cluster" }</a>
    };
    let text = "An export or a few numbers are enough to find out whether every VM restarts after a host fails.";
    empty_state(
        Icon::Servers,
        "Can your cluster survive a host failure?",
        text,
        action,
    )
}
