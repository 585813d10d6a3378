//! The Checks tab: every check of the verdict with its reason, and readiness.

mod storage;

use super::topic::Topic;
use crate::views::tolerance::ToleranceSentence;
use headroom_assess::assess::checks::{Check, CheckState, Summary};
use headroom_model::base::words::{are, counted, verb};
use headroom_model::model::CheckKind;
use yew::prelude::*;

use super::Page;
use super::readiness::readiness;
use crate::kit::answer::blocks;
use crate::kit::{Card, CollapsibleCard, ExplainButton, check_state, check_style, sends};
use crate::plan::resolution_link;
use crate::report::ReportAnswers;
use crate::state::{Action, Edit, Field};

pub use storage::{storage, storage_results};

/// Renders all checks with their reasons and evidence. A subsection that the URL selects comes
/// first, and the others are collapsed.
pub fn all_checks(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.no_results();
    };
    let summary = &answers.verdict.summary;
    let view = page.model.view_state.view.as_str();
    let readiness_card = html! {
        <CollapsibleCard title="Readiness" subtitle="Hardware, network and services. These do not affect the status." open={view == "readiness"}>
            { readiness(page) }
        </CollapsibleCard>
    };
    html! {
        <>
            // Released addresses lead with one section.
            if view == "readiness" { { readiness_card.clone() } }
            if view == "rules" {
                <Topic topic="rules" title="Vendor rules" />
                <Topic topic="platforms" title="Other platforms" on_demand=true />
            }
            <section class="card all-checks" aria-label="Checks">
                <h2 class="big">{ headline(summary) }</h2>
                // The capacity check itself states that it uses the proposed placement.
                if !answers.is_spread_assumed {
                    <p class="soft">{ answers.basis.clone() }</p>
                }
                <ul>{ for summary.checks.iter().map(|check| check_row(page, answers, check)) }</ul>
            </section>
            { evidence_card(answers) }
            if view != "readiness" { { readiness_card } }
        </>
    }
}

/// A heading that counts the checks in the worst state that occurs.
fn headline(summary: &Summary) -> String {
    let count_in_state =
        |state| summary.checks.iter().filter(|check| check.state == state).count() as u64;
    let checks = |number| counted(number, "check", "checks");
    match [CheckState::Fail, CheckState::Unconfirmed, CheckState::Assumed].map(count_in_state) {
        [0, 0, 0] => "No check fails".to_owned(),
        [0, 0, assumed] => format!("No check fails, and {assumed} {} assumed", are(assumed)),
        [0, unconfirmed, _] => {
            format!("{} {} confirmation", checks(unconfirmed), verb(unconfirmed, "need"))
        }
        [failed, ..] => format!("{} {}", checks(failed), verb(failed, "fail")),
    }
}

/// Renders a check's state and finding, with a link to the input or fix that resolves it.
fn check_row(page: Page<'_>, answers: &ReportAnswers, check: &Check) -> Html {
    let action = match check.state {
        CheckState::Assumed | CheckState::Unconfirmed => resolution_link(page.model.plan(), check)
            .map(|(text, target)| page.link_to(target, text)),
        CheckState::Fail => Some(page.link("overview", html! { "See the fixes" })),
        CheckState::Pass | CheckState::NotApplicable => None,
    };
    let other_basis =
        (answers.other_memory_basis.as_ref()).filter(|_| check.kind == CheckKind::Capacity);
    let basis_button = other_basis.map(|basis| {
        let edit = Edit::Text(Field::Setting("policy.memoryBasis"), basis.clone());
        html! {
            <button type="button" class="plain" onclick={sends(page.dispatch, Action::Edit(edit))}>
                { format!("Count {basis} memory") }
            </button>
        }
    });
    html! {
        <li class={format!("is-{}", check_style(check).0)} data-check={check.key()}>
            <div><h3>{ check.label() }</h3></div>
            <div>{ check_state(check) }</div>
            <p>
                { check.finding.clone() }{ " " }
                <span class="soft">{ check.detail.clone() }</span>
            </p>
            <div class="no-print">{ for action }{ for basis_button }</div>
        </li>
    }
}

fn evidence_card(answers: &ReportAnswers) -> Html {
    let verdict = &answers.verdict;
    let sentences = verdict.why.iter().chain(&verdict.next).chain(&verdict.besides);
    let explain_button =
        html! { <ExplainButton subject="Failover capacity" derivation_key="capacity" /> };
    html! {
        <Card title="Evidence" subtitle={verdict.label.clone()} actions={explain_button} class="evidence">
            { for sentences.map(|sentence| html! { <p>{ sentence.to_owned() }</p> }) }
            { blocks(&answers.proof) }
            <p>{ "Each host keeps a reserve. " }<ExplainButton subject="Capacity for VMs" derivation_key="room" /></p>
            <div class="evidence-count"><ToleranceSentence /></div>
        </Card>
    }
}
