//! Builds the initial model from inputs that are already parsed.

use std::rc::Rc;

use headroom_model::model::Plan;
use yew::Reducible;

use super::{Action, LastInputs, Model, ViewState};
use crate::example;
use crate::report::Report;

/// The data from which the initial model is built.
#[derive(Debug, Clone)]
pub struct StartupInputs {
    /// The example plan.
    pub plan: Rc<Plan>,
    /// Its results, if they are known.
    pub report: Rc<Report>,
    /// The report for the example in the form, if the build has calculated it.
    pub starter: Option<Rc<Report>>,
    /// The view before the URL is applied.
    pub view_state: ViewState,
    /// A random number for the IDs of new plans.
    pub seed: u64,
    /// The inputs of each view before a reload.
    pub inputs: Rc<LastInputs>,
    /// The actions that open the URL.
    pub actions: Vec<Action>,
}

impl StartupInputs {
    /// The inputs for a first visit, with only the example plan.
    pub fn for_example(report: Rc<Report>) -> StartupInputs {
        StartupInputs {
            plan: Rc::new(example::plan()),
            report,
            starter: None,
            view_state: ViewState::default(),
            seed: 0,
            inputs: Rc::default(),
            actions: Vec::new(),
        }
    }
}

/// Builds the initial model and applies the startup actions.
pub fn start(start: &StartupInputs) -> Model {
    let mut model = Model::new(start.plan.clone(), start.report.clone(), start.seed);
    if *start.report == Report::default() {
        model.discard_report();
    }
    model.starter.clone_from(&start.starter);
    model.view_state = start.view_state.clone();
    model.last_inputs = start.inputs.clone();
    model.reveal_example();
    let actions = start.actions.iter().cloned();
    Rc::unwrap_or_clone(actions.fold(Rc::new(model), Model::reduce))
}

#[cfg(test)]
mod tests {
    use test_support::wording;

    use super::*;
    use crate::requests::assess::{Assess, streamed};
    use crate::requests::open::{OpenError, PlanReadResult};
    use crate::requests::run_sync;
    use crate::state::{Edit, Field, Freshness, NoticeButton, Origin};
    use headroom_model::base::problem::Severity;
    use headroom_model::model::PlatformId;

    /// The assessed model after starting with an optional saved plan and an optional link.
    fn initial_model(saved: Option<PlanReadResult>, link: Option<PlanReadResult>) -> Model {
        let saved = saved.map(|saved| match saved {
            Ok(plan) => Action::open(Plan::clone(&plan), "a plan"),
            Err(error) => Action::Unreadable(error),
        });
        let model = start(&StartupInputs {
            actions: saved.into_iter().chain(link.map(Action::OpenLink)).collect(),
            ..StartupInputs::for_example(Rc::default())
        });
        Rc::unwrap_or_clone(assess(Rc::new(model)))
    }

    /// Assesses the open plan as a worker would, and applies the report.
    fn assess(model: Rc<Model>) -> Rc<Model> {
        let plan = model.plan().clone();
        let report = Rc::new(run_sync(Assess, &plan));
        model.reduce(Action::Assessed(plan, report))
    }

    fn user_plan() -> Rc<Plan> {
        Rc::new(Plan::empty("mine", PlatformId::Proxmox))
    }

    /// Applies the actions, assessing the plan after each one.
    fn apply_actions(model: Model, actions: impl IntoIterator<Item = Action>) -> Rc<Model> {
        let initial = Rc::new(model);
        actions.into_iter().fold(initial, |model, action| assess(model.reduce(action)))
    }

    #[test]
    fn shared_plan_leaves_the_user_plan_unchanged() {
        let model = initial_model(Some(Ok(user_plan())), Some(Ok(Rc::new(example::plan()))));
        assert!(model.is_shared() && !model.can_undo());
        assert_eq!(model.plan().vm_count(), 120);
        let returned = apply_actions(model.clone(), [Action::CloseShared]);
        assert_eq!(**returned.plan(), *user_plan());
        assert!(!returned.document().history.can_undo());
        let undone = apply_actions(model, [Action::KeepCopy("Copy".to_owned()), Action::Undo]);
        assert_eq!(undone.plan().name, "Copy");
    }

