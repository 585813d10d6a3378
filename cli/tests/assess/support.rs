//! Runs the CLI as a process, and provides a small plan.

use std::io::Write;
use std::process::{Command, Stdio};

use headroom_document::document;
use headroom_model::model::Plan;
use serde_json::Value;

/// The captured output and exit status of the CLI.
#[derive(Debug, PartialEq)]
pub struct CliOutput {
    pub stdout: String,
    pub stderr: String,
    pub status: i32,
}

/// Runs `headroom assess` with these arguments and this standard input.
pub fn run_assess(arguments: &[&str], input: &str) -> CliOutput {
    run("assess", arguments, input)
}

/// Runs a subcommand. Each message on standard error is unwrapped to one line.
pub fn run(subcommand: &str, arguments: &[&str], input: &str) -> CliOutput {
    let mut output = run_command(cli_command(&[&[subcommand], arguments].concat()), input);
    output.stderr = output.stderr.replace("\n  ", " ");
    output
}

/// The CLI with these arguments, with its output piped and without color settings.
pub fn cli_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_headroom"));
    command
        .args(arguments)
        .env_remove("CLICOLOR_FORCE")
        .env_remove("NO_COLOR")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    command
}

/// Runs the CLI with this standard input, and returns exactly what it printed.
pub fn run_command(mut command: Command, input: &str) -> CliOutput {
    let mut child = command.spawn().unwrap();
    // The CLI may refuse its arguments, or too long an input, without reading to the end.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let process = child.wait_with_output().unwrap();
    CliOutput {
        stdout: String::from_utf8(process.stdout).unwrap(),
        stderr: String::from_utf8(process.stderr).unwrap(),
        status: process.status.code().unwrap(),
    }
}

/// Writes a file for the CLI to read, and returns its path.
pub fn write_file(name: &str, text: &str) -> String {
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).unwrap();
    path
}

/// Parses standard output as JSON.
pub fn json(output: &CliOutput) -> Value {
    serde_json::from_str(&output.stdout).unwrap()
}

/// Three hosts of 9 GiB. `h1` runs `a`, `b` and `c` (4, 3 and 2 GiB), `h2` runs `d` (4 GiB)
/// and `h3` runs `e` (5 GiB). The VMs of the first host fit elsewhere in one way only.
pub fn plan() -> Plan {
    document::decode(include_str!("three.json")).unwrap()
}
