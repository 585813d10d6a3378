//! The sections that options such as `--advice` and `--restarts` select.

use super::outline::{MAX_ROWS, Outline};
use crate::analysis::Analysis;
use crate::assess::{Answers, FailureResult};
use crate::base::sorting::sort_by_key;
use crate::base::words::list;
use crate::format::report::Options;
use crate::report::blocks::{Table, TextSection};
use crate::report::moves::MovesText;
use crate::report::words::named;
use headroom_text::report::{self, advice, failure, operations, predicted};

/// The topics of advice that show their tables without details. The others show their headline.
const MAIN_TOPICS: [&str; 2] = ["next", "hosts"];

/// The sections that `options` select.
pub(super) fn selected(
    analysis: &Analysis,
    answers: &Answers,
    options: &Options,
    details: bool,
) -> Outline {
    let mut page = Outline::new(details);
    if options.restart_plans {
        restarts(&mut page, analysis, answers);
    }
    if options.moves
        && let Some(text) = advice::judged_moves(analysis)
    {
        moves(&mut page, text);
    }
    if options.advice {
        all_advice(&mut page, analysis);
    }
    if options.rules {
        let text = report::rules::rules(answers, analysis.vendor_rules());
        section(&mut page, "Vendor admission rules", Some(text));
    }
    if options.schedule {
        section(
            &mut page,
            "Maintenance window",
            operations::describe_night(analysis),
        );
    }
    if options.outage {
        section(
            &mut page,
            "Outage after a host failure",
            operations::describe_outage(analysis),
        );
    }
    if options.year {
        section(
            &mut page,
            "Yearly downtime",
            operations::describe_year(analysis),
        );
    }
    page
}

/// Adds the comparison of the plan on every platform.
pub(super) fn platforms(page: &mut Outline, analysis: &Analysis) {
    section(
        page,
        "Other platforms",
        advice::describe(analysis, "platforms"),
    );
}

fn section(page: &mut Outline, title: &str, text: Option<TextSection>) {
    if let Some(text) = text {
        page.heading(title);
        page.text(1, &text);
    }
}

fn all_advice(page: &mut Outline, analysis: &Analysis) {
    for (topic, title, mut text) in advice::describe_all(analysis) {
        if !page.has_details() && !MAIN_TOPICS.contains(&topic) {
            text.blocks.clear();
            page.mark_shortened();
        }
        section(page, title, Some(text));
    }
}

fn moves(page: &mut Outline, text: MovesText) {
    page.heading("Moves");
    page.paragraphs(1, [text.headline]);
    page.paragraphs(1, text.why.into_iter().chain(text.times));
    let rows = text.rows.into_iter();
    let rows = rows.map(|row| vec![row.step, row.vm, row.from, row.to, row.time, row.downtime]);
    let heads = ["Step", "VM", "From", "To", "Duration", "Downtime"];
    page.table(1, &Table::new("", heads, rows));
    page.paragraphs(1, text.notes);
}

/// Adds the restarts after each failure, the worst first.
fn restarts(page: &mut Outline, analysis: &Analysis, answers: &Answers) {
    let failures = answers.failures();
    let evaluator = failures.evaluator(analysis.effort());
    let evaluate = |unit| evaluator(&unit);
    let mut outcomes: Vec<_> = answers.cluster.losses().map(evaluate).enumerate().collect();
    sort_by_key(&mut outcomes, |(position, result)| {
        (std::cmp::Reverse(result.rank), *position)
    });
    page.heading("Restarts");
    let shown = page.shown(outcomes.len(), MAX_ROWS);
    for (_, outcome) in &outcomes[..shown] {
        restarts_after(page, answers, outcome);
    }
    page.count_rest(1, outcomes.len() - shown, "failure", "failures");
}

fn restarts_after(page: &mut Outline, answers: &Answers, result: &FailureResult) {
    let cluster = &answers.cluster;
    let text = failure::describe(&answers.failures(), result);
    page.paragraphs(1, [text.sentence]);
    page.paragraphs(2, text.why.into_iter().chain(text.room_made));
    page.paragraphs(2, text.not_restarted);
    let restart = |(vm, host)| {
        format!(
            "{} on {}",
            named(&cluster.vm_name(vm)),
            cluster.host_name(host)
        )
    };
    let found: Vec<String> = result.expected.restarted().map(restart).collect();
    let limit = if page.has_details() {
        usize::MAX
    } else {
        MAX_ROWS
    };
    if !found.is_empty() {
        let label = if result.follows_scheduler {
            "Restarts"
        } else {
            "Restart plan"
        };
        page.paragraphs(2, [format!("{label}: {}.", list(&found, limit))]);
    }
    if found.len() > limit {
        page.mark_shortened();
    }
    if let Some(prediction) = &result.predicted
        && let Some(text) = predicted::predicted(answers, prediction)
    {
        page.paragraphs(2, [text.sentence]);
        if page.has_details() {
            page.table(2, &predicted::table(cluster, prediction));
        } else {
            page.mark_shortened();
        }
    }
}
