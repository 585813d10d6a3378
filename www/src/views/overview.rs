//! The overview: the verdict, the worst failure, the fixes and a card for each main question.

use yew::prelude::*;

use super::failure::worst_failure;
use super::fixes::fixes;
use super::{Page, problems, start, verdict};

/// The overview.
pub fn overview(page: Page<'_>) -> Html {
    let plan = page.model.plan();
    let is_empty = plan.hosts.is_empty() && plan.vms.is_empty();
    html! {
        <>
            { verdict::header(page) }
            { problems(page, "overview") }
            if is_empty {
                { start::empty_plan(page) }
            }
            if let Some(answers) = page.model.answers() {
                <div class="split">{ worst_failure(page, answers) }{ fixes(page, answers) }</div>
            }
        </>
    }
}
