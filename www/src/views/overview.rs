//! The overview: the verdict, the worst failure, the fixes and a card for each main question.

use headroom::SummaryStatus;
use yew::prelude::*;

use super::failure::worst_failure;
use super::fixes::fixes;
use super::headroom::{Headroom, HeadroomFormat};
use super::{Page, problems, start, verdict};
use crate::kit::{Icon, use_request};
use crate::report::key_figures::{KeyFigure, KeyFigures};
use crate::requests::topics::FewestMoves;

/// Renders the overview of the open cluster.
pub fn overview(page: Page<'_>) -> Html {
    let plan = page.model.plan();
    let is_empty = plan.hosts.is_empty() && plan.vms.is_empty();
    // Errors explain why there are no results. Warnings come last.
    let has_errors = page.model.problems().iter().any(|problem| problem.is_error);
    html! {
        <>
            { verdict::header(page) }
            if has_errors {
                { problems(page, "overview") }
            }
            if is_empty {
                { start::empty_plan(page) }
            }
            if let Some(answers) = page.model.answers() {
                <div class={classes!("split", (answers.verdict.summary.status <= SummaryStatus::Unconfirmed).then_some("needs-fix"))}>{ worst_failure(page, answers) }{ fixes(page, answers) }</div>
                { key_figure_cards(page, &answers.key_figures, answers.verdict.summary.status.recovers()) }
            }
            if !has_errors {
                { problems(page, "overview") }
            }
        </>
    }
}

/// Renders the cards for capacity, migration downtime and placement. Each links to its view.
fn key_figure_cards(page: Page<'_>, key_figures: &KeyFigures, has_headroom: bool) -> Html {
    let card = |view: &'static str, icon: Icon, title: &'static str, body: Html| {
        html! {
            <section class="card key-figure">
                <h2>{ page.link(view, html! { <>{ icon.html() }<span>{ title }</span>{ Icon::Chevron.html() }</> }) }</h2>
                { body }
            </section>
        }
    };
    let capacity = html! {
        <div>
            { key_figure(&key_figures.capacity) }
            if has_headroom {
                <p class="caption"><Headroom format={HeadroomFormat::Sentence} /></p>
            }
        </div>
    };
    let placement = key_figures.placement.as_ref().map_or_else(
        || card("moves", Icon::Layers, "Placement", html! { <MoveCount /> }),
        |placement| {
            card(
                "placement",
                Icon::Layers,
                "Placement",
                key_figure(placement),
            )
        },
    );
    html! {
        <div class="cols3">
            { card("add", Icon::Shield, "Failover capacity", capacity) }
            { card("migration", Icon::Migrate, "Migration downtime", key_figure(&key_figures.downtime)) }
            { placement }
        </div>
    }
}

fn key_figure(key_figure: &KeyFigure) -> Html {
    html! {
        <div>
            <p class="big">{ &key_figure.value }{ " " }<span>{ &key_figure.unit }</span></p>
            <p class="caption">{ &key_figure.caption }</p>
        </div>
    }
}

/// Shows the minimum number of VM moves, which a worker searches for.
#[component]
fn MoveCount() -> Html {
    let request = use_request(FewestMoves);
    let moves = request.value.as_deref().and_then(Option::as_ref);
    let moves = moves.filter(|_| !request.is_stale);
    moves.map_or_else(|| request.status_line(), key_figure)
}
