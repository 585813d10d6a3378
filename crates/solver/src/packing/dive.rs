//! Diving heuristic with backtracking, which turns a fractional pattern solution into a packing.
//!
//! The most used pattern is fixed on one host, and the linear program is solved again for the
//! remaining hosts and units. If the program leaves units unplaced, the fixed patterns cannot be
//! completed, and another pattern is tried. The number of changed choices grows gradually (limited
//! discrepancy search). A budget of pattern searches ensures termination. A *pattern* is a set of
//! units that fits one host (see [`super::patterns`]).
//!
//! Invariant: a returned packing is complete and valid. Finding none proves nothing.

use super::patterns::{PatternLimits, PatternProgram, relative_size};
use super::portfolio::Portfolio;
use super::{Assignment, Batch, Packing};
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
    free: FreeCapacity<'a>,
    /// Hosts whose pattern is fixed. Greedy heuristics may still add units to them.
    fixed_hosts: Vec<HostIndex>,
    /// The unplaced units. Empty batches remain, so that indices match the patterns.
    batches: Vec<Batch>,
    assignments: Vec<Assignment>,
}

impl Dive<'_> {
    /// Searches for a packing close to the fractional solution of `program`.
    pub(super) fn search(
        &mut self,
        program: &PatternProgram,
        free: &FreeCapacity,
        batches: &[Batch],
    ) -> Option<Packing> {
        let root = Node {
            free: free.clone(),
            fixed_hosts: Vec::new(),
            batches: batches.to_vec(),
            assignments: Vec::new(),
        };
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
        for (rank, (class, counts, host_count)) in program
            .most_used()
            .into_iter()
            .take(discrepancies + 1)
            .enumerate()
        {
            let mut child = node.clone();
            for host in program.classes[class]
                .hosts
                .iter()
                .take(host_count as usize)
            {
                child.fix_pattern(*host, counts, self.portfolio);
            }
            let unplaced: Vec<Batch> = child
                .batches
                .iter()
                .copied()
                .filter(|batch| batch.count > 0)
                .collect();
            if let Some(packing) = self.portfolio.pack(&child.free, &unplaced) {
                let mut assignments = child.assignments;
                assignments.extend(packing.puts);
                return Some(Packing {
                    puts: assignments,
                    left_over: Vec::new(),
                });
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
        let free = node.free.without(&node.fixed_hosts);
        let need = self.portfolio.need;
        let cost = relative_size(free.cluster(), need);
        let mut program = PatternProgram::new(&free, &node.batches, need, self.limits, cost)?;
        program.inherit_patterns(parent);
        while program.generate_columns(&mut |_, _, _| false) {}
        self.limits = program.limits;
        program.places_all().then_some(program)
    }
}

impl Node<'_> {
    /// Places the pattern `counts` on `host`, limited to the units that are still unplaced.
    fn fix_pattern(&mut self, host: HostIndex, counts: &[u32], portfolio: &Portfolio) {
        self.fixed_hosts.push(host);
        for (batch, count) in self.batches.iter_mut().zip(counts) {
            let claim = portfolio.need.claim(self.free.cluster().kind(batch.kind));
            let count = self.free.fit_count(claim, host, (*count).min(batch.count));
            if count > 0 {
                self.free.put(claim, host, count);
                batch.count -= count;
                self.assignments.push(Assignment {
                    kind: batch.kind,
                    host,
                    count,
                });
            }
        }
    }
}
