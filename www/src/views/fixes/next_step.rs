//! What a report recommends: the proposal, or else the best fix.

use headroom::assess::checks::SummaryStatus;
use yew::prelude::*;

use super::change::lines;
use super::search::use_fixes;
use super::sides::pending;
use crate::page::Page;
use crate::report::Answered;
use crate::report::change::Change;
use crate::report::fixes::Fixes;

/// The most alternatives and notes that a report names.
const MAX_OTHERS: usize = 2;
/// The most lines of a change that fit on the one-page report.
const MAX_LINES: usize = 6;

/// The next step, without controls.
pub fn next_step(page: Page<'_>, answers: &Answered) -> Html {
    let Some(proposal) = page.model.proposal() else {
        return html! { <BestFix status={answers.verdict.summary.status} /> };
    };
    match &proposal.preview {
        Some(preview) => step(&preview.change, "Proposed, not done yet"),
        None => pending(proposal),
    }
}

fn step(change: &Change, label: &'static str) -> Html {
    let (shown, others) = change.lines.split_at(change.lines.len().min(MAX_LINES));
    html! {
        <div class="next-step">
            <div class="fix-title"><h3>{ &change.title }</h3><span class="pill info">{ label }</span></div>
            { lines(shown) }
            if change.is_unordered {
                <p class="caption">{ "This summary does not give the order of the moves." }</p>
            }
            if !others.is_empty() {
                <p class="caption">{ "The preview in the web app lists the other parts of this change." }</p>
            }
        </div>
    }
}

/// The status of the plan.
#[derive(Properties, PartialEq)]
pub struct BestFixProps {
    pub status: SummaryStatus,
}

/// Searches for fixes, and shows the best one.
#[component]
pub fn BestFix(props: &BestFixProps) -> Html {
    let search = use_fixes();
    let fixes = search.fixes.as_ref().filter(|_| search.is_done);
    html! {
        <div class={(!search.is_done).then_some("is-awaited")}>
            if let Some(fixes) = fixes {
                { best(props.status, fixes) }
            } else {
                { search.state() }
            }
        </div>
    }
}

/// The best fix, with its alternatives and what it leaves open.
pub fn best(status: SummaryStatus, fixes: &Fixes) -> Html {
    let is_needed = status <= SummaryStatus::Unconfirmed || fixes.has_gaps;
    let others = fixes.options.iter().skip(1).take(MAX_OTHERS);
    let others: Vec<&str> = others.map(|other| other.change.title.as_str()).collect();
    let notes = fixes.notes.iter().chain(&fixes.confirmations);
    html! {
        <>
            if status.recovers() && !is_needed {
                <p>{ "Nothing needs fixing." }</p>
            } else if is_needed && fixes.options.is_empty() {
                <p>{ "No complete fix was found." }</p>
            }
            if let Some(best) = fixes.options.first() {
                { step(&best.change, if is_needed { "Recommended" } else { "Optional" }) }
                <p>
                    { for best.remarks.iter().map(|remark| format!("{remark} ")) }
                    { "After this change: " }{ &best.result }{ "." }
                </p>
            }
            if !others.is_empty() {
                <p class="soft">{ "Alternatives: " }{ others.join("; ") }{ "." }</p>
            }
            { for notes.take(MAX_OTHERS).map(|note| html! { <p>{ note }</p> }) }
        </>
    }
}
