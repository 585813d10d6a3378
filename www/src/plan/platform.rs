//! The platform selector, grouped by family.

use headroom::model::{Platform, PlatformId};
use yew::prelude::*;

use super::field::{on_choice, use_chosen};
use crate::state::{Action, Field};

/// The platform of a plan.
#[derive(Properties, PartialEq)]
pub struct PlatformChoiceProps {
    /// The key of the chosen platform or version.
    pub chosen: &'static str,
    /// Edits of the plan.
    pub dispatch: Callback<Action>,
}

/// The selection of the platform.
#[component]
pub fn PlatformChoice(props: &PlatformChoiceProps) -> Html {
    let place = use_node_ref();
    use_chosen(&place, props.chosen);
    let mut families: Vec<(&str, Vec<PlatformId>)> = Vec::new();
    for id in PlatformId::all() {
        let family = id.facts().family;
        match families.last_mut() {
            Some((name, members)) if *name == family => members.push(id),
            _ => families.push((family, vec![id])),
        }
    }
    let option = |(key, facts): (&'static str, &Platform)| {
        html! { <option value={key} selected={key == props.chosen}>{ facts.name }</option> }
    };
    html! {
        <div class="field platform">
            <label for="platform">{ "Platform" }</label>
            <select id="platform" ref={place} onchange={on_choice(Field::Platform, &props.dispatch)}>
                { for families.iter().map(|(name, members)| html! {
                    <optgroup label={*name}>{ for members.iter().flat_map(|id| id.choices()).map(option) }</optgroup>
                }) }
            </select>
        </div>
    }
}
