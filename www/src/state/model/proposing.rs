//! The part of the reducer that handles proposals.

use std::rc::Rc;

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::Plan;

use super::Model;
use crate::report::Report;
use crate::requests::open::PlanReadResult;
use crate::state::proposal::ProposalState;
use crate::state::{
    Edit, Notice, NoticeButton, PREVIEW_ROUTE, Proposal, ProposalAction, ProposedChange,
};

impl Model {
    /// The proposed change of the open plan, if it applies to the plan's current state.
    pub fn proposal(&self) -> Option<&Proposal> {
        self.document.proposal.applied()?.ok()
    }

    /// Ends the preview of a fix once an edit has made the cluster Safe, so that no report advises it.
    pub(super) fn end_needless_preview(&mut self, earlier: &Report) {
        let is_safe = |report: &Report| {
            Some(report.answers.as_ref()?.verdict.summary.status == SummaryStatus::Safe)
        };
        if self.document.proposal.is_previewed_fix()
            && (is_safe(earlier), is_safe(&self.displayed.report)) == (Some(false), Some(true))
        {
            self.document.proposal.discard();
            self.leave_preview();
            self.notify(Notice::note(
                "The cluster is now Safe, so the previewed fix was discarded.",
            ));
        }
    }

    /// Proposes a change and opens its preview.
    pub(super) fn preview(&mut self, change: ProposedChange) {
        if self.propose(change) {
            self.view_state = self.view_state.with_view(PREVIEW_ROUTE);
        }
    }

    pub(super) fn reduce_proposal(&mut self, action: ProposalAction) {
        match action {
            ProposalAction::Propose(change) => drop(self.propose(change)),
            ProposalAction::Edit(change) => {
                self.edit_proposal(change, self.document.proposal.hides_saved())
            }
            ProposalAction::Replace(change) => {
                self.edit_proposal(change, self.document.proposal.applied().is_some())
            }
            ProposalAction::FromUrl(_) if self.is_unknown_address() => {}
            ProposalAction::FromUrl(text) => self.encoded_proposal = Some(text),
            ProposalAction::Decoded(before, result) => self.open_linked_proposal(before, result),
            ProposalAction::Assessed(plan, preview) => {
                self.document.proposal.set_preview(&plan, preview);
            }
            ProposalAction::Discard => {
                self.document.proposal.discard();
                if self.proposal().is_none() {
                    self.leave_preview();
                }
            }
            ProposalAction::Complete => {
                if let Some(proposal) = self.proposal() {
                    self.record_as_done(proposal.plan.clone());
                }
            }
            ProposalAction::Apply(change) => {
                if self.check_is_current(&change) {
                    self.record_as_done(change.after);
                    self.view_state = self.view_state.with_view("overview");
                }
            }
            ProposalAction::Restored(id, change) => {
                if let Some(document) = self.document_mut(&id) {
                    document.proposal.restore(change);
                }
            }
            ProposalAction::Stored(id, change) => {
                if let Some(document) = self.document_mut(&id) {
                    document.proposal.set_stored(change);
                }
            }
            ProposalAction::StorageChanged(id) => {
                if let Some(document) = self.document_mut(&id) {
                    document.proposal.unread_count += 1;
                }
            }
        }
    }

    fn edit_proposal(&mut self, change: ProposedChange, replaces_another: bool) {
        if change.before != *self.plan() {
            return;
        }
        self.document.history.end_typing();
        self.document.proposal.edit(proposal_state(change));
        self.mark_edited();
        if replaces_another {
            self.report_replaced_proposal();
        }
    }

    fn open_linked_proposal(&mut self, before: Rc<Plan>, result: PlanReadResult) {
        self.encoded_proposal = None;
        match result {
            Ok(after) if after == before => {}
            Ok(after) => self.document.proposal.open_linked(ProposedChange { before, after }),
            Err(_) if self.proposal().is_some() => self.notify(Notice::failure(
                "The proposed change in the address does not match this plan. Your latest one is shown.",
            )),
            Err(error) => self.notify(Notice::open_failed(&error)),
        }
    }

    fn record_as_done(&mut self, plan: Rc<Plan>) {
        self.edit(&Edit::Replace(plan));
        self.epoch += 1;
        self.leave_preview();
        self.notify(Notice::note("Updated the inventory.").with_button(NoticeButton::Undo));
    }

