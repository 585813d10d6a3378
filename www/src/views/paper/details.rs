//! The details of a cluster's report: the worst failure, every check and warning, and the main times.

use yew::prelude::*;

use crate::ask::migration::PatchWindow;
use crate::kit::table::{DataTable, Paper};
use crate::kit::{Card, use_request};
use crate::page::Page;
use crate::report::Answered;
use crate::views::failure::FailurePicture;
use crate::views::fixes::{changed_vms, failure_after};
use crate::views::sheets::bullets;

/// The details.
pub fn details(page: Page<'_>, answers: &Answered) -> Html {
    let (text, downtime) = (&answers.verdict, &answers.key_figures.downtime);
    let warnings = page.model.problems().iter().filter(|one| !one.is_error);
    let warnings = warnings.map(|one| format!("Warning: {} {}", one.cause, one.action));
    let findings = text
        .why
        .iter()
        .chain(&text.besides)
        .cloned()
        .chain(warnings);
    html! {
        <ContextProvider<Paper> context={Paper::Printed}>
            if let Some(proposal) = page.model.proposal() {
                { failure_after(proposal, answers) }
                { for proposal.preview.as_deref().map(changed_vms) }
                <p class="soft">{ "The rest of this report describes today's cluster, without the proposed change." }</p>
            }
            <Card title="Worst failure"><FailurePicture plan={page.model.answered_plan().clone()} /></Card>
            <Card title="Findings" class="report-checks">
                { bullets(findings) }
                <DataTable table={answers.checks.clone()} />
            </Card>
            <Card title="Migration downtime"><p><b>{ &downtime.value }{ " " }{ &downtime.unit }{ ". " }</b>{ &downtime.caption }</p></Card>
            <Card title="Patching"><Patching /></Card>
            <div class="card"><DataTable table={answers.hosts.table.clone()} /></div>
        </ContextProvider<Paper>>
    }
}

#[component]
fn Patching() -> Html {
    let request = use_request(PatchWindow);
    match request.value.as_deref().filter(|_| !request.is_stale) {
        Some(Some(found)) => {
            html! { <p><b>{ &found.answer }</b>{ " " }{ &found.findings }{ " " }{ found.options.join(" ") }</p> }
        }
        Some(None) => html! { <p>{ "This cluster has no update schedule." }</p> },
        None => request.state(),
    }
}
