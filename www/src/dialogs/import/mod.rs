//! Imports files or pasted text. A separate worker reads them.
//!
//! Plans, links and exports with several clusters open immediately. Other tables change the plan
//! only after the user confirms a preview.
//!
//! The stages are `read_files`, `refresh_preview` after each change of the form, `submit` and
//! `finish`. All use the same worker, because the files are sent to it only once. The options
//! that the user has changed travel as URL-encoded form fields, and the importer decides the others.
//! Clusters that are imported separately form a *fleet*.

mod destination;
mod form;
pub mod matching;
mod progress;

use std::cell::RefCell;
use std::rc::Rc;

use crate::state::update::UpdateInput;
use headroom_import::Reading;
use headroom_model::model::Plan;
use headroom_model::update::Stated;
use headroom_text::report::blocks::TextSection;
use js_sys::Array;
use matching::{UpdateSearch, single_cluster};
use yew::prelude::*;

use super::versions::restore_backup;
use crate::browser::files::encode_fields;
use crate::browser::storage;
use crate::browser::worker::{Worker, WorkerResponse, prestart_pool, send_pooled};
use crate::example;
use crate::kit::Dialog;
use crate::kit::answer::AnswerBlock;
use crate::kit::dialog::close;
use crate::library::SavedItem;
use crate::requests::MainModule;
use crate::requests::fleet::{Export, ImportEachCluster};
use crate::requests::inventory::{
    CompareSlots, ImportPlan, ImportPreview, ImportProgress, ReadFiles, UpdatePreview,
};
use crate::requests::open::{OpenError, OpenResult};
use crate::shared::Shared;
use crate::state::place::Id;
use crate::state::{self, Action, FleetAction, FleetState, Model, Notice};
pub use form::finding;
use progress::ProgressBar;

/// The input of an import.
#[derive(Properties, Clone)]
pub struct ImportProps {
    /// The files and pasted texts.
    pub sources: Array,
    /// The name of the sources, for messages.
    pub source_name: String,
    /// The open plan, which may change while the files are read.
    pub plan: Rc<Plan>,
    pub revision: Option<Revision>,
    /// The plans that the import may update, with their IDs.
    pub own_clusters: Vec<(String, Shared<Plan>)>,
    /// Whether the import was started from the Update view.
    pub is_update_requested: bool,
    /// The source name of the open fleet, if there is one.
    pub open_fleet_name: Option<Rc<str>>,
    pub dispatch: Callback<Action>,
}

impl ImportProps {
    fn update_search(&self) -> UpdateSearch {
        UpdateSearch {
            source_name: self.source_name.clone(),
            own_clusters: self.own_clusters.clone(),
            is_requested: self.is_update_requested,
        }
    }
}

impl PartialEq for ImportProps {
    fn eq(&self, other: &ImportProps) -> bool {
        self.sources == other.sources
            && Rc::ptr_eq(&self.plan, &other.plan)
            && self.revision == other.revision
    }
}

/// The earlier import of the same files, whose options the user wants to change.
#[derive(Clone, PartialEq)]
pub struct Revision {
    /// The options of that import, as URL-encoded form fields.
    form: Rc<str>,
    /// The fleet that the import created.
    fleet: Id,
    /// Whether that fleet has edited clusters, versions or report settings.
    has_edits: bool,
}

/// The earlier import, if these files are the source of the fleet.
pub fn revision(model: &Model, sources: &Array) -> Option<Revision> {
    let clusters = model.clusters.as_ref()?;
    let (files, form) = clusters.source.as_ref()?;
    (files == sources).then(|| Revision {
        form: form.clone(),
        fleet: clusters.id.clone(),
        has_edits: !clusters.report_settings.is_empty()
            || clusters.entries.iter().any(|entry| entry.is_edited())
            || !storage::with_library(|library| library.versions_of(&clusters.id)).is_empty(),
    })
}

/// The details of a preview. Another worker adds the comparison of HA slots, if there is one.
#[hook]
fn use_details(preview: Option<&ImportPreview>) -> Option<Shared<Vec<AnswerBlock>>> {
    let slot_request = preview.and_then(|preview| {
        let (outcome, slots) = (preview.details.clone(), preview.slots.clone()?);
        Some(Shared::new(CompareSlots { outcome, slots }))
    });
    // The result is stored with its request, so that a newer preview does not show it.
    let completed = use_state(|| None::<(Shared<CompareSlots>, Shared<Vec<AnswerBlock>>)>);
    let setter = completed.setter();
    use_effect_with(slot_request.clone(), move |slot_request| {
        let job = slot_request.clone().map(|request| {
            send_pooled(CompareSlots::clone(&request), None, move |response| {
                if let WorkerResponse::Final(Some(outcome)) = response {
                    setter.set(Some((request.clone(), to_blocks(outcome))));
                }
            })
        });
        move || drop(job)
    });
    match &*completed {
        Some((request, details)) if Some(request) == slot_request.as_ref() => Some(details.clone()),
        _ => preview.map(|preview| to_blocks(preview.details.clone())),
    }
}

