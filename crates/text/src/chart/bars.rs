//! Timeline chart: bars in lanes over a time axis that starts at zero.
//!
//! Overlapping bars in a lane are stacked by greedy interval partitioning. Each bar takes the first
//! track that is free at its start time.
//!
//! Invariant: bars on the same track never overlap.

use std::time::Duration;

use headroom_model::base::sorting::sort_by_key;

use super::drawing::{BAR_HEIGHT, Row, Shape, Tone, scale_to_axis};
use super::{AXIS_LENGTH, Tick, time_ticks};

/// A timeline chart whose lanes share one time axis.
#[derive(Debug, Clone, PartialEq)]
pub struct Bars {
    /// The axis row, followed by one row per lane.
    pub rows: Vec<Row>,
    end: Duration,
    ticks: Vec<Tick>,
}

/// A time interval to draw as a bar.
#[derive(Debug, Clone, PartialEq)]
pub struct Span {
    /// When the bar begins.
    pub from: Duration,
    /// When the bar ends.
    pub to: Duration,
    /// The kind of activity, which selects the color.
    pub tone: Tone,
    /// A short label, drawn inside the bar if it fits.
    pub label: String,
    /// The tooltip, including the times.
    pub title: String,
}

impl Span {
    /// A bar from one time to another.
    pub fn new((from, to): (Duration, Duration), tone: Tone, label: &str, title: String) -> Span {
        Span { from, to, tone, label: label.to_owned(), title }
    }
}

impl Bars {
    /// Creates an empty chart whose axis ends at `end`.
    pub fn new(end: Duration) -> Bars {
        let ticks = time_ticks(end);
        let rows = vec![Row::axis(&ticks)];
        Bars { end, ticks, rows }
    }

    /// Adds a lane, with `name` before it and `value_label` after it.
    pub fn lane(&mut self, name: &str, value_label: &str, mut spans: Vec<Span>) {
        sort_by_key(&mut spans, |span| (span.from, span.to));
        // The end time of the last bar on each track.
        let mut busy_until: Vec<Duration> = Vec::new();
        let mut row = Row::new(name, value_label, BAR_HEIGHT);
        row.grid(&self.ticks);
        for span in spans {
            let free_track = busy_until.iter().position(|until| *until <= span.from);
            let track = free_track.unwrap_or(busy_until.len());
            match busy_until.get_mut(track) {
                Some(until) => *until = span.to,
                None => busy_until.push(span.to),
            }
            self.draw_bar(&mut row, track as f64 * (BAR_HEIGHT + 2.0), span);
        }
        self.rows.push(row);
    }

    fn draw_bar(&self, row: &mut Row, y: f64, span: Span) {
        let end = self.end.as_secs_f64();
        let to_x = |time: Duration| scale_to_axis(time.as_secs_f64(), end).clamp(0.0, AXIS_LENGTH);
        let x = to_x(span.from);
        let width = (to_x(span.to) - x).max(0.0);
        row.height = row.height.max(y + BAR_HEIGHT);
        let area = Shape::Area { x, width, y, height: BAR_HEIGHT };
        row.draw_with_tooltip(span.tone, area, span.title);
        // Draw the label only if its estimated width fits.
        if span.label.chars().count() as f64 * 14.0 + 8.0 <= width {
            let tone = match span.tone {
                Tone::Wait => Tone::Label,
                _ => Tone::Inside,
            };
            row.text(tone, (x, y + 12.0), 4.0, &span.label);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chart::drawing::Mark;

    fn span(from: u64, to: u64) -> Span {
        Span {
            from: Duration::from_secs(from),
            to: Duration::from_secs(to),
            tone: Tone::Work,
            label: "vm1".to_owned(),
            title: format!("vm1, {from} to {to} s"),
        }
    }

    fn lane(spans: Vec<Span>) -> Row {
        let mut bars = Bars::new(Duration::from_secs(100));
        bars.lane("h1", "", spans);
        bars.rows.remove(1)
    }

    /// The (left edge, right edge, track) of each bar.
    fn bar_extents(lane: &Row) -> Vec<(f64, f64, u32)> {
        let extent = |mark: &Mark| match mark.shape {
            Shape::Area { x, width, y, .. } => Some((x, x + width, (y / BAR_HEIGHT) as u32)),
            _ => None,
        };
        lane.marks.iter().filter_map(extent).collect()
    }

    #[test]
    fn bars_are_positioned_by_time() {
        let lane = lane(vec![span(50, 75), span(0, 50)]);
        assert_eq!(bar_extents(&lane), [(0.0, 500.0, 0), (500.0, 750.0, 0)]);
        assert_eq!(lane.height, BAR_HEIGHT);
    }

    #[test]
    fn bars_that_overlap_are_stacked() {
        let lane = lane(vec![span(0, 30), span(10, 20), span(20, 40), span(30, 31)]);
        let tracks: Vec<u32> = bar_extents(&lane).iter().map(|extent| extent.2).collect();
        assert_eq!(tracks, [0, 1, 1, 0]);
        assert_eq!(lane.height, 2.0 * BAR_HEIGHT + 2.0);
    }

    #[test]
    fn labels_only_bars_that_are_wide_enough() {
        let lane = lane(vec![span(0, 30), span(40, 42)]);
        let label = |mark: &Mark| match &mark.shape {
            Shape::Text { x, text, .. } => Some((*x, text.clone())),
            _ => None,
        };
        let labels: Vec<(f64, String)> = lane.marks.iter().filter_map(label).collect();
        assert_eq!(labels, [(0.0, "vm1".to_owned())]);
    }

    #[test]
    fn clamps_bars_to_the_axis() {
        let lane = lane(vec![span(90, 200), span(300, 200)]);
        assert_eq!(bar_extents(&lane), [(900.0, 1000.0, 0), (1000.0, 1000.0, 0)]);
        let mut empty = Bars::new(Duration::ZERO);
        empty.lane("h1", "", Vec::new());
        assert_eq!((empty.ticks.len(), empty.rows[1].height), (1, BAR_HEIGHT));
    }
}
