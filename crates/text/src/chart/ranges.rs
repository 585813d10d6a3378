//! Range chart: a bar for each range of times, with a dot at the median, on one logarithmic axis.

use std::time::Duration;

use headroom_model::settings::ranges::Range;

use super::drawing::{Row, Shape, Tone};
use super::{AXIS_LENGTH, Logarithmic, Tick};

/// The height of a bar, in pixels.
const BAR_HEIGHT: f64 = 6.0;
/// The vertical distance between the tops of two bars, in pixels.
const TRACK_HEIGHT: f64 = 9.0;
/// Every axis covers at least this range of seconds, so that charts of different plans are
/// comparable.
const MIN_AXIS_RANGE: (f64, f64) = (1.0, 600.0);

/// A range of times to draw as a bar.
#[derive(Debug, Clone, PartialEq)]
pub struct Bar {
    /// The kind of time, which selects the color.
    pub tone: Tone,
    /// The low, median and high time.
    pub range: Range,
    /// The tooltip, including the values.
    pub title: String,
}

/// Returns the axis row, followed by one row per lane. A lane is (name, value label, bars).
///
/// A `None` bar leaves its track empty, so that each kind of time has the same track in all lanes.
pub fn ranges(lanes: &[(String, String, Vec<Option<Bar>>)]) -> Vec<Row> {
    let bars = lanes.iter().flat_map(|(.., bars)| bars.iter().flatten());
    let axis = axis(bars.map(|bar| bar.range));
    let ticks = axis.time_ticks();
    let mut rows = vec![Row::axis(&ticks)];
    rows.extend(
        lanes.iter().map(|(name, value_label, bars)| lane(name, value_label, bars, &axis, &ticks)),
    );
    rows
}

/// An axis that covers all ranges.
fn axis(ranges: impl Iterator<Item = Range>) -> Logarithmic {
    let (mut low, mut high) = MIN_AXIS_RANGE;
    for range in ranges {
        let seconds = |time: Duration| time.as_secs_f64().clamp(1e-3, 1e9);
        low = low.min(seconds(range.low));
        high = high.max(seconds(range.high.unwrap_or(range.likely)));
    }
    // Round down to a power of ten, so that the axis starts at a tick.
    let start = [1.0, 0.1, 0.01].into_iter().find(|start| *start <= low);
    Logarithmic::new(start.unwrap_or(0.001), high)
}

fn lane(
    name: &str,
    value_label: &str,
    bars: &[Option<Bar>],
    axis: &Logarithmic,
    ticks: &[Tick],
) -> Row {
    let mut row = Row::new(name, value_label, TRACK_HEIGHT * bars.len() as f64);
    row.grid(ticks);
    for (track, bar) in bars.iter().enumerate() {
        let Some(bar) = bar else { continue };
        let y = track as f64 * TRACK_HEIGHT;
        let to_x = |time: Duration| axis.position(time.as_secs_f64());
        let x = to_x(bar.range.low);
        let end = bar.range.high.map_or(AXIS_LENGTH, to_x);
        let area = Shape::Area { x, width: end - x, y, height: BAR_HEIGHT };
        row.draw_with_tooltip(bar.tone, area, bar.title.clone());
        row.draw(Tone::Limit, Shape::Dot(to_x(bar.range.likely), y + BAR_HEIGHT / 2.0));
    }
    row
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bar(low: u64, likely: u64, high: Option<u64>) -> Option<Bar> {
        Some(Bar {
            tone: Tone::Work,
            range: Range {
                low: Duration::from_secs(low),
                likely: Duration::from_secs(likely),
                high: high.map(Duration::from_secs),
            },
            title: "a VM".to_owned(),
        })
    }

    /// Draws one lane and returns the (left edge, right edge, median dot) of each bar.
    fn bar_extents(bars: Vec<Option<Bar>>) -> Vec<(f64, f64, f64)> {
        let rows = ranges(&[("vm1".to_owned(), String::new(), bars)]);
        let marks = &rows[1].marks[1..];
        let extent = |pair: &[super::super::drawing::Mark]| match (&pair[0].shape, &pair[1].shape) {
            (Shape::Area { x, width, .. }, Shape::Dot(dot, _)) => {
                let round = |position: f64| (position * 10.0).round() / 10.0;
                (round(*x), round(x + width), round(*dot))
            }
            other => panic!("{other:?}"),
        };
        marks.chunks(2).map(extent).collect()
    }

    #[test]
    fn axis_grows_only_for_extreme_times() {
        let (start, end, likely) = bar_extents(vec![bar(1, 10, Some(600))])[0];
        assert_eq!((start, end), (0.0, AXIS_LENGTH));
        assert!((350.0..370.0).contains(&likely), "{likely}");
        let (start, ..) = bar_extents(vec![bar(1, 10, Some(6000))])[0];
        assert_eq!(start, 0.0);
        let rows = ranges(&[(String::new(), String::new(), vec![bar(0, 0, Some(1))])]);
        assert!(rows[0].marks.len() > 4, "{:?}", rows[0]);
    }

    #[test]
    fn unbounded_bar_reaches_the_edge_and_missing_bar_is_skipped() {
        let bar_extents = bar_extents(vec![None, bar(60, 60, None)]);
        assert_eq!(bar_extents.len(), 1);
        assert_eq!(bar_extents[0].1, AXIS_LENGTH);
    }
}
