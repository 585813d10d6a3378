//! The platform selector, grouped by family.

use headroom::model::{Platform, PlatformId};
use yew::prelude::*;

use super::field::{on_choice, use_selected_option};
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
    let mut families: Vec<(&str, Vec<PlatformId>)> = Vec::new();
    for id in PlatformId::all() {
        let family = id.facts().family;
        match families.last_mut() {
            Some((name, members)) if *name == family => members.push(id),
            _ => families.push((family, vec![id])),
        }
    }
    let option = |(key, facts): (&'static str, &Platform)| {
        html! { <option value={key} selected={key == props.selected_key}>{ facts.name }</option> }
    };
    html! {
        <div class="field platform">
            <label for="platform">{ "Platform" }</label>
            <select id="platform" ref={select_ref} onchange={on_choice(Field::Platform, &props.dispatch)}>
                { for families.iter().map(|(name, members)| html! {
                    <optgroup label={*name}>{ for members.iter().flat_map(|id| id.choices()).map(option) }</optgroup>
                }) }
            </select>
        </div>
    }
}
