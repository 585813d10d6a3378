//! Runs every check and test, the quick ones first. The first failure ends the run.
//!
//! `HEADROOM_FULL=1` adds the checks that `docs/development/testing.md` lists for a release. The last step is a
//! test runner whose summary includes its time, so nothing is printed after it.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use crate::background::BackgroundBuilds;
use crate::bindings::{Module, WASM};
use crate::failure::{Failure, TaskResult};
use crate::process::{self, cargo, program};
use crate::{development, dist, js, npm, package, release, tools, web_app};

/// The target for running the core's tests as WebAssembly, with access to files and standard
/// output.
const WASI: &str = "wasm32-wasip1";

/// Options of `cargo xtask test`.
#[derive(Debug, Default, PartialEq, clap::Args)]
pub struct Options {
    /// Leave out the packages, the web app and the browsers
    #[arg(long)]
    pub fast: bool,
    /// Run only these stages, separated by commas
    #[arg(long, value_enum, value_delimiter = ',', value_name = "STAGES", conflicts_with = "fast")]
    pub only: Vec<Stage>,
}

/// A group of steps.
#[derive(Debug, Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Stage {
    /// Formatting, linters and Clippy
    Lints,
    /// What `cargo test --workspace` runs
    Native,
    /// The core's tests as WebAssembly, only with HEADROOM_FULL=1
    Wasi,
    /// The packages of the CLI
    Packages,
    /// The builds of the web app and of the npm package
    Web,
    /// The tests in browsers and in Node.js, after `web`
    Browsers,
    /// The release files, only with HEADROOM_FULL=1
    Release,
}

/// The runs that have a step.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Tier {
    Default,
    Full,
    Both,
}

/// A step's title, the runs and the stages that need it, and its function.
type Step = (&'static str, Tier, &'static [Stage], fn() -> TaskResult);

/// The steps in their order. The optimized modules come late, because they compile in the background until then. A
/// default run has only one WebAssembly build of the core.
const STEPS: &[Step] = {
    use Stage::{Browsers, Lints, Native, Packages, Release, Wasi, Web};
    use Tier::{Both, Default, Full};
    &[
        ("Format", Both, &[Lints], format),
        ("Lints of scripts and workflows", Both, &[Lints], other_lints),
        ("Clippy, native", Both, &[Lints], clippy_native),
        ("Clippy, WebAssembly", Both, &[Lints], || clippy_wasm("headroom/js,headroom-www/unsplit")),
        ("Clippy, WebAssembly in parts", Full, &[Lints], || clippy_wasm("headroom/js")),
        ("Native tests", Both, &[Native], native_tests),
        ("Tests of the core as WebAssembly", Full, &[Wasi], wasm_tests),
        ("Tools of the browser tests", Both, &[Web], require_browser_tools),
        ("Packages of the CLI", Both, &[Packages], package::create),
        ("Installation from the packages", Full, &[Packages], package::install),
        ("Development site", Both, &[Web], development::run),
        ("npm package, debug build", Default, &[Web], || build_npm_package(js::DEBUG_MODULE)),
        ("Development server", Both, &[Browsers], development_server),
        ("npm package", Full, &[Web, Release], || build_npm_package(js::MODULE)),
        (OPTIMIZED_SITE, Full, &[Web, Release], dist::run),
        ("Release files", Full, &[Release], release_files),
        (BROWSER_TESTS, Default, &[Browsers], || browser_tests(&development::folder())),
        (BROWSER_TESTS, Full, &[Browsers], || browser_tests(&dist::folder())),
    ]
};
const OPTIMIZED_SITE: &str = "Optimized site";
const BROWSER_TESTS: &str = "Tests in browsers and in Node.js";

/// The test of `cargo xtask serve`. It runs alone, because it writes the development site.
const SERVE_TEST: &str = "tests/web/serve.test.mjs";

impl Options {
    fn includes(&self, stage: Stage) -> bool {
        if self.fast {
            return matches!(stage, Stage::Lints | Stage::Native | Stage::Wasi);
        }
        self.only.is_empty() || self.only.contains(&stage)
    }

