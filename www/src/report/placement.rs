//! View data for placements: the current one beside a proposed one, and the fewest moves.

use headroom::advice::change::placed;
use headroom::advice::moves::{Advice, Moves};
use headroom::advice::next::{Action, Fix, Step};
use headroom::assess::{Answers, Basis};
use headroom::base::sorting::sort_by_key;
use headroom::base::words::vms;
use headroom::cluster::{Placement, VmIndex};
use headroom::migration::band::{Band, Bands};
use headroom::model::Plan;
use headroom::placement::Answer;
use headroom::report::blocks::{Block, Cell, Row, Table, TextSection};
use headroom::report::migration::time_cell;
use headroom::report::moves::moves as describe_moves;
use headroom::report::placement::{self, PlacementRow};
use headroom::settings::Effort;
use headroom::units::count;
use headroom::{Analysis, Summary};
use headroom_text::report::advice::{action_remarks, judged_moves};
use serde::{Deserialize, Serialize};

use super::change::Change;
use super::load::{Changes, Loads};
use super::{LoadChart, move_times};
use crate::kit::Shared;

/// The most hosts that the charts show at first.
const MAX_HOSTS: usize = 16;

/// The smallest change of placement that meets the target, or why there is none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Recommendation {
    /// The result in a few words.
    pub title: String,
    /// The reason, and the status afterward.
    pub explanation: String,
    /// The plan after the fewest moves, if any VM moves.
    pub moved: Option<Shared<Plan>>,
    /// How that plan differs.
    pub change: Change,
    /// Whether the cluster needs a fix other than these moves.
    pub needs_other_fix: bool,
}

/// The current placement beside a proposed one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Comparison {
    pub recommendation: Recommendation,
    /// The steps of the recommendation, if any VM moves.
    pub moves: Option<MoveList>,
    /// The host load now, if the plan has a current placement.
    pub current: Option<Shared<LoadChart>>,
    /// What is known about the current placement.
    pub basis: String,
    pub proposal: Option<Proposal>,
    /// The hosts that the charts of a large cluster show first. Empty if the charts show all hosts.
    pub main_hosts: Vec<u32>,
    /// Whether both the fewest moves and a full rebalance are available.
    pub has_choice: bool,
    /// Every VM with its hosts. VMs that move come first.
    pub vms: Shared<Table>,
}

/// How a proposed placement was found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Method {
    /// As few VMs as possible leave their current hosts.
    FewestMoves,
    /// All VMs are placed from scratch.
    Rebalance,
}

/// A proposed placement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Proposal {
    pub method: Method,
    /// How many VMs move, and which hosts stay empty.
    pub description: String,
    /// The verdict with this placement. `None` if it is the one that the plan's own verdict is about.
    pub summary: Option<Summary>,
    pub load: Shared<LoadChart>,
    /// The plan with this placement, if any VM moves.
    pub moved: Option<Shared<Plan>>,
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

/// A fix of the overview, and its moves.
type MovingFix<'a> = (&'a Action, &'a Moves);

/// The overview's first fix that takes only moves and restart preferences.
pub fn moving_fix<'a>(analysis: &'a Analysis) -> Option<MovingFix<'a>> {
    let answers = analysis.answers()?;
    if answers.basis == Basis::Planned || answers.summary().status.recovers() {
        return None;
    }
    let next = analysis.next_actions(&mut |_| {})?;
    let is_preference = |fix: &Fix| matches!(fix, Fix::InstallPreferences(_));
    let mut needed = next
        .actions
        .iter()
        .filter(|action| !action.is_optional(&next.now));
    needed.find_map(|action| match action.steps.as_slice() {
        [Step::Move(moved)] if action.fixes.iter().all(is_preference) => {
            Some((&**action, moved.moves.as_ref()?))
        }
        _ => None,
    })
}

