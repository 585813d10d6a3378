//! A bar chart of total time and downtime on one linear scale.

use std::time::Duration;

use headroom_migration::Outcome;
use headroom_migration::precopy::Limit;
use headroom_model::units::seconds;
use headroom_text::report::migration::rounded_time;
use serde::{Deserialize, Serialize};

/// A set of bars with a common time axis.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct TimeChart {
    /// The labels of the scale, each at a percentage of the width.
    pub ticks: Vec<(f64, String)>,
    pub bars: Vec<TimeBar>,
}

/// One migration or restart.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct TimeBar {
    pub name: String,
    pub note: String,
    /// The time that the VM runs and the time that it is down, in seconds. In a [`TimeChart`],
    /// they are percentages of the width. `None` if the operation never ends.
    pub segments: Option<(f64, f64)>,
    pub total: String,
    pub downtime: String,
    pub is_selected: bool,
}

impl TimeBar {
    /// A bar for a live migration. Its note explains any outcome other than convergence.
    pub(super) fn live(name: String, outcome: &Outcome) -> TimeBar {
        let note = match outcome {
            Outcome::Converged(_) => String::new(),
            Outcome::Slowed { speed, .. } => format!("The VM is throttled to {speed} of its speed"),
            Outcome::Forced { limit: Limit::Raised(_), .. } => {
                "Cannot keep up, so the downtime limit is raised".to_owned()
            }
            Outcome::Forced { .. } => {
                "Cannot keep up with the writes, so the finish is forced".to_owned()
            }
            Outcome::PostCopy { .. } => "Post-copy: the memory follows the VM".to_owned(),
            Outcome::DoesNotConverge(_) => "Cannot keep up with the writes".to_owned(),
        };
        match outcome.times() {
            Some(times) => TimeBar::new(name, note, times.total, times.downtime),
            None => TimeBar::endless(name, note, "Never ends", "–"),
        }
    }

    /// A bar for an operation during which the VM is down the whole time.
    pub(super) fn offline(name: String, note: &str, time: Duration) -> TimeBar {
        TimeBar::new(name, note.to_owned(), time, time)
    }

    /// A bar with labels but no segments, for an operation that never finishes.
    pub(super) fn endless(name: String, note: String, total: &str, downtime: &str) -> TimeBar {
        TimeBar {
            name,
            note,
            total: total.to_owned(),
            downtime: downtime.to_owned(),
            ..TimeBar::default()
        }
    }

    fn new(name: String, note: String, total: Duration, downtime: Duration) -> TimeBar {
        let running = total.saturating_sub(downtime);
        TimeBar {
            segments: Some((running.as_secs_f64(), downtime.as_secs_f64())),
            ..TimeBar::endless(name, note, &rounded_time(total), &rounded_time(downtime))
        }
    }
}

impl TimeChart {
    /// Scales the bars so that the longest fills the width.
    pub(super) fn new(mut bars: Vec<TimeBar>) -> TimeChart {
        let totals = bars.iter().filter_map(|bar| bar.segments);
        let max_seconds = totals
            .fold(1.0, |max_seconds: f64, (running, downtime)| max_seconds.max(running + downtime));
        let percent = |time: f64| time / max_seconds * 100.0;
        for segments in bars.iter_mut().filter_map(|bar| bar.segments.as_mut()) {
            *segments = (percent(segments.0), percent(segments.1));
        }
        let step = tick_step(max_seconds);
        let times = (0..).map(|number| f64::from(number) * step);
        let tick = |time: f64| match time {
            0.0 => (0.0, "0".to_owned()),
            60.0 if step == 60.0 => (percent(time), "1 min".to_owned()),
            time => (percent(time), rounded_time(seconds(time))),
        };
        let ticks = times.take_while(|time| *time <= max_seconds).map(tick).collect();
        TimeChart { ticks, bars }
    }
}

/// A round number of seconds that gives at most five labels, few enough for a phone.
fn tick_step(max_seconds: f64) -> f64 {
    const STEPS: [u32; 15] =
        [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21_600];
    const DAY: f64 = 86_400.0;
    let step = STEPS.into_iter().map(f64::from).find(|step| max_seconds / step < 5.0);
    step.unwrap_or((max_seconds / DAY / 4.0).ceil() * DAY)
}

#[cfg(test)]
mod tests {
    use super::{Duration, TimeBar, TimeChart};

    #[test]
    fn bars_and_labels_share_a_scale() {
        let bar = |seconds| TimeBar::offline(String::new(), "", Duration::from_secs(seconds));
        let chart = TimeChart::new(vec![bar(120), bar(480)]);
        assert_eq!(chart.bars[0].segments, Some((0.0, 25.0)));
        assert_eq!(chart.ticks[1], (25.0, "2 min".to_owned()));
        assert_eq!(chart.ticks.len(), 5);
    }
}
