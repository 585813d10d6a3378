//! The `link` subcommand, which prints a plan as a link.

use std::path::PathBuf;

use headroom::format::link;
use headroom::{Effort, Plan, Summary};

use crate::answer::{Answer, Message, Output, Refusal, messages};
use crate::assess::clusters;
use crate::overrides::Overrides;

const AFTER_HELP: &str = "\
Examples:
  headroom link --page http://127.0.0.1:8080/ plan.json
  headroom link --hide-names --cluster Prod rvtools.xlsx";

/// The arguments of `link`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Plan files, links or inventories; “-” reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The cluster to use, if the inventory has several
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    /// Replace all names with numbers; the verdict stays the same
    #[arg(long, conflicts_with = "short")]
    hide_names: bool,
    /// Leave out names and the current placement; this can change the verdict
    #[arg(long)]
    short: bool,
    /// The address of the web app that opens the link
    #[arg(long, value_name = "ADDRESS", default_value = "")]
    page: String,
    #[command(flatten)]
    overrides: Overrides,
}

/// Prints the link.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let opened = clusters::one(
        &arguments.files,
        arguments.cluster.as_deref(),
        &arguments.overrides,
    )?;
    let mut messages = messages(&opened.problems);
    let plan = if arguments.short {
        let short = link::without_names(&opened.plan);
        messages.extend(changed_verdict(&opened.plan, &short));
        short
    } else if arguments.hide_names {
        link::anonymized(&opened.plan)
    } else {
        opened.plan
    };
    let page = arguments.page.trim_end_matches('#');
    Ok(Answer {
        output: Output::File(format!("{page}#{}\n", link::encode(&plan))),
        messages,
        status: 0,
    })
}

/// The warning for a short link that gives another status, or another result of a check.
fn changed_verdict(plan: &Plan, short: &Plan) -> Option<Message> {
    let (own, shared) = (quick_summary(plan)?, quick_summary(short)?);
    let mut checks = own.checks.iter().zip(&shared.checks);
    let (subject, from, to) = if own.status == shared.status {
        let (own, shared) = checks.find(|(own, shared)| {
            own.state != shared.state
                && !(own.state.is_acceptable() && shared.state.is_acceptable())
        })?;
        (
            format!("{} check", own.key()),
            own.state.label(),
            shared.state.label(),
        )
    } else {
        (
            "status".to_owned(),
            own.label.as_str(),
            shared.label.as_str(),
        )
    };
    let warning = format!(
        "The short link changes the {subject} from “{from}” to “{to}”, because it omits the current \
         placement. Use --hide-names to keep the verdict."
    );
    Some(Message::warning(warning))
}

/// A summary from the shortest search, so that sharing does not wait for a long analysis.
fn quick_summary(plan: &Plan) -> Option<Summary> {
    let answers = headroom::assess::assess(plan, Effort::INTERACTIVE).answers?;
    Some(answers.summary())
}
