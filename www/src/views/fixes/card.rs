//! The overview's card of ranked fixes.

use std::rc::Rc;

use headroom::CheckState;
use headroom::assess::checks::SummaryStatus;
use headroom::base::words::counted;
use headroom::model::HostState;
use yew::prelude::*;

use super::change::{lines, script_buttons};
use super::search::use_fixes;
use super::what_if::what_if;
use crate::kit::how::About;
use crate::kit::table::Applied;
use crate::kit::{Card, note, sends};
use crate::page::Page;
use crate::plan::settles;
use crate::report::Answered;
use crate::report::fixes::{Fixes, Remedy};
use crate::state::Action;

/// The number of fixes that are visible at first.
const VISIBLE: usize = 3;

/// The card.
pub fn fixes(page: Page<'_>, answers: &Answered) -> Html {
    let (plan, summary) = (page.model.answered_plan(), &answers.verdict.summary);
    let open = summary.concerns();
    let open = open.filter(|check| check.state == CheckState::Unconfirmed);
    let links = open.filter_map(|check| settles(plan, check));
    let links: Html = links
        .map(|(text, target)| page.link_to(target, text))
        .collect();
    let outlook = answers
        .verdict
        .besides
        .first()
        .filter(|_| summary.status.recovers());
    let outlook = outlook.map(|text| text.to_owned());
    html! {
        <FixCard plan={About(plan.clone())} status={summary.status} {links} {outlook} recovery={recovery(page)} dispatch={page.dispatch.clone()}>
            { what_if(page) }
        </FixCard>
    }
}

/// Leads to the recovery steps if the inventory has hosts that are down.
fn recovery(page: Page<'_>) -> Html {
    let hosts = page.model.answered_plan().hosts.iter();
    let offline = hosts.filter(|host| host.state == HostState::Offline);
    match offline.map(|host| u64::from(host.count)).sum() {
        0 => Html::default(),
        number => note(
            html! { <b>{ counted(number, "host is offline.", "hosts are offline.") }</b> },
            page.link("down", html! { "Get the recovery steps" }),
        ),
    }
}

#[derive(Properties, PartialEq)]
struct FixCardProps {
    plan: About,
    status: SummaryStatus,
    /// Links to the inputs that settle unconfirmed checks.
    links: Html,
    /// What a cluster that meets its target survives beyond it.
    outlook: Option<String>,
    /// What comes before any fix.
    recovery: Html,
    dispatch: Callback<Action>,
    /// The what-if controls.
    children: Html,
}

#[component]
fn FixCard(props: &FixCardProps) -> Html {
    let search = use_fixes();
    let is_empty = search.fixes.iter().all(|fixes| fixes.options.is_empty());
    let (title, subtitle) = heading(props.status, search.fixes.as_deref());
    html! {
        <Card {title} {subtitle} id="fixes" class={classes!("fix-card", (!search.is_done).then_some("is-searching"))}>
            { props.recovery.clone() }
            // Each result is a new element, so that nothing of the previous one shifts.
            <div class="fix-list" key={format!("{:?}", search.fixes.as_ref().map(Rc::as_ptr))}>
                { for search.fixes.iter().map(|fixes| found(props, fixes)) }
                { search.state() }
                // A new result would close the controls, so they wait for the last one.
                if search.is_done {
                    { for props.outlook.iter().filter(|_| is_empty).map(|text| html! { <p class="fix-note">{ text }</p> }) }
                    <details class="what-if-details no-print" open={is_empty}>
                        <summary>{ "What if I add hosts or VMs?" }</summary>
                        { props.children.clone() }
                    </details>
                }
            </div>
        </Card>
    }
}

