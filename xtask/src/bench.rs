//! Builds what the benchmarks need, and runs them.
//!
//! The scripts in `tests/web/bench` time the product, and `headroom-bench` measures the solver.
//! They assert no times, because those depend on the machine.

use std::process::Command;

use crate::failure::TaskResult;
use crate::process::{self, cargo, program};
use crate::{dist, js, tools};

/// A benchmark suite.
#[derive(Debug, Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Suite {
    /// The time of every feature in the CLI, the JavaScript module and the web app
    Features,
    /// The time of the CLI and of Ganeti's hcheck
    Hcheck,
    /// The web app on a slow phone, and while editing a large plan
    Page,
    /// The time of very large plans with little symmetry
    Demanding,
}

/// A way to use Headroom.
#[derive(Debug, Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Interface {
    Cli,
    Js,
    Web,
}

/// Options of `cargo xtask bench`.
#[derive(Debug, Default, PartialEq, clap::Args)]
pub struct Options {
    /// The suites to run. Default: all
    pub parts: Vec<Suite>,
    /// Time the features in every case, which takes hours
    #[arg(long)]
    pub full: bool,
    /// Time the features only in this interface
    #[arg(long)]
    pub interface: Option<Interface>,
    /// Further options of the features suite, such as --feature=drain
    #[arg(last = true)]
    pub filters: Vec<String>,
}

impl Options {
    fn includes(&self, suite: Suite) -> bool {
        self.parts.is_empty() || self.parts.contains(&suite)
    }

    fn times(&self, interface: Interface) -> bool {
        self.includes(Suite::Features) && self.interface.is_none_or(|only| only == interface)
    }
}

/// Runs the benchmarks.
pub fn run(options: &Options) -> TaskResult {
    if options.times(Interface::Cli) || options.includes(Suite::Hcheck) {
        process::run(cargo().args(["build", "--release", "--package", "headroom-cli"]))?;
    }
    if options.times(Interface::Js) {
        js::run()?;
    }
    if options.times(Interface::Web) || options.includes(Suite::Page) {
        dist::run()?;
    }
    if options.includes(Suite::Features) {
        println!("\n== Features ==");
        time_features(options)?;
    }
    if options.includes(Suite::Hcheck) {
        println!("\n== hcheck ==");
        process::run(&mut script("bench/hcheck.mjs")?)?;
    }
    if options.includes(Suite::Page) {
        println!("\n== Web app ==");
        run_browser_script("page-bench.mjs")?;
    }
    if options.includes(Suite::Demanding) {
        println!("\n== Solver ==");
        process::run(cargo().args(["run", "--quiet", "--release", "--package", "headroom-bench"]))?;
    }
    Ok(())
}

fn time_features(options: &Options) -> TaskResult {
    const SCRIPT: &str = "bench/main.mjs";
    let mut node =
        if options.times(Interface::Web) { browser_script(SCRIPT)? } else { script(SCRIPT)? };
    node.args(options.interface.map(|interface| match interface {
        Interface::Cli => "--interface=cli",
        Interface::Js => "--interface=js",
        Interface::Web => "--interface=web",
    }));
    process::run(node.args(options.full.then_some("--full")).args(&options.filters))
}

/// Runs a script of `tests/web` that needs a browser.
pub fn run_browser_script(name: &str) -> TaskResult {
    process::run(&mut browser_script(name)?)
}

fn browser_script(name: &str) -> TaskResult<Command> {
    let site = std::env::var_os("HEADROOM_DIST").unwrap_or(dist::folder().into());
    let mut node = script(name)?;
    node.env("HEADROOM_DIST", site).env("CHROMIUM", tools::require_chromium()?);
    Ok(node)
}

fn script(name: &str) -> TaskResult<Command> {
    tools::require_node(true)?;
    tools::require_npm_packages()?;
    let mut node = program("node");
    node.arg(format!("tests/web/{name}"));
    Ok(node)
}

#[cfg(test)]
mod tests {
    use super::{Interface, Options, Suite};

    #[test]
    fn runs_all_suites_unless_some_are_named() {
        let mut options = Options::default();
        assert!(options.includes(Suite::Demanding) && options.times(Interface::Web));
        options.parts.push(Suite::Demanding);
        assert!(options.includes(Suite::Demanding) && !options.times(Interface::Web));
    }

    #[test]
    fn times_only_the_named_interface() {
        let options = Options { interface: Some(Interface::Cli), ..Options::default() };
        assert!(options.times(Interface::Cli) && !options.times(Interface::Js));
    }
}
