//! Times an operation as the median of several runs.

use std::time::{Duration, Instant};

/// The maximum number of runs per measurement.
const MAX_RUNS: usize = 15;
/// No new run starts after this time.
const TIME_BUDGET: Duration = Duration::from_secs(1);

/// Calls `run` repeatedly. Returns its last result and its median duration.
pub fn timed<T>(mut run: impl FnMut() -> T) -> (T, Duration) {
    let first_start = Instant::now();
    let mut times = Vec::new();
    loop {
        let start = Instant::now();
        let result = run();
        times.push(start.elapsed());
        if times.len() >= MAX_RUNS || first_start.elapsed() >= TIME_BUDGET {
            return (result, median(times));
        }
    }
}

/// The median. For an even count, this is the longer of the two middle values.
fn median(mut times: Vec<Duration>) -> Duration {
    times.sort();
    times.get(times.len() / 2).copied().unwrap_or_default()
}

/// Formats a duration in milliseconds, with fewer decimals for longer times.
pub fn milliseconds(time: Duration) -> String {
    let ms = time.as_secs_f64() * 1_000.0;
    match ms {
        ms if ms < 1.0 => format!("{ms:.3}"),
        ms if ms < 100.0 => format!("{ms:.2}"),
        ms => format!("{ms:.0}"),
    }
}
