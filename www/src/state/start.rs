//! Builds the first state from inputs that are already parsed.

use std::rc::Rc;

use headroom::model::Plan;
use yew::Reducible;

use super::{Action, LastInputs, Look, Model, example};
use crate::report::Report;

/// The inputs of the first state.
#[derive(Debug, Clone)]
pub struct Start {
    /// The example.
    pub plan: Rc<Plan>,
    /// Its results, if they are known.
    pub report: Rc<Report>,
    /// The view before any address is followed.
    pub look: Look,
    /// A random number for the IDs of new plans.
    pub seed: u64,
    /// The inputs of each view before a reload.
    pub inputs: Rc<LastInputs>,
    /// The actions that open the address.
    pub actions: Vec<Action>,
}

impl Start {
    /// A first visit.
    pub fn of_example(report: Rc<Report>) -> Start {
        Start {
            plan: Rc::new(example::plan()),
            report,
            look: Look::default(),
            seed: 0,
            inputs: Rc::default(),
            actions: Vec::new(),
        }
    }
}

/// The first state.
pub fn start(start: &Start) -> Model {
    let mut model = Model::new(start.plan.clone(), start.report.clone(), start.seed);
    model.look = start.look.clone();
    model.inputs = start.inputs.clone();
    model.reveal_example();
    let actions = start.actions.iter().cloned();
    Rc::unwrap_or_clone(actions.fold(Rc::new(model), Model::reduce))
}

#[cfg(test)]
mod tests {
    use test_support::wording;

    use super::*;
    use crate::ask::assess::{Adopt, Assess};
    use crate::ask::at_once;
    use crate::state::open::{Read, Refusal};
    use crate::state::{Age, Edit, Field, Groups, Offer, Origin};
    use headroom::model::PlatformId;

    /// What the page begins with, answered.
    fn begin(saved: Option<Read>, link: Option<Read>) -> Model {
        let saved = saved.map(|saved| match saved {
            Ok(plan) => Action::open(Plan::clone(&plan), "a plan"),
            Err(refusal) => Action::Unreadable(refusal),
        });
        let model = start(&Start {
            actions: saved
                .into_iter()
                .chain(link.map(Action::OpenLink))
                .collect(),
            ..Start::of_example(Rc::default())
        });
        Rc::unwrap_or_clone(answered(Rc::new(model)))
    }

    /// The state after a worker has answered the plan.
    fn answered(model: Rc<Model>) -> Rc<Model> {
        let plan = model.plan().clone();
        let report = Rc::new(at_once(Assess, &plan));
        model.reduce(Action::Answered(plan, report))
    }

    fn mine() -> Rc<Plan> {
        Rc::new(Plan::empty("mine", PlatformId::Proxmox))
    }

    fn after(model: Model, actions: impl IntoIterator<Item = Action>) -> Rc<Model> {
        let begin = Rc::new(model);
        actions
            .into_iter()
            .fold(begin, |model, action| answered(model.reduce(action)))
    }

    #[test]
    fn a_shared_plan_never_touches_the_users_own() {
        let model = begin(Some(Ok(mine())), Some(Ok(Rc::new(example::plan()))));
        assert!(model.is_shared() && !model.can_undo());
        assert_eq!(model.plan().vm_count(), 120);
        let back = after(model.clone(), [Action::BackToMine]);
        assert_eq!(**back.plan(), *mine());
        assert!(!back.document().history.can_undo());
        let kept = after(model, [Action::KeepCopy, Action::Undo]);
        assert_eq!(**kept.plan(), *mine());
    }

    #[test]
    fn a_damaged_link_leaves_the_users_plan() {
        let refusal = Refusal {
            cause: "The link is incomplete.".to_owned(),
            action: "Copy it again.".to_owned(),
        };
        let model = begin(Some(Ok(mine())), Some(Err(refusal)));
        assert!(!model.is_shared());
        assert_eq!(**model.plan(), *mine());
        assert!(
            model.notices[0].text.contains("incomplete"),
            "{:?}",
            model.notices
        );
    }

