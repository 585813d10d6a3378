//! The first card: the verdict, the memory sum, the headroom and the free fix.

use headroom::report::blocks::{Row, Table};
use headroom::{Check, CheckState};
use headroom_text::report::brief::{Assumptions, FailureLoad, Headline};
use yew::prelude::*;

use super::cpu_peak::CpuPeakField;
use super::shown::{Shown, keep_units};
use crate::browser::dom;
use crate::kit::check_style;
use crate::kit::stream::use_overview;
use crate::page::Target;
use crate::plan::{assumption_target, resolution_link};
use crate::report::overview::Overview;
use crate::routes::MORE_HEADROOM;
use crate::shared::Shared;
use crate::views::verdict;

/// A longer headline gets smaller type.
const MAX_LARGE_HEADLINE: usize = 56;

/// The space for the label of a bar, in percent of the width. One of its three parts always has it.
const LABEL_WIDTH: f64 = 33.3;

pub fn card(shown: Shown<'_>) -> Html {
    html! {
        <section aria-label={shown.landmark("Verdict")} class={classes!("card", "verdict-card", shown.age)}>
            { heading(shown) }
            { for shown.overview().map(|overview| body(shown, overview)) }
            if shown.page.is_some() { <Progress /> }
        </section>
    }
}

fn heading(shown: Shown<'_>) -> Html {
    let verdict = &shown.answers.verdict;
    let (status, label) = verdict::status_at_age(verdict.status, &verdict.summary.label, shown.age);
    let (label, tone) = (&label.to_owned(), status.key());
    let conditional = shown.overview().filter(|overview| overview.is_conditional);
    let headline = shown.overview().map_or_else(
        || Headline::from_summary(&verdict.summary),
        |overview| overview.brief.headline.clone(),
    );
    // A period alone stays with the result.
    let (result, condition) = if headline.ending.len() > 1 {
        (headline.result.clone(), headline.ending.clone())
    } else {
        (headline.text(), String::new())
    };
    let is_live = !shown.is_report();
    let is_long = result.len() > MAX_LARGE_HEADLINE;
    let hides_label = conditional.is_some() && shown.age != Some("stale");
    html! {
        // A live region gives its heading no accessible name, so set one explicitly.
        <h2 class={classes!("big", is_long.then_some("is-long"))} aria-label={format!("{label}: {}", headline.text())}>
            <@{if is_live { "output" } else { "span" }} class="verdict" aria-live={is_live.then_some("polite")}>
                <span class={classes!(tone, hides_label.then_some("hidden"))}><span class="word">{ label }</span>{ ": " }</span>
                { result }<span class={classes!("condition", conditional.map(|_| tone))}>{ condition }</span>
            </@>
        </h2>
    }
}

/// Reports that the overview of a large plan is still to come, or that its worker has failed.
#[component]
pub fn Progress() -> Html {
    let request = use_overview();
    html! { <div class={classes!("answer-progress", request.is_loading.then_some("is-loading"))}>{ request.status_line() }</div> }
}

fn body(shown: Shown<'_>, overview: &Overview) -> Html {
    let brief = &overview.brief;
    let comparison = brief.comparison.as_ref().filter(|_| !overview.is_conditional);
    let next_step = if shown.is_report() { &overview.step_above_advice } else { &brief.next_step };
    let next_step = next_step.as_ref().filter(|_| !overview.is_placed);
    let target =
        shown.page.map(|page| verdict::target_control(page, shown.answers, shown.has_form));
    html! {
        <>
            <div class="verdict-body">
                { for comparison.map(comparison_table) }
                <div class="memory-sum"><p class="soft">{ keep_units(&overview.memory) }</p>{ bars(&overview.loads) }</div>
            </div>
            <ul class="verdict-lines">
                { headroom_line(shown, overview) }
                { for overview.loads.iter().filter_map(obstacle_line) }
                { for brief.domains.iter().map(|(_, text)| html! { <li class="domain-line">{ text }</li> }) }
                { for headline_link(shown, overview) }
                { for brief.concerns.iter().map(|(check, text)| concern(shown, check, text)) }
                { for brief.failures.iter().filter(|_| shown.answers.target_and_max_failures.0 > 1).map(|text| html! { <li>{ text }</li> }) }
                if let Some((label, text)) = next_step {
                    <li class="next-step-line">
                        <p><b>{ label }{ ": " }</b>{ text }</p>
                        if shown.page.is_some() {
                            <button type="button" class="no-print" onclick={|_| dom::scroll_to("fixes")}>{ "Show the advice" }</button>
                        }
                    </li>
                }
            </ul>
            <div class="answer-foot">
                <p class="soft assumptions">{ assumptions(shown, &brief.assumptions) }{ " " }{ shown.link("checks", "All checks") }</p>
                if let Some(page) = shown.page {
                    <CpuPeakField plan={Shared(page.model.plan().clone())} epoch={page.model.epoch} dispatch={page.dispatch} />
                }
                { for target }
            </div>
        </>
    }
}

