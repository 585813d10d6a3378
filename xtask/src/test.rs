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
    /// Leave out what `cargo test --workspace` runs
    #[arg(long)]
    pub skip_native: bool,
    /// Run one half of the steps
    #[arg(long, value_enum)]
    pub only: Option<Half>,
}

/// The steps before the first one that needs a browser, or the steps from there on.
#[derive(Debug, Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Half {
    /// The checks and builds
    Builds,
    /// The tests in browsers, after `--only builds`
    Browsers,
}

/// A step's title and function.
type Step = (&'static str, fn() -> TaskResult);

const LINTS: [Step; 4] = [
    ("Format", format),
    ("Lints of scripts and workflows", other_lints),
    ("Clippy, native", clippy_native),
    ("Clippy, WebAssembly", || clippy_wasm("headroom/js,headroom-www/unsplit")),
];
const NATIVE: Step = ("Native tests", native_tests);
const BROWSER_TOOLS: Step = ("Tools of the browser tests", require_browser_tools);
const PACKAGES: Step = ("Packages of the CLI", package::create);
const DEVELOPMENT_SITE: Step = ("Development site", development::run);
const DEVELOPMENT_SERVER: Step = ("Development server", development_server);

/// The steps of a default run after the native tests. They share one WebAssembly build of the core.
const DEFAULT_ARTIFACTS: [Step; 6] = [
    BROWSER_TOOLS,
    PACKAGES,
    DEVELOPMENT_SITE,
    ("npm package, debug build", || build_npm_package(js::DEBUG_MODULE)),
    DEVELOPMENT_SERVER,
    ("Tests in browsers and in Node.js", || browser_tests(&development::folder())),
];

const FULL_CHECKS: [Step; 2] = [
    ("Clippy, WebAssembly in parts", || clippy_wasm("headroom/js")),
    ("Tests of the core as WebAssembly", wasm_tests),
];

/// The site is built late, because it compiles in the background until then.
const FULL_ARTIFACTS: [Step; 9] = [
    BROWSER_TOOLS,
    PACKAGES,
    ("Installation from the packages", package::install),
    DEVELOPMENT_SITE,
    DEVELOPMENT_SERVER,
    ("npm package", || build_npm_package(js::MODULE)),
    ("Optimized site", dist::run),
    ("Release files", release_files),
    ("Tests in browsers and in Node.js", || browser_tests(&dist::folder())),
];

/// The test of `cargo xtask serve`. It runs alone, because it writes the development site.
const SERVE_TEST: &str = "tests/web/serve.test.mjs";

/// Runs the steps that the options select.
pub fn run(options: &Options) -> TaskResult {
    let is_full = std::env::var("HEADROOM_FULL").is_ok_and(|value| value == "1");
    let mut steps = LINTS.to_vec();
    steps.extend((!options.skip_native).then_some(NATIVE));
    if is_full {
        steps.extend(FULL_CHECKS);
    }
    let mut modules = Vec::new();
    if is_full && !options.fast {
        steps.extend(FULL_ARTIFACTS);
        modules.extend(web_app::MODULES.into_iter().chain([js::MODULE]));
    } else if !options.fast {
        steps.extend(DEFAULT_ARTIFACTS);
    }
    let first_browser_step =
        steps.iter().position(|step| step.0 == DEVELOPMENT_SERVER.0).unwrap_or(steps.len());
    let steps = match options.only {
        Some(Half::Builds) => &steps[..first_browser_step],
        Some(Half::Browsers) => &steps[first_browser_step..],
        None => &steps[..],
    };
    let _background_builds = BackgroundBuilds::start(modules)?;
    let count = steps.len();
    for (number, (title, run)) in (1..).zip(steps) {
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
    process::run(&mut node_tests(&[SERVE_TEST.into()])?)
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
    let mut tests = node_tests(&["tests/release-files/files.test.mjs".into()])?;
    process::run(tests.env("HEADROOM_RELEASE", release::folder()))
}

fn require_browser_tools() -> TaskResult {
    tools::require_node(true)?;
    tools::require_npm_packages()?;
    tools::require_chromium()?;
    tools::require_firefox().map(drop)
}

fn browser_tests(site: &Path) -> TaskResult {
    process::run(node_tests(&browser_test_files()?)?.env("HEADROOM_DIST", site))
}

/// The command that runs these files in Node's test runner, with a timeout on Node.js 20 and later.
fn node_tests(files: &[PathBuf]) -> TaskResult<Command> {
    let mut node = program("node");
    node.args(["--test", "--test-reporter=spec"]);
    if tools::node_version().is_some_and(|major| major >= 20) {
        node.arg("--test-timeout=900000");
        // Node.js leaves one core idle by default, but browser tests spend much of their time waiting.
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        node.arg(format!("--test-concurrency={}", cores.min(4)));
    }
    node.args(files);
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
