//! The board after HA has reacted to a failure, before any manual steps.

use headroom_analysis::analysis::chosen_failure::evaluate_failure;
use headroom_analysis::capacity::load::Loads;
use headroom_analysis::what_if::locations::Location;
use headroom_assess::assess::Assessment;
use headroom_model::model::Plan;
use headroom_solver::cluster::HostIndex;

use crate::report::board_view::{Arrival, BoardView};

/// Draws the affected VMs in these locations. Each block has the position of its VM.
pub fn prediction(
    plan: &Plan,
    before: &Assessment,
    failed: &[HostIndex],
    locations: Vec<Location>,
) -> BoardView {
    let result = evaluate_failure(&before.failures(), failed);
    let cause = if result.expected.stops() {
        Some("The cluster stops")
    } else {
        result.blocker.is_some().then_some("No HA restart")
    };
    let loads =
        Loads::after_restarts(&before.cluster, before.assumed_placement(), failed, locations);
    BoardView::from_loads(plan, &loads, Arrival::Restarted, cause)
}
