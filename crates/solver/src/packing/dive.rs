//! Diving heuristic with backtracking, which turns a fractional pattern solution into a packing.
//!
//! The most used pattern is fixed on one host, and the linear program is solved again for the
//! remaining hosts and units. If the program leaves units unplaced, the fixed patterns cannot be
//! completed, and another pattern is tried. The number of changed choices grows gradually (limited
//! discrepancy search). A budget of pattern searches ensures termination. A *pattern* is a set of
//! units that fits one host (see [`super::patterns`]).
//!
//! Invariant: a returned packing is complete and valid. Finding none proves nothing.

use super::patterns::{PatternLimits, PatternProgram, RoundedSolution, relative_size};
use super::portfolio::Portfolio;
use super::{Batch, Packing, nonempty};
use crate::cluster::{FreeCapacity, HostIndex};

/// Limit on the deviations from the most used pattern along one path of the search tree.
const MAX_DISCREPANCIES: usize = 12;

/// The context shared by all nodes of the search.
pub(super) struct Dive<'a> {
    pub(super) portfolio: &'a Portfolio,
    /// The remaining budget.
    pub(super) limits: PatternLimits,
}

/// A partial packing in the search tree.
#[derive(Clone)]
struct Node<'a> {
    partial: RoundedSolution<'a>,
    /// Hosts whose pattern is fixed. Greedy heuristics may still add units to them.
    fixed_hosts: Vec<HostIndex>,
}

impl Dive<'_> {
    /// Searches for a packing close to the fractional solution of `program`.
    pub(super) fn search(
        &mut self,
        program: &PatternProgram,
        free: &FreeCapacity,
        batches: &[Batch],
    ) -> Option<Packing> {
        let root = Node { partial: RoundedSolution::empty(free, batches), fixed_hosts: Vec::new() };
        (0..MAX_DISCREPANCIES).find_map(|discrepancies| self.descend(program, &root, discrepancies))
    }

    /// Fixes one pattern and recurses. Choosing the pattern of rank n (0 is the most used) costs n
    /// discrepancies.
    fn descend(
        &mut self,
        program: &PatternProgram,
        node: &Node,
        discrepancies: usize,
    ) -> Option<Packing> {
        let choices = program.most_used().into_iter().take(discrepancies + 1);
        for (rank, used) in choices.enumerate() {
            let mut child = node.clone();
            let hosts = &program.classes[used.pattern.class].hosts;
            for host in hosts.iter().take(used.whole_hosts().max(1) as usize) {
                child.fixed_hosts.push(*host);
                child.partial.place(used.pattern, *host, self.portfolio.need);
            }
            let unplaced = nonempty(&child.partial.unplaced);
            if let Some(packing) = self.portfolio.pack(&child.partial.free, &unplaced) {
                return Some(child.partial.complete_with(packing));
            }
            let packing = self
                .solve(program, &child)
                .and_then(|program| self.descend(&program, &child, discrepancies - rank));
            if packing.is_some() || self.limits.searches < program.classes.len() as u64 {
                return packing;
            }
        }
        None
    }

    /// Solves the program for the remaining hosts and units. Returns `None` if it is too large or
    /// leaves units unplaced.
    fn solve(&mut self, parent: &PatternProgram, node: &Node) -> Option<PatternProgram> {
        let free = node.partial.free.without(&node.fixed_hosts);
        let need = self.portfolio.need;
        let cost = relative_size(free.cluster(), need);
        let mut program =
            PatternProgram::new(&free, &node.partial.unplaced, need, self.limits, cost)?;
        program.inherit_patterns(parent);
        while program.generate_columns(&mut |_, _, _| false) {}
        self.limits = program.limits;
        program.places_all().then_some(program)
    }
}
