//! View data that compares the current placement with a proposed one, and lists the fewest moves.
//!
//! The proposal is `Overview::placement_for`, as in the CLI and the exports.
//!
//! `Assessment::placement` is the placement that the verdict assessed. It is the current one, except
//! with `Basis::Planned`, which means that the plan has none.

use super::board::{Board, Layout};
use headroom_analysis::advice::moves::time_ranges;
use headroom_analysis::advice::recommendation::{Advised, Route};
use headroom_analysis::advice::transition::Transition;
use headroom_analysis::analysis::chosen_failure::restart_hosts;
use headroom_analysis::analysis::{Analysis, PlacementGoal, Unchanged};
use headroom_assess::assess::Basis;
use headroom_assess::assess::checks::Summary;
use headroom_migration::ranges::{MigrationRanges, RangeSampler};
use headroom_model::model::Plan;
use headroom_text::report::advice::moves_with_status;
use headroom_text::report::blocks::{Cell, Row, Table};
use headroom_text::report::brief::freedom_sentences;
use headroom_text::report::change::ChangeSummary;
use headroom_text::report::migration::time_cell;
use headroom_text::report::placement;
use headroom_text::report::placement::PlacementRow;
use headroom_text::report::proposal::ProposalText;
use serde::{Deserialize, Serialize};

use crate::shared::Shared;

/// The smallest change of placement that meets the target, or why there is none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Recommendation {
    /// The result in a few words.
    pub title: String,
    /// The reason, and the status afterward.
    pub explanation: String,
    /// How much the placement matters.
    pub freedom: Option<String>,
    /// The plan after the fewest moves, if any VM moves.
    pub moved_plan: Option<Shared<Plan>>,
    /// How `moved_plan` differs from the current plan.
    pub change: ChangeSummary,
    /// Whether the cluster needs a fix other than these moves.
    pub needs_other_fix: bool,
}

/// A comparison of the current placement with a proposed one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlacementReport {
    pub recommendation: Recommendation,
    /// The steps of the recommendation, if any VM moves.
    pub moves: Option<MoveList>,
    pub board: Shared<Board>,
    /// The current or assumed placement.
    pub current: Shared<Layout>,
    /// Its verdict.
    pub summary: Summary,
    /// Whether the plan specifies the host of every VM.
    pub is_known: bool,
    pub proposal: Option<ProposedPlacement>,
    /// Whether both the fewest moves and a full rebalance are available.
    pub has_choice: bool,
    /// Every VM with its hosts. VMs that move come first.
    pub vms: Shared<Table>,
}

/// A proposed placement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProposedPlacement {
    pub method: PlacementGoal,
    /// The verdict with this placement.
    pub summary: Summary,
    pub layout: Shared<Layout>,
    /// The plan with this placement, if any VM moves.
    pub moved_plan: Option<Shared<Plan>>,
}

/// The fewest moves, in order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct MoveList {
    /// The verdict after the moves.
    pub summary: Option<Summary>,
    /// The estimated total time and the longest downtime, if any is known.
    pub times: Option<[Cell; 2]>,
    pub table: Shared<Table>,
    pub notes: Vec<String>,
}

impl Recommendation {
    fn new(analysis: &Analysis) -> Option<Recommendation> {
        let text = ProposalText::new(analysis, PlacementGoal::Fewest)?;
        let change = analysis.overview()?.placement().ok();
        let after = change
            .map_or(analysis.overview()?.assessment(), |change| change.assessment())
            .uncounted_summary();
        Some(Recommendation {
            title: text.title,
            explanation: text.explanation,
            freedom: analysis.overview().and_then(freedom_sentences),
            moved_plan: change.map(|change| Shared::new(change.plan().clone())),
            change: change
                .map(|change| ChangeSummary::new(Transition::new(analysis.plan(), change.plan())))
                .unwrap_or_default(),
            needs_other_fix: after.concerns().next().is_some(),
        })
    }
}

impl PlacementReport {
    /// Compares the current placement with the one that is proposed for `goal`.
    pub fn new(analysis: &Analysis, goal: PlacementGoal) -> Option<PlacementReport> {
        let assessment = analysis.overview()?.assessment();
        let has_current = assessment.basis != Basis::Planned;
        let fewest = analysis.overview()?.placement();
        let needs_no_move = matches!(fewest, Err(Unchanged::NotNeeded));
        let has_choice =
            needs_no_move && analysis.overview()?.placement_for(PlacementGoal::Rebalance).is_ok();
        let method = if has_choice { goal } else { PlacementGoal::Fewest };
        let change = analysis.overview()?.placement_for(method).ok();
        let shown = change.map_or_else(
            || assessment.assumed_placement().clone(),
            |change| change.placement_in(&assessment.cluster),
        );

        let summary = analysis.overview()?.summary();
        let proposal = (change.is_some() || needs_no_move).then(|| ProposedPlacement {
            method,
            summary: match change {
                Some(change) => change.assessment().counted_summary(change.plan()),
                None => summary.clone(),
            },
            layout: Shared::new(Layout::new(&shown)),
            moved_plan: change.map(|change| Shared::new(change.plan().clone())),
        });
        let rows =
            placement::table(&assessment.cluster, &shown, &restart_hosts(assessment, &shown));
        Some(PlacementReport {
            recommendation: Recommendation::new(analysis)?,
            moves: fewest.ok().and_then(|change| MoveList::new(analysis, change)),
            board: Shared::new(Board::new(analysis.plan(), &assessment.cluster)),
            current: Shared::new(Layout::new(assessment.assumed_placement())),
            summary,
            is_known: assessment.is_placement_known(),
            vms: Shared::new(vm_table(rows, has_current, proposal.is_some())),
            proposal,
            has_choice,
        })
    }
}

