//! The plan form. Every setting has an input here or in a dialog.

mod field;
mod groups;
pub mod inputs;
pub mod menu;
pub mod platform;
mod row;
mod settings;
mod targets;

use yew::prelude::*;

use crate::page::Page;
use crate::state::{Field, Groups};
pub use field::use_chosen;
use groups::GroupTable;
use inputs::Inputs;
pub use targets::{Target, route_of, settles};

/// The Hosts tab.
pub fn hosts(page: Page<'_>) -> Html {
    let inputs = Inputs::of(page);
    html! {
        <div class="card">
            { inputs.input(Field::Name, false) }
            <platform::PlatformChoice platform={page.model.plan().platform} dispatch={page.dispatch.clone()} />
            <GroupTable groups={Groups::Hosts} {inputs} />
        </div>
    }
}

/// The VMs tab.
pub fn vms(page: Page<'_>) -> Html {
    html! { <div class="card"><GroupTable groups={Groups::Vms} inputs={Inputs::of(page)} /></div> }
}

/// The Policy tab.
pub fn policy(page: Page<'_>) -> Html {
    html! { <div class="card">{ settings::settings(page, &Inputs::of(page)) }</div> }
}

pub use {policy as affinity, policy as network, policy as notes, policy as storage};
