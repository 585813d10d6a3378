//! Records the open plan, fleet and view, so that the Back button, a reload or a new tab can
//! restore them.

use headroom_document::link::inventory;
use yew::prelude::*;

use crate::browser::address::{self, Address, HistoryState};
use crate::browser::storage::{SessionItem, with_library, write_session};
use crate::routes::Section;
use crate::state::place::Place;
use crate::state::{Model, Origin};

/// Updates the URL after each change. Switching the view, plan or fleet adds a history entry.
///
/// A typed cluster takes over the entry of the form that it was typed into. Back would otherwise
/// show that form with the example's values, and the next edit would save a second plan.
#[hook]
pub fn use_location(model: &Model) {
    let document = model.document();
    let address = Address {
        payload: document.link_in_address(),
        place: model.place(),
        proposal: None,
        view_state: model.view_state.clone(),
    };
    let history_state = HistoryState {
        plan: model.has_cluster().then(|| document.id.clone()),
        is_example: document.origin == Origin::Example && model.own_plan().is_some(),
    };
    use_effect_with(history_state.plan.clone(), |id| {
        if let Some(id) = id {
            write_session(SessionItem::OpenPlan, id);
        }
    });
    let fleet = model.clusters.as_ref().map(|fleet| fleet.id.clone());
    // The form of a new cluster has no view here, because it has two addresses.
    let view = (model.route().section != Section::Start).then(|| model.view_state.view.clone());
    let entry_key = (history_state.plan.clone(), fleet, view);
    let is_form_edited = model.is_form_edited();
    let last = use_mut_ref(|| (model.visit_count, entry_key.clone()));
    let deps = (address, history_state, model.visit_count, model.importing.is_some());
    use_effect_with(deps, move |(address, history_state, visits, is_importing)| {
        let (last_visits, last_entry_key) = last.replace((*visits, entry_key.clone()));
        // An inventory link stays in the URL during its preview. Its history entry is then
        // overwritten.
        let has_inventory =
            address::link_payload().is_some_and(|text| inventory::is_inventory(&text));
        if !(has_inventory && *is_importing) {
            let (last_plan, _, last_view) = &last_entry_key;
            let continues_form = is_form_edited && last_view.is_none() && *last_plan != entry_key.0;
            // If `visits` changed, the browser navigated here and already has an entry.
            let is_new_entry = last_visits == *visits
                && last_entry_key != entry_key
                && !has_inventory
                && !continues_form;
            address::update(address.clone(), history_state, is_new_entry);
        }
    });
    let is_own_plan = !model.is_shared() && !model.is_unknown_address();
    use_effect_with(is_own_plan.then(|| model.place()), |place| {
        if let Some(place) = place.as_ref().filter(|place| **place != Place::default()) {
            with_library(|library| library.set_last_opened(place));
        }
    });
    use_effect_with(model.last_inputs.clone(), |inputs| {
        if let Some(text) = serde_json::to_string(&**inputs).ok().filter(|_| !inputs.is_empty()) {
            write_session(SessionItem::Inputs, &text);
        }
    });
}
