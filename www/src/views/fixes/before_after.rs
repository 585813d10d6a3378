//! Shows the status before and after the proposed change, side by side.

use headroom_assess::assess::checks::Summary;
use headroom_model::model::Plan;
use headroom_model::units::count;
use yew::prelude::*;

use crate::kit::{WorkerError, check_state, facts, status_pill};
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::state::Proposal;

/// Renders the status, checks and key numbers of the current plan, and of the proposal if there is
/// one.
pub fn comparison(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let current = page.model.assessed_plan();
    let proposed = page.model.proposal().and_then(Proposal::answers);
    let times_differ =
        proposed.is_some_and(|after| slowest_migration(after) != slowest_migration(answers));
    let preview = page.model.proposal().and_then(|proposal| proposal.preview.as_ref());
    // `position` is 0 for the current plan and 1 for the proposed one.
    let column = |title, plan: &Plan, answers: &ReportAnswers, position: usize| {
        let headroom = match preview {
            Some(preview) => html! { &preview.headroom[position] },
            None => match &answers.overview {
                Some(overview) => html! { &overview.headroom.number },
                None => html! { <span class="state">{ "Calculating…" }</span> },
            },
        };
        status_column(title, [current, plan], answers, headroom, times_differ)
    };
    let after = |proposal: &Proposal| match proposal.answers() {
        Some(answers) => column("After this change", &proposal.plan, answers, 1),
        None => html! { <><h2>{ "After this change" }</h2>{ pending_message(proposal) }</> },
    };
    html! {
        <div class="card sides">
            <section aria-label="Today">{ column("Today", current, answers, 0) }</section>
            if let Some(proposal) = page.model.proposal() {
                <section aria-label="After this change" class="is-proposed">{ after(proposal) }</section>
            }
        </div>
    }
}

/// Explains why a proposal has no status.
pub fn pending_message(proposal: &Proposal) -> Html {
    match &proposal.preview {
        Some(preview) => {
            let cause = preview.report.problems.first().map(|problem| &problem.cause);
            html! { <p class="error">{ "The proposed plan has errors. " }{ for cause }</p> }
        }
        None if proposal.has_failed => html! { <p><WorkerError /></p> },
        None => html! { <p class="state soft" role="status">{ "Calculating…" }</p> },
    }
}

/// The state of every check.
fn check_list(summary: &Summary) -> Html {
    html! {
        <dl class="check-list">
            { for summary.checks.iter().map(|check| html! {
                <div><dt>{ check.label() }</dt><dd>{ check_state(check) }</dd></div>
            }) }
        </dl>
    }
}

fn slowest_migration(answers: &ReportAnswers) -> Option<&String> {
    answers.key_figures.longest_migration.as_ref()
}

/// Renders the column for `plan`. Hosts and VMs that it adds to `current` are counted as proposed.
fn status_column(
    title: &'static str,
    [current, plan]: [&Plan; 2],
    answers: &ReportAnswers,
    headroom: Html,
    times_differ: bool,
) -> Html {
    let summary = &answers.verdict.summary;
    let count_text =
        |count_of: fn(&Plan) -> u64| match count_of(plan).saturating_sub(count_of(current)) {
            0 => count(count_of(plan)),
            added => format!("{} ({} proposed)", count(count_of(plan)), count(added)),
        };
    let memory = answers.key_figures.utilization;
    let rows = [
        ("Hosts".to_owned(), count_text(Plan::host_count)),
        ("VMs".to_owned(), count_text(Plan::vm_count)),
        (
            "Failover memory in use".to_owned(),
            memory.map_or_else(|| "–".to_owned(), |percent| format!("{percent}%")),
        ),
    ]
    .map(|(label, value)| (label, html! { value }));
    let headroom = (format!("Capacity for more {} VMs", answers.probe_vm.memory), headroom);
    let slowest = slowest_migration(answers).filter(|_| times_differ);
    let slowest = slowest
        .map(|time| ("Slowest live migration".to_owned(), html! { format!("About {time}") }));
    html! {
        <>
            <div class="side-title"><h2>{ title }</h2>{ status_pill(summary) }</div>
            <p class="side-headline">{ summary.headline.clone() }</p>
            { check_list(summary) }
            { facts(rows.into_iter().chain([headroom]).chain(slowest)) }
        </>
    }
}
