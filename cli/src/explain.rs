//! The `explain` subcommand, which prints an entry of the problem catalog.

use headroom_model::base::catalog;
use headroom_output::text::Outline;

use crate::answer::{Answer, Message, Output, Refusal};

const AFTER_HELP: &str = "\
Examples:
  headroom explain E1001";

/// The arguments of `explain`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// The code of an error or a warning, such as E1001
    code: String,
}

/// Prints the cause and the fix of a problem.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let entry = catalog::find(&arguments.code).ok_or_else(|| {
        Message::error(format!(
            "“{}” is not a problem code. Enter the code of an error or a warning, such as E1001. \
             docs/reference/problems.md lists them all.",
            arguments.code
        ))
    })?;
    let mut outline = Outline::new(true);
    outline.heading(&format!("{} ({})", entry.code, entry.severity()));
    outline.blank();
    outline.labeled("Cause:".into(), entry.cause);
    outline.labeled("Fix:".into(), entry.fix);
    if let Some(reference) = entry.see {
        outline.labeled("See:".into(), &format!("docs/reference/{reference}"));
    }
    Ok(Answer::new(Output::Text(outline)))
}
