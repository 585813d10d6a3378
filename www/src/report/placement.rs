//! View data that compares the current placement with a proposed one, and lists the fewest moves.
//!
//! The proposal is `Analysis::placement_change`, as in the CLI and the exports.
//!
//! `Answers::placement` is the placement that the verdict assessed. It is the current one, except
//! with `Basis::Planned`, which means that the plan has none.

use headroom::assess::{Answers, Basis};
use headroom::base::sorting::sort_by_key;
use headroom::base::words::vms;
use headroom::cluster::{Placement, VmIndex};
use headroom::migration::band::{MigrationRanges, RangeSampler};
use headroom::model::Plan;
use headroom::report::blocks::{Cell, Row, Table};
use headroom::report::migration::time_cell;
use headroom::report::placement::{self, PlacementRow};
use headroom::settings::Effort;
use headroom::units::count;
use headroom::{Analysis, Summary};
use headroom_analysis::advice::moves::time_ranges;
use headroom_analysis::advice::recommendation::{Advised, Route};
use headroom_analysis::advice::transition::count_moved_vms;
use headroom_analysis::analysis::{PlacementGoal, Unchanged};
use headroom_analysis::capacity::load::Loads;
use headroom_text::report::advice::moves_with_status;
use headroom_text::report::change::ChangeSummary;
use headroom_text::report::proposal::ProposalText;
use serde::{Deserialize, Serialize};

use super::LoadChart;
use super::load::{Arrival, load_chart, scale_end};
use crate::shared::Shared;

/// The maximum number of hosts that the charts show initially.
const MAX_HOSTS: usize = 16;

/// The smallest change of placement that meets the target, or why there is none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Recommendation {
    /// The result in a few words.
    pub title: String,
    /// The reason, and the status afterward.
    pub explanation: String,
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
    /// The host load now, if the plan has a current placement.
    pub current: Option<Shared<LoadChart>>,
    /// A sentence on where the current placement comes from.
    pub basis: String,
    pub proposal: Option<ProposedPlacement>,
    /// The hosts that the charts of a large cluster show first. Empty if the charts show all hosts.
    pub main_hosts: Vec<u32>,
    /// Whether both the fewest moves and a full rebalance are available.
    pub has_choice: bool,
    /// Every VM with its hosts. VMs that move come first.
    pub vms: Shared<Table>,
}

/// A proposed placement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProposedPlacement {
    pub method: PlacementGoal,
    /// How many VMs move, and which hosts stay empty.
    pub description: String,
    /// The verdict with this placement.
    pub summary: Summary,
    pub load: Shared<LoadChart>,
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
        let change = analysis.placement_change(PlacementGoal::Fewest)?.ok();
        let after = change
            .map_or(analysis.answers()?, |change| change.answers())
            .summary();
        Some(Recommendation {
            title: text.title,
            explanation: text.explanation,
            moved_plan: change.map(|change| Shared::new(change.plan().clone())),
            change: change
                .map(|change| ChangeSummary::between(analysis.plan(), change.plan()))
                .unwrap_or_default(),
            needs_other_fix: after.concerns().next().is_some(),
        })
    }
}

impl PlacementReport {
    /// Compares the current placement with the one that is proposed for `goal`.
    pub fn new(analysis: &Analysis, goal: PlacementGoal) -> Option<PlacementReport> {
        // The exports use the settled analysis too. `false` skips counting the failure sets of all levels.
        let analysis = &analysis.settled(false);
        let answers = analysis.answers()?;
        let has_current = answers.basis != Basis::Planned;
        let fewest = analysis.placement_change(PlacementGoal::Fewest)?;
        let needs_no_move = matches!(fewest, Err(Unchanged::NotNeeded));
        let has_choice =
            needs_no_move && analysis.placement_change(PlacementGoal::Rebalance)?.is_ok();
        let method = if has_choice {
            goal
        } else {
            PlacementGoal::Fewest
        };
        let change = analysis.placement_change(method)?.ok();
        let shown = change.map_or_else(
            || answers.placement.clone(),
            |change| change.placement_in(&answers.cluster),
        );
        let (before, after) = load_charts(answers, &shown);
        let main_hosts = main_hosts(&before, &after);
        let proposal = (change.is_some() || needs_no_move).then(|| ProposedPlacement {
            method,
            description: describe(answers, &shown),
            summary: change.map_or(answers, |change| change.answers()).summary(),
            load: Shared::new(after),
            moved_plan: change.map(|change| Shared::new(change.plan().clone())),
        });
        let rows = placement::table(answers, &shown, Effort::INTERACTIVE);
        Some(PlacementReport {
            recommendation: Recommendation::new(analysis)?,
            moves: fewest
                .ok()
                .and_then(|change| MoveList::new(analysis, change)),
            main_hosts,
            current: has_current.then(|| Shared::new(before)),
            basis: match answers.basis {
                Basis::Given if !answers.cluster.breaks_rules() => {
                    "Where the VMs run now.".to_owned()
                }
                basis => placement::basis(&answers.cluster, basis),
            },
            vms: Shared::new(vm_table(rows, has_current, proposal.is_some())),
            proposal,
            has_choice,
        })
    }
}

/// How a placement differs from the current or the assumed one.
fn describe(answers: &Answers, placement: &Placement) -> String {
    match (answers.basis, count_moved_vms(answers, placement)) {
        (Basis::Planned, _) if answers.spread_concern().is_some() => {
            "An even spread does not meet the target.".to_owned()
        }
        (Basis::Planned, _) => "The VMs are assumed to be spread evenly.".to_owned(),
        (_, 0) => "Keeps every VM where it runs.".to_owned(),
        (_, moved) => format!(
            "Moves {} of {}.",
            count(moved),
            vms(answers.cluster.vms.len() as u64)
        ),
    }
}

