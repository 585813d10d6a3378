//! The model from which all views render.

mod documents;
mod fleet;
mod navigation;
mod proposing;
mod reduce;

use std::rc::Rc;

use headroom::base::sorting::sort_by;
use headroom::model::Plan;
use js_sys::Array;

use super::history::History;
use super::messages::{Doubt, Messages, Typed};
use super::place::id_from;
use super::remarks::Remarks;
use super::rows::follow_row;
use super::{
    AddressWarning, Clusters, Document, Edit, Field, LastInputs, Look, Notice, Offer, Origin,
    Proposal, Subject, Tone,
};
use crate::report::{Answered, Report, Simulated};
use crate::views::routes;

/// The whole state.
#[derive(Debug, Clone)]
pub struct Model {
    /// The open plan.
    document: Document,
    /// The other plans that were opened in this tab, the most recent last.
    others: Vec<Rc<Document>>,
    /// The plan of a first visit.
    example: Rc<Plan>,
    /// The number of the last ID. Each tab counts from a random number.
    last_id: u64,
    /// Texts that are no values, one at most for each input.
    typed: Vec<Typed>,
    /// Values that are questioned, one at most for each input.
    doubts: Vec<Doubt>,
    /// The plan that was answered last.
    answered: (Rc<Plan>, Rc<Report>),
    /// The plan that was answered last and has no errors, since a plan was opened.
    good: (Rc<Plan>, Rc<Report>),
    /// The plan that workers have failed to answer.
    given_up: Option<Rc<Plan>>,
    /// Whether another plan was opened since: nothing of the earlier one is shown any more.
    is_new: bool,
    /// Whether somebody is typing into an input: the answer can wait for the end.
    pub is_typing: bool,
    /// What stands beside the inputs.
    pub messages: Rc<Messages>,
    /// The number of failures that a worker counts.
    pub counting: Option<u32>,
    /// The view, and the hosts that a user fails.
    pub look: Look,
    /// The input that was led to last, while nothing else was done, and how often one was.
    pub aim: Option<(Field, u32)>,
    /// Whether the planned placement is looked at, not today's.
    pub is_planned: bool,
    /// What becomes of the VMs of hosts that fail; `None`: not asked, or not known yet.
    pub simulated: Option<Rc<Simulated>>,
    /// Files and texts that are being opened, and what they are called.
    pub importing: Option<(Array, String)>,
    /// The clusters of the last export with several.
    pub clusters: Option<Clusters>,
    /// The last proposed change, which may belong to an earlier plan.
    proposal: Option<Proposal>,
    /// The text of a proposal from the address, until a worker has decoded it.
    pub unread_proposal: Option<String>,
    /// Messages, newest last.
    pub notices: Rc<Vec<Notice>>,
    /// Whether a saved plan could not be read.
    has_unreadable: bool,
    /// Why the view may not be what the sender of the address saw.
    pub warning: Option<AddressWarning>,
    /// The last inputs of each view.
    pub inputs: Rc<LastInputs>,
    /// Counts changes of the plan that are not typed: a text that is being typed gives way.
    pub epoch: u32,
    /// The number of addresses that were followed.
    pub visits: u32,
}

/// How the shown answers stand to the plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Age {
    /// They are about it.
    Current,
    /// They are about the plan before the last change; those about it are on their way.
    Pending,
    /// They are about the last plan without errors.
    Outdated,
    /// They are about the plan before the last change: workers have failed to answer this one.
    GivenUp,
}

impl Model {
    /// The state of a first visit with this example. `seed` makes the IDs of the tab unique.
    pub fn new(plan: Rc<Plan>, report: Rc<Report>, seed: u64) -> Model {
        let mut model = Model {
            document: Document::new(id_from(seed), Origin::Blank, plan.clone()),
            others: Vec::new(),
            example: plan.clone(),
            last_id: seed,
            typed: Vec::new(),
            doubts: Vec::new(),
            answered: (plan.clone(), report.clone()),
            good: (plan, report),
            given_up: None,
            is_new: false,
            is_typing: false,
            messages: Rc::default(),
            counting: None,
            look: Look::default(),
            aim: None,
            is_planned: false,
            simulated: None,
            importing: None,
            clusters: None,
            proposal: None,
            unread_proposal: None,
            notices: Rc::default(),
            has_unreadable: false,
            warning: None,
            inputs: Rc::default(),
            visits: 0,
            epoch: 0,
        };
        model.refresh_messages();
        model
    }

