//! The model from which all views render.
//!
//! Workers assess plans asynchronously, so the model has three plans that can differ. An edit
//! changes `plan()` immediately. When its report arrives, that plan becomes `last_assessed` and, if
//! it is valid, `displayed`. They are compared by `Rc` pointer. A report without `answers` means
//! that the plan has errors.
//!
//! A *document* is a plan with its ID, proposal and undo history. A *fleet* is a set of imported
//! clusters. Text that cannot be parsed stays in `invalid_inputs` and never enters the plan.

mod deciding;
mod documents;
mod fleet;
mod form;
mod navigation;
mod proposing;
mod reduce;
mod updating;

use std::rc::Rc;

use super::fleet::FixSearch;
use super::update::PendingUpdate;
use headroom_model::base::sorting::sort_by;
use headroom_model::edit::record_entries;
use headroom_model::model::Plan;
use js_sys::Array;

use super::form_draft::FormDraft;
use super::history::History;
use super::import_warnings::ImportWarnings;
use super::messages::{InputWarning, InvalidInput, Messages};
use super::place::id_from;
use super::rows::remap_field;
use super::sizing::{drop_copied_targets, is_only_sizing};
use super::{
    AddressWarning, Document, Edit, Field, FleetState, LastInputs, Notice, NoticeButton, Origin,
    Tone, ViewState, ViewSubject,
};
use crate::report::{Report, ReportAnswers};
use crate::routes;

/// The complete application state of one browser tab.
#[derive(Debug, Clone)]
pub struct Model {
    /// The open plan.
    document: Document,
    /// The other plans that were opened in this tab, the most recent last.
    other_documents: Vec<Rc<Document>>,
    /// The example plan, which is used while no other plan is open.
    example: Rc<Plan>,
    /// The counter for plan and fleet IDs. Each tab starts it at a random number.
    last_id: u64,
    /// Typed text that could not be parsed, with at most one entry per input.
    invalid_inputs: Vec<InvalidInput>,
    /// The texts of the cluster form, once it has edited the open plan.
    form_draft: Option<FormDraft>,
    /// Warnings about ambiguous values, with at most one per input.
    input_warnings: Vec<InputWarning>,
    /// The most recently assessed plan and its report, which may have errors.
    last_assessed: AssessedPlan,
    /// The plan and report that the views show. While the open plan has errors, this stays at its
    /// last valid state, if it has had one.
    displayed: AssessedPlan,
    /// The last report with an overview before the displayed one. The overview shows it as outdated
    /// until a newer one arrives.
    earlier_overview: Option<Rc<Report>>,
    /// The report for the example in the form of a new cluster.
    pub starter: Option<Rc<Report>>,
    /// The plan that the workers failed to assess.
    failed_plan: Option<Rc<Plan>>,
    /// Whether a different plan was opened after the last assessment. The next report then replaces
    /// `displayed` even if it has errors.
    is_newly_opened: bool,
    /// Whether the user is typing, in which case the assessment can be deferred.
    pub is_typing: bool,
    /// The validation messages of the inputs.
    pub messages: Rc<Messages>,
    /// The open view, its parameters and the simulated failures.
    pub view_state: ViewState,
    /// The field that a link or search last targeted, with a counter that makes repeated requests
    /// distinct. Navigation and edits other than typing clear it.
    pub focus_target: Option<(Field, u32)>,
    /// The files or texts being imported, and the name of their source for messages.
    pub importing: Option<(Array, String)>,
    /// Counts the changes of those sources. Each one starts the reading again.
    pub import_count: u32,
    /// The update that waits for the user's decision.
    pub update: Option<Rc<PendingUpdate>>,
    /// The open fleet, from the last export with multiple clusters.
    pub clusters: Option<FleetState>,
    /// The open plan with the results for its client report, while that is shown. It is never stored.
    alone: Option<FleetState>,
    /// The state before an update of several clusters, while that is the latest action.
    before_update: Option<Rc<updating::BeforeUpdate>>,
    /// The text of a proposal from the URL, until a worker has decoded it.
    pub encoded_proposal: Option<String>,
    /// The notifications, newest last.
    pub notices: Rc<Vec<Notice>>,
    /// Whether a saved plan could not be read.
    has_unreadable: bool,
    /// Why the view may differ from what the sender of the URL saw.
    pub address_warning: Option<AddressWarning>,
    /// The last inputs of each view.
    pub last_inputs: Rc<LastInputs>,
    /// Incremented when the plan changes other than by typing, so that inputs discard their draft
    /// text.
    pub epoch: u32,
    /// The number of URLs that have been opened.
    pub visit_count: u32,
    /// The number of times that the user has repeated failed calculations.
    pub retry_count: u32,
    /// The clusters of the fleet for which a worker has failed.
    failed_clusters: Vec<Rc<Plan>>,
}

