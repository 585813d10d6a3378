//! Finds the external programs that tests need.

use std::env;
use std::io::{self, Write};
use std::panic::Location;
use std::path::PathBuf;

/// The path of a program on the `PATH` or in `/usr/sbin`, where Debian installs Pacemaker's tools.
pub fn find_tool(name: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&path)
        .chain(["/usr/sbin".into()])
        .map(|directory| directory.join(&file))
        .find(|program| program.is_file())
}

/// Whether [`find_tool`] finds a program. If not, it reports that the calling test is skipped.
///
/// # Panics
///
/// Panics if the program is missing and `CI` is `true`.
#[must_use]
#[track_caller]
pub fn require_tool(name: &str) -> bool {
    if find_tool(name).is_some() {
        return true;
    }
    assert!(
        !env::var("CI").is_ok_and(|value| value == "true"),
        "CI requires `{name}`. Install it, or add it to the PATH."
    );
    // The test harness hides what the print macros write in a passing test.
    let caller = Location::caller();
    let _ = writeln!(io::stderr(), "Skipped at {caller}: `{name}` is not installed.");
    false
}