    /// Returns whether a change was calculated for the open plan, and notifies the user if not.
    pub(super) fn check_is_current(&mut self, change: &ProposedChange) -> bool {
        let is_current = change.before == *self.plan();
        if !is_current {
            self.notify(Notice::failure(
                "The plan has changed since this advice was calculated. Wait for the updated list.",
            ));
        }
        is_current
    }

    /// Makes `change` the proposal. Returns `false` if it is based on an outdated plan or changes
    /// nothing.
    fn propose(&mut self, change: ProposedChange) -> bool {
        if !self.check_is_current(&change) {
            return false;
        }
        self.encoded_proposal = None;
        if !self.document.proposal.proposes(&change.after) {
            if self.document.proposal.has_work() {
                self.report_replaced_proposal();
            }
            self.document.proposal.preview(proposal_state(change));
        }
        self.proposal().is_some()
    }

    fn report_replaced_proposal(&mut self) {
        let notice = Notice::note("This replaces your earlier proposed change.");
        self.notify(notice.with_button(NoticeButton::Undo));
    }

    fn leave_preview(&mut self) {
        if self.view_state.view.starts_with(PREVIEW_ROUTE) {
            self.view_state = self.view_state.with_view("overview");
        }
    }
}

fn proposal_state(change: ProposedChange) -> ProposalState {
    (change.after != change.before).then(|| Rc::new(change))
}

#[cfg(test)]
mod tests {
    use yew::Reducible;

    use super::*;
    use crate::state::{Action, Field};
    use test_support::proposal::{cluster, enlarged};

    fn model_with_preview() -> Rc<Model> {
        let model = Rc::new(Model::new(Rc::new(cluster()), Rc::default(), 0));
        let (before, after) = (model.plan().clone(), Rc::new(enlarged()));
        model.reduce(Action::Preview(ProposedChange { before, after }))
    }

    fn proposed(model: &Model) -> Option<&Plan> {
        model.proposal().map(|proposal| &*proposal.plan)
    }

    #[test]
    fn a_preview_changes_the_plan_only_when_it_is_marked_as_done() {
        let model = model_with_preview();
        assert_eq!((&**model.plan(), model.can_undo()), (&cluster(), false));
        assert_eq!(proposed(&model), Some(&enlarged()));
        assert_eq!(model.view_state.view, PREVIEW_ROUTE);

        let discarded = model.clone().reduce(Action::Proposal(ProposalAction::Discard));
        assert_eq!((&**discarded.plan(), proposed(&discarded)), (&cluster(), None));

        let done = model.reduce(Action::Proposal(ProposalAction::Complete));
        assert_eq!((&**done.plan(), proposed(&done)), (&enlarged(), None));
        let undone = done.reduce(Action::Undo);
        assert_eq!((&**undone.plan(), proposed(&undone)), (&cluster(), Some(&enlarged())));
    }

    #[test]
    fn undo_reverts_an_edit_of_the_proposal_before_an_edit_of_the_plan() {
        let model = Rc::new(Model::new(Rc::new(cluster()), Rc::default(), 0));
        let model = model.reduce(Action::Edit(Edit::Text(Field::Name, "Renamed".to_owned())));
        let change = ProposedChange { before: model.plan().clone(), after: Rc::new(enlarged()) };
        let undone =
            model.reduce(Action::Proposal(ProposalAction::Edit(change))).reduce(Action::Undo);
        assert_eq!((proposed(&undone), undone.plan().name.as_str()), (None, "Renamed"));
        assert!(undone.notices.is_empty());
        assert_eq!(proposed(&undone.clone().reduce(Action::Redo)), Some(&enlarged()));
        assert_eq!(**undone.reduce(Action::Undo).plan(), cluster());
    }

    #[test]
    fn an_edit_that_makes_the_cluster_safe_ends_the_preview_of_a_fix() {
        use crate::requests::{assess::Assess, run_sync};
        let assess = |model: Rc<Model>| {
            let (plan, report) = (model.plan().clone(), Rc::new(run_sync(Assess, model.plan())));
            model.reduce(Action::Assessed(plan, report))
        };
        let with_vms = |model: Rc<Model>, count: &str| {
            let field = crate::state::TableKind::Vms.field(0, "vms[].count");
            assess(model.reduce(Action::Edit(Edit::Text(field, count.to_owned()))))
        };
        let model = with_vms(Rc::new(Model::new(Rc::new(cluster()), Rc::default(), 0)), "80");
        let mut after = Plan::clone(model.plan());
        after.hosts[1].cores = 128;
        let change = ProposedChange { before: model.plan().clone(), after: Rc::new(after) };
        let model = with_vms(model.reduce(Action::Preview(change)), "90");
        assert!(proposed(&model).is_some());
        assert_eq!(proposed(&with_vms(model, "2")), None);
    }