    #[test]
    fn only_the_notice_undoes_the_opening_of_a_plan() {
        let kept = apply_actions(initial_model(Some(Ok(user_plan())), None), [Action::Undo]);
        assert_eq!((kept.plan(), kept.can_undo()), (&user_plan(), false));
        let undone = kept.reduce(Action::UndoNotice);
        assert_eq!((undone.has_cluster(), undone.route().key), (false, "new"));
    }

    #[test]
    fn damaged_link_keeps_the_user_plan_open() {
        let error = OpenError {
            cause: "The link is incomplete.".to_owned(),
            action: "Copy it again.".to_owned(),
        };
        let model = initial_model(Some(Ok(user_plan())), Some(Err(error)));
        assert!(!model.is_shared());
        assert_eq!(**model.plan(), *user_plan());
        assert!(model.notices[0].text.contains("incomplete"), "{:?}", model.notices);
    }

    #[test]
    fn unreadable_plan_is_reported_and_not_replaced_by_the_example() {
        let _wording = wording::snapshot!();
        let unreadable = || OpenError {
            cause: "The text ends too early.".to_owned(),
            action: "Save it as a file.".to_owned(),
        };
        for link in [None, Some(Ok(user_plan())), Some(Err(unreadable()))] {
            let model = initial_model(Some(Err(unreadable())), link.clone());
            let notice = &model.notices[0];
            wording::record(&notice.text);
            assert_eq!(notice.button, Some(NoticeButton::Versions));
            assert_eq!(model.own_plan(), None, "{link:?}");
            let edit = Edit::Text(Field::Name, "changed".to_owned());
            let changed = apply_actions(model, [Action::Edit(edit), Action::CloseShared]);
            assert_eq!(changed.own_plan().is_none(), matches!(link, Some(Ok(_))));
        }
    }

    #[test]
    fn unsaved_edit_survives_opening_a_link() {
        let edit = Action::Edit(Edit::Text(Field::Name, "changed".to_owned()));
        let link = Action::OpenLink(Ok(user_plan()));
        let model = apply_actions(initial_model(None, None), [edit, link]);
        let own_document =
            model.documents().find(|document| document.origin == Origin::Own).unwrap();
        assert_eq!((own_document.plan().name.as_str(), &own_document.loaded), ("changed", &None));
        assert_eq!(
            apply_actions((*model).clone(), [Action::CloseShared]).document().id,
            own_document.id
        );
    }

    #[test]
    fn ambiguous_amount_has_a_warning_until_it_changes() {
        let field = Field::Host(0, "hosts[].memoryMib");
        let type_text = |text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        let model = apply_actions(initial_model(None, None), [type_text("131072")]);
        let message = model.messages.for_field(field).expect("a warning");
        assert!(
            message.severity == Severity::Warning && message.text.contains("131072 MiB"),
            "{message:?}"
        );
        assert!(model.freshness() == Freshness::Current);
        let undone = apply_actions((*model).clone(), [Action::EndTyping, Action::Undo]);
        assert_eq!(undone.messages.for_field(field), None);
        let unambiguous = apply_actions((*model).clone(), [type_text("131072 GiB")]);
        assert!(
            unambiguous
                .messages
                .for_field(field)
                .is_none_or(|message| !message.text.contains("MiB"))
        );
        let removed = apply_actions((*model).clone(), [Action::Edit(Edit::RemoveHost(0))]);
        assert_eq!(removed.messages.for_field(field), None);
    }

