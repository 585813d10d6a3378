//! The platform selector, grouped by family.

use headroom::model::PlatformId;
use yew::prelude::*;

use super::field::{on_choice, use_chosen};
use crate::state::{Action, Field};

/// The platform of a plan.
#[derive(Properties, PartialEq)]
pub struct PlatformChoiceProps {
    /// The chosen one.
    pub platform: PlatformId,
    /// Edits of the plan.
    pub dispatch: Callback<Action>,
}

/// The selection of the platform.
#[component]
pub fn PlatformChoice(props: &PlatformChoiceProps) -> Html {
    let place = use_node_ref();
    use_chosen(&place, props.platform.facts().key);
    let mut families: Vec<(&str, Vec<PlatformId>)> = Vec::new();
    for id in PlatformId::all() {
        let family = id.facts().family;
        match families.last_mut() {
            Some((name, members)) if *name == family => members.push(id),
            _ => families.push((family, vec![id])),
        }
    }
    let option = |id: &PlatformId| {
        let facts = id.facts();
        html! { <option value={facts.key} selected={*id == props.platform}>{ facts.name }</option> }
    };
    html! {
        <div class="field platform">
            <label for="platform">{ "Platform" }</label>
            <select id="platform" ref={place} onchange={on_choice(Field::Platform, &props.dispatch)}>
                { for families.iter().map(|(name, members)| html! {
                    <optgroup label={*name}>{ for members.iter().map(option) }</optgroup>
                }) }
            </select>
        </div>
    }
}
