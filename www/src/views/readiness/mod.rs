//! The Readiness view: counts, failed checks, open questions, and passed checks on demand.
//!
//! A check is decided by a field of the plan or by the user's answer, which can also *accept* the
//! risk. Its `code`, such as H1, identifies it, and its `area` is its topic. The lists are grouped
//! by each check's first outcome in this view, while the counts and labels use the current outcome.

mod answer;

use std::collections::BTreeMap;
use std::rc::Rc;

use headroom_model::base::Status;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::list;
use headroom_model::model::Plan;
use yew::prelude::*;

use super::{Page, focus_field};
use crate::kit::table::DataTable;
use crate::kit::{Card, CollapsibleCard, note, status_text, use_request};
use crate::requests::checks::{CheckOutcome, CheckReadiness, Checklist, ChecklistItem};
use crate::state::{Action, Edit, Field, Path};

#[cfg(test)]
pub use answer::set_answer;

/// The part of the view that lists a check.
#[derive(Clone, Copy, PartialEq)]
enum CheckGroup {
    Failed,
    Unanswered,
    Resolved,
}

impl From<CheckOutcome> for CheckGroup {
    fn from(outcome: CheckOutcome) -> CheckGroup {
        match outcome {
            CheckOutcome::Error | CheckOutcome::Warning | CheckOutcome::Advice => {
                CheckGroup::Failed
            }
            CheckOutcome::Unanswered => CheckGroup::Unanswered,
            CheckOutcome::Accepted | CheckOutcome::Passed => CheckGroup::Resolved,
        }
    }
}

/// Renders the readiness checklist for the open plan.
pub fn readiness(page: Page<'_>) -> Html {
    html! { <Results plan={page.model.plan().clone()} dispatch={page.dispatch.clone()} /> }
}

#[derive(Properties)]
struct ResultsProps {
    plan: Rc<Plan>,
    dispatch: Callback<Action>,
}

impl PartialEq for ResultsProps {
    fn eq(&self, other: &ResultsProps) -> bool {
        Rc::ptr_eq(&self.plan, &other.plan) && self.dispatch == other.dispatch
    }
}

#[component]
fn Results(props: &ResultsProps) -> Html {
    let request = use_request(CheckReadiness);
    // A check stays where it was first listed, so that answering it moves neither the row nor the focus.
    let first_outcomes = use_mut_ref(BTreeMap::<String, CheckOutcome>::new);
    let Some(checklist) = request.value.as_deref().and_then(Option::as_ref) else {
        return html! { <div key="waiting" class={classes!("card", request.classes())}>{ request.status_line() }</div> };
    };
    let mut first_outcomes = first_outcomes.borrow_mut();
    for item in &checklist.items {
        first_outcomes.entry(item.code.clone()).or_insert(item.outcome);
    }
    let first_outcome =
        |item: &ChecklistItem| *first_outcomes.get(&item.code).unwrap_or(&item.outcome);
    let items_in = |group: CheckGroup| {
        let items = checklist.items.iter();
        items.filter(|item| CheckGroup::from(first_outcome(item)) == group).collect::<Vec<_>>()
    };
    let (mut failed, unanswered, resolved) = (
        items_in(CheckGroup::Failed),
        items_in(CheckGroup::Unanswered),
        items_in(CheckGroup::Resolved),
    );
    // `CheckOutcome` is ordered with the most severe first.
    sort_by_key(&mut failed, |item| first_outcome(item));
    html! {
        <div key="result" class="stack with-progress" aria-busy={request.is_loading.to_string()}>
            { count_tiles(checklist) }
            if !checklist.unknown_codes.is_empty() {
                { note(html! {
                    format!("The plan has answers for unknown checks ({}), which are ignored.", list(&checklist.unknown_codes, 6))
                }, Html::default()) }
            }
            if !failed.is_empty() {
                <Card title="Failed checks" subtitle="The most severe come first.">
                    <ul class="checklist">{ for failed.iter().map(|item| row(props, item, true)) }</ul>
                </Card>
            }
            if !unanswered.is_empty() {
                <Card title="Open questions" subtitle="Your answers are saved in the plan and included in its links.">
                    { by_area(props, &unanswered) }
                </Card>
            }
            { services_card(props, checklist) }
            if !resolved.is_empty() {
                <CollapsibleCard title="Passed checks and accepted risks">{ by_area(props, &resolved) }</CollapsibleCard>
            }
            { request.status_line() }
        </div>
    }
}

fn count_tiles(checklist: &Checklist) -> Html {
    let count_where = |predicate: fn(CheckOutcome) -> bool| {
        checklist.items.iter().filter(|item| predicate(item.outcome)).count()
    };
    let tiles = [
        (
            Status::Broken,
            "Failed",
            count_where(|outcome| CheckGroup::from(outcome) == CheckGroup::Failed),
        ),
        (Status::Unknown, "Unanswered", count_where(|outcome| outcome == CheckOutcome::Unanswered)),
        (Status::Tight, "Accepted", count_where(|outcome| outcome == CheckOutcome::Accepted)),
        (Status::Ok, "Passed", count_where(|outcome| outcome == CheckOutcome::Passed)),
    ];
    let tile = |(tone, label, number): (Status, &'static str, usize)| {
        html! {
            <li class="card">
                if number > 0 { { status_text(tone, label) } } else { <b class="soft">{ label }</b> }
                <p class="big">{ number }{ " " }<span>{ if number == 1 { "check" } else { "checks" } }</span></p>
            </li>
        }
    };
    html! { <ul class="cols4 checklist-counts" aria-label="Results">{ for tiles.map(tile) }</ul> }
}

