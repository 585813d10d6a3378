//! Renders the main results in full, with their evidence. `--details` shows these instead of the
//! overview.

use super::outline::Outline;
use super::overview;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::placement::Answer;
use crate::report::blocks::Table;
use crate::report::migration::times::times_with_ranges;
use crate::report::{
    self, MAX_PROOF_ROWS, VerdictText, levels, migration, placement, restart_proof, summary,
};

/// Adds the sections on failover capacity, headroom, placement and migration.
pub(super) fn answers(
    outline: &mut Outline,
    analysis: &Analysis,
    answers: &Answers,
    verdict: &VerdictText,
) {
    let plan = analysis.plan();
    failover_capacity(outline, answers, verdict);

    outline.heading("Headroom");
    let (sentences, limit) = overview::headroom(analysis, answers);
    outline.paragraphs(1, sentences.into_iter().chain(limit));
    outline.blocks(1, &summary::proof_of_limit(answers));
    outline.paragraphs(1, report::hosts::reserve_sentences(plan));

    proposed_placement(outline, answers);

    outline.heading("Migration");
    outline.paragraphs(1, [migration::takeaway(plan, &answers.migration)]);
    outline.table(1, &times_with_ranges(plan, &answers.migration, usize::MAX));
}

/// Adds the result for each number of failures, with its worst case and proof.
fn failover_capacity(outline: &mut Outline, answers: &Answers, verdict: &VerdictText) {
    let cluster = &answers.cluster;
    outline.heading("Failover capacity");
    outline.paragraphs(1, verdict.next.iter().chain(&verdict.besides));
    outline.paragraphs(1, &verdict.why);
    outline.paragraphs(1, [placement::basis(cluster, answers.basis)]);
    // Omit the trivial level at which every host fails, unless the target includes it.
    let is_trivial = |failures: u32| {
        failures > answers.target() && failures as usize >= cluster.failure_units.len()
    };
    for level in answers
        .levels
        .iter()
        .filter(|level| !is_trivial(level.failures))
    {
        let sentence = levels::sentence(answers, level);
        outline.paragraphs(1, [format!("k = {}: {sentence}", level.failures)]);
        let Some(worst) = &level.worst else { continue };
        let worst_set = levels::worst_set(answers, worst);
        outline.paragraphs(2, [format!("Worst case: {worst_set}.")]);
        if let Some(reason) = &worst.reason {
            let down = levels::down(answers, worst);
            outline.paragraphs(2, [report::reason(cluster, reason, &worst.hosts, &down)]);
            outline.blocks(2, &restart_proof(cluster, reason, MAX_PROOF_ROWS));
        }
    }
}

fn proposed_placement(outline: &mut Outline, answers: &Answers) {
    let cluster = &answers.cluster;
    let text = placement::placement(answers);
    outline.heading("Placement");
    outline.paragraphs(1, [text.sentence]);
    outline.paragraphs(1, text.spares.into_iter().chain(text.moves));
    outline.blocks(1, &summary::proof_of_no_placement(answers));
    if let Answer::Placed(planned) = &answers.planned {
        let rows = cluster.unit_indices().filter_map(|unit| {
            let host = planned.placement.host_of(unit)?;
            Some(vec![cluster.unit_name(unit), cluster.host_name(host)])
        });
        outline.table(1, &Table::new("Proposed placement", ["VM", "Host"], rows));
    }
}
