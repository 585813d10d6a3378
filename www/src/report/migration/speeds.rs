//! The chart of live migration time by memory size, with a distinct line for each link speed.

use headroom::chart::Drawing;
use headroom::chart::curves::{Curves, curves};
use headroom::chart::drawing::{Mark, Row, Shape, Tone};
use headroom::migration::VmTimes;
use headroom::model::Plan;
use headroom::report::blocks::{Block, Table, TextSection};
use headroom::report::migration::{curves_takeaway, outcome, rounded_time, typical_workload};
use headroom::report::words::exact_memory;
use headroom_text::report::migration::link_speeds::{ethernet_label, gigabits};

/// A tone for each speed. `migration.css` gives them their own colors and dashes in this chart.
const TONES: [Tone; 5] = [
    Tone::Huge,
    Tone::Large,
    Tone::Medium,
    Tone::Small,
    Tone::Wait,
];

/// The chart with its data. `None` if the platform has no live migration.
pub fn describe(plan: &Plan, times: &[VmTimes]) -> Option<TextSection> {
    let workload = typical_workload(plan);
    let grid = curves(plan, workload, times)?;
    let series = series_labels(&grid);
    let names = series
        .iter()
        .zip(TONES)
        .filter_map(|(name, tone)| Some((tone, name.clone()?)));
    let drawing = Drawing {
        title: "Live migration by memory size".to_owned(),
        caption: curves_takeaway(&grid, workload),
        rows: grid
            .rows
            .iter()
            .map(|row| recolor_plot(row, &grid, &series))
            .collect(),
        legend: names
            .chain([(Tone::Point, "Your VMs".to_owned())])
            .collect(),
    };
    let mut marks = grid.rows.iter().flat_map(|row| &row.marks);
    let has_cross = marks.any(|mark| mark.tone == Tone::Bad);
    let mut blocks = vec![Block::Picture(drawing)];
    blocks.extend(
        has_cross
            .then(|| Block::Note("A cross marks where migration stops converging.".to_owned())),
    );
    blocks.push(Block::details(
        "Chart data",
        vec![Block::Table(table(&grid))],
    ));
    Some(TextSection {
        headline: String::new(),
        blocks,
    })
}

fn is_line(mark: &Mark) -> bool {
    matches!(
        (mark.tone, &mark.shape),
        (Tone::Line | Tone::Own, Shape::Lines(_))
    )
}

/// The label of each speed. If consecutive speeds have identical lines, the slowest gets a label
/// for the whole run and the others get `None`.
fn series_labels(grid: &Curves) -> Vec<Option<String>> {
    let shapes = |speed_index: usize| -> Vec<&Shape> {
        let lines = grid
            .rows
            .iter()
            .map(|row| row.marks.iter().filter(|mark| is_line(mark)));
        lines
            .filter_map(|mut lines| Some(&lines.nth(speed_index)?.shape))
            .collect()
    };
    let speeds: Vec<_> = grid.speeds.iter().copied().enumerate().collect();
    let runs = speeds.chunk_by(|previous, next| shapes(previous.0) == shapes(next.0));
    let labels = runs.flat_map(|run| {
        let label = match run {
            [(_, first), .., (_, last)] => {
                Some(format!("{}–{}", gigabits(*first), ethernet_label(*last)))
            }
            _ => run.first().map(|(_, speed)| ethernet_label(*speed)),
        };
        [label].into_iter().chain(run.iter().skip(1).map(|_| None))
    });
    labels.collect()
}

/// Applies the tone and label of each series to a plot, and removes duplicate lines.
fn recolor_plot(row: &Row, grid: &Curves, series: &[Option<String>]) -> Row {
    let mut line_indices = 0..;
    let recolor = |mark: &Mark| {
        let mut mark = mark.clone();
        let speed_index = match &mark.shape {
            Shape::Text { text, .. } => grid
                .speeds
                .iter()
                .position(|speed| speed.to_string() == *text),
            _ if is_line(&mark) => line_indices.next(),
            _ => None,
        };
        if let Some(speed_index) = speed_index {
            let label = series.get(speed_index)?.as_ref()?;
            mark.tone = *TONES.get(speed_index)?;
            if let Shape::Text { text, .. } = &mut mark.shape {
                text.clone_from(label);
            }
        }
        Some(mark)
    };
    Row {
        marks: row.marks.iter().filter_map(recolor).collect(),
        ..row.clone()
    }
}

fn table(grid: &Curves) -> Table {
    let rows = grid.memories.iter().map(|memory| {
        let points = grid.points.iter().filter(|point| point.memory == *memory);
        let cells = points.map(|point| match point.live {
            Some(live) => match live.times() {
                Some(times) if live.converges() => {
                    let (total, downtime) =
                        (rounded_time(times.total), rounded_time(times.downtime));
                    format!("{total}, downtime {downtime}")
                }
                _ => outcome(&live).to_owned(),
            },
            None => "–".to_owned(),
        });
        [exact_memory(*memory)]
            .into_iter()
            .chain(cells)
            .collect::<Vec<String>>()
    });
    let mut table = Table::new("Live migration by memory and link speed", ["Memory"], rows);
    table
        .heads
        .extend(grid.speeds.iter().copied().map(ethernet_label));
    table
}

#[cfg(test)]
mod tests {
    use super::{Block, Plan};
    use headroom::PlatformId;

    #[test]
    fn speeds_with_identical_times_share_a_line() {
        let text = super::describe(&Plan::empty("", PlatformId::HyperV2022), &[]).expect("a chart");
        let Some(Block::Picture(chart)) = text.blocks.first() else {
            panic!("{text:?}");
        };
        let names: Vec<&str> = chart.legend.iter().map(|(_, name)| name.as_str()).collect();
        assert_eq!(names, ["1 GbE", "10 GbE", "25–100 GbE", "Your VMs"]);
    }
}
