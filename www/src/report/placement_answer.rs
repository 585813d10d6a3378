//! The overview's answer on where the VMs should run. It shows the placement after the free fix, if
//! there is one.

use std::collections::BTreeSet;

use headroom::Overview;
use headroom::advice::fixes::{Action, Step};
use headroom::base::words::list;
use headroom_text::report::brief::{AdviceName, alternative_moves, placement_title, spread_method};
use serde::{Deserialize, Serialize};

use super::board::{Board, Layout};
use super::board_view::BoardView;
use crate::shared::Shared;

/// The most hosts that are drawn.
const MAX_HOSTS: usize = 6;

/// The most hosts that a line of [`PlacementAnswer::lines`] names.
const MAX_NAMES: usize = 8;

/// The placement in words, and the VMs of a few hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlacementAnswer {
    pub title: String,
    /// The sentences that make an even spread exact. It may be empty.
    pub method: String,
    /// The moves that would replace the setting of the fix, or that the moves do not suffice.
    pub alternative: Option<String>,
    /// Whether it differs from the placement that the status describes.
    pub is_proposed: bool,
    /// The drawn hosts and their VMs.
    pub board: Shared<BoardView>,
    /// A sentence on the hosts in service that get no VMs, if there are any.
    pub spares: Option<String>,
    /// Hosts with the sizes of their VMs, for a report. Empty if the plan has a placement of its own.
    pub lines: Vec<String>,
}

impl PlacementAnswer {
    pub fn new(overview: Overview) -> PlacementAnswer {
        let (answers, mut title) = (overview.answers(), placement_title(overview));
        let is_known = answers.is_placement_known();
        if let Some(second) = overview.second_plan() {
            let fix = second.fix();
            if fix.moves_vms() && !is_known {
                title = "Run the VMs like this".to_owned();
            }
            let after = &fix.then.answers;
            let moved = if is_known { moved_by(fix) } else { BTreeSet::new() };
            let board = Board::new(second.overview().plan(), &after.cluster);
            let layout = Layout::new(after.assumed_placement());
            let alternative = alternative_moves(overview, AdviceName::Section);
            return PlacementAnswer {
                alternative,
                method: spread_method(overview),
                is_proposed: fix.moves_vms(),
                ..PlacementAnswer::from_board(title, &board, &layout, &moved, is_known)
            };
        }

        let change = overview.placement().ok();
        let current = Layout::new(answers.assumed_placement());
        let layout = change
            .map_or(current.clone(), |change| Layout::new(&change.placement_in(&answers.cluster)));
        let board = Board::new(overview.plan(), &answers.cluster);
        let moved = (0..board.blocks.len())
            .filter(|block| is_known && layout.0[*block] != current.0[*block])
            .map(|block| board.blocks[block].name.clone());
        let is_proposed = layout.0 != current.0;
        let is_partial = is_proposed && !overview.status_after_moves().recovers();
        PlacementAnswer {
            is_proposed,
            method: spread_method(overview),
            alternative: is_partial.then(|| "That alone is not enough.".to_owned()),
            ..PlacementAnswer::from_board(title, &board, &layout, &moved.collect(), is_known)
        }
    }

    /// `moved` has the names of the blocks that move.
    fn from_board(
        title: String,
        whole: &Board,
        layout: &Layout,
        moved: &BTreeSet<String>,
        is_known: bool,
    ) -> PlacementAnswer {
        let by_host = whole.blocks_by_host(layout);
        let has_moved = |block: usize| moved.contains(&whole.blocks[block].name);
        let mut board = BoardView::from_layout(Shared::new(whole.clone()), layout, has_moved);
        board.keep_most_relevant(MAX_HOSTS);
        let lines = if is_known { Vec::new() } else { lines(whole, &by_host) };
        PlacementAnswer {
            title,
            method: String::new(),
            alternative: None,
            is_proposed: false,
            board: Shared::new(board),
            spares: spares(whole, &by_host),
            lines,
        }
    }
}

/// The names of the blocks that a fix moves.
fn moved_by(fix: &Action) -> BTreeSet<String> {
    let mut moved = BTreeSet::new();
    for step in &fix.steps {
        if let Step::Move(relocation) = step {
            let moves = relocation.moves.iter().flat_map(|moves| &moves.steps);
            moved.extend(moves.map(|step| relocation.cluster.unit_name(step.unit)));
        }
    }
    moved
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
