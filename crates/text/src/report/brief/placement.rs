//! The line on where the VMs should run.

use headroom_analysis::advice::fixes::Action;
use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::analysis::overview::{Overview, ProposedMove};
use headroom_assess::assess::Basis;
use headroom_assess::scheduler::Spread;
use headroom_model::base::words::{counted, list};

use super::{AdviceName, spread};
use crate::report::blocks::Cell;
use crate::report::proposal::{ProposalText, balancer_instruction, spread_title};
use crate::report::words::{size_counts, unit_name};

/// The most moves that a fix names itself.
const MAX_MOVES_IN_FIX: usize = 2;

/// The most moves that the placement line names.
const MAX_NAMED_MOVES: usize = 4;

/// The placement in a few words, without a period.
pub fn placement_title(overview: Overview) -> String {
    let assessment = overview.assessment();
    let title = match overview.second_plan() {
        Some(second) if !second.fix().moves_vms() => match assessment.basis {
            Basis::Planned => spread_title(assessment),
            _ if assessment.placement_passes() || second.gives_up() => "No VM needs to move",
            _ => "With the fix, no VM needs to move",
        },
        _ => return ProposalText::from_overview(overview).title,
    };
    title.to_owned()
}

/// The moves of the fix, those that would replace it, or the placement that the answers assume.
pub(super) fn sentence(overview: Overview, advice: AdviceName) -> String {
    let second = overview.second_plan();
    let mut sentences = match spread::passing_spread(overview) {
        _ if second.is_some_and(|second| second.fix().moves_vms()) => {
            moves_of_fix(overview, advice)
        }
        Some((passing, spread)) => {
            // Without a second plan, the headline has the spread.
            let title = second.map(|_| match spread {
                Spread::LargestFirst => {
                    "Spread the VMs evenly, and place the largest ones first.".to_owned()
                }
                _ => format!("{}.", placement_title(overview)),
            });
            title.into_iter().chain(spread::cautions(passing)).collect()
        }
        None => vec![format!("{}.", placement_title(overview))],
    };
    sentences.extend(alternative_moves(overview, advice));
    let has_figures =
        second.is_some() || overview.status().recovers() || overview.failures().count() > Some(0);
    if overview.assessment().basis == Basis::Planned && has_figures {
        let remedy = if overview.plan().is_imported() {
            "Add the host of each VM to check where they really run."
        } else {
            "Import your inventory to check where the VMs really run."
        };
        sentences.push(format!("Your real placement may be less safe. {remedy}"));
    }
    sentences.join(" ")
}

fn moves_of_fix(overview: Overview, advice: AdviceName) -> Vec<String> {
    let is_known = overview.assessment().is_placement_known();
    vec![match overview.moves().as_slice() {
        [] if !is_known && advice == AdviceName::Option => {
            "Add --details to see which sizes of VM go on each host.".to_owned()
        }
        [] => format!("{}.", placement_title(overview)),
        moves if moves.len() <= MAX_MOVES_IN_FIX && is_known => {
            "Only the VMs in the fix need to move.".to_owned()
        }
        moves => match named_moves(moves) {
            Some(named) if moves.len() == 1 => format!("Move {named}."),
            Some(named) => format!("In this order, move {named}."),
            None => format!("See {} for the {} in order.", advice.phrase(), move_count(moves)),
        },
    }]
}

/// The moves for a cluster whose license or policy rules out the setting of its fix.
pub fn alternative_moves(overview: Overview, advice: AdviceName) -> Option<String> {
    let second = overview.second_plan()?;
    if second.fix().moves_vms() || !overview.status_after_moves().recovers() {
        return None;
    }
    let moves = overview.moves();
    let named = named_moves(&moves).filter(|_| balancer_instruction(overview.plan()).is_none());
    let source = if advice == AdviceName::Option { "--moves" } else { "Placement" };
    Some(match named {
        _ if moves.is_empty() => {
            "Instead of this fix, you can plan which VM runs on which host.".to_owned()
        }
        Some(named) => format!("Instead of this fix, you can move {named}."),
        None => format!(
            "Instead of this fix, you can make the {} listed under {source}.",
            move_count(&moves)
        ),
    })
}

/// Lists the moves if they are few. One that interrupts a VM needs the full list with its warning.
fn named_moves(moves: &[ProposedMove]) -> Option<String> {
    let is_live = moves.iter().all(|step| step.time().way == MoveMethod::Live);
    (is_live && moves.len() <= MAX_NAMED_MOVES)
        .then(|| list(moves.iter().map(move_phrase), MAX_NAMED_MOVES))
}

fn move_phrase(proposed: &ProposedMove) -> String {
    let (cluster, step) = proposed.step();
    format!("{} to {}", unit_name(cluster, step.unit), cluster.host_label(step.to))
}

fn move_count(moves: &[ProposedMove]) -> String {
    counted(moves.len() as u64, "move", "moves")
}

/// The sizes of the VMs on each host in the placement of a fix. Hosts with the same VMs share a row.
pub fn hosts_by_size(fix: &Action) -> Vec<Vec<Cell>> {
    let (cluster, placement) = (&fix.then.assessment.cluster, &fix.then.assessment.placement);
    // The protected VMs of each host, and the others.
    let mut sizes = vec![[Vec::new(), Vec::new()]; cluster.hosts.len()];
    for vm in &cluster.vms {
        if let Some(host) = vm.unit.and_then(|unit| placement.host_of(unit)) {
            sizes[host][usize::from(!vm.restarts)]
                .push(fix.then.plan.vms[vm.group].memory.assigned());
        }
    }
    let mut rows: Vec<(Vec<String>, String)> = Vec::new();
    for host in cluster.hosts_in_service() {
        let [protected, others] = sizes[host].clone().map(|sizes| size_counts(sizes, usize::MAX));
        let vms = match sizes[host].each_ref().map(Vec::is_empty) {
            [_, true] => protected,
            [true, false] => format!("{others} outside HA"),
            [false, false] => format!("{protected}; outside HA {others}"),
        };
        let label = cluster.host_label(host);
        match rows.iter_mut().find(|(_, other)| *other == vms) {
            Some((hosts, _)) => hosts.push(label),
            None => rows.push((vec![label], vms)),
        }
    }
    let row = |(hosts, vms): (Vec<String>, String)| {
        let each = if hosts.len() > 1 { "each " } else { "" };
        vec![Cell::from(hosts.join(", ")), Cell::from(format!("{each}{vms}"))]
    };
    rows.into_iter().map(row).collect()
}
