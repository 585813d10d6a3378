//! The fleet as Markdown, with the checks, the memory use and the fixes.

use headroom_model::base::words::list;
use headroom_output::export::markdown;
use headroom_text::report::blocks::Block;
use headroom_text::report::inventory_sentence;
use headroom_text::report::summary::Section;

use headroom_text::report::blocks::Table;
use headroom_text::report::shopping::HEADERS;

use super::chosen::{self, Decision};
use super::findings;
use crate::state::FleetState;

/// The text of the file. `None` while clusters are being assessed.
pub fn render(clusters: &FleetState) -> Option<String> {
    let fleet = clusters.fleet()?;
    let table = fleet.text();
    let before = clusters.baseline.as_ref().and_then(|baseline| baseline.fleet());
    let changes = before.into_iter().flat_map(|before| fleet.changes(before));
    let date = inventory_sentence(fleet.clusters.iter().map(|cluster| cluster.inventory_date));
    let summary = [table.headline].into_iter().chain(date).chain(changes).map(Block::Note);
    // The replacement options are calculated only for the client report.
    let (replaced, decisions): (Vec<_>, Vec<_>) =
        chosen::all(clusters, &[]).into_iter().partition(|decision| {
            decision.outdated.is_some_and(|stored| stored.choice.starts_with(chosen::OPTION))
        });
    let omission = (!replaced.is_empty()).then(|| {
        let names = list(replaced.iter().map(|decision| &decision.entry.name), usize::MAX);
        format!("This leaves out the replacement of {names}, which is in the client report.")
    });
    let list = chosen::shopping_list(clusters, &decisions);
    let purchases = format!("{} {}", list.summary(), findings::purchase_caveats(&decisions));
    let rows = list.cells(|amount| amount.to_string()).into_iter().map(Vec::from);
    let items =
        (!list.0.is_empty()).then(|| Block::Table(Table::new("Shopping list", HEADERS, rows)));
    let steps = [
        Block::Note(purchases.trim_end().to_owned()),
        Block::Table(findings::overview_table(&decisions)),
        Block::Note(findings::legend(&decisions)),
    ];
    let steps = omission.map(Block::Note).into_iter().chain(steps);
    let steps = steps.chain(findings::busy_clusters(&decisions).map(Block::Note));
    let steps = steps.chain(decisions.iter().filter_map(fix_details)).chain(items);
    let sections = [
        ("Clusters", summary.chain(table.blocks).collect()),
        ("Next steps", steps.collect()),
        ("Checks", findings::check_tables(clusters).map(Block::Table).collect()),
        ("Assumptions", findings::assumptions(clusters).into_iter().map(Block::Note).collect()),
    ];
    Some(markdown("clusters", &sections.map(|(title, blocks)| Section { title, blocks })))
}

/// A collapsible block with the cluster's fix and its VM moves, if it has one.
fn fix_details(decision: &Decision) -> Option<Block> {
    let (entry, (rank, step)) = (decision.entry, decision.fix()?);
    let fixes = &chosen::recommended_fix(entry)?.fixes;
    let moves = step.moves.as_deref().cloned().map(Block::Table);
    let best = fixes.options.get(rank)?;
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
