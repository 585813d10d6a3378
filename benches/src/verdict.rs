//! Times a verdict for `benches/compare/verdicts.py`, which compares it with CP-SAT.

use headroom_document::document;
use headroom_model::settings::Effort;
use headroom_solver::placement::{self, Answer};
use headroom_solver::validate;

use crate::measure::timed;

/// Reads a plan from standard input, and prints whether any placement tolerates the required
/// failures. Also prints the median time in seconds, from validation to the checked proof.
pub fn run() -> Result<(), String> {
    let text = std::io::read_to_string(std::io::stdin()).map_err(|error| error.to_string())?;
    let plan = document::decode(&text).map_err(|problem| problem.cause)?;
    let (answer, time) = timed(|| {
        let cluster = validate::check(&plan).cluster?;
        let effort = Effort::thorough(&plan);
        Some(placement::plan(&cluster, cluster.failures, effort))
    });
    let label = match answer.ok_or("the plan has errors")? {
        Answer::Placed(_) => "yes",
        Answer::Impossible(_) => "no",
        Answer::Undecided => "open",
    };
    println!("{label} {}", time.as_secs_f64());
    Ok(())
}
