//! Updates in the web app give the same clusters as the CLI.

use std::rc::Rc;

use headroom_import::{Content, DecodedInput, File, InventoryCache, Options, decode_files};
use headroom_model::model::Plan;
use test_support::fleet_steps::{Step, edit, steps, updated};
use test_support::oracle;

use crate::example;
use crate::requests::fleet::{Export, TWO_CLUSTERS};
use crate::requests::run_sync;
use crate::requests::update::FindUpdates;
use crate::shared::Shared;
use crate::state::update::{PendingUpdate, UpdateInput};
use crate::state::{Action, Edit, FleetAction, FleetState, Model, ViewState};

fn read(text: &str) -> Export {
    let file = File { name: String::new(), content: Content::Bytes(text.into()) };
    let Ok(DecodedInput::Sources(sources)) = decode_files(vec![file]) else { panic!("{text}") };
    InventoryCache::new(sources).open_each_for_update(&Options::default()).unwrap().into()
}

/// Imports an export, and accepts the update or else adds its clusters.
fn import(model: &mut Model, text: &str) {
    let input = read(text);
    let fleet = FleetState::new(input.clone(), "the export", None);
    let open = model.own_clusters();
    let in_fleet =
        model.clusters.iter().flat_map(FleetState::plans_by_id).map(|(id, _)| id).collect();
    let request = FindUpdates {
        in_fleet,
        input,
        open,
        saved: Vec::new(),
        is_requested: false,
        separate: Vec::new(),
    };
    let updates = run_sync(request.clone(), model.plan());
    if updates.clusters.is_empty() {
        return model.apply(Action::Fleet(FleetAction::Add(fleet)));
    }
    let (input, request) = (UpdateInput::Fleet(Box::new(fleet)), Shared::new(request));
    let pending = PendingUpdate { source_name: "the export".to_owned(), input, request, updates };
    model.apply(Action::ApplyUpdate(Rc::new(pending)));
}

/// The position and the plan of each cluster of the fleet, ordered by name.
fn fleet_plans(model: &Model) -> (Vec<usize>, Vec<Plan>) {
    let entries = &model.clusters.as_ref().unwrap().entries;
    let mut plans: Vec<_> =
        entries.iter().map(|entry| Plan::clone(entry.plan.as_ref().unwrap())).enumerate().collect();
    plans.sort_by_key(|(_, plan)| plan.name.clone());
    plans.into_iter().unzip()
}

fn new_model() -> Model {
    Model::new(Rc::new(example::plan()), Rc::default(), 0)
}

#[test]
fn random_sequences_give_the_clusters_of_the_cli() {
    let mut imports = 0;
    for seed in oracle::quarter(oracle::cases(160)) {
        let ((first, steps), mut model) = (steps(seed), new_model());
        import(&mut model, &first);
        for (number, step) in steps.into_iter().enumerate() {
            let (positions, mut expected) = fleet_plans(&model);
            match step {
                Step::Edit { cluster, choice } => {
                    let cluster = cluster % expected.len();
                    edit(&mut expected[cluster], choice);
                    model.apply(Action::Fleet(FleetAction::Open(
                        positions[cluster],
                        ViewState::default(),
                    )));
                    model.apply(Action::Edit(Edit::Replace(Rc::new(expected[cluster].clone()))));
                }
                Step::Import { text, .. } => {
                    let Some(plans) = updated(&expected, &text) else { continue };
                    expected = plans;
                    import(&mut model, &text);
                    imports += 1;
                }
            }
            assert_eq!(fleet_plans(&model).1, expected, "seed {seed}, step {number}");
        }
    }
    assert!(imports >= 40, "{imports} imports");
}

#[test]
fn a_single_plan_joins_the_fleet_with_its_settings_and_follows_its_updates() {
    let (first, _) = steps(0);
    let mut plans = updated(&[], &first).unwrap();
    edit(&mut plans[0], 0);
    let mut model = new_model();
    model.apply(Action::open(plans[0].clone(), "a file"));
    let id = model.document().id.clone();
    import(&mut model, &first);
    assert_eq!(fleet_plans(&model).1, plans);
    import(&mut model, &first.replace(",24,", ",32,"));
    let later = fleet_plans(&model).1;
    assert!(later.len() == plans.len() && later[0] != plans[0]);
    assert_eq!(**model.find_plan(&id).unwrap(), later[0]);
}

#[test]
fn an_update_becomes_the_source_and_only_the_users_changes_count_as_edits() {
    let mut model = new_model();
    let earlier = FleetState::new(read(TWO_CLUSTERS), "June", None);
    model.apply(Action::Fleet(FleetAction::Import(earlier)));
    model.apply(Action::Fleet(FleetAction::Open(0, ViewState::default())));
    let mut edited = Plan::clone(model.plan());
    edited.policy.tolerate = Some(0);
    model.apply(Action::Edit(Edit::Replace(Rc::new(edited))));

    let later = TWO_CLUSTERS.replace(",40,", ",24,");
    let only_b = Vec::from_iter(later.lines().filter(|line| !line.starts_with("A,"))).join("\n");
    for (text, source) in [(only_b, "June, the export"), (later, "the export")] {
        import(&mut model, &text);
        let fleet = model.clusters.as_ref().unwrap();
        assert_eq!(&*fleet.source_name, source);
        assert_eq!([0, 1].map(|index| fleet.entries[index].is_edited()), [true, false]);
    }
}
