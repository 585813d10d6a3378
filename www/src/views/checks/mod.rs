//! The Checks tab: every check of the verdict with its reason, readiness, and vendor rules.

mod rules;
mod storage;

use headroom::base::words::{are, counted, verb};
use headroom::model::CheckKind;
use headroom::{Check, CheckState, Summary};
use yew::prelude::*;

use super::Page;
use super::readiness::readiness;
use crate::kit::answer::blocks;
use crate::kit::{Card, Folded, How, check_state, check_style, sends};
use crate::plan::settles;
use crate::report::{Answered, PlacementOffer};
use crate::state::{Action, Edit, Field};

pub use rules::vendor_rules;
pub use storage::{storage, storage_results};

/// A part of the tab that has an address of its own.
struct Part {
    key: &'static str,
    title: &'static str,
    subtitle: &'static str,
    draw: fn(Page<'_>) -> Html,
}

const PARTS: [Part; 2] = [
    Part {
        key: "readiness",
        title: "Readiness",
        subtitle: "Hardware, network and services. These do not affect the status.",
        draw: readiness,
    },
    Part {
        key: "rules",
        title: "Vendor rules",
        subtitle: "Admission rules compared with the proved result.",
        draw: vendor_rules,
    },
];

/// All checks with their reasons and evidence. A part that the address names comes first, and the others are folded.
pub fn all_checks(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let summary = &answers.verdict.summary;
    let is_named = |part: &&Part| part.key == page.model.look.view;
    let folded = |part: &Part| {
        html! {
            <Folded key={part.key} title={part.title} subtitle={part.subtitle}><div class="stack">{ (part.draw)(page) }</div></Folded>
        }
    };
    html! {
        <>
            if let Some(part) = PARTS.iter().find(is_named) {
                <div><h2>{ part.title }</h2><p class="caption">{ part.subtitle }</p></div>
                { (part.draw)(page) }
            }
            <section class="card all-checks" aria-label="Checks">
                <h2 class="big">{ title(summary) }</h2>
                // The capacity check itself states that it uses the proposed placement.
                if answers.offer != PlacementOffer::Adopt {
                    <p class="soft">{ answers.basis.clone() }</p>
                }
                <ul>{ for summary.checks.iter().map(|check| row(page, answers, check)) }</ul>
            </section>
            { evidence(answers) }
            <>{ for PARTS.iter().filter(|part| !is_named(part)).map(folded) }</>
        </>
    }
}

fn title(summary: &Summary) -> String {
    let number = |state| {
        summary
            .checks
            .iter()
            .filter(|check| check.state == state)
            .count() as u64
    };
    let checks = |number| counted(number, "check", "checks");
    match [
        CheckState::Fail,
        CheckState::Unconfirmed,
        CheckState::Assumed,
    ]
    .map(number)
    {
        [0, 0, 0] => "No check fails".to_owned(),
        [0, 0, assumed] => format!("No check fails, and {assumed} {} assumed", are(assumed)),
        [0, open, _] => format!("{} {} confirmation", checks(open), verb(open, "need")),
        [failed, ..] => format!("{} {}", checks(failed), verb(failed, "fail")),
    }
}

fn question(kind: CheckKind) -> &'static str {
    match kind {
        CheckKind::Capacity => "Do all protected VMs fit?",
        CheckKind::Restart => "Does the scheduler find them a host?",
        CheckKind::Quorum => "Does the cluster keep quorum?",
        CheckKind::Storage => "Do all disks stay available?",
        CheckKind::Rules => "Can the placement rules be kept?",
        CheckKind::Ha => "Is HA enabled?",
        CheckKind::Cpu => "Are the vCPU-to-core ratio and the measured load acceptable?",
        CheckKind::Inventory => "Is the inventory complete?",
    }
}

fn row(page: Page<'_>, answers: &Answered, check: &Check) -> Html {
    let action = match check.state {
        CheckState::Assumed | CheckState::Unconfirmed => {
            settles(page.model.plan(), check).map(|(text, target)| page.link_to(target, text))
        }
        CheckState::Fail => Some(page.link("overview", html! { "See the fixes" })),
        CheckState::Pass | CheckState::NotApplicable => None,
    };
    let other_basis =
        (answers.other_memory_basis.as_ref()).filter(|_| check.kind == CheckKind::Capacity);
    let switch = other_basis.map(|basis| {
        let edit = Edit::Text(Field::Setting("policy.memoryBasis"), basis.clone());
        html! {
            <button type="button" class="plain" onclick={sends(page.dispatch, Action::Edit(edit))}>
                { format!("Count {basis} memory") }
            </button>
        }
    });
    html! {
        <li class={format!("is-{}", check_style(check).0)} data-check={check.key()}>
            <div><h3>{ check.label() }</h3><small>{ question(check.kind) }</small></div>
            <div>{ check_state(check) }</div>
            <p>
                { check.finding.clone() }{ " " }
                <span class="soft">{ check.detail.clone() }</span>
            </p>
            <div class="no-print">{ for action }{ for switch }</div>
        </li>
    }
}

fn evidence(answers: &Answered) -> Html {
    let text = &answers.verdict;
    let sentences = text.why.iter().chain(&text.next).chain(&text.besides);
    let how = html! { <How of="Failover capacity" asked="capacity" /> };
    html! {
        <Card title="Evidence" subtitle={text.label.clone()} actions={how} class="evidence">
            { for sentences.map(|sentence| html! { <p>{ sentence.to_owned() }</p> }) }
            { blocks(&answers.proof) }
        </Card>
    }
}
