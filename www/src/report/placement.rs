//! View data that compares the current placement with a proposed one, and lists the fewest moves.
//!
//! There are three sources of a proposal. A *fix* (`MoveOnlyFix`) is a recommended action that
//! needs only moves and restart preferences, and its `then` is the result afterward. It takes
//! precedence over `Analysis::moves`, the fewest moves that capacity needs. Both count as
//! `FewestMoves`. A `Rebalance` is `Answers::planned`, which places all VMs from scratch.
//!
//! `Answers::placement` is the placement that the verdict assessed. It is the current one, except
//! with `Basis::Planned`, which means that the plan has none.

use headroom::advice::change::placed;
use headroom::advice::moves::Advice;
use headroom::assess::{Answers, Basis};
use headroom::base::sorting::sort_by_key;
use headroom::base::words::vms;
use headroom::cluster::{Placement, VmIndex};
use headroom::migration::band::{MigrationRanges, RangeSampler};
use headroom::model::Plan;
use headroom::placement::Answer;
use headroom::report::blocks::{Block, Cell, Row, Table, TextSection};
use headroom::report::migration::time_cell;
use headroom::report::moves::moves as describe_moves;
use headroom::report::placement::{self, PlacementRow};
use headroom::settings::Effort;
use headroom::units::count;
use headroom::{Analysis, Summary};
use headroom_analysis::advice::moves::time_ranges;
use headroom_analysis::advice::transition::count_moved_vms;
use headroom_analysis::analysis::move_only_fix::{MoveOnlyFix, move_only_fix};
use headroom_analysis::capacity::load::Loads;
use headroom_text::report::advice::{action_notes, moves_with_status};
use headroom_text::report::change::ChangeSummary;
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

/// How a proposed placement was found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PlacementMethod {
    /// As few VMs as possible leave their current hosts.
    FewestMoves,
    /// All VMs are placed from scratch.
    Rebalance,
}

/// A proposed placement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProposedPlacement {
    pub method: PlacementMethod,
    /// How many VMs move, and which hosts stay empty.
    pub description: String,
    /// The verdict with this placement. `None` if the plan's verdict already uses this placement.
    pub summary: Option<Summary>,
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
    fn new(analysis: &Analysis, fix: Option<MoveOnlyFix<'_>>) -> Option<Recommendation> {
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let recovers = answers.summary().status.recovers();
        let without_moves = |title: &str, explanation: &str| Recommendation {
            title: title.to_owned(),
            explanation: explanation.to_owned(),
            moved_plan: None,
            change: ChangeSummary::default(),
            needs_other_fix: answers.summary().concerns().next().is_some(),
        };
        let planned_sentence = placement::placement(answers).sentence;
        if answers.basis == Basis::Planned {
            let title = match answers.planned {
                Answer::Placed(_) => "Every VM has a proposed host",
                Answer::Impossible(_) => "No safe placement",
                Answer::Undecided => "No placement was found",
            };
            return Some(without_moves(title, &planned_sentence));
        }
        if let Some((action, _)) = fix {
            let change = ChangeSummary::between(plan, &action.plan);
            let mut sentences = action_notes(action);
            sentences.push(format!(
                "After this change: {}",
                action.then.summary.headline
            ));
            return Some(Recommendation {
                title: change.title.clone(),
                change,
                explanation: sentences.join(" "),
                moved_plan: Some(Shared::new(action.plan.clone())),
                needs_other_fix: !action.then.summary.status.recovers(),
            });
        }
        let text = moves_with_status(analysis)?;
        let title = match analysis.moves()? {
            Advice::Safe if recovers => "No VM needs to move",
            Advice::Safe => "Capacity needs no moves",
            Advice::NotKnown { .. } => "Some VMs have no current host",
            Advice::NotFound { .. } => "No moves were found",
            Advice::Impossible(_) => {
                return Some(without_moves("Moving VMs does not help", &planned_sentence));
            }
            Advice::Moves(fewest_moves) => {
                let after = fewest_moves.leads_to(&answers.cluster);
                // `refuted` proves that no placement meets the target. `stuck` has the moves for
                // which no feasible order was found.
                let title = match text.rows.as_slice() {
                    _ if fewest_moves.refuted.is_some() => "Moving VMs is not enough".to_owned(),
                    [row] if fewest_moves.stuck.is_empty() => {
                        format!("Move {} to {}", row.vm, row.to)
                    }
                    _ => format!("Move {}", vms(count_moved_vms(answers, &after))),
                };
                let moved_plan = placed(plan, &answers.cluster, &after);
                let summary_after = analysis.summary_after_moves();
                return Some(Recommendation {
                    title,
                    explanation: text.headline.clone(),
                    change: ChangeSummary::between(plan, &moved_plan),
                    moved_plan: Some(Shared::new(moved_plan)),
                    needs_other_fix: !summary_after
                        .is_some_and(|summary| summary.status.recovers()),
                });
            }
        };
        Some(without_moves(title, &text.headline))
    }
}