fn heading(status: SummaryStatus, fixes: Option<&Fixes>) -> (&'static str, &'static str) {
    let has_none = fixes.is_some_and(|fixes| fixes.options.is_empty());
    let has_gaps = fixes.is_some_and(|fixes| fixes.has_gaps);
    match status {
        SummaryStatus::NotSafe | SummaryStatus::Unconfirmed
            if fixes.is_some_and(|fixes| fixes.options.iter().all(|remedy| remedy.is_optional)) =>
        {
            ("How to fix it", "No complete fix was found.")
        }
        SummaryStatus::NotSafe => ("How to fix it", "Each option clears every failed check."),
        SummaryStatus::Unconfirmed => ("How to fix it", "Choose one of these fixes."),
        SummaryStatus::NotApplicable => ("Next steps", "This plan has no failover to check."),
        _ if has_gaps => (
            "What to improve",
            "The target is met, but other risks remain.",
        ),
        _ if has_none => ("Nothing needs fixing", "The cluster meets its target."),
        _ => ("Nothing needs fixing", "These improvements are optional."),
    }
}

fn found(props: &FixCardProps, fixes: &Fixes) -> Html {
    let is_needed = props.status <= SummaryStatus::Unconfirmed;
    let option = |(at, remedy): (usize, &Remedy)| {
        if at == 0 && is_needed {
            expanded(props, remedy)
        } else {
            alternative(remedy, &props.plan, &props.dispatch)
        }
    };
    let (optional, listed): (Vec<_>, Vec<_>) = fixes
        .options
        .iter()
        .partition(|remedy| is_needed && remedy.is_optional);
    let options = || listed.iter().copied().enumerate();
    let more = listed.len().saturating_sub(VISIBLE) as u64;
    html! {
        <>
            { for options().take(VISIBLE).map(option) }
            if more > 0 {
                <details class="fix-more">
                    <summary>{ counted(more, "more option", "more options") }</summary>
                    { for options().skip(VISIBLE).map(option) }
                </details>
            }
            if !optional.is_empty() {
                <details class="fix-more">
                    <summary>{ "Optional improvements" }</summary>
                    { for optional.iter().map(|remedy| alternative(remedy, &props.plan, &props.dispatch)) }
                </details>
            }
            { for fixes.notes.iter().map(|note| html! { <p class="fix-note">{ note }</p> }) }
            if !fixes.confirmations.is_empty() {
                <div class="fix-note">
                    <p><b>{ "Also to confirm: " }</b>{ fixes.confirmations.join(" ") }</p>
                    <div class="inline no-print">{ props.links.clone() }</div>
                </div>
            }
        </>
    }
}

fn preview(
    remedy: &Remedy,
    today: &About,
    dispatch: &Callback<Action>,
) -> Option<Callback<MouseEvent>> {
    let (before, after) = (today.0.clone(), remedy.plan.as_ref()?.0.clone());
    Some(sends(dispatch, Action::Apply(Applied { before, after })))
}

fn expanded(props: &FixCardProps, remedy: &Remedy) -> Html {
    let change = &remedy.change;
    html! {
        <div class="fix is-best">
            <div class="fix-title">
                <h3>{ &change.title }</h3>
                <span class={classes!("pill", remedy.is_free.then_some("ok"))}>{ &remedy.cost }</span>
            </div>
            { lines(&change.lines) }
            { for remedy.remarks.iter().map(|remark| html! { <p>{ remark }</p> }) }
            <p class="caption">{ for remedy.duration.iter() }{ " After this change: " }{ &remedy.result }{ "." }</p>
            <div class="inline no-print">
                if let Some(proposed) = &remedy.plan {
                    <button type="button" class="primary" onclick={preview(remedy, &props.plan, &props.dispatch)}>{ "Preview this fix" }</button>
                    { script_buttons(change, [&props.plan.0, &proposed.0], &props.dispatch) }
                } else {
                    { props.links.clone() }
                }
            </div>
        </div>
    }
}

/// A fix in a few lines, with a button that previews it.
pub fn alternative(remedy: &Remedy, today: &About, dispatch: &Callback<Action>) -> Html {
    let title = &remedy.change.title;
    html! {
        <div class="fix">
            <div>
                <h3>{ title }</h3>
                { for remedy.remarks.iter().map(|remark| html! { <p class="caption">{ remark }</p> }) }
                <p class="caption">{ "After this change: " }{ &remedy.result }</p>
            </div>
            if let Some(onclick) = preview(remedy, today, dispatch) {
                <button type="button" class="plain" aria-label={format!("Preview: {title}")} {onclick}>{ "Preview" }</button>
            }
        </div>
    }
}
