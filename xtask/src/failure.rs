//! The error type of xtask: one message with the fault and the fix.

use std::fmt;
use std::io;
use std::path::Path;

/// The result type of all tasks.
pub type TaskResult<T = ()> = Result<T, Failure>;

/// An error message that states the fault and the fix.
#[derive(Debug)]
pub struct Failure(String);

impl Failure {
    pub fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }

    /// Returns a closure for `map_err` that adds `path` to an I/O error.
    pub fn for_path(path: &Path) -> impl FnOnce(io::Error) -> Self {
        move |error| Self(format!("{} cannot be used: {error}.", path.display()))
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
