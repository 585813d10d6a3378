//! Plots the total time and downtime of a live migration over memory size, with one line per link
//! speed.
//!
//! Each point simulates one VM of the given workload with typical memory usage. All other inputs
//! come from the plan. A line ends where the migration stops converging.
//!
//! In a position, x runs from 0 to `AXIS_LENGTH`, and y is in pixels from the top. Both axes are
//! logarithmic.

use std::time::Duration;

use headroom_migration::{Environment, Outcome, Point, VmInputs, VmTimes, sweep};
use headroom_model::base::sorting::sort_by;
use headroom_model::base::words::capitalized;
use headroom_model::model::{Plan, Workload};
use headroom_model::settings::network::STANDARD_SPEEDS;
use headroom_model::units::{BitRate, Memory, duration};

use super::drawing::{Row, Shape, Tone};
use super::{AXIS_LENGTH, Logarithmic, plot};

/// The link speeds of the lines, in Gbit/s.
pub const SPEEDS: [u64; 5] = STANDARD_SPEEDS;

/// The total time and downtime plots, and a table of selected values.
#[derive(Debug, Clone, PartialEq)]
pub struct Curves {
    /// The plots of total time and downtime, and their common axis.
    pub rows: Vec<Row>,
    /// The table's results, ordered by memory size and then by link speed.
    pub points: Vec<Point>,
    /// The memory size of each table row.
    pub memories: Vec<Memory>,
    /// The link speed of each table column.
    pub speeds: Vec<BitRate>,
}

/// The line of one link speed, in the coordinates of a row.
struct Line {
    speed: BitRate,
    points: Vec<(f64, f64)>,
    /// The label position, near the last point and clear of other labels. `None` if the line is
    /// empty.
    label: Option<(f64, f64)>,
    /// Whether the line ends because the migration no longer converges.
    is_truncated: bool,
}

/// Builds the charts for a workload, with a dot for each VM group in `times`. Returns `None` if the
/// platform has no live migration.
pub fn curves(plan: &Plan, workload: Workload, times: &[VmTimes]) -> Option<Curves> {
    let environment = Environment::from_plan(plan);
    if !environment.platform.live_migration.value {
        return None;
    }
    let plan_speed = environment.network.link_speed.value;
    let speeds: Vec<BitRate> = SPEEDS.into_iter().map(BitRate::from_gigabits).collect();
    // From 1 GiB to 1 TiB, four steps for each doubling.
    let memories: Vec<Memory> = (0..=40)
        .map(|step| Memory::from_mib((1024.0 * libm::exp2(f64::from(step) / 4.0)) as u64))
        .collect();
    let points = sweep(plan, workload, &memories, &speeds);
    let x_axis = Logarithmic::new(1.0, 1024.0);
    let plot_row = |name: &str, metric: fn(&Outcome) -> Option<Duration>| {
        // A logarithmic axis cannot show zero, so times start at 1 ms.
        let seconds = |outcome: &Outcome| Some(metric(outcome)?.as_secs_f64().max(0.001));
        let marks = plan.vms.iter().zip(times).filter_map(|(group, times)| {
            let memory = VmInputs::from_group(group, plan.platform).in_use;
            Some((memory, (x_axis.position(memory.gib()), seconds(&times.live?)?)))
        });
        let lines = speeds.iter().map(|speed| {
            let at_speed = points.iter().filter(|point| point.link_speed == *speed);
            at_speed
                .map(|point| Some((x_axis.position(point.memory.gib()), seconds(&point.live?)?)))
                .collect()
        });
        let lines: Vec<Vec<Option<(f64, f64)>>> = lines.collect();
        let marks: Vec<_> = marks.collect();
        let mut row = panel(name, &x_axis, &speeds, plan_speed, &lines, &marks);
        add_column_tooltips(&mut row, name, &memories, &speeds, &lines);
        row
    };
    let total = plot_row("total time", |outcome| Some(converged_times(outcome)?.0));
    let downtime = plot_row("downtime", |outcome| Some(converged_times(outcome)?.1));
    // The table lists every eighth size: 1, 4, 16 GiB and so on.
    let is_table_point = |(index, _): &(usize, &Point)| (index / speeds.len()).is_multiple_of(8);
    let table_points = points.iter().enumerate().filter(is_table_point);
    Some(Curves {
        rows: vec![total, downtime, Row::axis(&x_axis.memory_ticks())],
        points: table_points.map(|(_, point)| *point).collect(),
        memories: memories.iter().copied().step_by(8).collect(),
        speeds,
    })
}

/// The (total time, downtime) of a migration that completes unaided, by throttling or by post-copy.
fn converged_times(outcome: &Outcome) -> Option<(Duration, Duration)> {
    match outcome {
        Outcome::Converged(times)
        | Outcome::Slowed { times, .. }
        | Outcome::PostCopy { times, .. } => Some((times.total, times.downtime)),
        Outcome::Forced { .. } | Outcome::DoesNotConverge(_) => None,
    }
}

