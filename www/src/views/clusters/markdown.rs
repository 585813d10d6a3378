//! The fleet as Markdown, with the checks, the memory use and the fixes.

use headroom_output::export::markdown;
use headroom_text::report::blocks::Block;
use headroom_text::report::inventory_sentence;
use headroom_text::report::summary::Section;

use super::findings;
use crate::state::FleetState;
use crate::state::fleet::ClusterEntry;

/// The text of the file. `None` while clusters are being assessed.
pub fn render(clusters: &FleetState) -> Option<String> {
    let fleet = clusters.fleet()?;
    let table = fleet.text();
    let before = clusters.baseline.as_ref().and_then(|baseline| baseline.fleet());
    let changes = before.into_iter().flat_map(|before| fleet.changes(before));
    let date = inventory_sentence(fleet.clusters.iter().map(|cluster| cluster.inventory_date));
    let summary = [table.headline].into_iter().chain(date).chain(changes).map(Block::Note);
    let steps = findings::purchases(clusters)
        .into_iter()
        .map(Block::Note)
        .chain([
            Block::Table(findings::overview_table(clusters)),
            Block::Note(findings::LEGEND.to_owned()),
        ])
        .chain(findings::by_risk(clusters).into_iter().filter_map(fix_details));
    let sections = [
        ("Clusters", summary.chain(table.blocks).collect()),
        ("Next steps", steps.collect()),
        ("Checks", findings::check_tables(clusters).map(Block::Table).collect()),
        ("Assumptions", findings::assumptions(clusters).into_iter().map(Block::Note).collect()),
    ];
    Some(markdown("clusters", &sections.map(|(title, blocks)| Section { title, blocks })))
}

/// A collapsible block with the cluster's recommended fix and its VM moves, if it has one.
fn fix_details(entry: &ClusterEntry) -> Option<Block> {
    let step = findings::recommended_fix(entry)?;
    let fixes = &step.fixes;
    let moves = step.moves.as_deref().cloned().map(Block::Table);
    let best = fixes.options.first()?;
    let lines = best.change.lines.iter().map(|line| format!("{}: {}", line.subject, line.detail));
    let notes = (best.text.lines().into_iter())
        .chain(lines)
        .chain([format!("After this change: {}.", best.result)])
        .chain(fixes.notes.iter().chain(&fixes.confirmations).cloned());
    Some(Block::details(
        format!("{}: {}", entry.name, best.change.title),
        notes.map(Block::Note).chain(moves).collect(),
    ))
}