    #[test]
    fn an_unreadable_plan_is_told_of_beside_a_link_and_is_not_taken_for_the_example() {
        let _wording = wording::snapshot!();
        let unreadable = || Refusal {
            cause: "The text ends too early.".to_owned(),
            action: "Save it as a file.".to_owned(),
        };
        for link in [None, Some(Ok(mine())), Some(Err(unreadable()))] {
            let model = begin(Some(Err(unreadable())), link.clone());
            let told = &model.notices[0];
            wording::record(&told.text);
            assert_eq!(told.offer, Some(Offer::Versions));
            assert_eq!(model.own_plan(), None, "{link:?}");
            let edit = Edit::Text(Field::Name, "changed".to_owned());
            let changed = after(model, [Action::Edit(edit), Action::BackToMine]);
            assert_eq!(changed.own_plan().is_none(), matches!(link, Some(Ok(_))));
        }
    }

    #[test]
    fn a_change_that_is_not_kept_yet_stays_one_while_a_link_is_shown() {
        let edit = Action::Edit(Edit::Text(Field::Name, "changed".to_owned()));
        let link = Action::OpenLink(Ok(mine()));
        let model = after(begin(None, None), [edit, link]);
        let own = model
            .documents()
            .find(|one| one.origin == Origin::Own)
            .unwrap();
        assert_eq!((own.plan().name.as_str(), &own.loaded), ("changed", &None));
        assert_eq!(
            after((*model).clone(), [Action::BackToMine]).document().id,
            own.id
        );
    }

    #[test]
    fn a_doubtful_amount_is_questioned_for_as_long_as_it_stands() {
        let field = Field::Host(0, "hosts[].memoryMib");
        let typed = |text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        let model = after(begin(None, None), [typed("131072")]);
        let beside = model.messages.beside(field).expect("a question");
        assert!(
            !beside.is_error && beside.text.contains("131072 MiB"),
            "{beside:?}"
        );
        assert!(model.age() == Age::Current);
        let undone = after((*model).clone(), [Action::EndTyping, Action::Undo]);
        assert_eq!(undone.messages.beside(field), None);
        let settled = after((*model).clone(), [typed("131072 GiB")]);
        assert!(
            settled
                .messages
                .beside(field)
                .is_none_or(|beside| !beside.text.contains("MiB"))
        );
        let moved = after((*model).clone(), [Action::Edit(Edit::RemoveHost(0))]);
        assert_eq!(moved.messages.beside(field), None);
    }

    #[test]
    fn a_text_that_is_no_value_stays_beside_its_field_and_the_last_answers_stay() {
        let field = Field::Host(0, "hosts[].memoryMib");
        let typed = |text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        let model = after(begin(None, None), [typed("lots")]);
        assert!(model.age() == Age::Outdated);
        assert_eq!(model.messages.typed(field), Some("lots"));
        assert!(model.answers().is_some());
        let model = after((*model).clone(), [typed("1,5 TiB")]);
        assert!(model.age() == Age::Current);
        assert_eq!(field.show(model.plan()).text, "1536 GiB");
        let model = after((*model).clone(), [typed("0")]);
        assert!(model.age() == Age::Outdated && model.answers().is_some());
        assert!(model.messages.beside(field).is_some());
    }

