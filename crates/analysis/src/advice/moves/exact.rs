//! Finds the minimum number of moves by breadth-first search over placements.
//!
//! Placements with the same number of units of each kind on each host are equivalent. Every step
//! must fit when it is made, so the result is executable and the search covers every order and
//! detour. The number of placements is limited.
//!
//! Invariant: the lower bound rises past a depth only if every placement up to that depth is proved
//! to miss the goal.

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by;
use headroom_solver::cluster::{HostIndex, UnitIndex};
use headroom_solver::survival::Verdict;

use super::goal::Goal;
use super::state::MoveState;

/// The solution and lower bound from a breadth-first search.
pub(super) struct ExactResult {
    /// The shortest sequence found that reaches the goal, as `(unit, destination)` pairs.
    pub(super) steps: Option<Vec<(UnitIndex, HostIndex)>>,
    /// A proved lower bound on the number of moves.
    pub(super) at_least: u32,
    /// The number of placements visited.
    pub(super) placements: u64,
}

/// The canonical key of a placement: sorted `(kind, host, change in unit count)` entries, relative
/// to the start.
type Difference = Vec<(u32, u32, i32)>;

/// A placement, stored as the step from its parent. The root has neither.
struct Node {
    parent: Option<usize>,
    step: Option<(UnitIndex, HostIndex)>,
}

struct BreadthFirstSearch<'a, 'g> {
    goal: &'g mut Goal<'a>,
    nodes: Vec<Node>,
    visited: Interner<Difference>,
    /// The remaining budget of placements.
    placements_left: u64,
    placements: u64,
    /// Whether every visited placement is proved to miss the goal.
    is_proved: bool,
}

enum LayerResult {
    /// The node at this index reaches the goal.
    Solved(usize),
    /// The nodes that one more move leads to.
    Next(Vec<usize>),
    OverBudget,
}

/// Searches all sequences shorter than `upper_bound`, from a state that misses the goal.
pub(super) fn search(
    state: &mut MoveState,
    goal: &mut Goal,
    upper_bound: u32,
    max_placements: u64,
) -> ExactResult {
    if max_first_moves(state) > max_placements {
        // The budget does not cover even the first layer, so the search could prove nothing.
        return ExactResult { steps: None, at_least: 1, placements: 0 };
    }
    let mut search = BreadthFirstSearch {
        goal,
        nodes: vec![Node { parent: None, step: None }],
        visited: Interner::default(),
        placements_left: max_placements,
        placements: 0,
        is_proved: true,
    };
    search.visited.insert_full(Difference::new());
    let mut frontier = vec![0];
    let (mut at_least, mut steps) = (1, None);
    for moves in 1..upper_bound {
        match search.expand_layer(state, &frontier) {
            LayerResult::Solved(node) => {
                steps = Some(search.steps_to(node));
                break;
            }
            // Every reachable placement has been visited.
            LayerResult::Next(next) if next.is_empty() => break,
            LayerResult::Next(next) => {
                frontier = next;
                at_least = if search.is_proved { moves + 1 } else { at_least };
            }
            LayerResult::OverBudget => break,
        }
    }
    ExactResult { steps, at_least, placements: search.placements }
}

/// An upper bound on the size of the first layer.
fn max_first_moves(state: &MoveState) -> u64 {
    let hosts = state.cluster.host_indices();
    let kinds: u64 = hosts.map(|host| state.movers(host).len() as u64).sum();
    kinds.saturating_mul(state.cluster.hosts.len() as u64)
}

impl BreadthFirstSearch<'_, '_> {
    /// Expands each node of the frontier, by replaying its steps on `state` and undoing them
    /// afterward.
    fn expand_layer(&mut self, state: &mut MoveState, frontier: &[usize]) -> LayerResult {
        let mut next = Vec::new();
        for node in frontier {
            let steps = self.steps_to(*node);
            let mut undo = Vec::new();
            for (unit, to) in &steps {
                undo.push((*unit, state.host_of(*unit)));
                state.move_unit(*unit, *to);
            }
            let result = self.expand(state, *node, &mut next);
            for (unit, from) in undo.into_iter().rev() {
                state.move_unit(unit, from);
            }
            match result {
                Some(LayerResult::Next(_)) | None => {}
                Some(result) => return result,
            }
        }
        LayerResult::Next(next)
    }

    /// Visits every placement that is one move from `node`. Returns `Some` if the search must stop.
    fn expand(
        &mut self,
        state: &mut MoveState,
        node: usize,
        next: &mut Vec<usize>,
    ) -> Option<LayerResult> {
        let destinations: Vec<HostIndex> = state.cluster.hosts_in_service().collect();
        // Units also leave hosts that are out of service.
        let sources: Vec<HostIndex> = state.cluster.host_indices().collect();
        // Try moves that obey soft rules first, so that they win ties.
        for breaks_soft_rules in [false, true] {
            for from in &sources {
                for unit in state.movers(*from) {
                    for to in &destinations {
                        let is_in_pass =
                            state.would_break_anti_affinity(unit, *to) == breaks_soft_rules;
                        if !is_in_pass || !state.can_move(unit, *to) {
                            continue;
                        }
                        if let Some(result) = self.visit(state, node, (unit, *to), next) {
                            return Some(result);
                        }
                    }
                }
            }
        }
        None
    }

    /// Tests the placement after one move and adds it to `next`, unless it was already visited.
    /// Returns `Some` if the search must stop.
    fn visit(
        &mut self,
        state: &mut MoveState,
        node: usize,
        (unit, to): (UnitIndex, HostIndex),
        next: &mut Vec<usize>,
    ) -> Option<LayerResult> {
        let from = state.host_of(unit);
        state.move_unit(unit, to);
        let mut result = None;
        if self.visited.insert_full(difference(state)).1 {
            if self.placements_left == 0 || self.goal.tests_left == 0 {
                result = Some(LayerResult::OverBudget);
            } else {
                self.placements_left -= 1;
                self.placements += 1;
                self.nodes.push(Node { parent: Some(node), step: Some((unit, to)) });
                let child = self.nodes.len() - 1;
                next.push(child);
                match self.goal.verdict(state) {
                    Verdict::Survives => result = Some(LayerResult::Solved(child)),
                    Verdict::Fails => {}
                    Verdict::Undecided => self.is_proved = false,
                }
            }
        }
        state.move_unit(unit, from);
        result
    }

    fn steps_to(&self, node: usize) -> Vec<(UnitIndex, HostIndex)> {
        let mut steps = Vec::new();
        let mut cursor = Some(node);
        while let Some(node) = cursor {
            steps.extend(self.nodes[node].step);
            cursor = self.nodes[node].parent;
        }
        steps.reverse();
        steps
    }
}

fn difference(state: &MoveState) -> Difference {
    let mut changes: Difference = Vec::new();
    let mut record = |kind: u32, host: HostIndex, delta: i32| {
        let is_same = |change: &&mut (u32, u32, i32)| change.0 == kind && change.1 == host.0;
        match changes.iter_mut().find(is_same) {
            Some(change) => change.2 += delta,
            None => changes.push((kind, host.0, delta)),
        }
    };
    for unit in state.moved() {
        let kind = state.cluster.unit(unit).kind.0;
        record(kind, state.home_of(unit), -1);
        record(kind, state.host_of(unit), 1);
    }
    changes.retain(|change| change.2 != 0);
    sort_by(&mut changes, Ord::cmp);
    changes
}
