//! The details of a cluster's report: every check and warning, the worst failure, patching, and the
//! load of each host.

use yew::prelude::*;

use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, placeholder, use_request};
use crate::page::Page;
use crate::report::ReportAnswers;
use crate::requests::migration::PatchWindow;
use crate::shared::ShownPlan;
use crate::views::failure::FailureBoard;
use crate::views::fixes::{changed_vms, failure_after_change};
use crate::views::plan_choice::{PlanChoice, offered};
use crate::views::report_layout::bullets;

/// Renders the Details section of the report.
pub fn details(page: Page<'_>, answers: &ReportAnswers) -> Html {
    let verdict = &answers.verdict;
    let warnings = page.model.problems().iter().filter(|problem| !problem.is_error);
    let warnings = warnings.map(|problem| format!("Warning: {} {}", problem.cause, problem.action));
    let findings = verdict.why.iter().chain(&verdict.besides).cloned().chain(warnings);
    html! {
        <ContextProvider<PrintMode> context={PrintMode::Printing}>
            if let Some(proposal) = page.model.proposal() {
                { failure_after_change(proposal, answers) }
                { for proposal.preview.as_deref().map(changed_vms) }
                <p class="soft">{ "The rest of this report describes today's cluster, without the proposed change." }</p>
            }
            <Card title="Findings" class="report-checks">
                { bullets(findings) }
                <DataTable table={answers.checks.clone()} />
            </Card>
            <div class="card"><DataTable table={answers.hosts.clone()} /></div>
            <PlanChoice offered={offered(page.model)}>
                <WorstFailure />
                <Card title="Patching"><Patching /></Card>
            </PlanChoice>
        </ContextProvider<PrintMode>>
    }
}

#[component]
fn WorstFailure() -> Html {
    let plan = use_context::<ShownPlan>();
    html! { if let Some(ShownPlan(plan)) = plan { <div class="card"><FailureBoard {plan} /></div> } else { { placeholder() } } }
}

#[component]
fn Patching() -> Html {
    let request = use_request(PatchWindow);
    match request.value.as_deref().filter(|_| !request.is_stale) {
        Some(Some(times)) => {
            html! { <p><b>{ &times.answer }</b>{ " " }{ &times.findings }{ " " }{ times.options.join(" ") }</p> }
        }
        Some(None) => html! { <p>{ "This cluster has no update schedule." }</p> },
        None => request.status_line(),
    }
}
