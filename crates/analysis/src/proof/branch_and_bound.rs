//! Proves a host's bound by branch and bound with clause learning and backjumping.
//!
//! The search assumes that the host has more points than claimed, and decides one variable at a time. A branch
//! closes when it violates a capacity inequality, or a weighted sum of one and the assumption in which the
//! undecided variables cancel. It yields a clause with only the relevant decisions. A clause without the last
//! decision also closes the other branch. The empty clause is the contradiction.
//!
//! *Points* are the VM weights of the [`super::certificate`]. Invariant: each clause follows by
//! reverse unit propagation (`rup`) from the lines that it cites.

use std::fmt::Write;

use headroom_model::base::sorting::sort_by;
use headroom_solver::cluster::Dimension;
use headroom_solver::packing::prices::Row;

use super::bits::HostEncoding;
use super::certificate::Certificate;
use super::formula::Formula;

/// Writes proof lines that derive, under `label`, that at most `max_points` fit on the host.
/// Returns `None` if the step budget runs out, or if some packing has more points.
pub(super) fn prove_bound(
    formula: &Formula,
    encoding: &HostEncoding,
    certificate: &Certificate,
    max_points: i128,
    label: &str,
    steps_left: &mut u32,
) -> Option<String> {
    let mut prover = BoundProver::new(formula, encoding, certificate, max_points, *steps_left);
    let items = prover.items.iter();
    let sum: Vec<String> = items.map(|item| format!("-{} x{}", item.points, item.number)).collect();
    let sum = sum.join(" ");
    // Open a proof by contradiction (`pbc`), and label the negated bound `@n`.
    prover.text = format!("{label} pbc {sum} >= -{max_points} : subproof\n@n pol -1;\n");
    let clause = prover.refute_branch(&mut Vec::new())?;
    *steps_left = prover.steps_left;
    let _ = writeln!(prover.text, "pol {};\nqed pbc : -1;", clause.label);
    Some(prover.text)
}

/// A variable with points, as an item of the host's knapsack problem.
struct Item {
    number: u32,
    points: i128,
    /// The demand in each of the prover's `capacities`.
    sizes: Vec<i128>,
    /// The anti-affinity groups.
    groups: Vec<u32>,
}

/// A proof line that rules out a combination of decisions.
struct Clause {
    label: String,
    /// The indices of the decisions, in ascending order.
    decisions: Vec<usize>,
}

/// Σ coefficient · x ≥ `rhs`, with the label of its proof line.
struct Inequality {
    label: String,
    coefficients: Vec<i128>,
    rhs: i128,
}

/// The search state for one host, and the proof text so far.
struct BoundProver<'a> {
    encoding: &'a HostEncoding,
    items: Vec<Item>,
    /// Each constrained dimension, with its capacity and the number of its inequality.
    capacities: Vec<(Dimension, i128, u32)>,
    max_points: i128,
    /// The weighted sums already written, as `(index in capacities, points multiplier, capacity
    /// multiplier)`.
    sums: Vec<(usize, i128, i128)>,
    steps_left: u32,
    clause_count: u32,
    text: String,
}