/// Renders checks under a heading for each area. The items of an area must be adjacent.
fn by_area(props: &ResultsProps, items: &[&ChecklistItem]) -> Html {
    let area = |items: &[&ChecklistItem]| {
        html! {
            <>
                <h3 class="checklist-area">{ for items.first().map(|item| &item.area) }</h3>
                <ul class="checklist">{ for items.iter().map(|item| row(props, item, false)) }</ul>
            </>
        }
    };
    items.chunk_by(|previous, next| previous.area == next.area).map(area).collect()
}

/// Renders a check. Its finding is collapsed unless `shows_fix` is set, and only a failed check has a fix.
fn row(props: &ResultsProps, item: &ChecklistItem, shows_fix: bool) -> Html {
    let (tone, label) = match item.outcome {
        CheckOutcome::Error => (Status::Broken, "Error"),
        CheckOutcome::Warning => (Status::Tight, "Warning"),
        CheckOutcome::Advice => (Status::Tight, "Advice"),
        CheckOutcome::Unanswered => (Status::Unknown, "Open"),
        CheckOutcome::Accepted => (Status::Tight, "Accepted"),
        CheckOutcome::Passed => (Status::Ok, "Passed"),
    };
    let finding = (!item.finding.is_empty())
        .then(|| html! { <p><b>{ "Finding: " }</b>{ &item.finding }</p> });
    let is_failed = CheckGroup::from(item.outcome) == CheckGroup::Failed;
    let advice =
        html! { <>{ for finding }if is_failed { <p><b>{ "Fix: " }</b>{ &item.fix }</p> }</> };
    let (shown, collapsed) =
        if shows_fix { (advice, Html::default()) } else { (Html::default(), advice) };
    html! {
        <li key={item.code.clone()} data-code={item.code.clone()}>
            <div>{ status_text(tone, label) }</div>
            <div>
                <details>
                    <summary><span class="soft">{ &item.code }</span>{ " " }{ &item.requirement }</summary>
                    <p><b>{ "Risk: " }</b>{ &item.risk }</p>
                    { collapsed }
                    <p>{ format!("Source: {}.", item.source) }</p>
                </details>
                { shown }
            </div>
            <div class="inline no-print">
                { field_link(props, item) }{ answer::controls(item, &props.plan, &props.dispatch) }
            </div>
        </li>
    }
}

/// A link to the field that decides a check.
fn field_link(props: &ResultsProps, item: &ChecklistItem) -> Html {
    let onclick = match item.input.as_ref().and_then(Field::from_place) {
        None => return Html::default(),
        Some(Field::Service(index, path)) => go_to_service(props, index, path),
        Some(field) => focus_field(props.dispatch.clone(), field),
    };
    let label = format!("Go to field for {}", item.code);
    html! { <button type="button" class="plain" aria-label={label} {onclick}>{ "Go to field" }</button> }
}

/// Returns a callback that opens a field of a service, after adding the service if it does not
/// exist.
fn go_to_service(props: &ResultsProps, index: usize, path: Path) -> Callback<MouseEvent> {
    let (dispatch, is_new) = (props.dispatch.clone(), index >= props.plan.services.len());
    let to_field = focus_field(dispatch.clone(), Field::Service(index, path));
    Callback::from(move |event| {
        if is_new {
            dispatch.emit(Action::Edit(Edit::AddService));
        }
        to_field.emit(event);
    })
}

fn services_card(props: &ResultsProps, checklist: &Checklist) -> Html {
    // An index past the last service adds one.
    let onclick = go_to_service(props, props.plan.services.len(), "services[].name");
    let actions =
        html! { <button type="button" class="no-print" {onclick}>{ "Add a service" }</button> };
    html! {
        <Card title="Services" subtitle="Describe an application and its VMs to estimate its downtime." {actions} class="service-card">
            { for checklist.services.iter().map(|table| html! { <DataTable table={table.clone()} /> }) }
        </Card>
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::model::Service;

    use crate::example;
    use crate::requests::checks::CheckReadiness;
    use crate::requests::run_sync;
    use crate::state::Field;

    #[test]
    fn every_input_of_a_check_is_a_field_of_the_app() {
        let mut plan = example::plan();
        for (index, host) in plan.hosts.iter_mut().enumerate() {
            host.site = Some(format!("site {index}"));
        }
        plan.services.push(Service { vms: vec!["web01".to_owned()], ..Service::default() });
        let items = run_sync(CheckReadiness, &plan).unwrap().items;
        let inputs: Vec<_> = items.iter().filter_map(|item| item.input.as_ref()).collect();
        for input in &inputs {
            assert!(Field::from_place(input).is_some(), "{input:?}");
        }
        assert!(inputs.len() > 15);
    }
}