    #[test]
    fn invalid_input_keeps_its_text_and_the_last_results() {
        let field = Field::Host(0, "hosts[].memoryMib");
        let type_text = |text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        let model = apply_actions(initial_model(None, None), [type_text("lots")]);
        assert!(model.freshness() == Freshness::Outdated);
        assert_eq!(model.messages.invalid_text(field), Some("lots"));
        assert!(model.answers().is_some());
        let model = apply_actions((*model).clone(), [type_text("1,5 TiB")]);
        assert!(model.freshness() == Freshness::Current);
        assert_eq!(field.display_value(model.plan()).text, "1536 GiB");
        let model = apply_actions((*model).clone(), [type_text("0")]);
        assert!(model.freshness() == Freshness::Outdated && model.answers().is_some());
        assert!(model.messages.for_field(field).is_some());
    }

    #[test]
    fn invalid_text_restores_the_value_from_before_the_typing() {
        let cores = Field::Host(0, "hosts[].cores");
        let type_text = |text: &str| Action::Edit(Edit::Text(cores, text.to_owned()));
        let keystrokes =
            [type_text("48"), Action::EndTyping, type_text("6"), type_text("64"), type_text("64q")];
        let model = apply_actions(initial_model(None, None), keystrokes);
        assert_eq!(model.plan().hosts[0].cores, 48);
        assert_eq!(model.messages.invalid_text(cores), Some("64q"));
        let corrected = apply_actions((*model).clone(), [type_text("64")]);
        assert_eq!(corrected.plan().hosts[0].cores, 64);
        assert_eq!(corrected.reduce(Action::Undo).plan().hosts[0].cores, 48);
    }

    #[test]
    fn undo_reverts_the_last_input_whether_valid_or_not() {
        let (memory, cores) =
            (Field::Host(0, "hosts[].memoryMib"), Field::Host(0, "hosts[].cores"));
        let type_text = |field, text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        // “4” is valid but only a prefix of the invalid “4x”, so it leaves no step.
        let keystrokes = [type_text(memory, "4"), type_text(memory, "4x"), Action::EndTyping];
        let model = apply_actions(initial_model(None, None), keystrokes);
        let assert_unchanged = |model: &Model| {
            assert_eq!(**model.plan(), example::plan());
            assert!(model.invalid_inputs().is_empty() && !model.can_undo());
            assert!(model.freshness() == Freshness::Current);
        };
        let undone = apply_actions((*model).clone(), [Action::Undo]);
        assert_unchanged(&undone);
        assert!(!undone.can_redo());
        // A later edit of another field is undone first.
        let later_edit = [type_text(cores, "5"), Action::EndTyping, Action::Undo];
        let model = apply_actions((*model).clone(), later_edit);
        assert_eq!(model.messages.invalid_text(memory), Some("4x"));
        let undone = apply_actions((*model).clone(), [Action::Undo]);
        assert_unchanged(&undone);
        assert!(undone.can_redo());
        // Invalid text moves with its row.
        let memory_of = |vm| Field::Vm(vm, "vms[].memoryMib");
        let removed = [type_text(memory_of(1), "x"), Action::Edit(Edit::RemoveVm(0))];
        let removed = apply_actions(initial_model(None, None), removed);
        let assert_invalid_row = |model: &Model, index| {
            assert_eq!(model.invalid_inputs().len(), 1);
            assert_eq!(model.messages.invalid_text(memory_of(index)), Some("x"));
        };
        assert_invalid_row(&removed, 0);
        let undone = apply_actions((*removed).clone(), [Action::Undo]);
        assert_invalid_row(&undone, 1);
        assert_invalid_row(&apply_actions((*undone).clone(), [Action::Redo]), 0);
        let sort = Action::Edit(Edit::Patch(crate::state::Patch::new(|plan: &mut Plan| {
            plan.vms.reverse()
        })));
        let sorted = apply_actions((*undone).clone(), [sort]);
        let index_of = |model: &Model, name: &str| {
            let mut vms = model.plan().vms.iter();
            vms.position(|vm| vm.name == name).expect("the VM exists")
        };
        assert_invalid_row(&sorted, index_of(&sorted, "web01"));
        // A valid value that was completed before the invalid text survives the undo.
        let separate_edits = [type_text(memory, "4"), Action::EndTyping, type_text(memory, "x")];
        let model = apply_actions(initial_model(None, None), separate_edits);
        let model = apply_actions((*model).clone(), [Action::Undo]);
        assert!(
            model.invalid_inputs().is_empty() && memory.display_value(model.plan()).text == "4 GiB"
        );
    }

