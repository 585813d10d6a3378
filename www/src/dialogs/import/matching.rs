//! Offers an update if an input describes one of the user's clusters.

use std::rc::Rc;

use headroom_model::model::Plan;
use headroom_model::update::Stated;

use crate::browser::storage::with_library;
use crate::browser::worker;
use crate::requests::fleet::{Export, Member};
use crate::requests::open::OpenError;
use crate::requests::update::FindUpdates;
use crate::shared::Shared;
use crate::state::place::split_cluster_id;
use crate::state::update::{PendingUpdate, UpdateInput};
use crate::state::{Action, Notice};

/// The plans that an input may update.
pub struct UpdateSearch {
    pub source_name: String,
    pub own_clusters: Vec<(String, Shared<Plan>)>,
    /// Whether the user has chosen to update.
    pub is_requested: bool,
}

impl UpdateSearch {
    /// Passes the action that offers the update to `on_done`, or `None` if the input is new.
    pub fn run(
        self,
        export: Export,
        input: UpdateInput,
        on_done: impl FnOnce(Option<Action>) + 'static,
    ) {
        let mut saved = with_library(|library| library.single_plans());
        saved.retain(|(id, _)| self.own_clusters.iter().all(|(open, _)| open != id));
        if saved.is_empty() && self.own_clusters.is_empty() {
            return on_done(None);
        }
        let ids = self.own_clusters.iter().map(|(id, _)| id.clone());
        let request = FindUpdates {
            in_fleet: ids.filter(|id| split_cluster_id(id).is_some()).collect(),
            input: export,
            open: self.own_clusters,
            saved,
            is_requested: self.is_requested,
            separate: Vec::new(),
        };
        find_updates(request, input, self.source_name, on_done);
    }
}

/// Repeats a search, with one more cluster of the input as a separate one.
pub fn separate_cluster(
    pending: &PendingUpdate,
    member: usize,
    on_done: impl FnOnce(Option<Action>) + 'static,
) {
    let mut request = FindUpdates::clone(&pending.request);
    request.separate.push(member);
    find_updates(request, pending.input.clone(), pending.source_name.clone(), on_done);
}

fn find_updates(
    request: FindUpdates,
    input: UpdateInput,
    source_name: String,
    on_done: impl FnOnce(Option<Action>) + 'static,
) {
    worker::send(request.clone(), None, move |response| {
        on_done(match response {
            None => Some(Action::Notify(Notice::open_failed(&OpenError::worker_failed()))),
            Some(updates) if updates.clusters.is_empty() => None,
            Some(updates) => {
                let pending =
                    PendingUpdate { source_name, input, request: Shared::new(request), updates };
                Some(Action::OfferUpdate(Some(Rc::new(pending))))
            }
        })
    });
}

/// One cluster as the input of an update. `stated` is `None` for a whole plan.
pub fn single_cluster(plan: Shared<Plan>, warnings: Vec<String>, stated: Option<Stated>) -> Export {
    Export {
        members: vec![Member {
            name: plan.name.clone(),
            plan: Ok(plan),
            warnings,
            is_edited: false,
        }],
        stated: stated.into_iter().collect(),
        ..Export::default()
    }
}