impl<'a> BoundProver<'a> {
    fn new(
        formula: &'a Formula,
        encoding: &'a HostEncoding,
        certificate: &Certificate,
        max_points: i128,
        steps_left: u32,
    ) -> BoundProver<'a> {
        let capacities = encoding.rows.iter().filter_map(|(row, inequality)| match row {
            Row::Room(dimension) => {
                Some((*dimension, i128::from(encoding.capacity[*dimension]), *inequality))
            }
            _ => None,
        });
        let capacities: Vec<_> = capacities.collect();
        let bits = encoding.bits.iter();
        let bits = bits.filter(|bit| bit.fits && certificate.points[bit.kind] > 0);
        let mut items: Vec<Item> = bits
            .map(|bit| {
                let size = |(dimension, ..): &(Dimension, i128, u32)| {
                    formula.weight(Row::Room(*dimension), bit.kind) * bit.vm_count
                };
                Item {
                    number: bit.number,
                    points: certificate.points[bit.kind] * bit.vm_count,
                    sizes: capacities.iter().map(size).collect(),
                    groups: formula.kinds[bit.kind].groups.clone(),
                }
            })
            .collect();
        // Variables are ordered by points per unit of capacity, and then by weight.
        let share = |item: &Item| {
            let shares = item.sizes.iter().zip(&capacities);
            let shares =
                shares.map(|(size, (_, capacity, _))| *size as f64 / (*capacity).max(1) as f64);
            shares.fold(1e-9, f64::max)
        };
        let density = |item: &Item| item.points as f64 / share(item);
        sort_by(&mut items, |a, b| {
            let by_density = density(b).total_cmp(&density(a));
            by_density.then(b.points.cmp(&a.points)).then(a.number.cmp(&b.number))
        });
        BoundProver {
            encoding,
            items,
            capacities,
            max_points,
            sums: Vec::new(),
            steps_left,
            clause_count: 0,
            text: String::new(),
        }
    }

    /// Derives a clause showing that no packing with these decisions exceeds the bound.
    /// `decided[i]` is whether item `i` is on the host.
    fn refute_branch(&mut self, decided: &mut Vec<bool>) -> Option<Clause> {
        self.steps_left = self.steps_left.checked_sub(1)?;
        if let Some(clause) =
            self.anti_affinity_conflict(decided).or_else(|| self.capacity_conflict(decided))
        {
            return Some(clause);
        }
        let index = decided.len();
        if index == self.items.len() {
            return None;
        }
        let mut branch_clauses = Vec::new();
        for is_selected in [true, false] {
            decided.push(is_selected);
            let clause = self.refute_branch(decided);
            decided.pop();
            let clause = clause?;
            if !clause.decisions.contains(&index) {
                // Backjump, because the conflict does not depend on this decision.
                return Some(clause);
            }
            branch_clauses.push(clause);
        }
        // Resolve the two branch clauses on this variable.
        let mut decisions: Vec<usize> =
            branch_clauses.iter().flat_map(|clause| clause.decisions.clone()).collect();
        sort_by(&mut decisions, Ord::cmp);
        decisions.dedup();
        decisions.retain(|decision| *decision != index);
        let labels: Vec<&str> = branch_clauses.iter().map(|clause| clause.label.as_str()).collect();
        let labels = labels.join(" ");
        Some(self.emit_clause(decided, decisions, &labels))
    }

    /// A conflict between two members of an anti-affinity group.
    fn anti_affinity_conflict(&mut self, decided: &[bool]) -> Option<Clause> {
        let last = decided.len().checked_sub(1).filter(|last| decided[*last])?;
        let selected = (0..last).filter(|index| decided[*index]);
        let conflict = selected.clone().find_map(|index| {
            let mut groups = self.items[index].groups.iter();
            let group = groups.find(|group| self.items[last].groups.contains(group))?;
            Some((index, self.encoding.row(Row::Exclusion(*group))?))
        });
        let (index, inequality) = conflict?;
        Some(self.emit_clause(decided, vec![index, last], &inequality.to_string()))
    }

    /// A conflict if the decisions exceed a capacity, or leave too little of it to beat the bound.
    fn capacity_conflict(&mut self, decided: &[bool]) -> Option<Clause> {
        for (dimension, (_, capacity, inequality)) in
            self.capacities.clone().into_iter().enumerate()
        {
            let capacity_limit = Inequality {
                label: inequality.to_string(),
                coefficients: self.items.iter().map(|item| -item.sizes[dimension]).collect(),
                rhs: -capacity,
            };
            if let Some(decisions) = capacity_limit.conflicting_decisions(decided) {
                return Some(self.emit_clause(decided, decisions, &capacity_limit.label));
            }
            // Bound the remaining points by the undecided item with the most points per unit of
            // capacity.
            let undecided = self.items[decided.len()..].iter();
            let sized = undecided.filter(|item| item.sizes[dimension] > 0);
            let best = sized.max_by(|a, b| {
                (a.points * b.sizes[dimension]).cmp(&(b.points * a.sizes[dimension]))
            });
            let (points_multiplier, capacity_multiplier) =
                best.map_or((1, 0), |best| (best.sizes[dimension], best.points));
            let combined = Inequality {
                label: String::new(),
                coefficients: self
                    .items
                    .iter()
                    .map(|item| {
                        points_multiplier * item.points
                            - capacity_multiplier * item.sizes[dimension]
                    })
                    .collect(),
                rhs: points_multiplier * (self.max_points + 1) - capacity_multiplier * capacity,
            };
            if let Some(decisions) = combined.conflicting_decisions(decided) {
                let label = self.weighted_sum_label(
                    dimension,
                    inequality,
                    points_multiplier,
                    capacity_multiplier,
                );
                return Some(self.emit_clause(decided, decisions, &label));
            }
        }
        None
    }

    /// The label of a weighted sum of the assumption (`@n`) and a capacity inequality. The line is
    /// written on first use.
    fn weighted_sum_label(
        &mut self,
        dimension: usize,
        inequality: u32,
        points_multiplier: i128,
        capacity_multiplier: i128,
    ) -> String {
        if capacity_multiplier == 0 {
            return "@n".to_owned();
        }
        let key = (dimension, points_multiplier, capacity_multiplier);
        let existing = self.sums.iter().position(|sum| *sum == key);
        let number = existing.unwrap_or_else(|| {
            self.sums.push(key);
            let number = self.sums.len() - 1;
            let _ = writeln!(
                self.text,
                "@l{number} pol @n {points_multiplier} * {inequality} {capacity_multiplier} * +;"
            );
            number
        });
        format!("@l{number}")
    }

    /// Writes a clause that rules out these decisions, citing the lines in `hints`.
    fn emit_clause(&mut self, decided: &[bool], decisions: Vec<usize>, hints: &str) -> Clause {
        self.clause_count += 1;
        let label = format!("@c{}", self.clause_count);
        let _ = write!(self.text, "{label} rup ");
        for index in &decisions {
            let sign = if decided[*index] { "~" } else { "" };
            let _ = write!(self.text, "+1 {sign}x{} ", self.items[*index].number);
        }
        let _ = writeln!(self.text, ">= 1 : {hints} ~;");
        Clause { label, decisions }
    }
}

