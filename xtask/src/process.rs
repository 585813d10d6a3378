//! Runs external programs in the repository folder, with one output stream and a clear error on
//! failure.

use std::ffi::OsStr;
use std::io;
use std::process::{Command, Stdio};

use crate::failure::{Failure, TaskResult};

/// A command that runs in the repository root.
pub fn program(name: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(crate::root());
    command
}

/// A command for the Cargo that started xtask, so that the toolchain stays the same.
pub fn cargo() -> Command {
    program(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Runs a command with its output visible. The error contains the command line, so that you can
/// rerun it.
pub fn run(command: &mut Command) -> TaskResult {
    join_streams(command);
    let status = command.status().map_err(|error| spawn_failure(command, &error))?;
    if status.success() {
        return Ok(());
    }
    Err(Failure::new(format!("`{}` failed ({status}).", command_line(command))))
}

/// Runs a command and returns its trimmed output, or `None` if it fails.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Formats a command for a shell, preceded by its environment variables.
pub fn command_line(command: &Command) -> String {
    let variables = command.get_envs().filter_map(|(name, value)| Some((name, value?)));
    let mut words: Vec<String> = variables
        .filter(|(name, _)| *name != "CARGO_ENCODED_RUSTFLAGS")
        .map(|(name, value)| format!("{}={}", name.to_string_lossy(), quoted(value)))
        .collect();
    let program = std::path::Path::new(command.get_program());
    words.push(quoted(program.file_name().unwrap_or(program.as_os_str())));
    words.extend(command.get_args().map(quoted));
    words.join(" ")
}

fn quoted(word: &OsStr) -> String {
    let word = word.to_string_lossy();
    if word.contains(' ') { format!("'{word}'") } else { word.into_owned() }
}

fn spawn_failure(command: &Command, error: &io::Error) -> Failure {
    let name = command.get_program().to_string_lossy();
    Failure::new(format!(
        "`{name}` could not be started: {error}. Install it, or put it on the PATH."
    ))
}

/// Redirects a command's standard error to this process's standard output, so that headings,
/// compiler messages and test results stay in order.
#[cfg(unix)]
fn join_streams(command: &mut Command) {
    use std::os::fd::AsFd;
    if let Ok(stream) = std::io::stdout().as_fd().try_clone_to_owned() {
        command.stderr(stream);
    }
}

#[cfg(not(unix))]
fn join_streams(_: &mut Command) {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_command_with_environment_and_quotes() {
        let mut command = program("/usr/bin/node");
        command.args(["--test", "a b.mjs"]).env("CHROMIUM", "/usr/bin/chromium");
        assert_eq!(command_line(&command), "CHROMIUM=/usr/bin/chromium node --test 'a b.mjs'");
    }

    #[test]
    fn error_names_the_missing_program() {
        let failure = run(&mut program("no-such-program")).map_err(|f| f.to_string());
        assert!(failure.is_err_and(|f| f.starts_with("`no-such-program` could not be started")));
    }
}
