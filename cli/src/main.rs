//! The `headroom` CLI: parses the arguments and runs a subcommand.
//!
//! Each subcommand has a module with its `Arguments` and a function `run`, which returns an
//! [`Answer`] or a [`Refusal`]. [`terminal`] does all the printing.

mod answer;
mod argument_notes;
mod assess;
mod compare;
mod completions;
mod confirmation;
mod estimate;
mod explain;
mod export;
mod flags;
mod fleet;
mod format;
mod input;
mod input_arguments;
mod learn;
mod link;
mod memory;
mod multi_cluster;
mod output_files;
mod overrides;
mod platform;
mod quantity;
mod readings;
mod report_file;
mod save;
mod serve;
mod size;
mod suggesting;
mod terminal;
mod what_if;
mod wildcards;

use std::process::ExitCode;

use answer::{Answer, Refusal};
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser};
use report_file::ReportFile;
use terminal::{progress, screen, usage};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Shown below the subcommands.
const AFTER_HELP: &str = "\
Start with “headroom assess --help”, which shows how to describe your cluster.

Examples:
  headroom assess hosts.csv vms.csv
  headroom assess --require 1 rvtools.xlsx
  headroom estimate --memory 64GiB --link-speed 10GbE
  headroom size rvtools.xlsx --host 1TiB,64

The exit status is 0 for a result, 1 if a requirement is not met, and 2 for an error.
Run “headroom COMMAND --help” for the options of a command.";

/// Plans the high availability of virtualization clusters.
#[derive(Parser)]
#[command(name = "headroom", bin_name = "headroom", version, after_help = AFTER_HELP)]
#[command(arg_required_else_help = true, max_term_width = terminal::MAX_WIDTH)]
enum Command {
    /// Show how many hosts can fail, how long a migration takes, and which VMs must move
    Assess(assess::Arguments),
    /// Check a change before making it: add VMs, or drain, retire or lose a host
    WhatIf(what_if::Arguments),
    /// Estimate how long one VM is down when it migrates or its host fails
    Estimate(estimate::Arguments),
    /// Count the hosts that a new cluster needs, or fit VMs onto given hosts
    Size(Box<size::Arguments>),
    /// Compare two plans, or two inventories of the same clusters
    Compare(compare::Arguments),
    /// List the clusters of an inventory, with those at risk first
    Fleet(fleet::Arguments),
    /// Export a report, a placement, a migration script or a chart
    Export(export::Arguments),
    /// Calibrate a plan's migration estimates from logs of live migrations
    Learn(learn::Arguments),
    /// Print a plan as a link
    Link(link::Arguments),
    #[command(about = serve::ABOUT)]
    Serve(serve::Arguments),
    /// Explain the code of an error or a warning
    Explain(explain::Arguments),
    /// Print a completion script for a shell
    Completions(completions::Arguments),
}

impl Command {
    fn run(&self) -> Result<Answer, Refusal> {
        match self {
            Command::Assess(arguments) => assess::run(arguments),
            Command::WhatIf(arguments) => what_if::run(arguments),
            Command::Estimate(arguments) => estimate::run(arguments),
            Command::Size(arguments) => size::run(arguments),
            Command::Compare(arguments) => compare::run(arguments),
            Command::Fleet(arguments) => fleet::run(arguments),
            Command::Export(arguments) => export::run(arguments),
            Command::Learn(arguments) => learn::run(arguments),
            Command::Link(arguments) => link::run(arguments),
            Command::Serve(arguments) => serve::run(arguments),
            Command::Explain(arguments) => explain::run(arguments),
            Command::Completions(arguments) => Ok(completions::run(arguments, parser())),
        }
    }
}

/// The parser of all subcommands and their options.
fn parser() -> clap::Command {
    Command::command().mut_subcommands(report_file::add_options)
}

fn parse_arguments() -> Result<(Command, ArgMatches), clap::Error> {
    let matches = parser().try_get_matches()?;
    Ok((Command::from_arg_matches(&matches)?, matches))
}

fn main() -> ExitCode {
    let (command, matches) = match parse_arguments() {
        Ok(parsed) => parsed,
        Err(error) => return usage::print(error, parser()),
    };
    let report_file = ReportFile::from_matches(&matches);
    if report_file.is_some() {
        screen::lay_out_for_file();
    }
    progress::start();
    let result = match command {
        Command::Assess(arguments) if arguments.details => assess::run(&arguments),
        _ => command
            .run()
            .map(|answer| Answer { messages: answer::condense(answer.messages), ..answer }),
    };
    let mut answer = result.unwrap_or_else(Answer::refused);
    answer.messages.extend(argument_notes::all(&matches, &answer.output));
    if let Some(file) = report_file {
        file.add_to(&mut answer.save);
    }
    ExitCode::from(save::print_and_save(answer))
}
