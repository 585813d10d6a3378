//! The fleet as Markdown, with the checks, the memory use and the fixes.

use headroom::format::export::markdown;
use headroom::report::blocks::Block;
use headroom::report::summary::Section;

use super::findings;
use crate::state::Clusters;
use crate::state::fleet::Entry;

/// The text of the file. `None` while clusters are being assessed.
pub fn text(clusters: &Clusters) -> Option<String> {
    let fleet = clusters.fleet()?;
    let table = fleet.text();
    let before = clusters.baseline.as_ref().and_then(|one| one.fleet());
    let changes = before.into_iter().flat_map(|before| fleet.changes(before));
    let summary = [table.headline].into_iter().chain(changes).map(Block::Note);
    let steps = findings::purchases(clusters)
        .into_iter()
        .map(Block::Note)
        .chain([Block::Table(findings::overview(clusters))])
        .chain(findings::by_risk(clusters).into_iter().filter_map(fix));
    let sections = [
        ("Clusters", summary.chain(table.blocks).collect()),
        ("Next steps", steps.collect()),
        (
            "Checks",
            findings::checks(clusters).map(Block::Table).collect(),
        ),
        (
            "Assumptions",
            findings::assumptions(clusters)
                .into_iter()
                .map(Block::Note)
                .collect(),
        ),
    ];
    Some(markdown(
        "clusters",
        &sections.map(|(title, blocks)| Section { title, blocks }),
    ))
}

fn fix(entry: &Entry) -> Option<Block> {
    let step = findings::fix(entry)?;
    let fixes = &step.fixes;
    let moves = step.moves.as_deref().cloned().map(Block::Table);
    let best = fixes.options.first()?;
    let lines = best
        .change
        .lines
        .iter()
        .map(|line| format!("{}: {}", line.subject, line.detail));
    let notes = lines
        .chain(best.remarks.iter().cloned())
        .chain([format!("After this change: {}.", best.result)])
        .chain(fixes.notes.iter().chain(&fixes.confirmations).cloned());
    Some(Block::details(
        format!("{}: {}", entry.name, best.change.title),
        notes.map(Block::Note).chain(moves).collect(),
    ))
}
