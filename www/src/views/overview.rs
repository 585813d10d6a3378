//! The first screen: the cluster form, the three answers, the worst failure and the fixes.

use headroom::SummaryStatus;
use yew::prelude::*;

use super::failure::worst_failure;
use super::fixes::fixes;
use super::start::{self, ClusterDescription, ClusterForm};
use super::{Page, problems, three_answers, verdict};
use crate::routes::Section;
use crate::shared::Shared;

/// Renders the overview of the open cluster, or the empty form of a new one.
pub fn overview(page: Page<'_>) -> Html {
    let model = page.model;
    let plan = (model.route().section != Section::Start).then(|| Shared(model.plan().clone()));
    let is_new = plan.is_none();
    let has_form = is_new || ClusterDescription::from_plan(model.plan()).is_some();
    html! {
        <>
            <div class={if has_form { "check-heading" } else { "hidden" }}>
                <h1>{ if has_form { "Check my cluster" } else { "Overview" } }</h1>
                if has_form { <p class="soft no-print">{ "The answers follow as you type." }</p> }
            </div>
            <div class={classes!("check", has_form.then_some("has-form"))}>
                if has_form {
                    <ClusterForm {plan} view_state={model.view_state.clone()} dispatch={page.dispatch} />
                }
                <div class="three-answers">{ if is_new { introduction(page) } else { answers(page) } }</div>
            </div>
            if let Some(answers) = model.answers().filter(|_| !is_new) {
                <div class={classes!("split", (answers.verdict.summary.status <= SummaryStatus::Unconfirmed).then_some("needs-fix"))}>
                    { worst_failure(page, answers) }{ fixes(page, answers) }
                </div>
            }
            if !is_new && !has_errors(page) { { problems(page, "overview") } }
        </>
    }
}

fn has_errors(page: Page<'_>) -> bool {
    page.model.problems().iter().any(|problem| problem.is_error)
}

fn introduction(page: Page<'_>) -> Html {
    html! { <>{ three_answers::questions(page) }{ start::drop_zone() }{ start::hints(page.dispatch) }</> }
}

/// The three answers, or the reason that there are none.
fn answers(page: Page<'_>) -> Html {
    let plan = page.model.plan();
    html! {
        <>
            { verdict::header(page) }
            if has_errors(page) { { problems(page, "overview") } }
            if plan.hosts.is_empty() && plan.vms.is_empty() { { start::empty_plan(page) } }
            { for page.model.answers().map(|answers| three_answers::cards(page, answers)) }
        </>
    }
}
