//! Builds the CLI as a single executable that embeds the web app.

use std::process::Command;

use crate::dist;
use crate::failure::TaskResult;
use crate::process;

/// The command that builds the CLI with the site in `dist/`, in a profile of `Cargo.toml`.
pub fn build_command(profile: &str) -> Command {
    let mut build = process::cargo();
    build.args(["build", "--profile", profile, "--package", "headroom-cli", "--features", "page"]);
    build
}

/// Builds the web app, and then the CLI that embeds it.
pub fn run() -> TaskResult {
    dist::run()?;
    process::run(&mut build_command("release"))?;
    println!("\nBuilt target/release/headroom. Run “headroom serve” to open the web app.");
    Ok(())
}
