//! Measures Headroom on this machine. Without arguments, it times the demanding plans.
//!
//! `headroom-bench --document 64x8000-alike` prints the plan of a benchmark cluster. `cargo xtask
//! validate-migration` runs `headroom-bench hypervisor`.

mod assessment;
mod clusters;
#[cfg(unix)]
mod hypervisor;
mod measure;
mod random;
mod table;
mod verdict;

use std::process::ExitCode;

use clap::Parser;
use headroom_document::document;

use crate::clusters::plan_by_name;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Measures Headroom on this machine.
#[derive(Parser)]
#[command(args_conflicts_with_subcommands = true)]
struct Arguments {
    /// Print the plan of a benchmark cluster, such as `64x8000-alike`, and measure nothing
    #[arg(long, value_name = "CLUSTER", exclusive = true)]
    document: Option<String>,
    #[command(subcommand)]
    order: Option<Command>,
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
        None => assessment::run(),
    }
    Ok(())
}
