//! How long does it take to a verdict? What `benches/compare/verdicts.py` asks, beside CP-SAT.

use std::time::Instant;

use headroom::format::document;
use headroom::settings::Effort;
use headroom::{placement, validate};
use headroom_bench::questions::answer_word;

/// Reads a plan from standard input, and prints whether some placement survives its failures and how many seconds
/// that took: from the plan to the checked proof, the first time in this process.
pub fn run() -> Result<(), String> {
    let text = std::io::read_to_string(std::io::stdin()).map_err(|problem| problem.to_string())?;
    let plan = document::decode(&text).map_err(|problem| problem.cause)?;
    let start = Instant::now();
    let cluster = validate::check(&plan)
        .cluster
        .ok_or("the plan has errors")?;
    let answer = placement::plan(&cluster, cluster.failures, Effort::thorough(&plan));
    println!("{} {}", answer_word(&answer), start.elapsed().as_secs_f64());
    Ok(())
}
