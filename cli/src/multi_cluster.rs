//! Assesses several clusters in parallel, and lists them.

use std::sync::atomic::{AtomicUsize, Ordering};

use console::{measure_text_width, truncate_str};
use headroom_output::text::{Outline, printable};
use headroom_text::report::blocks::Cell;
use headroom_text::report::fleet::BRIEF_HEADERS;
use headroom_text::report::fleet_line::{FleetLine, cpu_snapshot_note, rank};
use rayon::prelude::*;

use crate::terminal::progress;
use crate::terminal::screen::Screen;

/// The widest that a cluster's name is shown, unless the screen has room for more.
const MAX_NAME_WIDTH: usize = 16;
/// The narrowest that a fix or finding is shown.
const MIN_NOTE_WIDTH: usize = 16;

/// The headline of a fleet, and one line for every cluster.
pub fn fleet_table(lines: &mut [FleetLine]) -> Outline {
    let mut outline = Outline::new(true);
    outline.paragraphs(0, [rank(lines).headline()]);
    let mut rows: Vec<Vec<Cell>> = lines.iter().map(FleetLine::cells).collect();
    let is_cut = fit_rows(&mut rows, Screen::stdout().width);
    outline.blank();
    outline.columns(0, &BRIEF_HEADERS.map(str::to_owned), &rows);
    let has_fixes = lines.iter().any(FleetLine::has_second_plan);
    let snapshot = cpu_snapshot_note(lines);
    let notes = [
        Some("“Full” is the share of memory that the VMs need after the failures that the cluster must survive."),
        has_fixes.then_some("A value after an arrow applies once the fix in the last column is made, or if the condition there is true."),
        snapshot.as_deref(),
        is_cut.then_some("For the whole text, run “headroom assess” with --cluster NAME."),
    ];
    outline.blank();
    outline.paragraphs(0, [Vec::from_iter(notes.into_iter().flatten()).join(" ")]);
    outline
}

/// Cuts the last column, and if necessary the first, so that each row takes one line. Returns whether it did.
fn fit_rows(rows: &mut [Vec<Cell>], screen_width: usize) -> bool {
    let width = |column: usize| {
        let cells = rows.iter().map(|row| measure_text_width(&printable(&row[column].text)));
        cells.fold(BRIEF_HEADERS[column].len(), usize::max)
    };
    let last = BRIEF_HEADERS.len() - 1;
    let left = screen_width.saturating_sub((1..last).map(width).sum::<usize>() + 2 * last);
    let name_width = width(0).min(left.saturating_sub(MIN_NOTE_WIDTH).max(MAX_NAME_WIDTH));
    let note_width = left.saturating_sub(name_width).max(MIN_NOTE_WIDTH);
    let mut is_cut = false;
    for row in rows {
        for (column, max_width) in [(0, name_width), (last, note_width)] {
            let text = printable(&row[column].text);
            if measure_text_width(&text) > max_width {
                row[column].text = truncate_str(&text, max_width, "…").into_owned();
                is_cut = true;
            }
        }
    }
    is_cut
}

/// Assesses each cluster on all processors, and returns the results in the same order.
pub fn in_parallel<T: Send, A: Send>(clusters: Vec<T>, assess: impl Fn(T) -> A + Sync) -> Vec<A> {
    const STAGE: &str = "Assessing clusters";
    let (done, total) = (AtomicUsize::new(0), clusters.len());
    // Starting the threads takes longer than some assessments.
    if total <= 1 {
        progress::stage(STAGE);
        return clusters.into_iter().map(assess).collect();
    }
    progress::advance(STAGE, 0, total);
    let results = clusters.into_par_iter().map(|cluster| {
        let result = assess(cluster);
        progress::advance(STAGE, done.fetch_add(1, Ordering::Relaxed) + 1, total);
        result
    });
    results.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_with_long_texts_fits_80_columns() {
        let long =
            "Move web1 from hv2 to hv3, and turn on HA in the datacenter of the branch office";
        let mut row = FleetLine::unanswered(long, long.to_owned()).cells();
        row.last_mut().unwrap().text = long.to_owned();
        let mut rows = [row];
        assert!(fit_rows(&mut rows, 80));
        let cells = rows[0].iter().zip(BRIEF_HEADERS);
        let widths = cells.map(|(cell, header)| measure_text_width(&cell.text).max(header.len()));
        assert_eq!(widths.sum::<usize>() + 2 * (BRIEF_HEADERS.len() - 1), 80);
    }
}
