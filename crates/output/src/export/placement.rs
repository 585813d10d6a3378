//! The placement CSV, which has the status before and after in each row.

use headroom_analysis::advice::recommendation::Checked;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::edit::names::members;
use headroom_model::model::Plan;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Verdict;
use headroom_text::report::placement::table;

use super::csv::csv;

const HEADERS: [&str; 7] =
    ["VM", "Host now", "Host planned", "Restarts on", "Status now", "Status planned", "Move"];

/// The proposed placement, or else the current one. `None` if it lacks the capacity for the target.
pub(super) fn proposed(analysis: &Analysis) -> Option<String> {
    let overview = analysis.overview()?;
    let (plan, assessment) = (analysis.plan(), overview.assessment());
    let has_capacity = |assessment: &Assessment| assessment.capacity().0 == Verdict::Survives;
    match overview.placement() {
        Ok(change) => has_capacity(change.assessment()).then(|| {
            write(plan, change.before(), change.assessment(), &change.restart_hosts(), "required")
        }),
        Err(_) => (assessment.basis == Basis::Given && has_capacity(assessment)).then(|| {
            write(plan, &assessment.uncounted_summary(), assessment, &overview.restart_hosts(), "")
        }),
    }
}

/// The placement after a change of `plan`.
pub(super) fn for_change(plan: &Plan, change: &Checked) -> String {
    write(plan, change.before(), change.assessment(), &change.restart_hosts(), "required")
}

/// `need` is the last cell of each VM that moves.
fn write(
    plan: &Plan,
    before: &Summary,
    after: &Assessment,
    restarts: &[Option<HostIndex>],
    need: &str,
) -> String {
    let [status_now, status_planned] =
        [before.status, after.uncounted_summary().status].map(|status| status.key());
    let rows = table(&after.cluster, &after.placement, restarts);
    // The table has a row for each VM that is part of the placement.
    let placed = members(plan).zip(&after.cluster.vms).filter(|(_, vm)| vm.unit.is_some());
    let rows = rows.iter().zip(placed).map(|(row, ((group, member), _))| {
        let host_now = plan.host_label(group.current_host(member).unwrap_or_default());
        let moves = !host_now.is_empty() && host_now != row.host_planned;
        [
            &*row.vm,
            host_now,
            &row.host_planned,
            &row.restarts_on,
            status_now,
            status_planned,
            if moves { need } else { "" },
        ]
    });
    csv(HEADERS, rows)
}