/// Converts a section without collapsing its notes, because the dialog collapses all details.
fn to_blocks(text: TextSection) -> Shared<Vec<AnswerBlock>> {
    Shared::new(text.blocks.into_iter().map(AnswerBlock::from).collect())
}

/// Reads the sources while showing a progress bar, and then shows the preview dialog if one is
/// needed.
#[component]
pub fn Import(props: &ImportProps) -> Html {
    let worker = use_memo((), |()| Worker::start());
    let preview = use_state(|| None::<Rc<ImportPreview>>);
    let details = use_details(preview.as_deref());
    let progress = use_state(|| Some(0.0));
    let pending_fleet = use_state(|| None::<FleetState>);
    let user_plan =
        use_memo(Shared(props.plan.clone()), |Shared(plan)| example::own_part(plan).map(Rc::new));
    let state = Rc::new(ImportState {
        props: props.clone(),
        user_plan: Option::clone(&user_plan),
        form: use_node_ref(),
        preview: preview.setter(),
        progress: progress.setter(),
        pending_fleet: pending_fleet.setter(),
        previewed_plan: use_mut_ref(|| props.plan.clone()),
        questions: use_mut_ref(Vec::new),
        changed: use_mut_ref(|| {
            props
                .revision
                .as_ref()
                .map_or_else(Vec::new, |revision| form::field_names(&revision.form))
        }),
        input_count: use_mut_ref(|| 0),
    });
    {
        let (state, worker) = (state.clone(), worker.clone());
        use_effect_with((), move |()| state.read_files(&worker));
    }
    let refresh = {
        let (state, worker) = (state.clone(), worker.clone());
        move || state.refresh_preview(&worker)
    };
    {
        // Refresh the preview if the open plan has changed since it was requested.
        let refresh = refresh.clone();
        let is_outdated = !Rc::ptr_eq(&state.previewed_plan.borrow(), &props.plan);
        use_effect_with(preview.is_some() && is_outdated, move |needs_refresh| {
            if *needs_refresh {
                refresh();
            }
        });
    }
    let cancel = {
        let props = props.clone();
        Callback::from(move |()| finish(&props, []))
    };
    // The choice of a destination replaces the preview and the progress bar.
    if let Some((imported, open_fleet_name)) =
        pending_fleet.as_ref().zip(props.open_fleet_name.as_ref())
    {
        let props = props.clone();
        let choose = move |choice: Option<FleetAction>| finish(&props, choice.map(Action::Fleet));
        return destination::dialog(imported, open_fleet_name, &choose.into());
    }
    let Some((current_preview, details)) = (*preview).clone().zip(details) else {
        return html! { <ProgressBar label="Reading" fraction={*progress} cancel={Some(cancel)} /> };
    };
    let onsubmit = {
        let state = state.clone();
        let imports_separately = form::imports_each_cluster(&current_preview);
        move |event: SubmitEvent| {
            event.prevent_default();
            state.submit(&worker, imports_separately);
        }
    };
    // Show the new value immediately, without waiting for the worker.
    let oninput = {
        let (state, preview) = (state.clone(), preview.clone());
        move |event: InputEvent| {
            *state.input_count.borrow_mut() += 1;
            form::add_changed(&mut state.changed.borrow_mut(), &event);
            preview.set(preview.as_ref().map(|latest| Rc::new(form::with_input(latest, &event))));
        }
    };
    let replaces_edits = form::imports_each_cluster(&current_preview)
        && props.revision.as_ref().is_some_and(|revision| revision.has_edits);
    html! {
        <Dialog title="Import this inventory?" class="import" on_close={cancel.clone()}>
            <form ref={state.form.clone()} {oninput} onchange={move |_| refresh()} {onsubmit}>
                { form::content(&current_preview, &props.source_name, &state.questions.borrow(), &details) }
                if replaces_edits {
                    <p class="soft">{ "The new import does not have your edits. The edited clusters stay under “Plans in this browser”." }</p>
                }
                <div class="dialog-buttons">
                    <ProgressBar label="Working" fraction={*progress} />
                    <button type="button" class="end" onclick={cancel.reform(|_: MouseEvent| ())}>{ "Cancel" }</button>
                    <button class="primary" disabled={!current_preview.can_import}>{ "Import" }</button>
                </div>
            </form>
        </Dialog>
    }
}

