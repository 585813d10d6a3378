//! Renders the main results in full, with their evidence. `--details` shows these instead of the
//! overview.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::analysis::{PlacementGoal, Unchanged};
use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::{Assessment, CapacityOnly};
use headroom_text::report::blocks::{Cell, Table};
use headroom_text::report::brief::{AdviceName, Brief, freedom_sentences};
use headroom_text::report::migration::times::times_with_ranges;
use headroom_text::report::proposal::ProposalText;
use headroom_text::report::sizing::onto::placement_table;
use headroom_text::report::tolerance::ToleranceText;
use headroom_text::report::{
    self, MAX_PROOF_ROWS, levels, migration, placement, restart_proof, summary,
};
use headroom_text::report::{best_case_sentence, headroom_answer, headroom_evidence};

use super::outline::Outline;
use super::{load, overview};

/// Adds everything that follows the status.
pub(super) fn add(outline: &mut Outline, overview: Overview, summary: &Summary) {
    let assessment = overview.assessment();
    let brief = Brief::new(overview, AdviceName::Option);
    checks(outline, assessment, summary);
    outline.blank();
    let beside = brief.clone().beside_choices(overview);
    overview::next_step(outline, overview, &beside);
    overview::comparison(outline, &beside);
    if !assessment.cluster.vms.is_empty() {
        sections(outline, overview, &brief);
        load::host_load(outline, overview);
    }
}

/// Adds a row for each check. A plan without VMs shows only the checks that need attention.
fn checks(outline: &mut Outline, assessment: &Assessment, summary: &Summary) {
    let table = report::checks_table(summary);
    let (mut rows, mut previous_finding) = (Vec::new(), "");
    for (check, row) in summary.checks.iter().zip(table.rows) {
        let is_acceptable = check.state.is_acceptable();
        if is_acceptable && assessment.cluster.vms.is_empty() {
            continue;
        }
        // Avoid repeating the headline or the previous row.
        let reason = if check.finding == summary.headline {
            check.detail.clone()
        } else if is_acceptable && check.finding == previous_finding {
            String::new()
        } else {
            check.reason()
        };
        previous_finding = &check.finding;
        let name_and_state = row.cells.into_iter().take(2);
        rows.push(name_and_state.chain([reason.into()]).collect());
    }
    if !rows.is_empty() {
        outline.columns(1, &[], &rows);
    }
}

/// Adds the sections on failover capacity, headroom, placement and migration.
fn sections(outline: &mut Outline, overview: Overview, brief: &Brief) {
    let (plan, analysis, assessment) =
        (overview.plan(), overview.analysis(), overview.assessment());
    let by_capacity = overview.capacity_evidence();
    outline.heading("Failover capacity");
    tolerance(outline, analysis);
    outline.paragraphs(1, [brief.memory.text(false)]);
    outline.paragraphs(1, brief.domains.iter().map(|(_, text)| text));
    failover_capacity(outline, by_capacity);

    outline.heading("Headroom");
    let (text, probe) = (headroom_answer(analysis), report::probe(plan, analysis.policy()));
    let sentences = [
        Some(text.text()),
        brief.headroom.larger.clone().filter(|_| overview.headroom().is_some()),
        overview.headroom().map(|headroom| headroom_evidence(headroom).join(" ")),
        best_case_sentence(assessment, by_capacity.best_case, probe, overview.headroom()),
        report::headroom(assessment, by_capacity.best_case, probe).limit,
    ];
    outline.paragraphs(1, sentences.into_iter().flatten());
    outline.blocks(1, &summary::proof_of_limit(overview));
    outline.paragraphs(1, report::hosts::reserve_sentences(plan));

    proposed_placement(outline, overview, brief, by_capacity);

    outline.heading("Migration");
    outline.paragraphs(1, [migration::takeaway(plan, &assessment.migration)]);
    outline.table(1, &times_with_ranges(plan, &assessment.migration, usize::MAX));
}

/// Adds the count of tolerated failures, and the verdict for each number unless the status line has the only one.
fn tolerance(outline: &mut Outline, analysis: &Analysis) {
    let Some(text) = ToleranceText::new(analysis) else {
        return;
    };
    outline.paragraphs(1, [text.sentence]);
    if text.table.rows.len() > 1 || text.next.is_some() {
        let rows: Vec<Vec<Cell>> = text.table.rows.into_iter().map(|row| row.cells).collect();
        outline.columns(2, &[], &rows);
    }
}

/// Adds the result for each number of failures, with its worst case and proof.
fn failover_capacity(outline: &mut Outline, by_capacity: CapacityOnly) {
    let (assessment, verdict) = (by_capacity.assessment, report::verdict(by_capacity));
    let cluster = &assessment.cluster;

    outline.paragraphs(1, verdict.next.iter().chain(&verdict.besides));
    outline.paragraphs(1, &verdict.why);
    outline.paragraphs(1, [placement::basis(cluster, assessment.basis)]);
    outline.paragraphs(1, ["By capacity, quorum and storage alone:"]);
    // Omit the trivial level at which every host fails, unless the target includes it.
    let is_trivial = |failures: u32| {
        failures > assessment.target() && failures as usize >= cluster.failure_units.len()
    };
    for level in by_capacity.levels.iter().filter(|level| !is_trivial(level.failures)) {
        let sentence = levels::sentence(by_capacity, level);
        outline.paragraphs(1, [format!("k = {}: {sentence}", level.failures)]);
        let Some(worst) = &level.worst else { continue };
        let worst_set = levels::worst_set(assessment, worst);
        outline.paragraphs(2, [format!("Worst case: {worst_set}.")]);
        if let Some(reason) = &worst.reason {
            let down = levels::down(assessment, worst);
            outline.paragraphs(2, [report::reason(cluster, reason, &worst.hosts, &down)]);
            outline.blocks(2, &restart_proof(cluster, reason, MAX_PROOF_ROWS));
        }
    }
}

fn proposed_placement(
    outline: &mut Outline,
    overview: Overview,
    brief: &Brief,
    by_capacity: CapacityOnly,
) {
    let analysis = overview.analysis();
    outline.heading("Placement");
    outline
        .paragraphs(1, ProposalText::new(analysis, PlacementGoal::Fewest).map(|text| text.text()));
    let answer = &brief.placement;
    outline.paragraphs(
        1,
        freedom_sentences(overview).into_iter().chain(answer.headroom_basis.clone()),
    );
    outline.paragraphs(1, [&answer.method]);
    if let Some(counts) = placement_table(overview) {
        outline.table(1, &Table { caption: "VMs per host after the fix".to_owned(), ..counts });
    } else {
        outline.paragraphs(1, &answer.hosts);
    }
    if by_capacity.refuted().is_some() {
        outline.paragraphs(1, [placement::placement(by_capacity).sentence]);
    }
    outline.blocks(1, &summary::proof_of_no_placement(overview));
    let shown = match overview.placement() {
        Ok(change) => Some(("Proposed placement", change.assessment())),
        Err(Unchanged::NotNeeded) => Some(("Current placement", overview.assessment())),
        Err(_) => None,
    };
    if let Some((caption, Assessment { cluster, placement, .. })) = shown {
        let rows = cluster.unit_indices().filter_map(|unit| {
            Some(vec![cluster.unit_name(unit), cluster.host_name(placement.host_of(unit)?)])
        });
        outline.table(1, &Table::new(caption, ["VM", "Host"], rows));
    }
}
