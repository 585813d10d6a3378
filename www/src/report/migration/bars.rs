//! A bar chart of total time and downtime on one linear scale.

use std::time::Duration;

use headroom::migration::Outcome;
use headroom::migration::precopy::Limit;
use headroom::report::migration::rounded_time;
use headroom::units::seconds;
use serde::{Deserialize, Serialize};

/// The chart.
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
    pub parts: Option<(f64, f64)>,
    pub total: String,
    pub downtime: String,
    pub is_selected: bool,
}

impl TimeBar {
    /// A live migration. The note explains any end but convergence.
    pub(super) fn live(name: String, outcome: &Outcome) -> TimeBar {
        let note = match outcome {
            Outcome::Converged(_) => String::new(),
            Outcome::Slowed { speed, .. } => format!("The VM is throttled to {speed} of its speed"),
            Outcome::Forced {
                limit: Limit::Raised(_),
                ..
            } => "Cannot keep up, so the downtime limit is raised".to_owned(),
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

    /// An operation during all of which the VM is down.
    pub(super) fn down(name: String, note: &str, time: Duration) -> TimeBar {
        TimeBar::new(name, note.to_owned(), time, time)
    }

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
            parts: Some((running.as_secs_f64(), downtime.as_secs_f64())),
            ..TimeBar::endless(name, note, &rounded_time(total), &rounded_time(downtime))
        }
    }
}

impl TimeChart {
    /// Scales the bars so that the longest fills the width.
    pub(super) fn new(mut bars: Vec<TimeBar>) -> TimeChart {
        let totals = bars.iter().filter_map(|bar| bar.parts);
        let end = totals.fold(1.0, |end: f64, (running, down)| end.max(running + down));
        let percent = |time: f64| time / end * 100.0;
        for parts in bars.iter_mut().filter_map(|bar| bar.parts.as_mut()) {
            *parts = (percent(parts.0), percent(parts.1));
        }
        let step = tick_step(end);
        let times = (0..).map(|number| f64::from(number) * step);
        let tick = |time: f64| match time {
            0.0 => (0.0, "0".to_owned()),
            60.0 if step == 60.0 => (percent(time), "1 min".to_owned()),
            time => (percent(time), rounded_time(seconds(time))),
        };
        let ticks = times.take_while(|time| *time <= end).map(tick).collect();
        TimeChart { ticks, bars }
    }
}

/// A round number of seconds that gives at most five labels, few enough for a phone.
fn tick_step(end: f64) -> f64 {
    const STEPS: [u32; 15] = [
        1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21_600,
    ];
    const DAY: f64 = 86_400.0;
    let step = STEPS
        .into_iter()
        .map(f64::from)
        .find(|step| end / step < 5.0);
    step.unwrap_or((end / DAY / 4.0).ceil() * DAY)
}

#[cfg(test)]
mod tests {
    use super::{Duration, TimeBar, TimeChart};

    #[test]
    fn bars_and_labels_share_a_scale() {
        let bar = |seconds| TimeBar::down(String::new(), "", Duration::from_secs(seconds));
        let chart = TimeChart::new(vec![bar(120), bar(480)]);
        assert_eq!(chart.bars[0].parts, Some((0.0, 25.0)));
        assert_eq!(chart.ticks[1], (25.0, "2 min".to_owned()));
        assert_eq!(chart.ticks.len(), 5);
    }
}
