//! The reducer, which applies an action to the model.

use std::rc::Rc;

use yew::Reducible;

use super::Model;
use crate::routes::Section;
use crate::state::panels::route_of;
use crate::state::rows::remap_host_numbers;
use crate::state::{
    Action, Edit, FleetAction, FormDraft, Notice, NoticeButton, Patch, ProposalAction,
    ProposedChange, ViewState,
};

/// Each of these applies a patch to the current state, and reduces the actions that result.
impl Model {
    fn edit_form(self: Rc<Self>, patch: &Patch<FormDraft>) -> Rc<Model> {
        let mut draft = self.form_draft();
        patch.apply(&mut draft);
        let mut model = self.form_actions(&draft).into_iter().fold(self, Model::reduce);
        if draft.plan.is_some() {
            Rc::make_mut(&mut model).form_draft = Some(draft);
        }
        model
    }

    fn edit_view(self: Rc<Self>, patch: &Patch<ViewState>) -> Rc<Model> {
        let mut view_state = self.view_state.clone();
        patch.apply(&mut view_state);
        self.reduce(Action::Navigate(view_state))
    }

    fn edit_change(self: Rc<Self>, patch: &Patch<ProposedChange>) -> Rc<Model> {
        let before = self.plan().clone();
        let after = self.proposal().map_or(&before, |proposal| &proposal.plan).clone();
        let mut change = ProposedChange { before, after };
        patch.apply(&mut change);
        self.reduce(Action::Proposal(ProposalAction::Propose(change)))
    }
}

/// Whether undoing an earlier update of the fleet would also discard what this action does.
fn changes_fleet(action: &Action) -> bool {
    use FleetAction::{Add, Decide, EditReport, Import, Reloaded, Report};
    match action {
        Action::Visit(visit) => visit.fleet.is_some(),
        Action::Fleet(action) => {
            matches!(
                action,
                Import(_) | Add(_) | Reloaded(_) | EditReport(_) | Report(_) | Decide(..)
            )
        }
        _ => matches!(action, Action::Merge(..) | Action::Deleted(_) | Action::Reset),
    }
}

impl Reducible for Model {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut model = (*self).clone();
        // A change other than typing overrides the draft text in the inputs.
        let discards_drafts = match &action {
            Action::Edit(edit) => edit.typed_field().is_none(),
            Action::Undo | Action::UndoNotice | Action::Redo => true,
            Action::Merge(id, _) => *id == self.document.id,
            _ => false,
        };
        if discards_drafts {
            model.epoch += 1;
            model.is_typing = false;
            model.focus_target = None;
        }
        if model.before_update.is_some() && changes_fleet(&action) {
            model.expire_notices();
        }
        match action {
            Action::Edit(edit) => model.edit(&edit),
            Action::EditForm(patch) => return self.edit_form(&patch),
            Action::EditView(patch) => return self.edit_view(&patch),
            Action::Derive(patch) => {
                let mut derivation = (self, Vec::new());
                patch.apply(&mut derivation);
                return derivation.1.into_iter().fold(derivation.0, Model::reduce);
            }
            Action::EditChange(patch) => return self.edit_change(&patch),
            Action::Record(change) => {
                if model.check_is_current(&change) {
                    return self.reduce(Action::Edit(Edit::Replace(change.after)));
                }
            }
            Action::Preview(change) => model.preview(change),
            Action::Proposal(action) => model.reduce_proposal(action),
            Action::EndTyping => model.end_typing(),
            Action::RevertKeystrokes => model.revert_typing(Edit::KEYSTROKE_FIELD),
            Action::Undo => model.undo(),
            Action::UndoNotice => model.undo_notice(),
            Action::Redo => model.redo(),
            Action::Open(plan, notice) => {
                model.open(plan);
                model.notify(notice);
            }
            Action::MarkAsExample(link) => model.mark_as_example(link),
            Action::Import(texts, source_name) => {
                model.expire_failures();
                model.importing = Some((texts, source_name));
                model.import_count += 1;
            }
            Action::ExtendImport(text) => {
                if let Some((sources, _)) = &mut model.importing {
                    *sources = sources.concat(&js_sys::Array::of1(&text.into()));
                    model.import_count += 1;
                }
            }
            Action::OfferUpdate(update) => model.offer_update(update),
            Action::ApplyUpdate(update) => model.apply_update(&update),
            Action::EndImport => model.importing = None,
            Action::Fleet(action) => model.reduce_fleet(action),
            Action::OpenLink(Ok(plan)) => model.open_link(plan, None),
            Action::LinkEncoded(id, link) => {
                if let Some(document) = model.document_mut(&id) {
                    document.link = Some(link);
                }
            }
            Action::Visit(visit) => model.visit(*visit),
            Action::DismissWarning => model.address_warning = None,
            Action::Unreadable(error) => {
                model.has_unreadable = true;
                model.notify(Notice::unreadable(&error));
            }
            Action::Saved => Rc::make_mut(&mut model.notices).retain(|notice| {
                !matches!(notice.button, Some(NoticeButton::Download | NoticeButton::AllowStorage))
            }),
            Action::Deleted(id) => model.remove(&id),
            Action::OpenLink(Err(error)) => model.notify(Notice::open_failed(&error)),
            Action::KeepCopy(name) => model.keep_copy(name),
            Action::CloseShared => model.close_shared(),
            Action::StartOver => model.start_over(),
            Action::Reset => model.reset(),
            Action::Notify(notice) => model.notify(notice),
            Action::RestoreImportWarnings(warnings) => {
                model.document.history.set_import_warnings(Some(warnings))
            }
            Action::DismissNotice(index) => {
                if index < model.notices.len() {
                    Rc::make_mut(&mut model.notices).remove(index);
                }
            }
            Action::Assessed(plan, report) => model.set_report(plan, report),
            Action::StarterAssessed(report) => model.starter = Some(report),
            Action::AssessmentFailed(plan) => model.failed_plan = Some(plan),
            Action::Retry => model.retry(),

            Action::SetFailedHosts(hosts) => {
                if model.route().section == Section::Start {
                    model.view_state = model.view_state.with_view("new");
                }
                model.set_failed_hosts(hosts);
            }
            Action::Navigate(view_state) => model.navigate(view_state),
            Action::FocusField(field) => {
                model.view_state = model.view_state.with_view(route_of(field));
                model.focus_target =
                    Some((field, model.focus_target.map_or(0, |(_, count)| count + 1)));
            }

            Action::Merge(id, plan) => model.merge(&id, plan),
        }
        // Keep the same hosts failed if the action has renumbered them.
        let is_same_plan = self.document.id == model.document.id;
        if is_same_plan
            && !model.view_state.failed.is_empty()
            && self.plan().hosts != model.plan().hosts
        {
            model.set_failed_hosts(remap_host_numbers(
                &model.view_state.failed,
                self.plan(),
                model.plan(),
            ));
        }
        model.document.sync_proposal();
        model.reveal_example();
        model.expire_form_draft();
        model.sync_fleet();
        model.sync_alone();
        model.sync_view_inputs(&self);
        Rc::new(model)
    }
}