type InventoryWorker = Worker<crate::requests::InventoryModule>;

/// The state that the event handlers and worker callbacks of [`Import`] share.
///
/// The worker owns its callbacks, so it must not be a field. That cycle would keep it running after
/// the user cancels.
struct ImportState {
    props: ImportProps,
    /// The open plan without unchanged example data.
    user_plan: Option<Rc<Plan>>,
    form: NodeRef,
    preview: UseStateSetter<Option<Rc<ImportPreview>>>,
    /// The completed fraction of the running request, or `None` if no request is running.
    progress: UseStateSetter<Option<f64>>,
    /// Imported clusters, until the user chooses to add them to the open fleet or to replace it.
    pending_fleet: PendingFleetSetter,
    /// The plan that the preview is based on.
    previewed_plan: Rc<RefCell<Rc<Plan>>>,
    /// The legends of the groups that are always shown. The list only grows, so that a group stays
    /// in place after the user has filled it in.
    questions: Rc<RefCell<Vec<String>>>,
    /// The names of the fields that the user has changed.
    changed: Rc<RefCell<Vec<String>>>,
    /// Counts input events, so that a late preview does not overwrite newer input.
    input_count: Rc<RefCell<u32>>,
}

impl ImportState {
    fn changed_fields(&self) -> String {
        encode_fields(&self.form, &self.changed.borrow()).unwrap_or_default()
    }

    /// Sends the sources to the worker.
    fn read_files(self: &Rc<Self>, worker: &InventoryWorker) {
        let revision = self.props.revision.as_ref();
        // The files may update any of the user's clusters, so the readings of all apply.
        let plans = self.props.own_clusters.iter().map(|(_, plan)| &**plan);
        let readings = plans.flat_map(Reading::of_plan).map(|reading| reading.form_field());
        let request = ReadFiles {
            saved_mappings: String::from_iter(readings) + &storage::column_mappings(),
            has_user_plan: self.user_plan.is_some(),
            form: revision.map(|revision| revision.form.to_string()),
        };
        let state = self.clone();
        let on_response = move |response| match response {
            WorkerResponse::Partial(update) => state.receive(Some(update)),
            WorkerResponse::Final(update) => state.receive(update),
        };
        let sources = Some(&self.props.sources);
        worker.send_streaming(request, self.user_plan.as_ref(), sources, on_response);
    }

    /// Requests a preview for the current form and the open plan.
    fn refresh_preview(self: &Rc<Self>, worker: &InventoryWorker) {
        self.previewed_plan.replace(self.props.plan.clone());
        self.progress.set(Some(0.0));
        let request =
            UpdatePreview { form: self.changed_fields(), has_user_plan: self.user_plan.is_some() };
        let state = self.clone();
        let count_at_request = *self.input_count.borrow();
        worker.send(request, self.user_plan.as_ref(), move |update| {
            if *state.input_count.borrow() == count_at_request {
                state.receive(update);
            } else {
                state.progress.set(None);
            }
        });
    }

    /// Handles an update from the worker. `None` means that the worker failed.
    fn receive(&self, update: Option<ImportProgress>) {
        let props = &self.props;
        let open = |result: OpenResult| open_plan(props.clone(), result, None);
        match update {
            Some(ImportProgress::Reading(fraction)) => self.progress.set(Some(fraction)),
            Some(ImportProgress::Preview(preview)) => {
                if preview.separate_clusters.is_some() {
                    prestart_pool::<MainModule>();
                }
                form::add_questions(&mut self.questions.borrow_mut(), &preview);
                self.progress.set(None);
                self.preview.set(Some(Rc::from(preview)));
            }
            Some(ImportProgress::Fleet(export)) => {
                open_fleet(export, props, None, &self.pending_fleet)
            }
            Some(ImportProgress::Clusters(export)) => {
                // No dialog was needed, so the form is empty and the default options apply.
                open_fleet(export, props, Some(""), &self.pending_fleet)
            }
            Some(ImportProgress::Update(import)) => {
                open_plan(props.clone(), import.result, Some(import.stated))
            }
            Some(ImportProgress::Backup(backup)) => finish(props, [restore_backup(backup)]),
            Some(ImportProgress::Opened(result)) => open(*result),
            None => open(OpenResult::worker_failed()),
        }
    }

