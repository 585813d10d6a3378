//! The overview's answer on where the VMs should run. It describes the placement after the free fix, if
//! there is one.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::Basis;
use headroom_model::base::words::list;
use headroom_model::units::count;
use headroom_solver::cluster::{Cluster, Placement};
use headroom_text::report::brief::{
    AdviceName, Figure, alternative_moves, placement_title, spread_cautions, spread_method,
};
use serde::{Deserialize, Serialize};

use super::board::{Board, Layout};

/// The most hosts that a line of [`PlacementAnswer::lines`] names.
const MAX_NAMES: usize = 8;

/// The placement in words.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlacementAnswer {
    pub figure: Figure,
    /// The sentences that make an even spread exact. It may be empty.
    pub method: String,
    /// The alternative to the fix, the conditions of the placement, and the spare hosts.
    pub notes: Vec<String>,
    /// Hosts with the sizes of their proposed VMs, for a report. Empty if the plan has a placement of its own.
    pub lines: Vec<String>,
}

impl PlacementAnswer {
    pub fn new(overview: Overview) -> PlacementAnswer {
        let (assessment, fix) =
            (overview.assessment(), overview.second_plan().map(|second| second.fix()));
        let passing = overview.passing();
        let after = fix.map_or(assessment, |fix| &fix.then.assessment);
        let proposed = match fix {
            Some(fix) => fix.moves_vms().then(|| after.assumed_placement().clone()),
            None => (overview.placement().ok())
                .map(|change| change.placement_in(&assessment.cluster))
                .filter(|placement| placement != assessment.assumed_placement()),
        };
        let per_host =
            vms_per_host(&after.cluster, proposed.as_ref().unwrap_or(after.assumed_placement()));
        let mut answer = PlacementAnswer {
            figure: figure(overview, proposed.is_some(), per_host),
            method: spread_method(overview),
            notes: Vec::from_iter(alternative_moves(overview, AdviceName::Section)),
            lines: Vec::new(),
        };
        answer.notes.extend(spread_cautions(overview));
        let Some(proposed) = proposed else { return answer };
        if fix.is_none() && !overview.status_after_moves().recovers() {
            answer.notes.push("That alone is not enough.".to_owned());
        }
        let board = Board::new(passing.plan(), &after.cluster);
        let by_host = board.blocks_by_host(&Layout::new(&proposed));
        answer.notes.extend(spares(&board, &by_host));
        if !assessment.is_placement_known() {
            answer.lines = lines(&board, &by_host);
        }
        answer
    }
}

/// The number of moves or, if the current hosts are unknown, the VMs per host.
fn figure(overview: Overview, is_proposed: bool, per_host: Option<String>) -> Figure {
    let (assessment, fix) =
        (overview.assessment(), overview.second_plan().map(|second| second.fix()));
    let passes = fix.is_some() || overview.status().recovers();
    let line = match fix {
        Some(_) if is_proposed => "This is part of the fix.".to_owned(),
        _ if assessment.basis == Basis::Planned && passes && !is_proposed => {
            "The answers assume that the hosts are about equally full. Your real placement may be less safe.".to_owned()
        }
        _ => format!("{}.", placement_title(overview)),
    };
    let moves = fix.map_or_else(
        || overview.moves().len(),
        |fix| fix.placements().flat_map(|moved| &moved.moves).map(|moves| moves.steps.len()).sum(),
    );
    match (moves, per_host) {
        (0, Some(range)) if is_proposed || assessment.basis == Basis::Planned => {
            Figure::new(&range, if range == "1" { "VM per host" } else { "VMs per host" }, line)
        }
        (1, _) => Figure::new("1", "move", line),
        _ => Figure::new(&count(moves as u64), "moves", line),
    }
}

/// The fewest and the most running VMs on a host in service. `None` if a VM has no host.
fn vms_per_host(cluster: &Cluster, placement: &Placement) -> Option<String> {
    let mut counts = vec![0; cluster.hosts.len()];
    for unit in cluster.vms.iter().filter(|vm| !vm.is_stopped).filter_map(|vm| vm.unit) {
        counts[placement.host_of(unit)?] += 1;
    }
    let counts = Vec::from_iter(cluster.hosts_in_service().map(|host| counts[host]));
    let (fewest, most) = (count(*counts.iter().min()?), count(*counts.iter().max()?));
    Some(if fewest == most { most } else { format!("{fewest}–{most}") })
}

/// Explains the empty hosts, which would otherwise look like an oversight.
fn spares(board: &Board, by_host: &[Vec<usize>]) -> Option<String> {
    let hosts = board.hosts.iter().zip(by_host);
    let empty = hosts.filter(|(host, blocks)| host.is_in_service && blocks.is_empty());
    let labels = Vec::from_iter(empty.map(|(host, _)| host.label.as_str()));
    let role = match labels.len() {
        0 => return None,
        1 => "stays empty as the spare",
        _ => "stay empty as spares",
    };
    Some(format!("{} {role} for a failover.", list(labels, MAX_NAMES)))
}

/// A line for each set of hosts with the same VM sizes.
fn lines(board: &Board, by_host: &[Vec<usize>]) -> Vec<String> {
    let mut sets: Vec<(Vec<&str>, String)> = Vec::new();
    for (host, blocks) in board.hosts.iter().zip(by_host).filter(|(host, _)| host.is_in_service) {
        let sizes = board.describe(blocks, usize::MAX);
        match sets.iter_mut().find(|(_, other)| *other == sizes) {
            Some((hosts, _)) => hosts.push(&host.label),
            None => sets.push((vec![&host.label], sizes)),
        }
    }
    let line = |(hosts, sizes): (Vec<&str>, String)| {
        let each = if hosts.len() > 1 { "each " } else { "" };
        format!("{}: {each}{sizes}.", list(hosts, MAX_NAMES))
    };
    sets.into_iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::super::board::BoardHost;
    use super::*;

    #[test]
    fn only_empty_hosts_in_service_are_spares() {
        let host = |(label, is_in_service): (&str, bool)| BoardHost {
            label: label.to_owned(),
            usable_kib: 1,
            is_in_service,
        };
        let hosts = [("a", true), ("b", true), ("c", false)].map(host).to_vec();
        let board = Board { hosts, blocks: Vec::new(), columns: Vec::new() };
        let text = spares(&board, &[vec![0], vec![], vec![]]);
        assert_eq!(text.as_deref(), Some("b stays empty as the spare for a failover."));
        assert_eq!(spares(&board, &[vec![0], vec![1], vec![]]), None);
    }
}
