//! An address together with the plan and the fleet that were read for it.

use std::rc::Rc;

use headroom::model::Plan;

use super::place::Place;
use super::{Clusters, Look, Origin};

/// What an address opens.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Visit {
    /// The plan and the fleet to show. Where it names none, the open one stays.
    pub place: Place,
    /// The plan, if it had to be read from storage or from a link.
    pub plan: Option<Rc<Plan>>,
    /// The link that contains the plan.
    pub link: Option<Rc<str>>,
    /// The fleet, if it had to be read. One from a link has no ID yet.
    pub fleet: Option<Clusters>,
    /// The view.
    pub look: Look,
    /// Whether the address came from outside and identifies no plan.
    pub lacks_plan: bool,
    /// Whether the address came from outside and identifies no fleet.
    pub lacks_fleet: bool,
}

/// Why the app cannot show what the sender of an address saw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AddressWarning {
    /// The address identifies no plan, so one with this origin is shown.
    NoPlan(Origin),
    /// The address identifies no fleet, so the user's own is shown.
    NoFleet,
    /// This browser does not have the plan or the fleet, so the start page is shown.
    Unknown(Place),
}