/// The line of assumptions, in which each links to its field.
fn assumptions(shown: Shown<'_>, assumptions: &Assumptions) -> Html {
    let piece = |(text, path): &(String, Option<String>)| {
        let Some((page, path)) = shown.page.zip(path.as_deref()) else {
            return html! { text };
        };
        match assumption_target(page.model.plan(), path) {
            Some(Target::View(view)) => page.link(view, html! { text }),
            Some(Target::Field(field)) => {
                html! { <a href={page.href("plan")} onclick={page.focus_field(field).reform(|event: MouseEvent| { event.prevent_default(); event })}>{ text }</a> }
            }
            None => html! { text },
        }
    };
    assumptions.pieces().iter().map(piece).collect()
}

/// The headroom and the larger one. A report has no link to the side effects, so it prints them.
fn headroom_line(shown: Shown<'_>, overview: &Overview) -> Html {
    let has_effects = !overview.side_effects.is_empty();
    html! {
        if overview.headroom_line.is_some() || overview.larger_headroom.is_some() {
            <li class="headroom-line">
                { for overview.headroom_line.iter() }
                if let Some(text) = &overview.larger_headroom {
                    { " " }<b>{ text }</b>{ " " }
                    { shown.link(MORE_HEADROOM, if has_effects { "Steps and side effects" } else { "Show how" }) }
                    if shown.is_report() { <span class="soft">{ overview.side_effects.join(" ") }</span> }
                }
            </li>
        }
    }
}

fn obstacle_line(load: &FailureLoad) -> Option<Html> {
    let obstacle = load.obstacle.as_ref()?;
    Some(html! { <li class="soft">{ format!("If {}, {obstacle}.", load.failed) }</li> })
}

/// The link to the input that decides an unconfirmed check which only the headline describes.
fn headline_link(shown: Shown<'_>, overview: &Overview) -> Option<Html> {
    let check = shown.answers.verdict.summary.leading_concern()?;
    resolution_link(shown.page?.model.plan(), check)?;
    let is_listed = overview.brief.concerns.iter().any(|(listed, _)| listed.kind == check.kind);
    (check.state == CheckState::Unconfirmed && check.effect.is_none() && !is_listed)
        .then(|| concern(shown, check, ""))
}

/// A check that needs attention, with a link to the input that decides it.
fn concern(shown: Shown<'_>, check: &Check, text: &str) -> Html {
    let (class, icon) = check_style(check);
    let link = shown.page.and_then(|page| {
        let (text, target) = resolution_link(page.model.plan(), check)?;
        Some(page.link_to(target, text))
    });
    html! {
        <li data-check={check.key()}>
            <span class={classes!("status", class)}>{ icon }{ check.label() }</span>{ " " }{ text.to_owned() }{ " " }{ for link }
        </li>
    }
}

/// The figures now and after the free fix.
fn comparison_table(table: &Table) -> Html {
    let row = |row: &Row| {
        let figures = row.cells.iter().skip(1).map(|cell| html! { <td>{ &cell.text }</td> });
        html! { <tr><th scope="row">{ for row.cells.first().map(|cell| &cell.text) }</th>{ for figures }</tr> }
    };
    html! {
        <table class="second-plan" aria-label={table.caption.clone()}>
            <thead><tr><td></td>{ for table.heads.iter().skip(1).map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
            <tbody>{ for table.rows.iter().map(row) }</tbody>
        </table>
    }
}

/// A bar for each number of failures, with the memory that the VMs need and that remains.
fn bars(loads: &[FailureLoad]) -> Html {
    let amounts = loads.iter().map(|load| load.sum.remaining().kib().max(load.sum.needed().kib()));
    let scale = amounts.fold(1, u64::max) as f64;
    let bar = |load: &FailureLoad| {
        let [needed, available] = [load.sum.needed().kib(), load.sum.remaining().kib()]
            .map(|kib| 100.0 * kib as f64 / scale);
        let percent = |value: f64| format!("{value:.2}%");
        let (used, label) = (needed.min(available), format!("{}% full", load.percent));
        let is_inside = used >= LABEL_WIDTH;
        let label_position = match available - used {
            _ if is_inside => used / 2.0,
            LABEL_WIDTH.. => used + 2.0,
            _ => available + 3.0,
        };
        // Free memory would read as a pass where something else prevents the recovery.
        let is_blocked = load.obstacle.is_some();
        html! {
            <div class={classes!("board-row", (needed > available).then_some("is-over"), is_blocked.then_some("is-blocked"))}>
                <b>{ &load.failed }</b>
                <svg role="img" aria-label={label.clone()}>
                    <rect class="track" width={percent(available)} height="100%" />
                    <rect class="shortfall" width={percent(needed)} height="100%" rx="3" />
                    <rect class="need" width={percent(used)} height="100%" rx="3" />
                    <rect class="limit" x={percent(available)} width="2" height="100%" />
                    // The margin of an overload says more than its percentage.
                    if needed <= available { <text class={(!is_inside).then_some("is-beside")} x={percent(label_position)} y="50%">{ label }</text> }
                </svg>
                <span>{ if is_blocked { "Not tolerated" } else { &load.margin } }</span>
            </div>
        }
    };
    html! { <div class="board is-compact failure-loads">{ for loads.iter().map(bar) }</div> }
}
