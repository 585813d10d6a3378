//! Prints the help, the version and the errors of the argument parser.

use std::env;
use std::process::ExitCode;

use headroom_output::text::{is_unprintable, printable};

use super::screen::Screen;
use super::write_streams;
use crate::answer::ERROR_STATUS;

/// Prints the help, version or usage error that `parser` returned, and returns the exit
/// status.
pub fn print(error: clap::Error, parser: clap::Command) -> ExitCode {
    let error = with_printable_arguments(error, parser);
    let is_error = error.use_stderr();
    let screen = if is_error { Screen::stderr() } else { Screen::stdout() };
    let text = if screen.has_colors {
        error.render().ansi().to_string()
    } else {
        error.render().to_string()
    };
    if is_error {
        let lines = text.lines().map(|line| screen.wrapped(line, 0, 1));
        write_streams("", lines.collect(), ERROR_STATUS).into()
    } else {
        write_streams(&text, String::new(), 0).into()
    }
}

/// Sanitizes the arguments that a usage error quotes. Filtering the rendered error would also
/// remove clap's styles and line breaks, so this filters the arguments and parses them again.
fn with_printable_arguments(error: clap::Error, parser: clap::Command) -> clap::Error {
    let arguments = || env::args_os().map(|argument| argument.to_string_lossy().into_owned());
    if !arguments().any(|argument| argument.contains(is_unprintable)) {
        return error;
    }
    let reparsed = parser.try_get_matches_from(arguments().map(|argument| printable(&argument)));
    reparsed.err().unwrap_or_else(|| clap::Error::new(error.kind()))
}
