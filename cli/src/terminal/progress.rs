//! Shows progress on standard error, if that is a terminal and the work takes over a second.

use std::io::{self, IsTerminal};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::sync::{LazyLock, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// How long work runs before its progress appears.
const DELAY: Duration = Duration::from_secs(1);
/// The time between two frames.
const FRAME_INTERVAL: Duration = Duration::from_millis(100);

static BAR: LazyLock<ProgressBar> = LazyLock::new(ProgressBar::hidden);
/// The thread that draws. Nothing is sent to it: dropping the sender ends it.
static DRAWING: Mutex<Option<(Sender<()>, JoinHandle<()>)>> = Mutex::new(None);

/// Shows progress until [`finish`].
pub fn start() {
    if io::stderr().is_terminal()
        && let Ok(mut drawing) = DRAWING.lock()
    {
        BAR.reset();
        stage("Working");
        let (sender, receiver) = mpsc::channel();
        *drawing = Some((sender, thread::spawn(move || draw(&receiver))));
    }
}

/// Erases the progress line. It must precede every write to the terminal.
pub fn finish() {
    if let Ok(mut drawing) = DRAWING.lock()
        && let Some((sender, thread)) = drawing.take()
    {
        drop(sender);
        let _ = thread.join();
    }
}

fn draw(receiver: &Receiver<()>) {
    let is_running_after =
        |timeout| receiver.recv_timeout(timeout) == Err(RecvTimeoutError::Timeout);
    if is_running_after(DELAY) {
        BAR.set_draw_target(ProgressDrawTarget::stderr());
        BAR.tick();
        while is_running_after(FRAME_INTERVAL) {
            BAR.tick();
        }
        BAR.finish_and_clear();
    }
}

/// Names the current work, which has no known length.
pub fn stage(name: &'static str) {
    set_template("{spinner} {msg} ({elapsed})");
    BAR.set_message(name);
}

/// Reports how many parts of the current work are done.
pub fn advance(name: &'static str, done: usize, total: usize) {
    set_template("{spinner} {msg} {bar:24} {pos}/{len} ({elapsed})");
    BAR.set_message(name);
    BAR.set_length(total as u64);
    BAR.set_position(done as u64);
}

/// Hides the progress line while the program waits for input, which the user may be typing.
pub fn hidden_during<T>(wait: impl FnOnce() -> T) -> T {
    BAR.suspend(wait)
}

fn set_template(template: &str) {
    if let Ok(style) = ProgressStyle::with_template(template) {
        BAR.set_style(style);
    }
}