/// A plan and its report.
#[derive(Debug, Clone)]
struct AssessedPlan {
    plan: Rc<Plan>,
    report: Rc<Report>,
}

/// Whether the displayed results match the open plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Freshness {
    /// The results describe the open plan.
    Current,
    /// The results predate the last change, and new ones are being calculated.
    Pending,
    /// The plan or an input has errors, so the results describe the last valid plan.
    Outdated,
    /// The results predate the last change, and the workers failed to assess the new plan.
    Failed,
}

impl Model {
    /// The state of a first visit with this example. `seed` makes the IDs of the tab unique.
    pub fn new(plan: Rc<Plan>, report: Rc<Report>, seed: u64) -> Model {
        let mut model = Model {
            document: Document::new(id_from(seed), Origin::Blank, plan.clone()),
            other_documents: Vec::new(),
            example: plan.clone(),
            last_id: seed,
            invalid_inputs: Vec::new(),
            form_draft: None,
            input_warnings: Vec::new(),
            last_assessed: AssessedPlan { plan: plan.clone(), report: report.clone() },
            displayed: AssessedPlan { plan, report },
            earlier_overview: None,
            starter: None,
            failed_plan: None,
            is_newly_opened: false,
            is_typing: false,
            messages: Rc::default(),
            view_state: ViewState::default(),
            focus_target: None,
            importing: None,
            import_count: 0,
            update: None,
            clusters: None,
            alone: None,
            before_update: None,
            encoded_proposal: None,
            notices: Rc::default(),
            has_unreadable: false,
            address_warning: None,
            last_inputs: Rc::default(),
            visit_count: 0,
            retry_count: 0,
            failed_clusters: Vec::new(),
            epoch: 0,
        };
        model.refresh_messages();
        model
    }

