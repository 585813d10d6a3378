//! Prints an [`Answer`] to the standard streams, and turns a failed write into an exit status.

mod escape;
pub mod progress;
pub mod screen;
mod table;
mod text;
pub mod usage;

use std::io::{self, ErrorKind, Write};

use headroom_output::text::Outline;

pub use screen::MAX_WIDTH;

use crate::answer::{Answer, ERROR_STATUS, Message, Output};
use screen::Screen;

/// Prints the output, then the messages, and returns the exit status.
pub fn print(mut answer: Answer) -> u8 {
    let output = take_output(&mut answer);
    write_streams(&output, text::messages(&answer.messages, Screen::stderr()), answer.status)
}

/// Prints the start of the output while the rest is calculated. Returns whether it was written.
pub fn print_early(start: &Outline) -> bool {
    let is_written = write_output(&text::outline(start, Screen::stdout())).is_ok();
    progress::start();
    is_written
}

/// Renders the output of an answer, which then has none.
pub fn take_output(answer: &mut Answer) -> String {
    match std::mem::replace(&mut answer.output, Output::File(String::new())) {
        Output::Text(outline) => text::outline(&outline, Screen::stdout()),
        Output::Json(json) => escape::json(json),
        Output::File(file) => match escape::file(&file) {
            None => file,
            Some(replaced) => {
                answer.messages.push(Message::warning(
                    "Control characters or direction marks in the output were replaced with \
                     “\u{fffd}”. Check the affected names before you use it.",
                ));
                replaced
            }
        },
    }
}

/// Prints a message that follows the result, and cannot change its exit status.
pub fn print_message(message: Message) {
    let _ = write(io::stderr().lock(), &text::messages(&[message], Screen::stderr()));
}

/// Writes to standard output immediately.
pub fn write_output(output: &str) -> Result<(), Message> {
    progress::finish();
    write(io::stdout().lock(), output).map_err(|error| {
        Message::error(format!(
            "The output could not be written: {error}. Check the destination and its free space."
        ))
    })
}

/// Writes to standard output and standard error. Returns `status`, or the error status if a write
/// fails.
fn write_streams(output: &str, mut errors: String, mut status: u8) -> u8 {
    if let Err(message) = write_output(output) {
        errors += &text::messages(&[message], Screen::stderr());
        status = ERROR_STATUS;
    }
    if write(io::stderr().lock(), &errors).is_err() {
        status = ERROR_STATUS;
    }
    status
}

/// Writes and flushes. A reader that closes the pipe early, as `head` does, is not an error.
fn write(mut stream: impl Write, text: &str) -> io::Result<()> {
    match stream.write_all(text.as_bytes()).and_then(|()| stream.flush()) {
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        result => result,
    }
}
