//! Saves the files that a command has made.
//!
//! Invariant: a command that ends with the error status has changed no file.

pub mod plans;
mod protect;
mod write;

pub use write::is_same_file;

use crate::answer::{Answer, ERROR_STATUS, Message, Output};
use crate::output_files::{Content, Request};
use crate::terminal::{self, progress};
use write::Staged;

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
    let staged = match stage(&request) {
        Ok(staged) => staged,
        Err(error) => {
            return terminal::print(Answer::refused([answer.messages, vec![error]].concat()));
        }
    };
    let status = terminal::print(answer);
    if status == ERROR_STATUS {
        return status;
    }
    for (file, confirmation) in staged {
        if let Err(error) = file.commit() {
            return terminal::print(Answer::refused(vec![error]));
        }
        terminal::print_message(confirmation);
    }
    status
}

/// Checks every file, and writes it beside its target. Streams are written at once.
fn stage(request: &Request) -> Result<Vec<(Staged, Message)>, Message> {
    let (streams, files): (Vec<_>, Vec<_>) =
        request.files.iter().partition(|(path, _)| write::is_stream(path));
    let mut staged = Vec::new();
    for (position, (path, content)) in files.iter().enumerate() {
        if files[..position].iter().any(|(other, _)| is_same_file(other, path)) {
            return Err(Message::error(format!(
                "Nothing was saved, because two options name “{}”. Choose two files.",
                path.display()
            )));
        }
        let file = write::stage(path, content.text())?;
        if !request.is_forced {
            protect::check(path, content, &request.inputs)?;
        }
        let text = format!("Wrote {} to “{}”.", content.description(), path.display());
        staged.push((file, Message::result("saved:", text)));
    }
    for (path, content) in streams {
        progress::finish();
        write::write_stream(path, content.text())?;
    }
    Ok(staged)
}