    fn steps(&self, run: Tier) -> Vec<&'static Step> {
        let is_selected = |(_, tier, stages, _): &&Step| {
            [run, Tier::Both].contains(tier) && stages.iter().any(|stage| self.includes(*stage))
        };
        STEPS.iter().filter(is_selected).collect()
    }
}

/// Runs the steps that the options select.
pub fn run(options: &Options) -> TaskResult {
    let is_full = std::env::var("HEADROOM_FULL").is_ok_and(|value| value == "1");
    let steps = options.steps(if is_full { Tier::Full } else { Tier::Default });
    if steps.is_empty() {
        return Err(Failure::new("these stages run only with HEADROOM_FULL=1. Set that variable."));
    }
    let mut modules = Vec::new();
    if steps.iter().any(|(title, ..)| *title == OPTIMIZED_SITE) {
        modules.extend(web_app::MODULES.into_iter().chain([js::MODULE]));
    }
    let _background_builds = BackgroundBuilds::start(modules)?;
    let count = steps.len();
    for (number, (title, _, _, run)) in (1..).zip(steps) {
        println!("\n== {number}/{count} {title} ==");
        let start = Instant::now();
        run().map_err(|failure| Failure::new(format!("step {number}, \"{title}\": {failure}")))?;
        if number < count {
            println!("-- {title}: {:.1} s", start.elapsed().as_secs_f32());
        }
    }
    Ok(())
}

fn other_lints() -> TaskResult {
    if cfg!(windows) {
        println!("Skipped, because .ci/lint needs Unix.");
        return Ok(());
    }
    process::run(program("bash").arg(".ci/lint"))
}

fn format() -> TaskResult {
    tools::require_component("rustfmt", "fmt")?;
    process::run(cargo().args(["fmt", "--all", "--check"]))
}

fn clippy_native() -> TaskResult {
    clippy(&["--workspace", "--all-targets", "--features", "split-module/split"])
}

/// Lints the web app and the JavaScript bindings together, so that the core is checked once.
fn clippy_wasm(features: &str) -> TaskResult {
    tools::require_target(WASM)?;
    let packages = ["headroom", "headroom-www"];
    let mut selection: Vec<&str> = packages.iter().flat_map(|name| ["--package", name]).collect();
    selection.extend(["--lib", "--bin", "page", "--bin", "inventory"]);
    selection.extend(["--features", features, "--target", WASM]);
    clippy(&selection)
}

fn clippy(selection: &[&str]) -> TaskResult {
    tools::require_component("clippy", "clippy")?;
    process::run(cargo().arg("clippy").args(selection).args(["--", "--deny", "warnings"]))
}

fn native_tests() -> TaskResult {
    process::run(cargo().args(["test", "--workspace"]))
}

/// Compiles the core's tests to WebAssembly and runs them in Node.js. `.cargo/config.toml` sets the
/// runner.
fn wasm_tests() -> TaskResult {
    tools::require_target(WASI)?;
    tools::require_node(false)?;
    let native_only = [
        "headroom-cli",
        "headroom-www",
        "headroom-workbook",
        "headroom-bench",
        "site-brotli",
        "split-module",
        "xtask",
    ];
    let mut test = cargo();
    test.args(["test", "--target", WASI, "--workspace", "--lib", "--tests"]);
    process::run(test.args(native_only.iter().flat_map(|name| ["--exclude", name])))
}

fn build_npm_package(module: Module) -> TaskResult {
    let bindings = js::build(module)?;
    js::write(&bindings)?;
    npm::write(&bindings, module.goal)
}

fn development_server() -> TaskResult {
    process::run(&mut node_tests_with_browsers(&[SERVE_TEST.into()])?)
}

