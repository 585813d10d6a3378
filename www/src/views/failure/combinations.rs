//! The results for each number of failures, and the matrix of host pairs.

use headroom::base::words::counted;
use headroom::chart::Drawing;
use headroom::chart::drawing::{Row, Tone};
use headroom::model::CheckKind;
use yew::prelude::*;

use super::notes::{caveat, failure_link, simulated_note};
use crate::kit::chart::{Chart, legend};
use crate::kit::table::DataTable;
use crate::kit::{Card, Shared};
use crate::page::Page;
use crate::report::Answered;
use crate::views::matrix::PairMatrix;

/// All combinations of failures.
pub fn combinations(page: Page<'_>, answers: &Answered) -> Html {
    let (target, _) = answers.wanted;
    let rows = answers.levels.rows.len();
    let beyond = rows.min(target as usize + 1);
    // The state without any failure matters only if it is the target or a problem.
    let is_sound = answers
        .levels
        .rows
        .first()
        .is_some_and(|row| row.marks.iter().any(|mark| mark.tone == Tone::Good));
    let first = usize::from(target > 0 && is_sound).min(beyond);
    let (most, may_be_more) = answers.tolerated;
    let tolerated = counted(most.into(), &answers.noun, &format!("{}s", answers.noun));
    let is_conditional = most > 0 && !answers.verdict.summary.status.recovers() && most >= target;
    let unit = match (may_be_more, is_conditional) {
        (true, true) => "or more, if the other checks pass",
        (true, false) => "or more can fail",
        (false, true) => "if the other checks pass",
        (false, false) => "can fail",
    };
    let mut keys = answers.levels.legend.clone();
    let marks = || {
        answers
            .levels
            .rows
            .iter()
            .skip(first)
            .flat_map(|row| &row.marks)
    };
    keys.retain(|(tone, _)| marks().any(|mark| mark.tone == *tone));
    let lead = "The bars cover only capacity, quorum and storage.";
    html! {
        <>
            { caveat(page, answers, &[CheckKind::Ha, CheckKind::Restart], lead) }
            <div class="failure-combinations">
                <Card id="survived" class="levels" title="Failures survived" subtitle="The bars are for capacity, quorum and storage.">
                    <p key={tolerated.clone()} class="hero">{ tolerated }{ " " }<span>{ unit }</span></p>
                    { levels(page, answers, "Combinations within the target", first..beyond) }
                    <div class="levels-beyond">{ levels(page, answers, "Combinations beyond the target", beyond..rows) }</div>
                    { legend(&keys) }
                </Card>
                <PairMatrix dispatch={page.dispatch.clone()} failed={page.model.look.failed.clone()}
                    are_pairs_beyond_target={target < 2 && answers.noun == "host"} note={simulated_note(page)} />
            </div>
            <details class="card failure-details">
                <summary>{ "Worst case for each number of failures" }</summary>
                <DataTable table={answers.survived.clone()} />
            </details>
        </>
    }
}

/// The bars of some numbers of failures, and a link to the first of their worst cases.
fn levels(
    page: Page<'_>,
    answers: &Answered,
    title: &str,
    failures: std::ops::Range<usize>,
) -> Html {
    if failures.is_empty() {
        return Html::default();
    }
    let plural = format!("{}s", answers.noun);
    let name = |failures: usize| counted(failures as u64, &answers.noun, &plural);
    let row = |failures: usize| {
        let row = answers.levels.rows.get(failures)?;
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
            .worst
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