impl Recommendation {
    fn new(analysis: &Analysis, fix: Option<MovingFix<'_>>) -> Option<Recommendation> {
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let recovers = answers.summary().status.recovers();
        let without_moves = |title: &str, explanation: &str| Recommendation {
            title: title.to_owned(),
            explanation: explanation.to_owned(),
            moved: None,
            change: Change::default(),
            needs_other_fix: answers.summary().concerns().next().is_some(),
        };
        let planned = placement::placement(answers).sentence;
        if answers.basis == Basis::Planned {
            let title = match answers.planned {
                Answer::Placed(_) => "Every VM has a proposed host",
                Answer::Impossible(_) => "No safe placement",
                Answer::Undecided => "No placement was found",
            };
            return Some(without_moves(title, &planned));
        }
        if let Some((action, _)) = fix {
            let change = Change::between(plan, &action.plan);
            let mut sentences = action_remarks(action);
            sentences.push(format!(
                "After this change: {}",
                action.then.summary.headline
            ));
            return Some(Recommendation {
                title: change.title.clone(),
                change,
                explanation: sentences.join(" "),
                moved: Some(Shared::new(action.plan.clone())),
                needs_other_fix: !action.then.summary.status.recovers(),
            });
        }
        let text = judged_moves(analysis)?;
        let title = match analysis.moves()? {
            Advice::Safe if recovers => "No VM needs to move",
            Advice::Safe => "Capacity needs no moves",
            Advice::NotKnown { .. } => "Some VMs have no current host",
            Advice::NotFound { .. } => "No moves were found",
            Advice::Impossible(_) => {
                return Some(without_moves("Moving VMs does not help", &planned));
            }
            Advice::Moves(found) => {
                let after = found.leads_to(&answers.cluster);
                let title = match text.rows.as_slice() {
                    _ if found.refuted.is_some() => "Moving VMs is not enough".to_owned(),
                    [only] if found.stuck.is_empty() => format!("Move {} to {}", only.vm, only.to),
                    _ => format!("Move {}", vms(moving_vms(answers, &after))),
                };
                let moved = placed(plan, &answers.cluster, &after);
                let then = analysis.summary_after_moves();
                return Some(Recommendation {
                    title,
                    explanation: text.headline.clone(),
                    change: Change::between(plan, &moved),
                    moved: Some(Shared::new(moved)),
                    needs_other_fix: !then.is_some_and(|then| then.status.recovers()),
                });
            }
        };
        Some(without_moves(title, &text.headline))
    }
}

/// How many VMs a placement takes from their current host.
fn moving_vms(answers: &Answers, placement: &Placement) -> u64 {
    let vms = answers.cluster.vms.iter();
    let hosts = vms.filter_map(|vm| Some((vm.now()?, placement.host_of(vm.unit?)?)));
    hosts.filter(|(from, to)| from != to).count() as u64
}

impl Comparison {
    /// Compares the current placement with the preferred proposal, or else with the other one.
    pub fn new(analysis: &Analysis, preferred: Method) -> Option<Comparison> {
        let (fix, analysis) = (moving_fix(analysis), &analysis.settled(false));
        let answers = analysis.answers()?;
        let has_current = answers.basis != Basis::Planned;
        let fewest = match has_current.then(|| analysis.moves()).flatten() {
            Some(Advice::Moves(found)) => Some(found.leads_to(&answers.cluster)),
            Some(Advice::Safe) => Some(answers.placement.clone()),
            _ => None,
        };
        let fewest = fix
            .map(|(_, found)| found.leads_to(&answers.cluster))
            .or(fewest);
        let rebalanced = match &answers.planned {
            Answer::Placed(planned) => Some(&planned.placement),
            _ => None,
        };
        let chosen = match (fewest.as_ref(), rebalanced, preferred) {
            (Some(fewest), _, Method::FewestMoves) | (Some(fewest), None, _) => {
                Some((Method::FewestMoves, fewest))
            }
            (_, rebalanced, _) => rebalanced.map(|placement| (Method::Rebalance, placement)),
        };
        let shown = chosen.map_or(&answers.placement, |(_, placement)| placement);
        let rows = placement::table(answers, shown, Effort::INTERACTIVE);
        let table = vm_table(rows, has_current, chosen.is_some());
        let (before, after) = load_charts(answers, shown);
        let recommendation = Recommendation::new(analysis, fix)?;
        let moves = recommendation
            .moved
            .as_ref()
            .and_then(|_| MoveList::new(analysis, fix));
        Some(Comparison {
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
            proposal: chosen.map(|chosen| Proposal::new(analysis, answers, chosen, fix, after)),
            has_choice: fewest.is_some() && rebalanced.is_some(),
            vms: Shared::new(table),
        })
    }
}