    #[test]
    fn undo_order_is_correct_after_history_is_truncated() {
        let [memory, cores] =
            ["hosts[].memoryMib", "hosts[].cores"].map(|path| Field::Host(0, path));
        let type_text = |field, text: String| Action::Edit(Edit::Text(field, text));
        let many_edits = |from: u32| {
            let values = (from..from + 300).map(|value| value.to_string());
            values.flat_map(move |value| [type_text(cores, value), Action::EndTyping])
        };
        let text = ["7", "7x"].map(|text| type_text(memory, text.to_owned()));
        let actions = many_edits(1).chain(text).chain(many_edits(400)).chain([Action::Undo]);
        let model = actions.fold(Rc::new(initial_model(None, None)), Model::reduce);
        assert_eq!(cores.display_value(model.plan()).text, "698");
        assert_eq!(model.messages.invalid_text(memory), Some("7x"));
    }

    #[test]
    fn the_final_report_outlasts_an_edit_with_errors() {
        let edit = |path, text: &str| Action::Edit(Edit::Text(Field::Host(1, path), text.into()));
        for is_final_first in [true, false] {
            let large = [edit("hosts[].count", "28"), Action::EndTyping];
            let model = apply_actions(initial_model(None, None), large);
            assert!(model.report().is_provisional && model.report().overview().is_none());
            let report = Rc::new(streamed(model.plan()).0);
            let mut actions =
                [edit("hosts[].name", "hv01"), Action::Assessed(model.plan().clone(), report)];
            if is_final_first {
                actions.reverse();
            }
            let model = actions.into_iter().fold(model, Model::reduce);
            let model = assess(model);
            assert!(
                model.freshness() == Freshness::Outdated && model.report().overview().is_some()
            );
            let model = assess(model.reduce(Action::Undo));
            assert!(model.freshness() == Freshness::Current && model.report().overview().is_some());
        }
    }

    #[test]
    fn a_plan_that_is_reopened_and_undone_before_its_report_is_assessed() {
        let edit = Action::Edit(Edit::Text(Field::Name, "renamed".to_owned()));
        let other = Action::open(Plan::clone(&user_plan()), "a plan");
        let model = Rc::new(initial_model(Some(Ok(Rc::new(example::plan()))), None));
        let model =
            [edit, other, Action::UndoNotice, Action::Undo].into_iter().fold(model, Model::reduce);
        assert!(model.needs_assessment());
        assert!(assess(model).answers().is_some());
    }

    #[test]
    fn failed_assessment_is_reported_only_for_the_current_plan() {
        let edit = Action::Edit(Edit::Text(Field::Name, "heavy".to_owned()));
        let model = Rc::new(initial_model(None, None)).reduce(edit);
        let plan = model.plan().clone();
        let model = model.reduce(Action::AssessmentFailed(plan.clone()));
        assert!(model.freshness() == Freshness::Failed && model.answers().is_some());
        assert!(model.has_worker_failed());
        assert!(model.clone().reduce(Action::Retry).freshness() == Freshness::Pending);
        let model = model.reduce(Action::Undo);
        assert!(model.freshness() == Freshness::Current && model.notices.is_empty());
        let model = model.reduce(Action::AssessmentFailed(plan.clone()));
        assert!(!model.has_worker_failed());
        // A retry may succeed.
        let model = model.reduce(Action::Redo);
        assert!(model.freshness() == Freshness::Failed);
        let report = Rc::new(run_sync(Assess, &plan));
        assert!(model.reduce(Action::Assessed(plan, report)).freshness() == Freshness::Current);
    }
}