    /// The open view. Without a known key it is the overview, the fleet or the start page.
    pub(crate) fn route(&self) -> &'static routes::Route {
        let is_known = !self.is_unknown_address();
        let default_view = if self.has_cluster() {
            if is_only_sizing(self.plan()) { "size" } else { "overview" }
        } else if is_known && self.clusters.is_some() {
            "clusters"
        } else {
            "new"
        };
        let route = routes::find(&self.view_state.view).filter(|_| is_known);
        let route = route.or_else(|| routes::find(default_view));
        route.unwrap_or(&routes::ROUTES[0])
    }

    /// The data that the current view describes. For the sizing view, this depends on its
    /// parameters.
    pub fn subject(&self) -> ViewSubject {
        let Some(route) = routes::find(&self.view_state.view).filter(|route| !route.needs_cluster)
        else {
            return ViewSubject::Plan;
        };
        let param = |name| self.view_state.params.iter().find(|(key, _)| key == name);
        // `vms` names the source of the VMs to size. Without it, the source is inferred, as in
        // `SizingInputs::from_params`.
        match (route.key, param("vms").map(|(_, value)| value.as_str())) {
            ("clusters", _) | ("size", Some("fleet")) => ViewSubject::Fleet,
            ("size", _)
                if param("onto").is_some_and(|(_, hosts)| hosts.parse::<usize>().is_ok()) =>
            {
                ViewSubject::Fleet
            }
            ("size", Some("cluster")) => ViewSubject::Plan,
            ("size", None)
                if self.view_state.params.is_empty()
                    && !self.has_cluster()
                    && self.clusters.is_some() =>
            {
                ViewSubject::Fleet
            }
            ("size", None) if param("option").is_some() => {
                let mut values = self.view_state.params.iter().map(|(_, value)| value);
                let uses_plan = values.any(|option| option.starts_with("vms=cluster"));
                if uses_plan { ViewSubject::Plan } else { ViewSubject::Inputs }
            }
            ("size", None) if param("rows").is_none() => ViewSubject::Plan,
            _ => ViewSubject::Inputs,
        }
    }

    /// Shows the example if the view needs a cluster and none is open.
    pub(super) fn reveal_example(&mut self) {
        // The form of a new cluster has an example of its own.
        let has_failure = !self.view_state.failed.is_empty() && self.view_state.view != "new";
        let refers_to_plan = has_failure || self.view_state.param("vms") == Some("cluster");
        if !self.has_cluster()
            && (self.route().needs_cluster || refers_to_plan && !self.is_unknown_address())
        {
            self.document.origin = Origin::Example;
        }
    }

    /// The plan as the form shows it.
    pub fn plan(&self) -> &Rc<Plan> {
        self.document.history.plan()
    }

    /// The plan that the displayed results describe.
    pub fn assessed_plan(&self) -> &Rc<Plan> {
        &self.displayed.plan
    }

    /// The displayed report.
    pub fn report(&self) -> &Rc<Report> {
        &self.displayed.report
    }

    /// The displayed results, or `None` until a valid state of the open plan has been assessed.
    pub fn answers(&self) -> Option<&ReportAnswers> {
        self.report().answers.as_ref().filter(|_| !self.is_newly_opened)
    }

    /// The results that the overview shows, and whether they are older than [`Model::answers`].
    pub fn overview_answers(&self) -> Option<(&ReportAnswers, bool)> {
        let is_awaited =
            self.answers().map_or(self.is_newly_opened, |answers| answers.overview.is_none());
        match self.earlier_overview.as_ref().filter(|_| is_awaited) {
            Some(earlier) => Some((earlier.answers.as_ref()?, true)),
            None => Some((self.answers()?, false)),
        }
    }

    /// Marks the plan as not assessed yet.
    pub(super) fn discard_report(&mut self) {
        self.last_assessed.plan = Rc::new(Plan::clone(self.plan()));
        self.is_newly_opened = true;
    }

    /// Whether a worker failed to assess what the current view describes.
    pub fn has_worker_failed(&self) -> bool {
        match self.subject() {
            ViewSubject::Plan => self.has_assessment_failed(),
            ViewSubject::Fleet => !self.failed_clusters.is_empty(),
            ViewSubject::Inputs => false,
        }
    }

    /// Discards the failures of workers, so that their requests are sent again.
    fn retry(&mut self) {
        self.retry_count += 1;
        self.failed_plan = None;
        self.document.proposal.clear_failure();
        for plan in std::mem::take(&mut self.failed_clusters) {
            let mut fleets = self.alone.iter_mut().chain(&mut self.clusters);
            if let Some(entry) = fleets.find_map(|fleet| fleet.entry_for_plan_mut(&plan)) {
                (entry.rating, entry.advice) = (None, FixSearch::Pending);
            }
        }
    }

    /// Whether the open plan has no report yet.
    pub fn needs_assessment(&self) -> bool {
        self.is_newly_opened || !Rc::ptr_eq(&self.last_assessed.plan, self.plan())
    }

    /// Whether the workers failed to assess the open plan.
    pub fn has_assessment_failed(&self) -> bool {
        let failed_plan = self.failed_plan.as_ref();
        failed_plan.is_some_and(|plan| Rc::ptr_eq(plan, self.plan()))
    }

    /// Whether the displayed results match the open plan.
    pub fn freshness(&self) -> Freshness {
        if !self.invalid_inputs.is_empty()
            || self.has_form_errors()
            || self.last_assessed.report.answers.is_none()
        {
            Freshness::Outdated
        } else if self.has_assessment_failed() {
            Freshness::Failed
        } else if self.needs_assessment() {
            Freshness::Pending
        } else {
            Freshness::Current
        }
    }

    /// The problems of the most recently assessed plan.
    pub fn problems(&self) -> &[crate::report::ProblemText] {
        &self.last_assessed.report.problems
    }

    /// The warnings and assumptions of the import that the plan came from.
    pub fn import_warnings(&self) -> Option<&ImportWarnings> {
        self.document.history.import_warnings()
    }

    /// The inputs with invalid text, most recently typed last.
    pub fn invalid_inputs(&self) -> &[InvalidInput] {
        &self.invalid_inputs
    }

    /// Whether there is a step to undo.
    pub fn can_undo(&self) -> bool {
        self.document.history.can_undo()
            || self.document.proposal.can_undo()
            || !self.invalid_inputs.is_empty()
            || self.has_form_errors()
            || self.before_update.is_some()
    }

    /// Whether there is a step to redo.
    pub fn can_redo(&self) -> bool {
        self.document.history.can_redo() || self.document.proposal.can_redo()
    }

    /// Applies an edit and records it for undo. A failed edit leaves the plan unchanged and shows
    /// an error.
    fn edit(&mut self, edit: &Edit) {
        let mut plan = (**self.plan()).clone();
        match edit.apply(&mut plan) {
            Err(cause) => {
                if let Edit::Text(field, text) = edit {
                    self.record_invalid_input(*field, text, cause);
                } else {
                    self.notify(Notice::unchanged(&cause));
                }
            }
            Ok(()) => {
                drop_copied_targets(self.plan(), &mut plan);
                if !matches!(edit, Edit::Replace(_)) {
                    record_entries(
                        self.document.history.before_step(edit.typed_field()),
                        &mut plan,
                    );
                }
                self.update_input_state(edit, &plan);
                if plan != **self.plan() {
                    let before = self.plan().clone();
                    self.document.history.push(Rc::new(plan), edit.typed_field());
                    // `update_input_state` has handled typing and known row shifts. Any other edit,
                    // such as a replacement, may also have moved rows.
                    if edit.row_shift().is_none() && !matches!(edit, Edit::Text(..)) {
                        self.remap_invalid_inputs(&before);
                    }
                    self.is_typing = edit.typed_field().is_some();
                    self.mark_edited();
                    self.document.proposal.clear_redo();
                    let notice = match edit {
                        Edit::Paste(paste) => {
                            Notice::replaced_rows(paste.replaced_names(&before, self.plan()))
                        }
                        _ => {
                            edit.typed_field().and_then(|_| Notice::converted(&before, self.plan()))
                        }
                    };
                    if let Some(notice) = notice {
                        self.notify(notice);
                    }
                }
                self.refresh_messages();
            }
        }
    }

    /// Keeps invalid text outside the plan, so that its input can still display it.
    fn record_invalid_input(&mut self, field: Field, text: &str, cause: String) {
        self.revert_typing(field);
        let step_count = self.document.history.step_count();
        self.invalid_inputs.retain(|input| input.field != field);
        self.invalid_inputs.push(InvalidInput { field, text: text.to_owned(), cause, step_count });
        self.refresh_messages();
    }

    /// Restores the value that a field had before the current run of keystrokes.
    fn revert_typing(&mut self, field: Field) {
        if self.document.history.is_typing(field) {
            self.document.history.discard_step();
        }
    }

    /// Updates the invalid inputs and input warnings after a successful edit that produced `plan`.
    fn update_input_state(&mut self, edit: &Edit, plan: &Plan) {
        if let Edit::Text(field, text) = edit {
            self.invalid_inputs.retain(|input| input.field != *field);
            self.input_warnings.retain(|warning| warning.field != *field);
            self.input_warnings.extend(field.ambiguity_warning(text).map(|cause| InputWarning {
                field: *field,
                cause,
                displayed_text: field.display_value(plan).text,
            }));
        }
        if let Some(shift) = edit.row_shift() {
            let remap = |field: &mut Field| match shift.remap(*field) {
                Some(shifted) => {
                    *field = shifted;
                    true
                }
                None => false,
            };
            self.invalid_inputs.retain_mut(|input| remap(&mut input.field));
            self.input_warnings.retain_mut(|warning| remap(&mut warning.field));
        }
    }

    /// Records an edit by the user. The plan becomes their own, unless it is shared.
    fn mark_edited(&mut self) {
        if self.document.origin == Origin::Example {
            self.document.link = None;
        }
        if !self.is_shared() {
            self.document.origin = Origin::Own;
        }
        self.expire_notices();
    }

    /// Clears the state that belongs to the previous plan, after a different plan is opened.
    fn reset_plan_state(&mut self) {
        self.invalid_inputs.clear();
        self.form_draft = None;
        self.input_warnings.clear();
        self.expire_notices();
        self.view_state.failed.clear();

        self.is_typing = false;
        self.is_newly_opened = !Rc::ptr_eq(&self.last_assessed.plan, self.plan());
        self.earlier_overview = None;
        self.epoch += 1;
        self.focus_target = None;
        self.refresh_messages();
    }

    /// Stores a worker's report, if it is about the open plan or the displayed one.
    fn set_report(&mut self, plan: Rc<Plan>, mut report: Rc<Report>) {
        // A final report is streamed only once while its plan is displayed. It must therefore
        // outlast an edit with errors, and the provisional report that follows Undo.
        if Rc::ptr_eq(&plan, &self.displayed.plan) && self.answers().is_some() {
            if report.is_provisional
                || report.awaits_larger_headroom() && self.displayed.report.overview().is_some()
            {
                report = self.displayed.report.clone();
            }
            self.displayed.report = report.clone();
        }
        if !Rc::ptr_eq(&plan, self.plan()) {
            return;
        }
        self.last_assessed = AssessedPlan { plan, report };
        self.failed_plan = None;
        let is_newly_opened = std::mem::take(&mut self.is_newly_opened);
        if is_newly_opened
            || self.last_assessed.report.answers.is_some()
            || self.displayed.report.answers.is_none()
        {
            let earlier = std::mem::replace(&mut self.displayed, self.last_assessed.clone()).report;
            if !is_newly_opened {
                self.end_needless_preview(&earlier);
            }
            if !is_newly_opened && earlier.overview().is_some() {
                self.earlier_overview = Some(earlier);
            }
        }
        self.refresh_messages();
    }

    fn refresh_messages(&mut self) {
        // Drop warnings about values that have since changed, for example through undo.
        let plan = self.plan().clone();
        self.input_warnings
            .retain(|warning| warning.field.display_value(&plan).text == warning.displayed_text);
        self.messages =
            Rc::new(Messages::new(&self.invalid_inputs, &self.input_warnings, self.problems()));
    }

    /// Undoes the most recent action. Invalid text counts as one action. It never leaves the open plan.
    fn undo(&mut self) {
        // A confirmation would describe the step that is undone.
        let confirms =
            |notice: &Notice| notice.is_transient() || notice.button == Some(NoticeButton::Undo);
        Rc::make_mut(&mut self.notices).retain(|notice| !confirms(notice));
        if let Some(before) = self.before_update.take() {
            return self.undo_update(&before);
        }
        if self.form_draft.take_if(|draft| draft.has_errors()).is_some() {
            return;
        }
        let steps = self.document.history.step_count();
        // Invalid text is the latest action if no step was recorded after it.
        if self.invalid_inputs.pop_if(|input| input.step_count >= steps).is_some() {
            return self.refresh_messages();
        }
        if self.document.proposal.can_undo() {
            self.document.proposal.undo();
            self.expire_notices();
        } else {
            self.move_in_history(History::undo);
        }
        self.refresh_messages();
    }

    /// Undoes what a notice confirms. In a plan without edits, that is its opening.
    fn undo_notice(&mut self) {
        if self.can_undo() { self.undo() } else { self.return_to_previous() }
    }

    fn redo(&mut self) {
        if self.document.proposal.can_redo() {
            self.document.proposal.redo();
        } else {
            self.move_in_history(History::redo);
        }
        self.refresh_messages();
    }

    /// Goes a step back or forward, if there is one.
    fn move_in_history(&mut self, undo_or_redo: fn(&mut History) -> bool) {
        let before = self.plan().clone();
        if undo_or_redo(&mut self.document.history) {
            self.remap_invalid_inputs(&before);
            self.mark_edited();
        }
    }

    /// Moves each invalid input to the new index of its row, or drops it if the row was removed.
    fn remap_invalid_inputs(&mut self, before: &Plan) {
        let after = self.plan().clone();
        let remap = |input: &mut InvalidInput| match remap_field(input.field, before, &after) {
            Some(field) => {
                input.field = field;
                true
            }
            None => false,
        };
        self.invalid_inputs.retain_mut(remap);
    }

    /// Removes the errors of earlier attempts.
    fn expire_failures(&mut self) {
        let is_stale_failure =
            |notice: &Notice| notice.tone == Tone::Failure && notice.button.is_none();
        if self.notices.iter().any(is_stale_failure) {
            Rc::make_mut(&mut self.notices).retain(|notice| !is_stale_failure(notice));
        }
    }

    /// Removes stale errors and Undo buttons from the notices. After another change, such a button
    /// would undo the wrong step.
    fn expire_notices(&mut self) {
        self.before_update = None;
        self.expire_failures();
        let offers_undo = |notice: &Notice| notice.button == Some(NoticeButton::Undo);
        if self.notices.iter().any(offers_undo) {
            let notices = Rc::make_mut(&mut self.notices).iter_mut();
            for notice in notices.filter(|notice| offers_undo(notice)) {
                notice.button = None;
            }
        }
    }

    /// Adds a notice, and moves its import warnings to the plan's history.
    ///
    /// Only the newest notice is shown. It replaces transient notices, while the others remain
    /// queued behind it.
    pub(super) fn notify(&mut self, mut notice: Notice) {
        if let Some(new_warnings) = notice.import_warnings.take() {
            let mut warnings =
                self.import_warnings().map_or_else(Vec::new, |warnings| warnings.to_vec());
            warnings.retain(|warning| !new_warnings.contains(warning));
            warnings.extend(new_warnings);
            self.document.history.set_import_warnings(Some(Rc::new(warnings)));
        }
        let notices = Rc::make_mut(&mut self.notices);
        notices.retain(|existing| !existing.is_transient() && *existing != notice);
        notices.push(notice);
    }

    /// Sets the hosts whose failure is simulated.
    fn set_failed_hosts(&mut self, mut failed: Vec<u32>) {
        sort_by(&mut failed, Ord::cmp);
        failed.dedup();

        self.view_state.failed = failed;
    }
}
