//! The errors and warnings of a plan, grouped by their code.

use headroom::base::Status;
use headroom::base::words::{counted, list};
use headroom::model::Plan;
use headroom::units::count;
use yew::prelude::*;

use super::Page;
use super::routes::{self, Section};
use crate::kit::icon;
use crate::report::ProblemText;
use crate::state::{Field, Typed};

/// The different causes that a group lists, and the hosts or VMs that it names for each.
const MAX_LISTED: usize = 6;

/// Problems with the same code and the same fix.
struct Group<'a> {
    first: &'a ProblemText,
    /// Each distinct cause with its fields.
    causes: Vec<(&'a str, Vec<Field>)>,
    /// The problems with further causes.
    omitted: u64,
}

fn grouped<'a>(problems: impl Iterator<Item = &'a ProblemText>) -> Vec<Group<'a>> {
    let key = |one: &'a ProblemText| (one.is_error, &one.code, &one.action);
    let mut groups: Vec<Group> = Vec::new();
    for problem in problems {
        let field = problem.at.as_ref().and_then(Field::at);
        let cause = (problem.cause.as_str(), Vec::from_iter(field));
        let Some(group) = groups.iter_mut().find(|one| key(one.first) == key(problem)) else {
            groups.push(Group {
                first: problem,
                causes: vec![cause],
                omitted: 0,
            });
            continue;
        };
        match group.causes.iter().position(|(text, _)| *text == cause.0) {
            Some(at) => group.causes[at].1.extend(field),
            None if group.causes.len() < MAX_LISTED => group.causes.push(cause),
            None => group.omitted += 1,
        }
    }
    groups
}

/// The list for a view. Errors appear on every view. Warnings appear folded in the inventory, on
/// the overview and with the checks.
pub fn problems(page: Page<'_>, view: &str) -> Html {
    let (plan, typed) = (page.model.plan(), page.model.typed());
    let is_inventory = routes::find(view).is_some_and(|route| route.section == Section::Inventory);
    let has_warnings =
        (is_inventory && view != "plan/notes") || ["overview", "checks"].contains(&view);
    let shown = page.model.problems().iter();
    let groups = grouped(shown.filter(|problem| problem.is_error || has_warnings));
    // An empty plan has its own empty states.
    let is_empty = plan.hosts.is_empty() && plan.vms.is_empty();
    if groups.len() + typed.len() == 0 || is_empty {
        return Html::default();
    }
    let errors = groups.iter().filter(|group| group.first.is_error).count();
    let kinds = [
        (typed.len(), "invalid value", "invalid values"),
        (errors, "error", "errors"),
        (groups.len() - errors, "warning", "warnings"),
    ];
    let kinds = kinds.into_iter().filter(|(number, ..)| *number > 0);
    let title = list(
        kinds.map(|(number, one, many)| counted(number as u64, one, many)),
        3,
    );
    let is_blocking = errors + typed.len() > 0;
    let invalid = |typed: &Typed| {
        html! { <li>{ icon(Status::Broken) }<p>{ &typed.cause }{ " " }{ link(page, typed.field, false) }</p></li> }
    };
    html! {
        <section id="problems" class={classes!("card", "no-print", is_blocking.then_some("is-blocking"))} aria-label="Plan problems">
            <details open={is_blocking}>
                <summary>{ title }{ " in the inventory" }</summary>
                <ul class="note-list">
                    { for typed.iter().map(invalid) }
                    { for groups.iter().map(|group| item(page, group)) }
                </ul>
            </details>
        </section>
    }
}

fn item(page: Page<'_>, group: &Group<'_>) -> Html {
    let (tone, word) = if group.first.is_error {
        (Status::Broken, "Error")
    } else {
        (Status::Tight, "Warning")
    };
    let cause = |(text, fields): &(&str, Vec<Field>)| {
        let links = fields.iter().take(MAX_LISTED);
        html! {
            <p>
                { (*text).to_owned() }
                { for links.map(|field| html! { <>{ " " }{ link(page, *field, fields.len() > 1) }</> }) }
                if fields.len() > MAX_LISTED {
                    { format!(" and {} more", count((fields.len() - MAX_LISTED) as u64)) }
                }
            </p>
        }
    };
    html! {
        <li>
            { icon(tone) }
            <div>
                { for group.causes.iter().map(cause) }
                if group.omitted > 0 {
                    <p>{ format!("And {} more of this kind.", count(group.omitted)) }</p>
                }
                <p class="soft">{ &group.first.action }</p>
            </div>
            <small>{ format!("{word} {}", group.first.code) }</small>
        </li>
    }
}

/// A link to a field, with the name of its host, VM, pool, service or rule. In a list of several
/// links, the name is the whole text.
fn link(page: Page<'_>, field: Field, is_listed: bool) -> Html {
    let owner = owner(page.model.plan(), field).filter(|name| !name.is_empty());
    let text = match owner {
        Some(name) if is_listed => name.clone(),
        Some(name) => format!("Go to field of {name}"),
        None => "Go to field".to_owned(),
    };
    html! { <button type="button" class="plain" onclick={page.to_input(field)}>{ text }</button> }
}

fn owner(plan: &Plan, field: Field) -> Option<&String> {
    match field {
        Field::Host(at, _) => Some(&plan.hosts.get(at)?.name),
        Field::Vm(at, _) => Some(&plan.vms.get(at)?.name),
        Field::Pool(at, _) => Some(&plan.pools.get(at)?.name),
        Field::Service(at, _) => Some(&plan.services.get(at)?.name),
        Field::Rule(at, _) => Some(&plan.rules.get(at)?.name),
        Field::Name | Field::Platform | Field::Setting(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::InputPlace;

    #[test]
    fn repeated_problems_are_one_group_that_keeps_their_fields() {
        let problem = |code: &str, cause: String, at| ProblemText {
            is_error: false,
            code: code.to_owned(),
            cause,
            action: "Fix it.".to_owned(),
            at: Some(InputPlace::Vm(at, "vms[].vcpus".to_owned())),
        };
        let same = (0..8).map(|at| problem("E1", "Too many.".to_owned(), at));
        let different = (0..8).map(|at| problem("E2", format!("VM {at}."), at));
        let problems: Vec<ProblemText> = same.chain(different).collect();
        let groups = grouped(problems.iter());
        let sizes = |group: &Group| (group.causes.len(), group.causes[0].1.len(), group.omitted);
        assert_eq!(
            groups.iter().map(sizes).collect::<Vec<_>>(),
            [(1, 8, 0), (MAX_LISTED, 1, 2)]
        );
    }
}