impl Inequality {
    /// A subset of the decisions that makes the inequality unsatisfiable. `None` if it can still be
    /// satisfied.
    fn conflicting_decisions(&self, decided: &[bool]) -> Option<Vec<usize>> {
        let mut max_lhs = 0;
        // For each decision that lowers `max_lhs`, the amount and the decision's index.
        let mut penalties: Vec<(i128, usize)> = Vec::new();
        for (index, coefficient) in self.coefficients.iter().enumerate() {
            match decided.get(index) {
                Some(true) => max_lhs += coefficient,
                Some(false) => {}
                None => max_lhs += coefficient.max(&0),
            }
            match decided.get(index) {
                Some(true) if *coefficient < 0 => penalties.push((-coefficient, index)),
                Some(false) if *coefficient > 0 => penalties.push((*coefficient, index)),
                _ => {}
            }
        }
        let mut slack = self.rhs - 1 - max_lhs;
        if slack < 0 {
            return None;
        }
        // Drop the decisions with the smallest penalties, as long as the conflict remains.
        sort_by(&mut penalties, Ord::cmp);
        penalties.retain(|(penalty, _)| {
            let is_needed = *penalty > slack;
            if !is_needed {
                slack -= penalty;
            }
            is_needed
        });
        let mut decisions: Vec<usize> = penalties.into_iter().map(|(_, index)| index).collect();
        sort_by(&mut decisions, Ord::cmp);
        Some(decisions)
    }
}
