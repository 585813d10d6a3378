//! The errors and warnings of a plan, above or below the open view.

use headroom::base::words::counted;
use yew::prelude::*;

use super::{PRESENT, Page};
use crate::state::{Field, Typed};

/// What is wrong with the plan. In the view of the plan each stands beside its input.
pub fn problems(page: Page<'_>, view: &str) -> Html {
    let problems = page.model.problems();
    let typed = page.model.typed();
    let errors = problems.iter().filter(|problem| problem.is_error).count();
    let plan = page.model.plan();
    // That it has no hosts is no news about an empty plan.
    let is_empty = plan.hosts.is_empty() && plan.vms.is_empty();
    // Reports have a place of their own for warnings. Where there is no answer there is no report.
    let is_shown = errors == 0 && ["short", "report", PRESENT].contains(&view);
    if problems.len() + typed.len() == 0 || is_empty || is_shown {
        return Html::default();
    }
    let named = |number: usize, one: &str, many: &str| {
        (number > 0).then(|| counted(number as u64, one, many))
    };
    let kinds = [
        named(typed.len(), "invalid value", "invalid values"),
        named(errors, "error", "errors"),
        named(problems.len() - errors, "warning", "warnings"),
    ];
    let title = kinds
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" and ");
    let leads = |field: Field| {
        html! { <button type="button" class="plain" onclick={page.to_input(field)}>{ "Go to field" }</button> }
    };
    let unread = |typed: &Typed| {
        html! {
            <li><b class="broken">{ "Invalid" }</b><span>{ &typed.cause }</span>{ leads(typed.field) }</li>
        }
    };
    let item = |problem: &crate::report::ProblemText| {
        let (class, word) = if problem.is_error {
            ("broken", "Error")
        } else {
            ("tight", "Warning")
        };
        html! {
            <li>
                <b {class}>{ format!("{word} {}", problem.code) }</b>
                <span>{ &problem.cause }{ " " }<i>{ &problem.action }</i></span>
                { for problem.at.as_ref().and_then(Field::at).map(leads) }
            </li>
        }
    };
    html! {
        <section id="problems" class="no-print" aria-label="Plan problems">
            <details open={errors + typed.len() > 0}>
                <summary>{ title }</summary>
                <ul>{ for typed.iter().map(unread) }{ for problems.iter().map(item) }</ul>
            </details>
        </section>
    }
}
