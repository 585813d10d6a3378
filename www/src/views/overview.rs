//! The overview: the verdict, the worst failure, the fixes and a card for each main question.

use headroom::SummaryStatus;
use yew::prelude::*;

use super::failure::worst_failure;
use super::fixes::fixes;
use super::headroom::{Form, Headroom};
use super::{Page, problems, start, verdict};
use crate::ask::topics::FewestMoves;
use crate::kit::{Icon, use_request};
use crate::report::key_figures::{KeyFigure, KeyFigures};

/// The overview.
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
                { questions(page, &answers.key_figures, answers.verdict.summary.status.recovers()) }
            }
            if !has_errors {
                { problems(page, "overview") }
            }
        </>
    }
}

fn questions(page: Page<'_>, figures: &KeyFigures, has_headroom: bool) -> Html {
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
            { figure(&figures.capacity) }
            if has_headroom {
                <p class="caption"><Headroom form={Form::Sentence} /></p>
            }
        </div>
    };
    let placement = figures.placement.as_ref().map_or_else(
        || card("moves", Icon::Layers, "Placement", html! { <MoveCount /> }),
        |known| card("placement", Icon::Layers, "Placement", figure(known)),
    );
    html! {
        <div class="cols3">
            { card("add", Icon::Shield, "Failover capacity", capacity) }
            { card("migration", Icon::Migrate, "Migration downtime", figure(&figures.downtime)) }
            { placement }
        </div>
    }
}

fn figure(figure: &KeyFigure) -> Html {
    html! {
        <div>
            <p class="big">{ &figure.value }{ " " }<span>{ &figure.unit }</span></p>
            <p class="caption">{ &figure.caption }</p>
        </div>
    }
}

/// The fewest moves, which a worker searches for.
#[component]
fn MoveCount() -> Html {
    let request = use_request(FewestMoves);
    let known = request.value.as_deref().and_then(Option::as_ref);
    let known = known.filter(|_| !request.is_stale);
    known.map_or_else(|| request.state(), figure)
}
