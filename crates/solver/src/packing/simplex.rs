//! Revised simplex for small linear programs. Returns the optimum and the dual values.
//!
//! It minimizes c·x subject to A·x = b and x ≥ 0, with b ≥ 0 and an initial basis of unit columns.
//! The basis inverse is explicit, and columns can be added between runs for column generation.
//! Results are floating point, so callers verify them in integers. Numerical error can lose a
//! proof, but cannot produce a wrong one.
//!
//! Invariant: the basis is always feasible. Results are bit-identical on all platforms, because
//! only +, −, × and ÷ are used, in a fixed order.

/// Reduced costs within this distance of zero count as zero.
const COST_TOLERANCE: f64 = 1e-9;
/// Pivots below this are not used.
const PIVOT_TOLERANCE: f64 = 1e-9;
/// After this many pivots without progress, Bland's rule chooses the entering column to avoid
/// cycling.
const MAX_STALLED_PIVOTS: u32 = 200;

/// A linear program with its current basis.
#[derive(Debug, Clone)]
pub struct Simplex {
    rows: usize,
    columns: Vec<Column>,
    /// The column in the basis at each row.
    basis: Vec<usize>,
    /// The inverse of the basis, row by row.
    inverse: Vec<f64>,
    /// The value of the basic column of each row.
    values: Vec<f64>,
    /// The dual value of each row.
    duals: Vec<f64>,
}

#[derive(Debug, Clone)]
struct Column {
    cost: f64,
    /// The nonzero entries, as `(row, coefficient)`.
    entries: Vec<(usize, f64)>,
    basic: bool,
}

/// How a run ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Termination {
    /// No column improves the current basis.
    Optimal,
    /// The pivot limit was reached. The current basis is still feasible.
    Limit,
}

impl Simplex {
    /// Creates a program with the right-hand sides b, and a basis of one unit column per row with
    /// the given costs.
    pub fn new(right_sides: &[f64], unit_costs: &[f64]) -> Simplex {
        let rows = right_sides.len();
        let mut inverse = vec![0.0; rows * rows];
        let columns = (0..rows)
            .map(|row| {
                inverse[row * rows + row] = 1.0;
                Column { cost: unit_costs[row], entries: vec![(row, 1.0)], basic: true }
            })
            .collect();
        Simplex {
            rows,
            columns,
            basis: (0..rows).collect(),
            inverse,
            values: right_sides.to_vec(),
            duals: unit_costs.to_vec(),
        }
    }

    /// Adds a column of `(row, coefficient)` entries and returns its index.
    pub fn add_column(&mut self, cost: f64, entries: Vec<(usize, f64)>) -> usize {
        self.columns.push(Column { cost, entries, basic: false });
        self.columns.len() - 1
    }

    /// The dual value of each row.
    pub(crate) fn duals(&self) -> &[f64] {
        &self.duals
    }

    /// The value of each column.
    pub fn solution(&self) -> Vec<f64> {
        let mut solution = vec![0.0; self.columns.len()];
        for (row, column) in self.basis.iter().enumerate() {
            solution[*column] = self.values[row];
        }
        solution
    }

    /// The objective value of the current solution.
    pub fn objective(&self) -> f64 {
        let basic = self.basis.iter().zip(&self.values);
        basic.map(|(column, value)| self.columns[*column].cost * value).sum()
    }

    /// Pivots until the basis is optimal, at most `max_pivots` times.
    pub fn solve(&mut self, max_pivots: u32) -> Termination {
        let mut stalled_pivots = 0;
        for _ in 0..max_pivots {
            let Some(entering) = self.entering_column(stalled_pivots > MAX_STALLED_PIVOTS) else {
                return Termination::Optimal;
            };
            let direction = self.direction(entering);
            let Some(leaving) = self.leaving_row(&direction) else {
                // The program appears unbounded, which nonnegative costs rule out, so give up.
                return Termination::Limit;
            };
            let step = self.values[leaving] / direction[leaving];
            stalled_pivots = if step > PIVOT_TOLERANCE { 0 } else { stalled_pivots + 1 };
            self.pivot(entering, leaving, &direction, step);
        }
        Termination::Limit
    }

    fn reduced_cost(&self, column: &Column) -> f64 {
        let dual_cost: f64 =
            column.entries.iter().map(|(row, entry)| self.duals[*row] * entry).sum();
        column.cost - dual_cost
    }

    /// The column with the most negative reduced cost, or the first negative one under Bland's
    /// rule. `None` if the basis is optimal.
    fn entering_column(&self, use_blands_rule: bool) -> Option<usize> {
        let mut best = -COST_TOLERANCE;
        let mut entering = None;
        for (index, column) in self.columns.iter().enumerate() {
            if column.basic {
                continue;
            }
            let cost = self.reduced_cost(column);
            if cost < best {
                if use_blands_rule {
                    return Some(index);
                }
                best = cost;
                entering = Some(index);
            }
        }
        entering
    }

    /// The entering column multiplied by the basis inverse.
    fn direction(&self, entering: usize) -> Vec<f64> {
        let entries = &self.columns[entering].entries;
        let product =
            |row: &[f64]| entries.iter().fold(0.0, |sum, (index, entry)| sum + row[*index] * entry);
        self.inverse.chunks_exact(self.rows.max(1)).map(product).collect()
    }

    /// The minimum ratio test. Ties go to the row with the largest pivot.
    fn leaving_row(&self, direction: &[f64]) -> Option<usize> {
        let mut leaving: Option<(f64, usize)> = None;
        for (row, pivot) in direction.iter().enumerate() {
            if *pivot <= PIVOT_TOLERANCE {
                continue;
            }
            let ratio = self.values[row] / pivot;
            let is_better = leaving.is_none_or(|(min_ratio, best_row)| {
                ratio < min_ratio - 1e-12
                    || (ratio <= min_ratio + 1e-12 && *pivot > direction[best_row])
            });
            if is_better {
                leaving = Some((ratio, row));
            }
        }
        leaving.map(|(_, row)| row)
    }

    /// Brings column `entering` into the basis at row `leaving`, and updates the inverse, the
    /// values and the duals.
    fn pivot(&mut self, entering: usize, leaving: usize, direction: &[f64], step: f64) {
        let cost = self.reduced_cost(&self.columns[entering]);
        let pivot = direction[leaving];
        let (before, rest) = self.inverse.split_at_mut(leaving * self.rows);
        let (pivot_row, after) = rest.split_at_mut(self.rows);
        for entry in pivot_row.iter_mut() {
            *entry /= pivot;
        }
        let other_rows = before
            .chunks_exact_mut(self.rows)
            .zip(&direction[..leaving])
            .chain(after.chunks_exact_mut(self.rows).zip(&direction[leaving + 1..]));
        for (row, factor) in other_rows {
            if *factor != 0.0 {
                for (entry, pivot) in row.iter_mut().zip(pivot_row.iter()) {
                    *entry -= factor * pivot;
                }
            }
        }
        for (value, factor) in self.values.iter_mut().zip(direction) {
            *value = (*value - factor * step).max(0.0);
        }
        self.values[leaving] = step.max(0.0);
        for (dual, pivot) in self.duals.iter_mut().zip(pivot_row.iter()) {
            *dual += cost * pivot;
        }
        let leaving_column = std::mem::replace(&mut self.basis[leaving], entering);
        self.columns[leaving_column].basic = false;
        self.columns[entering].basic = true;
    }
}
