//! The `compare` subcommand, which compares two plans or two inventories of the same clusters.

use std::path::PathBuf;

use headroom_analysis::analysis::Analysis;
use headroom_output::text::Outline;
use headroom_solver::validate::check;
use headroom_text::report::compare::compare;

use crate::answer::{Answer, ERROR_STATUS, Output, Refusal};
use crate::assess::clusters::{self, Selection};
use crate::overrides::Overrides;
use crate::terminal::progress;
use crate::{fleet, input};

const AFTER_HELP: &str = "\
Examples:
  headroom compare before.json after.json
  headroom compare --cluster Prod may.xlsx june.xlsx";

/// The arguments of `compare`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// The earlier plan or inventory
    before: PathBuf,
    /// The later plan or inventory
    now: PathBuf,
    /// Compare only this cluster of both inventories
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    /// Show long tables in full, with sources and derivations
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    overrides: Overrides,
}

/// Assesses both inputs, and reports the differences.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let find = |file: &PathBuf| {
        clusters::find(
            std::slice::from_ref(file),
            arguments.cluster.as_deref(),
            &arguments.overrides,
        )
    };
    let mut outline = Outline::new(arguments.details);
    let status = match (find(&arguments.before)?.selection, find(&arguments.now)?.selection) {
        (Selection::One(before), Selection::One(after)) => {
            progress::stage("Assessing both plans");
            let titles = input::names([&arguments.before, &arguments.now]);
            let plans = [(titles[0].as_str(), &before.plan), (titles[1].as_str(), &after.plan)];
            outline.text(0, &compare(plans.map(|(title, plan)| (title, Analysis::for_plan(plan)))));
            outline.mention_details();
            let has_errors = plans.iter().any(|(_, plan)| check(plan).cluster.is_none());
            if has_errors { ERROR_STATUS } else { 0 }
        }
        (before, after) => {
            let (before, after) = (fleet::assess(before), fleet::assess(after));
            let changes = after.changes(&before);
            outline.paragraphs(0, changes.is_empty().then_some("Nothing has changed."));
            outline.paragraphs(0, changes);
            fleet::status(&before).max(fleet::status(&after))
        }
    };
    Ok(Answer { status, ..Answer::new(Output::Text(outline)) })
}
