//! The Readiness view: counts, failed checks, open questions, and passed checks on demand.

mod answer;

use std::collections::BTreeMap;
use std::rc::Rc;

use headroom::base::Status;
use headroom::base::sorting::sort_by_key;
use headroom::base::words::list;
use headroom::model::Plan;
use yew::prelude::*;

use super::{Page, to_input};
use crate::ask::checks::{CheckReadiness, Checklist, ChecklistItem, Outcome};
use crate::kit::table::DataTable;
use crate::kit::{Card, Folded, note, toned, use_request};
use crate::state::{Action, Edit, Field, Path};

#[cfg(test)]
pub use answer::set_answer;

/// The part of the view that lists a check.
#[derive(Clone, Copy, PartialEq)]
enum Group {
    Failed,
    Open,
    Settled,
}

impl From<Outcome> for Group {
    fn from(outcome: Outcome) -> Group {
        match outcome {
            Outcome::Error | Outcome::Warning | Outcome::Advice => Group::Failed,
            Outcome::Unanswered => Group::Open,
            Outcome::Accepted | Outcome::Passed => Group::Settled,
        }
    }
}

/// The checklist.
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
    let requested = use_request(CheckReadiness);
    // A check stays where it was first listed, so that answering it moves neither the row nor the focus.
    let first_outcomes = use_mut_ref(BTreeMap::<String, Outcome>::new);
    let Some(checklist) = requested.value.as_deref().and_then(Option::as_ref) else {
        return html! { <div key="waiting" class={classes!("card", requested.classes())}>{ requested.state() }</div> };
    };
    let mut first_outcomes = first_outcomes.borrow_mut();
    for item in &checklist.items {
        first_outcomes
            .entry(item.code.clone())
            .or_insert(item.outcome);
    }
    let listed_as = |item: &ChecklistItem| *first_outcomes.get(&item.code).unwrap_or(&item.outcome);
    let of = |group: Group| {
        let items = checklist.items.iter();
        items
            .filter(|item| Group::from(listed_as(item)) == group)
            .collect::<Vec<_>>()
    };
    let (mut failed, open, settled) = (of(Group::Failed), of(Group::Open), of(Group::Settled));
    sort_by_key(&mut failed, |item| listed_as(item));
    html! {
        <div key="result" class="stack with-progress" aria-busy={requested.is_working.to_string()}>
            { counts(checklist) }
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
            if !open.is_empty() {
                <Card title="Open questions" subtitle="Your answers are saved in the plan and included in its links.">
                    { by_area(props, &open) }
                </Card>
            }
            { services(props, checklist) }
            if !settled.is_empty() {
                <Folded title="Passed checks and accepted risks">{ by_area(props, &settled) }</Folded>
            }
            <Folded title="Number of checks in each area"><DataTable table={checklist.areas.clone()} /></Folded>
            { requested.state() }
        </div>
    }
}

fn counts(checklist: &Checklist) -> Html {
    let number = |is: fn(Outcome) -> bool| {
        checklist
            .items
            .iter()
            .filter(|item| is(item.outcome))
            .count()
    };
    let tiles = [
        (
            Status::Broken,
            "Failed",
            number(|outcome| Group::from(outcome) == Group::Failed),
        ),
        (
            Status::Unknown,
            "Unanswered",
            number(|outcome| outcome == Outcome::Unanswered),
        ),
        (
            Status::Tight,
            "Accepted",
            number(|outcome| outcome == Outcome::Accepted),
        ),
        (
            Status::Ok,
            "Passed",
            number(|outcome| outcome == Outcome::Passed),
        ),
    ];
    let tile = |(tone, label, number): (Status, &'static str, usize)| {
        html! {
            <li class="card">
                if number > 0 { { toned(tone, label) } } else { <b class="soft">{ label }</b> }
                <p class="big">{ number }{ " " }<span>{ if number == 1 { "check" } else { "checks" } }</span></p>
            </li>
        }
    };
    html! { <ul class="cols4 checklist-counts" aria-label="Results">{ for tiles.map(tile) }</ul> }
}

fn by_area(props: &ResultsProps, items: &[&ChecklistItem]) -> Html {
    let area = |items: &[&ChecklistItem]| {
        html! {
            <>
                <h3 class="checklist-area">{ for items.first().map(|item| &item.area) }</h3>
                <ul class="checklist">{ for items.iter().map(|item| row(props, item, false)) }</ul>
            </>
        }
    };
    items
        .chunk_by(|one, next| one.area == next.area)
        .map(area)
        .collect()
}

fn row(props: &ResultsProps, item: &ChecklistItem, shows_fix: bool) -> Html {
    let (tone, word) = match item.outcome {
        Outcome::Error => (Status::Broken, "Error"),
        Outcome::Warning => (Status::Tight, "Warning"),
        Outcome::Advice => (Status::Tight, "Advice"),
        Outcome::Unanswered => (Status::Unknown, "Open"),
        Outcome::Accepted => (Status::Tight, "Accepted"),
        Outcome::Passed => (Status::Ok, "Passed"),
    };
    let finding = (!item.finding.is_empty())
        .then(|| html! { <p><b>{ "Finding: " }</b>{ &item.finding }</p> });
    let advice = html! { <>{ for finding }<p><b>{ "Fix: " }</b>{ &item.fix }</p></> };
    let (shown, folded) = if shows_fix {
        (advice, Html::default())
    } else {
        (Html::default(), advice)
    };
    html! {
        <li key={item.code.clone()} data-code={item.code.clone()}>
            <div>{ toned(tone, word) }</div>
            <div>
                <details>
                    <summary><span class="soft">{ &item.code }</span>{ " " }{ &item.requirement }</summary>
                    <p><b>{ "Risk: " }</b>{ &item.risk }</p>
                    { folded }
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
    let onclick = match item.input.as_ref().and_then(Field::at) {
        None => return Html::default(),
        Some(Field::Service(at, path)) => to_service(props, at, path),
        Some(field) => to_input(props.dispatch.clone(), field),
    };
    let label = format!("Go to field for {}", item.code);
    html! { <button type="button" class="plain" aria-label={label} {onclick}>{ "Go to field" }</button> }
}

/// Opens a field of a service, and first adds the service if it does not exist.
fn to_service(props: &ResultsProps, at: usize, path: Path) -> Callback<MouseEvent> {
    let (dispatch, is_new) = (props.dispatch.clone(), at >= props.plan.services.len());
    let to_field = to_input(dispatch.clone(), Field::Service(at, path));
    Callback::from(move |event| {
        if is_new {
            dispatch.emit(Action::Edit(Edit::AddService));
        }
        to_field.emit(event);
    })
}

fn services(props: &ResultsProps, checklist: &Checklist) -> Html {
    let onclick = to_service(props, props.plan.services.len(), "services[].name");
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
    use headroom::model::Service;

    use crate::ask::at_once;
    use crate::ask::checks::CheckReadiness;
    use crate::state::{Field, example};

    #[test]
    fn every_input_of_a_check_is_a_field_of_the_app() {
        let mut plan = example::plan();
        for (at, host) in plan.hosts.iter_mut().enumerate() {
            host.site = Some(format!("site {at}"));
        }
        plan.services.push(Service {
            vms: vec!["web01".to_owned()],
            ..Service::default()
        });
        let items = at_once(CheckReadiness, &plan).unwrap().items;
        let inputs: Vec<_> = items
            .iter()
            .filter_map(|item| item.input.as_ref())
            .collect();
        for input in &inputs {
            assert!(Field::at(input).is_some(), "{input:?}");
        }
        assert!(inputs.len() > 15);
    }
}
