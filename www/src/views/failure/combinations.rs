//! The results for each number of failures, and the matrix of host pairs.

use crate::views::tolerance::ToleranceTable;
use headroom::base::words::counted;
use headroom::chart::Drawing;
use headroom::chart::drawing::{Row, Tone};
use yew::prelude::*;

use super::notes::{failure_link, simulated_note};
use crate::kit::Card;
use crate::kit::chart::{Chart, legend};
use crate::kit::table::DataTable;
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::shared::Shared;
use crate::views::matrix::PairMatrix;

/// Renders how many combinations of failures the cluster survives.
pub fn combinations(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let (target, _) = answers.target_and_max_failures;
    // Row `n` contains the results for `n` simultaneous failures.
    let row_count = answers.survival_chart.rows.len();
    let first_beyond_target = row_count.min(target as usize + 1);
    // Show the row for zero failures only if that is the target, or if it has a problem.
    let fits_without_failure = answers
        .survival_chart
        .rows
        .first()
        .is_some_and(|row| row.marks.iter().any(|mark| mark.tone == Tone::Good));
    let first = usize::from(target > 0 && fits_without_failure).min(first_beyond_target);
    let mut legend_entries = answers.survival_chart.legend.clone();
    let marks = || {
        answers
            .survival_chart
            .rows
            .iter()
            .skip(first)
            .flat_map(|row| &row.marks)
    };
    legend_entries.retain(|(tone, _)| marks().any(|mark| mark.tone == *tone));

    html! {
        <>
            <div class="failure-combinations">
                <Card id="survived" title="Failures tolerated" subtitle="By all checks.">
                    <ToleranceTable />
                </Card>
                <PairMatrix dispatch={page.dispatch.clone()} failed={page.model.view_state.failed.clone()}
                    are_pairs_beyond_target={target < 2 && answers.failure_unit_noun == "host"} note={simulated_note(page)} />
            </div>
            <details class="card failure-details">
                <summary>{ "Scenarios by capacity, quorum and storage alone" }</summary>
                <div class="levels">
                    { level_chart(page, answers, "Combinations within the target", first..first_beyond_target) }
                    <div class="levels-beyond">{ level_chart(page, answers, "Combinations beyond the target", first_beyond_target..row_count) }</div>
                    { legend(&legend_entries) }
                </div>
                <DataTable table={answers.survival_table.clone()} />
            </details>
        </>
    }
}

/// Renders a bar for each failure count in a range, with links that simulate their worst cases.
fn level_chart(
    page: Page<'_>,
    answers: &ReportAnswers,
    title: &str,
    failures: std::ops::Range<usize>,
) -> Html {
    if failures.is_empty() {
        return Html::default();
    }
    let plural = format!("{}s", answers.failure_unit_noun);
    let name = |failures: usize| counted(failures as u64, &answers.failure_unit_noun, &plural);
    let row = |failures: usize| {
        let row = answers.survival_chart.rows.get(failures)?;
        Some(Row {
            name: name(failures),
            note: String::new(),
            ..row.clone()
        })
    };
    let drawing = Drawing {
        title: title.to_owned(),
        rows: failures.clone().filter_map(row).collect(),
        ..Drawing::default()
    };
    let link = |failures: usize| {
        let worst = answers
            .worst_failures
            .get(failures)
            .filter(|worst| !worst.is_empty())?;
        Some(failure_link(page.dispatch, worst, html! { name(failures) }))
    };
    let links: Vec<Html> = failures.filter_map(link).collect();
    html! {
        <>
            <Chart drawing={Shared::new(drawing)} />
            if !links.is_empty() {
                <div class="sim-actions no-print"><span class="soft">{ "Simulate the worst case for" }</span>{ for links }</div>
            }
        </>
    }
}
