//! Reads and saves the options of the sizing.
//!
//! Options are saved with the fleet or the plan whose VMs they use. Without either, the first edit
//! makes a plan. An address may add options to the saved ones, which the next edit saves too.
//!
//! Invariant: an edit replaces only options that the view shows.

use std::rc::Rc;

use headroom_document::limits::DOCUMENT_TEXT_BYTES;
use headroom_model::model::{Plan, PlatformId, SizingInput, SizingOption, VmGroup};

use super::inventory::Inventory;
use super::request::{SizingInputs, VmSource};
use crate::browser::storage;
use crate::state::{Action, Edit, FleetAction, Model, Notice, Patch, ViewState, ViewSubject};
use crate::views::start::vm_rows;

/// The key of an option in an address, and in the settings of a fleet's report. It may repeat.
pub const OPTION_KEY: &str = "option";

/// Where options are saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Store {
    /// A plan that the first edit makes.
    NewPlan,
    Plan,
    Fleet,
}

impl Store {
    /// The store of the options in the open sizing.
    pub fn of_view(model: &Model) -> Store {
        match model.subject() {
            ViewSubject::Fleet if model.clusters.is_some() => Store::Fleet,
            ViewSubject::Plan if model.has_cluster() => Store::Plan,
            _ => Store::NewPlan,
        }
    }

    /// Its options, without those of the address.
    pub fn saved(self, model: &Model) -> Vec<SizingOption> {
        match (self, &model.clusters) {
            (Store::Plan, _) => model.plan().sizing_options.clone(),
            (Store::Fleet, Some(fleet)) => options_in(&fleet.report_settings),
            _ => Vec::new(),
        }
    }
}

/// The options among some parameters or settings.
pub fn options_in(params: &[(String, String)]) -> Vec<SizingOption> {
    params
        .iter()
        .filter(|(name, _)| name == OPTION_KEY)
        .map(|(_, text)| SizingOption::parse(text))
        .collect()
}

/// The state that opens the sizing of the fleet.
pub fn fleet_view_state() -> ViewState {
    let params = vec![("vms".to_owned(), "fleet".to_owned())];
    ViewState { params, ..ViewState::default().with_view("size") }
}

/// The options that the open sizing shows. There is at least one.
pub fn shown_options(model: &Model, inventory: &Inventory) -> Vec<SizingInputs> {
    let params = &model.view_state.params;
    let parse = |saved: Vec<SizingOption>| {
        Vec::from_iter(saved.iter().flat_map(|option| SizingInputs::from_saved(option, inventory)))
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
        let shown = shown_options(model, &inventory);
        let mut options = shown.clone();
        change(&mut options, &inventory);
        let has_errors = shown.iter().any(|option| option.url_errors.first_id().is_some());
        if options == shown && !has_errors { Vec::new() } else { save(model, &inventory, options) }
    })
}

/// An action that saves the shown options as they are.
pub fn save_shown() -> Action {
    Action::derive(|model| {
        let inventory = Inventory::new(model);
        save(model, &inventory, shown_options(model, &inventory))
    })
}

/// Like [`edit`], but an undo step of its own.
pub fn step(change: impl Fn(&mut Vec<SizingInputs>, &Inventory) + 'static) -> Action {
    as_step(edit(change))
}

fn as_step(action: Action) -> Action {
    Action::derive(move |_| vec![Action::EndTyping, action.clone(), Action::EndTyping])
}

/// Changes the option at this position, and those that share its VMs and margins.
pub fn edit_shared(
    position: usize,
    change: impl Fn(&mut SizingInputs, &Inventory) + 'static,
) -> Action {
    edit(move |options, inventory| {
        let Some(shown) = options.get(position).cloned() else { return };
        let sharing = options.iter_mut().filter(|option| option.shares_inputs_with(&shown));
        sharing.for_each(|option| change(option, inventory));
    })
}

/// Sets the target of the option at this position, and of those that share its inputs. The cluster
/// keeps its own.
pub fn set_target(position: usize, key: String) -> Action {
    let edit = edit_shared(position, move |option, inventory| {
        let is_own = key != option.default_target(inventory);
        option.set(SizingInput::Failures, if is_own { key.clone() } else { String::new() });
    });
    as_step(edit)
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
    let kept = if store == shown { Vec::new() } else { store.saved(model) };
    let as_param = |option: SizingOption| (OPTION_KEY.to_owned(), option.to_string());
    let (mut actions, mut params) = (Vec::new(), Vec::new());
    if store == Store::Fleet {
        let saved = joined(kept, &options, None);
        actions.push(Action::Fleet(FleetAction::EditReport(Patch::new(
            move |settings: &mut Vec<(String, String)>| {
                settings.retain(|(name, _)| name != OPTION_KEY);
                settings.extend(saved.iter().cloned().map(as_param));
            },
        ))));
        params = fleet_view_state().params;
    } else {
        let mut plan = Plan::clone(model.plan());
        if store == Store::NewPlan {
            // The plan opens with the options as they were, so that the edit can be undone.
            let before = shown_options(model, inventory);
            plan = empty_plan(&before[0].platform);
            write(&mut plan, Vec::new(), &before);
            let notice = Notice::note("Your sizing is saved in this browser.");
            actions.push(Action::Open(Rc::new(plan.clone()), notice));
        }
        params.extend(write(&mut plan, kept, &options).into_iter().map(as_param));
        params.extend((!params.is_empty()).then(|| ("vms".to_owned(), "cluster".to_owned())));
        actions.push(Action::Edit(Edit::Describe(Rc::new(plan))));
    }
    actions.push(Action::Navigate(ViewState { params, ..model.view_state.with_view("size") }));
    actions
}

fn empty_plan(platform: &str) -> Plan {
    let platform = PlatformId::from_key(platform).unwrap_or(PlatformId::HyperV2025);
    Plan::empty(&storage::unused_name("My sizing"), platform)
}

/// Puts the options into a plan, and their rows too if it has nothing else. Returns those with which
/// a plan file would be too long to open.
fn write(plan: &mut Plan, kept: Vec<SizingOption>, options: &[SizingInputs]) -> Vec<SizingOption> {
    let has_only_rows = vm_rows::are_whole_plan(plan);
    if has_only_rows && !options.is_empty() {
        // The example's rows become VMs of the plan only once they are edited.
        let mut own = options.iter().filter(|option| !plan.vms.is_empty() || !option.is_example());
        plan.vms = own.find_map(SizingInputs::typed_vms).unwrap_or_default();
    }
    let mut saved = joined(kept, options, has_only_rows.then_some(&plan.vms));
    let long =
        saved.extract_if(.., |option| option.to_string().len() > DOCUMENT_TEXT_BYTES).collect();
    plan.sizing_options = saved;
    long
}

/// The saved options that are kept, followed by those of `options` that they lack.
fn joined(
    kept: Vec<SizingOption>,
    options: &[SizingInputs],
    plan_vms: Option<&[VmGroup]>,
) -> Vec<SizingOption> {
    let saved = options.iter().map(|option| option.to_option(plan_vms));
    let added = Vec::from_iter(saved.filter(|option| !kept.contains(option)));
    [kept, added].concat()
}
