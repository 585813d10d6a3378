//! The view “Add VMs”: whether they fit, on which hosts, and what else must change.

use yew::prelude::*;

use super::parts::{headline, memory, outcome, steps};
use super::vm_form::{Rows, form};
use crate::ask::what_if::AddVms;
use crate::browser::address;
use crate::kit::how::About;
use crate::kit::table::{Applied, DataTable};
use crate::kit::{Card, sends, status_pill, use_progressive_request};
use crate::page::{Opened, Page};
use crate::report::what_if::addition::{Addition, Procedure};
use crate::state::{Action, Look, ProposalAction};
use crate::views::fixes::{alternative, script_buttons};
use crate::views::growth;

/// The view.
pub fn view(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return growth::without_hosts(page);
    };
    // A report describes the cluster, and has no VMs to add.
    if page.model.route().key != "add" {
        return html! { <>{ growth::headroom(page, answers) }{ growth::outlook(page, answers) }</> };
    }
    let look = page.model.look.clone();
    let rows = Rows::from_look(&look, answers.size);
    let (vms, errors) = rows.parse();
    let leads_with_headroom = look.view == "growth";
    let onchange = page.dispatch.reform(move |rows: Rows| {
        Action::Look(Look {
            params: rows.params(),
            ..look.clone()
        })
    });
    html! {
        <>
            <div class="calc add-vms">
                if leads_with_headroom { { growth::headroom(page, answers) } }
                { form(&rows, &vms, &errors, &onchange) }
                if errors.first().is_none() {
                    <Answer request={AddVms(vms)} dispatch={page.dispatch} open={page.open} />
                } else {
                    <p class="card soft what-if-result">{ "Correct the marked fields to get an answer." }</p>
                }
                if !leads_with_headroom { { growth::headroom(page, answers) } }
            </div>
            { growth::outlook(page, answers) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AnswerProps {
    request: AddVms,
    dispatch: Callback<Action>,
    open: Callback<Opened>,
}

#[component]
fn Answer(props: &AnswerProps) -> Html {
    let request = use_progressive_request(props.request.clone());
    outcome(&request, |addition: &Addition| {
        let Some(today) = &request.about else {
            return Html::default();
        };
        let procedure = addition.procedure.as_ref();
        let others = if procedure.is_some() {
            "Other options"
        } else {
            "What makes them fit"
        };
        html! {
            <>
                <section id="answer" class="card is-answer">
                    { headline(&addition.headline) }
                    if let Some(procedure) = procedure {
                        { steps(&procedure.cautions, &procedure.steps) }
                        if let Some(table) = &procedure.preferences {
                            <details><summary>{ "Show the restart preferences" }</summary><DataTable table={table.clone()} /></details>
                        }
                        <fieldset class="row-buttons" disabled={request.is_working}>{ buttons(props, today, procedure) }</fieldset>
                    }
                </section>
                { for procedure.map(|procedure| memory("Memory with the new VMs", &procedure.chart)) }
                if !addition.alternatives.is_empty() {
                    <Card title={others} subtitle="Each preview includes the new VMs.">
                        <fieldset class="fix-list" disabled={request.is_stale}>
                            { for addition.alternatives.iter().map(|remedy| alternative(remedy, today, &props.dispatch)) }
                        </fieldset>
                    </Card>
                }
            </>
        }
    })
}

fn buttons(props: &AnswerProps, today: &About, procedure: &Procedure) -> Html {
    let change = Applied {
        before: today.0.clone(),
        after: procedure.plan.0.clone(),
    };
    let dispatch = props.dispatch.clone();
    let record = Callback::from(move |_: MouseEvent| {
        // The form must not offer the same VMs again.
        dispatch.emit(Action::Look(Look {
            params: Vec::new(),
            ..address::look()
        }));
        dispatch.emit(Action::Apply(change.clone()));
        dispatch.emit(Action::Proposal(ProposalAction::Complete));
    });
    let label = if procedure.steps.len() > 1 {
        "Mark all steps as done"
    } else {
        "Add to the inventory"
    };
    html! {
        <>
            <button type="button" class="primary" onclick={record}>{ label }</button>
            { script_buttons(&procedure.change, [&today.0, &procedure.plan.0], &props.dispatch) }
            <button type="button" onclick={sends(&props.open, Opened::Share)}>{ "Get a link" }</button>
            <div class="inline end">
                <small>{ "Today " }{ status_pill(&procedure.before) }</small>
                <small>{ "After " }{ status_pill(&procedure.after) }</small>
            </div>
        </>
    }
}