/// The host load in the tested placement and in another one, on one scale. The second chart marks the VMs that arrive.
fn load_charts(answers: &Answers, other: &Placement) -> (LoadChart, LoadChart) {
    let (cluster, tested) = (&answers.cluster, &answers.placement);
    let (before, after) = (
        Loads::before(cluster, tested),
        Loads::before(cluster, other),
    );
    let scale = before.scale().max(after.scale());
    let mut chart = after.chart(scale);
    let vms = (0..).map(VmIndex).zip(&cluster.vms);
    let moves = vms.filter_map(|(index, vm)| {
        let (from, to) = (tested.host_of(vm.unit?)?, other.host_of(vm.unit?)?);
        (from != to).then_some((index, Some(to)))
    });
    let changes = Changes {
        moves: moves.collect(),
        ..Changes::default()
    };
    let split = Loads::after(cluster, tested, changes).chart(scale);
    for (bar, split) in chart.bars.iter_mut().zip(split.bars) {
        // VMs without a tested host have no move, and count as staying.
        if let Some(arriving) = split.restarted {
            bar.running.width -= arriving.width;
            bar.running.label = split.running.label;
            bar.restarted = Some(arriving);
        }
    }
    (before.chart(scale), chart)
}

/// The hosts whose load changes most, and then the fullest ones.
fn main_hosts(before: &LoadChart, after: &LoadChart) -> Vec<u32> {
    if before.bars.len() <= MAX_HOSTS {
        return Vec::new();
    }
    let mut hosts: Vec<_> = before.bars.iter().zip(&after.bars).collect();
    let descending = |share: f32| -(share * 1e4) as i32;
    sort_by_key(&mut hosts, |(now, then)| {
        let leaving = now.used() - then.running.width;
        let arriving = then.used() - then.running.width;
        (
            !now.is_short,
            descending(leaving + arriving),
            descending(now.used() - now.limit),
        )
    });
    hosts
        .iter()
        .take(MAX_HOSTS)
        .map(|(bar, _)| bar.host)
        .collect()
}

impl Proposal {
    fn new(
        analysis: &Analysis,
        answers: &Answers,
        (method, placement): (Method, &Placement),
        fix: Option<MovingFix<'_>>,
        load: LoadChart,
    ) -> Proposal {
        let (plan, cluster) = (analysis.plan(), &answers.cluster);
        let moving = moving_vms(answers, placement);
        let is_tested = moving == 0 && *placement == answers.placement;
        let fix = fix
            .map(|(action, _)| action)
            .filter(|_| method == Method::FewestMoves);
        let moved = fix
            .map(|action| action.plan.clone())
            .or_else(|| (!is_tested).then(|| placed(plan, cluster, placement)));
        let summary = match (method, fix) {
            (_, Some(action)) => Some(action.then.summary.clone()),
            (Method::FewestMoves, _) => analysis.summary_after_moves().cloned(),
            _ => moved.as_ref().and_then(|moved| {
                let after = Analysis::new(moved, analysis.effort());
                after.settled(false).answers().map(Answers::summary)
            }),
        };
        let all = vms(cluster.vms.len() as u64);
        let description = match (method, answers.basis) {
            (_, Basis::Planned) if answers.spread_concern().is_some() => {
                "An even spread does not meet the target.".to_owned()
            }
            (_, Basis::Planned) => "The VMs are assumed to be spread evenly.".to_owned(),
            _ if is_tested => "Keeps every VM where it runs.".to_owned(),
            (Method::FewestMoves, _) => format!("Moves {} of {all}.", count(moving)),
            (Method::Rebalance, _) => {
                let moves = format!(
                    "Places all VMs from scratch, which moves {} of {all}.",
                    count(moving)
                );
                let sentences = [moves]
                    .into_iter()
                    .chain(placement::placement(answers).spares);
                sentences.collect::<Vec<_>>().join(" ")
            }
        };
        Proposal {
            method,
            description,
            summary,
            load: Shared::new(load),
            moved: moved.map(Shared::new),
        }
    }
}

