//! Applies the edits of the cluster form to its draft.

use headroom_model::model::Plan;

use super::description::ClusterDescription;
use super::params;
use crate::shared::Shared;
use crate::state::{Action, FormDraft, Patch};

/// The content that the form shows.
pub fn content(draft: &FormDraft) -> ClusterDescription {
    let unedited = draft.plan.as_deref().filter(|_| draft.texts.is_empty());
    unedited.and_then(ClusterDescription::from_plan).unwrap_or_else(|| params::read(&draft.texts))
}

/// Whether these texts of a new cluster still describe the example.
pub fn is_example(texts: &[(String, String)]) -> bool {
    let starter = super::starter_plan();
    let is_starter = |plan| Plan { name: starter.name.clone(), ..plan } == starter;
    texts.is_empty() || params::read(texts).plan(None).is_ok_and(is_starter)
}

/// The action for a change of one field. If it completes a new cluster, `new_name` names it.
/// Only the draft can tell, because the form may not have been redrawn since the last action.
pub fn edit(patch: Patch<ClusterDescription>, new_name: fn() -> String) -> Action {
    Action::EditForm(Patch::new(move |draft| apply(draft, &patch, new_name)))
}

fn apply(draft: &mut FormDraft, patch: &Patch<ClusterDescription>, new_name: fn() -> String) {
    let mut typed = content(draft);
    if draft.texts.is_empty() {
        draft.valid_texts = params::write(&typed);
        draft.settled_texts.clone_from(&draft.valid_texts);
    }
    let untouched = typed.clone();
    patch.apply(&mut typed);
    draft.texts = params::write(&typed);
    let edits_example = draft.plan.is_none() && typed != untouched;

    let mut candidates = vec![typed];
    if draft.plan.is_some() {
        let patched = |texts| {
            let mut form = params::read(texts);
            patch.apply(&mut form);
            form
        };
        let last_valid = patched(&draft.valid_texts);
        // A difference that the patch does not overwrite is a finished edit of another field.
        if patched(&draft.settled_texts) != last_valid {
            draft.settled_texts.clone_from(&draft.valid_texts);
        }
        // A valid field is saved with the plan even while another one is invalid. An invalid one
        // returns to its settled value, because a valid prefix of its text was never meant.
        candidates.extend([last_valid, params::read(&draft.settled_texts)]);
    }
    let name = draft.plan.as_ref().map_or_else(new_name, |plan| plan.name.clone());
    for form in candidates {
        if let Ok(mut plan) = form.plan(draft.base.as_deref()) {
            let example = || Shared::new(Plan { name: name.clone(), ..super::starter_plan() });
            plan.name.clone_from(&name);
            // An empty row or column is no cluster of the user's, and so nothing to save.
            if edits_example && plan == *example() {
                return;
            }
            draft.example = edits_example.then(example);
            draft.plan = Some(Shared::new(plan));
            draft.valid_texts = params::write(&form);
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use yew::Reducible;

    use super::*;
    use crate::state::{Model, StartupInputs, ViewState, start};

    fn after(actions: impl IntoIterator<Item = Action>) -> Rc<Model> {
        let first_visit = start(&StartupInputs::for_example(Rc::default()));
        actions.into_iter().fold(Rc::new(first_visit), Model::reduce)
    }

    fn typing(change: fn(&mut ClusterDescription)) -> Action {
        edit(Patch::new(change), || "My cluster".to_owned())
    }

    #[test]
    fn edits_without_a_render_between_them_all_reach_one_plan() {
        let model = after([
            typing(|form| form.hosts[0][0] = String::new()),
            typing(|form| form.hosts[0][0] = "1".into()),
            typing(|form| form.hosts[0][0] = "12".into()),
            typing(|form| form.vms[0][0] = "10".into()),
        ]);
        assert_eq!((model.plan().host_count(), model.plan().vm_count()), (12, 28));
        assert_eq!(model.documents().filter(|document| document.is_typed()).count(), 1);
    }

    #[test]
    fn undo_returns_a_new_cluster_to_the_example_and_keeps_its_identity() {
        let edited = after([typing(|form| form.hosts[0][0] = "7".into())]);
        let undone = edited.clone().reduce(Action::Undo);
        assert_eq!((&undone.document().id, undone.plan().host_count()), (&edited.document().id, 4));
        assert!(undone.can_redo() && undone.notices.is_empty());
    }

    #[test]
    fn a_row_without_a_count_outlasts_the_view() {
        let views = ["placement", "overview"]
            .map(|view| Action::Navigate(ViewState::default().with_view(view)));
        let model = after([typing(|form| form.vms[1][0] = "0".into())].into_iter().chain(views));
        assert_eq!(content(&model.form_draft()).vms[1], ["0", "16", "4", ""]);
    }

    #[test]
    fn another_view_ends_the_undo_step() {
        let model = after([
            typing(|form| form.hosts[0][0] = "7".into()),
            Action::Navigate(ViewState::default().with_view("placement")),
            typing(|form| form.hosts[0][0] = "9".into()),
            Action::Undo,
        ]);
        assert_eq!(model.plan().host_count(), 7);
    }

    fn host_memory(text: &str) -> impl Iterator<Item = Action> {
        (1..=text.len()).map(|end| {
            let prefix = text[..end].to_owned();
            edit(
                Patch::new(move |form: &mut ClusterDescription| {
                    form.hosts[0][1].clone_from(&prefix)
                }),
                || "My cluster".to_owned(),
            )
        })
    }

    #[test]
    fn invalid_text_takes_back_its_valid_prefixes() {
        let gib = |model: &Model| model.plan().hosts[0].memory.gib().round() as u32;
        assert_eq!(gib(&after(host_memory("524288"))), 256);

        let finished = host_memory("384").chain([Action::EndTyping]);
        let model = after(finished.chain(host_memory("96q")));
        assert!(model.has_form_errors());
        assert_eq!(gib(&model), 384);
        // One undo discards the text, and the next one the finished edit.
        assert_ne!(gib(&model.reduce(Action::Undo).reduce(Action::Undo)), 384);

        let other_field = [typing(|form| form.vms[0][0] = "7".into())];
        let model = after(other_field.into_iter().chain(host_memory("96q")));
        assert_eq!((gib(&model), model.plan().vms[0].count), (256, 7));
    }

    #[test]
    fn an_invalid_field_outlasts_the_view_and_holds_back_no_other_field() {
        let model = after([
            typing(|form| form.hosts[0][0] = "5".into()),
            typing(|form| form.hosts[0][2] = "many".into()),
            typing(|form| form.vms[1][0] = "160".into()),
            Action::Navigate(ViewState::default().with_view("placement")),
        ]);
        assert!(model.has_form_errors());
        assert_eq!(content(&model.form_draft()).hosts[0][2], "many");
        assert_eq!((model.plan().hosts[0].cores, model.plan().vms[1].count), (32, 160));

        let model = model.reduce(Action::Undo);
        assert!(!model.has_form_errors());
        assert_eq!(model.plan().vms[1].count, 160);
    }
}
