//! `cargo xtask <command>` builds, serves, benchmarks and tests Headroom.
//!
//! The web app is built only with `cargo` and crates pinned in the lock file. Read [`bindings`]
//! (WebAssembly and its JavaScript), [`site`] (hashed names) and [`web_app`] (both together) first.
//! Each command then has one module.

mod archive;
mod background;
mod bench;
mod bindings;
mod cli;
mod compress;
mod development;
mod dist;
mod drill;
mod failure;
mod http;
mod inline;
mod js;
mod minify;
mod npm;
mod package;
mod process;
mod release;
mod serve;
mod shrink;
mod single_file;
mod site;
mod split;
mod test;
mod tools;
mod types;
mod validate_migration;
mod watch;
mod web_app;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use failure::TaskResult;

/// Builds, serves, measures and tests Headroom.
#[derive(Debug, PartialEq, Parser)]
#[command(name = "cargo xtask", arg_required_else_help = true)]
enum Command {
    /// Serve a development build of the web app on this machine, and rebuild it on every change
    Serve(serve::Options),
    /// Write the development build of the web app to target/site/
    Site,
    /// Write the static site to dist/, precompressed, and print its size
    Dist,
    /// Write the `headroom` CLI with the embedded web app to target/release/
    Cli,
    /// Write the JavaScript module of the core to target/js/
    Js,
    /// Write the npm package to target/npm/headroom/
    Npm,
    /// Write the files of a release to target/assets/, with their checksums
    Release(release::Options),
    /// Run every check and test
    Test(test::Options),
    /// Run all benchmarks, or the named ones
    Bench(bench::Options),
    /// Write the screenshots in docs/views/ from the site in dist/
    Screenshots,
    /// Follow the advice on a real Pacemaker cluster, fail a node and compare with the prediction
    Drill(drill::Options),
    /// Migrate real virtual machines with QEMU and compare with the model
    ValidateMigration(validate_migration::Options),
}

fn main() -> ExitCode {
    match run(Command::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("\nerror: {failure}");
            ExitCode::FAILURE
        }
    }
}

fn run(command: Command) -> TaskResult {
    match command {
        Command::Serve(options) => serve::run(&options),
        Command::Site => development::run(),
        Command::Dist => dist::run(),
        Command::Cli => cli::run(),
        Command::Js => js::run(),
        Command::Npm => npm::run(),
        Command::Release(options) => release::run(&options),
        Command::Test(options) => test::run(&options),
        Command::Bench(options) => bench::run(&options),
        Command::Screenshots => bench::run_browser_script("screenshots.mjs"),
        Command::Drill(options) => drill::run(&options),
        Command::ValidateMigration(options) => validate_migration::run(&options),
    }
}

/// The repository root, which is the parent of this package's folder.
fn root() -> PathBuf {
    let package = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    package.parent().map_or_else(|| package.clone(), PathBuf::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(arguments: &[&str]) -> Result<Command, clap::Error> {
        Command::try_parse_from(["cargo xtask"].iter().chain(arguments))
    }

    fn check(arguments: &[&str], expected: Command) {
        assert_eq!(parse(arguments).ok(), Some(expected), "{arguments:?}");
    }

    fn check_rejected(arguments: &[&str], expected: &str) {
        let result = parse(arguments).map_err(|error| error.to_string());
        assert!(
            result.as_ref().is_err_and(|text| text.contains(expected)),
            "{arguments:?}: {result:?}"
        );
    }

    #[test]
    fn parses_commands_and_options() {
        check_rejected(&[], "Usage: cargo xtask");
        check_rejected(&["--help"], "validate-migration");
        check(&["dist"], Command::Dist);
        check(&["serve"], Command::Serve(serve::Options { port: 8080, no_build: false }));
        check(
            &["serve", "--port", "9000", "--no-build"],
            Command::Serve(serve::Options { port: 9000, no_build: true }),
        );
        let fast = test::Options { fast: true, ..test::Options::default() };
        check(&["test", "--fast"], Command::Test(fast));
        check(
            &["bench", "features", "--full"],
            Command::Bench(bench::Options {
                parts: vec![bench::Suite::Features],
                full: true,
                ..Default::default()
            }),
        );
    }

    #[test]
    fn output_file_must_be_in_an_existing_folder() {
        check(
            &["validate-migration", "--write", "rows.csv"],
            Command::ValidateMigration(validate_migration::Options {
                write: Some("rows.csv".into()),
                ..Default::default()
            }),
        );
        check_rejected(
            &["validate-migration", "--write", "/no/such/folder/rows.csv"],
            "/no/such/folder is no folder",
        );
    }

    #[test]
    fn errors_name_the_invalid_argument() {
        check_rejected(&["build"], "unrecognized subcommand 'build'");
        check_rejected(&["dist", "--fast"], "--fast");
        check_rejected(&["serve", "--port", "many"], "many");
        check_rejected(&["bench", "speed"], "invalid value 'speed'");
    }
}
