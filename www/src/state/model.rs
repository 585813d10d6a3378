//! The model from which all views render.

mod fleet;
mod proposing;
mod reduce;

use std::rc::Rc;

use headroom::base::sorting::sort_by;
use headroom::model::Plan;
use js_sys::Array;

use super::history::History;
use super::messages::{Doubt, Messages, Typed};
use super::remarks::Remarks;
use super::rows::follow_row;
use super::{Clusters, Edit, Field, Look, Notice, Offer, Proposal, Tone, example};
use crate::report::{Answered, Report, Simulated};
use crate::views::routes;

/// The whole state.
#[derive(Debug, Clone)]
pub struct Model {
    history: History,
    /// The user's own plan, while a shared one is shown, and whether it was changed.
    aside: Option<(History, bool)>,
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
    /// Whether the user has changed the plan since it was opened.
    pub touched: bool,
    /// Whether the user's own plan could not be read: the example stands in for it.
    stands_in: bool,
    /// Whether the user has neither a plan nor has asked for the example.
    pub(super) is_first_visit: bool,
    /// Counts changes of the plan that are not typed: a text that is being typed gives way.
    pub epoch: u32,
    /// How often another plan has taken the place of the user's own.
    pub opened: u32,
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
    /// Begins with a plan.
    pub fn of(plan: Rc<Plan>, report: Rc<Report>) -> Model {
        let mut model = Model {
            history: History::of(plan.clone()),
            aside: None,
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
            touched: false,
            stands_in: false,
            is_first_visit: false,
            opened: 0,
            epoch: 0,
        };
        model.refresh_messages();
        model
    }

    /// Begins with the example, because the user's own plan could not be read.
    pub fn standing_in(self) -> Model {
        Model {
            stands_in: true,
            ..self
        }
    }

    /// Whether a cluster is open. On a first visit the plan is the example, which is not shown yet.
    pub fn has_cluster(&self) -> bool {
        !self.is_first_visit || self.is_shared()
    }

    /// The open view. Without a known key it is the overview, or the start page on a first visit.
    pub(crate) fn route(&self) -> &'static routes::Route {
        let home = if self.has_cluster() {
            "overview"
        } else {
            "start"
        };
        let found = routes::find(&self.look.view).or_else(|| routes::find(home));
        found.unwrap_or(&routes::ROUTES[0])
    }

    /// Ends the first visit once a plan is opened, or a view of the example is.
    pub(super) fn end_first_visit(&mut self) {
        let route = routes::find(&self.look.view);
        let is_chosen = self.touched || route.is_some_and(|route| route.needs_cluster);
        self.is_first_visit &= self.is_shared() || !is_chosen;
    }

    /// The plan as the form shows it.
    pub fn plan(&self) -> &Rc<Plan> {
        self.history.plan()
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
        self.history.remarks()
    }

    /// Texts that were typed and are no values, in the order in which they were.
    pub fn typed(&self) -> &[Typed] {
        &self.typed
    }

    /// Whether a plan from a link is shown, not the user's own.
    pub fn is_shared(&self) -> bool {
        self.aside.is_some()
    }

    /// The shared plan, while it is shown.
    pub fn shared(&self) -> Option<&Rc<Plan>> {
        self.is_shared().then(|| self.plan())
    }

    /// What is kept as the user's own plan, and whether it was changed since it was opened.
    pub fn own(&self) -> (&Rc<Plan>, bool) {
        match &self.aside {
            Some((own, touched)) => (own.plan(), *touched),
            None => (self.plan(), self.touched),
        }
    }

    /// The user's own plan; `None`: it could not be read.
    pub fn own_plan(&self) -> Option<&Rc<Plan>> {
        (!self.stands_in).then(|| self.own().0)
    }

    /// Whether there is a step to undo.
    pub fn can_undo(&self) -> bool {
        self.history.can_undo() || !self.typed.is_empty()
    }

    /// Whether there is a step to redo.
    pub fn can_redo(&self) -> bool {
        self.history.can_redo()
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
                    self.history.push(Rc::new(plan), edit.typing());
                    if edit.rows().is_none() && !matches!(edit, Edit::Text(..)) {
                        self.follow_rows(&before);
                    }
                    self.is_typing = edit.typing().is_some();
                    self.has_changed();
                    self.stands_in &= self.is_shared();
                }
                self.refresh_messages();
            }
        }
    }

    /// A text that is no value stands in its input, beside the plan.
    fn keep_typed(&mut self, field: Field, text: &str, cause: String) {
        let steps = self.history.steps();
        let known = self.typed.iter().find(|typed| typed.field == field);
        // A text that was a value after some keystrokes has made a step then.
        let before = match known.filter(|known| known.steps.1 == steps) {
            Some(known) => known.steps.0,
            None => steps - usize::from(self.history.is_typing(field)),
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
        self.touched = true;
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
        self.is_new = true;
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
        let steps = self.history.steps();
        let is_last = |typed: &mut Typed| typed.steps.1 >= steps;
        if let Some(typed) = self.typed.pop_if(is_last) {
            if typed.steps.0 < steps {
                self.history.forget();
                self.has_changed();
            }
        } else {
            self.step(History::undo);
        }
        self.refresh_messages();
    }

    fn redo(&mut self) {
        self.step(History::redo);
        self.refresh_messages();
    }

    /// Goes a step back or forward, if there is one.
    fn step(&mut self, go: fn(&mut History) -> bool) {
        let before = self.plan().clone();
        if go(&mut self.history) {
            // The last valid results of another plan must not stand in for this one's.
            self.is_new |= before.name != self.plan().name;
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

    fn open(&mut self, plan: Rc<Plan>) {
        self.history.push(plan, None);
        self.history.set_remarks(None);
        self.touched = true;
        self.opened += u32::from(!self.is_shared());
        if routes::find(&self.look.view).is_some_and(|route| !route.needs_cluster) {
            self.look = self.look.with_view("overview");
        }
        self.stands_in &= self.is_shared();
        self.begin_afresh();
    }

    /// Shows a link's plan, and sets the user's own aside.
    fn open_link(&mut self, plan: Rc<Plan>) {
        let own = std::mem::replace(&mut self.history, History::of(plan));
        self.aside.get_or_insert((own, self.touched));
        self.touched = false;
        self.begin_afresh();
    }

    /// Begins with a link's plan, which is answered, beside the user's own.
    pub(super) fn begin_shared(&mut self, plan: Rc<Plan>, report: Rc<Report>) {
        self.open_link(plan.clone());
        self.answer(plan, report);
    }

    fn keep_copy(&mut self) {
        if let Some((mut own, _)) = self.aside.take() {
            own.push(self.plan().clone(), None);
            own.set_remarks(self.remarks().cloned());
            self.history = own;
            self.touched = true;
            self.stands_in = false;
            self.opened += 1;
        }
    }

    fn back_to_mine(&mut self) {
        if let Some((own, touched)) = self.aside.take() {
            self.history = own;
            self.touched = touched;
            self.begin_afresh();
        }
    }

    /// Goes on with the example, as if nothing had ever been stored.
    fn forget(&mut self) {
        self.history = History::of(Rc::new(example::plan()));
        self.aside = None;
        self.clusters = None;
        (self.touched, self.stands_in) = (false, false);
        self.is_first_visit = true;
        self.look = Look::default();
        self.notices = Rc::default();
        self.begin_afresh();
        self.notify(Notice::note("Deleted all plans from this browser."));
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
            self.history.set_remarks(Some(Rc::new(all)));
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
