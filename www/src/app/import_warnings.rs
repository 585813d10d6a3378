//! Saves the import warnings of the user's own plan, and restores them when that plan opens again.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::storage;
use crate::state::import_warnings::{self, ImportWarnings};
use crate::state::{Action, Model};

/// Syncs the model's import warnings with browser storage, where the key is the plan's fingerprint.
#[hook]
pub fn use_stored_warnings(model: &Model, dispatch: &Callback<Action>) {
    // A fleet stores the warnings of its clusters itself.
    let is_fleet_member = model.clusters.as_ref().is_some_and(|fleet| fleet.open_index.is_some());
    let own_plan = (!model.is_shared() && !is_fleet_member).then(|| model.plan().clone());
    let current = own_plan.as_ref().and(model.import_warnings()).cloned();
    // The fingerprint and the warnings that were saved last.
    let saved = use_mut_ref(|| None::<(u32, ImportWarnings)>);
    {
        // Restore the stored warnings if the model has none.
        let (own_plan, dispatch) = (own_plan.clone(), dispatch.clone());
        use_effect_with(
            (model.document().id.clone(), own_plan.is_some(), current.is_some()),
            move |(.., has_warnings)| {
                let plan = own_plan.filter(|_| !has_warnings);
                let stored = plan.and_then(|plan| {
                    import_warnings::find(
                        &storage::import_warnings(),
                        import_warnings::fingerprint(&plan),
                    )
                });
                stored
                    .into_iter()
                    .for_each(|warnings| dispatch.emit(Action::RestoreImportWarnings(warnings)));
            },
        );
    }
    // Save the warnings whenever they or the plan change.
    let identity = (own_plan.as_ref().map(Rc::as_ptr), current.as_ref().map(Rc::as_ptr));
    use_effect_with(identity, move |_| {
        let Some((plan, current)) = own_plan.zip(current) else {
            return;
        };
        let fingerprint = import_warnings::fingerprint(&plan);
        let previous = saved.replace(Some((fingerprint, current.clone())));
        let previous_fingerprint =
            previous.and_then(|(key, warnings)| Rc::ptr_eq(&warnings, &current).then_some(key));
        if previous_fingerprint != Some(fingerprint) {
            storage::save_import_warnings(&import_warnings::with_entry(
                &storage::import_warnings(),
                fingerprint,
                previous_fingerprint,
                &current,
            ));
        }
    });
}
