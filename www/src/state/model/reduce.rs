//! The reducer, which applies an action to the model.

use std::rc::Rc;

use yew::Reducible;

use super::Model;
use crate::plan::route_of;
use crate::state::rows::follow_hosts;
use crate::state::{Action, Notice, Offer, Origin};

impl Reducible for Model {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut model = (*self).clone();
        let is_not_typed = match &action {
            Action::Edit(edit) => edit.typing().is_none(),
            Action::Undo | Action::Redo => true,
            Action::Merge(id, _) => *id == self.document.id,
            _ => false,
        };
        if is_not_typed {
            model.epoch += 1;
            model.is_typing = false;
            model.aim = None;
        }
        let is_edit = matches!(action, Action::Edit(_) | Action::Merge(..) | Action::Undo);
        match action {
            Action::Edit(edit) => model.edit(&edit),
            Action::Apply(change) => model.preview(change),
            Action::Proposal(action) => model.reduce_proposal(action),
            Action::EndTyping => {
                model.document.history.end_typing();
                model.is_typing = false;
            }
            Action::Undo => model.undo(),
            Action::Redo => model.redo(),
            Action::Open(plan, notice) => {
                model.open(plan);
                model.notify(notice);
            }
            Action::OpenTexts(texts, what) => model.importing = Some((texts, what)),
            Action::EndImport => model.importing = None,
            Action::Fleet(action) => model.change_fleet(action),
            Action::OpenLink(Ok(plan)) => model.open_link(plan, None),
            Action::Linked(id, link) => {
                let document = model.document_mut(&id);
                if let Some(document) = document.filter(|one| one.origin == Origin::Shared) {
                    document.link = Some(link);
                }
            }
            Action::Visit(visit) => model.visit(*visit),
            Action::DismissWarning => model.warning = None,
            Action::Unreadable(refusal) => {
                model.has_unreadable = true;
                model.notify(Notice::unreadable(&refusal));
            }
            Action::Saved => Rc::make_mut(&mut model.notices)
                .retain(|notice| notice.offer != Some(Offer::Download)),
            Action::Deleted(id) => model.remove(&id),
            Action::OpenLink(Err(refusal)) => model.notify(Notice::refused(&refusal)),
            Action::KeepCopy => model.keep_copy(),
            Action::BackToMine => model.back_to_mine(),
            Action::Forget => model.forget(),
            Action::Notify(notice) => model.notify(notice),
            Action::RestoreRemarks(remarks) => model.document.history.set_remarks(Some(remarks)),
            Action::Dismiss(at) => {
                if at < model.notices.len() {
                    Rc::make_mut(&mut model.notices).remove(at);
                }
            }
            Action::Answered(plan, report) => model.answer(plan, report),
            Action::GaveUp(plan) => {
                model.given_up = Some(plan);
                if model.is_given_up() {
                    model.notify(Notice::failure(
                        "The calculation failed after this change. Undo it, or reload the page.",
                    ));
                }
            }
            Action::Counting(failures) => model.counting = failures,
            Action::Fail(host) => {
                let mut failed = model.look.failed.clone();
                match failed.iter().position(|known| *known == host) {
                    Some(position) => drop(failed.remove(position)),
                    None => failed.push(host),
                }
                model.fail(failed);
            }
            Action::FailOnly(hosts) => model.fail(hosts),
            Action::Look(look) => model.look_at(look),
            Action::Aim(field) => {
                model.look = model.look.with_view(route_of(field));
                model.aim = Some((field, model.aim.map_or(0, |(_, times)| times + 1)));
            }
            Action::ShowPlanned(is_planned) => {
                model.is_planned = is_planned;
                model.fail(model.look.failed.clone());
            }
            Action::Simulated(simulated) => model.simulated = simulated,
            Action::Merge(id, plan) => model.merge(&id, plan),
        }
        let is_same_plan = self.document.id == model.document.id;
        if is_same_plan && !model.look.failed.is_empty() && self.plan().hosts != model.plan().hosts
        {
            model.fail(follow_hosts(&model.look.failed, self.plan(), model.plan()));
        }
        if is_edit {
            model.report_closed_preview(&self);
        }
        model.reveal_example();
        model.follow_cluster();
        model.follow_inputs(&self);
        Rc::new(model)
    }
}