/// Lists the VMs, with a column for each placement that exists. An empty host name means no host.
fn vm_table(rows: Vec<PlacementRow>, has_current: bool, has_proposal: bool) -> Table {
    let is_moved = |row: &PlacementRow| {
        has_proposal && !row.host_now.is_empty() && row.host_now != row.host_planned
    };
    let (moving, staying): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_moved);
    let caption = if moving.is_empty() { "All VMs" } else { "All VMs, with those that move first" };
    let columns = |[vm, current, proposed, restart]: [String; 4]| {
        let cells = [
            Some(vm),
            has_current.then_some(current),
            has_proposal.then_some(proposed),
            Some(restart),
        ];
        cells.into_iter().flatten().collect::<Vec<String>>()
    };
    let row = |row: PlacementRow| {
        let proposed = if !row.host_now.is_empty() && row.host_now == row.host_planned {
            "No change".to_owned()
        } else {
            row.host_planned
        };
        let cells = [row.vm, row.host_now, proposed, row.restarts_on];
        Row::from(columns(cells.map(|text| if text.is_empty() { "–".to_owned() } else { text })))
    };
    let headers = ["VM", "Current host", "Proposed host", "Can restart on"];
    Table {
        caption: caption.to_owned(),
        heads: columns(headers.map(str::to_owned)),
        rows: moving.into_iter().chain(staying).map(row).collect(),
    }
}

impl MoveList {
    fn new(analysis: &Analysis, change: &Advised) -> Option<MoveList> {
        let Route { plan, assessment, moves, .. } = change.route()?;
        let ((_, text), steps) = (moves_with_status(analysis)?, &moves.steps);
        let mut sampler = RangeSampler::from_plan(plan);
        let estimates = steps
            .iter()
            .map(|step| time_ranges::estimate(plan, &assessment.cluster, &mut sampler, step));
        let estimates: Vec<Option<MigrationRanges>> = estimates.collect();
        let rows = text.rows.into_iter().zip(&estimates).map(|(row, estimate)| {
            let times = estimate
                .map_or([row.time, row.downtime].map(Cell::from), |ranges| time_cells(&ranges));
            let names = [row.step, row.vm, row.from, row.to].map(Cell::from);
            names.into_iter().chain(times).collect::<Vec<Cell>>()
        });
        let headers = ["Step", "VM", "From", "To", "Time", "Downtime"];
        let table = Table::new("Moves, in order", headers, rows);
        let notes = text.notes.into_iter().chain(text.why);
        Some(MoveList {
            summary: Some(change.after().clone()),
            times: time_ranges::in_sequence(estimates.into_iter().flatten())
                .as_ref()
                .filter(|_| moves.longest_downtime().is_some())
                .map(time_cells),
            table: Shared::new(table),
            notes: notes.collect(),
        })
    }
}

fn time_cells(ranges: &MigrationRanges) -> [Cell; 2] {
    [time_cell(&ranges.total), time_cell(&ranges.downtime)]
}

#[cfg(test)]
mod tests {
    use super::PlacementGoal;
    use headroom_analysis::analysis::Analysis;
    use headroom_assess::assess::checks::SummaryStatus;
    use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
    use headroom_model::units::Memory;

    use super::PlacementReport;

    /// The large VM can restart only if both small ones share a host.
    fn fragmented() -> Plan {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        for (host, vm, gib) in [("a", "large", 48), ("b", "one", 24), ("c", "two", 24)] {
            plan.hosts.push(HostGroup::new(host, Memory::from_gib(64), 16));
            plan.vms.push(VmGroup {
                current_hosts: vec![host.to_owned()],
                ..VmGroup::new(vm, Memory::from_gib(gib), 2)
            });
        }
        plan
    }

    #[test]
    fn a_change_lists_first_the_move_that_frees_capacity() {
        let (current, mut proposed) = (fragmented(), fragmented());
        proposed.vms[0].current_hosts = vec!["b".to_owned()];
        proposed.vms[1].current_hosts = vec!["c".to_owned()];
        let lines = super::ChangeSummary::new(super::Transition::new(&current, &proposed)).lines;
        let lines: Vec<_> = lines.iter().map(|line| (&*line.subject, &*line.detail)).collect();
        assert_eq!(lines, [("one", "b → c"), ("large", "a → b")]);
    }

    #[test]
    fn proposal_status_includes_checks_that_moves_cannot_fix() {
        for ha_enabled in [true, false] {
            let mut plan = fragmented();
            plan.policy.ha_enabled = Some(ha_enabled);
            for method in [PlacementGoal::Fewest, PlacementGoal::Rebalance] {
                let comparison = PlacementReport::new(&Analysis::for_plan(&plan), method).unwrap();
                let proposal = comparison.proposal.unwrap();
                let moved_plan = proposal.moved_plan.unwrap();
                let expected = Analysis::for_plan(&moved_plan)
                    .overview()
                    .unwrap()
                    .assessment()
                    .summary()
                    .status;
                assert!(!comparison.has_choice);
                assert_eq!(proposal.summary.status, expected);
                assert_eq!(expected == SummaryStatus::NotSafe, !ha_enabled);
                assert!(comparison.recommendation.title.starts_with("Move "));
            }
        }
    }
}
