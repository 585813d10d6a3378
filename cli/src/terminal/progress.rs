//! Shows progress on standard error, if that is a terminal and the work takes over a second.

use std::io::{self, IsTerminal};
use std::sync::LazyLock;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// How long work runs before its progress appears.
const DELAY: Duration = Duration::from_secs(1);
/// The time between two frames.
const FRAME_INTERVAL: Duration = Duration::from_millis(100);

static BAR: LazyLock<ProgressBar> = LazyLock::new(ProgressBar::hidden);

/// Runs `work`, and erases the progress line afterward.
pub fn during<T>(work: impl FnOnce() -> T) -> T {
    if !io::stderr().is_terminal() {
        return work();
    }
    stage("Working");
    // Nothing is sent. Dropping the sender signals that the work has finished.
    let (sender, receiver) = mpsc::channel::<()>();
    thread::scope(|scope| {
        scope.spawn(move || {
            let is_running_after =
                |timeout| receiver.recv_timeout(timeout) == Err(RecvTimeoutError::Timeout);
            if is_running_after(DELAY) {
                BAR.set_draw_target(ProgressDrawTarget::stderr());
                while is_running_after(FRAME_INTERVAL) {
                    BAR.tick();
                }
                BAR.finish_and_clear();
            }
        });
        let result = work();
        drop(sender);
        result
    })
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
