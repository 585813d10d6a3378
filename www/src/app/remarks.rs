//! Saves the import remarks of the user's own plan, and restores them when that plan opens again.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::storage;
use crate::state::remarks::{self, Remarks};
use crate::state::{Action, Model};

/// Keeps the model's remarks and browser storage in step.
#[hook]
pub fn use_stored_remarks(model: &Model, dispatch: &Callback<Action>) {
    // A fleet stores the remarks of its clusters.
    let is_cluster = model
        .clusters
        .as_ref()
        .is_some_and(|fleet| fleet.open.is_some());
    let own = (!model.is_shared() && !is_cluster).then(|| model.plan().clone());
    let current = own.as_ref().and(model.remarks()).cloned();
    let saved = use_mut_ref(|| None::<(u32, Remarks)>);
    {
        let (own, dispatch) = (own.clone(), dispatch.clone());
        use_effect_with(
            (
                model.document().id.clone(),
                own.is_some(),
                current.is_some(),
            ),
            move |(.., has_remarks)| {
                let plan = own.filter(|_| !has_remarks);
                let stored = plan.and_then(|plan| {
                    remarks::find(&storage::remarks(), remarks::fingerprint(&plan))
                });
                stored
                    .into_iter()
                    .for_each(|all| dispatch.emit(Action::RestoreRemarks(all)));
            },
        );
    }
    let identity = (
        own.as_ref().map(Rc::as_ptr),
        current.as_ref().map(Rc::as_ptr),
    );
    use_effect_with(identity, move |_| {
        let Some((plan, current)) = own.zip(current) else {
            return;
        };
        let fingerprint = remarks::fingerprint(&plan);
        let before = saved.replace(Some((fingerprint, current.clone())));
        let earlier = before.and_then(|(key, all)| Rc::ptr_eq(&all, &current).then_some(key));
        if earlier != Some(fingerprint) {
            storage::keep_remarks(&remarks::with(
                &storage::remarks(),
                fingerprint,
                earlier,
                &current,
            ));
        }
    });
}
