//! Measures Headroom on this machine: `headroom-bench [headroom] [demanding] [packing] [ganeti] [--full]`.
//!
//! `headroom-bench --document 64x8000-alike` prints the plan of a benchmark cluster. `cargo xtask
//! validate-migration` runs `headroom-bench hypervisor`.

mod assessment;
mod clusters;
mod ganeti;
mod headroom_bounds;
#[cfg(unix)]
mod hypervisor;
mod measure;
mod operations;
mod packing;
mod random;
mod table;
mod verdict;

use std::process::ExitCode;

use clap::{Parser, ValueEnum};
use headroom_document::document;

use crate::clusters::plan_by_name;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Measures Headroom on this machine.
#[derive(Parser)]
#[command(args_conflicts_with_subcommands = true)]
struct Arguments {
    /// The suites to run. Default: all
    parts: Vec<Suite>,
    /// Also run the slow cases, which takes hours
    #[arg(long)]
    full: bool,
    /// Print the plan of a benchmark cluster, such as `64x8000-alike`, and measure nothing
    #[arg(long, value_name = "CLUSTER", exclusive = true)]
    document: Option<String>,
    #[command(subcommand)]
    order: Option<Command>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Suite {
    Headroom,
    Demanding,
    Packing,
    Ganeti,
}

/// Subcommands for the other programs of this repository.
#[derive(clap::Subcommand)]
enum Command {
    /// Print whether the plan from standard input has a placement, and the seconds that the search took
    Verdict,
    /// Migrate virtual machines of QEMU and compare with the model
    #[cfg(unix)]
    Hypervisor {
        /// Migrate over limited links as well
        #[arg(long)]
        links: bool,
        /// Measure migrations with disk mirroring instead
        #[arg(long, requires = "links")]
        disks: bool,
        /// The file for the measurements
        #[arg(long, value_name = "FILE")]
        write: Option<std::path::PathBuf>,
    },
}

fn main() -> ExitCode {
    match run(&Arguments::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &Arguments) -> Result<(), String> {
    if let Some(name) = &arguments.document {
        let plan = plan_by_name(name).ok_or_else(|| format!("there is no cluster `{name}`"))?;
        print!("{}", document::encode(&plan));
        return Ok(());
    }
    match &arguments.order {
        Some(Command::Verdict) => verdict::run()?,
        #[cfg(unix)]
        Some(Command::Hypervisor { links, disks, write }) => {
            hypervisor::run(*links, *disks, write.as_deref())?
        }
        None => {
            let is_selected =
                |suite: &&Suite| arguments.parts.is_empty() || arguments.parts.contains(suite);
            for suite in Suite::value_variants().iter().filter(is_selected) {
                measure(*suite, arguments.full);
            }
        }
    }
    Ok(())
}

/// Runs one suite and prints its tables. `full` adds the slow cases.
fn measure(suite: Suite, full: bool) {
    match suite {
        Suite::Headroom => headroom_bounds::run(),
        Suite::Demanding => assessment::run(),
        Suite::Packing => packing::run(full),
        Suite::Ganeti => ganeti::run(full),
    }
}
