//! A parsed URL, together with the plan and the fleet that were loaded for it.

use std::rc::Rc;

use headroom_model::model::Plan;

use super::place::{Id, Place};
use super::{FleetState, Origin, ViewState};

/// The plan, fleet and view that a URL opens.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Visit {
    /// The IDs of the plan and the fleet to show. If an ID is absent, the open plan or fleet stays.
    pub place: Place,
    /// The plan, if it had to be read from storage or from a link.
    pub plan: Option<Rc<Plan>>,
    /// The link that contains the plan.
    pub link: Option<Rc<str>>,
    /// The ID of the saved plan that the link is an earlier state of.
    pub newer: Option<Id>,
    /// The fleet, if it had to be read. One from a link has no ID yet.
    pub fleet: Option<FleetState>,
    /// The view.
    pub view_state: ViewState,
    /// Whether the URL came from outside the app and identifies no plan.
    pub lacks_plan: bool,
    /// Whether the URL came from outside the app and identifies no fleet.
    pub lacks_fleet: bool,
}

/// Why the app cannot show what the sender of a URL saw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AddressWarning {
    /// The URL identifies no plan, so a plan with this origin is shown.
    NoPlan(Origin),
    /// The URL identifies no fleet, so the user's own is shown.
    NoFleet,
    /// This browser does not have the plan or the fleet, so only a notice is shown.
    Unknown(Place),
}
