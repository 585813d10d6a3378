//! The first card: the verdict, the memory sum, the headroom and the free fix.

use headroom::report::blocks::{Row, Table};
use headroom::{Check, CheckState};
use headroom_text::report::brief::{FailureLoad, Headline};
use yew::prelude::*;

use super::cpu_peak::CpuPeakField;
use super::fix;
use super::memory::bars;
use super::shown::{Shown, keep_units};
use crate::kit::check_style;
use crate::kit::stream::use_overview;
use crate::plan::resolution_link;
use crate::report::overview::Overview;
use crate::routes::MORE_HEADROOM;
use crate::shared::Shared;
use crate::views::verdict;

/// A longer headline gets smaller type.
const MAX_LARGE_HEADLINE: usize = 56;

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
    html! {
        // A live region gives its heading no accessible name, so set one explicitly.
        <h2 class={classes!("big", is_long.then_some("is-long"))} aria-label={format!("{label}: {}", headline.text())}>
            <@{if is_live { "output" } else { "span" }} class="verdict" aria-live={is_live.then_some("polite")}>
                <span class={tone}><span class="word">{ label }</span>{ ": " }</span>
                { result }<span class="condition">{ condition }</span>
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
    let sum = html! { <p class="soft">{ keep_units(&overview.memory) }</p> };
    // Beside the figures of a fix, the calculation is folded, and so are the findings that its steps repair.
    let is_folded = brief.comparison.is_some() && !shown.is_report();
    let has_steps = is_folded && brief.fix.as_ref().is_some_and(|fix| !fix.steps.is_empty());
    let concerns = || brief.concerns.iter().map(|(check, text)| concern(shown, check, text));
    let figures = html! {
        <>
            { for concerns().filter(|_| has_steps) }
            { headroom_line(shown, overview) }
            { for overview.loads.iter().filter_map(obstacle_line) }
            { for brief.domains.iter().map(|(_, text)| html! { <li class="domain-line">{ text }</li> }) }
        </>
    };
    let loads = &overview.loads
        [..if is_folded { overview.loads.len().min(1) } else { overview.loads.len() }];
    let [shown_sum, shown_figures] =
        [&sum, &figures].map(|part| (!is_folded).then(|| part.clone()));
    let target =
        shown.page.map(|page| verdict::target_control(page, shown.answers, shown.has_form));
    html! {
        <>
            <div class="verdict-body">
                { for brief.comparison.as_ref().map(comparison_table) }
                <div class="memory-sum">{ for shown_sum }{ bars(loads) }</div>
            </div>
            <ul class="verdict-lines">
                { for shown_figures }
                { for headline_link(shown, overview) }
                { for concerns().filter(|_| !has_steps) }
                { for brief.failures.iter().filter(|_| shown.answers.target_and_max_failures.0 > 1).map(|text| html! { <li>{ text }</li> }) }
            </ul>
            { fix::next_step(shown, overview) }
            <div class="verdict-more">
                if is_folded {
                    <details><summary>{ "Reasons and calculation" }</summary>{ sum }<ul class="verdict-lines">{ figures }</ul></details>
                }
            </div>
            if let Some(page) = shown.page {
                <div class="answer-foot">
                    <div>{ fix::button(page, overview, shown.age.is_none()) }</div>
                    <CpuPeakField plan={Shared(page.model.plan().clone())} epoch={page.model.epoch} dispatch={page.dispatch} />
                    { for target }
                </div>
            }
        </>
    }
}

/// The headroom and the larger one. A report has no link to the side effects, so it prints them.
fn headroom_line(shown: Shown<'_>, overview: &Overview) -> Html {
    let has_effects = !overview.side_effects.is_empty();
    html! {
        if overview.headroom_line.is_some() || overview.seeks_larger {
            <li class="headroom-line">
                <p>{ for overview.headroom_line.iter() }</p>
                // This line arrives later, so it keeps its place whatever the result is.
                if let Some(text) = &overview.larger_headroom {
                    <p key="found" class="larger-headroom">
                        <b>{ text }</b>{ " " }
                        { shown.link(MORE_HEADROOM, if has_effects { "Steps and side effects" } else { "Show how" }) }
                        if shown.is_report() { <span class="soft">{ overview.side_effects.join(" ") }</span> }
                    </p>
                } else if overview.awaits_larger {
                    <p key="awaited" class="larger-headroom state soft">{ "Calculating whether more can fit…" }</p>
                } else if overview.seeks_larger && !shown.is_report() {
                    <p key="none" class="larger-headroom soft">{ "No setting was found that lets many more fit." }</p>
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
