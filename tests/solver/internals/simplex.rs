//! Tests of `packing::simplex`.

use headroom_solver::packing::simplex::{Simplex, Termination};

/// Minimizes u + v subject to 2x + u = 4 and x + y + v = 3. The optimum is 0, with x = 2.
#[test]
fn finds_the_optimum() {
    let mut program = Simplex::new(&[4.0, 3.0], &[1.0, 1.0]);
    let x = program.add_column(0.0, vec![(0, 2.0), (1, 1.0)]);
    program.add_column(0.0, vec![(1, 1.0)]);
    assert_eq!(program.solve(100), Termination::Optimal);
    assert!(program.objective().abs() < 1e-9);
    assert!((program.solution()[x] - 2.0).abs() < 1e-9);
}