    #[test]
    fn undo_takes_back_what_was_done_last_whether_it_is_a_value_or_not() {
        let (memory, cores) = (
            Field::Host(0, "hosts[].memoryMib"),
            Field::Host(0, "hosts[].cores"),
        );
        let typed = |field, text: &str| Action::Edit(Edit::Text(field, text.to_owned()));
        // “4” is a value and “4x” is none: both are one text, and nobody has meant the first.
        let half = [typed(memory, "4"), typed(memory, "4x"), Action::EndTyping];
        let model = after(begin(None, None), half);
        let is_as_before = |model: &Model| {
            assert_eq!(**model.plan(), example::plan());
            assert!(model.typed().is_empty() && !model.can_undo());
            assert!(model.age() == Age::Current);
        };
        let undone = after((*model).clone(), [Action::Undo]);
        is_as_before(&undone);
        assert!(!undone.can_redo());
        // Something else was changed after it: that is taken back first.
        let other = [typed(cores, "5"), Action::EndTyping, Action::Undo];
        let model = after((*model).clone(), other);
        assert_eq!(model.messages.typed(memory), Some("4x"));
        let undone = after((*model).clone(), [Action::Undo]);
        is_as_before(&undone);
        assert!(undone.can_redo());
        // A text belongs to its row.
        let memory_of = |vm| Field::Vm(vm, "vms[].memoryMib");
        let removed = [typed(memory_of(1), "x"), Action::Edit(Edit::RemoveVm(0))];
        let removed = after(begin(None, None), removed);
        let is_at = |model: &Model, at| {
            assert_eq!(model.typed().len(), 1);
            assert_eq!(model.messages.typed(memory_of(at)), Some("x"));
        };
        is_at(&removed, 0);
        let undone = after((*removed).clone(), [Action::Undo]);
        is_at(&undone, 1);
        is_at(&after((*undone).clone(), [Action::Redo]), 0);
        let sort = Action::Edit(Edit::Sort(Groups::Vms, "vms[].name"));
        let sorted = after((*undone).clone(), [sort]);
        let called = |model: &Model, name: &str| {
            let mut vms = model.plan().vms.iter();
            vms.position(|vm| vm.name == name).expect("it is there")
        };
        is_at(&sorted, called(&sorted, "web01"));
        // What was a value before stays one.
        let later = [typed(memory, "4"), Action::EndTyping, typed(memory, "x")];
        let model = after(begin(None, None), later);
        let model = after((*model).clone(), [Action::Undo]);
        assert!(model.typed().is_empty() && memory.show(model.plan()).text == "4 GiB");
    }

    #[test]
    fn a_long_time_of_work_does_not_mix_up_what_was_done_last() {
        let [memory, cores] = ["hosts[].memoryMib", "hosts[].cores"].map(|of| Field::Host(0, of));
        let typed = |field, text: String| Action::Edit(Edit::Text(field, text));
        let work = |from: u32| {
            let values = (from..from + 300).map(|value| value.to_string());
            values.flat_map(move |value| [typed(cores, value), Action::EndTyping])
        };
        let text = ["7", "7x"].map(|text| typed(memory, text.to_owned()));
        let all = work(1).chain(text).chain(work(400)).chain([Action::Undo]);
        let model = all.fold(Rc::new(begin(None, None)), Model::reduce);
        assert_eq!(cores.show(model.plan()).text, "698");
        assert_eq!(model.messages.typed(memory), Some("7x"));
    }

    #[test]
    fn a_plan_that_workers_fail_to_answer_is_told_of_for_as_long_as_it_is_there() {
        let _wording = wording::snapshot!();
        let edit = Action::Edit(Edit::Text(Field::Name, "heavy".to_owned()));
        let model = Rc::new(begin(None, None)).reduce(edit);
        let plan = model.plan().clone();
        let model = model.reduce(Action::GaveUp(plan.clone()));
        assert!(model.age() == Age::GivenUp && model.answers().is_some());
        wording::record(&model.notices[0].text);
        let model = model.reduce(Action::Undo);
        assert!(model.age() == Age::Current && model.notices.is_empty());
        let model = model.reduce(Action::GaveUp(plan.clone()));
        assert!(model.notices.is_empty());
        // A worker that is asked again may answer.
        let model = model.reduce(Action::Redo);
        assert!(model.age() == Age::GivenUp);
        let report = Rc::new(at_once(Assess, &plan));
        assert!(model.reduce(Action::Answered(plan, report)).age() == Age::Current);
    }

    #[test]
    fn the_planned_placement_is_written_into_the_plan() {
        let _wording = wording::snapshot!();
        let hosts = at_once(Adopt, &example::plan()).expect("a placement");
        let model = after(begin(None, None), [Action::Edit(Edit::Place(hosts))]);
        for vm in &model.plan().vms {
            assert!((0..vm.count).all(|member| vm.current_host(member).is_some()));
        }
        let answers = model.answers().expect("no errors");
        wording::record(&answers.basis);
        wording::check(&answers.verdict.headline, &["12"]);
    }
}