fn vm_table(rows: Vec<PlacementRow>, has_current: bool, has_proposal: bool) -> Table {
    let moves = |row: &PlacementRow| {
        has_proposal && !row.host_now.is_empty() && row.host_now != row.host_planned
    };
    let (moving, staying): (Vec<_>, Vec<_>) = rows.into_iter().partition(moves);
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
    let heads = ["VM", "Current host", "Proposed host", "Can restart on"];
    Table {
        caption: caption.to_owned(),
        heads: columns(heads.map(str::to_owned)),
        rows: moving.into_iter().chain(staying).map(row).collect(),
    }
}

impl MoveList {
    /// The moves of the fix, or else the fewest that capacity needs.
    fn new(analysis: &Analysis, fix: Option<MovingFix<'_>>) -> Option<MoveList> {
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let text = match fix {
            Some((_, found)) => describe_moves(&answers.cluster, &Advice::Moves(found.clone())),
            None => judged_moves(analysis)?,
        };
        let steps = match (fix, analysis.moves()?) {
            (Some((_, found)), _) | (_, Advice::Moves(found)) => found.steps.as_slice(),
            _ => &[],
        };
        let mut bands = Bands::of(plan);
        let estimates = steps
            .iter()
            .map(|step| move_times::estimate(plan, &answers.cluster, &mut bands, step));
        let estimates: Vec<Option<Band>> = estimates.collect();
        let rows = text
            .rows
            .into_iter()
            .zip(&estimates)
            .map(|(row, estimate)| {
                let times = estimate.map_or([row.time, row.downtime].map(Cell::from), |band| {
                    cells(&band)
                });
                let names = [row.step, row.vm, row.from, row.to].map(Cell::from);
                names.into_iter().chain(times).collect::<Vec<Cell>>()
            });
        let heads = ["Step", "VM", "From", "To", "Time", "Downtime"];
        let table = Table::new("Moves, in order", heads, rows);
        let notes = text
            .notes
            .into_iter()
            .chain(text.why.filter(|_| fix.is_none()));
        Some(MoveList {
            summary: fix
                .map(|(fix, _)| &fix.then.summary)
                .or(analysis.summary_after_moves())
                .cloned(),
            times: move_times::in_sequence(estimates.into_iter().flatten())
                .as_ref()
                .map(cells),
            table: Shared::new(table),
            notes: notes.collect(),
        })
    }
}

fn cells(band: &Band) -> [Cell; 2] {
    [time_cell(&band.total), time_cell(&band.downtime)]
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

    use super::{Comparison, Method};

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
        let (today, mut proposed) = (fragmented(), fragmented());
        proposed.vms[0].current_hosts = vec!["b".to_owned()];
        proposed.vms[1].current_hosts = vec!["c".to_owned()];
        let lines = super::Change::between(&today, &proposed).lines;
        let lines: Vec<_> = lines
            .iter()
            .map(|line| (&*line.subject, &*line.detail))
            .collect();
        assert_eq!(lines, [("one", "b → c"), ("large", "a → b")]);
    }

    #[test]
    fn a_proposal_has_the_status_of_its_plan_including_checks_that_moves_cannot_fix() {
        for ha_enabled in [true, false] {
            let mut plan = fragmented();
            plan.policy.ha_enabled = Some(ha_enabled);
            for method in [Method::FewestMoves, Method::Rebalance] {
                let comparison = Comparison::new(&analyze(&plan), method).unwrap();
                let proposal = comparison.proposal.unwrap();
                let moved = proposal.moved.unwrap();
                let expected = analyze(&moved).answers().unwrap().summary().status;
                assert_eq!(proposal.method, method);
                assert_eq!(proposal.summary.unwrap().status, expected);
                assert_eq!(expected == SummaryStatus::NotSafe, !ha_enabled);
                assert!(comparison.recommendation.title.starts_with("Move "));
            }
        }
    }
}
