//! The view “Add VMs”: whether they fit, on which hosts, and what else must change.

use yew::prelude::*;

use super::parts::{headline, memory_card, result_panel, steps};
use super::vm_form::{VmRows, form};
use crate::kit::table::DataTable;
use crate::kit::{Card, sends, status_pill, use_progressive_request};
use crate::page::{Opened, Page};
use crate::report::fixes::FixOption;
use crate::report::what_if::addition::{Addition, Procedure};
use crate::requests::what_if::AddVms;
use crate::routes::MORE_HEADROOM;
use crate::shared::ShownPlan;
use crate::state::{Action, ProposalAction, ProposedChange};
use crate::views::fixes::{compact_fix, script_buttons};
use crate::views::growth;
use crate::views::plan_choice::{ChosenPlan, PlanChoice, offered};

/// Renders the form and its result, with the headroom and the forecast.
pub fn view(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return growth::without_hosts(page);
    };
    // As an appendix of the report, the view has no form.
    if page.model.route().key != "add" {
        return html! {
            <>
                <PlanChoice offered={offered(page.model)}>{ growth::headroom_card(page, answers) }</PlanChoice>
                { growth::forecast(page, answers) }
            </>
        };
    }
    let (view_state, size) = (&page.model.view_state, answers.probe_vm);
    let rows = VmRows::from_view_state(view_state, size);
    let (vms, errors) = rows.parse();
    let prefers_second = page.model.view_state.view == MORE_HEADROOM;
    let inventory = ShownPlan(page.model.assessed_plan().clone());
    let has_gpus = inventory.0.hosts.iter().any(|host| host.gpu_parts > Some(0));
    let leads_with_headroom = prefers_second || view_state.view == "growth";
    let onchange = page.dispatch.reform(move |patch| VmRows::edit(patch, size));
    html! {
        <>
            <PlanChoice offered={offered(page.model)} {prefers_second}>
                <div class="calc add-vms">
                    if leads_with_headroom { { growth::headroom_card(page, answers) } }
                    { form(&rows, &vms, &errors, has_gpus, &onchange, page.dispatch) }
                    if errors.first_id().is_none() {
                        <AdditionResult request={AddVms(vms)} {inventory} dispatch={page.dispatch} open={page.open} />
                    } else {
                        <p class="card soft what-if-result">{ "Correct the marked fields to get an answer." }</p>
                    }
                    if !leads_with_headroom { { growth::headroom_card(page, answers) } }
                </div>
            </PlanChoice>
            { growth::forecast(page, answers) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AdditionResultProps {
    request: AddVms,
    /// The current plan, even while the second one is shown.
    inventory: ShownPlan,
    dispatch: Callback<Action>,
    open: Callback<Opened>,
}

#[component]
fn AdditionResult(props: &AdditionResultProps) -> Html {
    let request = use_progressive_request(props.request.clone());
    let ChosenPlan(second) = use_context().unwrap_or_default();
    let can_apply = second.as_ref().is_none_or(|second| second.can_apply);
    result_panel(&request, |addition: &Addition| {
        let Some(current) = &request.plan else {
            return Html::default();
        };
        let base = if second.is_some() { &props.inventory } else { current };
        let alternative = |fix: &FixOption| {
            let fix = if can_apply { fix.clone() } else { FixOption { plan: None, ..fix.clone() } };
            compact_fix(&fix, base, &props.dispatch)
        };
        let procedure = addition.procedure.as_ref();
        let alternatives_title =
            if procedure.is_some() { "Other options" } else { "What makes them fit" };
        html! {
            <>
                <section id="answer" class="card is-answer">
                    if let Some(second) = &second { <p class="caption">{ &second.labels[1] }</p> }
                    { headline(&addition.headline) }
                    if let Some(procedure) = procedure {
                        { steps(&procedure.cautions, &procedure.steps) }
                        if let Some(table) = &procedure.preferences {
                            <details><summary>{ "Show the restart preferences" }</summary><DataTable table={table.clone()} /></details>
                        }
                        <fieldset class="row-buttons" disabled={request.is_loading}>
                            if second.is_none() {
                                { buttons(props, current, procedure) }
                            } else if can_apply {
                                { preview_button(props, procedure) }
                            } else if let Some(second) = &second {
                                <p class="soft no-print">{ format!("To add the VMs to the inventory, select “{}”.", second.labels[0]) }</p>
                            }
                        </fieldset>
                    }
                </section>
                { for procedure.map(|procedure| memory_card("Memory with the new VMs", &procedure.board)) }
                if !addition.alternatives.is_empty() {
                    <Card title={alternatives_title} subtitle="Each preview includes the new VMs.">
                        <fieldset class="fix-list" disabled={request.is_stale}>
                            { for addition.alternatives.iter().map(alternative) }
                        </fieldset>
                    </Card>
                }
            </>
        }
    })
}

/// Previews the free fix together with the new VMs.
fn preview_button(props: &AdditionResultProps, procedure: &Procedure) -> Html {
    let change =
        ProposedChange { before: props.inventory.0.clone(), after: procedure.plan.0.clone() };
    let onclick = sends(&props.dispatch, Action::Preview(change));
    html! { <button type="button" class="primary" {onclick}>{ "Preview with the fix" }</button> }
}

fn buttons(props: &AdditionResultProps, current: &ShownPlan, procedure: &Procedure) -> Html {
    let change = ProposedChange { before: current.0.clone(), after: procedure.plan.0.clone() };
    let dispatch = props.dispatch.clone();
    let apply = Callback::from(move |_: MouseEvent| {
        // Clear the form, so that it does not offer the same VMs again.
        dispatch.emit(Action::edit_view(|view| view.params.clear()));
        dispatch.emit(Action::Proposal(ProposalAction::Apply(change.clone())));
    });
    let label =
        if procedure.steps.len() > 1 { "Mark all steps as done" } else { "Add to the inventory" };
    html! {
        <>
            <button type="button" class="primary" onclick={apply}>{ label }</button>
            { script_buttons(&procedure.change, [&current.0, &procedure.plan.0]) }
            <button type="button" onclick={sends(&props.open, Opened::Share)}>{ "Get a link" }</button>
            <div class="inline end">
                <small>{ "Today " }{ status_pill(&procedure.before) }</small>
                <small>{ "After " }{ status_pill(&procedure.after) }</small>
            </div>
        </>
    }
}
