//! Finds the external programs that tests need.

use std::env;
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
/// Panics if the program is missing and `CI` is `true` on Linux, where `.ci/run` installs it.
#[must_use]
#[track_caller]
pub fn require_tool(name: &str) -> bool {
    require(name, find_tool(name).is_some())
}

/// The same as [`require_tool`] for anything else that CI installs.
pub fn require(name: &str, is_installed: bool) -> bool {
    if is_installed {
        return true;
    }
    assert!(
        !(cfg!(target_os = "linux") && env::var("CI").is_ok_and(|value| value == "true")),
        "CI requires `{name}`. Install it, or add it to the PATH."
    );
    crate::report_skip(&format!("`{name}` is not installed"));
    false
}
