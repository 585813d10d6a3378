//! The platform selector, grouped by family.

use yew::prelude::*;

use super::field::on_choice;
use crate::kit::form::{platform_options, use_selected_option};
use crate::state::{Action, Field};

/// Properties of [`PlatformChoice`].
#[derive(Properties, PartialEq)]
pub struct PlatformChoiceProps {
    /// The key of the chosen platform or version.
    pub selected_key: &'static str,
    /// Receives the edit that changes the platform.
    pub dispatch: Callback<Action>,
}

/// A dropdown of all platforms and versions.
#[component]
pub fn PlatformChoice(props: &PlatformChoiceProps) -> Html {
    let select_ref = use_node_ref();
    use_selected_option(&select_ref, props.selected_key);
    html! {
        <div class="field platform">
            <label for="platform">{ "Platform" }</label>
            <select id="platform" ref={select_ref} onchange={on_choice(Field::Platform, &props.dispatch)}>
                { platform_options(Some(props.selected_key)) }
            </select>
        </div>
    }
}
