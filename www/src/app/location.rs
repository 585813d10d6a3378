//! Records the open plan, fleet and view, for Back, a reload and a new tab.

use headroom::format::link::inventory;
use yew::prelude::*;

use crate::browser::address::{self, Address, Mark};
use crate::browser::storage::{InTab, keep_in_tab, library};
use crate::state::place::Place;
use crate::state::{Model, Origin};

/// Writes the address after each change. Another view, plan or fleet is a step of the history.
#[hook]
pub fn use_location(model: &Model) {
    let document = model.document();
    let address = Address {
        plan: document.link.as_deref().map(str::to_owned),
        place: model.place(),
        proposal: None,
        look: model.look.clone(),
    };
    let mark = Mark {
        plan: model.has_cluster().then(|| document.id.clone()),
        is_example: document.origin == Origin::Example && model.own_plan().is_some(),
    };
    let fleet = model.clusters.as_ref().map(|fleet| fleet.id.clone());
    let step = (mark.plan.clone(), fleet, model.look.view.clone());
    let last = use_mut_ref(|| (model.visits, step.clone()));
    let state = (address, mark, model.visits, model.importing.is_some());
    use_effect_with(state, move |(address, mark, visits, is_importing)| {
        let (last_visits, last_step) = last.replace((*visits, step.clone()));
        // An inventory stays in the address during its preview, and then leaves the history.
        let has_inventory = address::plan().is_some_and(|text| inventory::is_one(&text));
        if !(has_inventory && *is_importing) {
            let is_step = last_visits == *visits && last_step != step && !has_inventory;
            address::show(address.clone(), mark, is_step);
        }
    });
    let is_own = !model.is_shared() && !model.is_unknown_address();
    use_effect_with(is_own.then(|| model.place()), |place| {
        if let Some(place) = place.as_ref().filter(|place| **place != Place::default()) {
            library(|library| library.set_last(place));
        }
    });
    use_effect_with(model.inputs.clone(), |inputs| {
        if let Some(text) = serde_json::to_string(&**inputs)
            .ok()
            .filter(|_| !inputs.is_empty())
        {
            keep_in_tab(InTab::Inputs, &text);
        }
    });
}