    /// Runs the import with the options in the form.
    fn submit(&self, worker: &InventoryWorker, imports_separately: bool) {
        self.progress.set(Some(0.0));
        let (props, form) = (self.props.clone(), self.changed_fields());
        if imports_separately {
            import_each_cluster(worker, props, form, self.pending_fleet.clone());
        } else {
            import_plan(worker, props, form, self.user_plan.as_ref());
        }
    }
}

/// Imports one plan, and opens its overview or its sizing.
fn import_plan(
    worker: &InventoryWorker,
    props: ImportProps,
    form: String,
    user_plan: Option<&Rc<Plan>>,
) {
    let has_user_plan = user_plan.is_some();
    worker.send(ImportPlan { form, has_user_plan }, user_plan, move |response| match response {
        Some(response) => {
            storage::save_column_mappings(&response.saved_mappings);
            open_plan(props, response.result, Some(response.stated));
        }
        None => open_plan(props, OpenResult::worker_failed(), None),
    });
}

/// Offers an update, or opens the plan as a new one. A link first opens as its sender saw it.
fn open_plan(props: ImportProps, result: OpenResult, stated: Option<Stated>) {
    let open = result.clone().into_action(&props.source_name);
    let Some(plan) = result.outcome.clone().ok().filter(|_| !result.is_link) else {
        return finish(&props, [open]);
    };
    // VMs without hosts have no verdict, but the sizing tells how many hosts they need.
    let view = if plan.hosts.is_empty() && !plan.vms.is_empty() { "size" } else { "overview" };
    let overview = (stated.is_some() || props.is_update_requested)
        .then(|| Action::Navigate(state::ViewState::default().with_view(view)));
    let export = single_cluster(Shared::new(plan), result.warnings.clone(), stated);
    if props.revision.is_some() {
        return finish(&props, [open].into_iter().chain(overview));
    }
    props.update_search().run(
        export,
        UpdateInput::Plan(Box::new(result)),
        move |offer| match offer {
            Some(offer) => finish(&props, [offer]),
            None => finish(&props, [open].into_iter().chain(overview)),
        },
    );
}

/// Imports every cluster separately. The open plan is unchanged.
fn import_each_cluster(
    worker: &InventoryWorker,
    props: ImportProps,
    form: String,
    set_pending_fleet: PendingFleetSetter,
) {
    worker.send(ImportEachCluster { form: form.clone() }, None, move |response| {
        match response.unwrap_or_else(|| Err(OpenError::worker_failed())) {
            Ok((export, mappings)) => {
                storage::save_column_mappings(&mappings);
                open_fleet(export, &props, Some(&form), &set_pending_fleet);
            }
            Err(refusal) => finish(&props, [Action::Notify(Notice::open_failed(&refusal))]),
        }
    });
}

type PendingFleetSetter = UseStateSetter<Option<FleetState>>;

/// Shows the fleet table, prompting first if another fleet is open. `form` has the import options,
/// unless the source is a fleet file.
fn open_fleet(
    export: Export,
    props: &ImportProps,
    form: Option<&str>,
    set_pending_fleet: &PendingFleetSetter,
) {
    if export.members.is_empty() {
        let notice = Notice::failure("The file contains no clusters.");
        return finish(props, [Action::Notify(notice)]);
    }
    let source = form.map(|form| (props.sources.clone(), form.into()));
    let clusters = FleetState::new(export.clone(), &props.source_name, source);
    if props.revision.is_none() {
        let (props, set_pending_fleet) = (props.clone(), set_pending_fleet.clone());
        return props.update_search().run(
            export,
            UpdateInput::Fleet(Box::new(clusters.clone())),
            move |offer| match offer {
                Some(offer) => finish(&props, [offer]),
                None if props.open_fleet_name.is_some() => set_pending_fleet.set(Some(clusters)),
                None => finish(&props, [Action::Fleet(FleetAction::Import(clusters))]),
            },
        );
    }
    // An import of the same files supersedes one that contains none of the user's work.
    let superseded = props.revision.as_ref().filter(|old| !old.has_edits);
    let deleted = superseded.map(|old| {
        storage::with_library(|library| library.delete(&SavedItem::Fleet(old.fleet.clone())));
        Action::Deleted(old.fleet.clone())
    });
    finish(props, [Action::Fleet(FleetAction::Import(clusters))].into_iter().chain(deleted));
}

/// Ends the import with these actions.
fn finish(props: &ImportProps, actions: impl IntoIterator<Item = Action>) {
    close();
    props.dispatch.emit(Action::EndImport);
    for action in actions {
        props.dispatch.emit(action);
    }
}
