//! The option `--output`, which saves what a command would print.
//!
//! Windows PowerShell changes the encoding of everything that `>` redirects.

use std::path::PathBuf;

use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};

use crate::output_files::Request;
use crate::save;

/// The subcommands that print a report. In `export`, the option is an alias of `--save`.
const COMMANDS: [&str; 8] =
    ["assess", "what-if", "estimate", "size", "compare", "fleet", "learn", "link"];
const OUTPUT: &str = "output";
const FORCE: &str = "force";
/// The arguments that name a file to write. All other paths are inputs.
const WRITTEN: [&str; 3] = [OUTPUT, "save", "script"];

/// Adds `--output` and `--force` to a subcommand that prints a report.
pub fn add_options(command: Command) -> Command {
    if !COMMANDS.contains(&command.get_name()) {
        return command;
    }
    let output = Arg::new(OUTPUT)
        .long(OUTPUT)
        .value_name("FILE")
        .value_parser(value_parser!(PathBuf))
        .help("Write the output to this file, in UTF-8, instead of printing it");
    let command = command.next_help_heading(None).arg(output);
    if command.get_arguments().any(|argument| argument.get_id() == FORCE) {
        return command;
    }
    command.arg(Arg::new(FORCE).long(FORCE).action(ArgAction::SetTrue).help(save::FORCE_HELP))
}

/// The file that `--output` names.
pub struct ReportFile {
    path: PathBuf,
    inputs: Vec<PathBuf>,
    is_forced: bool,
}

impl ReportFile {
    /// `None` if the report is printed.
    pub fn from_matches(matches: &ArgMatches) -> Option<ReportFile> {
        let (_, arguments) = matches.subcommand()?;
        let path = paths(arguments, OUTPUT).pop().filter(|path| path != save::STANDARD_OUTPUT)?;
        let mut inputs = Vec::new();
        for id in arguments.ids().filter(|id| !WRITTEN.contains(&id.as_str())) {
            inputs.extend(paths(arguments, id.as_str()));
        }
        Some(ReportFile { path, inputs, is_forced: arguments.get_flag(FORCE) })
    }

    /// Adds the report to the files that a command saves.
    pub fn add_to(self, request: &mut Request) {
        request.report = Some(self.path);
        request.inputs = self.inputs;
        request.is_forced = self.is_forced;
    }
}

/// The values of an argument, if they are paths.
fn paths(arguments: &ArgMatches, id: &str) -> Vec<PathBuf> {
    match arguments.try_get_many::<PathBuf>(id) {
        Ok(Some(paths)) => paths.cloned().collect(),
        _ => Vec::new(),
    }
}