impl PlacementReport {
    /// Compares the current placement with the result of the `preferred` method, falling back to
    /// the other method.
    pub fn new(analysis: &Analysis, preferred: PlacementMethod) -> Option<PlacementReport> {
        // The settled analysis matches what the web app shows when its workers are done. `false`
        // skips counting the failure sets of all levels.
        let (fix, analysis) = (move_only_fix(analysis), &analysis.settled(false));
        let answers = analysis.answers()?;
        let has_current = answers.basis != Basis::Planned;
        let fewest_for_capacity = match has_current.then(|| analysis.moves()).flatten() {
            Some(Advice::Moves(fewest_moves)) => Some(fewest_moves.leads_to(&answers.cluster)),
            Some(Advice::Safe) => Some(answers.placement.clone()),
            _ => None,
        };
        let fewest = fix
            .map(|(_, fewest_moves)| fewest_moves.leads_to(&answers.cluster))
            .or(fewest_for_capacity);
        let rebalanced = match &answers.planned {
            Answer::Placed(planned) => Some(&planned.placement),
            _ => None,
        };
        let chosen = match (fewest.as_ref(), rebalanced, preferred) {
            (Some(fewest), _, PlacementMethod::FewestMoves) | (Some(fewest), None, _) => {
                Some((PlacementMethod::FewestMoves, fewest))
            }
            (_, rebalanced, _) => {
                rebalanced.map(|placement| (PlacementMethod::Rebalance, placement))
            }
        };
        let shown = chosen.map_or(&answers.placement, |(_, placement)| placement);
        let rows = placement::table(answers, shown, Effort::INTERACTIVE);
        let table = vm_table(rows, has_current, chosen.is_some());
        let (before, after) = load_charts(answers, shown);
        let recommendation = Recommendation::new(analysis, fix)?;
        let moves = recommendation
            .moved_plan
            .as_ref()
            .and_then(|_| MoveList::new(analysis, fix));
        Some(PlacementReport {
            recommendation,
            moves,
            main_hosts: main_hosts(&before, &after),
            current: has_current.then(|| Shared::new(before)),
            basis: match answers.basis {
                Basis::Given if !answers.cluster.breaks_rules() => {
                    "Where the VMs run now.".to_owned()
                }
                basis => placement::basis(&answers.cluster, basis),
            },
            proposal: chosen
                .map(|chosen| ProposedPlacement::new(analysis, answers, chosen, fix, after)),
            has_choice: fewest.is_some() && rebalanced.is_some(),
            vms: Shared::new(table),
        })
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

impl ProposedPlacement {
    fn new(
        analysis: &Analysis,
        answers: &Answers,
        (method, placement): (PlacementMethod, &Placement),
        fix: Option<MoveOnlyFix<'_>>,
        load: LoadChart,
    ) -> ProposedPlacement {
        let (plan, cluster) = (analysis.plan(), &answers.cluster);
        let moved_count = count_moved_vms(answers, placement);
        let is_unchanged = moved_count == 0 && *placement == answers.placement;
        let fix_action = fix
            .map(|(action, _)| action)
            .filter(|_| method == PlacementMethod::FewestMoves);
        let moved_plan = fix_action
            .map(|action| action.plan.clone())
            .or_else(|| (!is_unchanged).then(|| placed(plan, cluster, placement)));
        let summary = match (method, fix_action) {
            (_, Some(action)) => Some(action.then.summary.clone()),
            (PlacementMethod::FewestMoves, _) => analysis.summary_after_moves().cloned(),
            _ => moved_plan.as_ref().and_then(|moved_plan| {
                let after = Analysis::new(moved_plan, analysis.effort());
                after.settled(false).answers().map(Answers::summary)
            }),
        };
        let total_vms = vms(cluster.vms.len() as u64);
        let description = match (method, answers.basis) {
            (_, Basis::Planned) if answers.spread_concern().is_some() => {
                "An even spread does not meet the target.".to_owned()
            }
            (_, Basis::Planned) => "The VMs are assumed to be spread evenly.".to_owned(),
            _ if is_unchanged => "Keeps every VM where it runs.".to_owned(),
            (PlacementMethod::FewestMoves, _) => {
                format!("Moves {} of {total_vms}.", count(moved_count))
            }
            (PlacementMethod::Rebalance, _) => {
                let moves = format!(
                    "Places all VMs from scratch, which moves {} of {total_vms}.",
                    count(moved_count)
                );
                let sentences = [moves]
                    .into_iter()
                    .chain(placement::placement(answers).spares);
                sentences.collect::<Vec<_>>().join(" ")
            }
        };
        ProposedPlacement {
            method,
            description,
            summary,
            load: Shared::new(load),
            moved_plan: moved_plan.map(Shared::new),
        }
    }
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
    /// The moves of the fix, or else the fewest that capacity needs.
    fn new(analysis: &Analysis, fix: Option<MoveOnlyFix<'_>>) -> Option<MoveList> {
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let text = match fix {
            Some((_, fewest_moves)) => {
                describe_moves(&answers.cluster, &Advice::Moves(fewest_moves.clone()))
            }
            None => moves_with_status(analysis)?,
        };
        let steps = match (fix, analysis.moves()?) {
            (Some((_, fewest_moves)), _) | (_, Advice::Moves(fewest_moves)) => {
                fewest_moves.steps.as_slice()
            }
            _ => &[],
        };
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
        let notes = text
            .notes
            .into_iter()
            .chain(text.why.filter(|_| fix.is_none()));
        Some(MoveList {
            summary: fix
                .map(|(fix, _)| &fix.then.summary)
                .or(analysis.summary_after_moves())
                .cloned(),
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

/// The table of alternative placements.
pub fn alternatives(analysis: &Analysis) -> Option<TextSection> {
    let table = headroom_text::report::advice::alternative_placements(analysis)?;
    Some(TextSection {
        headline: String::new(),
        blocks: vec![Block::Table(table)],
    })
}

#[cfg(test)]
mod tests {
    use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
    use headroom::units::Memory;
    use headroom::{SummaryStatus, analyze};

    use super::{PlacementMethod, PlacementReport};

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
            for method in [PlacementMethod::FewestMoves, PlacementMethod::Rebalance] {
                let comparison = PlacementReport::new(&analyze(&plan), method).unwrap();
                let proposal = comparison.proposal.unwrap();
                let moved_plan = proposal.moved_plan.unwrap();
                let expected = analyze(&moved_plan).answers().unwrap().summary().status;
                assert_eq!(proposal.method, method);
                assert_eq!(proposal.summary.unwrap().status, expected);
                assert_eq!(expected == SummaryStatus::NotSafe, !ha_enabled);
                assert!(comparison.recommendation.title.starts_with("Move "));
            }
        }
    }
}
