//! Assesses the proposal, which is a previewed change to the plan, and syncs it with the URL and
//! browser storage.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::autosave::Autosaver;
use crate::browser::address;
use crate::browser::storage::with_library;
use crate::browser::worker::{self, WorkerResponse, send_pooled};
use crate::requests::fixes::AssessProposal;
use crate::requests::open::OpenError;
use crate::requests::proposal_link::{ReadProposal, ResumeProposal, StoreProposal, WriteProposal};
use crate::shared::ByIdentity;
use crate::state::place::Id;
use crate::state::{Action, Model, Notice, Origin, ProposalAction, ProposedChange};

/// Reads, saves and assesses the proposal whenever it changes.
#[hook]
pub fn use_proposal(model: &Model, autosaver: &Rc<Autosaver>, dispatch: &Callback<Action>) {
    let document = model.document();
    {
        let dispatch = dispatch.clone();
        use_effect_with((document.id.clone(), document.proposal.unread_count), |(id, unread)| {
            let run = EffectRun::default();
            if *unread > 0 {
                restore(id.clone(), run.clone(), dispatch);
            }
            move || run.cancel()
        });
    }
    let dispatch = dispatch.reform(Action::Proposal);
    {
        let (autosaver, dispatch) = (autosaver.clone(), dispatch.clone());
        let unsaved = model.documents().find(|document| document.has_unsaved_proposal());
        let unsaved = unsaved
            .map(|document| (document.id.clone(), document.proposal.own().clone().map(ByIdentity)));
        use_effect_with((unsaved, model.retry_count), |(unsaved, _)| {
            let run = EffectRun::default();
            if let Some((id, change)) = unsaved.clone() {
                save(id, change.map(|change| change.0), run.clone(), autosaver, dispatch);
            }
            move || run.cancel()
        });
    }
    use_preview(model, dispatch.clone());
    use_address(model, dispatch);
}

/// One run of an effect. The next run cancels it, so that its late responses are ignored.
#[derive(Clone, Default)]
struct EffectRun(Rc<Cell<bool>>);

impl EffectRun {
    fn cancel(&self) {
        self.0.set(true);
    }

    fn is_canceled(&self) -> bool {
        self.0.get()
    }
}

/// Reads the saved proposal of a plan. An unreadable one stays until the user proposes another.
fn restore(id: Id, run: EffectRun, dispatch: Callback<Action>) {
    let Some(text) = with_library(|library| library.proposal(&id)) else {
        return dispatch.emit(Action::Proposal(ProposalAction::Restored(id, None)));
    };
    worker::send(ResumeProposal(text), None, move |plans| {
        if run.is_canceled() {
            return;
        }
        let change = plans
            .flatten()
            .map(|[before, after]| Rc::new(ProposedChange { before: before.0, after: after.0 }));
        if change.is_none() {
            dispatch.emit(Action::Notify(Notice::failure(
                "The proposed change of this plan could not be read. Reload to try again.",
            )));
        }
        dispatch.emit(Action::Proposal(ProposalAction::Restored(id, change)));
    });
}

/// Saves or deletes the proposal of a plan.
fn save(
    id: Id,
    change: Option<Rc<ProposedChange>>,
    run: EffectRun,
    autosaver: Rc<Autosaver>,
    dispatch: Callback<ProposalAction>,
) {
    let Some(ProposedChange { before, after }) = change.as_deref().cloned() else {
        with_library(|library| library.delete_proposal(&id));
        autosaver.flush();
        return dispatch.emit(ProposalAction::Stored(id, None));
    };
    worker::send(StoreProposal([before.into(), after.into()]), None, move |text| match text {
        _ if run.is_canceled() => {}
        None => autosaver.report_failed_worker(),
        Some(text) => {
            with_library(|library| library.stage_proposal(&id, text));
            autosaver.flush();
            dispatch.emit(ProposalAction::Stored(id, change));
        }
    });
}

/// Assesses the proposed plan, after the plan itself.
#[hook]
fn use_preview(model: &Model, dispatch: Callback<ProposalAction>) {
    let current = model.plan().clone();
    let pending = model.proposal().filter(|proposal| proposal.preview.is_none());
    let pending = pending.filter(|_| !model.needs_assessment());
    let pending = pending.map(|proposal| ByIdentity(proposal.plan.clone()));
    use_effect_with((pending, model.retry_count), move |(pending, _)| {
        let job = pending.as_ref().map(|ByIdentity(plan)| {
            let assessed = plan.clone();
            send_pooled(AssessProposal(current.into()), Some(plan), move |response| {
                if let WorkerResponse::Final(preview) = response {
                    dispatch.emit(ProposalAction::Assessed(assessed.clone(), preview.map(Rc::new)));
                }
            })
        });
        move || drop(job)
    });
}

/// Decodes a proposal that arrived in the URL, or else writes the open proposal to the URL.
#[hook]
fn use_address(model: &Model, dispatch: Callback<ProposalAction>) {
    let (current, is_shared) = (model.plan().clone(), model.is_shared());
    // A proposal contains names, and imported ones stay out of the browser's history.
    let is_private = model.document().origin == Origin::Own && !model.document().is_typed();
    let proposed = model.proposal().filter(|_| !is_private);
    let proposed = proposed.map(|proposal| ByIdentity(proposal.plan.clone()));
    let is_waiting = model.document().proposal.unread_count > 0
        || proposed.is_some() && model.is_typing && model.needs_assessment();
    let deps = (proposed, model.encoded_proposal.clone(), is_waiting, model.visit_count);
    use_effect_with(deps, move |(proposed, undecoded, ..)| {
        let run = EffectRun::default();
        let this_run = run.clone();
        match (undecoded.clone(), proposed) {
            _ if is_waiting => {}
            (Some(text), _) => {
                // The link of a typed cluster may be older than the saved plan.
                let link = address::link_payload().filter(|_| is_shared);
                worker::send(ReadProposal { text, link }, Some(&current.clone()), move |result| {
                    let result = result.unwrap_or_else(|| Err(OpenError::worker_failed()));
                    if !this_run.is_canceled() {
                        dispatch.emit(ProposalAction::Decoded(current, result.map(Rc::new)));
                    }
                });
            }
            (None, Some(ByIdentity(plan))) => {
                worker::send(WriteProposal(plan.clone().into()), Some(&current), move |text| {
                    if !this_run.is_canceled() {
                        address::set_proposal(text);
                    }
                });
            }
            (None, None) => address::set_proposal(None),
        }
        move || run.cancel()
    });
}
