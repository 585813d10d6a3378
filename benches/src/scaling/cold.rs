//! Measures cold-start time: the first result in a new process.

use std::io::{Read, Write};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use headroom_bench::operations::assess_fully;
use headroom_document::document;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;

use crate::measure::median;

const PROCESSES: usize = 5;

/// The median assessment time over several new processes, or `None` if none could be started.
pub fn cold_start_time(plan: &Plan) -> Option<Duration> {
    let document = document::encode_compact(plan);
    let times: Vec<Duration> =
        (0..PROCESSES).map_while(|_| time_in_new_process(&document)).collect();
    (!times.is_empty()).then(|| median(times))
}

fn time_in_new_process(document: &str) -> Option<Duration> {
    let mut child = Command::new(std::env::current_exe().ok()?)
        .arg("answer-once")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .ok()?;
    child.stdin.take()?.write_all(document.as_bytes()).ok()?;
    let output = child.wait_with_output().ok()?;
    let nanoseconds = String::from_utf8(output.stdout).ok()?;
    Some(Duration::from_nanos(nanoseconds.trim().parse().ok()?))
}

/// The entry point of the child process. Reads a plan, and prints its assessment time in
/// nanoseconds.
pub fn assess_once() {
    let mut document = String::new();
    if std::io::stdin().read_to_string(&mut document).is_err() {
        return;
    }
    let Ok(plan) = document::decode(&document) else {
        return;
    };
    let start = Instant::now();
    let results = assess_fully(&plan, Effort::INTERACTIVE);
    let time = start.elapsed();
    if results.is_some() {
        println!("{}", time.as_nanos());
    }
}