/// Plots one metric, with a line for each speed and a dot for each VM group of the plan.
///
/// Values in `lines` and `marks` are (x position, seconds). A line ends at its first `None`, and
/// the line for `plan_speed` is highlighted.
fn panel(
    name: &str,
    x_axis: &Logarithmic,
    speeds: &[BitRate],
    plan_speed: BitRate,
    lines: &[Vec<Option<(f64, f64)>>],
    marks: &[(Memory, (f64, f64))],
) -> Row {
    let mark_values = marks.iter().map(|(_, position)| position);
    let y_axis = seconds_axis(lines.iter().flatten().flatten().chain(mark_values));
    let to_position = |(x, seconds): (f64, f64)| (x, plot::y_pixels(y_axis.position(seconds)));
    let line = |(speed, values): (&BitRate, &Vec<Option<(f64, f64)>>)| {
        let points = values.iter().copied().map_while(|value| value.map(to_position));
        let points: Vec<_> = points.collect();
        Line {
            speed: *speed,
            label: points.last().copied(),
            is_truncated: points.len() < values.len(),
            points,
        }
    };
    let mut lines: Vec<Line> = speeds.iter().zip(lines).map(line).collect();
    separate_labels(&mut lines);
    let mut row = plot::area(&capitalized(name), &x_axis.memory_ticks(), &y_axis.time_ticks());
    for line in lines {
        let (tone, label_tone) = if line.speed == plan_speed {
            (Tone::Own, Tone::Own)
        } else {
            (Tone::Line, Tone::Label)
        };
        if let (Some(end), Some(position)) = (line.points.last(), line.label) {
            // Text is placed by its baseline, so adding 4 pixels centers it on the point.
            if line.is_truncated {
                row.text(Tone::Bad, (end.0, end.1 + 4.0), 0.0, "×");
            }
            let baseline = (position.0, position.1 + 4.0);
            row.text(label_tone, baseline, 8.0, &line.speed.to_string());
        }
        row.draw(tone, Shape::Lines(vec![line.points]));
    }
    // Groups at the same position share one dot.
    let marks = marks.iter().map(|(memory, value)| {
        let (x, y) = to_position(*value);
        let time = duration(Duration::from_secs_f64(value.1));
        let tooltip = format!("VMs with {memory} in use, {name}: {time}");
        ((x.round() as u32, y.round() as u32), tooltip)
    });
    let mut marks: Vec<((u32, u32), String)> = marks.collect();
    sort_by(&mut marks, |a, b| a.0.cmp(&b.0));
    marks.dedup_by_key(|(position, _)| *position);
    for ((x, y), tooltip) in marks {
        row.draw_with_tooltip(Tone::Point, Shape::Dot(x.into(), y.into()), tooltip);
    }
    row
}

/// Adds a tooltip with the values of all lines at each doubling of memory.
fn add_column_tooltips(
    row: &mut Row,
    name: &str,
    memories: &[Memory],
    speeds: &[BitRate],
    lines: &[Vec<Option<(f64, f64)>>],
) {
    const STEPS_PER_DOUBLING: usize = 4;
    let steps = memories.len().saturating_sub(1).max(1) as f64;
    let step_to_x = |step: f64| (step / steps * AXIS_LENGTH).clamp(0.0, AXIS_LENGTH);
    let half = STEPS_PER_DOUBLING as f64 / 2.0;
    for (step, memory) in memories.iter().enumerate().step_by(STEPS_PER_DOUBLING) {
        let times = speeds.iter().zip(lines).map(|(speed, line)| {
            let value = line.get(step).copied().flatten();
            value.map_or(format!("does not converge at {speed}"), |(_, seconds)| {
                format!("{} at {speed}", duration(Duration::from_secs_f64(seconds)))
            })
        });
        let times = times.collect::<Vec<_>>().join(", ");
        let (from, to) = (step_to_x(step as f64 - half), step_to_x(step as f64 + half));
        let area = Shape::Area {
            x: from,
            width: to - from,
            y: plot::y_pixels(AXIS_LENGTH),
            height: plot::HEIGHT,
        };
        row.draw_with_tooltip(Tone::Together, area, format!("{memory}, {name}: {times}"));
    }
}

/// An axis of seconds that covers these values.
fn seconds_axis<'a>(values: impl Iterator<Item = &'a (f64, f64)>) -> Logarithmic {
    let (low, high) = values.fold((f64::INFINITY, 0.0_f64), |(low, high), (_, seconds)| {
        (low.min(*seconds), high.max(*seconds))
    });
    if low.is_infinite() {
        // There are no values, so any range will do.
        return Logarithmic::new(1.0, 60.0);
    }
    // Span at least two decades, so that differences of a few percent do not look large.
    // A wider range still gets a margin factor of √1.7 ≈ 1.3 at each end.
    let margin = (100.0 / (high / low)).max(1.7).sqrt();
    Logarithmic::new(low / margin, high * margin)
}

/// Resolves overlaps between labels by moving the lower one down.
fn separate_labels(lines: &mut [Line]) {
    /// In pixels.
    const LABEL_HEIGHT: f64 = 15.0;
    /// On the scale from 0 to [`AXIS_LENGTH`].
    const LABEL_WIDTH: f64 = AXIS_LENGTH * 0.16;
    // Moving a label can cause a new overlap, so make as many passes as there are labels.
    for iteration in 0..lines.len() * lines.len() {
        let current = iteration % lines.len();
        let Some((label_x, label_y)) = lines[current].label else {
            continue;
        };
        let new_y = lines.iter().enumerate().find_map(|(other, line)| {
            let (x, y) = line.label.filter(|_| other != current)?;
            let overlaps = (x - label_x).abs() < LABEL_WIDTH && (y - label_y).abs() < LABEL_HEIGHT;
            // At equal height, the later label moves.
            let is_lower = label_y > y || (label_y == y && current > other);
            (overlaps && is_lower).then_some(y + LABEL_HEIGHT)
        });
        if let Some(y) = new_y {
            lines[current].label = Some((label_x, y));
        }
    }
}
