//! Builds the CLI as a single executable that embeds the web app.

use crate::dist;
use crate::failure::TaskResult;
use crate::process;

/// Builds the web app, and then the CLI that embeds it.
pub fn run() -> TaskResult {
    dist::run()?;
    let mut build = process::cargo();
    build.args(["build", "--profile", "native", "--package", "headroom-cli"]);
    process::run(build.args(["--features", "page"]))?;
    println!("\nBuilt target/native/headroom. Run “headroom serve” to open the web app.");
    Ok(())
}
