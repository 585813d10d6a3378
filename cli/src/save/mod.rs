//! Saves the files that a command has made.
//!
//! Invariants:
//! - A command that ends with the error status has changed no file.
//! - A save never overwrites a change that the command has not read.

mod lock;
pub mod plans;
mod protect;
pub mod versions;
mod write;

pub use write::is_same_file;

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::answer::{Answer, ERROR_STATUS, Message, Output};
use crate::output_files::{Content, Request};
use crate::terminal::{self, progress};

/// The help text of `--force`.
pub const FORCE_HELP: &str =
    "Save even if that replaces an inventory, another cluster's plan, or settings";

/// The file name that prints a file in place of the result.
pub const STANDARD_OUTPUT: &str = "-";

/// Prints an answer, and saves its files if all else has succeeded. Returns the exit status.
pub fn print_and_save(mut answer: Answer) -> u8 {
    progress::stage("Writing the output");
    let mut request = std::mem::take(&mut answer.save);
    if answer.status == ERROR_STATUS {
        if !request.files.is_empty() || request.report.is_some() {
            answer.messages.push(Message::error("Nothing was saved, because of the errors above."));
        }
        return terminal::print(answer);
    }
    if let Some(path) = request.report.take() {
        request.add(&path, Content::Report(terminal::take_output(&mut answer)));
    }
    for (_, content) in request.files.extract_if(.., |(path, _)| path == STANDARD_OUTPUT) {
        answer.output = match content {
            Content::Plans(plans) => Output::Json(plans.text),
            Content::Script(text) | Content::Export(text) | Content::Report(text) => {
                Output::File(text)
            }
        };
    }
    let files = match prepare(&request) {
        Ok(files) => files,
        Err(error) => {
            return terminal::print(Answer::refused([answer.messages, vec![error]].concat()));
        }
    };
    let status = terminal::print(answer);
    if status == ERROR_STATUS || files.is_empty() {
        return status;
    }
    if let Err(error) = lock::uninterrupted(|| replace(&files)) {
        return terminal::print(Answer::refused(vec![error]));
    }
    for (path, content) in files {
        let text = format!("Wrote {} to “{}”.", content.description(), path.display());
        terminal::print_message(Message::result("saved:", text));
    }
    status
}

/// Checks that every file may be saved, and returns those files. Streams are written at once.
fn prepare(request: &Request) -> Result<Vec<&(PathBuf, Content)>, Message> {
    let (streams, files): (Vec<_>, Vec<_>) =
        request.files.iter().partition(|(path, _)| write::is_stream(path));
    for (position, (path, content)) in files.iter().enumerate() {
        if files[..position].iter().any(|(other, _)| is_same_file(other, path)) {
            return Err(Message::error(format!(
                "Nothing was saved, because two options name “{}”. Choose two files.",
                path.display()
            )));
        }
        write::check_writable(path)?;
        versions::check_unchanged(path)?;
        if !request.is_forced {
            if matches!(content, Content::Plans(_)) {
                versions::remember(path, std::fs::read(path).ok().as_deref());
            }
            protect::check(path, content, &request.inputs)?;
        }
    }
    for (path, content) in streams {
        progress::finish();
        write::write_stream(path, content.text())?;
    }
    Ok(files)
}

/// Replaces the files, unless one has changed since it was read or checked.
fn replace(files: &[&(PathBuf, Content)]) -> Result<(), Message> {
    let staged = files.iter().map(|(path, content)| write::stage(path, content.text()));
    let staged = staged.collect::<Result<Vec<_>, _>>()?;
    // All commands lock in the same order, so that none waits for another forever.
    let directories = BTreeSet::from_iter(staged.iter().map(write::Staged::directory));
    let locks = directories.into_iter().map(|directory| {
        lock::DirectoryLock::acquire(directory)
            .map_err(|error| write::write_error(directory, &error))
    });
    let _locks = locks.collect::<Result<Vec<_>, _>>()?;
    files.iter().try_for_each(|(path, _)| versions::check_unchanged(path))?;
    staged.into_iter().try_for_each(write::Staged::commit)
}
