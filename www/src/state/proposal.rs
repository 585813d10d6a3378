//! A proposed change, which is kept apart from the plan until the user confirms that it is done.

use std::rc::Rc;

use headroom::model::Plan;

use super::open::Read;
use crate::ask::fixes::Preview;
use crate::kit::table::Applied;
use crate::report::Answered;

/// The route that compares a proposal with today's plan.
pub const PREVIEW_ROUTE: &str = "preview";

/// A proposed change of one plan.
#[derive(Debug, Clone)]
pub struct Proposal {
    /// The plan that it changes. The proposal is shown only with that plan.
    pub today: Rc<Plan>,
    /// The plan after the change.
    pub plan: Rc<Plan>,
    /// Its results, once a worker has calculated them.
    pub preview: Option<Rc<Preview>>,
    /// Whether the worker has failed.
    pub has_failed: bool,
}

impl Proposal {
    /// The results for the proposed plan; `None`: they are not known yet, or the plan has errors.
    pub fn answers(&self) -> Option<&Answered> {
        self.preview.as_ref()?.report.answers.as_ref()
    }
}

/// What can happen to a proposal.
#[derive(Debug, Clone, PartialEq)]
pub enum ProposalAction {
    /// Proposes a change without leaving the view.
    Try(Applied),
    /// The address contains a proposal in this text.
    Read(String),
    /// A worker has decoded that text for this plan.
    Decoded(Rc<Plan>, Read),
    /// A worker has assessed this proposed plan; `None`: it has failed.
    Assessed(Rc<Plan>, Option<Rc<Preview>>),
    /// Drops the proposal.
    Discard,
    /// The change has been made in the real cluster, so the proposed plan becomes the plan.
    Complete,
}
