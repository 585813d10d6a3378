//! Validates the live migration model against real QEMU migrations on this machine.
//!
//! `headroom-bench` takes the measurements (`benches/src/hypervisor`). This module installs its
//! tools and runs it in a network namespace, where the link can be rate-limited. Without the
//! privileges for that, only the cases that use QEMU's bandwidth cap are measured.

use std::path::PathBuf;
use std::process::Command;

use crate::bindings;
use crate::failure::TaskResult;
use crate::process::{self, cargo, program};
use crate::tools;

/// Options of `cargo xtask validate-migration`.
#[derive(Debug, Default, PartialEq, clap::Args)]
pub struct Options {
    /// Where the measured rows are written to
    #[arg(long, value_name = "FILE", value_parser = parse_output_path)]
    pub write: Option<PathBuf>,
    /// The file for the rows of the migrations with disk mirroring
    #[arg(long, value_name = "FILE", value_parser = parse_output_path)]
    pub write_disks: Option<PathBuf>,
    /// Measure only the migrations with disk mirroring
    #[arg(long, conflicts_with = "write")]
    pub only_disks: bool,
}

/// Rejects a path whose folder does not exist, so that a long measurement is not wasted.
fn parse_output_path(path: &str) -> Result<PathBuf, String> {
    let path = PathBuf::from(path);
    match path.parent() {
        Some(folder) if !folder.as_os_str().is_empty() && !folder.is_dir() => {
            Err(format!("{} is no folder", folder.display()))
        }
        _ => Ok(path),
    }
}

/// Installs the tools, builds the benchmark and runs the measurements.
pub fn run(options: &Options) -> TaskResult {
    tools::require_qemu()?;
    process::run(cargo().args(["build", "--quiet", "--release", "--package", "headroom-bench"]))?;
    let bench = bindings::target_folder().join("release/headroom-bench");
    let use_namespace = can_limit_link();
    if !use_namespace {
        println!(
            "Limiting a link needs a network namespace (`unshare -n`, as root). Only migrations with \
             QEMU's bandwidth cap are measured, and none with disk mirroring."
        );
    }
    let measure = |flags: &[&str], file: Option<&PathBuf>| {
        let mut command = if use_namespace {
            let mut command = program("unshare");
            command.arg("-n").arg(&bench);
            command
        } else {
            program(&bench)
        };
        command.arg("hypervisor").args(flags);
        if use_namespace {
            command.arg("--links");
        }
        if let Some(path) = file {
            command.arg("--write").arg(path);
        }
        process::run(&mut command)
    };
    if !options.only_disks {
        measure(&[], options.write.as_ref())?;
    }
    if use_namespace {
        measure(&["--disks"], options.write_disks.as_ref())?;
    }
    Ok(())
}

/// Whether this process can create a network namespace and rate-limit its loopback interface.
fn can_limit_link() -> bool {
    let script =
        "ip link set lo up && tc qdisc add dev lo root tbf rate 80mbit burst 256k latency 100ms";
    let mut command: Command = program("unshare");
    process::output(command.args(["-n", "sh", "-c", script])).is_some()
}