/// Charts the host load of the assessed and the proposed placement on one scale. The second chart
/// highlights arriving VMs.
/// It uses the `restarted` segment for them, although no host fails.
fn load_charts(answers: &Answers, proposed: &Placement) -> (LoadChart, LoadChart) {
    let (cluster, assessed) = (&answers.cluster, &answers.placement);
    let (before, after) = (
        Loads::without_failure(cluster, assessed),
        Loads::without_failure(cluster, proposed),
    );
    let scale = scale_end(&before).max(scale_end(&after));
    let mut chart = load_chart(&after, scale, Arrival::Restarted);
    let vms = (0..).map(VmIndex).zip(&cluster.vms);
    let moves = vms.filter_map(|(index, vm)| {
        let (from, to) = (assessed.host_of(vm.unit?)?, proposed.host_of(vm.unit?)?);
        (from != to).then_some((index, Some(to)))
    });
    let arrivals = Loads::after_moves(cluster, assessed, moves.collect());
    let arrival_chart = load_chart(&arrivals, scale, Arrival::Restarted);
    for (bar, arrival_bar) in chart.bars.iter_mut().zip(arrival_chart.bars) {
        // VMs without a host in the assessed placement have no move, and count as staying.
        if let Some(arriving) = arrival_bar.restarted {
            bar.running.width -= arriving.width;
            bar.running.label = arrival_bar.running.label;
            bar.restarted = Some(arriving);
        }
    }
    (load_chart(&before, scale, Arrival::Restarted), chart)
}

/// Selects the hosts to show for a large cluster. Overloaded hosts rank first, then those whose
/// load changes most, then the fullest. Empty if all hosts can be shown.
fn main_hosts(before: &LoadChart, after: &LoadChart) -> Vec<u32> {
    if before.bars.len() <= MAX_HOSTS {
        return Vec::new();
    }
    let mut hosts: Vec<_> = before.bars.iter().zip(&after.bars).collect();
    // Floats are not `Ord`, so the key is the negated share in steps of 0.01%.
    let descending = |share: f32| -(share * 1e4) as i32;
    sort_by_key(&mut hosts, |(current, proposed)| {
        let leaving = current.used() - proposed.running.width;
        let arriving = proposed.used() - proposed.running.width;
        (
            !current.is_short,
            descending(leaving + arriving),
            descending(current.used() - current.limit),
        )
    });
    hosts
        .iter()
        .take(MAX_HOSTS)
        .map(|(bar, _)| bar.host)
        .collect()
}

/// Lists the VMs, with a column for each placement that exists. An empty host name means no host.
fn vm_table(rows: Vec<PlacementRow>, has_current: bool, has_proposal: bool) -> Table {
    let is_moved = |row: &PlacementRow| {
        has_proposal && !row.host_now.is_empty() && row.host_now != row.host_planned
    };
    let (moving, staying): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_moved);
    let caption = if moving.is_empty() {
        "All VMs"
    } else {
        "All VMs, with those that move first"
    };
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
        Row::from(columns(cells.map(|text| {
            if text.is_empty() {
                "–".to_owned()
            } else {
                text
            }
        })))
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
        let Route {
            plan,
            answers,
            moves,
            ..
        } = change.route()?;
        let (text, steps) = (moves_with_status(analysis)?, &moves.steps);
        let mut sampler = RangeSampler::from_plan(plan);
        let estimates = steps
            .iter()
            .map(|step| time_ranges::estimate(plan, &answers.cluster, &mut sampler, step));
        let estimates: Vec<Option<MigrationRanges>> = estimates.collect();
        let rows = text
            .rows
            .into_iter()
            .zip(&estimates)
            .map(|(row, estimate)| {
                let times = estimate.map_or([row.time, row.downtime].map(Cell::from), |ranges| {
                    time_cells(&ranges)
                });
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
    use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
    use headroom::units::Memory;
    use headroom::{SummaryStatus, analyze};

    use super::PlacementReport;

    /// The large VM can restart only if both small ones share a host.
    fn fragmented() -> Plan {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        for (host, vm, gib) in [("a", "large", 48), ("b", "one", 24), ("c", "two", 24)] {
            plan.hosts
                .push(HostGroup::new(host, Memory::from_gib(64), 16));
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
        let lines = super::ChangeSummary::between(&current, &proposed).lines;
        let lines: Vec<_> = lines
            .iter()
            .map(|line| (&*line.subject, &*line.detail))
            .collect();
        assert_eq!(lines, [("one", "b → c"), ("large", "a → b")]);
    }

    #[test]
    fn proposal_status_includes_checks_that_moves_cannot_fix() {
        for ha_enabled in [true, false] {
            let mut plan = fragmented();
            plan.policy.ha_enabled = Some(ha_enabled);
            for method in [PlacementGoal::Fewest, PlacementGoal::Rebalance] {
                let comparison = PlacementReport::new(&analyze(&plan), method).unwrap();
                let proposal = comparison.proposal.unwrap();
                let moved_plan = proposal.moved_plan.unwrap();
                let expected = analyze(&moved_plan).answers().unwrap().summary().status;
                assert!(!comparison.has_choice);
                assert_eq!(proposal.summary.status, expected);
                assert_eq!(expected == SummaryStatus::NotSafe, !ha_enabled);
                assert!(comparison.recommendation.title.starts_with("Move "));
            }
        }
    }
}
