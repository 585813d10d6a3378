//! Reads and saves the options of the sizing.
//!
//! Options are saved with the fleet or the plan whose VMs they use, and else in the address. An
//! address may add options to the saved ones, which the next edit saves too.
//!
//! Invariant: an edit replaces only options that the view shows.

use headroom_document::limits::DOCUMENT_TEXT_BYTES;

use super::inventory::Inventory;
use super::request::{SizingInputs, VmSource};
use crate::percent::format_option;
use crate::state::{Action, Edit, FleetAction, Model, Patch, ViewState, ViewSubject};

/// The key of an option in an address, and in the settings of a fleet's report. It may repeat.
pub const OPTION_KEY: &str = "option";

/// Where options are saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Store {
    Address,
    Plan,
    Fleet,
}

impl Store {
    /// The store of the options in the open sizing.
    pub fn of_view(model: &Model) -> Store {
        match model.subject() {
            ViewSubject::Fleet if model.clusters.is_some() => Store::Fleet,
            ViewSubject::Plan if model.has_cluster() => Store::Plan,
            _ => Store::Address,
        }
    }

    /// Its options, without those of the address.
    pub fn saved(self, model: &Model) -> Vec<String> {
        match (self, &model.clusters) {
            (Store::Plan, _) => model.plan().sizing_options().to_vec(),
            (Store::Fleet, Some(fleet)) => options_in(&fleet.report_settings),
            _ => Vec::new(),
        }
    }
}

/// The options among some parameters or settings.
pub fn options_in(params: &[(String, String)]) -> Vec<String> {
    params.iter().filter(|(name, _)| name == OPTION_KEY).map(|(_, text)| text.clone()).collect()
}

/// The parameters that contain these options.
pub fn as_params(options: &[SizingInputs]) -> Vec<(String, String)> {
    options.iter().map(|option| (OPTION_KEY.to_owned(), format_option(&option.params()))).collect()
}

/// The state that opens the sizing of the fleet.
pub fn fleet_view_state() -> ViewState {
    let params = vec![("vms".to_owned(), "fleet".to_owned())];
    ViewState { params, ..ViewState::default().with_view("size") }
}

/// The options that the open sizing shows. There is at least one.
pub fn shown_options(model: &Model, inventory: &Inventory) -> Vec<SizingInputs> {
    let params = &model.view_state.params;
    let parse = |texts: Vec<String>| {
        Vec::from_iter(texts.iter().flat_map(|text| SizingInputs::from_option(text, inventory)))
    };
    let (mut options, mut added) =
        (parse(Store::of_view(model).saved(model)), parse(options_in(params)));
    let has_inputs = params.iter().any(|(name, _)| name != "vms" && name != OPTION_KEY);
    if has_inputs || options.is_empty() && added.is_empty() {
        added.extend(SizingInputs::from_params(params, inventory));
    }
    let saved = options.clone();
    options.extend(added.into_iter().filter(|option| !saved.contains(option)));
    options
}

/// An action that changes the shown options, and saves them.
pub fn edit(change: impl Fn(&mut Vec<SizingInputs>, &Inventory) + 'static) -> Action {
    Action::derive(move |model| {
        let inventory = Inventory::new(model);
        let mut options = shown_options(model, &inventory);
        change(&mut options, &inventory);
        save(model, &inventory, options)
    })
}

/// Like [`edit`], but an undo step of its own.
pub fn step(change: impl Fn(&mut Vec<SizingInputs>, &Inventory) + 'static) -> Action {
    let action = edit(change);
    Action::derive(move |_| vec![Action::EndTyping, action.clone(), Action::EndTyping])
}

fn save(model: &Model, inventory: &Inventory, mut options: Vec<SizingInputs>) -> Vec<Action> {
    let shown = Store::of_view(model);
    let uses_fleet =
        |option: &SizingInputs| option.source == VmSource::Fleet || option.hosts.is_in_fleet();
    if shown == Store::Fleet || options.iter().any(uses_fleet) {
        options.iter_mut().for_each(|option| option.refer_to_fleet(inventory));
    }
    let uses = |source| options.iter().any(|option| option.source == source);
    let store = if uses(VmSource::Cluster) && model.has_cluster() {
        Store::Plan
    } else if uses(VmSource::Fleet) && model.clusters.is_some() {
        Store::Fleet
    } else {
        shown
    };
    let mut texts = if store == shown { Vec::new() } else { store.saved(model) };
    let kept = texts.clone();
    texts.extend(options_in(&as_params(&options)).into_iter().filter(|text| !kept.contains(text)));
    let as_param = |text: String| (OPTION_KEY.to_owned(), text);
    let (params, saving) = match store {
        Store::Address => (texts.into_iter().map(as_param).collect(), None),
        Store::Plan => {
            // A plan file with a longer text would not open.
            let long = texts.extract_if(.., |text| text.len() > DOCUMENT_TEXT_BYTES).map(as_param);
            let long = long.collect();
            let patch =
                Patch::new(move |plan: &mut headroom::Plan| plan.set_sizing_options(&texts));
            (long, Some(Action::Edit(Edit::Keystroke(patch))))
        }
        Store::Fleet => {
            let patch = Patch::new(move |settings: &mut Vec<(String, String)>| {
                settings.retain(|(name, _)| name != OPTION_KEY);
                settings.extend(texts.iter().cloned().map(as_param));
            });
            (fleet_view_state().params, Some(Action::Fleet(FleetAction::EditReport(patch))))
        }
    };
    let view_state = ViewState { params, ..model.view_state.clone() };
    saving.into_iter().chain([Action::Navigate(view_state)]).collect()
}
