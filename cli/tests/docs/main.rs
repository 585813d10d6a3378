//! Checks the Markdown manual against the CLI and the repository.

#![allow(clippy::unwrap_used, clippy::panic)] // In tests an `unwrap` is an assertion.

#[cfg(unix)]
mod commands;
mod fields;
mod markdown;
mod references;
#[cfg(unix)]
mod shells;
mod tables;

test_support::skip_without_unix!(commands, shells);

use std::path::Path;

/// The root of the repository.
fn repository() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

/// The text of a file, by its path from the root, with LF line endings.
fn read(path: &str) -> String {
    let text = std::fs::read_to_string(repository().join(path));
    text.unwrap_or_else(|error| panic!("{path}: {error}")).replace("\r\n", "\n")
}
