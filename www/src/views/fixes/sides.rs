//! Today's status beside the status after the proposed change.

use headroom::Summary;
use headroom::model::Plan;
use headroom::units::count;
use yew::prelude::*;

use crate::kit::{FAILURE, check_state, facts, status_pill};
use crate::page::Page;
use crate::report::Answered;
use crate::state::Proposal;
use crate::views::headroom::{Form, Headroom};

/// The status, the checks and the main numbers of today, and of the proposal if there is one.
pub fn comparison(page: Page<'_>, answers: &Answered) -> Html {
    let today = page.model.answered_plan();
    let proposed = page.model.proposal().and_then(Proposal::answers);
    let has_times =
        proposed.is_some_and(|after| slowest_migration(after) != slowest_migration(answers));
    let preview = page
        .model
        .proposal()
        .and_then(|proposal| proposal.preview.as_ref());
    let side = |title, plan: &Plan, answers: &Answered, position: usize| {
        let headroom = match preview {
            Some(preview) => html! { &preview.headroom[position] },
            None => html! { <Headroom form={Form::Number} /> },
        };
        side(title, [today, plan], answers, headroom, has_times)
    };
    let after = |proposal: &Proposal| match proposal.answers() {
        Some(answers) => side("After this change", &proposal.plan, answers, 1),
        None => html! { <><h2>{ "After this change" }</h2>{ pending(proposal) }</> },
    };
    html! {
        <div class="card sides">
            <section aria-label="Today">{ side("Today", today, answers, 0) }</section>
            if let Some(proposal) = page.model.proposal() {
                <section aria-label="After this change" class="is-proposed">{ after(proposal) }</section>
            }
        </div>
    }
}

/// Why a proposal has no status.
pub fn pending(proposal: &Proposal) -> Html {
    match &proposal.preview {
        Some(preview) => {
            let cause = preview
                .report
                .problems
                .first()
                .map(|problem| &problem.cause);
            html! { <p class="error">{ "The proposed plan has errors. " }{ for cause }</p> }
        }
        None if proposal.has_failed => html! { <p class="error">{ FAILURE }</p> },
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

fn slowest_migration(answers: &Answered) -> Option<&String> {
    answers.key_figures.longest_migration.as_ref()
}

fn side(
    title: &'static str,
    [today, plan]: [&Plan; 2],
    answers: &Answered,
    headroom: Html,
    has_times: bool,
) -> Html {
    let summary = &answers.verdict.summary;
    let size = |count_of: fn(&Plan) -> u64| match count_of(plan).saturating_sub(count_of(today)) {
        0 => count(count_of(plan)),
        added => format!("{} ({} proposed)", count(count_of(plan)), count(added)),
    };
    let memory = answers.key_figures.utilization;
    let rows = [
        ("Hosts".to_owned(), size(Plan::host_count)),
        ("VMs".to_owned(), size(Plan::vm_count)),
        (
            "Failover memory in use".to_owned(),
            memory.map_or_else(|| "–".to_owned(), |percent| format!("{percent}%")),
        ),
    ]
    .map(|(label, value)| (label, html! { value }));
    let headroom = (
        format!("Capacity for more {} VMs", answers.size.memory),
        headroom,
    );
    let slowest = slowest_migration(answers).filter(|_| has_times);
    let slowest = slowest.map(|time| {
        (
            "Slowest live migration".to_owned(),
            html! { format!("About {time}") },
        )
    });
    html! {
        <>
            <div class="side-title"><h2>{ title }</h2>{ status_pill(summary) }</div>
            <p class="side-headline">{ summary.headline.clone() }</p>
            { check_list(summary) }
            { facts(rows.into_iter().chain([headroom]).chain(slowest)) }
        </>
    }
}