    /// The open view. Without a known key it is the overview, the fleet or the start page.
    pub(crate) fn route(&self) -> &'static routes::Route {
        let is_known = !self.is_unknown_address();
        let home = if self.has_cluster() {
            "overview"
        } else if is_known && self.clusters.is_some() {
            "clusters"
        } else {
            "start"
        };
        let found = routes::find(&self.look.view).filter(|_| is_known);
        let found = found.or_else(|| routes::find(home));
        found.unwrap_or(&routes::ROUTES[0])
    }

    /// What the view in the address describes.
    pub fn subject(&self) -> Subject {
        let Some(route) = routes::find(&self.look.view).filter(|one| !one.needs_cluster) else {
            return Subject::Plan;
        };
        let param = |name| self.look.params.iter().find(|(known, _)| known == name);
        match (route.key, param("vms").map(|(_, value)| value.as_str())) {
            ("clusters", _) | ("size", Some("fleet")) => Subject::Fleet,
            ("size", Some("cluster")) => Subject::Plan,
            ("size", None)
                if self.look.params.is_empty()
                    && !self.has_cluster()
                    && self.clusters.is_some() =>
            {
                Subject::Fleet
            }
            ("size", None) if param("rows").is_none() => Subject::Plan,
            _ => Subject::Inputs,
        }
    }

    /// Shows the example if the view needs a cluster and none is open.
    pub(super) fn reveal_example(&mut self) {
        let refers_to_plan =
            !self.look.failed.is_empty() || self.look.param("vms") == Some("cluster");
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

    /// The plan that the shown answers are about.
    pub fn answered_plan(&self) -> &Rc<Plan> {
        &self.good.0
    }

    /// What is shown.
    pub fn report(&self) -> &Rc<Report> {
        &self.good.1
    }

    /// The answers that are shown; `None`: no plan without errors was answered yet.
    pub fn answers(&self) -> Option<&Answered> {
        self.report().answers.as_ref()
    }

    /// Whether the plan is still to be answered.
    pub fn is_unanswered(&self) -> bool {
        !Rc::ptr_eq(&self.answered.0, self.plan())
    }

    /// Whether workers have failed to answer the plan.
    pub fn is_given_up(&self) -> bool {
        let given_up = self.given_up.as_ref();
        given_up.is_some_and(|plan| Rc::ptr_eq(plan, self.plan()))
    }

    /// How the shown answers stand to the plan.
    pub fn age(&self) -> Age {
        if !self.typed.is_empty() || self.answered.1.answers.is_none() {
            Age::Outdated
        } else if self.is_given_up() {
            Age::GivenUp
        } else if self.is_unanswered() {
            Age::Pending
        } else {
            Age::Current
        }
    }

    /// Everything that is wrong with the plan that was answered last.
    pub fn problems(&self) -> &[crate::report::ProblemText] {
        &self.answered.1.problems
    }

    /// The warnings and assumptions of the import that the plan came from.
    pub fn remarks(&self) -> Option<&Remarks> {
        self.document.history.remarks()
    }

    /// Texts that were typed and are no values, in the order in which they were.
    pub fn typed(&self) -> &[Typed] {
        &self.typed
    }

    /// Whether there is a step to undo.
    pub fn can_undo(&self) -> bool {
        self.document.history.can_undo()
            || !self.typed.is_empty()
            || self.document.previous.is_some()
    }

    /// Whether there is a step to redo.
    pub fn can_redo(&self) -> bool {
        self.document.history.can_redo() || self.document.next.is_some()
    }

    fn edit(&mut self, edit: &Edit) {
        let mut plan = (**self.plan()).clone();
        match edit.apply(&mut plan) {
            Err(cause) => {
                if let Edit::Text(field, text) = edit {
                    self.keep_typed(*field, text, cause);
                } else {
                    self.notify(Notice::failure(format!("{cause} Nothing was changed.")));
                }
            }
            Ok(()) => {
                self.follow(edit, &plan);
                if plan != **self.plan() {
                    let before = self.plan().clone();
                    self.document.history.push(Rc::new(plan), edit.typing());
                    if edit.rows().is_none() && !matches!(edit, Edit::Text(..)) {
                        self.follow_rows(&before);
                    }
                    self.is_typing = edit.typing().is_some();
                    self.has_changed();
                    self.document.next = None;
                }
                self.refresh_messages();
            }
        }
    }

    /// A text that is no value stands in its input, beside the plan.
    fn keep_typed(&mut self, field: Field, text: &str, cause: String) {
        let steps = self.document.history.steps();
        let known = self.typed.iter().find(|typed| typed.field == field);
        // A text that was a value after some keystrokes has made a step then.
        let before = match known.filter(|known| known.steps.1 == steps) {
            Some(known) => known.steps.0,
            None => steps - usize::from(self.document.history.is_typing(field)),
        };
        self.typed.retain(|typed| typed.field != field);
        self.typed.push(Typed {
            field,
            text: text.to_owned(),
            cause,
            steps: (before, steps),
        });
        self.refresh_messages();
    }

    /// What stands beside inputs follows an edit that leads to a plan.
    fn follow(&mut self, edit: &Edit, plan: &Plan) {
        if let Edit::Text(field, text) = edit {
            self.typed.retain(|typed| typed.field != *field);
            self.doubts.retain(|doubt| doubt.field != *field);
            self.doubts.extend(field.doubt(text).map(|cause| Doubt {
                field: *field,
                cause,
                shown: field.show(plan).text,
            }));
        }
        if let Some(rows) = edit.rows() {
            let follow = |field: &mut Field| match rows.follow(*field) {
                Some(now) => {
                    *field = now;
                    true
                }
                None => false,
            };
            self.typed.retain_mut(|typed| follow(&mut typed.field));
            self.doubts.retain_mut(|doubt| follow(&mut doubt.field));
        }
    }

    /// The user has changed the plan.
    fn has_changed(&mut self) {
        if !self.is_shared() {
            self.document.origin = Origin::Own;
        }
        self.withdraw_undo();
    }

    /// The plan has nothing to do with the earlier one: nothing that was said about that stays.
    fn begin_afresh(&mut self) {
        self.typed.clear();
        self.doubts.clear();
        self.withdraw_undo();
        self.look.failed.clear();
        self.simulated = None;
        self.is_typing = false;
        self.is_new = self.is_unanswered();
        self.epoch += 1;
        self.aim = None;
        self.refresh_messages();
    }

    /// A worker has answered a plan: of interest if it is still this one.
    fn answer(&mut self, plan: Rc<Plan>, report: Rc<Report>) {
        if !Rc::ptr_eq(&plan, self.plan()) {
            return;
        }
        self.answered = (plan, report);
        self.given_up = None;
        let is_new = std::mem::take(&mut self.is_new);
        if is_new || self.answered.1.answers.is_some() || self.good.1.answers.is_none() {
            self.good = self.answered.clone();
        }
        if !self.good.1.is_open {
            self.counting = None;
        }
        self.refresh_messages();
    }

    fn refresh_messages(&mut self) {
        // A value that was changed elsewhere, or by undo, is in doubt no more.
        let plan = self.plan().clone();
        self.doubts
            .retain(|doubt| doubt.field.show(&plan).text == doubt.shown);
        self.messages = Rc::new(Messages::of(&self.typed, &self.doubts, self.problems()));
    }

    /// Takes back the last thing that was done. A text that is no value is one, with all its keystrokes.
    fn undo(&mut self) {
        let steps = self.document.history.steps();
        let is_last = |typed: &mut Typed| typed.steps.1 >= steps;
        if let Some(typed) = self.typed.pop_if(is_last) {
            if typed.steps.0 < steps {
                self.document.history.forget();
                self.has_changed();
            }
        } else if self.document.history.can_undo() {
            self.step(History::undo);
        } else {
            self.return_to_previous();
        }
        self.refresh_messages();
    }

    fn redo(&mut self) {
        if self.document.history.can_redo() {
            self.step(History::redo);
        } else if let Some(next) = self.document.next.take() {
            self.switch_to(&next);
        }
        self.refresh_messages();
    }

    /// Goes a step back or forward, if there is one.
    fn step(&mut self, go: fn(&mut History) -> bool) {
        let before = self.plan().clone();
        if go(&mut self.document.history) {
            self.follow_rows(&before);
            self.has_changed();
        }
    }

    /// A text that is no value belongs to its row, which may be elsewhere now, or gone.
    fn follow_rows(&mut self, before: &Plan) {
        let now = self.plan().clone();
        let follow = |typed: &mut Typed| match follow_row(typed.field, before, &now) {
            Some(field) => {
                typed.field = field;
                true
            }
            None => false,
        };
        self.typed.retain_mut(follow);
    }

    /// “Undo” in a message means what the message tells of, not what came after it.
    fn withdraw_undo(&mut self) {
        // What did not work before is of no interest any more.
        let is_past = |notice: &Notice| notice.tone == Tone::Failure && notice.offer.is_none();
        if self.notices.iter().any(is_past) {
            Rc::make_mut(&mut self.notices).retain(|notice| !is_past(notice));
        }
        let offers_undo = |notice: &Notice| notice.offer == Some(Offer::Undo);
        if self.notices.iter().any(offers_undo) {
            let notices = Rc::make_mut(&mut self.notices).iter_mut();
            for notice in notices.filter(|notice| offers_undo(notice)) {
                notice.offer = None;
            }
        }
    }

    /// One message is shown at a time, the newest. What is only good to know gives way to it, the others
    /// wait below it.
    pub(super) fn notify(&mut self, mut notice: Notice) {
        if let Some(new) = notice.remarks.take() {
            let mut all = self.remarks().map_or_else(Vec::new, |all| all.to_vec());
            all.retain(|remark| !new.contains(remark));
            all.extend(new);
            self.document.history.set_remarks(Some(Rc::new(all)));
        }
        let notices = Rc::make_mut(&mut self.notices);
        notices.retain(|known| !known.is_passing() && *known != notice);
        notices.push(notice);
    }

    /// Other hosts fail. What was said about the earlier ones stays until the worker has answered.
    fn fail(&mut self, mut failed: Vec<u32>) {
        sort_by(&mut failed, Ord::cmp);
        failed.dedup();
        if failed.is_empty() && !self.is_planned {
            self.simulated = None;
        }
        self.look.failed = failed;
    }
}
