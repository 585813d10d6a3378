//! The `export` subcommand, which writes a file for a plan.

use std::path::PathBuf;

use headroom::format::export::{exported, kinds, why_none};
use headroom::settings::Effort;

use crate::answer::{Answer, Message, Output, Refusal, messages};
use crate::assess::clusters;
use crate::overrides::Overrides;
use crate::terminal::progress;

const AFTER_HELP: &str = "\
The file goes to standard output.

Examples:
  headroom export plan hosts.csv vms.csv > plan.json
  headroom export report plan.json > report.md
  headroom export fewest-moves plan.json > moves.sh

To verify a result independently (docs/proof.md):
  formula    The constraints of a failed capacity check, as inequalities (.opb)
  proof      The proof that they cannot be met, for the VeriPB checker (.pbp)
  placement  The proposed placement, for tests/check_placement.py (.csv)";

/// The arguments of `export`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// The kind of file
    #[arg(value_parser = clap::builder::PossibleValuesParser::new(kinds().iter().map(|(kind, _)| *kind)))]
    kind: String,
    /// Plan files, links or inventories; “-” reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The cluster to use, if the inventory has several
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    #[command(flatten)]
    overrides: Overrides,
}

/// Writes the file.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let opened = clusters::one(
        &arguments.files,
        arguments.cluster.as_deref(),
        &arguments.overrides,
    )?;
    let (plan, kind) = (&opened.plan, arguments.kind.as_str());
    progress::stage("Preparing the export");
    let file = exported(plan, kind, Effort::THOROUGH)
        .ok_or_else(|| Message::error(why_none(plan, kind, Effort::THOROUGH)))?;
    Ok(Answer {
        output: match kind {
            "plan" => Output::Json(file.text),
            _ => Output::File(file.text),
        },
        messages: messages(&opened.problems),
        status: 0,
    })
}
