//! Assesses several clusters in parallel, and lists them.

use std::sync::atomic::{AtomicUsize, Ordering};

use headroom::format::text::Outline;
use headroom::report::blocks::Block;
use headroom::report::fleet::Fleet;
use rayon::prelude::*;

use crate::terminal::progress;

/// The headline of a fleet, and a row for every cluster.
pub fn fleet_table(fleet: &Fleet) -> Outline {
    let (mut outline, text) = (Outline::new(true), fleet.text());
    outline.paragraphs(0, [text.headline]);
    for block in text.blocks {
        if let Block::Table(table) = block {
            let rows: Vec<_> = table.rows.into_iter().map(|row| row.cells).collect();
            outline.blank();
            outline.columns(0, &table.heads, &rows);
        }
    }
    outline
}

/// Assesses each cluster on all processors, and returns the results in the same order.
pub fn in_parallel<T: Send, A: Send>(clusters: Vec<T>, assess: impl Fn(T) -> A + Sync) -> Vec<A> {
    const STAGE: &str = "Assessing clusters";
    let (done, total) = (AtomicUsize::new(0), clusters.len());
    progress::advance(STAGE, 0, total);
    let results = clusters.into_par_iter().map(|cluster| {
        let result = assess(cluster);
        progress::advance(STAGE, done.fetch_add(1, Ordering::Relaxed) + 1, total);
        result
    });
    results.collect()
}