/// Writes the release files for Linux and Windows from the built site and npm package, and tests them.
fn release_files() -> TaskResult {
    if !cfg!(all(target_os = "linux", target_arch = "x86_64")) {
        println!("Skipped, because these tests need Linux on x86-64.");
        return Ok(());
    }
    let target = |triple| release::Target::parse(triple).map_err(Failure::new);
    release::write_programs(&[
        target("x86_64-unknown-linux-musl")?,
        target("x86_64-pc-windows-gnu")?,
    ])?;
    release::write_web_files()?;
    release::write_checksums()?;
    // The tests compare with the development build. With an example, it has the features of `cargo test`.
    let development_cli = ["--workspace", "--bin", "headroom", "--example", "inventory-samples"];
    process::run(cargo().arg("build").args(development_cli))?;
    tools::require_node(true)?;
    let mut tests = node_tests(&["tests/release-files/files.test.mjs".into()]);
    process::run(tests.env("HEADROOM_RELEASE", release::folder()))
}

fn require_browser_tools() -> TaskResult {
    tools::require_node(true)?;
    tools::require_npm_packages()?;
    tools::require_chromium()?;
    tools::require_firefox().map(drop)
}

fn browser_tests(site: &Path) -> TaskResult {
    process::run(node_tests_with_browsers(&browser_test_files()?)?.env("HEADROOM_DIST", site))
}

/// The command that runs these files in Node's test runner, with a timeout on Node.js 20 and later.
fn node_tests(files: &[PathBuf]) -> Command {
    let mut node = program("node");
    node.args(["--test", "--test-reporter=spec"]);
    if tools::node_version().is_some_and(|major| major >= 20) {
        node.arg("--test-timeout=900000");
        // Node.js leaves one core idle by default, but browser tests spend much of their time waiting.
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        node.arg(format!("--test-concurrency={}", cores.min(4)));
    }
    node.args(files);
    node
}

fn node_tests_with_browsers(files: &[PathBuf]) -> TaskResult<Command> {
    let mut node = node_tests(files);
    node.env("CHROMIUM", tools::require_chromium()?);
    node.envs(std::env::current_exe().ok().map(|xtask| ("XTASK", xtask)));
    node.env("FIREFOX", tools::require_firefox()?);
    Ok(node)
}

/// `tests/web/*.test.mjs` except [`SERVE_TEST`], in the order of their names.
fn browser_test_files() -> TaskResult<Vec<PathBuf>> {
    let folder = crate::root().join("tests/web");
    let entries = std::fs::read_dir(&folder).map_err(Failure::for_path(&folder))?;
    let names = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    let mut tests: Vec<String> = names.filter(|name| name.ends_with(".test.mjs")).collect();
    tests.sort();
    Ok(tests
        .into_iter()
        .map(|name| PathBuf::from("tests/web").join(name))
        .filter(|file| !file.ends_with(SERVE_TEST))
        .collect())
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::*;

    /// The stages that a function of `.ci/run` passes to `--only`.
    fn stages_of(function: &str) -> Vec<Stage> {
        let script = include_str!("../../.ci/run");
        let (_, body) = script.split_once(&format!("\n{function}() {{\n")).unwrap();
        let (body, _) = body.split_once("\n}\n").unwrap();
        let words: Vec<&str> = body.split_whitespace().collect();
        let lists =
            words.windows(2).filter(|pair| ["--only", "background_stages"].contains(&pair[0]));
        let names = lists.flat_map(|pair| pair[1].trim_end_matches(';').split(','));
        names.map(|name| Stage::from_str(name, false).unwrap()).collect()
    }

    /// The titles of the steps that those functions leave out.
    fn left_out(functions: &[&str], run: Tier) -> Vec<&'static str> {
        let titles =
            |options: Options| Vec::from_iter(options.steps(run).iter().map(|step| step.0));
        let only: Vec<Stage> = functions.iter().flat_map(|name| stages_of(name)).collect();
        assert!(!only.is_empty());
        let selected = titles(Options { fast: false, only });
        titles(Options::default()).into_iter().filter(|title| !selected.contains(title)).collect()
    }

    /// `.ci/run` starts the native tests itself.
    #[test]
    fn ci_runs_every_other_step() {
        assert_eq!(left_out(&["default_run"], Tier::Default), ["Native tests"]);
        let jobs = ["native_job", "web_job", "release_job"];
        assert_eq!(left_out(&jobs, Tier::Full), ["Native tests"]);
    }
}