    fn send(model: Rc<Model>, action: ProposalAction) -> Rc<Model> {
        model.reduce(Action::Proposal(action))
    }

    /// Moves all VMs to the host at this index.
    fn move_all(model: &Model, host: usize) -> ProposedChange {
        let mut plan = Plan::clone(model.plan());
        plan.vms[0].current_hosts = vec![plan.hosts[host].name.clone()];
        ProposedChange { before: model.plan().clone(), after: Rc::new(plan) }
    }

    fn model_with_moves() -> Rc<Model> {
        let model = Rc::new(Model::new(Rc::new(cluster()), Rc::default(), 0));
        send(model.clone(), ProposalAction::Edit(move_all(&model, 1)))
    }

    #[test]
    fn undo_restores_moves_after_anything_that_ends_them() {
        let model = model_with_moves();
        for action in [
            Action::Edit(Edit::RemoveHost(1)),
            Action::Preview(move_all(&model, 2)),
            Action::Proposal(ProposalAction::Discard),
            Action::Proposal(ProposalAction::Complete),
        ] {
            let ended = model.clone().reduce(action);
            assert_ne!(proposed(&ended), proposed(&model));
            let undone = ended.clone().reduce(Action::Undo);
            assert_eq!(proposed(&undone), proposed(&model));
            assert_eq!(proposed(&undone.reduce(Action::Redo)), proposed(&ended));
        }
        let left = model.clone().reduce(Action::open(enlarged(), "another plan"));
        assert_eq!(proposed(&left.reduce(Action::UndoNotice)), proposed(&model));
    }

    #[test]
    fn added_vms_join_the_proposal() {
        let (model, mut larger) = (model_with_moves(), cluster());
        Edit::AddVm.apply(&mut larger).unwrap();
        let change = ProposedChange { before: model.plan().clone(), after: Rc::new(larger) };
        let model = send(model, ProposalAction::Apply(change));
        assert_eq!(model.plan().vms.len(), 2);
        assert_eq!(proposed(&model), Some(&*move_all(&model, 1).after));
    }

    #[test]
    fn a_result_for_an_earlier_plan_is_not_recorded() {
        let model = model_with_moves();
        let (first, second) = (move_all(&model, 1), move_all(&model, 2));
        let model = model.reduce(Action::Record(first.clone())).reduce(Action::Record(second));
        assert_eq!(*model.plan(), first.after);
    }

    #[test]
    fn a_change_from_an_address_leaves_the_saved_one() {
        let model = model_with_moves();
        let ProposedChange { before, after } = move_all(&model, 2);
        let linked = send(model.clone(), ProposalAction::Decoded(before, Ok(after.clone())));
        assert_eq!(proposed(&linked), Some(&*after));
        assert_eq!(linked.document.proposal.own(), model.document.proposal.own());
        assert_eq!(proposed(&send(linked, ProposalAction::Discard)), proposed(&model));
    }

    #[test]
    fn another_tab_replaces_only_saved_moves_and_undo_restores_them() {
        let model = model_with_moves();
        let (id, own) = (model.document.id.clone(), model.document.proposal.own().clone());
        let removal = ProposalAction::Restored(id.clone(), None);
        assert_eq!(proposed(&send(model.clone(), removal.clone())), proposed(&model));
        let removed = send(send(model.clone(), ProposalAction::Stored(id, own)), removal);
        assert!(proposed(&removed).is_none() && !removed.document.has_unsaved_proposal());
        let undone = removed.reduce(Action::Undo);
        assert!(proposed(&undone) == proposed(&model) && undone.document.has_unsaved_proposal());
    }

    #[test]
    fn edit_keeps_the_preview_and_invalidates_earlier_advice() {
        let rename = Edit::Text(Field::Name, "Renamed".to_owned());
        let edited = model_with_preview().reduce(Action::Edit(rename));
        let expected = Plan { name: "Renamed".to_owned(), ..enlarged() };
        assert_eq!((proposed(&edited), edited.notices.len()), (Some(&expected), 0));
        let refused = edited.reduce(Action::Preview(move_all(&model_with_preview(), 1)));
        assert_eq!((proposed(&refused), refused.notices.len()), (Some(&expected), 1));
        assert_eq!(refused.plan().name, "Renamed");
    }
}
